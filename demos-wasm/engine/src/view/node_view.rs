//! How a node presents itself, as plain data. The engine makes the ring, the cards, the table, the timeline and the spoken text
//! of it, so that a demo says each thing once.

use std::fmt::Display;

use super::Html;
use super::diagram::{Lane, MessageMark};
use super::geometry::letters;
use crate::names::Names;

/// Letters that fit on a line of the timeline.
const LANE_MAX: i64 = 24;

/// What a node is at the moment, as far as its colour and shape tell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Look {
    /// It does what it always does.
    #[default]
    Plain,
    /// It tries to get something decided.
    Busy,
    /// It is the one that others follow, or it has what was looked for.
    Leading,
    /// It asks before it does anything.
    Asking,
    /// It is there, but doesn't count.
    Outside,
    /// It uses the others.
    Client,
    /// It stands behind a curtain.
    Hidden,
}

impl Look {
    /// Its class in the style sheet.
    pub fn class(self) -> &'static str {
        match self {
            Self::Plain => "follower",
            Self::Busy => "candidate",
            Self::Leading => "leader",
            Self::Asking => "follower asking",
            Self::Outside => "outsider",
            Self::Client => "client",
            Self::Hidden => "hidden",
        }
    }
}

/// One thing that a node stores or knows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Field {
    /// Its name, such as `term`; a guided run's words take its value with `{S1.term}`. A `role` has the node's colour in the table.
    pub name: &'static str,
    /// Its value, in words.
    pub value: String,
    /// The same for the table, where words alone don't show it all.
    pub html: Option<Html>,
    /// Whether it survives a crash.
    pub is_on_disk: bool,
}

/// How a block of a log stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BlockState {
    /// It is stored, and may yet go. Drawn as an outline.
    Stored,
    /// It is there for good. Drawn filled.
    Committed,
    /// It was there until the last step. Drawn struck through.
    Erased,
    /// It stands for all entries before the next one, which the node no longer keeps.
    Snapshot,
}

/// One entry of a node's log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Block {
    /// How it stands.
    pub state: BlockState,
    /// A few characters, such as `w3`.
    pub label: String,
    /// What it is, in words.
    pub words: String,
    /// Blocks of one group, such as a term, have one colour.
    pub group: u32,
}

/// One piece of what a node holds, such as a version of a cart.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Item {
    /// In the notation of the field.
    pub notation: String,
    /// In words.
    pub words: String,
}

/// How a node presents itself.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NodeView {
    /// What it is at the moment.
    pub look: Look,
    /// A few characters in its disc, under its name; that of a client has no room for them.
    pub inside: String,
    /// What stands beside it, the longest first: everywhere the first one that fits.
    pub captions: Vec<String>,
    /// What is said of it, where that isn't captions and fields one after the other.
    pub words: Option<String>,
    /// What it stores and knows.
    pub fields: Vec<Field>,
    /// Its log, oldest first; empty where it has none.
    pub log: Vec<Block>,
    /// Whether the table has room for its log as long as that is empty, too.
    pub has_log: bool,
    /// What it holds, piece by piece. Nodes that hold something get a card each.
    pub items: Vec<Item>,
}

impl NodeView {
    /// A node that looks like this, with a word or two beside it.
    pub fn new(look: Look, caption: impl Into<String>) -> Self {
        Self { look, captions: vec![caption.into()], ..Self::default() }
    }

    /// A shorter caption, for where the one before has no room.
    #[must_use]
    pub fn or(mut self, shorter: impl Into<String>) -> Self {
        self.captions.push(shorter.into());
        self
    }

    /// What it is in words, where those who hear it are served better than by captions and fields one after the other. Said of
    /// a crashed node, too, so it must be on its disk.
    #[must_use]
    pub fn meaning(mut self, words: impl Into<String>) -> Self {
        self.words = Some(words.into());
        self
    }

    /// Writes a few characters into its disc.
    #[must_use]
    pub fn inside(mut self, text: impl Into<String>) -> Self {
        self.inside = text.into();
        self
    }

    /// Adds something that it keeps in memory.
    #[must_use]
    pub fn knows(mut self, name: &'static str, value: impl Display) -> Self {
        self.fields.push(Field { name, value: value.to_string(), html: None, is_on_disk: false });
        self
    }

    /// Adds something that it keeps on its disk.
    #[must_use]
    pub fn stores(mut self, name: &'static str, value: impl Display) -> Self {
        self.fields.push(Field { name, value: value.to_string(), html: None, is_on_disk: true });
        self
    }

    /// Shows its log, which may be empty.
    #[must_use]
    pub fn logs(mut self, blocks: Vec<Block>) -> Self {
        (self.log, self.has_log) = (blocks, true);
        self
    }

    /// Marks up the last field for the table, such as who wrote which part of it.
    #[must_use]
    pub fn drawn(mut self, html: Html) -> Self {
        if let Some(field) = self.fields.last_mut() {
            field.html = Some(html);
        }
        self
    }

    /// Adds a piece of what it holds.
    #[must_use]
    pub fn holds(mut self, notation: impl Into<String>, words: impl Into<String>) -> Self {
        self.items.push(Item { notation: notation.into(), words: words.into() });
        self
    }

    /// The same with nodes' names in all that it says.
    #[must_use]
    pub fn named(mut self, names: Names) -> Self {
        if names.is_empty() {
            return self;
        }
        let texts = self.captions.iter_mut().chain([&mut self.inside]).chain(&mut self.words);
        let fields = self.fields.iter_mut().map(|field| &mut field.value);
        let blocks = self.log.iter_mut().flat_map(|block| [&mut block.label, &mut block.words]);
        let items = self.items.iter_mut().flat_map(|item| [&mut item.notation, &mut item.words]);
        for text in texts.chain(fields).chain(blocks).chain(items) {
            *text = names.put(std::mem::take(text));
        }
        self
    }

    /// A field by its name.
    pub fn get(&self, name: &str) -> Option<&Field> {
        self.fields.iter().find(|field| field.name == name)
    }

    /// The first caption of so many letters at most, or else the last; 0 asks for the shortest.
    pub fn caption(&self, letters_max: i64) -> &str {
        let fits = self.captions.iter().find(|caption| letters(caption) <= letters_max);
        fits.or(self.captions.last()).map_or("", String::as_str)
    }

    /// Its line in the timeline from here on.
    pub fn lane(&self) -> Lane {
        Lane { class: self.look.class(), label: join([self.caption(LANE_MAX), &self.inside]) }
    }

    /// All of it in a phrase, for those who hear it. Of a node that has crashed: what is on its disk.
    pub fn phrase(&self, is_up: bool) -> String {
        let crashed = if is_up { "" } else { "crashed" };
        if let Some(words) = &self.words {
            return join([crashed, words]);
        }
        let beside = if is_up { [self.caption(i64::MAX), &self.inside] } else { [crashed, ""] };
        let fields = self.fields.iter().filter(|field| is_up || field.is_on_disk);
        let fields: Vec<String> = fields.map(|field| format!("{} {}", field.name, field.value)).collect();
        join(beside.into_iter().chain(fields.iter().map(String::as_str)))
    }
}

/// What there is of it, with commas between.
fn join<'a>(parts: impl IntoIterator<Item = &'a str>) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
}

/// How a message presents itself.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageView {
    /// How it looks on its way.
    pub mark: MessageMark,
    /// What it says, in words.
    pub words: String,
}

impl MessageView {
    /// A message that asks others for something, with a few characters on it.
    pub fn asks(label: impl Into<String>) -> Self {
        Self::new("ask", label)
    }

    /// One that agrees.
    pub fn agrees(label: impl Into<String>) -> Self {
        Self::new("yes", label)
    }

    /// One that refuses.
    pub fn refuses(label: impl Into<String>) -> Self {
        Self::new("no", label)
    }

    /// One that carries data.
    pub fn carries(label: impl Into<String>) -> Self {
        Self::new("entries", label)
    }

    /// One of a class of the style sheet: `ask`, `yes`, `no`, `maybe`, `beat`, `entries`, `ack`, `client-ask`, `client-answer`,
    /// `sync`.
    pub fn new(class: &'static str, label: impl Into<String>) -> Self {
        let label = label.into();
        Self { words: label.clone(), mark: MessageMark { class, label } }
    }

    /// What it says in words, where that is more than its label. Details stand behind a semicolon; what is said of a step
    /// leaves them out.
    #[must_use]
    pub fn meaning(mut self, words: impl Into<String>) -> Self {
        self.words = words.into();
        self
    }
}
