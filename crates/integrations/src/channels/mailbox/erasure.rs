//! Deletes the emails of erased conversations from the folders of their mailboxes. Headers only select the
//! emails to read, because anyone can copy them.

use holdfast_base::types::SessionId;
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_config::center::messaging::{Channel, Mailbox};
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email as keys;
use holdfast_mail::{EMAIL_BYTES_MAX, Email, HEADER_BYTES_MAX, Kind, find_tokens};
use holdfast_privacy::EmailSelector;

use super::imap::{COMMAND_UIDS_MAX, Connection, ListedEmail, is_rejection};
use super::reader::{imap_date, since_criterion};
use super::receive::Arrival;
use super::review::store_failure;
use crate::channels::Channels;

const HEADER_FIELDS: &str =
    "FROM REPLY-TO MESSAGE-ID IN-REPLY-TO REFERENCES RETURN-PATH CONTENT-TYPE X-FAILED-RECIPIENTS";

impl Channels {
    /// A mailbox that fails does not keep the others from being searched.
    pub async fn delete_originals(&self, selector: &EmailSelector) -> Result<(), String> {
        let center = self.router.center();
        let mut outcome = Ok(());
        for channel in &selector.mailboxes {
            let result = match center.channels.get(channel).and_then(Channel::mailbox) {
                Some(mailbox) => Sweep { channels: self, channel, mailbox, selector }.run().await,
                None => Err(FailureReason::new(ErrorClass::Transient, "This node cannot read its secrets.")),
            };
            let failure = |error| format!("deleting emails from the mailbox of `{channel}` failed: {error}");
            outcome = outcome.and(result.map_err(failure));
        }
        outcome
    }
}

fn account_key(mailbox: &Mailbox) -> (&str, &str) {
    (&mailbox.imap, mailbox.imap_user())
}

struct Sweep<'a> {
    channels: &'a Channels,
    channel: &'a str,
    mailbox: &'a Mailbox,
    selector: &'a EmailSelector,
}

impl Sweep<'_> {
    async fn run(&self) -> Result<(), FailureReason> {
        let mut imap = Connection::open(self.channels.shared()?, self.mailbox).await?;
        imap.create_folders(self.mailbox).await?;
        let (junk, folders) = (imap.junk_folder().await?, imap.folders().await?);
        let trash = folders.last().filter(|(is_trash, _)| *is_trash).map(|(_, name)| name.as_str());
        let Mailbox { processed_folder, review_folder, .. } = self.mailbox;
        let period = &self.selector.arrival_period;
        for (is_trash, folder) in &folders {
            // These hold what was kept out of conversations. An email in the inbox may still start one.
            let has_strays = *is_trash
                || [Some(processed_folder), Some(review_folder), junk.as_ref()].contains(&Some(folder));
            match imap.select(folder).await {
                // Servers also list calendars, and folders of other accounts.
                Err(error) if is_rejection(&error) && !has_strays && *folder != self.mailbox.folder => {
                    continue;
                }
                result => result?,
            };
            let criteria = if has_strays && self.selector.unlinked_emails_until.is_some() {
                "ALL".to_owned()
            } else {
                format!("{} BEFORE {}", since_criterion(period.start), imap_date(period.end))
            };
            for batch in imap.search_with_deleted(&criteria).await?.chunks(COMMAND_UIDS_MAX) {
                let erased = self.select_erased(&mut imap, batch, folder, has_strays).await?;
                if !erased.is_empty() {
                    imap.purge(&erased, trash).await?;
                }
            }
        }
        Ok(())
    }

    async fn select_erased(
        &self,
        imap: &mut Connection,
        uids: &[u32],
        folder: &str,
        has_strays: bool,
    ) -> Result<Vec<u32>, FailureReason> {
        let mut erased = Vec::new();
        for (listed, head) in imap.fetch_headers(uids, HEADER_FIELDS).await? {
            if !self
                .parse_with_tokens(head, usize::MAX)
                .await
                .is_some_and(|(it, tokens)| self.is_candidate(listed, &it, &tokens))
            {
                continue;
            }
            // The reader derived the email's id from the same bytes.
            let fetch_bytes =
                if listed.size > EMAIL_BYTES_MAX { HEADER_BYTES_MAX } else { EMAIL_BYTES_MAX + 1 };
            let Some(raw) = imap.fetch(listed.uid, 0..fetch_bytes).await? else { continue };
            // Only a body that the reader has parsed is known to be harmless.
            let size = if folder == self.mailbox.processed_folder { listed.size } else { usize::MAX };
            if self.is_erased(listed, &raw, size, has_strays).await? {
                erased.push(listed.uid);
            }
        }
        Ok(erased)
    }

    /// The email and the reply tokens anywhere in its start, which include that of a sent email's `Message-ID`.
    async fn parse_with_tokens(&self, raw: Vec<u8>, size: usize) -> Option<(Email, Vec<String>)> {
        let parse = move || {
            let start = String::from_utf8_lossy(&raw[..raw.len().min(HEADER_BYTES_MAX)]);
            (Email::read(&raw, size), find_tokens(&start))
        };
        self.channels.spawn_blocking(parse).await
    }

    fn is_candidate(
        &self,
        listed: ListedEmail,
        Email { headers, kind, .. }: &Email,
        tokens: &[String],
    ) -> bool {
        let senders = headers.from.iter().chain(&headers.reply_addresses).map(|sender| &sender.address);
        let arrived = listed.arrived.0.to_string();
        let mut clues = senders.chain(&headers.message_id).chain(&headers.references).chain([&arrived]);
        let is_report = headers.is_server_report || *kind != Kind::Message;
        is_report && self.selector.arrival_period.contains(&listed.arrived)
            || clues.any(|clue| self.selector.has_identifier(clue))
            || self.has_erased_token(tokens)
    }

    fn has_erased_token(&self, tokens: &[String]) -> bool {
        let token = self.channels.reply_key(self.channel).latest_authentic(tokens, None);
        token.is_some_and(|token| self.selector.sessions.contains(&SessionId(token.session)))
    }

    /// An erased conversation had the email. Or none has it, and it is about an erased one, like a bounce or a sent
    /// copy, or from an erased contact, like spam or blocked email. Channels can read different folders of one
    /// account, and then share its other folders, so each of them must be able to spare it.
    async fn is_erased(
        &self,
        listed: ListedEmail,
        raw: &[u8],
        size: usize,
        by_sender: bool,
    ) -> Result<bool, FailureReason> {
        let Self { channels, channel: own, selector, .. } = *self;
        let (center, secret) = (channels.router.center(), channels.router.secret());
        let others = center.channels.iter().filter_map(|(name, it)| Some((name.as_str(), it.mailbox()?)));
        let others = Vec::from_iter(
            others.filter(|(name, it)| *name != own && account_key(it) == account_key(self.mailbox)),
        );
        for (channel, mailbox) in [(own, self.mailbox)].into_iter().chain(others) {
            let Some((mut email, tokens)) = self.parse_with_tokens(raw.to_vec(), size).await else {
                return Ok(false);
            };
            let is_about_erased = self.has_erased_token(&[&tokens[..], &email.token_candidates].concat());
            let arrival = Arrival { center: &center, channel, mailbox, secret, uid_validity: 0, listed };
            let Some(event) = arrival.intake(&mut email).event else {
                if channel == own && !is_about_erased {
                    return Ok(false);
                }
                continue;
            };
            let sender = event.addresses.first().map_or("", String::as_str);
            let was_stored = channel == own && selector.has_email(channel, &email.id);
            // The id does not cover the sender, so another person's copy has it too.
            if was_stored && selector.has_identifier(ChannelAddress::split_email(sender).0) {
                continue;
            }
            let has_customer =
                event.reply_facts.get(keys::KIND_FACT).is_some_and(|kind| kind != keys::KIND_AUTOMATIC_REPLY)
                    && !event.reply_facts.contains_key(keys::NO_CUSTOMER_FACT);
            let is_from_erased = by_sender && selector.has_sender(channel, sender, listed.arrived);
            let is_stray = if has_customer { is_from_erased } else { is_about_erased };
            if channel == own && !was_stored && !is_stray
                || channels.may_be_stored(channel, &event).await.map_err(store_failure)?
            {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
