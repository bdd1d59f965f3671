//! Runs a real Prometheus with the runbook's configuration for discovering pods and with all of the chart's
//! rules, and checks which alerts fire during each test step. Prometheus changes nothing in the cluster, and
//! listens only on loopback.

use std::collections::BTreeSet;
use std::fs::File;
use std::path::Path;
use std::process::{Child, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;
use holdfast_testkit::wait::{now, pause};
use serde_json::Value;

use super::step::Step;
use crate::drill::observe::window::Span;
use crate::k8s::{cluster, tools};

/// The monitoring runbook. Its second YAML example is the configuration under test.
const MONITORING_RUNBOOK: &str = include_str!("../../../../docs/runbook/monitoring.md");
/// Prometheus's address. Prometheus runs in the network namespace of the simulated machine `outside`, which
/// is in the cluster's network but is not a Kubernetes node.
const PROMETHEUS_ADDRESS: &str = "127.0.0.1:9090";
const SCRAPE_TIMEOUT: Duration = Duration::from_secs(90);
/// The rule evaluation interval. Prometheus could miss a test step that is shorter than this interval.
pub const EVALUATION_INTERVAL: Duration = Duration::from_secs(5);
/// An alert that always fires. Its presence proves that alerting works.
const WATCHDOG_ALERT: &str = "HoldfastWatchdog";
/// The alert for repeated Raft elections, and its threshold. The alert counts all elections in the last 15
/// minutes, including those of earlier steps.
const ELECTIONS_ALERT: (&str, f64) = ("HoldfastElectionsRepeat", 4.0);
/// The alert for slow failovers. After the first slow failover, this alert may fire in any step. The test has
/// so few failovers that a single slow failover exceeds the error budget.
const SLOW_FAILOVERS_ALERT: &str = "HoldfastTakeoversSlow";
/// The alert for failed sends. During `Step::HangStore`, this alert is allowed but not required. It fires if
/// few sends succeeded earlier, for example when that step runs alone. Otherwise, the error ratio stays below
/// the alert's threshold.
const FAILED_SENDS_ALERT: &str = "HoldfastSendsNotAcknowledged";
/// The alert for a missing backup. This alert is always allowed, because the test cluster is never backed up.
const NO_BACKUP_ALERT: &str = "HoldfastBackupMissing";

/// A running Prometheus, which is killed on drop.
pub struct AlertMonitor(Child);

/// What Prometheus recorded during a step.
#[derive(Debug, Clone)]
pub struct Observations {
    /// The number of Raft elections, including unsuccessful elections.
    pub elections: f64,
    /// The number of slow failovers since the test began. A failover is slow if the new owner needs more than
    /// a second to read all journals.
    pub slow_failovers: f64,
    /// Alerts that fired unexpectedly, and expected alerts that did not fire.
    pub wrong_alerts: Vec<String>,
}

impl AlertMonitor {
    /// Starts Prometheus and waits until it has scraped `pods` pods. Returns `None` if Prometheus has not
    /// been built and cannot be downloaded.
    pub fn start(folder: &Path, pods: usize) -> anyhow::Result<Option<Self>> {
        if !tools::are_available("prometheus") {
            eprintln!("\n!!! SKIPPED: alerts: run `cargo xtask k8s build prometheus` first\n");
            return Ok(None);
        }
        let program = tools::ensure(&["prometheus".to_owned()], false)?.join("prometheus");
        let config = folder.join("prometheus.yml");
        let data = folder.join("prometheus");
        let log = folder.join("prometheus.log");
        if data.exists() {
            std::fs::remove_dir_all(&data)
                .context("cannot remove the data of the previous Prometheus run")?;
        }
        std::fs::write(&config, prometheus_config(MONITORING_RUNBOOK)?)?;
        eprintln!("--- start Prometheus; its log is {}", log.display());
        let log = File::create(log)?;
        let mut run = cluster::command_in_network(&program)?;
        run.arg(format!("--config.file={}", config.display()));
        run.arg(format!("--storage.tsdb.path={}", data.display()));
        run.arg(format!("--web.listen-address={PROMETHEUS_ADDRESS}"));
        let process = run.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log).spawn()?;
        let monitor = Self(process);
        monitor.wait_for_scrapes(pods)?;
        Ok(Some(monitor))
    }

    fn wait_for_scrapes(&self, pods: usize) -> anyhow::Result<()> {
        let began = now();
        loop {
            let scraped = self.run_query("count(up == 1)", None).map(|found| found[0]["value"][1].clone());
            let count = scraped.as_ref().ok().and_then(Value::as_str).and_then(|count| count.parse().ok());
            if count == Some(pods) {
                return Ok(());
            }
            ensure!(began.elapsed() < SCRAPE_TIMEOUT, "expected {pods} scraped pods, found {scraped:?}");
            pause(Duration::from_millis(500));
        }
    }

    fn run_query(&self, query: &str, at: Option<u64>) -> anyhow::Result<Value> {
        let mut curl = cluster::command_in_network(Path::new("curl"))?;
        curl.args([
            "--silent",
            "--max-time",
            "10",
            "--get",
            &format!("http://{PROMETHEUS_ADDRESS}/api/v1/query"),
        ]);
        curl.args(["--data-urlencode", &format!("query={query}")]);
        curl.args(at.iter().flat_map(|at| ["--data-urlencode".to_owned(), format!("time={at}")]));
        let response = curl.output()?.stdout;
        let mut response: Value = serde_json::from_slice(&response).context("Prometheus does not respond")?;
        ensure!(response["status"] == "success", "{query}: {response}");
        Ok(response["data"]["result"].take())
    }

    /// Queries the elections, failovers and alerts of a step.
    pub fn observe(&self, step: Step, span: Span) -> anyhow::Result<Observations> {
        let term = self.highest_term(span.to)?;
        let slow_failovers = self.slow_failovers(span.to)?;
        // Term 1 is the initial election, which does not count.
        let wrong_alerts = alert_mismatches(&self.fired_alerts(span)?, step, term - 1.0, slow_failovers);
        Ok(Observations { elections: term - self.highest_term(span.from)?, slow_failovers, wrong_alerts })
    }

    fn slow_failovers(&self, at: u64) -> anyhow::Result<f64> {
        let slow = r#"holdfast_takeover_seconds_count{drill="", phase="read"}
            - ignoring (le) holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}"#;
        let found = self.run_query(&format!("sum(max_over_time(({slow})[1h:1s]))"), Some(at / 1_000_000))?;
        let count = found[0]["value"][1].as_str().and_then(|count| count.parse().ok());
        count.context("no node reports its failovers")
    }

    fn highest_term(&self, at: u64) -> anyhow::Result<f64> {
        let found = self.run_query("max(holdfast_raft_term)", Some(at / 1_000_000))?;
        let term = found[0]["value"][1].as_str().and_then(|term| term.parse().ok());
        term.context("no node reports its Raft term")
    }

    /// The alerts that fired within `span`, except for the watchdog.
    fn fired_alerts(&self, span: Span) -> anyhow::Result<BTreeSet<String>> {
        let seconds = (span.to - span.from).div_ceil(1_000_000);
        let query =
            format!("group by (alertname) (max_over_time(ALERTS{{alertstate=\"firing\"}}[{seconds}s]))");
        let found = self.run_query(&query, Some(span.to / 1_000_000))?;
        let name = |one: &Value| one["metric"]["alertname"].as_str().map(str::to_owned);
        let mut names: BTreeSet<_> = found.as_array().into_iter().flatten().filter_map(name).collect();
        ensure!(
            names.remove(WATCHDOG_ALERT),
            "{WATCHDOG_ALERT} is not firing, so the absence of other alerts proves nothing"
        );
        Ok(names)
    }
}

/// Lists the expected alerts that did not fire, and the alerts that fired without a known cause. The known
/// causes are the step itself, earlier elections and earlier failovers.
fn alert_mismatches(
    fired: &BTreeSet<String>,
    step: Step,
    elections: f64,
    slow_failovers: f64,
) -> Vec<String> {
    let due: BTreeSet<_> = step.expected_alerts().iter().map(|name| (*name).to_owned()).collect();
    let missing = due.difference(fired).map(|name| format!("no {name}"));
    let is_wrong = |name: &&String| match name.as_str() {
        NO_BACKUP_ALERT => false,
        FAILED_SENDS_ALERT => step != Step::HangStore,
        SLOW_FAILOVERS_ALERT => slow_failovers < 1.0,
        name => name != ELECTIONS_ALERT.0 || elections < ELECTIONS_ALERT.1,
    };
    fired.difference(&due).filter(is_wrong).cloned().chain(missing).collect()
}

impl Drop for AlertMonitor {
    fn drop(&mut self) {
        // The process may already have exited.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// The runbook's configuration, with three changes: credentials for use outside a pod, the path of the rules,
/// and a shorter scrape interval.
fn prometheus_config(guide: &str) -> anyhow::Result<String> {
    let example = guide.split("```yaml\n").nth(2).and_then(|rest| rest.split("```").next());
    let example = example.context("the runbook must have a second YAML example")?;
    let account = cluster::place::state_dir().join("pki/admin-inside.json");
    let rules = step::repo_root().join("helm/holdfast/rules");
    let changes = [
        ("role: pod", format!("role: pod, kubeconfig_file: {}", account.display())),
        ("/etc/prometheus/holdfast/*.yaml", format!("{}/*s.yaml", rules.display())),
        ("scrape_interval: 15s", "scrape_interval: 2s".to_owned()),
    ];
    let mut text = format!("global: {{evaluation_interval: {}s}}\n{example}", EVALUATION_INTERVAL.as_secs());
    for (was, is) in changes {
        ensure!(text.contains(was), "the runbook's example has no {was}");
        text = text.replace(was, &is);
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unexpected_and_missing_alerts_are_reported() {
        let wrong = |fired: &[&str], step, elections| {
            alert_mismatches(&fired.iter().map(|name| (*name).to_owned()).collect(), step, elections, 0.0)
        };
        let store = "HoldfastStoreAway";
        let repeat = "HoldfastElectionsRepeat";
        assert_eq!(wrong(&[store], Step::Freeze, 9.0), [store]);
        let stale = "HoldfastRevocationsStale";
        assert_eq!(wrong(&[stale], Step::HangStore, 0.0), ["no HoldfastStoreAway"]);
        assert!(wrong(&[store, stale], Step::HangStore, 0.0).is_empty());
        assert!(wrong(&[store, stale, FAILED_SENDS_ALERT], Step::HangStore, 0.0).is_empty());
        assert_eq!(wrong(&[FAILED_SENDS_ALERT], Step::Drain, 0.0), [FAILED_SENDS_ALERT]);
        assert_eq!(wrong(&[repeat], Step::Drain, 3.0), [repeat]);
        assert!(wrong(&[repeat], Step::Drain, 4.0).is_empty());
    }

    #[test]
    fn the_failover_alert_needs_a_slow_failover() {
        let fired = BTreeSet::from([SLOW_FAILOVERS_ALERT.to_owned()]);
        assert_eq!(alert_mismatches(&fired, Step::Drain, 0.0, 0.0), [SLOW_FAILOVERS_ALERT]);
        assert!(alert_mismatches(&fired, Step::Drain, 0.0, 1.0).is_empty());
    }

    #[test]
    fn the_runbook_contains_the_prometheus_configuration() {
        let settings = prometheus_config(MONITORING_RUNBOOK).unwrap();
        assert!(settings.contains("kubeconfig_file: /") && settings.contains("/rules/*s.yaml"), "{settings}");
    }
}
