//! Pages of entries, newest first. The work for one page is bounded, so a page may be short or empty and still
//! have a cursor.

use std::collections::VecDeque;
use std::fmt;
use std::ops::Range;

use bytes::Bytes;
use holdfast_base::types::{SessionId, Time};
use holdfast_store::rows::{ReadError, Row, Rows};

use crate::layout::{self, Position, position};
use crate::{Class, Entry};

/// The most rows that are compared with the filter for one page.
pub const SCANNED_ROWS_MAX: usize = 5_000;
/// The most partitions that are read for one page.
pub const SCANNED_PARTITIONS_MAX: usize = 200;

const ROWS_PER_READ: usize = 250;

/// Which entries to return. The default selects all.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// At or after.
    pub from: Option<Time>,
    /// Before.
    pub to: Option<Time>,
    /// An actor, with or without its prefix `agent:` or `key:`. Case is ignored.
    pub actor: Option<String>,
    pub action: Option<String>,
    /// An object, compared like an actor. The id of a conversation or contact also matches in the detail.
    pub object: Option<String>,
}

/// Where the next page starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor(Position);

impl Cursor {
    /// Reads what `Display` wrote.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let is_valid = text.len() == 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        Position::from_str_radix(text, 16).ok().filter(|_| is_valid).map(Self)
    }
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

/// One page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page {
    /// Newest first.
    pub entries: Vec<Entry>,
    /// `None` on the last page.
    pub next: Option<Cursor>,
}

/// Up to `limit` entries that match the filter.
///
/// # Errors
/// The store cannot be read.
pub async fn query(
    rows: &dyn Rows,
    filter: &Filter,
    cursor: Option<Cursor>,
    limit: usize,
) -> Result<Page, ReadError> {
    let end = filter.to.map_or(Position::MAX, |to| position(to, 0));
    let range = position(filter.from.unwrap_or(Time(0)), 0)..cursor.map_or(end, |cursor| cursor.0.min(end));
    let id = filter.object.as_deref().and_then(SessionId::parse);
    let mut sources = match id {
        Some(id) => vec![Source::for_object(id, range)],
        None => Class::ALL.map(|class| Source::for_class(class, range.clone())).into(),
    };
    let object = filter.object.as_deref().filter(|_| id.is_none());
    let is_selected = |entry: &Entry| {
        filter.action.as_ref().is_none_or(|action| *action == entry.action)
            && filter.actor.as_deref().is_none_or(|actor| matches_name(&entry.actor, actor))
            && object.is_none_or(|object| matches_name(&entry.object, object))
    };
    let (mut entries, mut scanned) = (Vec::new(), 0);
    loop {
        for source in &mut sources {
            source.fill(rows).await?;
        }
        let newest = sources
            .iter_mut()
            .filter_map(|source| Some((source.upper_bound()?, source)))
            .max_by_key(|(end, _)| *end);
        let Some((end, source)) = newest else { return Ok(Page { entries, next: None }) };
        if source.buffer.is_empty() || entries.len() >= limit || scanned >= SCANNED_ROWS_MAX {
            return Ok(Page { entries, next: Some(Cursor(end)) });
        }
        scanned += 1;
        entries.extend(
            source.buffer.pop_front().and_then(|(_, row)| layout::decode_entry(&row)).filter(is_selected),
        );
    }
}

fn matches_name(stored: &str, wanted: &str) -> bool {
    let stored = stored.to_lowercase();
    let wanted = wanted.to_lowercase();
    stored == wanted || stored.split_once(':').is_some_and(|(_, name)| name == wanted)
}

/// The rows of one class or one object, newest first.
struct Source {
    unread: Range<Position>,
    buffer: VecDeque<(Position, Row)>,
    /// The partition that is being read, and its lowest possible position.
    partition: Option<(Bytes, Position)>,
    /// The class whose older periods follow.
    class: Option<Class>,
    older_periods: VecDeque<Time>,
    /// The partitions that were opened. Each class has half of the limit, so neither can starve the other.
    opened_partitions: usize,
}

impl Source {
    fn for_class(class: Class, unread: Range<Position>) -> Self {
        Self {
            unread,
            buffer: VecDeque::new(),
            partition: None,
            class: Some(class),
            older_periods: VecDeque::new(),
            opened_partitions: 0,
        }
    }

    fn for_object(id: SessionId, unread: Range<Position>) -> Self {
        let partition = Some((layout::object_partition(id), 0));
        Self {
            unread,
            buffer: VecDeque::new(),
            partition,
            class: None,
            older_periods: VecDeque::new(),
            opened_partitions: 0,
        }
    }

    /// A position above every remaining row; `None` if none remains.
    fn upper_bound(&self) -> Option<Position> {
        let unread = (!self.unread.is_empty()).then_some(self.unread.end);
        self.buffer.front().map(|(position, _)| position + 1).or(unread)
    }

    /// Reads until there is a row, none remains, or the limit of partitions is reached.
    async fn fill(&mut self, rows: &dyn Rows) -> Result<(), ReadError> {
        while self.buffer.is_empty() && !self.unread.is_empty() {
            match self.partition.take() {
                Some((partition, start)) => self.read(rows, partition, start).await?,
                None if self.opened_partitions >= SCANNED_PARTITIONS_MAX / Class::ALL.len() => break,
                None => self.open_next_period(rows).await?,
            }
        }
        Ok(())
    }

    async fn read(&mut self, rows: &dyn Rows, partition: Bytes, start: Position) -> Result<(), ReadError> {
        let (page, more) =
            layout::read_newest(rows, partition.clone(), self.unread.clone(), ROWS_PER_READ).await?;
        for row in page {
            self.unread.end = layout::position_of(&row)?;
            self.buffer.push_back((self.unread.end, row));
        }
        if more {
            self.partition = Some((partition, start));
        } else {
            self.unread.end = start;
        }
        Ok(())
    }

    async fn open_next_period(&mut self, rows: &dyn Rows) -> Result<(), ReadError> {
        self.opened_partitions += 1;
        if let Some(class) = self.class.filter(|_| self.older_periods.is_empty()) {
            let range = position(class.period_start(layout::time_of(self.unread.start)), 0)..self.unread.end;
            let (listed, _) =
                layout::read_newest(rows, class.periods_partition(), range, ROWS_PER_READ).await?;
            let starts = listed.iter().map(|row| layout::position_of(row).map(layout::time_of));
            self.older_periods = starts.collect::<Result<_, _>>()?;
        }
        match self.class.zip(self.older_periods.pop_front()) {
            Some((class, period)) => self.partition = Some((class.partition(period), position(period, 0))),
            None => self.unread.end = self.unread.start,
        }
        Ok(())
    }
}
