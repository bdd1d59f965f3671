//! Finds the decisions that a restored store lacks: the entries without a receipt.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_base::types::Time;
use holdfast_store::journal::keys::parse_number;
use holdfast_store::reading;
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows, SwapOutcome, Table};
use holdfast_store::status::{self, BackupPause, RestorePhase, StoreStatus};

use crate::entry::{
    Decision, EntryName, ErasureTrace, LoggedTable, MARKER_PARTITION, RowChange, fingerprint,
    receipts_partition,
};
use crate::{LogError, StoreLog};

/// Milliseconds by which the clocks of two nodes may differ, as for the change feed.
const CLOCK_SKEW_MS: u64 = 90_000;
const ENTRIES_PER_BATCH: usize = 32;

/// The changes of one row, oldest first.
type RowHistory<'a> = Vec<(EntryName, &'a RowChange)>;

/// The log from shortly before the first decision that the store lacks.
#[derive(Default)]
pub struct Backlog {
    /// Oldest first.
    entries: Vec<(EntryName, Decision)>,
    missing: BTreeSet<EntryName>,
    /// The receipts without an entry, of the newest day that has receipts.
    unlogged_count: usize,
}

pub(super) async fn receipts(rows: &dyn Rows, day: &str) -> Result<BTreeSet<EntryName>, ReadError> {
    let found = reading::partition(rows, Table::Audit, receipts_partition(day), Bytes::new()).await?;
    Ok(found.iter().filter_map(|row| EntryName::parse(std::str::from_utf8(&row.clustering).ok()?)).collect())
}

/// When a node last served this store; `None` if none of its entries has ever reached a log.
pub async fn last_served_at(rows: &dyn Rows) -> Result<Option<Time>, ReadError> {
    let found = reading::partition(rows, Table::Audit, MARKER_PARTITION, Bytes::new()).await?;
    Ok(found.first().map(|row| Time(parse_number(&row.value))))
}

/// Whether the store lacks the newest decision that it has logged itself, or the newest that its last restore
/// should have replayed. Later entries of restored copies do not count, so that a rehearsal cannot keep production
/// from starting.
pub async fn is_store_behind(
    log: &StoreLog,
    rows: &dyn Rows,
    status: &StoreStatus,
) -> Result<bool, LogError> {
    let days = log.days().await?;
    let restored_at = status.restored_at.unwrap_or_default();
    let day_of = |at| EntryName { at, restored_at, random: 0 }.day();
    let first = day_of(Time(restored_at.0.saturating_sub(CLOCK_SKEW_MS)));
    let last = day_of(restored_at);
    let since = &days[days.partition_point(|day| *day < first)..];
    if lacks_newest(log, rows, since, |name| name.restored_at == restored_at).await? {
        return Ok(true);
    }
    let replayed = status.replay_from..restored_at;
    if status.phase == RestorePhase::Replaying || replayed.is_empty() {
        return Ok(false);
    }
    let before = &days[..days.partition_point(|day| *day <= last)];
    lacks_newest(log, rows, before, |name| replayed.contains(&name.at)).await
}

async fn lacks_newest(
    log: &StoreLog,
    rows: &dyn Rows,
    days: &[String],
    is_relevant: impl Fn(&EntryName) -> bool,
) -> Result<bool, LogError> {
    for day in days.iter().rev() {
        let newest = log.names(day).await?.into_iter().filter(&is_relevant).max();
        if let Some(newest) = newest {
            return Ok(!receipts(rows, day).await?.contains(&newest));
        }
    }
    Ok(false)
}

/// Deletes the receipts from a backup's pause, because the backup may lack their decisions. `now`
/// must not exceed the `timestamp_base` that the restore sets afterwards.
pub async fn delete_receipts_since(
    log: &StoreLog,
    rows: &dyn Rows,
    pause: BackupPause,
    now: Time,
) -> Result<(), LogError> {
    let day_of = |at| EntryName { at, restored_at: at, random: 0 }.day();
    let days = day_of(pause.from)..=day_of(pause.until);
    let times = pause.from..=pause.until;
    for day in log.days().await?.into_iter().filter(|day| days.contains(day)) {
        let delete = |name: EntryName| Mutation::Delete {
            table: Table::Audit,
            partition: receipts_partition(&day),
            clustering: name.to_string().into(),
            timestamp: now.0.cast_signed(),
        };
        let names = log.names(&day).await?.into_iter().filter(|name| times.contains(&name.at));
        for chunk in names.map(delete).collect::<Vec<_>>().chunks(ENTRIES_PER_BATCH) {
            rows.write(Batch { mutations: chunk.to_vec() }).await?;
        }
    }
    Ok(())
}

impl Backlog {
    /// Compares the entries since `from` with the store's receipts. Fails if any that it needs is damaged.
    pub async fn read(log: &StoreLog, rows: &dyn Rows, from: Time) -> Result<Self, LogError> {
        let mut names = Vec::<EntryName>::new();
        let mut missing = BTreeSet::<EntryName>::new();
        let mut unlogged_count = 0;
        for day in log.days().await? {
            let mut logged: BTreeSet<EntryName> = log.names(&day).await?.into_iter().collect();
            let stored = receipts(rows, &day).await?;
            if !stored.is_empty() {
                unlogged_count = stored.difference(&logged).count();
            }
            logged.retain(|name| name.at >= from);
            missing.extend(logged.difference(&stored).copied());
            names.extend(logged);
        }
        names.retain(|name| missing.first().is_some_and(|first| first.at.since(name.at) <= CLOCK_SKEW_MS));
        let mut entries = Vec::new();
        for chunk in names.chunks(ENTRIES_PER_BATCH) {
            let reads: Vec<_> = chunk.iter().map(|name| log.get(*name)).collect();
            let decisions = try_join_all(reads).await?;
            entries.extend(chunk.iter().copied().zip(decisions));
        }
        Ok(Self { entries, missing, unlogged_count })
    }

    /// The decisions that the store may lack, oldest first.
    #[must_use]
    pub fn decisions(&self) -> Vec<&Decision> {
        self.dated_decisions().into_iter().map(|(_, decision)| decision).collect()
    }

    /// Like [`Self::decisions`], with the time at which each was logged.
    #[must_use]
    pub fn dated_decisions(&self) -> Vec<(Time, &Decision)> {
        let missing = self.entries.iter().filter(|(name, _)| self.missing.contains(name));
        missing.map(|(name, decision)| (name.at, decision)).collect()
    }

    /// The time of the oldest of them.
    #[must_use]
    pub fn oldest_at(&self) -> Option<Time> {
        self.missing.first().map(|name| name.at)
    }

    /// The time of the newest of them.
    #[must_use]
    pub fn newest_at(&self) -> Option<Time> {
        self.missing.last().map(|name| name.at)
    }

    /// How many decisions of the backup's last day the log lacks. If any, it may lack later ones too.
    #[must_use]
    pub const fn unlogged_count(&self) -> usize {
        self.unlogged_count
    }

    fn histories(&self) -> Vec<RowHistory<'_>> {
        let mut histories: BTreeMap<_, RowHistory<'_>> = BTreeMap::new();
        for (name, decision) in &self.entries {
            if let Decision::RowChanged { change } = decision {
                histories
                    .entry((change.table, &change.partition, &change.clustering))
                    .or_default()
                    .push((*name, change));
            }
        }
        histories.into_values().collect()
    }

    /// Removes and returns the changes that must not reach a store that was in use without them until
    /// `last_use`: all of `config`, and those of any other row that the store has changed too.
    pub async fn split_abandoned(&mut self, rows: &dyn Rows, last_use: Time) -> Result<Self, LogError> {
        let mut missing = BTreeSet::new();
        for mut history in self.histories() {
            history.retain(|(name, _)| name.at < last_use && self.missing.contains(name));
            let Some((_, last)) = last_change(&history) else { continue };
            let stored = last.current_value(rows).await?.as_deref().map(fingerprint);
            let is_unchanged = stored == Some(fingerprint(&last.value))
                || history.iter().any(|(_, change)| change.previous_fingerprint == stored);
            if last.table == LoggedTable::Config || !is_unchanged {
                missing.extend(history.iter().map(|(name, _)| *name));
            }
        }
        self.missing.retain(|name| !missing.contains(name));
        let entries = self.entries.extract_if(.., |(name, _)| missing.contains(name)).collect();
        Ok(Self { entries, missing, unlogged_count: 0 })
    }

    /// The last change of each row, if the store may lack it.
    fn last_changes(&self) -> Vec<&RowChange> {
        let histories = self.histories();
        let last = histories.iter().filter_map(|history| last_change(history));
        last.filter(|(name, _)| self.missing.contains(name)).map(|(_, change)| change).collect()
    }

    /// The last value of the `status` row, which [`Self::restore_rows`] leaves to the caller. The backup's
    /// value determines what is replayed, so an interrupted restore must still find it.
    pub fn logged_status(&self) -> Result<Option<StoreStatus>, LogError> {
        let last = self.last_changes().into_iter().find(|change| is_status(change));
        let decoded = last.map(|change| StoreStatus::from_bytes(&change.value)).transpose();
        decoded.map_err(|error| ReadError(format!("the logged status cannot be decoded: {error}")).into())
    }

    /// Writes the traces of erasures, gives each changed row its last value, and returns how many rows it
    /// changed. No node may be running.
    pub async fn restore_rows(&self, rows: &dyn Rows) -> Result<usize, LogError> {
        for decision in self.decisions() {
            let (Decision::Erased { traces } | Decision::Started { traces, .. }) = decision else { continue };
            for chunk in traces.chunks(ENTRIES_PER_BATCH) {
                let mutations = chunk.iter().map(ErasureTrace::to_put).collect();
                rows.write(Batch { mutations }).await?;
            }
        }
        let mut written = 0;
        for last in self.last_changes() {
            if is_status(last) {
                continue;
            }
            let stored = last.current_value(rows).await?;
            if stored.as_ref() == Some(&last.value) {
                continue;
            }
            if last.apply(rows, stored).await? != SwapOutcome::Won {
                return Err(LogError::StoreInUse);
            }
            written += 1;
        }
        Ok(written)
    }

    /// Records that the store has all these decisions.
    pub async fn store_receipts(&self, rows: &dyn Rows) -> Result<(), LogError> {
        let timestamp = StoreStatus::read(rows).await?.timestamp_base.unwrap_or_default().0.cast_signed() + 1;
        let receipts: Vec<_> = self.missing.iter().map(|name| name.receipt(timestamp)).collect();
        for chunk in receipts.chunks(ENTRIES_PER_BATCH) {
            rows.write(Batch { mutations: chunk.to_vec() }).await?;
        }
        Ok(())
    }
}

fn is_status(change: &RowChange) -> bool {
    change.table == LoggedTable::Config && change.partition == status::PARTITION
}

/// The last of one row's changes, which are sorted by time. Clocks cannot order those that are close together;
/// among them, it is the one whose value was written more often than it was replaced.
fn last_change<'a>(history: &[(EntryName, &'a RowChange)]) -> Option<(EntryName, &'a RowChange)> {
    let newest = *history.last()?;
    let close = &history[history.partition_point(|(name, _)| newest.0.at.since(name.at) > CLOCK_SKEW_MS)..];
    let mut balance = BTreeMap::<u64, i64>::new();
    let mut has_insert = false;
    for (_, change) in close {
        match change.previous_fingerprint {
            Some(replaced) => *balance.entry(replaced).or_default() -= 1,
            // Every retry logs an insert again.
            None if has_insert => continue,
            None => has_insert = true,
        }
        *balance.entry(fingerprint(&change.value)).or_default() += 1;
    }
    let remains =
        |change: &RowChange| balance.get(&fingerprint(&change.value)).is_some_and(|count| *count > 0);
    Some(close.iter().rfind(|(_, change)| remains(change)).copied().unwrap_or(newest))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::LoggedTable;

    /// Each change is a time, the previous value and the new one.
    fn last_value(changes: &[(u64, &str, &'static str)]) -> Bytes {
        let change = |(at, old, new): &(u64, &str, &'static str)| {
            let change = RowChange {
                table: LoggedTable::Config,
                partition: Bytes::new(),
                clustering: Bytes::new(),
                value: Bytes::from_static(new.as_bytes()),
                previous_fingerprint: (!old.is_empty()).then(|| fingerprint(old.as_bytes())),
            };
            (EntryName { at: Time(*at), restored_at: Time(0), random: 0 }, change)
        };
        let owned: Vec<_> = changes.iter().map(change).collect();
        let history: Vec<_> = owned.iter().map(|(name, change)| (*name, change)).collect();
        last_change(&history).expect("a change").1.value.clone()
    }

    #[test]
    fn the_last_change_is_found_despite_clock_skew_repeated_values_and_gaps() {
        assert_eq!(last_value(&[(1, "b", "c"), (2, "a", "b")]), "c");
        assert_eq!(last_value(&[(1, "a", "b"), (2, "b", "a")]), "a");
        assert_eq!(last_value(&[(1, "a", "b"), (2, "a", "b"), (3, "b", "a")]), "b");
        assert_eq!(last_value(&[(1, "", "a"), (2, "a", "b"), (3, "", "a")]), "b");
        assert_eq!(last_value(&[(1, "x", "y"), (200_000, "a", "b"), (200_001, "b", "a")]), "a");
    }
}
