//! Standard responses: search while typing, selection by the customer's language, and changes that reach
//! every desk within a second without a new configuration version.

use std::time::Duration;

use holdfast_api::responses::{TemplateVars, find, read, read_change, read_stored};
use serde_json::json;

use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::{until, until_within};
use crate::support::{Agent, Customer, Node};

const SUPERVISOR_KEY: &str = "hk_fedcba9876543210fedcba9876543210fedcba9876543210fedcba9876543210";
const FIRST_DOCUMENT: &str = "[response.refund]\nshortcut = \"ref\"\ntext.en = \"Dear {{ nick }}, your money comes.\"\n\
                     text.de = \"Guten Tag {{ nick }}, Ihr Geld kommt.\"\n";

#[tokio::test]
async fn a_changed_response_reaches_every_desk_without_a_new_configuration_version() {
    let node = Node::start().await;
    let url = format!("{}/v1/responses", node.staff_url());
    let put = |base: &str, text: &str| {
        http_request("PUT", &url).bearer(API_KEY).header("if-match", base).text(text.to_owned()).send()
    };
    let choices = format!("{}/v1/choices", node.staff_url());
    let version =
        || async { http_request("GET", &choices).bearer(API_KEY).send().await.ok_json()["version"].clone() };
    let before = version().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let body = json!({"service": "support", "nick": "Zoë", "data": {"customer.language": "de-AT"}});
    let customer = Customer::create_with(&node, &body).await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &customer.session).await;
    let found = || async {
        let path = format!("/v1/responses?session={}&q=ref", customer.session);
        ann.request("GET", &path).send().await.ok_json()
    };

    assert_eq!(put("0", FIRST_DOCUMENT).await.ok_json()["version"], 1);
    let first = found().await;
    assert_eq!(
        first["responses"],
        json!([{"name": "refund", "shortcut": "ref", "language": "de", "text": "Guten Tag Zoë, Ihr Geld kommt."}])
    );
    assert_eq!(put("\"1\"", &FIRST_DOCUMENT.replace("kommt", "ist da")).await.ok_json()["version"], 2);
    let changed = || async {
        let found = found().await["responses"][0]["text"].clone();
        (found == "Guten Tag Zoë, Ihr Geld ist da.").then_some(())
    };
    until_within(Duration::from_secs(1), "every desk to have it", changed).await;

    let late = put("1", FIRST_DOCUMENT).await;
    assert_eq!((late.status, late.error_code().as_str()), (412, "version_conflict"));
    let broken = put("2", "[response.a]\ntext = \"{{ nick\"\n").await;
    assert_eq!(
        (broken.status, broken.text.contains("responses:1: response.a")),
        (422, true),
        "{}",
        broken.text
    );
    let text = http_request("GET", &url).bearer(API_KEY).send().await.text;
    assert_eq!(text, FIRST_DOCUMENT.replace("kommt", "ist da"));
    assert_eq!(ann.request("GET", "/v1/responses").send().await.status, 403, "agents answer with them");
    assert_eq!(version().await, before, "the contact center has no new version");
}

#[tokio::test]
async fn each_version_of_a_response_keeps_the_bytes_of_its_file() {
    let mut node = Node::start().await;
    let write =
        |name: &str, text: &str| std::fs::write(node.scratch_dir().join(name), text).expect("written");
    let responses = async |arguments: &[&str]| {
        let output = node.run_cli(&[&["responses"], arguments].concat()).await;
        let text = |bytes| String::from_utf8(bytes).expect("text");
        if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
    };
    for (path, why) in [("../terms.txt", "must be in the directory"), ("terms.txt", "cannot be read")] {
        write("r.toml", &format!("[response.terms]\ntext = \"Here\"\nfile = \"{path}\"\n"));
        let refused = responses(&["apply", "r.toml"]).await.expect_err(path);
        assert!(refused.contains("r.toml:1: response.terms") && refused.contains(why), "{refused}");
    }
    let customer = Customer::create(&node, "support").await;
    let sent = async |id: &str| {
        let url = format!(
            "{}/v1/sessions/{}/response-files?response=terms&id={id}",
            node.staff_url(),
            customer.session
        );
        let seq = http_request("POST", &url).bearer(API_KEY).send().await.ok_json()["seq"].clone();
        let link = customer.request("GET", &format!("/files/{seq}")).send().await.ok_json();
        let url = format!("{}{}", node.public_url(), link["url"].as_str().expect("a link"));
        (seq, http_request("GET", &url).send().await.text)
    };
    for terms in ["first", "second"] {
        write("terms.txt", terms);
        responses(&["apply", "r.toml"]).await.expect("applied");
        let first = sent(terms).await;
        assert_eq!((first.1.as_str(), &sent(terms).await), (terms, &first), "a retry adds nothing");
        write("r.toml", &responses(&["show"]).await.expect("shown"));
    }
    std::fs::remove_file(node.scratch_dir().join("terms.txt")).expect("removed");
    responses(&["diff", "r.toml"]).await.expect("what was shown needs no files beside it");
    responses(&["apply", "--version", "1"]).await.expect("applied");
    assert_eq!(sent("again").await.1, "first");

    node.kill();
    node.start_and_wait().await;
    let text =
        http_request("GET", &format!("{}/v1/responses", node.staff_url())).bearer(API_KEY).send().await.text;
    assert!(text.contains("[response.terms]"), "a node that starts has its responses: {text}");
}

async fn put_document(node: &Node, token: &str, base: u64, text: &str) -> HttpResponse {
    let url = format!("{}/v1/responses", node.staff_url());
    http_request("PUT", &url)
        .bearer(token)
        .header("if-match", &base.to_string())
        .text(text.to_owned())
        .send()
        .await
}

#[tokio::test]
async fn a_supervisor_cannot_read_or_take_the_responses_and_files_of_another_unit() {
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, SUPERVISOR_KEY.as_bytes());
    let hash: String = hash.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    let key = format!("[key.lead]\nkey_sha256 = \"{hash}\"\nroles = [\"supervisor\"]\nunits = [\"demo\"]\n");
    let node =
        NodePlan::new().center(&format!("{}{key}[unit.bank]\ntitle = \"Bank\"\n", center())).start().await;
    let secret = format!("{:032x}-5", 0xbad);
    let terms = format!("{:032x}-5", 0x600d);
    let all = format!(
        "files = {{ \"rates.pdf\" = \"{secret}\", \"terms.pdf\" = \"{terms}\" }}\n\
         # Bank only.\n[response.rates]\nunits = [\"bank\"]\ntext.en = \"Bank rates\"\nfile = \"rates.pdf\"\n\
         [response.rates.content]\ntype = \"list\"\nitems = [{{ id = \"a\", title = \"Bank\" }}]\n\
         [response.terms]\ntext = \"Terms\"\nfile = \"terms.pdf\"\n"
    );
    put_document(&node, API_KEY, 0, &all).await.ok_json();
    let get = async |token: &str, path: &str| {
        http_request("GET", &format!("{}/v1/responses{path}", node.staff_url()))
            .bearer(token)
            .send()
            .await
            .text
    };
    for path in ["", "/entries"] {
        let seen = get(SUPERVISOR_KEY, path).await.to_lowercase();
        assert!(
            seen.contains("terms") && !["bank", "rates", "bad-5"].iter().any(|word| seen.contains(word)),
            "{seen}"
        );
    }

    let own = get(SUPERVISOR_KEY, "").await;
    let adding =
        |file: &str| format!("{own}[response.mine]\nunits = [\"demo\"]\ntext = \"x\"\nfile = \"{file}\"\n");
    let by_id = adding("copy.pdf").replacen('{', &format!("{{ \"copy.pdf\" = \"{secret}\","), 1);
    assert_eq!(put_document(&node, SUPERVISOR_KEY, 1, &by_id).await.status, 403);
    assert_eq!(put_document(&node, SUPERVISOR_KEY, 1, &adding("rates.pdf")).await.status, 422);
    let entry = format!("{}/v1/responses/entries?name=rates", node.staff_url());
    assert_eq!(
        http_request("DELETE", &entry).bearer(SUPERVISOR_KEY).header("if-match", "1").send().await.status,
        403
    );

    put_document(&node, SUPERVISOR_KEY, 1, &adding("terms.pdf")).await.ok_json();
    let before = read("r", &all).unwrap();
    let mut after = read("r", &get(API_KEY, "").await).unwrap();
    assert!(after.remove("mine").is_some());
    assert_eq!(after, before, "the other unit keeps its response and its file");
}

#[tokio::test]
async fn templates_are_checked_when_saved_and_an_empty_file_warns() {
    let node = Node::start().await;
    for (text, message) in [
        (format!("{{{{ {}1 }}}}", "-".repeat(7_200)), "limit exceeded"),
        (format!("{{{{ nick{} }}}}", "|e".repeat(10_800)), "limit exceeded"),
        ("{{ 'x' * 1500000 }}".to_owned(), "limit exceeded"),
        ("Hello {{ nik }}".to_owned(), "did you mean `nick`?"),
        ("I am {{ agent.name }}".to_owned(), "unknown field `agent.name`"),
    ] {
        let answer = put_document(&node, API_KEY, 0, &format!("[response.a]\ntext = \"{text}\"\n")).await;
        assert!(answer.status == 422 && answer.text.contains(message), "{}", answer.text);
    }
    let failing = "[response.a]\ntext = \"{{ 1 // (customer.count | length) }}\"\n";
    assert_eq!(put_document(&node, API_KEY, 0, failing).await.ok_json(), json!({"version": 1}));
    let customer = Customer::create(&node, "support").await;
    let url = format!("{}/v1/responses?session={}", node.staff_url(), customer.session);
    for _ in 0..2 {
        http_request("GET", &url).bearer(API_KEY).send().await.ok_json();
    }
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    assert!(metrics.contains("holdfast_template_failures_total{source=\"response\"} 2"), "{metrics}");

    assert!(put_document(&node, API_KEY, 1, "# nothing\n").await.ok_json()["warnings"][0].is_string());
    until("the warning", || async { node.log().contains("an empty file removed").then_some(()) }).await;
    assert_eq!(node.log().matches("response.a").count(), 1, "the failure is logged once");
    put_document(&node, API_KEY, 2, FIRST_DOCUMENT).await.ok_json();
    std::fs::write(node.scratch_dir().join("empty.toml"), "").expect("written");
    let output = node.run_cli(&["responses", "apply", "empty.toml"]).await;
    assert!(output.status.success() && String::from_utf8_lossy(&output.stderr).contains("apply --version 3"));
}

#[test]
fn stored_responses_over_the_limits_load_and_are_listed_as_written() {
    let entry = |number: usize, text: &str| format!("[response.r{number:03}]\ntext = \"{text}\"\n");
    let mut text: String = (0..498).map(|number| entry(number, "{{ 'x' * 1500000 }}")).collect();
    text += &entry(498, &format!("{{{{ {}1 }}}}", "-".repeat(7_200)));
    text += &entry(499, "Hello{{ ' ' ~ nik if nik }}!");
    let stored = read_stored(&text).expect("it loads");
    let listing = find(&stored, &[], "", &TemplateVars::default(), 500);
    assert_eq!((listing.matches.len(), listing.failures.len()), (500, 499));
    assert_eq!(
        (listing.matches[0].text.as_str(), listing.matches[499].text.as_str()),
        ("{{ 'x' * 1500000 }}", "Hello!")
    );
    assert!(
        read_change("r", &(text + &entry(500, "New")), &stored).is_ok(),
        "they do not block other changes"
    );

    let large: String = (0..500).map(|number| entry(number, "{{ 'x' * 60000 }}")).collect();
    let listing = find(&read_stored(&large).expect("it loads"), &[], "", &TemplateVars::default(), 500);
    assert!(listing.matches.iter().map(|found| found.text.len()).sum::<usize>() < 2_200_000);
}

#[test]
fn search_ignores_accents_case_width_and_punctuation() {
    let text = "[response.a]\ntext = \"Su envío sale hoy.\"\n[response.b]\ntext = \"İade alındı.\"\n\
                [response.c]\ntext = \"Große Straße, 退款 👍\"\nshortcut = \"+1\"\ncategory = \"Réclamations\"\n";
    let responses = read("r", text).expect("responses");
    for (query, name) in [
        ("ENVIO", "a"),
        ("envío, sale", "a"),
        ("iade alindi", "b"),
        ("ＳＴＲＡＳＳＥ", "c"),
        ("退款", "c"),
        ("👍", "c"),
        ("+1", "c"),
        ("reclam", "c"),
    ] {
        let found = find(&responses, &[], query, &TemplateVars::default(), 20).matches;
        assert_eq!(found.iter().map(|found| found.name.as_str()).collect::<Vec<_>>(), [name], "{query}");
    }
}

const MACRO: &str = "[response.done]\nadd_tags = [\"refund\"] # Kept.\nthen = \"complete\"\n";

#[tokio::test]
async fn a_macro_needs_no_text_and_an_edit_without_effects_keeps_them() {
    let node = Node::start().await;
    put_document(&node, API_KEY, 0, MACRO).await.ok_json();
    let customer = Customer::create_with(&node, &json!({"service": "support", "nick": "Zoë Li"})).await;
    let get = |path: &str| {
        http_request("GET", &format!("{}/v1/responses{path}", node.staff_url())).bearer(API_KEY).send()
    };
    let search = format!("?session={}", customer.session);
    let found = get(&search).await.ok_json()["responses"][0].clone();
    assert_eq!((&found["text"], &found["effects"]["then"]), (&json!(""), &json!("complete")));

    let url = format!("{}/v1/responses/entries?name=done", node.staff_url());
    let put = |base: &str, body: serde_json::Value| {
        http_request("PUT", &url).bearer(API_KEY).header("if-match", base).json(&body).send()
    };
    put("1", json!({"text": {"": "Hi {{ first_name }}"}})).await.ok_json();
    let found = get(&search).await.ok_json()["responses"][0].clone();
    assert_eq!((&found["text"], &found["effects"]["add_tags"]), (&json!("Hi Zoë"), &json!(["refund"])));
    for (effects, why) in [
        (json!({}), "`text` is empty"),
        (json!({"agent": "ann", "queue": "support"}), "not to both"),
        (json!({"agent": "ann", "then": "complete"}), "assign and complete"),
        (json!({"add_tags": ["a"], "remove_tags": ["a"]}), "the same tag"),
        (json!({"then": "snooze", "snooze_hours": 721}), "1 to 720"),
    ] {
        let rejected = put("2", json!({"text": {}, "effects": effects})).await;
        assert!(rejected.status == 422 && rejected.text.contains(why), "{}", rejected.text);
    }
    put("2", json!({"text": {}, "effects": {"add_tags": ["refund"], "agent": "ann"}})).await.ok_json();
    assert_eq!(get("").await.text, MACRO.replace("then = \"complete\"", "agent = \"ann\""));
}

#[tokio::test]
async fn removing_a_tag_that_a_macro_adds_is_warned_about() {
    let node = NodePlan::new().center(&format!("{}[tag.settled]\n", center())).start().await;
    let put = http_request("PUT", &format!("{}/v1/responses", node.staff_url()))
        .bearer(API_KEY)
        .header("if-match", "0");
    put.text("response.done = { add_tags = ['settled'] }".to_owned()).send().await.ok_json();
    std::fs::write(node.scratch_dir().join("next.toml"), center()).expect("written");
    let output = node.run_cli(&["apply", "next.toml"]).await;
    let warnings = String::from_utf8_lossy(&output.stderr);
    assert!(warnings.contains("tag.settled") && warnings.contains("the macro `done` needs it"), "{output:?}");
}
