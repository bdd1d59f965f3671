//! What a decision rests on and what comes of it. Never decides.

use crate::center::flow::templates::TemplateError;
use crate::center::{Center, Queue, Service};
use crate::masking::Masks;
use crate::session::Hidden;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::input::ReservationReply;
use crate::types::{AgentId, Audience, MessageId, PartyId, Role, Seq, Time};

/// What the session lives by, and the little it must know of the world; put together by the worker for each decision.
#[derive(Clone, Copy, Debug)]
pub struct DecisionContext<'a> {
    /// Its service, in the version in force.
    pub service: &'a Service,
    /// The service's queue.
    pub queue: &'a Queue,
    /// Whether it is within the opening hours.
    pub open: bool,
    /// When it closed, if that was seen.
    pub closed_at: Time,
    /// Whether somebody is signed in for the queue, as far as routing knows.
    pub staffed: bool,
    /// How many others wait in the queue.
    pub waiting: u32,
    /// The contact center as it is now: agents, their roles and the queues that one can send on to are looked up here.
    pub center: &'a Center,
    /// The other queues, for conditions of a flow of one's own.
    pub queues: &'a dyn Queues,
    /// What its service hides; nothing below level 2.
    pub masks: &'a Masks,
}

/// What is known of queues: a hint, never a promise.
pub trait Queues: std::fmt::Debug + Sync {
    /// How many wait in a queue, and whether somebody is signed in for it.
    fn queue(&self, name: &str) -> (u32, bool);
}

/// Nobody waits, and everybody is there.
impl Queues for () {
    fn queue(&self, _: &str) -> (u32, bool) {
        (0, true)
    }
}

impl DecisionContext<'_> {
    /// Whether an agent is a program.
    #[must_use]
    pub fn is_bot(&self, agent: &AgentId) -> bool {
        self.center.agents.get(agent).is_some_and(|agent| agent.is_bot)
    }

    /// As what an agent serves.
    pub(crate) fn role_of(&self, agent: &AgentId) -> Role {
        if self.is_bot(agent) { Role::Bot } else { Role::Agent }
    }

    /// Whether all nodes understand this level of what is stored. Fields and kinds of events that came with a level are written only then;
    /// below it an event is as releases before know it.
    #[must_use]
    pub const fn has_level(&self, level: u32) -> bool {
        self.center.level >= level
    }
}

/// An event before the worker gives it its place and time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// Who causes it.
    pub by: Actor,
    /// Who may see it.
    pub audience: Audience,
    /// The asker's id, on the first draft of an [`crate::session::input::ActRequest`].
    pub id: Option<MessageId>,
    /// What happens.
    pub what: EventKind,
    /// What was hidden in it.
    pub hidden: Hidden,
}

impl Draft {
    /// The event at its place and time: `at` is the later of the owner's clock and the session's latest event.
    #[must_use]
    pub fn at(self, seq: Seq, at: Time) -> Event {
        let masked = self.hidden.places;
        Event { seq, at, by: self.by, audience: self.audience, id: self.id, masked, what: self.what }
    }
}

/// Something that is shown and forgotten: it has no `seq` and is never stored.
#[derive(Clone, PartialEq, Eq)]
pub struct Ephemeral {
    /// Whose.
    pub party: PartyId,
    /// Who may see it; the sender need not.
    pub audience: Audience,
    /// Typing began or ended.
    pub on: bool,
    /// The text so far; only for readers who [`crate::session::Reader::may_preview`].
    pub preview: Option<String>,
}

/// What the caller gets besides the `seq` and time of the first event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Receipt {
    /// Nothing.
    #[default]
    None,
    /// A party to speak as.
    Joined {
        /// Which.
        party: PartyId,
    },
}

/// What an input makes happen.
///
/// An ask that would change nothing (leaving or closing twice, setting the data that is there, reading up to where one
/// has read) succeeds without drafts: nothing is stored, its id is not remembered, the answer names the session's
/// present `seq`. Repeating it is judged anew, which is harmless because such asks describe a state and not a change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decision {
    /// The events, in order.
    pub drafts: Vec<Draft>,
    /// What is shown and forgotten.
    pub ephemeral: Vec<Ephemeral>,
    /// The answer to an agent's journal, to be given when all of the session up to here is published.
    pub told: Option<ReservationReply>,
    /// What the caller gets.
    pub receipt: Receipt,
    /// In how many places the input was masked.
    pub masked: u32,
    /// Templates that failed, for the log and the metric.
    pub template_failures: Vec<TemplateFailure>,
}

/// A template that could not be rendered. Holds no customer data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TemplateFailure {
    /// Where it is configured, such as `flow.shop.hello` or `service.shop.greeting`.
    pub template: String,
    /// Why it failed.
    pub error: TemplateError,
}
