//! The contact routes of one conversation: linking it to a contact, and its links to other systems.

use std::collections::BTreeMap;

use axum::Json;
use holdfast_api_types::errors::Problem;
use holdfast_base::types::{MessageId, SessionId};
use holdfast_config::center::flow::templates::TemplateContext;
use holdfast_domain::contact::{ChangeResult, Contact};
use holdfast_shard_api::Summary;

use super::bodies::IdentifySession;
use super::input::{Sanitizer, parse_contact_id};
use super::responses::{ContactWritten, CrmLinkJson, CrmLinks};
use crate::http::Body;
use crate::policy::contacts::ContactUser;
use crate::policy::{Caller, IdempotencyHeader, SessionPath};
use crate::resource::{Routes, SharedState, handlers};
use crate::responses::TemplateVars;

pub(super) fn routes() -> Routes {
    handlers![identify_session, list_crm_links]
}

/// Link a conversation to a contact
///
/// The link counts as verified and replaces any earlier one. Agents may link the conversations that they
/// hold, and supervisors any conversation of their units, also an archived one.
#[utoipa::path(post, path = "/v1/sessions/{session}/identify", tag = "contacts", request_body = IdentifySession,
    responses((status = 200, body = ContactWritten), (status = 404, description = "no_session, no_contact"),
        (status = 409, description = "on_hold"), (status = 422, description = "malformed_field")))]
async fn identify_session(
    user: ContactUser,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    Body(body): Body<IdentifySession>,
) -> Result<Json<ContactWritten>, Problem> {
    let id = key.message_id(&user.state, body.id.as_deref())?;
    let outcome = relink(&user, session, id, body).await;
    let target = match &outcome {
        Ok(written) => format!("{session} to {}", written.contact),
        Err(_) => session.to_string(),
    };
    Ok(Json(user.audited("contact_identify", target, outcome)?.into()))
}

async fn relink(
    user: &ContactUser,
    session: SessionId,
    id: MessageId,
    body: IdentifySession,
) -> Result<ChangeResult, Problem> {
    let target = user.linkable(session).await?;
    let (contact, identifiers) = match (body.contact_id, body.identifiers) {
        (Some(text), None) => {
            let requested = parse_contact_id("contact_id", &text)?;
            (Some(requested), Vec::new())
        }
        (None, Some(typed)) => (
            None,
            Sanitizer::new(&user.center, std::slice::from_ref(target.unit())).required_identifiers(&typed)?,
        ),
        _ => {
            let detail = "Exactly one of `contact_id` and `identifiers` is required.";
            return Err(Problem::malformed("contact_id", detail));
        }
    };
    user.relink(id, &target, contact, identifiers).await
}

/// List a conversation's links to other systems
///
/// Renders the `[crm_link]` sections of the conversation's unit. A link with an empty value is omitted.
#[utoipa::path(get, path = "/v1/sessions/{session}/links", tag = "contacts",
    responses((status = 200, body = CrmLinks), (status = 404, description = "no_session")))]
async fn list_crm_links(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Json<CrmLinks>, Problem> {
    caller.require_contact_features()?;
    let mut conversation = caller.session_permit(session).await?;
    conversation.apply_contact_link().await?;
    let center = state.center();
    let summary = conversation.summary();
    let context = link_context(summary, conversation.contact().await?);
    let configured = center.crm_links.iter().filter(|(_, link)| link.is_for(&summary.head.unit));
    let links = configured.filter_map(|(name, link)| {
        let url = context.render_link(&link.url).unwrap_or_else(|error| {
            tracing::warn!(%session, template = format!("crm_link.{name}"), %error, "a template failed");
            None
        });
        Some(CrmLinkJson { name: name.clone(), title: link.title.clone(), url: url? })
    });
    Ok(Json(CrmLinks { links: links.collect(), verified: summary.head.contact_verified }))
}

fn link_context(summary: &Summary, contact: Option<Contact>) -> TemplateContext {
    let head = &summary.head;
    let contact_id = head.contact_id.unwrap_or_else(|| head.id.into());

    let vars = TemplateVars::for_session(summary, "");
    let language = vars.language.clone();
    let mut context = vars.into_context();
    context.put_map("contact", link_attributes(&head.contact_attributes, contact.as_ref()));
    context.put("contact_id", contact_id.to_string());
    context.put("contact_tags", contact.map(|contact| contact.tags()).unwrap_or_default());
    context.put("tags", head.tags.clone());
    context.put("session", head.id.to_string());
    context.put("language", language);
    context.put("disposition", head.disposition.clone().unwrap_or_default());
    context.put("last_agent", head.last_agent.as_ref().map(|agent| agent.0.clone()).unwrap_or_default());
    context
}

/// Attributes that staff set win over the conversation's, and the contact's identifiers fill the gaps.
fn link_attributes(
    session_attributes: &BTreeMap<String, String>,
    contact: Option<&Contact>,
) -> BTreeMap<String, String> {
    let mut attributes = session_attributes.clone();
    attributes.retain(|_, value| !value.trim().is_empty());
    let Some(contact) = contact else { return attributes };
    for identifier in contact.identifiers().into_iter().filter(|identifier| identifier.scope.is_empty()) {
        attributes.entry(identifier.kind.name().to_owned()).or_insert(identifier.value);
    }
    attributes.extend(contact.attributes());
    attributes
}
