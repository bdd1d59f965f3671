//! Records of conversations, including open ones. Agents see the records that they took part in, and
//! supervisors all records of their units.

pub(crate) mod search;

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use futures_util::future::try_join;
use futures_util::stream::{self, StreamExt as _};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::search::Snippet;
use holdfast_api_types::responses::session::{RecordHead, Transcript};
use holdfast_base::limits::RECORDS_PAGE_MAX_AND_DEFAULT;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::session::RecordState;
use holdfast_history::record_pages::is_cursor;
use holdfast_search::Hit;
use holdfast_shard_api::{RecordPage, RecordQuery};
use holdfast_store::contacts::HistoryCursor;
use holdfast_text::normalize::fold_name;

use self::search::Criteria;
use crate::http::Params;
use crate::http::download::StreamError;
use crate::http::params::{BOOL_VALUES, ParamValue, choice};
use crate::policy::records::changed;
use crate::policy::records::list::RecordList;
use crate::policy::search::params::{period, require_order};
use crate::policy::search::{Coverage, PAGE_SIZE_MAX_AND_DEFAULT as SEARCH_PAGE};
pub use crate::policy::through as related_sessions;
use crate::policy::through::through_session;
use crate::policy::{ApiState, Caller, ListPurpose, ReadKind, RecordScope, SessionPath};
use crate::resource::{Routes, SharedState, handlers};
use crate::transcript as transcripts;
use crate::transcript::csv;

/// Values of the `state` filter. Session states are accepted too.
const STATE_FILTERS: [(&str, &[RecordState]); 6] = [
    ("new", &[RecordState::New]),
    ("open", &[RecordState::Open]),
    ("offline", &[RecordState::Offline]),
    ("closed", &[RecordState::Closed]),
    ("online", &[RecordState::New, RecordState::Open]),
    ("stopped", &[RecordState::Closed]),
];

/// Values of `format`, and whether they mean CSV.
const FORMATS: [(&str, bool); 2] = [("json", false), ("csv", true)];

pub(super) fn routes() -> Routes {
    handlers![list, show, transcript].merge(search::routes())
}

/// List records, newest first
///
/// A record must match all filters: `from` and `to` (start time; a date means the whole day), `agent`,
/// `service`, `queue`, `disposition`, `state` (`new`, `open`, `offline`, `closed`; comma-separated),
/// `contact_id` and `contact.KEY=VALUE`. An empty `agent`, `service` or `contact.KEY` is still a filter.
/// `undelivered` names a channel or webhook to which a delivery has failed. `cursor` continues after a page.
///
/// `q` searches the text that the caller may read. All of its terms must match: `word`, `prefix*` and `"a
/// phrase"`. Each record then has `snippets`, and a page has 20 records by default and at most 100. Further
/// filters are `channel` (a name or `web`), `data.KEY=VALUE` (userdata), `tag` (up to eight, repeated or
/// comma-separated; all must match) and `missed_deadline` (`first`, `next`, `idle`, `none`). `q`, `channel`
/// and `data.KEY` need a search index. `zone` is the IANA time zone of a
/// `from` or `to` without an offset (default UTC). `exact_total=false` keeps searches of a large archive fast.
///
/// `format=csv` returns the whole list, or one page if `limit` or `cursor` is given; the next cursor is then
/// in the `x-next-cursor` header. `separator` is `comma`, `semicolon` or `tab`. `bom=true` adds the byte
/// order mark that spreadsheets need to recognize UTF-8.
///
/// `through` names a conversation that the caller holds or is offered, and lists the same customer's others:
/// those of its contact, or without one those with the same identifying attribute. Filters only narrow this.
///
/// `changed_since` lists the conversations that changed from that time on, oldest change first, each with its
/// `seq`. It returns only JSON, and cannot be combined with `contact_id`, `through`, `q` or its further filters.
#[utoipa::path(get, path = "/v1/records", tag = "records",
    params(("from" = Option<String>, Query), ("to" = Option<String>, Query), ("agent" = Option<String>, Query),
        ("service" = Option<String>, Query), ("queue" = Option<String>, Query), ("disposition" = Option<String>, Query),
        ("state" = Option<String>, Query), ("contact.KEY" = Option<String>, Query), ("through" = Option<String>, Query),
        ("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query), ("format" = Option<String>, Query),
        ("separator" = Option<String>, Query), ("bom" = Option<bool>, Query), ("contact_id" = Option<String>, Query),
        ("undelivered" = Option<String>, Query), ("q" = Option<String>, Query), ("channel" = Option<String>, Query),
        ("data.KEY" = Option<String>, Query), ("tag" = Option<String>, Query),
        ("missed_deadline" = Option<String>, Query), ("zone" = Option<String>, Query),
        ("changed_since" = Option<String>, Query), ("exact_total" = Option<bool>, Query)),
    responses((status = 200, content((RecordList = "application/json"), (String = "text/csv")),
        headers(("x-next-cursor" = String, description = "The next cursor of a CSV page"))), (status = 410, description = "changes_expired"),
        (status = 503, description = "search_unavailable")))]
async fn list(state: SharedState, caller: Caller, params: Params) -> Result<Response, Problem> {
    let mut query = parse_query(&state.center(), &params)?;
    if changed::is_requested(&params) {
        require_order(query.from, query.to)?;
        changed::reject_combinations(&params)?;
        let records = caller.record_scope(&params, &query, ListPurpose::Changes).await?;
        records.add_linked_sessions(&mut query, &params).await?;
        return records.changes(&query, &params).await;
    }
    let criteria = Criteria::parse(&state.center(), caller.rights(), &params)?;
    let response = respond(&state.0, &caller, &params, query, criteria);
    match params.choice("format", &FORMATS) {
        Ok(Some(true)) => {
            state
                .audit_change(caller.audit_event("record_export").detail(caller.units().join(",")), response)
                .await
        }
        Ok(Some(false) | None) | Err(_) => response.await,
    }
}

async fn respond(
    state: &Arc<ApiState>,
    caller: &Caller,
    params: &Params,
    mut query: RecordQuery,
    mut criteria: Criteria,
) -> Result<Response, Problem> {
    let purpose = if criteria.needs_index() { ListPurpose::Search } else { ListPurpose::List };
    let records = caller.record_scope(params, &query, purpose).await?;
    require_order(query.from, query.to)?;
    let as_csv = params.choice("format", &FORMATS)?.unwrap_or(false);
    let records = if as_csv { records.for_export()? } else { records };
    // CSV has no total.
    criteria.may_stop_counting |= as_csv;
    let separator = params.choice("separator", &csv::SEPARATORS)?.unwrap_or(b',');
    let bom = if params.choice("bom", &BOOL_VALUES)? == Some(true) { csv::BYTE_ORDER_MARK } else { &[] };
    let is_paged = params.text("limit").or(params.text("cursor")).is_some();
    let (max, default) = if criteria.has_text() { SEARCH_PAGE } else { RECORDS_PAGE_MAX_AND_DEFAULT };
    query.limit =
        params.number("limit")?.unwrap_or(if as_csv && !is_paged { max } else { default }).clamp(1, max);
    query.cursor = valid_cursor(params, &criteria, records.is_by_contact());
    let mut list = RecordPager { state: Arc::clone(state), records, query, criteria };
    let mut listed = list.first_page(params).await?;
    let stamps = list.records.link_contacts(&mut listed.page).await?;
    if as_csv {
        list.records.add_late_identifiers(&mut listed.page).await?;
    }
    Ok(match (as_csv, is_paged) {
        (false, _) => json_page(&listed, &stamps),
        (true, true) => csv_page(&listed.page, bom, separator),
        (true, false) => stream_csv(list, listed.page, bom, separator),
    })
}

/// The cursor, unless it cannot belong to this list. Clients send `null` or `0` for the first page.
fn valid_cursor(params: &Params, criteria: &Criteria, by_contact: bool) -> Option<String> {
    let text = params.text("cursor")?;
    let of_store = if by_contact { HistoryCursor::parse(text).is_some() } else { is_cursor(text) };
    let of_index = Hit::from_cursor(text).is_some();
    let is_valid = (of_store && !criteria.needs_index()) || (of_index && !criteria.is_empty());
    if !is_valid {
        params.ignore("cursor");
    }
    is_valid.then(|| text.to_owned())
}

/// The filters. They are not checked against the configuration: records outlive the agents and services in them.
fn parse_query(center: &Center, params: &Params) -> Result<RecordQuery, Problem> {
    let agent_id = |ParamValue { literal: typed, .. }: &ParamValue| {
        center.agent(typed).map_or_else(|| AgentId(fold_name(typed)), |(id, _)| id.clone())
    };
    // With `through`, released clients may send an empty `agent` for no filter.
    let has_agent = params.text("through").is_none() || params.text("agent").is_some();
    let agent = params.raw_value("agent").filter(|_| has_agent).map(agent_id);
    let words = params.text("state").into_iter().flat_map(|words| words.split(','));
    let states: Vec<_> = words.map(|word| choice("state", word, &STATE_FILTERS)).collect::<Result<_, _>>()?;
    let (from, to) = period(params)?;
    Ok(RecordQuery {
        from,
        to,
        agent,
        service: params.raw_value("service").map(|given| fold_name(&given.form_decoded)),
        queue: params.form_text("queue").map(fold_name),
        disposition: params.text("disposition").map(str::to_owned),
        states: states.concat(),
        contact: params
            .with_prefix("contact.")
            .map(|(key, given)| (key.to_owned(), given.literal.clone()))
            .collect(),
        undelivered: params.text("undelivered").map(fold_name),
        ..RecordQuery::default()
    })
}

struct RecordPager {
    state: Arc<ApiState>,
    records: RecordScope,
    query: RecordQuery,
    criteria: Criteria,
}

struct ListPage {
    page: RecordPage,
    snippets: BTreeMap<SessionId, Vec<Snippet>>,
    /// Set if the search index answered.
    coverage: Option<Coverage>,
}

impl From<RecordPage> for ListPage {
    fn from(page: RecordPage) -> Self {
        Self { page, snippets: BTreeMap::new(), coverage: None }
    }
}

impl RecordPager {
    async fn page(&self) -> Result<ListPage, Problem> {
        if self.criteria.is_empty() {
            Ok(self.records.page(&self.query).await?.into())
        } else {
            self.filtered_page().await
        }
    }

    /// The first page. The exact values decide what a `+` means, before contacts add their conversations.
    async fn first_page(&mut self, params: &Params) -> Result<ListPage, Problem> {
        let as_form = RecordQuery {
            contact: params
                .with_prefix("contact.")
                .map(|(key, given)| (key.replace('+', " "), given.form_decoded.clone()))
                .collect(),
            disposition: params.form_text("disposition").map(str::to_owned),
            ..self.query.clone()
        };
        let exact =
            if as_form == self.query { None } else { Some(self.page_with_plus_fallback(as_form).await?) };
        self.records.add_linked_sessions(&mut self.query, params).await?;
        match exact.filter(|_| self.query.linked_matches.is_empty()) {
            Some(listed) => Ok(listed),
            None => self.page().await,
        }
    }

    /// A `+` in a filter is literal; if no record matches, it is tried as a form-encoded space.
    async fn page_with_plus_fallback(&mut self, as_form: RecordQuery) -> Result<ListPage, Problem> {
        let listed = self.page().await?;
        if !listed.page.heads.is_empty() {
            return Ok(listed);
        }
        let typed = std::mem::replace(&mut self.query, as_form);
        let other = self.page().await?;
        if other.page.heads.is_empty() && listed.page.cursor.is_some() {
            self.query = typed;
            return Ok(listed);
        }
        Ok(other)
    }

    async fn next_page(&self) -> Result<Option<RecordPage>, Problem> {
        if self.query.cursor.is_none() {
            return Ok(None);
        }
        Ok(Some(self.page().await?.page))
    }

    /// The first page already has its contacts.
    async fn csv_lines(&self, mut page: RecordPage, separator: u8, is_first: bool) -> Result<Bytes, Problem> {
        if !is_first {
            self.records.link_contacts(&mut page).await?;
            self.records.add_late_identifiers(&mut page).await?;
        }
        Ok(csv::write(&page.heads, separator, is_first).into())
    }
}

fn json_page(
    ListPage { page, snippets, coverage }: &ListPage,
    stamps: &BTreeMap<SessionId, u128>,
) -> Response {
    let records = page.heads.iter().map(|(id, head)| {
        let snippets = snippets.get(id).map(Vec::as_slice);
        RecordHead::new(*id, head).with_stamp(stamps.get(id).copied()).with_snippets(snippets)
    });
    let list = RecordList {
        records: records.collect(),
        cursor: page.cursor.as_deref(),
        total: coverage.map(|coverage| coverage.total),
        total_is_minimum: coverage.and_then(|coverage| coverage.total_is_minimum),
        complete_from: coverage.and_then(|coverage| coverage.complete_from),
        ..RecordList::default()
    };
    Json(list).into_response()
}

const CSV_HEADERS: [(header::HeaderName, &str); 2] = [
    (header::CONTENT_TYPE, "text/csv; charset=utf-8"),
    (header::CONTENT_DISPOSITION, "attachment; filename=\"records.csv\""),
];

/// One page, with the next cursor in a header.
fn csv_page(page: &RecordPage, bom: &[u8], separator: u8) -> Response {
    let mut response =
        (CSV_HEADERS, [bom, &csv::write(&page.heads, separator, true)].concat()).into_response();
    if let Some(cursor) = page.cursor.as_deref().and_then(|cursor| HeaderValue::from_str(cursor).ok()) {
        response.headers_mut().insert("x-next-cursor", cursor);
    }
    response
}

/// Streams the whole list page by page. A failure aborts the body, which the client notices.
fn stream_csv(list: RecordPager, first: RecordPage, bom: &'static [u8], separator: u8) -> Response {
    let bom = stream::iter([Ok::<_, StreamError>(Bytes::from_static(bom))]);
    let pages = stream::try_unfold((list, Some(first), true), move |(mut list, next, is_first)| async move {
        let Some(mut page) = next else { return Ok(None) };
        list.query.cursor = page.cursor.take();
        let both = try_join(list.next_page(), list.csv_lines(page, separator, is_first)).await;
        let (next, lines) = both.map_err(|problem| StreamError::from(problem.detail.into_owned()))?;
        Ok(Some((lines, (list, next, false))))
    });
    (CSV_HEADERS, Body::from_stream(bom.chain(pages))).into_response()
}

/// Get a record's summary
#[utoipa::path(get, path = "/v1/records/{session}", tag = "records",
    params(("through" = Option<String>, Query)),
    responses((status = 200, body = RecordHead), (status = 404, description = "no_session")))]
async fn show(
    caller: Caller,
    SessionPath(session): SessionPath,
    params: Params,
) -> Result<Response, Problem> {
    let mut record = caller.record_permit(session, through_session(&params)?, ReadKind::Summary).await?;
    let stamp = record.apply_contact_link().await?;
    Ok(Json(RecordHead::new(session, &record.summary().head).with_stamp(stamp)).into_response())
}

/// Get a record's transcript as JSON or XML
#[utoipa::path(get, path = "/v1/records/{session}/transcript", tag = "records",
    params(("format" = Option<String>, Query), ("through" = Option<String>, Query)),
    responses((status = 200, content((Transcript = "application/json"), (String = "application/xml")))))]
async fn transcript(
    state: SharedState,

    caller: Caller,
    SessionPath(session): SessionPath,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let format = transcripts::requested_format(&headers, &params)?;
    let reader =
        caller.record_permit(session, through_session(&params)?, ReadKind::Transcript).await?.reader();
    transcripts::respond(state.0, reader, format).await
}
