//! Resolves a group of writes against the current rows, producing the changes to log.
//!
//! Deletes need no tombstones here. One process applies all writes in arrival order, and none from an earlier
//! process is still in flight, so an older write cannot arrive after a delete.

use bytes::Bytes;
use redb::{Error, ReadableTable as _, StorageError};

use super::memory::{Changes, KeyRange, Layers, Snapshot, WalkControl, overlay, visit_live_rows};
use super::{key, reader};
use crate::rows::{Mutation, SwapOutcome, Table, tie_break};

/// How many more rows this commit may remove for partition deletes.
#[derive(Debug)]
pub(super) struct DeleteBudget(pub(super) usize);

/// A group's uncommitted changes on top of the durable rows. Readers do not see them yet.
pub(super) struct View<'a> {
    pub(super) uncommitted: Changes,
    layers: &'a Layers,
    database: Option<&'a redb::Database>,
    base: Option<Snapshot>,
    key: Vec<u8>,
}

impl<'a> View<'a> {
    pub(super) fn new(layers: &'a Layers, database: Option<&'a redb::Database>) -> Self {
        Self { uncommitted: Changes::new(), layers, database, base: None, key: Vec::new() }
    }

    /// Applies a mutation. If a partition delete exceeds the budget, returns the partition's prefix.
    pub(super) fn apply_mutation(
        &mut self,
        change: &Mutation,
        budget: &mut DeleteBudget,
    ) -> Result<Option<Vec<u8>>, Error> {
        match change {
            Mutation::Put { table, partition, clustering, value, timestamp } => {
                key::write_row_key(&mut self.key, *table, partition, clustering);
                self.put(*table, value, *timestamp)?;
                Ok(None)
            }
            Mutation::Delete { table, partition, clustering, timestamp } => {
                key::write_row_key(&mut self.key, *table, partition, clustering);
                self.delete(*table, *timestamp)?;
                Ok(None)
            }
            Mutation::DeletePartition { table, partition } => {
                let mut prefix = Vec::new();
                key::write_prefix(&mut prefix, *table, partition);
                let done = self.delete_partition(&prefix, budget)?;
                Ok((!done).then_some(prefix))
            }
        }
    }

    /// Deletes rows of a partition until it is empty (true) or the budget is spent (false).
    pub(super) fn delete_partition(
        &mut self,
        prefix: &[u8],
        budget: &mut DeleteBudget,
    ) -> Result<bool, Error> {
        if budget.0 == 0 {
            return Ok(false);
        }
        let limit = budget.0;
        let range = KeyRange { from: prefix, to: &key::prefix_end(prefix), reverse: false };
        let older = self.layers.flushing.as_ref().map(|frozen| &frozen.changes);
        let changes = overlay([Some(&self.uncommitted), Some(&self.layers.active), older], range, limit);
        let mut deleted = Vec::new();
        visit_live_rows(changes, self.base()?, range, |key, _| {
            deleted.push(Bytes::copy_from_slice(key));
            Ok(if deleted.len() == limit { WalkControl::Stop } else { WalkControl::Continue })
        })?;
        budget.0 -= deleted.len();
        self.uncommitted.extend(deleted.into_iter().map(|key| (key, None)));
        // If the budget is spent, rows may remain; the next commit checks.
        Ok(budget.0 > 0)
    }

    pub(super) fn compare_and_set(
        &mut self,
        (table, partition, clustering): (Table, &[u8], &[u8]),
        (expected, value): (Option<&[u8]>, &[u8]),
    ) -> Result<SwapOutcome, Error> {
        key::write_row_key(&mut self.key, table, partition, clustering);
        let current = self.current()?;
        let (content, timestamp) = match &current {
            None => (None, 0),
            Some(stored) => {
                let (content, timestamp) = split_timestamp(table, stored)?;
                (Some(content), timestamp)
            }
        };
        if content != expected {
            return Ok(SwapOutcome::Lost(content.map(Bytes::copy_from_slice)));
        }
        self.store(table, value, timestamp);
        Ok(SwapOutcome::Won)
    }

    fn put(&mut self, table: Table, value: &[u8], timestamp: i64) -> Result<(), Error> {
        if table.is_overwritable()
            && let Some(stored) = self.current()?
        {
            let (content, stored_timestamp) = split_timestamp(table, &stored)?;
            if stored_timestamp.cmp(&timestamp).then_with(|| tie_break(content, value)).is_ge() {
                return Ok(());
            }
        }
        self.store(table, value, timestamp);
        Ok(())
    }

    fn delete(&mut self, table: Table, timestamp: i64) -> Result<(), Error> {
        if table.is_overwritable() {
            let Some(stored) = self.current()? else { return Ok(()) };
            if split_timestamp(table, &stored)?.1 > timestamp {
                return Ok(());
            }
        }
        self.uncommitted.insert(Bytes::copy_from_slice(&self.key), None);
        Ok(())
    }

    /// The value is copied: a slice of a network buffer would keep the whole buffer in memory.
    fn store(&mut self, table: Table, value: &[u8], timestamp: i64) {
        let stored = if table.is_overwritable() {
            let mut stored = Vec::new();
            key::encode_value(&mut stored, value, timestamp);
            stored.into()
        } else {
            Bytes::copy_from_slice(value)
        };
        self.uncommitted.insert(Bytes::copy_from_slice(&self.key), Some(stored));
    }

    fn current(&mut self) -> Result<Option<Bytes>, Error> {
        if let Some(change) = self.uncommitted.get(&self.key[..]).or_else(|| self.layers.get(&self.key)) {
            return Ok(change.clone());
        }
        self.base()?;
        let base = self.base.as_ref().ok_or(Error::DatabaseClosed)?;
        Ok(base.get(&self.key[..])?.map(|stored| Bytes::copy_from_slice(stored.value())))
    }

    /// Opens a database snapshot lazily, because most groups only append to journals and read nothing.
    fn base(&mut self) -> Result<&Snapshot, Error> {
        if self.base.is_none() {
            self.base = Some(reader::snapshot(self.database.ok_or(Error::DatabaseClosed)?)?);
        }
        self.base.as_ref().ok_or(Error::DatabaseClosed)
    }
}

fn split_timestamp(table: Table, stored: &[u8]) -> Result<(&[u8], i64), StorageError> {
    key::decode_value(table, stored).ok_or_else(|| StorageError::Corrupted("a row has no timestamp".into()))
}
