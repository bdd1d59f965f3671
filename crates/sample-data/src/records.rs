//! The rows that archiving a journal leaves behind.

use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::agent::AgentDay;
use holdfast_domain::session::Session;
use holdfast_domain::stored::{encode_agent, encode_head, encode_session};
use holdfast_history::records::{index_names, month_key as record_month};
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::record::{self, PartBuilder, RecordHead};
use holdfast_store::rows::Mutation;

pub(crate) struct OpenJournal {
    id: JournalId,
    parts: PartBuilder,
    full_parts: Vec<Mutation>,
}

impl OpenJournal {
    pub(crate) fn new(id: JournalId) -> Self {
        Self { id, parts: PartBuilder::default(), full_parts: Vec::new() }
    }

    pub(crate) fn push(&mut self, seq: Seq, body: Vec<u8>) {
        self.full_parts.extend(self.parts.push(&self.id, seq, body.into()));
    }

    /// The record, its head and its list rows.
    pub(crate) fn archive_session(&mut self, session: &Session, hasher: &Hasher, out: &mut Vec<Mutation>) {
        let mut state = Vec::new();
        encode_session(session, &mut state);
        self.archive(session.seq(), state, out);
        let head = session.head();
        out.push(record::put_head(&self.id, encode_head(&head), head.seq.0.cast_signed()));
        let month = record_month(head.started_at);
        let lists = index_names(&head, hasher);
        out.extend(
            lists.iter().map(|list| record::put_index_row(list, &month, head.started_at, &self.id, 1)),
        );
    }

    /// The record, and the row from which a sign-in finds the agent's latest day.
    pub(crate) fn archive_day(&mut self, day: &AgentDay, out: &mut Vec<Mutation>) {
        let mut state = Vec::new();
        encode_agent(day, &mut state);
        self.archive(day.seq(), state, out);
        let latest = JournalId::Agent(day.agent().clone(), 0);
        out.push(record::put_head(
            &latest,
            day.day_number().to_be_bytes().to_vec(),
            i64::from(day.day_number()),
        ));
    }

    fn archive(&mut self, last_seq: Seq, state: Vec<u8>, out: &mut Vec<Mutation>) {
        out.append(&mut self.full_parts);
        out.extend(self.parts.close(&self.id));
        out.push(RecordHead { part_count: self.parts.count(), last_seq, state }.put(&self.id));
    }
}
