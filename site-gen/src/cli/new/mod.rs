//! `site-gen new`: adds a demo, a widget or an exercise to a site, together with its entry in `site.toml` and a page that embeds it.

mod book_exercise;
mod demo;
mod exercise;
mod name;
mod plan;
mod site;
mod widget;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use site_gen::Error;

use book_exercise::BookExercise;
use name::Name;
use site::Site;

#[derive(Debug, Subcommand)]
pub(super) enum New {
    /// Create a Rust crate with a working protocol demo in `demos/NAME`, and a page that embeds it
    Demo(NewArguments),
    /// Create a Rust crate with a working canvas widget in `widgets/NAME`, and a page that embeds it
    Widget(NewArguments),
    /// Create a working coding exercise in `exercises/NAME`, and a page that embeds it
    Exercise {
        #[command(flatten)]
        new: NewArguments,
        /// Copy one of the book's exercises instead of the small sample
        #[arg(long, value_enum, value_name = "EXERCISE")]
        from: Option<BookExercise>,
    },
}

#[derive(Debug, Args)]
pub(super) struct NewArguments {
    /// Lowercase letters, digits and hyphens, such as `token-ring`
    name: String,
    /// Configuration file of the site
    #[arg(long, value_name = "FILE", default_value = super::DEFAULT_CONFIG)]
    config: PathBuf,
}

impl New {
    /// Creates the demo, widget or exercise and returns the text to print. On failure, the changes are rolled back.
    pub(super) fn run(&self) -> Result<String, Error> {
        match self {
            Self::Widget(new) => widget::create(&Site::open(&new.config)?, &Name::parse(&new.name)?),
            Self::Exercise { new, from } => {
                exercise::create(&Site::open(&new.config)?, &Name::parse(&new.name)?, *from)
            }
            Self::Demo(new) => demo::create(&Site::open(&new.config)?, &Name::parse(&new.name)?),
        }
    }
}
