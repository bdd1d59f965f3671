//! What the search routes share. The index only proposes hits: it lags, so each route checks them against the
//! store with the caller's rights. The text of a query is never logged.

mod indexes;
pub(crate) mod params;

use futures_util::future::try_join_all;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_domain::contact::{Contact, limits};
use holdfast_search::indexer::DocumentKind;
use holdfast_search::{Hit, Id};
use holdfast_shard_api::StaffRouter;
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};

pub use self::indexes::{Indexes, SearchPeers};
use super::contacts::errors::unavailable;
use super::{ApiState, ScopedSearch};

/// The largest and the default page of a text search, which reads the text of every hit.
pub(crate) const PAGE_SIZE_MAX_AND_DEFAULT: (usize, usize) = (100, 20);
/// Index searches to fill one page whose hits fail their check.
const SEARCH_ROUNDS_MAX: usize = 3;
const CONCURRENT_HIT_CHECKS: usize = 25;
/// The newest entries of a contact's history that a search covers, and the pages that are read to find them.
const CONTACT_ENTRIES_MAX: usize = 10_000;
const CONTACT_PAGES_MAX: usize = 200;

/// One page of checked hits.
pub(crate) struct HitPage<T> {
    pub entries: Vec<T>,
    pub cursor: Option<String>,
    pub coverage: Coverage,
}

/// What the index reports about all pages.
#[derive(Clone, Copy, Default)]
pub(crate) struct Coverage {
    pub total: u64,
    /// True or absent.
    pub total_is_minimum: Option<bool>,
    pub complete_from: Option<Moment>,
}

/// Runs a search within the node's concurrency limit. `check` turns a hit into an entry, or drops it.
pub(crate) async fn run_search<T, F>(
    state: &ApiState,
    search: ScopedSearch,
    check: impl Fn(Id) -> F,
) -> Result<HitPage<T>, Problem>
where
    F: Future<Output = Result<Option<T>, Problem>>,
{
    let _permit = state.indexes.admit(&*state.runtime).await?;
    let mut search = search.into_inner();
    let mut results = HitPage { entries: Vec::new(), cursor: None, coverage: Coverage::default() };
    let limit = search.request.limit;
    let mut dropped = 0;
    for _ in 0..SEARCH_ROUNDS_MAX {
        let found = state.indexes.find(&search).await?;
        for hits in found.page.hits.chunks(CONCURRENT_HIT_CHECKS) {
            let mut checks = Vec::with_capacity(hits.len());
            for hit in hits {
                checks.push(check(hit.id));
            }
            let checked = try_join_all(checks).await?;
            dropped += checked.iter().filter(|entry| entry.is_none()).count() as u64;
            results.entries.extend(checked.into_iter().flatten());
        }
        let last = found.page.hits.last().copied().filter(|_| found.page.more);
        let complete_from = found.complete_from.map(|from| Moment(Time(from)));
        results.cursor = last.as_ref().map(Hit::cursor);
        let total_is_minimum = found.page.total_is_minimum.then_some(true);
        results.coverage =
            Coverage { total: found.page.total.saturating_sub(dropped), total_is_minimum, complete_from };
        if last.is_none() || results.entries.len() >= limit {
            break;
        }
        (search.request.after, search.request.limit) = (last, limit - results.entries.len());
    }
    Ok(results)
}

/// The ids of a contact's newest conversations or items in these units. The index has no contact ids, because
/// links change without an event.
pub(crate) async fn contact_entries(
    router: &dyn StaffRouter,
    contact: &Contact,
    units: &[String],
    kind: DocumentKind,
) -> Result<Vec<Id>, Problem> {
    let items = kind == DocumentKind::Item;
    let mut query = HistoryQuery {
        units: units.to_vec(),
        limit: limits::HISTORY_ENTRIES_PER_PAGE,
        cursor: None,
        include_items: items,
    };
    let mut ids = Vec::new();
    for _ in 0..CONTACT_PAGES_MAX {
        let page = router.contacts().history(contact, &query).await.map_err(unavailable)?;
        ids.extend(page.entries.iter().filter_map(|entry| match entry {
            HistoryEntry::Conversation { head, .. } => (!items).then_some(head.id.0),
            HistoryEntry::Item(item) => Some(item.id.0.to_be_bytes()),
        }));
        query.cursor = page.cursor;
        if query.cursor.is_none() || ids.len() >= CONTACT_ENTRIES_MAX {
            break;
        }
    }
    ids.truncate(CONTACT_ENTRIES_MAX);
    Ok(ids)
}
