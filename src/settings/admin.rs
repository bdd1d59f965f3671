//! The settings of the admin console.

use holdfast_api::routes::admin::config::ConsoleMode;
use serde::{Deserialize, Serialize};

/// The admin console on this node.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Admin {
    /// What it may do.
    pub console: ConsoleMode,
}
