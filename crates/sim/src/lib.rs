//! Tests of the layers from `base` to `shard` together. It has no code besides them.
//!
//! `tests/model` checks the protocol exhaustively, and `tests/sim` runs whole clusters in a deterministic
//! simulation. Start at `tests/sim/main.rs`.
