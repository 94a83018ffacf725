//! Gantt charts: a row for each task, under a time axis.

use rusty_mermaid_core::{Point, Primitive, Style, TextAnchor};

use super::calendar::{self, DAY, HOUR, MINUTE, SECOND, Time};
use super::canvas::{self, Canvas, bold, filled, font, stroked, wrapped};
use super::schedule::{Schedule, Span, Task};
use super::{Chart, Line, empty};
use crate::render::mermaid::hues::{Strength, critical, hue};
use crate::render::mermaid::{Fault, role};

/// The width of the time axis and the height of a bar, in pixels.
const WIDTH: f64 = 400.0;
const BAR: f64 = 18.0;
/// The space between rows, and between the names and the axis.
const GAP: f64 = 10.0;

const TICKS_MAX: usize = 10;

pub(super) fn chart(body: &[Line<'_>]) -> Result<Chart, Fault> {
    let schedule = Schedule::read(body)?;
    let spans = schedule.spans()?;
    let start = spans.iter().map(|span| span.start).min().ok_or_else(empty)?;
    let end = spans.iter().map(|span| span.end).max().filter(|end| *end > start).unwrap_or(start + DAY);
    let axis = Axis { start, end };

    let names: Vec<String> = schedule.tasks.iter().map(|task| wrapped(&task.name, 24)).collect();
    let left = -names.iter().map(|name| canvas::width(name)).fold(0.0, f64::max) - 2.0 * GAP;
    let mut canvas = Canvas::default();
    let (mut y, mut section) = (0.0, 0);
    let mut description = Vec::new();
    let ticks = axis.ticks(&schedule);
    for (time, label) in &ticks {
        canvas.text(axis.x(*time), -GAP - 2.0, label, TextAnchor::Middle, font("soft"));
    }
    for (index, (task, span)) in schedule.tasks.iter().zip(&spans).enumerate() {
        if let Some(name) = &task.section {
            section += usize::from(index > 0);
            canvas.text(left, y + GAP + canvas::LINE / 2.0, name, TextAnchor::Start, bold());
            y += canvas::LINE + 1.5 * GAP;
            description.push(name.clone());
        }
        let height = canvas::height(&names[index]).max(BAR) + GAP;
        for x in ticks.iter().map(|(time, _)| axis.x(*time)) {
            canvas.line(
                Point::new(x, y),
                Point::new(x, y + height),
                Style { opacity: Some(0.35), ..stroked(role("line"), 1.0) },
            );
        }
        canvas.text(left, y + height / 2.0, &names[index], TextAnchor::Start, font("ink"));
        draw_task(task, axis.x(span.start), axis.x(span.end), y + height / 2.0, section, &mut canvas);
        y += height;
        description.push(describe(task, *span, schedule.date_format));
    }
    canvas.line(Point::new(0.0, 0.0), Point::new(WIDTH, 0.0), stroked(role("line"), 1.0));
    Ok(Chart { title: schedule.title, scene: canvas.finish(), description })
}

/// An active task is solid, and a finished one is pale and dashed. A critical one is red and has a thick outline.
fn draw_task(task: &Task<'_>, left: f64, right: f64, y: f64, section: usize, canvas: &mut Canvas) {
    let has = |tag: &str| task.tags.contains(&tag);
    let color = |strength| if has("crit") { critical(strength) } else { hue(section, strength) };
    let strength = match (has("done"), has("active") || task.is_milestone()) {
        (true, _) => Strength::Wash,
        (false, true) => Strength::Solid,
        (false, false) => Strength::Half,
    };
    let style = Style {
        stroke_width: Some(if has("crit") { 2.5 } else { 1.0 }),
        stroke_dasharray: has("done").then(|| vec![4.0, 2.0]),
        ..filled(color(strength), color(Strength::Solid))
    };
    if task.is_milestone() {
        let (x, half) = (f64::midpoint(left, right), BAR / 2.0);
        let points =
            [(x, y - half), (x + half, y), (x, y + half), (x - half, y)].map(|(x, y)| Point::new(x, y));
        canvas.push(Primitive::Polygon { points: points.to_vec(), style });
    } else {
        canvas.rect(left, y - BAR / 2.0, (right - left).max(2.0), BAR, style);
    }
}

fn describe(task: &Task<'_>, span: Span, date_format: &str) -> String {
    let write = |time: Time| {
        let date = if date_format.contains(['Y', 'M', 'D']) { "%Y-%m-%d " } else { "" };
        let clock = match time {
            _ if time % SECOND != 0 => "%H:%M:%S.%L",
            _ if time % MINUTE != 0 => "%H:%M:%S",
            _ if time % DAY != 0 || date.is_empty() => "%H:%M",
            _ => "",
        };
        let format = format!("{date}{clock}");
        calendar::format(time, timestamp_format(date_format).unwrap_or(format.trim_end())).unwrap_or_default()
    };
    let tags = task.tags.iter().map(|tag| match *tag {
        "crit" => ", critical".to_owned(),
        "vert" => ", marker".to_owned(),
        tag => format!(", {tag}"),
    });
    let dates = if span.start == span.end {
        write(span.start)
    } else {
        format!("{} to {}", write(span.start), write(span.end))
    };
    format!("{}{}, {dates}", task.name.replace('\n', " "), tags.collect::<String>())
}

/// The format for a chart whose dates are plain numbers.
fn timestamp_format(date_format: &str) -> Option<&'static str> {
    match date_format {
        "X" => Some("%s"),
        "x" => Some("%Q"),
        _ => None,
    }
}

struct Axis {
    start: Time,
    end: Time,
}

impl Axis {
    fn x(&self, time: Time) -> f64 {
        (time - self.start) as f64 / (self.end - self.start) as f64 * WIDTH
    }

    /// The densest round times whose labels differ and do not touch.
    fn ticks(&self, schedule: &Schedule<'_>) -> Vec<(Time, String)> {
        let units: [(Time, &[i64], &str); 5] = [
            (1, &[1, 2, 5, 10, 20, 50, 100, 200, 500], "%S.%L"),
            (SECOND, &[1, 2, 5, 10, 15, 30], "%H:%M:%S"),
            (MINUTE, &[1, 2, 5, 10, 15, 30], "%H:%M"),
            (HOUR, &[1, 2, 3, 6, 12], "%H:%M"),
            (DAY, &[1, 2, 7, 14], "%b %e"),
        ];
        let steps = units
            .into_iter()
            .flat_map(|(unit, counts, format)| counts.iter().map(move |count| (unit * count, format)));
        let is_in_days = self.end - self.start >= 2 * DAY;
        let fixed = steps.filter(|(step, _)| !is_in_days || *step >= DAY).map(|(step, format)| {
            // Weeks start on Monday, and 1970 started on a Thursday.
            let first = self.start + (4 * DAY - self.start).rem_euclid(step);
            (self.within((0..).map(|index| first + index * step)), format)
        });
        let monthly = [1, 2, 3, 6, 12, 24, 60, 120, 240, 600, 1_200, 6_000, 24_000].into_iter().map(|step| {
            let first = calendar::month_of(self.start).div_euclid(step);
            (
                self.within((first..).map(|index| calendar::month_start(index * step))),
                if step < 12 { "%b %Y" } else { "%Y" },
            )
        });
        let own = schedule.axis_format.filter(|format| calendar::format(0, format).is_some());
        let own = own.or(timestamp_format(schedule.date_format));
        let label =
            |time: Time, format| (time, calendar::format(time, own.unwrap_or(format)).unwrap_or_default());
        let fits = |ticks: &Vec<(Time, String)>| {
            let is_clear = |pair: &[(Time, String)]| {
                pair[0].1 != pair[1].1
                    && self.x(pair[1].0) - self.x(pair[0].0) >= canvas::width(&pair[0].1) + GAP
            };
            (1..=TICKS_MAX).contains(&ticks.len()) && ticks.windows(2).all(is_clear)
        };
        let mut choices = fixed
            .chain(monthly)
            .map(|(times, format)| times.into_iter().map(|time| label(time, format)).collect());
        choices.find(fits).unwrap_or_else(|| vec![label(self.start, "%Y-%m-%d")])
    }

    /// The ascending times that are on the axis, up to one more than fit.
    fn within(&self, times: impl Iterator<Item = Time>) -> Vec<Time> {
        times
            .skip_while(|time| *time < self.start)
            .take_while(|time| *time <= self.end)
            .take(TICKS_MAX + 1)
            .collect()
    }
}
