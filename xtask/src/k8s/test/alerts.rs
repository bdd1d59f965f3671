//! A real Prometheus that finds the pods as the runbook sets it up, with all of our rules: which alerts fired, and when. Changes
//! nothing in the cluster, and never listens to anybody but us.

use std::collections::BTreeSet;
use std::fs::File;
use std::path::Path;
use std::process::{Child, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::wait::{now, pause};
use serde_json::Value;

use super::step::Step;
use crate::drill::observe::window::Span;
use crate::k8s::{cluster, tools};
use crate::step;

/// How people set it up, the second example.
const GUIDE: &str = include_str!("../../../../docs/runbook/monitoring.md");
/// Where it listens, beside the nodes.
const ADDRESS: &str = "127.0.0.1:9090";
/// Longest wait until every pod was scraped.
const PATIENCE: Duration = Duration::from_secs(90);
/// Time between two evaluations of the rules: nothing is known of a step that is shorter.
pub const EVALUATED: Duration = Duration::from_secs(5);
/// Fires all the time, or alerts do not arrive at all.
const WATCHDOG: &str = "HoldfastWatchdog";
/// Its reason is no single step but all of them: elections within a quarter of an hour, and so many are enough.
const ELECTIONS: (&str, f64) = ("HoldfastElectionsRepeat", 4.0);
/// Its reason is a failover of any earlier step: one slow failover in so few exceeds the error budget.
const SLOW_FAILOVERS: &str = "HoldfastTakeoversSlow";
/// A hung store exceeds its error budget only if few sends came before, as when the step runs alone.
const FAILED_SENDS: &str = "HoldfastSendsNotAcknowledged";
/// The test cluster is never backed up.
const NO_BACKUP: &str = "HoldfastBackupMissing";

/// One that runs; killed when this value goes.
pub struct Watch(Child);

/// What it saw of a step.
#[derive(Debug, Clone)]
pub struct Watched {
    /// Leaders who were elected, or tried to be.
    pub elections: f64,
    /// Failovers so far that took more than a second to read all journals.
    pub slow_failovers: f64,
    /// Alerts that fired without a reason, or did not fire with one.
    pub wrong_alerts: Vec<String>,
}

impl Watch {
    /// Starts one, if it is here or can be fetched, and waits until it has scraped so many pods.
    pub fn start(folder: &Path, pods: usize) -> anyhow::Result<Option<Self>> {
        if !tools::are_near("prometheus") {
            eprintln!("\n!!! SKIPPED: alerts: run `cargo xtask k8s build prometheus` first\n");
            return Ok(None);
        }
        let program = tools::ensure(&["prometheus".to_owned()], false)?.join("prometheus");
        let (config, data, log) =
            (folder.join("prometheus.yml"), folder.join("prometheus"), folder.join("prometheus.log"));
        if data.exists() {
            std::fs::remove_dir_all(&data)
                .context("cannot remove the data of the previous Prometheus run")?;
        }
        std::fs::write(&config, settings(GUIDE)?)?;
        eprintln!("--- start Prometheus; its log is {}", log.display());
        let log = File::create(log)?;
        let mut run = cluster::beside(&program)?;
        run.arg(format!("--config.file={}", config.display()));
        run.arg(format!("--storage.tsdb.path={}", data.display()));
        run.arg(format!("--web.listen-address={ADDRESS}"));
        let process = run.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log).spawn()?;
        let watch = Self(process);
        watch.scrapes(pods)?;
        Ok(Some(watch))
    }

    fn scrapes(&self, pods: usize) -> anyhow::Result<()> {
        let began = now();
        loop {
            let scraped = self.ask("count(up == 1)", None).map(|found| found[0]["value"][1].clone());
            let count = scraped.as_ref().ok().and_then(Value::as_str).and_then(|count| count.parse().ok());
            if count == Some(pods) {
                return Ok(());
            }
            ensure!(began.elapsed() < PATIENCE, "expected {pods} scraped pods, found {scraped:?}");
            pause(Duration::from_millis(500));
        }
    }

    fn ask(&self, query: &str, at: Option<u64>) -> anyhow::Result<Value> {
        let mut ask = cluster::beside(Path::new("curl"))?;
        ask.args(["--silent", "--max-time", "10", "--get", &format!("http://{ADDRESS}/api/v1/query")]);
        ask.args(["--data-urlencode", &format!("query={query}")]);
        ask.args(at.iter().flat_map(|at| ["--data-urlencode".to_owned(), format!("time={at}")]));
        let answer = ask.output()?.stdout;
        let mut answer: Value = serde_json::from_slice(&answer).context("Prometheus does not respond")?;
        ensure!(answer["status"] == "success", "{query}: {answer}");
        Ok(answer["data"]["result"].take())
    }

    /// What came of a step.
    pub fn saw(&self, step: Step, span: Span) -> anyhow::Result<Watched> {
        let term = self.term(span.to)?;
        // The first leader has the first term, and nobody lost it.
        let slow_failovers = self.slow_failovers(span.to)?;
        let wrong_alerts = wrong(&self.fired(span)?, step, term - 1.0, slow_failovers);
        Ok(Watched { elections: term - self.term(span.from)?, slow_failovers, wrong_alerts })
    }

    fn slow_failovers(&self, at: u64) -> anyhow::Result<f64> {
        let slow = r#"holdfast_takeover_seconds_count{drill="", phase="read"}
            - ignoring (le) holdfast_takeover_seconds_bucket{drill="", phase="read", le=~"1|1.0"}"#;
        let found = self.ask(&format!("sum(max_over_time(({slow})[1h:1s]))"), Some(at / 1_000_000))?;
        let count = found[0]["value"][1].as_str().and_then(|count| count.parse().ok());
        count.context("no node reports its failovers")
    }

    /// The term in which the newest leader was elected.
    fn term(&self, at: u64) -> anyhow::Result<f64> {
        let found = self.ask("max(holdfast_raft_term)", Some(at / 1_000_000))?;
        let term = found[0]["value"][1].as_str().and_then(|term| term.parse().ok());
        term.context("no node reports its Raft term")
    }

    /// The alerts that fired within a time, but for the one that always does.
    fn fired(&self, span: Span) -> anyhow::Result<BTreeSet<String>> {
        let seconds = (span.to - span.from).div_ceil(1_000_000);
        let query =
            format!("group by (alertname) (max_over_time(ALERTS{{alertstate=\"firing\"}}[{seconds}s]))");
        let found = self.ask(&query, Some(span.to / 1_000_000))?;
        let name = |one: &Value| one["metric"]["alertname"].as_str().map(str::to_owned);
        let mut names: BTreeSet<_> = found.as_array().into_iter().flatten().filter_map(name).collect();
        ensure!(
            names.remove(WATCHDOG),
            "{WATCHDOG} is not firing, so the absence of other alerts proves nothing"
        );
        Ok(names)
    }
}

/// Alerts that fired though neither the step nor the elections and failovers so far are a reason, and those that should have and did not.
fn wrong(fired: &BTreeSet<String>, step: Step, elections: f64, slow_failovers: f64) -> Vec<String> {
    let due: BTreeSet<_> = step.alerts().iter().map(|name| (*name).to_owned()).collect();
    let missing = due.difference(fired).map(|name| format!("no {name}"));
    let is_wrong = |name: &&String| match name.as_str() {
        NO_BACKUP => false,
        FAILED_SENDS => step != Step::HangStore,
        SLOW_FAILOVERS => slow_failovers < 1.0,
        name => name != ELECTIONS.0 || elections < ELECTIONS.1,
    };
    fired.difference(&due).filter(is_wrong).cloned().chain(missing).collect()
}

impl Drop for Watch {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// The runbook's settings as they are, but for what differs outside of a pod: who may ask the API server, and where the rules lie. A
/// test has no quarter of a minute between two looks.
fn settings(guide: &str) -> anyhow::Result<String> {
    let example = guide.split("```yaml\n").nth(2).and_then(|rest| rest.split("```").next());
    let example = example.context("the runbook has a second example of prometheus.yml")?;
    let account = cluster::place::folder().join("pki/admin-inside.json");
    let rules = step::root().join("helm/holdfast/rules");
    let changes = [
        ("role: pod", format!("role: pod, kubeconfig_file: {}", account.display())),
        ("/etc/prometheus/holdfast/*.yaml", format!("{}/*s.yaml", rules.display())),
        ("scrape_interval: 15s", "scrape_interval: 2s".to_owned()),
    ];
    let mut text = format!("global: {{evaluation_interval: {}s}}\n{example}", EVALUATED.as_secs());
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
    fn an_alert_without_a_reason_and_a_reason_without_an_alert_are_wrong() {
        let wrong = |fired: &[&str], step, elections| {
            wrong(&fired.iter().map(|name| (*name).to_owned()).collect(), step, elections, 0.0)
        };
        let (store, repeat) = ("HoldfastStoreAway", "HoldfastElectionsRepeat");
        assert_eq!(wrong(&[store], Step::Freeze, 9.0), [store]);
        let stale = "HoldfastRevocationsStale";
        assert_eq!(wrong(&[stale], Step::HangStore, 0.0), ["no HoldfastStoreAway"]);
        assert!(wrong(&[store, stale], Step::HangStore, 0.0).is_empty());
        assert!(wrong(&[store, stale, FAILED_SENDS], Step::HangStore, 0.0).is_empty());
        assert_eq!(wrong(&[FAILED_SENDS], Step::Drain, 0.0), [FAILED_SENDS]);
        assert_eq!(wrong(&[repeat], Step::Drain, 3.0), [repeat]);
        assert!(wrong(&[repeat], Step::Drain, 4.0).is_empty());
    }

    #[test]
    fn the_failover_alert_needs_a_slow_failover() {
        let fired = BTreeSet::from([SLOW_FAILOVERS.to_owned()]);
        assert_eq!(wrong(&fired, Step::Drain, 0.0, 0.0), [SLOW_FAILOVERS]);
        assert!(wrong(&fired, Step::Drain, 0.0, 1.0).is_empty());
    }

    #[test]
    fn the_runbook_has_the_settings() {
        let settings = settings(GUIDE).unwrap();
        assert!(settings.contains("kubeconfig_file: /") && settings.contains("/rules/*s.yaml"), "{settings}");
    }
}
