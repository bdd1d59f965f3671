//! Reads whole journals for background consumers. Of an unarchived journal it reads only rows that are known
//! to be published: those that the owner names, or those up to the watermark (rule 8).

use bytes::Bytes;

use crate::codec::Decoded;
use crate::limits;
use crate::shard::api::background::SourceError;
use crate::store::journal::adopt::{Verdict, adopt, epoch_of};
use crate::store::journal::epoch_start::Chain;
use crate::store::journal::record::{RecordHead, part_key, read_part};
use crate::store::journal::row::Stored;
use crate::store::journal::{Epoch, keys};
use crate::store::reading;
use crate::store::rows::{Row, Rows, Slice, Table};
use crate::types::{JournalId, Seq};

/// The most stored bytes of a journal that is read into memory.
const JOURNAL_BYTES_MAX: usize = 32 << 20;

/// Decodes the event that is stored at a seq.
pub type Decode<E> = fn(Seq, &[u8]) -> Decoded<E>;

/// What the store alone shows of a journal that has no record.
#[derive(Debug)]
pub enum Unarchived {
    /// It has no events.
    Empty,
    /// All of its events are final, as in every dormant journal.
    Final(Chain),
    /// Only its owner knows which events are published.
    Undecided,
}

/// The part of a chain that ends at `last`.
#[must_use]
pub fn chain_up_to(chain: &Chain, last: Seq) -> Chain {
    let mut part = Chain::new();
    for &(epoch, end) in chain {
        if part.last().map_or(Seq(0), |(_, reached)| *reached) < last {
            part.push((epoch, end.min(last)));
        }
    }
    part
}

/// What the table of records shows of a journal.
#[derive(Debug)]
pub enum Archived<E> {
    /// It has no complete record.
    Missing,
    Erased,
    Events(Vec<E>),
}

/// Reads a journal's record.
pub async fn archived<E>(
    rows: &dyn Rows,
    id: &JournalId,
    decode: Decode<E>,
) -> Result<Archived<E>, SourceError> {
    let mut budget = JOURNAL_BYTES_MAX;
    let found = scan(rows, Table::Records, keys::journal(id).into(), &mut budget).await?;
    if found.first().is_some_and(|first| first.clustering.is_empty()) {
        return Ok(Archived::Erased);
    }
    let Some((head, parts)) = found.split_first().filter(|(first, _)| first.clustering == part_key(0)) else {
        return Ok(Archived::Missing);
    };
    let head = RecordHead::read(&head.value).map_err(unreadable)?;
    let mut events = Vec::new();
    for part in parts.iter().take(head.parts as usize) {
        for (seq, body) in read_part(&part.value).map_err(unreadable)? {
            push(&mut events, seq, &body, decode)?;
        }
    }
    complete(events, head.last).map(Archived::Events)
}

/// Reads the end of a journal without its owner.
pub async fn unarchived(rows: &dyn Rows, id: &JournalId) -> Result<Unarchived, SourceError> {
    let mut read = reading::heads(rows, id).await?;
    reading::segments(rows, id, &mut read).await?;
    if let Some(damage) = read.damage {
        return Err(SourceError::Unreadable(damage));
    }
    Ok(match adopt(&read, Epoch(u64::MAX)) {
        Verdict::Empty => Unarchived::Empty,
        Verdict::Adopted(adopted) if adopted.last == Seq(0) => Unarchived::Empty,
        Verdict::Adopted(adopted) if adopted.watermark == adopted.last => Unarchived::Final(adopted.chain),
        Verdict::Adopted(_) | Verdict::Damaged { .. } | Verdict::Deposed => Unarchived::Undecided,
    })
}

/// The events along a chain of published rows. Some are missing if the journal has been archived since.
pub async fn along<E>(
    rows: &dyn Rows,
    id: &JournalId,
    chain: &Chain,
    decode: Decode<E>,
) -> Result<Vec<E>, SourceError> {
    let last = chain.last().map_or(Seq(0), |(_, last)| *last);
    let (mut events, mut budget) = (Vec::new(), JOURNAL_BYTES_MAX);
    for segment in 0..=keys::segment(last) {
        for row in scan(rows, Table::Journal, keys::segment_partition(id, segment), &mut budget).await? {
            let (epoch, seq) = keys::parse_event(&row.clustering).map_err(unreadable)?;
            if epoch_of(chain, seq) == Some(epoch) {
                push(&mut events, seq, &Stored::read(row.value).map_err(unreadable)?.body, decode)?;
            }
        }
    }
    complete(events, last)
}

fn push<E>(events: &mut Vec<E>, seq: Seq, body: &[u8], decode: Decode<E>) -> Result<(), SourceError> {
    if seq.0 != events.len() as u64 + 1 {
        return Err(missing_after(events));
    }
    events.push(decode(seq, body).map_err(|error| unreadable(format_args!("event {seq}: {error}")))?);
    Ok(())
}

fn complete<E>(events: Vec<E>, last: Seq) -> Result<Vec<E>, SourceError> {
    if events.is_empty() || events.len() as u64 != last.0 { Err(missing_after(&events)) } else { Ok(events) }
}

fn missing_after<E>(events: &[E]) -> SourceError {
    unreadable(format_args!("event {} is missing", events.len() + 1))
}

fn unreadable(why: impl std::fmt::Display) -> SourceError {
    SourceError::Unreadable(why.to_string())
}

/// All rows of a partition, whose size is deducted from `budget`.
async fn scan(
    rows: &dyn Rows,
    table: Table,
    partition: Bytes,
    budget: &mut usize,
) -> Result<Vec<Row>, SourceError> {
    let (limit, bytes) = (limits::STORE_PAGE_ROWS, limits::STORE_PAGE_BYTES);
    let mut slice = Slice { table, partition, from: Bytes::new(), to: None, limit, bytes, reverse: false };
    let mut all = Vec::new();
    loop {
        let mut page = rows.read(slice.clone()).await?;
        let size = page.rows.iter().map(|row| row.value.len()).sum();
        let too_large = || unreadable(format_args!("it is larger than {} MiB", JOURNAL_BYTES_MAX >> 20));
        *budget = budget.checked_sub(size).ok_or_else(too_large)?;
        all.append(&mut page.rows);
        match all.last() {
            Some(last) if page.more => slice.from = [&last.clustering[..], &[0]].concat().into(),
            _ => return Ok(all),
        }
    }
}
