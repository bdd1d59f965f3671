//! Collects the texts that a reply may quote, from the conversation that its token names.

use std::collections::BTreeMap;

use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{Audience, Role, Seq, SessionId};
use holdfast_channel_adapters::{OutboundMessage, PartBody, render};
use holdfast_config::center::messaging::Mailbox;
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::{Actor, EventKind, Notice};
use holdfast_domain::session::forward;
use holdfast_mail::{Email, Thread};
use holdfast_shard_api::{EventPage, RequestError};

use super::capabilities;
use crate::channels::outgoing::convert_content;
use crate::channels::{Channels, system_principal};
use crate::email::template::{Brand, forward_to_plain, reference_line, to_plain};
use crate::email::{channel, resume};

pub(super) const EARLIER_EVENTS_MAX: u64 = 300;
/// A customer may well write a shorter message twice.
const REPEATED_BYTES_MIN: usize = 60;

impl Channels {
    /// Folds or shows a quote by what the conversation holds. `None` after a panic.
    pub(super) async fn fold_known_quote(
        &self,
        name: &str,
        mailbox: &Mailbox,
        mut email: Email,
    ) -> Option<Email> {
        let token = self.reply_key(name).latest_authentic(&email.token_candidates, None);
        let body = email.body.as_mut().ok().filter(|body| body.has_quote());
        let Some((token, body)) = token.zip(body) else { return Some(email) };
        let session = SessionId(token.session);
        let from = u64::from(token.seq).saturating_sub(EARLIER_EVENTS_MAX);
        let read = async {
            let page = self.router.page(system_principal(), session, Seq(from), EVENTS_PER_PAGE).await?;
            let (brand, reference) =
                self.brand_of(session, (token.thread != Thread::Web).then_some(mailbox)).await?;
            let history = self.quoted_history(session, Seq(token.seq.into()), &[]).await?;
            Ok::<_, RequestError>((page, brand, reference, history))
        };
        let (page, brand, reference, history) = match read.await {
            Ok(read) => read,
            Err(RequestError::Rejected(_)) => return Some(email),
            Err(_) => {
                body.unfold();
                return Some(email);
            }
        };
        let mailbox = mailbox.clone();
        let compare = move || {
            let mut known = brand.as_ref().map(Brand::known_opening).unwrap_or_default();
            known.extend(known_texts(&page, &mailbox));
            known.extend(brand.iter().flat_map(|brand| brand.known_ending(reference.clone(), &history)));
            // A rating's signature and reference follow its links.
            known.extend(mailbox.signature_for("").map(|it| to_plain(&it, "")));
            known.extend(reference);
            if let Ok(body) = &mut email.body {
                body.fold_known_quote(&known, &email.headers);
            }
            email
        };
        self.spawn_blocking(compare).await
    }

    /// The template and the reference of a conversation's emails from this mailbox, or else of its resume emails.
    async fn brand_of(
        &self,
        session: SessionId,
        mailbox: Option<&Mailbox>,
    ) -> Result<(Option<Brand>, Option<String>), RequestError> {
        let summary = self.router.summary(system_principal(), session).await?;
        let center = self.router.center();
        let language = summary.language();
        let brand = center.services.get(&summary.head.service).map(|service| match mailbox {
            Some(mailbox) => channel::brand(&center, service, mailbox, language),
            None => resume::brand(&center, service, language),
        });
        Ok((brand, reference_line(&summary.data)))
    }
}

/// The public messages, each with what an email may put before and after it.
fn known_texts(page: &EventPage, mailbox: &Mailbox) -> Vec<String> {
    let mut parties: BTreeMap<_, _> =
        page.parties.iter().map(|it| (it.party, (it.role, it.nick.as_str()))).collect();
    let (mut known, mut personal) = (Vec::new(), None);
    for event in &page.events {
        if let EventKind::Joined(party) = &event.kind {
            parties.insert(party.id, (party.role, party.nick.as_str()));
        }
        personal = event.kind.envelope().map(|it| it.signature.clone()).or(personal);
        let author = if let Actor::Party(party) = &event.by { parties.get(party).copied() } else { None };
        let (role, nick) = author.unwrap_or((Role::Flow, ""));
        let texts = if event.audience == Audience::All { renderings(&event.kind) } else { Vec::new() };
        if role == Role::Customer {
            known.extend(texts.into_iter().filter(|text| text.len() >= REPEATED_BYTES_MIN));
        } else if !texts.is_empty() {
            known.push(nick.to_owned());
            known.extend(texts);
            known.push(nick.to_owned());
            let signatures = personal.clone().into_iter().chain(mailbox.signature_for(nick));
            known.extend(signatures.map(|it| to_plain(&it, "")));
        }
    }
    known.extend(mailbox.signature_for("").map(|it| to_plain(&it, "")));
    known
}

/// The forms that an event has in the different kinds of email.
fn renderings(kind: &EventKind) -> Vec<String> {
    if let EventKind::Message { text, rich, .. } = kind {
        let plain = to_plain(text, "");
        let mut all = vec![text.clone(), plain.clone(), to_plain(text, "image: ")];
        let (own, quoted) = forward::split_remark_and_quote(text);
        if !quoted.is_empty() {
            let marked = forward_to_plain(quoted);
            let in_html = marked.replace("\n> ", "\n");
            all.extend([marked, in_html].map(|quoted| to_plain(own, "") + &quoted));
        }
        if let Some(RichPart::Content(shown)) = rich.as_deref() {
            let outgoing = OutboundMessage {
                text: plain,
                content: Some(convert_content(shown)),
                ..OutboundMessage::default()
            };
            let text_of = |body: PartBody| if let PartBody::Text(text) = body { Some(text) } else { None };
            all.extend(
                render::split(&outgoing, &capabilities()).into_iter().filter_map(|it| text_of(it.body)),
            );
            all.extend(channel::rating_sentence(text, rich.as_deref()));
        }
        all
    } else if let EventKind::Notice(Notice::File { name, .. }) = kind {
        vec![format!("📎 {name}")]
    } else if let EventKind::Notice(Notice::Url(url)) = kind {
        vec![url.clone()]
    } else {
        Vec::new()
    }
}
