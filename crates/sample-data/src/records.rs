//! The rows that archiving a journal leaves behind.

use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::agent::AgentDay;
use holdfast_domain::session::Session;
use holdfast_domain::stored::{encode_agent, encode_head, encode_session};
use holdfast_history::records::{index_names, month as record_month};
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::record::{self, Parts, RecordHead};
use holdfast_store::rows::Mutation;

/// The events of a journal that has not ended yet.
pub(crate) struct Record {
    id: JournalId,
    parts: Parts,
    full_parts: Vec<Mutation>,
}

impl Record {
    pub(crate) fn new(id: JournalId) -> Self {
        Self { id, parts: Parts::default(), full_parts: Vec::new() }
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
        let month = record_month(head.started);
        let lists = index_names(&head, hasher);
        out.extend(lists.iter().map(|list| record::index(list, &month, head.started, &self.id, 1)));
    }

    /// The record, and the row from which a sign-in finds the agent's latest day.
    pub(crate) fn archive_day(&mut self, day: &AgentDay, out: &mut Vec<Mutation>) {
        let mut state = Vec::new();
        encode_agent(day, &mut state);
        self.archive(day.seq(), state, out);
        let latest = JournalId::Agent(day.agent().clone(), 0);
        out.push(record::put_head(&latest, day.run().to_be_bytes().to_vec(), i64::from(day.run())));
    }

    fn archive(&mut self, last: Seq, state: Vec<u8>, out: &mut Vec<Mutation>) {
        out.append(&mut self.full_parts);
        out.extend(self.parts.close(&self.id));
        out.push(RecordHead { parts: self.parts.count(), last, state }.put(&self.id));
    }
}
