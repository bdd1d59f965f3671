//! Lists the junk folder, and returns an email from there or from the review folder to the inbox. The id of
//! such an email is `FOLDER-UIDVALIDITY-UID`.

use holdfast_channel_adapters::FailureReason;
use holdfast_config::center::messaging::Mailbox;
use holdfast_mail::{Email, HEADER_BYTES_MAX};

use super::imap::{Connection, timed_out};
use super::reader::since_criterion;
use super::receive::{Arrival, Intake};
use super::review::{ReviewEmail, TIMEOUT, page_of_uids, store_failure};
use crate::channels::Channels;

pub(super) const REVIEW_LABEL: &str = "review";
/// Also the reason of the folder's entries.
const JUNK_LABEL: &str = "junk";
const LISTED_HEADER_BYTES: usize = 32 << 10;

impl Channels {
    /// One page, as [`page_of_uids`]. It omits email from before `since`, which would not be read after a release.
    pub(super) async fn junk_emails(
        &self,
        imap: &mut Connection,
        mailbox: &Mailbox,
        before: Option<u32>,
    ) -> Result<(Vec<ReviewEmail>, u32), FailureReason> {
        let mut emails = Vec::new();
        let Some(folder) = imap.junk_folder().await? else { return Ok((emails, 0)) };
        let validity = imap.select(&folder).await?;
        let (uids, next) = page_of_uids(imap.search(&since_criterion(mailbox.since_time())).await?, before);
        let mut listing = imap.list(&uids).await?;
        listing.retain(|listed| listed.arrived >= mailbox.since_time());
        while let Some(listed) = listing.pop() {
            let entry = ReviewEmail {
                reason: JUNK_LABEL,
                folder: folder.clone(),
                arrived: Some(listed.arrived),
                release_id: Some(format!("{JUNK_LABEL}-{validity}-{}", listed.uid)),
                ..ReviewEmail::default()
            };
            let raw = imap.try_fetch(listed.uid, 0..LISTED_HEADER_BYTES).await?.unwrap_or_default();
            emails.push(match self.spawn_blocking(move || Email::read(&raw, usize::MAX)).await {
                Some(email) => self.with_headers(entry, "", email, Intake::default()).await?,
                None => entry,
            });
        }
        Ok((emails, next))
    }

    /// Clears the spam mark of a listed email's sender, and then moves it to the inbox. False if it is not there.
    pub async fn release_email(
        &self,
        channel: &str,
        mailbox: &Mailbox,
        id: &str,
    ) -> Result<bool, FailureReason> {
        let Some((kind, uid_validity, uid)) = parse_release_id(id) else { return Ok(false) };
        let release = async {
            let mut imap = Connection::open(self.shared()?, mailbox).await?;
            imap.create_folders(mailbox).await?;
            let folder = if kind == JUNK_LABEL {
                imap.junk_folder().await?
            } else {
                Some(mailbox.review_folder.clone())
            };
            let Some(folder) = folder else { return Ok(false) };
            if imap.select(&folder).await? != uid_validity
                || !imap.search(&format!("UID {uid}")).await?.contains(&uid)
            {
                return Ok(false);
            }
            let Some(listed) = imap.list(&[uid]).await?.pop() else { return Ok(false) };
            if self.is_set_aside(channel, listed).await? {
                return Ok(false);
            }
            let Some(raw) = imap.fetch(uid, 0..2 * HEADER_BYTES_MAX).await? else { return Ok(false) };
            let email = self.spawn_blocking(move || Email::read(&raw, listed.size)).await;
            let (center, secret) = (self.router.center(), self.router.secret());
            let arrival = Arrival { center: &center, channel, mailbox, secret, uid_validity, listed };
            let event = email.and_then(|mut email| arrival.intake(&mut email).event);
            if let Some(sender) = event.and_then(|mut event| event.addresses.pop()) {
                self.router.clear_spam_mark(channel, &sender).await.map_err(store_failure)?;
            }
            imap.move_to(&[uid], &mailbox.folder).await?;
            Ok::<_, FailureReason>(true)
        };
        self.timeout(TIMEOUT, Box::pin(release)).await.ok_or_else(timed_out)?
    }
}

fn parse_release_id(id: &str) -> Option<(&str, u32, u32)> {
    let (kind, numbers) = id.split_once('-').filter(|(kind, _)| [JUNK_LABEL, REVIEW_LABEL].contains(kind))?;
    let (validity, uid) = numbers.split_once('-')?;
    Some((kind, validity.parse().ok()?, uid.parse::<u32>().ok().filter(|uid| *uid > 0)?))
}
