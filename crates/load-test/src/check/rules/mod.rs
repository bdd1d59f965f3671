//! The checks, one per module. `answers::classify` and `transcripts::index_transcripts` first complete the model for the
//! others.

mod answers;
mod capacity;
mod late;
mod order;
mod owners;
mod readers;
mod transcripts;
mod visible;

use super::expect::RunThresholds;
use super::findings::Findings;
use super::model::Run;

pub(super) fn check_all(run: &mut Run, thresholds: &RunThresholds, findings: &mut Findings) {
    answers::classify(run, findings);
    transcripts::index_transcripts(run, findings);
    let stored_seqs = transcripts::check(run, findings);
    order::check(run, &stored_seqs, findings);
    readers::check(run, findings);
    readers::check_delivery(run, findings);
    visible::check(run, findings);
    capacity::check(run, findings);
    owners::check(run, findings);
    if let Some(delay_ms_max) = thresholds.latest {
        late::check(run, delay_ms_max * 1_000, findings);
    }
}
