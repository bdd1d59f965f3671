//! Imports an agent's working day. Days are found by their numbers, so they must have no gaps and be in the order
//! of their times.

use holdfast_base::types::{AgentId, JournalId, Seq, Time};
use holdfast_domain::agent::AgentDay;
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::stored::{decode_agent_event, encode_agent};
use holdfast_shard_api::background::import::RecordImport;

use super::{BatchImport, EntryError, ImportResult, rejected};
use crate::InvalidJournal;
use crate::api::Outcome;
use crate::body::JournalBody;
use crate::conversation::replay_day;
use crate::server::stored::{self, StoredRecord};

pub(super) const WORKED_HERE_DETAIL: &str =
    "the agent has already worked on this store, so earlier days cannot be added";

impl BatchImport<'_> {
    pub(super) async fn import_day(&self, body: JournalBody) -> ImportResult {
        let JournalId::Agent(agent, run) = &body.id else { return Err(rejected(InvalidJournal::WrongKind)) };
        let day = replay_day(agent, *run, &body.events).map_err(rejected)?;
        let outcome = match stored::read(&*self.records.rows, &body.id).await? {
            StoredRecord::Erased(_) => return Ok(Outcome::Erased.into()),
            StoredRecord::Record(events) if events == body.events => Outcome::Unchanged,
            StoredRecord::Record(_) | StoredRecord::TooLarge | StoredRecord::Damaged(_) => {
                return Ok(Outcome::Conflict.with_detail(WORKED_HERE_DETAIL));
            }
            StoredRecord::Missing => {
                if !self.may_follow(agent, *run, day.as_checkpoint().opened_at).await? {
                    return Ok(Outcome::Conflict.with_detail(WORKED_HERE_DETAIL));
                }
                let events = body.events.iter().map(|event| event.bytes.clone()).collect();
                let requests = RecordImport::split_record(&body.id, events, final_state(&day).into(), None);
                if !self.options.dry_run && self.store_record(requests).await?.is_some() {
                    return Ok(Outcome::Conflict.with_detail(WORKED_HERE_DETAIL));
                }
                Outcome::Added
            }
        };
        self.announce(body.id.clone(), body.events.len(), "").await?;
        Ok(outcome.into())
    }

    /// Whether a day that began at `opened` can be the agent's next one.
    pub(super) async fn may_follow(
        &self,
        agent: &AgentId,
        run: u32,
        opened: Time,
    ) -> Result<bool, EntryError> {
        // Exports and retention find an agent's days only through the configuration's versions.
        let is_known = self.center.agents.contains_key(agent)
            || self.records.source.agents().await?.contains(agent)
            || self.options.dry_run && !self.center.sign_in.is_empty();
        if !is_known {
            let name: String = agent.0.chars().take(64).collect();
            return Err(rejected(format!(
                "the agent {name:?} was never configured here; add the agent, if only for one version, and \
                 repeat the import"
            )));
        }
        let Some(previous) = run.checked_sub(1).filter(|previous| *previous > 0) else { return Ok(run == 1) };
        match stored::read(&*self.records.rows, &JournalId::Agent(agent.clone(), previous)).await? {
            StoredRecord::Missing if !self.options.dry_run => {
                Err(rejected("the agent's previous day is missing"))
            }
            StoredRecord::Missing
            | StoredRecord::Erased(_)
            | StoredRecord::TooLarge
            | StoredRecord::Damaged(_) => Ok(true),
            StoredRecord::Record(events) => {
                let first = events.first().and_then(|event| decode_agent_event(Seq(1), &event.bytes).ok());
                Ok(first.is_none_or(|AgentEvent { at, .. }| at <= opened))
            }
        }
    }
}

/// Nothing carries over to the agent's next day, because open conversations do not move.
fn final_state(day: &AgentDay) -> Vec<u8> {
    let mut saved = day.to_checkpoint();
    let mut state = Vec::new();
    saved.carried_reservations = Some(Default::default());
    saved.external_work.clear();
    encode_agent(&AgentDay::from_checkpoint(saved), &mut state);
    state
}
