//! Tests the credentials of a push service without notifying any device.

use holdfast_channel_adapters::push::web::VapidKey;
use holdfast_channel_adapters::push::{self, InvalidInput, Notification, apns, custom, fcm};
use holdfast_config::center::messaging::{Apns, CustomPush, Fcm, Push};

use super::exchange::{self, Response};
use super::services::{apns_app, sign_custom};
use crate::Shared;
use crate::health::{Stage, TestFailure};

/// A device token that has the form of Apple's, and that no device has.
const DUMMY_DEVICE_TOKEN: &str = "0000000000000000000000000000000000000000000000000000000000000000";

const TEST_NOTIFICATION: Notification<'static> = Notification {
    session: "00000000-0000-0000-0000-000000000000",
    service: "holdfast-test",
    last_unread_seq: 1,
    unread_count: 1,
    title: "Holdfast",
    body: "Test",
};

type CheckResult = Result<&'static str, TestFailure>;

/// `id` is the `webhook-id` of a request to a custom gateway.
pub(crate) async fn check(shared: &Shared, name: &str, settings: &Push, id: &str) -> CheckResult {
    let now = shared.runtime.now().0 / 1_000;
    match (name, settings) {
        ("web", Push { web: Some(web), .. }) => {
            VapidKey::from_pem(&web.key).map_err(misconfigured)?;
            Ok("The key is valid. No push service was contacted, because each browser names its own.")
        }
        ("fcm", Push { fcm: Some(fcm), .. }) => check_fcm(shared, fcm, now).await,
        ("apns", Push { apns: Some(apns), .. }) => check_apns(shared, apns, now).await,
        ("custom", Push { custom: Some(custom), .. }) => check_custom(shared, custom, id, now).await,
        _ => Err(TestFailure::new(Stage::Configuration, "this push service is not configured")),
    }
}

async fn check_fcm(shared: &Shared, settings: &Fcm, now: u64) -> CheckResult {
    let account = fcm::ServiceAccount::from_json(&settings.account).map_err(misconfigured)?;
    let response = send(shared, account.token_request(now).map_err(misconfigured)?).await?;
    fcm::parse_credential(response.status, &response.body, now)
        .map_err(|class| rejected(&response, class))?;
    Ok("The service account was given an access token.")
}

async fn check_apns(shared: &Shared, settings: &Apns, now: u64) -> CheckResult {
    let app = apns_app(settings);
    // The cached token, because Apple limits how often a sender may change it.
    let source = (app.private_key, app.key_id, app.team_id);
    let fresh = app.credential(now).map_err(misconfigured)?;
    let cached = shared.push_credentials.apns.get(source, now, None, async { Ok(fresh.clone()) }).await;
    let request = app.request(&cached.unwrap_or(fresh), DUMMY_DEVICE_TOKEN, &TEST_NOTIFICATION, now);
    let response = send(shared, request.map_err(misconfigured)?).await?;
    let is_unknown_device = push::error_code(&response.body).as_deref() == Some("BadDeviceToken");
    match apns::classify(response.status, &response.body) {
        push::Outcome::Sent | push::Outcome::DeviceGone => {}
        push::Outcome::Rejected if is_unknown_device => {}
        class => return Err(rejected(&response, class)),
    }
    Ok("The key was accepted in a request for a device that does not exist.")
}

async fn check_custom(shared: &Shared, settings: &CustomPush, id: &str, now: u64) -> CheckResult {
    let mut request = custom::request(&settings.url, TEST_NOTIFICATION.service, &TEST_NOTIFICATION)
        .map_err(misconfigured)?;
    sign_custom(settings, id, now, &mut request).map_err(misconfigured)?;
    let response = send(shared, request).await?;
    match custom::classify(response.status) {
        push::Outcome::Sent => Ok("The gateway accepted a notification for the device holdfast-test."),
        class => Err(rejected(&response, class)),
    }
}

async fn send(shared: &Shared, request: push::Request) -> Result<Response, TestFailure> {
    let unreachable = |_| TestFailure::new(Stage::Connection, "the push service cannot be reached");
    exchange::send(shared, request).await.map_err(unreachable)
}

fn misconfigured(error: InvalidInput) -> TestFailure {
    TestFailure::new(Stage::Configuration, error)
}

fn rejected(response: &Response, class: push::Outcome) -> TestFailure {
    let stage = match class {
        push::Outcome::CredentialExpired | push::Outcome::Unauthorized => Stage::Authentication,
        push::Outcome::Sent | push::Outcome::DeviceGone | push::Outcome::Retry | push::Outcome::Rejected => {
            Stage::Request
        }
    };
    let code = push::error_code(&response.body).unwrap_or_default();
    TestFailure::new(stage, format!("HTTP {} {code}", response.status).trim_end())
}
