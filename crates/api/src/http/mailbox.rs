//! The receiving end of a connection's mailbox. What waits in it counts as unread output.

use std::sync::Arc;

use holdfast_base::limits::MAILBOX_CAPACITY;
use holdfast_runtime::mpsc;
use holdfast_shard_api::{Delivery, Mailbox, MailboxMeter};

use super::paging::event_bytes;
use super::unread::{self, Charge};

#[derive(Debug)]
pub(crate) struct Inbox {
    receiver: mpsc::Receiver<Delivery>,
    queued: Arc<Charge>,
}

impl Inbox {
    /// A mailbox that is charged to the current connection.
    pub(crate) fn open() -> (Mailbox, Self) {
        let queued = Arc::new(unread::charge(0));
        let meter: Arc<dyn MailboxMeter> = queued.clone();
        let (mailbox, receiver) = Mailbox::metered(MAILBOX_CAPACITY, Some(Arc::downgrade(&meter)));
        (mailbox, Self { receiver, queued })
    }

    pub(crate) async fn recv(&mut self) -> Option<Delivery> {
        self.receiver.recv().await.inspect(|delivery| self.queued.release(delivery_bytes(delivery)))
    }

    pub(crate) fn try_recv(&mut self) -> Result<Delivery, mpsc::error::TryRecvError> {
        self.receiver.try_recv().inspect(|delivery| self.queued.release(delivery_bytes(delivery)))
    }

    pub(crate) fn len(&self) -> usize {
        self.receiver.len()
    }
}

impl MailboxMeter for Charge {
    fn on_queued(&self, delivery: &Delivery) {
        self.add(delivery_bytes(delivery));
    }
}

fn delivery_bytes(delivery: &Delivery) -> usize {
    match delivery {
        Delivery::Event { event, .. } => event_bytes(event),
        Delivery::Typing { preview, .. } => preview.as_deref().map_or(0, str::len),
        Delivery::Unmasked { original, .. } => original.text.len(),
        Delivery::ActResult { .. }
        | Delivery::Ended { .. }
        | Delivery::AgentEvent(_)
        | Delivery::WorkbinAlert(_)
        | Delivery::AgentEnded => 0,
    }
}
