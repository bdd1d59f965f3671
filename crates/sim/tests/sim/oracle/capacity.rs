//! Guarantee P9: the total weight of an agent's pending and accepted offers never exceeds the agent's
//! capacity. Consultations, conversations that the agent pulls, and external work may exceed it.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::{AgentId, JournalId, Purpose, ReservationId, Terms};
use holdfast_domain::agent::event::AgentEventKind;
use holdfast_domain::stored;
use holdfast_shard_api::AgentSummary;
use holdfast_store::journal::keys;
use holdfast_store::rows::Table;

use super::replay;
use crate::people::words::AGENTS;
use crate::store::Store;

/// Checks an agent's current summary.
pub(super) fn stands(name: &str, capacity: u32, summary: &AgentSummary) -> Option<String> {
    let held: u32 = summary.held.values().map(|held| offered(&held.terms)).sum();
    (held > capacity).then(|| format!("P9: {name} has load {held} but capacity {capacity}"))
}

fn offered(terms: &Terms) -> u32 {
    if terms.purpose == Purpose::Offer { terms.weight } else { 0 }
}

/// A summary of an archived working day.
#[derive(Default)]
struct Day {
    /// The highest sum of offered weights.
    most: u32,
    /// The reservations held at the start of the day. `ended` has those held at its end.
    began: BTreeSet<ReservationId>,
    ended: BTreeSet<ReservationId>,
}

/// Checks that every archived day stays within capacity, and starts with the previous day's reservations.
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
            if day.most > capacity {
                found.push(format!("P9: {name} had load {} but capacity {capacity} on day {run}", day.most));
            }
            if day.began != before.ended {
                let began = &day.began;
                let ended = &before.ended;
                found.push(format!("P9: day {run} of {name} begins with {began:?} after {ended:?}"));
            }
            before = day;
        }
    }
    found
}

fn day(store: &Store, id: &JournalId) -> Result<Day, String> {
    let mut held = BTreeMap::new();
    let mut day = Day::default();
    for (seq, body) in replay::parts(store, id)?.1 {
        let event = stored::decode_agent_event(seq, &body).map_err(|error| error.to_string())?;
        match event.what {
            AgentEventKind::Opened { held: before, .. } => {
                held.extend(before.iter().map(|(id, held)| (*id, offered(&held.terms))));
                day.began = before.into_keys().collect();
            }
            AgentEventKind::Reserved { reservation, terms, .. } => {
                held.insert(reservation, offered(&terms));
            }
            AgentEventKind::Released { reservation, .. } => {
                held.remove(&reservation);
            }
            AgentEventKind::Ended { held } => day.ended = held.into_keys().collect(),
            _ => {}
        }
        day.most = day.most.max(held.values().sum());
    }
    Ok(day)
}
