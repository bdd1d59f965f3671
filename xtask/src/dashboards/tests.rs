//! Checks that the generated files, the code and the documentation agree on metrics and alerts.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::known::{KnownMetrics, rule_files, unknown_metric_errors};
use super::query::{selectors, substitute_variables};
use super::{PROMTOOL, boards, generated_files, rules_dir, step};

fn text(path: &str) -> String {
    std::fs::read_to_string(step::repo_root().join(path)).unwrap()
}

/// The name and runbook URL of each alert.
fn alerts() -> Vec<(String, String)> {
    let all = rule_files().unwrap().into_iter().map(|(_, text)| text).collect::<String>();
    let of = |rule: &str| {
        let (name, rest) = rule.split_once('\n').unwrap();
        let url = rest.lines().find_map(|line| line.trim().strip_prefix("runbook_url: "));
        (name.to_owned(), url.unwrap_or_else(|| panic!("{name} has no runbook_url")).to_owned())
    };
    all.split("- alert: ").skip(1).map(of).collect()
}

#[test]
fn generated_files_are_up_to_date() {
    for (file, text) in generated_files() {
        let stored = std::fs::read_to_string(&file).unwrap_or_default();
        assert!(stored == text, "{} is out of date: run `cargo xtask dashboards write`", file.display());
    }
}

#[test]
fn every_metric_of_rules_and_panels_exists() {
    let wrong = unknown_metric_errors().unwrap();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn an_unknown_metric_or_label_is_reported() {
    let known = KnownMetrics::read().unwrap();
    let misses = |query: &str| selectors(query).into_iter().find_map(|one| known.selector_error(one));
    assert_eq!(misses("rate(holdfast_send_seconds_count{outcome=\"ok\", job=\"a\"}[5m])"), None);
    assert!(misses("holdfast_send_seconds").is_some());
    assert!(misses("holdfast_send_seconds_count{reason=\"a\"}").is_some());
    assert!(misses("holdfast:slo_errors:ratio_rate4m").is_some());
}

#[test]
fn every_alert_has_a_complete_runbook_section() {
    let page = text("docs/runbook/alerts.md");
    let sections: BTreeMap<&str, &str> =
        page.split("\n### ").skip(1).filter_map(|section| section.split_once('\n')).collect();
    let alerts = alerts();
    assert!(alerts.len() > 20, "{alerts:?}");
    for (alert, url) in &alerts {
        assert_eq!(*url, format!("docs/runbook/alerts.md#{}", alert.to_lowercase()));
        let section =
            sections.get(alert.as_str()).unwrap_or_else(|| panic!("docs/runbook/alerts.md lacks {alert}"));
        for part in ["**Meaning**", "**Impact**", "**Check**", "**Action**"] {
            assert!(section.contains(part), "{alert} in docs/runbook/alerts.md lacks {part}");
        }
    }
    let names: BTreeSet<&str> = alerts.iter().map(|(alert, _)| alert.as_str()).collect();
    let dead: Vec<_> = sections.keys().filter(|name| !names.contains(*name)).collect();
    assert!(dead.is_empty(), "the runbook describes alerts that do not exist: {dead:?}");
}

#[test]
fn every_panel_has_a_description_and_a_unique_title() {
    for board in boards::ALL {
        let mut titles = BTreeSet::new();
        for panel in board.panels() {
            let about = panel.description;
            let title = panel.title;
            assert!(about.ends_with('.') && !panel.queries.is_empty(), "{}: {title}", board.name);
            assert!(titles.insert(title), "{}: two panels are called {title}", board.name);
        }
    }
}

/// The color in which Grafana shows `value`. A `value` of `None` stands for "No data".
fn color(panel: &Value, value: Option<f64>) -> &str {
    let steps = panel["fieldConfig"]["defaults"]["thresholds"]["steps"].as_array().unwrap();
    steps.iter().rfind(|step| step["value"].as_f64() <= value).unwrap()["color"].as_str().unwrap()
}

#[test]
fn no_stat_panel_is_green_in_a_total_outage() {
    let mut checks = Vec::new();
    for board in boards::ALL.iter().copied().map(super::panel::Board::to_grafana_json) {
        for panel in board["panels"].as_array().unwrap().iter().filter(|panel| panel["type"] == "stat") {
            let title = panel["title"].as_str().unwrap();
            let target = &panel["targets"][0];
            // The panel's expected values before and after the cluster's only node stops.
            let (before, after) = match title {
                "Nodes up" => (Some(1.0), Some(0.0)),
                "Alerts" => (Some(0.0), Some(1.0)),
                "Send error rate" | "Cassandra unavailable" | "Oldest delivery" => (Some(0.0), None),
                _ => (None, None),
            };
            assert_eq!(target["instant"], true, "{title}");
            assert_ne!(color(panel, after), "green", "{title}");
            assert!(
                before.is_none() || (color(panel, before) == "green") == (title != "Nodes up"),
                "{title}"
            );
            let expr = substitute_variables(target["expr"].as_str().unwrap(), "a", 600.0);
            let check = |time: &str, value: Option<f64>| {
                let samples = Vec::from_iter(value.map(|value| json!({"labels": "{}", "value": value})));
                json!({"expr": format!("sum({expr})"), "eval_time": time, "exp_samples": samples})
            };
            checks.extend(before.map(|_| check("1m", before)));
            checks.push(check("2m", after));
        }
    }
    if !step::is_installed(PROMTOOL) {
        eprintln!("\n!!! SKIPPED: the queries, because promtool is missing\n");
        return;
    }
    let series = [
        json!({"series": r#"holdfast_ready{job="a"}"#, "values": "1+0x4 stale"}),
        json!({"series": r#"holdfast_shards_owned{job="a"}"#, "values": "256+0x4 stale"}),
        json!({"series": r#"holdfast:slo_errors:ratio_rate5m{job="a", slo="sends"}"#, "values": "0+0x20"}),
    ];
    let test = json!({"interval": "15s", "input_series": series, "promql_expr_test": checks});
    let tests = json!({"rule_files": [rules_dir().join("alerts.yaml")], "evaluation_interval": "15s", "tests": [test]});
    std::fs::create_dir_all(step::target_dir()).unwrap();
    let file = step::target_dir().join("dashboards_test.yaml");
    std::fs::write(&file, tests.to_string()).unwrap();
    let output = std::process::Command::new(PROMTOOL).args(["test", "rules"]).arg(file).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}
