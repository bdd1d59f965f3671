//! The state of the team inbox. An inbox conversation is a parked one that wakes into a list instead of a
//! queue, and whose assignee reserves no capacity.

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::{AgentId, Alert, InboxAlert, Seq, Time};
use holdfast_config::center::Center;

use crate::session::event::{InboxReason, InboxWait, Urgency};
use crate::session::{Phase, Session};

/// The userdata key of a conversation that was completed as spam.
pub const SPAM_KEY: &str = "system.spam";
pub(crate) const UNSEEN_MENTIONS_MAX: usize = 16;
/// For how long an alert is worth sending, in milliseconds. After that the agent's list shows it.
const ALERT_TTL_MS: u64 = 30_000;

/// The event that started a condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct EventMark {
    #[store(1)]
    pub at: Time,
    #[store(2)]
    pub seq: Seq,
}

/// A conversation in the inbox.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Inbox {
    #[store(1)]
    pub assignee: Option<AgentId>,
    /// The last change of assignee or queue, or the end of the last snooze.
    #[store(2)]
    pub last_assignment: EventMark,
    /// `None` while it is snoozed.
    #[store(3)]
    pub open_since: Option<EventMark>,
    /// Set while it is open, and has no assignee or has waited for half of its reply target.
    #[store(4)]
    pub unattended_since: Option<EventMark>,
    /// The latest event that the assignee has not seen.
    #[store(5)]
    pub last_unread: Option<EventMark>,
    #[store(6)]
    pub wait: Option<InboxWait>,
    #[store(7, level = 7)]
    pub urgency: Option<Box<Urgency>>,
    #[store(8, level = 7)]
    pub priority_changed_seq: Seq,
}

impl Inbox {
    /// Lists and assignment put a higher one first.
    #[must_use]
    pub fn priority(&self) -> i32 {
        self.urgency.as_ref().map_or(0, |it| it.priority)
    }
}

/// A mention that its agent has not seen.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct UnseenMention {
    #[store(1)]
    pub agent: AgentId,
    #[store(2)]
    pub mark: EventMark,
}

#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub(crate) struct InboxState {
    /// Kept after the close, so that the thread's next conversation inherits the assignee.
    #[store(1)]
    pub(crate) current: Option<Box<Inbox>>,
    /// The cause of a change that no `InboxChanged` has reported yet.
    #[store(2)]
    #[show]
    pub(crate) unreported_change: Option<InboxReason>,
    #[store(3)]
    pub(crate) mentions: Vec<UnseenMention>,
    /// The agents who were mentioned most recently. They may read it and write notes.
    #[store(4)]
    pub(crate) mentioned_agents: Vec<AgentId>,
    /// The author of the latest reply; `None` if it came from the provider's own app.
    #[store(5)]
    pub(crate) last_replier: Option<AgentId>,
    #[store(6)]
    pub(crate) last_reply_seq: Option<Seq>,
    /// The latest reply of any other author.
    #[store(7)]
    pub(crate) last_other_reply_seq: Option<Seq>,
    /// How it is listed while its flow or a bot has it.
    #[store(8, default)]
    pub(crate) bot_listing: Option<Box<Inbox>>,
    #[store(12, default)]
    pub(crate) replied_rules: Vec<String>,
    /// The rules that act when it enters the inbox, unless a bot gets it first. From the first one that
    /// reads the contact, they need not have matched.
    #[store(13, default)]
    pub(crate) deferred_rules: Vec<String>,
    /// Whether staff have left it unassigned in a queue. Only an escalation then moves it.
    #[store(20, level = 7)]
    pub(crate) is_returned_to_queue: bool,
    /// The userdata keys that staff changed most recently. No rule sets them.
    #[store(21, level = 7)]
    pub(crate) staff_edited_keys: Vec<String>,
}

not_redacted!(EventMark, Inbox, UnseenMention);

impl Session {
    /// Its state in the inbox, until it is closed or transferred to a flow step.
    #[must_use]
    pub fn inbox(&self) -> Option<&Inbox> {
        self.inbox.current.as_deref().filter(|_| self.phase == Phase::Online)
    }

    /// How the team's lists show it while its flow or a bot has it.
    pub(crate) fn bot_listing(&self) -> Option<&Inbox> {
        self.inbox.bot_listing.as_deref().filter(|_| self.phase == Phase::Online)
    }

    /// Its state in the team's lists: in the inbox, or with the bot.
    pub(crate) fn listing(&self) -> Option<&Inbox> {
        self.inbox().or_else(|| self.bot_listing())
    }

    /// Whether it is listed, and a close by someone who has read up to this event would be rejected.
    #[must_use]
    pub fn has_news_after(&self, seq: Seq) -> bool {
        self.listing().is_some() && self.park.last_customer_seq > seq
    }

    /// The mentions that their agents have not seen.
    #[must_use]
    pub fn unseen_mentions(&self) -> &[UnseenMention] {
        &self.inbox.mentions
    }

    /// Whether it is listed in an inbox in which this agent may read and act.
    #[must_use]
    pub fn is_inbox_member(&self, center: &Center, agent: &AgentId) -> bool {
        self.listing().is_some() && center.is_team_member(agent, self.unit())
    }

    pub(crate) fn inbox_assignee(&self) -> Option<&AgentId> {
        self.inbox()?.assignee.as_ref()
    }

    /// The recent alerts for the assignee and for mentioned agents. Unlike effects, they are not repeated and
    /// do not keep the conversation in memory.
    pub fn inbox_alerts(&self, now: Time) -> Vec<(AgentId, Alert)> {
        let unread =
            self.inbox().and_then(|it| Some((it.assignee.as_ref()?, it.last_unread?, InboxAlert::Unread)));
        let mentions = self.unseen_mentions().iter().map(|it| (&it.agent, it.mark, InboxAlert::Mention));
        mentions
            .chain(unread)
            .filter(|(_, mark, _)| now < mark.at.plus(ALERT_TTL_MS))
            .map(|(agent, mark, reason)| {
                (
                    agent.clone(),
                    Alert { seq: mark.seq, route_at: mark.at.plus(ALERT_TTL_MS), inbox: Some(reason) },
                )
            })
            .collect()
    }
}
