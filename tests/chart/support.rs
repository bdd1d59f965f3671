//! Runs Helm on the chart, and parses the rendered objects.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

pub fn chart_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("helm/holdfast")
}

/// The folder with `helm3`, `helm4`, `kubeconform` and `schemas`.
pub struct Tools(PathBuf);

/// Returns the tools. If `HOLDFAST_CHART_TOOLS` is not set, prints a warning that the test is skipped, and
/// returns `None`.
pub fn tools() -> Option<Tools> {
    let folder = std::env::var_os("HOLDFAST_CHART_TOOLS").map(PathBuf::from);
    if folder.is_none() {
        eprintln!("\n!!! SKIPPED: HOLDFAST_CHART_TOOLS is not set; `cargo xtask chart` runs these tests\n");
    }
    folder.map(Tools)
}

impl Tools {
    pub fn path(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    /// Runs a tool and returns its standard output. The error contains both output streams.
    pub fn run(&self, program: &str, arguments: &[&str]) -> Result<String, String> {
        let mut command = Command::new(self.path(program));
        // Keep the user's cluster and Helm plugins out of the test.
        let output =
            command.args(arguments).env("KUBECONFIG", "/dev/null").env("HELM_NO_PLUGINS", "1").output();
        let output = output.unwrap_or_else(|error| panic!("{command:?} cannot be run: {error}"));
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        if output.status.success() {
            return Ok(text(&output.stdout));
        }
        Err(format!("{}{}", text(&output.stdout), text(&output.stderr)))
    }

    /// Renders the manifests of a Helm release named `chat` in the namespace `talk`.
    pub fn manifests(&self, helm: &str, chart: &Path, extra_args: &[&str]) -> Result<String, String> {
        let chart = chart.to_str().expect("the path must be UTF-8");
        self.run(helm, &[&["template", "chat", chart, "--namespace", "talk"], extra_args].concat())
    }

    /// Renders the chart, and returns its objects. `extra_args` holds extra arguments for `helm template`.
    #[track_caller]
    pub fn render(&self, extra_args: &[&str]) -> Objects {
        self.render_chart(&chart_dir(), extra_args)
    }

    #[track_caller]
    pub fn render_chart(&self, chart: &Path, extra_args: &[&str]) -> Objects {
        match self.manifests("helm4", chart, extra_args) {
            Ok(text) => Objects::parse(&text),
            Err(error) => panic!("helm template {extra_args:?}: {error}"),
        }
    }
}

/// Returns the Helm arguments of every shape. A shape is a set of chart values: either an example values file
/// or the defaults. The argument list for the defaults is empty.
pub fn example_arguments() -> Vec<Vec<String>> {
    let mut files: Vec<PathBuf> = std::fs::read_dir(chart_dir().join("ci"))
        .expect("the folder ci")
        .map(|entry| entry.expect("an entry").path())
        .chain(["values-demo.yaml", "values-production.yaml"].map(|name| chart_dir().join(name)))
        .collect();
    files.sort();
    let arguments = files.iter().map(|file| vec!["--values".to_owned(), file.display().to_string()]);
    arguments.chain([Vec::new()]).collect()
}

pub fn for_each_example(mut check: impl FnMut(&[&str])) {
    for shape in example_arguments() {
        check(&shape.iter().map(String::as_str).collect::<Vec<_>>());
    }
}

pub struct Objects(pub Vec<Value>);

impl Objects {
    /// Parses manifests. Like the Kubernetes API server, this parser rejects duplicate keys.
    #[track_caller]
    pub fn parse(text: &str) -> Self {
        let all: Vec<Value> =
            serde_saphyr::from_multiple(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        Self(all.into_iter().filter(|object| !object.is_null()).collect())
    }

    pub fn of_kind(&self, kind: &'static str) -> impl Iterator<Item = &Value> {
        self.0.iter().filter(move |object| object["kind"] == kind)
    }

    #[track_caller]
    pub fn named(&self, kind: &'static str, name: &str) -> &Value {
        let found = self.of_kind(kind).find(|object| object["metadata"]["name"] == name);
        found.unwrap_or_else(|| panic!("there is no {kind} {name}"))
    }

    pub fn pods(&self) -> Vec<Pod<'_>> {
        self.0.iter().filter_map(Pod::from_object).collect()
    }
}

/// A pod, or the pod template of a workload.
pub struct Pod<'a> {
    /// The kind and name of the Kubernetes object that defines this pod, such as `Job/NAME`.
    pub workload: String,
    pub labels: &'a Value,
    pub annotations: &'a Value,
    pub spec: &'a Value,
}

impl<'a> Pod<'a> {
    fn from_object(object: &'a Value) -> Option<Self> {
        let pod = match object["kind"].as_str()? {
            "Pod" => object,
            "StatefulSet" | "Deployment" | "Job" => &object["spec"]["template"],
            "CronJob" => &object["spec"]["jobTemplate"]["spec"]["template"],
            _ => return None,
        };
        let workload = format!("{}/{}", object["kind"], object["metadata"]["name"]).replace('"', "");
        let metadata = &pod["metadata"];
        Some(Self {
            workload,
            labels: &metadata["labels"],
            annotations: &metadata["annotations"],
            spec: &pod["spec"],
        })
    }

    pub fn is_holdfast(&self) -> bool {
        self.labels["app.kubernetes.io/name"] == "holdfast" && self.labels["pool"] != "cassandra"
    }

    pub fn container(&self) -> &'a Value {
        &self.spec["containers"][0]
    }

    pub fn has_labels(&self, labels: &Value) -> bool {
        labels.as_object().is_some_and(|wanted| wanted.iter().all(|(key, value)| self.labels[key] == *value))
    }
}

/// The items of an array, or an empty slice for any other value.
pub fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// The string value of `key` in each item of an array.
pub fn strings_at<'a>(values: &'a Value, key: &str) -> Vec<&'a str> {
    items(values).iter().filter_map(|value| value[key].as_str()).collect()
}

pub fn copy_chart() -> tempfile::TempDir {
    fn copy(from: &Path, to: &Path) {
        std::fs::create_dir_all(to).expect("a folder");
        for entry in std::fs::read_dir(from).expect("a folder").map(|entry| entry.expect("an entry").path()) {
            let destination = to.join(entry.file_name().expect("a name"));
            if entry.is_dir() {
                copy(&entry, &destination)
            } else {
                std::fs::copy(&entry, destination).map(drop).expect("cannot copy the file")
            }
        }
    }
    let folder = tempfile::tempdir().expect("a directory");
    copy(&chart_dir(), folder.path());
    folder
}
