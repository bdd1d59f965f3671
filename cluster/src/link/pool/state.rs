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
    /// The port is closed.
    Refused,
    /// The host is unreachable.
    Unreachable,
    /// There was no response in time.
    Silent,
    /// The handshake was rejected, for example by a different node or because of a different secret.
    TurnedAway,
}

impl LinkState {
    /// The label in logs and metrics.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Connected => "connected",
            Self::Resetting => "resetting",
            Self::Refused => "refused",
            Self::Unreachable => "unreachable",
            Self::Silent => "silent",
            Self::TurnedAway => "turned_away",
        }
    }

    /// The state after a failed attempt.
    pub(super) fn of(error: &DialError) -> Self {
        match error {
            DialError::PortClosed => Self::Refused,
            DialError::Unreachable => Self::Unreachable,
            DialError::Silent(_) => Self::Silent,
            DialError::HeldBack { .. } => Self::TurnedAway,
            DialError::Hello(error) if error.is_rejection() => Self::TurnedAway,
            DialError::Hello(HelloError::Late) => Self::Silent,
            DialError::Failed(_) | DialError::Hello(_) => Self::Resetting,
        }
    }
}

/// A callback for state changes. The `PeerId` holds the incarnation that the ownership map lists for the
/// peer.
pub type Observer = Arc<dyn Fn(&PeerId, LinkState) + Send + Sync>;
