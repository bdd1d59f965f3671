//! Publishes each queue's recent service level as metrics. The figures come from the rollups, so they equal
//! those of a report for the same period.

use std::sync::Arc;

use holdfast_runtime::Backoff;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{JournalSource, Lease, MaintenanceJob};

use crate::query::{self, QueryError};
use crate::reports::local::Period;
use crate::reports::metric::QueueFigures;
use crate::reports::{Dimension, Quarter, Vector};

/// The complete quarter hours that count, in addition to the current one.
const PAST_QUARTERS: u32 = 4;
const UPDATE_BACKOFF: Backoff = Backoff::from_millis(1_000, 30_000);

/// The job that updates the service level metrics.
pub struct ServiceLevelMetrics {
    source: Arc<dyn JournalSource>,
}

impl ServiceLevelMetrics {
    /// The job, to be registered on every node.
    #[must_use]
    pub fn new(source: Arc<dyn JournalSource>) -> Self {
        Self { source }
    }
}

/// The queues that have series. Dropping it removes them, because the job may continue on another node.
#[derive(Default)]
struct PublishedQueues(Vec<String>);

impl MaintenanceJob for ServiceLevelMetrics {
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let source = self.source.clone();
        let runtime = self.source.runtime();
        Box::pin(async move {
            let mut published = PublishedQueues::default();
            let mut backoff = UPDATE_BACKOFF;
            loop {
                if let Err(error) = published.update(&*source).await {
                    tracing::warn!(%error, "cannot read the service level for metrics; retrying");
                    published = PublishedQueues::default();
                }
                runtime.sleep(backoff.next_delay()).await;
            }
        })
    }
}

impl PublishedQueues {
    async fn update(&mut self, source: &dyn JournalSource) -> Result<(), QueryError> {
        let center = source.center();
        let now = Quarter::containing(source.runtime().now().0);
        let units = center.units.keys().cloned().collect();
        let period = Period::recent(now, PAST_QUARTERS);
        let totals = query::totals_by_unit(&*source.rows(), Dimension::Queue, units, &period).await?;
        let gauges = holdfast_metrics::reports();
        for (name, queue) in &center.queues {
            let mut sum = Vector::default();
            totals.get(name).into_iter().flatten().for_each(|(_, vector)| sum.merge(vector));
            let figure = QueueFigures::from_vector(&sum).service_level;
            let missed = figure.denominator.unwrap_or(0).saturating_sub(figure.numerator);
            gauges.set_service_level(name, figure.numerator, missed, queue.service_level_target);
        }
        let before = std::mem::replace(&mut self.0, center.queues.keys().cloned().collect());
        let removed = before.iter().filter(|name| !center.queues.contains_key(*name));
        removed.for_each(|name| gauges.remove_service_level(name));
        Ok(())
    }
}

impl Drop for PublishedQueues {
    fn drop(&mut self) {
        self.0.iter().for_each(|name| holdfast_metrics::reports().remove_service_level(name));
    }
}
