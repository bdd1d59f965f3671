//! One attempt to send a resume email: the unread messages, a link to the conversation and an unsubscribe link.
//! The links need a configured public URL, because a customer could forge the host of a request.

use holdfast_base::types::{Role, Seq, Time};
use holdfast_channels::Markup;
use holdfast_channels::render::{html, markdown};
use holdfast_config::center::flow::survey;
use holdfast_config::center::integrations::Mail;
use holdfast_config::center::{Center, Service, ServiceText, messaging};
use holdfast_conversation::session::event::{DeliveryReason, EventKind, StepState};
use holdfast_conversation::session::outbound::{Email, EntryKind, TranscriptEntry};
use holdfast_mail::Thread;
use holdfast_shard_api::api::messaging::delivery::{Attempt, Cause, Notification, Outcome, Sent};
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, Message};

use super::message::Paragraphs;
use super::server::Server;
use super::{ATTEMPT_MAX, ascii_address, channel, message};
use crate::outbound::channels::Channels;
use crate::outbound::link::Link;
use crate::outbound::push::{link_recipient, page_path, resume_path, unread};
use crate::outbound::{Failure, Shared, transcript};

/// How long an unsubscribe link works, in milliseconds.
const UNSUBSCRIBE_LINK: u64 = 365 * 24 * 3_600_000;

enum Content {
    Transcript(String),
    Reply(Paragraphs),
}

/// The absolute URLs in an email.
struct Links {
    resume: String,
    unsubscribe_page: String,
    one_click: String,
}

pub(in crate::outbound) async fn send(
    shared: &Shared,
    attempt: &Attempt,
    notification: &Notification,
) -> Outcome {
    let center = &attempt.center;
    let (Some(mail), Some(service)) = (&center.mail, center.services.get(&attempt.service)) else {
        return Outcome::failed(DeliveryReason::Unconfigured);
    };
    if center.lacks_resume_links(service) {
        return Outcome::failed(DeliveryReason::Unconfigured);
    }
    let transcript = entries(center, service, notification);
    let (Some(first), Some(last)) = (transcript.first(), transcript.last()) else {
        return Outcome::Skipped(DeliveryReason::Cancelled);
    };
    let Some(channels) = shared.channels.get().await else {
        return Outcome::retry(DeliveryReason::Unavailable);
    };
    let (reply_to, token) = reply_path(&channels, center, service, notification, last.at).unzip();
    let id = token.unwrap_or_else(|| {
        shared.unique_id(&format!("{}.{}-{}", attempt.session, first.seq, last.seq), last.at)
    });
    let language = notification.conversation.language();
    let email = Email {
        by: mail.clone(),
        to: notification.target.address.clone(),
        subject: subject(center, service, mail, language),
        text: String::new(),
        transcript,
    };
    let links = center.public_url().map(|base| Links::new(shared, base, attempt, notification));
    let footer = links
        .as_ref()
        .map(|it| footer(service, language, [it.resume.as_str(), it.unsubscribe_page.as_str()]))
        .unwrap_or_default();
    let body = if center.features(service).inbox {
        Content::Reply(as_reply(&email.transcript, reply_to, footer))
    } else {
        Content::Transcript(format!("{}\n{footer}", message::body(&email)))
    };
    match deliver(shared, &email, reply_to.map(|mailbox| &mailbox.mail), &id, links.as_ref(), body).await {
        Ok(()) => Outcome::Sent(Sent::default()),
        Err(failure) => outcome(&failure),
    }
}

/// A reply names the business. The customer's own words could be spam for an address that is not theirs.
fn subject(center: &Center, service: &Service, mail: &Mail, language: &str) -> String {
    let is_reply = center.features(service).inbox && !service.is_customized(ServiceText::ResumeSubject);
    let title = service.title.clone().or_else(|| super::sender(mail).ok()?.name);
    let title = title.or_else(|| Some(center.units.get(&service.unit)?.title.clone()));
    match title.filter(|title| is_reply && !title.is_empty()) {
        Some(title) => format!("Re: {title}"),
        None => service.localized(ServiceText::ResumeSubject, language).to_owned(),
    }
}

/// The messages as a person would write them, each agent's followed by their name.
fn as_reply(entries: &[TranscriptEntry], mailbox: Option<&messaging::Mailbox>, footer: String) -> Paragraphs {
    let mut paragraphs = Paragraphs::default();
    for run in entries.chunk_by(|one, next| one.party == next.party) {
        for text in run.iter().map(entry_text) {
            paragraphs.html.push(html::from_markdown(&text));
            paragraphs.plain.push(markdown::convert(&text, Markup::Plain));
        }
        let Some(author) = run.first().filter(|it| it.role != Role::Flow && !it.nick.is_empty()) else {
            continue;
        };
        let signature = mailbox
            .filter(|_| author.role != Role::Customer)
            .and_then(|it| channel::signature(it, &author.nick));
        // Mail programs hide what follows the usual separator, which here includes the link.
        let signature = signature.as_deref().unwrap_or_default().trim_start_matches("-- \n");
        let name = if signature.contains(&author.nick) { "" } else { author.nick.as_str() };
        paragraphs.push_plain(format!("{name}\n{signature}").trim().to_owned());
    }
    paragraphs.push_plain(footer);
    paragraphs
}

fn entry_text(entry: &TranscriptEntry) -> String {
    let rich = if let EntryKind::Message(rich) = &entry.kind { rich.as_deref() } else { None };
    channel::rating_sentence(&entry.text, rich).unwrap_or_else(|| transcript::plain_text(entry))
}

/// The mailbox that receives a reply, and the token with which that continues the conversation.
fn reply_path<'a>(
    channels: &Channels,
    center: &'a Center,
    service: &Service,
    notification: &Notification,
    written: Time,
) -> Option<(&'a messaging::Mailbox, String)> {
    let sender = holdfast_base::text::email::unwrapped(&center.mail.as_ref()?.from);
    let default = center.configured_channels().find(|(_, channel)| {
        channel.mailbox().is_some_and(|mailbox| mailbox.address().eq_ignore_ascii_case(sender))
    });
    let name = service.asynchronous.email_channel.as_ref().or(default.map(|(name, _)| name))?;
    let configured = center.configured_channel(name)?;
    let conversation = &notification.conversation;
    let mailbox = configured.mailbox()?;
    // A late reply quotes this email, so it must not reach another unit.
    let is_other_unit = center.services.get(&configured.service)?.unit != service.unit;
    let own = is_other_unit.then(|| conversation.service());
    let mut token = channel::token(Thread::Web, own, conversation.id(), notification.pending_seq, written);
    let recipient = ascii_address(&notification.target.address);
    let key = channels.reply_key(name);
    // All resume emails have the same subject, but late replies to different chats are different requests.
    token.topic = center.features(service).inbox.then(|| key.topic(&conversation.id().to_string()));
    Some((mailbox, key.seal(&token, &recipient)))
}

/// The messages of the next email; empty if none is needed.
fn entries(center: &Center, service: &Service, notification: &Notification) -> Vec<TranscriptEntry> {
    let mut entries = unread::entries(notification);
    let emailed = notification.conversation.last_emailed();
    // The survey is answered through a link, which the email with the reply already has.
    if center.public_url().is_none() || entries.iter().any(|entry| entry.seq <= emailed) {
        entries.retain(|entry| entry.role != Role::Flow || !is_in_survey(notification, entry.seq));
    }
    if !center.is_resume_only(service) || entries.iter().all(|entry| entry.seq <= emailed) {
        entries.retain(|entry| entry.seq > emailed);
    }
    entries
}

/// Whether a question of the built-in survey is open at this event.
fn is_in_survey(notification: &Notification, seq: Seq) -> bool {
    let mut earlier = notification.events.iter().rev().filter(|event| event.seq < seq);
    let is_open = earlier.find_map(|event| match &event.what {
        EventKind::Step { step, state } => {
            Some(survey::text(step).is_some() && !matches!(state, StepState::Done(_)))
        }
        _ => None,
    });
    is_open == Some(true)
}

impl Links {
    fn new(shared: &Shared, base: &str, attempt: &Attempt, notification: &Notification) -> Self {
        let session = attempt.session;
        let party = unread::customer(notification);
        let link = match link_recipient(attempt, notification) {
            Some(address) => Link::UnsubscribeAddress(session, party, address),
            None => Link::Unsubscribe(session, party),
        };
        let token = (shared.seal)(&notification.secret, link, shared.runtime.now().plus(UNSUBSCRIBE_LINK));
        Self {
            resume: format!("{base}/{}", resume_path(shared, attempt, notification)),
            unsubscribe_page: format!("{base}/{}&unsubscribe={token}", page_path(attempt, notification)),
            one_click: format!("{base}/v1/sessions/{}/unsubscribe?token={token}", attempt.session),
        }
    }
}

/// The end of the email, with the links to resume and to unsubscribe.
pub(in crate::outbound) fn footer(service: &Service, language: &str, links: [&str; 2]) -> String {
    let resume = service.localized(ServiceText::ResumeLink, language);
    let unsubscribe = service.localized(ServiceText::ResumeUnsubscribe, language);
    format!("{resume}\n{}\n\n{unsubscribe}\n{}\n", links[0], links[1])
}

async fn deliver(
    shared: &Shared,
    email: &Email,
    reply_to: Option<&Mail>,
    id: &str,
    links: Option<&Links>,
    body: Content,
) -> Result<(), Failure> {
    let from: Mailbox = super::sender(&email.by)?;
    let server = Server::new(&email.by, &from.email)?;
    let header = |name, value: &str| HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned());
    let mut headers = match body {
        Content::Transcript(_) => message::headers(id, from.clone(), email)?,
        Content::Reply(_) => message::addressed(id, from.clone(), &email.to, &email.subject)?
            .raw_header(message::automatic("auto-generated")),
    };
    if let Some(mailbox) = reply_to {
        headers = headers
            .reply_to(message::with_ascii_domain(super::sender(mailbox)?))
            .references(message::reference(id, &from));
    }
    if let Some(Links { one_click, .. }) = links {
        headers = headers
            .raw_header(header("List-Unsubscribe", &format!("<{one_click}>")))
            .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"));
    }
    let built = match body {
        Content::Transcript(text) => headers.body(text),
        Content::Reply(paragraphs) => headers.multipart(paragraphs.alternatives()),
    };
    let message: Message =
        built.map_err(|error| Failure::InvalidRequest(format!("cannot build the email: {error}")))?;
    let sending = super::attempt(shared, &server, Some(&message));
    shared.timeout(ATTEMPT_MAX, sending).await.unwrap_or(Err(Failure::NoResponse))
}

fn outcome(failure: &Failure) -> Outcome {
    let cause = |reason| Cause { reason, code: failure.status().map(|status| status.to_string()) };
    let retry = |reason| Outcome::Retry { cause: cause(reason), after: failure.retry_after() };
    match failure {
        _ if failure.is_transient() => retry(DeliveryReason::Unavailable),
        Failure::Smtp { stage: super::smtp::AUTH, .. } | Failure::Token(_) => {
            retry(DeliveryReason::Credentials)
        }
        _ if super::smtp::is_bounce(failure) => Outcome::Failed(cause(DeliveryReason::Unreachable)),
        _ => Outcome::Failed(cause(DeliveryReason::Rejected)),
    }
}
