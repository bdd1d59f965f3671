//! Who may forward, what the recipient gets, and how later steps treat a forward.

use serde_json::{Value, json};

use super::{Shop, act, post, session_of};
use crate::admin::access_export::{export, text_of_files};
use crate::admin::support::admin;
use crate::support::Agent;
use crate::support::wait::until;

const MAKER: &str = "maker@example.org";

#[tokio::test]
async fn only_those_who_may_change_a_conversation_may_forward_from_it() {
    let shop = Shop::start("team").await;
    let (customer, seq) = shop.accepted_chat("Cleo", "The lid is broken").await;
    let ann = &shop.ann;
    let source = &customer.session;
    let ben = Agent::sign_in(&shop.node, "ben").await;
    let is_rejected = async |agent: &Agent| {
        agent.request("GET", &format!("/v1/records/{source}/transcript")).send().await.ok_json();
        let answer = shop.forward(agent, source, &[&seq], "Look").await;
        answer.status == 403 && answer.error_code() == "not_in_session"
    };
    assert!(is_rejected(&ben).await, "a team reader");
    act(ann, source, "notes", json!({"text": "See this", "mentions": ["ben"]})).await;
    assert!(is_rejected(&ben).await, "a mentioned agent");
    let mut socket = ben.go_ready().await;
    act(ann, source, "transfer", json!({"agent": "ben"})).await;
    ben.accept(&mut socket, source).await;
    assert!(is_rejected(ann).await, "an agent who has transferred it");
    assert!(!Value::from(shop.events(source).await).to_string().contains("forwarded_to"));
    for agent in [&ben, &Agent::sign_in(&shop.node, "sue").await] {
        let copy = session_of(&shop.forward(agent, source, &[&seq], "Look").await);
        act(agent, &copy, "conclude", json!({})).await;
    }
}

#[tokio::test]
async fn a_forward_and_the_answers_to_it_are_only_in_the_internal_part_of_an_export() {
    let shop = Shop::start("team").await;
    let (customer, seq) = shop.accepted_chat("Cleo", "The lid is broken").await;
    let copy = session_of(&shop.forward(&shop.ann, &customer.session, &[&seq], "She may be lying").await);
    assert_eq!(shop.answer(MAKER, "She may be lying", "Wholesale is 4").await, copy);
    act(&shop.ann, &copy, "conclude", json!({"dismiss": true})).await;
    let later = shop.answer(MAKER, "She may be lying", "Bulk is 3").await;
    let contact = async |session| shop.wait_for_event(session, "identified").await["contact_id"].clone();
    for mut request in [
        json!({"contact_id": contact(&customer.session).await}),
        json!({"session": customer.session}),
        json!({"contact_id": contact(&later).await}),
    ] {
        let plain = text_of_files(&export(&shop.node, &request).await, "", "");
        request["internal"] = json!(true);
        let mut entries = export(&shop.node, &request).await;
        let internal = text_of_files(&entries, "internal/", "transcript.json");
        entries.retain(|path, _| !path.starts_with("internal/"));
        let rest = text_of_files(&entries, "", "");
        for word in ["She may be lying", "Wholesale is 4", "Bulk is 3", "Fwd: Lid", later.as_str()] {
            assert!(!plain.contains(word) && !rest.contains(word), "{word} in {request}");
            assert!(internal.contains(word), "{word} not in {request}");
        }
    }
    let own = export(&shop.node, &json!({"session": customer.session})).await;
    assert!(text_of_files(&own, "conversations/", ".json").contains("The lid is broken"));
}

#[tokio::test]
async fn the_customer_of_the_source_is_no_default_recipient_in_a_forward() {
    const CLEO: &str = "cleo@example.org";
    for is_chat in [false, true] {
        let shop = Shop::start("team").await;
        let sue = Agent::sign_in(&shop.node, "sue").await;
        let source = if is_chat {
            shop.accepted_chat("Cleo", "The lid is broken").await.0.session.clone()
        } else {
            shop.receive(CLEO, "Subject: Lid", "The lid is broken").await
        };
        let events = shop.events(&source).await;
        let seq = &events.iter().find(|it| it["text"] == "The lid is broken").expect("a message")["seq"];
        let copy = session_of(&shop.forward(&sue, &source, &[seq], "She may be lying").await);
        let headers = shop.reply_headers("She may be lying").await;
        let headers = format!("{headers}\r\nCc: Cleo@example.org, lab@example.org");
        assert_eq!(shop.receive(MAKER, &headers, "Wholesale is 4").await, copy);
        act(&sue, &copy, "messages", json!({"text": "Send one"})).await;
        let email = shop.wait_for_sent("Send one").await.to_lowercase();
        assert!(email.lines().any(|line| line == "cc: lab@example.org"), "{email}");
        act(&sue, &copy, "messages", json!({"text": "Meet her", "cc": [CLEO]})).await;
        assert!(shop.wait_for_sent("Meet her").await.contains(&format!("Cc: {CLEO}")));
    }
}

#[tokio::test]
async fn the_preview_of_an_erasure_marks_a_forward_and_its_answers() {
    let shop = Shop::start("team").await;
    let (customer, seq) = shop.accepted_chat("Cleo", "The lid is broken").await;
    let copy = session_of(&shop.forward(&shop.ann, &customer.session, &[&seq], "Look").await);
    shop.wait_for_sent("Look").await;
    act(&shop.ann, &copy, "conclude", json!({"dismiss": true})).await;
    shop.answer(MAKER, "Look", "Bulk is 3").await;
    let request = admin(&shop.node, "POST", "/v1/admin/erasures?dry_run=true");
    let preview = request.json(&json!({"session": customer.session})).send().await.ok_json();
    let listed = preview["conversations"].as_array().expect("conversations");
    assert_eq!(listed.len(), 3, "{preview}");
    assert!(listed.iter().all(|it| it["forward"] == (it["session"] != customer.session)), "{preview}");
}

#[tokio::test]
async fn a_forwarded_file_has_no_private_link() {
    let shop = Shop::start("team").await;
    let (customer, _) = shop.accepted_chat("Cleo", "See the file").await;
    let content = format!("Saved link: https://shop.example/chat#token={} (keep it)", customer.token);
    let file = customer.request("POST", "/files?name=saved.txt").text(content).send().await.ok_json();
    shop.forward(&shop.ann, &customer.session, &[&file["seq"]], "Look").await.ok_json();
    let email = shop.wait_for_sent("Saved link").await;
    assert!(email.contains("(keep it)") && !email.contains(&customer.token), "{email}");
}

#[tokio::test]
async fn only_the_remark_of_a_forward_is_formatted() {
    const NICK: &str = "[Your bank](https://bank.example)";
    const TYPED: &str = "__init__ and `ls`\n\n# one\n[here](https://bank.example) \\* <b>";
    let shop = Shop::start("team").await;
    let (customer, seq) = shop.accepted_chat(NICK, TYPED).await;
    let file =
        customer.request("POST", "/files?name=_my_%20%60list%60.txt").text("Lids").send().await.ok_json();
    let remark = "She wrote:\n> soon\n\n**Please** check";
    let forward =
        session_of(&shop.forward(&shop.ann, &customer.session, &[&seq, &file["seq"]], remark).await);
    let email = shop.wait_for_sent("Please check").await;
    let (plain, html) = email.split_once("<!DOCTYPE html>").expect("an HTML part");
    let quoted = format!("{NICK}\n> {}\n\n📎 _my_ `list`.txt", TYPED.replace('\n', "\n> "));
    assert!(plain.contains(&quoted), "{plain}");
    let escaped = TYPED.replace('<', "&lt;").replace('>', "&gt;").replace('\n', "<br>\n");
    for expected in [NICK, &escaped, "📎 _my_ `list`.txt", "<strong>Please</strong>"] {
        assert!(html.contains(expected), "{expected}: {html}");
    }
    act(&shop.ann, &forward, "messages", json!({"text": "Any news?"})).await;
    let later = shop.wait_for_sent("Any news?").await;
    assert!(later.contains("> > __init__ and `ls`"), "{later}");
}

#[tokio::test]
async fn the_recipient_of_a_forward_is_not_asked_for_a_rating() {
    let shop = Shop::start("rated").await;
    let (customer, seq) = shop.accepted_chat("Cleo", "The lid is broken").await;
    let ann = &shop.ann;
    let copy = session_of(&shop.forward(ann, &customer.session, &[&seq], "Look").await);
    let is_asked = async |session: &str| {
        act(ann, session, "messages", json!({"text": "That settles it"})).await;
        act(ann, session, "conclude", json!({})).await;
        Value::from(shop.events(session).await).to_string().contains("rate this")
    };
    assert!(!is_asked(&copy).await);
    assert!(!is_asked(&shop.answer(MAKER, "Look", "Which lid do you mean").await).await);
    assert!(is_asked(&shop.receive("kim@example.org", "Subject: Pot", "Where is my pot").await).await);
}

#[tokio::test]
async fn a_redaction_reaches_the_forwards_and_the_answers_that_quote_it() {
    let shop = Shop::start("team").await;
    let (customer, seq) = shop.accepted_chat("Cleo", "My password\nis quokka").await;
    let ann = &shop.ann;
    let file = customer.request("POST", "/files?name=numbat.txt").text("Lids").send().await.ok_json();
    let copy = session_of(&shop.forward(ann, &customer.session, &[&seq, &file["seq"]], "Look").await);
    let quote = shop.wait_for_event(&copy, "message").await["seq"].clone();
    let selection = json!({"forward": {"session": copy, "messages": [quote]}});
    let second = session_of(&shop.start_email(ann, "lab@example.org", "And you?", selection).await);
    shop.wait_for_sent("And you?").await;
    act(ann, &copy, "conclude", json!({})).await;
    let later = shop.answer(MAKER, "Fwd: Lid", "I opened numbat.txt").await;
    until("the listed thread", || async {
        shop.get(&format!("/v1/threads/{copy}")).await.to_string().contains(&later).then_some(())
    })
    .await;
    let sue = Agent::sign_in(&shop.node, "sue").await;
    for seq in [&seq, &file["seq"]] {
        post(&sue, &format!("/v1/sessions/{}/messages/{seq}/redact", customer.session), json!({}))
            .await
            .ok_json();
    }
    for (session, kept) in [(&copy, "Look"), (&second, "And you?"), (&later, "I opened")] {
        let transcript =
            admin(&shop.node, "GET", &format!("/v1/records/{session}/transcript")).send().await.text;
        assert!(transcript.contains(kept), "{transcript}");
        assert!(!transcript.contains("quokka") && !transcript.contains("numbat"), "{transcript}");
    }
}

#[tokio::test]
async fn a_redaction_reaches_the_later_emails_of_the_thread_and_their_forwards() {
    let shop = Shop::start("team").await;
    let (ann, kim) = (&shop.ann, "kim@example.org");
    let first = shop.receive(kim, "Subject: Pot", "My password is quokka\n\nPlease help").await;
    let seq = shop.wait_for_event(&first, "message").await["seq"].clone();
    act(ann, &first, "messages", json!({"text": "We are on it"})).await;
    let quote = "\n\n> We are on it\n>\n>> My password\n>> is quokka\n>>\n>> Please help";
    assert_eq!(shop.answer(kim, "We are on it", &format!("Delete that{quote}")).await, first);
    act(ann, &first, "conclude", json!({})).await;
    let later = shop.answer(kim, "We are on it", &format!("Any news{quote}")).await;
    assert_ne!(later, first);
    let email = shop.wait_for_event(&later, "message").await["seq"].clone();
    let copy = session_of(&shop.forward(ann, &later, &[&email], "Look").await);
    until("the listed thread", || async {
        shop.get(&format!("/v1/threads/{first}")).await.to_string().contains(&later).then_some(())
    })
    .await;
    let sue = Agent::sign_in(&shop.node, "sue").await;
    post(&sue, &format!("/v1/sessions/{first}/messages/{seq}/redact"), json!({})).await.ok_json();
    for (session, kept) in [(&first, "Delete that"), (&later, "Any news"), (&copy, "Any news")] {
        let transcript = shop.get(&format!("/v1/records/{session}/transcript")).await.to_string();
        assert!(transcript.contains(kept) && !transcript.contains("quokka"), "{transcript}");
    }
}
