//! The steps of a notification through each push service.

use holdfast_base::types::Seq;
use holdfast_channel_adapters::push::web::{Subscription, VapidKey};
use holdfast_channel_adapters::push::{self, Credential, InvalidInput, apns, custom, fcm, web};
use holdfast_config::center::messaging::{Apns, CustomPush, Fcm, WebPush};
use holdfast_domain::session::event::UndeliveredReason;
use holdfast_shard_api::messaging::delivery::Outcome;
use reqwest::header::HeaderValue;

use super::exchange::{self, misconfigured};
use super::{Delivery, resume_path};
use crate::signature;

const FCM_URL: &str = "https://fcm.googleapis.com";
const APNS_URL: &str = "https://api.push.apple.com";
const APNS_SANDBOX_URL: &str = "https://api.sandbox.push.apple.com";

impl Delivery<'_> {
    pub(super) async fn send_web(self, settings: &WebPush) -> Result<Outcome, Outcome> {
        let content = self.content(&settings.content)?;
        // The hosts may have changed since the registration, and an edge's check is not trusted.
        let subscription = Subscription::from_address(&self.notification.target.address, &settings.hosts)
            .map_err(|_| Outcome::failed(UndeliveredReason::Unreachable))?;
        let key: &str = &settings.key;
        let origin = subscription.origin();
        let now = self.unix_secs();
        let create = async {
            let key = VapidKey::from_pem(key).map_err(misconfigured)?;
            key.credential(&origin, &settings.subject, now).map_err(misconfigured)
        };
        let source = (key, &origin, &settings.subject);
        let credential = self.shared.push_credentials.web.get(source, now, None, create).await?;
        let url = resume_path(self.shared, self.attempt, self.notification);
        let request = web::request(&subscription, &credential, &content.as_notification(), &url)
            .map_err(|_| Outcome::failed(UndeliveredReason::Unreachable))?;
        let response = exchange::send(self.shared, request).await?;
        Ok(response.outcome(match web::classify(response.status) {
            // Any customer can cause this with a subscription for another key, so it must not raise an alert.
            push::Outcome::Unauthorized => push::Outcome::Rejected,
            class => class,
        }))
    }

    pub(super) async fn send_fcm(self, settings: &Fcm) -> Result<Outcome, Outcome> {
        let content = self.content(&settings.content)?;
        let file: &str = &settings.account;
        let now = self.unix_secs();
        let account = fcm::ServiceAccount::from_json(file).map_err(misconfigured)?;
        let url = settings.api_url.as_deref().unwrap_or(FCM_URL);
        let token = &self.notification.target.address;
        let mut rejected = None;
        loop {
            let create = self.fcm_credential(&account);
            let credential =
                self.shared.push_credentials.fcm.get(file, now, rejected.as_ref(), create).await?;
            let request = account
                .request(url, &credential, token, &content.as_notification())
                .map_err(misconfigured)?;
            let response = exchange::send(self.shared, request).await?;
            let class = fcm::classify(response.status, &response.body);
            if class != push::Outcome::CredentialExpired || rejected.replace(credential).is_some() {
                return Ok(response.outcome(class));
            }
        }
    }

    async fn fcm_credential(self, account: &fcm::ServiceAccount) -> Result<Credential, Outcome> {
        let request = account.token_request(self.unix_secs()).map_err(misconfigured)?;
        let response = exchange::send(self.shared, request).await?;
        fcm::parse_credential(response.status, &response.body, self.unix_secs())
            .map_err(|class| response.outcome(class))
    }

    pub(super) async fn send_apns(self, settings: &Apns) -> Result<Outcome, Outcome> {
        let content = self.content(&settings.content)?;
        let token = &self.notification.target.address;
        let now = self.unix_secs();
        apns::check_token(token).map_err(|_| Outcome::failed(UndeliveredReason::Unreachable))?;
        let app = apns_app(settings);
        let source = (app.private_key, app.key_id, app.team_id);
        let mut rejected = None;
        loop {
            let create = async { app.credential(now).map_err(misconfigured) };
            let credential =
                self.shared.push_credentials.apns.get(source, now, rejected.as_ref(), create).await?;
            let request =
                app.request(&credential, token, &content.as_notification(), now).map_err(misconfigured)?;
            let response = exchange::send(self.shared, request).await?;
            let class = apns::classify(response.status, &response.body);
            if class != push::Outcome::CredentialExpired || rejected.replace(credential).is_some() {
                return Ok(response.outcome(class));
            }
        }
    }

    pub(super) async fn send_custom(self, settings: &CustomPush) -> Result<Outcome, Outcome> {
        let content = self.content(&settings.content)?;
        let request =
            custom::request(&settings.url, &self.notification.target.address, &content.as_notification());
        self.post_custom(settings, Seq(content.seq), request.map_err(misconfigured)?).await
    }

    /// Signs and sends the request about event `seq`.
    pub(super) async fn post_custom(
        self,
        settings: &CustomPush,
        seq: Seq,
        mut request: push::Request,
    ) -> Result<Outcome, Outcome> {
        let id = format!("{}.{seq}.{}", self.attempt.session, self.notification.target_id.0);
        let event = self.notification.events.iter().rfind(|event| event.seq <= seq);
        let id = self.shared.unique_id(&id, event.map(|event| event.at).unwrap_or_default());
        sign_custom(settings, &id, self.unix_secs(), &mut request).map_err(misconfigured)?;
        let response = exchange::send(self.shared, request).await?;
        Ok(response.outcome(custom::classify(response.status)))
    }
}

pub(super) fn apns_app(settings: &Apns) -> apns::App<'_> {
    let default_url = if settings.sandbox { APNS_SANDBOX_URL } else { APNS_URL };
    apns::App {
        api_url: settings.api_url.as_deref().unwrap_or(default_url),
        team_id: &settings.team_id,
        key_id: &settings.key_id,
        private_key: &settings.key,
        bundle_id: &settings.topic,
    }
}

/// Adds the signature headers, if the gateway has a secret. `now` is in seconds.
pub(super) fn sign_custom(
    settings: &CustomPush,
    id: &str,
    now: u64,
    request: &mut push::Request,
) -> Result<(), InvalidInput> {
    let Some(secret) = &settings.secret else { return Ok(()) };
    let invalid = InvalidInput { field: "secret", expected: "must be a signing secret" };
    let signed = format!("{id}.{now}.{}", String::from_utf8_lossy(request.body()));
    let signature = signature::signature(secret, &signed).map_err(|_| invalid)?;
    let headers = [
        ("webhook-id", id.to_owned()),
        ("webhook-timestamp", now.to_string()),
        ("webhook-signature", signature),
    ];
    for (name, value) in headers {
        request.headers_mut().insert(name, HeaderValue::try_from(value).map_err(|_| invalid)?);
    }
    Ok(())
}
