//! An agent's quiet hours, and the push notifications of their device.

use axum::Json;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_channel_adapters::push::web::Subscription;
use holdfast_config_store::accounts::preferences::{NotificationSettings, PushDevice, QuietTimes};
use holdfast_config_store::passwords::password_fingerprint;
use holdfast_integrations::push::staff::allowed_hosts;
use jiff::civil::Time;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::Caller;
use crate::resource::{Routes, SharedState, handlers};

/// A further device replaces the oldest.
const DEVICES_MAX: usize = 5;

pub(super) fn routes() -> Routes {
    handlers![show_notifications, set_quiet_hours, subscribe_staff_device, unsubscribe_staff_device]
}

/// When an agent gets no digests and no push notifications. What is still new is reported afterwards.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct QuietHours {
    /// An IANA time zone, such as `Europe/Berlin`.
    zone: String,
    /// The daily start, such as `18:00`.
    from: String,
    /// The daily end. If it equals `from`, only `days` are quiet.
    until: String,
    /// Up to six days that are quiet throughout, from 1 (Monday) to 7.
    days: Vec<u32>,
}

impl QuietHours {
    fn from_stored(quiet: &QuietTimes) -> Self {
        let [from, until] =
            [quiet.from_minute, quiet.until_minute].map(|it| format!("{:02}:{:02}", it / 60, it % 60));
        let days = (1..=7_u32).filter(|day| quiet.quiet_days_mask & (1 << *day) != 0).collect();
        Self { zone: quiet.time_zone.clone(), from, until, days }
    }

    fn parse(self) -> Result<QuietTimes, Problem> {
        let minutes = |field: &'static str, text: &str| match Time::strptime("%H:%M", text) {
            Ok(time) => {
                Ok(u32::from(time.hour().unsigned_abs()) * 60 + u32::from(time.minute().unsigned_abs()))
            }
            Err(_) => Err(Problem::malformed(field, "A time of day must be written like 18:00.")),
        };
        let from = minutes("from", &self.from)?;
        let until = minutes("until", &self.until)?;
        if TimeZone::get(&self.zone).is_err() {
            return Err(Problem::malformed(
                "zone",
                "The time zone must be an IANA name such as Europe/Berlin.",
            ));
        }
        if self.days.len() > 6 || self.days.iter().any(|day| !(1..=7).contains(day)) {
            return Err(Problem::malformed("days", "At most six days can be quiet, from 1 (Monday) to 7."));
        }
        let days = self.days.iter().fold(0_u32, |bits, day| bits | (1 << *day));
        Ok(QuietTimes { time_zone: self.zone, from_minute: from, until_minute: until, quiet_days_mask: days })
    }
}

/// How the caller is notified.
#[derive(Serialize, ToSchema)]
struct OwnNotifications {
    #[schema(required)]
    quiet_hours: Option<QuietHours>,
    /// The `applicationServerKey` with which a browser subscribes; null without `accounts.staff_push`.
    #[schema(required)]
    push_key: Option<String>,
}

/// Show how the caller is notified
#[utoipa::path(get, path = "/v1/agents/me/notifications", tag = "agents",
    responses((status = 200, body = OwnNotifications)))]
async fn show_notifications(state: SharedState, caller: Caller) -> Result<Json<OwnNotifications>, Problem> {
    let quiet_hours = caller
        .with_notification_settings(|row| row.quiet_times.as_ref().map(QuietHours::from_stored))
        .await?;
    let push_key = allowed_hosts(&state.center()).and_then(|_| caller.push_key());
    Ok(Json(OwnNotifications { quiet_hours, push_key }))
}

/// New quiet hours.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct QuietHoursChange {
    /// Null removes them.
    quiet_hours: Option<QuietHours>,
}

/// Set the caller's quiet hours
///
/// They delay email digests and push notifications.
#[utoipa::path(put, path = "/v1/agents/me/notifications", tag = "agents", request_body = QuietHoursChange,
    responses((status = 204)))]
async fn set_quiet_hours(caller: Caller, Body(body): Body<QuietHoursChange>) -> Result<StatusCode, Problem> {
    let quiet = body.quiet_hours.map(QuietHours::parse).transpose()?;
    caller.with_notification_settings(|row| row.quiet_times.clone_from(&quiet)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// A browser's `PushSubscription`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct StaffSubscription {
    endpoint: String,
    /// From its `keys`, in base64url.
    p256dh: String,
    /// From its `keys`, in base64url.
    auth: String,
}

/// Send push notifications to the caller's device
///
/// They continue after the token has expired, and end with a sign-out or a new password. An agent can have
/// five devices; a further one replaces the oldest. Requires `accounts.staff_push`.
#[utoipa::path(put, path = "/v1/agents/me/push", tag = "agents", request_body = StaffSubscription,
    responses((status = 204)))]
async fn subscribe_staff_device(
    state: SharedState,
    caller: Caller,
    Body(body): Body<StaffSubscription>,
) -> Result<StatusCode, Problem> {
    let (agent, name) = caller.agent()?;
    let center = state.center();
    let off =
        || Problem::malformed("endpoint", "Push notifications for staff require `accounts.staff_push`.");
    let allowed = allowed_hosts(&center).ok_or_else(off)?;
    let address = Subscription::new(&body.endpoint, &body.p256dh, &body.auth, &allowed)
        .map(|subscription| subscription.address())
        .map_err(|invalid| Problem::field(Code::Malformed, invalid.field, invalid.to_string()))?;
    let password =
        password_fingerprint(center.agents.get(agent).ok_or(Code::TokenExpired)?.effective_password_hash());
    let device =
        PushDevice { device_name: name.to_owned(), subscription: address, password_fingerprint: password };
    let subscribe = |row: &mut NotificationSettings| {
        if !row.devices.contains(&device) {
            row.devices.retain(|known| {
                known.device_name != device.device_name && known.subscription != device.subscription
            });
            row.devices.push(device.clone());
            let excess = row.devices.len().saturating_sub(DEVICES_MAX);
            row.devices.drain(..excess);
        }
    };
    caller.with_notification_settings(subscribe).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// End the push notifications of the caller's device
#[utoipa::path(delete, path = "/v1/agents/me/push", tag = "agents",
    responses((status = 204)))]
async fn unsubscribe_staff_device(caller: Caller) -> Result<StatusCode, Problem> {
    let (_, name) = caller.agent()?;
    caller.with_notification_settings(|row| row.devices.retain(|device| device.device_name != name)).await?;
    Ok(StatusCode::NO_CONTENT)
}
