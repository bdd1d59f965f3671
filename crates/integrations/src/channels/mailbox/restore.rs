//! Returns to the inbox the emails that a restored backup lacks. One that it has is then a duplicate, and erasure
//! has deleted its emails from the mailbox.

use holdfast_base::types::Time;
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_config::center::messaging::Mailbox;

use super::imap::Connection;
use super::reader::{DAY_MS, EMAILS_PER_COMMAND, since_criterion};
use super::tries::UnfinishedTries;
use crate::channels::Channels;

/// Milliseconds after which a restore no longer matters, even if no email has been read since.
const RESTORE_RELEVANT_MS: u64 = 14 * DAY_MS;
/// How long an email may have waited in the inbox when the backup was taken.
const INBOX_BACKLOG_MS: u64 = DAY_MS;

impl Channels {
    /// Does nothing once an email has been read after the restore, so it needs no record of its own.
    pub(super) async fn return_lost_emails(
        &self,
        imap: &mut Connection,
        channel: &str,
        mailbox: &Mailbox,
    ) -> Result<(), FailureReason> {
        let status = self.router.journals().status().get();
        let recent =
            status.lost_periods.last().filter(|lost| self.runtime.now() < lost.to.plus(RESTORE_RELEVANT_MS));
        let Some(lost) = recent else { return Ok(()) };
        let unavailable =
            || FailureReason::new(ErrorClass::Transient, "The store is unavailable. Try again.");
        let read_at = UnfinishedTries::load(self, channel).await.ok_or_else(unavailable)?.last_read_at();
        if read_at > Some(lost.to) {
            return Ok(());
        }
        // The period is empty if the restore did not know when the backup began.
        let backed_up = read_at.into_iter().chain((lost.from < lost.to).then_some(lost.from)).min();
        let from =
            Time(backed_up.map_or(0, |at| at.0.saturating_sub(INBOX_BACKLOG_MS))).max(mailbox.since_time());
        imap.select(&mailbox.processed_folder).await?;
        for batch in imap.search(&since_criterion(from)).await?.chunks(EMAILS_PER_COMMAND) {
            let listed = imap.list(batch).await?;
            let is_lost = |uid: &u32| !listed.iter().any(|it| it.uid == *uid && it.arrived < from);
            let uids: Vec<u32> = batch.iter().copied().filter(is_lost).collect();
            if !uids.is_empty() {
                imap.move_to(&uids, &mailbox.folder).await?;
            }
        }
        Ok(())
    }
}
