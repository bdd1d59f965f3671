//! Decides how many writes a commit waits for. Batching matters because a sync costs as much CPU time as
//! processing several messages. Larger commits also let the other processing stages handle more messages per
//! batch. This module has no clock and no lock.

use std::time::Duration;

/// The longest time for which a commit waits for further writes.
pub(super) const GATHER_TIMEOUT: Duration = Duration::from_micros(1_000);

/// The share of the concurrent writers to wait for, as a fraction. The others keep the CPUs busy during the
/// sync.
const AWAITED_FRACTION: (usize, usize) = (4, 5);

/// The number of writes that the next commit waits for.
///
/// `committed` counts the writes of the last commit, and `waiting` those that were queued when it ended. All
/// of them were in flight at the same time, so their sum is a lower bound on the number of writers. With only
/// one or two writers, a commit never waits.
pub(super) const fn writes_to_await(committed: usize, waiting: usize) -> usize {
    (committed + waiting) * AWAITED_FRACTION.0 / AWAITED_FRACTION.1
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The sizes of successive commits, if each writer submits its next write within `GATHER_TIMEOUT`.
    fn commit_sizes(writers: usize, arriving_per_sync: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(1), move |committed| {
            let waiting = arriving_per_sync.min(writers - committed);
            Some(writes_to_await(*committed, waiting).max(waiting).max(1))
        })
    }

    #[test]
    fn one_or_two_writers_never_wait() {
        for (committed, waiting) in [(1, 0), (1, 1), (2, 0)] {
            assert!(writes_to_await(committed, waiting) <= 1);
        }
    }

    #[test]
    fn commits_grow_under_load_but_never_wait_for_all_writers() {
        assert!(commit_sizes(100, 10).nth(20).unwrap() > 30);
        for writers in 2..200 {
            assert!(commit_sizes(writers, 10).take(50).all(|size| size < writers));
        }
    }
}
