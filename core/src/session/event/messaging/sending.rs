//! The types of the rules for sending on a channel, and the act that starts a conversation there.

use crate::codec::{Redacted, Row, not_redacted};
use crate::session::content::Rich;
use crate::session::event::{PullReservation, SessionInit};
use crate::types::Time;

/// What the rules for sending remember about a thread. Each conversation passes it on to the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct SendHistory {
    /// When the customer last wrote.
    #[row(1)]
    pub last_inbound: Option<Time>,
    /// The messages that were sent since then.
    #[row(2, default)]
    pub sent: u32,
    /// The start of the hour in which `automatic` is counted.
    #[row(3, default)]
    pub automatic_since: Time,
    #[row(4, default)]
    pub automatic: u32,
}

not_redacted!(SendHistory);

/// A request by an agent or an API key to start a conversation on a channel.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct StartOnChannel {
    /// Its `channel` is set.
    #[peer(1)]
    pub birth: Box<SessionInit>,
    /// The customer's nickname.
    #[peer(2)]
    pub nick: String,
    /// The first message; empty if it is a template.
    #[peer(3, default)]
    pub text: String,
    #[peer(4)]
    pub rich: Option<Box<Rich>>,
    /// The agent's capacity. Without it, the session only checks an agent's request.
    #[peer(10)]
    pub reservation: Option<PullReservation>,
}
