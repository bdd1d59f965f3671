//! Marks the sender of an email conversation that was completed as spam.

use std::time::Duration;

use holdfast_base::limits;
use holdfast_domain::session::{SPAM_KEY, Session};
use holdfast_store::addresses::{AddressBook, SpamMark};

use crate::worker::Worker;

const ATTEMPTS_MAX: u32 = 5;

impl Worker {
    /// Runs when the close is published, and again at archiving in case that owner failed. The mark has the time
    /// of the close, so a repetition does not undo a release.
    pub(in crate::worker) fn mark_spammer(&self, session: &Session) {
        let is_spam = session.data().get(SPAM_KEY).is_some_and(|value| value == "true");
        if !is_spam || !session.is_on_email() || session.is_forward() {
            return;
        }
        let (Some(origin), Some(at)) = (session.channel().cloned(), session.head().closed_at) else { return };
        let services = self.services.node_services.clone();
        self.services.runtime.spawn(Box::pin(async move {
            let book = AddressBook::new(services.rows.clone(), services.hasher.clone());
            let mark = SpamMark { at, is_cleared: false };
            for attempt in 1..=ATTEMPTS_MAX {
                if book.set_spam_mark(&origin.name, &origin.address, mark).await.is_ok() {
                    return;
                }
                services.runtime.sleep(Duration::from_millis(limits::RESEND_INTERVAL_MS) * attempt).await;
            }
        }));
    }
}
