//! Tracks the reply deadlines. Their start follows from the fold in `waiting`.

use holdfast_base::types::{AssignedVia, Audience, Role, Seq, Time};

use crate::session::Session;
use crate::session::event::{Actor, DeadlineKind, Event, EventKind, LeaveReason, Notice, TransferTo};
use crate::session::state::deadlines::DeadlineState;

impl Session {
    /// Runs after the fold. `had_reply` tells whether a person's message stood before the event.
    pub(in crate::session::apply) fn apply_deadlines(&mut self, event: &Event, had_reply: bool) {
        let has_reply = self.waits.replied_at().is_some();
        // Until a customer has joined, only a party's message counts.
        if self.is_human_reply(event) && (self.waits.is_tracked || matches!(event.by, Actor::Party(_))) {
            self.deadlines.end_wait();
            self.deadlines.has_first_reply = true;
            self.waits.deadline_counts_from.get_or_insert(self.created_at);
        } else if has_reply != had_reply && self.waits.forgotten_up_to == Seq(0) && self.closed.is_none() {
            // The only reply was lost or resent.
            self.deadlines.has_first_reply = has_reply;
        }
        self.track_deadline_event(event);
        self.update_deadline_start();
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not concern deadlines")]
    fn track_deadline_event(&mut self, event: &Event) {
        let is_from_agent = self.is_agent_message(event);
        let deadlines = &mut self.deadlines;
        let counts_from = &mut self.waits.deadline_counts_from;
        deadlines.is_unanswered_since_assignment &= !is_from_agent;
        match &event.kind {
            EventKind::Queued { .. } if self.closed.is_none() => {
                counts_from.get_or_insert(event.at);
                self.routing.avoided_agents.extend(deadlines.removed_agent.take());
            }
            // Time without a customer does not count, because there was nobody to reply to.
            EventKind::Joined(party)
                if party.role == Role::Customer
                    && self.present.iter().filter(|here| here.party.role == Role::Customer).count() == 1 =>
            {
                deadlines.assigned_at = deadlines.assigned_at.and(Some(event.at));
                *counts_from = counts_from.and(Some(event.at));
            }
            EventKind::Assigned { via, .. } => deadlines.assign(event.at, *via),
            EventKind::Left { reason: LeaveReason::Removed, .. } if event.by == Actor::System => {
                let agent = self.past_parties.back().and_then(|past| past.agent.as_ref());
                if self.routing.assignment.as_ref().is_some_and(|work| Some(&work.agent) == agent) {
                    deadlines.requeue_count = deadlines.requeue_count.saturating_add(1);
                    deadlines.removed_agent = agent.cloned();
                }
            }
            EventKind::ReplyDeadlineMissed(missed) => {
                deadlines.record_miss(missed.kind);
                if missed.kind != DeadlineKind::Idle {
                    self.waits.missed_deadline_start = deadlines.waiting_since;
                }
            }
            // The flow's next queue step starts the deadline of a first reply again.
            EventKind::Transferred(TransferTo::Step { .. }) => {
                deadlines.end_wait();
                (deadlines.has_first_reply, *counts_from) = (false, None);
            }
            EventKind::Parked(_) | EventKind::Closed { .. } => {
                deadlines.end_wait();
                counts_from.take_if(|_| !deadlines.has_first_reply);
            }
            EventKind::Unparked(_) => *counts_from = counts_from.and(Some(event.at)),
            _ => {}
        }
    }

    /// A deadline that was reported is not reported again when its wait returns.
    pub(in crate::session::apply) fn update_deadline_start(&mut self) {
        let silent_since = self.waits.silent_since().filter(|_| self.closed.is_none() && !self.is_parked());
        let start = if self.inbox.current.is_some() {
            silent_since
        } else {
            silent_since.zip(self.waits.deadline_counts_from).map(|(since, earliest)| since.max(earliest))
        };
        let deadlines = &mut self.deadlines;
        if std::mem::replace(&mut deadlines.waiting_since, start) != start {
            deadlines.is_miss_reported = start.is_some() && start == self.waits.missed_deadline_start;
            let kind =
                if deadlines.has_first_reply { DeadlineKind::NextReply } else { DeadlineKind::FirstReply };
            let idle = deadlines.missed_deadline.filter(|kind| *kind == DeadlineKind::Idle);
            deadlines.missed_deadline = deadlines.is_miss_reported.then_some(kind).or(idle);
        }
    }

    /// Whether an agent, who may be a bot, wrote to the customer.
    fn is_agent_message(&self, event: &Event) -> bool {
        let Actor::Party(party) = event.by else { return false };
        matches!(
            event.kind,
            EventKind::Message { .. } | EventKind::Notice(Notice::File { .. } | Notice::Url(_))
        ) && self.present_party(party).is_some_and(|sender| sender.is_serving())
            && (event.audience == Audience::All
                || matches!(event.audience, Audience::Only(to) if !self.is_staff_party(to)))
    }
}

impl DeadlineState {
    fn assign(&mut self, at: Time, via: AssignedVia) {
        self.assigned_at = Some(at);
        self.removed_agent = None;
        // A conference participant has been in the chat already, and owes a reply only if one is pending.
        self.is_unanswered_since_assignment = via != AssignedVia::Promoted || self.waiting_since.is_some();
    }

    fn record_miss(&mut self, kind: DeadlineKind) {
        self.missed_count = self.missed_count.saturating_add(1);
        self.missed_deadline = Some(kind);
        match kind {
            DeadlineKind::FirstReply | DeadlineKind::NextReply => self.is_miss_reported = true,
            DeadlineKind::Idle => self.is_unanswered_since_assignment = false,
        }
    }

    const fn end_wait(&mut self) {
        (self.waiting_since, self.missed_deadline) = (None, None);
        (self.is_miss_reported, self.is_unanswered_since_assignment) = (false, false);
    }
}
