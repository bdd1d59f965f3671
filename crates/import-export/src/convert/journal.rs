//! Builds the events of a finished conversation.
//!
//! Other systems' history has no routing, so no event names a queue. An agent with a sign-in name is assigned as
//! if they had pulled the conversation, which lists it under their name without counting an offer or a wait.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{
    AgentId, AssignedVia, Audience, PartyId, ReservationId, Role, Seq, SessionId, Time,
};
use holdfast_domain::session::event::{
    Actor, AfterLeave, CloseReason, ConcludeReason, DeletionReason, Event, EventKind, LeaveReason, Party,
    Reopened, ReservationCommand, SessionInit, StopReason,
};
use holdfast_text::normalize::single_line;

use super::userdata::{Items, Userdata};
use super::{Dropped, Summary};
use crate::ImportedRecord;

pub(crate) struct Journal<'a> {
    pub summary: &'a mut Summary,
    id: SessionId,
    events: Vec<Event>,
    now: Time,
    present: BTreeMap<PartyId, Audience>,
    last_party_id: u32,
    assignment: Option<(PartyId, AgentId, ReservationId)>,
    data: Userdata,
}

/// Splits a text into pieces that fit an event. `keep` gets as much of an overlong text as fits, and returns how
/// many of these bytes to use.
pub(crate) fn split_text(mut rest: &str, keep: fn(&str) -> usize) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let fits = &rest[..rest.floor_char_boundary(limits::TEXT_BYTES)];
        let piece;
        (piece, rest) = rest.split_at(if fits.len() < rest.len() { keep(fits) } else { fits.len() });
        (!piece.is_empty()).then_some(piece)
    })
}

impl<'a> Journal<'a> {
    /// An empty journal, whose first event must come from [`Self::create`].
    pub fn new(id: SessionId, now: Time, summary: &'a mut Summary) -> Self {
        let events = Vec::new();
        let present = BTreeMap::new();
        let data = Userdata::default();
        Self { summary, id, events, now, present, last_party_id: 0, assignment: None, data }
    }

    /// Sets the time of the next events. It never goes back.
    pub fn advance_to(&mut self, to: Time) {
        self.now = self.now.max(to);
    }

    /// Appends an event at the current time.
    pub fn push(&mut self, by: Actor, audience: Audience, kind: EventKind) -> Seq {
        let seq = Seq(self.events.len() as u64 + 1);
        self.events.push(Event { seq, at: self.now, by, audience, request_id: None, masked_count: 0, kind });
        seq
    }

    /// Returns the items that fit and change something, for the caller to put into an event.
    pub fn set_data(&mut self, items: Items) -> Items {
        self.data.merge_within_limits(items, self.summary)
    }

    /// Appends the first event. The import fills in the unit and the configuration version.
    pub fn create(
        &mut self,
        service: &str,
        creator: Actor,
        contact: Items,
        data: Items,
        reopened: Option<Reopened>,
    ) {
        let init = SessionInit {
            service: service.to_owned(),
            unit: String::new(),
            config_version: 0,
            contact_attributes: contact,
            signed_subject: None,
            creator: creator.clone(),
            data,
            reopened: reopened.map(Box::new),
            channel: None,
            has_excerpt: false,
        };
        self.push(creator, Audience::All, EventKind::Created(init));
    }

    /// One line of at most `chars` characters.
    pub fn one_line_name(&mut self, text: &str, chars: usize) -> String {
        let text = single_line(text.trim());
        if text.chars().count() > chars {
            self.summary.count_dropped(Dropped::ExcessText);
        }
        text.chars().take(chars).collect()
    }

    /// Whether the party has joined and not left.
    pub fn is_present(&self, party: &Party) -> bool {
        self.present.contains_key(&party.id)
    }

    /// Adds a new party, and assigns the conversation to it if [`Self::assign`] allows that.
    pub fn join(&mut self, role: Role, audience: Audience, nick: &str, agent: Option<AgentId>) -> Party {
        self.last_party_id += 1;
        let nick = self.one_line_name(nick, limits::NICK_CHARS);
        let party =
            Party { id: PartyId(self.last_party_id), role, nick, agent, audience, invitation_holder: None };
        self.assign(&party);
        self.push(Actor::Party(party.id), audience, EventKind::Joined(party.clone()));
        self.present.insert(party.id, audience);
        party
    }

    /// Assigns the conversation to a visible agent, if nobody has it.
    pub fn assign(&mut self, party: &Party) {
        let serves =
            party.role == Role::Agent && party.audience == Audience::All && self.assignment.is_none();
        let Some(agent) = party.agent.clone().filter(|_| serves) else { return };
        let reservation = ReservationId(u128::from_be_bytes(self.id.0) ^ u128::from(party.id.0));
        let via = if self.is_present(party) { AssignedVia::Promoted } else { AssignedVia::Pull };
        self.assignment = Some((party.id, agent.clone(), reservation));
        self.push(
            Actor::Staff(agent.clone()),
            Audience::Staff,
            EventKind::Assigned { reservation, agent, via },
        );
    }

    /// Shows the file that an event shares as deleted.
    pub fn mark_file_deleted(&mut self, file_seq: Seq, audience: Audience) {
        self.summary.count_dropped(Dropped::FileContent);
        self.push(
            Actor::System,
            audience,
            EventKind::FileDeleted { file_seq, reason: DeletionReason::Retention },
        );
    }

    /// Removes a party, and ends its assignment.
    pub fn leave(&mut self, party: PartyId, by: Actor, reason: LeaveReason, then: AfterLeave) {
        let Some(audience) = self.present.remove(&party) else { return };
        self.push(by, audience, EventKind::Left { party, reason, then });
        let Some((_, agent, reservation)) = self.assignment.take_if(|(holder, ..)| *holder == party) else {
            return;
        };
        let concluded =
            EventKind::Concluded { reservation, agent: agent.clone(), reason: ConcludeReason::Done };
        self.push(Actor::Staff(agent), Audience::Staff, concluded);
        let settled = EventKind::CommandAcknowledged { reservation, command: ReservationCommand::Release };
        self.push(Actor::System, Audience::Nobody, settled);
    }

    /// Without a verdict, the conversation is never listed as needing a follow-up.
    pub fn finish(mut self, reason: CloseReason) -> ImportedRecord {
        self.push(Actor::System, Audience::All, EventKind::Closed { reason, verdict: None });
        while let Some(party) = self.present.keys().next().copied() {
            self.leave(party, Actor::System, LeaveReason::ChatClosed, AfterLeave::Keep);
        }
        self.push(Actor::System, Audience::Staff, EventKind::Stopped { reason: StopReason::Done });
        ImportedRecord { id: self.id, events: self.events }
    }
}
