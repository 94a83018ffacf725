//! Reads `[blocks]` and `solutions`, which say who may read a passage.

use toml::de::DeValue;

use super::{Config, Reader, Value};
use crate::markdown::BlockNames;
use crate::site::publication::schedule::Release;

impl Reader<'_> {
    pub(super) fn blocks(&mut self, config: &mut Config, value: &Value<'_>) {
        let Some(table) = value.get_ref().as_table() else {
            let message = "`blocks` must be a table of lists, as in `blocks.private = [\"tutor\"]`";
            return self.problem(value.span(), message.to_owned());
        };
        self.reject_other_keys("[blocks]", table, &["private", "show"]);

        let mut names = |key: &str| {
            let read = |reader: &mut Self, key: &str, item: &Value<'_>| {
                Some((reader.block_name(key, item)?, item.span()))
            };
            table.get(key).map_or_default(|list| self.list(&format!("blocks.{key}"), list, read))
        };
        let (private, shown) = (names("private"), names("show"));

        let mut blocks = BlockNames::default();
        for (name, _) in private {
            blocks.hide(&name);
        }
        for (name, place) in shown {
            if blocks.is_private(&name) {
                let message = format!("`{name}` is a private block, so it cannot be in `blocks.show`");
                self.invalid(
                    place,
                    message,
                    "remove it from this list, or give the public blocks another name",
                );
            }
            blocks.show(&name);
        }
        config.blocks = blocks;
    }

    fn block_name(&mut self, key: &str, value: &Value<'_>) -> Option<String> {
        let name = self.string(key, value)?;
        let is_word = [name.chars().next(), name.chars().next_back()]
            .iter()
            .all(|it| it.is_some_and(char::is_alphanumeric));
        if !is_word || name.contains(char::is_whitespace) {
            let message = format!("`{name}` is not the name of a block");
            self.invalid(value.span(), message, "write one word, such as `tutor` for `::: tutor`");
            return None;
        }
        Some(name.to_owned())
    }

    pub(super) fn solutions(&mut self, value: &Value<'_>) -> Release {
        let release = match value.get_ref() {
            DeValue::Boolean(is_released) => Some(Release::from(*is_released)),
            DeValue::Datetime(date) => Release::on(&date.to_string()),
            DeValue::String(date) => Release::on(date),
            _ => None,
        };
        release.unwrap_or_else(|| {
            self.problem(
                value.span(),
                "`solutions` must be `true`, `false`, or a date such as `2030-01-31`".to_owned(),
            );
            Release::Never
        })
    }
}
