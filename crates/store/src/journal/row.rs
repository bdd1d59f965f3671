//! The value of a journal row: an opaque event, and the metadata that a takeover needs.

use bytes::Bytes;
use holdfast_base::types::Seq;
use minicbor::Encoder;

use super::{Unreadable, decode_fields};

const VERSION: u8 = 1;

/// A stored event. A claim copies it byte for byte (rule 7).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredEvent {
    /// The complete encoded row.
    pub value: Bytes,
    /// The watermark: the highest seq that its writer had published when it sent the row.
    pub watermark: Seq,
    /// Whether the record indexes were complete up to the watermark (rule 18).
    pub is_indexed: bool,
    /// The encoded event, a slice of `value`.
    pub body: Bytes,
    /// How many rows of the same decision follow, so that an incomplete decision can be recognized (rule 6).
    pub rows_left: u32,
}

/// The writer's progress when it sent a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriterState {
    /// The highest seq that it had published.
    pub watermark: Seq,
    /// Whether the record indexes were known to be complete up to that seq.
    pub is_indexed: bool,
}

impl From<Seq> for WriterState {
    fn from(watermark: Seq) -> Self {
        Self { watermark, is_indexed: false }
    }
}

impl StoredEvent {
    /// Encodes a row. `rows_left` is the number of later rows in the same decision.
    #[must_use]
    pub fn new(writer: impl Into<WriterState>, rows_left: u32, body: &[u8]) -> Self {
        let WriterState { watermark, is_indexed } = writer.into();
        let mut value = Vec::with_capacity(body.len() + 16);
        value.push(VERSION);
        let mut to = Encoder::new(&mut value);
        // The body comes last, so that it can be sliced from the end. Default values are omitted.
        let mut fields = || {
            to.map(2 + u64::from(rows_left > 0) + u64::from(is_indexed))?;
            if rows_left > 0 {
                to.u8(2)?.u32(rows_left)?;
            }
            if is_indexed {
                to.u8(3)?.bool(true)?;
            }
            to.u8(0)?.u64(watermark.0)?.u8(1)?.bytes(body).map(drop)
        };
        fields().expect("writing to a Vec cannot fail");
        let value = Bytes::from(value);
        let body = value.slice(value.len() - body.len()..);
        Self { value, watermark, is_indexed, body, rows_left }
    }

    /// Decodes a row, ignoring unknown fields.
    ///
    /// # Errors
    /// The value is damaged or has a newer version.
    pub fn read(value: Bytes) -> Result<Self, Unreadable> {
        let mut watermark = 0;
        let mut at = (0, 0);
        let mut rows_left = 0;
        let mut is_indexed = false;
        decode_fields("journal row", VERSION, &value, 0..2, |key, from| {
            match key {
                0 => watermark = from.u64()?,
                1 => {
                    let len = from.bytes()?.len();
                    at = (from.position() - len, len);
                }
                2 => rows_left = from.u32()?,
                3 => is_indexed = from.bool()?,
                _ => return Ok(false),
            }
            Ok(true)
        })?;
        let (from, len) = at;
        let body = value.slice(1 + from..1 + from + len);
        Ok(Self { watermark: Seq(watermark), is_indexed, body, value, rows_left })
    }
}
