//! Tests that the chart renders the Prometheus rules and Grafana dashboards from their files.

use serde_json::json;

use super::support::{copy_chart, items, strings_at, tools};

const RULES: &str = "\
groups:
  - name: one
    interval: 15s
    rules:
      - {record: a:b, expr: sum(c)}
      - alert: Loud
        expr: up == 0
        for: 5m
        annotations: {runbook_url: docs/a.md#loud, description: '{{ $labels.pod }} is down: {{ printf \"%.1f\" $value }}'}
  - name: two
    rules: [{alert: Quiet, expr: up == 1}]
";

#[test]
fn rules_are_unchanged_except_for_disabled_alerts() {
    let Some(tools) = tools() else { return };
    let chart = copy_chart();
    std::fs::create_dir_all(chart.path().join("rules")).expect("cannot create the directory");
    std::fs::write(chart.path().join("rules/extra.yaml"), RULES).expect("cannot write the file");
    let wanted = "monitoring.rules.enabled=true,monitoring.rules.labels.release=prometheus,monitoring.rules.disabled={Quiet}";
    let objects = tools.render_chart(chart.path(), &["--set", wanted]);
    let rendered = objects.named("PrometheusRule", "chat-holdfast-extra");
    let file: serde_json::Value = serde_saphyr::from_str(RULES).expect("YAML");
    assert_eq!(rendered["spec"]["groups"], serde_json::json!([file["groups"][0]]));
    assert_eq!(rendered["metadata"]["labels"]["release"], "prometheus");
}

#[test]
fn runbook_urls_get_the_configured_base() {
    let Some(tools) = tools() else { return };
    let chart = copy_chart();
    std::fs::create_dir_all(chart.path().join("rules")).expect("cannot create the directory");
    std::fs::write(chart.path().join("rules/extra.yaml"), RULES).expect("cannot write the file");
    let wanted = "monitoring.rules.enabled=true,monitoring.rules.runbooks=https://git.example.com/holdfast/";
    let objects = tools.render_chart(chart.path(), &["--set", wanted]);
    let alert = &objects.named("PrometheusRule", "chat-holdfast-extra")["spec"]["groups"][0]["rules"][1];
    assert_eq!(alert["annotations"]["runbook_url"], "https://git.example.com/holdfast/docs/a.md#loud");
}

#[test]
fn an_alert_override_changes_only_the_given_fields() {
    let Some(tools) = tools() else { return };
    let alerts = |values: &str| {
        let objects = tools.render(&["--set", "monitoring.rules.enabled=true", "--set-json", values]);
        let groups = items(&objects.named("PrometheusRule", "chat-holdfast-alerts")["spec"]["groups"]);
        groups.iter().flat_map(|group| items(&group["rules"]).to_vec()).collect::<Vec<_>>()
    };
    // `overrides` is `null` after `helm upgrade --reuse-values` from a chart version that did not have that
    // key.
    let mut expected = alerts("monitoring.rules.overrides=null");
    let mut overrides = serde_json::Map::new();
    for (name, default, threshold) in [
        ("HoldfastDeliveryBacklog", "600", 120.0),
        ("HoldfastUndeliverable", "0.2", 0.05),
        ("HoldfastChannelRequestsRejected", "0.5", 0.0),
        ("HoldfastServiceLevelLow", "20", 5.0),
        ("HoldfastSearchBehind", "900", 60.0),
        ("HoldfastStatisticsBehind", "900", 60.0),
        ("HoldfastExportLate", "93600", 180_000.0),
    ] {
        let alert = expected.iter_mut().find(|alert| alert["alert"] == name).expect(name);
        let condition = alert["expr"].as_str().and_then(|expr| expr.strip_suffix(default)).expect(name);
        alert["expr"] = json!(format!("{condition}{threshold}"));
        alert["for"] = json!("1h30m");
        alert["labels"]["team"] = json!("chat");
        overrides
            .insert(name.into(), json!({"threshold": threshold, "for": "1h30m", "labels": {"team": "chat"}}));
    }
    assert_eq!(alerts(&format!("monitoring.rules.overrides={}", json!(overrides))), expected);
}

#[test]
fn the_install_notes_warn_if_an_unknown_alert_is_disabled() {
    let Some(tools) = tools() else { return };
    let path = super::support::chart_dir().display().to_string();
    let notes = |disabled: &str| {
        let values = format!("monitoring.rules.enabled=true,monitoring.rules.disabled={disabled}");
        let output = tools.run("helm4", &["install", "chat", &path, "--dry-run=client", "--set", &values]);
        output.expect("a dry run").split("NOTES:").nth(1).expect("notes").to_owned()
    };
    assert!(notes("{HoldfastAbsent,Typo}").contains("unknown alert, which has no effect: Typo."));
    assert!(!notes("{HoldfastAbsent}").contains("unknown alert"));
}

#[test]
fn dashboards_are_rendered_unchanged() {
    let Some(tools) = tools() else { return };
    let chart = copy_chart();
    let text =
        "{\n  \"title\": \"Extra\",\n  \"expr\": \"rate(a{b=\\\"{{c}}\\\"}[$__rate_interval]) > 1\"\n}\n";
    std::fs::create_dir_all(chart.path().join("dashboards")).expect("cannot create the directory");
    std::fs::write(chart.path().join("dashboards/extra.json"), text).expect("cannot write the file");
    let objects = tools.render_chart(chart.path(), &["--set", "monitoring.dashboards.enabled=true"]);
    let rendered = objects.named("ConfigMap", "chat-holdfast-dashboard-extra");
    assert_eq!(rendered["data"]["extra.json"], text);
    assert_eq!(rendered["metadata"]["labels"]["grafana_dashboard"], "1");
}

/// The Prometheus rules identify a cluster by its `namespace` and `job` labels.
#[test]
fn every_pod_is_scraped_with_the_helm_release_name_as_the_job_label() {
    let Some(tools) = tools() else { return };
    let objects = tools.render(&["--set", "monitoring.serviceMonitor.enabled=true"]);
    let monitor = &objects.named("ServiceMonitor", "chat-holdfast")["spec"];
    let service = objects.named("Service", "chat-holdfast-metrics");
    let labels = &service["metadata"]["labels"];
    assert_eq!(labels[monitor["jobLabel"].as_str().unwrap()], "chat");
    assert_eq!(
        service["spec"]["publishNotReadyAddresses"], true,
        "pods that are not ready must be scraped too"
    );
    let wanted = monitor["selector"]["matchLabels"].as_object().unwrap();
    assert!(wanted.iter().all(|(key, value)| labels[key] == *value));
    assert_eq!(
        strings_at(&service["spec"]["ports"], "name"),
        [items(&monitor["endpoints"])[0]["port"].as_str().unwrap()]
    );
}

/// By default, kube-prometheus-stack selects monitors and rules by the label `release`.
#[test]
fn one_value_installs_all_monitoring_with_the_labels_of_kube_prometheus_stack() {
    let Some(tools) = tools() else { return };
    let parts = "monitoring.serviceMonitor.enabled=true,monitoring.rules.enabled=true,\
                 monitoring.dashboards.enabled=true,monitoring.serviceMonitor.labels.release=stack,\
                 monitoring.rules.labels.release=stack,monitoring.prometheusRelease=null";
    let common = "center.secretName=center,monitoring.rules.labels.team=chat";
    let [one, three] = ["monitoring.prometheusRelease=stack", parts]
        .map(|set| tools.render(&["--set", common, "--set", set]));
    assert_eq!(one.0, three.0);
    let rules: Vec<_> = one.of_kind("PrometheusRule").map(|rule| &rule["metadata"]["name"]).collect();
    assert_eq!(rules, ["chat-holdfast-alerts", "chat-holdfast-objectives"]);
}
