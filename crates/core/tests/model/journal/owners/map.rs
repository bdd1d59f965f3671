//! Rules 1 to 4 and 13 by the product's own `apply`: a log of commands says who owns which epoch and whose fences a new owner
//! must store. An owner may know an old part of the log, as long as its own grant is in it. Never decides who owns what.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};

use holdfast_ownership::{
    Addresses, Command, Epoch, Incarnation, Join, Map, Nonce, Reason, Shard, State as Life, apply,
};

use super::super::Act;
use super::super::config::{Break, Journal};
use super::super::state::{NONE, OWNERS, State};

/// Most entries of the log, the first joins included.
pub const ENTRIES: usize = 12;

/// The log's first entry founds the map, and lives have the numbers of their entries.
const FIRST: u64 = 2;

/// An entry of the log. A life is named by the place of its join.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Entry {
    /// Not written yet.
    #[default]
    Free,
    /// A node begins a life.
    Join(u8),
    /// A life is deposed, rightly or not.
    Depose(u8),
    /// A life gives the shard away that it had in the epoch of this owner.
    Release { e: u8, by: u8 },
    /// The fence of a life is said to be stored.
    Fenced(u8),
}

/// The log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    /// Its entries, free ones at the end.
    pub entries: [Entry; ENTRIES],
}

impl Log {
    /// The entries that are written.
    pub fn written(&self) -> &[Entry] {
        let free = self.entries.iter().position(|entry| *entry == Entry::Free);
        &self.entries[..free.unwrap_or(ENTRIES)]
    }
}

/// What the map says after some entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Told {
    /// The life that was given each epoch.
    owners: [u8; OWNERS],
    /// How many epochs were given, also to nobody.
    epochs: u32,
    /// Who has the shard now.
    holder: u8,
    /// Lives that are up, by place.
    up: u16,
    /// Lives whose fences a new owner must store.
    unfenced: u16,
}

thread_local! {
    static TOLD: RefCell<HashMap<Vec<Entry>, Told>> = RefCell::default();
}

/// The map after these entries, by the product's function.
fn told(log: &[Entry]) -> Told {
    TOLD.with_borrow_mut(|known| {
        if let Some(told) = known.get(log) {
            return *told;
        }
        let told = replay(log);
        known.insert(log.to_vec(), told);
        told
    })
}

fn replay(log: &[Entry]) -> Told {
    let mut map = Map::default();
    apply(&mut map, &Command::Found { generation: 1, shards: 1 }, 1).expect("an empty map is founded");
    let mut owners = [NONE; OWNERS];
    for (at, entry) in (0..).zip(log) {
        apply(&mut map, &command(*entry, at), FIRST + u64::from(at))
            .expect("only what may be asked is asked");
        let holding = map.holding(Shard(0)).expect("there is one shard");
        let given = usize::try_from(holding.epoch.counter()).expect("a small number");
        if (1..=OWNERS).contains(&given) {
            owners[given - 1] = holding.owner.map_or(NONE, place);
        }
    }
    let holding = map.holding(Shard(0)).expect("there is one shard");
    let lives = |state| map.in_state(state).map(|life| 1 << place(life)).sum();
    Told {
        owners,
        epochs: holding.epoch.counter(),
        holder: holding.owner.map_or(NONE, place),
        up: lives(Life::Up),
        unfenced: map.unfenced().map(|life| 1 << place(life)).sum(),
    }
}

fn place(life: Incarnation) -> u8 {
    u8::try_from(life.0 - FIRST).expect("a short log")
}

fn life(place: u8) -> Incarnation {
    Incarnation(FIRST + u64::from(place))
}

fn command(entry: Entry, at: u8) -> Command {
    match entry {
        Entry::Free => unreachable!("what is free is not written"),
        Entry::Join(node) => Command::Join(Join {
            node: format!("n{node}").as_str().into(),
            addresses: Addresses { peer: String::new(), doors: BTreeMap::new() },
            zone: String::new(),
            level: 0,
            nonce: Nonce(u128::from(at)),
        }),
        Entry::Depose(of) => Command::Depose { incarnation: life(of), reason: Reason::Silent },
        Entry::Release { e, by } => Command::Release {
            shard: Shard(0),
            epoch: Epoch::new(1, u32::from(e) + 1),
            by: life(by),
            to: None,
        },
        Entry::Fenced(of) => Command::Fenced { incarnation: life(of) },
    }
}

impl Journal {
    /// The log in which all nodes have joined, the first of them with the shard.
    pub fn joined(&self) -> Log {
        let mut log = Log::default();
        for (place, node) in log.entries.iter_mut().zip(0..self.nodes) {
            *place = Entry::Join(node);
        }
        log
    }

    /// Whether an epoch was given to somebody who has not joined again since: that ends all work of the former life (rule 3).
    pub fn is_granted(&self, s: &State, e: u8) -> bool {
        if self.nodes == 0 {
            return true;
        }
        let log = s.log.written();
        let owner = usize::from(told(log).owners[usize::from(e)]);
        log.get(owner).is_some_and(|join| !log[owner + 1..].contains(join))
    }

    /// What may be agreed on next.
    pub fn map_acts(&self, s: &State, out: &mut Vec<Act>) {
        if self.nodes == 0 || s.log.written().len() == ENTRIES {
            return;
        }
        let now = told(s.log.written());
        for of in 0..ENTRIES as u8 {
            let stored = self.is_fence_stored(s, &now, of) || self.has(Break::FencedEarly);
            if now.unfenced & (1 << of) != 0 && now.owners.contains(&of) && stored {
                out.push(Act::Agree(Entry::Fenced(of)));
            }
        }
        if now.epochs >= u32::from(self.owners) {
            // Nobody would be given anything any more.
            return;
        }
        let lives = (0..ENTRIES as u8).filter(|of| now.up & (1 << of) != 0);
        let mut next: Vec<Entry> = lives.map(Entry::Depose).collect();
        next.extend((0..self.nodes).map(Entry::Join));
        for e in (0..self.owners).filter(|e| s.released & (1 << e) != 0) {
            let owner = now.owners[usize::from(e)];
            if u32::from(e) + 1 == now.epochs && owner == now.holder {
                next.push(Entry::Release { e, by: owner });
            }
        }
        next.retain(|entry| self.has_owners(s, *entry));
        out.extend(next.into_iter().map(Act::Agree));
    }

    /// Whether the model has an owner for each epoch that this entry gives.
    fn has_owners(&self, s: &State, entry: Entry) -> bool {
        let log: Vec<Entry> = s.log.written().iter().copied().chain([entry]).collect();
        told(&log).epochs <= u32::from(self.owners)
    }

    /// Whether the fence of a life is stored, which is one for all of its epochs.
    fn is_fence_stored(&self, s: &State, now: &Told, of: u8) -> bool {
        s.fences & epochs(now, 1 << of) == epochs(now, 1 << of)
    }

    /// An entry is agreed on.
    pub fn agree(&self, s: &mut State, entry: Entry) {
        let at = s.log.written().len();
        s.log.entries[at] = entry;
    }

    /// Rule 4: by any map that has the grant, an owner stores the fences of all that are deposed there.
    pub fn fence_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let log = s.log.written();
        let has_grant = |known: &usize| told(&log[..*known]).epochs > u32::from(e) || self.has(Break::OldMap);
        let all = told(log);
        let mut tried = Vec::new();
        for known in (usize::from(self.nodes)..=log.len()).filter(has_grant) {
            let fences = epochs(&all, told(&log[..known]).unfenced);
            // Whoever sees its own life ended there ends.
            if fences & (1 << e) == 0 && !tried.contains(&fences) {
                tried.push(fences);
                out.push(Act::FenceAll { e, fences });
            }
        }
    }
}

/// The epochs that were given to these lives.
fn epochs(now: &Told, lives: u16) -> u8 {
    let given = (0..).zip(now.owners).filter(|(_, owner)| *owner != NONE && lives & (1 << owner) != 0);
    given.map(|(e, _): (u8, _)| 1 << e).sum()
}
