//! The configured channels with their health, for staff.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use futures_util::future::try_join_all;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_config::center::messaging::Channel;
use holdfast_integrations::channels::{ActivityTopic, ChannelFault, Channels, LatestActivity, is_expiring};
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::policy::{Caller, Permission};
use crate::resource::{Routes, SharedState, handlers};

pub(crate) fn routes() -> Routes {
    handlers![list_channels, list_review_emails, release_email]
}

/// The channels that the caller may see.
#[derive(Serialize, ToSchema)]
struct ChannelList {
    /// Ordered by name.
    channels: Vec<ChannelStatus>,
}

/// A channel and its health. Times are those of all nodes, to within a second.
#[derive(Serialize, ToSchema)]
struct ChannelStatus {
    name: String,
    /// The name to display.
    title: String,
    /// The provider, such as `whatsapp`.
    kind: &'static str,
    service: String,
    /// The address of an email channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    account: Option<String>,
    /// Whether it can write to an address that has never written.
    can_start: bool,
    /// The approved templates, with which a conversation can be started.
    templates: Vec<ChannelTemplateSummary>,
    status: ChannelHealth,
    /// When a customer's message was last stored.
    #[schema(required)]
    last_received_at: Option<Moment>,
    /// When the provider last accepted a message.
    #[schema(required)]
    last_sent_at: Option<Moment>,
    /// When a webhook request was last rejected for its signature.
    #[schema(required)]
    last_bad_signature_at: Option<Moment>,
    /// The error that causes the status, or else the latest failed send.
    #[schema(required)]
    last_error: Option<ChannelError>,
    /// The URL to enter at the provider; for admins.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    webhook_url: Option<String>,
}

/// An approved template.
#[derive(Serialize, ToSchema)]
struct ChannelTemplateSummary {
    /// The value of `template` in a request.
    key: String,
    language: String,
    /// The text with its placeholders `{{1}}`, `{{2}}` and so on.
    text: String,
    /// The number of values that it takes.
    placeholders: usize,
}

/// The health of a channel. It is `failing` or `credentials_rejected` from such an error until the next
/// accepted message, or the next delivered one if a receipt reported the error. It is `secrets_unreadable` if the
/// responding node cannot read its secret files, and `disconnected` if that node has no SMPP bind.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ChannelHealth {
    Ok,
    Failing,
    CredentialsRejected,
    CredentialsExpiring,
    SecretsUnreadable,
    Disconnected,
}

/// A failed send.
#[derive(Serialize, ToSchema)]
struct ChannelError {
    at: Moment,
    /// Such as `transient`, `auth_expired` or `recipient_unreachable`.
    class: String,
    /// A description with the provider's error code.
    detail: String,
    /// What the operator can do.
    #[schema(required)]
    fix: Option<String>,
}

/// List messaging channels
///
/// Staff see the channels of their units, and admins see all.
#[utoipa::path(get, path = "/v1/channels", tag = "channels", responses((status = 200, body = ChannelList)))]
async fn list_channels(state: SharedState, caller: Caller) -> Result<Json<ChannelList>, Problem> {
    let channels = state.channels.get().ok_or(Code::NotFound)?;
    let center = state.center();
    let rights = caller.rights();
    let now = state.runtime.now();
    let is_visible = |channel: &Channel| {
        let service = center.services.get(&channel.service);
        service.is_some_and(|service| rights.covers(Permission::SeeChannels, &service.unit, false))
    };
    let visible: BTreeMap<_, _> =
        center.configured_channels().filter(|(_, channel)| is_visible(channel)).collect();
    let reads: Vec<_> = visible.keys().map(|name| channels.latest_activity(name)).collect();
    let activities = try_join_all(reads).await.map_err(|_| Code::Unknown)?;
    let statuses = visible.into_iter().zip(activities).map(|((name, channel), activity)| ChannelStatus {
        webhook_url: rights
            .may(Permission::Administer)
            .then(|| webhook_url(channels, &center, name))
            .flatten(),
        ..status(&center, name, channel, health(&center, name, &activity, now), &activity)
    });
    let statuses = statuses.map(|status| with_bind_failure(status, channels, now));
    Ok(Json(ChannelList { channels: statuses.collect() }))
}

/// Emails that a person must check in the mailbox.
#[derive(Serialize, ToSchema)]
struct ReviewPage {
    /// Those that the server does not return, and then the newest 20 of the review and of the junk folder.
    emails: Vec<ReviewEmail>,
    /// Requests the next page.
    #[schema(required)]
    cursor: Option<String>,
}

/// An email that could not be read, or that counts as spam.
#[derive(Serialize, ToSchema)]
struct ReviewEmail {
    /// `too_large`, `too_complex`, `malformed`, `unreadable`, `no_sender`, `own_address`, `unknown_bounce`,
    /// `rejected`, `unavailable`, `fatal` (it has twice ended the process that read it), `spam` (staff have
    /// marked its sender) or `junk` (the mail server has sorted it out).
    reason: &'static str,
    /// Set if the caller may release it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    id: Option<String>,
    /// Where it is in the mailbox.
    folder: String,
    #[schema(required)]
    received_at: Option<Moment>,
    /// Masked, and only for supervisors. Null once its conversation is erased.
    #[schema(required)]
    from: Option<String>,
    /// Masked and redacted, and only for supervisors. Null once its conversation is erased.
    #[schema(required)]
    subject: Option<String>,
}

/// List the emails that a channel could not read
///
/// The list comes from the mail server, and includes its junk folder. To remove an entry, move or delete its email there.
#[utoipa::path(get, path = "/v1/channels/{name}/review", tag = "channels", params(("cursor" = Option<String>, Query)),
    responses((status = 200, body = ReviewPage), (status = 404, description = "no_channel")))]
async fn list_review_emails(
    caller: Caller,
    Path(name): Path<String>,
    params: Params,
) -> Result<Json<ReviewPage>, Problem> {
    let cursor = params.number("cursor")?;
    let (emails, next) = caller.skipped_emails(&name, cursor).await?;
    let emails = emails.into_iter().map(|email| ReviewEmail {
        reason: email.reason,
        id: email.release_id,
        folder: email.folder,
        received_at: email.arrived.map(Moment),
        from: email.from,
        subject: email.subject,
    });
    Ok(Json(ReviewPage { emails: emails.collect(), cursor: next.map(|cursor| cursor.to_string()) }))
}

/// Release an email that is not spam
///
/// Clears its sender's spam mark, and moves it to the inbox, where it is read as usual. For supervisors. A retry
/// after a success gets `not_found`.
#[utoipa::path(post, path = "/v1/channels/{name}/review/{id}/release", tag = "channels",
    responses((status = 204), (status = 404, description = "no_channel, not_found")))]
async fn release_email(
    caller: Caller,
    Path((name, id)): Path<(String, String)>,
) -> Result<StatusCode, Problem> {
    caller.release_email(&name, &id).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn with_bind_failure(status: ChannelStatus, channels: &Channels, now: Time) -> ChannelStatus {
    let Some(reason) = channels.bind_failure(&status.name) else { return status };
    let class = reason.class.name().to_owned();
    let detail = reason.to_string();
    let error = ChannelError { at: Moment(now), class, detail, fix: reason.fix };
    ChannelStatus { status: ChannelHealth::Disconnected, last_error: Some(error), ..status }
}

fn webhook_url(channels: &Channels, center: &Center, name: &str) -> Option<String> {
    let account = channels.account(center, name).ok()?;
    Some(account.adapter.setup(&channels.adapter_context(&account)).webhook_url).filter(|url| !url.is_empty())
}

fn status(
    center: &Center,
    name: &str,
    channel: &Channel,
    health: ChannelHealth,
    latest: &LatestActivity,
) -> ChannelStatus {
    let at = |topic| latest.get(topic).map(|activity| Moment(Time(activity.at)));
    let error = latest.fault().map(|(_, error)| error).or_else(|| latest.get(ActivityTopic::Failed));
    let templates = channel.templates.iter().map(|(key, template)| ChannelTemplateSummary {
        key: key.clone(),
        language: template.language.clone(),
        text: template.text.clone(),
        placeholders: template.placeholder_count(),
    });
    ChannelStatus {
        name: name.to_owned(),
        title: channel.title.as_deref().unwrap_or(name).to_owned(),
        kind: channel.kind().name(),
        service: channel.service.clone(),
        account: channel.mailbox().map(|mailbox| mailbox.address().to_owned()),
        can_start: center.can_start_outbound(channel),
        templates: templates.collect(),
        status: health,
        last_received_at: at(ActivityTopic::Received),
        last_sent_at: at(ActivityTopic::Sent),
        last_bad_signature_at: at(ActivityTopic::BadSignature),
        last_error: error.cloned().map(|error| ChannelError {
            at: Moment(Time(error.at)),
            class: error.class,
            detail: error.text,
            fix: error.fix,
        }),
        webhook_url: None,
    }
}

fn health(center: &Center, name: &str, latest: &LatestActivity, now: Time) -> ChannelHealth {
    let Some(channel) = center.channels.get(name) else { return ChannelHealth::SecretsUnreadable };
    match latest.fault() {
        Some((ChannelFault::Credentials, _)) => ChannelHealth::CredentialsRejected,
        Some((ChannelFault::Outage, _)) => ChannelHealth::Failing,
        None if is_expiring(channel, now) => ChannelHealth::CredentialsExpiring,
        None => ChannelHealth::Ok,
    }
}
