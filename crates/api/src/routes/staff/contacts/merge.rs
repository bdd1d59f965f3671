//! Merging two contacts, and undoing a merge.

use axum::Json;
use holdfast_api_types::errors::Problem;
use holdfast_domain::contact::Change;

use super::bodies::{MergeContact, SplitContact};
use super::input::{Sanitizer, parse_contact_id};
use super::responses::ContactWritten;
use crate::http::{Body, Params};
use crate::policy::IdempotencyHeader;
use crate::policy::contacts::{ContactPath, ContactUser};
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![merge_contacts, split_contact]
}

/// Merge another contact into this one
///
/// The other contact's ID keeps working and leads here. An agent's `through` may belong to either contact.
#[utoipa::path(post, path = "/v1/contacts/{contact}/merge", tag = "contacts", request_body = MergeContact,
    params(("through" = Option<String>, Query)),
    responses((status = 200, body = ContactWritten), (status = 404, description = "no_contact"),
        (status = 409, description = "same_contact")))]
async fn merge_contacts(
    user: ContactUser,
    ContactPath(contact): ContactPath,
    key: IdempotencyHeader,
    params: Params,
    Body(body): Body<MergeContact>,
) -> Result<Json<ContactWritten>, Problem> {
    let id = key.message_id(&user.state, body.id.as_deref())?;
    let from = parse_contact_id("from", &body.from)?;
    let outcome = async {
        let [target, source] = user.editable_pair([contact, from], &params).await?;
        let values = Sanitizer::new(&user.center, &target.units).attributes("values", body.values)?;
        user.submit_change(
            id,
            Change::Merge { contact: target.id, from: source.id, chosen_attributes: values },
        )
        .await
    };
    Ok(Json(user.audited("contact_merge", format!("{from} into {contact}"), outcome.await)?.into()))
}

/// Undo a merge
///
/// The member gets back its identifiers, attributes, notes and history.
#[utoipa::path(post, path = "/v1/contacts/{contact}/split", tag = "contacts", request_body = SplitContact,
    params(("through" = Option<String>, Query)),
    responses((status = 200, body = ContactWritten), (status = 404, description = "no_contact"),
        (status = 409, description = "not_merged, on_hold")))]
async fn split_contact(
    user: ContactUser,
    ContactPath(contact): ContactPath,
    key: IdempotencyHeader,
    params: Params,
    Body(body): Body<SplitContact>,
) -> Result<Json<ContactWritten>, Problem> {
    let id = key.message_id(&user.state, body.id.as_deref())?;
    let member = parse_contact_id("member", &body.member)?;
    let outcome = async {
        let [target, _] = user.editable_pair([contact, member], &params).await?;
        user.submit_change(id, Change::Split { contact: target.id, member }).await
    };
    Ok(Json(user.audited("contact_split", format!("{member} from {contact}"), outcome.await)?.into()))
}
