//! The requests by which a finished journal from another store becomes a record of this one. The sender has
//! validated and replayed its events. `docs/protocol.md` gives the rules.

use bytes::Bytes;
use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::session::Head;
use holdfast_domain::stored::encode_head;
use holdfast_runtime::oneshot;
use holdfast_store::journal::record::PartBuilder;
use holdfast_store::rows::Mutation;

use crate::RequestError;

/// One part of a record. The parts are sent in order, each after the previous one is stored.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct RecordImport {
    #[peer(1)]
    #[show]
    pub journal: JournalId,
    /// Counted from 1.
    #[peer(2)]
    pub part: u32,
    #[peer(3)]
    pub value: Bytes,
    /// With the first part of a conversation: its head in the stored form.
    #[peer(4)]
    pub head: Option<Bytes>,
    /// With the last part.
    #[peer(5)]
    pub end: Option<RecordEnd>,
}

/// What completes a record.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct RecordEnd {
    #[peer(1)]
    pub last_seq: Seq,
    /// The journal's final state in the stored form.
    #[peer(2)]
    pub state: Bytes,
    /// From [`add_to_checksum`]. It shows whether a concurrent import has replaced one.
    #[peer(3)]
    pub earlier_checksum: u64,
}

/// The owner's response to a [`RecordImport`].
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ImportOutcome {
    /// The part is stored, and after the last part the record.
    #[peer(1)] Stored,
    /// The id has a record, which is unchanged.
    #[peer(2)] Exists,
    /// The id has a journal that has not ended, or the agent has a current day.
    #[peer(3)] Open,
    #[peer(4)] Erased,
}

/// A request in the owner's inbox.
#[derive(Debug)]
pub struct ToImporter {
    pub request: RecordImport,
    pub reply: oneshot::Sender<Result<ImportOutcome, RequestError>>,
}

impl RecordImport {
    /// The requests for one record. `events` are in the stored form, from event 1.
    #[must_use]
    pub fn split_record(
        journal: &JournalId,
        events: Vec<Bytes>,
        state: Bytes,
        head: Option<&Head>,
    ) -> Vec<Self> {
        let mut parts = PartBuilder::default();
        let last_seq = Seq(events.len() as u64);
        let numbered = events.into_iter().zip((1..).map(Seq));
        let mut writes: Vec<_> = numbered.filter_map(|(body, seq)| parts.push(journal, seq, body)).collect();
        writes.extend(parts.close(journal));
        let values = writes.into_iter().filter_map(|write| match write {
            Mutation::Put { value, .. } => Some(value),
            Mutation::Delete { .. } | Mutation::DeletePartition { .. } => None,
        });
        let request = |(value, part)| Self {
            journal: journal.clone(),
            part,
            value,
            head: head.filter(|_| part == 1).map(|head| encode_head(head).into()),
            end: None,
        };
        let mut requests: Vec<Self> = values.zip(1..).map(request).collect();
        if let Some((request, earlier)) = requests.split_last_mut() {
            let earlier_checksum = checksum(earlier.iter().map(|request| &request.value));
            request.end = Some(RecordEnd { last_seq, state, earlier_checksum });
        }
        requests
    }
}

fn checksum<'a>(values: impl Iterator<Item = &'a Bytes>) -> u64 {
    values.fold(0, add_to_checksum)
}

/// Extends the checksum of the earlier parts, which starts at 0, by one part.
#[must_use]
pub fn add_to_checksum(sum: u64, value: &Bytes) -> u64 {
    xxhash_rust::xxh3::xxh3_64_with_seed(value, sum)
}
