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
pub enum Step {
    /// A read starts.
    Reads(Table, Bytes),
    /// The deletion of individual rows starts.
    Deletes(Table, Bytes),
    /// The write of a row, or the deletion of a whole partition, completes.
    Wrote(Table, Bytes),
}

/// The nth occurrence of a step.
pub type Nth = (Step, usize);

/// The faults to inject.
#[derive(Default)]
pub struct Faults {
    /// In each pair, the first step waits until the second step has happened.
    pub order: Vec<(Nth, Nth)>,
    /// The steps that fail.
    pub fails: Vec<Nth>,
}

/// The steps that have happened so far. Clones share the log.
#[derive(Clone)]
pub struct Done(Arc<watch::Sender<Vec<Step>>>);

impl Done {
    /// How often a step has happened.
    pub fn times(&self, step: &Step) -> usize {
        times(&self.0.borrow(), step)
    }

    /// Completes when the nth occurrence of a step has happened.
    pub async fn until(&self, (step, count): &Nth) {
        self.0.subscribe().wait_for(|done| times(done, step) >= *count).await.unwrap();
    }
}

fn times(done: &[Step], step: &Step) -> usize {
    done.iter().filter(|known| *known == step).count()
}

struct Slow {
    inner: Arc<Embedded>,
    faults: Faults,
    done: Done,
}

/// Starts a new node on this disk, with these faults.
pub async fn next_owner(clock: &Arc<Clock>, disk: &Disk, faults: Faults) -> (Node, Done) {
    let options =
        Options { reserve_bytes: 0, cache_bytes: 1 << 20, die: Arc::new(|_| ()), ..Options::new("unused") };
    let store = open_at(Box::new(disk.clone()), options).unwrap();
    let done = Done(Arc::new(watch::channel(Vec::new()).0));
    let rows = Arc::new(Slow { inner: store.clone(), faults, done: done.clone() });
    (Node { router: start(clock.runtime(), rows, SHARDS).await.unwrap().router, store }, done)
}

impl Slow {
    /// Completes when these steps may proceed.
    fn turn(&self, steps: &[Nth]) -> BoxFuture<()> {
        let waits = self.faults.order.iter().filter(|(first, _)| steps.contains(first));
        let waits: Vec<_> = waits.map(|(_, then)| then.clone()).collect();
        let done = self.done.clone();
        Box::pin(async move {
            for wait in &waits {
                done.until(wait).await;
            }
        })
    }

    fn fails(&self, steps: &[Nth]) -> bool {
        self.faults.fails.iter().any(|step| steps.contains(step))
    }
}

impl RowsLayer for Slow {
    fn inner(&self) -> &dyn Rows {
        &*self.inner
    }

    fn on_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let mut deletes = Vec::new();
        let mut wrote = Vec::new();
        for mutation in &batch.mutations {
            match mutation {
                Mutation::Delete { table, partition, .. } => {
                    deletes.push(Step::Deletes(*table, partition.clone()));
                }
                Mutation::Put { table, partition, .. } | Mutation::DeletePartition { table, partition } => {
                    wrote.push(Step::Wrote(*table, partition.clone()));
                }
            }
        }
        let nth = |step: &Step| (step.clone(), self.done.times(step) + 1);
        let steps: Vec<Nth> = deletes.iter().chain(&wrote).map(nth).collect();
        self.done.0.send_modify(|done| done.extend(deletes));
        let turn = self.turn(&steps);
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
        let step = Step::Reads(slice.table, slice.partition.clone());
        self.done.0.send_modify(|done| done.push(step.clone()));
        let steps = [(step.clone(), self.done.times(&step))];
        let turn = self.turn(&steps);
        let fails = self.fails(&steps);
        let inner = self.inner.clone();
        Box::pin(async move {
            turn.await;
            if fails { Err(ReadError("not this time".into())) } else { read(&*inner, slice).await }
        })
    }
}
