//! How each event changes the state. This never rejects an event or panics, whatever the order of events,
//! because an old journal must open in every later release.

mod action;
mod chat;
mod consult;
mod contact;
mod corrections;
mod deadlines;
mod flow;
mod inbox;
mod messaging;
mod park;
mod pull;
mod routing;
mod tags;

use crate::session::event::{AfterLeave, Event, EventKind, SessionInit, messaging_event};
use crate::session::{Ended, Offer, Phase, Session};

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
