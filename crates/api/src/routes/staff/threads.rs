//! Threads: a conversation and those with which its customer reopened it.

use axum::Json;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::session::RecordHead;
use holdfast_base::types::SessionId;
use serde::Serialize;
use utoipa::ToSchema;

use super::workbins::paging;
use crate::http::Params;
use crate::policy::through::through_session;
use crate::policy::{Caller, Permission};
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![show_thread]
}

/// A page of a thread.
#[derive(Serialize, ToSchema)]
struct ThreadPage<'a> {
    /// The ID of the thread's first conversation.
    thread: String,
    /// Oldest first.
    records: Vec<RecordHead<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<&'a str>,
}

/// List the conversations of a thread
///
/// `thread` is the ID of any of its conversations. The caller must be able to read that one, or the one that
/// `through` names.
#[utoipa::path(get, path = "/v1/threads/{thread}", tag = "records",
    params(("through" = Option<String>, Query), ("limit" = Option<usize>, Query),
        ("cursor" = Option<String>, Query)),
    responses((status = 200, body = ThreadPage), (status = 404, description = "no_session")))]
async fn show_thread(caller: Caller, Path(named): Path<String>, params: Params) -> Result<Response, Problem> {
    caller.rights().require(Permission::OpenWorkbins)?;
    let named = SessionId::parse(&named).ok_or(Code::NoSession)?;
    let conversation = caller.session_permit(through_session(&params)?.unwrap_or(named)).await?;
    let readable = &conversation.summary().head;
    let first = readable.thread.unwrap_or(readable.id);
    if named != readable.id && named != first {
        let detail = "With `through`, `thread` must be the first conversation of that thread.";
        return Err(Problem::field(Code::NoSession, "thread", detail));
    }
    let page = conversation.thread_page(paging(&params)?).await?;
    let records = page.heads.iter().map(|(session, head)| RecordHead::new(*session, head)).collect();
    let cursor = page.cursor.as_deref();
    Ok(Json(ThreadPage { thread: first.to_string(), records, cursor }).into_response())
}
