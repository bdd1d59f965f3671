//! One attempt to send a push notification. `holdfast_channel_adapters::push` builds the requests and classifies the
//! responses.

mod check;
mod credentials;
mod exchange;
mod gms;
mod services;
pub mod staff;
pub(super) mod unread;

use std::time::Duration;

use holdfast_base::types::PartyId;
use holdfast_channel_adapters::push::web::VapidKey;
use holdfast_channel_adapters::push::{self};
use holdfast_config::center::messaging::{Push, PushContent};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{TargetKind, UndeliveredReason};
use holdfast_shard_api::messaging::delivery::{Attempt, Notification, Outcome};

pub(super) use self::check::check;
pub(super) use self::credentials::Credentials;
use crate::Shared;
use crate::link::Link;

/// Time for one attempt, including a request for an access token.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(15);
const RESUME_LINK_TTL_MS: u64 = 7 * 24 * 3_600_000;
const CREATOR_PARTY: PartyId = PartyId(1);

/// The public key that belongs to a private VAPID key, if that is valid.
#[must_use]
pub fn vapid_public_key(private: &str) -> Option<String> {
    VapidKey::from_pem(private).ok().map(|key| key.public_key().to_owned())
}

/// The chat page's address relative to the public URL, with a token that opens the conversation.
pub(super) fn resume_path(shared: &Shared, attempt: &Attempt, notification: &Notification) -> String {
    let session = attempt.session;
    let party = unread::notified_customer(notification);
    let target = &notification.target;
    let link = match target.recipient_hash(session) {
        Some(address) => Link::ResumeAddress(session, party, address),
        None => Link::Resume(session, party),
    };
    let sign =
        |link| (shared.sign_link)(&notification.secret, link, shared.runtime.now().plus(RESUME_LINK_TTL_MS));
    // The email quotes that conversation. Its token works only if the customer gave the same address there.
    let previous = notification.session.replied_session().filter(|_| target.kind == TargetKind::Email);
    let previous = previous
        .and_then(|id| Some((id, sign(Link::ResumeAddress(id, CREATOR_PARTY, target.recipient_hash(id)?)))));
    let previous = previous.map(|(id, token)| format!("&reopens={id}&previous={token}")).unwrap_or_default();
    format!("{}{previous}&resume={}", page_path(&notification.session), sign(link))
}

/// Tokens follow in the fragment, which stays out of access logs.
pub(super) fn page_path(conversation: &Session) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.append_pair("service", conversation.service());
    let language = conversation.language();
    // The customer chose it, and the link must fit into a push payload.
    if (2..=35).contains(&language.len()) && language.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-')
    {
        query.append_pair("language", language);
    }
    format!("chat?{}#session={}", query.finish(), conversation.id())
}

pub(super) async fn send(shared: &Shared, attempt: &Attempt, notification: &Notification) -> Outcome {
    let Some(push) = &attempt.center.push else { return Outcome::failed(UndeliveredReason::Unconfigured) };
    let delivery = Delivery { shared, attempt, notification };
    match shared.timeout(ATTEMPT_TIMEOUT, delivery.send(push)).await {
        Some(Ok(outcome) | Err(outcome)) => outcome,
        None => Outcome::retry(UndeliveredReason::Timeout),
    }
}

/// An attempt in progress. Its steps return `Err` with the outcome when they end it early.
#[derive(Clone, Copy)]
struct Delivery<'a> {
    shared: &'a Shared,
    attempt: &'a Attempt,
    notification: &'a Notification,
}

/// The owned texts of a [`push::Notification`].
struct Content<'a> {
    session: String,
    service: &'a str,
    title: &'a str,
    body: String,
    seq: u64,
    unread: usize,
}

impl Content<'_> {
    fn as_notification(&self) -> push::Notification<'_> {
        let Self { session, service, title, body, seq, unread } = self;
        push::Notification { session, service, title, body, last_unread_seq: *seq, unread_count: *unread }
    }
}

impl<'a> Delivery<'a> {
    async fn send(self, push: &Push) -> Result<Outcome, Outcome> {
        let is_payload = self.notification.target.is_payload_push();
        match (self.attempt.target_name.as_str(), push) {
            ("web", Push { web: Some(web), .. }) => self.send_web(web).await,
            ("fcm", Push { fcm: Some(fcm), .. }) => self.send_fcm(fcm).await,
            ("apns", Push { apns: Some(apns), .. }) => self.send_apns(apns).await,
            ("custom", Push { custom: Some(custom), .. }) if is_payload => self.post_gms_event(custom).await,
            ("custom", Push { custom: Some(custom), .. }) => self.send_custom(custom).await,
            _ => Err(Outcome::failed(UndeliveredReason::Unconfigured)),
        }
    }

    fn content(self, settings: &PushContent) -> Result<Content<'a>, Outcome> {
        let Self { attempt, notification, .. } = self;
        let unread = unread::entries(notification);
        let latest = unread.last().ok_or(Outcome::Skipped(UndeliveredReason::Cancelled))?;
        let body = if settings.text {
            crate::transcript::plain_text(latest)
        } else {
            settings.message.text([notification.session.language()]).to_owned()
        };
        let title =
            attempt.center.services.get(&attempt.service).and_then(|service| service.title.as_deref());
        Ok(Content {
            session: attempt.session.to_string(),
            service: &attempt.service,
            title: title.unwrap_or(&attempt.service),
            body,
            seq: latest.seq.0,
            unread: unread.len(),
        })
    }

    fn unix_secs(self) -> u64 {
        self.shared.runtime.now().0 / 1_000
    }
}
