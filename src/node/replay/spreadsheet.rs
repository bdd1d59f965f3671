//! Reads the customers of a replay from CSV, as programs and spreadsheets save it: separated by commas,
//! semicolons or tabs, with any line ends, and with times in milliseconds or seconds.

use csv::StringRecord;

use super::{Ending, Outcome, WAITS_MAX, Wait};
use crate::center::{Center, meant};
use crate::text::normalize::{fold, hint};

/// The virtual time of `arrives` 0, which leaves room for priorities that count as earlier arrival.
pub const ORIGIN: u64 = 1_000_000_000_000;
/// The longest duration, and the longest time from the first arrival to the last.
const DURATION_MAX: u64 = 366 * 86_400_000;
/// The latest arrival, which allows Unix time.
const ARRIVAL_MAX: u64 = 10_000_000_000_000;

/// The most lines that are searched for the header.
const TITLE_LINES_MAX: usize = 20;

/// What is wrong with a file.
#[derive(Debug, thiserror::Error)]
#[error("{line}: {problem}")]
pub struct Invalid {
    line: usize,
    problem: String,
}

/// A column of times.
#[derive(Clone, Copy)]
struct TimeColumn {
    name: &'static str,
    index: usize,
    in_seconds: bool,
}

struct Columns {
    count: usize,
    id: Option<usize>,
    queue: Option<usize>,
    service: Option<usize>,
    outcome: Option<usize>,
    arrives: TimeColumn,
    handle: TimeColumn,
    patience: Option<TimeColumn>,
    wait: Option<TimeColumn>,
    delimiter: u8,
}

/// The customers in the file's order. With `center`, each must resolve to one of its queues; without, rows
/// that name no queue are in `default`.
pub fn read(text: &str, center: Option<&Center>) -> Result<Vec<Wait>, Invalid> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let (skipped, text) = from_header(&text);
    let delimiter = delimiter(text);
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .trim(csv::Trim::All)
        .from_reader(text.as_bytes());
    let (mut columns, mut waits) = (None, Vec::new());
    for record in reader.records() {
        let record = record.map_err(|error| Invalid { line: 1, problem: error.to_string() })?;
        let invalid = |problem| Invalid { line: skipped + line_of(text, &record), problem };
        if record.iter().all(str::is_empty) || is_total(&record) {
            continue;
        }
        match &columns {
            None => columns = Some(Columns::read(&record, delimiter).map_err(invalid)?),
            Some(_) if waits.len() >= WAITS_MAX => {
                return Err(invalid(format!("more than {WAITS_MAX} customers")));
            }
            Some(columns) => waits.push(columns.row(&record, waits.len() + 1, center).map_err(invalid)?),
        }
    }
    let arrivals = || waits.iter().map(|wait: &Wait| wait.arrives);
    let problem = match arrivals().min().zip(arrivals().max()) {
        None => {
            "no customers: expected a header such as arrives_ms,handle_ms,patience_ms and one row per customer"
        }
        Some((first, last)) if last - first > DURATION_MAX => {
            "the arrivals span more than 366 days: check their unit"
        }
        Some(_) => return Ok(waits),
    };
    Err(Invalid { line: 1, problem: problem.to_owned() })
}

/// The number of lines before the header, and the text from there on. A title or Excel's `sep=;` may precede it.
fn from_header(text: &str) -> (usize, &str) {
    let lines = || text.split_inclusive('\n');
    let is_header = |line: &str| line.to_lowercase().contains("arrives") && line.contains([',', ';', '\t']);
    let skipped = lines().take(TITLE_LINES_MAX).position(is_header).unwrap_or(0);
    (skipped, &text[lines().take(skipped).map(str::len).sum::<usize>()..])
}

/// The most frequent separator of the header.
fn delimiter(text: &str) -> u8 {
    let header = text.lines().next().unwrap_or_default();
    let count = |separator: &u8| header.bytes().filter(|byte| byte == separator).count();
    [b'\t', b';', b','].into_iter().max_by_key(count).unwrap_or(b',')
}

/// A record's position is before the empty lines that the reader skipped.
fn line_of(text: &str, record: &StringRecord) -> usize {
    let start = record.position().and_then(|at| usize::try_from(at.byte()).ok()).unwrap_or(0);
    let (before, rest) = text.split_at_checked(start).unwrap_or_default();
    1 + before.matches('\n').count() + rest.bytes().take_while(|byte| *byte == b'\n').count()
}

impl Columns {
    fn read(header: &StringRecord, delimiter: u8) -> Result<Self, String> {
        let names: Vec<String> = header.iter().map(|name| fold(name).replace([' ', '-'], "_")).collect();
        let find = |name: &str| match names.iter().filter(|known| *known == name).count() {
            0 | 1 => Ok(names.iter().position(|known| known == name)),
            _ => Err(format!("the column `{name}` appears twice")),
        };
        let time = |name: &'static str| match (find(&format!("{name}_ms"))?, find(&format!("{name}_s"))?) {
            (Some(_), Some(_)) => Err(format!("use either `{name}_ms` or `{name}_s`, not both")),
            (None, None) if names.iter().any(|known| known.starts_with(name)) && name != "wait" => {
                Err(format!("the column `{name}` needs a unit: name it `{name}_ms` or `{name}_s`"))
            }
            (millis, seconds) => {
                Ok(millis.or(seconds).map(|index| TimeColumn { name, index, in_seconds: seconds.is_some() }))
            }
        };
        let required = |name: &'static str| {
            let found = || shorten(&header.iter().collect::<Vec<_>>().join(", "));
            time(name)?.ok_or_else(|| {
                format!("the header needs a column `{name}_ms` or `{name}_s`, but has: {}", found())
            })
        };
        Ok(Self {
            count: names.len(),
            id: find("id")?,
            queue: find("queue")?,
            service: find("service")?,
            outcome: find("outcome")?,
            arrives: required("arrives")?,
            handle: required("handle")?,
            patience: time("patience")?,
            wait: time("wait")?,
            delimiter,
        })
    }

    fn row(&self, record: &StringRecord, number: usize, center: Option<&Center>) -> Result<Wait, String> {
        if record.iter().skip(self.count).any(|cell| !cell.is_empty()) {
            return Err(format!("{} values, but the header has {} columns", record.len(), self.count));
        }
        let text = |index: Option<usize>| record.get(index?).filter(|cell| !cell.is_empty());
        let time = |column: Option<TimeColumn>, max| {
            let cell = column.zip(text(column.map(|column| column.index)));
            cell.map(|(column, cell)| self.time(column, cell, max)).transpose()
        };
        let missing = |column: TimeColumn| format!("`{}` is empty", column.title());
        let arrives = ORIGIN + time(Some(self.arrives), ARRIVAL_MAX)?.ok_or_else(|| missing(self.arrives))?;
        let ending = text(self.outcome).map(ending).transpose()?;
        let handle = time(Some(self.handle), DURATION_MAX)?;
        if handle.is_none() && ending != Some(Ending::Abandoned) {
            return Err(format!(
                "{}; only a customer whose `outcome` is abandoned may lack it",
                missing(self.handle)
            ));
        }
        let actual = ending.zip(time(self.wait, DURATION_MAX)?).map(|(ending, wait)| Outcome {
            ending,
            wait,
            answer: None,
        });
        let left_after =
            actual.as_ref().filter(|actual| actual.ending == Ending::Abandoned).map(|actual| actual.wait);
        let (service, queue) = target(text(self.service), text(self.queue), center)?;
        Ok(Wait {
            id: text(self.id).map_or_else(|| number.to_string(), str::to_owned),
            service,
            queue,
            arrives,
            since: arrives,
            handle,
            patience: time(self.patience, DURATION_MAX)?.or(left_after),
            actual,
            ..Wait::default()
        })
    }

    /// Milliseconds are whole numbers, so that `1.500` with a thousands separator is rejected and not misread.
    fn time(&self, column: TimeColumn, cell: &str, max: u64) -> Result<u64, String> {
        let decimal = if self.delimiter == b',' { cell.to_owned() } else { cell.replace(',', ".") };
        let exponential = decimal.parse::<f64>().ok().filter(|_| decimal.contains(['e', 'E']));
        let decimal = exponential.map_or(decimal, |number| number.to_string());
        let (whole, fraction) = decimal.split_once('.').unwrap_or((&decimal, ""));
        let grouping = if self.delimiter == b';' { '.' } else { ',' };
        if column.in_seconds && is_grouped(cell, grouping) {
            let title = column.title();
            return Err(format!(
                "`{title}` is ambiguous: is `{grouping}` in `{cell}` a thousands separator? Remove it, or add a 0"
            ));
        }
        let is_number = [whole, fraction].iter().all(|part| part.bytes().all(|byte| byte.is_ascii_digit()));
        let millis = whole.parse::<u64>().ok().filter(|_| is_number).and_then(|whole| {
            if column.in_seconds {
                whole.checked_mul(1_000)?.checked_add(format!("{fraction:0<3.3}").parse().ok()?)
            } else {
                matches!(fraction, "" | "0" | "00").then_some(whole)
            }
        });
        let (unit, most) = if column.in_seconds {
            ("a number of seconds", max / 1_000)
        } else {
            ("whole milliseconds", max)
        };
        millis.filter(|millis| *millis <= max).ok_or_else(|| {
            let (title, found) = (column.title(), shorten(cell));
            format!("`{title}` must be {unit} from 0 to {most}, without thousands separators, not `{found}`")
        })
    }
}

impl TimeColumn {
    fn title(self) -> String {
        format!("{}_{}", self.name, if self.in_seconds { "s" } else { "ms" })
    }
}

/// Whether a number looks like `1.240`.
fn is_grouped(cell: &str, separator: char) -> bool {
    cell.split_once(separator).is_some_and(|(thousands, rest)| {
        (1..=3).contains(&thousands.len()) && !thousands.starts_with('0') && rest.len() == 3
    })
}

/// Whether this is a spreadsheet's row of sums.
fn is_total(record: &StringRecord) -> bool {
    record.get(0).is_some_and(|cell| ["total", "sum", "summe", "gesamt"].contains(&fold(cell).as_str()))
}

fn ending(cell: &str) -> Result<Ending, String> {
    let known = [Ending::Answered, Ending::Abandoned]
        .into_iter()
        .find(|known| cell.eq_ignore_ascii_case(known.name()));
    known.ok_or_else(|| format!("`outcome` must be answered or abandoned, not `{}`", shorten(cell)))
}

/// The service, which may be empty, and the queue of a row.
fn target(
    service: Option<&str>,
    queue: Option<&str>,
    center: Option<&Center>,
) -> Result<(String, String), String> {
    let Some(center) = center else { return Ok((String::new(), fold(queue.unwrap_or("default")))) };
    let service = service.map(|name| named("service", &center.services, name)).transpose()?;
    let only = center.queues.keys().next().filter(|_| center.queues.len() == 1);
    let queue = match queue {
        Some(name) => named("queue", &center.queues, name)?.0,
        None => (service.map(|(_, service)| &service.queue).or(only))
            .ok_or("the row needs a `queue` or a `service`, because the configuration has several queues")?,
    };
    Ok((service.map(|(name, _)| name.clone()).unwrap_or_default(), queue.clone()))
}

fn named<'a, T>(
    kind: &str,
    all: &'a std::collections::BTreeMap<String, T>,
    name: &str,
) -> Result<(&'a String, &'a T), String> {
    let unknown =
        || format!("unknown {kind} `{}`{}", shorten(name), hint(name, all.keys().map(String::as_str)));
    meant(all, name).ok_or_else(unknown)
}

fn shorten(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(120).collect()
}
