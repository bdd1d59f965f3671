//! Guarantee P9: the total weight of an agent's pending and accepted offers never exceeds the agent's
//! capacity. Consultations, conversations that the agent pulls, and external work may exceed it.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::{AgentId, JournalId, ReservationId, ReservationPurpose, ReservationTerms};
use holdfast_domain::agent::event::AgentEventKind;
use holdfast_domain::stored;
use holdfast_shard_api::AgentSummary;
use holdfast_store::journal::keys;
use holdfast_store::rows::Table;

use super::replay;
use crate::people::words::AGENTS;
use crate::store::Store;

pub(super) fn check_summary(name: &str, capacity: u32, summary: &AgentSummary) -> Option<String> {
    let held: u32 = summary.reservations.values().map(|held| offer_weight(&held.terms)).sum();
    (held > capacity).then(|| format!("P9: {name} has load {held} but capacity {capacity}"))
}

fn offer_weight(terms: &ReservationTerms) -> u32 {
    if terms.purpose == ReservationPurpose::Offer { terms.weight } else { 0 }
}

#[derive(Default)]
struct DaySummary {
    peak_weight: u32,
    /// The reservations held at the start of the day. `held_at_end` has those held at its end.
    held_at_start: BTreeSet<ReservationId>,
    held_at_end: BTreeSet<ReservationId>,
}

/// Checks that every archived day stays within capacity, and starts with the previous day's reservations.
pub(super) fn audit(store: &Store) -> Vec<String> {
    let mut found = Vec::new();
    for (name, _, capacity) in AGENTS {
        let mut before = DaySummary::default();
        for run in 1.. {
            let id = JournalId::Agent(AgentId(name.into()), run);
            if store.partition_rows(Table::Records, &keys::journal(&id).into()).is_empty() {
                break;
            }
            let day = match summarize_day(store, &id) {
                Ok(day) => day,
                Err(reason) => {
                    found.push(format!("P9: day {run} of {name} cannot be read: {reason}"));
                    break;
                }
            };
            if day.peak_weight > capacity {
                found.push(format!(
                    "P9: {name} had load {} but capacity {capacity} on day {run}",
                    day.peak_weight
                ));
            }
            if day.held_at_start != before.held_at_end {
                let began = &day.held_at_start;
                let ended = &before.held_at_end;
                found.push(format!("P9: day {run} of {name} begins with {began:?} after {ended:?}"));
            }
            before = day;
        }
    }
    found
}

fn summarize_day(store: &Store, id: &JournalId) -> Result<DaySummary, String> {
    let mut held = BTreeMap::new();
    let mut day = DaySummary::default();
    for (seq, body) in replay::read_parts(store, id)?.1 {
        let event = stored::decode_agent_event(seq, &body).map_err(|error| error.to_string())?;
        match event.kind {
            AgentEventKind::Opened { held: before, .. } => {
                held.extend(before.iter().map(|(id, held)| (*id, offer_weight(&held.terms))));
                day.held_at_start = before.into_keys().collect();
            }
            AgentEventKind::Reserved { reservation, terms, .. } => {
                held.insert(reservation, offer_weight(&terms));
            }
            AgentEventKind::Released { reservation, .. } => {
                held.remove(&reservation);
            }
            AgentEventKind::Ended { held } => day.held_at_end = held.into_keys().collect(),
            _ => {}
        }
        day.peak_weight = day.peak_weight.max(held.values().sum());
    }
    Ok(day)
}
