//! Values of JavaScript expressions, as far as they can be determined without running the code.

use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

use super::settings::COMPUTED;
use crate::base::files::path::real_path;

/// The name of a [`Js::Call`] whose arguments are a script's folder and the segments that are joined to it.
pub(super) const JOINED_PATH: &str = "__dirname";

/// A JavaScript value. A function is represented by its return value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::adapters) enum Js {
    /// `undefined`, `null`, or a missing property.
    Undefined,
    Bool(bool),
    Text(String),
    List(Vec<Js>),
    /// An object's properties, in order. An entry without a name is a value that is spread into the object.
    Object(Vec<(Option<String>, Js)>),
    /// One of several values, depending on a condition.
    Either(Vec<Js>),
    /// A call to a function that is defined outside the project, with the function's name and arguments.
    Call(String, Vec<Js>),
    Unknown,
}

impl Js {
    /// Creates a value that may be any of `values`. Nested alternatives are flattened and duplicates are removed.
    pub(in crate::adapters) fn either(values: impl IntoIterator<Item = Self>) -> Self {
        let mut all = Vec::new();
        for value in values {
            for branch in value.branches() {
                if !all.contains(branch) {
                    all.push(branch.clone());
                }
            }
        }
        if all.len() > 1 { Self::Either(all) } else { all.pop().unwrap_or(Self::Undefined) }
    }

    /// The possible values of this expression.
    pub(in crate::adapters) fn branches(&self) -> &[Self] {
        if let Self::Either(branches) = self { branches } else { std::slice::from_ref(self) }
    }

    /// Returns the value at a dotted path. A call such as `defineConfig({ … })` is assumed to return its merged
    /// arguments.
    pub(in crate::adapters) fn get(&self, path: &str) -> Self {
        match path.split_once('.') {
            Some((first, rest)) => self.property(first).get(rest),
            None => self.property(path),
        }
    }

    /// Returns the value of a single property. Unlike [`Js::get`], this treats any dots in `key` as part of the name.
    pub(in crate::adapters) fn property(&self, key: &str) -> Self {
        match self {
            Self::Object(properties) => {
                last_property(properties.iter().map(|(name, value)| (name.as_deref(), value)), key)
            }
            Self::Call(_, arguments) if arguments.iter().any(Self::may_be_object) => {
                last_property(arguments.iter().map(|argument| (None, argument)), key)
            }
            Self::Either(branches) => Self::either(branches.iter().map(|branch| branch.property(key))),
            Self::Call(..) | Self::Unknown => Self::Unknown,
            Self::Undefined | Self::Bool(_) | Self::Text(_) | Self::List(_) => Self::Undefined,
        }
    }

    pub(in crate::adapters) fn may_be_object(&self) -> bool {
        self.branches().iter().any(|branch| matches!(branch, Self::Object(_) | Self::Call(..)))
    }

    /// Whether any branch of the value could not be evaluated.
    pub(in crate::adapters) fn is_unknown(&self) -> bool {
        self.branches().iter().any(|branch| matches!(branch, Self::Unknown | Self::Call(..)))
    }

    /// The value as a string, if it is an unconditional string.
    pub(in crate::adapters) fn text(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    /// The value as a path relative to `base`, if it is a string or is joined to the folder of its script.
    pub(in crate::adapters) fn path_from(&self, base: &Path) -> Option<String> {
        let parts = match self {
            Self::Call(name, parts) if name == JOINED_PATH => parts,
            _ => return self.text().map(str::to_owned),
        };
        let path = real_path(&parts.iter().map(Self::text).collect::<Option<PathBuf>>()?);
        real_path(base).ancestors().enumerate().find_map(|(steps, folder)| {
            Some("../".repeat(steps) + &path.strip_prefix(folder).ok()?.to_str()?.replace('\\', "/"))
        })
    }

    /// Returns the strings that this value may be, with `default` in place of `undefined`. Returns `None` if any branch
    /// has another type.
    pub(in crate::adapters) fn texts_or<'a>(&'a self, default: &'a str) -> Option<Vec<&'a str>> {
        let texts = self
            .branches()
            .iter()
            .map(|branch| branch.text().or((*branch == Self::Undefined).then_some(default)));
        texts.collect()
    }

    /// Returns every item that this list may contain under any condition.
    pub(in crate::adapters) fn items(&self) -> impl Iterator<Item = &Self> {
        let lists = self
            .branches()
            .iter()
            .filter_map(|branch| if let Self::List(items) = branch { Some(items) } else { None });
        lists.flatten().flat_map(Self::branches)
    }

    /// Returns every string that this string or list of strings may contain, or `None` if any part is computed.
    pub(in crate::adapters) fn strings(&self) -> Option<Vec<String>> {
        match self {
            Self::Undefined | Self::Bool(false) => Some(Vec::new()),
            Self::Text(text) => Some(vec![text.clone()]),
            Self::List(items) | Self::Either(items) => {
                items.iter().map(Self::strings).collect::<Option<Vec<_>>>().map(|lists| lists.concat())
            }
            Self::Bool(true) | Self::Object(_) | Self::Call(..) | Self::Unknown => None,
        }
    }

    /// Whether the value, or an item of it, depends on a condition.
    pub(in crate::adapters) fn is_conditional(&self) -> bool {
        match self {
            Self::Either(_) => true,
            Self::List(items) => items.iter().any(Self::is_conditional),
            _ => false,
        }
    }

    /// Whether an object anywhere in the value has this key.
    pub(in crate::adapters) fn mentions(&self, key: &str) -> bool {
        match self {
            Self::Object(all) => {
                all.iter().any(|(name, value)| name.as_deref() == Some(key) || value.mentions(key))
            }
            Self::List(all) | Self::Either(all) | Self::Call(_, all) => {
                all.iter().any(|value| value.mentions(key))
            }
            Self::Undefined | Self::Bool(_) | Self::Text(_) | Self::Unknown => false,
        }
    }

    /// Converts the value to plain data, with [`COMPUTED`] in place of what cannot be evaluated. In a list, both
    /// `name(options)` and `[name, options]` become a table with that one name.
    pub(in crate::adapters) fn to_value(&self) -> Value {
        match self {
            Self::Undefined => Value::Null,
            Self::Bool(holds) => (*holds).into(),
            Self::Text(text) => text.as_str().into(),
            Self::List(items) => items.iter().flat_map(Self::branches).map(Self::to_item).collect(),
            Self::Object(properties) => {
                let entries = properties.iter().flat_map(|(name, value)| match name {
                    Some(name) => Map::from_iter([(name.clone(), value.to_value())]),
                    // The value of a key that is spread under a condition may not be meant for readers.
                    None if value.is_conditional() => Self::merged(value.branches())
                        .into_iter()
                        .map(|(key, _)| (key, COMPUTED.into()))
                        .collect(),
                    None => Self::merged(std::slice::from_ref(value)),
                });
                Value::Object(entries.collect())
            }
            Self::Call(name, _) if let Ok(number) = name.parse::<u32>() => number.into(),
            Self::Call(_, parts) if self.has_properties() => Value::Object(Self::merged(parts)),
            Self::Call(..) | Self::Either(_) | Self::Unknown => COMPUTED.into(),
        }
    }

    fn has_properties(&self) -> bool {
        match self {
            Self::Object(_) => true,
            Self::Call(_, parts) => parts.iter().any(Self::has_properties),
            _ => false,
        }
    }

    /// Merges the properties of the objects among `parts`.
    fn merged(parts: &[Self]) -> Map<String, Value> {
        let tables = parts.iter().filter_map(|part| match part.to_value() {
            Value::Object(table) => Some(table),
            _ => None,
        });
        tables.flatten().collect()
    }

    fn to_item(&self) -> Value {
        let (name, options) = match self {
            Self::Call(name, arguments) if name.parse::<u32>().is_err() => (name, &arguments[..]),
            Self::List(pair) if let [Self::Text(name) | Self::Call(name, _), options @ ..] = &pair[..] => {
                (name, options)
            }
            _ => return self.to_value(),
        };
        Value::from_iter([(name.clone(), Value::Object(Self::merged(options)))])
    }

    /// Whether the value is a list that contains `text` under every condition.
    pub(in crate::adapters) fn always_has(&self, text: &str) -> bool {
        let has = |list: &Self| matches!(list, Self::List(items) if items.iter().any(|item| item.text() == Some(text)));
        self.branches().iter().all(has)
    }
}

/// Returns the possible values of `key` in an object: the last value that is definitely set, and any value that a later
/// spread may set.
fn last_property<'a>(
    properties: impl DoubleEndedIterator<Item = (Option<&'a str>, &'a Js)>,
    key: &str,
) -> Js {
    let mut found = Vec::new();
    for (name, value) in properties.rev() {
        let value = match name {
            Some(name) if name == key => return Js::either(found.into_iter().chain([value.clone()])),
            Some(_) => continue,
            None => value.property(key),
        };
        found.extend(value.branches().iter().filter(|branch| **branch != Js::Undefined).cloned());
        if !value.branches().contains(&Js::Undefined) && !value.branches().contains(&Js::Unknown) {
            return Js::either(found);
        }
    }
    Js::either(found.into_iter().chain([Js::Undefined]))
}

/// Returns the string at a dotted path in the result of [`Js::to_value`], unless it is computed.
pub(in crate::adapters) fn literal_text<'a>(config: &'a Value, path: &str) -> Option<&'a str> {
    crate::base::formats::values::at(config, path)?.as_str().filter(|text| *text != COMPUTED)
}
