//! The configured names that a desktop offers in its selection lists.

use std::collections::BTreeSet;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_config::center::messaging::Channel;
use holdfast_config::center::{Center, Service};
use serde::Serialize;
use utoipa::ToSchema;
use xxhash_rust::xxh3::xxh3_64;

use super::colleagues::AgentChoice;
use crate::http::Params;
use crate::policy::{Caller, Roster};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![list]
}

/// Options for selection lists.
#[derive(Serialize, ToSchema)]
struct Choices<'a> {
    /// Version of the configuration.
    version: u64,
    /// With `agents=none`: the value for `unless`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    revision: Option<String>,
    /// Always true.
    contacts: bool,
    /// Always true.
    redact_fields: bool,
    /// Always true.
    corrections: bool,
    /// The caller's units.
    units: Vec<UnitChoice<'a>>,
    /// Their queues.
    queues: Vec<QueueChoice<'a>>,
    /// Agents of those units.
    agents: Vec<AgentChoice<'a>>,
    /// The tags that they may set.
    tags: Vec<TagChoice<'a>>,
    /// The titles of their actions.
    actions: Vec<ActionTitle<'a>>,
    /// Their services.
    services: Vec<ServiceChoice<'a>>,
    /// The messaging channels of those services.
    channels: Vec<ChannelChoice<'a>>,
    /// Default not-ready reasons.
    reasons: Vec<&'a str>,
}

#[derive(Serialize, ToSchema)]
struct UnitChoice<'a> {
    unit: &'a str,
    title: &'a str,
}

#[derive(Serialize, ToSchema)]
struct QueueChoice<'a> {
    queue: &'a str,
    title: &'a str,
    unit: &'a str,
    /// Whether its agents may pull conversations from it.
    pull: bool,
}

#[derive(Serialize, ToSchema)]
struct TagChoice<'a> {
    tag: &'a str,
    title: &'a str,
    /// The caller's units that may set it.
    units: Vec<&'a str>,
}

#[derive(Serialize, ToSchema)]
struct ActionTitle<'a> {
    action: &'a str,
    title: &'a str,
}

#[derive(Serialize, ToSchema)]
struct ServiceChoice<'a> {
    service: &'a str,
    title: &'a str,
    unit: &'a str,
    queue: &'a str,
    /// Allowed disposition codes; empty allows any.
    dispositions: &'a [String],
    /// The flow steps to which its conversations can be transferred.
    steps: Vec<StepChoice<'a>>,
    /// Whether its conversations can be parked.
    #[serde(rename = "async")]
    is_async: bool,
    /// Whether it takes messages. A left message can be parked too.
    leave_message: bool,
    /// Whether its asynchronous conversations enter the team inbox.
    inbox: bool,
    /// Whether agents get suggested articles.
    assist: bool,
    /// Whether they also get drafts, summaries and translations.
    assist_model: bool,
    /// The default time until a parked conversation is due, in seconds.
    park_for_s: u64,
    /// How long an agent can retract a web message, in seconds; 0 if retraction is off.
    retract_within_s: u64,
}

#[derive(Serialize, ToSchema)]
struct ChannelChoice<'a> {
    channel: &'a str,
    /// The provider, such as `whatsapp`. `twilio` and `smpp` carry SMS.
    kind: &'a str,
    title: &'a str,
    service: &'a str,
    /// Whether staff can write to an address that has never written.
    can_start: bool,
    /// Whether text needs a recent message from the customer. Templates do not.
    has_window: bool,
    templates: Vec<TemplateChoice<'a>>,
}

#[derive(Serialize, ToSchema)]
struct TemplateChoice<'a> {
    key: &'a str,
    language: &'a str,
    /// The text with its placeholders `{{1}}`, `{{2}}` and so on.
    text: &'a str,
    /// The configured defaults of the first placeholders, such as `{{ nick }}`.
    defaults: &'a [String],
}

fn channels<'a>(center: &'a Center, units: &[String]) -> Vec<ChannelChoice<'a>> {
    let is_own = |channel: &Channel| {
        center.services.get(&channel.service).is_some_and(|service| units.contains(&service.unit))
    };
    let own = center.configured_channels().filter(|(_, channel)| is_own(channel));
    own.map(|(name, channel)| channel_choice(center, name, channel)).collect()
}

fn channel_choice<'a>(center: &Center, name: &'a str, channel: &'a Channel) -> ChannelChoice<'a> {
    let templates = channel.templates.iter().map(|(key, template)| TemplateChoice {
        key,
        language: &template.language,
        text: &template.text,
        defaults: &template.values,
    });
    ChannelChoice {
        channel: name,
        kind: channel.kind().name(),
        title: channel.title.as_deref().unwrap_or(name),
        service: &channel.service,
        can_start: center.can_start_outbound(channel),
        has_window: channel.reply_window().is_some(),
        templates: templates.collect(),
    }
}

#[derive(Serialize, ToSchema)]
struct StepChoice<'a> {
    step: &'a str,
    title: &'a str,
}

fn steps<'a>(center: &'a Center, service: &Service) -> Vec<StepChoice<'a>> {
    let flow = service.flow.as_ref().and_then(|name| center.flows.get(name));
    let steps = flow.into_iter().flat_map(|flow| &flow.steps);
    steps.filter_map(|step| Some(StepChoice { step: &step.name, title: step.title.as_deref()? })).collect()
}

/// List options for transfers, dispositions and status
///
/// Units, queues, agents, services with their dispositions, channels and not-ready reasons, within the caller's
/// units.
#[utoipa::path(get, path = "/v1/choices", tag = "agents",
    params(
        ("agents" = Option<String>, Query, description = "`none` omits them; see `GET /v1/colleagues`"),
        ("unless" = Option<String>, Query, description = "With `agents=none`: the client's `revision`")),
    responses((status = 200, body = Choices), (status = 204, description = "That revision is current")))]
async fn list(state: SharedState, roster: Roster, caller: Caller, params: Params) -> Response {
    let center = state.center();
    let units = caller.units();
    if params.text("agents") != Some("none") {
        let index = roster.availability(&state).await;
        let agents =
            center.agents.iter().filter(|(_, agent)| agent.units.iter().any(|it| units.contains(it)));
        let agents = agents.map(|(id, agent)| AgentChoice::new(id, agent, &index)).collect();
        return Json(Choices { agents, ..choices(&center, units) }).into_response();
    }
    // Single sign-on adds accounts and changes rights without a new version. Absences need none either.
    let absences: Vec<_> =
        center.agents.iter().filter_map(|(id, agent)| Some((id, agent.away_until.as_ref()?))).collect();
    let caller = (caller.rights().account(), caller.grant.rights_fingerprint);
    let inputs =
        (env!("CARGO_PKG_VERSION"), center.version, center.level, center.agents.len(), caller, absences);
    let revision = format!("{:016x}", xxh3_64(format!("{inputs:?}").as_bytes()));
    if params.text("unless") == Some(revision.as_str()) {
        return StatusCode::NO_CONTENT.into_response();
    }
    Json(Choices { revision: Some(revision), ..choices(&center, units) }).into_response()
}

fn tags<'a>(center: &'a Center, units: &[String]) -> Vec<TagChoice<'a>> {
    let choices = center.tags.iter().map(|(tag, known)| {
        let own = center.units.keys().filter(|unit| units.contains(unit) && known.is_for(unit));
        TagChoice {
            tag,
            title: known.title.as_deref().unwrap_or(tag),
            units: own.map(String::as_str).collect(),
        }
    });
    choices.filter(|choice| !choice.units.is_empty()).collect()
}

fn choices<'a>(center: &'a Center, units: &[String]) -> Choices<'a> {
    let is_own_unit = |unit: &String| units.contains(unit);
    let of_units = || center.units.iter().filter(|(name, _)| is_own_unit(name));
    let queues = center.queues.iter().filter(|(_, queue)| is_own_unit(&queue.unit));
    let services = center.services.iter().filter(|(_, service)| is_own_unit(&service.unit));
    let actions = center.actions.iter().filter(|(_, action)| action.units.iter().any(is_own_unit));
    let reasons: BTreeSet<&str> =
        of_units().flat_map(|(_, unit)| unit.reasons.iter().map(String::as_str)).collect();
    Choices {
        version: center.version,
        revision: None,
        tags: tags(center, units),
        actions: actions.map(|(action, known)| ActionTitle { action, title: &known.title }).collect(),
        contacts: true,
        redact_fields: true,
        corrections: true,
        units: of_units().map(|(unit, known)| UnitChoice { unit, title: &known.title }).collect(),
        queues: queues
            .map(|(queue, known)| QueueChoice {
                queue,
                title: known.title.as_deref().unwrap_or(queue),
                unit: &known.unit,
                pull: known.pull,
            })
            .collect(),
        agents: Vec::new(),
        services: services
            .map(|(service, known)| ServiceChoice {
                service,
                title: known.title.as_deref().unwrap_or(service),
                unit: &known.unit,
                queue: &known.queue,
                dispositions: &known.dispositions,
                steps: steps(center, known),
                is_async: known.asynchronous.enabled,
                leave_message: center.features(known).leave_message,
                inbox: center.features(known).has_inbox,
                park_for_s: known.asynchronous.park_for / 1_000,
                assist: known.assist,
                assist_model: known.assist && known.assist_model.is_some(),
                retract_within_s: known.retract_within / 1_000,
            })
            .collect(),
        channels: channels(center, units),
        reasons: reasons.into_iter().collect(),
    }
}
