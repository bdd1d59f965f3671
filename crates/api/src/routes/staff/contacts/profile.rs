//! Searching, creating, reading and editing contacts.

use axum::Json;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::SessionId;
use holdfast_domain::contact::Change;

use super::bodies::{CreateContact, EditContact};
use super::history::newest_attributes;
use super::input::Sanitizer;
use super::responses::{Contact, ContactList, ContactWritten};
use crate::http::{Body, Params};
use crate::policy::IdempotencyHeader;
use crate::policy::contacts::{ContactPath, ContactUser};
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![search_contacts, create_contact, get_contact, edit_contact]
}

/// Search contacts
///
/// Exactly one parameter is required. `q` tries all kinds of identifier, and the words of names or their start.
#[utoipa::path(get, path = "/v1/contacts", tag = "contacts",
    params(("q" = Option<String>, Query), ("email" = Option<String>, Query), ("phone" = Option<String>, Query),
        ("customer" = Option<String>, Query)),
    responses((status = 200, body = ContactList)))]
async fn search_contacts(user: ContactUser, params: Params) -> Result<Json<ContactList>, Problem> {
    Ok(Json(ContactList { contacts: user.search(&params).await? }))
}

/// Find or create a contact
///
/// The contact becomes visible in the unit. Only a new contact gets the attributes.
#[utoipa::path(post, path = "/v1/contacts", tag = "contacts", request_body = CreateContact,
    responses((status = 200, body = ContactWritten), (status = 422, description = "malformed_field")))]
async fn create_contact(
    user: ContactUser,
    key: IdempotencyHeader,
    Body(body): Body<CreateContact>,
) -> Result<Json<ContactWritten>, Problem> {
    let id = key.message_id(&user.state, body.id.as_deref())?;
    let unit = user.resolve_unit(body.unit.as_deref())?;
    let input = Sanitizer::new(&user.center, std::slice::from_ref(&unit));
    let identifiers = input.required_identifiers(&body.identifiers)?;
    let attributes = input.attributes("attributes", body.attributes)?;
    let written = user.submit_change(id, Change::FindOrCreate { identifiers, attributes, unit }).await?;
    user.audited("contact_create", written.contact, Ok(Json(written.into())))
}

/// Get a contact's profile
///
/// Agents must pass `through`: a conversation of this contact that they hold or are offered.
#[utoipa::path(get, path = "/v1/contacts/{contact}", tag = "contacts",
    params(("through" = Option<String>, Query)),
    responses((status = 200, body = Contact, headers(("ETag" = String))),
        (status = 403, description = "not_allowed"), (status = 404, description = "no_contact")))]
async fn get_contact(
    user: ContactUser,
    ContactPath(id): ContactPath,
    params: Params,
) -> Result<Response, Problem> {
    let contact = user.read(id, &params).await?;
    let (duplicates, attributes) =
        tokio::try_join!(user.duplicates(&contact), newest_attributes(&user, &contact))?;
    let profile = Contact::new(&contact, attributes, duplicates);
    Ok(([(header::ETAG, format!("\"{}\"", profile.version))], Json(profile)).into_response())
}

/// Change a contact's attributes, identifiers and tags
///
/// `If-Match` is the version that was read.
#[utoipa::path(patch, path = "/v1/contacts/{contact}", tag = "contacts", request_body = EditContact,
    params(("through" = Option<String>, Query), ("If-Match" = String, Header)),
    responses((status = 200, body = ContactWritten), (status = 404, description = "no_contact"),
        (status = 409, description = "on_hold"),
        (status = 412, description = "version_conflict"), (status = 422, description = "malformed_field, no_tag")))]
async fn edit_contact(
    user: ContactUser,
    ContactPath(contact): ContactPath,
    key: IdempotencyHeader,
    params: Params,
    headers: HeaderMap,
    Body(body): Body<EditContact>,
) -> Result<Json<ContactWritten>, Problem> {
    let id = key.message_id(&user.state, body.id.as_deref())?;
    let outcome = async {
        let target = user.editable(contact, &params).await?;
        let version = if_match(&headers).ok_or(Code::IfMatchRequired)?;
        let mut edit = Sanitizer::new(&user.center, &target.units).edit(body)?;
        edit.via_session = params.text("through").and_then(SessionId::parse);
        let change = Change::Edit { contact: target.id, version, edit: edit.clone() };
        let written = user.submit_change(id.clone(), change).await?;
        user.caller.readdress_after_edit(&id, &target.contact, &edit).await?;
        Ok::<_, Problem>(written)
    };
    Ok(Json(user.audited("contact_edit", contact, outcome.await)?.into()))
}

/// A proxy that compresses responses makes their `ETag` weak.
pub fn if_match(headers: &HeaderMap) -> Option<u64> {
    headers.get(header::IF_MATCH)?.to_str().ok()?.trim_start_matches("W/").trim_matches('"').parse().ok()
}
