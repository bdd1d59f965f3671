//! The stored form of the cluster row. `shard::start_generation` decides how it changes.

use bytes::Bytes;
use minicbor::Encoder;
use minicbor::decode::Error;

use crate::journal::{Unreadable, decode_fields};

holdfast_base::codec::newtypes!(crate::journal::Epoch);

const VERSION: u8 = 1;

/// Partition and clustering key of the row.
pub const ROW_KEY: (&[u8], &[u8]) = (b"cluster", b"");

/// The cluster's constants and its current generation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterRow {
    pub generation: u32,
    /// All generations below this one are fenced. The newest generation may be used only once this field
    /// equals `generation` (trace F8).
    pub fenced_below: u32,
    /// The number of shards, fixed at the first bootstrap.
    pub shard_count: u16,
    /// The secret for signing tokens, generated at the first bootstrap.
    pub secret: [u8; 32],
    /// The data center and replication factor that quorums have used so far, such as `dc1:3`. `None` for a
    /// store without replicas.
    pub replication: Option<String>,
}

impl ClusterRow {
    /// Whether the newest generation has been taken, but its predecessors may not be fenced yet.
    #[must_use]
    pub fn is_fencing_pending(&self) -> bool {
        self.fenced_below < self.generation
    }

    /// The stored form.
    #[must_use]
    pub fn to_bytes(&self) -> Bytes {
        let mut out = vec![VERSION];
        Encoder::new(&mut out)
            .map(4 + u64::from(self.replication.is_some()))
            .and_then(|e| {
                e.u8(0)?.u32(self.generation)?.u8(1)?.u32(self.fenced_below)?.u8(2)?.u16(self.shard_count)?;
                e.u8(3)?.bytes(&self.secret)?;
                match &self.replication {
                    Some(replication) => e.u8(4)?.str(replication),
                    None => Ok(e),
                }
            })
            .expect("writing to a `Vec` cannot fail");
        out.into()
    }

    /// Decodes the row, ignoring unknown fields.
    ///
    /// # Errors
    /// The value is damaged or has a newer version.
    pub fn read(value: &[u8]) -> Result<Self, Unreadable> {
        let mut row =
            Self { generation: 0, fenced_below: 0, shard_count: 0, secret: [0; 32], replication: None };
        decode_fields("cluster row", VERSION, value, 0..4, |key, from| {
            match key {
                0 => row.generation = from.u32()?,
                1 => row.fenced_below = from.u32()?,
                2 => row.shard_count = from.u16()?,
                3 => {
                    let bytes = from.bytes()?.try_into();
                    row.secret = bytes.map_err(|_| Error::message("the secret is not 32 bytes"))?;
                }
                4 => row.replication = Some(from.str()?.to_owned()),
                _ => return Ok(false),
            }
            Ok(true)
        })?;
        Ok(row)
    }
}
