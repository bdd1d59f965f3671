//! What a completion must not close over, and what puts its customer back into a list.

use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use super::{Shop, act, post, session_of};
use crate::messaging::follow_ups::expect_listed;
use crate::reports::support::{report, wait_for_total};
use crate::support::Agent;
use crate::support::wait::until;

const CLEO: &str = "cleo@example.org";
const PUBLIC_URL: &str = "[messaging]\npublic_url = 'https://chat.example.com'\n";

impl Shop {
    async fn reply_and_conclude(&self, session: &str, text: &str) {
        act(&self.ann, session, "messages", json!({"text": text})).await;
        act(&self.ann, session, "conclude", json!({})).await;
    }

    /// Forwards a new email, and snoozes that. Returns the source, and the forward.
    async fn forward_and_snooze(&self) -> (String, String) {
        let source = self.start_by_email("pass", CLEO, "Lid").await;
        act(&self.ann, &source, "pull", json!({})).await;
        let seq = self.wait_for_event(&source, "message").await["seq"].take();
        let forward = session_of(&self.forward(&self.ann, &source, &[&seq], "Can you repair it?").await);
        act(&self.ann, &source, "park", json!({})).await;
        (source, forward)
    }

    async fn assert_woken_by(&self, source: &str, forward: &str) {
        let link = self.wait_for_event(source, "linked").await;
        assert_eq!((&link["relation"], &link["linked_session"]), (&json!("forward_failed"), &json!(forward)));
        let inbox = self.get(&format!("/v1/sessions/{source}")).await["head"]["inbox"].take();
        assert_eq!((&inbox["state"], &inbox["unread"]), (&json!("open"), &json!(true)), "{inbox}");
    }
}

#[tokio::test]
async fn a_live_chat_is_not_completed_over_an_unseen_message() {
    let shop = Shop::start("team").await;
    let (customer, first) = shop.accepted_chat("Cleo", "Where is the lid?").await;
    let second = customer.send("m2", "Cancel my order").await.ok_json()["seq"].take();
    let path = format!("/v1/sessions/{}/conclude", customer.session);
    assert_eq!(post(&shop.ann, &path, json!({"after": first})).await.error_code(), "unread_messages");
    post(&shop.ann, &path, json!({"after": second})).await.ok_json();
}

#[tokio::test]
async fn nobody_completes_a_conversation_while_a_colleagues_file_is_on_its_way() {
    let shop = Shop::start("team").await;
    let session = shop.start_by_email("pass", CLEO, "Lid").await;
    let address = shop.node.staff_url().replace("http://", "");
    let mut upload = TcpStream::connect(&address).await.expect("a connection");
    let head = format!(
        "POST /v1/sessions/{session}/files?name=a.txt HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {}\r\n\
         expect: 100-continue\r\ncontent-length: 6\r\n\r\n",
        shop.ann.token
    );
    let mut response = [0; 4096];
    upload.write_all(head.as_bytes()).await.expect("sent");
    let length = upload.read(&mut response).await.expect("the request for the body");
    assert!(response[..length].starts_with(b"HTTP/1.1 100"));
    let ben = Agent::sign_in(&shop.node, "ben").await;
    let path = format!("/v1/sessions/{session}/conclude");
    assert_eq!(post(&ben, &path, json!({})).await.error_code(), "upload_running");
    upload.write_all(b"Manual").await.expect("sent");
    let length = upload.read(&mut response).await.expect("a response");
    assert!(response[..length].starts_with(b"HTTP/1.1 200"));
    post(&ben, &path, json!({})).await.ok_json();
}

#[tokio::test]
async fn a_completing_reply_is_listed_while_the_mail_server_defers_it() {
    let shop = Shop::start("team").await;
    let session = shop.start_by_email("pass", CLEO, "Lid").await;
    shop.smtp.recording.lock().recipient_replies = vec!["421 4.3.2 try again later"; 100];
    shop.reply_and_conclude(&session, "It arrives today.").await;
    assert_eq!(expect_listed(&shop.ann, &[&session]).await["entries"][0]["reason"], "undelivered");
    shop.smtp.recording.lock().recipient_replies.clear();
    shop.wait_for_sent("It arrives today.").await;
    expect_listed(&shop.ann, &[]).await;
}

#[tokio::test]
async fn spam_and_a_dismissal_do_not_count_as_follow_ups() {
    let shop = Shop::start("team").await;
    for (sender, body) in [("a", json!({"spam": true})), ("b", json!({"dismiss": true})), ("c", json!({}))] {
        let session =
            shop.start_by_email("pass", &format!("{sender}@example.org"), &format!("Lid {sender}")).await;
        act(&shop.ann, &session, "conclude", body).await;
    }
    let sue = Agent::sign_in(&shop.node, "sue").await;
    wait_for_total(&sue, "", "closed", 3).await;
    assert_eq!(report(&sue, "metrics=follow_ups").await["total"]["metrics"]["follow_ups"], 1);
}

#[tokio::test]
async fn a_number_that_answers_a_completing_reply_is_no_rating() {
    for tables in [PUBLIC_URL, ""] {
        let shop = Shop::start_with_delay("rated", tables, "1s").await;
        let session = shop.receive(CLEO, "Subject: Your email", "The lid is broken").await;
        shop.reply_and_conclude(&session, "Shall we (1) repair or (2) replace it?").await;
        shop.deliver("pass", CLEO, &shop.reply_headers("(1) repair").await, "2").await;
        let next = shop.session_with("2").await;
        assert_ne!(next, session, "{tables}");
        assert!(shop.get(&format!("/v1/sessions/{next}")).await["waiting_since"].is_string());
    }
}

#[tokio::test]
async fn the_files_of_an_email_do_not_turn_its_promise_into_an_answer() {
    let shop = Shop::start("team").await;
    let session = shop.start_by_email("pass", CLEO, "Lid").await;
    let email = json!({"text": "I will get back to you.\n\n![shot.png](file:1)"});
    let part = |name: &str| format!("\r\n--b\r\nContent-Disposition: form-data; name={name}\r\n\r\n");
    let body = [
        format!("{}{email}{}", part("\"email\"").trim_start(), part("\"file\"; filename=\"shot.png\""))
            .as_bytes(),
        b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR",
        format!("{}Notes\r\n--b--\r\n", part("\"file\"; filename=\"notes.txt\"")).as_bytes(),
    ]
    .concat();
    let request = shop.ann.request("POST", &format!("/v1/sessions/{session}/messages"));
    request.header("content-type", "multipart/form-data; boundary=b").body(body).send().await.ok_json();
    act(&shop.ann, &session, "conclude", json!({})).await;
    assert_eq!(expect_listed(&shop.ann, &[&session]).await["entries"][0]["reason"], "unanswered");
}

#[tokio::test]
async fn a_rejected_forward_wakes_its_source() {
    let shop = Shop::start_with_delay("team", "", "1s").await;
    shop.smtp.recording.lock().recipient_replies = vec!["550 5.1.1 no such user"];
    let (source, forward) = shop.forward_and_snooze().await;
    shop.assert_woken_by(&source, &forward).await;
}

#[tokio::test]
async fn a_canceled_forward_wakes_its_source_and_leaves_no_row() {
    let shop = Shop::start_with_delay("team", "", "1m").await;
    let (source, forward) = shop.forward_and_snooze().await;
    let seq = shop.wait_for_event(&forward, "message").await["seq"].take();
    act(&shop.ann, &forward, &format!("messages/{seq}/retract"), json!({})).await;
    shop.assert_woken_by(&source, &forward).await;
    until("only the source to be listed", || async {
        let page = shop.ann.request("GET", "/v1/inbox?view=open").send().await.ok_json();
        let sessions: Vec<&Value> = page["entries"].as_array()?.iter().map(|it| &it["session"]).collect();
        (sessions == [&json!(source)]).then_some(())
    })
    .await;
    expect_listed(&shop.ann, &[]).await;
}
