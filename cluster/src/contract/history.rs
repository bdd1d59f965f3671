//! A workload that checks linearizability. Each proposal releases a shard to its own owner, which increments
//! the epoch like a shared counter. A violation shows as a duplicate epoch, or a lower epoch after a higher
//! one.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};

use parking_lot::Mutex;
use tokio::time::Instant;

use super::{Fixture, owner_and_epoch, poll_delay};
use crate::ownership::{Command, Epoch, Outcome, Shard};
use crate::{ProposeError, View};

/// The number of shards that the proposals contend for.
pub const CONTENDED_SHARDS: u16 = 2;

#[derive(Clone, Copy, Debug)]
#[expect(dead_code, reason = "`member` appears only in failure messages")]
struct AckedRelease {
    shard: Shard,
    epoch: Epoch,
    began: Instant,
    ended: Instant,
    member: usize,
}

/// The results of all proposals.
#[derive(Debug, Default)]
pub struct History {
    releases: Mutex<Vec<AckedRelease>>,
    unknown_count: AtomicUsize,
    is_stopped: AtomicBool,
}

impl History {
    /// Stops the workload.
    pub fn stop(&self) {
        self.is_stopped.store(true, Relaxed);
    }

    /// The number of successful releases.
    pub fn success_count(&self) -> usize {
        self.releases.lock().len()
    }

    /// How many outcomes stayed unknown.
    pub fn unknown_count(&self) -> usize {
        self.unknown_count.load(Relaxed)
    }

    /// Sends proposals through one member until the workload is stopped.
    pub async fn run(&self, fixture: &dyn Fixture, at: usize, lane: usize) {
        for round in lane.. {
            if self.is_stopped.load(Relaxed) {
                return;
            }
            let shard = Shard(u16::try_from(round % usize::from(CONTENDED_SHARDS)).unwrap_or(0));
            if !self.propose_release(fixture, at, shard).await {
                poll_delay().await;
            }
        }
    }

    /// Proposes one release. Returns false if there was no definite result, so that the caller backs off.
    async fn propose_release(&self, fixture: &dyn Fixture, at: usize, shard: Shard) -> bool {
        let Some(member) = fixture.member(at) else { return false };
        let (Some(by), epoch) = owner_and_epoch(&member.map(), shard) else { return false };
        let command = Command::Release { shard, epoch, by, to: Some(by) };
        let began = Instant::now();
        match member.propose(command, super::TIMEOUT / 10).await {
            Ok(Outcome::Released { epoch, .. }) => {
                let seen = owner_and_epoch(&member.map(), shard).1;
                assert!(seen >= epoch, "member {at} confirmed epoch {epoch}, but its map shows {seen}");
                self.releases.lock().push(AckedRelease {
                    shard,
                    epoch,
                    began,
                    ended: Instant::now(),
                    member: at,
                });
                true
            }
            Ok(Outcome::Unchanged) => true,
            Ok(other) => panic!("unexpected result of a release: {other:?}"),
            Err(ProposeError::Unknown) => {
                self.unknown_count.fetch_add(1, Relaxed);
                false
            }
            Err(ProposeError::NoLeader | ProposeError::Busy) => false,
            Err(ProposeError::Rejected(rejection)) => panic!("a release was rejected: {rejection}"),
        }
    }

    /// Checks that the acknowledged epochs are unique, respect real-time order, and are all reflected in the
    /// final map.
    pub fn check(&self, end: &View) {
        let mut releases = self.releases.lock().clone();
        releases.sort_by_key(|at| (at.shard, at.epoch));
        for pair in releases.windows(2).filter(|pair| pair[0].shard == pair[1].shard) {
            assert!(pair[0].epoch != pair[1].epoch, "two releases returned the same epoch: {pair:?}");
        }
        for shard in (0..CONTENDED_SHARDS).map(Shard) {
            let mine: Vec<&AckedRelease> = releases.iter().filter(|at| at.shard == shard).collect();
            assert_real_time_order(&mine);
            let last = mine.last().map_or(Epoch(0), |at| at.epoch);
            let holds = owner_and_epoch(end, shard).1;
            assert!(
                last <= holds,
                "epoch {last} of shard {shard} was acknowledged, but the final map has {holds}"
            );
        }
    }
}

/// Checks that no release started after one with a higher epoch had finished. The input is sorted by epoch.
fn assert_real_time_order(releases: &[&AckedRelease]) {
    let mut earliest_end: Option<&AckedRelease> = None;
    for at in releases.iter().rev() {
        if let Some(higher) = earliest_end {
            assert!(at.began <= higher.ended, "{at:?} started after {higher:?} had finished");
        }
        if earliest_end.is_none_or(|higher| at.ended < higher.ended) {
            earliest_end = Some(at);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::{AckedRelease, Epoch, Instant, Shard, assert_real_time_order};

    fn acked_release(epoch: u64, began: u64, ended: u64) -> AckedRelease {
        let base = Instant::now();
        let at = |millis| base + Duration::from_millis(1000 * millis);
        AckedRelease { shard: Shard(0), epoch: Epoch(epoch), began: at(began), ended: at(ended), member: 0 }
    }

    #[test]
    fn overlapping_proposals_may_complete_in_any_order() {
        assert_real_time_order(&[&acked_release(1, 2, 9), &acked_release(2, 1, 3), &acked_release(3, 2, 4)]);
    }

    #[test]
    #[should_panic(expected = "started after")]
    fn a_later_proposal_with_a_lower_epoch_is_detected() {
        assert_real_time_order(&[&acked_release(1, 5, 9), &acked_release(2, 6, 8), &acked_release(3, 1, 3)]);
    }
}
