//! `GET /v1/records?changed_since=`: the conversations that the change feed names, oldest change first.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use axum::Json;
use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use futures_util::future::try_join_all;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::session::RecordHead;
use holdfast_api_types::time::Moment;
use holdfast_base::limits::RECORDS_PAGE_MAX_AND_DEFAULT;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_history::records::matches as record_matches;
use holdfast_shard_api::{Principal, RecordPage, RecordQuery, StaffRouter};
use holdfast_store::changes::{self, Change, ChangeState, FeedCursor, FeedScan, Subject};
use holdfast_store::rows::Rows;
use serde::Serialize;
use utoipa::ToSchema;

use super::contact_links::link_page;
use super::list::RecordList;
use crate::http::Params;
use crate::policy::contacts::errors::unavailable;

const SINCE_PARAM: &str = "changed_since";

/// Parameters that select another list.
const INCOMPATIBLE_PARAMS: [&str; 6] = ["q", "channel", "tag", "missed_deadline", "contact_id", "through"];

/// The most reads of the feed for one page. Each covers up to a day, and up to `ROWS_PER_READ` rows.
const FEED_READS_MAX: usize = 8;
const ROWS_PER_READ: usize = 1_000;

const CONCURRENT_HEAD_READS: usize = 32;

/// A conversation whose record was erased.
#[derive(Serialize, ToSchema)]
pub(crate) struct ErasedRecord {
    session: String,
    /// Always `erased`.
    state: &'static str,
}

/// A position in the list. It holds no key of the feed, which could name a conversation or an agent that the
/// caller may not see.
struct FeedPosition {
    /// All pages end at the time of the first, so that `next_changed_since` also covers the rows that were
    /// stored late behind an earlier page.
    until: Time,
    /// Every earlier row has been passed.
    at: Time,
    /// The rows of that millisecond that have been passed.
    passed_rows: u32,
}

impl FeedPosition {
    /// Where a request continues, which must not be before the feed's `start`. As in other lists, an invalid
    /// cursor is ignored.
    fn from_params(params: &Params, start: Time, now: Time) -> Result<Self, Problem> {
        let since = params.time(SINCE_PARAM)?.unwrap_or(now);
        let until = now.plus(1);
        let resumed = params.text("cursor").map(Self::parse);
        if matches!(resumed, Some(None)) {
            params.ignore("cursor");
        }
        let position = resumed.flatten().unwrap_or(Self { until, at: since, passed_rows: 0 });
        if position.at < start {
            let detail = format!("Changes are available from {} on.", Moment(start));
            return Err(Problem::field(Code::ChangesExpired, SINCE_PARAM, detail));
        }
        Ok(Self { until: position.until.min(until), ..position })
    }

    fn parse(cursor: &str) -> Option<Self> {
        let bytes = URL_SAFE_NO_PAD.decode(cursor).ok()?;
        let (until, rest) = bytes.split_first_chunk::<8>()?;
        let (at, passed) = rest.split_first_chunk::<8>()?;
        Some(Self {
            until: Time(u64::from_be_bytes(*until)),
            at: Time(u64::from_be_bytes(*at)),
            passed_rows: u32::from_be_bytes(passed.try_into().ok()?),
        })
    }

    /// The cursor of the next page; `None` at the end.
    fn cursor(&self) -> Option<String> {
        let until = self.until.0.to_be_bytes();
        let at = self.at.0.to_be_bytes();
        let bytes = [&until[..], &at[..], &self.passed_rows.to_be_bytes()[..]].concat();
        (self.at < self.until).then(|| URL_SAFE_NO_PAD.encode(bytes))
    }

    fn move_to(&mut self, at: Time) {
        if at > self.at {
            (self.at, self.passed_rows) = (at, 0);
        }
    }

    /// The next conversations of these units, up to `limit`, each with its merged changes.
    async fn advance(
        &mut self,
        rows: &dyn Rows,
        units: &[String],
        limit: usize,
    ) -> Result<Vec<(SessionId, Change)>, Problem> {
        let mut scan = FeedScan::new(self.at, self.until);
        let mut found = ChangedSessions::default();
        let first = self.at;
        let mut rows_to_skip = self.passed_rows;
        for _ in 0..FEED_READS_MAX {
            for change in scan.next(rows, ROWS_PER_READ).await.map_err(unavailable)? {
                let at = change.at;
                if at == first && rows_to_skip > 0 {
                    rows_to_skip -= 1;
                    continue;
                }
                if units.contains(&change.unit) && !found.add(change, limit) {
                    return Ok(found.changes);
                }
                self.move_to(at);
                self.passed_rows = self.passed_rows.saturating_add(1);
            }
        }
        self.move_to(scan.reached());
        Ok(found.changes)
    }
}

/// The conversations of one page, in the order of their first changes.
#[derive(Default)]
struct ChangedSessions {
    changes: Vec<(SessionId, Change)>,
    indexes: BTreeMap<SessionId, usize>,
}

impl ChangedSessions {
    /// Returns false if the change belongs on the next page.
    fn add(&mut self, change: Change, limit: usize) -> bool {
        let Subject::Journal(JournalId::Session(id)) = change.subject else { return true };
        match self.indexes.entry(id) {
            Entry::Occupied(entry) => self.changes[*entry.get()].1.merge(change),
            Entry::Vacant(_) if self.changes.len() >= limit => return false,
            Entry::Vacant(entry) => {
                entry.insert(self.changes.len());
                self.changes.push((id, change));
            }
        }
        true
    }
}

pub(crate) fn is_requested(params: &Params) -> bool {
    params.text(SINCE_PARAM).is_some()
}

/// One page. The query's filters apply to each conversation's current head.
pub async fn list(
    router: &dyn StaffRouter,
    principal: &Principal,
    query: &RecordQuery,
    params: &Params,
) -> Result<Response, Problem> {
    let journals = router.journals();
    let now = journals.runtime().now();
    let start = feed_start(router, now).await?;
    let mut position = FeedPosition::from_params(params, start, now)?;
    let (max, default) = RECORDS_PAGE_MAX_AND_DEFAULT;
    let limit = params.number("limit")?.unwrap_or(default).clamp(1, max);
    let changes = position.advance(&*journals.rows(), &principal.units, limit).await?;
    let (erased, changed): (Vec<_>, Vec<_>) =
        changes.into_iter().partition(|(_, change)| change.state == ChangeState::Erased);
    let mut page = read_heads(router, &changed).await?;
    page.heads.retain(|(_, head)| record_matches(query, principal, head));
    let stamps = link_page(router, &mut page).await?;
    let records = page
        .heads
        .iter()
        .map(|(id, head)| RecordHead::new(*id, head).with_stamp(stamps.get(id).copied()).with_seq(head.seq));
    // An agent's list always has the `agent` filter, which cannot be checked without a head.
    let erased = erased.iter().filter(|_| query.agent.is_none());
    let erased = erased.map(|(id, _)| ErasedRecord { session: id.to_string(), state: "erased" });
    let cursor = position.cursor();
    let next = FeedCursor::starting_at(position.until).time().max(start);
    let list = RecordList {
        records: records.collect(),
        cursor: cursor.as_deref(),
        erased: Some(erased.collect()),
        next_changed_since: cursor.is_none().then_some(Moment(next)),
        ..RecordList::default()
    };
    Ok(Json(list).into_response())
}

pub(crate) fn reject_combinations(params: &Params) -> Result<(), Problem> {
    let is_csv = params.choice("format", &[("json", false), ("csv", true)])? == Some(true);
    let other = INCOMPATIBLE_PARAMS.into_iter().find(|name| params.text(name).is_some());
    let other =
        other.or(params.with_prefix("data.").next().map(|_| "data.KEY")).or(is_csv.then_some("format=csv"));
    other.map_or(Ok(()), |other| {
        Err(Problem::field(
            Code::MalformedQuery,
            SINCE_PARAM,
            format!("`{SINCE_PARAM}` cannot be combined with `{other}`."),
        ))
    })
}

/// The time from which the feed is complete.
async fn feed_start(router: &dyn StaffRouter, now: Time) -> Result<Time, Problem> {
    let center = router.center();
    // The contact directory records in which version the level was raised, and by when all nodes knew it.
    let raised = match router.contacts().backfill().await.map_err(unavailable)? {
        Some(backfill) if backfill.linked_since_config > 1 => backfill.until,
        None if center.version > 1 => return Err(Code::Unknown.into()),
        Some(_) | None => Time(0),
    };
    Ok(raised.max(Time(now.0.saturating_sub(changes::RETENTION_MS))))
}

/// The stored heads. Messages alone do not rewrite a head, so each takes its change's seq if that is higher.
async fn read_heads(
    router: &dyn StaffRouter,
    changed: &[(SessionId, Change)],
) -> Result<RecordPage, Problem> {
    let reader = router.contacts();
    let mut page = RecordPage::default();
    for chunk in changed.chunks(CONCURRENT_HEAD_READS) {
        let mut reads = Vec::with_capacity(chunk.len());
        for (id, _) in chunk {
            reads.push(reader.head(*id));
        }
        for ((id, change), head) in chunk.iter().zip(try_join_all(reads).await.map_err(unavailable)?) {
            let Some(mut head) = head else { continue };
            head.seq = head.seq.max(change.seq);
            page.heads.push((*id, head));
        }
    }
    Ok(page)
}
