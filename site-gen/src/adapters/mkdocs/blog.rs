//! Support for the blog plugin of Material for MkDocs. Determines which posts are drafts and computes the URLs of
//! posts.

use jiff::tz::TimeZone;
use serde_json::Value;

use crate::adapters::shared::publisher::{Context, Source};
use crate::adapters::shared::settings::{COMPUTED, strings};
use crate::base::files::path::normal;
use crate::base::formats::date::PageDate;
use crate::base::formats::values;
use crate::markdown::slug;
use crate::site::publication::Verdict;

/// One configured instance of the blog plugin.
#[derive(Debug)]
pub(super) struct Blog {
    pub(super) options: Value,
}

impl Blog {
    fn option<'a>(&'a self, key: &str, default: &'a str) -> &'a str {
        self.options[key].as_str().unwrap_or(default)
    }

    /// Whether a file is in the posts folder.
    pub(super) fn has(&self, path: &str) -> bool {
        let folder =
            self.option("post_dir", "{blog}/posts").replace("{blog}", self.option("blog_dir", "blog"));
        path.starts_with(&format!("{}/", normal("", &folder)))
    }

    /// Whether a file is the list of authors, which the plugin does not copy.
    pub(super) fn is_authors_file(&self, path: &str) -> bool {
        let file = self
            .option("authors_file", "{blog}/.authors.yml")
            .replace("{blog}", self.option("blog_dir", "blog"));
        path == normal("", &file)
    }

    /// Returns the reason that the plugin withholds a post with the front matter `meta`, or `None` if the post is
    /// published.
    pub(super) fn refusal(&self, meta: &Value, context: &Context<'_>) -> Option<Verdict> {
        if context.drafts || self.options["draft"] == true || meta["draft"] == false {
            return None;
        }
        if meta["draft"] == true {
            return Some(Verdict::Draft);
        }
        let option = &self.options["draft_if_future_date"];
        let date = created(meta)
            .filter(|date| (*option == true || *option == COMPUTED) && date.instant > context.clock.now())?;
        Some(Verdict::withheld(format!("it is scheduled for {}", date.instant)))
    }

    /// Returns the path at which a post is published, without an extension, or `None` if the path cannot be evaluated.
    pub(super) fn path(&self, source: &Source<'_>, meta: &Value) -> Option<String> {
        if self.options.get("post_slugify").is_some() {
            return None;
        }
        let mut date = self.option("post_url_date_format", "yyyy/MM/dd").to_owned();
        let local = created(meta)?.local;
        for (token, number) in
            [("yyyy", local.year()), ("MM", local.month().into()), ("dd", local.day().into())]
        {
            date = date.replace(token, &format!("{number:02}"));
        }
        let heading = || source.text().lines().find_map(|line| line.strip_prefix("# ")).map(str::to_owned);
        let title = values::scalar(&meta["title"])
            .or_else(heading)
            .unwrap_or_else(|| source.path.stem().replace('_', " "));
        let derived = || slug(&title).replace('-', self.option("post_slugify_separator", "-"));
        let count = self.options["post_url_max_categories"].as_u64().map_or(Ok(1), usize::try_from).ok()?;
        let categories = Vec::from_iter(strings(meta.get("categories")).take(count).map(slug)).join("/");
        let path = self
            .option("post_url_format", "{date}/{slug}")
            .replace("{date}", Some(&date).filter(|date| !date.contains(char::is_alphabetic))?)
            .replace("{categories}", &categories)
            .replace("{file}", source.path.stem())
            .replace("{slug}", &values::scalar(&meta["slug"]).unwrap_or_else(derived));
        Some(normal("", &format!("{}/{path}", self.option("blog_dir", "blog"))))
    }
}

fn created(meta: &Value) -> Option<PageDate> {
    PageDate::of(meta["date"].get("created").unwrap_or(&meta["date"]), &TimeZone::UTC)
}
