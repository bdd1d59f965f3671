//! Snapshots of the JSON that clients receive. Each line of a `.txt` file is a name and a JSON value with
//! sorted keys. A failing test prints the lines to add; changing an existing line changes the API.

mod events;
mod frames;
mod schemas;

use serde_json::Value;

#[track_caller]
fn assert_snapshot(file: &str, snapshot: &str, values: &[(String, Value)]) {
    let actual: Vec<String> = values.iter().map(|(name, value)| format!("{name} {value}")).collect();
    let missing = actual.iter().filter(|line| !snapshot.lines().any(|stored| stored == *line));
    let stale = snapshot.lines().filter(|stored| !actual.iter().any(|line| line == stored));
    let diff: Vec<String> =
        stale.map(|line| format!("- {line}")).chain(missing.map(|line| format!("+ {line}"))).collect();
    assert!(diff.is_empty(), "tests/it/api/snapshots/{file} differs:\n{}\n", diff.join("\n"));
}
