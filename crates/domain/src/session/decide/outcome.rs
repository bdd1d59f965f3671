//! The context of a decision, and its result.

use holdfast_base::codec::Redacted;
use holdfast_base::types::routing::WaitEstimate;
use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, Role, Seq, Time};
use holdfast_config::center::flow::templates::TemplateError;
use holdfast_config::center::{Center, Features, Queue, Service};
use holdfast_text::masking::Masks;

use crate::session::MaskedParts;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::input::ReservationReply;
use crate::session::waiting::RETURNED_WAIT_KEY;

/// The configuration and outside facts that a decision depends on. The worker builds it for each decision.
#[derive(Clone, Copy, Debug)]
pub struct DecisionContext<'a> {
    pub service: &'a Service,
    pub service_queue: &'a Queue,
    pub is_service_open: bool,
    /// When the opening hours last ended, if that was observed.
    pub hours_ended_at: Time,
    pub restored_at: Option<Time>,
    /// Whether an agent is signed in for the queue, as far as routing knows.
    pub is_staffed: bool,
    pub others_waiting: u32,
    /// The active configuration, for agents, their roles and transfer targets.
    pub center: &'a Center,
    /// All queues, for the conditions of a custom flow.
    pub queues: &'a dyn QueueLookup,
    pub masks: &'a Masks,
}

/// Queue statistics, which may be stale.
pub trait QueueLookup: std::fmt::Debug + Sync {
    /// The length of a queue, and whether an agent is signed in for it.
    fn length_and_staffing(&self, name: &str) -> (u32, bool);

    /// The number of a queue's agents with free capacity, and the estimated wait in seconds of a conversation
    /// that enters it now. By default one agent is free if the queue is staffed and empty.
    fn free_agents_and_wait(&self, name: &str) -> (u32, Option<u32>) {
        if self.length_and_staffing(name) == (0, true) { (1, Some(0)) } else { (0, None) }
    }

    /// The session's own position and estimated wait in a queue, if the matchmaker has reported them.
    fn estimate(&self, _name: &str) -> Option<WaitEstimate> {
        None
    }
}

/// Every queue is empty and staffed.
impl QueueLookup for () {
    fn length_and_staffing(&self, _: &str) -> (u32, bool) {
        (0, true)
    }
}

impl DecisionContext<'_> {
    /// Whether an agent is a program.
    #[must_use]
    pub fn is_bot(&self, agent: &AgentId) -> bool {
        self.center.agents.get(agent).is_some_and(|agent| agent.is_bot)
    }

    pub(crate) fn features(&self) -> Features {
        self.center.features(self.service)
    }

    pub(crate) fn role_of(&self, agent: &AgentId) -> Role {
        if self.is_bot(agent) { Role::Bot } else { Role::Agent }
    }

    /// Whether all nodes support this storage level. Fields and event kinds of a level may be written only
    /// then; below it, events keep the form that earlier releases know.
    #[must_use]
    pub const fn has_storage_level(&self, level: u32) -> bool {
        self.center.level >= level
    }
}

/// An event that has no number and time yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    pub by: Actor,
    pub audience: Audience,
    /// The request's id, on the first draft of an [`crate::session::input::ActRequest`].
    pub request_id: Option<MessageId>,
    pub kind: EventKind,
    pub masked_parts: MaskedParts,
}

impl Draft {
    /// The position of the event that a request's receipt names. It is the first, unless the author of a reply
    /// had to join before it, or the act first took the conversation from a bot or started a wait.
    pub fn receipt_position(drafts: &[Self]) -> usize {
        let prepares = |first: &Self| {
            use EventKind::{Concluded, InboxChanged, Joined, Left, Queued, Step};
            matches!(
                first.kind,
                Joined(_) | Left { .. } | Step { .. } | Queued { .. } | Concluded { .. } | InboxChanged(_)
            ) || matches!(&first.kind, EventKind::UserdataChanged { set, .. } if set.contains_key(RETURNED_WAIT_KEY))
        };
        let own = drafts.iter().position(|draft| draft.request_id.is_some());
        own.filter(|_| drafts.first().is_some_and(prepares)).unwrap_or(0)
    }

    /// The event with its number and time. `at` is the later of the owner's clock and the latest event's
    /// time.
    #[must_use]
    pub fn into_event(self, seq: Seq, at: Time) -> Event {
        let masked = self.masked_parts.masked_count;
        Event {
            seq,
            at,
            by: self.by,
            audience: self.audience,
            request_id: self.request_id,
            masked_count: masked,
            kind: self.kind,
        }
    }
}

/// A typing indicator. It has no `seq` and is never stored.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct TypingSignal {
    pub party: PartyId,
    /// An agent who types in the inbox without having joined. `party` is then 0.
    pub agent: Option<AgentId>,
    /// Who may see it, which need not include the sender.
    pub audience: Audience,
    pub is_typing: bool,
    /// The text so far; only for readers who [`crate::session::Reader::may_preview`].
    pub preview: Option<String>,
}

/// What the caller gets besides the `seq` and time of the first event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReceiptDetail {
    #[default]
    None,
    /// The caller's party.
    Joined { party: PartyId },
}

/// The result of an input.
///
/// A request that would change nothing (leaving or closing twice, setting unchanged data, a read receipt that
/// does not advance) succeeds without drafts. Nothing is stored, its id is not remembered, and the response
/// has the session's current `seq`. A retry is decided again, which is harmless because such a request
/// describes a state, not a change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decision {
    pub drafts: Vec<Draft>,
    pub typing_signals: Vec<TypingSignal>,
    /// The reply to an agent's journal, sent once all events up to here are published.
    pub reservation_reply: Option<ReservationReply>,
    pub receipt: ReceiptDetail,
    pub masked_count: u32,
    pub template_failures: Vec<TemplateFailure>,
}

/// A template that could not be rendered. Holds no customer data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TemplateFailure {
    /// Where it is configured, such as `flow.shop.hello` or `service.shop.greeting`.
    pub config_path: String,
    pub error: TemplateError,
}
