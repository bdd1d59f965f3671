//! The row of a retention rule.

use bytes::Bytes;
use holdfast_base::codec::Row;
use holdfast_base::types::Time;

use super::{Key, RULES_PARTITION};

/// The data that a rule applies to. A pass takes them in this order, so a contact expires in the same pass as
/// its last conversation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    Service(String),
    Contacts,
    AgentDays,
    Audit,
}

impl Scope {
    /// The key of its rule.
    pub fn key(&self) -> Key {
        let name = match self {
            Self::Service(service) => format!("service:{service}").into(),
            Self::Contacts => Bytes::from_static(b"contacts"),
            Self::AgentDays => Bytes::from_static(b"agent_days"),
            Self::Audit => Bytes::from_static(b"audit"),
        };
        (RULES_PARTITION, name)
    }

    /// Reverses [`Self::key`]; `None` for a scope of a later release.
    pub fn parse(clustering: &[u8]) -> Option<Self> {
        match std::str::from_utf8(clustering).ok()? {
            "contacts" => Some(Self::Contacts),
            "agent_days" => Some(Self::AgentDays),
            "audit" => Some(Self::Audit),
            other => other.strip_prefix("service:").map(|service| Self::Service(service.to_owned())),
        }
    }
}

/// A retention rule and its progress. Periods are milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Rule {
    /// The period in effect; `None` keeps the data forever.
    #[store(1)]
    pub keep_ms: Option<u64>,
    #[store(2)]
    pub pending: Option<PendingPeriod>,
    /// The configuration version that last changed the periods.
    #[store(3)]
    pub config_version: u64,
    /// Counts imports into the service, so that a pass notices one that overlaps it.
    #[store(4)]
    pub import_count: u64,
    #[store(5)]
    pub finished_months: Vec<FinishedMonth>,
}

/// A new or shorter period that waits for `retention_delay`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct PendingPeriod {
    #[store(1)]
    pub keep_ms: u64,
    #[store(2)]
    pub first_seen_at: Time,
}

/// A month of a service in which every conversation is erased or held.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct FinishedMonth {
    #[store(1)]
    pub start: Time,
    /// If some are held: the number of releases before the month was read.
    #[store(2)]
    pub held_at_release: Option<u64>,
    #[store(3)]
    pub read_at: Time,
}
