//! The firing alerts for `cluster status`. Only Prometheus evaluates the rules, so it is asked.

use std::time::Duration;

use anyhow::{Context as _, Result};
use serde_json::Value;

const TIMEOUT: Duration = Duration::from_secs(5);
const WATCHDOG: &str = "HoldfastWatchdog";

/// Holdfast's firing alerts as Prometheus returns them, the critical ones first.
pub(super) async fn fetch_firing(url: &str) -> Result<Vec<Value>> {
    let client = holdfast_integrations::http_client::build(|builder| builder.timeout(TIMEOUT))?;
    let response = client.get(format!("{}/api/v1/alerts", url.trim_end_matches('/'))).send().await?;
    let body: Value = response.error_for_status()?.json().await?;
    let all = body["data"]["alerts"].as_array().context("the response has no list of alerts")?;
    let is_ours =
        |alert: &&Value| alert["state"] == "firing" && label(alert, "alertname").starts_with("Holdfast");
    let mut alerts: Vec<Value> = all.iter().filter(is_ours).cloned().collect();
    alerts.sort_by_key(|alert| label(alert, "severity") != "critical");
    Ok(alerts)
}

fn label<'a>(alert: &'a Value, name: &str) -> &'a str {
    alert["labels"][name].as_str().unwrap_or_default()
}

/// The alerts for a terminal; `None` if Prometheus was not asked.
pub(super) fn render(alerts: Option<&Result<Vec<Value>>>) -> String {
    let alerts = match alerts {
        None => return "alerts: not checked; pass --prometheus or set HOLDFAST_PROMETHEUS_URL".to_owned(),
        Some(Err(error)) => return format!("alerts: UNKNOWN, the request to Prometheus failed: {error:#}"),
        Some(Ok(alerts)) if alerts.is_empty() => {
            return format!("alerts: UNKNOWN, not even {WATCHDOG} is firing; are the rules loaded?");
        }
        Some(Ok(alerts)) => alerts.iter().filter(|alert| label(alert, "alertname") != WATCHDOG),
    };
    let line = |alert: &Value| {
        let [severity, name, namespace] =
            ["severity", "alertname", "namespace"].map(|name| label(alert, name));
        let [summary, detail] =
            ["summary", "description"].map(|name| alert["annotations"][name].as_str().unwrap_or(""));
        let place = if namespace.is_empty() { "" } else { " in " };
        format!("\n  {severity:<8}  {name}{place}{namespace}: {summary}\n            {detail}")
    };
    let lines: Vec<String> = alerts.map(line).collect();
    format!("alerts: {} firing{}", lines.len(), lines.concat())
}
