//! How a reply would reach the customer of a listed conversation, or why it would not.

use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::channel::OfferedTemplate;
use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_domain::session::Recipient;
use holdfast_shard_api::Summary;
use serde::Serialize;
use utoipa::ToSchema;

use super::service;
use crate::policy::{Caller, FollowUpPermit, ThreadEnd};
use crate::routes::staff::sessions::channel::templates;

/// How a reply reaches the customer.
#[derive(Serialize, ToSchema)]
pub(super) struct FollowUpReach<'a> {
    via: Via,
    /// Why there is no better way; absent for `channel`, and for `email` unless the last one failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    obstacle: Option<Obstacle>,
    /// With `template`: the channel's templates.
    templates: Vec<OfferedTemplate<'a>>,
}

/// `channel`: as any message. `template`: only as an approved template. `email`: by email and in the widget.
/// `widget`: only if the customer returns to the widget. `none`: a reply is rejected.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = FollowUpVia)]
pub(super) enum Via {
    Channel,
    Template,
    Email,
    Widget,
    None,
}

/// What keeps a reply from the customer. `session_open`: the thread has an open conversation, where the reply
/// belongs. `unconfigured`: the channel no longer exists, or the unit has no service.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = FollowUpObstacle)]
pub(super) enum Obstacle {
    SessionOpen,
    Unconfigured,
    OptedOut,
    Blocked,
    ReplyWindowClosed,
    NoEmailAddress,
    NoMailServer,
    NoPublicUrl,
    EmailBounced,
    EmailFailed,
}

pub(super) async fn determine<'a>(
    center: &'a Center,
    caller: &Caller,
    permit: &FollowUpPermit<'_>,
    end: &ThreadEnd,
    now: Time,
) -> Result<FollowUpReach<'a>, Problem> {
    let head = &permit.summary().head;
    let without_templates = |(via, obstacle)| Ok(FollowUpReach { via, obstacle, templates: Vec::new() });
    let impossible = |obstacle| without_templates((Via::None, Some(obstacle)));
    if end.last.head.closed_at.is_none() {
        return impossible(Obstacle::SessionOpen);
    }
    if service::reply_service(center, caller, head).is_none() {
        return impossible(Obstacle::Unconfigured);
    }
    let Some((name, state)) = head.channel.as_deref().zip(end.last.staffing.channel.as_deref()) else {
        return without_templates(on_web(center, caller, permit.summary()));
    };
    let Some(channel) = center.configured_channel(name) else { return impossible(Obstacle::Unconfigured) };
    let flags = permit.address_flags(name, &state.reply_address).await?;
    if flags.opted_out {
        return impossible(Obstacle::OptedOut);
    }
    if flags.block.is_some() {
        return impossible(Obstacle::Blocked);
    }
    if channel.reply_window().is_none_or(|window| state.history.check_window(window, true, now).is_ok()) {
        return without_templates((Via::Channel, None));
    }
    let templates = templates(channel, permit.summary());
    let via = if templates.is_empty() { Via::None } else { Via::Template };
    Ok(FollowUpReach { via, obstacle: Some(Obstacle::ReplyWindowClosed), templates })
}

pub(super) fn on_web(center: &Center, caller: &Caller, summary: &Summary) -> (Via, Option<Obstacle>) {
    let service =
        service::reply_service(center, caller, &summary.head).and_then(|name| center.services.get(name));
    match &summary.recipient {
        Some(Recipient { has_bounced: true, .. }) => (Via::Widget, Some(Obstacle::EmailBounced)),
        Some(Recipient { has_usable_email: false, .. }) | None => {
            (Via::Widget, Some(Obstacle::NoEmailAddress))
        }
        Some(_) if service.is_some_and(|service| center.lacks_resume_links(service)) => {
            (Via::Widget, Some(Obstacle::NoPublicUrl))
        }
        Some(customer)
            if service.map_or(center.mail.as_ref(), |service| center.web_mail(service)).is_some() =>
        {
            (Via::Email, customer.has_email_failed.then_some(Obstacle::EmailFailed))
        }
        Some(_) => (Via::Widget, Some(Obstacle::NoMailServer)),
    }
}
