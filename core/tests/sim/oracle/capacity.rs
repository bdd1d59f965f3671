//! P9: an agent never has more than their capacity, whoever asks and at every event of the agent's own journals.

use std::collections::BTreeSet;

use holdfast_core::agent::event::AgentEventKind;
use holdfast_core::shard::api::AgentSummary;
use holdfast_core::store::codec;
use holdfast_core::store::journal::keys;
use holdfast_core::store::rows::Table;
use holdfast_core::types::{AgentId, JournalId, ReservationId};

use super::replay;
use crate::people::words::AGENTS;
use crate::store::Store;

/// An agent as the owner of the agent's journal says.
pub(super) fn stands(name: &str, capacity: u32, summary: &AgentSummary) -> Option<String> {
    let held = summary.held.len();
    (held > capacity as usize).then(|| format!("P9: {name} holds {held} of {capacity}"))
}

/// What the record of a day tells.
#[derive(Default)]
struct Day {
    /// The most reservations that were held at once.
    most: usize,
    /// What it began with, and what went on when it ended.
    began: BTreeSet<ReservationId>,
    ended: BTreeSet<ReservationId>,
}

/// Every recorded day of every agent: never more than the capacity, and what one hands on the next begins with.
pub(super) fn audit(store: &Store) -> Vec<String> {
    let mut found = Vec::new();
    for (name, _, capacity) in AGENTS {
        let mut before = Day::default();
        for run in 1.. {
            let id = JournalId::Agent(AgentId(name.into()), run);
            if store.all(Table::Records, &keys::journal(&id).into()).is_empty() {
                break;
            }
            let day = match day(store, &id) {
                Ok(day) => day,
                Err(why) => {
                    found.push(format!("P9: day {run} of {name} cannot be read: {why}"));
                    break;
                }
            };
            if day.most > capacity as usize {
                found.push(format!("P9: {name} held {} of {capacity} on day {run}", day.most));
            }
            if day.began != before.ended {
                let (began, ended) = (&day.began, &before.ended);
                found.push(format!("P9: day {run} of {name} begins with {began:?} after {ended:?}"));
            }
            before = day;
        }
    }
    found
}

fn day(store: &Store, id: &JournalId) -> Result<Day, String> {
    let (mut held, mut day) = (BTreeSet::new(), Day::default());
    for (seq, body) in replay::parts(store, id)?.1 {
        let event = codec::decode_agent_event(seq, &body).map_err(|error| error.to_string())?;
        match event.what {
            AgentEventKind::Opened { held: before, .. } => {
                held.extend(before.into_keys());
                day.began.clone_from(&held);
            }
            AgentEventKind::Reserved { reservation, .. } => {
                held.insert(reservation);
            }
            AgentEventKind::Released { reservation, .. } => {
                held.remove(&reservation);
            }
            AgentEventKind::Ended { held } => day.ended = held.into_keys().collect(),
            _ => {}
        }
        day.most = day.most.max(held.len());
    }
    Ok(day)
}
