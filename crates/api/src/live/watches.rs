//! The sessions that a connection streams, and its position in each.

use std::collections::BTreeMap;

use holdfast_base::limits::SOCKET_WATCHES_MAX;
use holdfast_base::types::{Seq, SessionId};

/// A reconnected client resumes this many watches immediately. Further watches may be delayed.
const UNDELAYED_WATCHES_MAX: usize = 16;

/// How one session is streamed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Watch {
    pub last_sent_seq: Seq,
    /// Whether the stream is not attached yet, so that responses could overtake older events.
    pub is_catching_up: bool,
    /// Whether a request is waiting for it to catch up.
    pub is_awaited: bool,
    /// Whether its attach is delayed, so that active sessions resume first.
    pub is_delayed: bool,
    /// The monotonic time of its last event; 0 if it had none.
    pub last_event_at: u64,
    pub attach_failures: u8,
    /// Whether the session is over, so that the watch ends after the last page.
    pub is_ending: bool,
}

/// All sessions of a connection.
#[derive(Debug, Default)]
pub struct Subscriptions(BTreeMap<SessionId, Watch>);

impl Subscriptions {
    /// Starts a watch; `false` if it already exists or the limit is reached.
    pub fn begin(&mut self, session: SessionId, from: Seq, now: u64) -> bool {
        if self.0.contains_key(&session) || self.is_full() {
            return false;
        }
        let watch = Watch {
            last_sent_seq: from,
            is_catching_up: true,
            is_awaited: false,
            is_delayed: false,
            last_event_at: now,
            attach_failures: 0,
            is_ending: false,
        };
        self.0.insert(session, watch);
        true
    }

    /// Whether the socket has reached its limit of watched sessions.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.0.len() >= SOCKET_WATCHES_MAX
    }

    /// Whether the socket watches more sessions than one person would work on at once.
    pub(super) fn exceeds_undelayed_max(&self) -> bool {
        self.0.len() > UNDELAYED_WATCHES_MAX
    }

    /// Whether several sessions are watched.
    #[must_use]
    pub fn has_several(&self) -> bool {
        self.0.len() > 1
    }

    /// Whether a session is watched.
    #[must_use]
    pub fn contains(&self, session: SessionId) -> bool {
        self.0.contains_key(&session)
    }

    /// The watch of a conversation, if the client has one.
    pub fn get_mut(&mut self, session: SessionId) -> Option<&mut Watch> {
        self.0.get_mut(&session)
    }

    /// Whether a session is still catching up.
    #[must_use]
    pub fn is_catching_up(&self, session: SessionId) -> bool {
        self.0.get(&session).is_some_and(|watch| watch.is_catching_up)
    }

    /// Marks that a request is waiting for the session to catch up; `false` if it was already marked.
    pub fn mark_awaited(&mut self, session: SessionId) -> bool {
        self.0.get_mut(&session).is_some_and(|watch| !std::mem::replace(&mut watch.is_awaited, true))
    }

    /// Advances the watch to `seq`; `false` if the client already has the event or does not watch the
    /// session.
    pub fn advance(&mut self, session: SessionId, seq: Seq, now: u64) -> bool {
        match self.0.get_mut(&session) {
            Some(watch) if seq > watch.last_sent_seq => {
                (watch.last_sent_seq, watch.last_event_at) = (seq, now);
                true
            }
            _ => false,
        }
    }

    /// Ends the delay of a session's attach, and returns whether it was delayed.
    pub fn end_delay(&mut self, session: SessionId) -> bool {
        self.0.get_mut(&session).is_some_and(|watch| std::mem::take(&mut watch.is_delayed))
    }

    /// Ends a watch.
    pub fn end(&mut self, session: SessionId) -> bool {
        self.0.remove(&session).is_some()
    }

    /// All watched sessions.
    pub fn sessions(&self) -> impl Iterator<Item = SessionId> + '_ {
        self.0.keys().copied()
    }
}
