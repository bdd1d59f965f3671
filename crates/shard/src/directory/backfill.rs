//! Links the records that were created below level 3, oldest first, and replaces their clear-text rows in
//! `record_index` with hashed ones. It stores its progress, so the next directory continues where this one
//! ends. When a phone region is added, it links the records whose phone number has become readable.

use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_base::limits;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_history::records::{
    FIRST_INDEX_MONTH, clear_text_index_name, erase_attribute_rows, month_key, next_month,
};
use holdfast_store::contacts::{Backfill, rows};
use holdfast_store::erasure;
use holdfast_store::journal::record::{self, index_key, index_partition, parse_index_key};
use holdfast_store::rows::{Mutation, Slice, Table};

use super::{Directory, DirectoryResult, IN_FLIGHT_MAX};

/// Milliseconds for which other nodes may still create records under the previous configuration.
const CONFIG_PROPAGATION_MS: u64 = 5_000;
/// Records between two writes of the progress.
const RECORDS_PER_PAGE: usize = 128;
const CONCURRENT_RECORDS: usize = 8;
/// The backfill pauses while this many live requests are in flight.
const BUSY_REQUESTS_MIN: usize = IN_FLIGHT_MAX / 8;
const BUSY_POLL_INTERVAL: Duration = Duration::from_millis(20);
/// Clear-text rows were written with timestamp 1.
const CLEARTEXT_DELETE_STAMP: i64 = 2;

/// Resets the progress gauge when the backfill ends on this node, also by a takeover.
struct ProgressGaugeGuard;

impl Drop for ProgressGaugeGuard {
    fn drop(&mut self) {
        holdfast_metrics::contacts().backfill_reached_at.set(0);
    }
}

impl Directory {
    /// Waits while the directory or the store is busy.
    pub(super) async fn yield_to_requests(&self) {
        self.services.overload.yield_to_sessions().await;
        while self.in_flight.load(Ordering::Relaxed) >= BUSY_REQUESTS_MIN
            || self.services.rows.input_rejection().is_some()
        {
            self.services.runtime.sleep(BUSY_POLL_INTERVAL).await;
        }
    }

    /// Runs the backfill to its end, and again whenever a phone region is added.
    pub(super) async fn backfill(&self) {
        loop {
            let regions = self.phone_regions();
            while let Err(error) = self.resume_backfill(&regions).await {
                tracing::warn!(error = %error, "the contact backfill failed; retrying");
                self.services.runtime.sleep(Duration::from_millis(limits::WRITE_BACKOFF_MAX_MS)).await;
            }
            loop {
                let version = self.services.centers.current().version;
                if self.phone_regions() != regions {
                    break;
                }
                self.services.centers.wait_for_new_version(version).await;
            }
        }
    }

    /// The configured regions, as [`Backfill::phone_regions`] stores them.
    fn phone_regions(&self) -> String {
        let center = self.services.centers.current();
        let regions: Vec<&str> = center.phone_regions().into_iter().flatten().collect();
        regions.join(",")
    }

    /// A pass over the records of earlier configurations that has not begun.
    fn new_pass(&self, phone_regions: &str) -> Backfill {
        let config = self.services.centers.current().version;
        Backfill {
            stamp: 0,
            linked_since_config: config,
            until: self.services.runtime.now().plus(CONFIG_PROPAGATION_MS),
            processed_until: FIRST_INDEX_MONTH,
            last_record: None,
            records_done: 0,
            // A store with only one configuration holds no earlier records.
            is_finished: config <= 1,
            phone_regions: Some(phone_regions.to_owned()),
            is_repeat: false,
        }
    }

    async fn resume_backfill(&self, regions: &str) -> DirectoryResult<()> {
        let mut progress = match self.services.contact_reader().backfill().await? {
            Some(progress) => progress,
            None => {
                let mut progress = self.new_pass(regions);
                self.store_progress(&mut progress).await?;
                progress
            }
        };
        self.finish_pass(&mut progress).await?;
        if progress.phone_regions.as_deref() == Some(regions) {
            return Ok(());
        }
        let known = progress.phone_regions.as_deref().unwrap_or(regions);
        if regions.split(',').any(|region| !known.contains(region)) {
            progress = Backfill { stamp: progress.stamp, is_repeat: true, ..self.new_pass(regions) };
        }
        progress.phone_regions = Some(regions.to_owned());
        self.store_progress(&mut progress).await?;
        self.finish_pass(&mut progress).await
    }

    async fn finish_pass(&self, progress: &mut Backfill) -> DirectoryResult<()> {
        let runtime = &self.services.runtime;
        if progress.is_finished {
            return Ok(());
        }
        let _running = ProgressGaugeGuard;
        tracing::info!(count = progress.records_done, "the contact backfill is linking earlier records");
        while self.backfill_page(progress).await? {}
        let left = progress.until.since(runtime.now()).min(CONFIG_PROPAGATION_MS);
        runtime.sleep(Duration::from_millis(left)).await;
        while self.backfill_page(progress).await? {}
        progress.is_finished = true;
        self.store_progress(progress).await?;
        tracing::info!(count = progress.records_done, "the contact backfill has finished");
        Ok(())
    }

    async fn store_progress(&self, progress: &mut Backfill) -> DirectoryResult<()> {
        progress.stamp = self.next_stamp(progress.stamp)?;
        self.write(vec![rows::put_backfill(progress)]).await;
        Ok(())
    }

    /// Processes the next page, or moves on to the next month. Returns `false` if nothing is left for now.
    async fn backfill_page(&self, progress: &mut Backfill) -> DirectoryResult<bool> {
        holdfast_metrics::contacts()
            .backfill_reached_at
            .set((progress.processed_until.0 / 1_000).cast_signed());
        let page = self.next_records(progress).await?;
        let Some(&(reached, last)) = page.last() else {
            let next = next_month(progress.processed_until);
            // The present month may still grow.
            let has_begun = next <= progress.until.min(self.services.runtime.now());
            if has_begun {
                (progress.processed_until, progress.last_record) = (next, None);
            }
            return Ok(has_begun);
        };
        for records in page.chunks(CONCURRENT_RECORDS) {
            self.yield_to_requests().await;
            let config = progress.linked_since_config;
            let is_repeat = progress.is_repeat;
            try_join_all(records.iter().map(|record| self.backfill_record(record.1, config, is_repeat)))
                .await?;
        }
        (progress.processed_until, progress.last_record) = (reached, Some(last));
        progress.records_done += page.len() as u64;
        self.store_progress(progress).await?;
        Ok(true)
    }

    /// The next records of the month that the backfill has reached, oldest first. Records from below
    /// level 3 are in the month's own partition, so pointers to buckets are skipped.
    async fn next_records(&self, progress: &Backfill) -> DirectoryResult<Vec<(Time, SessionId)>> {
        let key = |at: Time, session: SessionId| index_key(at, &JournalId::Session(session));
        let mut slice = Slice {
            table: Table::RecordIndex,
            partition: index_partition("all", &month_key(progress.processed_until)),
            from: key(progress.until, SessionId([0; 16])),
            to: progress.last_record.map(|last| key(progress.processed_until, last)),
            limit: RECORDS_PER_PAGE,
            bytes_max: limits::PAGE_BYTES,
            reverse: true,
        };
        while slice.to.as_ref().is_none_or(|to: &Bytes| *to > slice.from) {
            let page = self.services.rows.read(slice.clone()).await?;
            let records = page.rows.iter().filter_map(|row| match parse_index_key(&row.clustering) {
                Ok((started, JournalId::Session(session))) => Some((started, session)),
                Ok((_, JournalId::Agent(..))) | Err(_) => None,
            });
            let records: Vec<_> = records.collect();
            match page.rows.last().filter(|_| page.has_more && records.is_empty()) {
                Some(last) => slice.to = Some(last.clustering.clone()),
                None => return Ok(records),
            }
        }
        Ok(Vec::new())
    }

    async fn backfill_record(
        &self,
        session: SessionId,
        config_version: u64,
        is_repeat: bool,
    ) -> DirectoryResult<()> {
        let reader = self.services.contact_reader();
        let Some(head) = reader.head(session).await?.filter(|head| head.config_version < config_version)
        else {
            return Ok(());
        };
        let conversation = reader.session_facts(&head);
        let guard = self.lock_subjects(&[session.0], &conversation.identifiers).await;
        self.ensure_link(&conversation, None, None).await?;
        drop(guard);
        if is_repeat {
            return Ok(());
        }
        let id = JournalId::Session(session);
        let month = month_key(head.started_at);
        let mut hashed = Vec::new();
        let mut cleartext_deletes = Vec::new();
        for (key, value) in &head.contact_attributes {
            let list = self.services.hasher.record_list(key, value);
            hashed.push(record::put_index_row(&list, &month, head.started_at, &id, 1));
            cleartext_deletes.push(Mutation::Delete {
                table: Table::RecordIndex,
                partition: index_partition(&clear_text_index_name(key, value), &month),
                clustering: index_key(head.started_at, &id),
                timestamp: CLEARTEXT_DELETE_STAMP,
            });
        }
        self.write(self.services.list_writer.route_to_buckets(hashed)).await;
        // An erasure may have deleted the hashed rows just before, and the embedded store keeps no tombstones.
        if erasure::read_marker(&*self.services.rows, &id).await?.is_some() {
            self.write(erase_attribute_rows(&*self.services.rows, &head, &self.services.hasher).await?).await;
        }
        self.write(cleartext_deletes).await;
        holdfast_metrics::contacts().backfilled_records.inc();
        Ok(())
    }
}
