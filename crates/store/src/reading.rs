//! Multi-step reads in the order that the protocol requires: a journal and its record (rule 5), published
//! events, and a shard's lists (rule 20). The caller decides what may be disclosed.

use std::collections::BTreeSet;

use bytes::Bytes;
use futures_util::future::try_join;
use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq, Time};

use crate::erasure::Marker;
use crate::journal::adopt::{JournalRows, epoch_of};
use crate::journal::checkpoint::Checkpoint;
use crate::journal::epoch_start::{Chain, EpochStart};
use crate::journal::lists::{self, ListPosition};
use crate::journal::record::{RecordHead, part_key};
use crate::journal::row::StoredEvent;
use crate::journal::{Epoch, Unreadable, keys};
use crate::rows::damage::read_past_damage;
use crate::rows::{Page, ReadError, Row, Rows, Slice, Table};

/// A clustering key between a list's *mark* (the row that tells readers where to start) and its first entry.
pub const KEY_AFTER_MARK: Bytes = Bytes::from_static(&[0]);

/// The row limit of the first read, before row sizes are known. With maximum-length texts, this reads 2 MiB.
const FIRST_READ_ROWS: usize = 64;

/// The contents of a shard's active list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ActiveRows {
    /// The position at which the read started.
    pub mark: ListPosition,
    /// Every row, in order; a journal may have several.
    pub rows: Vec<(ListPosition, JournalId)>,
    /// The number of rows that could not be decoded. The mark must not move past them.
    pub undecodable_rows: usize,
}

impl ActiveRows {
    /// How many sessions are listed.
    #[must_use]
    pub fn session_count(&self) -> usize {
        let ids = self.rows.iter().filter_map(|(_, id)| match id {
            JournalId::Session(session) => Some(session),
            JournalId::Agent(..) => None,
        });
        ids.collect::<BTreeSet<_>>().len()
    }
}

/// One page of a shard's wake-up list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WakeupScan {
    pub due: Vec<(Time, JournalId)>,
    pub next_due_at: Option<Time>,
    pub next_key: Bytes,
}

/// The row that proves that a journal is archived or erased.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EndProof {
    /// Part 0 of its record.
    Record(RecordHead),
    /// The erasure marker, which overrides any other row.
    Erased(Marker),
}

/// Rule 5: reads the epoch starts and the checkpoint, then the segments from the checkpoint on, and only then
/// the record. In the opposite order, the reader could miss both: an archiver could store the record and
/// delete the journal between the two reads.
///
/// # Errors
/// The store does not respond.
pub async fn open(rows: &dyn Rows, id: &JournalId) -> Result<(JournalRows, Option<EndProof>), ReadError> {
    let mut journal = heads(rows, id).await?;
    segments(rows, id, &mut journal).await?;
    let proof = end_proof(rows, id).await?;
    Ok((journal, proof))
}

/// Like [`open`], but takes only one round trip if the journal is archived or erased. Otherwise it costs one
/// extra read. Finding a record is conclusive at any time, but if none is found, the record must be read
/// again after the journal.
pub async fn open_archived(
    rows: &dyn Rows,
    id: &JournalId,
) -> Result<(JournalRows, Option<EndProof>), ReadError> {
    let (mut journal, mut found) = try_join(heads(rows, id), end_proof(rows, id)).await?;
    if found.is_none() {
        segments(rows, id, &mut journal).await?;
        found = end_proof(rows, id).await?;
    }
    Ok((journal, found))
}

/// Reads the journal's erasure marker, or else part 0 of its record. `None` is conclusive only if the journal
/// was read first.
///
/// # Errors
/// The store does not respond, or the row cannot be decoded.
pub async fn end_proof(rows: &dyn Rows, id: &JournalId) -> Result<Option<EndProof>, ReadError> {
    let slice = Slice {
        table: Table::Records,
        partition: keys::journal(id).into(),
        from: Bytes::new(),
        to: Some(part_key(1)),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let page = rows.read(slice).await?;
    let read = |row: &Row| {
        if row.clustering.is_empty() {
            Marker::read(&row.value).map(EndProof::Erased)
        } else {
            RecordHead::read(&row.value).map(EndProof::Record)
        }
    };
    page.rows.first().map(read).transpose().map_err(unreadable)
}

/// Reads all epoch starts and the checkpoint.
///
/// # Errors
/// The store does not respond.
pub async fn heads(rows: &dyn Rows, id: &JournalId) -> Result<JournalRows, ReadError> {
    let mut journal = JournalRows::default();
    for row in partition_with_damaged(rows, Table::Heads, keys::journal(id).into(), Bytes::new()).await? {
        if row.clustering.is_empty() {
            journal.checkpoint = journal.ok_or_record_damage(Checkpoint::read(&row.value));
        } else {
            let epoch = keys::parse_number(&row.clustering);
            if let Some(epoch_start) = journal.ok_or_record_damage(EpochStart::read(&row.value)) {
                journal.epoch_starts.insert(Epoch(epoch), epoch_start);
            }
        }
    }
    Ok(journal)
}

/// Reads all events after the checkpoint into `journal`.
///
/// # Errors
/// The store does not respond.
pub async fn segments(rows: &dyn Rows, id: &JournalId, journal: &mut JournalRows) -> Result<(), ReadError> {
    let (base, chain) =
        journal.checkpoint.as_ref().map_or((Seq(0), Vec::new()), |c| (c.seq, c.chain.clone()));
    let mut segment = keys::segment(base.next());
    // Within the checkpoint's segment, skip the rows that sort before it. Later segments are read in full.
    let mut from = match epoch_of(&chain, base) {
        Some(epoch) if keys::segment(base) == segment => keys::event(epoch, base.next()),
        _ => Bytes::new(),
    };
    loop {
        let mut has_next_segment = false;
        for row in
            partition_with_damaged(rows, Table::Journal, keys::segment_partition(id, segment), from).await?
        {
            let Some(at) = journal.ok_or_record_damage(keys::parse_event(&row.clustering)) else { continue };
            has_next_segment |= at.1.0 % keys::EVENTS_PER_SEGMENT == keys::EVENTS_PER_SEGMENT - 1;
            if let Some(stored) = journal.ok_or_record_damage(StoredEvent::read(row.value)) {
                journal.rows.insert(at, stored);
            }
        }
        if !has_next_segment {
            return Ok(());
        }
        segment += 1;
        from = Bytes::new();
    }
}

/// Reads a shard's mark, then its active list in ascending order. A journal whose row moves to a higher
/// position during the read is therefore found at its old or its new position.
///
/// # Errors
/// The store does not respond.
pub async fn active_list(rows: &dyn Rows, shard: u16) -> Result<ActiveRows, ReadError> {
    let mark = mark(rows, Table::ActiveSessions, shard).await?;
    active_list_from(rows, shard, mark).await
}

/// Reads the active list from a mark that is already known.
///
/// # Errors
/// The store does not respond.
pub async fn active_list_from(
    rows: &dyn Rows,
    shard: u16,
    from: Option<Bytes>,
) -> Result<ActiveRows, ReadError> {
    let mark = from.as_deref().map(keys::parse_position).transpose().map_err(unreadable)?.unwrap_or_default();
    let from = from.unwrap_or(KEY_AFTER_MARK);
    let mut active = ActiveRows { mark, ..ActiveRows::default() };
    for row in partition_with_damaged(rows, Table::ActiveSessions, keys::shard(shard), from).await? {
        match keys::parse_active(&row.clustering) {
            Ok(row) => active.rows.push(row),
            Err(_) => active.undecodable_rows += 1,
        }
    }
    Ok(active)
}

/// Reads a list's mark, or `None` if none has been written.
///
/// # Errors
/// The store does not respond.
pub async fn mark(rows: &dyn Rows, table: Table, shard: u16) -> Result<Option<Bytes>, ReadError> {
    let slice = Slice {
        table,
        partition: keys::shard(shard),
        from: Bytes::new(),
        to: Some(KEY_AFTER_MARK),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let page = rows.read(slice).await?;
    page.rows.first().map(|row| lists::read_mark(&row.value)).transpose().map_err(unreadable)
}

/// Reads one page of the wake-ups that are due. `from` is where the previous read ended; earlier wake-ups
/// have already been handled or rescheduled.
///
/// # Errors
/// The store does not respond.
pub async fn due_wakeups(
    rows: &dyn Rows,
    shard: u16,
    from: Bytes,
    now: Time,
) -> Result<WakeupScan, ReadError> {
    let slice = Slice {
        table: Table::Wakeups,
        partition: keys::shard(shard),
        from: from.clone(),
        to: None,
        limit: limits::WAKEUPS_PER_PAGE,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let page = read_past_damage(|slice| rows.read(slice), slice).await?;
    let mut found = WakeupScan { due: Vec::new(), next_due_at: None, next_key: from };
    for row in &page.rows {
        let Ok((at, id)) = keys::parse_wakeup(&row.clustering) else { continue };
        if at > now {
            found.next_due_at = Some(at);
            break;
        }
        found.next_key = [&row.clustering[..], &[0]].concat().into();
        found.due.push((at, id));
    }
    Ok(found)
}

/// Reads all rows of a partition starting at the clustering key `from`.
///
/// # Errors
/// The store does not respond.
pub async fn partition(
    rows: &dyn Rows,
    table: Table,
    partition: Bytes,
    from: Bytes,
) -> Result<Vec<Row>, ReadError> {
    all_pages(|slice| rows.read(slice), table, partition, from).await
}

/// Like [`partition`], but returns a damaged row with an empty value instead of failing. The caller must
/// either ignore the values or handle decoding errors.
async fn partition_with_damaged(
    rows: &dyn Rows,
    table: Table,
    partition: Bytes,
    from: Bytes,
) -> Result<Vec<Row>, ReadError> {
    all_pages(move |slice| read_past_damage(move |slice| rows.read(slice), slice), table, partition, from)
        .await
}

/// Like [`partition`], but calls `read` to fetch each page.
pub async fn all_pages<F: Future<Output = Result<Page, ReadError>>>(
    read: impl Fn(Slice) -> F,
    table: Table,
    partition: Bytes,
    mut from: Bytes,
) -> Result<Vec<Row>, ReadError> {
    let mut all = Vec::new();
    loop {
        let limit = limits::STORE_PAGE_ROWS;
        let bytes = limits::STORE_PAGE_BYTES;
        let slice = Slice {
            table,
            partition: partition.clone(),
            from,
            to: None,
            limit,
            bytes_max: bytes,
            reverse: false,
        };
        let mut page = read(slice).await?;
        all.append(&mut page.rows);
        match (page.has_more, all.last()) {
            (true, Some(last)) => from = [&last.clustering[..], &[0]].concat().into(),
            _ => return Ok(all),
        }
    }
}

/// Iterates, page by page, over a partition that may be too large for memory.
pub struct PartitionRows<'a> {
    store: &'a dyn Rows,
    /// `None` after the last page.
    next_slice: Option<Slice>,
    page: std::vec::IntoIter<Row>,
}

impl<'a> PartitionRows<'a> {
    /// The byte limit of one read, enough for a record's part 0 and a full part.
    const READ_BYTES_MAX: usize = 2 << 20;

    /// Starts at the clustering key `from`.
    #[must_use]
    pub fn new(store: &'a dyn Rows, table: Table, partition: Bytes, from: Bytes) -> Self {
        let limit = limits::STORE_PAGE_ROWS;
        let bytes = Self::READ_BYTES_MAX;
        let unread =
            Some(Slice { table, partition, from, to: None, limit, bytes_max: bytes, reverse: false });
        Self { store, next_slice: unread, page: Vec::new().into_iter() }
    }

    /// The next row, if there is one.
    ///
    /// # Errors
    /// If the store does not respond.
    pub async fn next(&mut self) -> Result<Option<Row>, ReadError> {
        if let Some(slice) = self.next_slice.as_ref().filter(|_| self.page.len() == 0) {
            let page = self.store.read(slice.clone()).await?;
            let after =
                |last: &Row| Slice { from: [&last.clustering[..], &[0]].concat().into(), ..slice.clone() };
            self.next_slice = page.rows.last().filter(|_| page.has_more).map(after);
            self.page = page.rows.into_iter();
        }
        Ok(self.page.next())
    }
}

/// Estimates how many more rows fit into the page, from the average size so far. Requesting more would make
/// the store read large events that are then discarded.
fn rows_that_fit(rows: usize, bytes: usize) -> usize {
    let left = limits::PAGE_BYTES.saturating_sub(bytes);
    bytes.checked_div(rows).map_or(FIRST_READ_ROWS, |each| left / each.max(1) + 1)
}

/// Reads up to `limit` published events along the chain, after `from` and up to `last`.
///
/// # Errors
/// The store does not respond, or lacks a published event.
pub async fn published_events(
    rows: &dyn Rows,
    id: &JournalId,
    chain: &Chain,
    (from, last): (Seq, Seq),
    limit: usize,
) -> Result<Vec<(Seq, StoredEvent)>, ReadError> {
    let mut found = Vec::new();
    let mut at = from;
    let mut bytes = 0;
    while at < last && found.len() < limit && bytes < limits::PAGE_BYTES {
        let Some((epoch, epoch_last)) = chain.iter().find(|(_, epoch_last)| at.next() <= *epoch_last) else {
            break;
        };
        let segment = keys::segment(at.next());
        let segment_last = Seq((u64::from(segment) + 1) * keys::EVENTS_PER_SEGMENT - 1);
        let end = last.min(*epoch_last).min(segment_last);
        let slice = Slice {
            table: Table::Journal,
            partition: keys::segment_partition(id, segment),
            from: keys::event(*epoch, at.next()),
            to: Some(keys::event(*epoch, end.next())),
            limit: (limit - found.len()).min(rows_that_fit(found.len(), bytes)),
            bytes_max: limits::PAGE_BYTES,
            reverse: false,
        };
        let before = at;
        for row in rows.read(slice).await?.rows {
            let (_, seq) = keys::parse_event(&row.clustering).map_err(unreadable)?;
            if seq != at.next() {
                break;
            }
            at = seq;
            bytes += row.value.len();
            found.push((seq, StoredEvent::read(row.value).map_err(unreadable)?));
        }
        if at == before {
            return Err(ReadError(format!("published event {} is missing", at.next())));
        }
    }
    Ok(found)
}

fn unreadable(error: Unreadable) -> ReadError {
    ReadError(error.to_string())
}

/// The first of an agent's runs, from `from` on, that fails the test. All runs that pass must precede all
/// that fail. This is a galloping search: it doubles its step, and then halves it.
///
/// # Errors
/// The test returned an error.
pub async fn first_failing_run<E, F: Future<Output = Result<bool, E>>>(
    from: u32,
    test: impl Fn(u32) -> F,
) -> Result<u32, E> {
    let mut first = from;
    let mut step = 1_u32;
    let mut is_bounded = false;
    while step > 0 {
        let Some(next) = first.checked_add(step) else { break };
        if test(next - 1).await? {
            first = next;
        } else {
            is_bounded = true;
        }
        step = if is_bounded { step / 2 } else { step.saturating_mul(2) };
    }
    Ok(first)
}
