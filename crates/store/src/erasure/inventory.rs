//! Finds the rows and files of a journal, and determines the order in which the rows are deleted. Damaged
//! rows are deleted too, but any file references in them cannot be read.

use std::collections::BTreeSet;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{JournalId, MessageId, Seq, Time};
use holdfast_domain::session::event::{EventKind, Notice};
use holdfast_domain::session::redaction::QuotableContent;
use holdfast_domain::session::{Head, Session};
use holdfast_domain::stored::{decode_event, decode_head, decode_session};

use super::{ERASURE_TIMESTAMP, Marker};
use crate::addresses::is_channel_id;
use crate::journal::keys;
use crate::journal::record::{RecordHead, part_key, read_part};
use crate::journal::row::StoredEvent;
use crate::rows::damage::read_past_damage;
use crate::rows::{BoxFuture, Mutation, Page, ReadError, Row, Rows, Slice, Table};

type ReadSlice<'a> = &'a (dyn Fn(Slice) -> BoxFuture<Result<Page, ReadError>> + Sync);

/// The rows and files that are stored for one journal.
#[derive(Debug)]
pub struct Inventory {
    id: JournalId,
    pub stored_marker: Option<Marker>,
    /// The marker computed from the record, if part 0 is stored.
    pub record_marker: Option<Marker>,
    /// The available versions of the conversation's head, most reliable first: the stub, the head derived
    /// from the record, the stored head, and the head derived from the first event.
    pub heads: Vec<Head>,
    /// The keys of the stored files that events refer to, including events outside the journal's chain
    /// (ghosts).
    pub files: BTreeSet<u128>,
    /// The message ids that are derived from a provider's ids, with the times of their events.
    pub provider_message_ids: Vec<(MessageId, Time)>,
    /// What a later email may quote.
    pub quotable: QuotableContent,
    /// The keys of the record's parts: those found in the store, and those that should exist according to
    /// part 0.
    parts: BTreeSet<Bytes>,
    /// The first empty segment after the last known event.
    end_segment: u32,
    /// The tables with rows that an erased journal must not have.
    leftover_tables: BTreeSet<Table>,
}

impl Inventory {
    /// Reads every row of the journal, one page at a time.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn read(rows: &dyn Rows, id: &JournalId) -> Result<Self, ReadError> {
        Self::read_with(&|slice| rows.read(slice), id).await
    }

    /// Like [`Self::read`], including the rows that only one replica has.
    ///
    /// # Errors
    /// A replica does not respond.
    pub async fn read_all_replicas(rows: &dyn Rows, id: &JournalId) -> Result<Self, ReadError> {
        Self::read_with(&|slice| rows.read_all_replicas(slice), id).await
    }

    async fn read_with(read: ReadSlice<'_>, id: &JournalId) -> Result<Self, ReadError> {
        let mut found = Self {
            id: id.clone(),
            stored_marker: None,
            record_marker: None,
            heads: Vec::new(),
            files: BTreeSet::new(),
            provider_message_ids: Vec::new(),
            quotable: QuotableContent::default(),
            parts: BTreeSet::from([part_key(1)]),
            end_segment: 0,
            leftover_tables: BTreeSet::new(),
        };
        let partition = Bytes::from(keys::journal(id));
        scan(read, Table::Records, partition.clone(), |row| found.record_part(&row)).await?;
        if let Some(recorded) = &mut found.record_marker {
            recorded.file_count = found.files.len() as u64;
        }
        scan(read, Table::RecordHeads, partition.clone(), |row| found.record_head(&row)).await?;
        if scan(read, Table::Heads, partition, drop).await? {
            found.leftover_tables.insert(Table::Heads);
        }
        found.read_segments(read).await?;
        Ok(found)
    }

    async fn read_segments(&mut self, read: ReadSlice<'_>) -> Result<(), ReadError> {
        let counted =
            self.stored_marker.iter().chain(&self.record_marker).map(|marker| Seq(marker.event_count));
        let last = counted.chain(self.heads.iter().map(|head| head.seq)).max().unwrap_or_default();
        loop {
            let partition = keys::segment_partition(&self.id, self.end_segment);
            if scan(read, Table::Journal, partition, |row| self.record_row(row)).await? {
                self.leftover_tables.insert(Table::Journal);
            } else if self.end_segment > keys::segment(last) {
                return Ok(());
            }
            self.end_segment += 1;
        }
    }

    fn record_part(&mut self, row: &Row) {
        if row.clustering.is_empty() {
            self.stored_marker = Marker::read(&row.value).ok();
            return;
        }
        self.leftover_tables.insert(Table::Records);
        if row.clustering != part_key(0) {
            self.parts.insert(row.clustering.clone());
            for (seq, body) in read_part(&row.value).unwrap_or_default() {
                self.record_event(seq, &body);
            }
        } else if let Ok(record) = RecordHead::read(&row.value) {
            // An evicted owner may still be adding a part (rule A5).
            self.parts.extend((1..=record.part_count.saturating_add(1)).map(part_key));
            self.record_marker = Some(Marker { event_count: record.last_seq.0, file_count: 0 });
            if let JournalId::Session(_) = self.id {
                self.heads.extend(decode_session(&record.state).ok().map(|session| session.head()));
            }
        }
    }

    fn record_head(&mut self, row: &Row) {
        let JournalId::Session(session) = self.id else { return };
        let head = row.clustering.is_empty().then(|| decode_head(session, &row.value).ok()).flatten();
        match head {
            Some(stub) if stub.erased => self.heads.insert(0, stub),
            other => {
                self.heads.extend(other);
                self.leftover_tables.insert(Table::RecordHeads);
            }
        }
    }

    fn record_row(&mut self, row: Row) {
        let (Ok((_, seq)), Ok(stored)) = (keys::parse_event(&row.clustering), StoredEvent::read(row.value))
        else {
            return;
        };
        self.record_event(seq, &stored.body);
        if let (JournalId::Session(id), Seq(1)) = (&self.id, seq)
            && let Ok(created) = decode_event(seq, &stored.body)
        {
            let mut session = Session::new(*id);
            session.apply(&created);
            self.heads.push(session.head());
        }
    }

    fn record_event(&mut self, seq: Seq, body: &[u8]) {
        let JournalId::Session(_) = self.id else { return };
        let Ok(event) = decode_event(seq, body) else { return };
        if let EventKind::Notice(Notice::File { file_id, .. }) = &event.kind {
            self.files.extend(FileId::parse(file_id).map(|id| id.key));
        }
        self.quotable.visit(&event);
        self.provider_message_ids.extend(event.request_id.filter(is_channel_id).map(|id| (id, event.at)));
    }

    /// The deletes of the journal and the record, to be stored one after the other. Segments are deleted in
    /// reverse order, and the record's part 0 is deleted last, so that an interrupted erasure leaves nothing
    /// that the next inventory would miss.
    #[must_use]
    pub fn deletes(&self) -> Vec<Mutation> {
        let partition = Bytes::from(keys::journal(&self.id));
        let segments = (0..=self.end_segment).rev().map(|segment| Mutation::DeletePartition {
            table: Table::Journal,
            partition: keys::segment_partition(&self.id, segment),
        });
        let heads = Mutation::DeletePartition { table: Table::Heads, partition: partition.clone() };
        // A partition delete would also remove the marker.
        let parts = self.parts.iter().cloned().chain([part_key(0)]).map(|clustering| Mutation::Delete {
            table: Table::Records,
            partition: partition.clone(),
            clustering,
            timestamp: ERASURE_TIMESTAMP,
        });
        segments.chain([heads]).chain(parts).collect()
    }

    /// The tables whose rows show that the journal is not completely erased.
    #[must_use]
    pub fn remnants(&self) -> Vec<Table> {
        let has_stub = self.heads.first().is_some_and(|head| head.erased);
        let lacks_stub = matches!(self.id, JournalId::Session(_)) && !has_stub;
        let mut tables = self.leftover_tables.clone();
        tables.extend(self.stored_marker.is_none().then_some(Table::Records));
        tables.extend(lacks_stub.then_some(Table::RecordHeads));
        tables.into_iter().collect()
    }
}

/// Visits the rows of a partition, and returns whether it has any.
async fn scan(
    read: ReadSlice<'_>,
    table: Table,
    partition: Bytes,
    mut visit: impl FnMut(Row) + Send,
) -> Result<bool, ReadError> {
    let limit = limits::STORE_PAGE_ROWS;
    let bytes = limits::STORE_PAGE_BYTES;
    let mut slice =
        Slice { table, partition, from: Bytes::new(), to: None, limit, bytes_max: bytes, reverse: false };
    loop {
        let page = read_past_damage(read, slice.clone()).await?;
        let Some(last) = page.rows.last() else { return Ok(!slice.from.is_empty()) };
        slice.from = [&last.clustering[..], &[0]].concat().into();
        page.rows.into_iter().for_each(&mut visit);
        if !page.has_more {
            return Ok(true);
        }
    }
}
