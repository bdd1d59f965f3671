//! A contact's history: its conversations in all services, and items from other systems.

use std::collections::BTreeMap;

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::session::RecordHead;
use holdfast_api_types::time::Moment;
use holdfast_domain::contact::{Change, limits};
use holdfast_store::contacts::{HistoryCursor, HistoryEntry};

use super::bodies::AddItem;
use super::input::Sanitizer;
use super::responses::{self, ContactHistory, ItemWritten};
use crate::http::{Body, Params};
use crate::policy::contacts::{ContactPath, ContactUser, ReadableContact};
use crate::policy::records::contact_links::fill_last_agent;
use crate::policy::{IdempotencyHeader, Permission};
use crate::resource::{Routes, handlers};

const DEFAULT_PAGE_SIZE: usize = 20;

pub(super) fn routes() -> Routes {
    handlers![get_contact_history, add_contact_item]
}

/// List a contact's conversations and items, newest first
///
/// Open conversations are included. A page can be shorter than `limit`; only a null `cursor` ends the list.
#[utoipa::path(get, path = "/v1/contacts/{contact}/history", tag = "contacts",
    params(("through" = Option<String>, Query), ("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query)),
    responses((status = 200, body = ContactHistory), (status = 404, description = "no_contact")))]
async fn get_contact_history(
    user: ContactUser,
    ContactPath(id): ContactPath,
    params: Params,
) -> Result<Response, Problem> {
    let detail = "`cursor` must be the value that the previous page returned.";
    let invalid = || Problem::field(Code::MalformedQuery, "cursor", detail);
    let cursor =
        params.text("cursor").map(|text| HistoryCursor::parse(text).ok_or_else(invalid)).transpose()?;
    let limit =
        params.number("limit")?.unwrap_or(DEFAULT_PAGE_SIZE).clamp(1, limits::HISTORY_ENTRIES_PER_PAGE);
    let contact = user.read(id, &params).await?;
    let mut page = user.history(&contact, limit, cursor, true).await?;
    for entry in &mut page.entries {
        if let HistoryEntry::Conversation { head, verified } = entry {
            (head.contact_id, head.contact_verified) = (Some(contact.id()), *verified);
            fill_last_agent(&user.center, head);
        }
    }
    let entries = page.entries.iter().map(entry_json).collect();
    Ok(Json(ContactHistory { entries, cursor: page.cursor.as_ref().map(ToString::to_string) })
        .into_response())
}

fn entry_json(entry: &HistoryEntry) -> responses::HistoryEntry<'_> {
    let (record, item) = match entry {
        HistoryEntry::Conversation { head, .. } => (Some(RecordHead::new(head.id, head)), None),
        HistoryEntry::Item(item) => (None, Some(item.into())),
    };
    responses::HistoryEntry { at: Moment(entry.at()), record, item }
}

/// The attributes of the newest conversation that the caller may read.
pub(super) async fn newest_attributes(
    user: &ContactUser,
    contact: &ReadableContact,
) -> Result<BTreeMap<String, String>, Problem> {
    let page = user.history(contact, 1, None, false).await?;
    Ok(match page.entries.into_iter().next() {
        Some(HistoryEntry::Conversation { head, .. }) => head.contact_attributes,
        Some(HistoryEntry::Item(_)) | None => BTreeMap::new(),
    })
}

/// Add an interaction from another system to a contact's history
///
/// For API keys. The contact is found by its identifiers, or created.
#[utoipa::path(post, path = "/v1/contacts/items", tag = "contacts", request_body = AddItem,
    responses((status = 200, body = ItemWritten), (status = 403, description = "not_allowed"),
        (status = 422, description = "malformed_field")))]
async fn add_contact_item(
    user: ContactUser,
    key: IdempotencyHeader,
    Body(body): Body<AddItem>,
) -> Result<Json<ItemWritten>, Problem> {
    user.caller.rights().require(Permission::AddItems)?;
    let id = key.message_id(&user.state, body.id.as_deref())?;
    let unit = user.resolve_unit(body.unit.as_deref())?;
    let input = Sanitizer::new(&user.center, std::slice::from_ref(&unit));
    let identifiers = input.required_identifiers(&body.identifiers)?;
    let item = input.item(&body, &unit)?;
    let written = user.submit_change(id, Change::AddItem { identifiers, item }).await?;
    let item_id = written.added_entry.ok_or(Code::Internal)?.to_string();
    user.audited(
        "contact_item",
        written.contact,
        Ok(Json(ItemWritten { contact_id: written.contact.to_string(), item_id })),
    )
}
