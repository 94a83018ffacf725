//! The demos embedded in an installed program. The build script compiles them, and they are then processed like demos
//! compiled from a checkout.

use miniz_oxide::inflate::decompress_to_vec;

use super::{FAMILIES, Modules};

/// Compressed script and module by family, and the two modules of exercises; empty in a checkout.
static MODULES: &[(&str, [&[u8]; 2])] = include!(concat!(env!("OUT_DIR"), "/modules.rs"));

/// The demos' plain JavaScript.
pub(super) const PAGE_SCRIPT: &str =
    include_str!(concat!(env!("INCLUDE_ROOT"), "/demos-wasm/page/src/patch.js"));
/// The additional JavaScript for editor demos.
pub(super) const EDITOR_SCRIPT: &str =
    include_str!(concat!(env!("INCLUDE_ROOT"), "/demos-wasm/page/src/sheet.js"));

/// Whether this program has embedded modules.
pub(super) fn has_modules() -> bool {
    !MODULES.is_empty()
}

/// The script and module of each family, or `None` if this program has no embedded modules.
pub(super) fn modules() -> Option<Modules> {
    let unpacked = FAMILIES.iter().map(|family| {
        let (_, [glue, module]) = MODULES.iter().find(|(name, _)| *name == family.name)?;
        decompress_to_vec(glue).ok().zip(decompress_to_vec(module).ok())
    });
    unpacked.collect()
}

/// The simulator and the interpreter of exercises. Only the release archive has them.
pub(super) fn exercise_modules() -> Option<[Vec<u8>; 2]> {
    let (_, [simulator, interpreter]) = MODULES.iter().find(|(name, _)| *name == "exercises")?;
    Some([decompress_to_vec(simulator).ok()?, decompress_to_vec(interpreter).ok()?])
}

pub(super) fn has_exercise_modules() -> bool {
    MODULES.iter().any(|(name, _)| *name == "exercises")
}
