//! Who works on a session, and on which channel, as its summary tells staff.

use std::collections::BTreeMap;

use crate::codec::{Redacted, Row};
use crate::session::event::SendHistory;
use crate::session::{Level, OpenConsult, Reader, Session};
use crate::types::AgentId;

/// The part of a summary that is only for staff.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Staffing {
    #[peer(1)]
    pub assigned: Option<AgentId>,
    #[peer(2)]
    pub consults: Vec<OpenConsult>,
    /// Set in a conversation on a channel.
    #[peer(70)]
    pub channel: Option<Box<ChannelState>>,
}

/// What staff need to know to write on a conversation's channel.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct ChannelState {
    /// The address that replies go to.
    #[peer(1)]
    pub address: String,
    /// The facts of the customer's latest message, on which the channel's capabilities may depend.
    #[peer(2)]
    pub facts: BTreeMap<String, String>,
    #[peer(3, default)]
    pub history: SendHistory,
    #[peer(4)]
    pub opted_out: bool,
}

impl ChannelState {
    fn of(session: &Session) -> Option<Box<Self>> {
        let origin = session.channel()?;
        let target = session.channel_target().map(|state| &state.target);
        let outbox = session.messaging.delivery.outbox.as_deref();
        Some(Box::new(Self {
            address: target.map_or(&origin.address, |target| &target.address).clone(),
            facts: outbox.map(|outbox| outbox.facts.clone()).unwrap_or_default(),
            history: session.send_history(),
            opted_out: session.is_opted_out(),
        }))
    }
}

impl Staffing {
    /// What the reader may know; nothing for a customer.
    #[must_use]
    pub fn of(session: &Session, reader: &Reader) -> Self {
        if reader.level() == Level::Customer {
            return Self::default();
        }
        let assigned = session.assigned().map(|(agent, _)| agent.clone());
        Self { assigned, consults: session.consults().to_vec(), channel: ChannelState::of(session) }
    }
}
