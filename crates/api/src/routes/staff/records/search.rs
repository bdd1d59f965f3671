//! Record lists with a text query, or with a filter that the store's lists do not have.

use axum::Json;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::search::Snippet;
use holdfast_base::types::SessionId;
use holdfast_config::center::Center;
use holdfast_domain::session::Head;
use holdfast_domain::session::event::DeadlineKind;
use holdfast_search::indexer::{FilterKey, state_filter};
use holdfast_search::{Filter, Hit, Query, Request};
use holdfast_shard_api::{RecordPage, RecordQuery};
use holdfast_text::normalize::fold_name;
use serde::Serialize;
use utoipa::ToSchema;

use super::{ListPage, RecordPager};
use crate::http::Params;
use crate::http::params::ParamValue;
use crate::policy::records::by_contact::TextQuery;
use crate::policy::search::params::{TAGS_MAX, may_stop_counting};
use crate::policy::search::run_search;
use crate::policy::through::through_session;
use crate::policy::{Caller, ReadKind, Rights, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

const DEFAULT_CHANNEL: &str = "web";

/// A value of the `missed_deadline` filter: its name, and the kind of deadline unless it is `none`.
type MissedDeadlineFilter = (&'static str, Option<DeadlineKind>);

const MISSED_DEADLINE_FILTERS: [MissedDeadlineFilter; 4] = [
    ("first", Some(DeadlineKind::FirstReply)),
    ("next", Some(DeadlineKind::NextReply)),
    ("idle", Some(DeadlineKind::Idle)),
    ("none", None),
];

pub(super) fn routes() -> Routes {
    handlers![list_matches]
}

/// The parameters of a record list beyond its [`RecordQuery`].
pub(super) struct Criteria {
    text: Option<TextQuery>,
    channel: Option<String>,
    data: Vec<(String, ParamValue)>,
    tags: Vec<String>,
    missed_deadline: Option<MissedDeadlineFilter>,
    pub(super) may_stop_counting: bool,
}

impl Criteria {
    pub(super) fn parse(center: &Center, rights: Rights<'_>, params: &Params) -> Result<Self, Problem> {
        let tags = params.values_of("tag").into_iter().flat_map(|tags| tags.split(','));
        let tags: Vec<_> = tags.map(fold_name).filter(|tag| !tag.is_empty()).collect();
        if tags.len() > TAGS_MAX {
            let detail = format!("`tag` must name at most {TAGS_MAX} tags.");
            return Err(Problem::field(Code::MalformedQuery, "tag", detail));
        }
        Ok(Self {
            text: TextQuery::parse(center, rights, params)?,
            channel: params.text("channel").map(fold_name),
            data: params.with_prefix("data.").map(|(key, given)| (key.to_owned(), given.clone())).collect(),
            tags,
            may_stop_counting: may_stop_counting(params)?,
            missed_deadline: params
                .choice("missed_deadline", &MISSED_DEADLINE_FILTERS.map(|missed| (missed.0, missed)))?,
        })
    }

    pub(super) const fn has_text(&self) -> bool {
        self.text.is_some()
    }

    pub(super) const fn needs_index(&self) -> bool {
        self.has_text() || self.channel.is_some() || !self.data.is_empty()
    }

    pub(super) const fn is_empty(&self) -> bool {
        !self.needs_index() && self.tags.is_empty() && self.missed_deadline.is_none()
    }

    /// Checks what a head can tell. It has no userdata, and only the number of missed deadlines.
    fn matches_head(&self, head: &Head) -> bool {
        self.channel
            .as_deref()
            .is_none_or(|channel| channel == head.channel.as_deref().unwrap_or(DEFAULT_CHANNEL))
            && self.tags.iter().all(|tag| head.tags.contains(tag))
            && self.missed_deadline.is_none_or(|(_, kind)| kind.is_some() == (head.missed_deadlines > 0))
    }

    fn filters(&self, query: &RecordQuery) -> Vec<Filter> {
        let optional = [
            (FilterKey::Agent, query.agent.as_ref().map(|agent| agent.0.as_str())),
            (FilterKey::Service, query.service.as_deref()),
            (FilterKey::Queue, query.queue.as_deref()),
            (FilterKey::Disposition, query.disposition.as_deref()),
            (FilterKey::Undelivered, query.undelivered.as_deref()),
            (FilterKey::Channel, self.channel.as_deref()),
            (FilterKey::MissedDeadline, self.missed_deadline.map(|(name, _)| name)),
        ];
        let mut filters: Vec<_> =
            optional.into_iter().filter_map(|(key, value)| Some(key.equals(value?))).collect();
        for attribute @ (key, value) in &query.contact {
            let linked = query.linked_matches.get(attribute).into_iter().flatten();
            let granted = linked.map(|(_, session)| session.0).collect();
            filters.push(Filter { granted, ..FilterKey::Contact(key).equals(value) });
        }
        filters.extend(self.tags.iter().map(|tag| FilterKey::Tag.equals(tag)));
        for (key, given) in &self.data {
            // A plus may be meant literally or as a space.
            let mut filter = FilterKey::Userdata(key).equals(&given.literal);
            filter.any_of.push(given.form_decoded.clone());
            filters.push(filter);
        }
        if !query.states.is_empty() {
            filters.push(state_filter(&query.states));
        }
        filters
    }
}

impl RecordPager {
    /// A page for criteria that are not empty. Tags and missed deadlines do not depend on the index: without a
    /// complete one, they filter the store's list. The cursor keeps later pages on the same source.
    pub(super) async fn filtered_page(&self) -> Result<ListPage, Problem> {
        let after = self.query.cursor.as_deref().and_then(Hit::from_cursor);
        if self.criteria.needs_index() || after.is_some() {
            return self.indexed_page(after).await;
        }
        if self.query.cursor.is_none() {
            match self.indexed_page(None).await {
                Ok(listed) if listed.coverage.is_some_and(|it| it.complete_from.is_none()) => {
                    return Ok(listed);
                }
                Err(problem) if problem.code != Code::SearchUnavailable => return Err(problem),
                Ok(_) | Err(_) => {}
            }
        }
        let mut page = self.records.page(&self.query).await?;
        for (session, head) in std::mem::take(&mut page.heads) {
            if self.criteria.matches_head(&head) && self.matches_deadline_kind(&head).await? {
                page.heads.push((session, head));
            }
        }
        Ok(page.into())
    }

    async fn matches_deadline_kind(&self, head: &Head) -> Result<bool, Problem> {
        let Some((_, Some(kind))) = self.criteria.missed_deadline else { return Ok(true) };
        self.records.has_missed(head, kind).await
    }

    async fn indexed_page(&self, after: Option<Hit>) -> Result<ListPage, Problem> {
        let query = match &self.criteria.text {
            Some(text) => {
                let _permit = self.state.indexes.admit(&*self.state.runtime).await?;
                Some(self.records.text_query(text).await?)
            }
            None => None,
        };
        let request = Request {
            query: query.clone(),
            filters: self.criteria.filters(&self.query),
            from: self.query.from.map(|from| from.0),
            to: self.query.to.map(|to| to.0),
            after,
            bounded: self.criteria.may_stop_counting,
            limit: self.query.limit,
            ..Request::default()
        };
        let search = self.records.search(request).await?;
        let results =
            run_search(&self.state, search, |id| self.visible_match(SessionId(id), query.as_ref())).await?;
        let mut listed = ListPage::from(RecordPage { cursor: results.cursor, ..RecordPage::default() });
        listed.coverage = Some(results.coverage);
        for (head, snippets) in results.entries {
            listed.snippets.extend(snippets.map(|snippets| (head.id, snippets)));
            listed.page.heads.push((head.id, head));
        }
        Ok(listed)
    }

    /// The head and snippets of a hit, if it still passes the filters and the caller can see a match.
    async fn visible_match(
        &self,
        session: SessionId,
        query: Option<&Query>,
    ) -> Result<Option<(Head, Option<Vec<Snippet>>)>, Problem> {
        let head = self.records.head_of_hit(&self.query, session).await?;
        let Some(head) = head.filter(|head| self.criteria.matches_head(head)) else { return Ok(None) };
        let Some((text, query)) = self.criteria.text.as_ref().zip(query) else {
            return Ok(Some((head, None)));
        };
        let excerpts = self.records.excerpts(&head, text, query).await?;
        Ok(excerpts.map(|excerpts| (head, Some(Snippet::for_session(excerpts)))))
    }
}

/// Where a query matches one conversation. Both lists are empty unless the whole query matches.
#[derive(Serialize, ToSchema)]
struct RecordMatches {
    /// The first 1,000 events with a match, in order.
    seqs: Vec<u64>,
    /// The distinct texts that matched, as they were written.
    words: Vec<String>,
}

/// Find the matches of a search in a record's transcript
///
/// `q` has the syntax of `GET /v1/records`. This route needs no search index.
#[utoipa::path(get, path = "/v1/records/{session}/matches", tag = "records",
    params(("q" = String, Query), ("through" = Option<String>, Query)),
    responses((status = 200, body = RecordMatches), (status = 404, description = "no_session")))]
async fn list_matches(
    state: SharedState,

    caller: Caller,
    SessionPath(session): SessionPath,
    params: Params,
) -> Result<Json<RecordMatches>, Problem> {
    let missing = || Problem::field(Code::MalformedQuery, "q", "`q` is required: the words to search for.");
    let query = TextQuery::parse(&state.center(), caller.rights(), &params)?.ok_or_else(missing)?;
    let record = caller.record_permit(session, through_session(&params)?, ReadKind::Matches).await?;
    let _permit = state.indexes.admit(&*state.runtime).await?;
    let found = record.excerpts(&query).await?.unwrap_or_default();
    Ok(Json(RecordMatches { seqs: found.matching, words: found.words }))
}
