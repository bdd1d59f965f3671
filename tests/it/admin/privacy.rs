//! Legal holds, erasure requests, certificates, replay and retention, through the API and the command line.

use std::process::Command;

use jiff::Timestamp;
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use serde_json::{Value, json};

use super::support::{account_toml, admin, audit_entries, start};
use crate::reports::support::{column, get, period_around_now, report, wait_for_total};
use crate::support::http::HttpResponse;
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell};

fn key_client(node: &Node) -> Agent {
    Agent::with_token(node, API_KEY)
}

async fn post(node: &Node, path: &str, body: Value) -> HttpResponse {
    admin(node, "POST", &format!("/v1/admin/{path}")).json(&body).send().await
}

/// An open conversation in which `name` has written, and its contact.
pub async fn open_chat(node: &Node, service: &str, name: &str) -> (Customer, String) {
    let body =
        json!({"service": service, "nick": "Cleo", "contact": {"email": format!("{name}@example.com")}});
    let customer = Customer::create_with(node, &body).await;
    customer.send("m1", &format!("I am {name}")).await.ok_json();
    let contact = until("the contact", || async {
        let session = get(&key_client(node), &format!("/v1/sessions/{}", customer.session)).await;
        session["head"]["contact_id"].as_str().filter(|id| *id != customer.session).map(str::to_owned)
    });
    let contact = contact.await;
    (customer, contact)
}

/// A stopped conversation and its contact.
pub async fn stopped_chat(node: &Node, service: &str, name: &str) -> (String, String) {
    let (customer, contact) = open_chat(node, service, name).await;
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let path = format!("/v1/sessions/{}", customer.session);
    until("the stop", || async { (get(&key_client(node), &path).await["state"] == "stopped").then_some(()) })
        .await;
    (customer.session, contact)
}

pub(super) async fn read_statuses(node: &Node, sessions: &[&String]) -> Vec<u16> {
    let mut statuses = Vec::new();
    for session in sessions {
        statuses.push(admin(node, "GET", &format!("/v1/sessions/{session}/events")).send().await.status);
    }
    statuses
}

/// Requests an erasure with the preview's count, and returns the request's path.
pub async fn request_erasure(node: &Node, mut body: Value) -> String {
    let preview = until("the contact backfill", || async {
        let preview = post(node, "erasures?dry_run=true", body.clone()).await;
        (preview.status != 409).then(|| preview.ok_json())
    });
    let count = preview.await["count"].clone();
    (body["confirmed_count"], body["reference"]) = (count, json!("DSR-1"));
    let accepted = post(node, "erasures", body).await;
    assert_eq!(accepted.status, 202, "{}", accepted.json());
    format!("/v1/admin/erasures/{}", accepted.json()["id"].as_str().expect("an id"))
}

pub async fn wait_for_status(node: &Node, request: &str, status: &str) -> Value {
    until(status, || async {
        Some(get(&key_client(node), request).await).filter(|found| found["status"] == status)
    })
    .await
}

async fn search_total(node: &Node, word: &str) -> Value {
    admin(node, "GET", &format!("/v1/records?q={word}")).send().await.json()["total"].take()
}

/// The exit code and the output of a command.
async fn run(node: &Node, line: &str) -> (Option<i32>, String) {
    let output = node.run_cli(&line.split(' ').collect::<Vec<_>>()).await;
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

#[tokio::test]
async fn a_contact_is_erased_except_what_is_held_and_the_reports_stay() {
    let node =
        start(&format!("[unit.other]\ntitle = \"Other\"\n{}", account_toml("ada", "admin", "other"))).await;
    let (first, contact) = stopped_chat(&node, "support", "quokka").await;
    let (held, _) = stopped_chat(&node, "sales", "quokka").await;
    let (other, _) = stopped_chat(&node, "support", "wombat").await;
    until("the index", || async { (search_total(&node, "quokka").await == 2).then_some(()) }).await;
    let (open, _) = open_chat(&node, "support", "quokka").await;

    let elsewhere = Agent::sign_in(&node, "ada").await;
    let hold = json!({"session": held, "reference": "LIT-1"});
    let hold = elsewhere.request("POST", "/v1/admin/holds").json(&hold).send().await.ok_json();
    assert_eq!((&hold["hold"]["placed_by"], &hold["already_erasing"]), (&json!("agent:ada"), &json!([])));
    let request = request_erasure(&node, json!({"contact_id": contact})).await;
    let partial = wait_for_status(&node, &request, "partial").await;
    assert_eq!((&partial["erased"], &partial["held"]), (&json!(2), &json!(1)));
    assert_eq!(read_statuses(&node, &[&first, &open.session, &held, &other]).await, [410, 410, 200, 200]);
    assert_eq!(open.send("m2", "still there?").await.error_code(), "session_erased");
    assert_eq!(
        admin(&node, "GET", &format!("/v1/contacts/{contact}")).send().await.error_code(),
        "no_contact"
    );
    assert_eq!(search_total(&node, "quokka").await, 1);
    until("the metrics of a held request", || async {
        let page = node.ops_request("GET", "/metrics").send().await.text;
        let has = |line| page.contains(&format!("holdfast_erasures_{line}\n"));
        ["open 0", "failing 0", "held 1"].into_iter().all(has).then_some(())
    })
    .await;

    // The open conversation was erased before the change feed could report its end.
    wait_for_total(&key_client(&node), "", "closed", 4).await;
    let totals = report(&key_client(&node), "").await["total"].take();
    let release = format!("/v1/admin/holds/{}", hold["hold"]["id"].as_str().expect("an id"));
    assert_eq!(admin(&node, "DELETE", &release).send().await.status, 204);
    assert_eq!(wait_for_status(&node, &request, "complete").await["certificates"], 2);
    wait_for_status(&node, &request_erasure(&node, json!({"session": other})).await, "complete").await;
    assert_eq!(read_statuses(&node, &[&held, &other]).await, [410, 410]);
    assert_eq!(search_total(&node, "quokka").await, 0);
    let period = period_around_now().replace("from=", "--from ").replace("&to=", " --to ");
    assert_eq!(run(&node, &format!("statistics rebuild {period}")).await.0, Some(0));
    assert_eq!(report(&key_client(&node), "").await["total"], totals);

    let entries = json!(audit_entries(&node, &format!("object={contact}&action=erasure_certify")).await);
    assert_eq!(column(&entries, "/actor"), json!(["system", "system"]));
    let entries = json!(audit_entries(&node, &format!("object={held}&action=hold_release")).await);
    assert_eq!(column(&entries, "/outcome"), json!(["done", "requested"]));
    let metrics = node.ops_request("GET", "/metrics").send_raw().await.2;
    assert!(
        String::from_utf8_lossy(&metrics)
            .contains(r#"holdfast_erased_total{kind="conversation",why="request"} 4"#)
    );
    certificates_verify_unless_altered(&node, &request).await;
    bad_requests_are_explained(&node, &first).await;
}

async fn certificates_verify_unless_altered(node: &Node, request: &str) {
    let response = get(&key_client(node), &format!("{request}/certificate")).await;
    let jws = response["certificate"].as_str().expect("a string");
    let earlier = response["earlier"][0].as_str().expect("a string");
    let public_key = get(&key_client(node), "/v1/admin/erasure-key").await;
    let mut validation = Validation::new(Algorithm::EdDSA);
    validation.required_spec_claims.clear();
    let jwk =
        DecodingKey::from_jwk(&serde_json::from_value(public_key.clone()).expect("a JWK")).expect("a key");
    let statement = jsonwebtoken::decode::<Value>(jws, &jwk, &validation).expect("a valid signature").claims;
    assert_eq!((&statement["conversations"], &statement["search_pending"]), (&json!(3), &json!([])));

    // The earlier statement under the later signature.
    let altered =
        format!("{}.{}", earlier.rsplit_once('.').expect("a JWS").0, jws.rsplit_once('.').expect("a JWS").1);
    for (name, text) in [
        ("good.jws", jws),
        ("altered.jws", &altered),
        ("key.pem", public_key["pem"].as_str().expect("a string")),
    ] {
        std::fs::write(node.scratch_dir().join(name), text).expect("written");
    }
    for (arguments, code, expected) in [
        ("good.jws --public-key key.pem", 0, "\"status\": \"complete\""),
        ("altered.jws --public-key key.pem", 1, "the signature is invalid"),
        ("good.jws --public-key good.jws", 2, "expected an Ed25519 public key"),
        ("missing.jws --public-key key.pem", 2, "cannot read missing.jws"),
    ] {
        let (status, output) = run(node, &format!("erasure verify {arguments}")).await;
        assert!(status == Some(code) && output.contains(expected), "{arguments}: {status:?} {output}");
    }
}

async fn bad_requests_are_explained(node: &Node, erased: &str) {
    let (session, _) = stopped_chat(node, "support", "numbat").await;
    let confirmed = json!({"session": session, "reference": "DSR-2", "confirmed_count": 1});
    assert_eq!(post(node, "erasures?dry_run=true", confirmed.clone()).await.status, 200);
    for (path, body, code) in [
        ("erasures?dry_run", confirmed.clone(), "malformed_query"),
        ("erasures?dryrun=true", confirmed.clone(), "malformed_query"),
        ("erasures?dry_run=maybe", confirmed, "malformed_query"),
        ("retention/passes?dry_run=true", json!({}), "malformed_query"),
        ("erasures", json!({"session": session, "reference": "DSR-2"}), "malformed_field"),
        (
            "erasures",
            json!({"session": session, "reference": "DSR-2", "confirmed_count": 2}),
            "erasure_changed",
        ),
        ("erasures?dry_run=true", json!({"session": erased}), "session_erased"),
        ("erasures?dry_run=true", json!({"contact_id": "numbat@example.com"}), "malformed_field"),
        ("holds", json!({"service": "suport", "reference": "LIT-2"}), "no_service"),
        ("holds", json!({"contact_id": "numbat@example.com", "reference": "LIT-2"}), "malformed_field"),
        ("retention/confirm-date", json!({"date": "2001-01-01"}), "malformed_field"),
    ] {
        assert_eq!(post(node, path, body.clone()).await.error_code(), code, "{path} {body}");
    }
    assert_eq!(admin(node, "GET", "/v1/admin/erasures/1").send().await.error_code(), "no_erasure");
    assert_eq!(admin(node, "DELETE", "/v1/admin/holds/1").send().await.error_code(), "no_hold");
    assert_eq!(
        get(&key_client(node), "/v1/admin/erasures").await["erasures"].as_array().expect("a list").len(),
        2
    );
    assert!(!json!(audit_entries(node, "").await).to_string().contains("numbat"));
}

#[tokio::test]
async fn a_replay_erases_what_a_restored_backup_brought_back() {
    let mut node = start("").await;
    let (erased, contact) = stopped_chat(&node, "support", "quokka").await;
    let (held, _) = stopped_chat(&node, "support", "quokka").await;
    let backup = node.scratch_dir().join("backup");
    node.stop().await;
    assert!(Command::new("cp").arg("-a").arg(node.data_dir()).arg(&backup).status().unwrap().success());
    node.start_and_wait().await;
    let hold = post(&node, "holds", json!({"session": held, "reference": "LIT-1"})).await.ok_json();
    let request = request_erasure(&node, json!({"contact_id": contact})).await;
    wait_for_status(&node, &request, "partial").await;
    assert_eq!(run(&node, "erasure export saved.jsonl").await.0, Some(0));

    node.stop().await;
    std::fs::remove_dir_all(node.data_dir()).unwrap();
    std::fs::rename(backup, node.data_dir()).unwrap();
    std::fs::remove_dir_all(node.scratch_dir().join("data-decisions")).unwrap();
    assert_eq!(run(&node, "store restore --without-log --data data").await.0, Some(0));
    node.start_and_wait().await;
    let saved = std::fs::read_to_string(node.scratch_dir().join("saved.jsonl")).unwrap();
    std::fs::write(node.scratch_dir().join("cut.jsonl"), &saved[..saved.len() - 50]).expect("written");
    let (status, output) = run(&node, "erasure replay cut.jsonl").await;
    assert!(
        status == Some(2) && output.contains("line 3") && output.contains("nothing was replayed"),
        "{output}"
    );
    assert_eq!(read_statuses(&node, &[&erased, &held]).await, [200, 200]);

    for expected in ["1 restored, 0 already present", "0 restored, 1 already present"] {
        let (status, output) = run(&node, "erasure replay saved.jsonl").await;
        assert!(status == Some(0) && output.contains(expected) && output.contains("1 partial"), "{output}");
        assert!(!output.contains("had erased"), "{output}");
        assert_eq!(read_statuses(&node, &[&erased, &held]).await, [410, 200]);
        assert_eq!(admin(&node, "GET", &format!("/v1/contacts/{contact}")).send().await.status, 404);
        assert_eq!(get(&key_client(&node), "/v1/admin/holds").await["holds"], json!([hold["hold"]]));
        assert_eq!(get(&key_client(&node), &request).await["certificates"], 2);
    }
}

#[tokio::test]
async fn a_replay_names_the_request_whose_erased_data_a_later_hold_keeps() {
    let mut node = start("").await;
    let (session, contact) = stopped_chat(&node, "support", "quokka").await;
    let backup = node.scratch_dir().join("backup");
    node.stop().await;
    assert!(Command::new("cp").arg("-a").arg(node.data_dir()).arg(&backup).status().unwrap().success());
    node.start_and_wait().await;
    let request = request_erasure(&node, json!({"contact_id": contact})).await;
    let id = wait_for_status(&node, &request, "complete").await["id"].take();
    let hold = post(&node, "holds", json!({"service": "support", "reference": "LIT-1"})).await.ok_json();
    assert_eq!(run(&node, "erasure export saved.jsonl").await.0, Some(0));

    node.stop().await;
    std::fs::remove_dir_all(node.data_dir()).unwrap();
    std::fs::rename(backup, node.data_dir()).unwrap();
    std::fs::remove_dir_all(node.scratch_dir().join("data-decisions")).unwrap();
    assert_eq!(run(&node, "store restore --without-log --data data").await.0, Some(0));
    node.start_and_wait().await;
    let (status, output) = run(&node, "erasure replay saved.jsonl").await;
    let warning = format!("request {} had erased (conversations: 1", id.as_str().unwrap());
    assert!(status == Some(0) && output.contains(&warning), "{output}");
    assert_eq!(read_statuses(&node, &[&session]).await, [200]);

    let path = format!("/v1/admin/holds/{}", hold["hold"]["id"].as_str().unwrap());
    admin(&node, "DELETE", &path).send().await.ok_json();
    until("the erasure", || async { (read_statuses(&node, &[&session]).await == [410]).then_some(()) }).await;
}

/// Gives the service `support` a period of one second.
async fn shorten_retention(node: &Node, privacy: &str) {
    let text =
        crate::support::node::center().replace("[service.support]\n", "[service.support]\nkeep = \"1s\"\n");
    std::fs::write(node.scratch_dir().join("short.toml"), format!("{text}\n[privacy]\n{privacy}"))
        .expect("written");
    let (status, output) = run(node, "apply short.toml").await;
    assert_eq!(status, Some(0), "{output}");
}

async fn run_pass(node: &Node) -> Value {
    assert_eq!(admin(node, "POST", "/v1/admin/retention/passes").send().await.status, 202);
    until("the pass", || async {
        Some(get(&key_client(node), "/v1/admin/retention").await)
            .filter(|status| status["pass_requested"] == false)
    })
    .await
}

#[tokio::test]
async fn retention_erases_expired_conversations_and_contacts_after_the_delay() {
    let node = start("").await;
    let (expired, contact) = stopped_chat(&node, "support", "quokka").await;
    let (held, held_contact) = stopped_chat(&node, "support", "wombat").await;
    let ((sales, _), (open, _)) =
        (stopped_chat(&node, "sales", "numbat").await, open_chat(&node, "support", "bilby").await);
    let all = [&expired, &held, &sales, &open.session];
    post(&node, "holds", json!({"contact_id": held_contact, "reference": "LIT-1"})).await.ok_json();
    shorten_retention(&node, "").await;
    let rule = run_pass(&node).await["rules"][0].take();
    assert_eq!(
        (&rule["service"], &rule["keep"], &rule["pending"]["keep"]),
        (&json!("support"), &Value::Null, &json!("1s"))
    );
    assert_eq!(read_statuses(&node, &all).await, [200; 4]);

    shorten_retention(&node, "retention_delay = \"0s\"\ncontacts_keep = \"1s\"").await;
    until("the contact to expire", || async {
        run_pass(&node).await;
        (admin(&node, "GET", &format!("/v1/contacts/{contact}")).send().await.status == 404).then_some(())
    })
    .await;
    assert_eq!(read_statuses(&node, &all).await, [410, 200, 200, 200]);
    wait_for_total(&key_client(&node), "", "closed", 3).await;
    assert_eq!(search_total(&node, "quokka").await, 0);
    let passes = json!(audit_entries(&node, "action=retention_pass").await).to_string();
    assert!(passes.contains("1 conversations, "), "{passes}");
}

#[tokio::test]
async fn the_commands_of_the_guides_work() {
    let node = start("").await;
    let (session, contact) = stopped_chat(&node, "support", "quokka").await;
    let desk = Shell::new()
        .env("HOLDFAST_OPS_URL", &node.ops_url())
        .env("HOLDFAST_KEY", API_KEY)
        .env("CONTACT", &contact);
    let guides = concat!(
        include_str!("../../../docs/administration/erasure.md"),
        include_str!("../../../docs/administration/retention.md")
    );
    if !desk.run_document(guides, &[("2027-01-31", &Timestamp::now().to_string()[..10])]).await {
        return;
    }
    assert_eq!(read_statuses(&node, &[&session]).await, [410]);
}

#[tokio::test]
async fn the_change_feed_lists_erased_conversations_without_personal_data() {
    let node = start("").await;
    let (stopped, contact) = stopped_chat(&node, "support", "quokka").await;
    let (open, _) = open_chat(&node, "support", "quokka").await;
    let first = get(&key_client(&node), "/v1/records?changed_since=2100-01-01").await;
    let path = format!("/v1/records?changed_since={}", first["next_changed_since"].as_str().expect("a time"));
    wait_for_status(&node, &request_erasure(&node, json!({"contact_id": contact})).await, "complete").await;

    let page = get(&key_client(&node), &path).await;
    let erased = page["erased"].as_array().expect("a list");
    for session in [&stopped, &open.session] {
        assert!(erased.contains(&json!({"session": session, "state": "erased"})), "{page}");
    }
    assert!(!page.to_string().contains("quokka"), "{page}");
}
