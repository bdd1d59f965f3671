//! Applies parking and waking, and follows a woken conversation until an agent has it.

use holdfast_base::types::{Role, Seq};
use holdfast_text::own_address::Mention;

use crate::session::content::RichPart;
use crate::session::event::{
    Actor, Event, EventKind, InboxReason, Notice, Parked, Reaction, StepState, UnparkReason, Unparked,
};
use crate::session::state::park::BeforeSnooze;
use crate::session::waiting::parse_returned_wait;
use crate::session::{ParkStage, Parking, PresentParty, Session};

impl Session {
    pub(super) fn apply_park(&mut self, event: &Event) {
        if let EventKind::Parked(parked) = &event.kind {
            self.apply_parked(event, parked);
        } else if let EventKind::Unparked(unparked) = &event.kind {
            self.apply_unparked(event, unparked);
        } else if self.is_customer_request(&event.by, &event.kind) {
            let is_first = self.park.last_customer_seq == Seq(0) || self.park.lacks_message;
            self.park.lacks_message = is_first && self.is_choice_or_address(&event.kind);
            self.park.last_customer_seq = event.seq;
        } else if self.is_customer_content(event) || self.is_news_for_staff(event) {
            self.park.last_customer_seq = event.seq;
        }
        if self.inbox.current.is_none() {
            self.advance_parking(event);
        }
        if !self.is_parked() {
            self.park.before_snooze = None;
        }
    }

    /// Whether a write has failed, or another person has written. As after a message, staff must see that before
    /// they snooze, complete or merge the conversation.
    fn is_news_for_staff(&self, event: &Event) -> bool {
        if let EventKind::UserdataChanged { set, .. } = &event.kind {
            let mut waits = set.iter().filter_map(|(key, value)| parse_returned_wait(key, value));
            return event.by == Actor::System && waits.any(|since| since >= event.at);
        }
        // The end of a snooze is reported in the same way.
        let was_open = self.inbox().and_then(|inbox| inbox.open_since).is_some_and(|open| open.at < event.at);
        was_open
            && matches!(&event.kind, EventKind::InboxChanged(changed) if changed.reason == InboxReason::Woken)
    }

    pub(in crate::session) fn is_choice(&self, kind: &EventKind) -> bool {
        let EventKind::Message { text, rich, .. } = kind else { return false };
        rich.as_deref().and_then(RichPart::answer).is_some_and(|answer| answer.field_values.is_empty())
            || self.question().is_some_and(|question| question.parse_answer(text).is_some())
    }

    pub(in crate::session) fn is_choice_or_address(&self, kind: &EventKind) -> bool {
        let EventKind::Message { text, .. } = kind else { return false };
        self.is_choice(kind) || Mention::find(text).is_some_and(|mention| mention.is_alone())
    }

    fn apply_parked(&mut self, event: &Event, parked: &Parked) {
        let replaced = self.park.before_snooze.as_ref().and_then(|before| before.earlier_snooze.as_ref());
        let is_undo = replaced == Some(parked);
        // No undo leads back behind a snooze that another has replaced.
        if self.is_parked() && !is_undo {
            self.drop_guesses_if_taken();
        }
        let earlier = self.park.current.as_deref().filter(|_| self.is_parked());
        let earlier_snooze =
            earlier.map(|it| Parked { workbin: it.workbin.clone(), due_at: it.due_at, on_due: it.on_due });
        self.park.before_snooze =
            self.inbox().map(|inbox| Box::new(BeforeSnooze { inbox: inbox.clone(), earlier_snooze }));
        self.park.current = Some(Box::new(Parking {
            stage: ParkStage::Parked,
            workbin: parked.workbin.clone(),
            due_at: parked.due_at,
            on_due: parked.on_due,
            seq: event.seq,
            customer_nick: self.customer_nick().to_owned(),
            is_woken_by_customer: false,
            alert_until: None,
        }));
        self.park.has_delivery_failure = false;
        // An undo swaps two snoozes. If both are a person's, the guesses are already dropped.
        self.park.is_snoozed_by_rule = event.by == Actor::System || is_undo && !self.park.is_snoozed_by_rule;
        self.routing.is_waiting = false;
        self.routing.preferred_agent = None;
        self.routing.changed_seq = event.seq;
        self.reset_idle(event);
    }

    fn apply_unparked(&mut self, event: &Event, unparked: &Unparked) {
        // With its old time, the conversation would overtake every queue.
        if let Some(entry) = &mut self.routing.queue_entry {
            entry.since = event.at;
        }
        self.reset_idle(event);
        if unparked.reason != UnparkReason::Staff {
            self.drop_guesses_if_taken();
        }
        let Some(parking) = &mut self.park.current else { return };
        match unparked.reason {
            UnparkReason::Pull | UnparkReason::Staff => self.park.current = None,
            UnparkReason::CustomerMessage | UnparkReason::Due => {
                (parking.stage, parking.due_at, parking.seq) = (ParkStage::Woken, event.at, event.seq);
                parking.is_woken_by_customer = unparked.reason == UnparkReason::CustomerMessage;
                parking.alert_until = unparked.alert_until;
            }
        }
    }

    /// The agent for whom a person snoozed it has taken it, unless the snooze is undone.
    fn drop_guesses_if_taken(&mut self) {
        let has_agent = self.park.current.as_deref().and_then(Parking::workbin_agent).is_some();
        if has_agent && !self.park.is_snoozed_by_rule {
            (self.routing.guessed_queue, self.routing.guessed_assignee) = (None, None);
        }
    }

    /// Only `Unparked` and the close end the stage `Parked`.
    fn advance_parking(&mut self, event: &Event) {
        let Some(stage) = self.park.current.as_ref().map(|parking| parking.stage) else { return };
        let is_taken = self.routing.assignment.is_some()
            || self.present.iter().any(PresentParty::is_serving)
            || matches!(event.kind, EventKind::Transferred(_));
        if self.closed.is_some() || stage != ParkStage::Parked && is_taken {
            self.park.current = None;
        } else if let Some(parking) = self.park.current.as_mut().filter(|_| stage != ParkStage::Parked) {
            if matches!(event.kind, EventKind::Queued { .. }) {
                parking.stage = ParkStage::Queued;
            } else if stage == ParkStage::Woken
                && matches!(event.kind, EventKind::Step { state: StepState::CustomEntered(_), .. })
            {
                parking.stage = ParkStage::InFlow;
            }
        }
    }

    /// Whether the event is something that a customer wants an answer to. This is what wakes a conversation.
    pub(in crate::session) fn is_customer_request(&self, by: &Actor, kind: &EventKind) -> bool {
        let is_content = matches!(
            kind,
            EventKind::Message { .. }
                | EventKind::Notice(Notice::Url(_) | Notice::File { meta: None, .. })
                | EventKind::AttachmentPending(_)
                | EventKind::Reaction(Reaction { emoji: Some(_), .. })
        );
        let Actor::Party(party) = by else { return false };
        is_content && self.present_party(*party).is_some_and(|here| here.party.role == Role::Customer)
    }
}
