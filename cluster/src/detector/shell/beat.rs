//! The heartbeat message. It names the incarnation, so a restarted process is not mistaken for its
//! predecessor.

use bytes::Bytes;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Heartbeat {
    pub(super) incarnation: u64,
}

impl Heartbeat {
    pub(super) fn encode(self) -> Bytes {
        postcard::to_vec(&self).expect("writing to memory does not fail").into()
    }

    /// Ignores trailing bytes, so that later releases can add fields.
    pub(super) fn decode(frame: &[u8]) -> Option<Self> {
        postcard::take_from_bytes(frame).ok().map(|(beat, _)| beat)
    }
}

#[cfg(test)]
mod tests {
    //! The heartbeat's encoding.

    use super::*;

    #[test]
    fn trailing_bytes_of_a_heartbeat_are_ignored() {
        let beat = Heartbeat { incarnation: u64::MAX };
        let mut frame = beat.encode().to_vec();
        assert_eq!(Heartbeat::decode(&frame), Some(beat));
        frame.push(7);
        assert_eq!(Heartbeat::decode(&frame), Some(beat));
        assert_eq!(Heartbeat::decode(&[]), None);
    }
}
