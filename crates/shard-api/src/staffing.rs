//! Who works on a session, and on which channel, as its summary tells staff; and what an agent works on.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{AgentId, ReservationId, ReservationPurpose, Seq, SessionId};
use holdfast_domain::agent::event::{ExternalWork, HeldReservation};
use holdfast_domain::agent::{AgentRejection, Load};
use holdfast_domain::session::event::SendHistory;
use holdfast_domain::session::{OpenConsult, Reader, Session, ViewLevel};

/// The part of a summary that is only for staff.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Staffing {
    #[peer(1)]
    pub assigned_agent: Option<AgentId>,
    #[peer(2)]
    pub consults: Vec<OpenConsult>,
    /// Set in a conversation on a channel.
    #[peer(70)]
    pub channel: Option<Box<ChannelState>>,
    /// Since when the customer of an open chat has been waiting.
    #[peer(140)]
    pub waiting_since: Option<holdfast_base::types::Time>,
    #[peer(141, default)]
    pub can_be_parked: bool,
}

/// What staff need to know to write on a conversation's channel.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct ChannelState {
    #[peer(1)]
    pub reply_address: String,
    /// The facts of the customer's latest message, on which the channel's capabilities may depend.
    #[peer(2)]
    pub reply_facts: BTreeMap<String, String>,
    #[peer(3, default)]
    pub history: SendHistory,
    #[peer(4)]
    pub opted_out: bool,
}

impl ChannelState {
    fn of(session: &Session) -> Option<Box<Self>> {
        let origin = session.channel()?;
        let target = session.channel_target().map(|state| &state.target);
        Some(Box::new(Self {
            reply_address: target.map_or(&origin.address, |target| &target.address).clone(),
            reply_facts: session.channel_facts(),
            history: session.send_history(),
            opted_out: session.is_opted_out(),
        }))
    }
}

impl Staffing {
    /// What the reader may know; nothing for a customer.
    #[must_use]
    pub fn for_reader(session: &Session, reader: &Reader) -> Self {
        if reader.level() == ViewLevel::Customer {
            return Self::default();
        }
        let assigned_agent = session.assignment().map(|(agent, _)| agent.clone());
        Self {
            assigned_agent,
            consults: session.consults().to_vec(),
            channel: ChannelState::of(session),
            waiting_since: None,
            can_be_parked: false,
        }
    }

    /// The same with what depends on the configuration.
    #[must_use]
    pub fn for_reader_with_wait(
        session: &Session,
        reader: &Reader,
        center: &holdfast_config::center::Center,
    ) -> Self {
        let service =
            center.services.get(session.service()).filter(|_| reader.level() != ViewLevel::Customer);
        Self {
            waiting_since: service.and_then(|it| session.waiting_since(it)),
            can_be_parked: service.is_some_and(|it| session.can_be_parked(center, it)),
            ..Self::for_reader(session, reader)
        }
    }
}

/// The state of an agent.
#[derive(Clone, Debug, Default, PartialEq, Row)]
pub struct AgentSummary {
    /// The last published event of the current day; 0 before the first sign-in.
    #[peer(1)]
    pub seq: Seq,
    /// The signed-in devices.
    #[peer(2)]
    pub devices: Vec<String>,
    #[peer(3)]
    pub ready: bool,
    #[peer(4)]
    pub reason: Option<String>,
    #[peer(5)]
    pub capacity: u32,
    #[peer(6)]
    pub reservations: BTreeMap<ReservationId, HeldReservation>,
    #[peer(180)]
    pub external_work: BTreeMap<String, ExternalWork>,
}

impl AgentSummary {
    /// The weights of all reservations and external work.
    #[must_use]
    pub fn load(&self) -> Load {
        Load::compute(self.reservations.values(), &self.external_work)
    }

    /// Checks whether the agent could be invited to a consult of this weight now. It reserves nothing.
    ///
    /// # Errors
    /// The agent is signed out or has no capacity.
    pub fn check_capacity(&self, session: SessionId, weight: u32) -> Result<(), AgentRejection> {
        if self.devices.is_empty() {
            return Err(AgentRejection::NotSignedIn);
        }
        self.load().check_fits(self.capacity, session, weight, ReservationPurpose::Consult(Seq(0)))
    }
}
