//! Demo packs: an author's demos, compiled to one WebAssembly module that has no imports.
//!
//! The same module runs in the site generator, which validates fences and draws static previews, and in the browser. Authors only
//! need [`export!`](crate::export); the rest of this module is for programs that load packs.
//!
//! | Export | Meaning |
//! |---|---|
//! | `memory` | The module's memory |
//! | `pack_abi() -> u32` | The [`ABI_VERSION`] |
//! | `pack_buffer(length: u32) -> address` | Reserves space, into which the host writes a request |
//! | `pack_call() -> address` | Handles the request. The response stays valid until the next call |
//! | `pack_panic() -> address` | After a trap: the panic message as `file:line:column: text`, or nothing if the trap was not a panic |
//!
//! The last two addresses point to a length in bytes, as a little-endian `u32`, followed by the data. Requests and responses are
//! [lists of text fields](wire). A request starts with the name of an operation. A response is `ok` followed by the results, or
//! `error` followed by a message. After a trap, only `pack_panic` may be called.

#[doc(hidden)]
pub mod export;
pub mod provider;
pub mod wire;

mod browser;
mod provider_wire;

use crate::editor::DemoEntry;

/// The version of the interface between a pack and its host.
pub const ABI_VERSION: u32 = 1;

/// Handles an encoded request and returns the encoded response, as `pack_call` does.
pub fn respond(demos: &[DemoEntry], request: &[u8]) -> Vec<u8> {
    match wire::decode(request).and_then(|request| dispatch(demos, &request)) {
        Ok(mut fields) => {
            fields.insert(0, "ok".to_owned());
            wire::encode(&fields)
        }
        Err(message) => wire::encode(&["error", &message]),
    }
}

fn dispatch(demos: &[DemoEntry], request: &[&str]) -> Result<Vec<String>, String> {
    match request.first() {
        None => Err("the request is empty".to_owned()),
        Some(operation) if operation.starts_with("page.") => browser::respond(demos, request),
        Some(_) => provider::answer(demos, request),
    }
}
