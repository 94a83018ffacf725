//! What can be set about a demo, and what was set.

use std::fmt;

use crate::names::capital;

/// What values an option takes, and which one it has when nobody says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OptionKind {
    /// A whole number in a closed range.
    Integer {
        /// Smallest value allowed.
        min: i64,
        /// Largest value allowed.
        max: i64,
        /// Value when not given.
        default: i64,
    },
    /// On or off.
    Flag {
        /// Value when not given.
        default: bool,
    },
    /// One of a few names; the first is the default.
    Choice {
        /// Names allowed.
        values: &'static [&'static str],
    },
}

/// One thing about a demo that a fence, a URL or a reader can set.
#[derive(Debug, Clone, Copy)]
pub struct OptionSpec {
    /// Key in the fence and in the URL.
    pub name: &'static str,
    /// Values it takes.
    pub kind: OptionKind,
    /// Unit of an integer, such as `ms`; empty where there is none.
    pub unit: &'static str,
    /// One line for people.
    pub summary: &'static str,
}

impl OptionSpec {
    /// A rule of the protocol that can be taken away.
    pub const fn rule(name: &'static str, summary: &'static str) -> Self {
        Self { name, kind: OptionKind::Flag { default: true }, unit: "", summary }
    }

    /// A whole number without a unit: the smallest and the largest one allowed, and the default.
    pub const fn integer(
        name: &'static str,
        (min, max, default): (i64, i64, i64),
        summary: &'static str,
    ) -> Self {
        Self { name, kind: OptionKind::Integer { min, max, default }, unit: "", summary }
    }

    /// One of a few names; the first is the default.
    pub const fn choice(name: &'static str, values: &'static [&'static str], summary: &'static str) -> Self {
        Self { name, kind: OptionKind::Choice { values }, unit: "", summary }
    }

    /// Whether it is a rule of the protocol that can be switched off: a flag that is on when nobody says.
    pub fn is_rule(&self) -> bool {
        matches!(self.kind, OptionKind::Flag { default: true })
    }
}

/// What readers see in place of an option's name, and of the names of its choices. See [`OptionSpec::label`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct OptionLabel {
    /// The name of the option.
    pub option: &'static str,
    /// The label of the option.
    pub text: &'static str,
    /// The labels of its choices, in order; empty for other kinds of options.
    pub choices: &'static [&'static str],
}

impl OptionLabel {
    /// The label of an option. The default is its name, capitalized and with spaces for hyphens.
    pub(crate) fn of_option(labels: &[Self], option: &str) -> String {
        match labels.iter().find(|label| label.option == option) {
            Some(label) => label.text.to_owned(),
            None => capital(option.chars().map(|letter| if letter == '-' { ' ' } else { letter }).collect()),
        }
    }

    /// The label of the choice at `index`, if it has one.
    pub(crate) fn of_choice(labels: &[Self], option: &str, index: usize) -> Option<&'static str> {
        labels.iter().find(|label| label.option == option)?.choices.get(index).copied()
    }
}

impl OptionSpec {
    /// An entry for [`Demo::LABELS`](crate::figure::Demo::LABELS).
    pub const fn label(self, text: &'static str) -> OptionLabel {
        OptionLabel { option: self.name, text, choices: &[] }
    }

    /// An entry for [`Demo::LABELS`](crate::figure::Demo::LABELS) that also labels each choice.
    ///
    /// # Panics
    /// Unless there is one label per choice. In a constant, that is a compile error.
    pub const fn label_choices(self, text: &'static str, choices: &'static [&'static str]) -> OptionLabel {
        assert!(
            matches!(self.kind, OptionKind::Choice { values } if values.len() == choices.len()),
            "the option needs one label per choice"
        );
        OptionLabel { option: self.name, text, choices }
    }
}

/// A value as a fence or a URL gives it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Value {
    /// A TOML integer, or digits in a URL.
    Integer(i64),
    /// A TOML boolean.
    Flag(bool),
    /// A TOML string.
    Text(String),
}

impl fmt::Display for Value {
    /// As a link writes it.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Integer(number) => write!(formatter, "{number}"),
            Self::Flag(on) => write!(formatter, "{on}"),
            Self::Text(text) => formatter.write_str(text),
        }
    }
}

/// Everything that decides a run before the reader touches it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Settings {
    /// Seed of the generator; 0 is a seed like any other.
    pub seed: u64,
    /// Scenario to play, if any.
    pub scenario: Option<String>,
    /// Options that differ from the default, by name.
    pub options: Vec<(String, Value)>,
}

/// Why settings were refused. `Display` says what is wrong; [`SettingsError::hint`] what to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingsError {
    /// The key at fault: `scenario` or an option's name. Lets the caller find the line.
    pub key: String,
    /// What is wrong, the offender quoted.
    pub message: String,
    /// What to write in its place, where that can be said.
    pub hint: Option<String>,
}

impl SettingsError {
    /// There is no such option.
    pub(crate) fn no_option(name: &str, known: &[OptionSpec]) -> Self {
        Self {
            key: name.to_owned(),
            message: format!("there is no option `{name}`"),
            hint: Some(format!("the options are {}", names(known.iter().map(|spec| spec.name)))),
        }
    }

    /// There is no such scenario; `known` names those that there are.
    pub(crate) fn no_scenario(demo: &str, settings: &Settings, known: String) -> Self {
        let id = settings.scenario.as_deref().unwrap_or_default();
        Self {
            key: "scenario".to_owned(),
            message: format!("`{demo}` has no scenario `{id}`"),
            hint: Some(format!("the scenarios are {known}")),
        }
    }
}

impl SettingsError {
    /// The message and the hint as sentences for readers of a page, where backticks would be shown as they are.
    pub(crate) fn notice(&self) -> String {
        let hint = self.hint.as_ref().map_or_else(String::new, |hint| format!(" {}.", capital(hint.clone())));
        let mut notice = format!("Invalid setting: {}.{hint}", self.message);
        notice.retain(|letter| letter != '`');
        notice
    }
}

impl fmt::Display for SettingsError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for SettingsError {}

/// Every option of a demo with its value: integers as they are, flags as 0 and 1, choices as their place in the list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Values(Vec<(&'static str, i64)>);

impl Values {
    /// The value of an option. 0 for a name that the demo doesn't have.
    pub fn get(&self, name: &str) -> i64 {
        self.find(name).unwrap_or(0)
    }

    /// The value of an option; none for a name that the demo doesn't have.
    pub fn find(&self, name: &str) -> Option<i64> {
        self.0.iter().find(|(key, _)| *key == name).map(|(_, value)| *value)
    }

    /// Whether a flag is on.
    pub fn is_on(&self, name: &str) -> bool {
        self.get(name) != 0
    }

    /// All of them, in the order of the specification.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, i64)> + '_ {
        self.0.iter().copied()
    }

    /// The defaults of `specs`, changed by the scenario and then by the settings.
    ///
    /// # Errors
    /// The first option that is unknown, of the wrong type, or out of range.
    pub fn resolve(
        specs: &'static [OptionSpec],
        scenario: &[(&'static str, i64)],
        given: &[(String, Value)],
    ) -> Result<Self, SettingsError> {
        let mut values = Self(specs.iter().map(|spec| (spec.name, spec.kind.default())).collect());
        for (name, value) in scenario {
            values.set(name, *value);
        }
        for (name, value) in given {
            let Some(spec) = specs.iter().find(|spec| spec.name == name) else {
                return Err(SettingsError::no_option(name, specs));
            };
            values.set(spec.name, spec.kind.read(spec.name, value)?);
        }
        Ok(values)
    }

    fn set(&mut self, name: &str, value: i64) {
        if let Some(entry) = self.0.iter_mut().find(|(key, _)| *key == name) {
            entry.1 = value;
        }
    }
}

impl OptionKind {
    /// The value when nobody says.
    pub fn default(self) -> i64 {
        match self {
            Self::Integer { default, .. } => default,
            Self::Flag { default } => i64::from(default),
            Self::Choice { .. } => 0,
        }
    }

    /// A number, as options are given in code, as a setting.
    pub fn value(self, number: i64) -> Value {
        match self {
            Self::Integer { .. } => Value::Integer(number),
            Self::Flag { .. } => Value::Flag(number != 0),
            Self::Choice { values } => {
                let choice = usize::try_from(number).ok().and_then(|place| values.get(place));
                Value::Text(choice.copied().unwrap_or_default().to_owned())
            }
        }
    }

    /// Settings besides this one, in the order in which they are worth a try: of a number the default and the ends.
    pub(crate) fn others(self, number: i64) -> Vec<Value> {
        let numbers: Vec<i64> = match self {
            Self::Integer { min, max, default } => vec![default, min, max],
            Self::Flag { .. } => vec![0, 1],
            Self::Choice { values } => (0..).zip(values).map(|(place, _)| place).collect(),
        };
        numbers.into_iter().filter(|other| *other != number).map(|other| self.value(other)).collect()
    }

    /// A number, as options are given in code, as it is written in a fence.
    fn shown(self, number: i64) -> String {
        match self.value(number) {
            Value::Text(text) => format!("\"{text}\""),
            value => format!("{value}"),
        }
    }

    fn read(self, name: &str, value: &Value) -> Result<i64, SettingsError> {
        let message = match (self, value) {
            (Self::Integer { min, max, .. }, Value::Integer(number)) => {
                if (min..=max).contains(number) {
                    return Ok(*number);
                }
                format!("`{name} = {number}` is out of range")
            }
            (Self::Flag { .. }, Value::Flag(on)) => return Ok(i64::from(*on)),
            // URLs write flags as 0 and 1.
            (Self::Flag { .. }, Value::Integer(bit @ (0 | 1))) => return Ok(*bit),
            (Self::Choice { values }, Value::Text(text)) => {
                if let Some(place) = values.iter().position(|choice| choice == text) {
                    return Ok(i64::try_from(place).unwrap_or(0));
                }
                format!("`{name}` can't be \"{text}\"")
            }
            (Self::Integer { .. }, Value::Flag(_) | Value::Text(_)) => {
                format!("`{name}` must be an integer")
            }
            (Self::Flag { .. }, Value::Integer(_) | Value::Text(_)) => {
                format!("`{name}` must be `true` or `false`")
            }
            (Self::Choice { .. }, Value::Integer(_) | Value::Flag(_)) => {
                format!("`{name}` must be a string")
            }
        };
        let hint = match self {
            Self::Integer { min, max, .. } => format!("use an integer from {min} to {max}"),
            Self::Flag { .. } => format!("write `{name} = true` or `false`"),
            Self::Choice { values } => format!("use one of {}", names(values.iter().copied())),
        };
        Err(SettingsError { key: name.to_owned(), message, hint: Some(hint) })
    }
}

pub(crate) fn names<'a>(list: impl Iterator<Item = &'a str>) -> String {
    let mut names = String::new();
    for name in list {
        let comma = if names.is_empty() { "" } else { ", " };
        names.push_str(&format!("{comma}`{name}`"));
    }
    names
}

impl Values {
    /// Refuses values that a scenario can't be played with.
    pub(crate) fn meet(
        &self,
        specs: &[OptionSpec],
        scenario: &'static str,
        requires: &[(&'static str, i64)],
    ) -> Result<(), SettingsError> {
        for (name, _) in requires {
            let value = self.get(name);
            let Some(spec) = specs.iter().find(|spec| spec.name == *name) else { continue };
            let mut needed = String::new();
            for (_, one) in requires.iter().filter(|(known, _)| known == name) {
                if *one == value {
                    needed.clear();
                    break;
                }
                needed.push_str(if needed.is_empty() { "" } else { " or " });
                needed.push_str(&spec.kind.shown(*one));
            }
            if !needed.is_empty() {
                return Err(SettingsError {
                    key: (*name).to_owned(),
                    message: format!(
                        "`{scenario}` can't be played with `{name} = {}`",
                        spec.kind.shown(value)
                    ),
                    hint: Some(format!(
                        "it needs `{name} = {needed}`; use another scenario for other values"
                    )),
                });
            }
        }
        Ok(())
    }
}
