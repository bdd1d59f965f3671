//! Importing agents, and their temporary passwords.

use serde_json::{Value, json};

use super::{apply, assert_warns, audit_entries, preview, row_statuses, start, upload, valid_rows_body};
use crate::support::Node;
use crate::support::agent::PASSWORD;
use crate::support::http::http_request;

/// As German Excel saves it: Windows-1252, semicolons, a title and an empty row.
const GERMAN_EXCEL_CSV: &[u8] =
    b"Team;;;;\r\n;;;;\r\nBenutzername;Anzeigename;Warteschlangen;Kapazit\xe4t;Skill: contracts\r\n\
    Joerg;J\xf6rg;support, sales;3;4\r\nann;;;2,00;\r\nben;Ben;;;\r\nkim;Kim;suport;;\r\nlee;;;;\r\n\
    max;Max;;;9\r\ntwin;A;;;\r\nTWIN;B;;;\r\nb\xe4r;B\xe4r;;;\r\n";

async fn signs_in(node: &Node, agent: &str, password: &Value) -> bool {
    let body = json!({ "agent": agent, "password": password, "device": "test" });
    http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await.status == 200
}

async fn configuration(node: &Node) -> String {
    node.ops_request("GET", "/v1/config").send().await.text
}

#[tokio::test]
async fn agents_are_imported_as_one_version_with_working_passwords() {
    let node = start("# A comment that stays.\n[skill.contracts]").await;
    let before = configuration(&node).await;
    let shown = preview(&node, "agents", GERMAN_EXCEL_CSV).await;
    assert_eq!(
        row_statuses(&shown),
        [
            "4 new",
            "5 changed",
            "6 unchanged",
            "7 invalid C unknown_name",
            "8 invalid B required",
            "9 invalid E invalid",
            "10 invalid A duplicate",
            "11 invalid A duplicate",
            "12 invalid A invalid",
        ]
    );
    assert_eq!(shown["rows"][3]["problems"][0]["message"], "unknown queue `suport`; did you mean `support`?");
    assert_eq!((&shown["encoding"], &shown["samples"][0]), (&json!("windows-1252"), &json!("Jörg")));
    assert_eq!(apply(&node, "agents", &shown, "k", &json!({ "rows": shown["rows"] })).await.status, 422);
    assert_eq!(
        configuration(&node).await,
        before,
        "neither a preview nor a rejected request stores anything"
    );

    let applied = apply(&node, "agents", &shown, "k", &valid_rows_body(&shown)).await.ok_json();
    assert_eq!(applied["version"].as_u64(), shown["version"].as_u64().map(|version| version + 1));
    let [new] = &applied["passwords"].as_array().unwrap()[..] else { panic!("{applied}") };
    assert!(signs_in(&node, "joerg", &new["password"]).await);
    assert!(signs_in(&node, "ann", &json!(PASSWORD)).await);
    let text = configuration(&node).await;
    assert!(text.contains("# A comment that stays.") && !text.contains(new["password"].as_str().unwrap()));
    let stored: toml::Table = text.parse().unwrap();
    let joerg = json!(stored["agent"]["joerg"]);
    assert_eq!(
        ["nick", "units", "roles", "skills", "temporary_password"].map(|key| joerg[key].to_string()),
        ["\"Jörg\"", "[\"demo\"]", "[\"agent\"]", "{\"contracts\":4}", "true"]
    );
    let ann = json!(stored["agent"]["ann"]);
    assert_eq!((&ann["capacity"], &ann["queues"]), (&json!(2), &json!(["support", "sales"])));
    assert_eq!(
        row_statuses(&preview(&node, "agents", GERMAN_EXCEL_CSV).await)[..2],
        ["4 unchanged", "5 unchanged"]
    );
    assert!(
        audit_entries(&node, "action=config_change").await[0]["detail"].as_str().unwrap().contains("import")
    );

    retries_get_the_same_passwords(&node, &shown, &applied).await;
    lost_passwords_are_reset(&node, &new["password"]).await;
}

async fn retries_get_the_same_passwords(node: &Node, shown: &Value, first: &Value) {
    let rows = valid_rows_body(shown);
    assert_eq!(apply(node, "agents", shown, "k", &rows).await.ok_json(), *first);
    assert_eq!(apply(node, "agents", shown, "other", &rows).await.ok_json()["passwords"], json!([]));

    let edit = preview(node, "agents", "name,capacity\njoerg,7\n").await;
    apply(node, "agents", &edit, "edit", &valid_rows_body(&edit)).await.ok_json();
    assert_eq!(apply(node, "agents", shown, "k", &rows).await.ok_json()["passwords"], first["passwords"]);
    assert_eq!(apply(node, "agents", shown, "other", &rows).await.error_code(), "version_conflict");
    assert!(configuration(node).await.contains("capacity = 7"), "the other admin's change stays");
}

async fn lost_passwords_are_reset(node: &Node, lost: &Value) {
    let with =
        |mode: &str| upload(node, &format!("agents/preview?passwords={mode}"), "name\njoerg\nann\n").send();
    assert_eq!(
        with("single_sign_on").await.ok_json()["errors"][0],
        "single sign-on requires a sign-in provider"
    );
    let shown = with("reset").await.ok_json();
    assert_eq!(row_statuses(&shown), ["2 changed", "3 unchanged"]);
    let body = json!({ "rows": shown["rows"], "passwords": "reset" });
    let applied = apply(node, "agents", &shown, "reset", &body).await.ok_json();
    assert!(signs_in(node, "joerg", &applied["passwords"][0]["password"]).await);
    assert!(!signs_in(node, "joerg", lost).await);
}

#[tokio::test]
async fn a_staff_list_with_names_and_email_addresses_needs_no_mapping() {
    let node = start("").await;
    let file = "Name,Email,Role,Team\nKim Lee,Kim@example.com,Agent,Support\nBen,b@example.com,Team Lead,Tier 2\n\
        Jo,jo@example.com,Administrator,Sales | Support\n";
    let shown = preview(&node, "agents", file).await;
    assert_eq!(row_statuses(&shown), ["2 new", "3 new", "4 new"]);
    assert_warns(&shown, &["row 3: the team `Tier 2` is ignored"]);
    let applied = apply(&node, "agents", &shown, "k", &valid_rows_body(&shown)).await.ok_json();
    assert!(signs_in(&node, "kim@example.com", &applied["passwords"][0]["password"]).await);
    let stored = json!(configuration(&node).await.parse::<toml::Table>().unwrap()["agent"]);
    assert_eq!(stored["kim@example.com"]["nick"], "Kim Lee");
    assert_eq!(stored["b@example.com"]["roles"], json!(["supervisor"]));
    assert_eq!(stored["jo@example.com"]["queues"], json!(["sales", "support"]));
    assert_eq!(preview(&node, "agents", file).await["counts"]["unchanged"], 3);

    for (file, expected) in [
        ("name,email,capacity\nann,ann@example.com,7\n", json!(["changed", "ann", null])),
        ("name,nick,email\nlu,Lu,lu@example.com\n", json!(["new", "lu", "Lu"])),
        ("Name;Vorname;E-Mail\nWu;Lu;lu@example.com\n", json!(["new", "lu@example.com", "Lu Wu"])),
    ] {
        let row = &preview(&node, "agents", file).await["rows"][0];
        assert_eq!(json!([row["status"], row["values"]["name"], row["values"]["nick"]]), expected);
    }
}
