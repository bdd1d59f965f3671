//! The state of a conversation that receives email, and which of its waiting messages form one email.

use holdfast_base::codec::Row;
use holdfast_base::types::{PartyId, Seq, Time};

use super::delivery::QueuedMessage;
use crate::contact::ChannelAddress;
use crate::session::event::{Actor, ChannelEvent, ChannelEventKind, HOUR_MS, Redirect};
use crate::session::{Phase, Rejection, Session, email};

/// Automatic emails per address, and the milliseconds in which they are counted.
pub const AUTOMATIC_EMAIL_RATE_MAX: (u32, u64) = (5, 24 * HOUR_MS);
/// The result of the step at which a flow gave up, because its messages are not sent.
pub const HANDED_OVER_RESULT: &str = "handed_over";
const MESSAGES_PER_EMAIL_MAX: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
#[store(reserved(6, 7))]
pub(crate) struct EmailState {
    #[store(1)]
    pub(crate) picture_hashes: Vec<String>,
    #[store(2)]
    pub(crate) forbids_auto_reply: bool,
    #[store(3)]
    pub(crate) has_skipped_auto_reply: bool,
    /// Whether the flow has handed it over for that reason.
    #[store(4)]
    pub(crate) is_handed_over: bool,
    /// Whether an email has arrived since an agent last wrote.
    #[store(5)]
    pub(crate) awaits_agent: bool,
    #[store(12, default)]
    pub(crate) is_machine_mail: bool,
    #[store(13, level = 7)]
    pub(crate) has_received_personal_email: bool,
}

/// The parts of a whole email, or consecutive messages that are sent as one.
#[derive(Clone, Copy)]
pub(crate) struct EmailBatch {
    open_until: Time,
    bytes: u32,
    cc_hash: Option<u64>,
    author_hash: Option<u64>,
    email_range: Option<(Seq, Seq)>,
    pub(crate) message_count: usize,
}

impl EmailBatch {
    fn start(first: &QueuedMessage, delay_ms: u64) -> Option<Self> {
        Some(Self {
            open_until: first.queued_at.plus(delay_ms),
            bytes: first.joinable_bytes.or(first.email_range.map(|_| 0))?,
            cc_hash: first.cc_hash,
            author_hash: first.author_hash,
            email_range: first.email_range,
            message_count: 1,
        })
    }

    fn is_open(self, at: Time) -> bool {
        self.email_range.is_none() && at <= self.open_until && self.message_count < MESSAGES_PER_EMAIL_MAX
    }

    fn try_add(self, next: &QueuedMessage) -> Option<Self> {
        if self.email_range.is_some() || next.email_range.is_some() {
            return (self.email_range == next.email_range)
                .then_some(Self { message_count: self.message_count + 1, ..self });
        }
        let bytes = self.bytes.saturating_add(next.joinable_bytes?);
        let fits = self.is_open(next.queued_at)
            && (next.cc_hash, next.author_hash) == (self.cc_hash, self.author_hash)
            && bytes <= email::CONTENT_BYTES_MAX;
        fits.then_some(Self { bytes, message_count: self.message_count + 1, ..self })
    }
}

impl Session {
    /// The milliseconds for which a message waits for further ones; `None` unless the channel is email.
    pub fn email_delay_ms(&self) -> Option<u64> {
        self.channel_target()?.target.details.get(email::SEND_DELAY_DETAIL)?.parse().ok()
    }

    /// Whether the conversation is on an email channel.
    pub fn is_on_email(&self) -> bool {
        self.email_delay_ms().is_some()
    }

    /// Whether the latest email is a newsletter or a no-reply notice.
    #[must_use]
    pub fn is_machine_mail(&self) -> bool {
        self.messaging.email.as_ref().is_some_and(|state| state.is_machine_mail)
    }

    /// Whether the next request is an email that no owner can have sent yet (rule D7).
    pub fn has_unstarted_email(&self) -> bool {
        self.is_on_email()
            && self.messaging.delivery.outbox.as_ref().is_some_and(|it| !it.head_progress.is_email_started)
    }

    /// An author's messages after this event that are in no email whose sending has started.
    pub(crate) fn unstarted_emails(&self, by: &Actor, after: Seq) -> Vec<Seq> {
        let outbox = self.messaging.delivery.outbox.as_deref();
        let Some((outbox, author)) = outbox.zip(self.email_author_hash(by)) else { return Vec::new() };
        let joined = self.next_batch().map_or(0, |further| further.len());
        let started = if outbox.head_progress.is_email_started { 1 + joined } else { 0 };
        let waiting = outbox.queue.iter().skip(started);
        waiting
            .filter(|it| it.author_hash == Some(author) && it.message_seq > after)
            .map(|it| it.message_seq)
            .collect()
    }

    /// The further messages of the next email; `None` if the next message is skipped, or resent alone.
    pub(super) fn next_batch(&self) -> Option<Vec<Seq>> {
        let mut queue = self.messaging.delivery.outbox.as_ref()?.queue.iter();
        let mut batch = EmailBatch::start(queue.next()?, self.email_delay_ms()?)?;
        let joined = queue.map_while(|next| {
            batch = batch.try_add(next)?;
            Some(next.message_seq)
        });
        Some(joined.collect())
    }

    /// The email of the last waiting message.
    pub(crate) fn last_batch(&self) -> Option<EmailBatch> {
        let delay_ms = self.email_delay_ms()?;
        let mut last = None::<EmailBatch>;
        for next in &self.messaging.delivery.outbox.as_ref()?.queue {
            last = last.and_then(|batch| batch.try_add(next)).or_else(|| EmailBatch::start(next, delay_ms));
        }
        last
    }

    /// Milliseconds until an automatic email may be sent; `None` if it may be now.
    pub(crate) fn automatic_email_pause_ms(&self, now: Time) -> Option<u64> {
        if self.messaging.email.as_ref().is_some_and(|state| state.forbids_auto_reply) {
            return Some(AUTOMATIC_EMAIL_RATE_MAX.1);
        }
        let pause = self.send_history().automatic_pause_ms(AUTOMATIC_EMAIL_RATE_MAX, now);
        pause.filter(|_| !self.last_batch().is_some_and(|batch| batch.is_open(now)))
    }

    /// False between an agent's reply and the next received email.
    #[must_use]
    pub fn limits_automatic_email(&self) -> bool {
        self.messaging.email.as_ref().is_some_and(|state| state.awaits_agent)
    }

    /// Whether an email was written before this instant.
    pub(crate) fn has_emailed_before(&self, now: Time) -> bool {
        let outbox = self.messaging.delivery.outbox.as_ref();
        outbox
            .is_some_and(|it| !it.tracked.is_empty() || it.queue.iter().any(|queued| queued.queued_at < now))
    }

    /// Whether its customer is the recipient of a forward.
    #[must_use]
    pub fn is_forward(&self) -> bool {
        self.channel().is_some_and(|origin| origin.forwarded_from.is_some())
    }

    pub(crate) fn email_links(&self) -> Option<Box<email::EmailLinks>> {
        let links = email::EmailLinks {
            topic: self.channel().and_then(|origin| origin.topic.clone()),
            forwarded_from: self.channel().and_then(|origin| origin.forwarded_from),
            forwards: self.messaging.forwards.clone(),
            merged_into: self.merged_into(),
            merged_from: self.merged_from().to_vec(),
        };
        (links != email::EmailLinks::default()).then(|| Box::new(links))
    }

    /// Whether the flow must hand over to an agent, because the customer does not get its messages.
    pub(crate) fn is_flow_muted(&self) -> bool {
        self.messaging
            .email
            .as_ref()
            .is_some_and(|state| state.has_skipped_auto_reply && !state.is_handed_over)
    }

    pub(crate) fn resume_email_party(&self) -> Option<PartyId> {
        self.messaging.notify.email.as_ref().map(|emails| emails.party)
    }

    /// Decides whether a download probe, or a reply or bounce for a web conversation, belongs here. `None` for
    /// any other event.
    pub(super) fn check_email_event(&self, event: &ChannelEvent) -> Option<Result<(), Rejection>> {
        if event.facts.contains_key(email::DOWNLOAD_PROBE_FACT) {
            let busy = Rejection::Redirect(Box::new(Redirect::SendInFlight));
            return Some(Err(if self.has_pending_attachments() { busy } else { Rejection::NoMessage }));
        }
        let party = self.resume_email_party().filter(|_| event.facts.contains_key(email::MAY_RESUME_FACT))?;
        // The recipient at a mistyped address must not write or bounce after its correction.
        let belongs = if let ChannelEventKind::Receipt(bounce) = &event.kind {
            let sent = bounce.correlation?.seq;
            // A bounce can overtake the record of its email.
            if event.retries_after_sending && sent > self.last_emailed_seq() {
                return Some(Err(Rejection::Redirect(Box::new(Redirect::SendInFlight))));
            }
            sent == self.last_emailed_seq()
        } else {
            let (sender, _) = ChannelAddress::split_email(&event.reply_address);
            self.phase == Phase::Online
                && self.present_party(party).is_some()
                && self.email_address().is_some_and(|known| known.eq_ignore_ascii_case(sender))
        };
        belongs.then_some(Ok(()))
    }
}
