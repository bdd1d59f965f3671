//! Parses opening hours such as `mon-fri 09:00-17:30`, and common variants of that syntax. A time is rejected
//! if it could mean either the morning or the afternoon.

/// The names of the days. Day numbers start at 1 for Monday.
const DAY_NAMES: [&str; 7] = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

const MINUTES_PER_DAY: u16 = 1_440;

/// Opening times that apply to one or more consecutive days. If the end time is before the start time, the
/// range ends on the next day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpeningRange {
    days: (u8, u8),
    from: u16,
    to: u16,
}

impl OpeningRange {
    /// The opening times as tuples of day number, start and end. Times are minutes since midnight.
    pub fn daily_ranges(self) -> Vec<(u8, u16, u16)> {
        let mut open = Vec::new();
        let (mut day, last) = self.days;
        loop {
            if self.from < self.to {
                open.push((day, self.from, self.to));
            } else {
                open.push((day, self.from, MINUTES_PER_DAY));
                open.push((day % 7 + 1, 0, self.to));
            }
            if day == last {
                return open;
            }
            day = day % 7 + 1;
        }
    }
}

impl std::fmt::Display for OpeningRange {
    /// The canonical form.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (first, last) = self.days;
        f.write_str(short_day_name(first))?;
        if first != last {
            write!(f, "-{}", short_day_name(last))?;
        }
        write!(f, " {}-{}", format_time(self.from), format_time(self.to))
    }
}

/// The canonical form of one day's range.
pub fn format_day_range((day, from, to): (u8, u16, u16)) -> String {
    OpeningRange { days: (day, day), from, to }.to_string()
}

fn short_day_name(day: u8) -> &'static str {
    DAY_NAMES.get(usize::from(day).wrapping_sub(1)).map_or("?", |name| &name[..3])
}

fn format_time(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct WrittenTime {
    minute: u16,
    has_am_pm: bool,
    /// Whether the hour has two digits, which suggests the 24-hour clock.
    has_two_digits: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Token {
    Day(u8),
    EveryDay,
    Time(WrittenTime),
    To,
    And,
}

/// Reads opening hours, for example `Mon-Fri 9am – 5pm` or `monday, wednesday 8:00-12:00 and 13:00-17:00`.
///
/// # Errors
/// A message that says what could not be parsed and what to write instead.
pub fn parse_opening_hours(text: &str) -> Result<Vec<OpeningRange>, String> {
    if text.trim() == "24/7" {
        return Ok(vec![OpeningRange { days: (1, 7), from: 0, to: MINUTES_PER_DAY }]);
    }
    let tokens = tokenize(text)?;
    let mut rest = tokens.as_slice();
    let mut ranges = Vec::new();
    while !rest.is_empty() {
        let days = parse_days(&mut rest)?;
        for (from, to) in parse_time_ranges(&mut rest)? {
            ranges.extend(days.iter().map(|days| OpeningRange { days: *days, from, to }));
        }
    }
    if ranges.is_empty() { Err(String::from("is empty")) } else { Ok(ranges) }
}

fn tokenize(text: &str) -> Result<Vec<Token>, String> {
    let text = text.to_lowercase().replace("a.m.", "am").replace("p.m.", "pm");
    let mut tokens = Vec::new();
    let mut rest = text.as_str();
    while let Some(first) = rest.chars().next() {
        let more = |is: fn(char) -> bool| rest.find(|c| !is(c)).unwrap_or(rest.len());
        if first.is_ascii_digit() {
            let (time, after) = parse_time(rest)?;
            tokens.push(Token::Time(time));
            rest = after;
        } else if first.is_alphabetic() {
            let end = more(char::is_alphabetic);
            tokens.extend(word_token(&rest[..end])?);
            rest = &rest[end..];
        } else {
            tokens.extend(punctuation_token(first)?);
            rest = &rest[first.len_utf8()..];
        }
    }
    Ok(tokens)
}

fn punctuation_token(sign: char) -> Result<Option<Token>, String> {
    match sign {
        '-' | '‐' | '‑' | '‒' | '–' | '—' | '―' | '−' | '~' => Ok(Some(Token::To)),
        ',' | ';' | '&' | '+' | '/' | '|' => Ok(Some(Token::And)),
        ':' | '.' => Ok(None),
        _ if sign.is_whitespace() => Ok(None),
        _ => Err(format!("`{sign}` is not understood")),
    }
}

fn word_token(word: &str) -> Result<Option<Token>, String> {
    let at = |minute| Token::Time(WrittenTime { minute, has_am_pm: true, has_two_digits: true });
    match word {
        "to" | "until" | "till" | "til" | "through" | "thru" => return Ok(Some(Token::To)),
        "and" => return Ok(Some(Token::And)),
        "from" | "on" | "h" => return Ok(None),
        "daily" | "every" | "everyday" => return Ok(Some(Token::EveryDay)),
        "day" => return Ok(None),
        "noon" => return Ok(Some(at(MINUTES_PER_DAY / 2))),
        "midnight" => return Ok(Some(at(0))),
        _ => {}
    }
    let day = DAY_NAMES
        .iter()
        .position(|day| word.len() > 1 && (day.starts_with(word) || word == format!("{day}s")));
    let day = day.or((word == "weds").then_some(2)).and_then(|at| u8::try_from(at + 1).ok());
    day.map(|day| Some(Token::Day(day))).ok_or_else(|| format!("`{word}` is neither a day nor a time"))
}

/// Parses a time at the start of `text`, and returns the time and the remaining text. Accepted forms include
/// `8`, `08:00`, `8.30`, `0830`, `9am` and `23:59:59`.
fn parse_time(text: &str) -> Result<(WrittenTime, &str), String> {
    let digits = |text: &str| text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let (mut hour, mut rest) = text.split_at(digits(text));
    let invalid = || format!("`{}` is no time", text.split([' ', '-', '–', ',']).next().unwrap_or(text));
    let mut minute = "0";
    if hour.len() == 4 {
        (hour, minute) = hour.split_at(2);
    } else if let Some(after) = rest.strip_prefix([':', '.', 'h']).filter(|after| digits(after) == 2) {
        (minute, rest) = after.split_at(2);
    }
    // Seconds are rounded up to the next minute, so that `23:59:59` means the end of the day.
    let seconds = rest.strip_prefix(':').filter(|after| digits(after) == 2).map(|after| after.split_at(2));
    let has_seconds = seconds.is_some_and(|(seconds, _)| seconds != "00");
    rest = seconds.map_or(rest, |(_, after)| after).trim_start();
    let am_pm =
        rest.strip_prefix("am").map(|rest| (0, rest)).or(rest.strip_prefix("pm").map(|rest| (12, rest)));
    let has_two_digits = hour.len() == 2;
    let mut hour = hour.parse::<u16>().map_err(|_| invalid())?;
    let minute = minute.parse::<u16>().map_err(|_| invalid())?;
    if let Some((more, after)) = am_pm {
        if !(1..=12).contains(&hour) {
            return Err(invalid());
        }
        (hour, rest) = (hour % 12 + more, after);
    }
    let minute = if minute < 60 && hour <= 24 {
        hour * 60 + minute + u16::from(has_seconds)
    } else {
        MINUTES_PER_DAY + 1
    };
    if minute > MINUTES_PER_DAY {
        Err(invalid())
    } else {
        Ok((WrittenTime { minute, has_am_pm: am_pm.is_some(), has_two_digits }, rest))
    }
}

fn parse_days(rest: &mut &[Token]) -> Result<Vec<(u8, u8)>, String> {
    let mut days = Vec::new();
    loop {
        match **rest {
            [Token::Day(first), Token::To, Token::Day(last), ..] => {
                days.push((first, last));
                *rest = &rest[3..];
            }
            [Token::Day(day), ..] => {
                days.push((day, day));
                *rest = &rest[1..];
            }
            [Token::EveryDay, ..] => {
                days.push((1, 7));
                *rest = &rest[1..];
            }
            [Token::And, ..] => *rest = &rest[1..],
            [Token::Time(_), ..] if !days.is_empty() => return Ok(days),
            [Token::Time(_), ..] => return Err("has no day".to_owned()),
            [Token::To, ..] | [] => return Err("has no time".to_owned()),
        }
    }
}

fn parse_time_ranges(rest: &mut &[Token]) -> Result<Vec<(u16, u16)>, String> {
    let mut times = Vec::new();
    loop {
        match **rest {
            [Token::Time(from), Token::To, Token::Time(to), ..] => {
                times.push(resolve_range(from, to)?);
                *rest = &rest[3..];
            }
            [Token::And, ..] => *rest = &rest[1..],
            [] | [Token::Day(_) | Token::EveryDay, ..] => return Ok(times),
            [Token::Time(_) | Token::To, ..] => return Err("needs a start time and an end time".to_owned()),
        }
    }
}

fn resolve_range(from: WrittenTime, to: WrittenTime) -> Result<(u16, u16), String> {
    let noon = MINUTES_PER_DAY / 2;
    // As an end time, both 23:59 and 00:00 mean the end of the day.
    let end = if to.minute == 0 || to.minute == MINUTES_PER_DAY - 1 { MINUTES_PER_DAY } else { to.minute };
    let begin = from.minute % MINUTES_PER_DAY;
    let is_ambiguous = |time: WrittenTime| !time.has_am_pm && time.minute < noon;
    // Reject ranges that probably do not mean what they say: `9-5` probably ends at 17:00 rather than 05:00,
    // and `1-5pm` probably starts at 13:00 rather than 01:00.
    let afternoon =
        is_ambiguous(to) && end <= begin && begin < noon && !(from.has_two_digits && to.has_two_digits);
    let later = is_ambiguous(from) && to.has_am_pm && end > begin + noon;
    if afternoon || later {
        let unclear = format_time(if afternoon { end } else { begin });
        let other = format_time(if afternoon { end } else { begin } + noon);
        return Err(format!("may mean {unclear} or {other}: use the 24-hour clock"));
    }
    if begin == end { Err("ends when it begins".to_owned()) } else { Ok((begin, end)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn canonical(text: &str) -> String {
        let ranges = parse_opening_hours(text).unwrap_or_else(|reason| panic!("{text}: {reason}"));
        ranges.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
    }

    #[test]
    fn common_spellings_are_accepted() {
        for (text, hours) in [
            ("tue-thu 09:15-18:45", "tue-thu 09:15-18:45"),
            ("Tue-Thu 9:15-18:45", "tue-thu 09:15-18:45"),
            ("TUESDAY to THURSDAY 09.15 - 18.45", "tue-thu 09:15-18:45"),
            ("tuesday – thursday, 9:15 am – 6:45 pm", "tue-thu 09:15-18:45"),
            ("Tues. through Thurs.: 9.15 a.m. until 6.45 p.m.", "tue-thu 09:15-18:45"),
            ("tue-thu 0915-1845", "tue-thu 09:15-18:45"),
            ("tue-thu 9h15-18h45", "tue-thu 09:15-18:45"),
            ("fri 7-15", "fri 07:00-15:00"),
            ("sat,sun 10am-2pm", "sat 10:00-14:00, sun 10:00-14:00"),
            ("Saturdays and Sundays from 10 to 14", "sat 10:00-14:00, sun 10:00-14:00"),
            ("mon 8-12, 13-17", "mon 08:00-12:00, mon 13:00-17:00"),
            ("mon-thu 8-17, fri 8-13", "mon-thu 08:00-17:00, fri 08:00-13:00"),
            ("daily 6:00-00:00", "mon-sun 06:00-24:00"),
            ("every day 6:00-24:00", "mon-sun 06:00-24:00"),
            ("sun 00:00-23:59", "sun 00:00-24:00"),
            ("sun 00:00-23:59:59", "sun 00:00-24:00"),
            ("sun noon - midnight", "sun 12:00-24:00"),
            ("wed 12pm-12am", "wed 12:00-24:00"),
            ("24/7", "mon-sun 00:00-24:00"),
            ("fri 22:00-02:00", "fri 22:00-02:00"),
            ("fri 10pm-2am", "fri 22:00-02:00"),
            ("fri 22-6", "fri 22:00-06:00"),
            ("fri 08:00-02:00", "fri 08:00-02:00"),
        ] {
            assert_eq!(canonical(text), hours, "{text}");
            assert_eq!(canonical(hours), hours);
        }
    }

    #[test]
    fn ambiguous_and_invalid_hours_are_rejected_with_a_reason() {
        for (text, reason) in [
            ("mon 8-5", "may mean 05:00 or 17:00: use the 24-hour clock"),
            ("mon 9am-5", "may mean 05:00 or 17:00: use the 24-hour clock"),
            ("mon 2-6pm", "may mean 02:00 or 14:00: use the 24-hour clock"),
            ("9:00-17:00", "has no day"),
            ("mon", "has no time"),
            ("mon 8:00", "needs a start time and an end time"),
            ("mon 8:75-17:00", "`8:75` is no time"),
            ("mon 8-25", "`25` is no time"),
            ("mon 13pm-17pm", "`13pm` is no time"),
            ("mon 08:00-08:00", "ends when it begins"),
            ("mxn 8-17", "`mxn` is neither a day nor a time"),
            ("mon 8-17 ?", "`?` is not understood"),
        ] {
            assert_eq!(parse_opening_hours(text).unwrap_err(), reason, "{text}");
        }
    }

    proptest::proptest! {
        #[test]
        fn nothing_panics(text in "([a-z:. –-]|[0-9]|mon|fri|am|pm| ){0,20}") {
            if let Ok(ranges) = parse_opening_hours(&text) {
                for range in ranges {
                    proptest::prop_assert_eq!(parse_opening_hours(&range.to_string()), Ok(vec![range]));
                }
            }
        }
    }
}
