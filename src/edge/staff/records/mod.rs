//! Records of conversations, including open ones. Agents see the records that they took part in, and
//! supervisors all records of their units.

mod by_contact;
mod changed;
pub mod contact_links;
pub mod related_sessions;
mod search;

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use futures_util::stream::{self, StreamExt as _};
use holdfast_audit::Class;
use holdfast_search::Hit;
use serde::Serialize;
use utoipa::ToSchema;

use self::contact_links::{link_head, link_page, listed_contact, records_of};
use self::related_sessions::{RelatedAccess, related_record, requested_access};
use self::search::Criteria;
use super::search::params::{period, require_order};
use super::search::{Coverage, PAGE as SEARCH_PAGE};
use crate::center::{Center, StaffRole};
use crate::edge::ApiState;
use crate::edge::api::stream::Reader;
use crate::edge::auth::{Session, Staff};
use crate::edge::http::Params;
use crate::edge::http::layers::StreamError;
use crate::edge::http::params::{FLAG, Given, choice};
use crate::edge::resource::{Routes, SharedState, StaffBackend, handlers};
use crate::edge::staff::admin::audit::outcome;
use crate::edge::transcript::{self as transcripts, csv};
use crate::json::errors::{Code, Problem};
use crate::json::responses::search::Snippet;
use crate::json::responses::session::{RecordHead, Transcript};
use crate::json::time::Moment;
use crate::limits::PAGE_RECORDS;
use crate::session::event::Actor;
use crate::session::{Head, RecordState};
use crate::shard::api::{Principal, RecordPage, RecordQuery, StaffRouter};
use crate::shard::is_cursor;
use crate::store::contacts::HistoryCursor;
use crate::text::normalize::fold;
use crate::types::{AgentId, ContactId, SessionId};

/// Values of the `state` filter. Session states are accepted too.
const STATES: [(&str, &[RecordState]); 6] = [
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

/// A page of records.
#[derive(Default, Serialize, ToSchema)]
struct RecordList<'a> {
    records: Vec<RecordHead<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<&'a str>,
    /// The number of matches on all pages. Present if the search index answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    total: Option<u64>,
    /// Present while the index is being rebuilt: conversations that started earlier may be missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    complete_from: Option<Moment>,
    /// With `changed_since`: the conversations that were erased.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    erased: Option<Vec<changed::ErasedRecord>>,
    /// With `changed_since`, on the last page: its value for the next poll.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    next_changed_since: Option<Moment>,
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
/// comma-separated; all must match) and `missed_deadline` (`first`, `next`, `idle`, `none`). They need
/// storage level 3, and `q`, `channel` and `data.KEY` a search index. `zone` is the IANA time zone of a
/// `from` or `to` without an offset (default UTC).
///
/// `format=csv` returns the whole list, or one page if `limit` or `cursor` is given; the next cursor is then
/// in the `x-next-cursor` header. `separator` is `comma`, `semicolon` or `tab`. `bom=true` adds the byte
/// order mark that spreadsheets need to recognize UTF-8.
///
/// `through` names a conversation that the caller holds or is offered, and lists the same customer's others:
/// those with the same identifying attribute, or with `contact_id` those of its contact.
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
        ("changed_since" = Option<String>, Query)),
    responses((status = 200, content((RecordList = "application/json"), (String = "text/csv")),
        headers(("x-next-cursor" = String, description = "The next cursor of a CSV page"))),
        (status = 409, description = "level_too_low"), (status = 410, description = "changes_expired"),
        (status = 503, description = "search_unavailable")))]
async fn list(
    shared: SharedState,
    router: StaffBackend,
    caller: Staff,
    params: Params,
) -> Result<Response, Problem> {
    if changed::is_requested(&params) {
        let query = query(&shared.router.center(), &caller, &params)?;
        require_order(query.from, query.to)?;
        let response = changed::list(&*router.0, &caller.who, &query, &params).await;
        shared.audit_hourly(&caller.event("record_changes_read"), outcome(&response));
        return response;
    }
    let criteria = Criteria::parse(&shared.router.center(), &params)?;
    let (is_search, units) = (criteria.needs_index(), caller.who.units.join(","));
    let response = respond(&shared.0, router.0, &caller, &params, criteria);
    let response = match params.choice("format", &FORMATS) {
        Ok(Some(true)) => shared.audit_change(caller.event("record_export").detail(&units), response).await,
        Ok(Some(false) | None) | Err(_) => response.await,
    };
    if is_search {
        shared.audit_access(&caller.event("record_search").detail(units), response.is_ok());
    } else {
        shared.audit_entry(Class::Access, &caller.event("record_list").detail(units), outcome(&response));
    }
    response
}

async fn respond(
    shared: &Arc<ApiState>,
    router: Arc<dyn StaffRouter>,
    caller: &Staff,
    params: &Params,
    criteria: Criteria,
) -> Result<Response, Problem> {
    let contact = params.below("contact.").find(|(_, given)| !given.typed.is_empty());
    let related = requested_access(shared, &*router, caller, params, contact).await?;
    let contact = listed_contact(&*router, params, related.as_ref()).await?;
    let mut query = query(&shared.router.center(), caller, params)?;
    // Without these parameters, released clients get an empty list for a reversed period.
    if !criteria.is_empty()
        || ["zone", "contact_id", "undelivered"].iter().any(|it| params.text(it).is_some())
    {
        require_order(query.from, query.to)?;
    }
    let as_csv = params.choice("format", &FORMATS)?.unwrap_or(false);
    let separator = params.choice("separator", &csv::SEPARATORS)?.unwrap_or(b',');
    let bom = if params.choice("bom", &FLAG)? == Some(true) { csv::MARK } else { &[] };
    let is_paged = params.text("limit").or(params.text("cursor")).is_some();
    let (max, default) = if criteria.has_text() { SEARCH_PAGE } else { PAGE_RECORDS };
    query.limit =
        params.number("limit")?.unwrap_or(if as_csv && !is_paged { max } else { default }).clamp(1, max);
    query.cursor = cursor(params, &criteria, contact.is_some());
    let (shared, who) = (Arc::clone(shared), caller.who.clone());
    let mut list = List { shared, router, who, query, criteria, contact, excluded: None };
    let mut listed = match related {
        Some(access) => list.first_related(access, params).await?,
        None => list.first(params).await?,
    };
    let stamps = link_page(&*list.router, &mut listed.page).await?;
    Ok(match (as_csv, is_paged) {
        (false, _) => json_page(&listed, &stamps),
        (true, true) => csv_page(&listed.page, bom, separator),
        (true, false) => csv_whole(list, listed.page, bom, separator),
    })
}

/// The cursor, unless it cannot belong to this list. Clients send `null` or `0` for the first page.
fn cursor(params: &Params, criteria: &Criteria, by_contact: bool) -> Option<String> {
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
fn query(center: &Center, caller: &Staff, params: &Params) -> Result<RecordQuery, Problem> {
    let named = |Given { typed, .. }: &Given| {
        center.agent(typed).map_or_else(|| AgentId(fold(typed)), |(id, _)| id.clone())
    };
    let agent = params.given("agent").map(named);
    let agent = match (&caller.who.by, caller.is(StaffRole::Supervisor)) {
        (_, true) => agent,
        (Actor::Staff(own), false) if agent.as_ref().is_none_or(|name| name == own || name.0.is_empty()) => {
            agent.or_else(|| Some(own.clone()))
        }
        _ => return Err(Code::NotAllowed.into()),
    };
    let words = params.text("state").into_iter().flat_map(|words| words.split(','));
    let states: Vec<_> = words.map(|word| choice("state", word, &STATES)).collect::<Result<_, _>>()?;
    let (from, to) = period(params)?;
    Ok(RecordQuery {
        from,
        to,
        agent,
        service: params.given("service").map(|given| fold(&given.form)),
        queue: params.words("queue").map(fold),
        disposition: params.text("disposition").map(str::to_owned),
        states: states.concat(),
        contact: params.below("contact.").map(|(key, given)| (key.to_owned(), given.typed.clone())).collect(),
        undelivered: params.text("undelivered").map(fold),
        ..RecordQuery::default()
    })
}

/// A list that is read page by page.
struct List {
    shared: Arc<ApiState>,
    router: Arc<dyn StaffRouter>,
    who: Principal,
    query: RecordQuery,
    criteria: Criteria,
    /// The contact whose history is listed, instead of an index of records.
    contact: Option<ContactId>,
    /// The `through` session, which is not listed.
    excluded: Option<SessionId>,
}

/// A page of a list, with what a search adds to it.
struct Listed {
    page: RecordPage,
    snippets: BTreeMap<SessionId, Vec<Snippet>>,
    /// Set if the search index answered.
    coverage: Option<Coverage>,
}

impl From<RecordPage> for Listed {
    fn from(page: RecordPage) -> Self {
        Self { page, snippets: BTreeMap::new(), coverage: None }
    }
}

impl List {
    async fn page(&self) -> Result<Listed, Problem> {
        if self.criteria.is_empty() {
            Ok(self.stored_page().await?.into())
        } else {
            self.searched_page().await
        }
    }

    async fn stored_page(&self) -> Result<RecordPage, Problem> {
        let mut page = match self.contact {
            Some(contact) => records_of(&*self.router, contact, &self.who, &self.query).await?,
            None => self.router.records(self.who.clone(), self.query.clone()).await?,
        };
        page.heads.retain(|(session, _)| Some(*session) != self.excluded);
        Ok(page)
    }

    /// The first page. A `+` in a filter is literal; if no record matches, it is tried as a form-encoded space.
    async fn first(&mut self, params: &Params) -> Result<Listed, Problem> {
        let listed = self.page().await?;
        let as_form = RecordQuery {
            contact: params
                .below("contact.")
                .map(|(key, given)| (key.replace('+', " "), given.form.clone()))
                .collect(),
            disposition: params.words("disposition").map(str::to_owned),
            ..self.query.clone()
        };
        if !listed.page.heads.is_empty() || as_form == self.query {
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

    /// The first page of a customer's other conversations, with any agent.
    async fn first_related(&mut self, access: RelatedAccess, params: &Params) -> Result<Listed, Problem> {
        if params.text("agent").is_none() {
            self.query.agent = None;
        }
        (self.who, self.excluded) = (access.who, Some(access.session));
        if let Some(attribute) = access.attribute.filter(|_| self.contact.is_none()) {
            self.query.contact.retain(|(key, _)| *key != attribute.0);
            self.query.contact.push(attribute);
            self.who.units = access.units;
        }
        self.page().await
    }

    /// A later page with its contacts, for a response that has already started.
    async fn streamed_page(&self) -> Result<RecordPage, StreamError> {
        let failed = |problem: Problem| StreamError::from(problem.detail.into_owned());
        let mut page = self.page().await.map_err(failed)?.page;
        link_page(&*self.router, &mut page).await.map_err(failed)?;
        Ok(page)
    }
}

fn json_page(Listed { page, snippets, coverage }: &Listed, stamps: &BTreeMap<SessionId, u128>) -> Response {
    let records = page.heads.iter().map(|(id, head)| {
        let snippets = snippets.get(id).map(Vec::as_slice);
        RecordHead::new(*id, head).with_stamp(stamps.get(id).copied()).with_snippets(snippets)
    });
    let list = RecordList {
        records: records.collect(),
        cursor: page.cursor.as_deref(),
        total: coverage.map(|coverage| coverage.total),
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
fn csv_whole(list: List, first: RecordPage, bom: &'static [u8], separator: u8) -> Response {
    let bom = stream::iter([Ok::<_, StreamError>(Bytes::from_static(bom))]);
    let pages = stream::try_unfold((list, Some(first), true), move |(mut list, next, is_first)| async move {
        let page = match (next, &list.query.cursor) {
            (Some(page), _) => page,
            (None, Some(_)) => list.streamed_page().await?,
            (None, None) => return Ok(None),
        };
        let lines = csv::write(&page.heads, separator, is_first);
        list.query.cursor = page.cursor;
        Ok(Some((Bytes::from(lines), (list, None, false))))
    });
    (CSV_HEADERS, Body::from_stream(bom.chain(pages))).into_response()
}

/// Get a record's summary
#[utoipa::path(get, path = "/v1/records/{session}", tag = "records",
    params(("through" = Option<String>, Query)),
    responses((status = 200, body = RecordHead), (status = 404, description = "no_session")))]
async fn show(
    shared: SharedState,
    router: StaffBackend,
    caller: Staff,
    Session(session): Session,
    params: Params,
) -> Result<Response, Problem> {
    let allowed = authorize(&shared, &*router.0, &params, &caller, session).await;
    shared.audit_hourly(&caller.event("record_read").object(session), outcome(&allowed));
    let (mut head, _) = allowed?;
    let stamp = link_head(&*router.0, &mut head).await?;
    Ok(Json(RecordHead::new(session, &head).with_stamp(stamp)).into_response())
}

/// Get a record's transcript as JSON or XML
#[utoipa::path(get, path = "/v1/records/{session}/transcript", tag = "records",
    params(("format" = Option<String>, Query), ("through" = Option<String>, Query)),
    responses((status = 200, content((Transcript = "application/json"), (String = "application/xml")))))]
async fn transcript(
    shared: SharedState,
    router: StaffBackend,
    caller: Staff,
    Session(session): Session,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let format = transcripts::format(&headers, &params)?;
    let allowed = authorize(&shared, &*router.0, &params, &caller, session).await;
    shared.audit_access(&caller.event("transcript_read").object(session), allowed.is_ok());
    let (_, who) = allowed?;
    let reader = Reader { who, session, until: caller.expires, staff: true };
    transcripts::answer(shared.0, reader, format).await
}

/// The record and the identity for reading it. A caller without access gets `no_session`, as for an unknown id.
pub(super) async fn authorize(
    shared: &ApiState,
    router: &dyn StaffRouter,
    params: &Params,
    caller: &Staff,
    session: SessionId,
) -> Result<(Head, Principal), Problem> {
    if let Some(related) = related_record(shared, router, caller, params, session).await? {
        return Ok(related);
    }
    let head = shared.router.summary(caller.who.clone(), session).await?.head;
    let own = matches!(&caller.who.by, Actor::Staff(agent) if head.agents.contains(agent));
    let in_unit = caller.who.units.contains(&head.unit);
    let is_allowed = in_unit && (own || caller.is(StaffRole::Supervisor));
    if is_allowed { Ok((head, caller.who.clone())) } else { Err(Code::NoSession.into()) }
}
