//! What this node has seen of each integration since it started, and tests on request. It holds no chat text,
//! address or secret: errors are described by their status and code.

mod probe;

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_domain::session::event::TargetKind;
use holdfast_runtime::Runtime;
use parking_lot::Mutex;
pub use probe::{Stage, TestFailure};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::circuit_breaker::COOLDOWN;

/// The name of the only mail server.
pub const MAIL_SERVER_NAME: &str = "mail";

/// The most integrations that are tracked. Beyond that all are forgotten, which drops the removed ones.
const TRACKED_INTEGRATIONS_MAX: usize = 2_000;
const ERROR_CHARS_MAX: usize = 300;

/// The kind of an integration, named like its table in the configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = IntegrationKind)]
pub enum Kind {
    Bot,
    Webhook,
    Mail,
    Channel,
    Push,
    SignIn,
    Model,
}

impl Kind {
    /// The integration behind a delivery target.
    pub(super) const fn of_target(kind: TargetKind, name: &str) -> (Self, &str) {
        match kind {
            TargetKind::Channel => (Self::Channel, name),
            TargetKind::Webhook => (Self::Webhook, name),
            TargetKind::Push => (Self::Push, name),
            TargetKind::Email => (Self::Mail, MAIL_SERVER_NAME),
        }
    }
}

/// One integration on one node. Times are milliseconds since 1970. Nodes exchange it as JSON.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Health {
    pub last_success: Option<u64>,
    pub last_error: Option<(u64, String)>,
    /// Whether the latest request failed.
    pub is_failing: bool,
    /// Until when the circuit breaker is open.
    pub open_until: u64,
}

/// The health of every integration that a node has used.
pub type Snapshot = BTreeMap<Kind, BTreeMap<String, Health>>;

/// Collects the results of requests.
pub struct HealthLog {
    runtime: Arc<dyn Runtime>,
    /// With the number of updates.
    state: Mutex<(Snapshot, u64)>,
}

impl HealthLog {
    pub(super) fn new(runtime: Arc<dyn Runtime>) -> Self {
        Self { runtime, state: Mutex::default() }
    }

    /// Records the result of a request.
    pub fn record(&self, kind: Kind, name: &str, result: Result<(), String>) {
        self.update(kind, name, |health, now| {
            health.is_failing = result.is_err();
            match result {
                Ok(()) => health.last_success = Some(now),
                Err(error) => health.last_error = Some((now, error.chars().take(ERROR_CHARS_MAX).collect())),
            }
        });
    }

    pub(super) fn record_circuit_opened(&self, kind: Kind, name: &str) {
        self.update(kind, name, |health, now| health.open_until = now + COOLDOWN.as_secs() * 1_000);
    }

    /// A number that changes with every update.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.state.lock().1
    }

    /// The current state.
    #[must_use]
    pub fn snapshot(&self) -> Snapshot {
        self.state.lock().0.clone()
    }

    fn update(&self, kind: Kind, name: &str, change: impl FnOnce(&mut Health, u64)) {
        let now = self.runtime.now().0;
        let (all, revision) = &mut *self.state.lock();
        let of_kind = all.entry(kind).or_default();
        if of_kind.len() >= TRACKED_INTEGRATIONS_MAX && !of_kind.contains_key(name) {
            of_kind.clear();
        }
        change(of_kind.entry(name.to_owned()).or_default(), now);
        *revision += 1;
    }
}
