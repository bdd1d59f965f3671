//! Reads the customers of a replay from CSV, as programs and spreadsheets save it: separated by commas,
//! semicolons or tabs, with any line ends, and with times in milliseconds or seconds.

use holdfast_base::types::synthetic;
use holdfast_config::center::{Center, find_by_typed_name};
use holdfast_spreadsheet::{Encoding, Reader, Record, SheetError, is_total_label};
use holdfast_text::normalize::{did_you_mean, fold_name};

use super::{Outcome, OutcomeKind, WAITS_MAX, Wait};

/// The virtual time of `arrives` 0, which leaves room for priorities that count as earlier arrival.
pub const TIME_ORIGIN_MS: u64 = 1_000_000_000_000;
/// The longest duration, and the longest time from the first arrival to the last.
const DURATION_MS_MAX: u64 = 366 * 86_400_000;
/// The latest arrival, which allows Unix time.
const ARRIVAL_MS_MAX: u64 = 10_000_000_000_000;

/// What is wrong with a file.
#[derive(Debug, thiserror::Error)]
#[error("{line}: {problem}")]
pub struct InvalidFile {
    line: u32,
    problem: String,
}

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
pub fn read(text: &str, center: Option<&Center>) -> Result<Vec<Wait>, InvalidFile> {
    let waits = match Reader::new(text.as_bytes(), Encoding::UTF_8, header_score) {
        Ok(reader) => read_waits(reader, center)?,
        Err(SheetError::Empty) => Vec::new(),
        Err(error) => return Err(error.into()),
    };
    let arrivals = || waits.iter().map(|wait: &Wait| wait.arrives);
    let problem = match arrivals().min().zip(arrivals().max()) {
        None => {
            "no customers: expected a header such as arrives_ms,handle_ms,patience_ms and one row per customer"
        }
        Some((first, last)) if last - first > DURATION_MS_MAX => {
            "the arrivals span more than 366 days: check their unit"
        }
        Some(_) => return Ok(waits),
    };
    Err(InvalidFile { line: 1, problem: problem.to_owned() })
}

/// 1 if these cells are the header, else 0.
pub fn header_score(cells: &[String]) -> usize {
    usize::from(cells.len() > 1 && cells.iter().any(|cell| fold_name(cell).contains("arrives")))
}

fn read_waits(reader: Reader<&[u8]>, center: Option<&Center>) -> Result<Vec<Wait>, InvalidFile> {
    let header = reader.header();
    let columns = Columns::read(&header.cells, reader.separator());
    let columns = columns.map_err(|problem| InvalidFile { line: header.line, problem })?;
    let mut waits = Vec::new();
    for record in reader {
        let Record { line, cells, .. } = record?;
        if cells.first().is_some_and(|cell| is_total_label(cell)) {
            continue;
        }
        if waits.len() >= WAITS_MAX {
            return Err(InvalidFile { line, problem: format!("more than {WAITS_MAX} customers") });
        }
        waits.push(
            columns
                .parse_row(&cells, waits.len() + 1, center)
                .map_err(|problem| InvalidFile { line, problem })?,
        );
    }
    Ok(waits)
}

impl From<SheetError> for InvalidFile {
    fn from(error: SheetError) -> Self {
        Self { line: 1, problem: error.to_string() }
    }
}

impl Columns {
    fn read(header: &[String], delimiter: u8) -> Result<Self, String> {
        let names: Vec<String> = header.iter().map(|name| fold_name(name).replace([' ', '-'], "_")).collect();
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
            let found = || shorten(&header.join(", "));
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

    fn parse_row(&self, record: &[String], number: usize, center: Option<&Center>) -> Result<Wait, String> {
        if record.iter().skip(self.count).any(|cell| !cell.is_empty()) {
            return Err(format!("{} values, but the header has {} columns", record.len(), self.count));
        }
        let text =
            |index: Option<usize>| record.get(index?).map(|cell| cell.trim()).filter(|cell| !cell.is_empty());
        let time = |column: Option<TimeColumn>, max| {
            let cell = column.zip(text(column.map(|column| column.index)));
            cell.map(|(column, cell)| self.parse_time(column, cell, max)).transpose()
        };
        let missing = |column: TimeColumn| format!("`{}` is empty", column.title());
        let arrives = TIME_ORIGIN_MS
            + time(Some(self.arrives), ARRIVAL_MS_MAX)?.ok_or_else(|| missing(self.arrives))?;
        let ending = text(self.outcome).map(parse_outcome).transpose()?;
        let handle = time(Some(self.handle), DURATION_MS_MAX)?;
        if handle.is_none() && ending != Some(OutcomeKind::Abandoned) {
            return Err(format!(
                "{}; only a customer whose `outcome` is abandoned may lack it",
                missing(self.handle)
            ));
        }
        let actual = ending.zip(time(self.wait, DURATION_MS_MAX)?).map(|(ending, wait)| Outcome {
            ending,
            wait,
            answer: None,
        });
        let left_after = actual
            .as_ref()
            .filter(|actual| actual.ending == OutcomeKind::Abandoned)
            .map(|actual| actual.wait);
        let (service, queue) = service_and_queue(text(self.service), text(self.queue), center)?;
        Ok(Wait {
            id: text(self.id).map_or_else(|| number.to_string(), str::to_owned),
            service,
            queue,
            arrives,
            since: arrives,
            handle,
            patience: time(self.patience, DURATION_MS_MAX)?.or(left_after),
            actual,
            ..Wait::default()
        })
    }

    /// Milliseconds are whole numbers, so that `1.500` with a thousands separator is rejected and not misread.
    fn parse_time(&self, column: TimeColumn, cell: &str, max: u64) -> Result<u64, String> {
        let decimal = if self.delimiter == b',' { cell.to_owned() } else { cell.replace(',', ".") };
        let exponential = decimal.parse::<f64>().ok().filter(|_| decimal.contains(['e', 'E']));
        let decimal = exponential.map_or(decimal, |number| number.to_string());
        let (whole, fraction) = decimal.split_once('.').unwrap_or((&decimal, ""));
        let grouping = if self.delimiter == b';' { '.' } else { ',' };
        if column.in_seconds && has_thousands_separator(cell, grouping) {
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
            let title = column.title();
            let found = shorten(cell);
            format!("`{title}` must be {unit} from 0 to {most}, without thousands separators, not `{found}`")
        })
    }
}

impl TimeColumn {
    fn title(self) -> String {
        format!("{}_{}", self.name, if self.in_seconds { "s" } else { "ms" })
    }
}

fn has_thousands_separator(cell: &str, separator: char) -> bool {
    cell.split_once(separator).is_some_and(|(thousands, rest)| {
        (1..=3).contains(&thousands.len()) && !thousands.starts_with('0') && rest.len() == 3
    })
}

fn parse_outcome(cell: &str) -> Result<OutcomeKind, String> {
    let known = [OutcomeKind::Answered, OutcomeKind::Abandoned]
        .into_iter()
        .find(|known| cell.eq_ignore_ascii_case(known.name()));
    known.ok_or_else(|| format!("`outcome` must be answered or abandoned, not `{}`", shorten(cell)))
}

/// The service, which may be empty, and the queue of a row.
fn service_and_queue(
    service: Option<&str>,
    queue: Option<&str>,
    center: Option<&Center>,
) -> Result<(String, String), String> {
    let Some(center) = center else { return Ok((String::new(), fold_name(queue.unwrap_or("default")))) };
    let service = service.map(|name| find_named("service", &center.services, name)).transpose()?;
    let mut real = center.queues.iter().filter(|(_, queue)| !synthetic::is_test_name(&queue.unit));
    let only = real.next().map(|(name, _)| name).filter(|_| real.next().is_none());
    let queue = match queue {
        Some(name) => find_named("queue", &center.queues, name)?.0,
        None => (service.map(|(_, service)| &service.queue).or(only))
            .ok_or("the row needs a `queue` or a `service`, because the configuration has several queues")?,
    };
    Ok((service.map(|(name, _)| name.clone()).unwrap_or_default(), queue.clone()))
}

fn find_named<'a, T>(
    kind: &str,
    all: &'a std::collections::BTreeMap<String, T>,
    name: &str,
) -> Result<(&'a String, &'a T), String> {
    let unknown = || {
        format!("unknown {kind} `{}`{}", shorten(name), did_you_mean(name, all.keys().map(String::as_str)))
    };
    find_by_typed_name(all, name).ok_or_else(unknown)
}

fn shorten(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(120).collect()
}
