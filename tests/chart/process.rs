//! The chart and the program speak of the same settings: the real binary checks what each pod would tell it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use holdfast::node::config::KEYS;
use serde_json::Value;

use super::support::{Pod, chart, each, for_each_shape, list, tools};

/// Settings that the chart has no use for.
const LEFT_OUT: [(&str, &str); 4] = [
    ("node.role", "is an argument"),
    ("cluster.secret_file", "nodes of one store make a secret of their own"),
    ("listen.peer.connections", "is not used"),
    ("listen.host", "the image sets it"),
];

/// What the image sets: the containers of all pods begin with it.
fn of_image() -> BTreeMap<String, String> {
    let text = include_str!("../../Dockerfile");
    let set = text.split("\nENV ").nth(1).expect("it sets variables");
    let lines = set.lines().take_while(|line| line.contains('='));
    let pairs = lines.map(|line| line.trim().trim_end_matches(" \\").split_once('=').expect("NAME=VALUE"));
    pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}

/// The variables of a container as the kubelet gives them, for pod 0, with the files of its Secrets under `root`.
fn environment(pod: &Pod<'_>, root: &Path) -> BTreeMap<String, String> {
    let mut given = of_image();
    for set in list(&pod.container()["env"]) {
        let from = &set["valueFrom"];
        let value = match set["value"].as_str() {
            Some(value) => value.replace("$(HOLDFAST_NODE__NAME)", "chat-holdfast-0"),
            None if from["fieldRef"]["fieldPath"] == "metadata.name" => "chat-holdfast-0".to_owned(),
            None if from["fieldRef"]["fieldPath"] == "status.podIP" => "10.244.1.7".to_owned(),
            // The label of a zone that the machine does not have.
            None if !from["fieldRef"].is_null() => String::new(),
            None => "somebody".to_owned(),
        };
        let path = value.starts_with('/').then(|| root.join(value.trim_start_matches('/')));
        if set["name"] == "HOLDFAST_SECRETS__DIRECTORY" {
            std::fs::create_dir_all(path.as_ref().expect("a path")).expect("made");
        } else if let Some(path) = path.as_ref().filter(|_| value.starts_with("/etc/")) {
            std::fs::create_dir_all(path.parent().expect("a folder")).expect("made");
            let is_key = set["name"] == "HOLDFAST_ENCRYPTION__KEY_FILE";
            let content =
                if is_key { "A".repeat(43) + "=" } else { format!("a secret of 32 characters: {value}") };
            std::fs::write(path, content).expect("written");
        }
        let value = path.map_or(value, |path| path.display().to_string());
        given.insert(set["name"].as_str().expect("a name").to_owned(), value);
    }
    given
}

#[test]
fn the_program_accepts_what_the_chart_sets() {
    let Some(tools) = tools() else { return };
    let mut checked = 0;
    for_each_shape(|shape| {
        let objects = tools.render(shape);
        for pod in objects.pods().iter().filter(|pod| pod.is_ours() && !pod.container()["env"].is_null()) {
            let root = tempfile::tempdir().expect("a directory");
            let mut check = Command::new(env!("CARGO_BIN_EXE_holdfast"));
            check
                .args(["config", "check"])
                .current_dir(root.path())
                .env_clear()
                .envs(environment(pod, root.path()));
            if list(&pod.container()["args"]).contains(&"--role=edge".into()) {
                check.env("HOLDFAST_NODE__ROLE", "edge");
            }
            let said = check.output().expect("the program runs");
            assert!(
                said.status.success(),
                "{shape:?} {}:\n{}",
                pod.of,
                String::from_utf8_lossy(&said.stdout)
            );
            checked += 1;
        }
    });
    assert!(checked > 10, "{checked} pods were checked");
}

/// Paths that an edge reads are mounted; a path without a mount would be found on the first start only.
#[test]
fn every_file_that_is_named_is_mounted() {
    let Some(tools) = tools() else { return };
    for_each_shape(|shape| {
        for pod in tools.render(shape).pods() {
            let mounts = each(&pod.container()["volumeMounts"], "mountPath");
            let env = each(&pod.container()["env"], "value").into_iter();
            let args = list(&pod.container()["args"]).iter().filter_map(Value::as_str);
            let args = args.filter_map(|arg| arg.split_once('=').map(|(_, value)| value));
            for path in env.chain(args).filter(|value| value.starts_with('/')) {
                assert!(mounts.iter().any(|mount| path.starts_with(mount)), "{shape:?} {}: {path}", pod.of);
            }
        }
    });
}

/// Keys of a schema's object and of those in it, with dots.
fn keys(schema: &Value, path: &str, found: &mut BTreeSet<String>) {
    let Some(properties) = schema["properties"].as_object() else {
        found.insert(path.to_owned());
        return;
    };
    for (key, inner) in properties {
        let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
        // The one definition that settings refer to.
        match inner["$ref"].as_str() {
            Some(_) => found.extend([format!("{path}.connections")]),
            None => keys(inner, &path, found),
        }
    }
}

#[test]
fn every_setting_of_the_program_can_be_reached_and_none_twice() {
    let Some(tools) = tools() else { return };
    let text = std::fs::read_to_string(chart().join("values.schema.json")).expect("the schema");
    let schema: Value = serde_json::from_str(&text).expect("JSON");
    let mut free = BTreeSet::new();
    keys(&schema["properties"]["settings"], "", &mut free);
    let mut made = BTreeSet::new();
    for_each_shape(|shape| {
        for pod in tools.render(shape).pods().iter().filter(|pod| pod.is_ours()) {
            let names = each(&pod.container()["env"], "name").into_iter();
            made.extend(names.filter(|name| name.starts_with("HOLDFAST_")).map(ToOwned::to_owned));
        }
    });
    assert!(made.remove("HOLDFAST_OPS_URL"), "the backup Job must set this command-line option");
    // The program does not look at variables that it does not know.
    let known: BTreeSet<String> = KEYS.iter().map(holdfast::node::config::Key::variable).collect();
    assert_eq!(
        made.difference(&known).collect::<Vec<_>>(),
        Vec::<&String>::new(),
        "the program knows no such variables"
    );
    for key in KEYS {
        let by_chart = made.contains(&key.variable()) && !free.contains(key.path);
        let ways = [by_chart, free.remove(key.path), LEFT_OUT.iter().any(|(path, _)| *path == key.path)];
        let count = ways.iter().filter(|way| **way).count();
        assert_eq!(
            count, 1,
            "{}: let the chart set it, or `settings`, or leave it out with a reason",
            key.path
        );
    }
    assert!(free.is_empty(), "the program has no such settings: {free:?}");
}
