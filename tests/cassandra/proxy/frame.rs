//! Framing for version 4 of the native protocol: a nine-byte header and an opaque body.

use std::io;

use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncReadExt};

const HEADER_BYTES: usize = 9;

const BODY_BYTES_MAX: usize = 64 << 20;

/// The opcodes that the proxy uses.
pub mod opcode {
    /// Response: the request failed.
    pub const ERROR: u8 = 0x00;
    /// Request: initializes a connection.
    pub const STARTUP: u8 = 0x01;
    /// Response: the connection is ready.
    pub const READY: u8 = 0x02;
    /// Response: the server's options.
    pub const SUPPORTED: u8 = 0x06;
    /// Request: runs a statement given as text.
    pub const QUERY: u8 = 0x07;
    /// Response: rows, nothing, or a prepared statement id.
    pub const RESULT: u8 = 0x08;
    /// Request: prepares a statement.
    pub const PREPARE: u8 = 0x09;
    /// Request: runs a prepared statement.
    pub const EXECUTE: u8 = 0x0a;
    /// Request: runs several statements.
    pub const BATCH: u8 = 0x0d;
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// 0x04 from a client, 0x84 from a server.
    pub version: u8,
    /// Compression, tracing, payload, warnings.
    pub flags: u8,
    /// Matches a response to its request.
    pub stream: i16,
    /// One of the constants in [`opcode`].
    pub opcode: u8,
    pub body: Bytes,
}

impl Frame {
    pub fn response(stream: i16, opcode: u8, body: Vec<u8>) -> Self {
        Self { version: 0x84, flags: 0, stream, opcode, body: body.into() }
    }

    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(HEADER_BYTES + self.body.len());
        out.extend([self.version, self.flags]);
        out.extend(self.stream.to_be_bytes());
        out.push(self.opcode);
        out.extend(u32::try_from(self.body.len()).expect("a body below 4 GiB").to_be_bytes());
        out.extend_from_slice(&self.body);
        out
    }

    /// Reads a frame. Returns `None` if the peer closed the connection between frames.
    pub async fn read(from: &mut (impl AsyncRead + Unpin)) -> io::Result<Option<Self>> {
        let mut header = [0_u8; HEADER_BYTES];
        if from.read(&mut header[..1]).await? == 0 {
            return Ok(None);
        }
        from.read_exact(&mut header[1..]).await?;
        let [version, flags, stream_high, stream_low, opcode, length @ ..] = header;
        let length = u32::from_be_bytes(length) as usize;
        if version & 0x7f != 4 || length > BODY_BYTES_MAX {
            let reason = format!("not a frame of version 4: version {version:#x}, {length} bytes");
            return Err(io::Error::new(io::ErrorKind::InvalidData, reason));
        }
        let mut body = vec![0; length];
        from.read_exact(&mut body).await?;
        let stream = i16::from_be_bytes([stream_high, stream_low]);
        Ok(Some(Self { version, flags, stream, opcode, body: body.into() }))
    }
}
