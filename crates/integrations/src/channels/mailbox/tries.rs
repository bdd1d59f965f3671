//! Keeps an email that ends its reader's process from ending every later owner too. A try is stored before the
//! email is fetched, and withdrawn when the process has survived it, with whatever result. The rows hold only
//! numbers.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::types::Time;
use holdfast_channel_adapters::FailureReason;
use holdfast_shard_api::{BoxFuture, RequestError};
use holdfast_store::journal::record::index_partition;
use holdfast_store::reading;
use holdfast_store::rows::{Batch, Mutation, Table};
use serde::{Deserialize, Serialize};

use super::imap::ListedEmail;
use super::review::store_failure;
use crate::channels::Channels;

/// Unfinished tries after which an email is set aside. One may be an ordinary crash.
pub(super) const UNFINISHED_TRIES_MAX: u32 = 2;
const UNFINISHED_ROW: &str = "unfinished";

/// The unfinished tries of one inbox. They are one row that is overwritten, so they leave no tombstones.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct UnfinishedTries {
    /// The row's timestamp. It grows even if the next owner's clock is behind.
    version: i64,
    validity: u32,
    by_uid: BTreeMap<u32, u32>,
}

/// A try in progress. Dropping it withdraws the try, also when the reader is stopped.
pub(super) struct TryGuard<'a> {
    channels: &'a Channels,
    channel: &'a str,
    state_after: UnfinishedTries,
}

impl UnfinishedTries {
    /// `None` if the store is unavailable.
    pub(super) async fn load(channels: &Channels, channel: &str) -> Option<Self> {
        let row = channels.read_tries(channel, UNFINISHED_ROW).await.ok()?;
        Some(row.and_then(|row| serde_json::from_slice(&row).ok()).unwrap_or_default())
    }

    /// Forgets the emails that have left the inbox.
    pub(super) fn retain(&mut self, validity: u32, uids: &[u32]) {
        let is_same_folder = std::mem::replace(&mut self.validity, validity) == validity;
        self.by_uid.retain(|uid, _| is_same_folder && uids.binary_search(uid).is_ok());
    }

    /// When an email was last read; `None` if none was.
    pub(super) fn last_read_at(&self) -> Option<Time> {
        (self.version > 0).then(|| Time(self.version.cast_unsigned() / 1_000))
    }

    pub(super) fn count_for(&self, uid: u32) -> u32 {
        self.by_uid.get(&uid).copied().unwrap_or(0)
    }

    /// Stores one more try; `None` if the store is unavailable.
    pub(super) async fn begin<'a>(
        &mut self,
        channels: &'a Channels,
        channel: &'a str,
        uid: u32,
    ) -> Option<TryGuard<'a>> {
        self.version = (self.version + 1).max(channels.now_micros());
        let mut begun = self.clone();
        *begun.by_uid.entry(uid).or_default() += 1;
        self.version += 1;
        self.by_uid.remove(&uid);
        let attempt = TryGuard { channels, channel, state_after: self.clone() };
        begun.save(channels, channel).await.then_some(attempt)
    }

    fn save(&self, channels: &Channels, channel: &str) -> BoxFuture<bool> {
        let value = serde_json::to_vec(self).expect("numbers can be serialized");
        channels.write_tries(channel, UNFINISHED_ROW, value, self.version)
    }
}

impl Drop for TryGuard<'_> {
    /// If this write is lost, the one before the next email replaces it.
    fn drop(&mut self) {
        if !std::thread::panicking() {
            let saved = self.state_after.save(self.channels, self.channel);
            self.channels.runtime.spawn(Box::pin(async move { _ = saved.await }));
        }
    }
}

impl Channels {
    /// Records that nothing may fetch this email again. False if the store is unavailable.
    pub(super) async fn set_aside(&self, channel: &str, listed: ListedEmail) -> bool {
        self.write_tries(channel, &set_aside_row(listed), vec![1], self.now_micros()).await
    }

    /// Whether an email in the review folder has ended its readers.
    pub(super) async fn is_set_aside(
        &self,
        channel: &str,
        listed: ListedEmail,
    ) -> Result<bool, FailureReason> {
        Ok(self.read_tries(channel, &set_aside_row(listed)).await?.is_some())
    }

    async fn read_tries(&self, channel: &str, row: &str) -> Result<Option<Bytes>, FailureReason> {
        let read =
            reading::partition(&*self.activity.rows, Table::RecordIndex, partition(channel), Bytes::new());
        let rows = read.await.map_err(|_| store_failure(RequestError::Unknown))?;
        Ok(rows.into_iter().find(|it| it.clustering == row).map(|it| it.value))
    }

    fn write_tries(&self, channel: &str, row: &str, value: Vec<u8>, timestamp: i64) -> BoxFuture<bool> {
        let put = Mutation::Put {
            table: Table::RecordIndex,
            partition: partition(channel),
            clustering: row.to_owned().into(),
            value: value.into(),
            timestamp,
        };
        let write = self.activity.rows.write(Batch { mutations: vec![put] });
        Box::pin(async move { write.await.is_ok() })
    }

    fn now_micros(&self) -> i64 {
        self.runtime.now().0.cast_signed().saturating_mul(1_000)
    }
}

/// A move changes an email's UID, but neither of these.
fn set_aside_row(listed: ListedEmail) -> String {
    format!("aside {} {}", listed.arrived.0, listed.size)
}

fn partition(channel: &str) -> Bytes {
    index_partition("channel:tries", channel)
}
