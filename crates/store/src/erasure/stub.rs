//! What remains of an erased conversation's head.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::codec::Row;
use holdfast_base::types::{JournalId, Seq, SessionId, Time};
use holdfast_domain::session::{Head, RecordState};
use holdfast_domain::stored::encode_head;

use super::ERASURE_TIMESTAMP;
use crate::journal::keys::parse_number;
use crate::journal::record::put_head;
use crate::reading;
use crate::rows::{Mutation, ReadError, Rows, Table};

fn first_end_partition(id: SessionId) -> Bytes {
    [&b"first end"[..], &id.0].concat().into()
}

/// The row with the time of a conversation's last event when a request first erased it. It is only logged,
/// and a restore writes it. The earliest time wins.
#[must_use]
pub fn put_first_end(id: SessionId, at: Time) -> Mutation {
    Mutation::Put {
        table: Table::ChannelAddresses,
        partition: first_end_partition(id),
        clustering: Bytes::from_static(b"at"),
        value: Bytes::copy_from_slice(&at.0.to_be_bytes()),
        timestamp: i64::MAX / 2 - at.0.cast_signed(),
    }
}

/// Reads the row of [`put_first_end`].
///
/// # Errors
/// The store does not respond.
pub async fn read_first_end(rows: &dyn Rows, id: SessionId) -> Result<Option<Time>, ReadError> {
    let found =
        reading::partition(rows, Table::ChannelAddresses, first_end_partition(id), Bytes::new()).await?;
    Ok(found.first().map(|row| Time(parse_number(&row.value))))
}

/// The fields of a head that an erasure keeps. None of them describes the customer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Stub {
    #[peer(1)]
    seq: Seq,
    #[peer(2)]
    service: String,
    #[peer(3)]
    unit: String,
    #[peer(4)]
    config_version: u64,
    #[peer(5)]
    started: Time,
    #[peer(6)]
    ended_at: Time,
    #[peer(7)]
    last_event_at: Time,
    #[peer(8)]
    thread: Option<SessionId>,
    #[peer(9)]
    channel: Option<String>,
}

impl Stub {
    /// Builds the stub from a head. That head may already be a stub.
    #[must_use]
    pub fn from_head(head: &Head) -> Self {
        Self {
            seq: head.seq,
            service: head.service.clone(),
            unit: head.unit.clone(),
            config_version: head.config_version,
            started: head.started_at,
            ended_at: head.closed_at.unwrap_or(head.last_event_at),
            last_event_at: head.last_event_at,
            thread: head.thread,
            channel: head.channel.clone(),
        }
    }

    /// The stub of a conversation that has no stored data.
    #[must_use]
    pub fn without_head(last_event_at: Time) -> Self {
        Self { last_event_at, ..Self::default() }
    }

    /// Moves the time of the last event back to `latest`, if it is later.
    pub fn cap_last_event(&mut self, latest: Time) {
        self.last_event_at = self.last_event_at.min(latest);
    }

    /// Converts the stub to a `Head`, the form in which it is stored.
    #[must_use]
    pub fn into_head(self, id: SessionId) -> Head {
        let Self { seq, service, unit, config_version, started, ended_at, last_event_at, thread, channel } =
            self;
        Head {
            id,
            seq,
            state: RecordState::Closed,
            service,
            unit,
            config_version,
            contact_attributes: BTreeMap::new(),
            signed_subject: None,
            email_links: None,
            agents: Vec::new(),
            started_at: started,
            closed_at: Some(ended_at),
            last_event_at,
            disposition: None,
            message_count: 0,
            queue: None,
            last_agent: None,
            contact_id: None,
            contact_verified: false,
            thread,
            parking: None,
            tags: Vec::new(),
            missed_deadlines: 0,
            inbox: None,
            waiting_since: None,
            has_unknown_action: false,
            unseen_mentions: Vec::new(),
            excerpt: None,
            language: None,
            channel,
            undelivered: Vec::new(),
            follow_up: None,
            erased: true,
        }
    }

    /// The write that permanently replaces the conversation's head with this stub.
    #[must_use]
    pub fn put(self, id: SessionId) -> Mutation {
        put_head(&JournalId::Session(id), encode_head(&self.into_head(id)), ERASURE_TIMESTAMP)
    }
}
