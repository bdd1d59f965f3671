//! Keeps a full copy of the log on each node's disk, by exchanging the entries through the store (rule B10).
//! The rows hold the log's objects unchanged, and are written once.

use std::collections::BTreeSet;

use bytes::Bytes;
use holdfast_base::types::Time;
use holdfast_store::reading;
use holdfast_store::rows::{Batch, Mutation, Rows, Table};
use holdfast_store::status::StoreStatus;

use crate::backlog::receipts;
use crate::entry::EntryName;
use crate::{LogError, StoreLog};

/// The partition of `audit` that lists the days. Each day's partition lists its entries.
const DAYS_PARTITION: &str = "decisions:shared";

fn partition(day_or_name: &str) -> String {
    format!("{DAYS_PARTITION}:{day_or_name}")
}

/// Stores an entry for the other nodes. The row that lists it is written last.
pub(super) async fn share_entry(rows: &dyn Rows, name: EntryName, object: Bytes) -> Result<(), LogError> {
    let put = |partition: String, key: &str, value| Mutation::Put {
        table: Table::Audit,
        partition: partition.into(),
        clustering: key.to_owned().into(),
        value,
        timestamp: 1,
    };
    let (day, name) = (name.day(), name.to_string());
    let mutations = vec![put(partition(&name), "", object), put(DAYS_PARTITION.into(), &day, Bytes::new())];
    rows.write(Batch { mutations }).await?;
    Ok(rows.write(Batch { mutations: vec![put(partition(&day), &name, Bytes::new())] }).await?)
}

async fn keys(rows: &dyn Rows, partition: String, from: String) -> Result<Vec<String>, LogError> {
    let found = reading::partition(rows, Table::Audit, partition.into(), from.into()).await?;
    Ok(found.iter().map(|row| String::from_utf8_lossy(&row.clustering).into_owned()).collect())
}

async fn shared_names(rows: &dyn Rows, day: &str, from: Time) -> Result<BTreeSet<EntryName>, LogError> {
    let keys = keys(rows, partition(day), from.0.to_string()).await?;
    Ok(keys.iter().filter_map(|key| EntryName::parse(key)).collect())
}

impl StoreLog {
    /// Copies the other nodes' entries since `from` to this node's disk.
    pub async fn pull(&self, rows: &dyn Rows, from: Time) -> Result<(), LogError> {
        for day in
            keys(rows, DAYS_PARTITION.into(), EntryName { at: from, restored_at: from, random: 0 }.day())
                .await?
        {
            let shared = shared_names(rows, &day, from).await?;
            if shared.is_empty() {
                continue;
            }
            let own = BTreeSet::from_iter(self.names(&day).await?);
            for name in shared.difference(&own) {
                let key = partition(&name.to_string());
                // A backup can have the list's row without the entry.
                for row in reading::partition(rows, Table::Audit, key.into(), Bytes::new()).await? {
                    self.put_object(*name, row.value).await?;
                }
            }
        }
        Ok(())
    }

    /// Shares the entries that only this node has. Only a restore may share those without a receipt, because
    /// sharing them states that their rows are written back.
    pub async fn push(&self, rows: &dyn Rows, is_restore: bool) -> Result<(), LogError> {
        for day in self.days().await? {
            let names = self.unshared_names(rows, &day).await?;
            if names.is_empty() {
                continue;
            }
            let receipts = receipts(rows, &day).await?;
            for name in names.into_iter().filter(|name| is_restore || receipts.contains(name)) {
                share_entry(rows, name, self.object(name).await?).await?;
            }
        }
        Ok(())
    }

    /// Whether this copy has a decision that neither the backup nor the copy used for its restore had.
    pub async fn is_ahead_of_restore(&self, rows: &dyn Rows, status: &StoreStatus) -> Result<bool, LogError> {
        let replayed = status.replay_from..status.restored_at.unwrap_or_default();
        for day in self.days().await? {
            let mut names = self.unshared_names(rows, &day).await?;
            names.retain(|name| replayed.contains(&name.at));
            if !names.is_empty() && !receipts(rows, &day).await?.is_superset(&names) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    async fn unshared_names(&self, rows: &dyn Rows, day: &str) -> Result<BTreeSet<EntryName>, LogError> {
        Ok(&BTreeSet::from_iter(self.names(day).await?) - &shared_names(rows, day, Time(0)).await?)
    }
}
