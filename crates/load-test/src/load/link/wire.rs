//! The subset of the API's frames that load clients use. Incoming frames borrow from their text, and outgoing
//! ones are serialized without an intermediate tree.

use std::borrow::Cow;

use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

/// A string that borrows from its frame unless it has escapes. Serde always copies an `Option<Cow>`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub(in super::super) struct Text<'a>(#[serde(borrow)] pub Cow<'a, str>);

/// Any frame from the server. For a kind of frame that the load tool ignores, all fields are `None`.
#[derive(Debug, Default, Deserialize)]
pub(in super::super) struct Frame<'a> {
    #[serde(borrow)]
    pub ack: Option<Ack<'a>>,
    #[serde(borrow)]
    pub refused: Option<Rejection<'a>>,
    #[serde(borrow)]
    pub event: Option<Event<'a>>,
    #[serde(borrow)]
    pub session: Option<Text<'a>>,
    #[serde(borrow)]
    pub offer: Option<Offer<'a>>,
    #[serde(borrow)]
    pub offer_ended: Option<OfferEnded<'a>>,
    /// The node is about to stop.
    pub resume: Option<IgnoredAny>,
    pub pong: Option<IgnoredAny>,
}

#[derive(Debug, Deserialize)]
pub(in super::super) struct Ack<'a> {
    #[serde(borrow)]
    pub id: Text<'a>,
    #[serde(default)]
    pub seq: u64,
    #[serde(borrow)]
    pub session: Option<Text<'a>>,
}

#[derive(Debug, Deserialize)]
pub(in super::super) struct Rejection<'a> {
    #[serde(borrow)]
    pub id: Option<Text<'a>>,
    #[serde(borrow)]
    pub session: Option<Text<'a>>,
    #[serde(borrow)]
    pub code: Option<Text<'a>>,
    #[serde(default)]
    pub status: u16,
    /// The delay before a retry.
    #[serde(default)]
    pub retry_ms: u64,
}

impl Rejection<'_> {
    /// Whether the same request may succeed later: the outcome is unknown, or the server is busy.
    pub fn is_retryable(&self) -> bool {
        matches!(self.status, 429 | 502 | 503 | 504) || self.code() == "internal"
    }

    /// The error code.
    pub fn code(&self) -> &str {
        self.code.as_ref().map_or("none", |code| &code.0)
    }
}

/// An event of a session.
#[derive(Debug, Deserialize)]
pub(in super::super) struct Event<'a> {
    /// 0 for a transient event, such as typing.
    #[serde(default)]
    pub seq: u64,
    /// The server's timestamp.
    #[serde(borrow)]
    pub at: Option<Text<'a>>,
    #[serde(default)]
    pub by: Option<u32>,
    #[serde(borrow, default, rename = "type")]
    pub kind: Text<'a>,
    #[serde(borrow)]
    pub id: Option<Text<'a>>,
    #[serde(borrow)]
    pub text: Option<Text<'a>>,
    /// A number in most event types that have it, but an object in `joined`.
    #[serde(borrow)]
    party: Option<&'a RawValue>,
    /// A string, or an object that names a party.
    #[serde(borrow)]
    audience: Option<&'a RawValue>,
    /// When the offer ends.
    #[serde(borrow)]
    deadline: Option<Text<'a>>,
    /// When the idle session will be closed.
    #[serde(borrow)]
    closes_at: Option<Text<'a>>,
}

impl<'a> Event<'a> {
    /// The party that joined, if this is a `joined` event.
    pub fn joined(&self) -> Option<Joined<'a>> {
        if self.kind.0 != "joined" {
            return None;
        }
        self.party.and_then(|party| serde_json::from_str(party.get()).ok())
    }

    /// Whether it is for the staff only.
    pub fn is_staff_only(&self) -> bool {
        self.audience.is_some_and(|audience| matches!(audience.get(), r#""staff""# | r#""supervisors""#))
    }

    /// The deadline of the timer that this event starts.
    pub fn timer_deadline(&self) -> Option<&str> {
        self.deadline.as_ref().or(self.closes_at.as_ref()).map(|at| &*at.0)
    }

    /// The text, empty if there is none.
    pub fn text(&self) -> &str {
        self.text.as_ref().map_or("", |text| &text.0)
    }
}

/// The party in a `joined` event.
#[derive(Debug, Deserialize)]
pub(in super::super) struct Joined<'a> {
    #[serde(borrow)]
    pub role: Text<'a>,
    #[serde(borrow)]
    pub agent: Option<Text<'a>>,
}

/// A session is offered to an agent.
#[derive(Debug, Deserialize)]
pub(in super::super) struct Offer<'a> {
    #[serde(borrow)]
    pub reservation: Text<'a>,
    #[serde(borrow)]
    pub session: Text<'a>,
    #[serde(borrow)]
    pub nick: Option<Text<'a>>,
    #[serde(borrow)]
    pub queue: Option<Text<'a>>,
}

/// An offer is over.
#[derive(Debug, Deserialize)]
pub(in super::super) struct OfferEnded<'a> {
    #[serde(borrow)]
    pub reservation: Text<'a>,
    #[serde(borrow)]
    pub why: Option<Text<'a>>,
}

/// A transcript as JSON.
#[derive(Debug, Deserialize)]
pub(in super::super) struct Transcript<'a> {
    #[serde(borrow)]
    pub events: Vec<Event<'a>>,
}

/// A page of a long poll.
#[derive(Debug, Deserialize)]
pub(in super::super) struct Page<'a> {
    #[serde(borrow)]
    pub events: Vec<&'a RawValue>,
    pub next: u64,
    /// The node is about to stop.
    pub resume: Option<IgnoredAny>,
}

/// A message to send. A WebSocket frame sets `op` and, for staff, `session`; an HTTP body sets neither.
#[derive(Clone, Copy, Debug, Serialize)]
pub(in super::super) struct OutgoingMessage<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub op: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub session: Option<&'a str>,
    pub id: &'a str,
    pub text: &'a str,
    pub after: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audience: Option<&'static str>,
}

impl OutgoingMessage<'_> {
    /// Its JSON, in one allocation unless the text has many escapes.
    pub fn json(&self) -> String {
        const NON_TEXT_BYTES: usize = 160;
        let mut bytes = Vec::with_capacity(self.text.len() + NON_TEXT_BYTES);
        serde_json::to_writer(&mut bytes, self).expect("writing to a Vec cannot fail");
        String::from_utf8(bytes).expect("JSON is UTF-8")
    }
}

/// The other requests that a client sends on a socket.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "op", rename_all = "snake_case")]
pub(in super::super) enum Op<'a> {
    Ping,
    Close {
        id: &'a str,
    },
    State {
        id: &'a str,
        state: &'a str,
    },
    Watch {
        session: &'a str,
        from: u64,
    },
    Unwatch {
        session: &'a str,
    },
    Accept {
        id: &'a str,
        reservation: &'a str,
        session: &'a str,
    },
    Decline {
        reservation: &'a str,
        session: &'a str,
    },
    Conclude {
        session: &'a str,
        id: &'a str,
        disposition: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        note: Option<&'a str>,
    },
    Transfer {
        session: &'a str,
        id: &'a str,
        queue: &'a str,
    },
}

pub(in super::super) fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("requests are always serializable")
}
