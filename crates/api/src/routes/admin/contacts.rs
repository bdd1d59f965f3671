//! Finds the contact of a privacy request.

use axum::Json;
use holdfast_api_types::errors::Problem;
use holdfast_base::types::ContactId;
use holdfast_domain::contact::{Contact, Identifier};
use holdfast_history::claims;
use holdfast_shard_api::StaffRouter;
use holdfast_store::contacts::Hasher;
use holdfast_store::rows::ReadError;

use super::unavailable;
use crate::http::Params;
use crate::policy::contacts::find::{find_contacts, typed_identifiers};
use crate::policy::contacts::summary::ContactSummary;
use crate::policy::{AdminAccess, Staff};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::staff::contacts::ContactList;

const SESSIONS_PER_CLAIM_MAX: usize = 1_000;

pub(super) fn routes() -> Routes {
    handlers![search_all_contacts]
}

/// Search the contacts of all units
///
/// `q` is a contact ID, or a term as in `GET /v1/contacts`. It also finds the claims of signed identities,
/// whether or not their service trusts them. The results have only names and identifiers.
#[utoipa::path(get, path = "/v1/admin/contacts", tag = "admin", params(("q" = String, Query)),
    responses((status = 200, body = ContactList)))]
async fn search_all_contacts(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    params: Params,
) -> Result<Json<ContactList>, Problem> {
    let center = state.center();
    let reader = router.contacts();
    let named = match params.text("q").and_then(ContactId::parse) {
        Some(id) => reader.contact(id).await.map_err(unavailable)?,
        None => None,
    };
    let mut found = match named {
        Some(contact) => vec![contact],
        None => find_contacts(&reader, &center, &params, None).await?,
    };
    for name in ["q", "email", "phone", "customer"] {
        let identifiers = params.raw_value(name).map(|term| typed_identifiers(&center, None, term));
        add_claiming_contacts(&*router.0, &identifiers.unwrap_or_default(), &mut found)
            .await
            .map_err(unavailable)?;
    }
    state.audit_access(&caller.audit_event("contact_search").detail(format!("{} found", found.len())), true);
    Ok(Json(ContactList {
        contacts: found.iter().map(|contact| ContactSummary::new(contact, false)).collect(),
    }))
}

/// Adds the contacts of the conversations whose signed identity claims one of the identifiers.
async fn add_claiming_contacts(
    router: &dyn StaffRouter,
    identifiers: &[Identifier],
    found: &mut Vec<Contact>,
) -> Result<(), ReadError> {
    let (reader, rows, hasher) = (router.contacts(), router.journals().rows(), Hasher::new(&router.secret()));
    for identifier in identifiers {
        for session in
            claims::find(&*rows, &hasher, identifier).await?.into_iter().take(SESSIONS_PER_CLAIM_MAX)
        {
            let id = reader.link(session).await?.map_or(session.into(), |link| link.contact);
            if found.iter().all(|known| known.profile(id).is_none()) {
                found.extend(reader.contact(id).await?);
            }
        }
    }
    Ok(())
}
