//! The judgement, one file per question. Each takes the model and adds findings; none changes what another reads.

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

/// Asks all questions.
pub(super) fn judge(run: &mut Run, expect: &Expect, findings: &mut Findings) {
    answers::settle(run, findings);
    transcripts::index(run, findings);
    let stands = transcripts::judge(run, findings);
    order::judge(run, &stands, findings);
    readers::judge(run, findings);
    readers::delivered(run, findings);
    visible::judge(run, findings);
    capacity::judge(run, findings);
    owners::judge(run, findings);
    if let Some(most) = expect.latest {
        late::judge(run, most * 1_000, findings);
    }
}
