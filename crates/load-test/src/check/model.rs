//! The checker's compact model of a history, with digests and indexes in place of strings.

use std::collections::{BTreeMap, HashMap};

use crate::history::{Digest, Micros, Side};

/// Index into [`Run::messages`].
pub(super) type MessageIndex = u32;

pub(super) const MESSAGE_EVENT_TYPE: u32 = 0;

/// The response to an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reply {
    None,
    /// Stored at this seq.
    Ack(u64),
    /// A permanent rejection.
    Rejected,
    /// A temporary rejection or an unknown outcome.
    Retry,
}

#[derive(Debug)]
pub(super) struct Attempt {
    pub message: MessageIndex,
    pub number: u32,
    pub connection: u32,
    pub reply: Reply,
    pub replied_at: Micros,
}

#[derive(Debug)]
pub(super) struct Message {
    pub actor: u32,
    pub session: u32,
    pub id: Box<str>,
    pub digest: Digest,
    /// The digest of the masked text, if masking changes it.
    pub masked_digest: Option<Digest>,
    pub intended_at: Micros,
    pub begun_at: Micros,
    /// Whether it was retried after an unknown outcome.
    pub was_retried: bool,
    /// Seq of the first acknowledgement, and when it came.
    pub first_ack: Option<(u64, Micros)>,
    pub is_rejected: bool,
    pub staff_only: bool,
    /// When the other side first saw it live.
    pub delivered_at: Option<Micros>,
}

/// An event that a client received, live or in a transcript.
#[derive(Clone, Copy, Debug)]
pub(super) struct ReceivedEvent {
    pub seq: u64,
    pub at: Micros,
    pub connection: u32,
    /// Whether the server marked it as staff-only.
    pub staff_only: bool,
    pub content: EventContent,
}

/// The fields that must be equal for all readers of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct EventContent {
    /// The interned event type, such as [`MESSAGE_EVENT_TYPE`].
    pub kind: u32,
    pub by: u32,
    pub message: MessageRef,
    pub digest: Digest,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageRef {
    None,
    /// An interned id that no client of this run sent.
    Foreign(u32),
    Own(MessageIndex),
}

/// A request or response in one sender's sequence.
#[derive(Clone, Copy, Debug)]
pub(super) enum SenderStep {
    /// The index of the attempt that was started.
    Sent(u32),
    /// Index of the attempt that was answered.
    Responded(u32),
}

/// A transcript read back by one actor.
#[derive(Debug, Default)]
pub(super) struct TranscriptView {
    pub events: Vec<ReceivedEvent>,
    /// The number of events that the reader reported, or `None` if it did not finish.
    pub reported_count: Option<u64>,
    pub index_by_seq: HashMap<u64, u32>,
    /// The events that start a timer: their indexes and deadlines.
    pub timer_deadlines: Vec<(u32, Micros)>,
}

/// What one actor did and saw in one session.
#[derive(Debug, Default)]
pub(super) struct Presence {
    pub steps: Vec<SenderStep>,
    pub live_events: Vec<ReceivedEvent>,
    /// Each connection, with the seq that it resumed from.
    pub connections: Vec<(u32, u64)>,
    pub transcript: TranscriptView,
}

/// The id that the server gave a session, and its actors in order of appearance.
#[derive(Debug, Default)]
pub(super) struct Session {
    pub id: Box<str>,
    pub presences: Vec<(u32, Presence)>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct AssignedPeriod {
    pub session: u32,
    pub from: Micros,
    pub until: Micros,
    pub agent_capacity: u32,
}

#[derive(Debug, Default)]
pub(super) struct Run {
    pub actors: HashMap<u32, (Box<str>, Side)>,
    pub sessions: HashMap<u32, Session>,
    pub messages: Vec<Message>,
    pub attempts: Vec<Attempt>,
    /// The number of temporary and permanent rejections, by error code.
    pub rejections: BTreeMap<Box<str>, u64>,
    pub assigned_periods: HashMap<u32, Vec<AssignedPeriod>>,
    /// The observed owners of each shard and epoch. More than one is a violation.
    pub owners: BTreeMap<(u32, u64), Vec<Box<str>>>,
    /// The session and seq of each event with an unmasked sensitive value.
    pub unmasked_events: Vec<(u32, u64)>,
    /// Event type names, indexed by their interned number.
    pub event_types: Vec<Box<str>>,
    pub ended_at: Micros,
}

impl Run {
    /// Name of an actor, for findings.
    pub fn actor_name(&self, actor: u32) -> &str {
        self.actors.get(&actor).map_or("somebody", |(name, _)| name)
    }

    /// The side of the conversation that an actor is on, if the actor is known.
    pub fn side(&self, actor: u32) -> Option<Side> {
        self.actors.get(&actor).map(|&(_, side)| side)
    }

    /// Identifies a message in a finding, without its text.
    pub fn describe_message(&self, message: &Message) -> String {
        let session = self.sessions.get(&message.session).map_or("?", |s| &s.id);
        format!("session {session} message {} of {}", message.id, self.actor_name(message.actor))
    }
}
