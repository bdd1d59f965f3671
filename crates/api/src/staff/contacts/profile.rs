//! Searching, creating, reading and editing contacts.

use std::collections::BTreeSet;

use axum::Json;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use holdfast_base::types::SessionId;
use holdfast_config::center::Center;
use holdfast_conversation::contact::{
    Change, Identifier, IdentifierKind, SearchTerm, limits, search_identifiers,
};
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_store::store::contacts::ContactReader;

use super::bodies::{CreateContact, EditContact};
use super::errors::unavailable;
use super::history::newest_attributes;
use super::input::Sanitizer;
use super::responses::{Contact, ContactList, ContactWritten};
use crate::http::params::Given;
use crate::http::{Body, Key, Params};
use crate::policy::contacts::{ContactPath, ContactUser};
use crate::resource::{Routes, handlers};
use crate::staff::records::by_contact::contact_terms;

/// The search parameters, and the kind of identifier that each one finds.
const TERMS: [(&str, Option<IdentifierKind>); 4] = [
    ("q", None),
    ("email", Some(IdentifierKind::Email)),
    ("phone", Some(IdentifierKind::Phone)),
    ("customer", Some(IdentifierKind::Customer)),
];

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

/// The contacts of these units that match the request's search parameter.
pub async fn find_contacts(
    reader: &ContactReader,
    center: &Center,
    params: &Params,
    units: &[String],
) -> Result<Vec<holdfast_conversation::contact::Contact>, Problem> {
    let (kind, term) = search_term(params)?;
    let mut identifiers = typed_identifiers(center, kind, term);
    if kind.is_none() {
        identifiers.extend(signed_subjects(center, term));
    }
    if kind == Some(IdentifierKind::Phone) {
        return reader.search_phone(&identifiers, &term.typed, units).await.map_err(unavailable);
    }
    let name = kind.is_none().then_some(term.form.as_str());
    let search = reader.search(&identifiers, name, units);
    let terms = name.map(|name| contact_terms(center, name)).unwrap_or_default();
    if terms.len() < 2 {
        return search.await.map_err(unavailable);
    }
    // A name may be combined with an identifier, as in the history search.
    let (found, mut combined) =
        tokio::try_join!(search, reader.matching_any(&terms, units)).map_err(unavailable)?;
    combined.retain(|contact| SearchTerm::matching(&terms, contact).len() == terms.len());
    Ok(if found.is_empty() { combined } else { found })
}

/// The term as the `sub` of a signed identity, in each configured realm.
fn signed_subjects(center: &Center, term: &Given) -> Vec<Identifier> {
    let mut subjects = BTreeSet::new();
    for (name, service) in &center.services {
        if service.identity_key.is_some() || service.identity_realm.is_some() {
            let realm = service.identity_realm.as_deref().unwrap_or(name.as_str());
            subjects.extend([(realm, term.typed.trim()), (realm, term.form.trim())]);
        }
    }
    subjects.into_iter().map(|(realm, subject)| Identifier::identity(realm, subject)).collect()
}

/// The identifiers that a query parameter may stand for.
pub fn typed_identifiers(center: &Center, kind: Option<IdentifierKind>, term: &Given) -> Vec<Identifier> {
    // A plus is literal in a phone number or an email address, and otherwise a form-encoded space.
    let mut identifiers = search_identifiers(center, kind, &term.typed);
    let spaced = term
        .typed
        .strip_prefix('+')
        .map_or_else(|| term.form.clone(), |rest| format!("+{}", rest.replace('+', " ")));
    let mut others = search_identifiers(center, kind, &spaced);
    others.retain(|other| !identifiers.contains(other));
    identifiers.extend(others);
    identifiers
}

fn search_term(params: &Params) -> Result<(Option<IdentifierKind>, &Given), Problem> {
    let given = TERMS.iter().filter_map(|(name, kind)| Some((*name, *kind, params.given(name)?)));
    let mut given = given.filter(|(_, _, term)| !term.typed.trim().is_empty());
    let (Some((name, kind, term)), None) = (given.next(), given.next()) else {
        let detail = "Exactly one of `q`, `email`, `phone` and `customer` is required.";
        return Err(Problem::field(Code::MalformedQuery, "q", detail));
    };
    if term.typed.len() > limits::IDENTIFIER_BYTES {
        let detail = format!("`{name}` must have at most {} bytes.", limits::IDENTIFIER_BYTES);
        return Err(Problem::field(Code::MalformedQuery, name, detail));
    }
    Ok((kind, term))
}

/// Find or create a contact
///
/// The contact becomes visible in the unit. Only a new contact gets the attributes.
#[utoipa::path(post, path = "/v1/contacts", tag = "contacts", request_body = CreateContact,
    responses((status = 200, body = ContactWritten), (status = 422, description = "malformed_field")))]
async fn create_contact(
    user: ContactUser,
    key: Key,
    Body(body): Body<CreateContact>,
) -> Result<Json<ContactWritten>, Problem> {
    let id = key.id(&user.shared, body.id.as_deref())?;
    let unit = user.unit(body.unit.as_deref())?;
    let input = Sanitizer::new(&user.center, std::slice::from_ref(&unit));
    let identifiers = input.required_identifiers(&body.identifiers)?;
    let attributes = input.attributes("attributes", body.attributes)?;
    let written = user.change(id, Change::FindOrCreate { identifiers, attributes, unit }).await?;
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
    key: Key,
    params: Params,
    headers: HeaderMap,
    Body(body): Body<EditContact>,
) -> Result<Json<ContactWritten>, Problem> {
    let id = key.id(&user.shared, body.id.as_deref())?;
    let outcome = async {
        let target = user.editable(contact, &params).await?;
        let version = if_match(&headers).ok_or(Code::IfMatchRequired)?;
        let mut edit = Sanitizer::new(&user.center, &target.units).edit(body)?;
        edit.through = params.text("through").and_then(SessionId::parse);
        let change = Change::Edit { contact: target.id, version, edit: edit.clone() };
        let written = user.change(id.clone(), change).await?;
        user.staff.redirect_after_edit(&id, &target.contact, &edit).await?;
        Ok::<_, Problem>(written)
    };
    Ok(Json(user.audited("contact_edit", contact, outcome.await)?.into()))
}

/// A proxy that compresses responses makes their `ETag` weak.
pub fn if_match(headers: &HeaderMap) -> Option<u64> {
    headers.get(header::IF_MATCH)?.to_str().ok()?.trim_start_matches("W/").trim_matches('"').parse().ok()
}
