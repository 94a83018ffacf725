//! The lessons that the anchors of the book's figures lead to.
//!
//! A figure's id is numbered by its position in the page. If a figure moves, its anchor can therefore still exist, but open
//! another lesson. Each line of `book-figures.txt` has a URL with an anchor, and the result of [`lesson`].

use url::Url;

use crate::book::book;
use crate::{all_releases, text};

/// The fields of a figure's settings that select a run of a lesson, rather than the lesson. `renew` may change them.
const RUN_FIELDS: [&str; 6] = ["seed", "v", "fp", "at", "t", "do"];

/// The longest chain of forwarded anchors that is not considered a loop.
const FORWARDS_MAX: usize = 4;

/// The lessons that the book has replaced, each with the one that now teaches the same thing in its place. Share links name their
/// scenario, and so still play the old one.
const REPLACED: &[(&str, &str)] = &[
    (
        "raft-election ask=after-the-crash scenario=leader-crash",
        "raft-election ask=first-to-notice scenario=who-notices",
    ),
    (
        "raft-election ask=equal-timeouts scenario=split-vote",
        "raft-election ask=when-elected scenario=equal-timers",
    ),
    ("raft-election ask=which-write scenario=partition", "raft-log ask=whose-write scenario=two-clients"),
    ("raft-log ask=enough-copies scenario=majority", "raft-log ask=when-ok scenario=commit"),
    ("raft-log scenario=majority", "raft-log scenario=commit"),
    ("crdt ask=fast-clock scenario=skewed-clock", "crdt ask=which-address scenario=lost-write"),
    ("crdt ask=count-once scenario=likes", "crdt ask=how-many-likes scenario=likes-twice"),
    ("crdt ask=added-and-removed scenario=add-and-remove", "crdt ask=what-remains scenario=repaired-cart"),
    (
        "version-vectors ask=two-writes scenario=ancestor-or-conflict",
        "version-vectors ask=what-is-kept scenario=replace-or-keep",
    ),
    (
        "raft-election ask=after-the-crash showcase=true scenario=leader-crash",
        "raft-election ask=five-writes showcase=true scenario=hello",
    ),
];

/// The value of an attribute of the tag that `html` starts with.
fn attribute<'a>(html: &'a str, name: &str) -> Option<&'a str> {
    let (tag, _) = html.split_once('>')?;
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

/// Describes a figure by its demo, question, options and scenario, as in `lock ask=order-lost fencing=true`. A script is an option.
fn lesson(figure: &str) -> Option<String> {
    let mut words = vec![attribute(figure, "data-demo")?.to_owned()];
    words.extend(attribute(figure, "data-ask").map(|question| format!("ask={question}")));

    // A saved run has the form of a link: `#demo:ID:SETTINGS`.
    let settings = attribute(figure, "data-settings")?;
    let link = settings.strip_prefix("#demo:").and_then(|link| link.split_once(':'));
    let settings = link.map_or(settings, |(_, settings)| settings);

    for field in settings.split(';') {
        let name = field.split_once('=').map_or(field, |(name, _)| name);
        if !RUN_FIELDS.contains(&name) {
            words.push(field.to_owned());
        }
    }
    Some(words.join(" "))
}

/// The page's HTML from the start of the element that `url` names.
fn element(url: &Url) -> Option<&'static str> {
    let path = url.path().trim_start_matches('/');
    let file = if path.ends_with(".html") { path.to_owned() } else { format!("{path}index.html") };
    let page = text(book(), &file);

    let id = page.find(&format!(" id=\"{}\"", url.fragment()?))?;
    Some(&page[page[..id].rfind('<')?..])
}

/// Skips the empty elements that precede a figure, and carry its labels and its former id. An `<a id>` stands in for a figure
/// in the paragraph that introduces the next one.
fn skip_anchors(mut html: &str) -> &str {
    if html.starts_with("<a id=")
        && let Some((_, rest)) = html.split_once("</p>")
    {
        html = rest.trim_start();
    }
    // A page's first figure brings the style sheet of the demos.
    if html.starts_with("<link ")
        && let Some((_, rest)) = html.split_once('>')
    {
        html = rest.trim_start();
    }
    while html.starts_with("<span id=")
        && let Some((_, rest)) = html.split_once('>')
        && let Some(rest) = rest.strip_prefix("</span>")
    {
        html = rest.trim_start();
    }
    html
}

/// Follows forwarded anchors as `moved.js` does, and returns the lesson of the figure that they end at.
fn lesson_at(mut url: Url) -> Option<String> {
    for _ in 0..=FORWARDS_MAX {
        let html = element(&url)?;
        if attribute(html, "class") != Some("moved") {
            return lesson(skip_anchors(html));
        }
        let link = &html[html.find("<a ")?..];
        url = url.join(attribute(link, "href")?).unwrap();
    }
    None
}

#[test]
fn every_released_anchor_of_a_figure_leads_to_the_same_lesson() {
    let mut changed = Vec::new();
    for line in all_releases("book-figures.txt").lines() {
        let (target, released) = line.split_once(' ').unwrap();
        let current = lesson_at(Url::parse(&format!("https://example.org/{target}")).unwrap());
        let current = current.as_deref().unwrap_or("no figure");
        if current != released && !REPLACED.contains(&(released, current)) {
            changed.push(format!("{target} led to `{released}`, and now leads to `{current}`"));
        }
    }
    assert!(changed.is_empty(), "{}", changed.join("\n"));
}
