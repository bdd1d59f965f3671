//! Hand-written peer encodings of session types. A missing actor is an error: a default could grant
//! more rights than the sender had.

use holdfast_base::codec::{DecodeError, Decoded, Field, Keys, Peer, Row, nested};

use crate::session::content::RichPart;
use crate::session::event::{Actor, TransferTo};
use crate::session::input::BotAct;

type Fields<'b> = holdfast_base::codec::Fields<'b, Peer>;
type Writer<'a> = holdfast_base::codec::Writer<'a, Peer>;

nested!(Peer: TransferTo);

/// One key each for a party, a staff member, an integration and the system.
impl Field<Peer> for Actor {
    const WIDTH: u64 = 4;

    fn put(&self, row: &mut Writer<'_>, key: u64) {
        match self {
            Self::Party(party) => row.put(key, party),
            Self::Staff(agent) => row.put(key + 1, agent),
            Self::Integration(name) => row.put(key + 2, name),
            Self::System => row.put(key + 3, &true),
        }
    }

    fn get(row: &Fields<'_>, key: u64) -> Decoded<Self> {
        match (0..3).find(|offset| row.has(key + offset)) {
            Some(0) => row.get(key).map(Self::Party),
            Some(1) => row.get(key + 1).map(Self::Staff),
            Some(_) => row.get(key + 2).map(Self::Integration),
            None => row.get::<bool>(key + 3)?.then_some(Self::System).ok_or(DecodeError::MissingField(key)),
        }
    }
}

impl Row<Peer> for TransferTo {
    const KEYS: Keys = Keys::of(&[1, 2, 3, 4]);

    fn write(&self, row: &mut Writer<'_>) {
        match self {
            Self::Agent(agent) => row.put(1, agent),
            Self::Queue(queue) => row.put(2, queue),
            Self::Step { step, returns_to_agent: returns } => {
                row.put(3, step);
                row.put(4, returns);
            }
        }
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        if let Some(step) = row.get(3)? {
            return Ok(Self::Step { step, returns_to_agent: row.get(4)? });
        }
        if row.has(2) { row.get(2).map(Self::Queue) } else { row.get(1).map(Self::Agent) }
    }
}

/// Uses the field numbers of an act. The variant follows from the keys that are present.
impl Row<Peer> for BotAct {
    const KEYS: Keys = Keys::of(&[10, 20, 28, 29, 30, 31, 65, 181]);

    fn write(&self, row: &mut Writer<'_>) {
        match self {
            Self::SendText(text) => row.put(10, text),
            Self::SendContent(text, rich) => {
                row.put(10, text);
                row.put(28, rich);
            }
            Self::SetUserdata(set) => row.put(20, set),
            Self::ChangeTags(change) => row.put(65, change),
            Self::Propose(proposal) => row.put(181, proposal),
        }
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        if let Some(proposal) = row.get(181)? {
            return Ok(Self::Propose(proposal));
        }
        if let Some(change) = row.get(65)? {
            return Ok(Self::ChangeTags(change));
        }
        Ok(match (row.get(10)?, row.get::<Option<Box<RichPart>>>(28)?) {
            (Some(text), None) => Self::SendText(text),
            (Some(text), Some(rich)) => Self::SendContent(text, rich),
            (None, _) => Self::SetUserdata(row.get(20)?),
        })
    }
}
