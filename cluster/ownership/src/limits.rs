//! Limits of the ownership map.

/// Generations take 20 bits of a stored timestamp.
pub const GENERATION_MAX: u32 = (1 << 20) - 1;
/// Epoch counters take 21 bits of a stored timestamp.
pub const EPOCH_COUNTER_MAX: u32 = (1 << 21) - 1;
/// The maximum number of shards in a cluster.
pub const SHARDS_MAX: u16 = 4096;
/// The maximum number of nodes in the map.
pub const NODES_MAX: usize = 256;
/// The maximum number of incarnations in the map, in any state.
pub const INCARNATIONS_MAX: usize = 4096;
/// How many fenced incarnations stay listed, for diagnostics.
pub const GONE_INCARNATIONS_MAX: usize = 64;
/// How many recent joins are kept per node, to recognize retries.
pub const RECENT_JOINS_MAX: usize = 16;
/// The maximum length of a node name or zone name.
pub const NAME_BYTES_MAX: usize = 64;
/// The maximum length of an address.
pub const ADDRESS_BYTES_MAX: usize = 256;
/// The maximum number of listener addresses per node, excluding the peer port.
pub const LISTENERS_MAX: usize = 8;
