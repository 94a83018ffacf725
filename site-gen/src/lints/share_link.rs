//! The part of `dead-anchor` that checks whether a demo can open the run in a `#demo:` link.

use demos::pack::provider::Request;
use demos::player::parse_settings;

use crate::Diagnostic;
use crate::markdown::{Document, Link};
use crate::site::urls::moved_content::figures;
use crate::site::{PageIndex, SHARE_PREFIX, Site};

/// The fields of a share link that have no value: free play, and the challenge of "Try it".
const FLAGS: [&str; 2] = ["free", "try"];

/// Validates a link like the `run` of a `demo` code block. `fragment` is its resolved anchor on the `target` page.
pub(super) fn check(
    site: &Site,
    document: &Document,
    link: &Link,
    target: PageIndex,
    fragment: &str,
) -> Option<Diagnostic> {
    let (id, state) = fragment.strip_prefix(SHARE_PREFIX)?.split_once(':')?;
    let demo = figures(site, target).into_iter().find(|figure| figure.location.id == id)?.demo;
    let warning = |reason: &str, hint: &str| {
        let message = format!("`{}` can't open this link: {reason}", demo.id());
        document.warning("dead-anchor", link.span.clone(), message).about(&link.destination).hint(hint)
    };

    // The player ignores an unknown flag, and opens the guided run instead.
    let mut flags = state.split(';').filter(|field| !field.is_empty() && !field.contains('='));
    if let Some(flag) = flags.find(|flag| !FLAGS.contains(flag)) {
        let hint = match demo.manifest().scenarios.iter().find(|scenario| scenario.id == flag) {
            Some(_) => format!("write `scenario={flag}`"),
            None => "write `free` for free play, or a setting such as `seed=7`".to_owned(),
        };
        return Some(warning(&format!("`{flag}` is not a setting"), &hint));
    }

    let mut request = Request::new(demo.id());
    request.settings = parse_settings(state);
    request.run = Some(format!("#{fragment}"));
    let validation = demo.provider().validate(&request).ok().filter(|validation| validation.run.is_none())?;

    // The fields with single letters hold an editor's drawing, and aren't options.
    let error = validation.errors.iter().find(|error| !demo.manifest().is_editor || error.key.len() > 1);
    let reason = error.map_or("its run is incomplete or damaged", |error| &error.message);
    let hint = error.and_then(|error| error.hint.as_deref());
    Some(warning(
        reason,
        hint.unwrap_or("recreate the run in the demo, select More and then Share, and paste the link here"),
    ))
}
