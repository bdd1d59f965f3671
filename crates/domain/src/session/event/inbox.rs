//! The events of the team inbox.

use holdfast_base::codec::{Row, not_redacted};
use holdfast_base::types::{AgentId, Seq, Time};

/// The state of an inbox conversation after a change.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct InboxChanged {
    #[store(1)]
    pub reason: InboxReason,
    /// Otherwise it is snoozed.
    #[store(2)]
    pub is_open: bool,
    #[store(3)]
    pub assignee: Option<AgentId>,
    #[store(4)]
    pub is_unread: bool,
    #[store(5)]
    pub is_unattended: bool,
    #[store(6)]
    pub wait: Option<InboxWait>,
    #[store(7, level = 7)]
    pub urgency: Option<Box<Urgency>>,
}

/// What the queue and the tags mean for an inbox conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Urgency {
    /// The queue's or step's priority plus the tag's.
    #[store(1, level = 7)]
    pub priority: i32,
    /// The conversation's or contact's tag with the highest priority.
    #[store(2, level = 7)]
    pub top_tag: Option<String>,
    /// The reply target, if they change it.
    #[store(3, level = 7)]
    pub reply_target_ms: Option<u64>,
    #[store(4, level = 7)]
    pub queue_hours: Option<String>,
}

impl Urgency {
    /// The part on which deadlines depend.
    pub(crate) fn reply_terms(urgency: Option<&Self>) -> (Option<u64>, Option<&str>) {
        urgency.map_or((None, None), |it| (it.reply_target_ms, it.queue_hours.as_deref()))
    }
}

/// What changed an inbox conversation.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum InboxReason {
    #[store(0)] Entered,
    /// It was taken, assigned or returned to a queue.
    #[store(1)] Assigned,
    #[store(2)] CustomerMessage,
    #[store(3)] Replied,
    #[store(4)] Snoozed,
    /// The snooze ended, or a third party wrote.
    #[store(5)] Woken,
    #[store(6)] Read,
    /// Half of the reply target has passed.
    #[store(7)] Unattended,
    /// A reply was not delivered, or was retracted.
    #[store(8)] ReplyFailed,
    /// Its flow or a bot has it. It is listed for the team, but has not entered the inbox.
    #[store(9)] WithBot,
    /// It is no longer with the bot, because it was queued for offers or parked outside the inbox.
    #[store(10)] Routed,
    /// Its priority or its reply time changed.
    #[store(11, level = 7)] Reprioritized,
}

impl InboxChanged {
    /// Whether the conversation is in the inbox, and not only listed while a bot has it.
    #[must_use]
    pub const fn has_entered(&self) -> bool {
        !matches!(self.reason, InboxReason::WithBot | InboxReason::Routed)
    }
}

/// A period in which a conversation needs an action of staff. Its deadlines change only with its [`Urgency`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct InboxWait {
    #[store(1)]
    pub since: Time,
    /// When half of the reply target has passed.
    #[store(2)]
    pub unattended_at: Time,
    #[store(3)]
    pub due_at: Time,
    /// Whether the customer has heard nothing since their message, so that `due_at` is a deadline. Otherwise
    /// they were promised an answer, or a wake or a failed delivery started it.
    #[store(4)]
    pub is_customer_waiting: bool,
}

impl InboxWait {
    /// A wait whose deadlines the next [`InboxChanged`] sets.
    pub(crate) const fn without_deadlines(since: Time, is_customer_waiting: bool) -> Self {
        Self { since, unattended_at: since, due_at: since, is_customer_waiting }
    }
}

/// An agent has read the conversation up to an event.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Seen {
    #[store(1)]
    pub agent: AgentId,
    #[store(2)]
    pub through_seq: Seq,
}

/// A rule has acted. The events of its effects follow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct RuleApplied {
    #[store(1)]
    pub rule: String,
    /// Its title at that time.
    #[store(2)]
    pub title: String,
    #[store(3)]
    pub skipped_effects: Vec<String>,
    /// Whether it sent its reply, which it does once in a conversation.
    #[store(4)]
    pub has_replied: bool,
    /// Whether it only records that the effects in the inbox must wait, because the flow waits for the contact
    /// directory. Nobody sees such an event.
    #[store(5)]
    pub is_deferred: bool,
    /// The queue that it chose by the language, which takes the place of the service's own.
    #[store(6, level = 7)]
    pub language_queue: Option<String>,
    /// The agent whom it assigned by a language that was only a guess.
    #[store(7, level = 7)]
    pub guessed_assignee: Option<AgentId>,
}

not_redacted!(InboxChanged, RuleApplied, Seen);
