//! Reads the front matter of a Hugo page in any supported format, and resolves its inherited values and dates.

use jiff::tz::TimeZone;
use serde_json::{Map, Value};

use super::config::LanguageSettings;
use crate::adapters::shared::publisher::Source;
use crate::adapters::shared::settings::strings;
use crate::base::execution::guard;
use crate::base::formats::date::{self, PageDate};
use crate::base::formats::values::{self, member};
use crate::markdown::front_matter_values;

/// Reads YAML, TOML, JSON or Org front matter. Returns `None` if the file has none.
pub(super) fn read(source: &Source<'_>) -> Option<Value> {
    if !source.front_matter.is_null() {
        return Some(source.front_matter.clone());
    }
    let text = source.text().trim_start();
    if text.starts_with("---") || text.starts_with("+++") {
        let values = guard::catch_panic(|| front_matter_values(text)).flatten();
        return Some(values.map_or(Value::Null, Value::from_iter));
    }
    if text.starts_with("#+") {
        let settings =
            text.lines().map_while(|line| line.strip_prefix("#+")).filter_map(|line| line.split_once(':'));
        // Org writes a date as `<2030-01-31 Thu>`, so strip the brackets and the weekday.
        let value = |text: &str| match text.trim().strip_prefix(['<', '[']) {
            Some(date) => date.split([' ', '>', ']']).next().unwrap_or_default().to_owned(),
            None => text.trim().to_owned(),
        };
        return Some(settings.map(|(key, text)| (key, value(text))).collect());
    }
    let mut objects = serde_json::Deserializer::from_str(text).into_iter::<Map<String, Value>>();
    objects.next()?.ok().map(Value::Object)
}

/// A page's own front matter, followed by the cascades that apply to the page. The first table that contains a key
/// determines its value.
pub(super) struct Fields<'a>(pub(super) Vec<&'a Value>);

/// The dates that decide whether a page is published.
pub(super) struct Dates {
    /// The date used in URLs, or `Err` if the date comes from Git or the file system.
    pub(super) date: Result<Option<PageDate>, ()>,
    pub(super) publish: Option<PageDate>,
    pub(super) expiry: Option<PageDate>,
    /// The slug taken from a file name that starts with a date.
    pub(super) slug: Option<String>,
}

impl Fields<'_> {
    /// Returns the front matter value at a dotted path, such as `sitemap.disable`.
    pub(super) fn get(&self, path: &str) -> Option<&Value> {
        let (key, rest) = path.split_once('.').unwrap_or((path, ""));
        let value = self.0.iter().find_map(|table| member(table, key).filter(|value| !value.is_null()))?;
        if rest.is_empty() { Some(value) } else { values::at(value, rest) }
    }

    /// The value of a key as text, if it is a number or a nonempty string.
    pub(super) fn text(&self, key: &str) -> Option<String> {
        values::scalar(self.get(key)?).filter(|text| !text.is_empty())
    }

    /// The value at `path` as a Boolean. Every value is true except an empty string, `0`, `f` and `false`.
    pub(super) fn flag(&self, path: &str) -> Option<bool> {
        let text = values::scalar(self.get(path)?).unwrap_or_else(|| "true".to_owned());
        Some(!["", "0", "f", "false"].contains(&text.to_lowercase().as_str()))
    }

    /// The lowercased value of an option under `build` (`_build` in older versions of Hugo).
    pub(super) fn build_option(&self, name: &str) -> Option<String> {
        let value = ["_build", "build"].iter().find_map(|key| self.get(&format!("{key}.{name}")))?;
        Some(values::scalar(value)?.to_lowercase())
    }

    /// Resolves a page's dates according to the `frontmatter` setting. `name` is the page's file or bundle name, which
    /// may start with a date.
    ///
    /// # Errors
    /// Returns the key whose value is not a date.
    pub(super) fn dates(&self, name: &str, settings: LanguageSettings<'_>) -> Result<Dates, String> {
        let zone = settings
            .get("timeZone")
            .and_then(|zone| TimeZone::get(zone.as_str()?).ok())
            .unwrap_or(TimeZone::UTC);

        let mut dates = Dates { date: Ok(None), publish: None, expiry: None, slug: None };
        let mut found = [None; 3];
        let kinds: [(&str, &[&str]); 3] = [
            ("date", &["date", "publishdate", "lastmod"]),
            ("publishdate", &["publishdate", "date"]),
            ("expirydate", &["expirydate"]),
        ];
        for (index, (kind, defaults)) in kinds.into_iter().enumerate() {
            for key in date_keys(settings.get(&format!("frontmatter.{kind}")), defaults) {
                found[index] = match (key.as_str(), self.get(&key)) {
                    (":git" | ":filemodtime", _) => {
                        dates.date = dates.date.and_then(|date| if index == 0 { Err(()) } else { Ok(date) });
                        // Git and file modification dates can't hide a page: in a fresh checkout they are in the past,
                        // and an uncommitted file has no Git date.
                        None
                    }
                    (":filename", _) => date::split_name(name, &zone).map(|(date, slug)| {
                        dates.slug = Some(slug.to_owned()).filter(|slug| !slug.is_empty());
                        date
                    }),
                    ("date", None) => found[0],
                    (_, None | Some(Value::Bool(_))) => None,
                    (_, Some(value)) if *value == "" => None,
                    (_, Some(value)) => Some(PageDate::of(value, &zone).ok_or_else(|| key.clone())?),
                };
                if found[index].is_some() {
                    break;
                }
            }
        }

        let [date, publish, expiry] = found;
        // Hugo represents a missing date as the year 1, so such a date doesn't make the page expire.
        let expiry = expiry.filter(|expiry| expiry.local.year() > 1);
        Ok(Dates { date: dates.date.map(|_| date), publish, expiry, ..dates })
    }
}

/// Returns the front matter keys to try for a date, in order of precedence and including their aliases.
fn date_keys(configured: Option<&Value>, defaults: &[&str]) -> Vec<String> {
    let names: Vec<String> = match configured {
        Some(_) => strings(configured).map(str::to_lowercase).collect(),
        None => vec![":default".to_owned()],
    };
    let names = names
        .iter()
        .flat_map(|name| if name == ":default" { defaults.to_vec() } else { vec![name.as_str()] });
    let with_aliases = names.flat_map(|name| match name {
        "publishdate" => vec![name, "pubdate", "published"],
        "lastmod" => vec![name, "modified"],
        "expirydate" => vec![name, "unpublishdate"],
        _ => vec![name],
    });
    with_aliases.map(str::to_owned).collect()
}
