//! Which groups travel now, which wait, and which travel together. Each partition has a queue with room for a request or two;
//! what comes while they are under way waits and then travels as one request. A request leaves at once while few others are
//! on their way, and afterwards when it is full, whatever queues its rows are of: a busy server spends more on being asked
//! than on a row. Pure: no lock, no clock, no request.

use std::collections::hash_map::Entry;
use std::collections::{HashMap, HashSet, VecDeque};

use super::Item;
use super::group::Key;
use crate::limits;

/// Items that travel in one request, those of one queue side by side.
#[derive(Debug)]
pub(in super::super) struct WriteRequest {
    pub items: Vec<Item>,
    pub queues: usize,
    pub rows: usize,
    pub bytes: usize,
}

/// All queues.
#[derive(Debug)]
pub(in super::super) struct WriteQueues {
    queues: HashMap<Key, Lane>,
    /// Lanes that could send, and wait for company or for a request to come home.
    ready: VecDeque<Key>,
    /// Requests that are neither home nor late.
    in_flight: usize,
    waiting: usize,
    /// Lanes whose last request failed. They travel alone until one of theirs arrives, for a row that no server takes must not
    /// hold up those of others for ever.
    apart: HashSet<Key>,
    bounds: Bounds,
}

/// How a request completed.
#[derive(Clone, Copy, Debug)]
pub(in super::super) struct Completion {
    /// Whether it was late, and others had stopped waiting for it.
    pub was_late: bool,
    pub is_stored: bool,
}

/// How much may be under way.
#[derive(Clone, Copy, Debug)]
pub(in super::super) struct Bounds {
    /// Requests of one partition.
    pub of_lane: usize,
    /// Requests of all that are not full.
    pub of_all: usize,
}

#[derive(Debug, Default)]
struct Lane {
    in_flight: usize,
    waiting: VecDeque<Item>,
    /// Bytes that wait.
    bytes: usize,
    /// Whether it stands in `ready`.
    ready: bool,
}

impl WriteQueues {
    pub(in super::super) fn new(bounds: Bounds) -> Self {
        let (queues, ready, apart) = (HashMap::new(), VecDeque::new(), HashSet::new());
        Self { queues, ready, in_flight: 0, waiting: 0, apart, bounds }
    }

    /// Items that wait.
    pub(in super::super) fn waiting(&self) -> usize {
        self.waiting
    }

    /// Whether nothing waits and nothing is under way.
    #[cfg(test)]
    pub(in super::super) fn is_idle(&self) -> bool {
        self.queues.is_empty() && self.ready.is_empty() && self.in_flight == 0
    }

    /// Whether an item of this queue would travel at once.
    pub(super) fn is_free(&self, key: &Key) -> bool {
        let queue = self.queues.get(key);
        self.in_flight < self.bounds.of_all
            && queue.is_none_or(|queue| queue.in_flight < self.bounds.of_lane && queue.waiting.is_empty())
    }

    /// Takes an item in, and returns what may travel now.
    pub(in super::super) fn offer(&mut self, item: Item) -> Option<WriteRequest> {
        let (rows, bytes) = (item.group.changes.len(), item.group.bytes);
        let is_alone = bytes >= limits::CASSANDRA_TOGETHER_BYTES || self.apart.contains(&item.group.key);
        let room = self.in_flight < self.bounds.of_all || is_alone;
        let mut entry = match self.queues.entry(item.group.key.clone()) {
            Entry::Occupied(entry) => entry,
            Entry::Vacant(vacant) => vacant.insert_entry(Lane::default()),
        };
        let queue = entry.get_mut();
        let open = queue.in_flight < self.bounds.of_lane;
        if room && open && queue.waiting.is_empty() {
            queue.in_flight += 1;
            self.in_flight += 1;
            return Some(WriteRequest { items: vec![item], queues: 1, rows, bytes });
        }
        queue.waiting.push_back(item);
        queue.bytes += bytes;
        self.waiting += 1;
        if open && !std::mem::replace(&mut queue.ready, true) {
            self.ready.push_back(entry.key().clone());
        }
        self.next()
    }

    /// Notes that a request has come home, and returns what may travel in its place.
    pub(in super::super) fn arrived(&mut self, home: &WriteRequest, how: Completion) -> Option<WriteRequest> {
        self.in_flight -= usize::from(!how.was_late);
        for key in home.queues() {
            if how.is_stored {
                self.apart.remove(key);
            } else if self.apart.len() < limits::CASSANDRA_APART {
                self.apart.insert(key.clone());
            }
        }
        home.queues().for_each(|key| self.left(key));
        self.next()
    }

    /// Notes that a request takes long, and returns what need not wait for it.
    pub(in super::super) fn late(&mut self) -> Option<WriteRequest> {
        self.in_flight -= 1;
        self.next()
    }

    /// Notes that a request of this queue is no longer under way.
    fn left(&mut self, key: &Key) {
        let queue = self.queues.get_mut(key).expect("a lane stays while a request of it is under way");
        queue.in_flight -= 1;
        if queue.waiting.is_empty() {
            if queue.in_flight == 0 {
                self.queues.remove(key);
            }
        } else if !std::mem::replace(&mut queue.ready, true) {
            self.ready.push_back(key.clone());
        }
    }

    /// Whether what could travel fills a request.
    fn is_full(&self) -> bool {
        let waits = |key| self.queues.get(key).map_or(0, |queue| queue.bytes);
        self.ready.len() >= limits::CASSANDRA_TOGETHER_LANES
            || self.ready.iter().map(waits).sum::<usize>() >= limits::CASSANDRA_TOGETHER_BYTES
    }

    /// What waits in the first queue that is ready, and in those behind it as far as it fits.
    fn next(&mut self) -> Option<WriteRequest> {
        if self.ready.is_empty() || (self.in_flight >= self.bounds.of_all && !self.is_full()) {
            return None;
        }
        let mut request = WriteRequest { items: Vec::new(), queues: 0, rows: 0, bytes: 0 };
        while let Some(key) = self.ready.pop_front() {
            let is_apart = self.apart.contains(&key);
            let queue = self.queues.get_mut(&key).expect("a lane that waits is there");
            let taken = if is_apart && request.queues > 0 { 0 } else { request.pack(queue) };
            self.waiting -= taken;
            queue.in_flight += usize::from(taken > 0);
            queue.ready = !queue.waiting.is_empty() && queue.in_flight < self.bounds.of_lane;
            if queue.waiting.is_empty() && !is_apart {
                continue;
            }
            match (queue.ready, taken) {
                (false, _) => {}
                (true, 0) => self.ready.push_front(key),
                (true, _) => self.ready.push_back(key),
            }
            break;
        }
        self.in_flight += 1;
        Some(request)
    }
}

impl WriteRequest {
    /// The queues that it comes from, each once.
    fn queues(&self) -> impl Iterator<Item = &Key> {
        self.items.chunk_by(|a, b| a.group.key == b.group.key).map(|of_lane| &of_lane[0].group.key)
    }

    /// Takes as many of a queue's first items as one request may carry, one at least if it is empty; how many.
    fn pack(&mut self, queue: &mut Lane) -> usize {
        let (most_rows, most_bytes) = match self.queues {
            0 => (limits::CASSANDRA_BATCH_ROWS, limits::CASSANDRA_BATCH_BYTES),
            limits::CASSANDRA_TOGETHER_LANES.. => return 0,
            _ => (limits::CASSANDRA_TOGETHER_ROWS, limits::CASSANDRA_TOGETHER_BYTES),
        };
        let before = self.items.len();
        while let Some(first) = queue.waiting.front() {
            let (rows, bytes) = (self.rows + first.group.changes.len(), self.bytes + first.group.bytes);
            if !self.items.is_empty() && (rows > most_rows || bytes > most_bytes) {
                break;
            }
            queue.bytes -= first.group.bytes;
            (self.rows, self.bytes) = (rows, bytes);
            self.items.extend(queue.waiting.pop_front());
        }
        let taken = self.items.len() - before;
        self.queues += usize::from(taken > 0);
        taken
    }
}
