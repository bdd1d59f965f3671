//! Rules 1 to 4 and 13, using the production `apply`. A log of commands determines each epoch's owner and the
//! fences that it must store. An owner may see any prefix of the log that includes its own assignment.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};

use holdfast_ownership::{
    Addresses, Command, Epoch, Incarnation, Join, Map, Nonce, Reason, Shard, State as IncarnationState, apply,
};

use super::super::Act;
use super::super::config::{Break, JournalModel};
use super::super::state::{NONE, OWNERS_MAX, State};

/// The log's capacity, including the initial joins.
pub const LOG_ENTRIES_MAX: usize = 12;

/// The log index of the first modeled entry. Index 1 is the bootstrap.
const FIRST_LOG_INDEX: u64 = 2;

/// A log entry. An incarnation is identified by the position of its join.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Entry {
    #[default]
    Unused,
    /// A node starts an incarnation.
    Join(u8),
    /// An incarnation is evicted, even if it is alive.
    Evict(u8),
    /// Incarnation `by` releases the shard in epoch `e`.
    Release { e: u8, by: u8 },
    /// An incarnation's fence is reported as stored.
    Fenced(u8),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    /// Its entries, free ones at the end.
    pub entries: [Entry; LOG_ENTRIES_MAX],
}

impl Log {
    pub fn committed(&self) -> &[Entry] {
        let free = self.entries.iter().position(|entry| *entry == Entry::Unused);
        &self.entries[..free.unwrap_or(LOG_ENTRIES_MAX)]
    }
}

/// A summary of the map after a prefix of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MapSummary {
    /// The incarnation that owned each epoch.
    owners: [u8; OWNERS_MAX],
    /// The number of epochs so far, including those without an owner.
    epochs: u32,
    current_owner: u8,
    /// The incarnations that are up, as a bit set.
    up: u16,
    /// The incarnations that a new owner must fence, as a bit set.
    unfenced: u16,
}

thread_local! {
    static SUMMARIES: RefCell<HashMap<Vec<Entry>, MapSummary>> = RefCell::default();
}

/// Replays a log through the production `apply`, with memoization.
fn summary(log: &[Entry]) -> MapSummary {
    SUMMARIES.with_borrow_mut(|known| {
        if let Some(summary) = known.get(log) {
            return *summary;
        }
        let summary = replay(log);
        known.insert(log.to_vec(), summary);
        summary
    })
}

fn replay(log: &[Entry]) -> MapSummary {
    let mut map = Map::default();
    apply(&mut map, &Command::Found { generation: 1, shards: 1 }, 1)
        .expect("bootstrapping an empty map should succeed");
    let mut owners = [NONE; OWNERS_MAX];
    for (at, entry) in (0..).zip(log) {
        apply(&mut map, &command(*entry, at), FIRST_LOG_INDEX + u64::from(at))
            .expect("the model proposes only valid commands");
        let holding = map.ownership(Shard(0)).expect("shard 0 should exist");
        let given = usize::try_from(holding.epoch.counter()).expect("the counter should fit in a usize");
        if (1..=OWNERS_MAX).contains(&given) {
            owners[given - 1] = holding.owner.map_or(NONE, log_position);
        }
    }
    let holding = map.ownership(Shard(0)).expect("shard 0 should exist");
    let incarnations = |state| map.in_state(state).map(|incarnation| 1 << log_position(incarnation)).sum();
    MapSummary {
        owners,
        epochs: holding.epoch.counter(),
        current_owner: holding.owner.map_or(NONE, log_position),
        up: incarnations(IncarnationState::Up),
        unfenced: map.unfenced().map(|incarnation| 1 << log_position(incarnation)).sum(),
    }
}

fn log_position(incarnation: Incarnation) -> u8 {
    u8::try_from(incarnation.0 - FIRST_LOG_INDEX).expect("the log position should fit in a u8")
}

fn incarnation_at(position: u8) -> Incarnation {
    Incarnation(FIRST_LOG_INDEX + u64::from(position))
}

fn command(entry: Entry, at: u8) -> Command {
    match entry {
        Entry::Unused => unreachable!("unused log entries are never applied"),
        Entry::Join(node) => Command::Join(Join {
            node: format!("n{node}").as_str().into(),
            addresses: Addresses { peer: String::new(), listeners: BTreeMap::new() },
            zone: String::new(),
            level: 0,
            nonce: Nonce(u128::from(at)),
        }),
        Entry::Evict(of) => Command::Evict { incarnation: incarnation_at(of), reason: Reason::Silent },
        Entry::Release { e, by } => Command::Release {
            shard: Shard(0),
            epoch: Epoch::new(1, u32::from(e) + 1),
            by: incarnation_at(by),
            to: None,
        },
        Entry::Fenced(of) => Command::Fenced { incarnation: incarnation_at(of) },
    }
}

impl JournalModel {
    /// The initial log: all nodes have joined, and the first owns the shard.
    pub fn initial_log(&self) -> Log {
        let mut log = Log::default();
        for (place, node) in log.entries.iter_mut().zip(0..self.node_count) {
            *place = Entry::Join(node);
        }
        log
    }

    /// Whether epoch `e` has an owner whose node has not rejoined. A node that rejoins first stops its
    /// workers (rule 3).
    pub fn is_granted(&self, s: &State, e: u8) -> bool {
        if self.node_count == 0 {
            return true;
        }
        let log = s.log.committed();
        let owner = usize::from(summary(log).owners[usize::from(e)]);
        log.get(owner).is_some_and(|join| !log[owner + 1..].contains(join))
    }

    /// The commands that may be committed next.
    pub fn map_acts(&self, s: &State, out: &mut Vec<Act>) {
        if self.node_count == 0 || s.log.committed().len() == LOG_ENTRIES_MAX {
            return;
        }
        let now = summary(s.log.committed());
        for of in 0..LOG_ENTRIES_MAX as u8 {
            let stored = self.is_fence_stored(s, &now, of) || self.has_break(Break::FencedEarly);
            if now.unfenced & (1 << of) != 0 && now.owners.contains(&of) && stored {
                out.push(Act::Commit(Entry::Fenced(of)));
            }
        }
        if now.epochs >= u32::from(self.owner_count) {
            // The bound on epochs is reached.
            return;
        }
        let incarnations = (0..LOG_ENTRIES_MAX as u8).filter(|of| now.up & (1 << of) != 0);
        let mut next: Vec<Entry> = incarnations.map(Entry::Evict).collect();
        next.extend((0..self.node_count).map(Entry::Join));
        for e in (0..self.owner_count).filter(|e| s.released_epochs & (1 << e) != 0) {
            let owner = now.owners[usize::from(e)];
            if u32::from(e) + 1 == now.epochs && owner == now.current_owner {
                next.push(Entry::Release { e, by: owner });
            }
        }
        next.retain(|entry| self.fits_epoch_bound(s, *entry));
        out.extend(next.into_iter().map(Act::Commit));
    }

    fn fits_epoch_bound(&self, s: &State, entry: Entry) -> bool {
        let log: Vec<Entry> = s.log.committed().iter().copied().chain([entry]).collect();
        summary(&log).epochs <= u32::from(self.owner_count)
    }

    /// Whether an incarnation's fence is stored. It covers all of that incarnation's epochs.
    fn is_fence_stored(&self, s: &State, now: &MapSummary, of: u8) -> bool {
        s.fences & owned_epochs(now, 1 << of) == owned_epochs(now, 1 << of)
    }

    pub fn commit(&self, s: &mut State, entry: Entry) {
        let at = s.log.committed().len();
        s.log.entries[at] = entry;
    }

    /// Rule 4: an owner picks any map that includes its assignment, and fences all incarnations evicted in
    /// it.
    pub fn fence_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let log = s.log.committed();
        let has_grant =
            |known: &usize| summary(&log[..*known]).epochs > u32::from(e) || self.has_break(Break::StaleMap);
        let all = summary(log);
        let mut tried = Vec::new();
        for known in (usize::from(self.node_count)..=log.len()).filter(has_grant) {
            let fences = owned_epochs(&all, summary(&log[..known]).unfenced);
            // An owner that sees its own eviction stops.
            if fences & (1 << e) == 0 && !tried.contains(&fences) {
                tried.push(fences);
                out.push(Act::FenceAll { e, fences });
            }
        }
    }
}

/// The epochs that these incarnations owned, as a bit set.
fn owned_epochs(now: &MapSummary, incarnations: u16) -> u8 {
    let given = (0..).zip(now.owners).filter(|(_, owner)| *owner != NONE && incarnations & (1 << owner) != 0);
    given.map(|(e, _): (u8, _)| 1 << e).sum()
}
