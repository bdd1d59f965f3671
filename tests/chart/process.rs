//! Tests that the chart and the binary agree on settings. The real binary validates each pod's environment.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use holdfast::settings::KEYS;
use serde_json::Value;

use super::support::{Pod, chart_dir, for_each_example, items, strings_at, tools};

/// Settings that the chart does not expose, with the reason.
const UNEXPOSED_SETTINGS: [(&str, &str); 4] = [
    ("node.role", "the chart passes the role as a command-line argument"),
    ("cluster.secret_file", "by default, the cluster secret is derived from a secret in the store"),
    ("listen.peer.connections", "the setting is unused"),
    ("listen.host", "the image sets the host"),
];

/// The variables that the `Dockerfile` sets. Every container inherits these variables.
fn image_environment() -> BTreeMap<String, String> {
    let text = include_str!("../../Dockerfile");
    let set = text.split("\nENV ").nth(1).expect("the Dockerfile must have an ENV instruction");
    let lines = set.lines().take_while(|line| line.contains('='));
    let pairs = lines.map(|line| line.trim().trim_end_matches(" \\").split_once('=').expect("NAME=VALUE"));
    pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}

/// Returns a container's environment as the kubelet would set it for pod 0. Also creates the files of the
/// pod's Secrets under `root`.
pub fn environment(pod: &Pod<'_>, root: &Path) -> BTreeMap<String, String> {
    let mut variables = image_environment();
    for set in items(&pod.container()["env"]) {
        let from = &set["valueFrom"];
        let value = match set["value"].as_str() {
            Some(value) => value.replace("$(HOLDFAST_NODE__NAME)", "chat-holdfast-0"),
            None if from["fieldRef"]["fieldPath"] == "metadata.name" => "chat-holdfast-0".to_owned(),
            None if from["fieldRef"]["fieldPath"] == "status.podIP" => "10.244.1.7".to_owned(),
            // Any other `fieldRef` refers to the zone label. Simulate a Kubernetes node without that label.
            None if !from["fieldRef"].is_null() => String::new(),
            None => "somebody".to_owned(),
        };
        let path = value.starts_with('/').then(|| root.join(value.trim_start_matches('/')));
        if set["name"] == "HOLDFAST_SECRETS__DIRECTORY" {
            std::fs::create_dir_all(path.as_ref().expect("a path")).expect("cannot create the directory");
        } else if let Some(path) = path.as_ref().filter(|_| value.starts_with("/etc/")) {
            std::fs::create_dir_all(path.parent().expect("a folder")).expect("cannot create the directory");
            let is_key = set["name"] == "HOLDFAST_ENCRYPTION__KEY_FILE";
            let content =
                if is_key { "A".repeat(43) + "=" } else { format!("a secret of 32 characters: {value}") };
            std::fs::write(path, content).expect("cannot write the file");
        }
        let value = path.map_or(value, |path| path.display().to_string());
        variables.insert(set["name"].as_str().expect("a name").to_owned(), value);
    }
    variables
}

#[test]
fn the_binary_accepts_the_settings_that_the_chart_renders() {
    let Some(tools) = tools() else { return };
    let mut checked = 0;
    for_each_example(|shape| {
        let objects = tools.render(shape);
        for pod in objects.pods().iter().filter(|pod| pod.is_holdfast() && !pod.container()["env"].is_null())
        {
            let root = tempfile::tempdir().expect("a directory");
            let mut check = Command::new(env!("CARGO_BIN_EXE_holdfast"));
            check
                .args(["config", "check"])
                .current_dir(root.path())
                .env_clear()
                .envs(environment(pod, root.path()));
            if items(&pod.container()["args"]).contains(&"--role=edge".into()) {
                check.env("HOLDFAST_NODE__ROLE", "edge");
            }
            let output = check.output().expect("cannot run the binary");
            assert!(
                output.status.success(),
                "{shape:?} {}:\n{}",
                pod.workload,
                String::from_utf8_lossy(&output.stdout)
            );
            checked += 1;
        }
    });
    assert!(checked > 10, "expected to check more than 10 pods, but checked {checked}");
}

/// Without this test, a missing volume mount would be noticed only when the pod starts.
#[test]
fn every_referenced_file_is_mounted() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        for pod in tools.render(shape).pods() {
            let mounts = strings_at(&pod.container()["volumeMounts"], "mountPath");
            let env = strings_at(&pod.container()["env"], "value").into_iter();
            let args = items(&pod.container()["args"]).iter().filter_map(Value::as_str);
            let args = args.filter_map(|arg| arg.split_once('=').map(|(_, value)| value));
            for path in env.chain(args).filter(|value| value.starts_with('/')) {
                assert!(
                    mounts.iter().any(|mount| path.starts_with(mount)),
                    "{shape:?} {}: {path}",
                    pod.workload
                );
            }
        }
    });
}

fn collect_keys(schema: &Value, path: &str, found: &mut BTreeSet<String>) {
    let Some(properties) = schema["properties"].as_object() else {
        found.insert(path.to_owned());
        return;
    };
    for (key, inner) in properties {
        let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
        // The only `$ref` in the settings schema points to the definition of a listener.
        match inner["$ref"].as_str() {
            Some(_) => found.extend([format!("{path}.connections")]),
            None => collect_keys(inner, &path, found),
        }
    }
}

#[test]
fn every_setting_can_be_set_in_exactly_one_way() {
    let Some(tools) = tools() else { return };
    let text = std::fs::read_to_string(chart_dir().join("values.schema.json")).expect("the schema");
    let schema: Value = serde_json::from_str(&text).expect("JSON");
    let mut in_settings = BTreeSet::new();
    collect_keys(&schema["properties"]["settings"], "", &mut in_settings);
    let mut set_by_chart = BTreeSet::new();
    for_each_example(|shape| {
        for pod in tools.render(shape).pods().iter().filter(|pod| pod.is_holdfast()) {
            let names = strings_at(&pod.container()["env"], "name").into_iter();
            set_by_chart.extend(names.filter(|name| name.starts_with("HOLDFAST_")).map(ToOwned::to_owned));
        }
    });
    // `HOLDFAST_OPS_URL` is not a setting. It supplies the value of a command-line option.
    assert!(set_by_chart.remove("HOLDFAST_OPS_URL"), "the backup Job must set HOLDFAST_OPS_URL");
    assert!(set_by_chart.remove("HOLDFAST_DEMO_PASSWORD"), "the demo must get its password");
    assert!(set_by_chart.remove("HOLDFAST_DEMO_KEY_SHA256"), "the trial must get its admin key");
    assert!(set_by_chart.remove("HOLDFAST_DRILL_PASSWORD"), "a drill must use an existing password");
    // The binary ignores unknown variables, so a misspelled name would go unnoticed.
    let known: BTreeSet<String> = KEYS.iter().map(holdfast::settings::SettingKey::variable).collect();
    assert_eq!(
        set_by_chart.difference(&known).collect::<Vec<_>>(),
        Vec::<&String>::new(),
        "the binary does not know these variables"
    );
    for key in KEYS {
        let by_chart = set_by_chart.contains(&key.variable()) && !in_settings.contains(key.path);
        let ways = [
            by_chart,
            in_settings.remove(key.path),
            UNEXPOSED_SETTINGS.iter().any(|(path, _)| *path == key.path),
        ];
        let count = ways.iter().filter(|way| **way).count();
        assert_eq!(
            count, 1,
            "{}: must be either set by the chart, exposed under `settings`, or listed in NOT_EXPOSED",
            key.path
        );
    }
    assert!(in_settings.is_empty(), "the binary has no such settings: {in_settings:?}");
}
