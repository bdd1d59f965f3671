//! Where this build deliberately differs from a recording, which itself never changes.

use std::collections::BTreeMap;
use std::path::Path;

use holdfast_config::center::level::FLOOR;
use serde::Deserialize;

use super::{Exchange, read, storage_level};

/// An entry of `tests/released/differences.jsonl`. The changelog names each that a client can notice.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Difference {
    /// `FOLDER/STORY`, for the embedded store and for Cassandra.
    story: String,
    /// Counts from 1.
    line: usize,
    #[serde(rename = "why")]
    _why: String,
    /// A request that a client must now send first.
    first: Option<Exchange>,
    /// The values that replace those of the recorded response, by JSON pointer.
    #[serde(default)]
    answer: BTreeMap<String, serde_json::Value>,
}

pub fn apply(folder: &Path, file: &str, mut lines: Vec<Exchange>) -> Vec<Exchange> {
    if storage_level(folder) < FLOOR {
        // The migration has added a configuration version.
        for line in lines.iter_mut().filter(|line| line.ask == "GET /v1/admin/config/versions") {
            if let Some(version) = line.answer["version"].as_u64() {
                line.answer["version"] = (version + 1).into();
            }
        }
    }
    let all = read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released"), "differences.jsonl");
    let all = all.lines().map(|line| serde_json::from_str::<Difference>(line).expect("a difference"));
    let story = folder.join(file.replace("-cassandra", ""));
    let mut own: Vec<_> = all.filter(|difference| story.ends_with(&difference.story)).collect();
    own.sort_by_key(|difference| difference.line);
    for Difference { line, first, answer, .. } in own.into_iter().rev() {
        for (pointer, value) in answer {
            *lines[line - 1].answer.pointer_mut(&pointer).expect("a recorded value") = value;
        }
        if let Some(first) = first {
            lines.insert(line - 1, first);
        }
    }
    lines
}
