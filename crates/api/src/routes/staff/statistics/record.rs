//! The statistics of one conversation, computed on request from the events that the caller may see.

use std::collections::BTreeMap;

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::enums::{AudienceJson, RoleJson};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_base::types::{Seq, SessionId};
use holdfast_statistics::aggregate::{Breakdown, DEFINITION_VERSION, Engagement, PartyTotals, QueueEntry};
use holdfast_statistics::reports::TimeBasis;
use holdfast_statistics::reports::metric::{METRICS, Options};
use serde::Serialize;
use serde_json::Number;
use utoipa::ToSchema;

use crate::http::Params;
use crate::http::limiter::REPORT_LIMITER;
use crate::policy::through::through_session;
use crate::policy::{Caller, ReadKind, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![statistics]
}

/// The figures of one conversation. The durations in its lists are clock time.
#[derive(Serialize, ToSchema)]
struct RecordStatistics<'a> {
    session: String,
    /// The figures include the events up to this one.
    seq: u64,
    /// The version of the counting rules.
    definition_version: u32,
    started: Moment,
    /// When the chat closed.
    #[schema(required)]
    closed: Option<Moment>,
    /// `turned_away`, `abandoned`, `timed_out`, `handled`, `contained` or `other`; null until the chat closes.
    #[schema(required)]
    outcome: Option<&'static str>,
    /// The customer's answer to the survey.
    #[schema(required)]
    score: Option<&'a str>,
    /// The metrics of a report over this conversation alone. Those to which it adds nothing are absent.
    #[schema(value_type = BTreeMap<String, f64>)]
    metrics: BTreeMap<&'static str, Number>,
    queue_entries: Vec<QueueEntryStatistics<'a>>,
    engagements: Vec<EngagementStatistics<'a>>,
    parties: Vec<PartyStatistics<'a>>,
}

/// One wait in one queue.
#[derive(Serialize, ToSchema)]
struct QueueEntryStatistics<'a> {
    queue: &'a str,
    started: Moment,
    /// `answered`, `abandoned`, `timed_out` or `flow_out`; null while the customer waits.
    #[schema(required)]
    result: Option<&'static str>,
    /// Null while the customer waits.
    #[schema(required)]
    wait_ms: Option<u64>,
}

/// One agent's or bot's work on the conversation.
#[derive(Serialize, ToSchema)]
struct EngagementStatistics<'a> {
    /// `assignment`, `consult`, `conference`, `unassigned` or `bot`.
    kind: &'static str,
    /// The agent or bot.
    name: &'a str,
    #[schema(required)]
    queue: Option<&'a str>,
    started: Moment,
    /// Null while it lasts, as are `chat_ms` and `wrap_up_ms`.
    #[schema(required)]
    ended: Option<Moment>,
    #[schema(required)]
    chat_ms: Option<u64>,
    #[schema(required)]
    wrap_up_ms: Option<u64>,
    /// A bot's result, or why an assignment was concluded.
    #[schema(required)]
    result: Option<&'a str>,
    messages: u64,
    files: u64,
    /// From accepting to the first message to the customer.
    #[schema(required)]
    first_response_ms: Option<u64>,
    /// Replies to a waiting customer.
    responses: u64,
    /// The sum of their response times.
    response_ms: u64,
}

/// What one party sent between joining and leaving.
#[derive(Serialize, ToSchema)]
struct PartyStatistics<'a> {
    party: u32,
    role: RoleJson,
    /// The agent, supervisor or bot.
    #[schema(required)]
    name: Option<&'a str>,
    audience: AudienceJson,
    joined: Moment,
    #[schema(required)]
    left: Option<Moment>,
    messages: u64,
    characters: u64,
    files: u64,
    masked_values: u64,
}

/// Get a record's statistics
///
/// The figures cover only the events that the caller may see. With `time=business`, the waits and response
/// times in `metrics` count only the service's opening hours.
#[utoipa::path(get, path = "/v1/records/{session}/statistics", tag = "records",
    params(("time" = Option<String>, Query), ("through" = Option<String>, Query)),
    responses((status = 200, body = RecordStatistics), (status = 404, description = "no_session")))]
async fn statistics(
    state: SharedState,

    caller: Caller,
    SessionPath(session): SessionPath,
    params: Params,
) -> Result<Response, Problem> {
    let basis = params.choice("time", &[("clock", TimeBasis::Clock), ("business", TimeBasis::Business)])?;
    let record = caller.record_permit(session, through_session(&params)?, ReadKind::Summary).await?;
    let _permit = REPORT_LIMITER.admit(&*state.runtime).await?;
    let (breakdown, seq) = record.figures().await?;
    let options = Options { basis: basis.unwrap_or_default(), threshold: None };
    Ok(Json(RecordStatistics::new(session, seq, &breakdown, options)).into_response())
}

impl<'a> RecordStatistics<'a> {
    fn new(session: SessionId, seq: Seq, breakdown: &'a Breakdown, options: Options) -> Self {
        let summary = &breakdown.summary;
        let metrics = METRICS.iter().filter_map(|metric| {
            let figure = metric.evaluate(&summary.totals, options);
            let value = match figure.denominator {
                _ if figure.is_empty() => return None,
                Some(_) => Number::from_f64(figure.value()?)?,
                None => Number::from(figure.numerator),
            };
            Some((metric.description.name, value))
        });
        Self {
            session: session.to_string(),
            seq: seq.0,
            definition_version: DEFINITION_VERSION,
            started: Moment(summary.started),
            closed: summary.closed.map(|closure| Moment(closure.at)),
            outcome: summary.closed.map(|closure| closure.outcome.name()),
            score: summary.score.as_deref(),
            metrics: metrics.collect(),
            queue_entries: breakdown.queue_entries.iter().map(QueueEntryStatistics::from).collect(),
            engagements: summary.engagements.iter().map(EngagementStatistics::from).collect(),
            parties: breakdown.parties.iter().map(PartyStatistics::from).collect(),
        }
    }
}

impl<'a> From<&'a QueueEntry> for QueueEntryStatistics<'a> {
    fn from(entry: &'a QueueEntry) -> Self {
        Self {
            queue: &entry.queue,
            started: Moment(entry.started),
            result: entry.ended.map(|(end, _)| end.name()),
            wait_ms: entry.ended.map(|(_, wait)| wait),
        }
    }
}

impl<'a> From<&'a Engagement> for EngagementStatistics<'a> {
    fn from(engagement: &'a Engagement) -> Self {
        Self {
            kind: engagement.kind.name(),
            name: &engagement.name,
            queue: engagement.queue.as_deref(),
            started: Moment(engagement.started),
            ended: engagement.ended_at.map(Moment),
            chat_ms: engagement.ended_at.map(|_| engagement.chat_time),
            wrap_up_ms: engagement.ended_at.map(|_| engagement.wrap_up_time),
            result: engagement.result.as_deref(),
            messages: engagement.messages,
            files: engagement.files,
            first_response_ms: engagement.first_response_time,
            responses: engagement.responses,
            response_ms: engagement.response_time,
        }
    }
}

impl<'a> From<&'a PartyTotals> for PartyStatistics<'a> {
    fn from(party: &'a PartyTotals) -> Self {
        Self {
            party: party.id.0,
            role: party.role.into(),
            name: party.name.as_deref(),
            audience: party.audience.into(),
            joined: Moment(party.joined),
            left: party.left.map(Moment),
            messages: party.messages,
            characters: party.characters,
            files: party.files,
            masked_values: party.masked_values,
        }
    }
}
