//! The state of a conversation that receives email, and which of its waiting messages form one email.

use holdfast_base::codec::Row;
use holdfast_base::types::{PartyId, Seq, Time};

use super::delivery::QueuedMessage;
use crate::contact::ChannelAddress;
use crate::session::event::{Actor, ChannelEvent, ChannelEventKind, HOUR, Redirect};
use crate::session::{Phase, Rejection, Session, email};

/// Automatic emails per address, and the milliseconds in which they are counted.
pub const AUTOMATIC_EMAILS: (u32, u64) = (5, 24 * HOUR);
/// The result of the step at which a flow gave up, because its messages are not sent.
pub const HANDED_OVER: &str = "handed_over";
/// Messages and files in one email.
const BATCH_MESSAGES: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
#[store(reserved(6, 7))]
pub(crate) struct EmailState {
    /// The hashes of the latest inline pictures.
    #[store(1)]
    pub(crate) pictures: Vec<String>,
    /// Whether the latest email must not be answered automatically.
    #[store(2)]
    pub(crate) is_unattended: bool,
    /// Whether an automatic answer to it was skipped.
    #[store(3)]
    pub(crate) has_skipped: bool,
    /// Whether the flow has handed it over for that reason.
    #[store(4)]
    pub(crate) is_handed_over: bool,
    /// Whether an email has arrived since an agent last wrote.
    #[store(5)]
    pub(crate) awaits_agent: bool,
    /// Whether the latest email has the fact [`email::MACHINE`].
    #[store(12, default)]
    pub(crate) is_machine: bool,
}

/// The parts of a whole email, or consecutive messages that are sent as one.
#[derive(Clone, Copy)]
pub(crate) struct Batch {
    until: Time,
    bytes: u32,
    cc: Option<u64>,
    author: Option<u64>,
    whole: Option<(Seq, Seq)>,
    pub(crate) messages: usize,
}

impl Batch {
    fn start(first: &QueuedMessage, delay: u64) -> Option<Self> {
        Some(Self {
            until: first.at.plus(delay),
            bytes: first.joinable_bytes.or(first.email.map(|_| 0))?,
            cc: first.cc,
            author: first.author,
            whole: first.email,
            messages: 1,
        })
    }

    fn is_open(self, at: Time) -> bool {
        self.whole.is_none() && at <= self.until && self.messages < BATCH_MESSAGES
    }

    fn with(self, next: &QueuedMessage) -> Option<Self> {
        if self.whole.is_some() || next.email.is_some() {
            return (self.whole == next.email).then_some(Self { messages: self.messages + 1, ..self });
        }
        let bytes = self.bytes.saturating_add(next.joinable_bytes?);
        let fits = self.is_open(next.at)
            && (next.cc, next.author) == (self.cc, self.author)
            && bytes <= email::CONTENT_BYTES;
        fits.then_some(Self { bytes, messages: self.messages + 1, ..self })
    }
}

impl Session {
    /// The milliseconds for which a message waits for further ones; `None` unless the channel is email.
    pub fn email_delay(&self) -> Option<u64> {
        self.channel_target()?.target.details.get(email::SEND_DELAY)?.parse().ok()
    }

    /// Whether the conversation is on an email channel.
    pub fn is_on_email(&self) -> bool {
        self.email_delay().is_some()
    }

    /// Whether the latest email is a newsletter or a no-reply notice.
    #[must_use]
    pub fn is_machine_mail(&self) -> bool {
        self.messaging.email.as_ref().is_some_and(|state| state.is_machine)
    }

    /// Whether the next request is an email that no owner can have sent yet (rule D7).
    pub fn has_unstarted_email(&self) -> bool {
        self.is_on_email() && self.messaging.delivery.outbox.as_ref().is_some_and(|it| !it.head.is_started)
    }

    /// An author's messages after this event that are in no email whose sending has started.
    pub(crate) fn unstarted_emails(&self, by: &Actor, after: Seq) -> Vec<Seq> {
        let outbox = self.messaging.delivery.outbox.as_deref();
        let Some((outbox, author)) = outbox.zip(self.email_author(by)) else { return Vec::new() };
        let joined = self.next_batch().map_or(0, |further| further.len());
        let started = if outbox.head.is_started { 1 + joined } else { 0 };
        let waiting = outbox.queue.iter().skip(started);
        waiting.filter(|it| it.author == Some(author) && it.message > after).map(|it| it.message).collect()
    }

    /// The further messages of the next email; `None` if the next message is skipped, or resent alone.
    pub(super) fn next_batch(&self) -> Option<Vec<Seq>> {
        let mut queue = self.messaging.delivery.outbox.as_ref()?.queue.iter();
        let mut batch = Batch::start(queue.next()?, self.email_delay()?)?;
        let joined = queue.map_while(|next| {
            batch = batch.with(next)?;
            Some(next.message)
        });
        Some(joined.collect())
    }

    /// The email of the last waiting message.
    pub(crate) fn last_batch(&self) -> Option<Batch> {
        let delay = self.email_delay()?;
        let mut last = None::<Batch>;
        for next in &self.messaging.delivery.outbox.as_ref()?.queue {
            last = last.and_then(|batch| batch.with(next)).or_else(|| Batch::start(next, delay));
        }
        last
    }

    /// Milliseconds until an automatic email may be sent; `None` if it may be now.
    pub(crate) fn automatic_email_pause(&self, now: Time) -> Option<u64> {
        if self.messaging.email.as_ref().is_some_and(|state| state.is_unattended) {
            return Some(AUTOMATIC_EMAILS.1);
        }
        let pause = self.send_history().automatic_pause(AUTOMATIC_EMAILS, now);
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
        outbox.is_some_and(|it| !it.tracked.is_empty() || it.queue.iter().any(|queued| queued.at < now))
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
        self.messaging.email.as_ref().is_some_and(|state| state.has_skipped && !state.is_handed_over)
    }

    /// The web customer who gets resume emails.
    pub(crate) fn emailed_party(&self) -> Option<PartyId> {
        self.messaging.notify.email.as_ref().map(|emails| emails.party)
    }

    /// Decides whether a download probe, or a reply or bounce for a web conversation, belongs here. `None` for
    /// any other event.
    pub(super) fn admit_email_event(&self, event: &ChannelEvent) -> Option<Result<(), Rejection>> {
        if event.facts.contains_key(email::DOWNLOADS) {
            let busy = Rejection::Redirect(Box::new(Redirect::Sending));
            return Some(Err(if self.has_pending_attachments() { busy } else { Rejection::NoMessage }));
        }
        let party = self.emailed_party().filter(|_| event.facts.contains_key(email::RESUMES))?;
        // The recipient at a mistyped address must not write or bounce after its correction.
        let belongs = if let ChannelEventKind::Receipt(bounce) = &event.kind {
            let sent = bounce.correlation?.seq;
            // A bounce can overtake the record of its email.
            if event.may_wait && sent > self.last_emailed() {
                return Some(Err(Rejection::Redirect(Box::new(Redirect::Sending))));
            }
            sent == self.last_emailed()
        } else {
            let (sender, _) = ChannelAddress::split_email(&event.address);
            self.phase == Phase::Online
                && self.find(party).is_some()
                && self.email_address().is_some_and(|known| known.eq_ignore_ascii_case(sender))
        };
        belongs.then_some(Ok(()))
    }
}
