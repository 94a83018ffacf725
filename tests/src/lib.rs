//! Shared helpers for the whole-site tests.

pub mod author;
#[cfg(all(unix, feature = "browser"))]
pub mod browser;
pub mod counts;
#[path = "../../site-gen/tests/support/exercises.rs"]
pub mod exercises;
pub mod links;
pub mod plain_html;
#[path = "../../site-gen/tests/support/project.rs"]
mod project;
pub mod tutorial;
#[path = "../../site-gen/tests/support/widgets.rs"]
pub mod widgets;

use std::fs;
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use site_gen::internal::{Generated, Mount, Output, Server, generate};
use site_gen::{BuildOptions, DemoMode, Silent};
use tempfile::TempDir;

pub use project::{Project, visible_entries};

/// Returns the root folder of the Cargo workspace.
#[must_use]
pub fn repository() -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.parent().unwrap_or(here).to_path_buf()
}

/// Returns a command that runs Node.js, or the program that `NODE` names.
///
/// # Panics
/// If the program is not installed.
#[must_use]
pub fn node() -> Command {
    let program = std::env::var("NODE").unwrap_or_else(|_| "node".to_owned());
    let is_installed = Command::new(&program).arg("--version").stdout(Stdio::null()).status().is_ok();
    assert!(is_installed, "this test needs Node.js, but `{program}` was not found; install it or set `NODE`");
    Command::new(program)
}

/// Copies the files needed to compile the demos into a temporary folder. The other workspace members become empty
/// crates, because Cargo requires every member to exist and the lock file to match their manifests. Build artifacts go
/// to `target`, so the demos' dependencies are compiled once for all copies.
///
/// # Panics
/// If the copy can't be written.
#[must_use]
pub fn workspace_copy(target: &Path) -> TempDir {
    let copy = TempDir::new().expect("a temporary folder");
    for file in ["Cargo.toml", "Cargo.lock", "rust-toolchain.toml"] {
        fs::copy(repository().join(file), copy.path().join(file)).expect("a copied manifest");
    }
    copy_folder(&repository().join("demos-wasm"), &copy.path().join("demos-wasm"));
    for member in ["site-gen", "tests", "tests/compat/tutorial"] {
        let folder = copy.path().join(member);
        fs::create_dir_all(folder.join("src")).expect("a member's folder");
        fs::copy(repository().join(member).join("Cargo.toml"), folder.join("Cargo.toml"))
            .expect("a manifest");
        fs::write(folder.join("src/lib.rs"), "").expect("an empty crate");
    }
    fs::write(copy.path().join("site-gen/src/main.rs"), "fn main() {}").expect("an empty program");
    let config = format!("[build]\ntarget-dir = {:?}\n", target.join("workspace-copy"));
    fs::create_dir_all(copy.path().join(".cargo")).expect("a folder for cargo's configuration");
    fs::write(copy.path().join(".cargo/config.toml"), config).expect("cargo's configuration");
    copy
}

/// Copies a folder recursively, except the `.DS_Store` files that macOS adds.
///
/// # Panics
/// If a file or folder can't be read or written.
pub fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("a readable folder") {
        let entry = entry.expect("an entry");
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &target);
        } else if entry.file_name() != ".DS_Store" {
            fs::copy(entry.path(), target).expect("a copied file");
        }
    }
}

/// Returns the book with its demos compiled to WebAssembly, built once per test program. Tests in the default tier must
/// not call this function, because that tier compiles nothing.
///
/// # Panics
/// If the book can't be built or its content has errors.
pub fn book() -> &'static Output {
    static BOOK: OnceLock<Output> = OnceLock::new();
    BOOK.get_or_init(|| build_book(DemoMode::BuiltIn))
}

/// Returns the book with only static previews of its demos, built once per test program.
///
/// # Panics
/// If the book can't be built or its content has errors.
pub fn static_book() -> &'static Output {
    static BOOK: OnceLock<Output> = OnceLock::new();
    BOOK.get_or_init(|| build_book(DemoMode::None))
}

/// Builds the book in memory.
///
/// # Panics
/// If the book can't be built or its content has errors.
#[must_use]
pub fn build_book(demos: DemoMode) -> Output {
    let options = BuildOptions { demos, ..BuildOptions::new(repository().join("site.toml")) };
    let Generated { output, report, .. } =
        generate(&options, &Silent).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(report.errors(), 0, "{:#?}", report.diagnostics);
    output
}

/// Serves a site on a free loopback port.
///
/// # Panics
/// If there is no free port.
pub fn served(output: &Output, mount: Mount) -> Server {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
    let server = Server::start(listener, mount).unwrap_or_else(|error| panic!("{error}"));
    server.publish(output.clone());
    server
}

/// Returns the size of `bytes` after Brotli compression at maximum quality.
///
/// # Panics
/// If memory runs out.
#[cfg(feature = "browser")]
#[must_use]
pub fn brotli(bytes: &[u8]) -> usize {
    use std::io::Write as _;

    let mut writer = brotlic::CompressorWriter::new(Vec::new());
    writer.write_all(bytes).expect("compressed in memory");
    writer.into_inner().expect("compressed in memory").len()
}
