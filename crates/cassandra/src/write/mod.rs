//! Writes: a batch is split into one group per partition, each group enters its partition's queue, and
//! waiting groups are sent as one request ([`in_flight`]). A batch succeeds once every group is stored.
//! Retries are left to the shard's owner.

use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::AcqRel;
use std::time::Duration;

use holdfast_runtime::oneshot;
use holdfast_store::rows::{Mutation, WriteError};
use parking_lot::Mutex;

use self::group::PartitionWrites;
use self::in_flight::InFlight;
use crate::Shared;

pub(super) mod group;
mod in_flight;
pub(super) mod queues;

/// The longest time that a background write waits to share a request with an urgent write. Without this
/// timeout, it could wait indefinitely behind an inline request whose caller has stopped polling it.
const BACKGROUND_WAIT: Duration = Duration::from_millis(50);

/// A group of writes that is queued or in flight. `completion` is `None` if the caller's own task sends the
/// request.
#[derive(Debug)]
pub(super) struct PendingWrite {
    pub group: PartitionWrites,
    pub completion: Option<Arc<BatchCompletion>>,
}

/// One caller's batch, which completes with the last of its groups.
#[derive(Debug)]
pub(super) struct BatchCompletion {
    remaining_groups: AtomicUsize,
    error: Mutex<Option<WriteError>>,
    reply: Mutex<Option<oneshot::Sender<Result<(), WriteError>>>>,
}

impl BatchCompletion {
    /// A ticket for this number of groups, and the receiver of its result.
    fn new(groups: usize) -> (Arc<Self>, oneshot::Receiver<Result<(), WriteError>>) {
        let (reply, result) = oneshot::channel();
        let remaining_groups = AtomicUsize::new(groups);
        (Arc::new(Self { remaining_groups, error: Mutex::default(), reply: Mutex::new(Some(reply)) }), result)
    }

    fn complete_group(&self, result: &Result<(), WriteError>) {
        if let Err(error) = result {
            *self.error.lock() = Some(error.clone());
        }
        if self.remaining_groups.fetch_sub(1, AcqRel) == 1 {
            let result = self.error.lock().take().map_or(Ok(()), Err);
            let reply = self.reply.lock().take();
            // The caller may have been canceled.
            let _ = reply.map(|reply| reply.send(result));
        }
    }
}

enum SubmittedBatch {
    /// Its caller sends it, which costs neither a task nor a channel.
    Inline(InFlight),
    /// Other tasks send it.
    Queued(oneshot::Receiver<Result<(), WriteError>>),
}

pub(super) async fn write_batch(shared: &Arc<Shared>, mutations: Vec<Mutation>) -> Result<(), WriteError> {
    if mutations.is_empty() {
        return Ok(());
    }
    let groups = group::split_by_partition(mutations);
    let is_urgent = groups.iter().all(PartitionWrites::is_urgent);
    let result = match submit(shared, groups) {
        SubmittedBatch::Inline(write) => return write.run_inline().await,
        SubmittedBatch::Queued(result) if is_urgent => result.await,
        SubmittedBatch::Queued(mut result) => loop {
            tokio::select! {
                biased;
                result = &mut result => break result,
                () = shared.runtime.sleep(BACKGROUND_WAIT) => {}
            }
            in_flight::spawn_requests(shared, with_queues(shared, queues::WriteQueues::flush));
        },
    };
    result.unwrap_or_else(|_| Err(WriteError::Unknown("the request was canceled".into())))
}

fn submit(shared: &Arc<Shared>, mut groups: Vec<PartitionWrites>) -> SubmittedBatch {
    if groups.len() == 1 {
        match with_queues(shared, |queues| queues.try_send_alone(groups.remove(0))) {
            Ok(request) => return SubmittedBatch::Inline(InFlight::new(shared, request)),
            Err(group) => groups.push(group),
        }
    }
    let (completion, result) = BatchCompletion::new(groups.len());
    let items = groups.into_iter().map(|group| PendingWrite { group, completion: Some(completion.clone()) });
    in_flight::spawn_requests(shared, with_queues(shared, |queues| queues.push(items)));
    SubmittedBatch::Queued(result)
}

/// Changes the queues, updates the gauge of waiting writes, and starts the pause timer if
/// `min_write_interval` is set.
fn with_queues<T>(shared: &Arc<Shared>, change: impl FnOnce(&mut queues::WriteQueues) -> T) -> T {
    let mut queues = shared.write_queues.lock();
    let result = change(&mut queues);
    let waiting = i64::try_from(queues.waiting_count()).unwrap_or(i64::MAX);
    shared.stats.queued_groups.store(waiting, std::sync::atomic::Ordering::Relaxed);
    let pauses = !shared.options.min_write_interval.is_zero() && queues.try_start_pause();
    drop(queues);
    // Without a runtime the process is exiting.
    if pauses && tokio::runtime::Handle::try_current().is_ok() {
        resume_later(shared);
    }
    result
}

fn resume_later(shared: &Arc<Shared>) {
    let (pause, paused) = (shared.runtime.sleep(shared.options.min_write_interval), shared.clone());
    shared.runtime.spawn(Box::pin(async move {
        pause.await;
        in_flight::spawn_requests(&paused, with_queues(&paused, queues::WriteQueues::resume));
    }));
}
