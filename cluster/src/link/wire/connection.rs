//! Framing, and the authenticated connection that a handshake produces.

use std::io;

use bytes::BytesMut;
use tokio_util::codec::{Framed, FramedRead, FramedWrite, LengthDelimitedCodec};

use super::{Io, Reading, Writing, rehome, split};
use crate::link::limits;
use crate::link::words::{ConnectionKind, PeerId};

/// Frames over TCP or TLS.
pub(crate) type Wire = Framed<Io, LengthDelimitedCodec>;

/// A codec with a four-byte big-endian length prefix and a maximum frame size.
pub(crate) fn codec(most: usize) -> LengthDelimitedCodec {
    LengthDelimitedCodec::builder().max_frame_length(most).new_codec()
}

/// Adds framing to a new stream, with the small size limit that applies before authentication.
pub(crate) fn unauthenticated(io: Io) -> Wire {
    Framed::with_capacity(io, codec(limits::HELLO_BYTES), limits::READ_BYTES)
}

pub(crate) fn is_encrypted(wire: &Wire) -> bool {
    matches!(wire.get_ref(), Io::Right(_))
}

/// A mutually authenticated connection.
#[derive(Debug)]
pub struct Connection {
    pub(crate) wire: Wire,
    pub(crate) peer: PeerId,
    pub(crate) lane: ConnectionKind,
}

impl Connection {
    /// Raises the frame size limit, and keeps any bytes that were buffered after the handshake.
    pub(crate) fn new(mut wire: Wire, peer: PeerId, lane: ConnectionKind) -> Self {
        wire.codec_mut().set_max_frame_length(limits::FRAME_BYTES);
        wire.set_backpressure_boundary(limits::GATHER_BYTES);
        Self { wire, peer, lane }
    }

    /// The authenticated peer.
    #[must_use]
    pub const fn peer(&self) -> &PeerId {
        &self.peer
    }

    /// Moves the socket to the current runtime.
    pub(crate) fn rehome(&mut self) -> io::Result<()> {
        rehome(self.wire.get_mut())
    }

    /// Splits the connection into a reader and a writer. `encoder` must write the length prefix itself.
    pub(crate) fn split<E>(
        self,
        encoder: E,
    ) -> io::Result<(FramedRead<Reading, LengthDelimitedCodec>, FramedWrite<Writing, E>)> {
        let parts = self.wire.into_parts();
        let (reading, writing) = split(parts.io)?;
        let mut reader = FramedRead::with_capacity(reading, parts.codec, limits::READ_BYTES);
        keep(reader.read_buffer_mut(), &parts.read_buf);
        let mut writer = FramedWrite::new(writing, encoder);
        writer.set_backpressure_boundary(limits::GATHER_BYTES);
        Ok((reader, writer))
    }
}

fn keep(buffer: &mut BytesMut, read: &[u8]) {
    buffer.extend_from_slice(read);
}
