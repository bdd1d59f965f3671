//! Reads whole journals for background consumers. Of an unarchived journal it reads only rows that are known
//! to be published: those that the owner names, or those up to the watermark (rule 8).

use bytes::Bytes;
use holdfast_base::codec::Decoded;
use holdfast_base::types::{JournalId, Seq};
use holdfast_shard_api::background::SourceError;
use holdfast_store::journal::adopt::{AdoptOutcome, adopt, epoch_of};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::journal::record::{RecordHead, part_key, read_part};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::{Epoch, keys};
use holdfast_store::reading::{self, PartitionRows};
use holdfast_store::rows::{Rows, Table};

/// The most stored bytes of a journal that is collected in memory. A scan has no limit.
const JOURNAL_BYTES_MAX: usize = 32 << 20;

/// Decodes the event that is stored at a seq.
pub type Decode<E> = fn(Seq, &[u8]) -> Decoded<E>;

/// Receives a journal's events in order.
pub trait Sink {
    /// Takes the next event in its stored form.
    fn push(&mut self, seq: Seq, body: &[u8]) -> Result<(), SourceError>;
}

/// Collects all events of a journal of limited size.
pub struct EventCollector<E> {
    pub events: Vec<E>,
    decode: Decode<E>,
    bytes: usize,
}

impl<E> EventCollector<E> {
    /// An empty collection.
    pub const fn new(decode: Decode<E>) -> Self {
        Self { events: Vec::new(), decode, bytes: 0 }
    }
}

impl<E> Sink for EventCollector<E> {
    fn push(&mut self, seq: Seq, body: &[u8]) -> Result<(), SourceError> {
        self.bytes += body.len();
        if self.bytes > JOURNAL_BYTES_MAX {
            return Err(unreadable(format_args!("it is larger than {} MiB", JOURNAL_BYTES_MAX >> 20)));
        }
        self.events.push(decoded(self.decode, seq, body)?);
        Ok(())
    }
}

/// Where a journal's events were found.
#[derive(Clone, Debug)]
pub enum Location {
    Journal(Chain),
    Record { parts: u32, last: Seq },
}

/// What the store alone shows of a journal that has no record.
#[derive(Debug)]
pub enum UnarchivedState {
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
pub enum ArchivedState<S> {
    /// It has no complete record.
    Missing,
    Erased,
    Events(S, Location),
}

/// Reads a journal's record.
pub async fn read_archived<S: Sink>(
    rows: &dyn Rows,
    id: &JournalId,
    sink: S,
) -> Result<ArchivedState<S>, SourceError> {
    let mut found = PartitionRows::new(rows, Table::Records, keys::journal(id).into(), Bytes::new());
    let RecordHead { part_count: parts, last_seq: last, .. } = match found.next().await? {
        Some(first) if first.clustering.is_empty() => return Ok(ArchivedState::Erased),
        Some(first) if first.clustering == part_key(0) => {
            RecordHead::read(&first.value).map_err(unreadable)?
        }
        Some(_) | None => return Ok(ArchivedState::Missing),
    };
    let mut events = GapCheck { sink, last: Seq(0) };
    for _ in 0..parts {
        let Some(part) = found.next().await? else { break };
        for (seq, body) in read_part(&part.value).map_err(unreadable)? {
            events.push(seq, &body)?;
        }
    }
    Ok(ArchivedState::Events(events.complete(last)?, Location::Record { parts, last }))
}

/// Reads the end of a journal without its owner.
pub async fn read_unarchived(rows: &dyn Rows, id: &JournalId) -> Result<UnarchivedState, SourceError> {
    let mut read = reading::heads(rows, id).await?;
    reading::segments(rows, id, &mut read).await?;
    if let Some(damage) = read.damage {
        return Err(SourceError::Unreadable(damage));
    }
    Ok(match adopt(&read, Epoch(u64::MAX)) {
        AdoptOutcome::Empty => UnarchivedState::Empty,
        AdoptOutcome::Adopted(adopted) if adopted.last_seq == Seq(0) => UnarchivedState::Empty,
        AdoptOutcome::Adopted(adopted) if adopted.watermark == adopted.last_seq => {
            UnarchivedState::Final(adopted.chain)
        }
        AdoptOutcome::Adopted(_) | AdoptOutcome::Damaged { .. } | AdoptOutcome::Evicted => {
            UnarchivedState::Undecided
        }
    })
}

/// The events along a chain of published rows. Some are missing if the journal has been archived since.
pub async fn read_chain<S: Sink>(
    rows: &dyn Rows,
    id: &JournalId,
    chain: &Chain,
    sink: S,
) -> Result<S, SourceError> {
    let last = chain.last().map_or(Seq(0), |(_, last)| *last);
    let mut events = GapCheck { sink, last: Seq(0) };
    for segment in 0..=keys::segment(last) {
        let mut found =
            PartitionRows::new(rows, Table::Journal, keys::segment_partition(id, segment), Bytes::new());
        while let Some(row) = found.next().await? {
            let (epoch, seq) = keys::parse_event(&row.clustering).map_err(unreadable)?;
            if epoch_of(chain, seq) == Some(epoch) {
                events.push(seq, &StoredEvent::read(row.value).map_err(unreadable)?.body)?;
            }
        }
    }
    events.complete(last)
}

struct GapCheck<S> {
    sink: S,
    last: Seq,
}

impl<S: Sink> GapCheck<S> {
    fn push(&mut self, seq: Seq, body: &[u8]) -> Result<(), SourceError> {
        if seq != self.last.next() {
            return Err(self.missing());
        }
        self.last = seq;
        self.sink.push(seq, body)
    }

    fn complete(self, last: Seq) -> Result<S, SourceError> {
        if last == Seq(0) || self.last != last { Err(self.missing()) } else { Ok(self.sink) }
    }

    fn missing(&self) -> SourceError {
        unreadable(format_args!("event {} is missing", self.last.next()))
    }
}

pub(super) fn decoded<E>(decode: Decode<E>, seq: Seq, body: &[u8]) -> Result<E, SourceError> {
    decode(seq, body).map_err(|error| unreadable(format_args!("event {seq}: {error}")))
}

fn unreadable(reason: impl std::fmt::Display) -> SourceError {
    SourceError::Unreadable(reason.to_string())
}
