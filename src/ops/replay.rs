//! The recorded traffic that `holdfast routing replay` reads, for admins. It has times, queues and agents'
//! names, and nothing that a customer wrote.

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::routing::get;
use axum::{Json, Router};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_api_types::time::{self, Moment};
use holdfast_audit::{Class, Outcome};
use holdfast_base::limits;
use holdfast_base::types::{AgentId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::{Head, Rejection};
use holdfast_dry_run::replay::recorded::{SessionWaits, shifts};
use holdfast_dry_run::replay::{PERIOD_MS_MAX, Roster, Wait, WaitPage};
use holdfast_shard_api::{Principal, RecordQuery, RequestError, StaffRouter};

use super::admin::require_admin;
use super::center::request_problem;
use super::trail::AuditTrail;
use super::{Ops, Problem};
use crate::logs::audit;

const AUDIT_ACTION: &str = "read the routing history";
const SESSIONS_PER_PAGE: usize = 100;
const CONCURRENT_READS: usize = 8;
/// The most pages of events that are read of one session.
const EVENT_PAGES_MAX: usize = 100;

pub(super) fn routes() -> Router<Ops> {
    Router::new().route("/routing/waits", get(waits)).route("/routing/roster", get(roster))
}

/// The waits of the sessions that started from `from` until `to`, newest first and paged by `cursor`.
async fn waits(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    uri: Uri,
) -> Result<Json<WaitPage>, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    let (from, to) = parse_period(&uri)?;
    let cursor = query_parameter(&uri, "cursor");
    let router = &*backend.router;
    let center = backend.router.center();
    let now = ops.runtime.now();
    let mut agents = Vec::new();
    if cursor.is_none() {
        audit(&caller.name, AUDIT_ACTION, &format!("{} to {}", Moment(from), Moment(to)), "done");
        let event = trail.event(&caller, "waits_read").detail(format!("{}/{}", Moment(from), Moment(to)));
        trail.record(Class::Access, &event, Outcome::Done);
        agents.extend(center.agents.keys().map(|agent| agent.0.clone()));
    }
    let query = RecordQuery {
        from: Some(from),
        to: Some(to),
        limit: SESSIONS_PER_PAGE,
        cursor,
        ..RecordQuery::default()
    };
    let page =
        router.records(Principal::from_actor(Actor::System), query).await.map_err(|error| match error {
            RequestError::Rejected(Rejection::Malformed { .. }) => {
                malformed("`cursor` must be that of the previous page")
            }
            other => request_problem(other),
        })?;
    let reads: Vec<_> =
        page.heads.iter().map(|(_, head)| session_waits(router, &center, head, now)).collect();
    let waits = stream::iter(reads).buffered(CONCURRENT_READS).try_concat().await.map_err(request_problem)?;
    Ok(Json(WaitPage { waits, agents, cursor: page.cursor }))
}

async fn session_waits(
    router: &dyn StaffRouter,
    center: &Center,
    head: &Head,
    now: Time,
) -> Result<Vec<Wait>, RequestError> {
    let mut waits = SessionWaits::new(head, center, now);
    let mut from = Seq(0);
    for _ in 0..EVENT_PAGES_MAX {
        let page = match router
            .page(Principal::from_actor(Actor::System), head.id, from, limits::EVENTS_PER_PAGE)
            .await
        {
            Ok(page) => page,
            // A session that was removed since it was listed, or is unreadable, must not block every replay.
            Err(
                RequestError::Rejected(Rejection::NoSession | Rejection::Erased) | RequestError::Quarantined,
            ) => {
                break;
            }
            Err(error) => return Err(error),
        };
        page.events.iter().for_each(|event| waits.add(event));
        from = page.next;
        if !page.has_more {
            break;
        }
    }
    Ok(waits.finish())
}

/// When `agent` was available, on their working days that overlap the period.
async fn roster(State(ops): State<Ops>, headers: HeaderMap, uri: Uri) -> Result<Json<Roster>, Problem> {
    let (backend, _) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    let name = query_parameter(&uri, "agent")
        .filter(|name| (1..=limits::AGENT_LABEL_CHARS_MAX).contains(&name.len()));
    let agent = AgentId(name.ok_or_else(|| malformed("`agent` must be the name of an agent"))?);
    let events = backend
        .router
        .agent_availability(agent.clone(), parse_period(&uri)?)
        .await
        .map_err(request_problem)?;
    let skills =
        backend.router.center().agents.get(&agent).map(|known| known.skills.clone()).unwrap_or_default();
    Ok(Json(Roster { shifts: shifts(&agent, &events), agent: agent.0, skills }))
}

fn parse_period(uri: &Uri) -> Result<(Time, Time), Problem> {
    let at = |name| query_parameter(uri, name).and_then(|text| time::parse(&text));
    let period = at("from").zip(at("to")).filter(|(from, to)| from < to && to.since(*from) <= PERIOD_MS_MAX);
    period.ok_or_else(|| {
        malformed("`from` and `to` must be RFC 3339 times, in order and at most 31 days apart")
    })
}

pub(super) fn query_parameter(uri: &Uri, name: &str) -> Option<String> {
    let mut all = form_urlencoded::parse(uri.query()?.as_bytes());
    all.find(|(known, _)| known == name).map(|(_, value)| value.into_owned())
}

pub(super) fn malformed(detail: &str) -> Problem {
    Problem::new(StatusCode::UNPROCESSABLE_ENTITY, "malformed_field", detail)
}
