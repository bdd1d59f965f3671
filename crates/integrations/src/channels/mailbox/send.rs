//! Collects the messages and files of one email, and the headers of the email that it answers.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::TryStreamExt as _;
use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_channel_adapters::{Fallback, OutgoingFile, PartBody, render};
use holdfast_config::center::Center;
use holdfast_config::center::messaging::Mailbox;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email;
use holdfast_domain::session::event::{Actor, Event, EventKind, UndeliveredReason};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_mail::{Thread, TokenKey};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::delivery::{Outcome, OutgoingMessage, Sent};
use holdfast_shard_api::messaging::inbound::InboundKind;
use holdfast_text::email::is_recipient;
use parking_lot::Mutex;
use xxhash_rust::xxh3::xxh3_64;

use super::receive::{Intake, is_same_address};
use super::{capabilities, frame};
use crate::channels::activity::ErrorSource;
use crate::channels::outgoing::parse_file_copy;
use crate::channels::send::error_outcome;
use crate::channels::{Account, ActivityTopic, Channels, system_principal};
use crate::email::channel::{self, ParentEmail, ReplyEmail};
use crate::email::{AttemptProgress, punycode_address};

/// Earlier conversations that are searched for the customer's latest email.
const EARLIER_SESSIONS_MAX: usize = 8;
/// The attempts after which a Cc recipient with a temporary error is skipped.
const CC_ATTEMPTS_MAX: u8 = 3;
/// The emails for which those are counted.
const DEFERRED_EMAILS_MAX: usize = 4_096;

/// How often a Cc recipient has delayed each waiting email. The next owner of a conversation counts again.
#[derive(Default)]
pub(in crate::channels) struct CcDeferrals(Mutex<BTreeMap<String, u8>>);

impl CcDeferrals {
    fn take(&self, email: &str) -> u8 {
        self.0.lock().remove(email).unwrap_or(0)
    }

    fn put(&self, email: String, count: u8) {
        if count == 0 {
            return;
        }
        let mut counts = self.0.lock();
        if counts.len() >= DEFERRED_EMAILS_MAX {
            counts.pop_first();
        }
        counts.insert(email, count);
    }
}

impl Channels {
    /// The key of a mailbox's reply tokens. It is not rotated, because customers reply to old emails.
    pub(crate) fn reply_key(&self, channel: &str) -> TokenKey {
        TokenKey::new(&self.router.secret(), channel)
    }

    /// One attempt. The record gets no provider id, because staff must not see the reply token.
    pub(in crate::channels) async fn send_email(
        &self,
        account: &Account,
        mailbox: &Mailbox,
        center: &Center,
        message: &OutgoingMessage,
    ) -> Outcome {
        let (reply, fallback) = match self.compose(account, mailbox, center, message).await {
            Ok(composed) => composed,
            Err(outcome) => return outcome,
        };
        let Ok(shared) = self.shared() else { return unavailable() };
        let id = message.correlation_id();
        let deferrals = self.cc_deferrals.take(&id);
        let mut progress = AttemptProgress {
            is_last_try_for_cc: deferrals + 1 >= CC_ATTEMPTS_MAX,
            ..AttemptProgress::default()
        };
        match channel::send(&shared, mailbox, reply, &mut progress).await {
            Ok(()) => {
                self.activity.record(&account.name, ActivityTopic::Sent);
                self.note_skipped_cc(message, &progress.skipped_cc).await;
                Outcome::Sent(Sent { used_fallback: fallback, ..Sent::default() })
            }
            Err(reason) => {
                self.cc_deferrals.put(id, deferrals + u8::from(progress.has_deferred_cc));
                if !progress.has_deferred_cc {
                    self.activity.record_error(&account.name, &reason, ErrorSource::Response);
                }
                error_outcome(reason.into(), false)
            }
        }
    }

    /// A note can be redacted, unlike the delivery record.
    async fn note_skipped_cc(&self, message: &OutgoingMessage, addresses: &[String]) {
        if addresses.is_empty() {
            return;
        }
        let text = format!(
            "The email was not sent to {}, which the mail server rejected. It was sent to the other recipients.",
            name_recipients(Some(&message.event), addresses)
        );
        let id = MessageId(format!("rejected cc {}", message.position));
        let request = ActRequest { by: Actor::System, id, known_seq: None, act: Act::Note { text } };
        let _ = self.router.act(system_principal(), message.session.id(), request).await;
    }

    /// Writes the note for a bounce of Cc or Bcc recipients.
    pub(super) async fn describe_bounce(&self, intake: &mut Intake) {
        let Some((token, addresses)) = &intake.cc_bounce else { return };
        let session = SessionId(token.session);
        let mut sent = self.read_event(session, Seq(token.seq.into())).await.ok();
        if let Some(EventKind::ResendRequested(resend)) = sent.as_ref().map(|event| &event.kind) {
            sent = self.read_event(session, resend.seq).await.ok();
        }
        let names = name_recipients(sent.as_deref(), addresses);
        if let Some(InboundKind::Message(note)) =
            intake.staff_note.as_mut().or(intake.event.as_mut()).map(|event| &mut event.kind)
        {
            note.text = format!("The email could not be delivered to {names}.");
        }
    }

    /// The email and whether it simplifies any content, or else the outcome of the attempt.
    async fn compose(
        &self,
        account: &Account,
        mailbox: &Mailbox,
        center: &Center,
        message: &OutgoingMessage,
    ) -> Result<(ReplyEmail, bool), Outcome> {
        let conversation = &message.session;
        let (to, is_verified) = ChannelAddress::split_email(&message.address);
        let body = frame::empty_body(center, mailbox, conversation);
        let envelope = message.event.kind.envelope();
        let cc = message.event.kind.meta().and_then(|meta| meta.cc.as_deref());
        let bcc = envelope.map(|it| it.bcc.as_str()).filter(|bcc| !bcc.is_empty());
        let thread = match (is_verified, cc.or(bcc).is_some()) {
            (true, false) => Thread::Verified,
            (false, false) => Thread::Unverified,
            (true, true) => Thread::VerifiedWithCc,
            (false, true) => Thread::UnverifiedWithCc,
        };
        let queued_at = conversation.next_send().map_or(message.event.at, |next| next.queued_at);
        let service = ChannelAddress::email_service(&message.address);
        let mut token = channel::reply_token(thread, service, conversation.id(), message.position, queued_at);
        token.topic =
            conversation.channel().and_then(|origin| holdfast_mail::Topic::parse(origin.topic.as_ref()?));
        let parent = match self.parent_email(message).await {
            Ok(Some(parent)) => parent,
            Ok(None) if token.topic.is_some() => ParentEmail {
                is_missing: true,
                // Mail programs group our emails by this common reference.
                references: format!("{}@holdfast.invalid", conversation.id()),
                ..parent_from(&BTreeMap::new(), conversation.data())
            },
            Ok(None) | Err(RequestError::Rejected(_)) => parent_from(&BTreeMap::new(), conversation.data()),
            Err(_) => return Err(unavailable()),
        };
        let bcc = valid_recipients(bcc, to);
        let mut reply = ReplyEmail {
            to: to.to_owned(),
            cc: [valid_recipients(cc, to), bcc.clone()].concat(),
            bcc,
            token: self.reply_key(&account.name).sign(&token, to),
            parent,
            body,
            by_agent: message.is_by_agent,
            ..ReplyEmail::default()
        };
        let mut events = vec![message.event.clone()];
        for seq in conversation.joined_messages(center).unwrap_or_default() {
            events.push(self.read_event(conversation.id(), seq).await.map_err(|_| unavailable())?);
        }
        let is_from_key = events.iter().any(|event| matches!(event.by, Actor::Integration(_)));
        let is_limited = !(message.is_by_agent || message.position != message.event.seq || is_from_key);
        let fallback = self.add_events(&mut reply, account, message, events).await?;
        let is_over_limit = if message.is_by_agent || is_limited && conversation.limits_automatic_email() {
            let id = is_limited.then(|| xxh3_64(reply.token.as_bytes()));
            !self.router.count_email(&account.name, to, id).await.map_err(|_| unavailable())?
        } else {
            false
        };
        if is_over_limit {
            return Err(Outcome::Skipped(UndeliveredReason::AutomaticLimit));
        }
        self.add_footer_and_quote(&mut reply.body, &reply.cc, center, mailbox, message)
            .await
            .ok_or_else(unavailable)?;
        Ok((reply, fallback))
    }

    /// Returns whether any was simplified. A whole email fails unless it has all of its parts.
    async fn add_events(
        &self,
        reply: &mut ReplyEmail,
        account: &Account,
        first: &OutgoingMessage,
        events: Vec<Arc<Event>>,
    ) -> Result<bool, Outcome> {
        let parts = first.event.kind.envelope().map(|envelope| envelope.part_count as usize);
        if parts.is_some_and(|parts| parts != events.len()) {
            return Err(unsendable());
        }
        let (mut fallback, mut position, mut remaining_bytes) =
            (false, 0, u64::from(email::CONTENT_BYTES_MAX));
        for event in events {
            let message = OutgoingMessage { event, ..first.clone() };
            if parts.is_none() || matches!(message.event.kind, EventKind::Message { .. }) {
                fallback |= self.add_content(reply, account, &message).await?;
                continue;
            }
            let file = match self.build_outgoing(account, &message).await {
                Err(Outcome::Skipped(_)) => return Err(unsendable()),
                outgoing => outgoing?.file.ok_or_else(unsendable)?,
            };
            position += 1;
            if file.size <= remaining_bytes {
                remaining_bytes -= file.size;
                let content = self.file_content(&file).await.ok_or_else(unavailable)?;
                reply.add_file(position, file, content).ok_or_else(unsendable)?;
            } else if account.public_url.is_empty() {
                return Err(unsendable());
            } else {
                reply.body.push_button(&file.name, &file.url);
                fallback = true;
            }
        }
        if reply.body.text_paragraphs.is_empty() && reply.files.is_empty() {
            return Err(Outcome::Skipped(UndeliveredReason::Cancelled));
        }
        Ok(fallback)
    }

    /// Returns whether the message was simplified.
    async fn add_content(
        &self,
        reply: &mut ReplyEmail,
        account: &Account,
        message: &OutgoingMessage,
    ) -> Result<bool, Outcome> {
        let mut outgoing = match self.build_outgoing(account, message).await {
            // Its file was deleted.
            Err(Outcome::Skipped(_)) => return Ok(false),
            outgoing => outgoing?,
        };
        frame::add_html(&mut reply.body, &mut outgoing, message);
        let parts = render::split(&outgoing, &capabilities());
        let fallback = parts.first().and_then(|part| part.fallback);
        if fallback == Some(Fallback::FileLink) && account.public_url.is_empty() {
            return Err(unsendable());
        }
        // The capabilities allow no other parts.
        for part in parts {
            if let PartBody::Text(text) = part.body {
                reply.body.text_paragraphs.push(text);
            } else if let PartBody::File { file, .. } = part.body {
                let content = self.file_content(&file).await.ok_or_else(unavailable)?;
                reply.files.push((file, content));
            }
        }
        Ok(fallback.is_some())
    }

    async fn file_content(&self, file: &OutgoingFile) -> Option<Vec<u8>> {
        let mut chunks = self.files.as_ref()?.read(parse_file_copy(&file.id)?, 0, file.size);
        let mut content = Vec::new();
        while let Some(chunk) = chunks.try_next().await.ok()? {
            content.extend_from_slice(&chunk);
        }
        Some(content)
    }

    /// The customer's latest email. That of a follow-up is in an earlier conversation.
    async fn parent_email(&self, message: &OutgoingMessage) -> Result<Option<ParentEmail>, RequestError> {
        if message.last_inbound.facts.contains_key(email::KIND_FACT) {
            return Ok(Some(parent_from(&message.last_inbound.facts, message.session.data())));
        }
        let mut session = message.session.id();
        for _ in 0..EARLIER_SESSIONS_MAX {
            let first = self.read_event(session, Seq(1)).await?;
            let EventKind::Created(init) = &first.kind else { break };
            let Some(reopened) = &init.reopened else { break };
            session = reopened.predecessor;
            let summary = self.router.summary(system_principal(), session).await?;
            if let Some(state) =
                summary.staffing.channel.as_ref().filter(|it| it.reply_facts.contains_key(email::KIND_FACT))
            {
                return Ok(Some(parent_from(&state.reply_facts, &summary.data)));
            }
        }
        Ok(None)
    }

    async fn read_event(&self, session: SessionId, seq: Seq) -> Result<Arc<Event>, RequestError> {
        let page = self.router.page(system_principal(), session, Seq(seq.0.saturating_sub(1)), 1).await?;
        page.events.into_iter().find(|event| event.seq == seq).ok_or(RequestError::Unknown)
    }
}

/// Webhooks read notes, so a note names only an address that is in the email's Cc. Any other may be a Bcc, the
/// address to which a Bcc forwards, or redacted.
fn name_recipients(sent: Option<&Event>, addresses: &[String]) -> String {
    let cc = sent.and_then(|event| event.kind.meta()?.cc.as_deref()).unwrap_or_default();
    let bcc = sent.and_then(|event| event.kind.envelope()).map_or("", |envelope| envelope.bcc.as_str());
    let name =
        |address: &String| match email::split_addresses(bcc).position(|it| is_same_address(it, address)) {
            Some(index) => format!("Bcc recipient {}", index + 1),
            None if email::split_addresses(cc).any(|it| is_same_address(it, address)) => address.clone(),
            None => "another recipient".to_owned(),
        };
    addresses.iter().map(name).collect::<Vec<_>>().join(", ")
}

fn parent_from(facts: &BTreeMap<String, String>, data: &BTreeMap<String, String>) -> ParentEmail {
    let fact = |key: &str| facts.get(key).cloned().unwrap_or_default();
    let subject = data.get(email::SUBJECT_KEY).cloned().unwrap_or_default();
    ParentEmail {
        subject,
        message_id: fact(email::MESSAGE_ID_FACT),
        references: fact(email::REFERENCES_FACT),
        is_missing: false,
    }
}

/// An address may have been redacted since the email was written.
fn valid_recipients(list: Option<&str>, to: &str) -> Vec<String> {
    let usable = email::split_addresses(list.unwrap_or_default())
        .filter(|it| is_recipient(it) && !is_same_address(it, to));
    usable.map(punycode_address).collect()
}

fn unsendable() -> Outcome {
    Outcome::failed(UndeliveredReason::Unsupported)
}

fn unavailable() -> Outcome {
    Outcome::retry(UndeliveredReason::Unavailable)
}
