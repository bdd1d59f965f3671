//! Standard responses: found while one types, in the customer's language; changed at one place, there for every desk within a second, and
//! without a new version of the contact center.

use std::time::Duration;

use serde_json::json;

use crate::support::http::ask;
use crate::support::node::KEY;
use crate::support::wait::until_within;
use crate::support::{Agent, Customer, Node};

const FIRST: &str = "[response.refund]\nshortcut = \"ref\"\ntext.en = \"Dear {{ nick }}, your money comes.\"\n\
                     text.de = \"Guten Tag {{ nick }}, Ihr Geld kommt.\"\n";

#[tokio::test]
async fn a_changed_response_reaches_every_desk_and_leaves_the_center_as_it_was() {
    let node = Node::start().await;
    let url = format!("{}/v1/responses", node.staff());
    let put = |base: &str, text: &str| {
        ask("PUT", &url).bearer(KEY).header("if-match", base).text(text.to_owned()).send()
    };
    let choices = format!("{}/v1/choices", node.staff());
    let version = || async { ask("GET", &choices).bearer(KEY).send().await.good()["version"].clone() };
    let before = version().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let body = json!({"service": "support", "nick": "Zoë", "data": {"customer.language": "de-AT"}});
    let customer = Customer::create_with(&node, &body).await;
    let mut desk = ann.ready().await;
    ann.accept(&mut desk, &customer.session).await;
    let found = || async {
        let path = format!("/v1/responses?session={}&q=ref", customer.session);
        ann.ask("GET", &path).send().await.good()
    };

    assert_eq!(put("0", FIRST).await.good()["version"], 1);
    let first = found().await;
    assert_eq!(
        first["responses"],
        json!([{"name": "refund", "shortcut": "ref", "text": "Guten Tag Zoë, Ihr Geld kommt."}])
    );
    assert_eq!(put("\"1\"", &FIRST.replace("kommt", "ist da")).await.good()["version"], 2);
    let changed = || async {
        let found = found().await["responses"][0]["text"].clone();
        (found == "Guten Tag Zoë, Ihr Geld ist da.").then_some(())
    };
    until_within(Duration::from_secs(1), "every desk to have it", changed).await;

    let late = put("1", FIRST).await;
    assert_eq!((late.status, late.code().as_str()), (412, "version_conflict"));
    let broken = put("2", "[response.a]\ntext = \"{{ nick\"\n").await;
    assert_eq!(
        (broken.status, broken.text.contains("responses:1: response.a")),
        (422, true),
        "{}",
        broken.text
    );
    let text = ask("GET", &url).bearer(KEY).send().await.text;
    assert_eq!(text, FIRST.replace("kommt", "ist da"));
    assert_eq!(ann.ask("GET", "/v1/responses").send().await.status, 403, "agents answer with them");
    assert_eq!(version().await, before, "the contact center has no new version");
}

#[tokio::test]
async fn each_version_of_a_response_keeps_the_bytes_of_its_file() {
    let mut node = Node::start().await;
    let write = |name: &str, text: &str| std::fs::write(node.scratch().join(name), text).expect("written");
    let responses = async |arguments: &[&str]| {
        let output = node.command_line(&[&["responses"], arguments].concat()).await;
        let text = |bytes| String::from_utf8(bytes).expect("text");
        if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
    };
    for (path, why) in [("../terms.txt", "lies elsewhere"), ("terms.txt", "cannot be read")] {
        write("r.toml", &format!("[response.terms]\ntext = \"Here\"\nfile = \"{path}\"\n"));
        let refused = responses(&["apply", "r.toml"]).await.expect_err(path);
        assert!(refused.contains("r.toml:1: response.terms") && refused.contains(why), "{refused}");
    }
    let customer = Customer::create(&node, "support").await;
    let sent = async |id: &str| {
        let url = format!(
            "{}/v1/sessions/{}/response-files?response=terms&id={id}",
            node.staff(),
            customer.session
        );
        let seq = ask("POST", &url).bearer(KEY).send().await.good()["seq"].clone();
        let link = customer.ask("GET", &format!("/files/{seq}")).send().await.good();
        let url = format!("{}{}", node.public(), link["url"].as_str().expect("a link"));
        (seq, ask("GET", &url).send().await.text)
    };
    for terms in ["first", "second"] {
        write("terms.txt", terms);
        responses(&["apply", "r.toml"]).await.expect("applied");
        let first = sent(terms).await;
        assert_eq!((first.1.as_str(), &sent(terms).await), (terms, &first), "a repeat adds nothing");
        write("r.toml", &responses(&["show"]).await.expect("shown"));
    }
    std::fs::remove_file(node.scratch().join("terms.txt")).expect("removed");
    responses(&["diff", "r.toml"]).await.expect("what was shown needs no files beside it");
    responses(&["apply", "--version", "1"]).await.expect("applied");
    assert_eq!(sent("again").await.1, "first");

    node.kill();
    node.start_again().await;
    let text = ask("GET", &format!("{}/v1/responses", node.staff())).bearer(KEY).send().await.text;
    assert!(text.contains("[response.terms]"), "a node that starts has its responses: {text}");
}
