//! The headers of stream messages between nodes. A header identifies the stream and the message's position in
//! that stream.

use bytes::{Buf as _, BufMut as _, Bytes, BytesMut};

/// The first message of a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamOpen {
    /// A random id that identifies the stream in later frames. The calling node generates the id.
    pub stream_id: u128,
    /// The epoch in which the receiving node owns the shard, according to the caller.
    pub epoch: u64,
    /// A [`holdfast_shard_api::wire::StreamRequest`].
    pub open: Bytes,
}

/// A message from the caller to the owner. Each frame is sent as a separate call, and calls can overtake each
/// other, so each frame has a sequence number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamFrame {
    pub stream_id: u128,
    /// The frame's sequence number. Numbers are consecutive and start at 0.
    pub number: u64,
    pub to_owner: Bytes,
}

const HEADER_BYTES: usize = 24;

impl StreamOpen {
    /// Encodes the message for sending.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        encode_frame(self.stream_id, self.epoch, &self.open)
    }

    /// Decodes the result of [`Self::encode`]. Returns `None` if `bytes` is shorter than the header.
    #[must_use]
    pub fn decode(bytes: Bytes) -> Option<Self> {
        let (stream_id, epoch, open) = decode_frame(bytes)?;
        Some(Self { stream_id, epoch, open })
    }
}

impl StreamFrame {
    /// Encodes the frame for sending.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        encode_frame(self.stream_id, self.number, &self.to_owner)
    }

    /// Decodes the result of [`Self::encode`]. Returns `None` if `bytes` is shorter than the header.
    #[must_use]
    pub fn decode(bytes: Bytes) -> Option<Self> {
        let (stream_id, number, to_owner) = decode_frame(bytes)?;
        Some(Self { stream_id, number, to_owner })
    }
}

fn encode_frame(stream_id: u128, number: u64, message: &[u8]) -> Bytes {
    let mut out = BytesMut::with_capacity(HEADER_BYTES + message.len());
    out.put_u128(stream_id);
    out.put_u64(number);
    out.put_slice(message);
    out.freeze()
}

fn decode_frame(mut bytes: Bytes) -> Option<(u128, u64, Bytes)> {
    if bytes.len() < HEADER_BYTES {
        return None;
    }
    Some((bytes.get_u128(), bytes.get_u64(), bytes))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_round_trip() {
        let opening = StreamOpen { stream_id: 7 << 100, epoch: u64::MAX, open: Bytes::from_static(b"open") };
        assert_eq!(StreamOpen::decode(opening.encode()), Some(opening));
        let frame = StreamFrame { stream_id: 3, number: 9, to_owner: Bytes::new() };
        assert_eq!(StreamFrame::decode(frame.encode()), Some(frame));
        assert_eq!(StreamFrame::decode(Bytes::from_static(&[0; HEADER_BYTES - 1])), None);
    }
}
