//! The compiled demos as site assets. Each file name contains a hash of the file's content.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use demos::demos::{FAMILIES, Family};

use super::Wanted;
use super::compile::Compiled;
use crate::base::hash::hashed_name;

/// The files that make demos interactive, and their roles. The names are empty if there is no bundle.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Bundle {
    /// The contents of each file, by its name in `assets/`.
    pub files: BTreeMap<String, Vec<u8>>,
    /// The loader script, which finds the figures on a page and fetches their modules.
    pub loader: String,
    /// The files for each demo family, by family name. A page fetches only those that its figures need.
    pub families: BTreeMap<&'static str, Module>,
    /// The tool that built the bundle, for the progress line.
    pub made_by: String,
}

/// The files of one family of demos, as names in `assets/`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Module {
    /// The name of the script that contains the `wasm-bindgen` bindings and the demos' own JavaScript. It declares
    /// `<family>_bindgen`.
    pub glue: String,
    /// The file name of the WebAssembly module.
    pub wasm: String,
    /// The module as a classic script that sets `<family>WasmBase64`, for pages opened from disk.
    pub wasm_base64: String,
}

/// Names every file by a hash of its content, so that a page never loads a file from another build.
pub(super) fn name(compiled: &Compiled, is_wanted: Wanted<'_>, loader: Vec<u8>) -> Bundle {
    let mut bundle = Bundle { made_by: compiled.made_by.clone(), ..Bundle::default() };
    let mut add = |name: &str, bytes: Vec<u8>| {
        let url = hashed_name(name, &bytes);
        let name = url.strip_prefix("assets/").unwrap_or(&url).to_owned();
        bundle.files.insert(name.clone(), bytes);
        name
    };
    let mut families = BTreeMap::new();
    let modules = FAMILIES.iter().zip(&compiled.modules).filter(|(family, _)| is_wanted(family));
    for (Family { name, .. }, (glue, wasm)) in modules {
        let base64 = format!("globalThis.{name}WasmBase64=\"{}\";\n", STANDARD.encode(wasm)).into_bytes();
        let module = Module {
            glue: add(&format!("{name}.js"), glue.clone()),
            wasm: add(&format!("{name}.wasm"), wasm.clone()),
            wasm_base64: add(&format!("{name}.wasm.js"), base64),
        };
        families.insert(*name, module);
    }
    let loader = add("demo-loader.js", loader);
    Bundle { loader, families, ..bundle }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_changes_with_the_content_and_with_nothing_else() {
        let compiled =
            |glue: &str| Compiled { modules: vec![(glue.into(), b"\0asm".to_vec())], made_by: String::new() };
        let named = |glue: &str| name(&compiled(glue), &|_| true, b"l".to_vec());
        let first = FAMILIES[0].name;
        let (one, two) = (named("a"), named("b"));
        let (module, other) = (&one.families[first], &two.families[first]);
        assert_ne!(module.glue, other.glue);
        assert_eq!((&module.wasm, &module.wasm_base64), (&other.wasm, &other.wasm_base64));
        assert_eq!((&one.loader, &one), (&two.loader, &named("a")));
        assert_eq!(one.files[&module.wasm], b"\0asm");
    }
}
