//! Test sites with a widget whose package is a small stub, so that no tools are needed. These helpers panic if setup
//! fails.

use site_gen::internal::{Generated, generate};
use site_gen::{BuildOptions, DemoMode, Silent};

use super::Project;

/// A file's path and text.
pub type File<'a> = (&'a str, &'a str);

const CONFIG: File<'_> = ("site.toml", "[widgets.clock]\npath = 'pkg'\n");
/// The smallest valid WebAssembly module.
pub const WASM: File<'_> = ("pkg/clock_bg.wasm", "\0asm\u{1}\0\0\0");
const IMAGE: File<'_> = ("content/clock.svg", "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 4 3'/>");

/// Stub JavaScript bindings that imitate wasm-bindgen's `no-modules` output. Their `mount` function tries to steal the
/// focus, and throws if the `fail` option is set.
pub const NO_MODULES: File<'_> = (
    "pkg/clock.js",
    "let wasm_bindgen = (function(exports) {
       let mounts = 0;
       function mount(element, options) {
         if (options.fail) throw new Error('failed on purpose');
         element.innerHTML = `<p>${options.label} ${++mounts}</p><input autofocus>`;
         const grab = () => { element.lastChild.focus(); element.lastChild.scrollIntoView(); };
         grab();
         element.addEventListener('grab', grab);
         element.firstChild.addEventListener('click', grab);
         element.addEventListener('trap', () => { throw new WebAssembly.RuntimeError('unreachable'); });
       }
       exports.mount = mount;
       return Object.assign(async ({ module_or_path }) => WebAssembly.instantiate(module_or_path), exports);
     })({});",
);

/// Stub JavaScript bindings that imitate wasm-bindgen's `--target web` output. As in older versions of wasm-bindgen,
/// `init` takes the module directly.
pub const WEB: [File<'_>; 2] = [
    (
        "pkg/clock.js",
        "import { greeting } from './snippets/clock-1/inline0.js';\n\
         let mounts = 0;\n\
         export function mount(element) { element.textContent = `${greeting} ${++mounts}`; }\n\
         export default async function init(input) { await WebAssembly.instantiate(input); }\n",
    ),
    ("pkg/snippets/clock-1/inline0.js", "export const greeting = 'Hello';"),
];

/// Returns a valid `widget` fence with the additional lines in `more`.
#[must_use]
pub fn block(more: &str) -> String {
    format!("```widget\nid = 'clock'\ndescription = 'A clock'\n{more}\n```\n\n")
}

/// Creates a project with the widget `clock`. `files` add to the project or replace its files.
#[must_use]
pub fn project(files: &[File<'_>]) -> Project {
    Project::of(&[&[CONFIG, WASM, IMAGE, NO_MODULES][..], files].concat())
}

/// Returns the default build options for the project at `root`.
#[must_use]
pub fn options(root: &Project) -> BuildOptions {
    BuildOptions::new(root.join("site.toml"))
}

/// Builds a project in memory.
#[must_use]
pub fn build_with(files: &[File<'_>], demos: DemoMode) -> Generated {
    let root = project(files);
    generate(&BuildOptions { demos, ..options(&root) }, &Silent).expect("a built site")
}

/// Builds a site whose home page has this Markdown, starting on line 3.
#[must_use]
pub fn build(markdown: &str, files: &[File<'_>]) -> Generated {
    let page = format!("# Home\n\n{markdown}");
    build_with(&[&[("content/index.md", page.as_str())], files].concat(), DemoMode::Auto)
}
