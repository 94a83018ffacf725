//! The server with a toolchain that can't compile the demos.

use std::path::Path;
use std::process::Stdio;

use super::Served;
use crate::fast_demos::{PROGRAM, checkout, command};

#[test]
fn previews_are_served_and_rebuilt_until_the_demos_compile() {
    let site = checkout();
    let page = site.read("content/index.md");
    site.write("no-bindgen", "");

    let mut serve = command(&site, Path::new(PROGRAM), None);
    let mut served = Served::of(serve.args(["serve", "--demos", "built-in"]).stderr(Stdio::piped()));
    served.wait_for("no space left");
    served.wait_for("serving static previews");

    site.write("content/index.md", format!("{page}\nFirst edit.\n"));
    served.wait_until_shown("First edit.");
    assert!(!served.get("/").body.contains(".wasm"));

    std::fs::remove_file(site.join("no-bindgen")).unwrap();
    site.write("content/index.md", format!("{page}\nSecond edit.\n"));
    served.wait_until_shown("Second edit.");
    assert!(served.get("/").body.contains(".wasm"));
}
