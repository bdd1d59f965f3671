//! Reports the Cassandra preflight checks at startup and hourly, as a metric and in the log. Only changes are
//! logged. Also records the replication settings if the store has none.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_cassandra::Cassandra;
use holdfast_cassandra::preflight::racks::Placement;
use holdfast_cassandra::preflight::{self, ClusterConfig, Finding, Severity, worst_severity};
use holdfast_encryption::rows::{EncryptedRows, RowCipher};
use holdfast_runtime::Runtime;
use holdfast_shard::generation::{self, WriteMode};
use holdfast_store::rows::Rows;
use parking_lot::Mutex;

const CHECK_INTERVAL: Duration = Duration::from_secs(3_600);

/// The last finding for each code.
#[derive(Debug, Default)]
pub(super) struct LastFindings(Mutex<BTreeMap<&'static str, (Severity, String)>>);

impl LastFindings {
    /// The findings to log: new or changed problems, and resolved ones.
    pub(super) fn changed_findings<'f>(&self, findings: &'f [Finding]) -> Vec<&'f Finding> {
        let mut last_findings = self.0.lock();
        let mut changed = Vec::new();
        for finding in findings {
            let now = (finding.severity, finding.message.clone());
            let before = last_findings.insert(finding.code, now.clone());
            let was_bad = before.as_ref().is_some_and(|(severity, _)| *severity > Severity::Ok);
            let is_bad = finding.severity > Severity::Ok;
            if (is_bad && before.as_ref() != Some(&now)) || (was_bad && !is_bad) {
                changed.push(finding);
            }
        }
        changed
    }
}

/// Logs new findings, and updates their metric.
pub(super) fn log_findings(last_findings: &LastFindings, findings: &[Finding]) {
    for finding in findings {
        holdfast_metrics::cassandra().set_preflight_result(finding.code, finding.severity.metric_value());
    }
    for finding in last_findings.changed_findings(findings) {
        let code = finding.code;
        let runbook = finding.runbook_link();
        match finding.severity {
            Severity::Ok => {
                tracing::info!(code, "store check passes again: {}", finding.message)
            }
            Severity::Warn => {
                tracing::warn!(code, runbook, "store check: {}", finding.message)
            }
            Severity::Refuse => {
                tracing::error!(code, runbook, "store check failed: {}", finding.message);
            }
        }
    }
}

/// Repeats the checks until the store is dropped.
pub(super) async fn repeat_checks(
    store: std::sync::Weak<Cassandra>,
    cipher: Option<RowCipher>,
    runtime: Arc<dyn Runtime>,
    cluster_config: ClusterConfig,
    placement: Placement,
    last_findings: LastFindings,
) {
    loop {
        runtime.sleep(CHECK_INTERVAL).await;
        let Some(store) = store.upgrade() else { return };
        let Some(session) = store.session() else { continue };
        match preflight::check(&session, &runtime, cluster_config.clone(), cipher.as_ref()).await {
            Ok((facts, mut findings)) => {
                findings.push(placement.check(&session, &facts));
                log_findings(&last_findings, &findings);
                if worst_severity(&findings) < Severity::Refuse {
                    record_replication(&*EncryptedRows::wrap(store, cipher.clone()), &facts).await;
                }
            }
            Err(error) => tracing::warn!(%error, "could not run the store checks"),
        }
    }
}

/// Records the replication settings unless they exist. After a failure, the next check retries.
pub(super) async fn record_replication(rows: &dyn Rows, facts: &preflight::Facts) {
    let replication = format!("{}:{}", facts.config.datacenter, facts.replication_factor());
    if let Err(error) = generation::record_replication(rows, &replication, WriteMode::IfUnset).await {
        tracing::warn!(%error, "could not record the replication settings; the next check will retry");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unchanged_findings_are_not_logged_again() {
        let last_findings = LastFindings::default();
        let bad = Finding::warn("ttl", "a");
        let worse = Finding::refuse("ttl", "a");
        let good = Finding::ok("ttl", "b");
        let other = Finding::ok("shards", "c");
        let changed = |findings: &[&Finding]| {
            let findings: Vec<Finding> = findings.iter().map(|finding| (*finding).clone()).collect();
            last_findings.changed_findings(&findings).len()
        };
        assert_eq!(changed(&[&bad, &other]), 1);
        assert_eq!(changed(&[&bad, &other]), 0);
        assert_eq!(changed(&[&worse, &other]), 1);
        assert_eq!(changed(&[&good, &other]), 1, "a resolved problem is logged");
        assert_eq!(changed(&[&good, &other]), 0);
    }
}
