//! The checker's compact model of a history, with digests and indexes in place of strings.

use std::collections::{BTreeMap, HashMap};

use crate::history::{Digest, Micros, Side};

/// Index into [`Run::messages`].
pub(super) type MessageIndex = u32;

/// The interned event type `message`.
pub(super) const MESSAGE: u32 = 0;

/// The response to an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reply {
    None,
    /// Stored at this seq.
    Ack(u64),
    /// A permanent rejection.
    Refused,
    /// A temporary rejection or an unknown outcome.
    Again,
}

/// One attempt to send a message.
#[derive(Debug)]
pub(super) struct Attempt {
    pub message: MessageIndex,
    pub number: u32,
    pub connection: u32,
    pub reply: Reply,
    pub replied_at: Micros,
}

/// A message that a client sent.
#[derive(Debug)]
pub(super) struct Message {
    pub actor: u32,
    pub session: u32,
    pub id: Box<str>,
    pub digest: Digest,
    /// The digest of the masked text, if masking changes it.
    pub masked: Option<Digest>,
    pub intended: Micros,
    pub begun: Micros,
    /// Whether it was retried after an unknown outcome.
    pub retried: bool,
    /// Seq of the first acknowledgement, and when it came.
    pub acked: Option<(u64, Micros)>,
    pub refused: bool,
    /// For the staff only.
    pub staff_only: bool,
    /// When the other side first saw it live.
    pub shown: Option<Micros>,
}

/// An event that a client received, live or in a transcript.
#[derive(Clone, Copy, Debug)]
pub(super) struct Seen {
    pub seq: u64,
    pub at: Micros,
    pub connection: u32,
    /// Whether the server marked it as staff-only.
    pub staff_only: bool,
    pub content: Content,
}

/// The fields that must be equal for all readers of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Content {
    /// The interned event type, such as [`MESSAGE`].
    pub kind: u32,
    pub by: u32,
    pub message: Named,
    pub digest: Digest,
}

/// The message that an event names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Named {
    None,
    /// An interned id that no client of this run sent.
    Foreign(u32),
    /// A message of this run.
    Typed(MessageIndex),
}

/// A request or response in one sender's sequence.
#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    /// The index of the attempt that was started.
    Begun(u32),
    /// Index of the attempt that was answered.
    Answered(u32),
}

/// A transcript read back by one actor.
#[derive(Debug, Default)]
pub(super) struct View {
    pub events: Vec<Seen>,
    /// The number of events that the reader reported, or `None` if it did not finish.
    pub whole: Option<u64>,
    /// The index of each seq in `events`.
    pub places: HashMap<u64, u32>,
    /// The events that start a timer: their indexes and deadlines.
    pub due: Vec<(u32, Micros)>,
}

/// What one actor did and saw in one session.
#[derive(Debug, Default)]
pub(super) struct Presence {
    pub steps: Vec<Step>,
    pub live: Vec<Seen>,
    /// Each connection, with the seq that it resumed from.
    pub listens: Vec<(u32, u64)>,
    pub view: View,
}

/// The id that the server gave a session, and its actors in order of appearance.
#[derive(Debug, Default)]
pub(super) struct Session {
    pub id: Box<str>,
    pub present: Vec<(u32, Presence)>,
}

/// A period in which a conversation was assigned to an agent.
#[derive(Clone, Copy, Debug)]
pub(super) struct AssignedPeriod {
    pub session: u32,
    pub from: Micros,
    pub until: Micros,
    /// The agent's capacity.
    pub agent_capacity: u32,
}

/// A whole run.
#[derive(Debug, Default)]
pub(super) struct Run {
    pub actors: HashMap<u32, (Box<str>, Side)>,
    pub sessions: HashMap<u32, Session>,
    pub messages: Vec<Message>,
    pub attempts: Vec<Attempt>,
    /// The number of temporary and permanent rejections, by error code.
    pub refusals: BTreeMap<Box<str>, u64>,
    /// Each agent's assignments.
    pub assigned_periods: HashMap<u32, Vec<AssignedPeriod>>,
    /// The observed owners of each shard and epoch. More than one is a violation.
    pub owners: BTreeMap<(u32, u64), Vec<Box<str>>>,
    /// The session and seq of each event with an unmasked sensitive value.
    pub unmasked: Vec<(u32, u64)>,
    /// Event type names, indexed by their interned number.
    pub kinds: Vec<Box<str>>,
    /// The latest time in the history.
    pub ended: Micros,
}

impl Run {
    /// Name of an actor, for findings.
    pub fn name(&self, actor: u32) -> &str {
        self.actors.get(&actor).map_or("somebody", |(name, _)| name)
    }

    /// The side of the conversation that an actor is on, if the actor is known.
    pub fn side(&self, actor: u32) -> Option<Side> {
        self.actors.get(&actor).map(|&(_, side)| side)
    }

    /// Identifies a message in a finding, without its text.
    pub fn place(&self, message: &Message) -> String {
        let session = self.sessions.get(&message.session).map_or("?", |s| &s.id);
        format!("session {session} message {} of {}", message.id, self.name(message.actor))
    }
}
