//! Redacts an archived conversation by rewriting one part of its record (protocol rule R3).

use std::sync::Arc;

use super::store;
use crate::runtime::Runtime;
use crate::session::event::{MESSAGING_LEVEL, MessageRedacted};
use crate::session::input::{Act, ActRequest};
use crate::session::redaction::{FIELD_LEVEL, Redactions};
use crate::session::{Refusal, Session};
use crate::shard::api::messages::{Reply, ToSession};
use crate::shard::api::{Principal, Receipt, RequestError};
use crate::shard::fence::FenceChecks;
use crate::shard::history::reading;
use crate::shard::history::redaction::rewritten_part;
use crate::shard::worker::journal::{Journals, PendingInput};
use crate::shard::worker::read::in_units;
use crate::shard::worker::{Completion, Key, Worker};
use crate::store::changes::{self, Change, ChangeState};
use crate::store::codec;
use crate::store::journal::record::{RecordHead, put_head};
use crate::store::journal::{Epoch, lists};
use crate::store::rows::{Mutation, Rows};
use crate::types::JournalId;

/// Rewrites one record, independently of the worker.
struct Rewriter {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    fence_checks: FenceChecks,
    session: Session,
    head: RecordHead,
    redaction: MessageRedacted,
    stamp: i64,
    epoch: Epoch,
    change: Change,
}

impl Worker {
    /// Serves the inputs of an archived session up to the first redaction. Later ones wait until it is stored
    /// and the record has been read again, so two rewrites never overlap.
    pub(super) fn serve_or_redact(
        &mut self,
        journals: &mut Journals,
        (session, head): (&Session, &RecordHead),
        waiting: Vec<PendingInput>,
    ) {
        let mut waiting = waiting.into_iter();
        while let Some(input) = waiting.next() {
            match input {
                PendingInput::Session(ToSession::Act(
                    who,
                    ActRequest { act: Act::Redact { redaction, .. }, .. },
                    reply,
                )) => match self.rewriter((session, head), &who, redaction) {
                    Ok(rewriter) => {
                        journals.reload(Key::Session(session.id()), waiting.collect());
                        return self.start_rewriter(rewriter, reply);
                    }
                    Err(error) => reply.give(Err(error)),
                },
                PendingInput::Session(input) => self.serve_from_record(session.clone(), head.parts, input),
                PendingInput::Agent(_) => {}
            }
        }
    }

    fn rewriter(
        &mut self,
        (session, head): (&Session, &RecordHead),
        who: &Principal,
        redaction: MessageRedacted,
    ) -> Result<Rewriter, RequestError> {
        if !in_units(session, who) {
            return Err(Refusal::NoSession.into());
        }
        redaction.check(&who.by)?;
        if redaction.field.is_some() && self.center.level < FIELD_LEVEL {
            return Err(Refusal::LevelTooLow { required: FIELD_LEVEL }.into());
        }
        self.has_space()?;
        let id = JournalId::Session(session.id());
        let change = self.change(&id, (head.last, ChangeState::Redacted), session.unit());
        Ok(Rewriter {
            change: change.ok_or(Refusal::LevelTooLow { required: MESSAGING_LEVEL })?,
            rows: self.shared.rows.clone(),
            runtime: self.shared.runtime.clone(),
            fence_checks: self.shared.fence_checks.clone(),
            session: session.clone(),
            head: head.clone(),
            redaction,
            stamp: self.stamps.draw(),
            epoch: self.epoch,
        })
    }

    fn start_rewriter(&mut self, rewriter: Rewriter, reply: Reply) {
        let (rows, session) = (self.shared.rows.clone(), rewriter.session.id());
        self.opening += 1;
        self.wait(async move {
            reply.give(rewriter.run().await);
            let read = reading::journal(&*rows, JournalId::Session(session), Default::default()).await;
            Completion::Opened(Key::Session(session), None, read)
        });
    }
}

impl Rewriter {
    /// The head in record lists. Its timestamp is at the top of the epoch, above that of an archiver or an import,
    /// and grows with each redacted character.
    fn listed_head(&self, id: &JournalId) -> Mutation {
        let head = self.session.head();
        let characters = head.contact.values().chain(&head.disposition).flat_map(|text| text.chars());
        let readable = characters.filter(|shown| *shown != '*').count() as u32;
        put_head(
            id,
            codec::encode_head(&head),
            lists::stamp(self.epoch, lists::K_MAX.saturating_sub(readable)),
        )
    }

    async fn run(mut self) -> Result<Receipt, RequestError> {
        let (id, seq) = (JournalId::Session(self.session.id()), self.redaction.seq);
        let redactions = Redactions::from(self.redaction.clone());
        let part = rewritten_part(&*self.rows, (&id, &self.head), (&redactions, seq), self.stamp).await;
        let part = part.map_err(|_| RequestError::Unknown)?.ok_or(Refusal::NoMessage)?;
        // A retry derives each of these rows from the next one, so that one keeps the text until then.
        let listed = self.session.head();
        if self.session.redact_state(&self.redaction) {
            if self.session.head() != listed {
                store(&*self.rows, &*self.runtime, vec![self.listed_head(&id)]).await;
            }
            self.head.state.clear();
            codec::encode_session(&self.session, &mut self.head.state);
            store(&*self.rows, &*self.runtime, vec![self.head.rewrite(&id, self.stamp)]).await;
        }
        store(&*self.rows, &*self.runtime, vec![part]).await;
        changes::announce(&*self.rows, &*self.runtime, self.change).await;
        self.fence_checks.confirm().await;
        Ok(Receipt {
            seq: self.head.last,
            at: self.session.last_at(),
            repeated: false,
            party: None,
            masked: 0,
        })
    }
}
