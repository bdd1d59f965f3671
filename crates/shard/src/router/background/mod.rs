//! What a node's router offers to background work.

mod eraser;
mod source;

pub(super) use eraser::{NodeEraser, PURGE_TIMEOUT};
pub(super) use source::NodeSource;
