//! Tests widgets: their fences, packages, and compilation.

#[cfg(unix)]
mod compilation;
mod fence;
mod packages;

use site_gen::internal::Generated;

fn text(site: &Generated, name: &str) -> String {
    String::from_utf8(site.output.files[name].to_vec()).unwrap()
}

/// Formats each diagnostic as `LINE: MESSAGE (HINT)`.
fn diagnostics(site: &Generated) -> Vec<String> {
    let lines = site.report.diagnostics.iter().map(|it| {
        let line = it.place.as_ref().map_or(0, |place| place.line);
        format!("{line}: {} ({})", it.message, it.hint.as_deref().unwrap_or_default())
    });
    lines.collect()
}

/// Asserts that the build has one error, and that it contains `expected`.
#[track_caller]
fn assert_error(site: &Generated, expected: &str) {
    let found = diagnostics(site);
    assert!(
        site.report.errors() == 1 && found.len() == 1 && found[0].contains(expected),
        "{expected}: {found:?}"
    );
}
