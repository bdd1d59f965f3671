//! The routes behind `holdfast statistics status`, `check` and `rebuild`, for admins. They cover all units, and
//! return only ids, configured names and times.

use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::routing::{get, post};
use axum::{Json, Router};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use holdfast_api_types::time::{self, Moment};
use holdfast_base::types::Time;
use holdfast_statistics::maintenance::{self, CheckCursor, CheckError, Days, RebuildError, WalkProgress};
use holdfast_statistics::progress;
use holdfast_statistics::reports::{Day, Quarter};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;

use super::admin::require_admin;
use super::replay::{malformed, query_parameter};
use super::trail::AuditTrail;
use super::{Ops, Problem};
use crate::logs::audit;

const STATUS_AUDIT_ACTION: &str = "read the status of statistics";
const CHECK_AUDIT_ACTION: &str = "check statistics";
const REBUILD_AUDIT_ACTION: &str = "rebuild statistics";

const RANGE_DAYS_MAX: u32 = 1_100;

/// The pages of checks that this node computes at once.
static CHECK_SLOTS: Semaphore = Semaphore::const_new(2);

/// The response of `GET /statistics/status`.
#[derive(Debug, Serialize, Deserialize)]
pub struct Status {
    /// `None` before the maintenance task's first pass.
    pub as_of: Option<String>,
    /// `None` unless it is running.
    pub backfill: Option<JobProgress>,
    /// The unfinished ones, in the order in which they run.
    pub rebuilds: Vec<Rebuild>,
}

/// A rebuild that was requested.
#[derive(Debug, Serialize, Deserialize)]
pub struct Rebuild {
    pub id: u64,
    pub from: String,
    pub to: String,
    /// `None` until it starts.
    pub progress: Option<JobProgress>,
}

/// How far a backfill, rebuild or check has come.
#[derive(Debug, Serialize, Deserialize)]
pub struct JobProgress {
    /// How many journals were visited.
    pub journals: u64,
    /// For people to read.
    pub activity: String,
}

impl From<WalkProgress> for JobProgress {
    fn from(WalkProgress { visited_journals: journals, activity }: WalkProgress) -> Self {
        Self { journals, activity }
    }
}

/// The response of `GET /statistics/check`.
#[derive(Debug, Serialize, Deserialize)]
pub struct CheckPage {
    /// One sentence each. A later page may repeat one.
    pub differences: Vec<String>,
    pub progress: JobProgress,
    /// `None` on the last page.
    pub cursor: Option<String>,
}

/// UTC dates, both inclusive; the body of `POST /statistics/rebuild`.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DateRange {
    pub from: String,
    pub to: String,
}

impl DateRange {
    /// The days, or what is wrong with the range.
    pub fn days(&self) -> Result<Days, String> {
        let day = |name: &str, text: &str| {
            let start = time::parse(text).filter(|start| date(*start) == text);
            let invalid = || format!("`{name}` must be a UTC date from 1970 on, such as 2026-03-01");
            start.map(|start| Quarter::containing(start.0).day()).ok_or_else(invalid)
        };
        let first = day("from", &self.from)?;
        let last = day("to", &self.to)?;
        match last.0.checked_sub(first.0) {
            None => Err("`to` must not be before `from`".to_owned()),
            Some(RANGE_DAYS_MAX..) => Err(format!("`from` and `to` must span at most {RANGE_DAYS_MAX} days")),
            Some(_) => Ok(Days { first, last }),
        }
    }
}

pub(super) fn routes() -> Router<Ops> {
    Router::new()
        .route("/statistics/status", get(status))
        .route("/statistics/check", get(check))
        .route("/statistics/rebuild", post(rebuild))
}

async fn status(State(ops): State<Ops>, headers: HeaderMap) -> Result<Json<Status>, Problem> {
    let rows = require_admin(&ops, &headers, STATUS_AUDIT_ACTION)?.0.router.journals().rows();
    let as_of = progress::status(&*rows).await.map_err(unavailable)?.as_of;
    let backlog = maintenance::backlog(&*rows).await.map_err(unavailable)?;
    let start = |day: Day| date(Time(day.quarter(0).start_millis()));
    let rebuilds = backlog.rebuilds.into_iter().map(|rebuild| Rebuild {
        id: rebuild.id,
        from: start(rebuild.days.first),
        to: start(rebuild.days.last),
        progress: rebuild.progress.map(JobProgress::from),
    });
    Ok(Json(Status {
        as_of: as_of.map(|at| Moment(at).to_string()),
        backfill: backlog.backfill.map(JobProgress::from),
        rebuilds: rebuilds.collect(),
    }))
}

/// About a second of a check. Its position is in the cursor, so any node can continue it.
async fn check(State(ops): State<Ops>, headers: HeaderMap, uri: Uri) -> Result<Json<CheckPage>, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, CHECK_AUDIT_ACTION)?;
    let source = backend.router.journals();
    let [from, to] = ["from", "to"].map(|name| query_parameter(&uri, name).unwrap_or_default());
    let range = DateRange { from, to };
    let days = range.days().map_err(|reason| malformed(&reason))?;
    let check = match query_parameter(&uri, "cursor") {
        None => {
            audit(&caller.name, CHECK_AUDIT_ACTION, &format!("{} to {}", range.from, range.to), "done");
            CheckCursor::new(days)
        }
        Some(cursor) => URL_SAFE_NO_PAD
            .decode(cursor)
            .ok()
            .and_then(|bytes| CheckCursor::resume(days, &bytes))
            .ok_or_else(|| malformed("`cursor` must be that of the previous page, with the same dates"))?,
    };
    let _permit = CHECK_SLOTS.try_acquire().map_err(|_| busy("other checks are running on this node"))?;
    let page = check.check_page(source).await.map_err(|error| match error {
        CheckError::Backfilling | CheckError::Rebuilding => {
            Problem::new(StatusCode::CONFLICT, "conflict", error.to_string())
        }
        CheckError::Source(error) => unavailable(error),
    })?;
    Ok(Json(CheckPage {
        differences: page.differences.iter().map(ToString::to_string).collect(),
        progress: page.progress.into(),
        cursor: page.next.map(|next| URL_SAFE_NO_PAD.encode(next.to_bytes())),
    }))
}

/// Stores the request. The maintenance task performs it, on whichever node it runs.
async fn rebuild(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    body: Bytes,
) -> Result<(StatusCode, Json<Rebuild>), Problem> {
    let (backend, caller) = require_admin(&ops, &headers, REBUILD_AUDIT_ACTION)?;
    let rows = backend.router.journals().rows();
    let range: DateRange = serde_json::from_slice(&body)
        .map_err(|_| malformed("the body must be a JSON object with only the dates `from` and `to`"))?;
    let days = range.days().map_err(|reason| malformed(&reason))?;
    let request = async {
        maintenance::request_rebuild(&*rows, &*ops.runtime, days).await.map_err(|error| match error {
            RebuildError::TooMany => busy(&error.to_string()),
            RebuildError::Read(_) | RebuildError::Write(_) => unavailable(error),
        })
    };
    let DateRange { from, to } = range;
    let event = trail.event(&caller, "statistics_rebuild").object(format!("{from}/{to}"));
    let id = trail.audited(event, request, |id| format!("rebuild {id}")).await?;
    audit(&caller.name, REBUILD_AUDIT_ACTION, &format!("{from} to {to}"), "done");
    Ok((StatusCode::ACCEPTED, Json(Rebuild { id, from, to, progress: None })))
}

fn date(at: Time) -> String {
    Moment(at).to_string().chars().take_while(|character| *character != 'T').collect()
}

fn busy(detail: &str) -> Problem {
    Problem::new(StatusCode::SERVICE_UNAVAILABLE, "busy", detail).with_retry_after(5)
}

fn unavailable(error: impl std::fmt::Display) -> Problem {
    Problem::new(StatusCode::SERVICE_UNAVAILABLE, "unknown", error.to_string()).with_retry_after(1)
}
