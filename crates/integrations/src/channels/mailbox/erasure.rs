//! Deletes the emails of erased conversations from the folders of their mailboxes. Headers only select the
//! emails to read, because anyone can copy them.

use holdfast_base::types::SessionId;
use holdfast_channel_adapters::{ErrorClass, Reason};
use holdfast_config::center::messaging::{Channel, Mailbox};
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email as keys;
use holdfast_mail::{EMAIL_BYTES, Email, HEADER_BYTES, Kind, find_tokens};
use holdfast_privacy::Originals;

use super::imap::{Connection, Listed, UIDS_MAX, is_rejection};
use super::reader::{day, since};
use super::receive::Arrival;
use super::review::store_failure;
use crate::channels::Channels;

const FIELDS: &str =
    "FROM REPLY-TO MESSAGE-ID IN-REPLY-TO REFERENCES RETURN-PATH CONTENT-TYPE X-FAILED-RECIPIENTS";

impl Channels {
    /// A mailbox that fails does not keep the others from being searched.
    pub async fn delete_originals(&self, originals: &Originals) -> Result<(), String> {
        let center = self.router.center();
        let mut outcome = Ok(());
        for channel in &originals.mailboxes {
            let result = match center.channels.get(channel).and_then(Channel::mailbox) {
                Some(mailbox) => Sweep { channels: self, channel, mailbox, originals }.run().await,
                None => Err(Reason::new(ErrorClass::Transient, "This node cannot read its secrets.")),
            };
            let failure = |error| format!("deleting emails from the mailbox of `{channel}` failed: {error}");
            outcome = outcome.and(result.map_err(failure));
        }
        outcome
    }
}

fn account(mailbox: &Mailbox) -> (&str, &str) {
    (&mailbox.imap, mailbox.imap_user())
}

struct Sweep<'a> {
    channels: &'a Channels,
    channel: &'a str,
    mailbox: &'a Mailbox,
    originals: &'a Originals,
}

impl Sweep<'_> {
    async fn run(&self) -> Result<(), Reason> {
        let mut imap = Connection::open(self.channels.shared()?, self.mailbox).await?;
        imap.create_folders(self.mailbox).await?;
        let (junk, folders) = (imap.junk_folder().await?, imap.folders().await?);
        let trash = folders.last().filter(|(is_trash, _)| *is_trash).map(|(_, name)| name.as_str());
        let Mailbox { processed_folder, review_folder, .. } = self.mailbox;
        let period = &self.originals.period;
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
            let criteria = if has_strays && self.originals.strays_until.is_some() {
                "ALL".to_owned()
            } else {
                format!("{} BEFORE {}", since(period.start), day(period.end))
            };
            for batch in imap.search_all(&criteria).await?.chunks(UIDS_MAX) {
                let erased = self.select(&mut imap, batch, (folder, has_strays)).await?;
                if !erased.is_empty() {
                    imap.purge(&erased, trash).await?;
                }
            }
        }
        Ok(())
    }

    /// Those of the emails that must be deleted.
    async fn select(
        &self,
        imap: &mut Connection,
        uids: &[u32],
        (folder, has_strays): (&str, bool),
    ) -> Result<Vec<u32>, Reason> {
        let mut erased = Vec::new();
        for (listed, head) in imap.headers(uids, FIELDS).await? {
            if !self
                .read(head, usize::MAX)
                .await
                .is_some_and(|(it, tokens)| self.is_candidate(listed, &it, &tokens))
            {
                continue;
            }
            // The reader derived the email's id from the same bytes.
            let wanted = if listed.size > EMAIL_BYTES { HEADER_BYTES } else { EMAIL_BYTES + 1 };
            let Some(raw) = imap.fetch(listed.uid, 0..wanted).await? else { continue };
            // Only a body that the reader has parsed is known to be harmless.
            let size = if folder == self.mailbox.processed_folder { listed.size } else { usize::MAX };
            if self.is_erased((listed, &raw, size), has_strays).await? {
                erased.push(listed.uid);
            }
        }
        Ok(erased)
    }

    /// The email and the reply tokens anywhere in its start, which include that of a sent email's `Message-ID`.
    async fn read(&self, raw: Vec<u8>, size: usize) -> Option<(Email, Vec<String>)> {
        let parse = move || {
            let start = String::from_utf8_lossy(&raw[..raw.len().min(HEADER_BYTES)]);
            (Email::read(&raw, size), find_tokens(&start))
        };
        self.channels.blocking(parse).await
    }

    fn is_candidate(&self, listed: Listed, Email { headers, kind, .. }: &Email, tokens: &[String]) -> bool {
        let senders = headers.from.iter().chain(&headers.reply_addresses).map(|sender| &sender.address);
        let arrived = listed.arrived.0.to_string();
        let mut clues = senders.chain(&headers.message_id).chain(&headers.references).chain([&arrived]);
        let is_report = headers.is_from_server || *kind != Kind::Message;
        is_report && self.originals.period.contains(&listed.arrived)
            || clues.any(|clue| self.originals.has_clue(clue))
            || self.names_erased(tokens)
    }

    fn names_erased(&self, tokens: &[String]) -> bool {
        let token = self.channels.reply_key(self.channel).latest(tokens, None);
        token.is_some_and(|token| self.originals.sessions.contains(&SessionId(token.session)))
    }

    /// An erased conversation had the email. Or none has it, and it is about an erased one, like a bounce or a sent
    /// copy, or from an erased contact, like spam or blocked email. Channels can read different folders of one
    /// account, and then share its other folders, so each of them must be able to spare it.
    async fn is_erased(
        &self,
        (listed, raw, size): (Listed, &[u8], usize),
        by_sender: bool,
    ) -> Result<bool, Reason> {
        let Self { channels, channel: own, originals, .. } = *self;
        let (center, secret) = (channels.router.center(), channels.router.secret());
        let others = center.channels.iter().filter_map(|(name, it)| Some((name.as_str(), it.mailbox()?)));
        let others =
            Vec::from_iter(others.filter(|(name, it)| *name != own && account(it) == account(self.mailbox)));
        for (channel, mailbox) in [(own, self.mailbox)].into_iter().chain(others) {
            let Some((mut email, tokens)) = self.read(raw.to_vec(), size).await else { return Ok(false) };
            let is_about_erased = self.names_erased(&[&tokens[..], &email.tokens].concat());
            let arrival = Arrival { center: &center, channel, mailbox, secret, validity: 0, listed };
            let Some(event) = arrival.intake(&mut email).event else {
                if channel == own && !is_about_erased {
                    return Ok(false);
                }
                continue;
            };
            let sender = event.addresses.first().map_or("", String::as_str);
            let was_stored = channel == own && originals.has_email(channel, &email.id);
            // The id does not cover the sender, so another person's copy has it too.
            if was_stored && originals.has_clue(ChannelAddress::split_email(sender).0) {
                continue;
            }
            let has_customer = event.facts.get(keys::KIND).is_some_and(|kind| kind != keys::AUTOMATIC_REPLY)
                && !event.facts.contains_key(keys::NO_CUSTOMER);
            let is_from_erased = by_sender && originals.has_sender(channel, sender, listed.arrived);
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
