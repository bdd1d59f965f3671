//! The questions that answer bots could not answer. Their text is read from the conversations on each request,
//! so access, redaction, retention and erasure apply to it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use axum::Json;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::types::{Audience, Seq, SessionId};
use holdfast_domain::session::lookup::KnowledgeLookup;
use holdfast_search::indexer::{FilterKey, unanswered_filter};
use holdfast_search::{Filter, Request};
use holdfast_shard_api::RecordQuery;
use holdfast_shard_api::background::{Scan, SourceError};
use serde::Serialize;
use utoipa::ToSchema;

use super::params::{names, period};
use crate::http::Params;
use crate::policy::search::run_search;
use crate::policy::{Caller, ListPurpose, Permission, RecordScope};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::staff::knowledge::to_problem;

const QUESTIONS_MAX: usize = 200;
const QUESTION_CHARS: usize = 500;

pub(super) fn routes() -> Routes {
    handlers![list_unanswered_questions]
}

/// Unanswered questions.
#[derive(Serialize, ToSchema)]
struct UnansweredQuestions {
    /// Newest first.
    questions: Vec<UnansweredQuestion>,
}

#[derive(Serialize, ToSchema)]
struct UnansweredQuestion {
    session: String,
    seq: u64,
    at: Moment,
    unit: String,
    /// Its first 500 characters.
    text: String,
    /// `not_found`, `declined` by the model, or `rejected` by the customer.
    outcome: String,
    /// The id of the nearest article, if it still exists.
    #[schema(required)]
    article: Option<String>,
    /// That article's title.
    #[schema(required)]
    title: Option<String>,
}

/// List unanswered questions
///
/// The latest 200 questions that answer bots could not answer, in conversations that started in the period and
/// that the caller may list. A question that was unsent or entirely redacted is omitted.
#[utoipa::path(get, path = "/v1/knowledge/unanswered", tag = "knowledge",
    params(("from" = String, Query), ("to" = String, Query), ("zone" = Option<String>, Query),
        ("unit" = Option<String>, Query), ("service" = Option<String>, Query), ("channel" = Option<String>, Query)),
    responses((status = 200, body = UnansweredQuestions), (status = 503, description = "search_unavailable")))]
async fn list_unanswered_questions(
    state: SharedState,
    caller: Caller,
    params: Params,
) -> Result<Json<UnansweredQuestions>, Problem> {
    let units = caller.report_units(Permission::ReadReports, names(&params, "unit")?)?;
    let (period, mut filters) = (period(&state.center(), &params)?, vec![unanswered_filter()]);
    for (key, parameter) in [(FilterKey::Service, "service"), (FilterKey::Channel, "channel")] {
        let any_of = Vec::from_iter(names(&params, parameter)?);
        filters.extend((!any_of.is_empty()).then(|| Filter { any_of, ..key.equals("") }));
    }
    let from = Some(period.start().start_millis());
    let to = Some(period.end().start_millis());
    let records =
        caller.record_scope(&params, &RecordQuery::default(), ListPurpose::Search).await?.narrowed_to(&units);
    let search =
        records.search(Request { filters, from, to, limit: QUESTIONS_MAX, ..Request::default() }).await?;
    let results = run_search(&state, search, |id| questions_of(&records, SessionId(id))).await?;
    let mut questions: Vec<UnansweredQuestion> = results.entries.into_iter().flatten().collect();
    questions.sort_by_key(|question| Reverse((question.at.0.0, question.seq)));
    questions.truncate(QUESTIONS_MAX);
    let catalog = state.knowledge.get().ok_or(Code::Closing)?.latest_catalog().await.map_err(to_problem)?;
    for question in &mut questions {
        let article = question
            .article
            .as_ref()
            .and_then(|id| catalog.get(id))
            .filter(|it| it.is_for_unit(&question.unit));
        (question.article, question.title) = article.map(|it| (it.id.clone(), it.title.clone())).unzip();
    }
    Ok(Json(UnansweredQuestions { questions }))
}

async fn questions_of(
    records: &RecordScope,
    session: SessionId,
) -> Result<Option<Vec<UnansweredQuestion>>, Problem> {
    let Some(scan) = records.scan(session).await? else { return Ok(None) };
    let questions = read_unanswered(&scan).await.map_err(|_| Code::Unknown)?;
    Ok((!questions.is_empty()).then_some(questions))
}

async fn read_unanswered(scan: &Scan) -> Result<Vec<UnansweredQuestion>, SourceError> {
    let mut lookups = BTreeMap::<Seq, KnowledgeLookup>::new();
    let collecting = scan.for_each(|event| {
        if let Some(lookup) = KnowledgeLookup::from_event(event) {
            let outcome = lookup.outcome;
            lookups.entry(lookup.question_seq).or_insert(lookup).outcome = outcome;
        }
    });
    collecting.await?;
    lookups.retain(|_, lookup| lookup.outcome.is_unanswered());
    let amendments = scan.amendments().await?;
    let mut questions = Vec::new();
    let reading = scan.for_each(|event| {
        if let Some(lookup) = lookups.get(&event.seq).filter(|_| event.audience == Audience::All)
            && let Some(event) = amendments.apply(event).filter(|_| questions.len() < QUESTIONS_MAX)
            && let Some(text) = event.kind.unfolded_text().filter(|text| text.contains(char::is_alphanumeric))
        {
            questions.push(UnansweredQuestion {
                session: scan.state.id().to_string(),
                seq: event.seq.0,
                at: Moment(event.at),
                unit: scan.state.unit().to_owned(),
                text: text.chars().take(QUESTION_CHARS).collect(),
                outcome: lookup.outcome.name().to_owned(),
                article: lookup.articles.first().map(|(id, _)| id.clone()),
                title: None,
            });
        }
    });
    reading.await?;
    Ok(questions)
}
