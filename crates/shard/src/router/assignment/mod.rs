//! The job that assigns inbox conversations to Available agents, up to their queue's `assign_up_to`. It stores
//! nothing. The owner of a conversation rejects an assignment that rests on an outdated row, so two jobs that
//! overlap in a failover assign each conversation once.

mod plan;
mod work;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt as _, stream};
use holdfast_base::types::{MessageId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_runtime::oneshot;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::{BoxFuture, RequestError};
use holdfast_store::rows::ReadError;
use parking_lot::Mutex;

use self::plan::{Assignment, Shift};
use self::work::UnitWork;
use super::{OwnerSearch, all_overviews};
use crate::services::NodeServices;

const PASS_PAUSE_MIN: Duration = Duration::from_secs(5);
/// The pause for each row that a pass has listed. This bounds the job's share of a core and of the store.
const PAUSE_PER_ROW: Duration = Duration::from_micros(100);
const CONCURRENT_ASSIGNMENTS: usize = 32;

#[derive(Clone)]
pub(super) struct AssignmentJob {
    pub(super) services: Arc<NodeServices>,
    /// `None` on a single node.
    pub(super) owner_search: Option<OwnerSearch>,
}

impl MaintenanceJob for AssignmentJob {
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let job = self.clone();
        Box::pin(async move {
            loop {
                let center = job.services.centers.current();
                if is_enabled(&center) {
                    job.assign_while_enabled().await;
                } else {
                    job.services.centers.wait_for_change(&center).await;
                }
            }
        })
    }
}

fn is_enabled(center: &Center) -> bool {
    center.queues.values().any(|queue| queue.assign_up_to > 0)
}

/// What the job remembers between passes.
struct JobState {
    shift: Shift,
    units: BTreeMap<String, UnitWork>,
}

impl AssignmentJob {
    async fn assign_while_enabled(&self) {
        let runtime = &self.services.runtime;
        let state =
            Arc::new(Mutex::new(JobState { shift: Shift::new(runtime.now()), units: BTreeMap::new() }));
        while is_enabled(&self.services.centers.current()) {
            self.services.overload.yield_to_sessions().await;
            if let Err(error) = self.run_pass(&state).await {
                tracing::debug!(%error, "cannot read the open conversations for assignment; retrying");
            }
            let rows = state.lock().units.values().map(UnitWork::len).sum::<usize>();
            runtime.sleep(PASS_PAUSE_MIN.max(PAUSE_PER_ROW * u32::try_from(rows).unwrap_or(u32::MAX))).await;
        }
    }

    async fn run_pass(&self, state: &Arc<Mutex<JobState>>) -> Result<(), ReadError> {
        let overview = all_overviews(&self.services, self.owner_search.as_ref()).await;
        let staffed = self.run_blocking(state, move |JobState { shift, units }, center, now| {
            shift.update(overview, center, now);
            let staffed = shift.staffed_units(center);
            units.retain(|unit, _| staffed.contains(unit));
            staffed
        });
        let reader = self.services.list_reader();
        for unit in staffed.await {
            let (rows, name) = (reader.open_rows(&unit).await?, unit.clone());
            let unchecked = self.run_blocking(state, move |JobState { shift, units }, center, now| {
                let work = units.entry(name.clone()).or_default();
                work.update(rows.latest_per_session(), now);
                work.take_unchecked(&name, shift, center, now)
            });
            let keys = unchecked.await;
            let checked = reader.check_open(&unit, keys.clone()).await?;
            state.lock().units.entry(unit).or_default().set_checked(&keys, checked);
        }
        let assignments =
            self.run_blocking(state, |it, center, now| it.shift.plan(&it.units, center, now)).await;
        let requests: Vec<_> = assignments.iter().map(|assignment| self.assign(assignment)).collect();
        let results: Vec<_> = stream::iter(requests).buffered(CONCURRENT_ASSIGNMENTS).collect().await;
        let (mut state, now) = (state.lock(), self.services.runtime.now());
        for (Assignment { unit, key, agent }, is_rejected) in assignments.into_iter().zip(results) {
            state.units.entry(unit).or_default().record_attempt(
                key.session,
                (!is_rejected).then_some(agent),
                now,
            );
        }
        Ok(())
    }

    /// Runs a step on another thread, because with long lists it would delay the node's requests.
    fn run_blocking<T: Send + 'static>(
        &self,
        state: &Arc<Mutex<JobState>>,
        step: impl FnOnce(&mut JobState, &Arc<Center>, Time) -> T + Send + 'static,
    ) -> BoxFuture<T> {
        let (state, center, now) =
            (state.clone(), self.services.centers.current(), self.services.runtime.now());
        let (sender, result) = oneshot::channel();
        let run = move || drop(sender.send(step(&mut state.lock(), &center, now)));
        self.services.runtime.spawn_blocking(Box::new(run));
        Box::pin(async move { result.await.expect("a step ends without a result only if it has panicked") })
    }

    /// Returns whether the assignment was rejected. An unknown outcome counts as assigned.
    fn assign(&self, assignment: &Assignment) -> BoxFuture<bool> {
        let (shards, key) = (self.services.local_shards.clone(), assignment.key);
        let act = Act::Assign { agent: assignment.agent.clone(), listed_seq: key.seq };
        let id = MessageId(format!("assign-{}", key.seq.0));
        let request = ActRequest { by: Actor::System, id, known_seq: None, act };
        Box::pin(async move {
            matches!(shards.act_on_session(key.session, request).await, Err(RequestError::Rejected(_)))
        })
    }
}
