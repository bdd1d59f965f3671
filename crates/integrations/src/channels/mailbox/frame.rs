//! Puts the messages of an email into the template, and selects the history that it quotes.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{Audience, Role, Seq, SessionId};
use holdfast_channel_adapters::{ContentKind, Fallback, OutboundMessage, PartBody, render};
use holdfast_config::center::messaging::Mailbox;
use holdfast_config::center::{Center, Service};
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::Session;
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::email::{REPLY_CC_KEY, split_addresses};
use holdfast_domain::session::event::{Actor, DeliveryOutcome, Event, EventKind, LinkKind};
use holdfast_shard_api::messaging::delivery::OutgoingMessage;
use holdfast_shard_api::{RequestError, Summary};

use super::capabilities;
use super::quoted::EARLIER_EVENTS_MAX;
use crate::channels::outgoing::split_quote;
use crate::channels::{Channels, system_principal};
use crate::email::channel;
use crate::email::template::{self, Body, QuotedMessage};

pub(super) fn empty_body(center: &Center, mailbox: &Mailbox, conversation: &Session) -> Body {
    let deleted = Service::default();
    let service = center.services.get(conversation.service()).unwrap_or(&deleted);
    Body::new(channel::brand(center, service, mailbox, conversation.language()))
}

const QUOTED_MERGES_MAX: usize = 16;

fn are_all_in(copy_recipients: &[String], cc: &str) -> bool {
    copy_recipients.iter().all(|address| split_addresses(cc).any(|known| known.eq_ignore_ascii_case(address)))
}

/// The latest merge into a conversation whose Cc then lacked one of `copy_recipients`. They must not read
/// what precedes it, because they may have been copied only on the source.
fn last_merge_without(copy_recipients: &[String], events: &[Arc<Event>]) -> Option<Seq> {
    let (mut cc, mut merge) = ("", None);
    for event in events {
        match &event.kind {
            EventKind::Created(init) => cc = init.data.get(REPLY_CC_KEY).map_or("", String::as_str),
            EventKind::UserdataChanged { removed, .. } if removed.iter().any(|key| key == REPLY_CC_KEY) => {
                cc = ""
            }
            EventKind::UserdataChanged { set, .. } => cc = set.get(REPLY_CC_KEY).map_or(cc, String::as_str),
            EventKind::Linked(link)
                if link.kind == LinkKind::MergedFrom && !are_all_in(copy_recipients, cc) =>
            {
                merge = Some(event.seq);
            }
            _ => {}
        }
    }
    merge
}

/// Whether the merge is complete, the target's recipient wrote the source too, and the others are in its Cc.
fn may_quote(target: &Summary, source: &Summary, copy_recipients: &[String]) -> bool {
    let cc = source.data.get(REPLY_CC_KEY).map_or("", String::as_str);
    let channels = target.staffing.channel.as_deref().zip(source.staffing.channel.as_deref());
    source.head.merged_into() == Some(target.head.id)
        && are_all_in(copy_recipients, cc)
        && channels.is_some_and(|(one, other)| {
            ChannelAddress::is_same_sender(&one.reply_address, &other.reply_address)
        })
}

/// Adds the HTML of a message. In `outgoing`, it names pasted pictures and reduces a rating to one sentence.
pub(super) fn add_html(body: &mut Body, outgoing: &mut OutboundMessage, message: &OutgoingMessage) {
    let mut shown = outgoing.clone();
    let mut forwarded = "";
    if let EventKind::Message { text, rich, .. } = &message.event.kind {
        let (own, quoted) = split_quote(&message.session, text);
        (shown.text, forwarded) = (own.to_owned(), quoted);
        if let Some(sentence) = channel::rating_sentence(text, rich.as_deref()) {
            (shown.text, shown.content, outgoing.content) = (sentence, None, None);
        }
        outgoing.text = template::to_plain(&shown.text, "") + &template::forward_to_plain(forwarded);
    }
    let is_link = |it: &holdfast_channel_adapters::Content| {
        it.kind == ContentKind::Link && it.items.iter().all(|item| item.url.is_some() && item.text.is_none())
    };
    let links = shown.content.take_if(|it| is_link(it)).into_iter().flat_map(|it| it.items);
    let mut buttons: Vec<_> = links.filter_map(|item| Some((item.title, item.url?))).collect();
    if render::split(&shown, &capabilities()).first().and_then(|it| it.fallback) == Some(Fallback::FileLink) {
        buttons.extend(shown.file.take().map(|file| (file.name, file.url)));
    }
    for part in render::split(&shown, &capabilities()) {
        if let PartBody::Text(text) = part.body {
            body.html_paragraphs.extend(template::to_html(&text));
        }
    }
    buttons.iter().for_each(|(label, url)| body.push_html_button(label, url));
    body.html_paragraphs.extend(template::forward_to_html(forwarded));
}

impl Channels {
    /// Adds what follows the messages. `None` if the conversation cannot be read now.
    pub(super) async fn add_footer_and_quote(
        &self,
        body: &mut Body,
        copy_recipients: &[String],
        center: &Center,
        mailbox: &Mailbox,
        message: &OutgoingMessage,
    ) -> Option<()> {
        let conversation = &message.session;
        let envelope = message.event.kind.envelope();
        let agent = message.author.as_ref().filter(|_| message.is_by_agent).map_or("", |it| it.nick.as_str());
        let signature = envelope.map(|it| it.signature.clone()).or_else(|| mailbox.signature_for(agent));
        let mut messages = conversation.joined_messages(center).unwrap_or_default();
        messages.push(message.event.seq);
        if conversation.asks_rating_in(&messages) {
            body.push_score_links(self.rating_url(center, conversation).as_deref());
        }
        // Without the usual separator, because mail programs hide what follows it.
        body.push_markdown(&signature.unwrap_or_default());
        if conversation.adds_rating_to(&messages) {
            body.push_rating_question();
            body.push_score_links(self.rating_url(center, conversation).as_deref());
        }
        body.push_reference(conversation);
        // A forger could use the quote of an automatic email to send spam.
        if envelope.map_or(message.is_by_agent, |it| it.quotes_history) {
            body.push_quote(
                &self.quoted_history(conversation.id(), message.event.seq, copy_recipients).await.ok()?,
            );
        }
        Some(())
    }

    fn rating_url(&self, center: &Center, conversation: &Session) -> Option<String> {
        let shared = self.shared().ok()?;
        let rotated =
            shared.status.get().and_then(|it| it.get().customer_keys.signing_secret(self.runtime.now()));
        let secret = rotated.unwrap_or_else(|| self.router.secret());
        let party = conversation.channel_target()?.target.party?;
        template::rating_url(&shared, center, &secret, conversation, party, None)
    }

    /// The public messages before an event as they are now, the newest first. A conversation that continues
    /// another, and in which the customer has not written, has that one's too, as it has those of merged ones.
    /// `copy_recipients` are the readers in Cc and Bcc.
    pub(crate) async fn quoted_history(
        &self,
        session: SessionId,
        before: Seq,
        copy_recipients: &[String],
    ) -> Result<Vec<QuotedMessage>, RequestError> {
        let (mut history, previous, mut merged) =
            self.public_messages(session, before, copy_recipients).await?;
        if let Some(previous) = previous.filter(|_| !history.iter().any(|it| it.by_customer))
            && let Some(summary) = self.summary_unless_erased(previous).await?
        {
            history.extend(self.public_messages(previous, summary.seq.next(), copy_recipients).await?.0);
        }
        for _ in 0..QUOTED_MERGES_MAX {
            let Some((target, source)) = merged.pop() else { break };
            let Some(target) = self.summary_unless_erased(target).await? else { continue };
            let source = self.summary_unless_erased(source).await?;
            let Some(source) = source.filter(|source| may_quote(&target, source, copy_recipients)) else {
                continue;
            };
            let (messages, _, further) =
                self.public_messages(source.head.id, source.seq.next(), copy_recipients).await?;
            history.extend(messages);
            merged.extend(further);
        }
        history.sort_by_key(|it| Reverse(it.at));
        Ok(history)
    }

    async fn summary_unless_erased(&self, session: SessionId) -> Result<Option<Summary>, RequestError> {
        match self.router.summary(system_principal(), session).await {
            Err(RequestError::Rejected(_)) => Ok(None),
            summary => summary.map(Some),
        }
    }

    /// Also returns the conversation that this one continues, and the target and source of each merge.
    async fn public_messages(
        &self,
        session: SessionId,
        before: Seq,
        copy_recipients: &[String],
    ) -> Result<(Vec<QuotedMessage>, Option<SessionId>, Vec<(SessionId, SessionId)>), RequestError> {
        let (mut events, mut parties) = (Vec::new(), BTreeMap::new());
        let mut from = Some(Seq(before.0.saturating_sub(EARLIER_EVENTS_MAX)));
        while let Some(start) = from {
            let page = self.router.page(system_principal(), session, start, EVENTS_PER_PAGE).await?;
            from = (page.has_more && page.next > start).then_some(page.next);
            parties.extend(page.parties.into_iter().map(|it| (it.party, (it.role, it.nick))));
            events.extend(page.events);
        }
        let hidden_until =
            last_merge_without(copy_recipients, &events[..events.partition_point(|it| it.seq < before)]);
        let (mut amendments, mut unsent) = (Amendments::default(), BTreeSet::new());
        let (mut messages, mut previous, mut merged) = (Vec::new(), None, Vec::new());
        let (mut is_closed, mut in_forward) = (false, false);
        for event in &events {
            amendments.collect(event);
            let is_quotable = event.seq < before && Some(event.seq) > hidden_until;
            match &event.kind {
                EventKind::Created(init) => {
                    let reopened = init.reopened.as_ref().filter(|_| init.creator == Actor::System);
                    previous = reopened.map(|it| it.predecessor).filter(|_| hidden_until.is_none());
                    in_forward = init.channel.as_ref().is_some_and(|it| it.forwarded_from.is_some());
                }
                EventKind::Joined(party) => _ = parties.insert(party.id, (party.role, party.nick.clone())),
                EventKind::DeliveryRecorded(it) if it.outcome == DeliveryOutcome::Skipped => {
                    unsent.insert(it.seq);
                }
                EventKind::Linked(it)
                    if it.kind == LinkKind::MergedFrom
                        && event.seq < before
                        && !merged.contains(&(session, it.session)) =>
                {
                    merged.push((session, it.session))
                }
                EventKind::Closed { .. } => is_closed = true,
                // After the close, a customer can only answer the survey or say goodbye.
                EventKind::Message { .. }
                    if is_closed
                        && matches!(&event.by, Actor::Party(party)
                            if parties.get(party).is_some_and(|(role, _)| *role == Role::Customer)) => {}
                EventKind::Message { .. } if event.audience == Audience::All && is_quotable => {
                    messages.push(event)
                }
                _ => {}
            }
        }
        let center = self.router.center();
        let quoted =
            messages.iter().rev().filter(|it| !amendments.is_retracted(it.seq)).filter_map(|event| {
                let (role, author) = match &event.by {
                    Actor::Party(party) => parties.get(party)?.clone(),
                    Actor::Staff(id) => {
                        (Role::Agent, center.agents.get(id).map(|it| it.nick.clone()).unwrap_or_default())
                    }
                    Actor::Integration(_) => (Role::Agent, String::new()),
                    Actor::System => return None,
                };
                let by_customer = role == Role::Customer;
                let is_shown =
                    by_customer || !matches!(role, Role::Flow | Role::System) && !unsent.contains(&event.seq);
                let current = amendments.apply(event).filter(|_| is_shown)?;
                let text = current.kind.unfolded_text()?.to_owned();
                Some(QuotedMessage { author, at: event.arrived_at(), text, by_customer, in_forward })
            });
        Ok((quoted.collect(), previous, merged))
    }
}
