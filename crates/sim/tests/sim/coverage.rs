//! Counts the situations that a run has covered, so that the simulation cannot pass without exercising them.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;

pub const REQUIRED_SITUATIONS: [&str; 23] = [
    "a write had an unknown outcome",
    "a write with an unknown outcome was adopted",
    "a claim was partly stored",
    "a late row arrived as a ghost",
    "a list row's delete landed after a takeover",
    "a fence check found a fence",
    "a retry was deduplicated after a takeover",
    "an owner was killed",
    "a running owner was evicted",
    "a node was drained",
    "a replica came back",
    "the store was silent for more than a minute",
    "a session became dormant",
    "a dormant session was woken",
    "a session was taken over while becoming dormant",
    "a reservation was denied",
    "a follower resumed at another node",
    "a proposal to the log had an unknown outcome",
    "an archived journal was still on the active list",
    "a clock was set",
    "an approved action succeeded",
    "an action arrived, and its outcome was unknown",
    "an idempotent action was sent again after a takeover",
];

#[derive(Clone, Debug, Default)]
pub struct Coverage(Arc<Mutex<BTreeMap<&'static str, u64>>>);

impl Coverage {
    pub fn count(&self, situation: &'static str) {
        *self.0.lock().entry(situation).or_default() += 1;
    }

    pub fn counts(&self) -> BTreeMap<&'static str, u64> {
        self.0.lock().clone()
    }
}
