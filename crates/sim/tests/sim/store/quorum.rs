//! Quorum writes and reads, with separate timing for each replica. A write that was sent continues even if
//! its sender dies.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_runtime::oneshot;
use holdfast_store::rows::{
    Batch, BoxFuture, Mutation, Page, ReadError, Slice, Swap, Table, WriteError, WriteRejection,
};
use parking_lot::Mutex;

use super::replica::Part;
use super::{QUORUM, REPLICAS, Store};

/// The request timeout, in microseconds.
const TIME_OUT: u64 = 2_000_000;

/// A write in flight.
struct Flight {
    mutations: Vec<Mutation>,
    /// The number of replicas that have each mutation.
    landed: Vec<usize>,
    answer: Option<oneshot::Sender<Result<(), WriteError>>>,
    /// Whether the sender gets a response.
    speaks: bool,
}

impl Flight {
    fn is_stored(&self) -> bool {
        self.landed.iter().all(|landed| *landed >= QUORUM)
    }
}

impl Store {
    /// Sends a write.
    pub(super) fn send(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let rng = &self.0.rng;
        let (fault_rates, is_silent, number) = {
            let mut state = self.0.state.lock();
            (state.fault_rates.clone(), state.is_silent, state.witness.sends(&batch.mutations))
        };
        let (answer, answered) = oneshot::channel();
        if rng.happens(fault_rates.refused) {
            self.later(rng.below(fault_rates.way), move |_| {
                let _ = answer.send(Err(WriteError::Rejected(WriteRejection::Busy)));
            });
            return waits(answered);
        }
        let groups = self.groups(&batch.mutations, rng.happens(fault_rates.torn));
        let flight = Arc::new(Mutex::new(Flight {
            landed: vec![0; batch.mutations.len()],
            mutations: batch.mutations,
            answer: Some(answer),
            speaks: !rng.happens(fault_rates.silent),
        }));
        for group in groups {
            let out = rng.below(fault_rates.way);
            let reached = if is_silent { QUORUM - 1 } else { REPLICAS };
            for replica in 0..reached {
                let wait = match rng.below(1_000) {
                    fate if fate < fault_rates.lost => continue,
                    fate if fate < fault_rates.lost + fault_rates.late => rng.between(50_000, 20_000_000),
                    _ => rng.below(fault_rates.way),
                };
                let flight = flight.clone();
                let group = group.clone();
                let back = rng.below(fault_rates.way);
                self.later(out + wait, move |store| store.lands(&flight, replica, &group, number, back));
            }
        }
        self.later(TIME_OUT, move |store| {
            let mut flight = flight.lock();
            if let Some(answer) = flight.answer.take() {
                store.0.state.lock().witness.unknown(&flight.mutations, &flight.landed);
                let _ = answer.send(Err(WriteError::Unknown("no answer".into())));
            }
        });
        waits(answered)
    }

    /// The mutations that arrive together: all of them, or two random groups if the batch is torn.
    fn groups(&self, mutations: &[Mutation], torn: bool) -> Vec<Vec<usize>> {
        if !torn {
            return vec![(0..mutations.len()).collect()];
        }
        let (one, other) = (0..mutations.len()).partition(|_| self.0.rng.happens(500));
        vec![one, other]
    }

    /// Applies part of a write to a replica, and acknowledges the write if that completes its quorum.
    fn lands(&self, flight: &Arc<Mutex<Flight>>, replica: usize, group: &[usize], number: u64, back: u64) {
        let mut state = self.0.state.lock();
        let mut known = flight.lock();
        for at in group {
            let mutation = known.mutations[*at].clone();
            if state.down[replica] {
                state.hints[replica].push(mutation);
            } else {
                state.land(replica, mutation);
                known.landed[*at] += 1;
            }
        }
        if known.is_stored() && known.speaks && known.answer.is_some() {
            state.witness.stored(number, &known.mutations);
            let answer = known.answer.take();
            self.later(back, move |_| {
                if let Some(answer) = answer {
                    let _ = answer.send(Ok(()));
                }
            });
        }
    }

    /// A linearizable compare-and-set, which is applied to all replicas at once or not at all.
    pub(super) async fn claims(
        &self,
        table: Table,
        partition: Bytes,
        clustering: Bytes,
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Result<Swap, WriteError> {
        let fault_rates = self.0.state.lock().fault_rates.clone();
        let rng = &self.0.rng;
        self.pause(rng.below(fault_rates.way * 4)).await;
        if rng.happens(fault_rates.silent) {
            self.pause(TIME_OUT).await;
            return Err(WriteError::Unknown("no answer".into()));
        }
        let claim = self.claims_now(table, partition, clustering, expected, value);
        self.pause(rng.below(fault_rates.way)).await;
        if rng.happens(fault_rates.silent) {
            self.pause(TIME_OUT).await;
            return Err(WriteError::Unknown("no answer".into()));
        }
        Ok(claim)
    }

    fn claims_now(
        &self,
        table: Table,
        partition: Bytes,
        clustering: Bytes,
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Swap {
        let mut state = self.0.state.lock();
        let cell =
            state.replicas[0].partition(table, &partition).and_then(|part| part.cells.get(&clustering));
        let (now, timestamp) = cell.map_or((None, 0), |cell| (cell.value.clone(), cell.timestamp + 1));
        if now != expected {
            return Swap::Lost(now);
        }
        let put = Mutation::Put { table, partition, clustering, value, timestamp };
        (0..REPLICAS).for_each(|replica| state.replicas[replica].land(put.clone()));
        Swap::Won
    }

    /// Reads two replicas at different times.
    pub(super) fn fetch(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        let store = self.clone();
        Box::pin(async move {
            let rng = &store.0.rng;
            let fault_rates = store.0.state.lock().fault_rates.clone();
            store.0.state.lock().begins(store.0.world.now(), &slice);
            if store.0.state.lock().is_silent {
                store.pause(TIME_OUT).await;
                return Err(ReadError("too few replicas".into()));
            }
            if rng.happens(fault_rates.failed) {
                store.pause(rng.below(TIME_OUT)).await;
                return Err(ReadError("no answer".into()));
            }
            let mut asked: Vec<usize> = (0..REPLICAS).filter(|at| !store.0.state.lock().down[*at]).collect();
            let mut merged = Part::default();
            for _ in 0..QUORUM {
                if asked.is_empty() {
                    return Err(ReadError("too few replicas".into()));
                }
                let replica = asked.remove(rng.index(asked.len()));
                store.pause(rng.below(fault_rates.way)).await;
                let Some(part) = store.0.state.lock().read(replica, &slice) else {
                    store.pause(TIME_OUT).await;
                    return Err(ReadError("no answer".into()));
                };
                merged.merge(part);
            }
            if fault_rates.repairs {
                // Blocking read repair: the result is on a quorum before it is returned.
                store.0.state.lock().replicas.iter_mut().for_each(|replica| replica.repair(&slice, &merged));
            }
            store.pause(rng.below(fault_rates.way)).await;
            Ok(merged.page(&slice))
        })
    }

    async fn pause(&self, micros: u64) {
        self.0.world.sleep(Duration::from_micros(micros)).await;
    }

    fn later(&self, micros: u64, act: impl FnOnce(&Self) + Send + 'static) {
        let store = self.clone();
        self.0.world.after(Duration::from_micros(micros), move || act(&store));
    }
}

fn waits<T: Send + 'static>(
    answer: oneshot::Receiver<Result<T, WriteError>>,
) -> BoxFuture<Result<T, WriteError>> {
    Box::pin(async move { answer.await.unwrap_or(Err(WriteError::Unknown("no answer".into()))) })
}
