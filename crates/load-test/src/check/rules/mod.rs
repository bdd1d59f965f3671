//! The checks, one per module. `answers::settle` and `transcripts::index` first complete the model for the
//! others.

mod answers;
mod capacity;
mod late;
mod order;
mod owners;
mod readers;
mod transcripts;
mod visible;

use super::expect::Expect;
use super::findings::Findings;
use super::model::Run;

/// Runs all checks.
pub(super) fn check(run: &mut Run, expect: &Expect, findings: &mut Findings) {
    answers::settle(run, findings);
    transcripts::index(run, findings);
    let stored_seqs = transcripts::check(run, findings);
    order::check(run, &stored_seqs, findings);
    readers::check(run, findings);
    readers::delivered(run, findings);
    visible::check(run, findings);
    capacity::check(run, findings);
    owners::check(run, findings);
    if let Some(most) = expect.latest {
        late::check(run, most * 1_000, findings);
    }
}
