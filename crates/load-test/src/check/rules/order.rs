//! Guarantee P2 for one sender: a message is stored after those that were acknowledged before it was sent,
//! and after earlier ones on the same WebSocket. Tracking only the highest seq so far keeps the check's time
//! linear.

use std::collections::HashMap;

use super::transcripts::StoredSeqs;
use crate::check::findings::{Findings, Kind};
use crate::check::model::{Reply, Run, Step};

/// Checks every sender in every session.
pub(super) fn check(run: &Run, stored_seqs: &StoredSeqs, findings: &mut Findings) {
    for session in run.sessions.values() {
        for (_, presence) in &session.present {
            Sender { run, stored_seqs, acked: 0, sent: HashMap::new() }.walk(&presence.steps, findings);
        }
    }
}

struct Sender<'a> {
    run: &'a Run,
    stored_seqs: &'a StoredSeqs,
    /// Highest seq acknowledged so far.
    acked: u64,
    /// The highest seq of the messages sent so far on each WebSocket.
    sent: HashMap<u32, u64>,
}

impl Sender<'_> {
    fn walk(&mut self, steps: &[Step], findings: &mut Findings) {
        for step in steps {
            match *step {
                Step::Begun(attempt) => self.begun(attempt, findings),
                Step::Answered(attempt) => {
                    if let Reply::Ack(seq) = self.run.attempts[attempt as usize].reply {
                        self.acked = self.acked.max(seq);
                    }
                }
            }
        }
    }

    fn begun(&mut self, attempt: u32, findings: &mut Findings) {
        let attempt = &self.run.attempts[attempt as usize];
        let Some(&seq) = self.stored_seqs.get(&attempt.message) else { return };
        // Check the order only on the first attempt. By the time of a retry, the message may already have
        // been stored.
        let on_socket = self.sent.get(&attempt.connection).copied().unwrap_or(0);
        if attempt.number == 1 && seq < self.acked.max(on_socket) {
            let message = &self.run.messages[attempt.message as usize];
            let floor = self.acked.max(on_socket);
            findings.add(Kind::Reordered, || {
                format!(
                    "{}: stored at seq {seq}, before an earlier message at {floor}",
                    self.run.place(message)
                )
            });
        }
        // A rejected attempt imposes no order: its message may be retried, and then be stored after messages
        // that were sent later.
        let carried = !matches!(attempt.reply, Reply::Refused | Reply::Again);
        if attempt.connection != 0 && carried {
            let highest = self.sent.entry(attempt.connection).or_default();
            *highest = seq.max(*highest);
        }
    }
}
