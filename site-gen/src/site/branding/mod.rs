//! What gives a site its own look? Its logo, accent color, links, layout, and extra style sheets and scripts.
//!
//! These settings come from `site.toml` or from an adapter. A mistake in `site.toml` is an error. An unusable setting
//! from another tool is only a note, because that tool's project must build without edits.
//!
//! Read this file first, and then:
//!
//! 1. `load` turns the settings into static files of the theme, and `files` reads the files that they name.
//! 2. `accent`, `image_check` and `dark_logo` check the color and the images.
//! 3. `menus` resolves the links in the header and the footer.
//! 4. `frame` holds the settings for the layout, the sidebar, the announcement and the version switcher.

mod accent;
mod dark_logo;
mod files;
pub(crate) mod frame;
mod image_check;
mod load;
mod menus;

use std::path::PathBuf;

pub(crate) use self::load::{BrandAssets, FOLDER, GENERATED_SHEET, load, watched_files};
pub(crate) use self::menus::{MenuLink, Menus};
use crate::Diagnostic;
use crate::base::diagnostic::Place;
use crate::base::web::color::Color;

/// The location of a setting in a configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Source {
    /// The path of the configuration file, in the form shown to the user.
    pub(crate) file: String,
    pub(crate) place: Option<Place>,
    /// Whether the setting comes from another tool's configuration file rather than from `site.toml`.
    pub(crate) is_inherited: bool,
}

impl Source {
    /// Returns a diagnostic for an invalid setting: an error with `hint` if the setting is in `site.toml`, or a note if
    /// it comes from another tool.
    pub(crate) fn invalid(&self, key: &str, message: &str, hint: &str) -> Diagnostic {
        if self.is_inherited {
            return self.ignored(format!("{message}; to replace this setting, set `{key}` in `site.toml`"));
        }
        Diagnostic {
            place: self.place.clone(),
            ..Diagnostic::error("config", &self.file, message).hint(hint)
        }
    }

    /// Returns a note that the setting is not applied as written.
    pub(crate) fn ignored(&self, message: String) -> Diagnostic {
        Diagnostic {
            place: self.place.clone(),
            ..Diagnostic::warning("ignored-setting", &self.file, message).note()
        }
    }
}

/// A value and its location in a configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Setting<T> {
    pub(crate) value: T,
    pub(crate) source: Source,
}

/// A file that a setting refers to, such as a logo or an extra style sheet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NamedFile {
    /// The path or URL as written.
    pub(crate) written: String,
    /// The folders that the path may be relative to, most likely first. Empty if the path is relative to `site.toml`.
    pub(crate) folders: Vec<PathBuf>,
    pub(crate) source: Source,
}

/// A value for the light color scheme, and optionally another for the dark one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Schemes<T> {
    pub(crate) light: T,
    pub(crate) dark: Option<T>,
}

/// A link in the header or the footer, before it is resolved.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Link {
    pub(crate) label: String,
    /// A URL, or a path in the content folder.
    pub(crate) url: String,
    pub(crate) source: Source,
}

/// The branding of a site, as configured.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Branding {
    pub(crate) logo: Option<Schemes<NamedFile>>,
    pub(crate) favicon: Option<NamedFile>,
    /// The accent colors. If only one color is given, it may be intended for either scheme.
    pub(crate) accent: Option<Schemes<Setting<Color>>>,
    pub(crate) repo_url: Option<String>,
    pub(crate) links: Vec<Link>,
    pub(crate) footer_links: Vec<Link>,
    pub(crate) extra_css: Vec<NamedFile>,
    pub(crate) extra_js: Vec<NamedFile>,
    /// The location of the setting that makes pages show the date of their last commit, or `None` if the feature is
    /// off.
    pub(crate) last_updated: Option<Source>,
    /// The footer from another tool's configuration, as plain text.
    pub(crate) footer: Option<String>,
    /// Notes about another tool's settings that are not used, each with the key of `site.toml` that replaces the setting.
    pub(crate) unused: Vec<(&'static str, Diagnostic)>,
}

impl Branding {
    /// Copies from `other` each setting that is not already set. `is_set` returns whether `site.toml` sets a given key.
    pub(crate) fn fill_from(&mut self, other: Self, is_set: impl Fn(&str) -> bool) {
        macro_rules! fill {
            ($($key:ident),*) => {
                $(if !is_set(stringify!($key)) && self.$key == Self::default().$key {
                    self.$key = other.$key;
                })*
            };
        }
        fill!(
            logo,
            favicon,
            accent,
            repo_url,
            links,
            footer_links,
            extra_css,
            extra_js,
            last_updated,
            footer
        );
        self.unused.extend(other.unused.into_iter().filter(|(key, _)| !is_set(key)));
    }
}
