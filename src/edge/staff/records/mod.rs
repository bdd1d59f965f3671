//! Records of conversations, including open ones. Agents see the records that they took part in, and
//! supervisors all records of their units.

pub mod contact_links;
pub mod related_sessions;

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use futures_util::stream::{self, StreamExt as _};
use serde::Serialize;
use utoipa::ToSchema;

use self::contact_links::{link_head, link_page, listed_contact, records_of};
use self::related_sessions::{RelatedAccess, related_record, requested_access};
use crate::center::{Center, StaffRole};
use crate::edge::ApiState;
use crate::edge::api::stream::Reader;
use crate::edge::auth::{Session, Staff};
use crate::edge::http::Params;
use crate::edge::http::layers::StreamError;
use crate::edge::http::params::{Given, choice};
use crate::edge::resource::{Routes, SharedState, StaffBackend, handlers};
use crate::edge::transcript::{self as transcripts, csv};
use crate::json::errors::{Code, Problem};
use crate::json::responses::session::{RecordHead, Transcript};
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

const FLAG: [(&str, bool); 4] = [("true", true), ("false", false), ("1", true), ("0", false)];

pub(super) fn routes() -> Routes {
    handlers![list, show, transcript]
}

/// A page of records.
#[derive(Serialize, ToSchema)]
struct RecordList<'a> {
    records: Vec<RecordHead<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<&'a str>,
}

/// List records, newest first
///
/// A record must match all filters: `from` and `to` (start time; a date means the whole day), `agent`,
/// `service`, `queue`, `disposition`, `state` (`new`, `open`, `offline`, `closed`; comma-separated),
/// `contact_id` and `contact.KEY=VALUE`. An empty `agent`, `service` or `contact.KEY` is still a filter.
/// `undelivered` names a channel or webhook to which a delivery has failed. `cursor` continues after a page.
///
/// `format=csv` returns the whole list, or one page if `limit` or `cursor` is given; the next cursor is then
/// in the `x-next-cursor` header. `separator` is `comma`, `semicolon` or `tab`. `bom=true` adds the byte
/// order mark that spreadsheets need to recognize UTF-8.
///
/// `through` names a conversation that the caller holds or is offered, and lists the same customer's others:
/// those with the same identifying attribute, or with `contact_id` those of its contact.
#[utoipa::path(get, path = "/v1/records", tag = "records",
    params(("from" = Option<String>, Query), ("to" = Option<String>, Query), ("agent" = Option<String>, Query),
        ("service" = Option<String>, Query), ("queue" = Option<String>, Query), ("disposition" = Option<String>, Query),
        ("state" = Option<String>, Query), ("contact.KEY" = Option<String>, Query), ("through" = Option<String>, Query),
        ("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query), ("format" = Option<String>, Query),
        ("separator" = Option<String>, Query), ("bom" = Option<bool>, Query), ("contact_id" = Option<String>, Query),
        ("undelivered" = Option<String>, Query)),
    responses((status = 200, content((RecordList = "application/json"), (String = "text/csv")),
        headers(("x-next-cursor" = String, description = "The next cursor of a CSV page")))))]
async fn list(
    shared: SharedState,
    router: StaffBackend,
    caller: Staff,
    params: Params,
) -> Result<Response, Problem> {
    let contact = params.below("contact.").find(|(_, given)| !given.typed.is_empty());
    let related = requested_access(&shared, &*router.0, &caller, &params, contact).await?;
    let contact = listed_contact(&*router.0, &params, related.as_ref()).await?;
    let query = query(&shared.router.center(), &caller, &params, contact.is_some())?;
    let as_csv = params.choice("format", &[("json", false), ("csv", true)])?.unwrap_or(false);
    let separator = params.choice("separator", &csv::SEPARATORS)?.unwrap_or(b',');
    let bom = if params.choice("bom", &FLAG)? == Some(true) { csv::MARK } else { &[] };
    let is_paged = params.text("limit").or(params.text("cursor")).is_some();
    let query = if as_csv && !is_paged { RecordQuery { limit: PAGE_RECORDS.0, ..query } } else { query };
    let mut list = List { router: router.0, who: caller.who, query, contact, excluded: None };
    let mut page = match related {
        Some(access) => list.first_related(access, &params).await?,
        None => list.first(&params).await?,
    };
    let stamps = link_page(&*list.router, &mut page).await?;
    Ok(match (as_csv, is_paged) {
        (false, _) => json_page(&page, &stamps),
        (true, true) => csv_page(&page, bom, separator),
        (true, false) => csv_whole(list, page, bom, separator),
    })
}

/// Filters are not checked against the configuration: records outlive the agents and services in them.
fn query(center: &Center, caller: &Staff, params: &Params, by_contact: bool) -> Result<RecordQuery, Problem> {
    let (max, default) = PAGE_RECORDS;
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
    // Clients send `null` or `0` for the first page.
    let is_valid =
        |cursor: &&str| if by_contact { HistoryCursor::parse(cursor).is_some() } else { is_cursor(cursor) };
    let cursor = params.text("cursor").filter(is_valid);
    if cursor != params.text("cursor") {
        params.ignore("cursor");
    }
    let words = params.text("state").into_iter().flat_map(|words| words.split(','));
    let states: Vec<_> = words.map(|word| choice("state", word, &STATES)).collect::<Result<_, _>>()?;
    Ok(RecordQuery {
        from: params.time("from")?,
        to: params.until("to")?,
        agent,
        service: params.given("service").map(|given| fold(&given.form)),
        queue: params.words("queue").map(fold),
        disposition: params.text("disposition").map(str::to_owned),
        states: states.concat(),
        contact: params.below("contact.").map(|(key, given)| (key.to_owned(), given.typed.clone())).collect(),
        undelivered: params.text("undelivered").map(fold),
        limit: params.number("limit")?.unwrap_or(default).clamp(1, max),
        cursor: cursor.map(str::to_owned),
    })
}

/// A list that is read page by page.
struct List {
    router: Arc<dyn StaffRouter>,
    who: Principal,
    query: RecordQuery,
    /// The contact whose history is listed, instead of an index of records.
    contact: Option<ContactId>,
    /// The `through` session, which is not listed.
    excluded: Option<SessionId>,
}

impl List {
    async fn page(&self) -> Result<RecordPage, Problem> {
        let mut page = match self.contact {
            Some(contact) => records_of(&*self.router, contact, &self.who, &self.query).await?,
            None => self.router.records(self.who.clone(), self.query.clone()).await?,
        };
        page.heads.retain(|(session, _)| Some(*session) != self.excluded);
        Ok(page)
    }

    /// The first page. A `+` in a filter is literal; if no record matches, it is tried as a form-encoded space.
    async fn first(&mut self, params: &Params) -> Result<RecordPage, Problem> {
        let page = self.page().await?;
        let as_form = RecordQuery {
            contact: params
                .below("contact.")
                .map(|(key, given)| (key.replace('+', " "), given.form.clone()))
                .collect(),
            disposition: params.words("disposition").map(str::to_owned),
            ..self.query.clone()
        };
        if !page.heads.is_empty() || as_form == self.query {
            return Ok(page);
        }
        let typed = std::mem::replace(&mut self.query, as_form);
        let other = self.page().await?;
        if other.heads.is_empty() && page.cursor.is_some() {
            self.query = typed;
            return Ok(page);
        }
        Ok(other)
    }

    /// The first page of a customer's other conversations, with any agent.
    async fn first_related(&mut self, access: RelatedAccess, params: &Params) -> Result<RecordPage, Problem> {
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
        let mut page = self.page().await.map_err(failed)?;
        link_page(&*self.router, &mut page).await.map_err(failed)?;
        Ok(page)
    }
}

fn json_page(page: &RecordPage, stamps: &BTreeMap<SessionId, u128>) -> Response {
    let records =
        page.heads.iter().map(|(id, head)| RecordHead::new(*id, head).with_stamp(stamps.get(id).copied()));
    let records = records.collect();
    Json(RecordList { records, cursor: page.cursor.as_deref() }).into_response()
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
    let (mut head, _) = authorize(&shared, &*router.0, &params, &caller, session).await?;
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
    shared.audit(caller.name(), "transcript_read", session.to_string(), allowed.is_ok());
    let (_, who) = allowed?;
    let reader = Reader { who, session, until: caller.expires, staff: true };
    transcripts::answer(shared.0, reader, format).await
}

/// The record and the identity for reading it. A caller without access gets `no_session`, as for an unknown id.
async fn authorize(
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
