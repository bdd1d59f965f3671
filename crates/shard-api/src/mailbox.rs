//! The queue of deliveries to one connection.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Weak};

use holdfast_runtime::mpsc;

use crate::Delivery;

/// Accounts for the memory of the deliveries that wait in a mailbox.
pub trait MailboxMeter: Send + Sync {
    /// Called just before a delivery is queued.
    fn on_queued(&self, delivery: &Delivery);
}

/// The sending end of one connection's deliveries. Cheap to clone, and passed with each request.
#[derive(Clone, Debug)]
pub struct Mailbox {
    sender: mpsc::Sender<Delivery>,
    shared: Arc<Shared>,
    number: u64,
}

#[derive(Debug)]
struct Shared {
    has_overflowed: AtomicBool,
    meter: Option<Weak<dyn MailboxMeter>>,
}

/// The next mailbox number; unique within the process.
static NEXT_NUMBER: AtomicU64 = AtomicU64::new(1);

impl Mailbox {
    /// Creates a mailbox and the receiver that the connection reads.
    #[must_use]
    pub fn open(capacity: usize) -> (Self, mpsc::Receiver<Delivery>) {
        Self::metered(capacity, None)
    }

    /// Like [`Self::open`], with a meter that sees each delivery.
    #[must_use]
    pub fn metered(
        capacity: usize,
        meter: Option<Weak<dyn MailboxMeter>>,
    ) -> (Self, mpsc::Receiver<Delivery>) {
        let (sender, from) = mpsc::channel(capacity);
        let number = NEXT_NUMBER.fetch_add(1, Ordering::Relaxed);
        (
            Self {
                sender,
                shared: Arc::new(Shared { has_overflowed: AtomicBool::new(false), meter }),
                number,
            },
            from,
        )
    }

    /// The connection's number in this process.
    #[must_use]
    pub fn number(&self) -> u64 {
        self.number
    }

    /// Queues a delivery. `false` means that the connection is closed or too slow, and gets no more.
    pub fn put(&self, delivery: Delivery) -> bool {
        if self.shared.has_overflowed.load(Ordering::Relaxed) {
            return false;
        }
        match self.sender.try_reserve() {
            Ok(permit) => {
                if let Some(meter) = self.shared.meter.as_ref().and_then(Weak::upgrade) {
                    meter.on_queued(&delivery);
                }
                permit.send(delivery);
                true
            }
            Err(mpsc::error::TrySendError::Full(_)) => {
                self.shared.has_overflowed.store(true, Ordering::Relaxed);
                false
            }
            Err(mpsc::error::TrySendError::Closed(_)) => false,
        }
    }

    /// Whether both belong to the same connection.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.sender.same_channel(&other.sender)
    }

    /// Whether the connection is gone.
    #[must_use]
    pub fn is_closed(&self) -> bool {
        self.sender.is_closed()
    }

    /// Whether a delivery was dropped, so that the client must resume.
    #[must_use]
    pub fn has_overflowed(&self) -> bool {
        self.shared.has_overflowed.load(Ordering::Relaxed)
    }
}
