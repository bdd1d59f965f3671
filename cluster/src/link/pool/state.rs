//! Link states, which are evidence for the failure detector.

use std::sync::Arc;

use crate::link::dial::DialError;
use crate::link::hello::HelloError;
use crate::link::words::PeerId;

/// The state of the link to one peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LinkState {
    Connected,
    /// The connection was lost or an attempt was interrupted, and the cause is not known yet.
    Resetting,
    PortClosed,
    Unreachable,
    TimedOut,
    HelloRejected,
}

impl LinkState {
    /// The label in logs and metrics.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::Connected => "connected",
            Self::Resetting => "resetting",
            Self::PortClosed => "refused",
            Self::Unreachable => "unreachable",
            Self::TimedOut => "silent",
            Self::HelloRejected => "turned_away",
        }
    }

    pub(super) fn from_dial_error(error: &DialError) -> Self {
        match error {
            DialError::PortClosed => Self::PortClosed,
            DialError::Unreachable => Self::Unreachable,
            DialError::TimedOut(_) => Self::TimedOut,
            DialError::BackingOff { .. } => Self::HelloRejected,
            DialError::Hello(error) if error.is_rejection() => Self::HelloRejected,
            DialError::Hello(HelloError::TimedOut) => Self::TimedOut,
            DialError::Io(_) | DialError::Hello(_) => Self::Resetting,
        }
    }
}

/// A callback for state changes. The `PeerId` holds the incarnation that the ownership map lists for the
/// peer.
pub type Observer = Arc<dyn Fn(&PeerId, LinkState) + Send + Sync>;
