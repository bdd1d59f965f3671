//! Adds up the customers who wait now. Doc comments become OpenAPI descriptions.

use std::collections::BTreeMap;

use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_shard_api::backlog::{WaitLocation, WaitingCustomer};
use holdfast_statistics::query::Selection;
use holdfast_statistics::reports::Dimension;
use serde::Serialize;
use utoipa::ToSchema;

const AGE_CLASS_START_HOURS: [u64; 6] = [0, 1, 4, 24, 72, 168];
const HOUR_MS: u64 = 3_600_000;

/// The customers who wait now.
#[derive(Serialize, ToSchema)]
pub struct Backlog {
    total: BacklogFigures,
    /// By the value of the dimension in `of`. Values for which nobody waits are omitted.
    rows: BTreeMap<String, BacklogFigures>,
    /// The total by the length of the wait, shortest first.
    ages: Vec<BacklogAge>,
    /// Whether customers are missing, because a list is too long or a node did not respond.
    partial: bool,
}

/// Waiting customers, by where they wait.
#[derive(Default, Serialize, ToSchema)]
struct BacklogFigures {
    /// The sum of the next four.
    waiting: u32,
    queued: u32,
    inbox: u32,
    /// Snoozed, or in a workbin.
    snoozed: u32,
    follow_up: u32,
    /// The start of the oldest wait.
    #[schema(required)]
    oldest_since: Option<Moment>,
}

/// The customers who have waited for at least this long, and for less than the next class.
#[derive(Serialize, ToSchema)]
struct BacklogAge {
    from_hours: u64,
    waiting: u32,
}

/// Adds up the customers that a selection matches.
pub struct Tally<'a> {
    selection: &'a Selection,
    now: Time,
    total: BacklogFigures,
    rows: BTreeMap<String, BacklogFigures>,
    ages: [u32; AGE_CLASS_START_HOURS.len()],
    pub is_partial: bool,
}

impl<'a> Tally<'a> {
    /// An empty tally, whose ages count up to `now`.
    pub fn new(selection: &'a Selection, now: Time) -> Self {
        let total = BacklogFigures::default();
        let rows = BTreeMap::new();
        Self { selection, now, total, rows, ages: [0; AGE_CLASS_START_HOURS.len()], is_partial: false }
    }

    /// As in a report, a customer without a value in the dimension `group_by` does not count.
    pub fn add(&mut self, unit: &str, customer: &WaitingCustomer) {
        let value = |dimension: Dimension| match dimension {
            Dimension::Unit => Some(unit),
            Dimension::Service => Some(customer.service.as_str()),
            Dimension::Channel => Some(customer.channel.as_deref().unwrap_or("web")),
            Dimension::Queue => customer.queue.as_deref(),
            Dimension::Agent => customer.agent.as_ref().map(|agent| agent.0.as_str()),
            Dimension::Bot | Dimension::Tag | Dimension::MissedDeadline => None,
        };
        let mut filters = self.selection.filters.iter();
        if !filters.all(|(dimension, wanted)| value(*dimension).is_some_and(|value| wanted.contains(value))) {
            return;
        }
        if let Some(group_by) = self.selection.group_by {
            let Some(id) = value(group_by) else { return };
            self.rows.entry(id.to_owned()).or_default().add(customer);
        }
        self.total.add(customer);
        let age = self.now.since(customer.since);
        self.ages[AGE_CLASS_START_HOURS.partition_point(|hours| hours * HOUR_MS <= age) - 1] += 1;
    }

    /// Adds queued customers of whom the board knows only the number. They have no agent.
    pub fn add_omitted(&mut self, count: u32) {
        let Selection { group_by, filters, .. } = self.selection;
        if *group_by == Some(Dimension::Agent) || filters.contains_key(&Dimension::Agent) {
            return;
        }
        self.is_partial |= count > 0;
        if filters.is_empty() {
            self.total.waiting += count;
            self.total.queued += count;
        }
    }

    /// The response.
    pub fn finish(self) -> Backlog {
        let ages = AGE_CLASS_START_HOURS.into_iter().zip(self.ages);
        let ages = ages.map(|(from_hours, waiting)| BacklogAge { from_hours, waiting }).collect();
        Backlog { total: self.total, rows: self.rows, ages, partial: self.is_partial }
    }
}

impl BacklogFigures {
    fn add(&mut self, customer: &WaitingCustomer) {
        let count = match customer.location {
            WaitLocation::Queue => &mut self.queued,
            WaitLocation::Inbox => &mut self.inbox,
            WaitLocation::Snoozed => &mut self.snoozed,
            WaitLocation::FollowUp => &mut self.follow_up,
        };
        *count += 1;
        self.waiting += 1;
        let oldest = self.oldest_since.as_ref().map_or(customer.since, |oldest| oldest.0.min(customer.since));
        self.oldest_since = Some(Moment(oldest));
    }
}
