//! Maintains the rows that find contacts by prefix, and writes those of the profiles from below level 4.

use std::time::Duration;

use futures_util::future::try_join_all;
use holdfast_base::limits;
use holdfast_base::types::{ContactId, Time};
use holdfast_domain::contact::Profile;
use holdfast_store::contacts::prefixes::PrefixBackfill;
use holdfast_store::rows::Mutation;

use super::{Directory, DirectoryResult};

const CONCURRENT_PROFILES: usize = 16;

impl Directory {
    /// The writes that precede a changed profile, and the deletes that follow it.
    pub(super) fn prefix_changes(
        &self,
        stored: Option<&Profile>,
        after: &Profile,
    ) -> (Vec<Mutation>, Vec<Mutation>) {
        let is_earlier_epoch = stored.is_some_and(|stored| self.is_earlier_epoch(stored.stamp));
        let is_same =
            stored.is_some_and(|old| old.names == after.names && old.identifiers == after.identifiers);
        if is_same && !is_earlier_epoch {
            return (Vec::new(), Vec::new());
        }
        let hasher = &self.services.hasher;
        let old = stored.map(|old| hasher.prefix_rows(old)).unwrap_or_default();
        let new = hasher.prefix_rows(after);
        let added =
            new.iter().filter(|row| is_earlier_epoch || !old.contains(row)).map(|row| row.put(after.stamp));
        (added.collect(), old.difference(&new).map(|row| row.delete(after.stamp)).collect())
    }

    /// Indexes every earlier profile.
    pub(super) async fn backfill_prefixes(&self) {
        while let Err(error) = self.resume_prefixes().await {
            tracing::warn!(error = %error, "indexing the contacts failed; retrying");
            self.services.runtime.sleep(Duration::from_millis(limits::WRITE_BACKOFF_MAX_MS)).await;
        }
    }

    async fn resume_prefixes(&self) -> DirectoryResult<()> {
        // A store with only one configuration holds no earlier profiles.
        let is_new = self.services.centers.current().version <= 1;
        let mut progress = self.services.contact_reader().prefix_progress().await?;
        if progress.is_finished() {
            return Ok(());
        }
        if is_new {
            return self.store_prefix_progress(&mut progress, PrefixBackfill::BUCKETS).await;
        }
        let done = progress.buckets_done;
        for bucket in (0..=u8::MAX).filter(move |bucket| u64::from(*bucket) >= done).collect::<Vec<_>>() {
            if self.index_bucket(bucket).await? > CONCURRENT_PROFILES || bucket == u8::MAX {
                self.store_prefix_progress(&mut progress, u64::from(bucket) + 1).await?;
            }
        }
        tracing::info!("all contacts are indexed for search");
        Ok(())
    }

    async fn store_prefix_progress(
        &self,
        progress: &mut PrefixBackfill,
        buckets: u64,
    ) -> DirectoryResult<()> {
        *progress = PrefixBackfill { stamp: self.next_stamp(progress.stamp)?, buckets_done: buckets };
        self.write(vec![progress.put()]).await;
        Ok(())
    }

    /// Returns the number of its profiles.
    async fn index_bucket(&self, bucket: u8) -> DirectoryResult<usize> {
        let reader = self.services.contact_reader();
        let mut after = None;
        let mut count = 0;
        loop {
            let (ids, next) = reader.changed_before(bucket, after, Time(u64::MAX)).await?;
            for ids in ids.chunks(CONCURRENT_PROFILES) {
                self.yield_to_requests().await;
                try_join_all(ids.iter().map(|id| self.index_profile(*id))).await?;
            }
            (after, count) = (next, count + ids.len());
            if after.is_none() {
                return Ok(count);
            }
        }
    }

    /// The lock keeps an erasure or an edit from passing between the read and the write.
    async fn index_profile(&self, id: ContactId) -> DirectoryResult<()> {
        let (_guard, contact) = self.lock_including_erased(id).await?;
        if let Some(profile) = contact.as_ref().and_then(|contact| contact.profile(id)) {
            self.write(self.prefix_changes(None, profile).0).await;
        }
        Ok(())
    }
}
