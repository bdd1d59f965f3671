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
pub enum Harm {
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

impl Harm {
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
pub(super) async fn bring(ops: &Ops, inside: &Inside, harm: &Harm, within: Duration) -> Result<(), Problem> {
    let runtime = &ops.runtime;
    match *harm {
        Harm::Hold => {}
        Harm::Clock { ahead_ms } => misset_clock(ahead_ms, within),
        Harm::Freeze => halt::begin(runtime, within).await.map_err(|why| impossible("no_freezing", why))?,
        Harm::CutPeers if inside.cluster.is_none() => {
            return Err(impossible("no_cluster", "this node has no peers".to_owned()));
        }
        Harm::CutPeers => holdfast_cluster::link::cut_off(within),
        Harm::SlowStore { by_ms } => {
            store::trouble(runtime.as_ref(), Trouble::Slow(Duration::from_millis(by_ms)), within);
        }
        Harm::SilentStore => store::trouble(runtime.as_ref(), Trouble::Silent, within),
        Harm::FullStore => store::trouble(runtime.as_ref(), Trouble::Full, within),
        Harm::Drain => rest(ops, inside, within).await?,
        Harm::Kill => end_soon(ops, Signal::SIGKILL),
        Harm::Stop => end_soon(ops, Signal::SIGTERM),
    }
    Ok(())
}

/// Ends what is not over by itself; a node that stands still hears nobody.
pub(super) fn end_all() {
    misset_clock(0, Duration::ZERO);
    holdfast_cluster::link::cut_off(Duration::ZERO);
    store::end();
}

/// Drains this node, and sees to it that it serves again, also when nobody asks for that any more.
async fn rest(ops: &Ops, inside: &Inside, within: Duration) -> Result<(), Problem> {
    let Some(steward) = inside.cluster.clone() else {
        return Err(impossible("no_cluster", "no other node could take over its shards".to_owned()));
    };
    let node = steward.report().node;
    steward.act(Act::Drain, &node).await.map_err(|why| impossible("not_now", why.to_string()))?;
    let runtime = ops.runtime.clone();
    ops.runtime.spawn(Box::pin(async move {
        runtime.sleep(within).await;
        for _ in 0..DRILL_UNDRAIN_TRIES {
            match steward.act(Act::Undrain, &node).await {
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

fn impossible(code: &'static str, why: String) -> Problem {
    Problem::new(StatusCode::CONFLICT, code, why)
}

/// Whoever asked is answered first.
fn end_soon(ops: &Ops, signal: Signal) {
    let soon = ops.runtime.sleep(Duration::from_millis(DRILL_SOON_MS));
    ops.runtime.spawn(Box::pin(async move {
        soon.await;
        // The first process of a container cannot kill itself, but it can fail.
        if nix::sys::signal::kill(Pid::this(), signal).is_err() || signal == Signal::SIGKILL {
            std::process::abort();
        }
    }));
}
