//! `GET /v1/statistics/conversations`: the conversations behind a figure.

use axum::Json;
use axum::response::{IntoResponse, Response};
use futures_util::future::try_join_all;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::session::RecordHead;
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_statistics::query::{ContributionPage, Cursor, DrillDown};
use holdfast_statistics::reports::metric::{Breakdown, FigureSource, Metric};
use holdfast_text::normalize::fold_name;
use serde::Serialize;
use utoipa::ToSchema;

use super::params::{self, malformed};
use crate::http::Params;
use crate::http::limiter::REPORT_LIMITER;
use crate::http::params::BOOL_VALUES;
use crate::policy::{Caller, Contributor};
use crate::resource::{Routes, SharedState, handlers};

const PAGE_DEFAULT: usize = 50;
/// Each conversation of a page takes several reads.
const PAGE_ROWS_MAX: usize = 100;
const CONCURRENT_HEADS: usize = 50;
const CONCURRENT_COMMENTS: usize = 25;

pub(super) fn routes() -> Routes {
    handlers![list_conversations]
}

/// A page of the conversations behind a figure.
#[derive(Serialize, ToSchema)]
struct ContributionList<'a> {
    conversations: Vec<Contribution<'a>>,
    /// Conversations of this page that still count, but whose records no longer exist.
    erased: usize,
    /// Conversations of this page that the caller may not open, such as one whose offer an agent declined.
    hidden: usize,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<String>,
}

/// What one conversation adds to a figure.
#[derive(Serialize, ToSchema)]
struct Contribution<'a> {
    record: RecordHead<'a>,
    /// The start of the latest quarter hour in which it contributes.
    at: Moment,
    /// The metric for this conversation alone; null if the denominator is zero.
    #[schema(required)]
    value: Option<f64>,
    numerator: u64,
    /// Only ratios and averages have one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    denominator: Option<u64>,
    /// With `comments=true`: the customer's survey comment, which is the userdata `customer.comment`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    comment: Option<String>,
}

/// List the conversations behind a figure, latest quarter hour first
///
/// `metric` names a metric or a breakdown, and `part` one label of a breakdown. The period and the filters are
/// those of `GET /v1/statistics`. For a ratio or an average, the list has every conversation in the numerator
/// or the denominator.
///
/// A page can be short or empty and still have a `cursor`. A conversation that contributes in several quarter
/// hours can appear again on a later page, with the rest of its contribution.
#[utoipa::path(get, path = "/v1/statistics/conversations", tag = "statistics",
    params(("metric" = String, Query), ("part" = Option<String>, Query), ("from" = String, Query),
        ("to" = String, Query), ("zone" = Option<String>, Query), ("of" = Option<String>, Query),
        ("id" = Option<String>, Query), ("unit" = Option<String>, Query), ("service" = Option<String>, Query),
        ("channel" = Option<String>, Query), ("queue" = Option<String>, Query), ("agent" = Option<String>, Query),
        ("bot" = Option<String>, Query), ("tag" = Option<String>, Query),
        ("missed_deadline" = Option<String>, Query), ("time" = Option<String>, Query),
        ("service_level" = Option<u32>, Query), ("limit" = Option<usize>, Query),
        ("comments" = Option<bool>, Query), ("cursor" = Option<String>, Query)),
    responses((status = 200, body = ContributionList)))]
async fn list_conversations(state: SharedState, caller: Caller, params: Params) -> Result<Response, Problem> {
    let center = state.center();
    let reports = caller.report_permit()?;
    let selection = params::selection(&params)?;
    let query = DrillDown {
        selection,
        period: params::period(&center, &params)?,
        subject: parse_subject(&params)?,
        options: params::options(&params)?,
        limit: params.number("limit")?.unwrap_or(PAGE_DEFAULT).clamp(1, PAGE_ROWS_MAX),
    };
    let invalid = || malformed("cursor", "`cursor` must be the cursor of the previous page".into());
    let cursor = params.text("cursor").map(|text| Cursor::parse(text).ok_or_else(invalid)).transpose()?;
    let has_comments = params.choice("comments", &BOOL_VALUES)?.unwrap_or(false);

    let _permit = REPORT_LIMITER.admit(&*state.runtime).await?;
    let page = reports.drill_down(query, cursor).await?;
    let mut contributors = Vec::with_capacity(page.contributions.len());
    for chunk in page.contributions.chunks(CONCURRENT_HEADS) {
        let reads: Vec<_> = chunk.iter().map(|found| reports.contributor(found.session)).collect();
        contributors.extend(try_join_all(reads).await?);
    }
    let mut comments = Vec::new();
    if has_comments {
        for chunk in contributors.chunks(CONCURRENT_COMMENTS) {
            let reads: Vec<_> = chunk.iter().map(|head| reports.survey_comment(head)).collect();
            comments.extend(try_join_all(reads).await?);
        }
    }
    Ok(Json(contribution_list(&page, &contributors, &comments)).into_response())
}

/// `contributors` has one entry for each contribution, and so has `comments` unless it is empty.
fn contribution_list<'a>(
    page: &ContributionPage,
    contributors: &'a [Contributor],
    comments: &[Option<String>],
) -> ContributionList<'a> {
    let cursor = page.cursor.map(|cursor| cursor.to_string());
    let mut list = ContributionList { conversations: Vec::new(), erased: 0, hidden: 0, cursor };
    for (at, (found, head)) in page.contributions.iter().zip(contributors).enumerate() {
        match head {
            Contributor::Erased => list.erased += 1,
            Contributor::Hidden => list.hidden += 1,
            Contributor::Visible(head, stamp) => list.conversations.push(Contribution {
                record: RecordHead::new(found.session, head).with_stamp(*stamp),
                at: Moment(Time(found.latest_quarter.start_millis())),
                value: found.figure.value(),
                numerator: found.figure.numerator,
                denominator: found.figure.denominator,
                comment: comments.get(at).cloned().flatten(),
            }),
        }
    }
    list
}

fn parse_subject(params: &Params) -> Result<FigureSource, Problem> {
    let missing = || malformed("metric", "`metric` is required: a name such as `abandoned`".into());
    let name = params.text("metric").map(fold_name).ok_or_else(missing)?;
    let part = params.text("part");
    let (subject, has_conversations) = match (Metric::named(&name), Breakdown::named(&name)) {
        (Some(_), _) if part.is_some() => {
            return Err(malformed("part", format!("`part` requires a breakdown, but `{name}` is a metric")));
        }
        (Some(metric), _) => (FigureSource::Metric(metric), metric.has_conversations()),
        (None, Some(breakdown)) => {
            let labels: Vec<_> = breakdown.fixed_labels().into_iter().map(|label| (label, label)).collect();
            let part = if labels.is_empty() { part } else { params.choice("part", &labels)? };
            (FigureSource::Breakdown(breakdown, part.map(str::to_owned)), breakdown.has_conversations())
        }
        (None, None) => return Err(params::unknown_metric("metric", &name)),
    };
    if !has_conversations {
        return Err(malformed("metric", format!("`{name}` measures agent time, so it has no conversations")));
    }
    Ok(subject)
}
