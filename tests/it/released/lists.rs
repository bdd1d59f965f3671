//! The released names that programs, scripts and dashboards depend on: flags, settings, metrics with their
//! labels, log fields and chart values. Each release records these names in files with one name per line.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::support::Node;
use crate::support::http::http_request;

pub type NameSet = BTreeSet<String>;

/// Asserts that every released name still exists. The failure message lists the missing names.
pub fn expect_all(released: &str, known: &NameSet) {
    let gone: Vec<&str> = released
        .lines()
        .map(|line| line.split_once(" = ").map_or(line, |(name, _)| name))
        .filter(|name| !known.contains(*name))
        .collect();
    assert!(gone.is_empty(), "released names are missing:\n{}", gone.join("\n"));
}

fn stdout_of(program: &Path, arguments: &[&str]) -> String {
    let mut command = Command::new(program);
    let output = command.args(arguments).env_clear().output().expect("cannot run the binary");
    String::from_utf8(output.stdout).expect("text")
}

/// Every command and flag that `--help` shows.
pub fn flags(program: &Path) -> NameSet {
    let mut found = NameSet::new();
    let mut pending = vec![Vec::<String>::new()];
    while let Some(command) = pending.pop() {
        let mut arguments: Vec<&str> = command.iter().map(String::as_str).collect();
        arguments.push("--help");
        let help = stdout_of(program, &arguments);
        let (_, commands) = help.split_once("\nCommands:\n").unwrap_or_default();
        for line in commands.lines().take_while(|line| !line.is_empty()) {
            let name = line.strip_prefix("  ").and_then(|line| line.split(' ').next()).unwrap_or_default();
            if !name.is_empty() && name != "help" {
                found.insert([&command[..], &[name.to_owned()]].concat().join(" "));
                pending.push([&command[..], &[name.to_owned()]].concat());
            }
        }
        let flags =
            help.lines().filter_map(|line| line.trim_start().trim_start_matches("-h, ").strip_prefix("--"));
        for flag in flags {
            let name = flag.split([' ', ',', '=']).next().unwrap_or_default();
            found.insert(format!("{} --{name}", command.join(" ")).trim().to_owned());
        }
    }
    found
}

pub fn setting_keys(program: &Path) -> NameSet {
    setting_lines(program).iter().map(|line| line.split(' ').next().unwrap_or_default().to_owned()).collect()
}

/// One line for each setting, with the key and any default value in TOML syntax.
pub fn setting_lines(program: &Path) -> Vec<String> {
    let keys = stdout_of(program, &["config", "keys"]);
    keys.lines()
        .filter(|line| line.starts_with(|c: char| c.is_ascii_lowercase()))
        .map(ToOwned::to_owned)
        .collect()
}

/// Asserts that `holdfast config check` accepts the default settings of an earlier release. `settings` is
/// that release's `settings.txt`.
pub fn expect_settings_accepted(program: &Path, settings: &str) {
    let folder = tempfile::tempdir().expect("a folder");
    let is_set = |line: &&str| line.split_once(" = ").is_some_and(|(_, value)| value != "(none)");
    let text: Vec<&str> = settings.lines().filter(is_set).collect();
    assert!(text.len() > 20, "{settings}");
    std::fs::write(folder.path().join("holdfast.toml"), text.join("\n")).expect("cannot write the file");
    let mut check = Command::new(program);
    let output = check
        .args(["config", "check"])
        .env_clear()
        .current_dir(folder.path())
        .output()
        .expect("cannot run the binary");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

/// The name and type of every metric, and the label names of every metric that has a sample.
pub async fn metrics(node: &Node) -> NameSet {
    let text = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    let of_line = |line: &str| {
        if let Some(kind) = line.strip_prefix("# TYPE ") {
            return kind.to_owned();
        }
        let (name, labels) = line.split_once('{').unwrap_or((line.split(' ').next().unwrap_or_default(), ""));
        let labels = labels.split_once('}').map_or("", |(labels, _)| labels);
        let names: Vec<&str> =
            labels.split("\",").filter_map(|label| Some(label.split_once('=')?.0)).collect();
        format!("{name} {}", names.join(" ")).trim().to_owned()
    };
    text.lines().filter(|line| !line.is_empty() && !line.starts_with("# HELP")).map(of_line).collect()
}

/// The field names in a JSON log.
pub fn log_fields(log: &str) -> NameSet {
    let lines = log.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    lines
        .filter_map(|line| line.as_object().map(|line| line.keys().cloned().collect::<Vec<_>>()))
        .flatten()
        .collect()
}

pub fn chart_values() -> NameSet {
    let text =
        std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("helm/holdfast/values.yaml"));
    let values: Value = serde_saphyr::from_str(&text.expect("cannot read values.yaml")).expect("YAML");
    let (mut found, mut pending) = (NameSet::new(), vec![(String::new(), &values)]);
    while let Some((path, value)) = pending.pop() {
        match value {
            Value::Object(inner) if !inner.is_empty() => {
                pending.extend(inner.iter().map(|(key, value)| (format!("{path}.{key}"), value)));
            }
            _ => {
                found.insert(path.trim_start_matches('.').to_owned());
            }
        }
    }
    found
}
