//! Observes the store's traffic to detect the situations that a run must cover, such as adopted writes with
//! unknown outcomes, partial claims, ghosts, and deletes that arrive after a takeover.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::agent::event::{AgentEventKind, ReleaseReason};
use holdfast_domain::stored;
use holdfast_store::journal::epoch_start::EpochStart;
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::{Epoch, keys};
use holdfast_store::rows::{Mutation, Table};

use super::replica::Replica;
use super::{QUORUM, decrypted};
use crate::coverage::Coverage;

type Row = (Bytes, Bytes);

/// Tracks the state of journal rows.
pub struct Witness {
    coverage: Coverage,
    write_count: u64,
    unconfirmed_rows: BTreeSet<Row>,
    stored: BTreeSet<Row>,
    /// The seqs in flight, per journal and epoch.
    seqs_in_flight: BTreeMap<(Bytes, u64), BTreeSet<u64>>,
    peak_in_flight: usize,
    /// The journals that are becoming dormant, with their epochs: the wake-up is sent, but they are still
    /// listed.
    going_dormant: BTreeMap<Bytes, i64>,
}

impl Witness {
    pub fn new(coverage: Coverage) -> Self {
        let unknown = BTreeSet::new();
        let stored = BTreeSet::new();
        let in_flight = BTreeMap::new();
        Self {
            coverage,
            write_count: 0,
            unconfirmed_rows: unknown,
            stored,
            seqs_in_flight: in_flight,
            peak_in_flight: 0,
            going_dormant: BTreeMap::new(),
        }
    }

    /// The largest number of rows that an owner had in flight for one journal (P11).
    pub fn peak_in_flight(&self) -> usize {
        self.peak_in_flight
    }

    pub fn is_any_going_dormant(&self) -> bool {
        !self.going_dormant.is_empty()
    }

    pub fn record_sent(&mut self, mutations: &[Mutation]) -> u64 {
        self.write_count += 1;
        mutations.iter().filter_map(covered_situation).for_each(|situation| self.coverage.count(situation));
        mutations.iter().for_each(|mutation| self.track_dormancy(mutation));
        let taken = mutations.iter().find_map(epoch_start_of).map(|(_, epoch, _)| epoch);
        for (row, epoch, seq) in mutations.iter().filter_map(row_key) {
            if taken.is_none() {
                self.going_dormant.remove(&journal_key(&row.0));
            }
            if taken.is_some_and(|taken| taken > epoch) && self.unconfirmed_rows.contains(&row) {
                self.coverage.count("a write with an unknown outcome was adopted");
            }
            if !self.stored.contains(&row) {
                self.unconfirmed_rows.insert(row.clone());
                let in_flight = self.seqs_in_flight.entry((journal_key(&row.0), epoch.0)).or_default();
                in_flight.insert(seq);
                self.peak_in_flight = self.peak_in_flight.max(in_flight.len());
            }
        }
        self.write_count
    }

    /// Tracks the start of a dormancy, and a takeover during it.
    fn track_dormancy(&mut self, mutation: &Mutation) {
        if let Mutation::Put { table: Table::Wakeups, clustering, timestamp, .. } = mutation
            && let Ok((_, id @ JournalId::Session(_))) = keys::parse_wakeup(clustering)
        {
            self.going_dormant.insert(keys::journal(&id).into(), timestamp >> 22);
        }
        if let Some((journal, epoch, _)) = epoch_start_of(mutation)
            && self.going_dormant.get(&journal).is_some_and(|by| *by < epoch_bits(epoch))
        {
            self.going_dormant.remove(&journal);
            self.coverage.count("a session was taken over while becoming dormant");
        }
    }

    /// Records that a write has reached its quorum.
    pub fn record_stored(&mut self, _number: u64, mutations: &[Mutation]) {
        for mutation in mutations {
            if let Mutation::Delete { table: Table::ActiveSessions, clustering, .. } = mutation
                && let Ok((_, id)) = keys::parse_active(clustering)
            {
                self.going_dormant.remove(&Bytes::from(keys::journal(&id)));
            }
        }
        for (row, epoch, seq) in mutations.iter().filter_map(row_key) {
            self.unconfirmed_rows.remove(&row);
            if let Some(in_flight) = self.seqs_in_flight.get_mut(&(journal_key(&row.0), epoch.0)) {
                in_flight.remove(&seq);
            }
            self.stored.insert(row);
        }
    }

    /// Records an unknown outcome. `replica_counts` counts the replicas that each mutation has reached.
    pub fn record_unknown(&mut self, mutations: &[Mutation], replica_counts: &[usize]) {
        self.coverage.count("a write had an unknown outcome");
        let least = replica_counts.iter().min().copied();
        let most = replica_counts.iter().max().copied();
        let torn = least.is_some_and(|least| least < QUORUM) && most.is_some_and(|most| most >= QUORUM);
        if torn && mutations.iter().any(|mutation| epoch_start_of(mutation).is_some()) {
            self.coverage.count("a claim was partly stored");
        }
    }

    pub fn record_replica_up(&self) {
        self.coverage.count("a replica came back");
    }

    pub fn record_fence_found(&self) {
        self.coverage.count("a fence check found a fence");
    }

    pub fn record_arrival(&mut self, replica: &Replica, mutation: &Mutation) {
        if let Some((row, epoch, seq)) = row_key(mutation)
            && is_ghost(replica, &journal_key(&row.0), epoch, seq)
        {
            self.coverage.count("a late row arrived as a ghost");
        }
        if let Mutation::Delete { table: Table::ActiveSessions, partition, clustering, timestamp } = mutation
            && is_listed_later(replica, partition, clustering, *timestamp)
        {
            self.coverage.count("a list row's delete landed after a takeover");
        }
    }
}

/// The coverage counter to increment for this mutation, if any. Handles only the cases that do not depend on
/// earlier writes.
fn covered_situation(mutation: &Mutation) -> Option<&'static str> {
    if let Mutation::Delete { table: Table::Wakeups, clustering, .. } = mutation {
        let is_session = matches!(keys::parse_wakeup(clustering), Ok((_, JournalId::Session(_))));
        return is_session.then_some("a dormant session was woken");
    }
    let Mutation::Put { table, partition, clustering, value, .. } = mutation else { return None };
    match table {
        Table::Wakeups if matches!(keys::parse_wakeup(clustering), Ok((_, JournalId::Session(_)))) => {
            Some("a session became dormant")
        }
        Table::Journal if partition.first() == Some(&b'a') => {
            let body =
                StoredEvent::read(decrypted((*table, &partition[..], &clustering[..]), value)).ok()?.body;
            let event = stored::decode_agent_event(Seq(1), &body).ok()?;
            let denied = matches!(event.kind, AgentEventKind::Released { reason: ReleaseReason::Denied, .. });
            denied.then_some("a reservation was denied")
        }
        _ => None,
    }
}

/// The key of a row of a journal.
fn row_key(mutation: &Mutation) -> Option<(Row, Epoch, u64)> {
    let Mutation::Put { table: Table::Journal, partition, clustering, .. } = mutation else { return None };
    let (epoch, seq) = keys::parse_event(clustering).ok()?;
    Some(((partition.clone(), clustering.clone()), epoch, seq.0))
}

/// Decodes a mutation that writes an epoch start.
fn epoch_start_of(mutation: &Mutation) -> Option<(Bytes, Epoch, EpochStart)> {
    let Mutation::Put { table: Table::Heads, partition, clustering, value, .. } = mutation else {
        return None;
    };
    if clustering.is_empty() {
        return None;
    }
    let value = decrypted((Table::Heads, &partition[..], &clustering[..]), value);
    Some((partition.clone(), Epoch(keys::parse_number(clustering)), EpochStart::read(&value).ok()?))
}

/// Extracts the journal's key from a segment's partition key.
fn journal_key(partition: &Bytes) -> Bytes {
    partition.slice(..partition.len().saturating_sub(4))
}

fn is_ghost(replica: &Replica, journal: &Bytes, epoch: Epoch, seq: u64) -> bool {
    let Some(heads) = replica.partition(Table::Heads, journal) else { return false };
    heads.cells.iter().any(|(key, cell)| {
        let later = !key.is_empty() && keys::parse_number(key) > epoch.0;
        let cut = cell.value.as_ref().filter(|_| later).and_then(|value| {
            EpochStart::read(&decrypted((Table::Heads, &journal[..], &key[..]), value)).ok()
        });
        cut.is_some_and(|cut| !cut.chain.iter().any(|(of, last)| *of == epoch && seq <= last.0))
    })
}

/// Whether the journal has an active-list row whose epoch is later than the epoch of this delete.
fn is_listed_later(replica: &Replica, shard: &Bytes, row: &Bytes, timestamp: i64) -> bool {
    let Ok((_, id)) = keys::parse_active(row) else { return false };
    let Some(list) = replica.partition(Table::ActiveSessions, shard) else { return false };
    let deleter = timestamp >> 22;
    list.cells.iter().filter(|(_, cell)| cell.value.is_some()).any(|(key, _)| {
        let Ok((place, of)) = keys::parse_active(key) else { return false };
        of == id && epoch_bits(place.epoch) > deleter
    })
}

/// The epoch's bits in a list timestamp.
fn epoch_bits(epoch: Epoch) -> i64 {
    (i64::from(epoch.generation()) << 21) | i64::from(epoch.counter())
}
