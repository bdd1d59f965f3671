//! Loads the revocations, configuration versions, standard responses and signing keys that other nodes have stored.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_config_store::accounts::revocations;
use holdfast_config_store::{passwords, people, responses, versions};
use holdfast_runtime::watch;
use holdfast_store::revisions::{Revisions, Watch};
use holdfast_store::rows::{ReadError, Table};
use holdfast_store::status;

use crate::services::NodeServices;

/// Failures that last this long are logged, once.
const WARN_AFTER: Duration = Duration::from_secs(5);

/// Starts the polling, and returns services whose store announces this node's changes.
pub(super) fn start(services: NodeServices) -> NodeServices {
    let revisions = Revisions::new(services.rows.clone(), services.runtime.clone());
    let services =
        NodeServices { rows: Arc::new(revisions.clone()), revisions: Some(revisions.clone()), ..services };
    let (polled, polls) = watch::channel(Ok(()));
    services.runtime.spawn(Box::pin(poll(services.clone(), revisions.clone(), polled)));
    services.runtime.spawn(Box::pin(reload_after_polls(services.clone(), revisions, polls)));
    services
}

/// Follows revisions and revocations at quorum. It is a separate task, so that no Paxos round delays a sign-out.
async fn poll(services: NodeServices, revisions: Revisions, polled: watch::Sender<Result<(), ReadError>>) {
    let mut result = Ok(());
    loop {
        services.runtime.sleep(Duration::from_millis(limits::CONFIG_POLL_MS)).await;
        revisions.poll().await;
        let buckets = revisions.changing_buckets().filter(|_| result.is_ok());
        result = revocations::load_committed(&*services.rows, &services.access, buckets).await;
        drop(polled.send_replace(result.clone()));
    }
}

/// One watch for each kind of row, so that a sign-out does not reload the configuration.
struct Watches {
    revocations: Watch,
    versions: Watch,
    responses: Watch,
    status: Watch,
}

async fn reload_after_polls(
    services: NodeServices,
    revisions: Revisions,
    mut polls: watch::Receiver<Result<(), ReadError>>,
) {
    let watches = Watches {
        revocations: revisions.watch_revocations(),
        versions: revisions
            .watch(Table::Config, &[versions::PARTITION, people::PARTITION, &passwords::PARTITION[..]]),
        responses: revisions.watch(Table::Config, &[responses::PARTITION]),
        status: revisions.watch(Table::Config, &[status::PARTITION]),
    };
    let mut current_at = services.runtime.monotonic_nanos();
    let mut has_warned = false;
    while polls.changed().await.is_ok() {
        let polled = polls.borrow_and_update().clone();
        let result = polled.and(watches.refresh(&services).await);
        let now = services.runtime.monotonic_nanos();
        if result.is_ok() {
            (current_at, has_warned) = (now, false);
        }
        let staleness = Duration::from_nanos(now.saturating_sub(current_at));
        holdfast_metrics::config_stale_seconds().set(staleness.as_secs().cast_signed());
        if let Err(error) = result
            && staleness >= WARN_AFTER
            && !std::mem::replace(&mut has_warned, true)
        {
            tracing::warn!(
                %error,
                runbook = "docs/runbook/alerts.md#holdfastrevocationsstale",
                "cannot read revocations or configuration changes; the known ones stay active"
            );
        }
    }
}

impl Watches {
    /// One failure does not prevent the other reads.
    async fn refresh(&self, services: &NodeServices) -> Result<(), ReadError> {
        let rows = &*services.rows;
        let centers = &*services.centers;
        let access = &*services.access;
        let revoked = self.revocations.refresh(revocations::reload(rows, access)).await;
        let configured = self.versions.refresh(versions::load(rows, &*services.runtime, centers)).await;
        access.set_accounts_revision(centers.accounts_revision());
        let responses = self.responses.refresh(responses::load(rows, centers)).await;
        let status = self.status.refresh(services.status.load(rows)).await;
        revoked.and(configured).and(responses).and(status).map(drop)
    }
}
