//! The waiting customers that a caller may count.

pub(super) mod tally;

use std::collections::HashSet;

use futures_util::{StreamExt as _, stream};
use holdfast_api_types::errors::Problem;
use holdfast_shard_api::backlog::{WaitLocation, WaitingCustomer};
use holdfast_shard_api::overview::SessionOverview;
use holdfast_statistics::query::Selection;

use self::tally::{Backlog, Tally};
use super::Caller;
use super::boards::view::recent_overview;

const CONCURRENT_UNITS: usize = 4;

impl Caller {
    /// The backlog, with the same scope as the caller's reports.
    pub async fn backlog(&self, selection: Selection) -> Result<Backlog, Problem> {
        let selection = self.report_permit()?.narrowed(selection)?;
        let overview = recent_overview(&self.state, &*self.router).await.overview;
        let mut tally = Tally::new(&selection, self.state.runtime.now());
        tally.is_partial = !overview.silent_shards.is_empty();
        let reads: Vec<_> = selection.units.iter().map(|unit| self.router.backlog(unit.clone())).collect();
        let mut backlogs = stream::iter(reads).buffered(CONCURRENT_UNITS);
        for unit in &selection.units {
            let stored = backlogs.next().await.expect("each unit has a result")?;
            tally.is_partial |= stored.is_partial;
            stored.customers.iter().for_each(|customer| tally.add(unit, customer));
            // A conversation may be in a list and in a queue, or have moved since the lists were read.
            let listed: HashSet<_> = stored.customers.iter().map(|customer| customer.session).collect();
            let mut omitted = overview.units.get(unit).map_or(0, |totals| totals.waiting);
            for line in
                overview.sessions.iter().filter(|line| line.unit == *unit && line.waiting_since.is_some())
            {
                omitted = omitted.saturating_sub(1);
                if let Some(customer) = waiting_customer(line).filter(|_| !listed.contains(&line.id)) {
                    tally.add(unit, &customer);
                }
            }
            tally.add_omitted(omitted);
        }
        Ok(tally.finish())
    }
}

/// Nobody waits for work that is queued after the close.
fn waiting_customer(line: &SessionOverview) -> Option<WaitingCustomer> {
    Some(WaitingCustomer {
        session: line.id,
        since: line.waiting_since.filter(|_| !line.is_wrapping_up)?,
        location: WaitLocation::Queue,
        service: line.service.clone(),
        channel: line.channel.clone(),
        queue: line.queue.clone(),
        agent: None,
    })
}
