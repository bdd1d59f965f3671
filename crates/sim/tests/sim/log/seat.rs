//! One process's connection to the log. During a partition, its map stays stale and its proposals do not
//! arrive.

use std::sync::Arc;
use std::time::Duration;

use holdfast_ownership::{Command, Outcome, View};
use holdfast_runtime::watch;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::ownership::{OwnershipLog, ProposalUnknown};

use super::{Log, MapView};
use crate::world::Gate;

/// Implements `OwnershipLog` for one process.
pub struct LogClient {
    log: Log,
    map_view: Arc<MapView>,
    number: u64,
}

impl LogClient {
    /// Connects, starting with the latest map.
    pub fn connect(log: &Log) -> Arc<Self> {
        let mut state = log.0.state.lock();
        state.client_count += 1;
        let number = state.client_count;
        let view = parking_lot::Mutex::new(state.view.clone());
        let map_view = Arc::new(MapView {
            view,
            changed: watch::channel(state.view.applied_index).0,
            partition: Gate::default(),
        });
        state.client_views.insert(number, map_view.clone());
        drop(state);
        Arc::new(Self { log: log.clone(), map_view, number })
    }

    pub fn set_partitioned(&self, is_partitioned: bool) {
        self.map_view.partition.set_closed(is_partitioned);
    }

    pub fn disconnect(&self) {
        self.log.0.state.lock().client_views.remove(&self.number);
    }
}

impl OwnershipLog for LogClient {
    fn view(&self) -> Arc<View> {
        self.map_view.view.lock().clone()
    }

    fn changed(&self) -> watch::Receiver<u64> {
        self.map_view.changed.subscribe()
    }

    fn propose(&self, command: Command) -> BoxFuture<Result<Outcome, ProposalUnknown>> {
        let log = self.log.clone();
        let map_view = self.map_view.clone();
        Box::pin(async move {
            map_view.partition.until_open().await;
            log.wait_for_leader().await;
            if log.is_outcome_lost() {
                log.maybe_commit_later(command);
                return Err(ProposalUnknown("the proposal timed out".into()));
            }
            let joins = matches!(command, Command::Join(_));
            let answer = log.apply(&command);
            let index = log.0.state.lock().view.applied_index;
            log.pause(3_000).await;
            map_view.partition.until_open().await;
            if log.is_outcome_lost() {
                return Err(ProposalUnknown("its answer was lost".into()));
            }
            // As with Raft, a proposer sees its own change before it gets the response.
            let view = log.0.state.lock().view.clone();
            if view.applied_index >= index {
                map_view.advance_to(&view);
            }
            match answer {
                // As in the production adapter, a rejection of anything but a join counts as `Unchanged`.
                Err(_) if !joins => Ok(Outcome::Unchanged),
                answer => answer.map_err(|rejection| ProposalUnknown(rejection.to_string())),
            }
        })
    }
}

impl Log {
    /// Waits for the network delay, and until there is a leader.
    async fn wait_for_leader(&self) {
        self.pause(3_000).await;
        loop {
            let until = self.0.state.lock().leaderless_until;
            let left = until.saturating_sub(self.0.world.now());
            if left == 0 {
                return;
            }
            self.0.world.sleep(Duration::from_nanos(left)).await;
        }
    }

    fn maybe_commit_later(&self, command: Command) {
        if self.0.rng.per_mille(500) {
            let log = self.clone();
            let wait = Duration::from_millis(self.0.rng.below(5_000));
            self.0.world.run_after(wait, move || {
                // The proposer has already timed out.
                let _ = log.apply(&command);
            });
        }
    }

    fn is_outcome_lost(&self) -> bool {
        let unknown_per_mille = self.0.state.lock().unknown_per_mille;
        let fails = self.0.rng.per_mille(unknown_per_mille);
        if fails {
            self.0.coverage.count("a proposal to the log had an unknown outcome");
        }
        fails
    }

    async fn pause(&self, micros: u64) {
        self.0.world.sleep(Duration::from_micros(self.0.rng.below(micros))).await;
    }
}
