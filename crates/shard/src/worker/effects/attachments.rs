//! Starts the download of a pending attachment once its event is published. The port reports the result to the
//! session as an act, so a new owner only has to start again what is still pending.

use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::Seq;
use holdfast_domain::session::email;
use holdfast_shard_api::outbound::Download;

use crate::worker::journal::{Journals, OpenJournal};
use crate::worker::{Completion, JournalKey, Worker};

impl Worker {
    pub(super) fn start_download(&mut self, journal: &mut OpenJournal, attachment: Seq) {
        let Some(session) = journal.session().filter(|_| !journal.running_downloads.contains(&attachment))
        else {
            return;
        };
        let Some(pending) = session.pending_attachment(attachment) else { return };
        let own = session.channel().map(|channel| &channel.name);
        let Some(channel) = own.or(pending.media.details.get(email::CHANNEL_DETAIL)) else {
            return;
        };
        let finished = self.services.outbound.download(Download {
            session: session.id(),
            channel: channel.clone(),
            attachment,
            sender: pending.sender.clone(),
            media: pending.media.clone(),
        });
        journal.running_downloads.push(attachment);
        let key = journal.key();
        let runtime = self.services.runtime.clone();
        self.spawn_completion(async move {
            finished.await;
            // If the result was not recorded, the next download must not follow at once.
            runtime.sleep(Duration::from_millis(limits::RESEND_INTERVAL_MS)).await;
            Completion::Downloaded(key, attachment)
        });
    }

    /// Lets the next resend of effects start the download again, if it is still pending.
    pub(crate) fn on_downloaded(journals: &mut Journals, key: &JournalKey, attachment: Seq) {
        if let Some(journal) = journals.get_open(key) {
            journal.running_downloads.retain(|running| *running != attachment);
        }
    }
}
