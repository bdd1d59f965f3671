//! One-way messages between journals and the matchmaker. A note may be lost, delayed or duplicated, so its
//! sender repeats it for as long as it matters. A reply is a separate note.

mod convert;

use bytes::Bytes;
use holdfast_base::codec::{Decoded, Keys, Kinds, Peer, Row};
use holdfast_base::types::routing::{RoutingRequest, WaitEstimate};
use holdfast_base::types::{
    AgentId, ConsultInvitation, ReservationId, ReservationTerms, Seq, SessionId, Time,
};
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::agent::event::WorkbinAlert;
use holdfast_domain::session::event::ReservationCommand;
use holdfast_domain::session::input::{FromAgent, ReservationReply};

use super::frame::{Chunks, start_message};
use super::{Fields, KIND_KEY, Writer};

const SENT_AT_KEY: u64 = 15;
const ESTIMATES_KIND: u64 = 160;

/// A note and its recipient. The variants share one range of kinds; kind 1 is `Session`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerNote {
    /// From an agent's journal to a session.
    Session(SessionId, AgentId, FromAgent),
    Agent(AgentId, AgentNote),
    Matchmaker(MatchmakerNote),
    /// From the matchmaker to the owner of these sessions, which are all in one shard.
    Estimates(Vec<(SessionId, WaitEstimate)>),
}

/// A note to an agent's journal. Key 3 holds the agent.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1, reserved(3, 15))]
pub enum AgentNote {
    /// A session's command.
    #[peer(2)]
    Command {
        #[peer(2)] session: SessionId,
        #[peer(4)] reservation: ReservationId,
        #[peer(6)] command: ReservationCommand,
        #[peer(180)] missed: bool,
    },
    /// The matchmaker's proposal.
    #[peer(3)]
    Reserve {
        #[peer(4)] reservation: ReservationId,
        #[peer(2)] session: SessionId,
        #[peer(7)] queue: String,
        #[peer(8)] deadline: Time,
        #[peer(181, default)] terms: ReservationTerms,
    },
    /// A session's reply.
    #[peer(4)]
    Reply { #[peer(4)] reservation: ReservationId, #[peer(9)] answer: ReservationReply },
    /// A session invites the agent to a consult.
    #[peer(180)]
    Invite { #[peer(2)] session: SessionId, #[peer(182)] invitation: ConsultInvitation },
    #[peer(181)]
    Alert(#[peer(183)] WorkbinAlert),
}

/// A note to the matchmaker.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1, reserved(15))]
pub enum MatchmakerNote {
    #[peer(5)]
    RequestAgent(#[peer(2)] SessionId, #[peer(10)] Box<RoutingRequest>),
    /// A session no longer needs an agent, for itself or for one consult.
    #[peer(6)]
    WithdrawRequest(#[peer(2)] SessionId, #[peer(160)] Option<Seq>),
    /// An agent is signed in, with `free_capacity` unreserved capacity.
    #[peer(7)]
    Announce {
        #[peer(3)] agent: AgentId,
        #[peer(11)] queues: Vec<String>,
        #[peer(12)] free_capacity: u32,
        #[peer(13)] idle_since: Time,
        /// The agent is ready although `free_capacity` is 0.
        #[peer(184)] is_full: bool,
        #[peer(185, default)] free_consults: u32,
        #[peer(135, default)] load: u32,
        #[peer(136, default)] capacity: u32,
    },
    #[peer(8)]
    SignedOut(#[peer(3)] AgentId),
    #[peer(9)]
    ProposalResult(
        #[peer(4)] ReservationId,
        #[peer(14, put = put_error, get = get_error)] Result<(), AgentRejection>,
    ),
}

fn put_error(result: &Result<(), AgentRejection>, row: &mut Writer<'_>, key: u64) {
    row.put(key, &result.err());
}

fn get_error(row: &Fields<'_>, key: u64) -> Decoded<Result<(), AgentRejection>> {
    Ok(row.get::<Option<AgentRejection>>(key)?.map_or(Ok(()), Err))
}

impl Row<Peer> for PeerNote {
    const KEYS: Keys = Keys::of(&[2, 3, 5, 161]).union(AgentNote::KEYS).union(MatchmakerNote::KEYS);

    fn write(&self, row: &mut Writer<'_>) {
        match self {
            Self::Session(session, agent, note) => {
                row.u64(KIND_KEY, 1);
                row.put(2, session);
                row.put(3, agent);
                row.put(5, note);
            }
            Self::Agent(agent, note) => {
                row.put(3, agent);
                row.flatten(note);
            }
            Self::Matchmaker(note) => row.flatten(note),
            Self::Estimates(estimates) => {
                row.u64(KIND_KEY, ESTIMATES_KIND);
                row.put(161, estimates);
            }
        }
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        Ok(match row.get(KIND_KEY)? {
            1 => Self::Session(row.get(2)?, row.get(3)?, row.get(5)?),
            ESTIMATES_KIND => Self::Estimates(row.get(161)?),
            kind if AgentNote::has_kind(kind) => Self::Agent(row.get(3)?, row.flatten()?),
            _ => Self::Matchmaker(row.flatten()?),
        })
    }
}

impl PeerNote {
    /// A note of a kind that no release has.
    #[cfg(feature = "next")]
    #[must_use]
    pub fn encode_unknown_kind() -> Bytes {
        start_message(|head| head.u64(KIND_KEY, u64::MAX)).into()
    }

    /// Encodes the note with the sender's time, because the nodes' clocks may differ.
    #[must_use]
    pub fn encode_at(&self, now: Time) -> Bytes {
        let fill = |head: &mut Writer<'_>| {
            head.flatten(self);
            head.put(SENT_AT_KEY, &now);
        };
        start_message(fill).into()
    }

    /// Decodes a note, and converts its times to the receiver's clock.
    pub fn decode_at(bytes: &[u8], now: Time) -> Decoded<Self> {
        let (head, _) = Chunks::open(bytes)?;
        let offset = head.get::<Option<Time>>(SENT_AT_KEY)?.map_or(0, |sent| now.ahead_of(sent));
        // Whole seconds, so that a repeated note is equal to the first despite a different latency.
        Ok(head.flatten::<Self>()?.shifted(offset / 1_000 * 1_000))
    }

    fn shifted(mut self, millis: i64) -> Self {
        let time = match &mut self {
            Self::Session(_, _, FromAgent::Reserved { deadline, .. }) => deadline,
            Self::Agent(_, AgentNote::Reserve { deadline, .. }) => deadline,
            Self::Agent(_, AgentNote::Invite { invitation, .. }) => &mut invitation.deadline,
            Self::Matchmaker(MatchmakerNote::RequestAgent(_, request)) => {
                request.shift_times(millis);
                return self;
            }
            Self::Matchmaker(MatchmakerNote::Announce { idle_since, .. }) => idle_since,
            Self::Session(..) | Self::Agent(..) | Self::Matchmaker(_) | Self::Estimates(_) => return self,
        };
        *time = time.shifted(millis);
        self
    }
}
