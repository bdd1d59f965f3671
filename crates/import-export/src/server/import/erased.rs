//! Imports the marker of an erased journal, which erases this store's copy unless a legal hold protects it.

use std::time::Duration;

use holdfast_base::types::{JournalId, Seq, SessionId, Time};
use holdfast_domain::session::{Head, Rejection};
use holdfast_domain::stored::{decode_agent_event, decode_head};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::background::erasure::Holds as _;
use holdfast_statistics::transfer;
use holdfast_store::rows::Batch;

use super::days::WORKED_HERE_DETAIL;
use super::{BatchImport, EntryError, IN_USE_DETAIL, ImportResult, rejected};
use crate::InvalidJournal;
use crate::api::Outcome;
use crate::body::{ErasedBody, StoredEvent};
use crate::conversation::{NAME_BYTES_MAX, PLAUSIBLE_TIMES};
use crate::server::RecordsError;
use crate::server::stored::{self, StoredRecord};

/// A batch waits a minute for its erasures. Then it fails, and the client's retry waits again.
const ERASURE_POLLS_MAX: u32 = 600;
const POLL_EVERY: Duration = Duration::from_millis(100);

/// Milliseconds by which the statistics of a working day may reach beyond its events.
const DAY_MARGIN_MS: i64 = 3_600_000;

/// The most events that an imported marker may count. An erasure reads every segment up to that number.
const MARKER_EVENTS_MAX: u64 = 1 << 24;

const LEGAL_HOLD_DETAIL: &str = "it was erased, but a legal hold protects this store's copy";

impl BatchImport<'_> {
    pub(super) async fn import_erased(&self, body: ErasedBody) -> ImportResult {
        let stub = decode_stub(&body)?;
        let eraser = self.records.router.eraser();
        let found = stored::read(&*self.records.rows, &body.id).await?;
        let is_other_day = match (&found, &body.id) {
            (StoredRecord::Record(events), JournalId::Agent(..)) => !is_same_day(&body, events),
            (StoredRecord::TooLarge | StoredRecord::Damaged(_), JournalId::Agent(..)) => true,
            (StoredRecord::Missing | StoredRecord::Erased(_), _) | (_, JournalId::Session(_)) => false,
        };
        if is_other_day {
            return Ok(Outcome::Conflict.with_detail(WORKED_HERE_DETAIL));
        }
        let ErasedBody { id, marker, statistics, .. } = body;
        let statistics = statistics.map(|value| transfer::import(&id, value, &PLAUSIBLE_TIMES)).transpose();
        let statistics =
            statistics.map_err(|error| rejected(format!("its statistics are invalid: {error}")))?;
        let has_copy = match (found, &id) {
            (StoredRecord::Erased(_), _) if eraser.remnants(id.clone()).await?.is_empty() => {
                return Ok(Outcome::Unchanged.into());
            }
            (StoredRecord::Erased(_), _) => false,
            (StoredRecord::Record(_) | StoredRecord::TooLarge | StoredRecord::Damaged(_), _) => true,
            (StoredRecord::Missing, JournalId::Session(session)) => {
                self.records.router.contacts().head(*session).await?.is_some()
            }
            (StoredRecord::Missing, JournalId::Agent(agent, run)) => {
                self.may_follow(agent, *run, Time(u64::MAX)).await?;
                false
            }
        };
        let done = if has_copy {
            Outcome::Updated.with_detail("the archive's copy is erased")
        } else {
            Outcome::Added.into()
        };
        if let Some(row) = statistics.filter(|_| !self.options.dry_run) {
            self.records.rows.write(Batch { mutations: vec![row] }).await?;
        }
        if let (&JournalId::Session(session), true) = (&id, has_copy) {
            let is_held = self.records.privacy.is_held(session).await?;
            self.followups().sessions_to_erase.push(session);
            return Ok(if is_held { Outcome::Conflict.with_detail(LEGAL_HOLD_DETAIL) } else { done });
        }
        if self.options.dry_run {
            return Ok(done);
        }
        match eraser.import_marker(id, marker, stub).await {
            Ok(_) => Ok(done),
            Err(RequestError::Rejected(Rejection::SessionOpen)) => {
                Ok(Outcome::Conflict.with_detail(IN_USE_DETAIL))
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Erases this store's copies by a request, which orders that against legal holds, and waits for those that
    /// are not held.
    pub(super) async fn erase_copies(&self, sessions: Vec<SessionId>) -> Result<(), RecordsError> {
        let records = self.records;
        let mut polls = 0..ERASURE_POLLS_MAX;
        if !sessions.is_empty() {
            records.privacy.erase_imported(sessions.clone()).await?;
        }
        for session in sessions {
            while records.router.contacts().head(session).await?.is_some()
                && !records.privacy.is_held(session).await?
            {
                polls
                    .next()
                    .ok_or_else(|| RecordsError::Unavailable("an erasure has not finished".to_owned()))?;
                records.source.runtime().sleep(POLL_EVERY).await;
            }
        }
        Ok(())
    }
}

/// Whether these events are the working day that the archive has erased. Each store numbers an agent's days
/// itself, so the id does not tell.
fn is_same_day(body: &ErasedBody, events: &[StoredEvent]) -> bool {
    let time = |event: &StoredEvent| decode_agent_event(Seq(1), &event.bytes).ok().map(|event| event.at);
    let (Some(first), Some(last)) = (events.first().and_then(time), events.last().and_then(time)) else {
        return false;
    };
    let period = first.shifted(-DAY_MARGIN_MS)..last.shifted(DAY_MARGIN_MS);
    body.marker.event_count == events.len() as u64
        && body.statistics.clone().is_none_or(|value| transfer::import(&body.id, value, &period).is_ok())
}

fn decode_stub(body: &ErasedBody) -> Result<Option<Head>, EntryError> {
    if body.marker.event_count > MARKER_EVENTS_MAX {
        return Err(rejected(format!("its marker counts more than {MARKER_EVENTS_MAX} events")));
    }
    let head = match (&body.id, &body.stub) {
        (JournalId::Session(session), Some(stub)) => decode_head(*session, stub).map_err(rejected)?,
        (JournalId::Agent(_, 1..), None) => return Ok(None),
        _ => return Err(rejected(InvalidJournal::WrongKind)),
    };
    let longest = head.service.len().max(head.unit.len()).max(head.channel.as_ref().map_or(0, String::len));
    let is_valid = PLAUSIBLE_TIMES.contains(&head.started_at)
        && longest <= NAME_BYTES_MAX
        && head.seq.0 <= MARKER_EVENTS_MAX;
    if is_valid { Ok(Some(head)) } else { Err(rejected("its time, length or a name is out of range")) }
}
