//! Creating a session, and joining, leaving, removing and closing. `settle` works out who else must then
//! leave, and what the interaction needs next.

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, Role};

use crate::contact::signed;
use crate::session::decide::{Caller, DecisionBuilder, Privilege, messages, validate};
use crate::session::event::{Actor, AfterLeave, CloseReason, EventKind, LeaveReason, Party, SessionInit};
use crate::session::language::CONTACT_ATTRIBUTE;
use crate::session::reference;
use crate::session::{Phase, ReceiptDetail, Rejection};

impl DecisionBuilder<'_> {
    /// Creates the session. Its first party is the agent who creates it, or the customer.
    pub(crate) fn create_session(
        &mut self,
        by: &Actor,
        init: &SessionInit,
        customer: Option<&str>,
        text: Option<&str>,
    ) -> Result<(), Rejection> {
        if self.state.phase != Phase::NotCreated {
            return Err(Rejection::AlreadyCreated);
        }
        let by_customer = matches!(by, Actor::Party(_));
        if by_customer && customer.is_none() {
            return Err(Rejection::Malformed { field: "nick", requirement: "is missing" });
        }
        customer.map_or(Ok(()), validate::check_nick)?;
        text.map_or(Ok(()), |text| validate::check_text("text", text))?;
        validate::check_contact_attributes(&init.contact_attributes)?;
        let privilege = match by {
            Actor::Party(_) => Privilege::Customer,
            Actor::Staff(_) => Privilege::Agent,
            Actor::Integration(_) | Actor::System => Privilege::Program,
        };
        if !init.data.keys().all(|key| {
            messages::may_write_key(privilege, key)
                || init.signed_subject.is_some()
                    && (signed::is_signed_key(key) || signed::is_untrusted_key(key))
                || by_customer && crate::session::email::is_continuation_key(key)
                || by_customer && init.reopened.is_some() && key == crate::session::email::STARTED_BY_KEY
        }) {
            return Err(Rejection::WrongNamespace);
        }
        validate::check_userdata(&std::collections::BTreeMap::new(), &init.data, &[])?;
        let by = if by_customer { Actor::Party(PartyId(1)) } else { by.clone() };
        // For staff only, because it contains contact attributes and namespaces that the customer must not
        // see.
        let has_excerpt = self.rules.features().has_inbox;
        let mut created = SessionInit { creator: by.clone(), has_excerpt, ..init.clone() };
        if self.rules.has_storage_level(7) {
            let thread = init.reopened.as_ref().map_or(self.state.id, |reopened| reopened.thread);
            created.data.entry(reference::KEY.to_owned()).or_insert_with(|| reference::for_thread(thread));
        }
        // What an API key starts is parked, so the earlier conversation keeps the wait.
        let inherits = !matches!(by, Actor::Integration(_));
        let language = created.reopened.as_mut().and_then(|reopened| reopened.language.take());
        if let Some(reopened) = &mut created.reopened {
            reopened.waiting_since = reopened.waiting_since.filter(|_| inherits).map(|at| at.min(self.now));
        }
        self.push(by.clone(), Audience::Staff, EventKind::Created(created));
        self.add_first_parties(&by, customer, text);
        let given = init
            .contact_attributes
            .get(CONTACT_ATTRIBUTE)
            .filter(|_| self.state.guessed_language().is_some());
        let inherited = language.as_ref().filter(|_| self.state.known_language().is_none());
        self.store_language(given.or(inherited).map(String::as_str));
        Ok(())
    }

    fn add_first_parties(&mut self, by: &Actor, customer: Option<&str>, text: Option<&str>) {
        let mut speaker = by.clone();
        if let Actor::Staff(agent) = by {
            let party =
                self.new_party(self.rules.role_of(agent), self.nick_of(agent), Some(agent), Audience::All);
            speaker = Actor::Party(self.add_party(by, party));
        }
        if let Some(nick) = customer {
            let party = self.new_party(Role::Customer, nick.to_owned(), None, Audience::All);
            speaker = Actor::Party(self.add_party(by, party));
        }
        if let Some(text) = text {
            self.push(speaker, Audience::All, EventKind::message(text));
        }
    }

    /// A party with the next id, which has not joined yet.
    pub(crate) fn new_party(
        &self,
        role: Role,
        nick: String,
        agent: Option<&AgentId>,
        audience: Audience,
    ) -> Party {
        Party {
            id: PartyId(self.state.next_party_id),
            role,
            nick,
            agent: agent.cloned(),
            audience,
            invitation_holder: None,
        }
    }

    /// Joins a party, and returns it in the receipt.
    pub(crate) fn add_party(&mut self, by: &Actor, party: Party) -> PartyId {
        let id = party.id;
        self.push(by.clone(), party.audience, EventKind::Joined(party));
        self.receipt = ReceiptDetail::Joined { party: id };
        self.announce_joined_bot(id);
        id
    }

    pub(crate) fn nick_of(&self, agent: &AgentId) -> String {
        self.rules.center.agents.get(agent).map_or_else(|| agent.0.clone(), |known| known.nick.clone())
    }

    /// Joins a party. An agent or supervisor who is already present gets their existing party.
    pub(crate) fn join(
        &mut self,
        caller: &Caller<'_>,
        role: Role,
        nick: &str,
        agent: Option<&AgentId>,
        holder: Option<&MessageId>,
        audience: Audience,
    ) -> Result<(), Rejection> {
        validate::check_nick(nick)?;
        let agent = agent.or(caller.agent);
        self.check_may_join(caller, role, agent, audience)?;
        let agent = agent.filter(|_| matches!(role, Role::Agent | Role::Supervisor));
        if let Some(party) = agent.and_then(|agent| self.state.party_of(agent)) {
            self.receipt = ReceiptDetail::Joined { party };
            return Ok(());
        }
        if self.state.present.len() >= limits::PARTIES_MAX {
            return Err(Rejection::TooLarge { field: "parties", limit: limits::PARTIES_MAX as u64 });
        }
        let party = self.new_party(role, nick.to_owned(), agent, audience);
        let id = if role == Role::Customer { party.id.max(self.lowest_guest_id()) } else { party.id };
        self.add_party(&caller.by, Party { id, invitation_holder: holder.cloned(), ..party });
        Ok(())
    }

    /// Rule B6: a guest whom a restore has lost still has a token, so no other guest may get that number. The
    /// restore's time grows faster than parties join, and differs for each restore of the same backup.
    fn lowest_guest_id(&self) -> PartyId {
        /// 2026-01-01 in Unix seconds, which keeps the number within the 31 bits that some clients have.
        const ORIGIN_UNIX_SECS: u64 = 1_767_225_600;
        let restored = self.rules.restored_at.filter(|restored| self.state.created_at < *restored);
        let seconds = restored.map_or(0, |restored| (restored.0 / 1_000).saturating_sub(ORIGIN_UNIX_SECS));
        PartyId(u32::try_from(seconds).unwrap_or(u32::MAX / 2))
    }

    fn check_may_join(
        &self,
        caller: &Caller<'_>,
        role: Role,
        agent: Option<&AgentId>,
        audience: Audience,
    ) -> Result<(), Rejection> {
        let program = caller.privilege == Privilege::Program;
        let is_self = agent.is_some() && agent == caller.agent;
        let allowed = match role {
            // An edge can forge an invitation, and learns the ids of a channel's sessions from receipts.
            Role::Customer => program && self.state.channel().is_none(),
            Role::Bot | Role::System => program,
            // An agent joins through an offer, or returns to a session that they served.
            Role::Agent => {
                program && agent.is_some()
                    || is_self
                        && (caller.can_act_for_others() || caller.present.is_some() || caller.is_inbox_member)
                    || is_self && agent.is_some_and(|agent| self.state.has_served(agent))
            }
            Role::Supervisor => {
                agent.is_some() && (program || is_self && caller.privilege == Privilege::Supervisor)
            }
            Role::Flow => false,
        };
        let audience_allowed = match audience {
            Audience::All => true,
            Audience::Staff => matches!(role, Role::Agent | Role::Supervisor | Role::Bot | Role::System),
            Audience::Supervisors => role == Role::Supervisor,
            Audience::Only(_) | Audience::Nobody => false,
        };
        if allowed && audience_allowed { Ok(()) } else { Err(Rejection::NotAllowed) }
    }

    pub(crate) fn leave(&mut self, caller: &Caller<'_>, then: AfterLeave) -> Result<(), Rejection> {
        let here = caller.present.ok_or(Rejection::NotInSession)?;
        let party = here.party.id;
        let audience = here.party.audience;
        // Neither a hidden party nor an invited colleague can end the chat by leaving.
        let may_end = caller.is_visible_to_customer() && !self.state.is_consult_participant(caller);
        // The inbox keeps a conversation that has no agent in it.
        let is_kept = self.state.inbox().is_some() && then == AfterLeave::CloseIfNoAgent;
        let then = if may_end && !is_kept { then } else { AfterLeave::Keep };
        self.push(
            caller.by.clone(),
            audience,
            EventKind::Left { party, reason: LeaveReason::Requested, then },
        );
        Ok(())
    }

    pub(crate) fn remove_on_request(&mut self, caller: &Caller<'_>, party: PartyId) -> Result<(), Rejection> {
        let staff = caller.present.is_some()
            && caller.privilege == Privilege::Agent
            && caller.is_visible_to_customer();
        if !staff && !caller.can_act_for_others() {
            return Err(Rejection::NotAllowed);
        }
        let audience = self.state.present_party(party).ok_or(Rejection::NoParty)?.party.audience;
        // An agent must not learn of a silent supervisor.
        if staff && audience == Audience::Supervisors {
            return Err(Rejection::NoParty);
        }
        let what = EventKind::Left { party, reason: LeaveReason::Removed, then: AfterLeave::Keep };
        self.push(caller.by.clone(), audience, what);
        Ok(())
    }

    pub(crate) fn close(&mut self, caller: &Caller<'_>) -> Result<(), Rejection> {
        let hidden_agent = caller.privilege == Privilege::Agent && !caller.is_visible_to_customer();
        if caller.privilege == Privilege::Bot || hidden_agent {
            return Err(Rejection::NotAllowed);
        }
        if caller.present.is_none() && !caller.can_act_for_others() && !caller.is_inbox_member {
            return Err(Rejection::NotInSession);
        }
        self.push(
            caller.by.clone(),
            Audience::All,
            EventKind::Closed { reason: CloseReason::Requested, verdict: None },
        );
        Ok(())
    }
}

impl crate::session::Session {
    /// Whether this agent was assigned the interaction, or created it.
    pub(crate) fn has_served(&self, agent: &AgentId) -> bool {
        let creator = self.init.as_ref().map(|init| &init.creator);
        self.totals.agents.contains(agent) || creator == Some(&Actor::Staff(agent.clone()))
    }
}
