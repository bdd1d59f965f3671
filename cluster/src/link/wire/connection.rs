//! Framing, and the authenticated connection that a handshake produces.

use std::io;

use bytes::BytesMut;
use tokio_util::codec::{Framed, FramedRead, FramedWrite, LengthDelimitedCodec};

use super::{Io, IoReadHalf, IoWriteHalf, move_to_current_runtime, split};
use crate::link::limits;
use crate::link::words::{ConnectionKind, PeerId};

/// Frames over TCP or TLS.
pub(crate) type Wire = Framed<Io, LengthDelimitedCodec>;

/// A codec with a four-byte big-endian length prefix and a maximum frame size.
pub(crate) fn frame_codec(max_bytes: usize) -> LengthDelimitedCodec {
    LengthDelimitedCodec::builder().max_frame_length(max_bytes).new_codec()
}

/// Adds framing to a new stream, with the small size limit that applies before authentication.
pub(crate) fn unauthenticated_wire(io: Io) -> Wire {
    Framed::with_capacity(io, frame_codec(limits::HELLO_BYTES_MAX), limits::READ_BUFFER_BYTES)
}

pub(crate) fn is_encrypted(wire: &Wire) -> bool {
    matches!(wire.get_ref(), Io::Right(_))
}

/// A mutually authenticated connection.
#[derive(Debug)]
pub struct Connection {
    pub(crate) wire: Wire,
    pub(crate) peer: PeerId,
    pub(crate) kind: ConnectionKind,
}

impl Connection {
    /// Raises the frame size limit, and keeps any bytes that were buffered after the handshake.
    pub(crate) fn new(mut wire: Wire, peer: PeerId, kind: ConnectionKind) -> Self {
        wire.codec_mut().set_max_frame_length(limits::FRAME_BYTES_MAX);
        wire.set_backpressure_boundary(limits::FLUSH_THRESHOLD_BYTES);
        Self { wire, peer, kind }
    }

    /// The authenticated peer.
    #[must_use]
    pub const fn peer(&self) -> &PeerId {
        &self.peer
    }

    pub(crate) fn move_to_current_runtime(&mut self) -> io::Result<()> {
        move_to_current_runtime(self.wire.get_mut())
    }

    /// Splits the connection into a reader and a writer. `encoder` must write the length prefix itself.
    pub(crate) fn split<E>(
        self,
        encoder: E,
    ) -> io::Result<(FramedRead<IoReadHalf, LengthDelimitedCodec>, FramedWrite<IoWriteHalf, E>)> {
        let parts = self.wire.into_parts();
        let (reading, writing) = split(parts.io)?;
        let mut reader = FramedRead::with_capacity(reading, parts.codec, limits::READ_BUFFER_BYTES);
        append(reader.read_buffer_mut(), &parts.read_buf);
        let mut writer = FramedWrite::new(writing, encoder);
        writer.set_backpressure_boundary(limits::FLUSH_THRESHOLD_BYTES);
        Ok((reader, writer))
    }
}

fn append(buffer: &mut BytesMut, read: &[u8]) {
    buffer.extend_from_slice(read);
}
