//! The ids of a channel thread's erased messages, by which a redelivery is recognized (protocol rule E8). They
//! are keyed hashes of the providers' ids, and say nothing about the content.

use bytes::Bytes;
use holdfast_base::types::{MessageId, SessionId, Time};

use crate::rows::{Mutation, ReadError, Rows, Slice, Table};

const REDELIVERY_WINDOW_MS: u64 = 30 * 86_400_000;

fn partition(thread: SessionId) -> Bytes {
    [&b"erased"[..], &thread.0].concat().into()
}

/// The row of a message that arrived at `at`; `None` if it is too old to be delivered again.
#[must_use]
pub fn put(thread: SessionId, (id, at): &(MessageId, Time), now: Time) -> Option<Mutation> {
    (now < at.plus(REDELIVERY_WINDOW_MS)).then(|| Mutation::Put {
        table: Table::ChannelAddresses,
        partition: partition(thread),
        clustering: Bytes::copy_from_slice(id.0.as_bytes()),
        value: Bytes::copy_from_slice(&at.0.to_be_bytes()),
        timestamp: at.0.cast_signed(),
    })
}

/// Whether a recent message of the thread had this id, and was erased.
///
/// # Errors
/// The store does not respond, or the row is damaged.
pub async fn contains(
    rows: &dyn Rows,
    thread: SessionId,
    id: &MessageId,
    now: Time,
) -> Result<bool, ReadError> {
    let slice = Slice {
        table: Table::ChannelAddresses,
        partition: partition(thread),
        from: Bytes::copy_from_slice(id.0.as_bytes()),
        to: Some([id.0.as_bytes(), &[0]].concat().into()),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let Some(row) = rows.read(slice).await?.rows.pop() else { return Ok(false) };
    let at = <[u8; 8]>::try_from(&row.value[..])
        .map_err(|_| ReadError("the row of an erased message id is damaged".into()))?;
    Ok(now < Time(u64::from_be_bytes(at)).plus(REDELIVERY_WINDOW_MS))
}

#[cfg(test)]
mod tests {
    use holdfast_base::codec::golden::assert_golden;

    use super::*;

    #[test]
    fn the_row_matches_its_golden_lines() {
        let row = put(SessionId([7; 16]), &(MessageId("c-1".into()), Time(42)), Time(43));
        let Some(Mutation::Put { partition, clustering, value, .. }) = row else { panic!("expected a put") };
        let samples = [("partition", partition), ("clustering", clustering), ("value", value)];
        let decode = |bytes: &[u8]| Ok(Bytes::copy_from_slice(bytes));
        assert_golden(
            "tests/golden/erased_message_ids_v1.hex",
            &samples,
            |bytes| bytes.to_vec(),
            decode,
            |line| line,
        );
    }
}
