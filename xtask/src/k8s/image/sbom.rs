//! The software bill of materials in CycloneDX format: every crate that is linked into the binary. The
//! document has no timestamp, so the same lock file gives the same document.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Context as _;
use serde_json::{Value, json};

/// Builds the SBOM from the output of `cargo metadata` and the checksums in `Cargo.lock`.
pub fn build(metadata: &Value, lock: &str) -> anyhow::Result<Value> {
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let packages: BTreeMap<String, Value> =
        list(&metadata["packages"]).into_iter().map(|package| (text(&package["id"]), package)).collect();
    let nodes: BTreeMap<String, BTreeSet<String>> = list(&metadata["resolve"]["nodes"])
        .iter()
        .map(|node| (text(&node["id"]), linked_dependencies(node)))
        .collect();
    let root = packages
        .iter()
        .find(|(_, package)| package["name"] == "holdfast")
        .context("the package holdfast is not in Cargo's metadata")?
        .0;
    let hashes = crate_checksums(lock);
    let inside = reachable_from(root, &nodes);
    let component = |id: &String| component(&packages[id], &hashes);
    let edges = inside.iter().map(|id| {
        let needs: Vec<_> = nodes.get(id).into_iter().flatten().map(|id| purl(&packages[id])).collect();
        json!({"ref": purl(&packages[id]), "dependsOn": needs})
    });
    let mut application = component(root);
    application["type"] = "application".into();
    Ok(json!({
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": {"component": application},
        "components": inside.iter().filter(|id| *id != root).map(component).collect::<Vec<_>>(),
        "dependencies": edges.collect::<Vec<_>>(),
    }))
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// A crate's normal dependencies, without its build and dev dependencies.
fn linked_dependencies(node: &Value) -> BTreeSet<String> {
    let is_linked = |dependency: &&Value| {
        dependency["dep_kinds"]
            .as_array()
            .is_some_and(|kinds| kinds.iter().any(|kind| kind["kind"].is_null()))
    };
    node["deps"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(is_linked)
        .map(|dependency| text(&dependency["pkg"]))
        .collect()
}

fn reachable_from(root: &str, nodes: &BTreeMap<String, BTreeSet<String>>) -> BTreeSet<String> {
    let (mut inside, mut next) = (BTreeSet::new(), vec![root.to_owned()]);
    while let Some(id) = next.pop() {
        if inside.insert(id.clone()) {
            next.extend(nodes.get(&id).into_iter().flatten().cloned());
        }
    }
    inside
}

fn purl(package: &Value) -> String {
    format!("pkg:cargo/{}@{}", text(&package["name"]), text(&package["version"]))
}

fn component(package: &Value, hashes: &BTreeMap<(String, String), String>) -> Value {
    let name = text(&package["name"]);
    let version = text(&package["version"]);
    let mut component = json!({
        "type": "library",
        "bom-ref": purl(package),
        "name": name,
        "version": version,
        "purl": purl(package),
    });
    // `/` is the deprecated spelling of `OR`.
    let licence = text(&package["license"]).replace('/', " OR ");
    if !licence.is_empty() {
        component["licenses"] = json!([{"expression": licence}]);
    }
    if let Some(hash) = hashes.get(&(name, version)) {
        component["hashes"] = json!([{"alg": "SHA-256", "content": hash}]);
    }
    component
}

/// The hash of each crate that came from a registry.
fn crate_checksums(lock: &str) -> BTreeMap<(String, String), String> {
    let value = |package: &str, key: &str| {
        let line =
            package.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = \"")?.strip_suffix('"'));
        line.map(ToOwned::to_owned)
    };
    let packages = lock.split("[[package]]").skip(1);
    packages
        .filter_map(|package| {
            Some(((value(package, "name")?, value(package, "version")?), value(package, "checksum")?))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_linked_crates_are_listed() {
        let package =
            |name: &str| json!({"id": name, "name": name, "version": "1.0.0", "license": "MIT/Apache-2.0"});
        let packages = ["holdfast", "a", "b", "build", "test"].map(package);
        let needs = |name: &str, kind: Value| json!({"pkg": name, "dep_kinds": [{"kind": kind}]});
        let metadata = json!({
            "packages": packages,
            "resolve": {"nodes": [
                {"id": "holdfast", "deps": [needs("a", Value::Null), needs("test", "dev".into())]},
                {"id": "a", "deps": [needs("b", Value::Null), needs("build", "build".into())]},
                {"id": "b", "deps": []},
            ]},
        });
        let lock = "version = 4\n\n[[package]]\nname = \"a\"\nversion = \"1.0.0\"\nchecksum = \"abc\"\n";
        let bill = build(&metadata, lock).unwrap();
        let names: Vec<_> =
            bill["components"].as_array().unwrap().iter().map(|part| part["name"].clone()).collect();
        assert_eq!(names, ["a", "b"]);
        assert_eq!(bill["components"][0]["hashes"][0]["content"], "abc");
        assert_eq!(bill["components"][0]["licenses"][0]["expression"], "MIT OR Apache-2.0");
        assert_eq!(bill["metadata"]["component"]["type"], "application");
        assert_eq!(
            bill["dependencies"][0],
            json!({"ref": "pkg:cargo/a@1.0.0", "dependsOn": ["pkg:cargo/b@1.0.0"]})
        );
    }
}
