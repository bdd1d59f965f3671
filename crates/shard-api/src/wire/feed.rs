//! What a node pushes to an edge: shard ownership, the public configuration, the customers' signing key and
//! heartbeats. Nothing about agents, queues or the store.

use bytes::Bytes;
use holdfast_base::codec::{DecodeError, Decoded, Row};
use holdfast_store::status::StoreStatus;

use super::PublicCenter;
use super::frame::{Chunks, append_chunk, start_message};

/// Bytes of one shard in the body: the index of its owner, and the epoch.
const SHARD_BYTES: usize = 10;
const NO_OWNER: u16 = u16::MAX;

/// A message from a node to an edge.
#[rustfmt::skip]
#[derive(Clone, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum FeedMessage {
    #[peer(1)]
    Owners(#[peer(flatten)] OwnerTable),
    #[peer(2)]
    Center(#[peer(flatten)] PublicCenter),
    #[peer(3)]
    TokenKey(#[peer(7)] [u8; 32]),
    /// A heartbeat. An isolated node has lost its shards to nodes that it cannot reach.
    #[peer(4)]
    Heartbeat { #[peer(9)] isolated: bool },
}

/// The part of the ownership map that an edge needs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct OwnerTable {
    #[peer(2)]
    pub generation: u32,
    #[peer(3)]
    pub applied_index: u64,
    /// The name and peer address of each node that is up.
    #[peer(4)]
    pub nodes: Vec<(String, String)>,
    /// For each shard, the index of its owner in `nodes`, and the epoch. Sent as the message's body.
    #[peer(skip)]
    pub shards: Vec<(Option<u16>, u64)>,
}

/// Prints only the variant, because feeds contain keys.
impl std::fmt::Debug for FeedMessage {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Owners(_) => "Chart",
            Self::Center(_) => "Center",
            Self::TokenKey(_) => "Key",
            Self::Heartbeat { .. } => "Beat",
        })
    }
}

impl FeedMessage {
    /// Encodes the message.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut out = start_message(|head| head.flatten(self));
        if let Self::Owners(table) = self {
            append_chunk(&mut out, |out| put_shards(out, &table.shards));
        }
        out.into()
    }

    /// Decodes a message.
    pub fn decode(bytes: &[u8]) -> Decoded<Self> {
        let (head, mut bodies) = Chunks::open(bytes)?;
        let mut feed: Self = head.flatten()?;
        if let Self::Owners(table) = &mut feed {
            table.shards = get_shards(bodies.take()?)?;
        }
        Ok(feed)
    }
}

/// The kind, beside those of [`FeedMessage`], of the message with the rotated keys of customers' tokens.
const ROTATED_KEYS_KIND: u64 = 5;

/// Encodes the message that tells an edge of rotated signing keys.
pub fn encode_rotated_keys(status: &StoreStatus) -> Bytes {
    let mut out = start_message(|head| {
        head.put(1, &ROTATED_KEYS_KIND);
    });
    append_chunk(&mut out, |out| out.extend_from_slice(&status.for_edges().to_bytes()));
    out.into()
}

/// `None` for any other message.
pub fn decode_rotated_keys(bytes: &[u8]) -> Option<StoreStatus> {
    let (head, mut bodies) = Chunks::open(bytes).ok()?;
    if head.get::<u64>(1).ok()? != ROTATED_KEYS_KIND {
        return None;
    }
    StoreStatus::from_bytes(bodies.take().ok()?).ok()
}

fn put_shards(out: &mut Vec<u8>, shards: &[(Option<u16>, u64)]) {
    for (owner, epoch) in shards {
        out.extend(owner.unwrap_or(NO_OWNER).to_be_bytes());
        out.extend(epoch.to_be_bytes());
    }
}

fn get_shards(bytes: &[u8]) -> Decoded<Vec<(Option<u16>, u64)>> {
    let (rows, rest) = bytes.as_chunks::<SHARD_BYTES>();
    if !rest.is_empty() {
        return Err(DecodeError::NotARow);
    }
    let shard = |[a, b, epoch @ ..]: &[u8; SHARD_BYTES]| {
        let owner = u16::from_be_bytes([*a, *b]);
        ((owner != NO_OWNER).then_some(owner), u64::from_be_bytes(*epoch))
    };
    Ok(rows.iter().map(shard).collect())
}
