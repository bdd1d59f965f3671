//! One attempt to send a resume email: the unread messages, a link to the conversation and an unsubscribe link.

use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, Message};

use super::server::Server;
use super::{ATTEMPT_MAX, message};
use crate::center::{Service, ServiceText};
use crate::outbound::link::Link;
use crate::outbound::push::{page_path, resume_path, unread};
use crate::outbound::{Failure, Shared};
use crate::session::event::DeliveryReason;
use crate::session::outbound::Email;
use crate::shard::api::messaging::delivery::{Attempt, Cause, Notification, Outcome, Sent};

/// How long an unsubscribe link works, in milliseconds.
const UNSUBSCRIBE_LINK: u64 = 365 * 24 * 3_600_000;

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
    let (Some(mail), Some(messaging), Some(service)) =
        (&center.mail, &center.messaging, center.services.get(&attempt.service))
    else {
        return Outcome::failed(DeliveryReason::Unconfigured);
    };
    let transcript = unread::entries(notification);
    let (Some(first), Some(last)) = (transcript.first(), transcript.last()) else {
        return Outcome::Skipped(DeliveryReason::Cancelled);
    };
    let id = format!("{}.{}-{}", attempt.session, first.seq, last.seq);
    let language = notification.conversation.language();
    let email = Email {
        by: mail.clone(),
        to: notification.target.address.clone(),
        subject: service.localized(ServiceText::ResumeSubject, language).to_owned(),
        text: String::new(),
        transcript,
    };
    let links = Links::new(shared, &messaging.public_url, attempt, notification);
    let body = format!("{}\n{}", message::body(&email), links.footer(service, language));
    match deliver(shared, &email, (&id, &links.one_click, body)).await {
        Ok(()) => Outcome::Sent(Sent::default()),
        Err(failure) => outcome(&failure),
    }
}

impl Links {
    fn new(shared: &Shared, base: &str, attempt: &Attempt, notification: &Notification) -> Self {
        let link = Link::Unsubscribe(attempt.session, unread::customer(notification));
        let token = (shared.seal)(&notification.secret, link, shared.runtime.now().plus(UNSUBSCRIBE_LINK));
        Self {
            resume: format!("{base}/{}", resume_path(shared, attempt, notification)),
            unsubscribe_page: format!("{base}/{}&unsubscribe={token}", page_path(attempt, notification)),
            one_click: format!("{base}/v1/sessions/{}/unsubscribe?token={token}", attempt.session),
        }
    }

    fn footer(&self, service: &Service, language: &str) -> String {
        let resume = service.localized(ServiceText::ResumeLink, language);
        let unsubscribe = service.localized(ServiceText::ResumeUnsubscribe, language);
        format!("{resume}\n{}\n\n{unsubscribe}\n{}\n", self.resume, self.unsubscribe_page)
    }
}

async fn deliver(
    shared: &Shared,
    email: &Email,
    (id, one_click, body): (&str, &str, String),
) -> Result<(), Failure> {
    let from: Mailbox = super::sender(&email.by)?;
    let server = Server::new(&email.by, &from.email)?;
    let header = |name, value: &str| HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned());
    let message: Message = message::headers(id, from, email)?
        .raw_header(header("List-Unsubscribe", &format!("<{one_click}>")))
        .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"))
        .body(body)
        .map_err(|error| Failure::InvalidRequest(format!("cannot build the email: {error}")))?;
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
        _ => Outcome::Failed(cause(DeliveryReason::Rejected)),
    }
}
