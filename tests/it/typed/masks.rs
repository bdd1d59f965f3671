//! Tests that card and account numbers are masked in the store and in responses, even after a retry. Also
//! covers `holdfast mask test`.

use std::path::Path;

use serde_json::{Value, json};

use crate::support::customer::texts;
use crate::support::http::http_request;
use crate::support::node::{center, holdfast, run};
use crate::support::{Agent, Customer, Node};

const CARD: &str = "4111111111111111";
const ARABIC_CARD: &str = "٤١١١ ١١١١ ١١١١ ١١١١";
const IBAN: &str = "DE89370400440532013000";
/// A text that no rule masks. Finding this text in the data directory proves that `any_file_contains` can find stored
/// text.
const UNMASKED_TEXT: &str = "Xyzzyq7";

fn any_file_contains(folder: &Path, wanted: &str) -> bool {
    let entries = std::fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    entries.into_iter().any(|path| match path.is_dir() {
        true => any_file_contains(&path, wanted),
        false => {
            let bytes = std::fs::read(&path).expect("the read should succeed");
            bytes.windows(wanted.len()).any(|part| part == wanted.as_bytes())
        }
    })
}

#[tokio::test]
async fn the_rest_of_a_number_and_its_security_code_are_masked_in_later_messages() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let messages = [
        ("it is 5555 5555", "it is 5555 5555"),
        ("5555 4444", "**** ****"),
        ("737", "***"),
        ("CVC 737", "CVC ***"),
    ];
    for (at, (typed, shown)) in messages.into_iter().enumerate() {
        let id = format!("m{at}");
        let first = customer.send(&id, typed).await.ok_json();
        assert_eq!(customer.send(&id, typed).await.ok_json()["seq"], first["seq"], "a retry");
        let events = customer.events().await;
        assert_eq!(events.iter().find(|event| event["seq"] == first["seq"]).expect("it")["text"], shown);
    }
}

#[tokio::test]
async fn a_text_file_is_masked_before_it_is_stored() {
    let mut node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "support").await;
    ann.accept(&mut desk, &customer.session).await;
    let download = async |seq: &Value| {
        let link = customer.request("GET", &format!("/files/{seq}")).send().await.ok_json();
        http_request("GET", &format!("{}{}", node.public_url(), link["url"].as_str().expect("a path")))
            .send_raw()
            .await
            .2
    };
    // The card number crosses the edge of the first block.
    let filler = format!("{UNMASKED_TEXT}{}\n", " ".repeat(65_520));
    let file = |card: &str, iban: &str| format!("{filler}{card}\n{iban}\n{filler}").into_bytes();
    let sent = customer.request("POST", "/files?name=a.txt").body(file(CARD, IBAN)).send().await.ok_json();
    assert!(download(&sent["seq"]).await == file("************1111", &"*".repeat(IBAN.len())));

    let own = "DE02120300000000202051";
    let path = format!("/v1/sessions/{}/files?name=invoice.csv", customer.session);
    let sent = ann.request("POST", &path).body(file(CARD, own)).send().await.ok_json();
    assert!(download(&sent["seq"]).await == file("************1111", own));
    assert!(node.stop().await.success());
    assert!(
        any_file_contains(&node.data_dir(), UNMASKED_TEXT)
            && !any_file_contains(&node.data_dir(), CARD)
            && !any_file_contains(&node.data_dir(), IBAN)
    );
}

#[tokio::test]
async fn card_and_account_numbers_are_never_stored() {
    let mut node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let creation = json!({
        "service": "support", "nick": format!("Kim {CARD}"), "text": format!("{UNMASKED_TEXT} {ARABIC_CARD}"),
        "contact": {"account": IBAN}, "data": {"customer.card": CARD},
    });
    let customer = Customer::create_with(&node, &creation).await;
    ann.accept(&mut desk, &customer.session).await;
    let first = customer.send("m1", &format!("my card: {CARD}, thanks")).await.ok_json();
    let post = |below: &str, body: Value| customer.request("POST", below).json(&body).send();
    post("/notices", json!({"kind": "url", "url": format!("https://example.com/?c={CARD}")})).await.ok_json();
    post("/data", json!({"set": {"customer.iban": IBAN}})).await.ok_json();
    let note = json!({"id": "n1", "text": format!("said {IBAN}")});
    ann.request("POST", &format!("/v1/sessions/{}/notes", customer.session))
        .json(&note)
        .send()
        .await
        .ok_json();

    let again = customer.send("m1", &format!("my card: {CARD}, thanks")).await.ok_json();
    assert_eq!((&again["seq"], &again["repeated"]), (&first["seq"], &json!(true)), "{again}");
    let events = customer.events().await;
    assert!(texts(&events).contains(&"my card: ************1111, thanks".to_owned()), "{events:?}");
    let event = events.iter().find(|event| event["seq"] == first["seq"]).expect("the message");
    assert_eq!(event["masked"], 1, "{event}");

    assert!(node.stop().await.success());
    assert!(any_file_contains(&node.data_dir(), UNMASKED_TEXT), "unmasked text must be found");
    for number in [CARD, ARABIC_CARD, IBAN] {
        assert!(!any_file_contains(&node.data_dir(), number) && !node.log().contains(number), "{number}");
    }
}

#[tokio::test]
async fn a_custom_rule_can_be_tested_before_it_is_applied() {
    let folder = tempfile::tempdir().expect("a folder");
    let write =
        |name: &str, text: &str| std::fs::write(folder.path().join(name), text).expect("a writable file");
    let mask = |arguments: &[&str]| {
        let mut command = holdfast();
        command.args(["mask", "test"]).args(arguments).current_dir(folder.path());
        run(command)
    };
    write("said.txt", "I am KD-12345678\nmy card is 4111 1111 1111 1111\n");
    let built_in = mask(&["said.txt"]).await;
    let shown = |output: &std::process::Output| String::from_utf8_lossy(&output.stdout).into_owned();
    assert_eq!(shown(&built_in), "I am KD-12345678\nmy card is **** **** **** 1111\n");

    let own = "\n[mask.customer-number]\npattern = 'KD-\\d{8}'\nreplace = \"[customer number]\"\n\
               [service.claims]\nunit = \"demo\"\nqueue = \"support\"\n";
    write("center.toml", &format!("{}{own}", center()));
    let unused = mask(&["--center", "center.toml", "--service", "claims", "said.txt"]).await;
    let why = String::from_utf8_lossy(&unused.stderr).into_owned();
    assert!(unused.status.code() == Some(2) && why.contains("is not used"), "{why}");

    write("center.toml", &format!("{}{own}masks = [\"customer-number\"]\n", center()));
    write("wanted.txt", "I am [customer number]\nmy card is 4111 1111 1111 1111\n");
    let arguments = ["--center", "center.toml", "--service", "claims", "--expect", "wanted.txt", "said.txt"];
    assert_eq!(mask(&arguments).await.status.code(), Some(0));
    write("wanted.txt", "I am KD-12345678\n");
    let other = mask(&arguments).await;
    assert_eq!(other.status.code(), Some(1));
    assert!(shown(&other).contains("line 1") && shown(&other).contains("line 2"), "{}", shown(&other));
}

#[tokio::test]
async fn keys_and_urls_are_masked_and_every_write_reports_it() {
    let mut node = Node::start().await;
    let creation = json!({"service": "support", "text": CARD, "contact": {CARD: "a"}});
    for repeated in [false, true] {
        let create = http_request("POST", &format!("{}/v1/sessions", node.public_url()));
        let created = create
            .header("idempotency-key", "0123456789abcdef0123456789")
            .json(&creation)
            .send()
            .await
            .ok_json();
        assert_eq!((&created["masked"], &created["repeated"]), (&json!(2), &json!(repeated)), "{created}");
    }
    let customer = Customer::create(&node, "support").await;
    let url = |card: &str| json!({"id": card, "kind": "url", "url": format!("https://example.com/?c={}", ["4111", "1111", "1111", "1111"].join(card))});
    for (path, body) in [
        ("/messages", json!({"id": "m", "text": CARD})),
        ("/data", json!({"id": "d", "set": {format!("customer.{CARD}"): "a"}})),
        ("/notices", url("%20")),
        ("/notices", url("+")),
    ] {
        for repeated in [false, true] {
            let written = customer.request("POST", path).json(&body).send().await.ok_json();
            assert_eq!((&written["masked"], &written["repeated"]), (&json!(1), &json!(repeated)), "{body}");
        }
    }
    assert_eq!(customer.send("plain", UNMASKED_TEXT).await.ok_json().get("masked"), None);
    let mut socket = customer.socket(0).await.expect("a socket");
    assert!(socket.send(&json!({"op": "send", "id": "w", "text": IBAN})).await);
    let masked = socket.find(|frame| (frame["ack"]["id"] == "w").then(|| frame["ack"]["masked"].clone()));
    assert_eq!(masked.await, 1);

    assert!(node.stop().await.success());
    assert!(any_file_contains(&node.data_dir(), UNMASKED_TEXT));
    for number in [CARD, "4111%201111", "4111+1111"] {
        assert!(!any_file_contains(&node.data_dir(), number), "{number}");
    }
}
