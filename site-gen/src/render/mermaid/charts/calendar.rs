//! Dates in Gantt charts: the Gregorian calendar in UTC, in the formats that Mermaid uses.

/// Milliseconds since the start of 1970.
pub(super) type Time = i64;

pub(super) const SECOND: Time = 1_000;
pub(super) const MINUTE: Time = 60 * SECOND;
pub(super) const HOUR: Time = 60 * MINUTE;
pub(super) const DAY: Time = 24 * HOUR;

/// Times and durations are limited to about 10,000 years, so that no sum of them overflows.
const TIME_MAX: Time = 3_650_000 * DAY;

pub(super) const WEEKDAYS: [&str; 7] =
    ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];
const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

/// The start of a month, which is counted from January of the year 0.
pub(super) fn month_start(month: i64) -> Time {
    // With March as the first month, the leap day is the last day of a year.
    let (year, month) = ((month - 2).div_euclid(12), (month - 2).rem_euclid(12));
    let leap_days = year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400);
    (year * 365 + leap_days + (153 * month + 2) / 5 - 719_468) * DAY
}

/// The month that contains a time, counted as in [`month_start`].
pub(super) fn month_of(time: Time) -> i64 {
    // 400 years have 4,800 months and 146,097 days, which gives the month to within one.
    let estimate = 1970 * 12 + (time.div_euclid(DAY) * 4_800).div_euclid(146_097);
    (estimate - 1..=estimate + 1).rfind(|month| month_start(*month) <= time).unwrap_or(estimate)
}

/// An index into [`WEEKDAYS`].
pub(super) fn weekday(time: Time) -> usize {
    usize::try_from((time.div_euclid(DAY) + 3).rem_euclid(7)).unwrap_or_default()
}

/// Reads a date in a `dateFormat`, such as `DD.MM.YYYY HH:mm`. Missing fields are those of the start of 1970.
pub(super) fn parse(mut text: &str, mut format: &str) -> Option<Time> {
    let (mut year, mut month, mut day, mut clock) = (1970, 1, 1, 0);
    while let Some(letter) = format.chars().next() {
        let length = format.len() - format.trim_start_matches(letter).len();
        let (token, rest) = format.split_at(length);
        format = rest;
        match token {
            "X" | "x" => return scaled(text, if token == "X" { SECOND } else { 1 }),
            "YYYY" => year = number(&mut text, 4, 9_999)?,
            "YY" => year = 1969 + (number(&mut text, 2, 99)? + 31) % 100,
            "Q" => month = number(&mut text, 1, 4)? * 3 - 2,
            "M" | "MM" => month = number(&mut text, 2, 12)?,
            "MMM" | "MMMM" => {
                let mut names = (1..).zip(MONTHS.map(|name| if length == 3 { &name[..3] } else { name }));
                (month, text) = names.find_map(|(month, name)| Some((month, text.strip_prefix(name)?)))?;
            }
            "D" | "DD" => day = number(&mut text, 2, 31)?,
            "H" | "HH" | "h" | "hh" => clock += number(&mut text, 2, 24)? * HOUR,
            "m" | "mm" => clock += number(&mut text, 2, 59)? * MINUTE,
            "s" | "ss" => clock += number(&mut text, 2, 59)? * SECOND,
            "SSS" => clock += number(&mut text, 3, 999)?,
            "Z" | "ZZ" => clock -= utc_offset(&mut text)?,
            _ => text = text.strip_prefix(token)?,
        }
    }
    let months = year * 12 + month - 1;
    let date = month_start(months) + (day - 1) * DAY;
    (text.is_empty() && month >= 1 && month_of(date) == months).then_some(date + clock)
}

/// Takes a UTC offset from the start of `text`: `Z`, `+01`, `+0100` or `-01:00`.
fn utc_offset(text: &mut &str) -> Option<Time> {
    if let Some(rest) = text.strip_prefix('Z') {
        *text = rest;
        return Some(0);
    }
    let sign = if text.starts_with('-') { -1 } else { 1 };
    *text = text.strip_prefix(['+', '-'])?;
    let mut offset = number(text, 2, 23)? * HOUR;
    if text.starts_with(|c: char| c == ':' || c.is_ascii_digit()) {
        *text = text.strip_prefix(':').unwrap_or(*text);
        offset += number(text, 2, 59)? * MINUTE;
    }
    Some(sign * offset)
}

/// Takes up to `digits` digits from the start of `text`.
fn number(text: &mut &str, digits: usize, max: i64) -> Option<i64> {
    let (number, rest) = text.split_at(text.bytes().take(digits).take_while(u8::is_ascii_digit).count());
    *text = rest;
    number.parse().ok().filter(|number| *number <= max)
}

/// A decimal number of units, to a precision of a thousandth.
fn scaled(text: &str, unit: Time) -> Option<Time> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let thousandths: i64 = format!("{whole}{fraction:0<3.3}").parse().ok().filter(|_| !whole.is_empty())?;
    Some(thousandths.checked_mul(unit)? / 1_000).filter(|time| (0..=TIME_MAX).contains(time))
}

/// The time that is a duration such as `3d` or `1.5h` after `start`.
pub(super) fn after(start: Time, duration: &str) -> Option<Time> {
    let (amount, unit) = duration.split_at(duration.find(char::is_alphabetic)?);
    let amount = amount.trim_end();
    let units = [("ms", 1), ("s", SECOND), ("m", MINUTE), ("h", HOUR), ("d", DAY), ("w", 7 * DAY)];
    if let Some((_, length)) = units.iter().find(|(name, _)| *name == unit) {
        return Some(start + scaled(amount, *length)?);
    }
    let months = match unit {
        "M" => scaled(amount, 1)?,
        "y" => scaled(amount, 12)?,
        _ => return None,
    };
    let (from, to) = (month_of(start), month_of(start) + Some(months).filter(|months| *months <= 120_000)?);
    // One month after January 31 is the last day of February.
    let last_day = month_start(to + 1) - DAY + start.rem_euclid(DAY);
    Some((month_start(to) + start - month_start(from)).min(last_day))
}

/// Writes a time in an `axisFormat`, such as `%b %d`; `None` if the format has an unknown field.
pub(super) fn format(time: Time, format: &str) -> Option<String> {
    let months = month_of(time);
    let (year, month) = (months.div_euclid(12), months.rem_euclid(12));
    let (month_name, day_name) = (MONTHS[usize::try_from(month).ok()?], WEEKDAYS[weekday(time)]);
    let clock = time.rem_euclid(DAY);
    let mut text = String::new();
    let mut characters = format.chars().peekable();
    while let Some(character) = characters.next() {
        if character != '%' {
            text.push(character);
            continue;
        }
        let is_padded = characters.next_if_eq(&'-').is_none();
        let padded = |number: i64, width: usize| {
            if is_padded { format!("{number:0width$}") } else { number.to_string() }
        };
        text += &match characters.next()? {
            'Y' => year.to_string(),
            'y' => padded(year.rem_euclid(100), 2),
            'q' => (month / 3 + 1).to_string(),
            'm' => padded(month + 1, 2),
            'B' => month_name.to_owned(),
            'b' => month_name[..3].to_owned(),
            'd' => padded((time - month_start(months)) / DAY + 1, 2),
            'e' => padded((time - month_start(months)) / DAY + 1, 1),
            'A' => day_name.to_owned(),
            'a' => day_name[..3].to_owned(),
            'H' => padded(clock / HOUR, 2),
            'I' => padded((clock / HOUR + 11) % 12 + 1, 2),
            'p' => if clock < 12 * HOUR { "AM" } else { "PM" }.to_owned(),
            'M' => padded(clock % HOUR / MINUTE, 2),
            'S' => padded(clock % MINUTE / SECOND, 2),
            'L' => padded(clock % SECOND, 3),
            's' => (time / SECOND).to_string(),
            'Q' => time.to_string(),
            '%' => "%".to_owned(),
            _ => return None,
        };
    }
    Some(text)
}
