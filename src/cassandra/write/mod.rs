//! Writes: a batch is split into one group per partition, each group enters its partition's queue, and
//! waiting groups are sent as one request ([`in_flight`]). `Ok` once every group is stored. Retries are left
//! to the shard's owner.

use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::AcqRel;

use parking_lot::Mutex;

use self::group::PartitionWrites;
use self::in_flight::InFlight;
use self::queues::WriteRequest;
use super::Shared;
use crate::runtime::oneshot;
use crate::store::rows::{Mutation, WriteError};

pub(super) mod group;
mod in_flight;
pub(super) mod queues;

/// A group that waits or travels, and who wants to know; nobody, when its own caller carries it.
#[derive(Debug)]
pub(super) struct Item {
    pub group: PartitionWrites,
    pub ticket: Option<Arc<Ticket>>,
}

/// One caller's write: answered when the last of its groups is.
#[derive(Debug)]
pub(super) struct Ticket {
    left: AtomicUsize,
    failed: Mutex<Option<WriteError>>,
    reply: Mutex<Option<oneshot::Sender<Result<(), WriteError>>>>,
}

impl Ticket {
    /// A ticket for so many groups, and where its answer comes.
    fn new(groups: usize) -> (Arc<Self>, oneshot::Receiver<Result<(), WriteError>>) {
        let (reply, answer) = oneshot::channel();
        let left = AtomicUsize::new(groups);
        (Arc::new(Self { left, failed: Mutex::default(), reply: Mutex::new(Some(reply)) }), answer)
    }

    fn ended(&self, result: &Result<(), WriteError>) {
        if let Err(error) = result {
            *self.failed.lock() = Some(error.clone());
        }
        if self.left.fetch_sub(1, AcqRel) == 1 {
            let result = self.failed.lock().take().map_or(Ok(()), Err);
            let reply = self.reply.lock().take();
            // A caller who has gone away needs no answer.
            let _ = reply.map(|reply| reply.send(result));
        }
    }
}

/// A batch that was handed over.
pub(super) enum Handed {
    /// It held nothing.
    Empty,
    /// It travels alone, with its caller.
    Alone(InFlight),
    /// Its answer comes from others.
    Beside(oneshot::Receiver<Result<(), WriteError>>),
}

/// Hands a batch over. One group that finds its queue free travels with its caller, which costs neither a task nor a channel;
/// everything else travels beside.
pub(super) fn hand_over(shared: &Arc<Shared>, mutations: Vec<Mutation>) -> Handed {
    let mut groups = group::split(mutations);
    match (groups.pop(), groups.is_empty()) {
        (None, _) => Handed::Empty,
        (Some(only), true) => alone(shared, only),
        (Some(last), false) => {
            groups.push(last);
            let (ticket, answer) = Ticket::new(groups.len());
            for group in groups {
                let item = Item { group, ticket: Some(ticket.clone()) };
                in_flight::spawn(shared, with_queues(shared, |queues| queues.offer(item)));
            }
            Handed::Beside(answer)
        }
    }
}

fn alone(shared: &Arc<Shared>, group: PartitionWrites) -> Handed {
    let mut answer = None;
    let go = with_queues(shared, |queues| {
        if queues.is_free(&group.key) {
            return queues.offer(Item { group, ticket: None });
        }
        let (ticket, receiver) = Ticket::new(1);
        answer = Some(receiver);
        queues.offer(Item { group, ticket: Some(ticket) })
    });
    match (go, answer) {
        (Some(request), None) => Handed::Alone(InFlight::new(shared, request)),
        (go, answer) => {
            in_flight::spawn(shared, go);
            Handed::Beside(answer.expect("what found its lane busy has a ticket"))
        }
    }
}

/// Does something to the queues, and notes how much waits.
fn with_queues(
    shared: &Shared,
    work: impl FnOnce(&mut queues::WriteQueues) -> Option<WriteRequest>,
) -> Option<WriteRequest> {
    let mut queues = shared.queues.lock();
    let go = work(&mut queues);
    let waiting = i64::try_from(queues.waiting()).unwrap_or(i64::MAX);
    shared.stats.queued.store(waiting, std::sync::atomic::Ordering::Relaxed);
    go
}

/// The end of a batch that was handed over.
pub(super) async fn ended(handed: Handed) -> Result<(), WriteError> {
    match handed {
        Handed::Empty => Ok(()),
        Handed::Alone(write) => write.run_inline().await,
        Handed::Beside(answer) => {
            let answer = answer.await;
            answer.unwrap_or_else(|_| Err(WriteError::Unknown("the request was canceled".into())))
        }
    }
}
