//! The book's exercises that `site-gen new exercise --from` can copy.

use clap::ValueEnum;
use pulldown_cmark::{Event, Parser, Tag};

/// An exercise that stands alone, unlike the stages of Build Raft.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(in crate::cli) enum BookExercise {
    Cart,
    Fencing,
    Gossip,
    Payments,
    RaftVote,
    VectorClocks,
}

/// Embeds the name and text of each file of an exercise, except for the folder `tests`.
macro_rules! embed {
    ($folder:literal) => {
        embed!($folder, "exercise.toml", "task.md", "starter.js", "solution.js", "model.js")
    };
    ($folder:literal, $($file:literal),+) => {
        [$(($file, include_str!(concat!(env!("INCLUDE_ROOT"), "/exercises/", $folder, "/", $file)))),+]
    };
}

impl BookExercise {
    /// Returns the name and text of each file of a copy.
    pub(super) fn files(self) -> [(&'static str, String); 5] {
        let files = match self {
            Self::Cart => embed!("cart"),
            Self::Fencing => embed!("fencing"),
            Self::Gossip => embed!("gossip"),
            Self::Payments => embed!("payments"),
            Self::RaftVote => embed!("raft-vote"),
            Self::VectorClocks => embed!("vector-clocks"),
        };
        files.map(|(name, text)| {
            (name, if name == "task.md" { without_book_links(text) } else { text.to_owned() })
        })
    }
}

/// Replaces each link to a page of the book with its text.
fn without_book_links(markdown: &str) -> String {
    let mut result = markdown.to_owned();
    for (event, span) in Parser::new(markdown).into_offset_iter() {
        let Event::Start(Tag::Link { dest_url, .. }) = event else { continue };
        let link = &markdown[span];
        if !dest_url.contains("://")
            && let Some((text, _)) = link.trim_prefix("[").rsplit_once("](")
        {
            result = result.replace(link, text);
        }
    }
    result
}
