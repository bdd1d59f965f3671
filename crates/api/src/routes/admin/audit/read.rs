//! `GET /v1/admin/audit`, as JSON or CSV.

use std::sync::Arc;

use axum::Json;
use axum::body::Body;
use axum::http::{HeaderName, header};
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt as _, stream};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_audit::{Cursor, Entry, Filter, Outcome, Page, query};
use holdfast_statistics::reports::table::csv::{BYTE_ORDER_MARK, SEPARATORS, escape_formulas};
use holdfast_store::rows::{ReadError, Rows};
use jiff::tz::TimeZone;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::http::params::BOOL_VALUES;
use crate::policy::{AdminAccess, Staff};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::unavailable;

/// The default and the largest size of a page.
const DEFAULT_ENTRIES: usize = 100;
const MAX_ENTRIES: usize = 1_000;

const NEXT_CURSOR: HeaderName = HeaderName::from_static("x-next-cursor");

const CSV_HEADERS: [(HeaderName, &str); 2] = [
    (header::CONTENT_TYPE, "text/csv; charset=utf-8"),
    (header::CONTENT_DISPOSITION, "attachment; filename=\"audit.csv\""),
];

const COLUMNS: [&str; 10] =
    ["at", "actor", "action", "object", "detail", "outcome", "count", "address", "node", "request_id"];

pub(in crate::routes::admin) fn routes() -> Routes {
    handlers![read_audit_log]
}

/// A page of the audit log.
#[derive(Serialize, ToSchema)]
struct AuditPage {
    /// Newest first.
    entries: Vec<AuditEntry>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<String>,
}

/// One action. Fields that do not apply are empty.
#[derive(Serialize, ToSchema)]
struct AuditEntry {
    at: Moment,
    /// `agent:NAME`, `key:NAME`, `system` or `anonymous`.
    actor: String,
    /// Such as `sign_in`. Later releases add actions.
    action: String,
    /// The id of a conversation or contact, or a name.
    object: String,
    /// Counts, versions and further ids.
    detail: String,
    outcome: AuditOutcome,
    /// How many occurrences the entry stands for; in a `gap` entry, how many were lost.
    count: u64,
    /// The client's IP address.
    address: String,
    /// The node that recorded the entry.
    node: String,
    /// The request's `x-request-id`.
    request_id: String,
}

/// A change has two entries: `requested`, and then its result. After `unknown`, it may have taken effect.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum AuditOutcome {
    Requested,
    Done,
    Rejected,
    Unknown,
}

impl AuditOutcome {
    const fn name(self) -> &'static str {
        match self {
            Self::Requested => "requested",
            Self::Done => "done",
            Self::Rejected => "rejected",
            Self::Unknown => "unknown",
        }
    }
}

impl From<Entry> for AuditEntry {
    fn from(entry: Entry) -> Self {
        let Entry {
            at,
            actor,
            action,
            object,
            detail,
            outcome,
            count,
            client_address: address,
            node,
            request_id,
            ..
        } = entry;
        let outcome = match outcome {
            Outcome::Requested => AuditOutcome::Requested,
            Outcome::Done => AuditOutcome::Done,
            Outcome::Rejected => AuditOutcome::Rejected,
            Outcome::Unknown => AuditOutcome::Unknown,
        };
        Self { at: Moment(at), actor, action, object, detail, outcome, count, address, node, request_id }
    }
}

/// Read the audit log, newest first
///
/// An entry must match all filters: `from` and `to` (a date means the whole UTC day), `actor` (with or without
/// `agent:` or `key:`), `action`, and `object` (a name, or the id of a conversation or contact). `limit` is 1 to
/// 1,000, by default 100. The work for one page is bounded, so a page can be empty and still have a `cursor`.
///
/// `format=csv` returns all matches, or one page if `limit` or `cursor` is given; the next cursor is then in the
/// `x-next-cursor` header. `separator` is `comma`, `semicolon` or `tab`. `bom=true` adds the byte order mark
/// that spreadsheets need to recognize UTF-8.
#[utoipa::path(get, path = "/v1/admin/audit", tag = "admin",
    params(("from" = Option<String>, Query), ("to" = Option<String>, Query), ("actor" = Option<String>, Query),
        ("action" = Option<String>, Query), ("object" = Option<String>, Query), ("limit" = Option<usize>, Query),
        ("cursor" = Option<String>, Query), ("format" = Option<String>, Query),
        ("separator" = Option<String>, Query), ("bom" = Option<bool>, Query)),
    responses((status = 200, content((AuditPage = "application/json"), (String = "text/csv")),
        headers(("x-next-cursor" = String, description = "The next cursor of a CSV page")))))]
async fn read_audit_log(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    params: Params,
) -> Result<Response, Problem> {
    let filter = parse_filter(&params)?;
    let cursor = parse_cursor(&params)?;
    let limit = parse_limit(&params)?;
    let as_csv = params.choice("format", &[("json", false), ("csv", true)])?.unwrap_or(false);
    let separator = params.choice("separator", &SEPARATORS)?.unwrap_or(b',');
    let bom = if params.choice("bom", &BOOL_VALUES)? == Some(true) { BYTE_ORDER_MARK } else { &[] };
    let is_whole = as_csv && limit.is_none() && cursor.is_none();
    let limit = limit.unwrap_or(if is_whole { MAX_ENTRIES } else { DEFAULT_ENTRIES });
    let rows = router.journals().rows();
    let first = async {
        if let Some(log) = state.audit_log.get() {
            // Only makes this node's latest entries visible sooner. The writer retries, and logs a failure.
            let _ = log.flush().await;
        }
        query(&*rows, &filter, cursor, limit).await.map_err(unavailable)
    };
    if !as_csv {
        let Page { entries, next } = first.await?;
        let entries = entries.into_iter().map(Into::into).collect();
        let cursor = next.map(|next| next.to_string());
        return Ok(Json(AuditPage { entries, cursor }).into_response());
    }
    let Page { entries, next } = state.audit_change(caller.audit_event("audit_export"), first).await?;
    let start =
        [bom, &csv_lines([COLUMNS.map(String::from)], separator), &csv_lines(cells(entries), separator)]
            .concat();
    Ok(match next {
        Some(next) if is_whole => {
            (CSV_HEADERS, stream_csv(start, rows, filter, next, separator)).into_response()
        }
        Some(next) => (CSV_HEADERS, [(NEXT_CURSOR, next.to_string())], start).into_response(),
        None => (CSV_HEADERS, start).into_response(),
    })
}

fn parse_filter(params: &Params) -> Result<Filter, Problem> {
    let from = params.time("from")?;
    let to = params.time_in("to", &TimeZone::UTC, true)?;
    if from.zip(to).is_some_and(|(from, to)| to < from) {
        return Err(Problem::field(Code::MalformedQuery, "to", "`to` must not be before `from`"));
    }
    let text =
        |name| params.form_text(name).map(str::trim).filter(|text| !text.is_empty()).map(str::to_owned);
    Ok(Filter { from, to, actor: text("actor"), action: text("action"), object: text("object") })
}

fn parse_cursor(params: &Params) -> Result<Option<Cursor>, Problem> {
    let invalid =
        || Problem::field(Code::MalformedQuery, "cursor", "`cursor` must be that of the previous page");
    params.text("cursor").map(|text| Cursor::parse(text).ok_or_else(invalid)).transpose()
}

fn parse_limit(params: &Params) -> Result<Option<usize>, Problem> {
    match params.number::<usize>("limit")? {
        None => Ok(None),
        Some(limit @ 1..=MAX_ENTRIES) => Ok(Some(limit)),
        Some(_) => {
            Err(Problem::field(Code::MalformedQuery, "limit", format!("`limit` must be 1 to {MAX_ENTRIES}")))
        }
    }
}

/// Streams the remaining pages. A failed read aborts the body, so a truncated file never looks complete.
fn stream_csv(start: Vec<u8>, rows: Arc<dyn Rows>, filter: Filter, next: Cursor, separator: u8) -> Body {
    let rest = stream::try_unfold(Some(next), move |cursor| {
        let rows = Arc::clone(&rows);
        let filter = filter.clone();
        async move {
            let Some(cursor) = cursor else { return Ok(None) };
            let page = query(&*rows, &filter, Some(cursor), MAX_ENTRIES).await?;
            Ok::<_, ReadError>(Some((csv_lines(cells(page.entries), separator), page.next)))
        }
    });
    Body::from_stream(stream::iter([Ok(start)]).chain(rest))
}

fn cells(entries: Vec<Entry>) -> impl Iterator<Item = [String; 10]> {
    entries.into_iter().map(|entry| {
        let AuditEntry { at, actor, action, object, detail, outcome, count, address, node, request_id } =
            entry.into();
        let at = at.to_string();
        let outcome = outcome.name().to_owned();
        let count = count.to_string();
        [at, actor, action, object, detail, outcome, count, address, node, request_id]
    })
}

/// Clients choose device names and request ids, so every cell is escaped for spreadsheets.
fn csv_lines(rows: impl IntoIterator<Item = [String; 10]>, separator: u8) -> Vec<u8> {
    let mut out = csv::WriterBuilder::new().delimiter(separator).from_writer(Vec::new());
    for row in rows {
        // Writing to memory does not fail.
        let _ = out.write_record(row.iter().map(|cell| escape_formulas(cell).into_owned()));
    }
    out.into_inner().unwrap_or_default()
}
