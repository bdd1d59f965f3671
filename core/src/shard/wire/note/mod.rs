//! What journals and the matchmaker tell each other, one way: none is answered by the one who carries it, any may be lost,
//! late or doubled, and whoever needs it says it again. A note that has an answer gets it as a note of its own.

mod into;
mod matchmaker;

use bytes::Bytes;

use super::parts::agent::{get_from_agent, put_from_agent};
use super::parts::codes::{errand_code, errand_of, told_code, told_of};
use super::parts::frame::{Chunks, message};
use super::parts::who::{get_agent, get_reservation, get_session, put_session};
use crate::session::event::ReservationCommand;
use crate::session::input::{FromAgent, ReservationReply};
use crate::store::codec::fields::{DecodeError, Fields, Writer};
use crate::types::{AgentId, ReservationId, SessionId, Time};

pub use matchmaker::MatchmakerNote;

const KIND: u64 = 1;
const SESSION: u64 = 2;
const AGENT: u64 = 3;
const RESERVATION: u64 = 4;
const SAID: u64 = 5;
const ERRAND: u64 = 6;
const QUEUE: u64 = 7;
const DEADLINE: u64 = 8;
const TOLD: u64 = 9;
const SEEK: u64 = 10;
const QUEUES: u64 = 11;
const FREE: u64 = 12;
const IDLE_SINCE: u64 = 13;
const REFUSAL: u64 = 14;
const SENT: u64 = 15;

/// A note and whom it is for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerNote {
    /// For a session: an agent's journal speaks.
    Session(SessionId, AgentId, FromAgent),
    /// For an agent's journal.
    Agent(AgentId, AgentNote),
    /// For the matchmaker.
    Matchmaker(MatchmakerNote),
}

/// For an agent's journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AgentNote {
    /// A session's errand.
    Errand {
        /// Whose.
        session: SessionId,
        /// About which reservation.
        reservation: ReservationId,
        /// What.
        errand: ReservationCommand,
    },
    /// The matchmaker proposes.
    Reserve {
        /// Drawn by the matchmaker.
        reservation: ReservationId,
        /// For whom.
        session: SessionId,
        /// From which queue.
        queue: String,
        /// When the offer lapses.
        deadline: Time,
    },
    /// A session's answer.
    Told {
        /// About which reservation.
        reservation: ReservationId,
        /// What it said.
        answer: ReservationReply,
    },
}

impl PeerNote {
    /// One of a kind that no release has.
    #[cfg(feature = "next")]
    #[must_use]
    pub fn of_later() -> Bytes {
        message(|head| head.u64(KIND, u64::MAX)).into()
    }

    /// The bytes that travel.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        message(|head| self.put(head)).into()
    }

    /// The same with the time of day of whoever sends them: two nodes need not agree on it.
    #[must_use]
    pub fn encode_at(&self, now: Time) -> Bytes {
        let fill = |head: &mut Writer<'_>| {
            self.put(head);
            head.u64(SENT, now.0);
        };
        message(fill).into()
    }

    fn put(&self, head: &mut Writer<'_>) {
        match self {
            Self::Session(session, agent, said) => {
                head.u64(KIND, 1);
                put_session(head, SESSION, *session);
                head.str(AGENT, &agent.0);
                head.nested(SAID, |row| put_from_agent(row, said));
            }
            Self::Agent(agent, note) => {
                head.str(AGENT, &agent.0);
                note.put(head);
            }
            Self::Matchmaker(note) => note.put(head),
        }
    }

    /// Reads what [`Self::encode`] wrote.
    ///
    /// # Errors
    /// Bytes of a later release, or damaged ones.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        Self::get(&Chunks::open(bytes)?.0)
    }

    /// The same with the times in it by the clock of whoever reads it, who says what that is.
    ///
    /// # Errors
    /// Bytes of a later release, or damaged ones.
    pub fn decode_at(bytes: &[u8], now: Time) -> Result<Self, DecodeError> {
        let (head, _) = Chunks::open(bytes)?;
        let apart = head.opt_u64(SENT)?.map_or(0, |sent| now.ahead_of(Time(sent)));
        // Whole seconds: what is said again must be the same, however long it was on its way.
        Ok(Self::get(&head)?.moved(apart / 1_000 * 1_000))
    }

    fn get(head: &Fields<'_>) -> Result<Self, DecodeError> {
        match head.u64(KIND)? {
            1 => {
                let (session, said) = (get_session(head, SESSION)?, get_from_agent(&head.nested(SAID)?)?);
                Ok(Self::Session(session, get_agent(head, AGENT)?, said))
            }
            kind @ 2..=4 => Ok(Self::Agent(get_agent(head, AGENT)?, AgentNote::get(kind, head)?)),
            kind => MatchmakerNote::get(kind, head).map(Self::Matchmaker),
        }
    }

    /// All times in it later by so much.
    fn moved(mut self, millis: i64) -> Self {
        let time = match &mut self {
            Self::Session(_, _, FromAgent::Reserved { deadline, .. }) => deadline,
            Self::Agent(_, AgentNote::Reserve { deadline, .. }) => deadline,
            Self::Matchmaker(MatchmakerNote::Seek(_, seek)) => &mut seek.since,
            Self::Matchmaker(MatchmakerNote::Announce { idle_since, .. }) => idle_since,
            Self::Session(..) | Self::Agent(..) | Self::Matchmaker(_) => return self,
        };
        *time = time.moved(millis);
        self
    }
}

impl AgentNote {
    fn put(&self, head: &mut Writer<'_>) {
        match self {
            Self::Errand { session, reservation, errand } => {
                head.u64(KIND, 2);
                put_session(head, SESSION, *session);
                head.u128(RESERVATION, reservation.0);
                head.u64(ERRAND, errand_code(*errand));
            }
            Self::Reserve { reservation, session, queue, deadline } => {
                head.u64(KIND, 3);
                head.u128(RESERVATION, reservation.0);
                put_session(head, SESSION, *session);
                head.str(QUEUE, queue);
                head.u64(DEADLINE, deadline.0);
            }
            Self::Told { reservation, answer } => {
                head.u64(KIND, 4);
                head.u128(RESERVATION, reservation.0);
                head.u64(TOLD, told_code(*answer));
            }
        }
    }

    fn get(kind: u64, head: &Fields<'_>) -> Result<Self, DecodeError> {
        let reservation = get_reservation(head, RESERVATION)?;
        Ok(match kind {
            2 => {
                let errand = head.code(ERRAND, errand_of)?;
                Self::Errand { session: get_session(head, SESSION)?, reservation, errand }
            }
            3 => {
                let (queue, deadline) = (head.str(QUEUE)?, Time(head.u64(DEADLINE)?));
                Self::Reserve { reservation, session: get_session(head, SESSION)?, queue, deadline }
            }
            4 => Self::Told { reservation, answer: head.code(TOLD, told_of)? },
            value => return Err(DecodeError::Unknown { field: KIND, value }),
        })
    }
}
