//! Each harm that a drill may bring upon this node, and its end. Never decides who may ask for it.

use std::time::Duration;

use axum::http::StatusCode;
use nix::sys::signal::Signal;
use nix::unistd::Pid;
use serde::Deserialize;

use super::super::cluster::{Act, Unable};
use super::super::{Inside, Ops, Problem};
use super::halt;
use super::store::{self, Trouble};
use crate::limits::{DRILL_AHEAD_MS, DRILL_SLOW_MS, DRILL_SOON_MS, DRILL_UNDRAIN_TRIES};
use crate::runtime::misset_clock;

/// What is done to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Fault {
    /// Nothing: other drills are kept away.
    Hold,
    /// Its clock is ahead; behind if negative.
    Clock {
        /// Milliseconds.
        ahead_ms: i64,
    },
    /// All of its threads stand still.
    Freeze,
    /// Nothing that it and other nodes say to each other arrives, until the time is over.
    CutPeers,
    /// The store takes longer for everything.
    SlowStore {
        /// Milliseconds.
        by_ms: u64,
    },
    /// The store does not answer.
    SilentStore,
    /// The store has no room for anything new.
    FullStore,
    /// It gives its shards away, and takes its share again when the time is over.
    Drain,
    /// It is killed; whoever started it may start it again.
    Kill,
    /// It is told to stop, and does so in order.
    Stop,
}

impl Fault {
    /// What is too much, if anything is.
    pub(super) fn out_of_range(self) -> Option<String> {
        match self {
            Self::Clock { ahead_ms } if ahead_ms.unsigned_abs() > DRILL_AHEAD_MS => {
                Some(format!("ahead_ms must be between -{DRILL_AHEAD_MS} and {DRILL_AHEAD_MS}"))
            }
            Self::SlowStore { by_ms } if by_ms > DRILL_SLOW_MS => {
                Some(format!("by_ms must be at most {DRILL_SLOW_MS}"))
            }
            _ => None,
        }
    }
}

/// Does it; ends once it is done, or sure to be done.
pub(super) async fn inject(
    ops: &Ops,
    inside: &Inside,
    fault: &Fault,
    duration: Duration,
) -> Result<(), Problem> {
    let runtime = &ops.runtime;
    match *fault {
        Fault::Hold => {}
        Fault::Clock { ahead_ms } => misset_clock(ahead_ms, duration),
        Fault::Freeze => {
            halt::begin(runtime, duration).await.map_err(|reason| conflict("no_freezing", reason))?
        }
        Fault::CutPeers if inside.cluster.is_none() => {
            return Err(conflict("no_cluster", "this node has no peers".to_owned()));
        }
        Fault::CutPeers => holdfast_cluster::link::cut_off(duration),
        Fault::SlowStore { by_ms } => {
            store::trouble(runtime.as_ref(), Trouble::Slow(Duration::from_millis(by_ms)), duration);
        }
        Fault::SilentStore => store::trouble(runtime.as_ref(), Trouble::Silent, duration),
        Fault::FullStore => store::trouble(runtime.as_ref(), Trouble::Full, duration),
        Fault::Drain => drain_temporarily(ops, inside, duration).await?,
        Fault::Kill => signal_after_response(ops, Signal::SIGKILL),
        Fault::Stop => signal_after_response(ops, Signal::SIGTERM),
    }
    Ok(())
}

/// Ends what is not over by itself; a node that stands still hears nobody.
pub(super) fn clear_all() {
    misset_clock(0, Duration::ZERO);
    holdfast_cluster::link::cut_off(Duration::ZERO);
    store::end();
}

/// Drains this node, and sees to it that it serves again, also when nobody asks for that any more.
async fn drain_temporarily(ops: &Ops, inside: &Inside, duration: Duration) -> Result<(), Problem> {
    let Some(admin) = inside.cluster.clone() else {
        return Err(conflict("no_cluster", "no other node could take over its shards".to_owned()));
    };
    let node = admin.report().node;
    admin.act(Act::Drain, &node).await.map_err(|reason| conflict("not_now", reason.to_string()))?;
    let runtime = ops.runtime.clone();
    ops.runtime.spawn(Box::pin(async move {
        runtime.sleep(duration).await;
        for _ in 0..DRILL_UNDRAIN_TRIES {
            match admin.act(Act::Undrain, &node).await {
                Ok(_) | Err(Unable::NoSuchNode) => return,
                Err(_) => runtime.sleep(Duration::from_millis(DRILL_SOON_MS)).await,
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

/// Whoever asked is answered first.
fn signal_after_response(ops: &Ops, signal: Signal) {
    let delay = ops.runtime.sleep(Duration::from_millis(DRILL_SOON_MS));
    ops.runtime.spawn(Box::pin(async move {
        delay.await;
        // The first process of a container cannot kill itself, but it can fail.
        if nix::sys::signal::kill(Pid::this(), signal).is_err() || signal == Signal::SIGKILL {
            std::process::abort();
        }
    }));
}
