//! Workbins, which list parked conversations.

use std::fmt;

use super::{AgentId, Seq, Time};
use crate::codec::{Decoded, Field, Fields, Row, Writer, not_redacted};

const PERSONAL_PREFIX: &str = "agent:";

/// A workbin. Its text form is `agent:NAME` or the name of a group workbin.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WorkbinId {
    Agent(AgentId),
    /// A workbin of the configuration.
    Group(String),
}

impl WorkbinId {
    /// Parses the text form. The workbin need not exist.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        match text.strip_prefix(PERSONAL_PREFIX) {
            Some(agent) => Self::Agent(AgentId(agent.to_owned())),
            None => Self::Group(text.to_owned()),
        }
    }
}

impl fmt::Display for WorkbinId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Agent(agent) => write!(f, "{PERSONAL_PREFIX}{}", agent.0),
            Self::Group(name) => f.write_str(name),
        }
    }
}

impl<F> Field<F> for WorkbinId {
    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.str(key, &self.to_string());
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        row.get::<String>(key).map(|text| Self::parse(&text))
    }
}

/// A conversation's place in a workbin.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct WorkbinEntry {
    #[row(1)]
    pub workbin: WorkbinId,
    #[row(2)]
    pub due: Time,
    /// The event that created the entry.
    #[row(3)]
    pub seq: Seq,
    /// Whether the customer has written since the conversation was parked.
    #[row(4)]
    pub is_unread: bool,
}

not_redacted!(WorkbinId, WorkbinEntry);
