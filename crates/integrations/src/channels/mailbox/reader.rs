//! Polls one mailbox. It holds one email in memory at a time. Except for its [tries](super::tries),
//! everything that it remembers may be lost, because an email that is read again is a duplicate.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use holdfast_base::types::{MessageId, SessionId, Time};
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_config::center::messaging::Mailbox;
use holdfast_domain::session::event::{Actor, CHANNEL_FILES_MAX, Redirect};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Rejection, email};
use holdfast_mail::{EMAIL_BYTES_MAX, Email, HEADER_BYTES_MAX};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::inbound::{DropReason, InboundAck, InboundEvent, InboundKind, SpamStatus};
use jiff::Timestamp;
use tokio::sync::RwLock;

use super::imap::{Connection, ListedEmail, is_rejection};
use super::receive::{Arrival, Intake, ReviewReason};
use super::tries::{UNFINISHED_TRIES_MAX, UnfinishedTries};
use crate::channels::activity::report_disconnected;
use crate::channels::{ActivityTopic, Channels, system_principal};

pub(super) const EMAILS_PER_COMMAND: usize = 100;
/// Milliseconds of reading between two moves. After a failover, the next reader repeats that work.
const MOVE_INTERVAL_MS: u64 = 500;
/// Failed fetches after which an email no longer delays the others, and the polls between its further attempts.
const FETCH_ATTEMPTS_MAX: u32 = 3;
const RETRY_POLLS: u32 = 30;
/// Polls that are left out after a rejected login, so that the provider does not lock the account.
const LOGIN_BACKOFF_POLLS: u32 = 6;
/// How often, and at which interval, an email checks for room among its conversation's pending attachments.
const ATTACHMENT_SLOT_POLLS: (usize, Duration) = (50, Duration::from_millis(100));
pub(super) const DAY_MS: u64 = 86_400_000;
const AUTO_REPLY_WITHIN_MS: u64 = 2 * DAY_MS;

enum EmailState {
    /// It arrived before `since`.
    TooOld,
    Waiting {
        failed_fetches: u32,
    },
    /// It is stored, and must stay until its attachments are.
    Downloading {
        session: SessionId,
        sender: Vec<String>,
        file_count: usize,
    },
    ReadyToMove {
        needs_review: bool,
    },
}

pub(super) struct Reader<'a> {
    channels: &'a Channels,
    name: &'a str,
    mailbox: &'a Mailbox,
    /// Shared by all readers. A second try runs alone, so that no other mailbox's email is blamed for it.
    retry_lock: &'a RwLock<()>,
    /// `None` until the first email.
    unfinished_tries: Option<UnfinishedTries>,
    uid_validity: u32,
    /// By UID, with the time of arrival.
    emails: BTreeMap<u32, (Time, EmailState)>,
    /// The senders with an email that was not stored in this poll. Their later ones must not overtake it.
    delayed_senders: BTreeSet<Vec<String>>,
    polls: u32,
    /// Whether the connection failed while it listed a batch.
    lists_singly: bool,
    /// The health that was last reported.
    is_failing: Option<bool>,
}

impl<'a> Reader<'a> {
    pub(super) fn new(
        channels: &'a Channels,
        name: &'a str,
        mailbox: &'a Mailbox,
        retry_lock: &'a RwLock<()>,
    ) -> Self {
        let emails = BTreeMap::new();
        let delayed = BTreeSet::new();
        Self {
            channels,
            name,
            mailbox,
            retry_lock,
            unfinished_tries: None,
            uid_validity: 0,
            emails,
            delayed_senders: delayed,
            polls: 0,
            lists_singly: false,
            is_failing: None,
        }
    }

    /// Never returns.
    pub(super) async fn run(mut self) {
        let interval = Duration::from_millis(self.mailbox.poll_every);
        let mut connection = None;
        loop {
            let was_connected = connection.is_some();
            let result = self.poll(connection.take()).await;
            self.report_oldest();
            // Servers end a connection when its token expires, so only the failure of a new one counts.
            if result.is_err() && was_connected {
                continue;
            }
            self.report_health(result.as_ref().err());
            let is_rejected = result.as_ref().is_err_and(|error| error.class == ErrorClass::AuthExpired);
            connection = result.ok();
            self.channels
                .runtime
                .sleep(if is_rejected { interval * LOGIN_BACKOFF_POLLS } else { interval })
                .await;
        }
    }

    async fn poll(&mut self, connection: Option<Connection>) -> Result<Connection, FailureReason> {
        let mut imap = if let Some(imap) = connection {
            imap
        } else {
            let mut imap = Connection::open(self.channels.shared()?, self.mailbox).await?;
            imap.create_folders(self.mailbox).await?;
            self.channels.return_lost_emails(&mut imap, self.name, self.mailbox).await?;
            imap
        };
        let validity = imap.select(&self.mailbox.folder).await?;
        let uids = imap.search(&since_criterion(self.mailbox.since_time())).await?;
        let mut next_move = Time(0);
        if self.unfinished_tries.is_none() && !uids.is_empty() {
            self.unfinished_tries = UnfinishedTries::load(self.channels, self.name).await;
        }
        'emails: for batch in self.begin_poll(validity, uids).chunks(EMAILS_PER_COMMAND) {
            self.channels.router.journals().yield_to_chats().await;
            let listing = if self.lists_singly { Ok(Vec::new()) } else { imap.list(batch).await };
            self.lists_singly |= listing.is_err();
            let listing = listing?;
            for &uid in batch {
                let listed = listing.iter().find(|it| it.uid == uid).copied();
                if !self.try_email(&mut imap, uid, listed).await? {
                    break 'emails;
                }
                if self.channels.runtime.now() >= next_move {
                    next_move = self.move_during_poll(&mut imap).await?;
                }
            }
        }
        self.lists_singly = false;
        self.move_finished(&mut imap).await?;
        Ok(imap)
    }

    /// Moves the finished emails during a poll, and returns when to do so again.
    async fn move_during_poll(&mut self, imap: &mut Connection) -> Result<Time, FailureReason> {
        let started = self.channels.runtime.now();
        match self.move_finished(imap).await {
            // A full folder must not stop the reading. The poll's last attempt reports it.
            Err(error) if is_rejection(&error) => {}
            Err(error) => return Err(error),
            Ok(()) => self.report_health(None),
        }
        // With a slow server or many pending downloads, moving still takes at most a fifth of the time.
        let now = self.channels.runtime.now();
        Ok(now.plus(MOVE_INTERVAL_MS.max(4 * now.since(started))))
    }

    /// Forgets the emails that have left the inbox, and returns those to read.
    fn begin_poll(&mut self, validity: u32, mut uids: Vec<u32>) -> Vec<u32> {
        let is_same_folder = std::mem::replace(&mut self.uid_validity, validity) == validity;
        self.emails.retain(|uid, _| is_same_folder && uids.binary_search(uid).is_ok());
        self.unfinished_tries.iter_mut().for_each(|tries| tries.retain(validity, &uids));
        self.delayed_senders.clear();
        self.polls = (self.polls + 1) % RETRY_POLLS;
        uids.retain(|uid| match self.emails.get(uid).map(|(_, state)| state) {
            None => true,
            Some(EmailState::Waiting { failed_fetches }) => {
                *failed_fetches < FETCH_ATTEMPTS_MAX || self.polls == 0
            }
            Some(EmailState::TooOld | EmailState::Downloading { .. } | EmailState::ReadyToMove { .. }) => {
                false
            }
        });
        uids
    }

    /// An email that the server does not list or return keeps waiting. False if the store is unavailable.
    async fn try_email(
        &mut self,
        imap: &mut Connection,
        uid: u32,
        listed: Option<ListedEmail>,
    ) -> Result<bool, FailureReason> {
        let seen = listed.map_or_else(|| self.channels.runtime.now(), |it| it.arrived);
        let entry = self.emails.entry(uid).or_insert((seen, EmailState::Waiting { failed_fetches: 0 }));
        if let (_, EmailState::Waiting { failed_fetches }) = entry {
            *failed_fetches = failed_fetches.saturating_add(1);
        }
        let listed = if listed.is_some() { listed } else { imap.list(&[uid]).await?.pop() };
        let Some(listed @ ListedEmail { arrived, .. }) = listed else { return Ok(true) };
        if arrived < self.mailbox.since_time() {
            self.emails.insert(uid, (arrived, EmailState::TooOld));
            return Ok(true);
        }
        // While the store fails, a batch takes minutes.
        self.report_oldest();
        let (channels, name, retry_lock) = (self.channels, self.name, self.retry_lock);
        let unfinished = self.unfinished_tries.as_ref().map_or(0, |tries| tries.count_for(uid));
        let _turn = if unfinished == 0 { Ok(retry_lock.read().await) } else { Err(retry_lock.write().await) };
        if unfinished >= UNFINISHED_TRIES_MAX {
            if channels.set_aside(name, listed).await {
                self.emails.insert(uid, (arrived, self.finish(Some(ReviewReason::CrashedReader))));
                return Ok(true);
            }
        } else if let Some(tries) = &mut self.unfinished_tries
            && let Some(_attempt) = tries.begin(channels, name, uid).await
        {
            return self.read(imap, listed).await.map(|()| true);
        }
        self.emails.insert(uid, (arrived, EmailState::Waiting { failed_fetches: 0 }));
        Ok(false)
    }

    async fn read(&mut self, imap: &mut Connection, listed: ListedEmail) -> Result<(), FailureReason> {
        let ListedEmail { uid, arrived, size } = listed;
        let fetch_bytes = if size > EMAIL_BYTES_MAX { HEADER_BYTES_MAX } else { EMAIL_BYTES_MAX + 1 };
        let Some(raw) = imap.try_fetch(uid, 0..fetch_bytes).await? else { return Ok(()) };
        let center = self.channels.router.center();
        let service =
            center.channels.get(self.name).and_then(|channel| center.services.get(&channel.service));
        let masks = service.map(|service| center.masks_of(service)).unwrap_or_default();
        let parse = move || {
            let mut email = Email::read(&raw, size);
            let mask = |text: &str| {
                Some(masks.mask(text))
                    .filter(|it| !it.matched_rules.is_empty())
                    .map(|it| it.text.into_owned())
            };
            email.body.iter_mut().for_each(|body| body.sanitize_html(mask));
            email
        };
        let email = match self.channels.spawn_blocking(parse).await {
            Some(email) => self.channels.fold_known_quote(self.name, self.mailbox, email).await,
            None => None,
        };
        let secret = self.channels.router.secret();
        let channel = self.name;
        let mailbox = self.mailbox;
        let uid_validity = self.uid_validity;
        let arrival = Arrival { center: &center, channel, mailbox, secret, uid_validity, listed };
        let mut intake =
            email.map_or_else(|| ReviewReason::Malformed.into(), |mut email| arrival.intake(&mut email));
        if self.channels.runtime.now().since(arrived) > AUTO_REPLY_WITHIN_MS {
            let kind = intake.event.as_mut().and_then(|event| event.reply_facts.get_mut(email::KIND_FACT));
            kind.into_iter()
                .filter(|it| it.as_str() == email::KIND_PERSONAL)
                .for_each(|it| *it = email::KIND_UNATTENDED.to_owned());
        }
        let state = self.store(intake).await;
        self.emails.insert(uid, (arrived, state));
        Ok(())
    }

    async fn store(&mut self, mut intake: Intake) -> EmailState {
        self.channels.describe_bounce(&mut intake).await;
        if self.avoid_forgers_block(&mut intake).await.is_none() {
            self.delayed_senders.extend(intake.event.map(|event| event.addresses));
            return EmailState::Waiting { failed_fetches: 0 };
        }
        let Intake {
            event,
            fallback,
            staff_note: note,
            relay_addresses: relays,
            review,
            review_if_unmatched: unmatched,
            test_phrase,
            answered_copy: copy_of,
            ..
        } = intake;
        let Some(mut event) = event else { return self.finish(review) };
        let sender = event.addresses.clone();
        // Email from our own address is never spam.
        if unmatched.is_none() {
            match self.channels.router.spam_status(self.name, &event).await {
                Ok(SpamStatus::NeverMarked | SpamStatus::Admitted) => {}
                Ok(SpamStatus::Diverted) => return self.finish(Some(ReviewReason::Spam)),
                Err(_) => {
                    self.delayed_senders.insert(sender);
                    return EmailState::Waiting { failed_fetches: 0 };
                }
            }
        }
        if let Some(token) = copy_of {
            self.channels.mark_if_copied(&mut event, token).await;
        }
        let is_bounce = matches!(event.kind, InboundKind::Receipt(_));
        let Some((acknowledged, file_count)) = self.submit_email(event, fallback, note, &relays).await else {
            // A bounce has no sender, and needs no order.
            self.delayed_senders.extend((!is_bounce).then_some(sender));
            return EmailState::Waiting { failed_fetches: 0 };
        };
        if let (InboundAck::Stored(Some(session)), false) = (acknowledged, is_bounce) {
            self.channels.activity.record(self.name, ActivityTopic::Received);
            test_phrase
                .iter()
                .for_each(|phrase| self.channels.activity.record_test(self.name, phrase, session));
        }
        match acknowledged {
            InboundAck::Stored(Some(session)) | InboundAck::Duplicate(session) if file_count > 0 => {
                EmailState::Downloading { session, sender, file_count }
            }
            InboundAck::Dropped(DropReason::Rejected) => self.finish(Some(ReviewReason::Rejected)),
            InboundAck::Dropped(DropReason::Unmatched) if unmatched.is_some() => self.finish(unmatched),
            InboundAck::Dropped(DropReason::Unmatched) if is_bounce => {
                self.finish(Some(ReviewReason::UnknownBounce))
            }
            InboundAck::Stored(_) | InboundAck::Duplicate(_) | InboundAck::Dropped(_) => self.finish(review),
        }
    }

    /// Anyone can get an unverified thread blocked, which must not silence the owner of its address. `None`
    /// if the store is unavailable.
    async fn avoid_forgers_block(&self, intake: &mut Intake) -> Option<()> {
        let Some(verified) = &intake.verified_thread else { return Some(()) };
        let events = intake.event.iter_mut().chain(&mut intake.fallback);
        for address in events.filter_map(|event| event.addresses.first_mut()) {
            if self.channels.router.address_flags(self.name, address).await.ok()?.block.is_some() {
                address.clone_from(verified);
            }
        }
        Some(())
    }

    /// Submits the events of one email; the result is as for [`Self::submit`].
    async fn submit_email(
        &mut self,
        event: InboundEvent,
        fallback: Option<InboundEvent>,
        note: Option<InboundEvent>,
        relays: &[String],
    ) -> Option<(InboundAck, usize)> {
        for relay in relays {
            if self.channels.router.address_flags(self.name, relay).await.ok()?.block.is_some() {
                holdfast_metrics::messaging().inbound_events.with_label_values(&[self.name, "blocked"]).inc();
                return Some((InboundAck::Dropped(DropReason::Blocked), 0));
            }
        }
        let result = self.submit(event).await?;
        match (result.0, fallback, note) {
            (InboundAck::Dropped(DropReason::Unmatched), Some(fallback), _) => self.submit(fallback).await,
            (InboundAck::Stored(_) | InboundAck::Duplicate(_), _, Some(note)) => {
                self.submit(note).await.and(Some(result))
            }
            _ => Some(result),
        }
    }

    /// The result and the number of files; `None` if it must be submitted again in the next poll.
    async fn submit(&mut self, event: InboundEvent) -> Option<(InboundAck, usize)> {
        let files = if let InboundKind::Message(message) = &event.kind { message.files.len() } else { 0 };
        if self.delayed_senders.contains(&event.addresses) {
            return None;
        }
        for _ in 0..ATTACHMENT_SLOT_POLLS.0 {
            // A conversation fails the attachments that exceed its limit of pending ones.
            if files == 0 || self.pending_files(&event.addresses) <= CHANNEL_FILES_MAX.saturating_sub(files) {
                return self.channels.router.receive(self.name, event).await.ok().zip(Some(files));
            }
            self.channels.runtime.sleep(ATTACHMENT_SLOT_POLLS.1).await;
            self.check_downloads().await;
        }
        None
    }

    fn pending_files(&self, addresses: &[String]) -> usize {
        let counts = self.emails.values().map(|(_, state)| match state {
            EmailState::Downloading { sender, file_count, .. } if sender.as_slice() == addresses => {
                *file_count
            }
            _ => 0,
        });
        counts.sum()
    }

    fn finish(&self, review: Option<ReviewReason>) -> EmailState {
        if let Some(reason) = review {
            holdfast_metrics::messaging().count_email_review(self.name, reason.label());
        }
        if let Some(reason) = review.filter(|reason| !matches!(reason, ReviewReason::Spam)) {
            tracing::warn!(
                outside = self.name,
                error = reason.label(),
                "moving an email to the review folder"
            );
        }
        EmailState::ReadyToMove { needs_review: review.is_some() }
    }

    /// Asks each conversation once whether its attachments are settled.
    async fn check_downloads(&mut self) {
        let mut settled = BTreeMap::new();
        for (_, state) in self.emails.values_mut() {
            let EmailState::Downloading { session, .. } = *state else { continue };
            let is_settled = match settled.get(&session).copied() {
                Some(is_settled) => is_settled,
                None => are_downloads_settled(self.channels, self.name, session).await,
            };
            settled.insert(session, is_settled);
            if is_settled {
                *state = EmailState::ReadyToMove { needs_review: false };
            }
        }
    }

    async fn move_finished(&mut self, imap: &mut Connection) -> Result<(), FailureReason> {
        self.check_downloads().await;
        let mailbox = self.mailbox;
        for (is_review, folder) in [(false, &mailbox.processed_folder), (true, &mailbox.review_folder)] {
            for batch in self.finished_uids(is_review).chunks(EMAILS_PER_COMMAND) {
                imap.move_to(batch, folder).await?;
                self.emails.retain(|uid, _| batch.binary_search(uid).is_err());
            }
        }
        Ok(())
    }

    fn finished_uids(&self, is_review: bool) -> Vec<u32> {
        let is_done = |it: &EmailState| matches!(it, EmailState::ReadyToMove { needs_review } if *needs_review == is_review);
        self.emails.iter().filter(|(_, (_, state))| is_done(state)).map(|(uid, _)| *uid).collect()
    }

    fn report_oldest(&self) {
        let waiting = self.emails.values().filter(|(_, state)| !matches!(state, EmailState::TooOld));
        let oldest = waiting.map(|(arrived, _)| arrived.0 / 1_000).min();
        holdfast_metrics::messaging().set_oldest_email(self.name, oldest.unwrap_or(0));
    }

    fn report_health(&mut self, fault: Option<&FailureReason>) {
        report_disconnected(self.name, fault.is_some());
        let is_stuck =
            |it: &EmailState| matches!(it, EmailState::Waiting { failed_fetches: FETCH_ATTEMPTS_MAX.. });
        let stuck = self.emails.values().any(|(_, state)| is_stuck(state)).then(|| {
            FailureReason::new(
                ErrorClass::Transient,
                "The IMAP server does not return one of the emails. The others are read.",
            )
            .with_fix(
                "Open the inbox in a mail program, and answer, move or delete the email that remains there.",
            )
        });
        let fault = fault.or(stuck.as_ref());
        let has_changed = self.is_failing.replace(fault.is_some()) != Some(fault.is_some());
        if has_changed || fault.is_some() {
            self.channels.activity.record_mailbox(self.name, fault);
        }
        match fault {
            _ if !has_changed => {}
            Some(reason) => tracing::warn!(outside = self.name, error = %reason, "cannot read the mailbox"),
            None => tracing::info!(outside = self.name, "reading the mailbox"),
        }
    }
}

impl Drop for Reader<'_> {
    /// Another node may read the mailbox from now on.
    fn drop(&mut self) {
        report_disconnected(self.name, false);
        holdfast_metrics::messaging().set_oldest_email(self.name, 0);
    }
}

async fn are_downloads_settled(channels: &Channels, name: &str, session: SessionId) -> bool {
    let act = Act::ReceiveChannelEvent(Box::new(email::download_probe(name)));
    let request = ActRequest { by: Actor::System, id: MessageId("downloads".into()), known_seq: None, act };
    match channels.router.act(system_principal(), session, request).await {
        Err(RequestError::Rejected(Rejection::Redirect(redirect))) => *redirect != Redirect::SendInFlight,
        Err(RequestError::Rejected(Rejection::NoMessage | Rejection::NoSession)) => true,
        Ok(_) | Err(_) => false,
    }
}

/// A search compares days in the server's time zone, so it starts a day earlier.
pub(super) fn since_criterion(start: Time) -> String {
    format!("SINCE {}", imap_date(Time(start.0.saturating_sub(DAY_MS))))
}

pub(super) fn imap_date(at: Time) -> String {
    Timestamp::from_millisecond(at.0.cast_signed()).unwrap_or_default().strftime("%d-%b-%Y").to_string()
}
