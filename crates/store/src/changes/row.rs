//! A change and its stored form. Keys and state numbers are part of the storage format.

use bytes::Bytes;
use holdfast_base::codec::{Fields, Row, Store, Writer};
use holdfast_base::types::{JournalId, Seq, Time};
use holdfast_domain::contact::EntryId;

use crate::journal::{Unreadable, keys};
use crate::rows::{self, Mutation, Table};

pub(super) const PARTITION_SPAN_MS: u64 = 900_000;

const VERSION: u8 = 1;

/// What has changed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A conversation or an agent's working day.
    Journal(JournalId),
    /// A non-chat interaction in a contact's history.
    Item(EntryId),
}

impl Subject {
    pub(super) fn key(&self) -> Vec<u8> {
        match self {
            Self::Journal(id) => keys::journal(id),
            Self::Item(id) => [b"i", &id.0.to_be_bytes()[..]].concat(),
        }
    }

    pub(super) fn parse(key: &[u8]) -> Result<Self, Unreadable> {
        let Some(id) = key.strip_prefix(b"i") else { return keys::parse_journal(key).map(Self::Journal) };
        let id = id.try_into().map_err(|_| Unreadable::new("item key", "not 16 bytes"))?;
        Ok(Self::Item(EntryId(u128::from_be_bytes(id))))
    }
}

/// The subject's state. When two changes of one subject are merged, the variant that is declared later wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChangeState {
    /// The journal has no record yet, so it is read through its owner. It may be closed or dormant.
    Open,
    Item,
    Archived,
    /// Text was removed without a new event.
    Redacted,
    Erased,
}

impl ChangeState {
    /// Its number in stored data.
    #[must_use]
    pub const fn code(self) -> u8 {
        match self {
            Self::Open => 0,
            Self::Archived => 1,
            Self::Redacted => 2,
            Self::Erased => 3,
            Self::Item => 4,
        }
    }

    /// Reverses [`Self::code`].
    #[must_use]
    pub fn from_code(code: u8) -> Option<Self> {
        let all = [Self::Open, Self::Archived, Self::Redacted, Self::Erased, Self::Item];
        all.into_iter().find(|state| state.code() == code)
    }
}

/// One row of the feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The writer's wall-clock time.
    pub at: Time,
    pub subject: Subject,
    /// The journal's last published event; 0 for an item.
    pub seq: Seq,
    pub state: ChangeState,
    /// The unit of the conversation or item; empty for an agent's journal.
    pub unit: String,
}

#[derive(Row)]
struct Body {
    #[store(1)]
    unit: String,
}

impl Change {
    /// Whether a consumer that has processed the subject up to this seq and state must read it again. An
    /// agent's open journal must always be reread, because the agent's working time grows even without new
    /// events.
    #[must_use]
    pub fn needs_reread(&self, processed: Option<(Seq, ChangeState)>) -> bool {
        let Some((seq, state)) = processed else { return true };
        let is_agent = matches!(self.subject, Subject::Journal(JournalId::Agent(..)));
        match self.state {
            _ if state == ChangeState::Erased => false,
            ChangeState::Redacted | ChangeState::Erased => true,
            ChangeState::Open => self.seq > seq || (is_agent && state == ChangeState::Open),
            ChangeState::Archived | ChangeState::Item => self.seq > seq || self.state != state,
        }
    }

    /// Combines this with another change of the same subject.
    pub fn merge(&mut self, other: Self) {
        if other.seq > self.seq {
            (self.seq, self.unit) = (other.seq, other.unit);
        }
        self.at = self.at.max(other.at);
        self.state = self.state.max(other.state);
    }

    /// The write that stores this change. Writers should use [`super::announce`], which also handles a late
    /// confirmation.
    #[must_use]
    pub fn put(&self) -> Mutation {
        let mut value = Vec::new();
        Writer::<Store>::row(VERSION, &mut value, |row| row.flatten(&Body { unit: self.unit.clone() }));
        Mutation::Put {
            table: Table::Changes,
            partition: partition(self.at),
            clustering: self.key(),
            value: value.into(),
            timestamp: 1,
        }
    }

    pub(super) fn key(&self) -> Bytes {
        let at = self.at.0.to_be_bytes();
        let seq = self.seq.0.to_be_bytes();
        [&at[..], &self.subject.key(), &seq, &[self.state.code()]].concat().into()
    }

    pub(super) fn read(row: &rows::Row) -> Result<Self, Unreadable> {
        let short = || Unreadable::new("change key", "too short");
        let (at, rest) = row.clustering.split_first_chunk::<8>().ok_or_else(short)?;
        let (state, rest) = rest.split_last().ok_or_else(short)?;
        let (subject, seq) = rest.split_last_chunk::<8>().ok_or_else(short)?;
        let state = ChangeState::from_code(*state);
        let body = Fields::<Store>::read(VERSION, &row.value).and_then(|row| row.flatten());
        let Body { unit } = body.map_err(|error| Unreadable::new("change row", error))?;
        Ok(Self {
            at: Time(u64::from_be_bytes(*at)),
            subject: Subject::parse(subject)?,
            seq: Seq(u64::from_be_bytes(*seq)),
            state: state.ok_or_else(|| Unreadable::new("change key", "unknown state"))?,
            unit,
        })
    }
}

pub(super) fn partition(at: Time) -> Bytes {
    Bytes::copy_from_slice(&(at.0 / PARTITION_SPAN_MS).to_be_bytes())
}

/// The clustering key before all rows of this time.
pub(super) fn time_key(at: Time) -> Bytes {
    Bytes::copy_from_slice(&at.0.to_be_bytes())
}
