//! Who is in the chat.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::{AgentId, Audience, PartyId, Role, Time};
use holdfast_domain::session::event::{Actor, LeaveReason, Party};

use super::Tracker;
use super::queue::RequeueReason;
use crate::aggregate::OTHER_LABEL;

/// What one party did between joining and leaving.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartyTotals {
    pub id: PartyId,
    pub role: Role,
    /// The name of an agent, supervisor or bot.
    pub name: Option<String>,
    /// Who could see the party.
    pub audience: Audience,
    pub joined: Time,
    pub left: Option<Time>,
    pub messages: u64,
    /// The characters in those messages.
    pub characters: u64,
    pub files: u64,
    pub masked_values: u64,
}

/// The author of an event.
#[derive(Clone, Copy)]
pub(super) struct Sender<'a> {
    pub role: Role,
    /// The name of an agent, supervisor or bot.
    pub name: Option<&'a str>,
    /// Whether it is a party that the customer can see.
    pub is_visible: bool,
}

impl Sender<'_> {
    pub(super) const fn is_human_staff(self) -> bool {
        matches!(self.role, Role::Agent | Role::Supervisor)
    }

    pub(super) const fn is_visible_staff(self) -> bool {
        self.is_human_staff() && self.is_visible
    }
}

struct Member<'a> {
    sender: Sender<'a>,
    away_since: Option<Time>,
    totals: PartyTotals,
}

#[derive(Default)]
pub(super) struct Parties<'a> {
    members: BTreeMap<PartyId, Member<'a>>,
    /// The current step's bot, which joins without a name of its own.
    pub next_bot: Option<&'a str>,
    /// If the last party to leave was a customer who was not removed: when they were last there.
    pub customer_left_at: Option<Time>,
    /// The number of human staff whom the customer sees, and since when there have been any.
    visible_staff: Option<(u32, Time)>,
    agents: BTreeSet<&'a str>,
}

impl Parties<'_> {
    pub(super) const fn is_served(&self) -> bool {
        self.visible_staff.is_some()
    }

    pub(super) fn is_customer(&self, party: PartyId) -> bool {
        self.members.get(&party).is_some_and(|member| member.sender.role == Role::Customer)
    }

    pub(super) fn set_away(&mut self, party: PartyId, since: Option<Time>) {
        if let Some(member) = self.members.get_mut(&party) {
            member.away_since = since;
        }
    }

    pub(super) fn totals_of(&mut self, actor: &Actor) -> Option<&mut PartyTotals> {
        let Actor::Party(party) = actor else { return None };
        self.members.get_mut(party).map(|member| &mut member.totals)
    }

    pub(super) fn into_totals(self) -> Vec<PartyTotals> {
        self.members.into_values().map(|member| member.totals).collect()
    }
}

impl<'a> Tracker<'a> {
    pub(super) fn sender<'s>(&self, actor: &'s Actor) -> Sender<'s>
    where
        'a: 's,
    {
        let outside = |role, name| Sender { role, name, is_visible: false };
        match actor {
            Actor::Party(party) => match self.parties.members.get(party) {
                Some(member) => member.sender,
                // A customer creates the conversation before joining it.
                None if *actor == self.init.creator => outside(Role::Customer, None),
                None => outside(Role::System, None),
            },
            Actor::Staff(account) => outside(self.role_of(account), Some(account.0.as_str())),
            Actor::Integration(_) | Actor::System => outside(Role::System, None),
        }
    }

    fn role_of(&self, account: &AgentId) -> Role {
        if self.settings.is_bot(account) { Role::Bot } else { Role::Agent }
    }

    pub(super) fn on_joined(&mut self, party: &'a Party) {
        let account = party.agent.as_ref().map(|account| account.0.as_str());
        // An integration can join as a bot that is not configured.
        let is_bot = party.role == Role::Bot;
        let name = account.or_else(|| is_bot.then(|| self.parties.next_bot.take().unwrap_or(OTHER_LABEL)));
        let sender = Sender { role: party.role, name, is_visible: party.audience == Audience::All };
        let totals = PartyTotals {
            id: party.id,
            role: party.role,
            name: name.map(str::to_owned),
            audience: party.audience,
            joined: self.event_time,
            left: None,
            messages: 0,
            characters: 0,
            files: 0,
            masked_values: 0,
        };
        self.parties.members.insert(party.id, Member { sender, away_since: None, totals });
        if sender.is_visible_staff() {
            self.parties.visible_staff.get_or_insert((0, self.event_time)).0 += 1;
            self.parties.agents.extend(name);
            self.facts.agent_count = self.parties.agents.len() as u64;
            self.facts.until_first_agent.get_or_insert(self.event_time.since(self.started));
        }
        if let Some(name) = name.filter(|_| sender.is_visible) {
            self.on_staff_joined(party.id, name, is_bot);
        }
    }

    pub(super) fn on_left(&mut self, party: PartyId, reason: LeaveReason) {
        let Some(member) = self.parties.members.get_mut(&party) else { return };
        member.totals.left = Some(self.event_time);
        let sender = member.sender;
        let away_since = member.away_since;
        self.parties.customer_left_at = match reason {
            _ if sender.role != Role::Customer => None,
            LeaveReason::Requested => Some(self.event_time),
            LeaveReason::Absent => Some(away_since.unwrap_or(self.event_time)),
            LeaveReason::Removed | LeaveReason::ChatClosed | LeaveReason::Idle | LeaveReason::Transferred => {
                None
            }
        };
        if sender.is_visible_staff() {
            match &mut self.parties.visible_staff {
                Some((count @ 2.., _)) => *count -= 1,
                Some(_) | None => self.end_served_time(),
            }
            if !self.parties.is_served() && self.session.queue().is_none() {
                self.waits.requeue_reason.get_or_insert(RequeueReason::AgentLoss);
            }
        }
        if sender.is_visible {
            self.on_staff_left(party, sender);
        }
    }

    /// The last agent has left, or the chat has closed.
    pub(super) fn end_served_time(&mut self) {
        if let Some((_, since)) = self.parties.visible_staff.take() {
            self.facts.served_time += self.event_time.since(since);
        }
        self.end_agent_wait();
    }
}
