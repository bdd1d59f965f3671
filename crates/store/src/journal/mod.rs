//! The journal protocol of `docs/protocol.md` as pure functions, shared by all stores behind [`crate::rows`]:
//! [`adopt`] (rule 6), [`claim`] (7, 14), [`window`] (8, 9, 11), [`ids`] (9), [`record`] (16), [`checkpoint`]
//! (19) and [`lists`] (20). Events are opaque bytes here.
//!
//! Why no published event is lost: the event, its predecessors and its owner's claim were on a quorum before
//! a clean fence check, so the owner's fence was incomplete when that check began. Every later owner reads
//! after the fence is complete, and therefore sees those rows. It follows the highest epoch start that it
//! finds. That is either the publisher's, or that of a successor whose claim, by induction, includes the
//! event. An owner whose claim is not on a quorum has published nothing, so it does not matter whether a
//! successor sees that claim.

pub mod adopt;
pub mod checkpoint;
pub mod claim;
pub mod epoch_start;
pub mod ids;
pub mod keys;
pub mod lists;
pub mod record;
pub mod row;
pub mod window;

#[cfg(test)]
mod tests;

use minicbor::data::Type;
use minicbor::{Decoder, decode};

/// One period of ownership of a shard: the generation in the upper 32 bits, and a counter in the lower. A
/// shard never reuses an epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch(pub u64);

impl Epoch {
    /// Combines a generation and a counter.
    #[must_use]
    pub const fn new(generation: u32, counter: u32) -> Self {
        Self(((generation as u64) << 32) | counter as u64)
    }

    /// The number taken at the cluster's bootstrap, or at a single node's start.
    #[must_use]
    pub const fn generation(self) -> u32 {
        (self.0 >> 32) as u32
    }

    /// The number within the generation.
    #[must_use]
    pub const fn counter(self) -> u32 {
        (self.0 & 0xffff_ffff) as u32
    }
}

/// Stored bytes that this release cannot read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a stored {kind} cannot be read: {reason}")]
pub struct Unreadable {
    pub kind: &'static str,
    pub reason: String,
}

impl Unreadable {
    /// An error about one kind of value.
    #[must_use]
    pub fn new(kind: &'static str, reason: impl ToString) -> Self {
        Self { kind, reason: reason.to_string() }
    }
}

/// Visits the fields of a versioned CBOR map. `decode_field` decodes a known key's value and returns true;
/// other keys come from a later release and are skipped. A missing key in `required_keys` is an error,
/// because a default such as an empty chain would be mistaken for real data.
pub(crate) fn decode_fields<'b>(
    kind: &'static str,
    version: u8,
    value: &'b [u8],
    required_keys: std::ops::Range<u64>,
    mut decode_field: impl FnMut(u64, &mut Decoder<'b>) -> Result<bool, decode::Error>,
) -> Result<(), Unreadable> {
    let map = strip_version(kind, version, value)?;
    let mut seen = 0_u64;
    let mut fields = || -> Result<(), decode::Error> {
        let mut from = Decoder::new(map);
        let mut left = from.map()?;
        while left != Some(0) {
            if left.is_none() && from.datatype()? == Type::Break {
                break;
            }
            let key = from.u64()?;
            if decode_field(key, &mut from)? {
                seen |= 1 << key.min(63);
            } else {
                from.skip()?;
            }
            left = left.map(|left| left - 1);
        }
        Ok(())
    };
    fields().map_err(|e| Unreadable::new(kind, e))?;
    match required_keys.into_iter().find(|key| seen & (1 << key) == 0) {
        None => Ok(()),
        Some(key) => Err(Unreadable::new(kind, format!("field {key} is missing"))),
    }
}

pub(crate) fn strip_version<'b>(
    kind: &'static str,
    version: u8,
    value: &'b [u8],
) -> Result<&'b [u8], Unreadable> {
    match value.split_first() {
        Some((found, rest)) if *found == version => Ok(rest),
        found => {
            let found = found.map(|(found, _)| *found);
            Err(Unreadable::new(kind, format!("version {found:?}, this release reads {version}")))
        }
    }
}
