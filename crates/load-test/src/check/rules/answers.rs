//! Classifies each message as acknowledged, rejected or unknown, from the responses to its attempts.

use crate::check::findings::{Findings, Kind};
use crate::check::model::{Reply, Run};

/// Sets each message's outcome, and checks that all its acknowledgements have the same seq.
pub(super) fn classify(run: &mut Run, findings: &mut Findings) {
    let mut twice = Vec::new();
    for attempt in &run.attempts {
        let message = &mut run.messages[attempt.message as usize];
        match (attempt.reply, message.first_ack) {
            (Reply::Ack(seq), None) => message.first_ack = Some((seq, attempt.replied_at)),
            (Reply::Ack(seq), Some((first, at))) => {
                message.first_ack = Some((first, at.min(attempt.replied_at)));
                if seq != first {
                    twice.push((attempt.message, first, seq));
                }
            }
            (Reply::Rejected, _) => message.is_rejected = true,
            (Reply::None | Reply::Retry, _) => {}
        }
    }
    for (message, first, second) in twice {
        let message = &run.messages[message as usize];
        findings.add(Kind::Duplicated, || {
            format!("{}: acknowledged at seq {first} and at seq {second}", run.describe_message(message))
        });
    }
    for message in run.messages.iter().filter(|m| m.first_ack.is_none() && !m.is_rejected) {
        findings.add(Kind::UnknownOutcome, || format!("{}: no response", run.describe_message(message)));
    }
}
