//! The page's side: finds an element, opens a player, carries input to it and regions from it. Only for wasm32.
//!
//! `patch.js` beside this file is its other half: it turns a region's HTML into the fewest changes of the document, and
//! an event into a command, `sheet.js` what drawings need. `site-gen` puts them into the same file as the glue.
//!
//! It is compiled once for each family of demos, with the feature of that name: a page fetches what it shows.

#![cfg(target_arch = "wasm32")]

#[cfg(not(any(feature = "runs", feature = "sheets")))]
compile_error!("name the family that the page shall hold, such as `--features consensus`");

mod live;
mod page;

#[cfg(feature = "sheets")]
use demos::player::open_editor as open;
#[cfg(feature = "runs")]
use demos::player::open_run as open;

#[cfg(feature = "consensus")]
use demos::demos::members::consensus as family;
#[cfg(feature = "drawings")]
use demos::demos::members::drawings as family;
#[cfg(feature = "faults")]
use demos::demos::members::faults as family;
#[cfg(feature = "replicas")]
use demos::demos::members::replicas as family;

use wasm_bindgen::prelude::*;
use web_sys::Element;

/// Smaller than the standard library's, and every module carries one.
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Brings a `figure[data-demo]` to life in the place of its still.
///
/// # Errors
/// A message when the element isn't a demo figure of this bundle; the still stays as it is.
#[wasm_bindgen]
pub fn mount(figure: Element) -> Result<(), JsValue> {
    live::mount(figure)
}

/// The first `events` steps of a run, as [`demos::player::trace`] gives them natively.
///
/// # Errors
/// A message when there is no such demo or the settings are not valid.
#[cfg(feature = "runs")]
#[wasm_bindgen]
pub fn trace(id: &str, settings: &str, events: u32) -> Result<String, JsValue> {
    let figure = family::DEMOS.iter().find(|figure| figure.info().id == id).ok_or("no such demo")?;
    demos::player::trace(*figure, &demos::player::parse_settings(settings), events as usize)
        .map_err(|problem| JsValue::from(problem.message))
}
