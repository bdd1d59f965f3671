//! The messages of a connection's stream: how it opens, what goes up to the owner, and what comes down. Only
//! the opening names the session.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::codec::{Decoded, Keys, Peer, Redacted, Row};
use holdfast_base::types::{AgentId, PartyId, Seq, SessionId};
use holdfast_domain::agent::event::{AgentEvent, WorkbinAlert};
use holdfast_domain::session::event::Event;
use holdfast_domain::session::input::ActRequest;
use holdfast_domain::stored::{decode_agent_event, decode_event, encode_agent_event, encode_event};

use super::frame::{Chunks, append_chunk, get_event, put_event, start_message};
use super::{Fields, KIND_KEY, PeerError, Writer};
use crate::{Delivery, Principal, Receipt, RequestError, UnmaskedText};

/// The kinds of [`FromOwner`] whose content is a body.
const EVENT_KIND: u64 = 3;
const AGENT_EVENT_KIND: u64 = 6;

/// The first message of a stream.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum StreamRequest {
    #[peer(1)]
    Session { #[peer(2)] session: SessionId, #[peer(3)] principal: Principal },
    /// A stream of an agent's journal. The device counts as connected while it is open.
    #[peer(2)]
    Agent { #[peer(5)] agent: AgentId, #[peer(6)] device: String },
}

/// A message to the owner.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum ToOwner {
    /// [`crate::SessionRouter::submit`], as the principal that opened the stream.
    #[peer(1)]
    Submit { #[peer(7)] tag: u64, #[peer(8)] request: ActRequest },
    /// [`crate::SessionRouter::detach`].
    #[peer(2)]
    Detach,
    /// [`crate::SessionRouter::attach`]. An agent's stream always starts at the current state.
    #[peer(3)]
    Attach { #[peer(4)] from: Seq },
}

/// A message from the owner: a [`Delivery`], or the status of the stream.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum FromOwner {
    /// The attach succeeded, and this is the last published event; 0 on an agent's stream.
    #[peer(1)]
    Attached(#[peer(2)] Seq),
    #[peer(2)]
    ActResult { #[peer(3)] tag: u64, #[peer(flatten)] #[show] result: Result<Receipt, PeerError> },
    /// An event that [`FromOwner::event`] encoded, so that all streams share its bytes.
    #[peer(3, skip)]
    Event(Bytes),
    #[peer(4)]
    Typing {
        #[peer(6)] party: PartyId,
        #[peer(7)] is_typing: bool,
        #[peer(8)] preview: Option<Arc<str>>,
        #[peer(130)] agent: Option<AgentId>,
    },
    #[peer(5)]
    Ended { #[peer(9)] resume: bool },
    #[peer(6, skip)]
    AgentEvent(#[show] AgentEvent),
    /// The attach was rejected.
    #[peer(7)]
    Rejected(#[peer(5)] #[show] PeerError),
    /// This node is the owner and accepts [`ToOwner`] messages.
    #[peer(8)]
    Opened,
    #[peer(9)]
    AgentEnded,
    #[peer(10)]
    Unmasked(#[peer(flatten)] UnmaskedText),
    #[peer(180)]
    WorkbinAlert(#[peer(180)] Box<WorkbinAlert>),
}

impl FromOwner {
    /// Encodes an event once for all streams.
    #[must_use]
    pub fn event(event: &Event) -> Self {
        let mut body = Vec::new();
        put_event(&mut body, event.seq, event, encode_event);
        Self::Event(body.into())
    }

    /// Encodes the message.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut out = start_message(|head| head.flatten(self));
        if let Self::Event(body) = self {
            append_chunk(&mut out, |out| out.extend_from_slice(body));
        } else if let Self::AgentEvent(event) = self {
            append_chunk(&mut out, |out| put_event(out, event.seq, event, encode_agent_event));
        }
        out.into()
    }

    /// Decodes a message. A session's event is decoded only by [`Self::into_delivery`].
    pub fn decode(bytes: &[u8]) -> Decoded<Self> {
        let (head, mut bodies) = Chunks::open(bytes)?;
        match head.get(KIND_KEY)? {
            EVENT_KIND => Ok(Self::Event(Bytes::copy_from_slice(bodies.take()?))),
            AGENT_EVENT_KIND => get_event(bodies.take()?, decode_agent_event).map(Self::AgentEvent),
            _ => head.flatten(),
        }
    }

    /// The delivery to a connection on `session`; `None` for the status of the stream.
    pub fn into_delivery(self, session: SessionId) -> Decoded<Option<Delivery>> {
        Ok(Some(match self {
            Self::ActResult { tag, result } => {
                Delivery::ActResult { tag, result: result.map_err(RequestError::from) }
            }
            Self::Event(body) => {
                Delivery::Event { session, event: Arc::new(get_event(&body, decode_event)?) }
            }
            Self::Typing { party, agent, is_typing, preview } => {
                Delivery::Typing { session, party, agent: agent.map(Box::new), is_typing, preview }
            }
            Self::Unmasked(original) => Delivery::Unmasked { session, original },
            Self::Ended { resume } => Delivery::Ended { session, resume },
            Self::AgentEvent(event) => Delivery::AgentEvent(Arc::new(event)),
            Self::AgentEnded => Delivery::AgentEnded,
            Self::WorkbinAlert(alert) => Delivery::WorkbinAlert(alert),
            Self::Attached(_) | Self::Rejected(_) | Self::Opened => return Ok(None),
        }))
    }
}

impl From<Delivery> for FromOwner {
    fn from(delivery: Delivery) -> Self {
        match delivery {
            Delivery::ActResult { tag, result } => {
                Self::ActResult { tag, result: result.map_err(PeerError::Rejected) }
            }
            Delivery::Event { event, .. } => Self::event(&event),
            Delivery::Typing { party, agent, is_typing, preview, .. } => {
                Self::Typing { party, agent: agent.map(|it| *it), is_typing, preview }
            }
            Delivery::Unmasked { original, .. } => Self::Unmasked(original),
            Delivery::Ended { resume, .. } => Self::Ended { resume },
            Delivery::AgentEvent(event) => Self::AgentEvent(Arc::unwrap_or_clone(event)),
            Delivery::AgentEnded => Self::AgentEnded,
            Delivery::WorkbinAlert(alert) => Self::WorkbinAlert(alert),
        }
    }
}

/// Hand-written, because the fields are not in key order.
impl Row<Peer> for UnmaskedText {
    const KEYS: Keys = Keys::of(&[2, 8, 10]);

    fn write(&self, row: &mut Writer<'_>) {
        row.put(2, &self.seq);
        row.put(10, &self.expires_at);
        row.put(8, &self.text);
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        Ok(Self { seq: row.get(2)?, expires_at: row.get(10)?, text: row.get(8)? })
    }
}
