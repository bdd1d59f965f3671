//! An in-memory store in which a test can make one operation wait for another, or make an operation fail
//! once.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_runtime::watch;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Embedded, Options, open_at};
use holdfast_store::rows::{
    Batch, BoxFuture, Mutation, Page, ReadError, ReadMethod, Rows, RowsLayer, Slice, Table, WriteError,
    WriteRejection,
};

use crate::start;
use crate::tests::harness::{Clock, Node, SHARDS};

/// A store operation, with its table and partition key.
#[derive(Clone, Debug, PartialEq)]
pub enum StoreStep {
    ReadStarted(Table, Bytes),
    /// The deletion of individual rows starts.
    DeleteStarted(Table, Bytes),
    /// The write of a row, or the deletion of a whole partition, completes.
    WriteDone(Table, Bytes),
}

pub type NthStep = (StoreStep, usize);

#[derive(Default)]
pub struct Faults {
    /// In each pair, the first step waits until the second step has happened.
    pub order: Vec<(NthStep, NthStep)>,
    pub failing_steps: Vec<NthStep>,
}

/// The steps that have happened so far. Clones share the log.
#[derive(Clone)]
pub struct StepLog(Arc<watch::Sender<Vec<StoreStep>>>);

impl StepLog {
    pub fn count(&self, step: &StoreStep) -> usize {
        count_steps(&self.0.borrow(), step)
    }

    pub async fn wait_for(&self, (step, count): &NthStep) {
        self.0.subscribe().wait_for(|done| count_steps(done, step) >= *count).await.unwrap();
    }
}

fn count_steps(done: &[StoreStep], step: &StoreStep) -> usize {
    done.iter().filter(|known| *known == step).count()
}

struct ReorderingStore {
    inner: Arc<Embedded>,
    faults: Faults,
    done: StepLog,
}

pub async fn start_next_owner(clock: &Arc<Clock>, disk: &Disk, faults: Faults) -> (Node, StepLog) {
    let options = Options {
        reserve_bytes: 0,
        cache_bytes: 1 << 20,
        on_fatal: Arc::new(|_| ()),
        ..Options::new("unused")
    };
    let store = open_at(Box::new(disk.clone()), options).unwrap();
    let done = StepLog(Arc::new(watch::channel(Vec::new()).0));
    let rows = Arc::new(ReorderingStore { inner: store.clone(), faults, done: done.clone() });
    (Node { router: start(clock.runtime(), rows, SHARDS).await.unwrap().router, store }, done)
}

impl ReorderingStore {
    fn wait_for_turn(&self, steps: &[NthStep]) -> BoxFuture<()> {
        let waits = self.faults.order.iter().filter(|(first, _)| steps.contains(first));
        let waits: Vec<_> = waits.map(|(_, then)| then.clone()).collect();
        let done = self.done.clone();
        Box::pin(async move {
            for wait in &waits {
                done.wait_for(wait).await;
            }
        })
    }

    fn fails(&self, steps: &[NthStep]) -> bool {
        self.faults.failing_steps.iter().any(|step| steps.contains(step))
    }
}

impl RowsLayer for ReorderingStore {
    fn inner(&self) -> &dyn Rows {
        &*self.inner
    }

    fn on_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let mut deletes = Vec::new();
        let mut wrote = Vec::new();
        for mutation in &batch.mutations {
            match mutation {
                Mutation::Delete { table, partition, .. } => {
                    deletes.push(StoreStep::DeleteStarted(*table, partition.clone()));
                }
                Mutation::Put { table, partition, .. } | Mutation::DeletePartition { table, partition } => {
                    wrote.push(StoreStep::WriteDone(*table, partition.clone()));
                }
            }
        }
        let nth = |step: &StoreStep| (step.clone(), self.done.count(step) + 1);
        let steps: Vec<NthStep> = deletes.iter().chain(&wrote).map(nth).collect();
        self.done.0.send_modify(|done| done.extend(deletes));
        let turn = self.wait_for_turn(&steps);
        let fails = self.fails(&steps);
        let inner = self.inner.clone();
        let done = self.done.clone();
        Box::pin(async move {
            turn.await;
            let rejected = Err(WriteError::Rejected(WriteRejection::Busy));
            let result = if fails { rejected } else { inner.write(batch).await };
            done.0.send_modify(|done| done.extend(wrote));
            result
        })
    }

    fn on_read(&self, slice: Slice, read: ReadMethod) -> BoxFuture<Result<Page, ReadError>> {
        let step = StoreStep::ReadStarted(slice.table, slice.partition.clone());
        self.done.0.send_modify(|done| done.push(step.clone()));
        let steps = [(step.clone(), self.done.count(&step))];
        let turn = self.wait_for_turn(&steps);
        let fails = self.fails(&steps);
        let inner = self.inner.clone();
        Box::pin(async move {
            turn.await;
            if fails { Err(ReadError("not this time".into())) } else { read(&*inner, slice).await }
        })
    }
}
