//! The lifecycle phases of a process, and the signals that advance them.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};

use parking_lot::Mutex;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio_util::sync::CancellationToken;

use crate::listeners::{ReloadableTls, ShutdownTokens};

/// A lifecycle phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// Opening the store and recovering sessions.
    Starting,
    Ready,
    /// Finishing pending requests and accepting no new ones.
    Draining,
    Stopped,
}

impl fmt::Display for Phase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Starting => "starting",
            Self::Ready => "ready",
            Self::Draining => "draining",
            Self::Stopped => "stopped",
        })
    }
}

/// The phase, shared with the probes.
#[derive(Clone, Debug, Default)]
pub struct Lifecycle(Arc<Shared>);

#[derive(Debug, Default)]
struct Shared {
    phase: AtomicU8,
    waits_for: Mutex<Option<String>>,
}

impl Lifecycle {
    /// The current phase.
    #[must_use]
    pub fn phase(&self) -> Phase {
        match self.0.phase.load(Ordering::Acquire) {
            0 => Phase::Starting,
            1 => Phase::Ready,
            2 => Phase::Draining,
            _ => Phase::Stopped,
        }
    }

    /// What startup is waiting for, if anything.
    #[must_use]
    pub fn waiting_for(&self) -> Option<String> {
        self.0.waits_for.lock().clone().filter(|_| self.phase() == Phase::Starting)
    }

    /// Sets or clears what startup is waiting for.
    pub fn set_waiting_for(&self, reason: Option<String>) {
        *self.0.waits_for.lock() = reason;
    }

    /// Advances to `phase`. An earlier phase is ignored.
    pub fn enter(&self, phase: Phase) {
        self.0.phase.fetch_max(phase as u8, Ordering::AcqRel);
        holdfast_metrics::process().is_ready.set(i64::from(self.phase() == Phase::Ready));
        tracing::info!(phase = %self.phase(), "lifecycle phase changed");
    }
}

/// The signals of this process.
#[derive(Debug)]
pub struct Signals {
    terminate: Signal,
    interrupt: Signal,
    hangup: Signal,
}

impl Signals {
    /// Catches `SIGTERM`, `SIGINT` and `SIGHUP` from now on.
    pub fn catch() -> std::io::Result<Self> {
        Ok(Self {
            terminate: signal(SignalKind::terminate())?,
            interrupt: signal(SignalKind::interrupt())?,
            hangup: signal(SignalKind::hangup())?,
        })
    }

    /// Waits for a stop signal, and reloads the certificates on each `SIGHUP`.
    pub async fn wait_for_stop(&mut self, certificates: &[Arc<dyn ReloadableTls>]) {
        loop {
            tokio::select! {
                _ = self.terminate.recv() => return,
                _ = self.interrupt.recv() => return,
                _ = self.hangup.recv() => reload_certificates(certificates),
            }
        }
    }

    /// Forces an immediate shutdown on the next stop signal.
    pub async fn force_on_next_stop(mut self, shutdown: ShutdownTokens, force_stop: CancellationToken) {
        self.wait_for_stop(&[]).await;
        force_stop.cancel();
        shutdown.graceful.cancel();
        shutdown.forced.cancel();
    }
}

/// Reloads changed certificates. An invalid one leaves the previous one in use.
pub fn reload_certificates(certificates: &[Arc<dyn ReloadableTls>]) {
    for tls in certificates {
        match tls.reload() {
            Ok(true) => tracing::info!("loaded a new TLS certificate"),
            Ok(false) => {}
            Err(error) => tracing::error!(%error, "cannot use the new TLS certificate; keeping the old one"),
        }
    }
}
