//! What a page shows before a chat starts: a service's title, form and opening status. Needs no token.

use axum::Json;
use axum::extract::Path;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_config::center::{Appearance, FIELD_KINDS, FormField};
use holdfast_integrations::push::vapid_public_key;
use serde::Serialize;
use utoipa::ToSchema;
use utoipa::openapi::{ObjectBuilder, Type};

use super::sessions::unknown_service;
use crate::http::Params;
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![show]
}

/// A service as customers see it.
#[derive(Serialize, ToSchema)]
#[schema(as = ServiceShown)]
struct ServiceJson<'a> {
    /// The service name, as used in `POST /v1/sessions`.
    service: &'a str,
    title: &'a str,
    /// Present if the service's widget is branded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    appearance: Option<AppearanceJson>,
    /// Fields of the pre-chat form.
    fields: Vec<FieldJson<'a>>,
    /// Whether it is within the opening hours.
    open: bool,
    /// When it opens next, while it is closed.
    #[schema(required)]
    opens_at: Option<Moment>,
    #[schema(required)]
    greeting: Option<String>,
    /// Present if the client should report its current page as the userdata `customer.page`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    track_page: Option<bool>,
    /// Whether a signed identity is required.
    identity: bool,
    /// Present if conversations stay open while the customer is away.
    #[serde(rename = "async", skip_serializing_if = "std::ops::Not::not")]
    is_async: bool,
    /// Present if the customer can reopen a closed conversation.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    reopen: bool,
    /// Present if the holder of a resume link can answer a closed conversation in a new one.
    #[serde(rename = "continue", skip_serializing_if = "std::ops::Not::not")]
    continues: bool,
    /// Present if the service takes a message while it is closed or no agent is available.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    leave_message: bool,
    /// Present if the reply to such a message is also sent to the customer's email address.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    reply_by_email: bool,
    /// Present if a chat follows its customer's signed identity to other devices.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    resume_by_identity: bool,
    /// Present if agents see the `preview` of a typing indicator. A client that sends one should say so.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    typing_preview: bool,
    /// Present if customers can search the service's articles.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    articles: bool,
    /// Present if Web Push is available: the `applicationServerKey` to subscribe with, in base64url.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    vapid_key: Option<String>,
}

/// The branding of a widget.
#[derive(Serialize, ToSchema)]
#[schema(as = AppearanceShown)]
struct AppearanceJson {
    /// An `https:` or `data:` URL of an image.
    #[schema(required)]
    logo: Option<String>,
    /// A color such as `#0b5f74`.
    #[schema(required)]
    accent: Option<String>,
    /// The text above the form.
    #[schema(required)]
    headline: Option<String>,
}

fn appearance_json(appearance: &Appearance, languages: &[&str]) -> AppearanceJson {
    AppearanceJson {
        logo: appearance.logo.clone(),
        accent: appearance.accent.clone(),
        headline: appearance.headline.as_ref().map(|label| label.text(languages.iter().copied()).to_owned()),
    }
}

/// One field of the form.
#[derive(Serialize, ToSchema)]
#[schema(as = FieldShown)]
struct FieldJson<'a> {
    /// Send `name`, `email` and `phone` in `contact`, and others in `data` as `customer.NAME`.
    name: &'a str,
    /// The displayed title.
    label: &'a str,
    #[schema(schema_with = field_kinds)]
    kind: &'static str,
    required: bool,
    /// Options of a `choice` field.
    choices: &'a [String],
}

fn field_kinds() -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(FIELD_KINDS.map(|(name, _)| name)))
}

/// Get a service's form, greeting and opening status
///
/// Labels use the first available language from `language` (such as `de-AT`) or `Accept-Language`.
#[utoipa::path(get, path = "/v1/services/{service}", tag = "services", security(()),
    params(("language" = Option<String>, Query)),
    responses((status = 200, body = ServiceJson), (status = 404, description = "no_service")))]
async fn show(
    state: SharedState,
    Path(name): Path<String>,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let center = state.center();
    let now = state.runtime.now();
    let (name, service) = center.services.get_key_value(&name).ok_or_else(unknown_service)?;
    let hours = center.hours_of(service);
    let leave_message = center.features(service).leave_message;
    let open = hours.is_none_or(|hours| hours.is_open(now));
    let accepted = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
    let languages: Vec<&str> =
        params.text("language").into_iter().chain(accepted_languages(accepted)).collect();
    let body = ServiceJson {
        service: name,
        title: service.title.as_deref().unwrap_or(name),
        appearance: service.appearance.as_ref().map(|appearance| appearance_json(appearance, &languages)),
        fields: service.fields.iter().map(|field| field_json(field, &languages)).collect(),
        open,
        opens_at: hours.filter(|_| !open).and_then(|hours| hours.next_open(now)).map(Moment),
        track_page: service.track_page.then_some(true),
        greeting: service.public_greeting(&languages),
        identity: !service.anonymous,
        is_async: service.asynchronous.enabled,
        reopen: service.asynchronous.allows_reopening(),
        continues: center.can_continue(service),
        leave_message,
        reply_by_email: leave_message && center.can_email(name),
        resume_by_identity: center.resumes_by_identity(service),
        typing_preview: service.typing_preview,
        articles: center.answers_from_articles(service),
        vapid_key: center.public_push(vapid_public_key).vapid_key,
    };
    Ok(Json(body).into_response())
}

/// The languages of an `Accept-Language` header, which browsers list in order of preference.
fn accepted_languages(accepted: Option<&str>) -> impl Iterator<Item = &str> {
    let ranges = accepted.unwrap_or_default().split(',');
    ranges.filter_map(|range| range.split(';').next()).map(str::trim)
}

fn field_json<'a>(field: &'a FormField, languages: &[&str]) -> FieldJson<'a> {
    FieldJson {
        name: &field.name,
        label: field.label.text(languages.iter().copied()),
        kind: FIELD_KINDS.iter().find(|(_, kind)| *kind == field.kind).map_or("text", |(word, _)| word),
        required: field.required,
        choices: &field.choices,
    }
}
