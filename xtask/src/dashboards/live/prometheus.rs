//! Runs a private Prometheus on a loopback address. It scrapes a local cluster and evaluates our rules.

use std::fs::File;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use serde_json::Value;

use holdfast_testkit::http::probe;
use holdfast_testkit::ports;
use holdfast_testkit::wait::Wait;

pub const PROMETHEUS: &str = "prometheus";
pub const JOB_LABEL: &str = "holdfast";
/// How long to wait for data. Some rules are evaluated only every two minutes.
const DATA_TIMEOUT: Duration = Duration::from_secs(150);

/// A running Prometheus, which is killed on drop.
pub struct Prometheus {
    process: Child,
    pub address: SocketAddr,
}

/// A scrape target: its name and the address of its ops listener.
pub type Target = (String, SocketAddr);

/// A sample: Unix time in seconds, and the value.
pub type Point = (f64, f64);

/// A series: its labels and its finite samples.
pub type Series = (Value, Vec<Point>);

impl Prometheus {
    /// Starts Prometheus, and waits until it has scraped every target.
    pub fn start(folder: &Path, targets: &[Target], scrape_seconds: u32) -> anyhow::Result<Self> {
        let data = folder.join("prometheus");
        if data.exists() {
            std::fs::remove_dir_all(&data)
                .context("cannot remove the data of the previous Prometheus run")?;
        }
        std::fs::create_dir_all(&data)?;
        let address = ports::free_address();
        let config = data.join("prometheus.yml");
        std::fs::write(&config, config_yaml(targets, scrape_seconds))?;
        let log = File::create(folder.join("prometheus.log"))?;
        eprintln!(
            "--- start Prometheus at http://{address}; its log is {}",
            folder.join("prometheus.log").display()
        );
        let process = Command::new("setpriv")
            .args(["--pdeathsig", "KILL", PROMETHEUS])
            .arg(format!("--config.file={}", config.display()))
            .arg(format!("--storage.tsdb.path={}", data.display()))
            .arg(format!("--web.listen-address={address}"))
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .spawn()
            .context("cannot run setpriv (package util-linux)")?;
        let prometheus = Self { process, address };
        prometheus.wait_for_scrapes(targets.len())?;
        Ok(prometheus)
    }

    fn wait_for_scrapes(&self, targets: usize) -> anyhow::Result<()> {
        self.wait_for_result(&format!("count(up == 1) == {targets}")).context("some targets were not scraped")
    }

    pub fn wait_for_result(&self, query: &str) -> anyhow::Result<()> {
        let wait = Wait::within(DATA_TIMEOUT).every(200);
        wait.retry(query, || self.query_instant(query)?.map(drop).context("no data; see the Prometheus log"))
    }

    pub fn call_api(&self, route: &str, parameters: &[(&str, &str)]) -> anyhow::Result<Value> {
        let parameters: Vec<_> =
            parameters.iter().map(|(name, value)| format!("{name}={}", percent_encode(value))).collect();
        let response = probe(self.address, &format!("/api/v1/{route}?{}", parameters.join("&")), None)?.body;
        let mut response: Value = serde_json::from_str(&response).context("the response is not JSON")?;
        ensure!(response["status"] == "success", "{}", response["error"].as_str().unwrap_or("no reason"));
        Ok(response["data"]["result"].take())
    }

    /// Returns the current value of a query, or `None` if the result is empty or not finite.
    pub fn query_instant(&self, query: &str) -> anyhow::Result<Option<f64>> {
        let found = self.call_api("query", &[("query", query)])?;
        // A scalar result is one sample. A vector result is a list of series.
        let point = if found[0].is_object() { &found[0]["value"] } else { &found };
        Ok(number(&point[1]))
    }

    /// Runs a range query. Omits series that have no finite sample.
    pub fn query_range(&self, query: &str, from: f64, to: f64, step: u32) -> anyhow::Result<Vec<Series>> {
        let from = from.to_string();
        let to = to.to_string();
        let step = step.to_string();
        let parameters = [("query", query), ("start", &from), ("end", &to), ("step", &step)];
        let mut found = self.call_api("query_range", &parameters)?;
        let series = found.as_array_mut().map(std::mem::take).unwrap_or_default();
        let points = |one: &Value| -> Vec<Point> {
            let points = one["values"].as_array().into_iter().flatten();
            points.filter_map(|point| Some((point[0].as_f64()?, number(&point[1])?))).collect()
        };
        let series = series.into_iter().map(|mut one| (one["metric"].take(), points(&one)));
        Ok(series.filter(|(_, points)| !points.is_empty()).collect())
    }
}

impl Drop for Prometheus {
    fn drop(&mut self) {
        // The process may already have exited.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn number(value: &Value) -> Option<f64> {
    value.as_str()?.parse().ok().filter(|number: &f64| number.is_finite())
}

fn config_yaml(targets: &[Target], scrape_seconds: u32) -> String {
    let one = |(name, address): &Target| {
        format!("      - {{targets: [\"{address}\"], labels: {{instance: {name}}}}}\n")
    };
    let rules = super::super::rules_dir();
    let targets = targets.iter().map(one).collect::<String>();
    format!(
        "global: {{scrape_interval: {scrape_seconds}s, evaluation_interval: {1}s}}\n\
         rule_files: [\"{0}/alerts.yaml\", \"{0}/objectives.yaml\"]\n\
         scrape_configs:\n  - job_name: {JOB_LABEL}\n    static_configs:\n{targets}",
        rules.display(),
        2 * scrape_seconds
    )
}

fn percent_encode(text: &str) -> String {
    let is_unreserved = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
    text.bytes()
        .map(|byte| if is_unreserved(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}
