//! Imports a record from another store (protocol rules M1 to M3). During the import the journal is marked as
//! loading, so its inputs wait and no request can create it.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::stored::decode_head;
use holdfast_history::reading::{self, OpenedJournal};
use holdfast_history::records::{index_names, month_key};
use holdfast_history::{threads, workbins};
use holdfast_runtime::Runtime;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::background::import::{
    ImportOutcome, RecordEnd, RecordImport, ToImporter, add_to_checksum,
};
use holdfast_store::journal::keys;
use holdfast_store::journal::record::{self, RecordHead, part_key};
use holdfast_store::reading::PartitionRows;
use holdfast_store::rows::{Mutation, Rows, Table};

use super::write_until_stored;
use crate::worker::journal::Journals;
use crate::worker::{Completion, JournalKey, QUEUE_FULL_ERROR, Worker};

/// Stores one part of a record, outside the worker's loop.
struct Importer {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    request: RecordImport,
    /// The head and list rows of a conversation.
    listing_rows: Vec<Mutation>,
    /// The write timestamp. It is newer than that of any earlier attempt, so these rows replace that
    /// attempt's rows, whose content may differ.
    stamp: i64,
}

impl Worker {
    pub(in crate::worker) fn import(&mut self, journals: &mut Journals, message: ToImporter) {
        let ToImporter { request, reply } = message;
        let key = JournalKey::of(&request.journal);
        let importer = match self.reserve_for_import(journals, request) {
            Ok(Some(importer)) => importer,
            Ok(None) => return reply.send(Ok(ImportOutcome::Open)).unwrap_or_default(),
            Err(error) => return reply.send(Err(error)).unwrap_or_default(),
        };
        let fence_checks = self.services.fence_checks.clone();
        self.spawn_completion(async move {
            let result = importer.run().await;
            fence_checks.confirm().await;
            // The caller may have stopped waiting.
            let _ = reply.send(result);
            Completion::Imported(key)
        });
    }

    /// Reserves the journal; `None` if it is in use.
    fn reserve_for_import(
        &mut self,
        journals: &mut Journals,
        request: RecordImport,
    ) -> Result<Option<Importer>, RequestError> {
        self.check_space()?;
        let key = JournalKey::of(&request.journal);
        if let Some(journal) = journals.get_open(&key) {
            if journal.window.last_seq() > Seq(0) {
                return Ok(None);
            }
            if journal.is_idle() {
                self.unload(journals, &key);
            }
        }
        // Wait until takeover recovery has opened the active list's journals. Recovery would skip a journal
        // that the import has marked as loading.
        if !self.has_read_list || !self.unopened_journals.is_empty() || journals.get(&key).is_some() {
            return Err(QUEUE_FULL_ERROR);
        }
        let stamp = self.stamps.next_stamp();
        let listing = self.imported_listing(&request, stamp)?;
        journals.start_loading(&key);
        let rows = self.services.rows.clone();
        let runtime = self.services.runtime.clone();
        Ok(Some(Importer { rows, runtime, request, listing_rows: listing, stamp }))
    }

    fn imported_listing(&self, request: &RecordImport, stamp: i64) -> Result<Vec<Mutation>, RequestError> {
        let (id @ JournalId::Session(session), Some(value)) = (&request.journal, &request.head) else {
            return Ok(Vec::new());
        };
        let head = decode_head(*session, value).map_err(|_| RequestError::Unknown)?;
        let month = month_key(head.started_at);
        let lists = index_names(&head, &self.services.hasher);
        let lists = lists.iter().map(|list| record::put_index_row(list, &month, head.started_at, id, 1));
        Ok(self
            .services
            .list_writer
            .route_to_buckets(lists)
            .into_iter()
            .chain(self.services.first_month.required_write(head.started_at))
            .chain(threads::imported_thread_row(&head))
            .chain(workbins::follow_up_rows(&head, self.wall_clock()))
            .chain(workbins::HintRow::writes(
                &[],
                false,
                &workbins::HintRow::for_head(&head),
                self.wall_clock(),
            ))
            .chain([record::put_head(id, value.to_vec(), stamp)])
            .collect())
    }
}

impl Importer {
    async fn run(self) -> Result<ImportOutcome, RequestError> {
        let RecordImport { journal: id, part, value, end, .. } = &self.request;
        let found = reading::open_journal(&*self.rows, id.clone(), Default::default()).await;
        match found.map_err(|_| RequestError::Unknown)? {
            OpenedJournal::Journal(_, read, _) if reading::never_began(&read) => {}
            OpenedJournal::Journal(..) => return Ok(ImportOutcome::Open),
            OpenedJournal::Erased(..) => return Ok(ImportOutcome::Erased),
            OpenedJournal::Record(_, head, _) => {
                // Rewrite the head, because its writer may have failed after reaching only one replica (rule
                // 16).
                self.store(vec![head.rewrite(id, self.stamp)]).await;
                return Ok(ImportOutcome::Exists);
            }
        }
        self.store(self.listing_rows.clone()).await;
        self.store(vec![record::import_part(id, *part, value.clone(), self.stamp)]).await;
        if let Some(end) = end {
            self.complete(end).await?;
        }
        Ok(ImportOutcome::Stored)
    }

    async fn complete(&self, end: &RecordEnd) -> Result<(), RequestError> {
        let id = &self.request.journal;
        let part_count = self.request.part;
        let key = Bytes::from(keys::journal(id));
        let mut stored = PartitionRows::new(&*self.rows, Table::Records, key, part_key(1));
        let mut checksum = 0;
        for _ in 1..part_count {
            let row = stored.next().await.map_err(|_| RequestError::Unknown)?.ok_or(QUEUE_FULL_ERROR)?;
            checksum = add_to_checksum(checksum, &row.value);
        }
        if checksum != end.earlier_checksum {
            return Err(QUEUE_FULL_ERROR);
        }
        let head = RecordHead { part_count, last_seq: end.last_seq, state: end.state.to_vec() };
        self.store(vec![head.rewrite(id, self.stamp)]).await;
        if let JournalId::Agent(agent, run) = id {
            let latest = JournalId::Agent(agent.clone(), 0);
            self.store(vec![record::put_head(&latest, run.to_be_bytes().to_vec(), i64::from(*run))]).await;
        }
        Ok(())
    }

    async fn store(&self, mutations: Vec<Mutation>) {
        write_until_stored(&*self.rows, &*self.runtime, mutations).await;
    }
}
