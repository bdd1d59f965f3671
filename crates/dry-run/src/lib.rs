//! Runs the state machines on a virtual clock, without a store or a network: [`scenes`] for flow tests and the
//! console's trial chat, and the routing [`replay`].
//!
//! It imports the layers up to `api-types`. Start at `scenes/play/`.

pub mod replay;
pub mod scenes;
