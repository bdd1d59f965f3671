//! Builds a self-contained schema for each kind of built-in Kubernetes resource, because kubeconform does not
//! follow references into other files.

use std::collections::{BTreeSet, VecDeque};
use std::path::Path;

use anyhow::Context as _;
use serde_json::{Map, Value};

const DEFINITIONS_FILE: &str = "_definitions.json";

/// Reads the schema of each kind of resource from the folder `from`, and writes a self-contained copy to the
/// folder `into`.
pub fn write_schemas(from: &Path, into: &Path) -> anyhow::Result<()> {
    let definitions = read(&from.join(DEFINITIONS_FILE))?;
    std::fs::create_dir_all(into)?;
    for entry in std::fs::read_dir(from)? {
        let file = entry?.path();
        let mut schema = read(&file)?;
        // Skip the schemas of nested types, which have no `kind`.
        if schema["properties"]["kind"]["enum"].is_null() {
            continue;
        }
        let within = referenced_definitions(&mut schema, &definitions["$defs"])?;
        schema["definitions"] = Value::Object(within);
        std::fs::write(into.join(file.file_name().context("no file name")?), serde_json::to_vec(&schema)?)?;
    }
    Ok(())
}

fn read(file: &Path) -> anyhow::Result<Value> {
    let text = std::fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    serde_json::from_slice(&text).with_context(|| format!("{} is not a schema", file.display()))
}

/// Returns the definitions that a schema refers to, directly or indirectly. Also rewrites all those
/// references to point to `#/definitions`.
fn referenced_definitions(schema: &mut Value, all: &Value) -> anyhow::Result<Map<String, Value>> {
    let mut found = Map::new();
    let mut next: VecDeque<String> = localize_references(schema).into();
    while let Some(name) = next.pop_front() {
        if found.contains_key(&name) {
            continue;
        }
        let mut definition = all.get(&name).with_context(|| format!("{name} is not defined"))?.clone();
        next.extend(localize_references(&mut definition));
        found.insert(name, definition);
    }
    Ok(found)
}

/// Rewrites a schema's references to point to `#/definitions`, and returns the names of the referenced
/// definitions.
fn localize_references(schema: &mut Value) -> Vec<String> {
    let mut names = BTreeSet::new();
    let mut parts = vec![schema];
    while let Some(part) = parts.pop() {
        match part {
            Value::Array(items) => parts.extend(items),
            Value::Object(fields) => {
                if let Some(Value::String(to)) = fields.get_mut("$ref") {
                    let name = to.rsplit('/').next().unwrap_or_default().to_owned();
                    *to = format!("#/definitions/{name}");
                    names.insert(name);
                }
                parts.extend(fields.values_mut());
            }
            _ => {}
        }
    }
    names.into_iter().collect()
}
