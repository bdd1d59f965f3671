//! What staff, the customer and the provider do once a conversation has closed, or to close it.

use holdfast_base::types::{Audience, MessageId, PartyId, Seq};
use holdfast_config::center::flow::survey;

use super::{ANSWER, Kind, Step, World};
use crate::session::Phase;
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, Input};

impl World {
    /// After the close, the customer sends "2". It is a rating only if the survey has sent its own question.
    pub(super) fn type_number(&mut self) {
        if self.latest.session.phase() != Phase::Offline || self.setup.channel.is_none() {
            return;
        }
        self.deliver(DeliveryOutcome::Sent);
        let is_survey = |event: &&Event| matches!(&event.kind, EventKind::Step { state: StepState::CustomEntered(step), .. } if step.flow == survey::FLOW_NAME);
        let mut of_survey = self.latest.events.iter().skip_while(|event| !is_survey(event));
        let was_asked = of_survey
            .any(|event| event.audience == Audience::All && matches!(event.kind, EventKind::Message { .. }));
        let before = self.latest.session.seq();
        let message = ChannelMessage { text: "2".into(), ..ChannelMessage::default() };
        if self.receive(self.channel_event(ChannelEventKind::Message(message))) {
            if !was_asked {
                self.record(Kind::Request, before.next(), true);
            } else if self.latest.session.open_follow_up().is_some() {
                // It may be the comment on a low rating.
                self.record(Kind::PossibleRequest, Seq(0), true);
            }
        } else {
            self.customer_sends(Some("2"), Kind::Request);
        }
    }

    /// The provider rejects the next message for now.
    pub(super) fn delay_next_send(&mut self) {
        for _ in 0..=u8::from(self.latest.session.has_unstarted_email()) {
            let Some(next) = self.latest.session.next_send().filter(|next| !next.is_retrying) else { return };
            let record = DeliveryRecorded::new(next.target, next.message_seq, DeliveryOutcome::Retrying);
            self.act(Actor::System, Act::RecordDelivery(record));
        }
    }

    /// Whether the customer lacks a person's answer that is being retried, and staff have not dismissed that.
    pub fn lacks_delayed_answer(&self) -> bool {
        let Some(next) = self.latest.session.next_send().filter(|next| next.is_retrying) else {
            return false;
        };
        let key = (self.earlier.len(), next.message_seq);
        let closed = self.latest.session.closed.map(|closed| closed.at);
        let is_resolved =
            |event: &Event| matches!(event.kind, EventKind::FollowUpResolved(_)) && Some(event.at) > closed;
        self.oracle.entries.iter().any(|it| it.key == key && it.kind == Kind::Answer)
            && !self.latest.events.iter().any(is_resolved)
    }

    /// An entry for an action or a delay keeps its time if the customer turns out to wait.
    pub(super) fn record_listing(&mut self) {
        let session = &self.latest.session;
        let Some(entry) = session.open_follow_up() else { return };
        let mut later = self.latest.events.iter().filter(|event| event.seq > entry.listed_seq);
        let has_outlived_dismissal = later.any(|event| matches!(event.kind, EventKind::FollowUpResolved(_)));
        if session.is_reply_delayed() || session.dismissible_follow_up().is_none() || has_outlived_dismissal {
            self.record_at(Kind::PossibleRequest, entry.waiting_since);
        }
    }

    /// A person answers the same customer in another thread. A node of 0.6.0 reports that to this one.
    pub(super) fn answer_elsewhere(&mut self) {
        let resolved =
            FollowUpResolved { replied_in: Some(super::merges::OTHER_SESSION), is_other_thread: true };
        for play in self.earlier.iter_mut().chain([&mut self.latest]) {
            let (id, act) = (MessageId("answered".into()), Act::ResolveFollowUp(resolved));
            play.input(&Input::Request(ActRequest { by: Actor::System, id, known_seq: None, act }));
        }
    }

    /// The store is restored from a backup of this moment. The worker then fails what waited to be sent.
    pub(super) fn restore_backup(&mut self) {
        self.latest.restored_at = Some(self.latest.now);
        self.latest.take_over();
        self.deliver(DeliveryOutcome::Failed);
    }

    /// Staff dismiss the customer in every conversation.
    pub(super) fn dismiss(&mut self, step: Step, variant: usize) {
        let is_dismissed = if step == Step::RemoveCustomer {
            let is_present =
                self.latest.session.phase() == Phase::Online && self.latest.session.has_customer();
            is_present && self.act(self.latest.by("sam"), Act::RemoveParty { party: PartyId(1) })
        } else if self.latest.session.phase() == Phase::Online {
            self.act_as_agent(Act::Dismiss {
                disposition: None,
                note: None,
                is_spam: variant.is_multiple_of(2),
            });
            // Without a wait, it only completes the conversation.
            self.latest.events.iter().any(|event| matches!(event.kind, EventKind::FollowUpResolved(_)))
        } else {
            self.act_as_agent(Act::ResolveFollowUp(FollowUpResolved {
                replied_in: None,
                is_other_thread: false,
            }))
        };
        if is_dismissed {
            self.resolve_earlier(false);
            self.record(Kind::Dismissal, Seq(0), true);
        }
    }

    pub(super) fn follow_up(&mut self, variant: usize) {
        let is_member = self.latest.center.is_team_member(&self.current_agent(), "main");
        if self.latest.session.open_follow_up().is_none() || !is_member {
            return;
        }
        let (text, kind) = [(ANSWER, Kind::Answer), ("Let me check", Kind::Promise)][variant % 2];
        let init = Box::new(self.continue_thread());
        let nick = "Ann".into();
        let start = StartOnChannel {
            init,
            customer_nick: nick,
            text: text.into(),
            rich: None,
            reservation: None,
            is_follow_up: true,
            email: None,
        };
        assert!(self.act_as_agent(Act::StartOnChannel(Box::new(start))), "{}", self.latest.output);
        self.is_connected = self.setup.channel.is_some();
        let seq = self.message_after(Seq(0), Some(text)).expect("the reply");
        self.record(kind, seq, self.setup.channel.is_none());
        self.resolve_earlier(true);
    }
}
