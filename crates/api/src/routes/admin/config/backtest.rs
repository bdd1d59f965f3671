//! Counts the stored conversations that rules would have matched. Each request reads one page of the list of
//! records and keeps no state, so any node can serve the next one.

use std::sync::Arc;

use axum::Json;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use futures_util::{StreamExt as _, stream};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::{self, Moment};
use holdfast_audit::Outcome;
use holdfast_base::limits::CENTER_CONFIG_BYTES;
use holdfast_base::types::synthetic::is_test_service;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_config_editor::{Caller, Edit, Finding, Proposal, Snapshot};
use holdfast_domain::session::rules::RuleReplay;
use holdfast_shard_api::background::JournalSource;
use holdfast_store::changes::{ListEntry, ListWalk, MonthlyList, Subject};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::changes::check_count;
use super::submit::hash_passwords;
use super::{ConfigError, Versions};
use crate::policy::records::scan::skip_unreadable;
use crate::policy::{AdminAccess, ApiState, Staff};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::{LargeBody, unavailable};

/// A page ends after this many batches of this many conversations, or after these milliseconds.
const BATCHES_PER_PAGE: usize = 16;
const BATCH_SIZE: usize = 64;
const PAGE_TIME_MAX_MS: u64 = 2_000;
const CONCURRENT_READS: usize = 8;
const EXAMPLES_MAX: usize = 10;
/// An imported conversation may start a little in the future.
const FUTURE_START_MAX_MS: u64 = 2 * 86_400_000;
/// A configuration, with room for JSON's escapes.
const BODY_BYTES_MAX: usize = CENTER_CONFIG_BYTES + CENTER_CONFIG_BYTES / 2;

pub(super) fn routes() -> Routes {
    handlers![backtest_rules]
}

/// The rules to test, and a period. Every page of a backtest sends the same ones.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct RuleBacktestRequest {
    /// Unapplied edits of the configuration.
    #[serde(default)]
    edits: Vec<Edit>,
    /// The text of a whole configuration, in place of the active version.
    center: Option<String>,
    /// The earliest start of a conversation: a day in UTC, or a time in RFC 3339.
    from: String,
    /// The end of the period, which is exclusive.
    to: String,
    /// From the previous page.
    cursor: Option<String>,
}

/// The figures of one page, which the client adds up. A page can be empty and still have a cursor.
#[derive(Serialize, ToSchema)]
struct RuleBacktestPage {
    /// The conversations that were examined.
    conversations: u64,
    /// The part of the period that is done, from 0 to 1.
    progress: f64,
    /// Null on the last page.
    #[schema(required)]
    cursor: Option<String>,
    /// Every rule, in the order in which they run.
    rules: Vec<RuleBacktestCount>,
}

/// What one rule would have matched.
#[derive(Serialize, ToSchema)]
struct RuleBacktestCount {
    name: String,
    /// The number of conversations.
    matched: u64,
    /// Those of them in which a person replied.
    answered: u64,
    /// The ids of the newest ten.
    examples: Vec<String>,
}

struct ReplayedSession {
    id: SessionId,
    replay: RuleReplay,
    is_answered: bool,
}

/// Test rules on past conversations
///
/// Returns one page of counts, from the newest conversation to the oldest. Nothing is changed, and no text is
/// returned. The audit log records the backtest.
#[utoipa::path(post, path = "/v1/admin/rules/backtest", tag = "admin", request_body = RuleBacktestRequest,
    responses((status = 200, body = RuleBacktestPage),
        (status = 422, description = "invalid_config")))]
async fn backtest_rules(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    LargeBody(body): LargeBody<RuleBacktestRequest, BODY_BYTES_MAX>,
) -> Result<Json<RuleBacktestPage>, ConfigError> {
    let RuleBacktestRequest { edits, center, from, to, cursor } = body;
    let from = parse_time("from", &from)?;
    let to = parse_time("to", &to)?;
    if to <= from {
        return Err(Problem::malformed("to", "`to` must be later than `from`.").into());
    }
    let latest = state.runtime.now().plus(FUTURE_START_MAX_MS);
    let walk = match &cursor {
        Some(cursor) => parse_cursor(cursor, latest.plus(FUTURE_START_MAX_MS))?,
        None => ListWalk::between(MonthlyList::Records, from, to.min(latest).shifted(-1)),
    };
    let version = tested_version(Versions { state: &state, router: router.as_ref() }, center, edits).await?;
    let event = caller.audit_event("rules_backtest").detail(format!("{} to {}", Moment(from), Moment(to)));
    let source = router.journals();
    let page = read_page(&state, &*source, &version, walk, from, to.min(latest));
    if cursor.is_none() {
        return Ok(Json(state.audit_change(event, page).await?));
    }
    // A client can make up a cursor, so later pages leave a trace too.
    state.audit_hourly(&event, Outcome::Done);
    Ok(Json(page.await?))
}

fn parse_time(field: &'static str, text: &str) -> Result<Time, Problem> {
    let expected = "`from` and `to` must each be a day such as 2027-03-01, or a time in RFC 3339.";
    time::parse(text).ok_or_else(|| Problem::malformed(field, expected))
}

/// A position far in the future would make one page read thousands of empty months.
fn parse_cursor(cursor: &str, latest: Time) -> Result<ListWalk, Problem> {
    let walk = URL_SAFE_NO_PAD.decode(cursor).ok().and_then(|bytes| ListWalk::from_bytes(&bytes).ok());
    let walk = walk.filter(|walk| walk.reached_time().is_some_and(|reached| reached <= latest));
    walk.ok_or_else(|| Problem::malformed("cursor", "`cursor` must be the one of the previous page."))
}

async fn tested_version(
    versions: Versions<'_>,
    text: Option<String>,
    mut edits: Vec<Edit>,
) -> Result<Arc<Snapshot>, ConfigError> {
    check_count("edits", edits.len())?;
    let base = match text {
        Some(text) => {
            Arc::new(versions.run_blocking(move || Snapshot::parse(&text)).await?.map_err(|line| {
                let message = format!("`center` has an error on line {line}; run `holdfast config check`");
                ConfigError::Invalid { errors: vec![Finding { message, ..Finding::default() }] }
            })?)
        }
        None => versions.active().await?.1,
    };
    if edits.is_empty() {
        return Ok(base);
    }
    hash_passwords(versions.state, &mut edits, true).await?;
    // The caller matters only for a warning about their own access.
    let review = versions
        .run_blocking(move || Proposal::Edits(edits).review(&base, &Caller::ApiKey(String::new())))
        .await?;
    let errors = review.report.errors;
    review.new_version.map(Arc::new).ok_or(ConfigError::Invalid { errors })
}

async fn read_page(
    state: &ApiState,
    source: &dyn JournalSource,
    version: &Arc<Snapshot>,
    mut walk: ListWalk,
    from: Time,
    to: Time,
) -> Result<RuleBacktestPage, Problem> {
    let mut rules = Vec::new();
    for (name, _) in version.center().rules.all() {
        rules.push(RuleBacktestCount { name: name.clone(), matched: 0, answered: 0, examples: Vec::new() });
    }
    let mut conversations = 0;
    let rows = source.rows();
    let deadline = state.runtime.now().plus(PAGE_TIME_MAX_MS);
    for _ in 0..BATCHES_PER_PAGE {
        let listed = walk.next(&*rows, BATCH_SIZE).await.map_err(unavailable)?;
        let reads: Vec<_> =
            listed.into_iter().map(|entry| replay_session(state, source, version, entry)).collect();
        let mut reads = stream::iter(reads).buffered(CONCURRENT_READS);
        while let Some(read) = reads.next().await {
            let Some(replayed) = read? else { continue };
            conversations += 1;
            for position in replayed.replay.matched_rules() {
                rules[*position].add(&replayed);
            }
        }
        if walk.is_finished() || state.runtime.now() >= deadline {
            break;
        }
    }
    let share = |reached: Time| (to.since(reached) as f64 / to.since(from).max(1) as f64).min(1.0);
    let cursor = (!walk.is_finished()).then(|| URL_SAFE_NO_PAD.encode(walk.to_bytes()));
    Ok(RuleBacktestPage { conversations, progress: walk.reached_time().map_or(1.0, share), cursor, rules })
}

impl RuleBacktestCount {
    fn add(&mut self, replayed: &ReplayedSession) {
        self.matched += 1;
        self.answered += u64::from(replayed.is_answered);
        if self.examples.len() < EXAMPLES_MAX {
            self.examples.push(replayed.id.to_string());
        }
    }
}

/// `None` if the conversation was erased or is damaged.
async fn replay_session(
    state: &ApiState,
    source: &dyn JournalSource,
    version: &Arc<Snapshot>,
    listed: ListEntry,
) -> Result<Option<ReplayedSession>, Problem> {
    let Subject::Journal(JournalId::Session(id)) = listed.subject else { return Ok(None) };
    // A creation that was never acknowledged may have left a list row with another time.
    let Some(scan) =
        skip_unreadable(source.scan(id).await)?.filter(|scan| scan.state.created_at() == listed.at)
    else {
        return Ok(None);
    };
    let (service, unit) = (scan.state.service(), scan.state.unit());
    if is_test_service(service, unit)
        && !version.center().rules.all().iter().any(|(_, rule)| rule.covers(service, unit))
    {
        return Ok(None);
    }
    let mut replay = RuleReplay::new(id);
    let mut pages = scan.pages();
    while let Some(page) = skip_unreadable(pages.next().await)? {
        let version = version.clone();
        let apply = move || {
            page.iter().for_each(|event| replay.apply(version.center(), event));
            replay
        };
        replay = state.run_blocking(apply).await?;
    }
    Ok(Some(ReplayedSession { id, replay, is_answered: scan.state.first_human_reply().is_some() }))
}
