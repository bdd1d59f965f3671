//! Builds strict JSON schemas for the custom resources in the chart. The schemas come from the resources'
//! definitions (CRDs), which the upstream projects publish in Go modules.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::Context as _;
use serde_json::Value;

/// The Go modules, and the CRD files in each module.
const CRD_SOURCES: [(&str, &[&str]); 3] = [
    (
        "github.com/prometheus-operator/prometheus-operator@v0.85.0",
        &[
            "example/prometheus-operator-crd/monitoring.coreos.com_servicemonitors.yaml",
            "example/prometheus-operator-crd/monitoring.coreos.com_prometheusrules.yaml",
        ],
    ),
    ("sigs.k8s.io/gateway-api@v1.6.0", &["config/crd/standard/gateway.networking.k8s.io_httproutes.yaml"]),
    (
        "github.com/cert-manager/cert-manager@v1.21.2",
        &["deploy/crds/cert-manager.io_certificates.yaml", "deploy/crds/cert-manager.io_issuers.yaml"],
    ),
];

/// Writes `GROUP/KIND_VERSION.json` for each version of each resource.
pub fn write_schemas(into: &Path) -> anyhow::Result<()> {
    for (module, files) in CRD_SOURCES {
        let folder = module_folder(module)?;
        for file in files {
            let text =
                std::fs::read_to_string(folder.join(file)).with_context(|| format!("{module}: {file}"))?;
            write(&serde_saphyr::from_str(&text).with_context(|| format!("{module}: {file}"))?, into)?;
        }
    }
    Ok(())
}

/// Returns a module's folder in Go's cache, and downloads the module first if necessary.
fn module_folder(module: &str) -> anyhow::Result<PathBuf> {
    eprintln!("--- fetch {module}");
    // Run outside any Go module, so that no `go.mod` is changed.
    let mut go = Command::new("go");
    go.args(["mod", "download", "-json", module]).current_dir(std::env::temp_dir()).stderr(Stdio::inherit());
    let download: Value = serde_json::from_slice(&go.output().context("go cannot be run")?.stdout)?;
    let folder = download["Dir"]
        .as_str()
        .with_context(|| format!("{module} cannot be fetched: {}", download["Error"]))?;
    Ok(PathBuf::from(folder))
}

fn write(definition: &Value, into: &Path) -> anyhow::Result<()> {
    let spec = &definition["spec"];
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let folder = into.join(text(&spec["group"]));
    std::fs::create_dir_all(&folder)?;
    for version in spec["versions"].as_array().context("the CRD has no versions")? {
        let mut schema = version["schema"]["openAPIV3Schema"].clone();
        forbid_unknown_fields(&mut schema);
        let name = format!("{}_{}.json", text(&spec["names"]["kind"]).to_lowercase(), text(&version["name"]));
        std::fs::write(folder.join(name), serde_json::to_vec(&schema)?)?;
    }
    Ok(())
}

/// Forbids unknown fields wherever a schema lists its properties. The Kubernetes API server would drop such
/// fields silently.
fn forbid_unknown_fields(schema: &mut Value) {
    let Some(object) = schema.as_object_mut() else {
        schema.as_array_mut().into_iter().flatten().for_each(forbid_unknown_fields);
        return;
    };
    object.values_mut().for_each(forbid_unknown_fields);
    let open = ["additionalProperties", "x-kubernetes-preserve-unknown-fields"];
    let names_fields =
        object.get("type").is_some_and(|kind| kind == "object") && object.contains_key("properties");
    if names_fields && !open.iter().any(|key| object.contains_key(*key)) {
        object.insert("additionalProperties".to_owned(), Value::Bool(false));
    }
}
