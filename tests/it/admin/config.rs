//! The configuration routes, their modes, and their interplay with `holdfast apply`.

use futures_util::future::join_all;
use serde_json::{Value, json};

use super::support::{PASSWORD_HASH, admin, audit_entries, start};
use crate::support::http::{HttpRequest, HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center, run};
use crate::support::{Agent, Node};

const CHANGES_PATH: &str = "/v1/admin/config/changes";

async fn get(node: &Node, subpath: &str) -> Value {
    admin(node, "GET", &format!("/v1/admin/config{subpath}")).send().await.ok_json()
}

async fn send(request: HttpRequest, base: u64, key: &str, body: &Value) -> HttpResponse {
    request.header("If-Match", &base.to_string()).header("Idempotency-Key", key).json(body).send().await
}

async fn post(node: &Node, subpath: &str, base: u64, key: &str, body: &Value) -> HttpResponse {
    send(admin(node, "POST", &format!("/v1/admin/config{subpath}")), base, key, body).await
}

fn set_edit(section: &str, name: &str, values: Value) -> Value {
    json!({ "edits": [{ "section": section, "name": name, "set": values }] })
}

async fn stored_text(node: &Node) -> String {
    node.ops_request("GET", "/v1/config").send().await.text
}

async fn sign_in(node: &Node, agent: &str, password: &str) -> HttpResponse {
    let credentials = json!({ "agent": agent, "password": password });
    http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&credentials).send().await
}

#[tokio::test]
async fn admins_who_edit_at_once_lose_nothing() {
    let node = start("").await;
    let before = stored_text(&node).await;
    let admins = [Agent::sign_in(&node, "sue").await, Agent::with_token(&node, API_KEY)];
    let add_tag = async |number: usize| {
        let name = format!("t{number}");
        let body = json!({ "edits": [{ "section": "tag", "name": name, "create": true }] });
        let mut base = 1;
        loop {
            let answer = send(admins[number % 2].request("POST", CHANGES_PATH), base, &name, &body).await;
            if answer.status == 200 {
                return answer.json()["version"].as_u64().expect("a version");
            }
            assert_eq!((answer.status, &answer.json()["conflicts"]), (412, &json!([])), "{}", answer.text);
            base = answer.json()["version"].as_u64().expect("the active version");
        }
    };
    let mut versions = join_all((0..6).map(add_tag)).await;
    versions.sort_unstable();
    assert_eq!(versions, [2, 3, 4, 5, 6, 7]);
    assert_eq!(get(&node, "/tag").await["total"], 6);
    assert!(stored_text(&node).await.starts_with(before.trim_end()), "comments and order survive");

    let first = json!({ "edits": set_edit("agent", "ann", json!({ "capacity": 2, "nick": "A" }))["edits"], "note": "Fewer chats" });
    send(admins[0].request("POST", CHANGES_PATH), 7, "first", &first).await.ok_json();
    let second =
        post(&node, "/changes", 7, "second", &set_edit("agent", "ann", json!({ "capacity": 3 }))).await;
    let body = second.json();
    assert_eq!((second.error_code(), &body["change_count"]), ("version_conflict".into(), &json!(2)));
    assert_eq!(body["conflicts"][0]["text"], "Change capacity of agent ann from 5 to 2");
    assert_eq!(body["conflicts"].as_array().map(Vec::len), Some(1));

    let history = get(&node, "/versions?limit=7").await;
    let newest = &history["versions"][0];
    assert_eq!(
        [&newest["author"], &newest["source"], &newest["note"]],
        ["agent:sue", "console", "Fewer chats"]
    );
    let oldest = get(&node, &format!("/versions?cursor={}", history["cursor"].as_str().expect("more"))).await;
    assert_eq!((&oldest["versions"][0]["source"], &oldest["cursor"]), (&json!("seed"), &Value::Null));
    let audited = audit_entries(&node, "action=config_change&object=agent:ann").await;
    assert!(
        audited.iter().any(|entry| entry["actor"] == "agent:sue" && entry["outcome"] == "done"),
        "{audited:?}"
    );
}

#[tokio::test]
async fn a_retry_applies_once_also_after_a_restart() {
    let mut node = start("").await;
    let body = json!({ "edits": [{ "section": "agent", "name": "ann", "password": "a new password" }] });
    let answers = join_all((0..3).map(|_| post(&node, "/changes", 1, "once", &body))).await;
    assert!(answers.iter().all(|answer| answer.ok_json()["version"] == 2));
    assert_eq!(answers.iter().filter(|answer| answer.json()["replayed"] == false).count(), 1);
    sign_in(&node, "ann", "a new password").await.ok_json();

    let reset = json!({ "agents": ["ann", "ben"] });
    let preview = post(&node, "/password-resets?dry_run=true", 2, "reset", &reset).await.ok_json();
    assert_eq!(preview["passwords"], json!([]));
    let passwords = post(&node, "/password-resets", 2, "reset", &reset).await.ok_json()["passwords"].clone();

    node.kill();
    node.start_and_wait().await;
    assert!(node.log().contains("the initial configuration is ignored"));
    let retry = post(&node, "/changes", 1, "once", &body).await.ok_json();
    assert_eq!((&retry["version"], &retry["replayed"]), (&json!(2), &json!(true)));
    assert_eq!(post(&node, "/password-resets", 2, "reset", &reset).await.ok_json()["passwords"], passwords);
    assert_eq!(post(&node, "/changes", 1, "other", &body).await.status, 412);
    assert_eq!(
        post(&node, "/changes", 1, "once", &set_edit("agent", "ann", json!({ "nick": "A" }))).await.status,
        412
    );
    assert_eq!(get(&node, "").await["version"], 3);
    assert_eq!(get(&node, "/agent/ben").await["values"]["temporary_password"], true);
    sign_in(&node, "ben", passwords[1]["password"].as_str().expect("a password")).await.ok_json();
    assert_eq!(sign_in(&node, "ann", "a new password").await.status, 401);
}

#[tokio::test]
async fn no_response_contains_a_stored_secret() {
    let secrets = r#"
[webhook.crm]
url = "https://crm.example.com/CANARY-path?token=CANARY-query"
secret = "whsec_CANARYaaCANARYaaCANARYaaCANARYaa"
# previous_secret = "CANARY-comment"
[sign_in.company]
issuer = "https://login.example.com"
client = "holdfast"
secret = '''
CANARY-client'''
"#;
    let node = start(secrets).await;
    let rotate = set_edit("sign_in", "company", json!({ "secret": "CANARY-rotated" }));
    let remove = json!({ "edits": [{ "section": "webhook", "name": "crm", "delete": true }, { "section": "agent", "name": "ben", "delete": true }] });
    let invalid =
        set_edit("webhook", "crm", json!({ "previous_secret": "CANARY-invalid", "events": ["none"] }));
    let mut answers = vec![
        post(&node, "/changes?dry_run=true", 1, "a", &invalid).await,
        post(&node, "/changes", 1, "b", &invalid).await,
        post(&node, "/changes", 1, "c", &rotate).await,
        post(&node, "/changes", 1, "c", &rotate).await,
        post(&node, "/changes", 2, "d", &remove).await,
        post(&node, "/changes", 1, "e", &rotate).await,
        post(&node, "/rollback", 3, "f", &json!({ "version": 1 })).await,
    ];
    assert_eq!(
        answers.iter().map(|answer| answer.status).collect::<Vec<_>>(),
        [200, 422, 200, 200, 200, 412, 200]
    );
    assert!(answers[6].json()["warnings"].to_string().contains("agent.ben"), "{}", answers[6].text);
    let mut paths = Vec::from(["", "/schema", "/versions"].map(String::from));
    paths.extend((1..=4).map(|version| format!("/versions/{version}")));
    for section in get(&node, "").await["sections"].as_array().expect("sections") {
        let path = format!("/{}", section["name"].as_str().expect("a name"));
        let page = get(&node, &path).await;
        let names =
            page["entries"].as_array().expect("entries").iter().filter_map(|entry| entry["name"].as_str());
        paths.extend(names.filter(|name| !name.is_empty()).map(|name| format!("{path}/{name}")));
        paths.push(path);
    }
    for path in paths {
        answers.push(admin(&node, "GET", &format!("/v1/admin/config{path}")).send().await);
        answers[answers.len() - 1].ok_json();
    }
    answers.push(admin(&node, "GET", "/v1/admin/audit").send().await);
    let text = stored_text(&node).await;
    assert!(
        text.contains("CANARY-rotated") && text.contains("CANARY-query"),
        "the rollback keeps the new secret"
    );
    let key_hash = text.split("key_sha256 = \"").nth(1).map(|rest| &rest[..64]).expect("a key");
    for secret in ["CANARY", "$argon2id$v=19$m=1", &PASSWORD_HASH[40..], key_hash] {
        answers
            .iter()
            .for_each(|answer| assert!(!answer.text.contains(secret), "{secret} in {}", answer.text));
    }
    assert_eq!(get(&node, "/webhook?q=canary").await["total"], 0);
}

#[tokio::test]
async fn bad_requests_are_explained_and_store_nothing() {
    let node = start("").await;
    let nick = set_edit("agent", "ann", json!({ "nick": "A" }));
    let no_admin = json!({ "edits": [{ "section": "agent", "name": "sue", "delete": true }, { "section": "key", "name": "tests", "delete": true }] });
    let mut disabled_admin = no_admin.clone();
    disabled_admin["edits"][0] = json!({ "section": "agent", "name": "sue", "set": { "disabled": true } });
    let short = json!({ "edits": [{ "section": "agent", "name": "ann", "password": "short" }] });
    let missing_file = set_edit("service", "sales", json!({ "identity_key": "file:absent" }));
    for (body, expected) in [
        (&no_admin, "admin role"),
        (&disabled_admin, "admin role"),
        (&short, "8 characters"),
        (&missing_file, "secret file"),
    ] {
        let preview = post(&node, "/changes?dry_run=true", 1, "k", body).await.ok_json();
        assert!(
            preview["errors"][0]["message"].as_str().is_some_and(|text| text.contains(expected)),
            "{preview}"
        );
        let answer = post(&node, "/changes", 1, "k", body).await;
        assert_eq!(
            (answer.error_code(), &answer.json()["errors"]),
            ("invalid_config".into(), &preview["errors"])
        );
    }
    for (subpath, base, body, status) in [
        ("/changes?dryrun", 1, nick.clone(), 400),
        ("/changes?dry_run=perhaps", 1, nick.clone(), 400),
        ("/changes", u64::MAX, nick.clone(), 412),
        ("/changes", 1, json!({ "edits": nick["edits"], "note": "n".repeat(401) }), 413),
        ("/rollback", 1, json!({ "version": 0 }), 404),
        ("/rollback", 1, json!({ "version": u64::MAX }), 404),
        ("/reapply", 1, json!({ "version": 1 }), 422),
        ("/password-resets", 1, json!({ "agents": ["nobody"] }), 422),
    ] {
        let answer = post(&node, subpath, base, "k", &body).await;
        assert_eq!(answer.status, status, "{subpath}: {}", answer.text);
    }
    assert_eq!(admin(&node, "POST", CHANGES_PATH).json(&nick).send().await.status, 428);
    for subpath in ["/nothing", "/agent/nobody", "/versions/2"] {
        assert_eq!(
            admin(&node, "GET", &format!("/v1/admin/config{subpath}")).send().await.status,
            404,
            "{subpath}"
        );
    }
    let unchanged =
        post(&node, "/changes", 1, "k", &set_edit("agent", "ann", json!({ "nick": "Ann" }))).await.ok_json();
    assert_eq!(unchanged["applied"], false);
    assert_eq!(get(&node, "").await["version"], 1);
}

#[tokio::test]
async fn apply_warns_of_overwritten_changes_and_of_retention() {
    let node = start("").await;
    let keep = "[service.short]\nunit = \"demo\"\nqueue = \"sales\"\nkeep = \"30d\"\n";
    std::fs::write(node.scratch_dir().join("git.toml"), stored_text(&node).await + keep).expect("written");
    post(&node, "/changes", 1, "k", &set_edit("agent", "ann", json!({ "nick": "Annie" }))).await.ok_json();
    let preview =
        post(&node, "/changes?dry_run=true", 2, "k", &set_edit("service", "sales", json!({ "keep": "7d" })))
            .await;
    assert_eq!(preview.ok_json()["retention"][0]["service"], "sales");

    let warnings = async |command: &[&str]| {
        String::from_utf8_lossy(&node.run_cli(&[command, &["git.toml"]].concat()).await.stderr).into_owned()
    };
    let diff = warnings(&["diff"]).await;
    let apply = warnings(&["apply", "--yes"]).await;
    for expected in
        ["service.short: keep = \"30d\" deletes existing conversations (estimate: up to 0)", "contacts_keep"]
    {
        assert!(diff.contains(expected) && apply.contains(expected), "{diff}\n{apply}");
    }
    assert!(apply.contains("2 by key:tests") && apply.contains("Change nick of agent ann"), "{apply}");
    let applied = get(&node, "/versions/3").await;
    assert_eq!([&applied["source"], &applied["author"]], ["apply", "key:tests"]);
    assert_eq!(applied["overwritten"]["changes"][0]["to"], "Annie");

    post(&node, "/reapply", 3, "k", &json!({ "version": 3 })).await.ok_json();
    let text = stored_text(&node).await;
    assert!(text.contains("Annie") && text.contains(keep));
    std::fs::write(node.scratch_dir().join("git.toml"), text + "# Exported.\n").expect("written");
    assert!(!warnings(&["apply"]).await.contains("console"), "an export has the console's changes");
}

/// Runs `holdfast apply` on a pseudo-terminal, at which `typed` is entered. Returns its success and output.
async fn apply_at_terminal(node: &Node, arguments: &str, typed: &str) -> (bool, String) {
    let mut command = std::process::Command::new("sh");
    let apply = format!("\"$BINARY\" apply {arguments}");
    command.args(["-c", r#"printf %s "$0" | script -qec "$1" /dev/null"#, typed, &apply]);
    command
        .env("BINARY", crate::support::binary())
        .env("HOLDFAST_OPS_URL", node.ops_url())
        .env("HOLDFAST_KEY", API_KEY);
    command.current_dir(node.scratch_dir());
    let output = run(command).await;
    (output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[tokio::test]
async fn at_a_terminal_apply_asks_before_it_discards_changes_of_the_console() {
    const QUESTION: &str = "Discard them and apply? [y/N]";
    let node = start("").await;
    std::fs::write(node.scratch_dir().join("git.toml"), stored_text(&node).await).expect("written");
    let nick = set_edit("agent", "ann", json!({ "nick": "Annie" }));
    post(&node, "/changes", 1, "k", &nick).await.ok_json();
    for (arguments, typed) in [("git.toml", "n\n"), ("git.toml --base 2", "\n"), ("--version 1", "\x04")] {
        let (is_applied, output) = apply_at_terminal(&node, arguments, typed).await;
        for expected in ["since version 1", "agent.ann.nick", QUESTION, "nothing was applied"] {
            assert!(!is_applied && output.contains(expected), "{output}");
        }
    }
    assert_eq!(get(&node, "").await["version"], 2);
    let (is_applied, output) = apply_at_terminal(&node, "git.toml", "y\n").await;
    assert!(is_applied && !stored_text(&node).await.contains("Annie"), "{output}");

    post(&node, "/changes", 3, "l", &nick).await.ok_json();
    std::fs::write(node.scratch_dir().join("export.toml"), stored_text(&node).await + "[tag.new]\n")
        .expect("written");
    let (is_applied, output) = apply_at_terminal(&node, "export.toml", "").await;
    assert!(is_applied && !output.contains(QUESTION), "{output}");

    post(&node, "/changes", 5, "m", &set_edit("agent", "ann", json!({ "nick": "Anne" }))).await.ok_json();
    let (is_applied, output) = apply_at_terminal(&node, "git.toml --yes", "").await;
    assert!(is_applied && !output.contains(QUESTION) && output.contains("overwrote"), "{output}");
}

#[tokio::test]
async fn the_mode_limits_the_console_but_not_apply() {
    let start = |mode| NodePlan::new().env("HOLDFAST_ADMIN__CONSOLE", mode).start();
    let (read_only, off) = tokio::join!(start("read-only"), start("off"));
    let nick = set_edit("agent", "ann", json!({ "nick": "A" }));
    assert_eq!(get(&read_only, "").await["mode"], "read-only");
    assert_eq!(post(&read_only, "/changes?dry_run=true", 1, "k", &nick).await.ok_json()["change_count"], 1);
    for (subpath, body) in [
        ("/changes", nick),
        ("/rollback", json!({ "version": 1 })),
        ("/password-resets", json!({ "agents": ["ann"] })),
    ] {
        assert_eq!(
            post(&read_only, subpath, 1, "k", &body).await.error_code(),
            "config_read_only",
            "{subpath}"
        );
    }
    for path in ["/admin", "/admin/", "/v1/admin/config", "/v1/admin/audit"] {
        assert_eq!(admin(&off, "GET", path).send().await.status, 404, "{path}");
    }
    assert_eq!(off.ops_request("GET", "/v1/admin/config").send().await.ok_json()["mode"], "off");
    for node in [read_only, off] {
        node.ops_request("PUT", "/v1/config").header("If-Match", "1").text(center()).send().await.ok_json();
    }
}

#[tokio::test]
async fn an_agents_absence_needs_no_console_and_lasts_until_a_file_names_another() {
    let mut node = NodePlan::new().env("HOLDFAST_ADMIN__CONSOLE", "read-only").start().await;
    let token = Agent::sign_in(&node, "ann").await.token;
    let set_away = async |node: &Node, until: Value| {
        let request = Agent::with_token(node, &token).request("PUT", "/v1/agents/me/away");
        assert_eq!(request.json(&json!({ "until": until })).send().await.status, 204);
    };
    let away_until = async |node: &Node| {
        let page =
            Agent::with_token(node, &token).request("GET", "/v1/colleagues?agent=ann").send().await.ok_json();
        page["agents"][0]["away_until"].clone()
    };
    let apply = async |node: &Node, base: &str, keys: &str| {
        let text = center().replace("[agent.ann]\n", &format!("[agent.ann]\n{keys}\n"));
        node.ops_request("PUT", "/v1/config").header("If-Match", base).text(text).send().await.ok_json();
    };
    set_away(&node, json!("2099-03-01")).await;
    apply(&node, "1", "").await;
    node.kill();
    node.start_and_wait().await;
    assert_eq!(away_until(&node).await, "2099-03-01T00:00:00.000Z");

    apply(&node, "2", "away_until = '2099-04-01'").await;
    assert_eq!(away_until(&node).await, "2099-04-01T00:00:00.000Z");
    set_away(&node, Value::Null).await;
    apply(&node, "3", "away_until = '2099-04-01'").await;
    assert_eq!(away_until(&node).await, Value::Null);
}

#[tokio::test]
async fn the_command_line_shows_the_level_and_warns_of_a_raise() {
    const WARNING: &str = "raises the storage level from 6 to 7; earlier releases of Holdfast can then no longer \
                           open the store, which ends rollbacks";
    let node = NodePlan::new().at_level_6().start().await;
    std::fs::write(node.scratch_dir().join("raised.toml"), center() + "\n[storage]\nlevel = 7\n").unwrap();
    for (line, expected, warns) in [
        (["store", "status"], "Storage level:            6", false),
        (["diff", "center.toml"], "no differences", false),
        (["diff", "raised.toml"], "storage", true),
        (["apply", "raised.toml"], "is active", true),
        (["store", "status"], "Storage level:            7", false),
        (["apply", "raised.toml"], "is active", false),
    ] {
        let output = node.run_cli(&line).await;
        let stdout = String::from_utf8_lossy(&output.stdout);
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(stdout.contains(expected) && stderr.contains(WARNING) == warns, "{line:?}: {stdout}{stderr}");
    }
}
