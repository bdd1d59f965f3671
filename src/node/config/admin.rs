//! The settings of the admin console.

use serde::{Deserialize, Serialize};

use crate::edge::staff::admin::config::ConsoleMode;

/// The admin console on this node.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Admin {
    /// What it may do.
    pub console: ConsoleMode,
}
