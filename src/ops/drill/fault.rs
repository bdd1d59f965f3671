//! The faults that a drill can inject into this node. The caller checks authorization.

use std::time::Duration;

use axum::http::StatusCode;
use holdfast_base::limits::{
    DRILL_ACTION_DELAY_MS, DRILL_CLOCK_SHIFT_MAX_MS, DRILL_STORE_DELAY_MAX_MS, DRILL_UNDRAIN_ATTEMPTS,
};
use nix::sys::signal::Signal;
use nix::unistd::Pid;
use serde::Deserialize;

use super::super::cluster::{NodeOperation, OperationError};
use super::super::{AdminBackend, Ops, Problem};
use super::store::{self, StoreFault};
use super::{clock, halt};

/// A fault. Variant and field names are part of the API and, through `Debug`, of the audit log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Fault {
    /// No fault; locks out other drills, and marks failovers as a drill's.
    Hold,
    /// Shifts the clock forward, or backward if negative.
    Clock { ahead_ms: i64 },
    /// Suspends all threads.
    Freeze,
    /// Suspends all threads for `stall_ms`, then lets them run for `run_ms`, again and again.
    Stutter { stall_ms: u64, run_ms: u64 },
    /// Blocks the worker threads, but not those of Raft and the heartbeats.
    StuckWorkers,
    /// Drops all traffic to and from other nodes.
    CutPeers,
    /// Delays every store request.
    SlowStore { by_ms: u64 },
    /// Delays every write of the Raft log.
    SlowDisk { by_ms: u64 },
    /// Makes store requests time out.
    SilentStore,
    /// Makes the store report that it is full.
    FullStore,
    /// Hands over all shards, and takes its share back when the fault expires.
    Drain,
    /// Kills the process. Its supervisor may restart it.
    Kill,
    /// Shuts down gracefully.
    Stop,
}

impl Fault {
    pub(super) fn range_error(self) -> Option<String> {
        match self {
            Self::Clock { ahead_ms } if ahead_ms.unsigned_abs() > DRILL_CLOCK_SHIFT_MAX_MS => Some(format!(
                "ahead_ms must be between -{DRILL_CLOCK_SHIFT_MAX_MS} and {DRILL_CLOCK_SHIFT_MAX_MS}"
            )),
            Self::SlowStore { by_ms } | Self::SlowDisk { by_ms } if by_ms > DRILL_STORE_DELAY_MAX_MS => {
                Some(format!("by_ms must be at most {DRILL_STORE_DELAY_MAX_MS}"))
            }
            Self::Stutter { stall_ms, run_ms } if stall_ms.max(run_ms) > DRILL_STORE_DELAY_MAX_MS => {
                Some(format!("stall_ms and run_ms must be at most {DRILL_STORE_DELAY_MAX_MS}"))
            }
            _ => None,
        }
    }
}

/// Injects a fault for `duration`. Returns once it is in effect or certain to take effect.
pub(super) async fn inject(
    ops: &Ops,
    backend: &AdminBackend,
    fault: &Fault,
    duration: Duration,
) -> Result<(), Problem> {
    let runtime = &ops.runtime;
    match *fault {
        Fault::Hold => holdfast_metrics::cluster().drill_ends_at.set(unix_seconds(ops, duration)),
        Fault::Clock { ahead_ms } => clock::shift(ahead_ms, duration),
        Fault::Freeze => {
            halt::start_freeze(runtime, duration).await.map_err(|reason| conflict("no_freezing", reason))?
        }
        Fault::Stutter { stall_ms, run_ms } => {
            let (stall, run) = (Duration::from_millis(stall_ms), Duration::from_millis(run_ms));
            let began = halt::stutter(runtime, stall, run, duration).await;
            began.map_err(|reason| conflict("no_freezing", reason))?;
        }
        Fault::StuckWorkers => halt::block_workers(runtime, duration),
        Fault::CutPeers | Fault::SlowDisk { .. } if backend.cluster.is_none() => {
            return Err(conflict("no_cluster", "this node has no peers".to_owned()));
        }
        Fault::CutPeers => holdfast_cluster::link::isolate_for(duration),
        Fault::SlowStore { by_ms } => {
            store::inject(runtime.as_ref(), StoreFault::Slow(Duration::from_millis(by_ms)), duration);
        }
        Fault::SlowDisk { by_ms } => {
            holdfast_cluster::slow_down_disk(by_ms);
            let expiry = runtime.sleep(duration);
            runtime.spawn(Box::pin(async move {
                expiry.await;
                holdfast_cluster::slow_down_disk(0);
            }));
        }
        Fault::SilentStore => store::inject(runtime.as_ref(), StoreFault::Unresponsive, duration),
        Fault::FullStore => store::inject(runtime.as_ref(), StoreFault::Full, duration),
        Fault::Drain => drain_temporarily(ops, backend, duration).await?,
        Fault::Kill => signal_after_response(ops, Signal::SIGKILL),
        Fault::Stop => signal_after_response(ops, Signal::SIGTERM),
    }
    Ok(())
}

/// Clears the clock, network, disk, store and stutter faults early. A frozen node cannot receive this request.
pub(super) fn clear_all(ops: &Ops) {
    clock::shift(0, Duration::ZERO);
    holdfast_cluster::link::isolate_for(Duration::ZERO);
    holdfast_cluster::slow_down_disk(0);
    store::clear();
    halt::end_stutter();
    let end = &holdfast_metrics::cluster().drill_ends_at;
    end.set(end.get().min(unix_seconds(ops, Duration::ZERO)));
}

fn unix_seconds(ops: &Ops, from_now: Duration) -> i64 {
    i64::try_from(ops.runtime.now().0 / 1_000 + from_now.as_secs()).unwrap_or(i64::MAX)
}

/// Drains this node and schedules the undrain, so that it recovers even if the drill has gone.
async fn drain_temporarily(ops: &Ops, backend: &AdminBackend, duration: Duration) -> Result<(), Problem> {
    let Some(admin) = backend.cluster.clone() else {
        return Err(conflict("no_cluster", "no other node could take over its shards".to_owned()));
    };
    let node = admin.report().node;
    admin
        .change_node(NodeOperation::Drain, &node)
        .await
        .map_err(|reason| conflict("not_now", reason.to_string()))?;
    let runtime = ops.runtime.clone();
    ops.runtime.spawn(Box::pin(async move {
        runtime.sleep(duration).await;
        for _ in 0..DRILL_UNDRAIN_ATTEMPTS {
            match admin.change_node(NodeOperation::Undrain, &node).await {
                Ok(_) | Err(OperationError::NoSuchNode) => return,
                Err(_) => runtime.sleep(Duration::from_millis(DRILL_ACTION_DELAY_MS)).await,
            }
        }
        tracing::error!(
            node,
            "the drill has ended, but this node is still drained: run holdfast cluster undrain"
        );
    }));
    Ok(())
}

fn conflict(code: &'static str, reason: String) -> Problem {
    Problem::new(StatusCode::CONFLICT, code, reason)
}

/// Signals this process after a delay, so that the response is sent first.
fn signal_after_response(ops: &Ops, signal: Signal) {
    let delay = ops.runtime.sleep(Duration::from_millis(DRILL_ACTION_DELAY_MS));
    ops.runtime.spawn(Box::pin(async move {
        delay.await;
        // PID 1 of a container cannot kill itself with SIGKILL, but it can abort.
        if nix::sys::signal::kill(Pid::this(), signal).is_err() || signal == Signal::SIGKILL {
            std::process::abort();
        }
    }));
}
