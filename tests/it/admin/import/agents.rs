//! Importing agents, and their temporary passwords.

use serde_json::{Value, json};

use super::{apply, audit_entries, preview, start, statuses, upload, valid_rows};
use crate::support::Node;
use crate::support::agent::PASSWORD;
use crate::support::http::ask;

/// As German Excel saves it: Windows-1252, semicolons, a title and an empty row.
const FILE: &[u8] =
    b"Team;;;;\r\n;;;;\r\nBenutzername;Anzeigename;Warteschlangen;Kapazit\xe4t;Skill: contracts\r\n\
    Joerg;J\xf6rg;support, sales;3;4\r\nann;;;2,00;\r\nben;Ben;;;\r\nkim;Kim;suport;;\r\nlee;;;;\r\n\
    max;Max;;;9\r\ntwin;A;;;\r\nTWIN;B;;;\r\nb\xe4r;B\xe4r;;;\r\n";

async fn signs_in(node: &Node, agent: &str, password: &Value) -> bool {
    let body = json!({ "agent": agent, "password": password, "device": "test" });
    ask("POST", &format!("{}/v1/sign-in", node.staff())).json(&body).send().await.status == 200
}

async fn configuration(node: &Node) -> String {
    node.admin("GET", "/v1/config").send().await.text
}

#[tokio::test]
async fn agents_are_imported_as_one_version_with_working_passwords() {
    let node = start("# A comment that stays.\n[skill.contracts]").await;
    let before = configuration(&node).await;
    let shown = preview(&node, "agents", FILE).await;
    assert_eq!(
        statuses(&shown),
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
    assert_eq!(apply(&node, "agents", (&shown, "k"), &json!({ "rows": shown["rows"] })).await.status, 422);
    assert_eq!(
        configuration(&node).await,
        before,
        "neither a preview nor a rejected request stores anything"
    );

    let applied = apply(&node, "agents", (&shown, "k"), &valid_rows(&shown)).await.good();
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
    assert_eq!(statuses(&preview(&node, "agents", FILE).await)[..2], ["4 unchanged", "5 unchanged"]);
    assert!(
        audit_entries(&node, "action=config_change").await[0]["detail"].as_str().unwrap().contains("import")
    );

    retries_get_the_same_passwords(&node, &shown, &applied).await;
    lost_passwords_are_reset(&node, &new["password"]).await;
}

async fn retries_get_the_same_passwords(node: &Node, shown: &Value, first: &Value) {
    let rows = valid_rows(shown);
    assert_eq!(apply(node, "agents", (shown, "k"), &rows).await.good(), *first);
    assert_eq!(apply(node, "agents", (shown, "other"), &rows).await.good()["passwords"], json!([]));

    let edit = preview(node, "agents", "name,capacity\njoerg,7\n").await;
    apply(node, "agents", (&edit, "edit"), &valid_rows(&edit)).await.good();
    assert_eq!(apply(node, "agents", (shown, "k"), &rows).await.good()["passwords"], first["passwords"]);
    assert_eq!(apply(node, "agents", (shown, "other"), &rows).await.code(), "version_conflict");
    assert!(configuration(node).await.contains("capacity = 7"), "the other admin's change stays");
}

async fn lost_passwords_are_reset(node: &Node, lost: &Value) {
    let with =
        |mode: &str| upload(node, &format!("agents/preview?passwords={mode}"), "name\njoerg\nann\n").send();
    assert_eq!(
        with("single_sign_on").await.good()["errors"][0],
        "single sign-on requires a sign-in provider"
    );
    let shown = with("reset").await.good();
    assert_eq!(statuses(&shown), ["2 changed", "3 unchanged"]);
    let body = json!({ "rows": shown["rows"], "passwords": "reset" });
    let applied = apply(node, "agents", (&shown, "reset"), &body).await.good();
    assert!(signs_in(node, "joerg", &applied["passwords"][0]["password"]).await);
    assert!(!signs_in(node, "joerg", lost).await);
}
