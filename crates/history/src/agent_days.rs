//! Reads when an agent was signed in, ready or busy elsewhere, for the routing replay. The current day is
//! read from the store and not from its owner, so it may end with an event that is never published. No
//! decision may depend on it.

use holdfast_base::limits;
use holdfast_base::types::{AgentId, JournalId, Seq, Time};
use holdfast_domain::agent::event::{AgentEvent, AgentEventKind};
use holdfast_domain::stored;
use holdfast_store::journal::Epoch;
use holdfast_store::journal::adopt::{AdoptOutcome, JournalRows, adopt};
use holdfast_store::reading::EndProof;
use holdfast_store::rows::{ReadError, Rows};

use crate::reading::{self, OpenedJournal, record_part};

const SEARCHED_DAYS_MAX: usize = 5_000;

/// The events that changed an agent's availability, oldest first, of all days that overlap `from..to`.
///
/// # Errors
/// The store does not respond, or an event cannot be decoded.
pub async fn availability_events(
    rows: &dyn Rows,
    agent: &AgentId,
    (from, to): (Time, Time),
) -> Result<Vec<AgentEvent>, ReadError> {
    let OpenedJournal::Journal(current @ JournalId::Agent(_, day_number), read, _) =
        reading::open_day(rows, agent).await?
    else {
        return Ok(Vec::new());
    };
    let mut days = vec![open_day_events(rows, &current, &read).await?];
    days.retain(|events| events.first().is_some_and(|opened| opened.at < to));
    for day_number in (1..day_number).rev().take(SEARCHED_DAYS_MAX) {
        let id = JournalId::Agent(agent.clone(), day_number);
        let record = match holdfast_store::reading::end_proof(rows, &id).await? {
            Some(EndProof::Record(record)) => record,
            // Days expire from the oldest on.
            Some(EndProof::Erased(_)) | None => break,
        };
        let day = stored::decode_agent(&record.state).map_err(|error| ReadError(error.to_string()))?;
        if day.last_event_at() < from {
            break;
        }
        if day.as_checkpoint().opened_at < to {
            days.push(archived_day_events(rows, &id, record.part_count).await?);
        }
    }
    Ok(days.into_iter().rev().flatten().collect())
}

async fn open_day_events(
    rows: &dyn Rows,
    id: &JournalId,
    read: &JournalRows,
) -> Result<Vec<AgentEvent>, ReadError> {
    let AdoptOutcome::Adopted(adopted) = adopt(read, Epoch(u64::MAX)) else { return Ok(Vec::new()) };
    let mut events = Vec::new();
    let mut at = Seq(0);
    while at < adopted.last_seq {
        let page = holdfast_store::reading::published_events(
            rows,
            id,
            &adopted.chain,
            (at, adopted.last_seq),
            limits::EVENTS_PER_PAGE,
        )
        .await?;
        let Some((last, _)) = page.last() else { break };
        at = *last;
        for (seq, stored) in &page {
            events.extend(decode_availability(*seq, &stored.body)?);
        }
    }
    Ok(events)
}

async fn archived_day_events(
    rows: &dyn Rows,
    id: &JournalId,
    parts: u32,
) -> Result<Vec<AgentEvent>, ReadError> {
    let mut events = Vec::new();
    for part in 1..=parts {
        for (seq, body) in record_part(rows, id, part).await? {
            events.extend(decode_availability(seq, &body)?);
        }
    }
    Ok(events)
}

fn decode_availability(seq: Seq, body: &[u8]) -> Result<Option<AgentEvent>, ReadError> {
    let event = stored::decode_agent_event(seq, body).map_err(|error| ReadError(error.to_string()))?;
    Ok(match event.kind {
        AgentEventKind::Opened { .. }
        | AgentEventKind::SignedIn { .. }
        | AgentEventKind::SignedOut { .. }
        | AgentEventKind::State { .. }
        | AgentEventKind::BusySet { .. }
        | AgentEventKind::BusyEnded { .. } => Some(event),
        AgentEventKind::Reserved { .. }
        | AgentEventKind::Offered { .. }
        | AgentEventKind::Engaged { .. }
        | AgentEventKind::Released { .. }
        | AgentEventKind::Ended { .. }
        | AgentEventKind::Unknown(_) => None,
    })
}
