//! Expands Jekyll's permalink patterns, such as `/:categories/:year/:title/`.

use jiff::civil::Date;
use serde_json::Value;

use super::entries::Entry;
use super::publisher::split_date;
use crate::adapters::shared::publisher::{folder_url, without_extension};
use crate::base::files::path::{SourcePath, normal};
use crate::base::formats::values;
use crate::base::web::url::decoded;

/// The placeholders for the parts of a date, with their formats.
const DATE_PARTS: [(&str, &str); 8] = [
    ("year", "%Y"),
    ("short_year", "%y"),
    ("month", "%m"),
    ("i_month", "%-m"),
    ("short_month", "%b"),
    ("day", "%d"),
    ("i_day", "%-d"),
    ("y_day", "%j"),
];

/// Returns the files that serve a page's URL under Jekyll. The list is empty if the URL cannot be evaluated.
pub(super) fn of(entry: &Entry<'_>, fields: &Value, date: Option<Date>, settings: &Value) -> Vec<String> {
    let pattern =
        fields["permalink"].as_str().map_or_else(|| default_pattern(entry, settings), str::to_owned);
    let mut parts = pattern.split(':');
    let mut url = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(|c: char| !c.is_ascii_lowercase() && c != '_').unwrap_or(part.len());
        let name = part[..end].trim_end_matches('_');
        let Some(value) = placeholder(name, entry, fields, date) else { return Vec::new() };
        url = url + &value + &part[name.len()..];
    }
    let path = normal("", &decoded(&url));
    match path.rsplit('.').next() {
        _ if url.ends_with('/') || path.is_empty() => vec![folder_url(&path)],
        Some("html" | "htm") => vec![path],
        // Jekyll writes `about.html` for `/about`, and hosts serve that file at both URLs.
        _ => vec![format!("{path}.html"), folder_url(&path)],
    }
}

fn default_pattern(entry: &Entry<'_>, settings: &Value) -> String {
    let of_posts = match settings["permalink"].as_str().unwrap_or("date") {
        "date" => "/:categories/:year/:month/:day/:title:output_ext",
        "pretty" => "/:categories/:year/:month/:day/:title/",
        "ordinal" => "/:categories/:year/:y_day/:title:output_ext",
        "none" => "/:categories/:title:output_ext",
        pattern => pattern,
    };
    let suffix =
        ["/", ":output_ext"].into_iter().find(|suffix| of_posts.ends_with(suffix)).unwrap_or_default();
    let collection = entry.collection.map(|name| if name == "drafts" { "posts" } else { name });
    match (collection, collection.and_then(|name| settings["collections"][name]["permalink"].as_str())) {
        (_, Some(own)) => own.to_owned(),
        (Some("posts"), _) => of_posts.to_owned(),
        (Some(_), _) => format!("/:collection/:path{suffix}"),
        (None, _) if SourcePath::new(entry.path).is_index() => "/:path/".to_owned(),
        (None, _) => format!("/:path/:basename{suffix}"),
    }
}

fn placeholder(name: &str, entry: &Entry<'_>, fields: &Value, date: Option<Date>) -> Option<String> {
    let path = SourcePath::new(entry.inside);
    let undated = split_date(path.stem()).map_or(path.stem(), |(_, rest)| rest);
    let title = || fields["slug"].as_str().unwrap_or(undated);
    Some(match (name, entry.collection) {
        ("output_ext", _) => ".html".to_owned(),
        ("path", None) => path.folder().to_owned(),
        ("basename", None) => path.stem().to_owned(),
        (_, None) => return None,
        ("collection", Some(collection)) => collection.to_owned(),
        ("path", _) => without_extension(entry.inside).to_owned(),
        ("name", _) => slug(path.stem(), "").to_lowercase(),
        ("slug", _) => slug(title(), "").to_lowercase(),
        ("title", _) => slug(title(), "._~!$&'()+,;=@"),
        ("categories", _) => categories(entry, fields),
        _ => date?.strftime(DATE_PARTS.iter().find(|(part, _)| *part == name)?.1).to_string(),
    })
}

/// Replaces each run of characters other than letters, digits and `kept` with a hyphen.
fn slug(text: &str, kept: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric() && !kept.contains(c));
    Vec::from_iter(words.filter(|word| !word.is_empty())).join("-")
}

fn categories(entry: &Entry<'_>, fields: &Value) -> String {
    let mut names: Vec<_> = entry.above.split('/').map(str::to_owned).collect();
    names.extend(values::list(&fields["category"]).iter().filter_map(values::scalar));
    match &fields["categories"] {
        Value::String(words) => names.extend(words.split_whitespace().map(str::to_owned)),
        list => names.extend(values::list(list).iter().filter_map(values::scalar)),
    }
    let mut seen = foldhash::HashSet::default();
    let names = names.iter().map(|name| name.to_lowercase()).filter(|name| seen.insert(name.clone()));
    Vec::from_iter(names).join("/")
}
