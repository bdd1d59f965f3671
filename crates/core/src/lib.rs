//! Re-exports the layers from `holdfast-base` to `holdfast-shard` under their released paths. It has no code
//! of its own, and only the server imports it.
//!
//! Its tests cover those layers together: `tests/model` checks the protocol exhaustively, and `tests/sim`
//! runs whole clusters in a deterministic simulation. Start at `tests/sim/main.rs`.

pub use holdfast_base::{codec, limits, masking, nested_rows, redact_as_debug, text, types};
pub use holdfast_config::{center, flow};
pub use holdfast_conversation::{agent, contact, messaging_event, session};
pub use holdfast_routing as routing;
pub use holdfast_shard as shard;
pub use holdfast_store::{metrics, runtime, store};
