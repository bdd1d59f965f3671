//! Spreadsheet import, and the conversion of Genesys transcripts.

mod agents;
mod command;
mod contacts;
mod genesys;
mod limits;

use serde_json::{Value, json};

use super::support::{admin, audit_entries, start};
use crate::support::Node;
use crate::support::http::{HttpRequest, HttpResponse};

fn upload(node: &Node, path: &str, file: impl Into<Vec<u8>>) -> HttpRequest {
    admin(node, "POST", &format!("/v1/admin/import/{path}")).body(file.into())
}

async fn preview(node: &Node, kind: &str, file: impl Into<Vec<u8>>) -> Value {
    upload(node, &format!("{kind}/preview"), file).send().await.ok_json()
}

/// Each row's number and status, with the column and cause of its first problem.
fn row_statuses(preview: &Value) -> Vec<String> {
    let describe = |row: &Value| {
        let problem = &row["problems"][0];
        let words = [&row["status"], &problem["column"], &problem["cause"]].map(Value::as_str);
        format!("{} {}", row["row"], words.into_iter().flatten().collect::<Vec<_>>().join(" "))
    };
    preview["rows"].as_array().expect("rows").iter().map(describe).collect()
}

#[track_caller]
fn assert_warns(preview: &Value, expected: &[&str]) {
    let warnings = preview["warnings"].to_string();
    expected.iter().for_each(|text| assert!(warnings.contains(text), "{text}: {warnings}"));
}

fn valid_rows_body(preview: &Value) -> Value {
    let rows = preview["rows"].as_array().expect("rows").iter().filter(|row| row["status"] != "invalid");
    json!({ "rows": rows.collect::<Vec<_>>() })
}

async fn apply(node: &Node, kind: &str, preview: &Value, key: &str, body: &Value) -> HttpResponse {
    let request = admin(node, "POST", &format!("/v1/admin/import/{kind}/apply"));
    let request = request.header("If-Match", &preview["version"].to_string()).header("Idempotency-Key", key);
    request.json(body).send().await
}

#[tokio::test]
async fn responses_are_imported_as_one_version() {
    let node = start("").await;
    let first = preview(&node, "responses", "name,text,units\nWelcome,Hello,demo\n").await;
    let version =
        apply(&node, "responses", &first, "a", &valid_rows_body(&first)).await.ok_json()["version"].clone();

    let file = "Titel;Kürzel;Text (de)\nwelcome;wel;\"Hallo,\r\n{{ nick }}\"\nthanks;;Danke\nbad;;{{ nick\nnone;x;\n";
    let second = preview(&node, "responses", file).await;
    assert_eq!(row_statuses(&second), ["2 changed", "3 new", "4 invalid C invalid", "5 invalid required"]);
    assert_eq!(
        (&second["version"], &second["rows"][0]["changed"]),
        (&version, &json!(["shortcut", "text.de"]))
    );
    let all = apply(&node, "responses", &second, "b", &json!({ "rows": second["rows"] })).await;
    assert!(all.status == 422 && all.text.contains("row 4, `text.de`"), "{}", all.text);
    for _ in 0..2 {
        let applied = apply(&node, "responses", &second, "b", &valid_rows_body(&second)).await.ok_json();
        assert_eq!(applied["version"].as_u64(), version.as_u64().map(|version| version + 1));
    }
    let listed = admin(&node, "GET", "/v1/responses/entries").send().await.ok_json();
    let welcome = listed["responses"].as_array().unwrap().iter().find(|entry| entry["name"] == "Welcome");
    let text = json!({ "": "Hello", "de": "Hallo,\n{{ nick }}" });
    assert_eq!(
        welcome.unwrap()["wording"],
        json!({ "shortcut": "wel", "category": null, "units": ["demo"], "text": text })
    );

    let late = json!({ "rows": [{ "row": 2, "values": { "name": "thanks", "text.de": "Merci" } }] });
    assert_eq!(apply(&node, "responses", &second, "c", &late).await.error_code(), "version_conflict");
    let entries = audit_entries(&node, "action=response_import").await;
    assert_eq!(entries[0]["detail"], "1 new, 1 changed, 0 unchanged");
    bad_requests_are_rejected_with_their_cause(&node).await;
}

#[tokio::test]
async fn macros_are_imported_and_a_later_file_keeps_their_effects() {
    let node = start("\n[tag.returned]\n").await;
    let file =
        "name,add_tags,assign_agent,then\ndone,returned,,Complete\na,mars,,\nb,,nobody,\nc,returned,,later\n";
    let first = preview(&node, "responses", file).await;
    assert_eq!(first["counts"], json!({ "new": 1, "changed": 0, "unchanged": 0, "invalid": 3 }));
    apply(&node, "responses", &first, "a", &valid_rows_body(&first)).await.ok_json();
    let second = preview(&node, "responses", "name,text\ndone,Thanks\n").await;
    apply(&node, "responses", &second, "b", &valid_rows_body(&second)).await.ok_json();
    let stored = admin(&node, "GET", "/v1/responses").send().await.text;
    assert_eq!(
        stored,
        "[response.done]\nadd_tags = [\"returned\"]\nthen = \"complete\"\ntext = \"Thanks\"\n"
    );
}

async fn bad_requests_are_rejected_with_their_cause(node: &Node) {
    for (path, file, status, expected) in [
        ("agents/preview", b"PK\x03\x04".to_vec(), 422, "a workbook"),
        ("agents/preview", Vec::new(), 422, "the file is empty"),
        ("agents/preview", vec![b'a'; (10 << 20) + 1], 413, "too_large"),
        ("agents/preview?encoding=morse", b"name".to_vec(), 400, "unknown encoding `morse`"),
        ("agents/preview?column.A=password", b"name".to_vec(), 400, "unknown field `password`"),
        ("contacts/preview?unit=mars", b"email".to_vec(), 400, "`unit` must name"),
        ("queues/preview", b"name".to_vec(), 422, "agents, contacts or responses"),
        ("contacts/preview", b"who,where\nAnn,Ulm".to_vec(), 200, "has no column `customer`"),
    ] {
        let response = upload(node, path, file).send().await;
        assert!(
            response.status == status && response.text.contains(expected),
            "{path}: {} {}",
            response.status,
            response.text
        );
    }
}

#[tokio::test]
async fn every_mistake_of_a_row_is_reported() {
    let node = start("").await;
    for (kind, file) in [
        ("agents", "name,queues,capacity,resume_allowance,nick\nk m,suport,many,999,K?m\n"),
        ("contacts", "email,phone,unit,name\nnobody here,4.9E+11,mars,#REF!\n"),
        ("responses", "name,shortcut,units,text\n#REF!,two words,mars,{{ nick\n"),
    ] {
        let shown = preview(&node, kind, file).await;
        let all = |list: &Value, key: &str| {
            let mut letters: Vec<_> = list.as_array().unwrap().iter().map(|it| it[key].to_string()).collect();
            letters.sort();
            letters
        };
        assert_eq!(all(&shown["rows"][0]["problems"], "column"), all(&shown["columns"], "letter"), "{shown}");
    }
}
