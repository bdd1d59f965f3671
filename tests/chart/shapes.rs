//! For every example values file (a "shape"), both Helm versions must render the chart, and the output must
//! be valid for the oldest and the newest supported Kubernetes version.

use super::support::{Objects, Tools, chart_dir, for_each_example, tools};

const HELMS: [&str; 2] = ["helm3", "helm4"];
/// The oldest and the newest supported Kubernetes version. The oldest is the minimum in `Chart.yaml`.
const KUBERNETES_VERSIONS: [&str; 2] = ["1.30.0", "1.37.0"];

#[test]
fn every_shape_passes_helm_lint() {
    let Some(tools) = tools() else { return };
    let chart = chart_dir().display().to_string();
    for_each_example(|shape| {
        for helm in HELMS {
            let linted = tools.run(helm, &[&["lint", "--strict", &chart], shape].concat());
            assert!(linted.is_ok(), "{helm} {shape:?}: {}", linted.unwrap_err());
        }
    });
}

#[test]
fn helm_3_and_4_render_the_same_manifests() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        let [three, four] =
            HELMS.map(|helm| tools.manifests(helm, &chart_dir(), shape).expect("the chart must render"));
        let sorted = |text: &str| {
            let mut objects: Vec<String> = Objects::parse(text).0.iter().map(ToString::to_string).collect();
            objects.sort();
            objects
        };
        assert_eq!(sorted(&three), sorted(&four), "{shape:?}");
    });
}

#[test]
fn each_object_is_valid_for_the_oldest_and_the_newest_kubernetes() {
    let Some(tools) = tools() else { return };
    for_each_example(|shape| {
        for kubernetes in KUBERNETES_VERSIONS {
            let given = [shape, &["--kube-version", kubernetes]].concat();
            let text = tools.manifests("helm4", &chart_dir(), &given).expect("the chart must render");
            let found = validate(&tools, kubernetes, &text);
            assert!(found.is_ok(), "{shape:?} on {kubernetes}: {}", found.unwrap_err());
        }
    });
}

#[test]
fn an_invalid_object_is_detected() {
    let Some(tools) = tools() else { return };
    let route = "apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: a}\nspec: {hostname: a}\n";
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {port: 1}\n";
    for text in [route, service] {
        assert!(validate(&tools, KUBERNETES_VERSIONS[1], text).is_err(), "{text}");
    }
}

/// Validates manifests against the strict schemas of a Kubernetes version and of the custom resources.
pub fn validate(tools: &Tools, kubernetes: &str, text: &str) -> Result<String, String> {
    // kubeconform selects files by their extension.
    let file = tempfile::Builder::new().suffix(".yaml").tempfile().expect("a file");
    std::fs::write(file.path(), text).expect("cannot write the file");
    let schemas = tools.path("schemas").display().to_string();
    let own = "{{.NormalizedKubernetesVersion}}-local{{.StrictSuffix}}/{{.ResourceKind}}{{.KindSuffix}}.json";
    let custom = "custom/{{.Group}}/{{.ResourceKind}}_{{.ResourceAPIVersion}}.json";
    let [own, custom] = [own, custom].map(|place| format!("{schemas}/{place}"));
    let file = file.path().to_str().expect("the path must be UTF-8");
    let locations = ["-schema-location", &own, "-schema-location", &custom];
    tools.run(
        "kubeconform",
        &[&["-strict", "-kubernetes-version", kubernetes][..], &locations, &[file]].concat(),
    )
}
