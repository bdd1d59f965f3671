//! Tracks how long a customer has waited for a reply.

use holdfast_base::types::{Audience, Role, Time, Via};

use crate::session::Session;
use crate::session::event::{Actor, DeadlineKind, Event, EventKind, LeaveReason, Notice, Target};
use crate::session::state::center::deadlines::DeadlineState;

impl Session {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events neither start nor end a wait")]
    pub(super) fn apply_deadlines(&mut self, event: &Event) {
        let deadlines = &mut self.deadlines;
        match &event.what {
            EventKind::Message { .. }
            | EventKind::AttachmentPending(_)
            | EventKind::Notice(Notice::File { meta: None, .. } | Notice::Url(_)) => {
                self.track_message(event);
            }
            EventKind::Notice(Notice::File { meta: Some(meta), .. }) if meta.cc.is_some() => {
                self.track_message(event)
            }
            EventKind::Queued { .. } if self.closed.is_none() => {
                if !deadlines.replied {
                    deadlines.wait_from.get_or_insert(event.at);
                }
                self.line.avoid.extend(deadlines.removed.take());
            }
            EventKind::Joined(party)
                if party.role == Role::Customer
                    && self.present.iter().filter(|here| here.party.role == Role::Customer).count() == 1 =>
            {
                deadlines.restart(event.at);
            }
            EventKind::Assigned { via, .. } => deadlines.assign(event.at, *via),
            EventKind::Left { reason: LeaveReason::Removed, .. } if event.by == Actor::System => {
                let agent = self.past.back().and_then(|past| past.agent.as_ref());
                if self.line.work.as_ref().is_some_and(|work| Some(&work.agent) == agent) {
                    deadlines.requeues = deadlines.requeues.saturating_add(1);
                    deadlines.removed = agent.cloned();
                }
            }
            EventKind::ReplyDeadlineMissed(missed) => deadlines.miss(missed.kind),
            // The flow's next queue step starts the wait for a first reply again.
            EventKind::Transferred(Target::Step { .. }) => {
                deadlines.end_wait();
                deadlines.replied = false;
            }
            EventKind::Parked(_) | EventKind::Closed { .. } => deadlines.end_wait(),
            _ => {}
        }
    }

    fn track_message(&mut self, event: &Event) {
        let Actor::Party(party) = event.by else { return };
        let Some(sender) = self.find(party) else { return };
        let (is_customer, serves, is_person) =
            (sender.party.role == Role::Customer, sender.serves(), sender.is_person());
        let is_for_customer = match event.audience {
            Audience::All => true,
            Audience::Only(to) => !self.is_of_staff(to),
            Audience::Staff | Audience::Supervisors | Audience::Nobody => false,
        };
        let deadlines = &mut self.deadlines;
        if is_customer && deadlines.replied {
            deadlines.wait_from.get_or_insert(event.at);
        } else if serves && is_for_customer {
            deadlines.unanswered = false;
            if is_person {
                deadlines.end_wait();
                deadlines.replied = true;
            }
        }
    }
}

impl DeadlineState {
    fn assign(&mut self, at: Time, via: Via) {
        self.assigned_at = Some(at);
        self.removed = None;
        // A conference participant has been in the chat already, and owes a reply only if one is pending.
        self.unanswered = via != Via::Promoted || self.wait_from.is_some();
    }

    /// Time without a customer does not count, because there was nobody to reply to.
    fn restart(&mut self, at: Time) {
        self.assigned_at = self.assigned_at.and(Some(at));
        self.wait_from = self.wait_from.and(Some(at));
    }

    fn miss(&mut self, kind: DeadlineKind) {
        self.missed = self.missed.saturating_add(1);
        self.overdue = Some(kind);
        match kind {
            DeadlineKind::FirstReply | DeadlineKind::NextReply => self.reported = true,
            DeadlineKind::Idle => self.unanswered = false,
        }
    }

    const fn end_wait(&mut self) {
        (self.wait_from, self.overdue) = (None, None);
        (self.reported, self.unanswered) = (false, false);
    }
}
