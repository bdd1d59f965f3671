//! The value of a journal row: what its writer knew and the event's own bytes. Never looks into the event.

use bytes::Bytes;
use minicbor::Encoder;

use super::{Unreadable, walk};
use crate::types::Seq;

/// The version byte in front of every row.
const VERSION: u8 = 1;

/// A stored event, not yet looked into. Copied byte for byte by every later owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stored {
    /// The whole value as it lies in the store.
    pub value: Bytes,
    /// The highest seq that its writer had published when it sent the row.
    pub last_final: Seq,
    /// Whether lists of records knew everything up to there that they show.
    pub is_listed: bool,
    /// The event's own bytes, a part of `value`.
    pub body: Bytes,
    /// How many rows of the same decision follow; 0 in its last. A decision is the journal's as a whole or not at all.
    pub rows_left: u32,
}

/// What the writer of a row knew when it sent it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriterState {
    /// The highest seq that it had published.
    pub last_final: Seq,
    /// Whether lists of records were known to know everything up to there that they show.
    pub is_listed: bool,
}

impl From<Seq> for WriterState {
    fn from(last_final: Seq) -> Self {
        Self { last_final, is_listed: false }
    }
}

impl Stored {
    /// A row around an event's bytes; `more` rows of the same decision follow it.
    #[must_use]
    pub fn new(known: impl Into<WriterState>, more: u32, body: &[u8]) -> Self {
        let WriterState { last_final, is_listed } = known.into();
        let mut value = Vec::with_capacity(body.len() + 16);
        value.push(VERSION);
        let mut to = Encoder::new(&mut value);
        // The event's bytes come last, and what is 0 or untrue is left out.
        let mut fields = || {
            to.map(2 + u64::from(more > 0) + u64::from(is_listed))?;
            if more > 0 {
                to.u8(2)?.u32(more)?;
            }
            if is_listed {
                to.u8(3)?.bool(true)?;
            }
            to.u8(0)?.u64(last_final.0)?.u8(1)?.bytes(body).map(drop)
        };
        fields().expect("a vector takes all bytes");
        let value = Bytes::from(value);
        let body = value.slice(value.len() - body.len()..);
        Self { value, last_final, is_listed, body, rows_left: more }
    }

    /// Reads a row; keys that this release does not know are passed over.
    ///
    /// # Errors
    /// When the value is of a newer version or damaged.
    pub fn read(value: Bytes) -> Result<Self, Unreadable> {
        let (mut last_final, mut at, mut more, mut is_listed) = (0, (0, 0), 0, false);
        walk(("journal row", VERSION), &value, 0..2, |key, from| {
            match key {
                0 => last_final = from.u64()?,
                1 => {
                    let len = from.bytes()?.len();
                    at = (from.position() - len, len);
                }
                2 => more = from.u32()?,
                3 => is_listed = from.bool()?,
                _ => return Ok(false),
            }
            Ok(true)
        })?;
        let (from, len) = at;
        let body = value.slice(1 + from..1 + from + len);
        Ok(Self { last_final: Seq(last_final), is_listed, body, value, rows_left: more })
    }
}
