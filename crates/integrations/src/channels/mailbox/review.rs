//! Lists the emails that Holdfast could not process and that a person must review. The list is read directly
//! from the mailbox, so moving or deleting an email removes its entry.
//!
//! A listed email may also have been added to a conversation. Its entry then shows the subject that the
//! conversation stores, and omits the sender if that address was redacted or erased.

use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_config::center::messaging::Mailbox;
use holdfast_domain::contact::{ChannelAddress, Identifier, IdentifierKind};
use holdfast_domain::session::email as keys;
use holdfast_mail::{EMAIL_BYTES_MAX, Email, HEADER_BYTES_MAX, Kind, REMOVED_MESSAGE_ID};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::inbound::{InboundKind, SpamStatus};
use holdfast_store::contacts::{ContactReader, Hasher};

use super::imap::{Connection, timed_out};
use super::reader::since_criterion;
use super::receive::{Arrival, Intake, ReviewReason, is_same_address};
use super::spam::REVIEW_LABEL;
use crate::channels::Channels;

const PAGE_SIZE: usize = 20;
pub(super) const TIMEOUT: Duration = Duration::from_secs(25);
const UNAVAILABLE_REASON: &str = "unavailable";

/// An email that a person must check.
#[derive(Default)]
pub struct ReviewEmail {
    pub reason: &'static str,
    pub folder: String,
    pub arrived: Option<Time>,
    pub from: Option<String>,
    pub subject: Option<String>,
    /// Set if it can be released.
    pub release_id: Option<String>,
}

impl Channels {
    /// Returns one page of the review folder and of the junk folder, each newest first, and the cursor of the
    /// next. A cursor has the lowest UID that was listed of each, or 0 at its end: the junk folder's in the
    /// upper half.
    pub async fn review_emails(
        &self,
        name: &str,
        mailbox: &Mailbox,
        cursor: Option<u64>,
    ) -> Result<(Vec<ReviewEmail>, Option<u64>), FailureReason> {
        let listing = async {
            let mut imap = Connection::open(self.shared()?, mailbox).await?;
            imap.create_folders(mailbox).await?;
            let mut emails =
                if cursor.is_none() { unavailable_emails(&mut imap, mailbox).await? } else { Vec::new() };
            let validity = imap.select(&mailbox.review_folder).await?;
            let (uids, next) = page_of_uids(imap.search("ALL").await?, cursor.map(|it| it as u32));
            for uid in uids {
                let entry = self.describe_for_review(&mut imap, name, mailbox, uid).await?;
                let id = (entry.reason == ReviewReason::Spam.label())
                    .then(|| format!("{REVIEW_LABEL}-{validity}-{uid}"));
                emails.push(ReviewEmail { release_id: id, ..entry });
            }
            let (junk, next_junk) =
                self.junk_emails(&mut imap, mailbox, cursor.map(|it| (it >> 32) as u32)).await?;
            emails.extend(junk);
            let next = (u64::from(next_junk) << 32) | u64::from(next);
            Ok::<_, FailureReason>((emails, (next > 0).then_some(next)))
        };
        self.timeout(TIMEOUT, Box::pin(listing)).await.ok_or_else(timed_out)?
    }

    /// Builds the list entry for one email. To find the reason for the review, this function parses the start
    /// of the email again.
    async fn describe_for_review(
        &self,
        imap: &mut Connection,
        channel: &str,
        mailbox: &Mailbox,
        uid: u32,
    ) -> Result<ReviewEmail, FailureReason> {
        let mut entry = ReviewEmail {
            reason: UNAVAILABLE_REASON,
            folder: mailbox.review_folder.clone(),
            ..ReviewEmail::default()
        };
        let Some(listed) = imap.list(&[uid]).await?.pop() else { return Ok(entry) };
        entry.arrived = Some(listed.arrived);
        if self.is_set_aside(channel, listed).await? {
            return Ok(ReviewEmail { reason: ReviewReason::CrashedReader.label(), ..entry });
        }
        // For an oversized email, the mailbox reader derived the email's id from the first `HEADER_BYTES_MAX`
        // bytes. Fetch the same bytes, so that the id matches.
        let fetch_bytes = if listed.size > EMAIL_BYTES_MAX { HEADER_BYTES_MAX } else { 2 * HEADER_BYTES_MAX };
        let Some(raw) = imap.try_fetch(uid, 0..fetch_bytes).await? else { return Ok(entry) };
        let is_truncated = raw.len() == 2 * HEADER_BYTES_MAX;
        let Some(mut email) = self.spawn_blocking(move || Email::read(&raw, listed.size)).await else {
            return Ok(ReviewEmail { reason: ReviewReason::Malformed.label(), ..entry });
        };
        let center = self.router.center();
        let secret = self.router.secret();
        let arrival = Arrival { center: &center, channel, mailbox, secret, uid_validity: 0, listed };
        let intake = arrival.intake(&mut email);
        if self.was_diverted_as_spam(channel, &intake).await? {
            let entry = ReviewEmail { reason: ReviewReason::Spam.label(), ..entry };
            if !self.has_contact(&intake).await.map_err(store_failure)? {
                return Ok(entry);
            }
            return self.with_headers(entry, channel, email, Intake::default()).await;
        }
        let reason = match intake.review.or(intake.review_if_unmatched) {
            Some(reason) => reason.label(),
            None if matches!(email.kind, Kind::Bounce { .. }) => ReviewReason::UnknownBounce.label(),
            None if is_truncated => "unreadable",
            None => ReviewReason::Rejected.label(),
        };
        self.with_headers(ReviewEmail { reason, ..entry }, channel, email, intake).await
    }

    /// Whether its sender is or was marked, and it has no other reason to be listed.
    async fn was_diverted_as_spam(&self, channel: &str, intake: &Intake) -> Result<bool, FailureReason> {
        let Some(event) =
            intake.event.as_ref().filter(|_| intake.review.or(intake.review_if_unmatched).is_none())
        else {
            return Ok(false);
        };
        Ok(self.router.spam_status(channel, event).await.map_err(store_failure)? != SpamStatus::NeverMarked)
    }

    /// A marked sender had a conversation, so without a contact they are erased or have expired.
    async fn has_contact(&self, intake: &Intake) -> Result<bool, RequestError> {
        let addresses = intake.event.iter().flat_map(|event| &event.addresses);
        let identify = |it: &String| {
            Identifier::normalize(IdentifierKind::Email, ChannelAddress::split_email(it).0, None).ok()
        };
        let identifiers: Vec<_> = addresses.filter_map(identify).collect();
        let hasher = Hasher::new(&self.router.secret());
        let contacts = ContactReader::new(self.router.journals().rows(), self.router.center(), hasher);
        Ok(!contacts.holders(&identifiers).await.map_err(|_| RequestError::Unknown)?.is_empty())
    }

    /// Adds the sender and the subject, unless they may have been redacted or erased.
    pub(super) async fn with_headers(
        &self,
        entry: ReviewEmail,
        channel: &str,
        email: Email,
        intake: Intake,
    ) -> Result<ReviewEmail, FailureReason> {
        let Email { headers, token_candidates: tokens, .. } = email;
        let from = headers.from.as_ref().map(|it| it.address.clone());
        let is_customers = |kind: &InboundKind| {
            intake.review_if_unmatched.is_none() && !matches!(kind, InboundKind::Receipt(_))
        };
        let Some(event) = intake.event.as_ref().filter(|event| is_customers(&event.kind)) else {
            // The email belongs to no conversation. However, a reply or a copy may repeat the subject of an
            // erased or redacted conversation, so omit the subject of such an email.
            let is_copy = headers.is_reply()
                || !tokens.is_empty()
                || headers.message_id.as_deref() == Some(REMOVED_MESSAGE_ID);
            return Ok(ReviewEmail { from, subject: (!is_copy).then_some(headers.subject), ..entry });
        };
        let stored = self.stored_userdata(channel, event).await.map_err(store_failure)?;
        let Some(mut stored) = stored else { return Ok(entry) };
        // If the sender is not the customer, the conversation stores the sender's address in its CC list. An
        // address that is now missing from that list has been redacted.
        let is_redacted = |from: &str| {
            let [received, kept] = [&event.data, &stored].map(|data| {
                data.get(keys::CC_KEY)
                    .is_some_and(|cc| keys::split_addresses(cc).any(|it| is_same_address(it, from)))
            });
            received && !kept
        };
        let from = from.filter(|from| !is_redacted(from));
        Ok(ReviewEmail { from, subject: Some(stored.remove(keys::SUBJECT_KEY).unwrap_or_default()), ..entry })
    }
}

pub(super) fn store_failure(_: RequestError) -> FailureReason {
    FailureReason::new(ErrorClass::Transient, "The conversation of an email cannot be read. Try again.")
}

/// The newest of these ascending UIDs below `before`, newest first, and the next page's `before` or else 0.
pub(super) fn page_of_uids(mut uids: Vec<u32>, before: Option<u32>) -> (Vec<u32>, u32) {
    uids.retain(|uid| before.is_none_or(|before| *uid < before));
    let mut newest = uids.split_off(uids.len().saturating_sub(PAGE_SIZE));
    let next = newest.first().copied().filter(|_| !uids.is_empty());
    newest.reverse();
    (newest, next.unwrap_or(0))
}

/// Lists the emails in the inbox that the mail server fails to return. The mailbox reader moves all other
/// emails out of the inbox, so the unavailable emails become the oldest in the inbox. This function therefore
/// checks only the oldest emails.
async fn unavailable_emails(
    imap: &mut Connection,
    mailbox: &Mailbox,
) -> Result<Vec<ReviewEmail>, FailureReason> {
    imap.select(&mailbox.folder).await?;
    let mut uids = imap.search(&since_criterion(mailbox.since_time())).await?;
    uids.truncate(25 * PAGE_SIZE);
    let listed = imap.list(&uids).await?;
    let arrived = |uid: u32| listed.iter().find(|it| it.uid == uid).map(|it| it.arrived);
    uids.retain(|uid| arrived(*uid).is_none_or(|at| at >= mailbox.since_time()));
    let mut failed = Vec::new();
    for uid in uids.into_iter().take(PAGE_SIZE) {
        if imap.list(&[uid]).await?.is_empty() || imap.try_fetch(uid, 0..1).await?.is_none() {
            failed.push(uid);
        }
    }
    // The mailbox reader may have moved some of these emails out of the inbox in the meantime.
    let present = imap.search(&since_criterion(mailbox.since_time())).await?;
    failed.retain(|uid| present.contains(uid));
    let entry = |uid| ReviewEmail {
        reason: UNAVAILABLE_REASON,
        folder: mailbox.folder.clone(),
        arrived: arrived(uid),
        ..ReviewEmail::default()
    };
    Ok(failed.into_iter().map(entry).collect())
}
