//! Only an explicit act restores access, and no file discards what the console changed.

use serde_json::{Value, json};

use super::support::{account_toml, admin, audit_entries, start};
use crate::support::agent::PASSWORD;
use crate::support::http::{HttpResponse, http_request};
use crate::support::{Agent, Node};

const CRM_KEY: &str = "hk_of_the_crm";

fn crm_key() -> String {
    let hash = holdfast_config::center::version::text_hash(CRM_KEY);
    format!("[key.crm]\nkey_sha256 = '{hash}'\nroles = ['supervisor']\nunits = ['demo']\n")
}

/// Posts to a route below `/v1/admin/config`, on the active version.
pub(super) async fn post_config(node: &Node, route: &str, body: Value) -> HttpResponse {
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    let request = admin(node, "POST", &format!("/v1/admin/config/{route}"));
    request.header("If-Match", &version).header("Idempotency-Key", route).json(&body).send().await
}

pub(super) async fn set(node: &Node, section: &str, name: &str, values: Value) -> HttpResponse {
    post_config(node, "changes", json!({"edits": [{"section": section, "name": name, "set": values}]})).await
}

async fn delete(node: &Node, section: &str, name: &str) {
    post_config(node, "changes", json!({"edits": [{"section": section, "name": name, "delete": true}]}))
        .await
        .ok_json();
}

pub(super) async fn signs_in(node: &Node, agent: &str) -> bool {
    let request = http_request("POST", &format!("{}/v1/sign-in", node.staff_url()));
    request.json(&json!({"agent": agent, "password": PASSWORD})).send().await.status == 200
}

async fn crm_key_works(node: &Node) -> bool {
    Agent::with_token(node, CRM_KEY).request("GET", "/v1/records").send().await.status == 200
}

async fn config_text(node: &Node) -> String {
    node.ops_request("GET", "/v1/config").send().await.text
}

#[track_caller]
fn assert_output(output: &std::process::Output, code: i32, expected: &str) {
    let printed = String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned();
    assert!(output.status.code() == Some(code) && printed.contains(expected), "{printed}");
}

#[tokio::test]
async fn a_file_discards_changes_and_enables_an_account_only_if_it_is_forced() {
    let node = start("").await;
    set(&node, "agent", "ann", json!({"nick": "Annie"})).await.ok_json();
    assert_output(&node.run_cli(&["apply", "center.toml"]).await, 1, "agent.ann.nick");
    set(&node, "agent", "ben", json!({"disabled": true})).await.ok_json();
    let file = std::fs::read_to_string(node.scratch_dir().join("center.toml")).unwrap();
    let put = node.ops_request("PUT", "/v1/config").header("If-Match", "3").text(file).send().await;
    assert_eq!((put.status, put.error_code().as_str()), (409, "restores_access"), "{}", put.text);
    let revoked = "agent.ben.disabled: restores access that version 3 revoked";
    assert_output(&node.run_cli(&["apply", "--yes", "center.toml"]).await, 1, revoked);
    assert!(!signs_in(&node, "ben").await && config_text(&node).await.contains("Annie"));

    assert_output(&node.run_cli(&["apply", "--force", "center.toml"]).await, 0, "version 4 is active");
    assert!(signs_in(&node, "ben").await);
    assert_eq!(audit_entries(&node, "action=account_change&object=agent:ben").await[0]["detail"], "enabled");
}

#[tokio::test]
async fn an_old_file_restores_nothing_that_a_newer_file_revoked_also_after_a_restart() {
    let mut node = start(&crm_key()).await;
    let newer = config_text(&node).await.replace(&crm_key(), "");
    node.ops_request("PUT", "/v1/config").header("If-Match", "1").text(newer).send().await.ok_json();
    node.kill();
    node.start_and_wait().await;
    assert_output(&node.run_cli(&["apply", "center.toml"]).await, 1, "key.crm.key_sha256");
    assert!(!crm_key_works(&node).await);
}

#[tokio::test]
async fn no_rollback_revives_a_key_an_account_or_a_role() {
    let node = start(&(crm_key() + &account_toml("eva", "admin", "demo"))).await;
    assert!(crm_key_works(&node).await);
    delete(&node, "key", "crm").await;
    delete(&node, "agent", "ben").await;
    set(&node, "agent", "eva", json!({"roles": ["agent"]})).await.ok_json();
    assert_output(&node.run_cli(&["apply", "--version", "1"]).await, 0, "key.crm: is not restored");
    set(&node, "agent", "ann", json!({"nick": "Annie", "disabled": true})).await.ok_json();
    post_config(&node, "rollback", json!({"version": 1})).await.ok_json();
    assert!(!config_text(&node).await.contains("Annie"));
    assert!(!crm_key_works(&node).await && !signs_in(&node, "ben").await && !signs_in(&node, "ann").await);
    assert_eq!(
        Agent::sign_in(&node, "eva").await.request("GET", "/v1/admin/config").send().await.status,
        403
    );
}

#[tokio::test]
async fn one_version_is_undone_without_the_later_ones() {
    let node = start("").await;
    set(&node, "service", "sales", json!({"greeting": "A mistake"})).await.ok_json();
    set(&node, "agent", "ben", json!({"disabled": true, "capacity": 2})).await.ok_json();
    post_config(&node, "undo", json!({"version": 2})).await.ok_json();
    assert!(!config_text(&node).await.contains("A mistake") && !signs_in(&node, "ben").await);

    set(&node, "agent", "ben", json!({"capacity": 3})).await.ok_json();
    let conflict = post_config(&node, "undo", json!({"version": 3})).await;
    assert_eq!((conflict.status, &conflict.json()["errors"][0]["path"]), (422, &json!("agent.ben.capacity")));
    post_config(&node, "undo", json!({"version": 5})).await.ok_json();
    let undone = post_config(&node, "undo", json!({"version": 3})).await.ok_json();
    assert_eq!(undone["changes"][0]["text"], "Change capacity of agent ben from 2 to 5");
    assert_eq!(undone["warnings"][0]["path"], "agent.ben.disabled");
    assert!(!signs_in(&node, "ben").await);
}

#[tokio::test]
async fn an_undo_restores_no_replaced_outbound_secret() {
    let node = start("[bot.helper]\nurl = 'https://bot.example.com'\nkind = 'llm'\nmodel = 'm'\nprompt = 'Help.'\nkey = 'leaked'").await;
    set(&node, "bot", "helper", json!({"key": "rotated", "model": "mistake"})).await.ok_json();
    let undone = post_config(&node, "undo", json!({"version": 2})).await.ok_json();
    assert_eq!(undone["warnings"][0]["path"], "bot.helper.key", "{undone}");
    let text = config_text(&node).await;
    assert!(text.contains("rotated") && !text.contains("leaked") && !text.contains("mistake"), "{text}");
}

#[tokio::test]
async fn a_link_stays_invalid_when_its_account_is_enabled_again() {
    let node = start("[accounts]\nstaff_url = 'https://desk.example.com'").await;
    let link = admin(&node, "POST", "/v1/admin/agents/ben/link").json(&json!({})).send().await.ok_json();
    let (start, key) = link["url"].as_str().unwrap().split_once("&key=").unwrap();
    let expires: u64 = start.split_once("expires=").unwrap().1.parse().unwrap();
    let link = json!({"account": "ben", "expires": expires, "key": key});
    let status = async || {
        http_request("POST", &format!("{}/v1/sign-in/link", node.staff_url())).json(&link).send().await.status
    };
    assert_eq!(status().await, 200);
    for disabled in [true, false] {
        set(&node, "agent", "ben", json!({"disabled": disabled})).await.ok_json();
    }
    assert_eq!((status().await, signs_in(&node, "ben").await), (403, true));
}

#[tokio::test]
async fn an_import_disables_a_suspended_agent_and_restores_nobody() {
    let node = start("").await;
    let import = async |rows: &str| {
        std::fs::write(node.scratch_dir().join("staff.csv"), format!("name,nick,status\n{rows}\n")).unwrap();
        node.run_cli(&["import", "agents", "staff.csv"]).await
    };
    assert_output(&import("ben,Ben,suspended").await, 0, "1 imported");
    assert!(!signs_in(&node, "ben").await);
    import("ben,Benjamin,active").await;
    assert!(config_text(&node).await.contains("Benjamin") && !signs_in(&node, "ben").await);
    delete(&node, "agent", "ann").await;
    assert_output(&import("ann,Ann,active").await, 1, "restores access that version 4 revoked");

    // An import that was taken back can be repeated.
    std::fs::write(node.scratch_dir().join("before.toml"), config_text(&node).await).unwrap();
    assert_output(&import("kim,Kim,active").await, 0, "1 imported");
    assert_output(&node.run_cli(&["apply", "--yes", "before.toml"]).await, 0, "is active");
    assert_output(&import("kim,Kim,active").await, 0, "1 imported");
}

#[tokio::test]
async fn each_disabled_account_is_audited_and_rules_that_name_it_warn() {
    let node = start("[rule.vip]\nwhen = 'message'\nnote = 'Look'\nmention = ['ben']").await;
    let disable = |name| json!({"section": "agent", "name": name, "set": {"disabled": true}});
    let outcome =
        post_config(&node, "changes", json!({"edits": [disable("ann"), disable("ben")]})).await.ok_json();
    for name in ["ann", "ben"] {
        let entries = audit_entries(&node, &format!("object=agent:{name}")).await;
        let summary: Vec<_> = entries.iter().map(|entry| [&entry["actor"], &entry["detail"]]).collect();
        assert_eq!(summary, [["key:tests", "disabled"]]);
    }
    assert!(outcome["warnings"].to_string().contains("`ben` is disabled"), "{outcome}");
}

#[tokio::test]
async fn the_last_admin_keeps_access_although_a_key_is_an_admin_too() {
    let node = start("").await;
    for values in [json!({"disabled": true}), json!({"roles": ["agent"]})] {
        let answer = set(&node, "agent", "sue", values).await;
        assert!(answer.status == 422 && answer.text.contains("admin role"), "{}", answer.text);
    }
    let file = config_text(&node).await.replace("[agent.sue]\n", "[agent.sue]\ndisabled = true\n");
    let put = node.ops_request("PUT", "/v1/config").header("If-Match", "1");
    assert_eq!(put.text(file).send().await.status, 422);
}

#[tokio::test]
async fn only_a_start_after_a_kill_records_a_gap() {
    let mut node = start("").await;
    node.stop().await;
    node.start_and_wait().await;
    assert_eq!(audit_entries(&node, "action=gap").await.len(), 0);
    node.kill();
    node.start_and_wait().await;
    node.stop().await;
    node.start_and_wait().await;
    let gaps = audit_entries(&node, "action=gap").await;
    assert_eq!(gaps.iter().map(|gap| &gap["detail"]).collect::<Vec<_>>(), ["the node did not stop cleanly"]);
}

#[tokio::test]
async fn a_file_does_not_discard_changes_to_a_shops_own_service_named_drill() {
    let node = start("[queue.drill]\nunit = 'demo'\n[service.drill]\nunit = 'demo'\nqueue = 'drill'\n").await;
    set(&node, "service", "drill", json!({"greeting": "Which drill?"})).await.ok_json();
    assert_output(&node.run_cli(&["apply", "center.toml"]).await, 1, "service.drill.greeting");
}

#[tokio::test]
async fn a_file_restores_a_deleted_drill_agent_but_enables_no_disabled_one() {
    let agent = "holdfast-drill-1";
    let node =
        start(&format!("[unit.drill]\ntitle = 'Drills'\n{}", account_toml(agent, "agent", "drill"))).await;
    delete(&node, "agent", agent).await;
    assert_output(&node.run_cli(&["apply", "center.toml"]).await, 0, "version 3 is active");
    set(&node, "agent", agent, json!({"disabled": true})).await.ok_json();
    assert_output(
        &node.run_cli(&["apply", "center.toml"]).await,
        1,
        "holdfast-drill-1.disabled: restores access",
    );
}
