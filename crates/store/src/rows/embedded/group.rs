//! Group commit: the jobs of one commit are applied in order, and acknowledged once it is durable.

use std::collections::VecDeque;

use bytes::Bytes;
use redb::Error;
use tokio::sync::oneshot;

use super::apply::{DeleteBudget, View};
use super::queue::Weight;
use crate::rows::{Batch, Mutation, SwapOutcome, Table, WriteError, WriteRejection};

pub(super) type WriteReply = oneshot::Sender<Result<(), WriteError>>;

/// A queued write with its reply channel.
#[derive(Debug)]
pub(super) enum Job {
    Write {
        batch: Batch,
        reply: WriteReply,
    },
    CompareAndSet {
        /// Table, partition key, clustering key.
        row_key: (Table, Bytes, Bytes),
        expected_and_new: (Option<Bytes>, Bytes),
        reply: oneshot::Sender<Result<SwapOutcome, WriteError>>,
    },
}

impl Job {
    pub(super) fn fail(self, error: WriteError) {
        match self {
            Self::Write { reply, .. } => drop(reply.send(Err(error))),
            Self::CompareAndSet { reply, .. } => drop(reply.send(Err(error))),
        }
    }

    pub(super) fn reject(self, reason: WriteRejection) {
        self.fail(WriteError::Rejected(reason));
    }
}

/// A partition delete that spans several commits.
#[derive(Debug)]
pub(super) struct PartitionDelete {
    prefixes: VecDeque<Vec<u8>>,
    reply: WriteReply,
}

/// A group's tentative results. They are separate from the jobs, so that a failed attempt can be retried.
#[derive(Debug, Default)]
pub(super) struct GroupResults {
    outcomes: Vec<Outcome>,
    /// For each entry of `Group::deletions`, the number of partitions that are now fully deleted.
    deleted_partitions: Vec<usize>,
}

#[derive(Debug)]
enum Outcome {
    Done,
    Unfinished(VecDeque<Vec<u8>>),
    CompareAndSet(SwapOutcome),
}

/// The work of the next commit.
#[derive(Debug, Default)]
pub(super) struct Group {
    pub(super) jobs: Vec<Job>,
    /// Deletions that earlier commits began, oldest first.
    pub(super) deletions: VecDeque<PartitionDelete>,
}

impl Group {
    pub(super) fn is_empty(&self) -> bool {
        self.jobs.is_empty() && self.deletions.is_empty()
    }

    pub(super) fn weight(&self) -> Weight {
        let mut sum = Weight::default();
        for job in &self.jobs {
            let weight = match job {
                Job::Write { batch, .. } => batch_weight(&batch.mutations),
                Job::CompareAndSet { expected_and_new: values, .. } => {
                    Weight { ops: 1, bytes: values.1.len() }
                }
            };
            sum.ops += weight.ops;
            sum.bytes += weight.bytes;
        }
        sum
    }

    /// Continues the unfinished deletions, then applies the jobs in order.
    pub(super) fn apply(
        &self,
        view: &mut View<'_>,
        mut budget: DeleteBudget,
        results: &mut GroupResults,
    ) -> Result<(), Error> {
        results.outcomes.clear();
        results.deleted_partitions.clear();
        for deletion in &self.deletions {
            let mut deleted = 0;
            for prefix in &deletion.prefixes {
                if !view.delete_partition(prefix, &mut budget)? {
                    break;
                }
                deleted += 1;
            }
            results.deleted_partitions.push(deleted);
        }
        for job in &self.jobs {
            let outcome = match job {
                Job::Write { batch, .. } => write(view, batch, &mut budget)?,
                Job::CompareAndSet { row_key, expected_and_new: values, .. } => {
                    let row_key = (row_key.0, &row_key.1[..], &row_key.2[..]);
                    let values = (values.0.as_deref(), &values.1[..]);
                    Outcome::CompareAndSet(view.compare_and_set(row_key, values)?)
                }
            };
            results.outcomes.push(outcome);
        }
        Ok(())
    }

    /// Acknowledges the finished jobs, and keeps unfinished deletions for the next commit.
    pub(super) fn complete(&mut self, results: &mut GroupResults) {
        let mut open = VecDeque::new();
        for (mut deletion, deleted) in
            std::mem::take(&mut self.deletions).into_iter().zip(&results.deleted_partitions)
        {
            deletion.prefixes.drain(..deleted);
            if deletion.prefixes.is_empty() {
                let _ = deletion.reply.send(Ok(()));
            } else {
                open.push_back(deletion);
            }
        }
        self.deletions = open;
        for (job, outcome) in self.jobs.drain(..).zip(results.outcomes.drain(..)) {
            match (job, outcome) {
                (Job::Write { reply, .. }, Outcome::Unfinished(prefixes)) => {
                    self.deletions.push_back(PartitionDelete { prefixes, reply });
                }
                (Job::Write { reply, .. }, _) => drop(reply.send(Ok(()))),
                (Job::CompareAndSet { reply, .. }, Outcome::CompareAndSet(claim)) => {
                    drop(reply.send(Ok(claim)))
                }
                (Job::CompareAndSet { .. }, _) => unreachable!("the outcome must match the kind of job"),
            }
        }
    }

    /// Reports an unknown outcome for all jobs.
    pub(super) fn fail(&mut self, reason: &str) {
        for job in self.jobs.drain(..) {
            job.fail(WriteError::Unknown(reason.into()));
        }
        for deletion in self.deletions.drain(..) {
            let _ = deletion.reply.send(Err(WriteError::Unknown(reason.into())));
        }
    }
}

fn write(view: &mut View<'_>, batch: &Batch, budget: &mut DeleteBudget) -> Result<Outcome, Error> {
    let mut unfinished = VecDeque::new();
    for change in &batch.mutations {
        unfinished.extend(view.apply_mutation(change, budget)?);
    }
    Ok(if unfinished.is_empty() { Outcome::Done } else { Outcome::Unfinished(unfinished) })
}

pub(super) fn batch_weight(mutations: &[Mutation]) -> Weight {
    let bytes = |change: &Mutation| match change {
        Mutation::Put { partition, clustering, value, .. } => {
            partition.len() + clustering.len() + value.len()
        }
        Mutation::Delete { partition, clustering, .. } => partition.len() + clustering.len(),
        Mutation::DeletePartition { partition, .. } => partition.len(),
    };
    Weight { ops: mutations.len(), bytes: mutations.iter().map(bytes).sum() }
}
