//! The limits of what a takeover brings with it and nobody asks for, each with its unit.

/// Lists and journals of them that a node reads at once after shards have changed hands, for each of its processors and however
/// many shards those are. Whoever asks for a session is not among them and waits for none of them: the fewer there are, the sooner
/// it is answered. On two processors 16 in all made those who said something wait twice as long as 4, and were
/// done a sixth sooner; 4 made them wait half as long again as 2, where three servers of the store shared the processors.
pub const RECOVERIES: usize = 1;
/// The fewest in all, and the most while each only waits for a store that is far away: it serves other nodes, too.
pub const RECOVERIES_IN_ALL: std::ops::RangeInclusive<usize> = 2..=64;
/// The fewest in all while nobody asks the node for anything: there is nobody who would wait for them, and what is read together
/// costs the store less. Alerts and offers of a dead node were 0.43 s late instead of 0.88 on three servers, the latest of each of six rounds.
pub const RECOVERIES_UNASKED: usize = 16;
/// Milliseconds after a request in which there are few.
pub const ASKED_WITHIN: u64 = 500;
/// How many times as long as the quickest opening another may take before there are fewer turns: something stands in its way.
pub const RECOVERY_SLOWED: u64 = 2;
/// So many quick openings in a row make room for one more at once.
pub const RECOVERY_EARNED: u32 = 4;
/// The most milliseconds for which a permit rests after a slow read, so that senders get the CPUs and the store.
pub const RECOVERY_REST: u64 = 100;
/// Journals that a node reads once more at the same time, because the store gave no answer: it may have too much to do, and would
/// be given all of it again. As many as travel in one request.
pub const READ_AGAIN_AT_ONCE: usize = 16;
/// Marks of lists that a node reads at once after shards have changed hands.
pub const MARKS_AT_ONCE: usize = 16;
/// Milliseconds from the reading of a shard's list until it is looked for sleepers that are due.
pub const SLEEPERS_AFTER: u64 = 500;
