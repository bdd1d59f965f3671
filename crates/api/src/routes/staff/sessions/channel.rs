//! Tells staff what they can send on a conversation's channel.

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::channel::{OfferedTemplate, ReplyQuota, ReplyWindowState, SessionChannel};
use holdfast_api_types::time::Moment;
use holdfast_config::center::Center;
use holdfast_config::center::messaging::Channel;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::content::Template;
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::Summary;

use crate::policy::{Caller, SessionPath};
use crate::resource::{Routes, SharedState, handlers};
use crate::responses::TemplateVars;

pub(super) fn routes() -> Routes {
    handlers![session_channel]
}

/// Get a conversation's channel, and what the caller can send on it
#[utoipa::path(get, path = "/v1/sessions/{session}/channel", tag = "sessions",
    responses((status = 200, body = SessionChannel), (status = 404, description = "no_channel")))]
async fn session_channel(
    api: SharedState,

    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Response, Problem> {
    let center = api.center();
    let conversation = caller.session_permit(session).await?;
    let summary = conversation.summary();
    let (name, state) =
        summary.head.channel.as_deref().zip(summary.staffing.channel.as_deref()).ok_or(Code::NoChannel)?;
    let channel = center.configured_channel(name).ok_or(Code::NoChannel)?;
    let flags = conversation.address_flags().await?;
    let traits = api.channels.get().and_then(|channels| channels.traits_of(name, &state.reply_facts));
    let is_agent = is_human(&center, caller.actor());
    let window = channel.reply_window();
    let now = api.runtime.now();
    let address = ChannelAddress::new(channel.kind(), &state.reply_address);
    let response = SessionChannel {
        channel: name,
        kind: channel.kind().name(),
        title: channel.title.as_deref().unwrap_or(name),
        address: address.as_ref().map_or(state.reply_address.as_str(), ChannelAddress::key),
        paid: channel.is_paid(),
        receipts: traits.as_ref().is_some_and(|traits| traits.has_receipts),
        capabilities: traits.as_ref().map(|traits| (&traits.capabilities).into()),
        window: window.map(|window| ReplyWindowState {
            open: state.history.check_window(window, is_agent, now).is_ok(),
            closes_at: state.history.window_end(window, is_agent).map(Moment),
        }),
        quota: window
            .and_then(|window| window.messages_max)
            .map(|limit| ReplyQuota { limit, left: limit.saturating_sub(state.history.sent_since_inbound) }),
        opted_out: state.opted_out || flags.opted_out,
        blocked_until: flags.block.map(|block| Moment(block.until)),
        templates: templates(channel, summary),
        cc: channel.mailbox().is_some()
            && center.services.get(&summary.head.service).is_some_and(|it| center.takes_whole_emails(it)),
        hides_history: conversation.hides_history().await?,
        forwarded_from: summary.head.forwarded_from().map(|source| source.to_string()),
    };
    Ok(Json(response).into_response())
}

fn is_human(center: &Center, by: &Actor) -> bool {
    matches!(by, Actor::Staff(agent) if center.agents.get(agent).is_some_and(|agent| !agent.is_bot))
}

/// The templates, with the defaults that the summary's variables can fill in.
pub(in crate::routes::staff) fn templates<'a>(
    channel: &'a Channel,
    summary: &Summary,
) -> Vec<OfferedTemplate<'a>> {
    let context = TemplateVars::for_session(summary, "").into_context();
    let render = |default: &String| Some(Template::collapse_whitespace(&context.render(default).ok()?));
    let offered = channel.templates.iter().map(|(key, template)| {
        let default = |at: usize| template.values.get(at).and_then(render).unwrap_or_default();
        let values = (0..template.placeholder_count()).map(default).collect();
        OfferedTemplate { key, language: &template.language, text: &template.text, values }
    });
    offered.collect()
}
