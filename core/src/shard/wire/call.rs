//! A [`Request`] as bytes. Never says which node owns what it is about.

use bytes::Bytes;

use super::parts::agent::{get_agent_act, put_agent_act};
use super::parts::ask::{get_ask, put_ask};
use super::parts::frame::{Chunks, message};
use super::parts::who::{get_agent, get_session, get_size, get_who, put_session, put_who};
use crate::shard::api::Principal;
use crate::shard::api::request::Request;
use crate::store::codec::fields::{DecodeError, Fields, Writer};
use crate::store::journal::Epoch;
use crate::types::{MessageId, Seq, SessionId};

const KIND: u64 = 1;
const SESSION: u64 = 2;
const WHO: u64 = 3;
const ASK: u64 = 4;
const KNOWN: u64 = 5;
const FROM: u64 = 6;
const LIMIT: u64 = 7;
const AGENT: u64 = 8;
const ID: u64 = 9;
const ACT: u64 = 10;
const SHARD: u64 = 11;
const EPOCH: u64 = 12;

impl Request {
    /// The bytes that travel.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        message(|head| {
            head.u64(KIND, self.kind());
            self.put(head);
        })
        .into()
    }

    /// Reads what [`Self::encode`] wrote.
    ///
    /// # Errors
    /// Bytes of a later release, or damaged ones.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        Self::get(&Chunks::open(bytes)?.0)
    }

    const fn kind(&self) -> u64 {
        match self {
            Self::Change { .. } => 1,
            Self::Page { .. } => 2,
            Self::Summary { .. } => 3,
            Self::ChangeAgent { .. } => 4,
            Self::AgentSummary { .. } => 5,
            Self::QueuePosition { .. } => 6,
            Self::QueueStats => 7,
            Self::Recovered { .. } => 8,
            Self::StoreAnswers => 9,
            Self::Overview => 10,
        }
    }

    fn put(&self, head: &mut Writer<'_>) {
        match self {
            Self::Change { who, session, ask } => {
                put_reader(head, who, *session);
                head.nested(ASK, |row| put_ask(row, ask));
            }
            Self::Page { who, session, from, limit } => {
                put_reader(head, who, *session);
                head.u64(FROM, from.0);
                head.u64(LIMIT, *limit as u64);
            }
            Self::Summary { who, session } => put_reader(head, who, *session),
            Self::ChangeAgent { agent, id, act } => {
                head.str(AGENT, &agent.0);
                head.str(ID, &id.0);
                head.nested(ACT, |row| put_agent_act(row, act));
            }
            Self::AgentSummary { agent } => head.str(AGENT, &agent.0),
            Self::QueuePosition { session } => put_session(head, SESSION, *session),
            Self::QueueStats | Self::StoreAnswers | Self::Overview => {}
            Self::Recovered { shard, epoch } => {
                head.u64(SHARD, u64::from(*shard));
                head.u64(EPOCH, epoch.0);
            }
        }
    }

    fn get(head: &Fields<'_>) -> Result<Self, DecodeError> {
        let who = || get_who(&head.nested(WHO)?);
        let session = || get_session(head, SESSION);
        Ok(match head.u64(KIND)? {
            1 => {
                let ask = get_ask(&head.nested(ASK)?)?;
                Self::Change { who: who()?, session: session()?, ask }
            }
            2 => {
                let (from, limit) = (Seq(head.u64(FROM)?), get_size(head, LIMIT)?);
                Self::Page { who: who()?, session: session()?, from, limit }
            }
            3 => Self::Summary { who: who()?, session: session()? },
            4 => {
                let (id, act) = (MessageId(head.str(ID)?), get_agent_act(&head.nested(ACT)?)?);
                Self::ChangeAgent { agent: get_agent(head, AGENT)?, id, act }
            }
            5 => Self::AgentSummary { agent: get_agent(head, AGENT)? },
            6 => Self::QueuePosition { session: session()? },
            7 => Self::QueueStats,
            8 => {
                let value = head.u64(SHARD)?;
                let shard = u16::try_from(value).map_err(|_| DecodeError::Unknown { field: SHARD, value })?;
                Self::Recovered { shard, epoch: Epoch(head.u64(EPOCH)?) }
            }
            9 => Self::StoreAnswers,
            10 => Self::Overview,
            value => return Err(DecodeError::Unknown { field: KIND, value }),
        })
    }
}

fn put_reader(head: &mut Writer<'_>, who: &Principal, session: SessionId) {
    put_session(head, SESSION, session);
    head.nested(WHO, |row| put_who(row, who));
    // Nobody reads it, but the first release refuses a call that lacks it.
    head.u64(KNOWN, 0);
}
