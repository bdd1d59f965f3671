//! Guarantee P2 for one sender: a message is stored after those that were acknowledged before it was sent,
//! and after earlier ones on the same WebSocket. Tracking only the highest seq so far keeps the check's time
//! linear.

use std::collections::HashMap;

use super::transcripts::StoredSeqs;
use crate::check::findings::{Findings, Kind};
use crate::check::model::{Reply, Run, SenderStep};

pub(super) fn check(run: &Run, stored_seqs: &StoredSeqs, findings: &mut Findings) {
    for session in run.sessions.values() {
        for (_, presence) in &session.presences {
            Sender { run, stored_seqs, highest_acked_seq: 0, highest_seq_by_socket: HashMap::new() }
                .walk(&presence.steps, findings);
        }
    }
}

struct Sender<'a> {
    run: &'a Run,
    stored_seqs: &'a StoredSeqs,
    highest_acked_seq: u64,
    highest_seq_by_socket: HashMap<u32, u64>,
}

impl Sender<'_> {
    fn walk(&mut self, steps: &[SenderStep], findings: &mut Findings) {
        for step in steps {
            match *step {
                SenderStep::Sent(attempt) => self.check_sent(attempt, findings),
                SenderStep::Responded(attempt) => {
                    if let Reply::Ack(seq) = self.run.attempts[attempt as usize].reply {
                        self.highest_acked_seq = self.highest_acked_seq.max(seq);
                    }
                }
            }
        }
    }

    fn check_sent(&mut self, attempt: u32, findings: &mut Findings) {
        let attempt = &self.run.attempts[attempt as usize];
        let Some(&seq) = self.stored_seqs.get(&attempt.message) else { return };
        // Check the order only on the first attempt. By the time of a retry, the message may already have
        // been stored.
        let on_socket = self.highest_seq_by_socket.get(&attempt.connection).copied().unwrap_or(0);
        if attempt.number == 1 && seq < self.highest_acked_seq.max(on_socket) {
            let message = &self.run.messages[attempt.message as usize];
            let floor = self.highest_acked_seq.max(on_socket);
            findings.add(Kind::Reordered, || {
                format!(
                    "{}: stored at seq {seq}, before an earlier message at {floor}",
                    self.run.describe_message(message)
                )
            });
        }
        // A rejected attempt imposes no order: its message may be retried, and then be stored after messages
        // that were sent later.
        let imposes_order = !matches!(attempt.reply, Reply::Rejected | Reply::Retry);
        if attempt.connection != 0 && imposes_order {
            let highest = self.highest_seq_by_socket.entry(attempt.connection).or_default();
            *highest = seq.max(*highest);
        }
    }
}
