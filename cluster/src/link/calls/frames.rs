//! The frame format of calls and streams: a header followed by an opaque body.

use std::io;

use bytes::{BufMut as _, Bytes, BytesMut};
use futures_util::StreamExt as _;
use serde::{Deserialize, Serialize};
use tokio::io::AsyncRead;
use tokio::sync::OwnedSemaphorePermit;
use tokio_util::codec::{Encoder, FramedRead, LengthDelimitedCodec};

use crate::link::limits;

const HEAD_BYTES_MAX: usize = limits::FRAME_BYTES_MAX - limits::BODY_BYTES_MAX;

/// A frame's header. Each variant's comment names its sender: the dialer, which opened the connection, or the
/// acceptor. The dialer assigns the `id` of each call or stream. Variants are encoded by position, so add new
/// ones only at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Head {
    /// Dialer: starts a call that times out after `left_ms`.
    Call { id: u64, method: u16, left_ms: u32 },
    /// Dialer: cancels a call or stream.
    Cancel { id: u64 },
    /// Dialer: opens a stream with this initial credit.
    Open { id: u64, method: u16, items: u32, bytes: u32 },
    /// Dialer: grants more credit.
    Credit { id: u64, items: u32, bytes: u32 },
    /// Acceptor: the call's response.
    Reply { id: u64 },
    /// Acceptor: the handler rejected the call.
    Rejected { id: u64, code: u16 },
    /// Acceptor: the handler was not started, because a concurrency limit is reached.
    Busy { id: u64 },
    /// Acceptor: the handler failed.
    Failed { id: u64 },
    /// Acceptor: an item of a stream.
    Item { id: u64 },
    /// Acceptor: the stream's end.
    End { id: u64, code: u16 },
}

/// An outgoing frame. It counts against the outbox's byte limit until it is encoded.
#[derive(Debug)]
pub(super) struct OutgoingFrame {
    pub(super) head: Head,
    pub(super) body: Bytes,
    pub(super) _byte_permit: Option<OwnedSemaphorePermit>,
}

/// Writes the length prefix, the head and the body.
#[derive(Debug)]
pub(super) struct FrameEncoder;

impl Encoder<OutgoingFrame> for FrameEncoder {
    type Error = io::Error;

    fn encode(&mut self, message: OutgoingFrame, out: &mut BytesMut) -> io::Result<()> {
        let mut space = [0; HEAD_BYTES_MAX];
        let head = postcard::to_slice(&message.head, &mut space).map_err(io::Error::other)?;
        let length = u32::try_from(head.len() + message.body.len()).map_err(io::Error::other)?;
        out.reserve(4 + head.len() + message.body.len());
        out.put_u32(length);
        out.put_slice(head);
        out.put_slice(&message.body);
        Ok(())
    }
}

#[derive(Debug)]
pub(super) struct FrameTooLong;

/// The next frame; `None` when the connection ended or broke.
pub(super) async fn read_frame<R: AsyncRead + Unpin>(
    reader: &mut FramedRead<R, LengthDelimitedCodec>,
) -> Option<Result<BytesMut, FrameTooLong>> {
    match reader.next().await? {
        Ok(frame) => Some(Ok(frame)),
        Err(error) => (error.kind() == io::ErrorKind::InvalidData).then_some(Err(FrameTooLong)),
    }
}

/// Splits a frame into header and body. Returns `None` if the header is invalid.
pub(crate) fn decode(frame: BytesMut) -> Option<(Head, Bytes)> {
    let (head, body) = postcard::take_from_bytes(&frame).ok()?;
    let at = frame.len() - body.len();
    Some((head, frame.freeze().split_off(at)))
}

#[cfg(test)]
mod tests {
    //! Frame encoding.

    use tokio_util::codec::Decoder as _;

    use super::*;

    #[test]
    fn the_longest_head_and_the_largest_body_fit_into_a_frame() {
        let head = Head::Credit { id: u64::MAX, items: u32::MAX, bytes: u32::MAX };
        let body = Bytes::from(vec![7; limits::BODY_BYTES_MAX]);
        let mut wire = BytesMut::new();
        FrameEncoder
            .encode(OutgoingFrame { head, body: body.clone(), _byte_permit: None }, &mut wire)
            .unwrap();
        let mut codec = LengthDelimitedCodec::builder().max_frame_length(limits::FRAME_BYTES_MAX).new_codec();
        let frame = codec.decode(&mut wire).unwrap().unwrap();
        assert_eq!(decode(frame), Some((head, body)));
        assert!(wire.is_empty());
    }

    #[test]
    fn an_invalid_header_is_rejected() {
        assert_eq!(decode(BytesMut::from(&[200, 1, 2][..])), None);
        assert_eq!(decode(BytesMut::new()), None);
    }
}
