//! Deletes old entries, and restores exported ones. Both may be interrupted and repeated.

use holdfast_base::types::Time;
use holdfast_store::rows::{Batch, Mutation, Rows, Table};

use crate::layout::{self, Position, position};
use crate::log::BATCH_ENTRIES_MAX;
use crate::{Class, Entry, StoreError};

const ROWS_PER_READ: usize = 500;

/// Deletes every quarter hour of access entries and every day of change entries that ended at or before
/// `cutoff`, with their copies. Returns the number of entries.
///
/// # Errors
/// The store failed; the next call continues.
pub async fn expire(rows: &dyn Rows, cutoff: Time) -> Result<u64, StoreError> {
    let mut deleted = 0;
    for class in Class::ALL {
        let mut end = position(class.period_start(cutoff), 0);
        loop {
            let (periods, more) =
                layout::read_newest(rows, class.periods_partition(), 0..end, ROWS_PER_READ).await?;
            for row in &periods {
                end = layout::position_of(row)?;
                deleted += delete_period(rows, class, layout::time_of(end)).await?;
            }
            if !more {
                break;
            }
        }
    }
    Ok(deleted)
}

/// Each step removes the rows through which the previous step's rows are found.
async fn delete_period(rows: &dyn Rows, class: Class, period: Time) -> Result<u64, StoreError> {
    let partition = class.partition(period);
    let mut end = Position::MAX;
    let mut deleted = 0;
    loop {
        let (page, more) = layout::read_newest(rows, partition.clone(), 0..end, ROWS_PER_READ).await?;
        let mut mutations = Vec::new();
        for row in &page {
            end = layout::position_of(row)?;
            let Some(entry) = layout::decode_entry(row) else { continue };
            mutations
                .extend(entry.mentioned_ids().map(|id| layout::delete(layout::object_partition(id), end)));
        }
        if !mutations.is_empty() {
            rows.write(Batch { mutations }).await?;
        }
        deleted += page.len() as u64;
        if !more {
            break;
        }
    }
    let entries = Mutation::DeletePartition { table: Table::Audit, partition };
    for mutation in [entries, layout::delete(class.periods_partition(), position(period, 0))] {
        rows.write(Batch { mutations: vec![mutation] }).await?;
    }
    Ok(deleted)
}

/// Whether an entry is stored.
///
/// # Errors
/// The store cannot be read.
pub async fn contains(rows: &dyn Rows, entry: &Entry) -> Result<bool, StoreError> {
    let partition = entry.class.partition(entry.class.period_start(entry.at));
    let at = position(entry.at, entry.id);
    let (found, _) = layout::read_newest(rows, partition, at..at.saturating_add(1), 1).await?;
    Ok(!found.is_empty())
}

/// Stores entries that were read from another store. Entries that are already present stay as they are.
///
/// # Errors
/// The store failed; call again with the same entries.
pub async fn restore(rows: &dyn Rows, entries: &[Entry]) -> Result<(), StoreError> {
    for chunk in entries.chunks(BATCH_ENTRIES_MAX) {
        rows.write(layout::batch(chunk)).await?;
    }
    Ok(())
}
