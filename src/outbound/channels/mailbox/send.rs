//! Collects the messages and files of one email, and the headers of the email that it answers.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::TryStreamExt as _;
use holdfast_channels::{Fallback, OutgoingFile, PartBody, render};
use holdfast_mail::{Thread, TokenKey};

use super::capabilities;
use crate::center::Center;
use crate::center::messaging::{ChannelKind, Mailbox};
use crate::contact::ChannelAddress;
use crate::outbound::channels::activity::ErrorSource;
use crate::outbound::channels::outgoing::file_copy;
use crate::outbound::channels::send::outcome;
use crate::outbound::channels::{Account, Channels, Topic, system};
use crate::outbound::email::channel::{self, Parent, Reply};
use crate::session::email;
use crate::session::event::{Actor, DeliveryReason, Event, EventKind};
use crate::shard::api::RequestError;
use crate::shard::api::messaging::delivery::{Outcome, OutgoingMessage, Sent};
use crate::types::{Seq, SessionId};

/// Earlier conversations that are searched for the customer's latest email.
const EARLIER_MAX: usize = 8;

impl Channels {
    /// The key of a mailbox's reply tokens. It is not rotated, because customers reply to old emails.
    pub(in crate::outbound) fn reply_key(&self, channel: &str) -> TokenKey {
        TokenKey::new(&self.router.secret(), channel)
    }

    /// One attempt. The record gets no provider id, because staff must not see the reply token.
    pub(in crate::outbound::channels) async fn send_email(
        &self,
        account: &Account,
        mailbox: &Mailbox,
        (center, message): (&Center, &OutgoingMessage),
    ) -> Outcome {
        let (mut reply, fallback) = match self.compose(account, center, message).await {
            Ok(composed) => composed,
            Err(outcome) => return outcome,
        };
        reply.paragraphs.extend(signature(mailbox, message));
        let Ok(shared) = self.shared() else { return unavailable() };
        match channel::send(&shared, mailbox, Some(reply)).await {
            Ok(()) => {
                self.activity.note(&account.name, Topic::Sent);
                Outcome::Sent(Sent { fallback, ..Sent::default() })
            }
            Err(reason) => {
                self.activity.note_error(&account.name, &reason, ErrorSource::Response);
                outcome(reason.into(), false)
            }
        }
    }

    /// The email and whether it simplifies any content, or else the outcome of the attempt.
    async fn compose(
        &self,
        account: &Account,
        center: &Center,
        message: &OutgoingMessage,
    ) -> Result<(Reply, bool), Outcome> {
        let (conversation, (to, is_verified)) =
            (&message.conversation, ChannelAddress::split_email(&message.address));
        let thread = if is_verified { Thread::Verified } else { Thread::Unverified };
        let written = conversation.next_send().map_or(message.event.at, |next| next.since);
        let service = ChannelAddress::email_service(&message.address);
        let token = channel::token(thread, service, conversation.id(), message.position, written);
        let token = self.reply_key(&account.name).seal(&token, to);
        let parent = match self.parent(message).await {
            Ok(Some(parent)) => parent,
            Ok(None) | Err(RequestError::Refused(_)) => parent_from(&BTreeMap::new(), conversation.data()),
            Err(_) => return Err(unavailable()),
        };
        let mut reply =
            Reply { to: to.to_owned(), token, parent, by_agent: message.by_agent, ..Reply::default() };
        let mut fallback = self.add_content(&mut reply, account, message).await?;
        let is_from_key = |event: &Event| matches!(event.by, Actor::Integration(_));
        let is_resent = message.position != message.event.seq;
        let mut is_limited = !(message.by_agent || is_resent || is_from_key(&message.event));
        for seq in conversation.joined_messages(center).unwrap_or_default() {
            let event = self.event(conversation.id(), seq).await.map_err(|_| unavailable())?;
            is_limited &= !is_from_key(&event);
            fallback |=
                self.add_content(&mut reply, account, &OutgoingMessage { event, ..message.clone() }).await?;
        }
        if reply.paragraphs.is_empty() && reply.files.is_empty() {
            return Err(Outcome::Skipped(DeliveryReason::Cancelled));
        }
        if is_limited && self.exceeds_limit(account, message).await.map_err(|_| unavailable())? {
            return Err(Outcome::Skipped(DeliveryReason::AutomaticLimit));
        }
        Ok((reply, fallback))
    }

    /// Each of a sender's threads publishes an automatic email before it reads the other's count here. Of two
    /// simultaneous emails, at least one therefore counts both.
    async fn exceeds_limit(
        &self,
        account: &Account,
        message: &OutgoingMessage,
    ) -> Result<bool, RequestError> {
        let own = ChannelAddress::new(ChannelKind::Email, &message.address);
        let Some(other) = own.and_then(|own| own.other_thread()) else { return Ok(false) };
        let history = self.router.send_history(&account.name, other.key()).await?;
        Ok(message.conversation.exceeds_email_limit(history, self.runtime.now()))
    }

    /// Returns whether the message was simplified.
    async fn add_content(
        &self,
        reply: &mut Reply,
        account: &Account,
        message: &OutgoingMessage,
    ) -> Result<bool, Outcome> {
        let outgoing = match self.outgoing(account, message).await {
            // Its file was deleted.
            Err(Outcome::Skipped(_)) => return Ok(false),
            outgoing => outgoing?,
        };
        let parts = render::split(&outgoing, &capabilities());
        let fallback = parts.first().and_then(|part| part.fallback);
        if fallback == Some(Fallback::FileLink) && account.public_url.is_empty() {
            return Err(Outcome::failed(DeliveryReason::Unsupported));
        }
        // The capabilities allow no other parts.
        for part in parts {
            if let PartBody::Text(text) = part.body {
                reply.paragraphs.push(text);
            } else if let PartBody::File { file, .. } = part.body {
                let content = self.file_content(&file).await.ok_or_else(unavailable)?;
                reply.files.push((file, content));
            }
        }
        Ok(fallback.is_some())
    }

    async fn file_content(&self, file: &OutgoingFile) -> Option<Vec<u8>> {
        let mut chunks = self.files.as_ref()?.read(file_copy(&file.id)?, (0, file.size));
        let mut content = Vec::new();
        while let Some(chunk) = chunks.try_next().await.ok()? {
            content.extend_from_slice(&chunk);
        }
        Some(content)
    }

    /// The customer's latest email. That of a follow-up is in an earlier conversation.
    async fn parent(&self, message: &OutgoingMessage) -> Result<Option<Parent>, RequestError> {
        if message.last_inbound.facts.contains_key(email::KIND) {
            return Ok(Some(parent_from(&message.last_inbound.facts, message.conversation.data())));
        }
        let mut session = message.conversation.id();
        for _ in 0..EARLIER_MAX {
            let first = self.event(session, Seq(1)).await?;
            let EventKind::Created(birth) = &first.what else { break };
            let Some(reopened) = &birth.reopened else { break };
            session = reopened.reopens;
            let summary = self.router.summary(system(), session).await?;
            if let Some(state) =
                summary.staffing.channel.as_ref().filter(|it| it.facts.contains_key(email::KIND))
            {
                return Ok(Some(parent_from(&state.facts, &summary.data)));
            }
        }
        Ok(None)
    }

    async fn event(&self, session: SessionId, seq: Seq) -> Result<Arc<Event>, RequestError> {
        let page = self.router.page(system(), session, Seq(seq.0.saturating_sub(1)), 1).await?;
        page.events.into_iter().find(|event| event.seq == seq).ok_or(RequestError::Unknown)
    }
}

fn parent_from(facts: &BTreeMap<String, String>, data: &BTreeMap<String, String>) -> Parent {
    let fact = |key: &str| facts.get(key).cloned().unwrap_or_default();
    let subject = data.get(email::SUBJECT).cloned().unwrap_or_default();
    Parent { subject, message_id: fact(email::MESSAGE_ID), references: fact(email::REFERENCES) }
}

fn signature(mailbox: &Mailbox, message: &OutgoingMessage) -> Option<String> {
    let agent =
        message.author.as_ref().filter(|_| message.by_agent).map_or("", |author| author.nick.as_str());
    let text = mailbox.signature.as_ref()?.replace("{{agent}}", "{{ agent }}").replace("{{ agent }}", agent);
    (!text.trim().is_empty()).then(|| format!("-- \n{}", text.trim()))
}

fn unavailable() -> Outcome {
    Outcome::retry(DeliveryReason::Unavailable)
}
