//! Finds the contact of a privacy request.

use axum::Json;
use holdfast_base::types::ContactId;
use holdfast_outbound::json::errors::Problem;

use super::{require_level, unavailable};
use crate::auth::Staff;
use crate::http::Params;
use crate::policy::AdminAccess;
use crate::resource::{Routes, SharedState, handlers};
use crate::staff::contacts::{ContactList, ContactSummary, find_contacts};

pub(super) fn routes() -> Routes {
    handlers![search_all_contacts]
}

/// Search the contacts of all units
///
/// `q` is a contact ID, or a term as in `GET /v1/contacts`. The results have only names and identifiers.
#[utoipa::path(get, path = "/v1/admin/contacts", tag = "admin", params(("q" = String, Query)),
    responses((status = 200, body = ContactList), (status = 409, description = "level_too_low")))]
async fn search_all_contacts(
    shared: SharedState,
    router: AdminAccess,
    caller: Staff,
    params: Params,
) -> Result<Json<ContactList>, Problem> {
    let center = shared.center();
    let reader = router.contacts();
    require_level(&center)?;
    let named = match params.text("q").and_then(ContactId::parse) {
        Some(id) => reader.contact(id).await.map_err(unavailable)?,
        None => None,
    };
    let units: Vec<_> = center.units.keys().cloned().collect();
    let found = match named {
        Some(contact) => vec![contact],
        None => find_contacts(&reader, &center, &params, &units).await?,
    };
    shared.audit_access(&caller.event("contact_search").detail(format!("{} found", found.len())), true);
    Ok(Json(ContactList {
        contacts: found.iter().map(|contact| ContactSummary::new(contact, false)).collect(),
    }))
}
