//! One attempt to send a resume email: the unread messages, a link to the conversation and an unsubscribe link.
//! The links need a configured public URL, because a customer could forge the host of a request.

use holdfast_base::types::{Role, Seq, Time};
use holdfast_config::center::flow::steps::StepAction;
use holdfast_config::center::flow::survey;
use holdfast_config::center::{Center, Service, ServiceText, messaging};
use holdfast_domain::session::event::{Event, EventKind, StepState, UndeliveredReason};
use holdfast_domain::session::outbound::{EntryKind, TranscriptEmail, TranscriptEntry};
use holdfast_mail::Thread;
use holdfast_shard_api::messaging::delivery::{Attempt, FailureCause, Notification, Outcome, Sent};
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, Message};

use super::server::Server;
use super::template::{self, Body, Brand};
use super::{SMTP_EXCHANGE_TIMEOUT, channel, message, punycode_address};
use crate::channels::Channels;
use crate::link::Link;
use crate::push::{page_path, resume_path, unread};
use crate::{Failure, Shared, transcript};

const UNSUBSCRIBE_LINK_TTL_MS: u64 = 365 * 24 * 3_600_000;

/// The absolute URLs in an email.
struct Links {
    resume: String,
    unsubscribe_page: String,
    one_click: String,
}

pub(crate) async fn send(shared: &Shared, attempt: &Attempt, notification: &Notification) -> Outcome {
    let center = &attempt.center;
    let service = center.services.get(&attempt.service);
    let Some((service, mail)) = service.and_then(|service| Some((service, center.web_mail(service)?))) else {
        return Outcome::failed(UndeliveredReason::Unconfigured);
    };
    if center.lacks_resume_links(service) {
        return Outcome::failed(UndeliveredReason::Unconfigured);
    }
    let transcript = entries_to_send(center, service, notification);
    let (Some(first), Some(last)) = (transcript.first(), transcript.last()) else {
        return Outcome::Skipped(UndeliveredReason::Cancelled);
    };
    let Some(channels) = shared.channels.get().await else {
        return Outcome::retry(UndeliveredReason::Unavailable);
    };
    let (reply_to, token) = reply_path(&channels, center, service, notification, last.at).unzip();
    let id = token.unwrap_or_else(|| {
        shared.unique_id(&format!("{}.{}-{}", attempt.session, first.seq, last.seq), last.at)
    });
    let (first_seq, language) = (first.seq, notification.session.language());
    let email = TranscriptEmail {
        smtp: mail.clone(),
        to: notification.target.address.clone(),
        subject: subject(center, service, language),
        intro: String::new(),
        transcript,
    };
    let links = center.public_url().map(|base| Links::new(shared, base, attempt, notification));
    let mut body = Body::new(brand(center, service, language));
    push_entries(&mut body, shared, center.as_ref(), reply_to, notification, &email.transcript);
    links.iter().for_each(|links| body.push_resume_link(&links.resume));
    body.push_reference(&notification.session);
    // Without an agent's decision, the customer's words could be spam for an address that is not theirs.
    if email.transcript.iter().any(|entry| matches!(entry.role, Role::Agent | Role::Supervisor)) {
        let Ok(history) = channels.quoted_history(attempt.session, first_seq, &[]).await else {
            return Outcome::retry(UndeliveredReason::Unavailable);
        };
        body.push_quote(&history);
    }
    links.iter().for_each(|links| body.push_unsubscribe_link(&links.unsubscribe_page));
    match deliver(shared, &email, reply_to, &id, links.as_ref(), body).await {
        Ok(()) => Outcome::Sent(Sent::default()),
        Err(failure) => failure_outcome(&failure),
    }
}

/// The template of a service's resume emails.
pub(crate) fn brand(center: &Center, service: &Service, language: &str) -> Brand {
    let name = service.title.clone().or_else(|| super::sender(center.web_mail(service)?).ok()?.name);
    Brand::new(center, service, language, name)
}

/// A reply names the business. The customer's own words could be spam for an address that is not theirs.
fn subject(center: &Center, service: &Service, language: &str) -> String {
    let is_reply = !service.is_customized(ServiceText::ResumeSubject);
    let company = brand(center, service, language).name;
    if is_reply && !company.is_empty() {
        template::subject(&company, language)
    } else {
        service.localized(ServiceText::ResumeSubject, language).to_owned()
    }
}

/// Adds the messages as a person would write them, each agent's followed by their name.
fn push_entries(
    body: &mut Body,
    shared: &Shared,
    center: &Center,
    mailbox: Option<&messaging::Mailbox>,
    notification: &Notification,
    entries: &[TranscriptEntry],
) {
    let conversation = &notification.session;
    for run in entries.chunk_by(|one, next| one.party == next.party) {
        for entry in run {
            body.push_markdown(&entry_text(entry));
            if conversation.asks_rating_in(&[entry.seq]) {
                let party = unread::notified_customer(notification);
                let address = notification.target.recipient_hash(conversation.id());
                let url =
                    template::rating_url(shared, center, &notification.secret, conversation, party, address);
                // A reply cannot rate a web conversation.
                url.iter().for_each(|url| body.push_score_links(Some(url.as_str())));
            }
        }
        let Some(author) = run.first().filter(|it| it.role != Role::Flow && !it.nick.is_empty()) else {
            continue;
        };
        let first = notification.events.iter().find(|event| event.seq == author.seq);
        let personal = first.and_then(|event| Some(event.kind.envelope()?.signature.clone()));
        let shared_signature =
            || mailbox.filter(|_| author.role != Role::Customer)?.signature_for(&author.nick);
        let signature = personal.or_else(shared_signature).unwrap_or_default();
        let name = if signature.contains(&author.nick) { "" } else { author.nick.as_str() };
        body.push_markdown(format!("{name}\n{signature}").trim());
    }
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
    issued_at: Time,
) -> Option<(&'a messaging::Mailbox, String)> {
    let name = center.web_mailbox(service)?;
    let configured = center.configured_channel(name)?;
    let conversation = &notification.session;
    let mailbox = configured.mailbox()?;
    // A late reply quotes this email, so it must not reach another unit.
    let is_other_unit = center.services.get(&configured.service)?.unit != service.unit;
    let own = is_other_unit.then(|| conversation.service());
    let mut token =
        channel::reply_token(Thread::Web, own, conversation.id(), notification.pending_seq, issued_at);
    let recipient = punycode_address(&notification.target.address);
    let key = channels.reply_key(name);
    // All resume emails have the same subject, but late replies to different chats are different requests.
    token.topic = Some(key.topic(&conversation.id().to_string()));
    Some((mailbox, key.sign(&token, &recipient)))
}

/// The messages of the next email; empty if none is needed.
fn entries_to_send(center: &Center, service: &Service, notification: &Notification) -> Vec<TranscriptEntry> {
    let mut entries = unread::entries(notification);
    entries
        .retain(|entry| entry.role != Role::Flow || !is_live_chat_only(center, service, notification, entry));
    let emailed = notification.session.last_emailed_seq();
    // The survey is answered through a link, which the email with the reply already has.
    let is_survey =
        |entry: &TranscriptEntry| entry.role == Role::Flow && is_in_survey(notification, entry.seq);
    // The template adds rating links to an email that is sent anyway.
    let has_rating_links = entries.iter().any(|entry| entry.seq > emailed && !is_survey(entry));
    if center.public_url().is_none() || !has_rating_links && entries.iter().any(|entry| entry.seq <= emailed)
    {
        entries.retain(|entry| !is_survey(entry));
    }
    if !center.is_resume_only(service) || entries.iter().all(|entry| entry.seq <= emailed) {
        entries.retain(|entry| entry.seq > emailed);
    }
    entries
}

/// Whether a flow's message makes sense only in a live chat: the idle alert, and the texts
/// about agents, the queue and the form.
fn is_live_chat_only(
    center: &Center,
    service: &Service,
    notification: &Notification,
    entry: &TranscriptEntry,
) -> bool {
    use ServiceText::{Again, AskEmail, Closing, EmailSaved, LeaveMessage, Nobody, Unavailable};
    let is_alert = |event: &Event| event.at == entry.at && matches!(event.kind, EventKind::IdleAlert { .. });
    let language = notification.session.language();
    let texts = [Again, AskEmail, Closing, EmailSaved, LeaveMessage, Nobody, Unavailable];
    let steps = center.flow_of(service).into_iter().flat_map(|(_, flow)| &flow.steps);
    let announcements = steps.filter_map(|step| match &step.verb {
        StepAction::Queue(line) => Some(line.announce.text([language])),
        _ => None,
    });
    let mut sources = texts.into_iter().map(|which| service.localized(which, language)).chain(announcements);
    notification.events.iter().any(|event| is_alert(event))
        || sources.any(|source| starts_with_template(&entry.text, source))
}

/// Whether a text starts with a template, whose placeholders may stand for anything.
fn starts_with_template(text: &str, source: &str) -> bool {
    let mut pieces = source.trim().split("{{").map(|piece| piece.rsplit("}}").next().unwrap_or_default());
    let rest = pieces.next().and_then(|first| text.trim_start().strip_prefix(first));
    let rest = rest.and_then(|rest| pieces.try_fold(rest, |rest, piece| Some(rest.split_once(piece)?.1)));
    rest.is_some_and(|rest| rest.len() < text.trim_start().len())
}

/// Whether a question of the built-in survey is open at this event.
fn is_in_survey(notification: &Notification, seq: Seq) -> bool {
    let mut earlier = notification.events.iter().rev().filter(|event| event.seq < seq);
    let is_open = earlier.find_map(|event| match &event.kind {
        EventKind::Step { step, state } => {
            Some(survey::step_text(step).is_some() && !matches!(state, StepState::Done(_)))
        }
        _ => None,
    });
    is_open == Some(true)
}

impl Links {
    fn new(shared: &Shared, base: &str, attempt: &Attempt, notification: &Notification) -> Self {
        let session = attempt.session;
        let party = unread::notified_customer(notification);
        let link = match notification.target.recipient_hash(attempt.session) {
            Some(address) => Link::UnsubscribeAddress(session, party, address),
            None => Link::Unsubscribe(session, party),
        };
        let token = (shared.sign_link)(
            &notification.secret,
            link,
            shared.runtime.now().plus(UNSUBSCRIBE_LINK_TTL_MS),
        );
        Self {
            resume: format!("{base}/{}", resume_path(shared, attempt, notification)),
            unsubscribe_page: format!("{base}/{}&unsubscribe={token}", page_path(&notification.session)),
            one_click: format!("{base}/v1/sessions/{}/unsubscribe?token={token}", attempt.session),
        }
    }
}

/// The end of the email, with the links to resume and to unsubscribe.
async fn deliver(
    shared: &Shared,
    email: &TranscriptEmail,
    reply_to: Option<&messaging::Mailbox>,
    id: &str,
    links: Option<&Links>,
    body: Body,
) -> Result<(), Failure> {
    let from: Mailbox = super::sender(&email.smtp)?;
    let own = reply_to.filter(|mailbox| mailbox.mail == email.smtp);
    let server = own.map_or_else(|| Server::new(&email.smtp, &from.email), channel::smtp_server)?;
    let header = |name, value: &str| HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned());
    let mut headers = message::addressed(id, from.clone(), &email.to, &email.subject)?
        .raw_header(message::auto_submitted_header("auto-generated"));
    if let Some(mailbox) = reply_to {
        headers = headers
            .reply_to(message::with_ascii_domain(super::sender(&mailbox.mail)?))
            .references(message::token_reference(id, &from));
    }
    if let Some(Links { one_click, .. }) = links {
        headers = headers
            .raw_header(header("List-Unsubscribe", &format!("<{one_click}>")))
            .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"));
    }
    let built = headers.multipart(body.alternatives());
    let message: Message =
        built.map_err(|error| Failure::InvalidRequest(format!("cannot build the email: {error}")))?;
    let sending = super::attempt(shared, &server, Some(&message));
    shared.timeout(SMTP_EXCHANGE_TIMEOUT, sending).await.unwrap_or(Err(Failure::NoResponse))
}

fn failure_outcome(failure: &Failure) -> Outcome {
    let cause = |reason| FailureCause { reason, code: failure.status().map(|status| status.to_string()) };
    let retry = |reason| Outcome::Retry { cause: cause(reason), retry_after: failure.retry_after() };
    match failure {
        _ if failure.is_transient() => retry(UndeliveredReason::Unavailable),
        Failure::Smtp { stage: super::smtp::STAGE_AUTH, .. } | Failure::NoOAuthToken(_) => {
            retry(UndeliveredReason::BadCredentials)
        }
        _ if super::smtp::is_bounce(failure) => Outcome::Failed(cause(UndeliveredReason::Unreachable)),
        _ => Outcome::Failed(cause(UndeliveredReason::Rejected)),
    }
}
