//! Collects the texts that a reply may quote, from the conversation that its token names.

use std::collections::BTreeMap;

use holdfast_base::limits::PAGE_EVENTS;
use holdfast_base::types::{Audience, Role, Seq, SessionId};
use holdfast_channels::render::{self, markdown};
use holdfast_channels::{Markup, Outgoing, PartBody};
use holdfast_config::center::messaging::Mailbox;
use holdfast_conversation::session::content::Rich;
use holdfast_conversation::session::event::{Actor, EventKind, Notice};
use holdfast_conversation::session::forward;
use holdfast_mail::{Email, Thread};
use holdfast_shard_api::api::{EventPage, RequestError};

use super::capabilities;
use crate::outbound::channels::outgoing::content;
use crate::outbound::channels::{Channels, system};
use crate::outbound::email::{channel, resume};

/// Events before the answered email that are read.
const EARLIER_EVENTS: u64 = 300;
/// A customer may well write a shorter message twice.
const REPEATED_BYTES: usize = 60;

impl Channels {
    /// Folds an unmarked quote by what the conversation holds. `None` after a panic.
    pub(super) async fn compare_quote(
        &self,
        name: &str,
        mailbox: &Mailbox,
        mut email: Email,
    ) -> Option<Email> {
        let token = self.reply_key(name).latest(&email.tokens, None);
        let body = email.body.as_mut().ok().filter(|body| body.has_unmarked_quote());
        let Some((token, body)) = token.zip(body) else { return Some(email) };
        let session = SessionId(token.session);
        let from = u64::from(token.seq).saturating_sub(EARLIER_EVENTS);
        let page = match self.router.page(system(), session, Seq(from), PAGE_EVENTS).await {
            Ok(page) => page,
            Err(RequestError::Refused(_)) => return Some(email),
            Err(_) => {
                body.unfold();
                return Some(email);
            }
        };
        let footer = if token.thread == Thread::Web { self.resume_footer(session).await } else { None };
        let mailbox = mailbox.clone();
        let compare = move || {
            let mut known = known_texts(&page, &mailbox);
            known.extend(footer);
            if let Ok(body) = &mut email.body {
                body.compare_quote(&known, &email.headers);
            }
            email
        };
        self.blocking(compare).await
    }

    async fn resume_footer(&self, session: SessionId) -> Option<String> {
        let summary = self.router.summary(system(), session).await.ok()?;
        let center = self.router.center();
        let service = center.services.get(&summary.head.service)?;
        let language = summary.data.get("customer.language").or_else(|| summary.head.contact.get("language"));
        Some(resume::footer(service, language.map_or("", String::as_str), ["https://link"; 2]))
    }
}

/// The public messages, each with what an email may put before and after it.
fn known_texts(page: &EventPage, mailbox: &Mailbox) -> Vec<String> {
    let mut parties: BTreeMap<_, _> =
        page.voices.iter().map(|it| (it.party, (it.role, it.nick.as_str()))).collect();
    let mut known = Vec::new();
    for event in &page.events {
        if let EventKind::Joined(party) = &event.what {
            parties.insert(party.id, (party.role, party.nick.as_str()));
        }
        let author = if let Actor::Party(party) = &event.by { parties.get(party).copied() } else { None };
        let (role, nick) = author.unwrap_or((Role::Flow, ""));
        let texts = if event.audience == Audience::All { renderings(&event.what) } else { Vec::new() };
        if role == Role::Customer {
            known.extend(texts.into_iter().filter(|text| text.len() >= REPEATED_BYTES));
        } else if !texts.is_empty() {
            known.push(nick.to_owned());
            known.extend(texts);
            known.push(nick.to_owned());
            known.extend(channel::signature(mailbox, nick));
        }
    }
    known.extend(channel::signature(mailbox, ""));
    known
}

/// The forms that an event has in the different kinds of email.
fn renderings(what: &EventKind) -> Vec<String> {
    if let EventKind::Message { text, rich, .. } = what {
        let plain = markdown::convert(text, Markup::Plain);
        let mut all = vec![text.clone(), plain.clone()];
        let (own, quoted) = forward::split(text);
        all.extend((!quoted.is_empty()).then(|| markdown::convert(own, Markup::Plain) + quoted));
        if let Some(Rich::Content(shown)) = rich.as_deref() {
            let outgoing = Outgoing { text: plain, content: Some(content(shown)), ..Outgoing::default() };
            let text_of = |body: PartBody| if let PartBody::Text(text) = body { Some(text) } else { None };
            all.extend(
                render::split(&outgoing, &capabilities()).into_iter().filter_map(|it| text_of(it.body)),
            );
            all.extend(channel::rating_sentence(text, rich.as_deref()));
        }
        all
    } else if let EventKind::Notice(Notice::File { name, .. }) = what {
        vec![format!("📎 {name}")]
    } else if let EventKind::Notice(Notice::Url(url)) = what {
        vec![url.clone()]
    } else {
        Vec::new()
    }
}
