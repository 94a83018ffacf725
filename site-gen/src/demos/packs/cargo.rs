//! Compiles a pack's crate with Cargo, and turns the compiler's errors into diagnostics.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::base::diagnostic::Place;
use crate::demos::jobs::CrateResult;
use crate::demos::process_group;
use crate::demos::sources::write_engine;
use crate::demos::toolchain::{TARGET, ensure_target, remedy, reproducible};
use crate::site::config::pack_config::PackConfig;
use crate::{BuildOptions, Diagnostic, Error, Progress};

/// The path, relative to a pack's crate, of the copy of the engine's source that optimized builds use.
const ENGINE_COPY: &str = "target/demos-engine";

/// The profile for compiling a crate. Both profiles inherit from `release`, so a demo behaves the same in each.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Profile {
    /// Produces the smallest module, for publishing.
    Small,
    /// Compiles incrementally, for fast rebuilds during editing.
    Quick,
}

impl Profile {
    fn name(self) -> &'static str {
        match self {
            Self::Small => "pack",
            Self::Quick => "pack-quick",
        }
    }

    fn settings(self) -> impl Iterator<Item = String> {
        let shared = ["inherits='release'", "panic='abort'", "strip='symbols'", "debug=false"];
        let own = match self {
            Self::Small => ["opt-level='z'", "lto='fat'", "codegen-units=1", "incremental=false"],
            Self::Quick => ["opt-level=1", "lto='off'", "codegen-units=256", "incremental=true"],
        };
        shared.into_iter().chain(own).map(move |setting| format!("profile.{}.{setting}", self.name()))
    }
}

/// Compiles the library in `folder`, which must be canonical. `engine` is the path at which the crate expects the
/// engine's source.
///
/// # Errors
/// Returns an error if the toolchain cannot be run.
pub(super) fn compile(
    pack: &PackConfig,
    folder: &Path,
    engine: Option<&Path>,
    profile: Profile,
    options: &BuildOptions,
    progress: &dyn Progress,
) -> Result<CrateResult<Vec<u8>>, Error> {
    ensure_target(folder, progress)?;
    progress.stage(&format!("compiling the pack `{}`", pack.name));
    let root = options.root().canonicalize().map_err(Error::io("find", options.root()))?;

    let mut command = Command::new("cargo");
    // Cargo applies link-time optimization only if the `cdylib` is the crate's sole output.
    command.args([
        "rustc",
        "--lib",
        "--crate-type",
        "cdylib",
        "--target",
        TARGET,
        "--profile",
        profile.name(),
    ]);
    command.args(["--message-format", "json", "--color", "never", "--quiet"]);
    for setting in profile.settings() {
        command.arg("--config").arg(setting);
    }

    if let Some(engine) = engine {
        write_engine(engine)?;
        // Use a copy of the engine inside the crate. For a dependency outside the workspace, Cargo hashes its absolute
        // path into symbol names, which can change the module.
        if profile == Profile::Small {
            write_engine(&folder.join(ENGINE_COPY))?;
            command.arg("--config").arg(format!("paths=['{ENGINE_COPY}']"));
        }
    }

    // By default, the linker pads every function index and address to five bytes.
    command.args(["--", "-Clink-arg=--compress-relocations"]);
    command.current_dir(folder).stdin(Stdio::null());

    // The folder whose paths are remapped must contain both the crate and its path dependencies.
    let sources: Vec<PathBuf> = super::CrateSources::find(folder).folders().chain([root.clone()]).collect();
    let contains_all = |ancestor: &&Path| sources.iter().all(|source| source.starts_with(ancestor));
    let common = folder.ancestors().find(contains_all).unwrap_or(&root);
    let output = process_group::output_with_prompts(reproducible(&mut command, common))
        .map_err(|error| Error::Environment(format!("cannot run `cargo`: {error}")))?;

    let lines = output.stdout.split(|byte| *byte == b'\n');
    let messages: Vec<Value> = lines.filter_map(|line| serde_json::from_slice(line).ok()).collect();
    if let Some(module) = module_path(&messages).filter(|_| output.status.success()) {
        return fs::read(&module).map(Ok).map_err(Error::io("read", &module));
    }

    let display_path = |file: &Path| match file.strip_prefix(&root) {
        Ok(inside) => options.beside(&inside.to_string_lossy()),
        Err(_) => file.to_path_buf(),
    };
    let mut errors: Vec<_> =
        messages.iter().filter_map(|message| compiler_error(message, pack, folder, display_path)).collect();
    if errors.is_empty() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        let reason = if stderr.trim().is_empty() { output.status.to_string().into() } else { stderr };
        let message = format!("Cargo could not compile the pack `{}`:\n{}", pack.name, reason.trim());
        let hint = remedy(folder, &reason)
            .unwrap_or_else(|| format!("run `cargo build` in `{}` for details", pack.path));
        errors.push(pack.error(&message, Some(&hint)));
    }
    Ok(Err(errors))
}

fn module_path(messages: &[Value]) -> Option<PathBuf> {
    let artifacts = messages.iter().filter(|message| message["reason"] == "compiler-artifact");
    let files = artifacts.flat_map(|artifact| items(&artifact["filenames"])).filter_map(Value::as_str);
    files.filter(|file| file.ends_with(".wasm")).last().map(PathBuf::from)
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// Converts one of Cargo's JSON messages to a diagnostic, if the message is a compiler error.
fn compiler_error(
    record: &Value,
    pack: &PackConfig,
    folder: &Path,
    shown: impl Fn(&Path) -> PathBuf,
) -> Option<Diagnostic> {
    let error = &record["message"];
    let mut message = error["message"].as_str().filter(|_| error["level"] == "error")?.to_owned();
    let span = items(&error["spans"]).find(|span| span["is_primary"] == true);
    if let Some(label) = span.and_then(|span| span["label"].as_str()) {
        message = format!("{message}: {label}");
    }
    if let Some(code) = error["code"]["code"].as_str() {
        message = format!("{message} ({code})");
    }
    let advice: Vec<_> = items(&error["children"]).filter_map(advice).collect();
    let ours = super::advice::for_compiler_error(&message, record["package_id"].as_str().unwrap_or_default());
    // Prefer site-gen's advice. The compiler would suggest adding the missing random number crate, which a demo can't
    // use.
    let advice = ours.map_or(advice, |ours| vec![ours.to_owned()]);
    let hints = [other_labels(error, span), advice].concat();
    let hint = (!hints.is_empty()).then(|| hints.join("; "));
    Some(match span.and_then(|span| locate(outermost(span), folder)) {
        Some((file, place)) => {
            let error = Diagnostic::error("pack", shown(&file).display().to_string(), message);
            Diagnostic { hint, ..error.in_place(place) }
        }
        None => pack.error(&format!("the pack `{}` does not compile: {message}", pack.name), hint.as_deref()),
    })
}

/// Formats the labels of an error's spans other than `shown`, each with its line. Those in the file of `shown` come first,
/// and each file's are in source order.
fn other_labels(error: &Value, shown: Option<&Value>) -> Vec<String> {
    let shown_file = shown.and_then(|span| outermost(span)["file_name"].as_str());
    let mut labels = Vec::new();
    for span in items(&error["spans"]).filter(|span| Some(*span) != shown) {
        let Some(label) = span["label"].as_str().filter(|label| !label.is_empty()) else { continue };
        let (file, line) = (outermost(span)["file_name"].as_str(), &outermost(span)["line_start"]);
        let place = match file {
            Some(file) if Some(file) != shown_file => format!("{}:{line}", file.trim_start_matches("/book/")),
            _ => format!("line {line}"),
        };
        labels.push(((file != shown_file, file, line.as_u64()), format!("{place}: {label}")));
    }
    labels.sort();
    labels.into_iter().map(|(_, label)| label).collect()
}

/// Formats a compiler note or suggestion, including its labels and any suggested code.
fn advice(child: &Value) -> Option<String> {
    let message = child["message"].as_str()?;
    let mut replacements = items(&child["spans"]).filter_map(|span| span["suggested_replacement"].as_str());
    let text = match (replacements.next().map(str::trim), replacements.next()) {
        (Some(code), None) if !code.is_empty() => format!("{message}: `{code}`"),
        _ => message.to_owned(),
    };
    let mut labels = other_labels(child, None);
    // A note such as “method defined here” points at code without labeling it.
    if labels.is_empty()
        && child["level"] == "note"
        && let Some(span) = items(&child["spans"]).next().map(outermost)
        && let Some(file) = span["file_name"].as_str()
    {
        labels.push(format!("{}:{}", file.trim_start_matches("/book/"), span["line_start"]));
    }
    Some(if labels.is_empty() { text } else { format!("{text} ({})", labels.join("; ")) })
}

/// The outermost span of a macro expansion, which is the call that the author wrote.
fn outermost(span: &Value) -> &Value {
    match &span["expansion"]["span"] {
        Value::Null => span,
        call => outermost(call),
    }
}

/// The file and position of a span. File names are relative to the Cargo workspace, which is `folder` or one of its
/// ancestors.
fn locate(span: &Value, folder: &Path) -> Option<(PathBuf, Place)> {
    let name = span["file_name"].as_str()?;
    // For reproducible builds, the compiler is configured to replace the source folder's absolute path with `/book`.
    let name = name.trim_prefix("/book/");
    let file = folder.ancestors().map(|ancestor| ancestor.join(name)).find(|file| file.is_file())?;
    let text = fs::read_to_string(&file).ok()?;
    let offset = |key: &str| usize::try_from(span[key].as_u64()?).ok();
    let range = offset("byte_start")?..offset("byte_end")?;
    // The file may have changed since compilation, so the range may be invalid.
    text.get(range.clone())?;
    Some((file, Place::of(&text, range)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn other_labels_are_in_source_order_and_name_another_file() {
        let span = |file: &str, line: u32, label: Option<&str>| json!({ "file_name": file, "line_start": line, "label": label });
        let error = json!({ "spans": [
            span("src/lib.rs", 4, Some("shown")),
            span("src/lib.rs", 10, Some("later use")),
            span("src/lib.rs", 3, Some("first borrow")),
            span("src/lib.rs", 2, None),
            span("src/a.rs", 1, Some("defined here")),
        ] });
        let expected = ["line 3: first borrow", "line 10: later use", "src/a.rs:1: defined here"];
        assert_eq!(other_labels(&error, Some(&error["spans"][0])), expected);
    }
}
