//! The `customhttp` form of Genesys Mobile Services, which an operator's own push gateway receives.

use serde_json::{Value, json};

use super::{InvalidInput, Notification, Outcome, Request};

/// The request for one notification. `message` is its text, as in GMS; the other fields are additions.
///
/// # Errors
/// The URL is invalid.
pub fn request(url: &str, device: &str, notification: &Notification<'_>) -> Result<Request, InvalidInput> {
    let mut body = notification.app_data();
    body["deviceId"] = device.into();
    body["message"] = notification.body().into();
    post(url, &body)
}

/// The request for one chat event. `message` is the response object of the GMS chat API.
///
/// # Errors
/// The URL is invalid.
pub fn payload_request(url: &str, device: &str, message: &Value) -> Result<Request, InvalidInput> {
    post(url, &json!({ "deviceId": device, "message": message }))
}

fn post(url: &str, body: &Value) -> Result<Request, InvalidInput> {
    super::build_request(super::post(url, "application/json"), body.to_string().into(), "url")
}

/// Classifies a response.
#[must_use]
pub const fn classify(status: u16) -> Outcome {
    super::classify_status(status)
}
