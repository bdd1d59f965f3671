//! Decides which events a reader may see (promise P7 in `docs/promises.md`). A `Reader` is built once from
//! the session's state. After that, visibility depends only on an event's metadata, so live streams, resumed
//! streams, the history and exports always show the same events.

use holdfast_base::types::{AgentId, Audience, PartyId, Role, Seq};
use holdfast_config::center::{Center, Service};
use holdfast_text::masking::Masks;

use crate::session::event::{Actor, Event, EventKind, LeaveReason, Notice};
use crate::session::state::messaging::moderation::Retraction;
use crate::session::{Phase, Rejection, Session, TypingSignal, bot_view};

/// How much a reader may see.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ViewLevel {
    Customer,
    /// The view of agents, bots and integrations.
    Staff,
    Supervisor,
}

/// A caller who may read a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reader {
    actor: Actor,
    parties: Vec<PartyId>,
    level: ViewLevel,
    readable_until: Option<Seq>,
    /// The retracted messages that are hidden from this reader. Empty unless the reader has the customer's
    /// view.
    hidden_retractions: Vec<Retraction>,
    /// Set for a bot account.
    pub(super) bot_masks: Option<Box<Masks>>,
}

impl Reader {
    /// The reader of an event webhook. If `for_staff` is true, the webhook sees the same events as an API
    /// key. Otherwise the webhook sees the events that are visible to all customers.
    #[must_use]
    pub const fn for_webhook(for_staff: bool) -> Self {
        let level = if for_staff { ViewLevel::Staff } else { ViewLevel::Customer };
        Self {
            actor: Actor::Integration(String::new()),
            parties: Vec::new(),
            level,
            readable_until: None,
            hidden_retractions: Vec::new(),
            bot_masks: None,
        }
    }

    /// Ignores retractions after the event with the seq `published`. Such a retraction can still be lost, so
    /// it must not hide a message yet. Otherwise the reader could permanently miss a valid message.
    #[must_use]
    pub fn as_of(mut self, published: Seq) -> Self {
        self.hidden_retractions.retain(|retraction| retraction.retraction_seq <= published);
        self
    }

    /// Whether this reader may see the event.
    #[must_use]
    pub fn may_see(&self, event: &Event) -> bool {
        let is_withheld =
            self.hidden_retractions.iter().any(|retraction| retraction.message_seq == event.seq);
        let is_own_receipt =
            || matches!(event.kind, EventKind::Notice(Notice::Read(_))) && self.wrote(&event.by);
        if is_withheld || self.readable_until.is_some_and(|until| event.seq > until && !is_own_receipt()) {
            return false;
        }
        match event.audience {
            // The server's own jobs see every event. For example, a job may need to find all files of a
            // conversation. These jobs disclose nothing that they read.
            _ if self.actor == Actor::System => true,
            Audience::Nobody => false,
            audience if self.admits(audience) => true,
            Audience::Staff if self.is_bot() && bot_view::is_visible_to_bot(&event.kind) => true,
            // Authors always see their own direct messages. Staff also see any other event that they wrote,
            // even if the event's audience excludes them.
            Audience::Only(_) => self.wrote(&event.by),
            Audience::All | Audience::Staff | Audience::Supervisors => {
                self.level >= ViewLevel::Staff && self.wrote(&event.by)
            }
        }
    }

    /// Whether this event ends the reader's access. A customer loses access by leaving a chat that continues.
    /// The caller must then close the reader's live stream. A reader that is built after the event needs no
    /// such check, because `until` already marks the end of the access.
    #[must_use]
    pub fn loses_access_at(&self, event: &Event) -> bool {
        let EventKind::Left { party, reason, .. } = event.kind else { return false };
        let chat_ended = matches!(reason, LeaveReason::ChatClosed | LeaveReason::Idle);
        !chat_ended && self.level == ViewLevel::Customer && self.parties.contains(&party)
    }

    /// Whether the reader's access ended at or before the seq `published`. After that point, the reader sees
    /// only its own read receipts.
    #[must_use]
    pub fn has_lost_access(&self, published: Seq) -> bool {
        self.readable_until.is_some_and(|until| until <= published)
    }

    /// Whether the reader sees this typing indicator. Readers do not see their own typing.
    #[must_use]
    pub fn may_see_typing(&self, signal: &TypingSignal) -> bool {
        let is_own = matches!(&self.actor, Actor::Staff(agent) if Some(agent) == signal.agent.as_ref());
        self.admits(signal.audience) && !is_own && !self.parties.contains(&signal.party)
    }

    /// Whether the reader sees previews of the text being typed.
    #[must_use]
    pub fn may_preview(&self) -> bool {
        self.admits(Audience::Staff)
    }

    /// Whether the reader is a bot account, which gets each event only as [`Self::shown`] returns it.
    #[must_use]
    pub const fn is_bot(&self) -> bool {
        self.bot_masks.is_some()
    }

    /// How much this reader may see.
    #[must_use]
    pub const fn level(&self) -> ViewLevel {
        self.level
    }

    /// Whether events of this audience are for this reader.
    #[must_use]
    pub fn admits(&self, audience: Audience) -> bool {
        match audience {
            Audience::All => true,
            Audience::Staff => self.level >= ViewLevel::Staff && !self.is_bot(),
            Audience::Supervisors => self.level >= ViewLevel::Supervisor,
            Audience::Only(party) => self.parties.contains(&party),
            Audience::Nobody => false,
        }
    }

    pub(super) fn wrote(&self, by: &Actor) -> bool {
        match by {
            Actor::Party(party) => self.parties.contains(party),
            Actor::Staff(_) | Actor::Integration(_) => *by == self.actor,
            Actor::System => false,
        }
    }
}

impl Session {
    /// Builds the reader for a caller. `is_supervisor` is true if the caller has the supervisor role. The API
    /// layer has already checked that the caller may access the session's unit.
    ///
    /// # Errors
    /// The caller is an unknown party, or an agent who is not involved in the conversation.
    pub fn reader(&self, actor: &Actor, is_supervisor: bool) -> Result<Reader, Rejection> {
        if self.phase == Phase::NotCreated {
            return Err(Rejection::NoSession);
        }
        let (parties, level) = match actor {
            Actor::Party(party) => (vec![*party], self.level_of(*party).ok_or(Rejection::NotInSession)?),
            Actor::Staff(agent) => self.staff_reader(agent, is_supervisor)?,
            Actor::Integration(_) if is_supervisor => (Vec::new(), ViewLevel::Supervisor),
            Actor::Integration(_) => (Vec::new(), ViewLevel::Staff),
            Actor::System => (Vec::new(), ViewLevel::Supervisor),
        };
        let until = match actor {
            Actor::Party(party) if level == ViewLevel::Customer => {
                self.past_parties.iter().find(|past| past.id == *party)
            }
            Actor::Party(_) | Actor::Staff(_) | Actor::Integration(_) | Actor::System => None,
        };
        let until = until.and_then(|past| past.readable_until);
        Ok(Reader {
            actor: actor.clone(),
            parties,
            level,
            readable_until: until,
            hidden_retractions: self.withheld_from(level),
            bot_masks: None,
        })
    }

    /// Like [`Self::reader`], but admits more callers. Any agent is admitted if the conversation [is
    /// orphaned](Self::is_orphaned): its workbin no longer exists. A human agent of the conversation's unit
    /// is admitted in two more cases: the conversation is in the team inbox, or the configuration lets agents
    /// read their team's conversations. A bot account gets a bot's view.
    ///
    /// # Errors
    /// As for [`Self::reader`].
    pub fn reader_with_center(
        &self,
        center: &Center,
        actor: &Actor,
        is_supervisor: bool,
    ) -> Result<Reader, Rejection> {
        let reader = self.reader(actor, is_supervisor).or_else(|rejection| {
            let parties = Vec::new();
            let level = ViewLevel::Staff;
            let withheld = Vec::new();
            let is_admitted = matches!(actor, Actor::Staff(agent)
                if self.is_orphaned(center) || self.is_inbox_member(center, agent)
                    || center.has_team_reading() && center.is_team_member(agent, self.unit()));
            is_admitted
                .then(|| Reader {
                    actor: actor.clone(),
                    parties,
                    level,
                    readable_until: None,
                    hidden_retractions: withheld,
                    bot_masks: None,
                })
                .ok_or(rejection)
        })?;
        let is_bot =
            matches!(actor, Actor::Staff(agent) if center.agents.get(agent).is_some_and(|it| it.is_bot));
        let masks = || match center.services.get(self.service()) {
            Some(service) => center.bot_masks_of(service),
            None => center.bot_masks_of(&Service::default()),
        };
        Ok(Reader { bot_masks: is_bot.then(|| Box::new(masks())), ..reader })
    }

    /// The reader for an event webhook. A webhook with the customer's view does not receive retracted
    /// messages.
    #[must_use]
    pub fn webhook_reader(&self, for_staff: bool) -> Reader {
        let reader = Reader::for_webhook(for_staff);
        Reader { hidden_retractions: self.withheld_from(reader.level), ..reader }
    }

    fn withheld_from(&self, level: ViewLevel) -> Vec<Retraction> {
        if level == ViewLevel::Customer { self.messaging.moderation.retractions.clone() } else { Vec::new() }
    }

    /// Whether a present or past party is staff, a bot or the flow.
    #[must_use]
    pub fn is_staff_party(&self, party: PartyId) -> bool {
        self.level_of(party).is_some_and(|level| level > ViewLevel::Customer)
    }

    fn staff_reader(
        &self,
        agent: &AgentId,
        is_supervisor: bool,
    ) -> Result<(Vec<PartyId>, ViewLevel), Rejection> {
        let mut stays = self.parties_of(agent);
        // An earlier join as a supervisor grants access only while the agent still has the supervisor role.
        stays.retain(|(_, role)| is_supervisor || *role != Role::Supervisor);
        let line = &self.routing;
        let concerned = !stays.is_empty()
            || self.totals.agents.contains(agent)
            || self.inbox.mentioned_agents.contains(agent)
            || self.paused_parking().is_some_and(|parking| parking.is_open_to(agent))
            || line.assignment.as_ref().is_some_and(|work| work.agent == *agent)
            || line.offer.as_ref().is_some_and(|offer| offer.agent == *agent)
            || self.colleagues().any(|colleague| colleague.agent == *agent);
        if !concerned && !is_supervisor {
            return Err(Rejection::NotInSession);
        }
        let level = if is_supervisor { ViewLevel::Supervisor } else { ViewLevel::Staff };
        Ok((stays.into_iter().map(|(party, _)| party).collect(), level))
    }

    /// The agent's present and past parties. An agent becomes a new party each time they join.
    pub(super) fn parties_of(&self, agent: &AgentId) -> Vec<(PartyId, Role)> {
        let here = self.present.iter().map(|here| (&here.party.agent, here.party.id, here.party.role));
        let past = self.past_parties.iter().map(|past| (&past.agent, past.id, past.role));
        here.chain(past)
            .filter(|(actor, ..)| actor.as_ref() == Some(agent))
            .map(|(_, id, role)| (id, role))
            .collect()
    }

    fn level_of(&self, party: PartyId) -> Option<ViewLevel> {
        let here = self.present_party(party).map(|here| here.party.role);
        let role =
            here.or_else(|| self.past_parties.iter().find(|past| past.id == party).map(|past| past.role))?;
        Some(match role {
            Role::Customer => ViewLevel::Customer,
            Role::Agent | Role::Bot | Role::Flow => ViewLevel::Staff,
            Role::Supervisor | Role::System => ViewLevel::Supervisor,
        })
    }
}
