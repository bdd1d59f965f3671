//! Runs Prometheus's `promtool` to check the rules and the dashboards' queries, and to test the rules.

use std::fmt::Write as _;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;
use serde_json::json;

use super::{boards, query};

pub const PROMTOOL: &str = "promtool";

/// Returns the rule files. If `tests` is set, returns the files with the rules' tests instead.
pub fn rule_files(tests: bool) -> anyhow::Result<Vec<PathBuf>> {
    let folder = super::rules_dir();
    let entries = std::fs::read_dir(&folder).with_context(|| format!("cannot read {}", folder.display()))?;
    let files = entries.filter_map(|entry| Some(entry.ok()?.path()));
    let wanted = |file: &PathBuf| file.to_string_lossy().ends_with("_test.yaml") == tests;
    let mut files: Vec<_> = files.filter(wanted).collect();
    files.sort();
    ensure!(!files.is_empty(), "nothing to check in {}", folder.display());
    Ok(files)
}

/// Checks the rules, runs the rules' tests, and checks the dashboards' queries.
pub fn check_rules() -> anyhow::Result<()> {
    ensure!(step::is_installed(PROMTOOL), "promtool is missing: apt-get install prometheus");
    let run = |label: &str, arguments: &[&str], files: Vec<PathBuf>| {
        step::run(label, Command::new(PROMTOOL).args(arguments).args(files)).map(drop)
    };
    run("check the rules", &["check", "rules", "--lint=all", "--lint-fatal"], rule_files(false)?)?;
    run("test the rules", &["test", "rules"], rule_files(true)?)?;
    run("check the queries of the dashboards", &["check", "rules"], vec![write_query_rules()?])
}

/// Writes every panel query as a recording rule, because `promtool` checks only rule files.
fn write_query_rules() -> anyhow::Result<PathBuf> {
    let mut rules = String::from("groups:\n");
    for board in boards::ALL {
        let _ = writeln!(rules, "  - name: {}\n    rules:", board.name);
        for (at, (text, _)) in board.panels().flat_map(|panel| panel.queries).enumerate() {
            let text = query::substitute_variables(
                &query::add_matchers(text, board.label_matchers()),
                "holdfast",
                60.0,
            );
            // A JSON string is also valid YAML.
            let _ = writeln!(rules, "      - record: {}_{at}\n        expr: {}", board.name, json!(text));
        }
    }
    let file = step::target_dir().join("dashboards.yaml");
    std::fs::write(&file, rules).with_context(|| format!("cannot write {}", file.display()))?;
    Ok(file)
}
