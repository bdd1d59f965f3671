//! The encoding of identifiers, times and audiences.

use std::collections::VecDeque;

use super::{AgentId, Audience, JournalId, MessageId, PartyId, ReservationId, Seq, SessionId, Time};
use crate::codec::{DecodeError, Decoded, Field, Fields, Peer, Store, Writer, newtypes, not_redacted};

not_redacted!(AgentId, Audience, MessageId, PartyId, ReservationId, Seq, SessionId, Time);
newtypes!(AgentId, MessageId, PartyId, ReservationId, Seq, Time);

impl<F> Field<F> for SessionId {
    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.put(key, &u128::from_be_bytes(self.0));
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        Ok(Self(row.get::<u128>(key)?.to_be_bytes()))
    }
}

/// A nested row with either the session, or the agent and the run.
impl<F> Field<F> for JournalId {
    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.nested(key, |row| match self {
            Self::Session(session) => row.put(1, session),
            Self::Agent(agent, run) => {
                row.put(2, agent);
                row.put(3, run);
            }
        });
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        let row = row.nested(key)?;
        Ok(if row.has(1) { Self::Session(row.get(1)?) } else { Self::Agent(row.get(2)?, row.get(3)?) })
    }
}

/// A list of strings.
macro_rules! agent_lists {
    ($($format:ty),+) => {$(
        impl Field<$format> for Vec<AgentId> {
            fn put(&self, row: &mut Writer<'_, $format>, key: u64) {
                row.strings(key, self.iter().map(|agent| agent.0.as_str()));
            }
            fn get(row: &Fields<'_, $format>, key: u64) -> Decoded<Self> {
                Ok(row.strings(key)?.into_iter().map(AgentId).collect())
            }
        }
    )+};
}

agent_lists!(Store, Peer);

/// A list of rows, each with the value as field 1.
macro_rules! lists_of_values {
    ($($value:ty),+) => {$(
        impl Field<Store> for VecDeque<$value> {
            fn put(&self, row: &mut Writer<'_, Store>, key: u64) {
                row.rows(key, self.iter(), |row, value| row.put(1, value));
            }
            fn get(row: &Fields<'_, Store>, key: u64) -> Decoded<Self> {
                row.rows(key, |row| row.get(1))
            }
        }
    )+};
}

lists_of_values!(ReservationId, Seq);

/// The same for ids.
macro_rules! lists_of_ids {
    ($format:ty: $($id:ty),+) => {$(
        impl Field<$format> for Vec<$id> {
            fn put(&self, row: &mut Writer<'_, $format>, key: u64) {
                row.rows(key, self.iter(), |row, id| row.put(1, id));
            }
            fn get(row: &Fields<'_, $format>, key: u64) -> Decoded<Self> {
                row.rows(key, |row| row.get(1))
            }
        }
    )+};
}

lists_of_ids!(Peer: super::ContactId, SessionId);
lists_of_ids!(Store: super::ContactId);

/// A code, omitted for `All`, and the party of a direct message. An unknown code is an error, never `All`.
impl Field<Store> for Audience {
    const WIDTH: u64 = 2;

    fn put(&self, row: &mut Writer<'_, Store>, key: u64) {
        match self {
            Self::All => {}
            Self::Staff => row.u64(key, 1),
            Self::Supervisors => row.u64(key, 2),
            Self::Only(party) => row.put(key, &(3_u64, *party)),
            Self::Nobody => row.u64(key, 4),
        }
    }

    fn get(row: &Fields<'_, Store>, key: u64) -> Decoded<Self> {
        match row.get(key)? {
            None => Ok(Self::All),
            Some(1) => Ok(Self::Staff),
            Some(2) => Ok(Self::Supervisors),
            Some(3) => row.get(key + 1).map(Self::Only),
            Some(4) => Ok(Self::Nobody),
            Some(value) => Err(DecodeError::Unknown { field: key, value }),
        }
    }
}

/// A code, and the party of a direct message.
impl Field<Peer> for Audience {
    const WIDTH: u64 = 2;

    fn put(&self, row: &mut Writer<'_, Peer>, key: u64) {
        let code = match self {
            Self::All => 0,
            Self::Staff => 1,
            Self::Supervisors => 2,
            Self::Only(party) => {
                row.put(key + 1, party);
                3
            }
            Self::Nobody => 4,
        };
        row.u64(key, code);
    }

    fn get(row: &Fields<'_, Peer>, key: u64) -> Decoded<Self> {
        match row.get(key)? {
            0 => Ok(Self::All),
            1 => Ok(Self::Staff),
            2 => Ok(Self::Supervisors),
            3 => row.get(key + 1).map(Self::Only),
            4 => Ok(Self::Nobody),
            value => Err(DecodeError::Unknown { field: key, value }),
        }
    }
}
