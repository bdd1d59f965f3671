//! How each event changes the state. This never rejects an event or panics, whatever the order of events,
//! because an old journal must open in every later release.

mod action;
mod chat;
mod consult;
mod deadlines;
mod flow;
mod inbox;
mod messaging;
mod park;
mod routing;

use holdfast_base::types::Seq;

use crate::session::event::{
    Actor, AfterLeave, Event, EventKind, Identified, InboxReason, LinkKind, Linked, Notice, SessionInit,
    TAGS_MAX, TagChange, TagScope, Target, messaging_event,
};
use crate::session::state::contact::{ContactState, IDENTIFYING};
use crate::session::state::corrections::Completion;
use crate::session::{Ended, Mark, Offer, Phase, Session};

impl Session {
    /// Applies an event to the state.
    pub fn apply(&mut self, event: &Event) {
        self.seq = event.seq;
        self.last_at = self.last_at.max(event.at);
        self.after_leave = AfterLeave::Keep;
        self.apply_excerpt(event);
        self.apply_kind(event);
        self.apply_action_dialog(event);
        self.apply_consult(event);
        self.apply_contact(event);
        self.apply_park(event);
        self.apply_pull(event);
        self.apply_tags(event);
        self.apply_messaging(event);
        self.apply_corrections(event);
        let before = self.inbox_facts();
        let had_reply = self.waits.replied_at().is_some();
        self.apply_follow_up(event);
        self.apply_deadlines(event, had_reply);
        self.apply_inbox(event, before);
    }

    fn apply_kind(&mut self, event: &Event) {
        match &event.what {
            EventKind::Created(init) => self.apply_created(event, init),
            EventKind::Joined(party) => self.apply_joined(event, party),
            EventKind::Left { party, reason, then } => self.apply_left(event, *party, *reason, *then),
            EventKind::Away { party, .. } => self.update_party(*party, |here| here.away = Some(event.at)),
            EventKind::Back(party) => self.update_party(*party, |here| here.away = None),
            EventKind::Message { rich, .. } => self.apply_message(event, rich.as_deref()),
            EventKind::Notice(notice) => self.apply_notice(event, notice),
            EventKind::Data { set, removed } => {
                self.data.extend(set.iter().map(|(key, value)| (key.clone(), value.clone())));
                self.data.retain(|key, _| !removed.contains(key));
            }
            EventKind::Step { step, state } => self.apply_step(event, step, state),
            EventKind::Queued { queue, priority, since, requirements } => {
                self.apply_requirements(event, queue, requirements.as_deref());
                self.apply_queued(event, queue, *priority, *since);
            }
            EventKind::Offered { reservation, agent, deadline, .. } => {
                self.line.offer =
                    Some(Offer { reservation: *reservation, agent: agent.clone(), deadline: *deadline });
            }
            EventKind::OfferEnded { reservation, why } => self.apply_offer_ended(event, *reservation, *why),
            EventKind::Assigned { reservation, agent, .. } => self.apply_assigned(event, *reservation, agent),
            EventKind::Concluded { reservation, agent, .. } => {
                self.apply_concluded(event, *reservation, agent)
            }
            EventKind::Transferred(target) => self.apply_transferred(target),
            EventKind::Settled { reservation, command } => {
                self.line
                    .outbox
                    .retain(|entry| (entry.reservation, entry.command) != (*reservation, *command));
            }
            EventKind::Action(action) => self.apply_action(event, action),
            EventKind::Disposition { code } => self.tally.disposition = Some(code.clone()),
            EventKind::Note { .. }
            | EventKind::Identified(_)
            | EventKind::ConsultRequested(_)
            | EventKind::ConsultOffered(_)
            | EventKind::ConsultOfferEnded(_)
            | EventKind::ConsultAccepted(_)
            | EventKind::ConsultEnded(_)
            | EventKind::Parked(_)
            | EventKind::Unparked(_)
            | EventKind::TagsChanged(_)
            | EventKind::ReplyDeadlineMissed(_)
            | EventKind::FollowUpResolved(_)
            | EventKind::InboxChanged(_)
            | EventKind::Seen(_)
            | EventKind::Completing(_)
            | EventKind::CompletionCanceled
            | EventKind::Linked(_)
            | EventKind::RuleApplied(_)
            | messaging_event!()
            | EventKind::Unknown(_) => {}
            EventKind::FileGone { file, .. } => self.files.retain(|shared| shared.seq != *file),
            EventKind::IdleAlert { closes_at } => {
                self.idle.alerted_twice = self.idle_closes.replace(*closes_at).is_some()
            }
            EventKind::Closed { why, .. } => {
                self.phase = self.phase.max(Phase::Offline);
                self.closed = Some(Ended { at: event.at, why: *why });
                self.line.waiting = false;
                self.idle_closes = None;
            }
            EventKind::Stopped { .. } => {
                self.phase = Phase::Stopped;
                self.stopped = Some((event.at, event.seq));
                self.line.waiting = false;
            }
        }
    }

    fn apply_created(&mut self, event: &Event, init: &SessionInit) {
        let mut init = init.clone();
        self.data = std::mem::take(&mut init.data);
        self.init = Some(Box::new(init));
        self.created_at = event.at;
        self.last_talk = event.at;
        self.phase = Phase::Online;
    }

    const fn reset_idle(&mut self, event: &Event) {
        self.last_talk = event.at;
        self.idle_closes = None;
    }
}

impl Session {
    fn apply_contact(&mut self, event: &Event) {
        let is_from_channel = self.channel_party().is_some_and(|party| event.by == Actor::Party(party));
        let contact = &mut self.contact;
        if let EventKind::Identified(link) = &event.what {
            contact.confirm(link);
        } else if let EventKind::TagsChanged(change) = &event.what
            && change.of == TagScope::Contact
        {
            contact.change_tags(event.seq, change);
        } else if is_from_channel && matches!(event.what, EventKind::Notice(Notice::Nick(_))) {
            contact.late_value = Some(event.seq);
        } else if let EventKind::Data { set, .. } = &event.what
            && IDENTIFYING.iter().any(|(_, key)| set.contains_key(*key))
        {
            if contact.link.as_ref().is_some_and(|link| link.is_linked()) {
                contact.late_value = Some(event.seq);
            } else {
                contact.late_identifier = Some((event.at, event.seq));
            }
        }
    }
}

impl ContactState {
    fn confirm(&mut self, link: &Identified) {
        let settled = self.late_identifier.take_if(|(_, seq)| link.is_linked() || *seq <= link.covers);
        self.late_value = self.late_value.max(settled.map(|(_, seq)| seq));
        self.pending_tags.take_if(|tags| tags.seq <= link.covers);
        self.late_value.take_if(|seq| *seq <= link.covers);
        self.link = Some(Box::new(link.clone()));
    }

    fn change_tags(&mut self, seq: Seq, change: &TagChange) {
        let pending = self.pending_tags.get_or_insert_default();
        let is_untouched = |tag: &String| !change.add.contains(tag) && !change.remove.contains(tag);
        pending.seq = seq;
        pending.add.retain(is_untouched);
        pending.add.extend_from_slice(&change.add);
        pending.remove.retain(is_untouched);
        pending.remove.extend_from_slice(&change.remove);
    }
}

impl Session {
    /// Runs before the inbox compares the wait, because the decision that adds a link also reports it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events can only interrupt a completion")]
    fn apply_corrections(&mut self, event: &Event) {
        match &event.what {
            EventKind::Completing(plan) => {
                let completion = Completion { plan: *plan, is_interrupted: false, by: event.by.clone() };
                self.corrections.get_or_insert_default().completion = Some(completion);
            }
            EventKind::CompletionCanceled => {
                self.corrections.get_or_insert_default().completion = None;
                // Its list rows were deleted, and a deleted key cannot be used again.
                if let Some(inbox) = &mut self.inbox.current {
                    inbox.assigned = Mark { at: event.at, seq: event.seq };
                }
            }
            EventKind::Linked(link) => self.apply_link(event, link),
            _ => {}
        }
        if self.completion().is_some()
            && self.interrupts_completion(event)
            && let Some(completion) = &mut self.corrections.get_or_insert_default().completion
        {
            completion.is_interrupted = true;
        }
    }

    fn apply_link(&mut self, event: &Event, link: &Linked) {
        match link.kind {
            LinkKind::MergedInto => self.corrections.get_or_insert_default().merged_into = Some(link.session),
            LinkKind::MergedFrom if !self.merged_from().contains(&link.session.to_string()) => {
                self.corrections.get_or_insert_default().merged_from.push(link.session.to_string());
            }
            LinkKind::Reopens => self.corrections.get_or_insert_default().is_reopened = true,
            LinkKind::MergedFrom
            | LinkKind::ForwardAnswered
            | LinkKind::ForwardFailed
            | LinkKind::Redirected => {}
        }
        // As after a message, staff must see it before they snooze, complete or merge the conversation.
        if !matches!(link.kind, LinkKind::MergedInto | LinkKind::Reopens) {
            self.park.customer_wrote = event.seq;
        }
        if let Some(since) = link.waiting_since {
            self.waits.demand_agent(since.min(event.at));
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events change nothing that needs attention")]
    fn interrupts_completion(&self, event: &Event) -> bool {
        match &event.what {
            EventKind::InboxChanged(changed) => {
                matches!(
                    changed.why,
                    InboxReason::Assigned | InboxReason::Snoozed | InboxReason::Woken | InboxReason::Failed
                )
            }
            EventKind::MessageDeleted(deleted) => deleted.retracted,
            EventKind::Transferred(_) | EventKind::Linked(_) => true,
            _ => self.is_customers_content(event) || self.is_persons_reply(event),
        }
    }
}

impl Session {
    fn apply_pull(&mut self, event: &Event) {
        if let EventKind::Transferred(Target::Step { returns, .. }) = &event.what {
            // The agent is concluded by a later event of the same decision.
            self.pull.return_to = self.assigned().filter(|_| *returns).map(|(agent, _)| agent.clone());
            self.line.waiting = false;
            self.reset_idle(event);
        } else if let EventKind::Assigned { .. } | EventKind::Queued { .. } | EventKind::Transferred(_) =
            &event.what
        {
            self.pull.return_to = None;
        }
    }
}

impl Session {
    fn apply_tags(&mut self, event: &Event) {
        if let EventKind::TagsChanged(change) = &event.what
            && change.of == TagScope::Conversation
        {
            self.tags.names.retain(|tag| !change.remove.contains(tag) && !change.add.contains(tag));
            self.tags.names.extend(change.add.iter().cloned());
            if self.agent_behind(&event.by).is_some() {
                let rejected = &mut self.tags.rejected;
                rejected.retain(|tag| !change.remove.contains(tag) && !change.add.contains(tag));
                rejected.splice(..0, change.remove.iter().cloned());
                rejected.truncate(TAGS_MAX);
            }
        }
    }
}
