//! Checks that the generated files, the code and the documentation agree on metrics and alerts.

use std::collections::{BTreeMap, BTreeSet};

use super::known::{Known, wrong, yaml};
use super::query::selectors;
use super::{boards, files, step};

fn text(path: &str) -> String {
    std::fs::read_to_string(step::root().join(path)).unwrap()
}

/// The name and runbook URL of each alert.
fn alerts() -> Vec<(String, String)> {
    let all = yaml().unwrap().into_iter().map(|(_, text)| text).collect::<String>();
    let of = |rule: &str| {
        let (name, rest) = rule.split_once('\n').unwrap();
        let url = rest.lines().find_map(|line| line.trim().strip_prefix("runbook_url: "));
        (name.to_owned(), url.unwrap_or_else(|| panic!("{name} has no runbook_url")).to_owned())
    };
    all.split("- alert: ").skip(1).map(of).collect()
}

#[test]
fn generated_files_are_up_to_date() {
    for (file, text) in files() {
        let stored = std::fs::read_to_string(&file).unwrap_or_default();
        assert!(stored == text, "{} is out of date: cargo xtask dashboards write", file.display());
    }
}

#[test]
fn every_metric_of_rules_and_panels_exists() {
    let wrong = wrong().unwrap();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_wrong_metric_or_label_is_found() {
    let known = Known::read().unwrap();
    let misses = |query: &str| selectors(query).into_iter().find_map(|one| known.misses(one));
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
    assert!(dead.is_empty(), "no such alerts: {dead:?}");
}

#[test]
fn every_panel_has_a_description_and_a_unique_title() {
    for board in boards::ALL {
        let mut titles = BTreeSet::new();
        for panel in board.panels() {
            let (about, title) = (panel.about, panel.title);
            assert!(about.ends_with('.') && !panel.queries.is_empty(), "{}: {title}", board.name);
            assert!(titles.insert(title), "{}: two panels are called {title}", board.name);
        }
    }
}
