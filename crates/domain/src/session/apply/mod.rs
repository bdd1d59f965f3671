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

use std::collections::BTreeMap;

use holdfast_base::types::Seq;

use crate::session::event::{
    Actor, AfterLeave, ContactIdentified, Event, EventKind, InboxReason, LinkKind, Notice, SessionInit,
    SessionLinked, TAGS_MAX, TagChange, TagScope, TransferTo, messaging_event,
};
use crate::session::state::contact::{ContactState, IDENTIFYING_ATTRIBUTES};
use crate::session::state::corrections::Completion;
use crate::session::{ChatEnd, EventMark, Offer, Phase, Session};

impl Session {
    /// Applies an event to the state.
    pub fn apply(&mut self, event: &Event) {
        self.seq = event.seq;
        self.last_event_at = self.last_event_at.max(event.at);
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
        match &event.kind {
            EventKind::Created(init) => self.apply_created(event, init),
            EventKind::Joined(party) => self.apply_joined(event, party),
            EventKind::Left { party, reason, then } => self.apply_left(event, *party, *reason, *then),
            EventKind::Away { party, .. } => self.update_party(*party, |it| it.away_since = Some(event.at)),
            EventKind::Returned(party) => self.update_party(*party, |present| present.away_since = None),
            EventKind::Message { rich, .. } => self.apply_message(event, rich.as_deref()),
            EventKind::Notice(notice) => self.apply_notice(event, notice),
            EventKind::UserdataChanged { set, removed } => self.apply_userdata(set, removed),
            EventKind::Step { step, state } => self.apply_step(event, step, state),
            EventKind::Queued { queue, priority, since, requirements } => {
                self.apply_requirements(event, queue, requirements.as_deref());
                self.apply_queued(event, queue, *priority, *since);
            }
            EventKind::Offered { reservation, agent, deadline, .. } => {
                self.routing.offer =
                    Some(Offer { reservation: *reservation, agent: agent.clone(), deadline: *deadline });
            }
            EventKind::OfferEnded { reservation, reason } => {
                self.apply_offer_ended(event, *reservation, *reason)
            }
            EventKind::Assigned { reservation, agent, .. } => self.apply_assigned(event, *reservation, agent),
            EventKind::Concluded { reservation, agent, .. } => {
                self.apply_concluded(event, *reservation, agent)
            }
            EventKind::Transferred(target) => self.apply_transferred(target),
            EventKind::CommandAcknowledged { reservation, command } => {
                self.routing
                    .outbox
                    .retain(|entry| (entry.reservation, entry.command) != (*reservation, *command));
            }
            EventKind::Action(action) => self.apply_action(event, action),
            EventKind::Disposition { code } => self.totals.disposition = Some(code.clone()),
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
            EventKind::FileDeleted { file_seq, .. } => self.files.retain(|shared| shared.seq != *file_seq),
            EventKind::IdleAlert { closes_at } => {
                self.idle_times.has_alerted_twice = self.idle_close_at.replace(*closes_at).is_some()
            }
            EventKind::Closed { reason, .. } => {
                self.phase = self.phase.max(Phase::Offline);
                self.closed = Some(ChatEnd { at: event.at, reason: *reason });
                self.routing.is_waiting = false;
                self.idle_close_at = None;
            }
            EventKind::Stopped { .. } => {
                self.phase = Phase::Stopped;
                self.stopped = Some((event.at, event.seq));
                self.routing.is_waiting = false;
            }
        }
    }

    fn apply_userdata(&mut self, set: &BTreeMap<String, String>, removed: &[String]) {
        let guess = self.guess_behind_rule_queue();
        self.data.extend(set.iter().map(|(key, value)| (key.clone(), value.clone())));
        self.data.retain(|key, _| !removed.contains(key));
        self.drop_rule_queue_if_wrong(guess);
    }

    fn apply_created(&mut self, event: &Event, init: &SessionInit) {
        let mut init = init.clone();
        self.data = std::mem::take(&mut init.data);
        self.init = Some(Box::new(init));
        self.created_at = event.at;
        self.last_activity_at = event.at;
        self.phase = Phase::Online;
    }

    const fn reset_idle(&mut self, event: &Event) {
        self.last_activity_at = event.at;
        self.idle_close_at = None;
    }
}

impl Session {
    fn apply_contact(&mut self, event: &Event) {
        let is_from_channel = self.channel_party().is_some_and(|party| event.by == Actor::Party(party));
        let contact = &mut self.contact;
        if let EventKind::Identified(link) = &event.kind {
            contact.confirm(link);
        } else if let EventKind::TagsChanged(change) = &event.kind
            && change.scope == TagScope::Contact
        {
            contact.change_tags(event.seq, change);
        } else if is_from_channel && matches!(event.kind, EventKind::Notice(Notice::NickChanged(_))) {
            contact.unseen_value_seq = Some(event.seq);
        } else if let EventKind::UserdataChanged { set, .. } = &event.kind
            && IDENTIFYING_ATTRIBUTES.iter().any(|(_, key)| set.contains_key(*key))
        {
            if contact.identification.as_ref().is_some_and(|link| link.is_linked()) {
                contact.unseen_value_seq = Some(event.seq);
            } else {
                contact.unseen_identifier_event = Some((event.at, event.seq));
            }
        }
    }
}

impl ContactState {
    fn confirm(&mut self, link: &ContactIdentified) {
        let settled =
            self.unseen_identifier_event.take_if(|(_, seq)| link.is_linked() || *seq <= link.covered_seq);
        self.unseen_value_seq = self.unseen_value_seq.max(settled.map(|(_, seq)| seq));
        self.pending_tags.take_if(|tags| tags.last_seq <= link.covered_seq);
        self.unseen_value_seq.take_if(|seq| *seq <= link.covered_seq);
        self.identification = Some(Box::new(link.clone()));
    }

    fn change_tags(&mut self, seq: Seq, change: &TagChange) {
        let pending = self.pending_tags.get_or_insert_default();
        let is_untouched = |tag: &String| !change.add.contains(tag) && !change.remove.contains(tag);
        pending.last_seq = seq;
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
        match &event.kind {
            EventKind::Completing(plan) => {
                let completion = Completion { plan: *plan, is_interrupted: false, by: event.by.clone() };
                self.corrections.get_or_insert_default().completion = Some(completion);
            }
            EventKind::CompletionCanceled => {
                self.corrections.get_or_insert_default().completion = None;
                // Its list rows were deleted, and a deleted key cannot be used again.
                if let Some(inbox) = &mut self.inbox.current {
                    inbox.last_assignment = EventMark { at: event.at, seq: event.seq };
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

    fn apply_link(&mut self, event: &Event, link: &SessionLinked) {
        match link.kind {
            LinkKind::MergedInto => self.corrections.get_or_insert_default().merged_into = Some(link.session),
            LinkKind::MergedFrom if !self.merged_from().contains(&link.session.to_string()) => {
                self.corrections.get_or_insert_default().merged_from.push(link.session.to_string());
            }
            LinkKind::Reopens => self.corrections.get_or_insert_default().is_reopened_by_staff = true,
            LinkKind::MergedFrom
            | LinkKind::ForwardAnswered
            | LinkKind::ForwardFailed
            | LinkKind::Redirected => {}
        }
        // As after a message, staff must see it before they snooze, complete or merge the conversation.
        if !matches!(link.kind, LinkKind::MergedInto | LinkKind::Reopens) {
            self.park.last_customer_seq = event.seq;
        }
        if let Some(since) = link.waiting_since {
            self.waits.add_agent_request(since.min(event.at));
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events change nothing that needs attention")]
    fn interrupts_completion(&self, event: &Event) -> bool {
        match &event.kind {
            EventKind::InboxChanged(changed) => {
                matches!(
                    changed.reason,
                    InboxReason::Assigned
                        | InboxReason::Snoozed
                        | InboxReason::Woken
                        | InboxReason::ReplyFailed
                )
            }
            EventKind::MessageDeleted(deleted) => deleted.retracted,
            EventKind::Transferred(_) | EventKind::Linked(_) => true,
            _ => self.is_customer_content(event) || self.is_human_reply(event),
        }
    }
}

impl Session {
    fn apply_pull(&mut self, event: &Event) {
        if let EventKind::Transferred(TransferTo::Step { returns_to_agent: returns, .. }) = &event.kind {
            // The agent is concluded by a later event of the same decision.
            self.pull.return_to = self.assignment().filter(|_| *returns).map(|(agent, _)| agent.clone());
            self.routing.is_waiting = false;
            self.reset_idle(event);
        } else if let EventKind::Assigned { .. } | EventKind::Queued { .. } | EventKind::Transferred(_) =
            &event.kind
        {
            self.pull.return_to = None;
        }
    }
}

impl Session {
    fn apply_tags(&mut self, event: &Event) {
        if let EventKind::TagsChanged(change) = &event.kind
            && change.scope == TagScope::Conversation
        {
            self.tags.names.retain(|tag| !change.remove.contains(tag) && !change.add.contains(tag));
            self.tags.names.extend(change.add.iter().cloned());
            if self.acting_agent(&event.by).is_some() {
                let rejected = &mut self.tags.removed_by_staff;
                rejected.retain(|tag| !change.remove.contains(tag) && !change.add.contains(tag));
                rejected.splice(..0, change.remove.iter().cloned());
                rejected.truncate(TAGS_MAX);
            }
        }
    }
}
