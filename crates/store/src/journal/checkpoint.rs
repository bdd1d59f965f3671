//! Rule 19: a checkpoint holds a journal's state, chain and message ids in one value. It covers only
//! published events, so it is valid regardless of who wrote it and when it arrives.

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq};
use minicbor::Encoder;

use super::epoch_start::{Chain, flatten_chain, unflatten_chain};
use super::{Epoch, Unreadable, decode_fields, keys};
use crate::rows::{Mutation, Table};

const VERSION: u8 = 1;

/// A snapshot from which a journal is opened without replaying earlier events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint {
    pub seq: Seq,
    /// The writer's epoch. A reader in an earlier epoch learns that it was evicted.
    pub writer_epoch: Epoch,
    pub chain: Chain,
    /// Hashes of the last message ids, oldest first.
    pub id_hashes: Vec<u64>,
    pub state: Vec<u8>,
}

impl Checkpoint {
    /// The write that stores this checkpoint. Its timestamp is the seq, so the newest checkpoint wins without
    /// a clock.
    #[must_use]
    pub fn put(&self, id: &JournalId) -> Mutation {
        Mutation::Put {
            table: Table::Heads,
            partition: Bytes::from(keys::journal(id)),
            clustering: Bytes::new(),
            value: Bytes::from(self.to_bytes()),
            timestamp: i64::try_from(self.seq.0).unwrap_or(i64::MAX),
        }
    }

    fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(self.state.len() + 8 * self.id_hashes.len() + 64);
        out.push(VERSION);
        let ids: Vec<u8> = self.id_hashes.iter().flat_map(|hash| hash.to_be_bytes()).collect();
        Encoder::new(&mut out)
            .map(5)
            .and_then(|e| {
                e.u8(0)?
                    .u64(self.seq.0)?
                    .u8(1)?
                    .u64(self.writer_epoch.0)?
                    .u8(2)?
                    .encode(flatten_chain(&self.chain))?;
                e.u8(3)?.bytes(&ids)?.u8(4)?.bytes(&self.state)
            })
            .expect("writing to a `Vec` cannot fail");
        out
    }

    /// Decodes a checkpoint, ignoring unknown fields.
    ///
    /// # Errors
    /// The value is damaged or has a newer version.
    pub fn read(value: &[u8]) -> Result<Self, Unreadable> {
        let seq = Seq(0);
        let writer = Epoch(0);
        let ids = Vec::new();
        let state = Vec::new();
        let mut checkpoint = Self { seq, writer_epoch: writer, chain: Vec::new(), id_hashes: ids, state };
        let mut is_complete = true;
        decode_fields("checkpoint", VERSION, value, 0..5, |key, from| {
            match key {
                0 => checkpoint.seq = Seq(from.u64()?),
                1 => checkpoint.writer_epoch = Epoch(from.u64()?),
                2 => {
                    is_complete &= unflatten_chain(&from.decode::<Vec<u64>>()?)
                        .map(|chain| checkpoint.chain = chain)
                        .is_some()
                }
                3 => {
                    let (ids, rest) = from.bytes()?.as_chunks::<8>();
                    is_complete &= rest.is_empty();
                    checkpoint.id_hashes = ids.iter().map(|id| keys::parse_number(id)).collect();
                }
                4 => checkpoint.state = from.bytes()?.to_vec(),
                _ => return Ok(false),
            }
            Ok(true)
        })?;
        if is_complete {
            Ok(checkpoint)
        } else {
            Err(Unreadable::new("checkpoint", "a list in it is truncated"))
        }
    }
}
