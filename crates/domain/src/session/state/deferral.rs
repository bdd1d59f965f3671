//! Conversations whose reply comes later: a left message, or a reply to a customer who is away.
//!
//! The mark is userdata, so that flows, webhooks and staff see it without an event of its own.

use holdfast_base::codec::Row;
use holdfast_base::types::{PartyId, Role, Seq};
use holdfast_config::center::flow::steps::{Step, StepAction};
use holdfast_config::center::{Center, Service};

use crate::session::{DecisionContext, Phase, Session};

/// The userdata key that holds the name of a [`Deferral`]. It stays for the rest of the conversation.
pub const DEFERRAL_KEY: &str = "system.deferred";

/// Why the reply comes later.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum Deferral {
    #[peer(0)] ServiceClosed,
    #[peer(1)] Unstaffed,
    #[peer(2)] QueueFull,
    /// The customer waited for `leave_message_after`, or disconnected while waiting.
    #[peer(3)] SlowWait,
    /// Staff wrote to a customer who was not there.
    #[peer(4)] CustomerAway,
}

impl Deferral {
    const ALL: [Self; 5] =
        [Self::ServiceClosed, Self::Unstaffed, Self::QueueFull, Self::SlowWait, Self::CustomerAway];

    /// Its value in the userdata.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ServiceClosed => "closed",
            Self::Unstaffed => "unstaffed",
            Self::QueueFull => "full",
            Self::SlowWait => "slow",
            Self::CustomerAway => "reply",
        }
    }
}

/// How the customer of an open chat gets a reply. Durations are milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct ReplyOutlook {
    #[peer(1)]
    pub deferral: Option<Deferral>,
    /// The conversation is kept only once the customer has written.
    #[peer(2)]
    pub needs_message: bool,
    /// The reply could be emailed, but no address is known.
    #[peer(3)]
    pub needs_email_address: bool,
    #[peer(4)]
    pub emails_unread: bool,
    #[peer(5)]
    pub is_parked: bool,
    /// The configured deadline of the next reply.
    #[peer(6)]
    pub reply_within_ms: Option<u64>,
    /// How long the customer may be away; `None` is without limit.
    #[peer(7)]
    pub leave_after_ms: Option<u64>,
}

impl Session {
    /// Why the reply comes later, if it does.
    pub fn deferral(&self) -> Option<Deferral> {
        let name = self.data.get(DEFERRAL_KEY)?;
        Deferral::ALL.into_iter().find(|deferral| deferral.name() == name)
    }

    /// Whether it is deferred, and the customer has written nothing that an agent could answer.
    pub(crate) fn needs_message(&self) -> bool {
        self.deferral().is_some_and(|reason| reason != Deferral::CustomerAway) && !self.has_message()
    }

    pub(crate) fn is_answered_by_person(&self, service: &Service) -> bool {
        self.first_human_reply().is_some() && self.waiting_since(service).is_none() && !self.needs_message()
    }

    /// Whether the customer enters the queue only with a message. An unstaffed queue takes them at once,
    /// because an agent may sign in while they wait.
    pub(crate) fn needs_message_to_queue(&self) -> bool {
        self.needs_message() && self.routing.queue_entry.is_none() && !self.met_unstaffed_queue()
    }

    /// Whether the customer is in such a queue without a message, so that nothing is kept if they go.
    pub(crate) fn is_queued_without_message(&self) -> bool {
        self.routing.is_waiting && self.met_unstaffed_queue() && self.needs_message()
    }

    fn met_unstaffed_queue(&self) -> bool {
        self.deferral() == Some(Deferral::Unstaffed) && self.first_human_reply().is_none()
    }

    /// A choice is enough once it has led to a staffed queue, because the customer then waits for a person.
    fn has_message(&self) -> bool {
        let is_enough =
            !self.park.lacks_message || self.routing.queue_entry.is_some() && !self.met_unstaffed_queue();
        self.park.last_customer_seq > Seq(0) && is_enough || self.channel().is_some()
    }

    fn flow_step<'a>(&self, center: &'a Center) -> Option<(usize, &'a Step)> {
        let at = self.flow.as_ref()?;
        let (_, flow) = center.flow(&at.custom_step.as_ref()?.flow)?;
        let step_index = flow.step_index(&at.step)?;
        Some((step_index, flow.steps.get(step_index)?))
    }

    /// The `ask` or `bot` step without a time limit that keeps an unanswered customer out of the queue. The
    /// sender of an email has until the idle alert instead.
    pub(crate) fn blocking_step(&self, rules: &DecisionContext<'_>) -> Option<usize> {
        let step_index = self.step_awaiting_customer(rules.center)?;
        self.hands_over(rules.center, rules.service, self.is_reply_promised(rules)).then_some(step_index)
    }

    fn step_awaiting_customer(&self, center: &Center) -> Option<usize> {
        let (step_index, step) = self.flow_step(center)?;
        let bot = self.flow.as_ref()?.custom_step.as_ref()?.bot.as_ref();
        let waits = matches!(step.verb, StepAction::Ask(_) | StepAction::Bot(_))
            && bot.is_none_or(|bot| bot.pending_turns.is_empty())
            && step.within.is_none()
            && !self.routing.is_waiting
            && self.has_customer()
            && !self.has_serving_party_except(None)
            && !self.is_on_email();
        waits.then_some(step_index)
    }

    fn hands_over(&self, center: &Center, service: &Service, is_promised: bool) -> bool {
        self.has_message()
            && (is_promised || center.features(service).leave_message)
            && self.needs_handover(service, is_promised)
    }

    /// Whether the question of a queued customer becomes a left message if they disconnect.
    pub(crate) fn keeps_question_on_disconnect(&self, center: &Center, service: &Service) -> bool {
        self.routing.is_waiting
            && self.deferral().is_none()
            && self.has_message()
            && !self.has_serving_party_except(None)
            && !self.flow_step(center).is_some_and(|(_, step)| step.handles_timeout())
            && center.features(service).leave_message
    }

    /// Whether it is deferred and kept, whether or not the customer stays.
    pub fn is_left_message(&self) -> bool {
        self.deferral().is_some() && !self.needs_message()
    }

    /// Whether this party is the only customer, and has left a message that is queued or has no reply yet.
    pub(crate) fn awaits_promised_reply(&self, party: PartyId) -> bool {
        let customers = self.present.iter().filter(|here| here.party.role == Role::Customer);
        self.phase == Phase::Online
            && self.is_left_message()
            && (self.routing.is_waiting
                || !self.deadlines.has_first_reply
                || self.inbox().is_some_and(|it| it.wait.is_some()))
            && customers.map(|here| here.party.id).eq([party])
    }

    /// Whether the rules of asynchronous chat apply, because of the service or of this conversation.
    #[must_use]
    pub fn is_asynchronous(&self, service: &Service) -> bool {
        service.asynchronous.enabled || self.is_left_message() || self.inbox().is_some()
    }

    /// Whether a deferred reply can be emailed, given an address.
    pub(crate) fn can_email_reply(&self, center: &Center) -> bool {
        self.deferral().is_some() && self.channel().is_none() && center.can_email(self.service())
    }

    pub(crate) fn asks_email(&self, center: &Center) -> bool {
        self.can_email_reply(center)
            && (self.messaging.notify.email.is_none() || self.has_email_bounced())
            && self.email_address().is_none()
            && !self.has_had_guest()
    }

    /// `None` unless the chat is open.
    #[must_use]
    pub fn reply_outlook(&self, center: &Center) -> Option<ReplyOutlook> {
        let service = center.services.get(self.service()).filter(|_| self.phase == Phase::Online)?;
        let customer = self.present.iter().find(|here| here.party.role == Role::Customer)?;
        let deadlines = center.reply_deadlines(service, self.last_queue().unwrap_or(&service.queue));
        let emails = self.messaging.notify.email.as_deref();
        let stays = self.channel().is_some()
            || self.stays_while_away(customer, service)
            || self.step_awaiting_customer(center).is_some() && self.hands_over(center, service, false)
            || self.keeps_question_on_disconnect(center, service);
        let is_answered_in_queue =
            self.routing.is_waiting && self.inbox().is_none() && self.is_answered_by_person(service);
        Some(ReplyOutlook {
            deferral: self.deferral().filter(|_| !is_answered_in_queue),
            needs_message: self.needs_message() && !self.has_serving_party_except(None),
            needs_email_address: self.asks_email(center) && !is_answered_in_queue,
            emails_unread: center.can_email(self.service())
                && emails.is_some_and(|emails| self.target(emails.target).is_some()),
            is_parked: self.paused_parking().is_some(),
            reply_within_ms: if self.inbox().is_some() {
                // A tag's target is internal.
                let queue = center.queues.get(self.last_queue().unwrap_or(&service.queue));
                queue.and_then(|queue| queue.reply_target).or(service.reply_target)
            } else if self.deadlines.has_first_reply {
                deadlines.next_reply
            } else {
                deadlines.first_reply
            },
            leave_after_ms: (!stays).then_some(service.timers.leave_after),
        })
    }
}
