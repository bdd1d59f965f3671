//! Turns the push keys in a GMS client's userdata into a delivery target.

use holdfast_api_types::errors::Problem;
use holdfast_api_types::push::{PushKind, PushRegistration};
use holdfast_domain::session::PUSH_WHILE_PRESENT;
use holdfast_domain::session::input::Act;
use holdfast_shard_api::RequestError;

use super::chat::Chat;
use super::form::Form;
use crate::policy::ApiState;
use crate::routes::customer::notifications;

/// A GMS chat has one device, which a new registration replaces.
const DEVICE: &str = "gms";

/// Registers the device that the form names, if any. GMS clients cannot be told that push is unavailable, so
/// an unknown, unconfigured or invalid device is dropped.
pub async fn register(state: &ApiState, chat: &Chat, form: &Form) -> Result<(), Problem> {
    let Some((registration, is_subscription)) = registration(form) else { return Ok(()) };
    let Ok(mut target) = notifications::push_target(state, chat.party, DEVICE.into(), registration) else {
        return Ok(());
    };
    if is_subscription {
        target.details.insert(PUSH_WHILE_PRESENT.into(), String::new());
    }
    match notifications::ask(state, chat.session, chat.party, Act::AddDeliveryTarget(Box::new(target))).await
    {
        // The flow may have closed the chat already.
        Ok(()) | Err(RequestError::Rejected(_)) => Ok(()),
        Err(error) => Err(error.into()),
    }
}

/// The device, and whether it is a REST client's subscription, which replaces polling.
fn registration(form: &Form) -> Option<(PushRegistration, bool)> {
    let get = |name: &str| form.data().filter(|(key, _)| *key == name).last().map(|(_, value)| value);
    let is_subscription = get("GCTI_Chat_PushSubscribe").is_some_and(|on| on.eq_ignore_ascii_case("true"));
    let (kind, token) = if is_subscription {
        (get("GCTI_GMS_PushDeviceType")?, get("GCTI_GMS_PushDeviceId")?)
    } else {
        (get("push_notification_type")?, get("push_notification_deviceid")?)
    };
    let kind = match kind.to_ascii_lowercase().as_str() {
        "fcm" | "gcm" | "android" => PushKind::Fcm,
        "ios" => PushKind::Apns,
        "customhttp" => PushKind::Custom,
        _ => return None,
    };
    let token = Some(token.to_owned());
    Some((
        PushRegistration { kind, endpoint: None, keys: None, expiration_time: None, token },
        is_subscription,
    ))
}
