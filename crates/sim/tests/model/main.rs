//! Model checks of `docs/protocol.md`. The models call the production functions (`adopt`, `claim`, `PublishWindow`,
//! `RecentIds`, `stamp`), so they cannot drift from the code. Three models cover the journal (including
//! generations and the ownership map), the lists and erasure. A fourth combines the journal and the lists.
//! For each rule, a test breaks the rule with a mutation and requires the model to find a counterexample. The
//! search is breadth first, so it finds the shortest one.
//!
//! `cargo test --release -p holdfast-sim --test model` searches the full bounds. A debug build uses smaller
//! bounds. Models that are too large for an exhaustive search are checked with random walks.
//! `HOLDFAST_MODEL_TRACES=dir` saves every counterexample in the format that [`search`] describes.

mod erasure;
mod journal;
mod list;
mod search;
mod together;
