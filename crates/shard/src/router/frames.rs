//! What stands in front of a stream's messages between two nodes: which stream, and which place in its order. Never reads the
//! messages themselves.

use bytes::{Buf as _, BufMut as _, Bytes, BytesMut};

/// The first message of a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamOpen {
    /// Drawn by the edge; names the stream in what goes up.
    pub token: u128,
    /// The epoch in which the edge thinks that the other node owns the shard.
    pub epoch: u64,
    /// A [`crate::wire::Open`].
    pub open: Bytes,
}

/// A message up a stream. Calls may overtake each other on their way, so each carries its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamFrame {
    /// Which stream.
    pub token: u128,
    /// From 0, without a gap.
    pub number: u64,
    /// A [`crate::wire::Up`].
    pub up: Bytes,
}

/// Bytes in front of the message, of both.
const FRONT: usize = 24;

impl StreamOpen {
    /// The bytes that travel.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        framed(self.token, self.epoch, &self.open)
    }

    /// Reads what [`Self::encode`] wrote; `None` for fewer bytes than that.
    #[must_use]
    pub fn decode(bytes: Bytes) -> Option<Self> {
        let (token, epoch, open) = unframed(bytes)?;
        Some(Self { token, epoch, open })
    }
}

impl StreamFrame {
    /// The bytes that travel.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        framed(self.token, self.number, &self.up)
    }

    /// Reads what [`Self::encode`] wrote; `None` for fewer bytes than that.
    #[must_use]
    pub fn decode(bytes: Bytes) -> Option<Self> {
        let (token, place, up) = unframed(bytes)?;
        Some(Self { token, number: place, up })
    }
}

fn framed(token: u128, number: u64, message: &[u8]) -> Bytes {
    let mut out = BytesMut::with_capacity(FRONT + message.len());
    out.put_u128(token);
    out.put_u64(number);
    out.put_slice(message);
    out.freeze()
}

fn unframed(mut bytes: Bytes) -> Option<(u128, u64, Bytes)> {
    if bytes.len() < FRONT {
        return None;
    }
    Some((bytes.get_u128(), bytes.get_u64(), bytes))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_is_read() {
        let opening = StreamOpen { token: 7 << 100, epoch: u64::MAX, open: Bytes::from_static(b"open") };
        assert_eq!(StreamOpen::decode(opening.encode()), Some(opening));
        let climbing = StreamFrame { token: 3, number: 9, up: Bytes::new() };
        assert_eq!(StreamFrame::decode(climbing.encode()), Some(climbing));
        assert_eq!(StreamFrame::decode(Bytes::from_static(&[0; FRONT - 1])), None);
    }
}
