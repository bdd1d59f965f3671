//! Guarantee P5: only one owner acknowledges messages. Two owners would assign the same seq to different
//! messages.

use holdfast_base::types::MessageId;
use holdfast_shard_api::Receipt;

use super::ObservedSession;

/// Checks that no other message was acknowledged with this seq.
pub(super) fn check_ack(session: &ObservedSession, id: &MessageId, receipt: &Receipt) -> Option<String> {
    let (other, _) = session.acked_seqs.iter().find(|(of, seq)| **seq == receipt.seq.0 && *of != id)?;
    Some(format!("P5: seq {} was acknowledged for both {} and {}", receipt.seq, id.0, other.0))
}
