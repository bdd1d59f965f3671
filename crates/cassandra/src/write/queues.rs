//! Decides which writes are sent now and which share a request, because a busy server spends more CPU time on
//! a request than on a row. It has no lock, clock or I/O.
//!
//! Each partition has a queue with a limit on its requests in flight. A queue that has writes and is below
//! that limit is *ready*. The ready queues are sent in order, several to a request:
//!
//! - at once, if no request is in flight or their writes fill a request;
//! - while few requests are in flight, if one of their writes is urgent.
//!
//! Background writes are therefore sent with the next urgent write, or immediately if the node is idle. If
//! `min_write_interval` is set, a pause follows each request, during which only full requests, claims and
//! fences are sent.

use std::collections::{HashMap, HashSet, VecDeque};

use holdfast_base::limits;

use super::PendingWrite;
use super::group::{PartitionKey, PartitionWrites};

/// The items of one request. Those of the same partition are adjacent.
#[derive(Debug, Default)]
pub(crate) struct WriteRequest {
    pub items: Vec<PendingWrite>,
    pub partition_count: usize,
    pub rows: usize,
    pub bytes: usize,
}

/// The queues of all partitions that have writes waiting or in flight.
#[derive(Debug)]
pub(crate) struct WriteQueues {
    queues: HashMap<PartitionKey, Queue>,
    ready: VecDeque<PartitionKey>,
    /// The number of requests in flight, excluding slow ones that were reported to [`Self::mark_slow`].
    in_flight: usize,
    waiting_count: usize,
    /// Partitions whose last request failed. Such a partition shares no request with others until one of its
    /// writes succeeds. Otherwise, a row that the server always rejects could block the other partitions.
    failed_partitions: HashSet<PartitionKey>,
    bounds: InFlightLimits,
    /// Whether a request was made since the last [`Self::try_start_pause`].
    has_sent: bool,
    is_paused: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Completion {
    pub was_slow: bool,
    pub is_stored: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct InFlightLimits {
    pub per_partition: usize,
    /// The limit across all partitions. A request that is full is sent even beyond this limit.
    pub total: usize,
}

#[derive(Debug, Default)]
struct Queue {
    in_flight: usize,
    waiting: VecDeque<PendingWrite>,
    waiting_bytes: usize,
    is_ready: bool,
}

impl WriteQueues {
    pub(crate) fn new(bounds: InFlightLimits) -> Self {
        let (queues, ready, failed) = (HashMap::new(), VecDeque::new(), HashSet::new());
        Self {
            queues,
            ready,
            in_flight: 0,
            waiting_count: 0,
            failed_partitions: failed,
            bounds,
            has_sent: false,
            is_paused: false,
        }
    }

    pub(crate) fn waiting_count(&self) -> usize {
        self.waiting_count
    }

    #[cfg(test)]
    pub(crate) fn is_idle(&self) -> bool {
        self.queues.is_empty() && self.ready.is_empty() && self.in_flight == 0
    }

    /// If the group can be sent immediately in its own request, returns that request. Otherwise, gives the
    /// group back to the caller.
    pub(crate) fn try_send_alone(&mut self, group: PartitionWrites) -> Result<WriteRequest, PartitionWrites> {
        let has_room = |queue: &Queue| queue.in_flight < self.bounds.per_partition;
        if !self.ready.is_empty()
            || !self.may_send_group(&group)
            || !self.queues.get(&group.key).is_none_or(has_room)
        {
            return Err(group);
        }
        self.queues.entry(group.key.clone()).or_default().in_flight += 1;
        self.in_flight += 1;
        self.has_sent = true;
        let (rows, bytes) = (group.changes.len(), group.bytes);
        Ok(WriteRequest {
            items: vec![PendingWrite { group, completion: None }],
            partition_count: 1,
            rows,
            bytes,
        })
    }

    /// Queues the items of one batch, and returns the requests to send.
    pub(crate) fn push(&mut self, items: impl IntoIterator<Item = PendingWrite>) -> Vec<WriteRequest> {
        for item in items {
            let queue = self.queues.entry(item.group.key.clone()).or_default();
            if queue.in_flight < self.bounds.per_partition && !std::mem::replace(&mut queue.is_ready, true) {
                self.ready.push_back(item.group.key.clone());
            }
            queue.waiting_bytes += item.group.bytes;
            queue.waiting.push_back(item);
            self.waiting_count += 1;
        }
        self.take_due()
    }

    /// Records the end of a request, and returns the requests to send.
    pub(crate) fn complete(&mut self, request: &WriteRequest, completion: Completion) -> Vec<WriteRequest> {
        self.in_flight -= usize::from(!completion.was_slow);
        for key in request.partition_keys() {
            if completion.is_stored {
                self.failed_partitions.remove(key);
            } else if self.failed_partitions.len() < limits::CASSANDRA_ISOLATED_PARTITIONS_MAX {
                self.failed_partitions.insert(key.clone());
            }
            self.release(key);
        }
        self.take_due()
    }

    /// Stops counting a slow request toward the total, and returns the requests to send.
    pub(crate) fn mark_slow(&mut self) -> Vec<WriteRequest> {
        self.in_flight -= 1;
        self.take_due()
    }

    /// Treats all ready writes as urgent, and returns the requests to send.
    pub(crate) fn flush(&mut self) -> Vec<WriteRequest> {
        let is_due = |queues: &Self| !queues.ready.is_empty() && !queues.is_paused && queues.may_send(true);
        std::iter::from_fn(|| is_due(self).then(|| self.take_request())).collect()
    }

    /// Starts a pause if a request was just made. After `true`, the caller must call [`Self::resume`].
    pub(crate) fn try_start_pause(&mut self) -> bool {
        std::mem::take(&mut self.has_sent) && !std::mem::replace(&mut self.is_paused, true)
    }

    /// Ends the pause, and returns the requests to send.
    pub(crate) fn resume(&mut self) -> Vec<WriteRequest> {
        self.is_paused = false;
        self.take_due()
    }

    fn release(&mut self, key: &PartitionKey) {
        let queue = self.queues.get_mut(key).expect("a queue exists while it has a request in flight");
        queue.in_flight -= 1;
        if queue.waiting.is_empty() {
            if queue.in_flight == 0 {
                self.queues.remove(key);
            }
        } else if !std::mem::replace(&mut queue.is_ready, true) {
            self.ready.push_back(key.clone());
        }
    }

    fn take_due(&mut self) -> Vec<WriteRequest> {
        std::iter::from_fn(|| self.is_due().then(|| self.take_request())).collect()
    }

    /// Whether a request that is not full may be sent.
    fn may_send(&self, is_urgent: bool) -> bool {
        self.in_flight == 0 || (is_urgent && self.in_flight < self.bounds.total)
    }

    fn may_send_group(&self, group: &PartitionWrites) -> bool {
        self.may_send(group.is_urgent()) && (!self.is_paused || group.is_claim_or_fence())
    }

    fn is_due(&self) -> bool {
        let queues = || self.ready.iter().filter_map(|key| self.queues.get(key));
        // Check the number of ready queues first, so that the other conditions iterate over a bounded number
        // of queues.
        self.ready.len() >= limits::CASSANDRA_COMBINED_WRITE_PARTITIONS
            || queues().map(|queue| queue.waiting_bytes).sum::<usize>()
                >= limits::CASSANDRA_COMBINED_WRITE_BYTES
            || self.ready.iter().any(|key| self.failed_partitions.contains(key))
            || (self.may_send(true)
                && queues().flat_map(|queue| &queue.waiting).any(|item| self.may_send_group(&item.group)))
    }

    /// Takes the items of the first ready queue, and of the following ones while they fit.
    fn take_request(&mut self) -> WriteRequest {
        let mut request = WriteRequest::default();
        while let Some(key) = self.ready.pop_front() {
            let has_failed = self.failed_partitions.contains(&key);
            let queue = self.queues.get_mut(&key).expect("a ready queue exists");
            let taken = if has_failed && request.partition_count > 0 { 0 } else { request.fill_from(queue) };
            self.waiting_count -= taken;
            queue.in_flight += usize::from(taken > 0);
            queue.is_ready = !queue.waiting.is_empty() && queue.in_flight < self.bounds.per_partition;
            if queue.waiting.is_empty() && !has_failed {
                continue;
            }
            match (queue.is_ready, taken) {
                (false, _) => {}
                (true, 0) => self.ready.push_front(key),
                (true, _) => self.ready.push_back(key),
            }
            break;
        }
        self.in_flight += 1;
        self.has_sent = true;
        request
    }
}

impl WriteRequest {
    fn partition_keys(&self) -> impl Iterator<Item = &PartitionKey> {
        self.items.chunk_by(|a, b| a.group.key == b.group.key).map(|items| &items[0].group.key)
    }

    /// Takes the first items of a queue while they fit, and returns their number. An empty request takes at
    /// least one.
    fn fill_from(&mut self, queue: &mut Queue) -> usize {
        let (max_rows, max_bytes) = match self.partition_count {
            0 => (limits::CASSANDRA_BATCH_ROWS, limits::CASSANDRA_BATCH_BYTES),
            limits::CASSANDRA_COMBINED_WRITE_PARTITIONS.. => return 0,
            _ => (limits::CASSANDRA_COMBINED_WRITE_ROWS, limits::CASSANDRA_COMBINED_WRITE_BYTES),
        };
        let before = self.items.len();
        while let Some(first) = queue.waiting.front() {
            let (rows, bytes) = (self.rows + first.group.changes.len(), self.bytes + first.group.bytes);
            if !self.items.is_empty() && (rows > max_rows || bytes > max_bytes) {
                break;
            }
            queue.waiting_bytes -= first.group.bytes;
            (self.rows, self.bytes) = (rows, bytes);
            self.items.extend(queue.waiting.pop_front());
        }
        let taken = self.items.len() - before;
        self.partition_count += usize::from(taken > 0);
        taken
    }
}
