//! What is redacted, erased or deleted leaves related conversations, lists and later email too.

use std::future::ready;
use std::net::TcpListener;

use holdfast_provider_simulator::{Action, Kind, Simulator};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::{Shop, act, post, session_of};
use crate::admin::access_export::{export, text_of_files};
use crate::admin::support::admin;
use crate::api::outbound::SECRET;
use crate::support::Agent;
use crate::support::http::http_request;
use crate::support::wait::until;

const CLEO: &str = "cleo@example.org";
const NO_INBOX_TOML: &str =
    "[service.plain]\nunit = 'demo'\nqueue = 'support'\nasync = true\ninbox = false\n";

impl Shop {
    async fn unverified_and_verified(&self) -> (String, String) {
        let (source, target) =
            (self.start_by_email("none", CLEO, "Lid").await, self.start_by_email("pass", CLEO, "Pot").await);
        let contact = json!({"contact_id": self.wait_for_event(&target, "identified").await["contact_id"]});
        act(&Agent::sign_in(&self.node, "sue").await, &source, "identify", contact).await;
        (source, target)
    }

    async fn merge_pair(&self, source: &str, target: &str) {
        self.merge(source, target, json!({"confirm": [CLEO]})).await.ok_json();
        self.wait_for_state(source, "closed").await;
    }

    /// Redacts a word in the first event that has it in this field.
    async fn redact(&self, session: &str, field: &str, word: &str) {
        let read = |event: &Value| {
            let text = field.strip_prefix("data.").map_or(&event[field], |key| &event["set"][key]);
            Some((event["seq"].clone(), text.as_str()?.find(word)?))
        };
        let (seq, start) = self.events(session).await.iter().find_map(read).expect("the word");
        let body = json!({"field": field, "ranges": [{"start": start, "end": start + word.len()}]});
        let sue = Agent::sign_in(&self.node, "sue").await;
        post(&sue, &format!("/v1/sessions/{session}/messages/{seq}/redact"), body).await.ok_json();
    }

    /// Delivers an email whose first part is `text`, and whose others are files with a name and a content.
    async fn deliver_files(&self, dmarc: &str, headers: &str, text: &str, files: &[(&str, &str)]) {
        let part = |(name, content): &(&str, &str)| {
            format!(
                "--b\r\nContent-Type: text/plain\r\nContent-Disposition: attachment; filename={name}\r\n\r\n\
                 {content}\r\n"
            )
        };
        let email = format!(
            "Authentication-Results: mx.example.com; dmarc={dmarc} header.from=example.org\r\n\
             From: {CLEO}\r\nTo: help@example.com\r\n{headers}\r\n\
             Content-Type: multipart/mixed; boundary=b\r\n\r\n\
             --b\r\nContent-Type: text/plain\r\n\r\n{text}\r\n{}--b--\r\n",
            files.iter().map(part).collect::<String>()
        );
        assert_eq!(http_request("POST", &self.inbox).json(&json!(email)).send().await.status, 200);
    }

    async fn session_with_file(&self, name: &str) -> String {
        until(name, || async {
            for record in self.get("/v1/records").await["records"].as_array()? {
                let session = record["session"].as_str()?;
                if self.events(session).await.iter().any(|it| it["kind"] == "file" && it["name"] == name) {
                    return Some(session.to_owned());
                }
            }
            None
        })
        .await
    }

    async fn assert_lacks(&self, session: &str, words: &[&str]) {
        let stored = Value::from(self.events(session).await).to_string().to_lowercase();
        assert!(words.iter().all(|word| !stored.contains(word)), "{words:?} in {stored}");
    }
}

/// A mailbox dates an email in seconds, and one from before an erasure counts as a redelivery.
pub(super) async fn wait_for_next_second() {
    let due = Timestamp::now().as_millisecond() + 1_000;
    until("the next second", || ready((Timestamp::now().as_millisecond() > due).then_some(()))).await;
}

#[tokio::test]
async fn an_unknown_outcome_withholds_writes_after_a_merge_and_in_a_forward() {
    let silent = TcpListener::bind("127.0.0.1:0").expect("a port");
    let tables = format!(
        "[webhook.shop]\nurl = 'http://{}'\nsecret = '{SECRET}'\n[action.refund]\nwebhook = 'shop'\n\
         units = ['demo']\ndescription = 'Refunds.'\neffect = 'write'\nwithin = '2s'\nconfirm = 'Refund?'\n",
        silent.local_addr().expect("an address")
    );
    let shop = Shop::start_with("team", &tables).await;
    let sue = Agent::sign_in(&shop.node, "sue").await;
    let refund = async |session: &str| {
        act(&sue, session, "actions", json!({"action": "refund", "arguments": {}})).await;
        let is_end = |event: &Value| event["step"] == "ended";
        until("the end", || async { shop.events(session).await.into_iter().find(is_end) }).await
    };
    let (source, target) = shop.unverified_and_verified().await;
    // Without a verified link to the contact, only the merge relates it to the target.
    let other = shop.start_by_email("none", CLEO, "Pan").await;
    assert_eq!(refund(&other).await["outcome"], "unknown");
    shop.merge(&other, &source, json!({})).await.ok_json();
    shop.merge_pair(&source, &target).await;
    let seq = shop.wait_for_event(&target, "message").await["seq"].clone();
    let forward = session_of(&shop.forward(&sue, &target, &[&seq], "Look").await);
    for session in [&target, &forward] {
        assert_eq!(refund(session).await["why"], "earlier_unknown");
    }
}

#[tokio::test]
async fn a_redaction_reaches_the_emails_of_a_merged_thread_and_those_that_arrive_later() {
    let shop = Shop::start("team").await;
    let source = shop.receive(CLEO, "Subject: Lid numbat", "Try quokka or wombat").await;
    let target = shop.start_by_email("pass", CLEO, "Pot").await;
    shop.redact(&source, "text", "wombat").await;
    shop.merge_pair(&source, &target).await;
    shop.deliver("pass", CLEO, "Subject: Re: Lid numbat", "> Try quokka\n\nAny news").await;
    assert_eq!(shop.session_with("Any news").await, target);
    shop.redact(&source, "text", "quokka").await;
    shop.redact(&source, "data.customer.subject", "numbat").await;
    shop.assert_lacks(&target, &["quokka", "numbat"]).await;
    shop.deliver("pass", CLEO, "Subject: Re: Pot", "> Try quokka or wombat\n\nStill waiting").await;
    assert_eq!(shop.session_with("Still waiting").await, target);
    shop.assert_lacks(&target, &["quokka", "wombat"]).await;
}

#[tokio::test]
async fn an_access_export_has_the_customers_email_that_a_merge_made_a_note() {
    let shop = Shop::start("team").await;
    let (source, target) = shop.unverified_and_verified().await;
    shop.merge_pair(&source, &target).await;
    act(&shop.ann, &target, "notes", json!({"text": "She is a nuisance"})).await;
    shop.deliver_files("none", "Subject: Re: Lid", "It is the red lid", &[("lid.txt", "Size nine")]).await;
    assert_eq!(shop.session_with_file("lid.txt").await, target);
    let exported =
        text_of_files(&export(&shop.node, &json!({"session": target})).await, "conversations/", "");
    assert!(exported.contains("It is the red lid") && exported.contains("Size nine"), "{exported}");
    assert!(!exported.contains("nuisance"), "{exported}");
    let without =
        text_of_files(&export(&shop.node, &json!({"session": target, "exclude": [source]})).await, "", "");
    assert!(!without.contains("red lid") && !without.contains("Size nine"), "{without}");
}

#[tokio::test]
async fn a_marked_sender_reaches_the_open_target_of_a_merge() {
    let shop = Shop::start("team").await;
    let source = shop.start_by_email("pass", CLEO, "Lid").await;
    let (target, spam) =
        (shop.start_by_email("pass", CLEO, "Pot").await, shop.start_by_email("pass", CLEO, "Offer").await);
    shop.merge_pair(&source, &target).await;
    act(&shop.ann, &spam, "conclude", json!({"spam": true})).await;
    shop.wait_for_state(&spam, "closed").await;
    shop.deliver("pass", CLEO, "Subject: Bargain", "Buy now").await;
    assert_eq!(shop.receive(CLEO, "Subject: Re: Lid", "It is the red lid").await, target);
    assert_eq!(shop.get("/v1/records").await["records"].as_array().map(Vec::len), Some(3));
}

#[tokio::test]
async fn a_later_email_is_cleaned_of_redacted_text_in_every_service() {
    for service in ["team", "plain"] {
        let shop = Shop::start_with(service, NO_INBOX_TOML).await;
        let first = shop.receive(CLEO, "Subject: PIN 4711", "My password is Quokka Wombat!9").await;
        shop.redact(&first, "text", "Quokka Wombat!9").await;
        shop.redact(&first, "data.customer.subject", "4711").await;
        act(&Agent::sign_in(&shop.node, "sue").await, &first, "close", json!({})).await;
        shop.wait_for_state(&first, "closed").await;
        let quote = "Order 47110 is late\n\n> My password is quokka\n> wombat!9";
        let files = [("4711.txt", "One"), ("last.txt", "Two")];
        shop.deliver_files("pass", "Subject: Re: PIN 4711", quote, &files).await;
        let later = shop.session_with_file("last.txt").await;
        let text = shop.wait_for_event(&later, "message").await["text"].clone();
        assert_eq!(text, "Order 47110 is late\n\n> My password is ******\n**********");
        shop.assert_lacks(&later, &["quokka", "pin 4711", "4711.txt"]).await;
        shop.receive("kim@example.org", "Subject: PIN 4711", "Mine is 4711").await;
    }
}

#[tokio::test]
async fn an_answer_to_an_erased_conversation_loses_its_text_subject_and_files_in_every_service() {
    for (service, answers_us) in [("team", true), ("plain", true), ("plain", false)] {
        let shop = Shop::start_with(service, NO_INBOX_TOML).await;
        let headers = "Subject: Numbat\r\nMessage-ID: <first@example.org>";
        shop.deliver_files("pass", headers, "My password is quokka", &[("scan.txt", "Passport")]).await;
        let first = shop.session_with_file("scan.txt").await;
        let sue = Agent::sign_in(&shop.node, "sue").await;
        act(&sue, &first, "pull", json!({})).await;
        act(&sue, &first, "messages", json!({"text": "We have reset wombat"})).await;
        let ours = shop.reply_headers("We have reset").await.replace("Your email", "Numbat");
        shop.erase(json!({"session": first}), 1).await;
        wait_for_next_second().await;
        let headers = if answers_us {
            ours.as_str()
        } else {
            "Subject: Re: Numbat\r\nIn-Reply-To: <first@example.org>"
        };
        let text = "> We have reset wombat\nIs it gone?\n> My password\n> is quokka\nPlease confirm";
        shop.deliver_files("pass", headers, text, &[("copy.txt", "Passport"), ("new.txt", "Receipt")]).await;
        let later = shop.session_with_file("new.txt").await;
        shop.assert_lacks(&later, &["quokka", "wombat", "numbat", "copy.txt"]).await;
        let stored = shop.wait_for_event(&later, "message").await["text"].to_string();
        assert!(
            ["Is it gone?", "Please confirm", "[File with"].iter().all(|it| stored.contains(it)),
            "{stored}"
        );
    }
}

#[tokio::test]
async fn an_erased_file_is_recognized_by_its_content_and_not_by_its_name_and_size() {
    let shop = Shop::start("team").await;
    let headers = "Subject: Form\r\nMessage-ID: <first@example.org>";
    shop.deliver_files("pass", headers, "Here it is", &[("scan.txt", "Passport")]).await;
    let first = shop.session_with_file("scan.txt").await;
    let upload = admin(&shop.node, "POST", &format!("/v1/sessions/{first}/files?name=ours.txt"));
    upload.text("Contract").send().await.ok_json();
    shop.erase(json!({"session": first}), 1).await;
    wait_for_next_second().await;
    let files = [("scan.txt", "Receipts"), ("renamed.txt", "Contract"), ("last.txt", "More")];
    shop.deliver_files("pass", "Subject: Re: Form\r\nIn-Reply-To: <first@example.org>", "Again", &files)
        .await;
    let events = shop.events(&shop.session_with_file("last.txt").await).await;
    let names = events.iter().filter(|it| it["type"] == "attachment_pending").map(|it| &it["name"]);
    assert_eq!(Vec::from_iter(names), ["********", "last.txt"]);
}

#[tokio::test]
async fn a_card_number_is_masked_if_its_first_half_precedes_the_checkpoint_of_a_restart() {
    let mut node = crate::admin::support::start("").await;
    let customer = crate::support::Customer::create(&node, "support").await;
    let path = format!("/v1/sessions/{}", customer.session);
    let note = async || {
        let note = admin(&node, "POST", &format!("{path}/notes")).json(&json!({"text": "Filler"}));
        note.send().await.ok_json()["seq"].as_u64().expect("a seq")
    };
    while note().await < holdfast_base::limits::EVENTS_PER_CHECKPOINT - 4 {}
    customer.send("1", "4111 1111").await.ok_json();
    while note().await < holdfast_base::limits::EVENTS_PER_CHECKPOINT + 4 {}
    node.kill();
    node.start_and_wait().await;
    let send = http_request("POST", &format!("{}{path}/messages", node.public_url())).bearer(&customer.token);
    assert_eq!(send.json(&json!({"id": "2", "text": "1111 1111"})).send().await.ok_json()["masked"], 1);
}

#[tokio::test]
async fn an_unsent_message_leaves_the_forwards() {
    let simulator = Simulator::start(0, 1).await.expect("the simulator starts");
    let tables = simulator.messaging_toml() + &simulator.channel_toml(Kind::WhatsApp, "team") + "\n";
    let shop = Shop::start_with("team", &tables).await;
    simulator.set_nodes(&[shop.node.public_url()]).expect("the node is on loopback");
    let phone = simulator.phone(Kind::WhatsApp, 1);
    let regret = phone.send_text("My password is quokka").await;
    phone.send_text("The lid is broken").await;
    let source = shop.session_with("The lid is broken").await;
    let events = shop.events(&source).await;
    let seqs = Vec::from_iter(events.iter().filter(|it| it["type"] == "message").map(|it| &it["seq"]));
    let copy = session_of(&shop.forward(&shop.ann, &source, &seqs, "Look").await);
    shop.wait_for_sent("quokka").await;
    phone.send(Action::Delete { message: regret }).await;
    shop.assert_lacks(&copy, &["quokka"]).await;
    assert!(Value::from(shop.events(&copy).await).to_string().contains("The lid is broken"));
}

#[tokio::test]
async fn deleting_a_file_deletes_it_in_every_forward() {
    let shop = Shop::start("team").await;
    let (customer, _) = shop.accepted_chat("Cleo", "See the files").await;
    let mut seqs = Vec::new();
    let with_token = format!("https://shop.example/chat#token={}", customer.token);
    for (name, content) in [("a.txt", "Passport"), ("b.txt", with_token.as_str()), ("c.txt", "Receipt")] {
        let upload = customer.request("POST", &format!("/files?name={name}")).text(content.to_owned());
        seqs.push(upload.send().await.ok_json()["seq"].clone());
    }
    let files = async |session: &str| -> Vec<Value> {
        let events = shop.events(session).await;
        events.iter().filter(|it| it["kind"] == "file").map(|it| it["seq"].clone()).collect()
    };
    let copy = session_of(&shop.forward(&shop.ann, &customer.session, &Vec::from_iter(&seqs), "Look").await);
    let selection = json!({"forward": {"session": copy, "messages": files(&copy).await}});
    let second = session_of(&shop.start_email(&shop.ann, "lab@example.org", "And you?", selection).await);
    act(&shop.ann, &copy, "conclude", json!({"dismiss": true})).await;
    shop.wait_for_state(&copy, "closed").await;
    let path = format!("/v1/sessions/{}/files/{}", customer.session, seqs[0]);
    assert_eq!(shop.ann.request("DELETE", &path).send().await.status, 204);
    assert_eq!(customer.request("DELETE", &format!("/files/{}", seqs[1])).send().await.status, 204);
    for session in [&copy, &second] {
        let mut statuses = Vec::new();
        for seq in files(session).await {
            let link = admin(&shop.node, "GET", &format!("/v1/sessions/{session}/files/{seq}"));
            statuses.push(link.send().await.status);
        }
        assert_eq!(statuses, [410, 410, 200]);
    }
}

#[tokio::test]
async fn no_list_shows_a_redacted_subject_after_the_response() {
    let shop = Shop::start("team").await;
    let sue = Agent::sign_in(&shop.node, "sue").await;
    for (path, word) in [("/v1/inbox?view=open&limit=", "numbat"), ("/v1/follow-ups?limit=", "quokka")] {
        let session = shop.start_by_email("pass", &format!("{word} <{CLEO}>"), word).await;
        if path.contains("follow-ups") {
            act(&sue, &session, "close", json!({})).await;
        }
        let events = shop.events(&session).await;
        let seq_of = |is_wanted: fn(&Value) -> bool| {
            events.iter().find(|it| is_wanted(it)).expect("it")["seq"].clone()
        };
        let texts = [
            (seq_of(|it| it["set"]["customer.subject"].is_string()), "data.customer.subject"),
            (seq_of(|it| it["type"] == "joined"), "nick"),
            (seq_of(|it| it["type"] == "message"), "text"),
        ];
        let list = async |limit: u32| sue.request("GET", &format!("{path}{limit}")).send().await.text;
        until("the entry", || async { list(10).await.contains(word).then_some(()) }).await;
        // Each limit has a shared page of its own, and this one is new.
        assert!(list(20).await.contains(word));
        for (seq, field) in texts {
            let redact = format!("/v1/sessions/{session}/messages/{seq}/redact");
            post(&sue, &redact, json!({"field": field})).await.ok_json();
        }
        let listed = list(20).await;
        assert!(listed.contains(&session) && !listed.contains(word), "{listed}");
    }
}
