//! A workload that checks linearizability. Each proposal releases a shard to its own owner, which increments
//! the epoch like a shared counter. A violation shows as a duplicate epoch, or a lower epoch after a higher
//! one.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};

use parking_lot::Mutex;
use tokio::time::Instant;

use super::{Fixture, a_moment, held};
use crate::ownership::{Answer, Command, Epoch, Shard};
use crate::{ProposeError, View};

/// The number of shards that the proposals contend for.
pub const SHARDS: u16 = 2;

/// A successful release, with the new epoch and the times of request and response.
#[derive(Clone, Copy, Debug)]
#[expect(dead_code, reason = "`member` appears only in failure messages")]
struct Raised {
    shard: Shard,
    epoch: Epoch,
    began: Instant,
    ended: Instant,
    member: usize,
}

/// The results of all proposals.
#[derive(Debug, Default)]
pub struct History {
    raised: Mutex<Vec<Raised>>,
    unknown: AtomicUsize,
    over: AtomicBool,
}

impl History {
    /// Stops the workload.
    pub fn end(&self) {
        self.over.store(true, Relaxed);
    }

    /// The number of successful releases.
    pub fn answered(&self) -> usize {
        self.raised.lock().len()
    }

    /// How many outcomes stayed unknown.
    pub fn unknown(&self) -> usize {
        self.unknown.load(Relaxed)
    }

    /// Sends proposals through one member until the workload is stopped.
    pub async fn run(&self, fixture: &dyn Fixture, at: usize, lane: usize) {
        for round in lane.. {
            if self.over.load(Relaxed) {
                return;
            }
            let shard = Shard(u16::try_from(round % usize::from(SHARDS)).unwrap_or(0));
            if !self.once(fixture, at, shard).await {
                a_moment().await;
            }
        }
    }

    /// Proposes one release. Returns false if there was no definite result, so that the caller backs off.
    async fn once(&self, fixture: &dyn Fixture, at: usize, shard: Shard) -> bool {
        let Some(member) = fixture.member(at) else { return false };
        let (Some(by), epoch) = held(&member.map(), shard) else { return false };
        let command = Command::Release { shard, epoch, by, to: Some(by) };
        let began = Instant::now();
        match member.propose(command, super::WAIT / 10).await {
            Ok(Answer::Released { epoch, .. }) => {
                let seen = held(&member.map(), shard).1;
                assert!(seen >= epoch, "member {at} confirmed epoch {epoch}, but its map shows {seen}");
                self.raised.lock().push(Raised { shard, epoch, began, ended: Instant::now(), member: at });
                true
            }
            Ok(Answer::Unchanged) => true,
            Ok(other) => panic!("unexpected result of a release: {other:?}"),
            Err(ProposeError::Unknown) => {
                self.unknown.fetch_add(1, Relaxed);
                false
            }
            Err(ProposeError::NoLeader | ProposeError::Busy) => false,
            Err(ProposeError::Rejected(rejection)) => panic!("a release was rejected: {rejection}"),
        }
    }

    /// Checks that the acknowledged epochs are unique, respect real-time order, and are all reflected in the
    /// final map.
    pub fn check(&self, end: &View) {
        let mut raised = self.raised.lock().clone();
        raised.sort_by_key(|at| (at.shard, at.epoch));
        for pair in raised.windows(2).filter(|pair| pair[0].shard == pair[1].shard) {
            assert!(pair[0].epoch != pair[1].epoch, "two releases returned the same epoch: {pair:?}");
        }
        for shard in (0..SHARDS).map(Shard) {
            let mine: Vec<&Raised> = raised.iter().filter(|at| at.shard == shard).collect();
            in_order(&mine);
            let last = mine.last().map_or(Epoch(0), |at| at.epoch);
            let holds = held(end, shard).1;
            assert!(
                last <= holds,
                "epoch {last} of shard {shard} was acknowledged, but the final map has {holds}"
            );
        }
    }
}

/// Checks that no release started after one with a higher epoch had finished. The input is sorted by epoch.
fn in_order(raised: &[&Raised]) {
    let mut earliest_end: Option<&Raised> = None;
    for at in raised.iter().rev() {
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

    use super::{Epoch, Instant, Raised, Shard, in_order};

    fn raised(epoch: u64, began: u64, ended: u64) -> Raised {
        let base = Instant::now();
        let at = |millis| base + Duration::from_millis(1000 * millis);
        Raised { shard: Shard(0), epoch: Epoch(epoch), began: at(began), ended: at(ended), member: 0 }
    }

    #[test]
    fn overlapping_proposals_may_complete_in_any_order() {
        in_order(&[&raised(1, 2, 9), &raised(2, 1, 3), &raised(3, 2, 4)]);
    }

    #[test]
    #[should_panic(expected = "started after")]
    fn a_later_proposal_with_a_lower_epoch_is_detected() {
        in_order(&[&raised(1, 5, 9), &raised(2, 6, 8), &raised(3, 1, 3)]);
    }
}
