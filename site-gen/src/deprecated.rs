//! Names from the first release that have since been renamed.

use crate::base::locale::language;
use crate::site::config::Config;

impl Config {
    /// `Some("rtl")` if the site's language is written from right to left.
    #[deprecated = "use `language::direction(&config.language)`"]
    #[must_use]
    pub fn direction(&self) -> Option<&'static str> {
        language::direction(&self.language)
    }
}
