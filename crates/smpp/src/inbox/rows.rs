//! The stored form of keys and parts.

use super::Change;
use crate::{Concatenation, Piece};

/// Milliseconds of one partition.
pub(super) const HOUR_MS: u64 = 3_600_000;
/// The kinds of row.
pub(super) const PART_ROW: u8 = 1;
pub(super) const MARKER_ROW: u8 = 2;
const VERSION: u8 = 1;

/// The kind and the hash, which related rows share.
pub(super) type Prefix = (u8, u128);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    pub(super) prefix: Prefix,
    pub(super) arrived_at_ms: u64,
    pub(super) random: u64,
}

pub(super) fn encode_prefix((kind, hash): Prefix) -> Vec<u8> {
    [&[kind][..], &hash.to_be_bytes()].concat()
}

pub(super) const fn encode_concatenation(concatenation: Concatenation) -> [u8; 4] {
    let [high, low] = concatenation.reference.to_be_bytes();
    [high, low, concatenation.total, concatenation.number]
}

impl Key {
    pub(super) fn encode(self) -> Vec<u8> {
        [&encode_prefix(self.prefix)[..], &self.arrived_at_ms.to_be_bytes(), &self.random.to_be_bytes()]
            .concat()
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let (kind, rest) = bytes.split_first()?;
        let (hash, rest) = rest.split_first_chunk()?;
        let (arrived, random) = rest.split_first_chunk()?;
        Some(Self {
            prefix: (*kind, u128::from_be_bytes(*hash)),
            arrived_at_ms: u64::from_be_bytes(*arrived),
            random: u64::from_be_bytes(random.try_into().ok()?),
        })
    }

    pub(super) const fn hour(self) -> u64 {
        self.arrived_at_ms / HOUR_MS
    }

    /// It reveals nothing about the sender or the text.
    pub(super) fn message_id(self) -> String {
        format!("in-{:x}-{:016x}", self.arrived_at_ms, self.random)
    }

    pub(super) fn put(self, value: Vec<u8>) -> Change {
        Change::Put { hour: self.hour(), key: self.encode(), value }
    }

    pub(super) fn delete(self) -> Change {
        Change::Delete { hour: self.hour(), key: self.encode() }
    }
}

pub(super) struct StoredPart {
    pub(super) key: Key,
    pub(super) sender: String,
    pub(super) concatenation: Concatenation,
    pub(super) piece: Piece,
}

impl StoredPart {
    /// An address in a PDU never contains a zero byte.
    pub(super) fn encode(sender: &str, piece: &Piece, concatenation: Concatenation) -> Vec<u8> {
        [
            &[VERSION, piece.data_coding][..],
            &encode_concatenation(concatenation),
            sender.as_bytes(),
            &[0],
            &piece.bytes,
        ]
        .concat()
    }

    pub(super) fn decode(key: Key, value: &[u8]) -> Option<Self> {
        let (&[VERSION, data_coding, high, low, total, number], rest) = value.split_first_chunk()? else {
            return None;
        };
        let end = rest.iter().position(|byte| *byte == 0)?;
        let concatenation = Concatenation { reference: u16::from_be_bytes([high, low]), total, number };
        let piece =
            Piece { data_coding, bytes: rest[end + 1..].to_vec(), concatenation: Some(concatenation) };
        Some(Self { key, sender: String::from_utf8(rest[..end].to_vec()).ok()?, concatenation, piece })
    }
}
