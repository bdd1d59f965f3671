//! Quorum writes and reads, with separate timing for each replica. A write that was sent continues even if
//! its sender dies.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_runtime::oneshot;
use holdfast_store::rows::{
    Batch, BoxFuture, Mutation, Page, ReadError, Slice, SwapOutcome, Table, WriteError, WriteRejection,
};
use parking_lot::Mutex;

use super::replica::PartitionCopy;
use super::{QUORUM, REPLICAS, Store};

const TIMEOUT_MICROS: u64 = 2_000_000;

struct WriteInFlight {
    mutations: Vec<Mutation>,
    /// The number of replicas that have each mutation.
    replica_counts: Vec<usize>,
    reply: Option<oneshot::Sender<Result<(), WriteError>>>,
    sends_response: bool,
}

impl WriteInFlight {
    fn is_stored(&self) -> bool {
        self.replica_counts.iter().all(|landed| *landed >= QUORUM)
    }
}

impl Store {
    pub(super) fn send_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let rng = &self.0.rng;
        let (fault_rates, is_silent, number) = {
            let mut state = self.0.state.lock();
            (state.fault_rates.clone(), state.is_unavailable, state.witness.record_sent(&batch.mutations))
        };
        let (reply, answered) = oneshot::channel();
        if rng.per_mille(fault_rates.rejected_writes) {
            self.run_after(rng.below(fault_rates.delay_micros_max), move |_| {
                let _ = reply.send(Err(WriteError::Rejected(WriteRejection::Busy)));
            });
            return await_reply(answered);
        }
        let groups = self.arrival_groups(&batch.mutations, rng.per_mille(fault_rates.torn_batches));
        let flight = Arc::new(Mutex::new(WriteInFlight {
            replica_counts: vec![0; batch.mutations.len()],
            mutations: batch.mutations,
            reply: Some(reply),
            sends_response: !rng.per_mille(fault_rates.lost_responses),
        }));
        for group in groups {
            let out = rng.below(fault_rates.delay_micros_max);
            let reached = if is_silent { QUORUM - 1 } else { REPLICAS };
            for replica in 0..reached {
                let wait = match rng.below(1_000) {
                    fate if fate < fault_rates.lost_deliveries => continue,
                    fate if fate < fault_rates.lost_deliveries + fault_rates.late_deliveries => {
                        rng.between(50_000, 20_000_000)
                    }
                    _ => rng.below(fault_rates.delay_micros_max),
                };
                let flight = flight.clone();
                let group = group.clone();
                let response_micros = rng.below(fault_rates.delay_micros_max);
                self.run_after(out + wait, move |store| {
                    store.apply_group(&flight, replica, &group, number, response_micros)
                });
            }
        }
        self.run_after(TIMEOUT_MICROS, move |store| {
            let mut flight = flight.lock();
            if let Some(reply) = flight.reply.take() {
                store.0.state.lock().witness.record_unknown(&flight.mutations, &flight.replica_counts);
                let _ = reply.send(Err(WriteError::Unknown("no answer".into())));
            }
        });
        await_reply(answered)
    }

    /// The mutations that arrive together: all of them, or two random groups if the batch is torn.
    fn arrival_groups(&self, mutations: &[Mutation], torn: bool) -> Vec<Vec<usize>> {
        if !torn {
            return vec![(0..mutations.len()).collect()];
        }
        let (one, other) = (0..mutations.len()).partition(|_| self.0.rng.per_mille(500));
        vec![one, other]
    }

    /// Applies part of a write to a replica, and acknowledges the write if that completes its quorum.
    fn apply_group(
        &self,
        flight: &Arc<Mutex<WriteInFlight>>,
        replica: usize,
        group: &[usize],
        number: u64,
        response_micros: u64,
    ) {
        let mut state = self.0.state.lock();
        let mut known = flight.lock();
        for at in group {
            let mutation = known.mutations[*at].clone();
            if state.down[replica] {
                state.hints[replica].push(mutation);
            } else {
                state.apply(replica, mutation);
                known.replica_counts[*at] += 1;
            }
        }
        if known.is_stored() && known.sends_response && known.reply.is_some() {
            state.witness.record_stored(number, &known.mutations);
            let reply = known.reply.take();
            self.run_after(response_micros, move |_| {
                if let Some(reply) = reply {
                    let _ = reply.send(Ok(()));
                }
            });
        }
    }

    /// A linearizable compare-and-set, which is applied to all replicas at once or not at all.
    pub(super) async fn compare_and_set(
        &self,
        table: Table,
        partition: Bytes,
        clustering: Bytes,
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Result<SwapOutcome, WriteError> {
        let fault_rates = self.0.state.lock().fault_rates.clone();
        let rng = &self.0.rng;
        self.pause(rng.below(fault_rates.delay_micros_max * 4)).await;
        if rng.per_mille(fault_rates.lost_responses) {
            self.pause(TIMEOUT_MICROS).await;
            return Err(WriteError::Unknown("no answer".into()));
        }
        let claim = self.swap_now(table, partition, clustering, expected, value);
        self.pause(rng.below(fault_rates.delay_micros_max)).await;
        if rng.per_mille(fault_rates.lost_responses) {
            self.pause(TIMEOUT_MICROS).await;
            return Err(WriteError::Unknown("no answer".into()));
        }
        Ok(claim)
    }

    fn swap_now(
        &self,
        table: Table,
        partition: Bytes,
        clustering: Bytes,
        expected: Option<Bytes>,
        value: Bytes,
    ) -> SwapOutcome {
        let mut state = self.0.state.lock();
        let cell =
            state.replicas[0].partition(table, &partition).and_then(|part| part.cells.get(&clustering));
        let (now, timestamp) = cell.map_or((None, 0), |cell| (cell.value.clone(), cell.timestamp + 1));
        if now != expected {
            return SwapOutcome::Lost(now);
        }
        let put = Mutation::Put { table, partition, clustering, value, timestamp };
        (0..REPLICAS).for_each(|replica| state.replicas[replica].apply(put.clone()));
        SwapOutcome::Won
    }

    /// Reads two replicas at different times.
    pub(super) fn quorum_read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        let store = self.clone();
        Box::pin(async move {
            let rng = &store.0.rng;
            let fault_rates = store.0.state.lock().fault_rates.clone();
            store.0.state.lock().record_list_read(store.0.world.now(), &slice);
            if store.0.state.lock().is_unavailable {
                store.pause(TIMEOUT_MICROS).await;
                return Err(ReadError("too few replicas".into()));
            }
            if rng.per_mille(fault_rates.failed_reads) {
                store.pause(rng.below(TIMEOUT_MICROS)).await;
                return Err(ReadError("no answer".into()));
            }
            let mut asked: Vec<usize> = (0..REPLICAS).filter(|at| !store.0.state.lock().down[*at]).collect();
            let mut merged = PartitionCopy::default();
            for _ in 0..QUORUM {
                if asked.is_empty() {
                    return Err(ReadError("too few replicas".into()));
                }
                let replica = asked.remove(rng.index(asked.len()));
                store.pause(rng.below(fault_rates.delay_micros_max)).await;
                let Some(part) = store.0.state.lock().read(replica, &slice) else {
                    store.pause(TIMEOUT_MICROS).await;
                    return Err(ReadError("no answer".into()));
                };
                merged.merge(part);
            }
            if fault_rates.with_read_repair {
                // Blocking read repair: the result is on a quorum before it is returned.
                store.0.state.lock().replicas.iter_mut().for_each(|replica| replica.repair(&slice, &merged));
            }
            store.pause(rng.below(fault_rates.delay_micros_max)).await;
            Ok(merged.page(&slice))
        })
    }

    async fn pause(&self, micros: u64) {
        self.0.world.sleep(Duration::from_micros(micros)).await;
    }

    fn run_after(&self, micros: u64, act: impl FnOnce(&Self) + Send + 'static) {
        let store = self.clone();
        self.0.world.run_after(Duration::from_micros(micros), move || act(&store));
    }
}

fn await_reply<T: Send + 'static>(
    reply: oneshot::Receiver<Result<T, WriteError>>,
) -> BoxFuture<Result<T, WriteError>> {
    Box::pin(async move { reply.await.unwrap_or(Err(WriteError::Unknown("no answer".into()))) })
}
