//! Runs payloads from other projects through an adapter. `HOLDFAST_CHANNEL_SAMPLES` names a folder with one
//! subfolder per channel kind; run with `--nocapture` to read each file's events.

use std::path::PathBuf;

use holdfast_channel_adapters::{IgnoreReason, InboundEvent, InboundKind};
use serde_json::Value;

/// Parses every file of one kind, prints its events and checks what must hold for all of them.
pub fn check_samples(kind: &str, mut parse: impl FnMut(&str, &[u8]) -> Vec<InboundEvent>) {
    let Some(root) = std::env::var_os("HOLDFAST_CHANNEL_SAMPLES") else {
        eprintln!("SKIPPED: the {kind} samples, because HOLDFAST_CHANNEL_SAMPLES is not set");
        return;
    };
    let folder = PathBuf::from(root).join(kind);
    let entries = std::fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.expect("a readable folder").path()).collect();
    files.sort();
    assert!(!files.is_empty(), "{} is empty", folder.display());
    for file in files {
        let name = file.file_name().expect("a file name").to_string_lossy();
        let events = parse(&name, &std::fs::read(&file).expect("a readable file"));
        assert!(!events.is_empty(), "{name} has no events");
        for event in events {
            println!("{kind}/{name}: {}", compact_json(&event));
            assert!(event.kind != InboundKind::Ignored(IgnoreReason::Malformed), "{name} cannot be read");
            let is_complete = !event.addresses.is_empty() && !event.provider_id.is_empty();
            assert!(is_complete || matches!(event.kind, InboundKind::Ignored(_)), "{name} lacks an id");
        }
    }
}

/// A value as JSON without its absent and empty fields.
pub fn compact_json(value: &impl serde::Serialize) -> Value {
    fn strip(value: Value) -> Value {
        let is_empty = |it: &Value| it.is_null() || it == "" || it.as_array().is_some_and(Vec::is_empty);
        match value {
            Value::Array(items) => items.into_iter().map(strip).collect(),
            Value::Object(fields) => fields
                .into_iter()
                .filter(|(_, it)| !is_empty(it))
                .map(|(name, it)| (name, strip(it)))
                .collect(),
            other => other,
        }
    }
    strip(serde_json::to_value(value).expect("a serializable value"))
}
