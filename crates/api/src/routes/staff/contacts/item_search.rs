//! Searches the items that other systems have added to contacts, under the rules for contact history.

use axum::Json;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::search::Snippet;
use holdfast_api_types::time::Moment;
use holdfast_domain::contact::EntryId;
use holdfast_search::indexer::item_excerpts;
use holdfast_search::{Hit, Query, Request};
use serde::Serialize;
use utoipa::ToSchema;

use super::responses::ContactItem;
use crate::http::Params;
use crate::policy::contacts::ContactUser;
use crate::policy::search::params::{may_stop_counting, period, require_order, text_query};
use crate::policy::search::{HitPage, PAGE_SIZE_MAX_AND_DEFAULT, run_search};
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![search_contact_items]
}

/// A page of items.
#[derive(Serialize, ToSchema)]
struct FoundItems {
    items: Vec<FoundItem>,
    /// The number of matches on all pages.
    total: u64,
    /// True if counting stopped early, which `exact_total=false` allows. Otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    total_is_minimum: Option<bool>,
    /// Present while the index is being rebuilt: earlier items may be missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    complete_from: Option<Moment>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<String>,
}

/// An item and its contact.
#[derive(Serialize, ToSchema)]
struct FoundItem {
    at: Moment,
    item: ContactItem,
    contact_id: String,
    /// The contact's name, or else one of its identifiers.
    #[schema(required)]
    contact_name: Option<String>,
    /// Up to three excerpts of the title and text; empty without `q`.
    snippets: Vec<Snippet>,
}

/// Search the items of all contacts, newest first
///
/// `q` has the syntax of `GET /v1/records`; without it, all items are listed. A `from` or `to` without an offset
/// is in `zone`, or else in UTC. Agents must pass `through`, and get only the items of that conversation's
/// contact. A page can be shorter than `limit`; only a null `cursor` ends the list.
#[utoipa::path(get, path = "/v1/contacts/items", tag = "contacts",
    params(("q" = Option<String>, Query), ("contact_id" = Option<String>, Query), ("through" = Option<String>, Query),
        ("from" = Option<String>, Query), ("to" = Option<String>, Query), ("zone" = Option<String>, Query),
        ("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query), ("exact_total" = Option<bool>, Query)),
    responses((status = 200, body = FoundItems), (status = 403, description = "not_allowed"),
        (status = 503, description = "search_unavailable")))]
async fn search_contact_items(user: ContactUser, params: Params) -> Result<Json<FoundItems>, Problem> {
    let outcome = search(&user, &params).await;
    let HitPage { entries: items, cursor, coverage } =
        user.audited("item_search", user.readable_units().join(","), outcome)?;
    Ok(Json(FoundItems {
        items,
        total: coverage.total,
        total_is_minimum: coverage.total_is_minimum,
        complete_from: coverage.complete_from,
        cursor,
    }))
}

async fn search(user: &ContactUser, params: &Params) -> Result<HitPage<FoundItem>, Problem> {
    let detail = "`cursor` must be the value that the previous page returned.";
    let invalid = || Problem::field(Code::MalformedQuery, "cursor", detail);
    let after = params.text("cursor").map(|text| Hit::from_cursor(text).ok_or_else(invalid)).transpose()?;
    let query = text_query(&user.center, params)?;
    let (from, to) = period(params)?;
    require_order(from, to)?;
    let limit =
        params.number("limit")?.unwrap_or(PAGE_SIZE_MAX_AND_DEFAULT.1).clamp(1, PAGE_SIZE_MAX_AND_DEFAULT.0);

    let from = from.map(|from| from.0);
    let to = to.map(|to| to.0);
    let bounded = may_stop_counting(params)?;
    let request = Request { query: query.clone(), from, to, after, limit, bounded, ..Request::default() };
    let search = user.item_search(params, request).await?;
    let query = query.as_ref();
    run_search(&user.state, search, |id| visible_match(user, query, EntryId(u128::from_be_bytes(id)))).await
}

async fn visible_match(
    user: &ContactUser,
    query: Option<&Query>,
    id: EntryId,
) -> Result<Option<FoundItem>, Problem> {
    let Some((item, contact)) = user.item(id).await? else { return Ok(None) };
    let snippets = match query.map(|query| item_excerpts(query, &item, &user.center)) {
        Some(Some(excerpts)) => Snippet::for_item(excerpts),
        Some(None) => return Ok(None),
        None => Vec::new(),
    };
    let identifier = || contact.identifiers.first().map(|identifier| identifier.value.clone());
    let contact_name = contact.names.first().cloned().or_else(identifier);
    Ok(Some(FoundItem {
        at: Moment(item.at),
        item: (&item).into(),
        contact_id: contact.contact_id,
        contact_name,
        snippets,
    }))
}
