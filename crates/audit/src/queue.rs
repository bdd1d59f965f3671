//! The entries that a node has not stored yet. It has no clock and no I/O.

use std::collections::{BTreeMap, HashSet, VecDeque};

use holdfast_base::types::Time;

use crate::{Entry, Outcome};

/// The most entries that wait on one node. Further ones are counted in a `gap` entry.
pub const QUEUE_ENTRIES_MAX: usize = 10_000;

/// The most pairs of actor and action whose repetitions are counted at once.
const TALLIES_MAX: usize = 10_000;

/// The most distinct reads that are remembered. Beyond that all are forgotten, which only repeats entries.
const SEEN_READS_MAX: usize = 50_000;

const MINUTE_MS: u64 = 60_000;
const HOUR_MS: u64 = 60 * MINUTE_MS;

#[derive(Debug, Default)]
pub(crate) struct Queue {
    waiting: VecDeque<Entry>,
    /// By minute, actor and action: the occurrences after the first, which is stored at once.
    tallies: BTreeMap<(u64, String, String), Option<Entry>>,
    seen_hour: Time,
    /// The actor, action, object and outcome of the entries that are stored once an hour.
    seen_reads: HashSet<(String, String, String, Outcome)>,
    /// The occurrences that were dropped since the last `gap` entry.
    lost_count: u64,
}

impl Queue {
    pub(crate) fn push(&mut self, entry: Entry) {
        if self.waiting.len() < QUEUE_ENTRIES_MAX {
            self.waiting.push_back(entry);
        } else {
            self.count_lost(&entry);
        }
    }

    fn count_lost(&mut self, entry: &Entry) {
        self.lost_count += entry.count;
        holdfast_metrics::privacy().audit_dropped.inc_by(entry.count);
    }

    /// Queues an entry, unless the same actor, action, object and outcome occurred earlier in this hour.
    pub(crate) fn push_once_per_hour(&mut self, entry: Entry) {
        let hour = Time(entry.at.0 - entry.at.0 % HOUR_MS);
        if std::mem::replace(&mut self.seen_hour, hour) != hour || self.seen_reads.len() >= SEEN_READS_MAX {
            self.seen_reads.clear();
        }
        if self.seen_reads.insert((
            entry.actor.clone(),
            entry.action.clone(),
            entry.object.clone(),
            entry.outcome,
        )) {
            self.push(entry);
        }
    }

    /// Queues the first entry of an actor and action in each minute, and sums up the others.
    pub(crate) fn tally(&mut self, entry: Entry) {
        let key = (entry.at.0 / MINUTE_MS, entry.actor.clone(), entry.action.clone());
        let is_full = self.tallies.len() >= TALLIES_MAX;
        match self.tallies.get_mut(&key) {
            Some(Some(sum)) => merge(sum, &entry),
            Some(repeats) => *repeats = Some(entry),
            None if is_full => self.count_lost(&entry),
            None => {
                self.tallies.insert(key, None);
                self.push(entry);
            }
        }
    }

    /// Queues the sums of the minutes that ended before `now`.
    pub(crate) fn close_tallies(&mut self, now: Time) {
        let open = self.tallies.split_off(&(now.0 / MINUTE_MS, String::new(), String::new()));
        let closed = std::mem::replace(&mut self.tallies, open);
        closed.into_values().flatten().for_each(|sum| self.push(sum));
    }

    /// Queues a `gap` entry if entries were lost and there is room again.
    pub(crate) fn report_gap(&mut self, gap: impl FnOnce() -> Entry) {
        if self.lost_count > 0 && self.waiting.len() < QUEUE_ENTRIES_MAX {
            self.waiting.push_back(Entry { count: std::mem::take(&mut self.lost_count), ..gap() });
        }
    }

    /// The oldest entries. They stay queued until [`Self::remove_stored`], so a retry writes the same rows.
    pub(crate) fn oldest(&self, count: usize) -> Vec<Entry> {
        self.waiting.iter().take(count).cloned().collect()
    }

    pub(crate) fn remove_stored(&mut self, count: usize) {
        self.waiting.drain(..count);
    }
}

/// A sum keeps only what all its occurrences have in common.
fn merge(sum: &mut Entry, next: &Entry) {
    sum.count += next.count;
    let fields = [
        (&mut sum.client_address, &next.client_address),
        (&mut sum.object, &next.object),
        (&mut sum.detail, &next.detail),
        (&mut sum.request_id, &next.request_id),
    ];
    fields.into_iter().filter(|(own, other)| own != other).for_each(|(own, _)| own.clear());
}
