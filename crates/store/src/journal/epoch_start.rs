//! The epoch start, which records the rows of earlier epochs that an owner adopted. It is written once per
//! journal and epoch (rule 7).

use holdfast_base::types::Seq;
use minicbor::Encoder;

use super::{Epoch, Unreadable, decode_fields};

const VERSION: u8 = 1;

/// Each epoch that contributed events, with its last seq, in ascending order.
pub type Chain = Vec<(Epoch, Seq)>;

/// The state in which an owner found a journal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EpochStart {
    /// The whole chain before this epoch.
    pub chain: Chain,
    /// The highest seq that the writer knew to be published.
    pub watermark: Seq,
}

impl EpochStart {
    /// The last seq before this epoch's own events.
    #[must_use]
    pub fn last_seq(&self) -> Seq {
        self.chain.last().map_or(Seq(0), |(_, last)| *last)
    }

    /// The stored form.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = vec![VERSION];
        let mut to = Encoder::new(&mut out);
        to.map(2)
            .and_then(|e| e.u8(0)?.u64(self.watermark.0)?.u8(1)?.encode(flatten_chain(&self.chain)))
            .expect("writing to a Vec cannot fail");
        out
    }

    /// Decodes an epoch start, ignoring unknown fields.
    ///
    /// # Errors
    /// The value is damaged or has a newer version.
    pub fn read(value: &[u8]) -> Result<Self, Unreadable> {
        let mut epoch_start = Self::default();
        let mut is_complete = true;
        decode_fields("cut", VERSION, value, 0..2, |key, from| {
            match key {
                0 => epoch_start.watermark = Seq(from.u64()?),
                1 => {
                    is_complete = unflatten_chain(&from.decode::<Vec<u64>>()?)
                        .map(|chain| epoch_start.chain = chain)
                        .is_some()
                }
                _ => return Ok(false),
            }
            Ok(true)
        })?;
        if is_complete {
            Ok(epoch_start)
        } else {
            Err(Unreadable::new("cut", "its chain is not a list of pairs"))
        }
    }
}

pub(super) fn flatten_chain(chain: &Chain) -> Vec<u64> {
    chain.iter().flat_map(|(epoch, last)| [epoch.0, last.0]).collect()
}

/// The chain from a flat list of numbers; `None` when they are not pairs.
pub(super) fn unflatten_chain(numbers: &[u64]) -> Option<Chain> {
    let (pairs, rest) = numbers.as_chunks();
    rest.is_empty().then(|| pairs.iter().map(|&[epoch, last]| (Epoch(epoch), Seq(last))).collect())
}
