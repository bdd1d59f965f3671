//! The head of a session's record, which is derived from its state.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{AgentId, ContactId, Seq, SessionId, Time};

use super::messaging::delivery::Undelivered;
use super::park::Parking;
use super::{Excerpt, Phase, Session};
use crate::session::email::EmailLinks;
use crate::session::event::Reopened;
use crate::session::{FollowUp, FollowUpReason, Inbox, UnseenMention, language};

const LANGUAGE_TAG_BYTES_MAX: usize = 35;

/// The state of a record.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum RecordState {
    /// No agent has been assigned yet.
    #[store(0)] New,
    /// An agent has been assigned.
    #[store(1)] Open,
    /// The chat has ended.
    #[store(2)] Offline,
    /// The interaction has ended.
    #[store(3)] Closed,
}

/// The summary of a conversation that record lists and searches read.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Head {
    /// Stored in the row's key.
    #[store(skip = SessionId([0; 16]))]
    pub id: SessionId,
    /// The last event that it reflects.
    #[store(0)]
    pub seq: Seq,
    #[store(1)]
    pub state: RecordState,
    #[store(2)]
    #[show]
    pub service: String,
    #[store(3)]
    #[show]
    pub unit: String,
    /// The configuration version that was active at creation.
    #[store(4)]
    pub config_version: u64,
    #[store(5)]
    pub contact_attributes: BTreeMap<String, String>,
    #[store(6)]
    pub signed_subject: Option<String>,
    /// The first 64 assigned agents, in order.
    #[store(7)]
    pub agents: Vec<AgentId>,
    #[store(8)]
    pub started_at: Time,
    #[store(9)]
    pub closed_at: Option<Time>,
    #[store(10)]
    pub last_event_at: Time,
    #[store(11)]
    pub disposition: Option<String>,
    #[store(12)]
    pub message_count: u64,
    /// The current or last queue. The first release did not store it.
    #[store(13)]
    #[show]
    pub queue: Option<String>,
    /// The human agent who was assigned last. Earlier releases did not store it.
    #[store(60)]
    pub last_agent: Option<AgentId>,
    /// The contact that the session knew last. The link row takes precedence.
    #[store(61)]
    pub contact_id: Option<ContactId>,
    #[store(62)]
    pub contact_verified: bool,
    /// The first conversation of the thread, if this one continues another.
    #[store(63)]
    pub thread: Option<SessionId>,
    /// Set from parking until an agent has it again.
    #[store(64)]
    pub parking: Option<Box<Parking>>,
    #[store(65)]
    #[show]
    pub tags: Vec<String>,
    #[store(66, default)]
    pub missed_deadlines: u32,
    /// The configured channel; `None` for a web chat.
    #[store(70)]
    #[show]
    pub channel: Option<String>,
    /// Set if it has an email topic, or was forwarded or merged.
    #[store(150, default)]
    pub email_links: Option<Box<EmailLinks>>,
    /// Its entry in the list "Needs follow-up", also after it is resolved.
    #[store(100)]
    pub follow_up: Option<Box<FollowUp>>,
    /// Set while it is in the inbox, or [with the bot](Self::is_with_bot), and is not being completed.
    #[store(130)]
    #[show]
    pub inbox: Option<Box<Inbox>>,
    /// Since when its customer waits, while it is in the inbox or parked.
    #[store(160, default)]
    pub waiting_since: Option<Time>,
    /// Whether the outcome of an action is unknown, and no person has recorded it.
    #[store(180, default)]
    pub has_unknown_action: bool,
    #[store(131)]
    #[show]
    pub unseen_mentions: Vec<UnseenMention>,
    /// Set in a service with the inbox.
    #[store(139, default)]
    pub excerpt: Option<Box<Excerpt>>,
    #[store(140, default)]
    pub language: Option<String>,
    /// The channels and webhooks to which a delivery has failed.
    #[store(240)]
    #[show]
    pub undelivered: Vec<Undelivered>,
    /// Whether this is the stub of an erased conversation.
    #[store(244)]
    pub erased: bool,
}

impl Head {
    /// The id of its thread, which is that of the thread's first conversation.
    #[must_use]
    pub fn thread_id(&self) -> SessionId {
        self.thread.unwrap_or(self.id)
    }

    /// Its priority in the inbox.
    #[must_use]
    pub fn priority(&self) -> i32 {
        self.inbox.as_deref().map_or(0, Inbox::priority)
    }

    /// The topic of its email thread.
    #[must_use]
    pub fn topic(&self) -> Option<&str> {
        self.email_links.as_ref()?.topic.as_deref()
    }

    /// The conversation whose messages it forwards.
    #[must_use]
    pub fn forwarded_from(&self) -> Option<SessionId> {
        self.email_links.as_ref()?.forwarded_from
    }

    /// Whether it confirms the other's link to a forward. It may also quote the answer to another forward.
    #[must_use]
    pub fn may_quote(&self, other: &Self) -> bool {
        let is_sibling = other.forwarded_from().is_some() && other.unit == self.unit;
        self.forwarded_from().is_some_and(|source| source == other.id || is_sibling)
    }

    /// The conversation into which it was merged.
    #[must_use]
    pub fn merged_into(&self) -> Option<SessionId> {
        self.email_links.as_ref()?.merged_into
    }

    /// Whether it is listed in the inbox while its flow runs. Entering the inbox pauses the flow.
    #[must_use]
    pub fn is_with_bot(&self) -> bool {
        self.inbox.is_some() && !self.parking.as_deref().is_some_and(Parking::is_paused)
    }

    /// Whether staff would see a wait that it takes over: it is open, and not parked outside the inbox.
    pub fn can_take_over_wait(&self) -> bool {
        let is_parked = self.parking.as_deref().is_some_and(Parking::is_paused);
        self.closed_at.is_none() && !self.erased && (self.inbox.is_some() || !is_parked)
    }

    /// What the next conversation of its thread inherits. A guessed language would end its detection.
    #[must_use]
    pub fn continuation(&self, userdata: &BTreeMap<String, String>) -> Reopened {
        Reopened {
            last_agent: self.last_agent.clone(),
            waiting_since: self.follow_up_waiting_since(),
            language: language::known(userdata, &self.contact_attributes).cloned(),
            ..Reopened::new(self.thread.unwrap_or(self.id), self.id)
        }
    }

    /// Since when its customer waits in the inbox, a workbin or the follow-ups. The inbox's own wait adds a
    /// form's question, and is all that a head has below level 6.
    #[must_use]
    pub fn listed_waiting_since(&self) -> Option<Time> {
        let in_inbox =
            self.inbox.as_ref().and_then(|inbox| inbox.wait).filter(|wait| wait.is_customer_waiting);
        [self.waiting_since, in_inbox.map(|wait| wait.since), self.follow_up_waiting_since()]
            .into_iter()
            .flatten()
            .min()
    }

    /// Since when its customer waits in the follow-ups. An action's unknown outcome is listed without a wait.
    #[must_use]
    pub fn follow_up_waiting_since(&self) -> Option<Time> {
        self.open_follow_up()
            .filter(|entry| entry.reason != FollowUpReason::Action)
            .map(|entry| entry.waiting_since)
    }

    /// Its entry, if it is listed as needing a follow-up.
    #[must_use]
    pub fn open_follow_up(&self) -> Option<&FollowUp> {
        self.follow_up.as_deref().filter(|entry| entry.is_open)
    }
}

impl Session {
    /// See [`Head::waiting_since`].
    #[must_use]
    pub fn head_waiting_since(&self) -> Option<Time> {
        let is_listed = self.listing().is_some() || self.paused_parking().is_some();
        is_listed.then(|| self.wait_without_form())?.map(|wait| wait.since)
    }

    /// The record's head.
    #[must_use]
    pub fn head(&self) -> Head {
        let init = self.init.as_deref();
        Head {
            id: self.id,
            seq: self.seq,
            state: match self.phase {
                Phase::Stopped => RecordState::Closed,
                Phase::Offline => RecordState::Offline,
                Phase::Online if !self.totals.agents.is_empty() => RecordState::Open,
                Phase::Online | Phase::NotCreated => RecordState::New,
            },
            service: self.service().to_owned(),
            unit: self.unit().to_owned(),
            config_version: self.config_version(),
            contact_attributes: init.map(|init| init.contact_attributes.clone()).unwrap_or_default(),
            signed_subject: init.and_then(|init| init.signed_subject.clone()),
            agents: self.totals.agents.clone(),
            started_at: self.created_at,
            closed_at: self.closed.map(|closed| closed.at),
            last_event_at: self.last_event_at,
            disposition: self.totals.disposition.clone(),
            message_count: self.totals.message_count,
            queue: self.last_queue().map(str::to_owned),
            last_agent: self.last_human_agent().cloned(),
            contact_id: self.contact.identification.as_ref().map(|link| link.contact_id),
            contact_verified: self.has_verified_contact(),
            thread: init.and_then(|init| init.reopened.as_ref()).map(|reopened| reopened.thread),
            parking: self.park.current.clone(),
            tags: self.tags.names.clone(),
            undelivered: self.messaging.delivery.undelivered.clone(),
            email_links: self.email_links(),
            missed_deadlines: self.deadlines.missed_count,
            channel: self.channel().map(|channel| channel.name.clone()),
            follow_up: self.follow_up.entry.clone(),
            inbox: self.listing().filter(|_| self.completion().is_none()).cloned().map(Box::new),
            waiting_since: self.head_waiting_since(),
            has_unknown_action: self.unresolved_action().is_some(),
            unseen_mentions: self.inbox.mentions.clone(),
            excerpt: self.head_excerpt(),
            language: Some(self.language())
                .filter(|it| (1..=LANGUAGE_TAG_BYTES_MAX).contains(&it.len()))
                .map(str::to_owned),
            erased: false,
        }
    }
}
