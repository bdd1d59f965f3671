//! Coming and going: the birth of a session, joining, leaving, removing, closing. Who else must then go, and what the
//! interaction then needs, is worked out in `settle`.

use crate::limits;
use crate::session::decide::{Caller, DecisionBuilder, Rank, messages, validate};
use crate::session::event::{Actor, AfterLeave, CloseWhy, EventKind, LeaveReason, Party, SessionInit};
use crate::session::{Phase, Receipt, Refusal};
use crate::types::{AgentId, Audience, MessageId, PartyId, Role};

impl DecisionBuilder<'_> {
    /// A session is born. A customer, or the agent who creates it, is its first party.
    pub(crate) fn create(
        &mut self,
        by: &Actor,
        birth: &SessionInit,
        customer: Option<&str>,
        text: Option<&str>,
    ) -> Result<(), Refusal> {
        if self.state.phase != Phase::Unborn {
            return Err(Refusal::AlreadyCreated);
        }
        let own = matches!(by, Actor::Party(_));
        if own && customer.is_none() {
            return Err(Refusal::Malformed { field: "nick", wants: "is missing" });
        }
        customer.map_or(Ok(()), validate::nick)?;
        text.map_or(Ok(()), |text| validate::text("text", text))?;
        validate::contact(&birth.contact)?;
        let rank = match by {
            Actor::Party(_) => Rank::Customer,
            Actor::Staff(_) => Rank::Agent,
            Actor::Integration(_) | Actor::System => Rank::Program,
        };
        if !birth.data.keys().all(|key| messages::may_write(rank, key)) {
            return Err(Refusal::WrongNamespace);
        }
        validate::data(&std::collections::BTreeMap::new(), &birth.data, &[])?;
        let by = if own { Actor::Party(PartyId(1)) } else { by.clone() };
        // Staff only: it carries contact attributes and name spaces that the customer does not see.
        let created = SessionInit { creator: by.clone(), ..birth.clone() };
        self.push(by.clone(), Audience::Staff, EventKind::Created(created));
        self.first_parties(&by, customer, text);
        Ok(())
    }

    fn first_parties(&mut self, by: &Actor, customer: Option<&str>, text: Option<&str>) {
        let mut speaker = by.clone();
        if let Actor::Staff(agent) = by {
            let party =
                self.newcomer(self.rules.role_of(agent), self.nick_of(agent), Some(agent), Audience::All);
            speaker = Actor::Party(self.enter(by, party));
        }
        if let Some(nick) = customer {
            let party = self.newcomer(Role::Customer, nick.to_owned(), None, Audience::All);
            speaker = Actor::Party(self.enter(by, party));
        }
        if let Some(text) = text {
            self.push(speaker, Audience::All, EventKind::said(text));
        }
    }

    /// The next party, not here yet.
    pub(crate) fn newcomer(
        &self,
        role: Role,
        nick: String,
        agent: Option<&AgentId>,
        audience: Audience,
    ) -> Party {
        Party {
            id: PartyId(self.state.next_party),
            role,
            nick,
            agent: agent.cloned(),
            audience,
            holder: None,
        }
    }

    /// Lets a party enter and makes it the receipt.
    pub(crate) fn enter(&mut self, by: &Actor, party: Party) -> PartyId {
        let id = party.id;
        self.push(by.clone(), party.audience, EventKind::Joined(party));
        self.receipt = Receipt::Joined { party: id };
        id
    }

    pub(crate) fn nick_of(&self, agent: &AgentId) -> String {
        self.rules.center.agents.get(agent).map_or_else(|| agent.0.clone(), |known| known.nick.clone())
    }

    /// A party enters. An agent or supervisor who is here already gets the party that they have.
    pub(crate) fn join(
        &mut self,
        caller: &Caller<'_>,
        role: Role,
        (nick, agent, holder): (&str, Option<&AgentId>, Option<&MessageId>),
        audience: Audience,
    ) -> Result<(), Refusal> {
        validate::nick(nick)?;
        let agent = agent.or(caller.agent);
        self.may_join(caller, role, agent, audience)?;
        let agent = agent.filter(|_| matches!(role, Role::Agent | Role::Supervisor));
        if let Some(party) = agent.and_then(|agent| self.state.party_of(agent)) {
            self.receipt = Receipt::Joined { party };
            return Ok(());
        }
        if self.state.present.len() >= limits::PARTIES {
            return Err(Refusal::TooLarge { field: "parties", limit: limits::PARTIES as u64 });
        }
        let party = self.newcomer(role, nick.to_owned(), agent, audience);
        self.enter(&caller.by, Party { holder: holder.cloned(), ..party });
        Ok(())
    }

    fn may_join(
        &self,
        caller: &Caller<'_>,
        role: Role,
        agent: Option<&AgentId>,
        audience: Audience,
    ) -> Result<(), Refusal> {
        let program = caller.rank == Rank::Program;
        let oneself = agent.is_some() && agent == caller.agent;
        let allowed = match role {
            Role::Customer | Role::Bot | Role::System => program,
            // An agent comes by an offer, or comes back to a session that they served.
            Role::Agent => {
                program && agent.is_some()
                    || oneself && (caller.manages() || caller.here.is_some())
                    || oneself && agent.is_some_and(|agent| self.state.has_served(agent))
            }
            Role::Supervisor => agent.is_some() && (program || oneself && caller.rank == Rank::Supervisor),
            Role::Flow => false,
        };
        let seen = match audience {
            Audience::All => true,
            Audience::Staff => matches!(role, Role::Agent | Role::Supervisor | Role::Bot | Role::System),
            Audience::Supervisors => role == Role::Supervisor,
            Audience::Only(_) | Audience::Nobody => false,
        };
        if allowed && seen { Ok(()) } else { Err(Refusal::NotAllowed) }
    }

    pub(crate) fn leave(&mut self, caller: &Caller<'_>, then: AfterLeave) -> Result<(), Refusal> {
        let here = caller.here.ok_or(Refusal::NotInSession)?;
        let (party, audience) = (here.party.id, here.party.audience);
        // Whoever the customer does not see cannot end the chat by leaving it.
        let then = if caller.open() { then } else { AfterLeave::Keep };
        self.push(caller.by.clone(), audience, EventKind::Left { party, reason: LeaveReason::Own, then });
        Ok(())
    }

    pub(crate) fn remove(&mut self, caller: &Caller<'_>, party: PartyId) -> Result<(), Refusal> {
        let staff = caller.here.is_some() && caller.rank == Rank::Agent && caller.open();
        if !staff && !caller.manages() {
            return Err(Refusal::NotAllowed);
        }
        let audience = self.state.find(party).ok_or(Refusal::NoParty)?.party.audience;
        // An agent does not even learn that somebody silent is here.
        if staff && audience == Audience::Supervisors {
            return Err(Refusal::NoParty);
        }
        let what = EventKind::Left { party, reason: LeaveReason::Removed, then: AfterLeave::Keep };
        self.push(caller.by.clone(), audience, what);
        Ok(())
    }

    pub(crate) fn close(&mut self, caller: &Caller<'_>) -> Result<(), Refusal> {
        let hidden_agent = caller.rank == Rank::Agent && !caller.open();
        if caller.rank == Rank::Bot || hidden_agent {
            return Err(Refusal::NotAllowed);
        }
        if caller.here.is_none() && !caller.manages() {
            return Err(Refusal::NotInSession);
        }
        self.push(caller.by.clone(), Audience::All, EventKind::Closed { why: CloseWhy::Asked });
        Ok(())
    }
}

impl crate::session::Session {
    /// Whether this agent has had the interaction, or created it.
    pub(crate) fn has_served(&self, agent: &AgentId) -> bool {
        let creator = self.birth.as_ref().map(|birth| &birth.creator);
        self.tally.agents.contains(agent) || creator == Some(&Actor::Staff(agent.clone()))
    }
}
