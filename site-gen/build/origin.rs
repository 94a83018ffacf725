//! Records the repository and revision that the program is built from, for `--version` and the workflow that `init`
//! writes.

use std::env;
use std::fs;
use std::path::Path;
use std::process::Command;

/// Sets `BUILT_REPOSITORY` and `BUILT_REVISION` for the compiler, if they are known. For the tests, it also sets
/// `cfg(known_origin)` if either is.
pub(crate) fn record(package: &Path, checkout: Option<&Path>) {
    // Read from Git only in release builds, because watching it would make development builds recompile after every
    // commit.
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    let checkout = checkout.filter(|checkout| is_release && checkout.join(".git").exists());
    let repository = given("SITE_GEN_REPOSITORY").or_else(|| checkout.and_then(remote));
    let revision =
        given("SITE_GEN_REVISION").or_else(|| checkout.and_then(head)).or_else(|| packaged_revision(package));
    println!("cargo::rustc-check-cfg=cfg(known_origin)");
    if repository.is_some() || revision.is_some() {
        println!("cargo::rustc-cfg=known_origin");
    }
    if let Some(repository) = repository {
        println!("cargo::rustc-env=BUILT_REPOSITORY={}", without_credentials(&repository));
    }
    if let Some(revision) = revision {
        println!("cargo::rustc-env=BUILT_REVISION={revision}");
    }
}

fn given(variable: &str) -> Option<String> {
    println!("cargo::rerun-if-env-changed={variable}");
    env::var(variable).ok().filter(|value| !value.is_empty())
}

fn git(checkout: &Path, arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).current_dir(checkout).output().ok()?;
    if !output.status.success() {
        return None;
    }
    Some(String::from_utf8(output.stdout).ok()?.trim().to_owned())
}

fn head(checkout: &Path) -> Option<String> {
    // Watch the reflog as well as `HEAD`, because the reflog changes with every commit, checkout, and reset.
    for name in ["HEAD", "logs/HEAD"] {
        let file = checkout.join(git(checkout, &["rev-parse", "--git-path", name])?);
        if file.is_file() {
            println!("cargo::rerun-if-changed={}", file.display());
        }
    }
    git(checkout, &["rev-parse", "HEAD"])
}

fn remote(checkout: &Path) -> Option<String> {
    let url = git(checkout, &["remote", "get-url", "origin"])?;
    // With `cargo install --git`, the remote is Cargo's local cache. The original URL is at the end of the first line
    // of the cache's `FETCH_HEAD`.
    let copy = Path::new(url.trim_prefix("file://"));
    let fetched = fs::read_to_string(copy.join("FETCH_HEAD")).unwrap_or_default();
    let original = fetched.lines().next().and_then(|line| line.split_whitespace().next_back());
    Some(original.map_or_else(|| url.clone(), str::to_owned))
}

/// Reads the Git revision from the `sha1` field of the `.cargo_vcs_info.json` file that `cargo package` writes.
fn packaged_revision(package: &Path) -> Option<String> {
    let text = fs::read_to_string(package.join(".cargo_vcs_info.json")).ok()?;
    text.split('"').skip_while(|part| *part != "sha1").nth(2).map(str::to_owned)
}

/// Removes credentials from a remote's URL, so that an access token is never embedded in a distributed binary.
fn without_credentials(url: &str) -> String {
    let Some((scheme, rest)) = url.split_once("://") else { return url.to_owned() };
    let authority = rest.split('/').next().unwrap_or(rest);
    format!("{scheme}://{}", &rest[authority.rfind('@').map_or(0, |at| at + 1)..])
}
