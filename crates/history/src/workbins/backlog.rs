//! Finds the waiting customers of a unit in the heads of its lists. The backlog has no rows of its own, so it
//! cannot disagree with the lists, and costs nothing while nobody asks for it.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::SessionId;
use holdfast_domain::session::Head;
use holdfast_shard_api::backlog::{UnitBacklog, WaitLocation, WaitingCustomer};
use holdfast_shard_api::parking::UnitList;
use holdfast_store::rows::ReadError;

use super::{COUNT_CACHE_MS, ListReader};
use crate::list_rows::{List, RowQuery};

const HEADS_PER_LIST_MAX: usize = 10_000;
const HEADS_IN_MEMORY_MAX: usize = 512;
/// Milliseconds that each head adds to the time for which the result is shared. However many callers there
/// are, a node then reads at most 100 heads a second for a unit.
const CACHE_MS_PER_HEAD: u64 = 10;

impl ListReader {
    /// The waiting customers of a unit.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn backlog(&self, unit: &str) -> Result<Arc<UnitBacklog>, ReadError> {
        let heads = self.cache.backlog_head_counts.lock().get(unit).copied().unwrap_or(0);
        let age = (self.runtime.monotonic_nanos(), COUNT_CACHE_MS + CACHE_MS_PER_HEAD * heads);
        self.cache.backlogs.get(unit.to_owned(), age, self.read_backlog(unit)).await
    }

    async fn read_backlog(&self, unit: &str) -> Result<Arc<UnitBacklog>, ReadError> {
        let lists = [
            (WaitLocation::Inbox, List::Unit(UnitList::Open, unit.to_owned())),
            (WaitLocation::Snoozed, List::Unit(UnitList::Parked, unit.to_owned())),
            (WaitLocation::FollowUp, List::FollowUps(unit.to_owned())),
        ];
        let mut threads = BTreeMap::<SessionId, WaitingCustomer>::new();
        let mut heads = 0;
        let mut is_partial = false;
        for (place, list) in lists {
            let keys = self
                .read_by_day(&list, RowQuery::first(self.start_key(&list), HEADS_PER_LIST_MAX))
                .await?
                .keys();
            heads += keys.len() as u64;
            is_partial |= keys.len() >= HEADS_PER_LIST_MAX;
            for chunk in keys.chunks(HEADS_IN_MEMORY_MAX) {
                let found = self.with_verified_heads(&list, chunk.to_vec()).await?.into_iter();
                found.filter_map(|(_, head)| head).for_each(|head| add_to_thread(&mut threads, head, place));
            }
        }
        self.cache.backlog_head_counts.lock().insert(unit.to_owned(), heads);
        Ok(Arc::new(UnitBacklog { customers: threads.into_values().collect(), is_partial }))
    }
}

/// A follow-up stays listed while its thread continues, so a thread keeps its first place and its oldest
/// wait.
fn add_to_thread(threads: &mut BTreeMap<SessionId, WaitingCustomer>, head: Head, location: WaitLocation) {
    // The other party of a forward is not a customer.
    let Some(since) = head.listed_waiting_since().filter(|_| head.forwarded_from().is_none()) else { return };
    let assignee = head.inbox.as_ref().and_then(|inbox| inbox.assignee.as_ref());
    let agent = assignee
        .or_else(|| head.parking.as_ref()?.workbin_agent())
        .filter(|_| location != WaitLocation::FollowUp);
    let customer = WaitingCustomer {
        session: head.id,
        since,
        location,
        agent: agent.cloned(),
        service: head.service,
        channel: head.channel,
        queue: head.queue,
    };
    let known = threads.entry(head.thread.unwrap_or(head.id)).or_insert(customer);
    known.since = known.since.min(since);
}

#[cfg(test)]
mod tests {
    use holdfast_base::types::Time;
    use holdfast_domain::session::Session;
    use holdfast_domain::session::email::EmailLinks;

    use super::*;

    #[test]
    fn a_thread_counts_once_and_a_forward_not_at_all() {
        let first = SessionId([1; 16]);
        let head = |number: u8, since: u64| Head {
            waiting_since: Some(Time(since)),
            ..Session::new(SessionId([number; 16])).head()
        };
        let links = EmailLinks { forwarded_from: Some(first), ..EmailLinks::default() };
        let mut threads = BTreeMap::new();
        add_to_thread(&mut threads, Head { thread: Some(first), ..head(2, 20) }, WaitLocation::Inbox);
        add_to_thread(
            &mut threads,
            Head { email_links: Some(Box::new(links)), ..head(3, 5) },
            WaitLocation::Inbox,
        );
        add_to_thread(&mut threads, head(1, 10), WaitLocation::FollowUp);
        let found: Vec<_> = threads.values().map(|customer| (customer.location, customer.since)).collect();
        assert_eq!(found, [(WaitLocation::Inbox, Time(10))]);
    }
}
