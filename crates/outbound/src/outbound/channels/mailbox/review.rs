//! Lists the emails that could not be read. The mailbox is the only record, so nothing has to be erased here, and an
//! email leaves the list when somebody moves or deletes it.

use std::time::Duration;

use holdfast_channels::Reason;
use holdfast_mail::{Email, HEADER_BYTES, Kind};

use super::imap::{Connection, timed_out};
use super::reader::since;
use super::receive::{Arrival, Review};
use crate::center::messaging::Mailbox;
use crate::outbound::channels::Channels;
use crate::types::Time;

const PAGE: usize = 20;
const TIMEOUT: Duration = Duration::from_secs(25);
/// The reason of an email that the server does not return.
const UNAVAILABLE: &str = "unavailable";

/// An email that a person must check.
#[derive(Default)]
#[doc(hidden)]
pub struct Unread {
    #[doc(hidden)]
    pub reason: &'static str,
    #[doc(hidden)]
    pub folder: String,
    #[doc(hidden)]
    pub arrived: Option<Time>,
    #[doc(hidden)]
    pub from: Option<String>,
    #[doc(hidden)]
    pub subject: Option<String>,
}

impl Channels {
    /// One page, newest first, and the UID before which the next one starts.
    #[doc(hidden)]
    pub async fn unread_emails(
        &self,
        name: &str,
        mailbox: &Mailbox,
        before: Option<u32>,
    ) -> Result<(Vec<Unread>, Option<u32>), Reason> {
        let listing = async {
            let mut imap = Connection::open(self.shared()?, mailbox).await?;
            imap.create_folders(mailbox).await?;
            let mut emails =
                if before.is_none() { unavailable_emails(&mut imap, mailbox).await? } else { Vec::new() };
            imap.select(&mailbox.review_folder).await?;
            let mut uids = imap.search("ALL").await?;
            uids.retain(|uid| before.is_none_or(|before| *uid < before));
            let page = uids.split_off(uids.len().saturating_sub(PAGE));
            let next = page.first().copied().filter(|_| !uids.is_empty());
            for uid in page.into_iter().rev() {
                emails.push(self.describe_unread(&mut imap, name, mailbox, uid).await?);
            }
            Ok::<_, Reason>((emails, next))
        };
        self.timeout(TIMEOUT, listing).await.ok_or_else(timed_out)?
    }

    /// Reads the start of an email again to find the reason.
    async fn describe_unread(
        &self,
        imap: &mut Connection,
        channel: &str,
        mailbox: &Mailbox,
        uid: u32,
    ) -> Result<Unread, Reason> {
        let mut unread =
            Unread { reason: UNAVAILABLE, folder: mailbox.review_folder.clone(), ..Unread::default() };
        let Some(listed) = imap.list(&[uid]).await?.pop() else { return Ok(unread) };
        unread.arrived = Some(listed.arrived);
        let Some(raw) = imap.try_fetch(uid, 0..2 * HEADER_BYTES).await? else { return Ok(unread) };
        let is_cut = raw.len() == 2 * HEADER_BYTES;
        let Some(email) = self.blocking(move || Email::read(&raw, listed.size)).await else {
            return Ok(Unread { reason: Review::Malformed.label(), ..unread });
        };
        let (center, secret) = (self.router.center(), self.router.secret());
        let arrival = Arrival { center: &center, channel, mailbox, secret, validity: 0, listed };
        let intake = arrival.intake(&email);
        let reason = match intake.review.or(intake.unmatched) {
            Some(reason) => reason.label(),
            None if matches!(email.kind, Kind::Bounce { .. }) => Review::UnknownBounce.label(),
            None if is_cut => "unreadable",
            None => Review::Rejected.label(),
        };
        Ok(Unread {
            reason,
            from: email.headers.from.map(|it| it.address),
            subject: Some(email.headers.subject),
            ..unread
        })
    }
}

/// The emails that the server does not return. They stay in the inbox, and so become its oldest.
async fn unavailable_emails(imap: &mut Connection, mailbox: &Mailbox) -> Result<Vec<Unread>, Reason> {
    imap.select(&mailbox.folder).await?;
    let mut uids = imap.search(&since(mailbox.starts_at())).await?;
    uids.truncate(25 * PAGE);
    let listed = imap.list(&uids).await?;
    let arrived = |uid: u32| listed.iter().find(|it| it.uid == uid).map(|it| it.arrived);
    uids.retain(|uid| arrived(*uid).is_none_or(|at| at >= mailbox.starts_at()));
    let mut failed = Vec::new();
    for uid in uids.into_iter().take(PAGE) {
        if imap.list(&[uid]).await?.is_empty() || imap.try_fetch(uid, 0..1).await?.is_none() {
            failed.push(uid);
        }
    }
    // The reader may have moved some meanwhile.
    let present = imap.search(&since(mailbox.starts_at())).await?;
    failed.retain(|uid| present.contains(uid));
    let unread = |uid| Unread {
        reason: UNAVAILABLE,
        folder: mailbox.folder.clone(),
        arrived: arrived(uid),
        ..Unread::default()
    };
    Ok(failed.into_iter().map(unread).collect())
}
