//! A wasm-pack output folder: JavaScript bindings, a WebAssembly module, and optional snippets.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use walkdir::WalkDir;

use super::Failure;
use crate::Error;
use crate::base::files::path::is_hidden;
use crate::site::config::widgets::Target;

/// The suffix of the WebAssembly module's file name.
const WASM: &str = "_bg.wasm";

/// The folder of the JavaScript files that the bindings import.
pub(super) const SNIPPETS: &str = "snippets";

const REBUILD: &str = "rebuild it with `wasm-pack build --target no-modules`, or with `--target web` if it uses JavaScript snippets";

/// A compiled widget: the JavaScript bindings, WebAssembly module and snippets that a browser loads.
#[derive(Clone)]
pub(super) struct Package {
    pub(super) target: Target,
    /// The file name of the JavaScript bindings, without `.js`.
    stem: String,
    /// The contents of the files, by their path in the package.
    pub(super) files: BTreeMap<String, Vec<u8>>,
}

impl Package {
    /// Reads the package in a folder. Fails unless the folder contains exactly one package.
    pub(super) fn find(folder: &Path) -> Result<Self, Failure> {
        let entries = fs::read_dir(folder).map_err(Error::io("read", folder))?;
        let names = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok());
        let stems: Vec<String> =
            names.filter_map(|name| name.strip_suffix(WASM).map(str::to_owned)).collect();

        match stems.as_slice() {
            [stem] => Self::read(folder, stem),
            [] => Err(Failure::invalid(
                format!("its folder has neither a `Cargo.toml` nor a `*{WASM}` file"),
                "set `path` to a crate, or to the `pkg` folder from `wasm-pack build --target no-modules`",
            )),
            _ => Err(Failure::invalid(
                format!("its folder has more than one `*{WASM}` file"),
                "remove the files that are left over from earlier builds",
            )),
        }
    }

    /// Reads the package whose bindings are `STEM.js`.
    pub(super) fn read(folder: &Path, stem: &str) -> Result<Self, Failure> {
        let mut package = Self { target: Target::default(), stem: stem.to_owned(), files: BTreeMap::new() };
        let script_name = package.script_name();
        let wasm_name = package.wasm_name();
        if !folder.join(&script_name).is_file() {
            return Err(Failure::invalid(format!("`{script_name}` is missing"), REBUILD));
        }

        let read = |path: &Path| fs::read(path).map_err(Error::io("read", path));
        let script = read(&folder.join(&script_name))?;
        let wasm = read(&folder.join(&wasm_name))?;
        if !wasm.starts_with(b"\0asm") {
            let hint = format!("if the file is stored with Git LFS, run `git lfs pull`; otherwise {REBUILD}");
            return Err(Failure::invalid(format!("`{wasm_name}` is not a WebAssembly module"), hint));
        }

        let snippets = WalkDir::new(folder.join(SNIPPETS)).into_iter();
        for entry in snippets.filter_entry(|entry| !is_hidden(entry.file_name())).flatten() {
            if entry.file_type().is_file() {
                let name = entry.path().strip_prefix(folder).unwrap_or(entry.path());
                package.files.insert(name.to_string_lossy().replace('\\', "/"), with_lf(read(entry.path())?));
            }
        }

        let text = String::from_utf8_lossy(&script);
        package.target = target(&text, stem)?;
        package.check_interface(&text)?;
        package.files.extend([(script_name, with_lf(script)), (wasm_name, wasm)]);
        Ok(package)
    }

    /// Checks that the bindings export `mount` and import nothing but the package's own snippets.
    fn check_interface(&self, script: &str) -> Result<(), Failure> {
        if !["function mount(", ".mount = ", " as mount"].iter().any(|export| script.contains(export)) {
            return Err(Failure::invalid(
                "it does not export a function named `mount`",
                "add `#[wasm_bindgen] pub fn mount(element: web_sys::HtmlElement, options: JsValue)` to the crate",
            ));
        }

        // An import's path is the last quoted text on its line.
        let imports = script.lines().filter(|line| line.starts_with("import "));
        let mut imports = imports.filter_map(|line| line.rsplit(['\'', '"']).nth(1));
        match imports.find(|path| !self.files.contains_key(path.trim_start_matches("./"))) {
            Some(path) => Err(Failure::invalid(
                format!("it imports `{path}`, which is not in the package"),
                "a widget can import only the files in its `snippets` folder, not npm packages or URLs",
            )),
            None => Ok(()),
        }
    }

    pub(super) fn script_name(&self) -> String {
        format!("{}.js", self.stem)
    }

    pub(super) fn wasm_name(&self) -> String {
        format!("{}{WASM}", self.stem)
    }

    /// Converts the files to the form that the loader expects. A classic script passes its result to the loader through
    /// its `script` element, so it declares no globals, and running it again creates an independent instance.
    pub(super) fn into_published(mut self) -> BTreeMap<String, Vec<u8>> {
        if self.target == Target::NoModules {
            let script = self.script_name();
            let wasm = self.wasm_name();
            let bindings = String::from_utf8_lossy(&self.files[&script]);
            let wrapped = format!(
                "document.currentScript.widget = (() => {{\n{bindings}\nreturn wasm_bindgen;\n}})();\n"
            );

            // Browsers block `fetch` in a page opened from disk but still load scripts, so also publish the module as a
            // Base64 script.
            let embedded =
                format!("document.currentScript.widget = \"{}\";\n", STANDARD.encode(&self.files[&wasm]));

            self.files.insert(script, wrapped.into_bytes());
            self.files.insert(format!("{wasm}.js"), embedded.into_bytes());
        }
        self.files
    }
}

/// Infers the wasm-pack target from the bindings, which do not state it explicitly.
fn target(script: &str, stem: &str) -> Result<Target, Failure> {
    let has = |part: &str| script.contains(part);
    if script.lines().any(|line| line.starts_with("let wasm_bindgen")) {
        return Ok(Target::NoModules);
    }
    if has("export default ") || has(" as default") {
        return Ok(Target::Web);
    }

    let message = if has(&format!("{stem}_bg.js")) {
        "it was built with `--target bundler`, wasm-pack's default, which needs a bundler"
    } else if has("require(") || has("node:fs") {
        "it was built with `--target nodejs`, which does not run in a browser"
    } else {
        "it was built for a target other than `no-modules` or `web`"
    };
    Err(Failure::invalid(message, REBUILD))
}

/// Converts CRLF line endings to LF, because Git may change line endings on checkout. Binary files are returned
/// unchanged.
pub(super) fn with_lf(bytes: Vec<u8>) -> Vec<u8> {
    match String::from_utf8(bytes) {
        Ok(text) => text.replace("\r\n", "\n").into_bytes(),
        Err(binary) => binary.into_bytes(),
    }
}
