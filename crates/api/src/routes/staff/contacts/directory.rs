//! The list of all contacts.

use axum::Json;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::ContactId;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::policy::contacts::ContactUser;
use crate::policy::contacts::summary::ContactSummary;
use crate::resource::{Routes, handlers};

const PAGE_DEFAULT: usize = 50;
const PAGE_MAX: usize = 250;

pub(super) fn routes() -> Routes {
    handlers![list_contacts]
}

/// A page of all contacts.
#[derive(Serialize, ToSchema)]
struct ContactPage {
    contacts: Vec<ContactSummary>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<String>,
}

/// List the contacts of the caller's units
///
/// For supervisors. Contacts are ordered by ID, and `limit` is at most 250. A page can be short or empty and
/// still have a `cursor`.
#[utoipa::path(get, path = "/v1/contacts/directory", tag = "contacts",
    params(("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query)),
    responses((status = 200, body = ContactPage), (status = 403, description = "not_allowed")))]
async fn list_contacts(user: ContactUser, params: Params) -> Result<Json<ContactPage>, Problem> {
    let invalid =
        || Problem::field(Code::MalformedQuery, "cursor", "`cursor` must be that of the previous page.");
    let after = params.text("cursor").map(|text| ContactId::parse(text).ok_or_else(invalid)).transpose()?;
    let limit = params.number("limit")?.unwrap_or(PAGE_DEFAULT).clamp(1, PAGE_MAX);
    let (contacts, next) = user.browse(after, limit).await?;
    Ok(Json(ContactPage { contacts, cursor: next.map(|id| id.to_string()) }))
}
