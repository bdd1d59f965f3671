//! A bounded queue from callers to the store's threads. When it is full, a push fails instead of blocking.

use std::collections::VecDeque;
use std::time::Duration;

use parking_lot::{Condvar, Mutex};

use crate::rows::WriteRejection;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Weight {
    pub(super) ops: usize,
    pub(super) bytes: usize,
}

impl Weight {
    fn plus(self, other: Self) -> Self {
        Self { ops: self.ops + other.ops, bytes: self.bytes + other.bytes }
    }

    fn within(self, bound: Self) -> bool {
        self.ops <= bound.ops && self.bytes <= bound.bytes
    }
}

/// A FIFO queue, bounded by total weight.
#[derive(Debug)]
pub(super) struct Queue<T> {
    state: Mutex<State<T>>,
    filled: Condvar,
    capacity: Weight,
}

#[derive(Debug)]
struct State<T> {
    entries: VecDeque<(T, Weight)>,
    weight: Weight,
    waiters: usize,
    wake_threshold: usize,
    closed: bool,
}

/// The result of `Queue::take`.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Taken<T> {
    /// Entries, at least one.
    Entries(Vec<T>),
    TimedOut,
    /// The queue is closed and empty.
    Closed,
}

impl<T> Queue<T> {
    pub(super) fn new(capacity: Weight) -> Self {
        let entries = VecDeque::new();
        let weight = Weight::default();
        let state = State { entries, weight, waiters: 0, wake_threshold: 1, closed: false };
        Self { state: Mutex::new(state), filled: Condvar::new(), capacity }
    }

    /// Adds an entry. An empty queue accepts even one that exceeds the bound.
    pub(super) fn push(&self, entry: T, weight: Weight) -> Result<(), WriteRejection> {
        let mut state = self.state.lock();
        if state.closed {
            return Err(WriteRejection::Closing);
        }
        let after = state.weight.plus(weight);
        if !state.entries.is_empty() && !after.within(self.capacity) {
            return Err(WriteRejection::Busy);
        }
        state.entries.push_back((entry, weight));
        state.weight = after;
        let wake = state.waiters > 0 && state.entries.len() >= state.wake_threshold;
        drop(state);
        if wake {
            self.filled.notify_one();
        }
        Ok(())
    }

    /// Waits until `wanted` entries are queued, but no longer than `timeout`. The queue must have only one
    /// consumer.
    pub(super) fn wait_for_entries(&self, wanted: usize, timeout: Duration) {
        let mut state = self.state.lock();
        if state.entries.len() < wanted && !state.closed {
            (state.waiters, state.wake_threshold) = (1, wanted);
            self.filled.wait_for(&mut state, timeout);
            (state.waiters, state.wake_threshold) = (0, 1);
        }
    }

    pub(super) fn count(&self) -> usize {
        self.state.lock().entries.len()
    }

    /// Takes entries up to the weight `max_weight`, but at least one. If the queue is empty, waits for
    /// `max_wait`, or indefinitely if that is `None`.
    pub(super) fn take(&self, max_weight: Weight, max_wait: Option<Duration>) -> Taken<T> {
        let mut state = self.state.lock();
        if state.entries.is_empty() && !state.closed {
            state.waiters += 1;
            match max_wait {
                None => self.filled.wait(&mut state),
                Some(time) => {
                    self.filled.wait_for(&mut state, time);
                }
            }
            state.waiters -= 1;
        }
        let mut taken = Vec::with_capacity(state.entries.len().min(max_weight.ops));
        let mut weight = Weight::default();
        while let Some((_, next)) = state.entries.front() {
            let after = weight.plus(*next);
            if !taken.is_empty() && !after.within(max_weight) {
                break;
            }
            weight = after;
            taken.extend(state.entries.pop_front().map(|(entry, _)| entry));
        }
        state.weight.ops -= weight.ops;
        state.weight.bytes -= weight.bytes;
        match (taken.is_empty(), state.closed) {
            (false, _) => Taken::Entries(taken),
            (true, true) => Taken::Closed,
            (true, false) => Taken::TimedOut,
        }
    }

    pub(super) fn remove_matching(&self, predicate: impl Fn(&T) -> bool) -> Vec<T> {
        let mut state = self.state.lock();
        let mut out = Vec::new();
        for (entry, weight) in std::mem::take(&mut state.entries) {
            if predicate(&entry) {
                state.weight.ops -= weight.ops;
                state.weight.bytes -= weight.bytes;
                out.push(entry);
            } else {
                state.entries.push_back((entry, weight));
            }
        }
        out
    }

    /// Rejects further entries. Queued ones can still be taken.
    pub(super) fn close(&self) {
        self.state.lock().closed = true;
        self.filled.notify_all();
    }

    pub(super) fn depth(&self) -> usize {
        self.state.lock().weight.ops
    }
}
