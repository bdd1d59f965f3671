//! What the server sends over WebSocket and SSE. Doc comments become OpenAPI descriptions.

use std::collections::BTreeMap;

use holdfast_base::types::SessionId;
use serde::Serialize;
use utoipa::ToSchema;

use crate::enums::{ConsultModeJson, InboxAlertJson};
use crate::errors::ProblemJson;
use crate::event::EventJson;
use crate::event::center::ReasonsJson;
use crate::responses::board::Board;
use crate::responses::{AsDisplay, Written};
use crate::time::Moment;

/// A frame on the customer WebSocket, identified by its one required field. Later releases add frames and
/// fields: a client must ignore what it does not know.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
#[expect(clippy::large_enum_variant, reason = "a frame is serialized at once, and most frames are events")]
pub enum CustomerServerFrame<'a> {
    /// The next event of a session. `session` is present on the staff socket.
    Event {
        event: EventJson<'a>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(value_type = String)]
        session: Option<AsDisplay<SessionId>>,
    },
    /// A write is stored.
    Ack { ack: Written<'a> },
    /// A frame was rejected, or a session cannot be read.
    Refused { refused: RejectionJson<'a> },
    /// Another party started or stopped typing. `session` is present on the staff socket.
    Typing {
        typing: TypingIndicator<'a>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(value_type = String)]
        session: Option<AsDisplay<SessionId>>,
    },
    /// The response to `ping`.
    Pong { pong: bool },
    /// The node is shutting down.
    Resume { resume: Resume },
}

/// A frame on the staff WebSocket, identified by the field that holds its payload. Later releases add frames
/// and fields: a client must ignore what it does not know.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
pub enum StaffServerFrame<'a> {
    Common(#[schema(inline)] CustomerServerFrame<'a>),
    /// The unmasked text of a message, for staff who are present and allowed to see it.
    Original {
        original: OriginalText<'a>,
        session: String,
    },
    /// A watched session has no more events.
    Ended {
        ended: EndedSession,
    },
    /// A session is offered to the agent.
    Offer {
        offer: OfferDetails<'a>,
    },
    /// A customer wrote in a conversation that is parked in the agent's personal workbin.
    Alert {
        alert: WorkbinAlertJson<'a>,
    },
    /// An offer is no longer open.
    OfferEnded {
        offer_ended: EndedOffer,
    },
    /// The agent's state, sent on connecting and after every change.
    Agent {
        agent: AgentState,
    },
    /// The followed board, sent after every change.
    Board {
        board: Board<'a>,
    },
    /// A followed agent started or finished a session.
    Followed {
        followed: FollowedSession<'a>,
    },
    /// A replacement for a token that is about to expire.
    Token {
        token: RenewedToken,
    },
}

/// The `data` of a server-sent event. Its `event` is the `type` of a session event, or `typing`, `resume`,
/// `ended` or `refused`. A client must ignore names that it does not know.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
#[expect(clippy::large_enum_variant, reason = "a frame is serialized at once, and most frames are events")]
pub enum StreamPayload<'a> {
    Event(EventJson<'a>),
    Typing(TypingIndicator<'a>),
    Resume(Resume),
    Ended(StreamEnd),
    Refused(ProblemJson<'a>),
}

/// An error on a WebSocket.
#[derive(Serialize, ToSchema)]
#[schema(as = Rejection)]
pub struct RejectionJson<'a> {
    /// The ID of the rejected write. Absent if the error concerns the frame or the socket.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub id: Option<&'a str>,
    /// The session, on the staff socket.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = String)]
    pub session: Option<AsDisplay<SessionId>>,
    #[serde(flatten)]
    pub problem: ProblemJson<'a>,
}

/// A party started (`on`) or stopped typing.
#[derive(Serialize, ToSchema)]
pub struct TypingIndicator<'a> {
    pub party: u32,
    /// Staff only: a colleague who types in the inbox without having joined. `party` is then 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub agent: Option<&'a str>,
    pub on: bool,
    /// Staff only: the text so far.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub preview: Option<&'a str>,
}

/// The node is shutting down. Reconnect from the last seq; the node serves this connection for `within_ms`.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
pub struct Resume {
    pub within_ms: u64,
}

/// The end of an SSE stream. Reconnect if `resume` is true.
#[derive(Serialize, ToSchema)]
pub struct StreamEnd {
    pub resume: bool,
}

/// The text of message `seq` before masking. The client must discard it at `until`.
#[derive(Serialize, ToSchema)]
pub struct OriginalText<'a> {
    pub seq: u64,
    pub until: Moment,
    pub text: &'a str,
}

/// A session that is no longer watched.
#[derive(Serialize, ToSchema)]
pub struct EndedSession {
    pub session: String,
}

/// A session that is offered to an agent until `deadline`. Details are null if it could not be read.
#[derive(Serialize, ToSchema)]
pub struct OfferDetails<'a> {
    pub reservation: String,
    pub session: String,
    pub queue: String,
    pub deadline: Moment,
    #[schema(required)]
    pub service: Option<String>,
    /// The messaging channel; absent for a web chat.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub channel: Option<String>,
    /// The customer's nickname.
    #[schema(required)]
    pub nick: Option<String>,
    /// Whether this is follow-up work for a closed chat.
    pub afterwards: bool,
    /// A bot's summary of the conversation.
    #[schema(required)]
    pub summary: Option<String>,
    /// When the customer started waiting.
    #[schema(required)]
    pub since: Option<Moment>,
    /// The beginning of the customer's first message, or of their first since the conversation was parked.
    #[schema(required)]
    pub first: Option<String>,
    /// The previous agents.
    pub agents: Vec<String>,
    #[schema(required)]
    pub contact: Option<BTreeMap<String, String>>,
    /// The capacity that it takes.
    pub weight: u32,
    /// Why the agent was chosen. Null for an invitation by name.
    #[schema(required)]
    pub reasons: Option<ReasonsJson<'a>>,
    /// Set if this is an invitation to a consult or conference.
    #[schema(required)]
    pub mode: Option<ConsultModeJson>,
    /// The agent or supervisor who sent the invitation, or transferred the conversation.
    #[schema(required)]
    pub from: Option<String>,
    /// Their note.
    #[schema(required)]
    pub note: Option<String>,
}

/// A conversation that woke in the agent's workbin. It is routed at `until`, unless the agent resumes it.
#[derive(Serialize, ToSchema)]
#[schema(as = WorkbinAlert)]
pub struct WorkbinAlertJson<'a> {
    pub session: String,
    pub workbin: String,
    /// The customer's nickname.
    #[schema(required)]
    pub nick: Option<&'a str>,
    pub until: Moment,
    /// Present for an alert of the inbox, after which nothing is routed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub inbox: Option<InboxAlertJson>,
}

/// An offer that is no longer open.
#[derive(Serialize, ToSchema)]
pub struct EndedOffer {
    pub reservation: String,
    pub why: OfferOutcome,
}

/// How an offer ended. A declined offer is reported as `withdrawn`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OfferOutcome {
    Accepted,
    TimedOut,
    Withdrawn,
}

/// An agent's availability, with its `reason`, which is `no_answer` after too many missed offers. `busy`
/// counts offers and assigned sessions.
#[derive(Debug, Serialize, ToSchema)]
pub struct AgentState {
    pub state: Availability,
    #[schema(required)]
    pub reason: Option<String>,
    pub capacity: u32,
    pub busy: usize,
    /// The capacity in use: the weights of offers, sessions, consults and external work.
    pub load: u32,
    /// Work in other systems, such as a phone call.
    pub work: Vec<ExternalWorkJson>,
    /// Position in the agent's journal, which restarts at 1 with each working day.
    pub seq: u64,
}

/// Work in another system, which takes capacity until it is ended or expires at `until`.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExternalWork)]
pub struct ExternalWorkJson {
    pub work: String,
    pub weight: u32,
    pub until: Moment,
}

/// Whether an agent receives offers.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Availability {
    Ready,
    NotReady,
    SignedOut,
}

/// A session of a followed agent. `over` is present once it is no longer followed.
#[derive(Serialize, ToSchema)]
pub struct FollowedSession<'a> {
    pub agent: &'a str,
    pub session: String,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub over: bool,
}

/// The token to use for further requests and connections.
#[derive(Serialize, ToSchema)]
pub struct RenewedToken {
    pub token: String,
    pub expires_at: Moment,
}
