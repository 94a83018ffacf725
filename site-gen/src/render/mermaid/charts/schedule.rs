//! Reads a Gantt chart and works out when each task starts and ends.

use super::calendar::{self, DAY, Time, WEEKDAYS};
use super::{Line, plain};
use crate::render::mermaid::{Fault, words};

const TAGS: [&str; 5] = ["done", "active", "crit", "milestone", "vert"];

/// Statements that affect only the appearance or behavior of Mermaid's own drawing.
const STYLING: [&str; 6] = ["todayMarker", "tickInterval", "topAxis", "weekday", "displayMode", "click"];

/// Mermaid accepts these whatever the `dateFormat` is.
const ISO_FORMATS: [&str; 6] = [
    "YYYY-MM-DD",
    "YYYY-MM-DD HH:mm",
    "YYYY-MM-DD HH:mm:ss",
    "YYYY-MM-DDTHH:mm:ss",
    "YYYY-MM-DDTHH:mm:ssZ",
    "YYYY-MM-DDTHH:mm:ss.SSSZ",
];

/// The longest task whose excluded days are counted, in days.
const DAYS_MAX: usize = 4_000;

#[derive(Default)]
pub(super) struct Schedule<'a> {
    pub(super) title: Option<String>,
    pub(super) date_format: &'a str,
    pub(super) axis_format: Option<&'a str>,
    pub(super) tasks: Vec<Task<'a>>,
    /// Weekday names, dates, and `weekends`.
    excludes: Vec<&'a str>,
    includes: Vec<&'a str>,
    /// Whether the weekend is Friday and Saturday.
    has_early_weekend: bool,
    has_inclusive_ends: bool,
}

pub(super) struct Task<'a> {
    pub(super) name: String,
    /// The section that starts with this task.
    pub(super) section: Option<String>,
    pub(super) tags: Vec<&'a str>,
    line: Line<'a>,
    id: Option<&'a str>,
    start: Option<&'a str>,
    end: &'a str,
}

#[derive(Clone, Copy)]
pub(super) struct Span {
    pub(super) start: Time,
    pub(super) end: Time,
    /// When a following task starts. It is later than `end` if excluded days come next.
    next: Time,
}

impl<'a> Schedule<'a> {
    pub(super) fn read(body: &[Line<'a>]) -> Result<Self, Fault> {
        let mut schedule = Self { date_format: ISO_FORMATS[0], ..Self::default() };
        let mut section = None;
        let list = |text: &'a str| text.split([',', ' ']).filter(|item| !item.is_empty());
        for line in body {
            match line.split() {
                ("title", text) => schedule.title = Some(plain(text)),
                ("section", text) => section = Some(plain(text)),
                ("dateFormat", text) => schedule.date_format = text,
                ("axisFormat", text) => schedule.axis_format = Some(text),
                ("excludes", text) => schedule.excludes.extend(list(text)),
                ("includes", text) => schedule.includes.extend(list(text)),
                ("weekend", day @ ("friday" | "saturday")) => schedule.has_early_weekend = day == "friday",
                ("inclusiveEndDates", "") => schedule.has_inclusive_ends = true,
                (keyword, _) if STYLING.contains(&keyword) => {}
                _ => schedule.tasks.push(Task { section: section.take(), ..Task::read(*line)? }),
            }
        }
        Ok(schedule)
    }

    /// The span of each task. A task may refer to a later one, so this repeats until nothing more is resolved.
    pub(super) fn spans(&self) -> Result<Vec<Span>, Fault> {
        let mut spans = vec![None; self.tasks.len()];
        while let Some(first) = spans.iter().position(Option::is_none) {
            let mut is_stuck = true;
            for index in first..spans.len() {
                if spans[index].is_none() {
                    spans[index] = self.span(index, &spans)?;
                    is_stuck &= spans[index].is_none();
                }
            }
            if is_stuck {
                return Err(self.tasks[first]
                    .line
                    .fault("the dates of this task depend on each other in a cycle"));
            }
        }
        Ok(spans.into_iter().flatten().collect())
    }

    /// `None` while a task that this one refers to is unresolved.
    fn span(&self, index: usize, known: &[Option<Span>]) -> Result<Option<Span>, Fault> {
        let Task { line, start, end, .. } = self.tasks[index];
        let unreadable =
            |text: &str| line.fault(format!("`{text}` is not a date in the format `{}`", self.date_format));
        let referenced = |ids: &str| -> Result<Option<Vec<Span>>, Fault> {
            let spans = ids.split_whitespace().map(|id| {
                let index = self.tasks.iter().position(|task| task.id == Some(id));
                index
                    .map(|index| known[index])
                    .ok_or_else(|| line.fault(format!("no task has the ID `{id}`")))
            });
            spans.collect()
        };
        let start = match start.map(|text| (text, text.strip_prefix("after "))) {
            Some((_, Some(ids))) => {
                referenced(ids)?.and_then(|spans| spans.iter().map(|span| span.next).max())
            }
            Some((text, None)) => Some(self.date(text).ok_or_else(|| unreadable(text))?),
            // Mermaid starts it today, which would change the page with every build.
            None if index == 0 => return Err(line.fault("the first task needs a start date")),
            None => known[index - 1].map(|span| span.next),
        };
        let Some(start) = start else { return Ok(None) };
        let end = if let Some(ids) = end.strip_prefix("until ") {
            referenced(ids)?.and_then(|spans| spans.iter().map(|span| span.start).min())
        } else if let Some(date) = self.date(end) {
            Some(if self.has_inclusive_ends { date + DAY } else { date })
        } else {
            let end = calendar::after(start, end).ok_or_else(|| {
                line.fault(format!(
                    "`{end}` is neither a duration nor a date in the format `{}`",
                    self.date_format
                ))
            })?;
            let span = self
                .extended(start, end)
                .ok_or_else(|| line.fault("this task is too long to skip its excluded days"))?;
            return Ok(Some(span));
        };
        match end {
            Some(end) if end < start => Err(line.fault("this task ends before it starts")),
            end => Ok(end.map(|end| Span { start, end, next: end })),
        }
    }

    fn date(&self, text: &str) -> Option<Time> {
        [self.date_format].iter().chain(&ISO_FORMATS).find_map(|format| calendar::parse(text, format))
    }

    /// Lengthens a task by one day for each excluded day after its start.
    fn extended(&self, start: Time, end: Time) -> Option<Span> {
        let mut span = Span { start, end, next: end };
        if self.excludes.is_empty() {
            return Some(span);
        }
        let dates = |list: &[&str]| {
            list.iter().filter_map(|text| Some(self.date(text)?.div_euclid(DAY))).collect::<Vec<_>>()
        };
        let (excluded, included) = (dates(&self.excludes), dates(&self.includes));
        let names = |name: &str| self.excludes.iter().any(|item| item.eq_ignore_ascii_case(name));
        let weekend = if self.has_early_weekend { 4..6 } else { 5..7 };
        let weekdays: [bool; 7] =
            std::array::from_fn(|day| names(WEEKDAYS[day]) || weekend.contains(&day) && names("weekends"));
        let mut was_excluded = false;
        for time in (1..).map(|days| start + days * DAY).take(DAYS_MAX) {
            if time > span.next {
                return Some(span);
            }
            if !was_excluded {
                span.end = span.next;
            }
            let day = time.div_euclid(DAY);
            was_excluded =
                (weekdays[calendar::weekday(time)] || excluded.contains(&day)) && !included.contains(&day);
            if was_excluded {
                span.next += DAY;
            }
        }
        None
    }
}

impl<'a> Task<'a> {
    /// Reads `name : tags, id, start, end`, where only the name and the end are required.
    fn read(line: Line<'a>) -> Result<Self, Fault> {
        let (name, fields) = line.text.split_once(':').ok_or_else(|| line.unsupported())?;
        let (tags, fields): (Vec<_>, Vec<_>) =
            fields.split(',').map(str::trim).partition(|field| TAGS.contains(field));
        let (id, start, end) = match fields[..] {
            [end] => (None, None, end),
            [start, end] => (None, Some(start), end),
            [id, start, end] => (Some(id), Some(start), end),
            _ => return Err(line.unsupported()),
        };
        Ok(Self { name: words::read(name), section: None, tags, line, id, start, end })
    }

    pub(super) fn is_milestone(&self) -> bool {
        self.tags.contains(&"milestone") || self.tags.contains(&"vert")
    }
}
