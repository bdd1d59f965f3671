//! Resume emails and their links, against a mock SMTP server.

use serde_json::json;

use super::push::{reply, wait_for_events};
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::customer::texts;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const PUBLIC_URL: &str = "https://chat.example.com";
const TABLES: &str = r#"
[service.later]
unit = "demo"
queue = "support"
async = true
resume_email = true
retract_within = "15m"
timers = { absent_after = "1s" }
texts = { resume_subject = { en = "New message", de = "Neue Nachricht" } }
"#;

/// An email with unfolded headers, and a body without its quoted-printable encoding.
pub(super) struct Email {
    headers: String,
    pub(super) body: String,
}

impl Email {
    pub(super) fn parse(message: &str) -> Self {
        let (headers, body) = message.split_once("\n\n").expect("a body");
        Self { headers: headers.replace("\n ", " "), body: body.replace("=\n", "").replace("=3D", "=") }
    }

    pub(super) fn header(&self, name: &str) -> &str {
        let value = self.headers.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
        value.expect(name).trim()
    }

    /// The token that follows `&NAME=` in a link.
    pub(super) fn link_token(&self, name: &str) -> &str {
        self.body.lines().find_map(|line| Some(line.split_once(&format!("&{name}="))?.1)).expect(name)
    }
}

/// A customer who has left an address, and has no connection.
async fn absent_customer() -> (Node, SmtpServer, Customer) {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mail =
        format!("[mail]\nsmtp = \"smtp://127.0.0.1:{}?tls=none\"\nfrom = \"chat@example.com\"\n", smtp.port);
    let text = format!("{}{TABLES}{mail}[messaging]\npublic_url = \"{PUBLIC_URL}\"\n", center());
    let node = NodePlan::new().center(&text).start().await;
    let body = json!({
        "service": "later", "text": "My question",
        "contact": { "email": "cleo@example.com" }, "data": { "customer.language": "de" },
    });
    let customer = Customer::create_with(&node, &body).await;
    (node, smtp, customer)
}

/// A customer who did not read a reply, and the email about it.
async fn emailed_customer() -> (Node, SmtpServer, Customer, Email) {
    let (node, smtp, customer) = absent_customer().await;
    reply(&node, &customer.session, json!({ "text": "Internal", "audience": "staff" })).await;
    reply(&node, &customer.session, json!({ "text": "First answer" })).await;
    let email = Email::parse(&smtp.first_message().await);
    (node, smtp, customer, email)
}

pub(super) async fn resume(node: &Node, session: &str, token: &str) -> HttpResponse {
    let url = format!("{}/v1/sessions/{session}/resume", node.public_url());
    http_request("POST", &url).json(&json!({ "token": token })).send().await
}

async fn close(node: &Node, session: &str) {
    let url = format!("{}/v1/sessions/{session}/close", node.staff_url());
    http_request("POST", &url).bearer(API_KEY).json(&json!({})).send().await.ok_json();
}

#[tokio::test]
async fn the_link_in_an_email_opens_only_its_conversation() {
    let (node, smtp, customer, email) = emailed_customer().await;
    let session = &customer.session;
    let token = email.link_token("resume");
    assert_eq!([email.header("To"), email.header("Subject")], ["cleo@example.com", "Neue Nachricht"]);
    assert!(email.header("Message-ID").starts_with(&format!("<{session}.")));
    assert!(email.body.contains("First answer") && !email.body.contains("Internal"), "{}", email.body);
    assert!(!email.body.contains("My question"));
    assert!(
        email
            .body
            .contains(&format!("{PUBLIC_URL}/chat?service=later&language=de#session={session}&resume="))
    );

    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, session).await;
    let wrong = ann.send_text(&mut desk, session, "m1", "Wrong answer").await;
    let retract = format!("/v1/sessions/{session}/messages/{wrong}/retract");
    ann.request("POST", &retract).json(&json!({})).send().await.ok_json();

    // The close does not wait for the interval between two emails.
    reply(&node, session, json!({ "text": "Last answer" })).await;
    close(&node, session).await;
    let last = until("an email", || std::future::ready(smtp.recording.lock().messages.get(1).cloned())).await;
    let last = Email::parse(&last).body;
    assert!(last.contains("Last answer") && !last.contains("Wrong answer"), "{last}");
    ann.request("POST", &format!("/v1/sessions/{session}/conclude")).json(&json!({})).send().await.ok_json();
    wait_for_events(&node, session, "stopped", 1).await;

    resume(&node, session, token).await.ok_json();
    let entered = resume(&node, session, token).await.ok_json();
    assert_eq!(entered["party"], customer.party);
    let mut resumed =
        Customer::existing(&node, session, customer.party, entered["token"].as_str().expect("a token"));
    assert!(texts(&resumed.events().await).ends_with(&["First answer".into(), "Last answer".into()]));
    resumed.token =
        resumed.request("POST", "/token").send().await.ok_json()["token"].as_str().expect("a token").into();
    assert_eq!(resumed.request("POST", "/reopen").send().await.error_code(), "not_allowed");

    let other = Customer::create(&node, "later").await;
    assert_eq!(resume(&node, &other.session, token).await.error_code(), "wrong_session");
    for wrong in [email.link_token("unsubscribe"), customer.token.as_str(), API_KEY] {
        assert_eq!(resume(&node, session, wrong).await.error_code(), "token_bad");
    }
    assert_eq!(
        Customer::existing(&node, session, 1, token).request("GET", "").send().await.error_code(),
        "token_bad"
    );
    assert!(!node.log().contains("cleo@example.com") && !node.log().contains(token));
}

#[tokio::test]
async fn a_greeting_is_emailed_together_with_the_answer_that_follows_it() {
    let (node, smtp, customer) = absent_customer().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &customer.session).await;
    ann.send_text(&mut desk, &customer.session, "m1", "Hello Cleo,").await;
    // The email to a later customer shows that the first one would have left by now.
    let body = json!({"service": "later", "text": "Mine too", "contact": {"email": "dan@example.com"}});
    let later = Customer::create_with(&node, &body).await;
    reply(&node, &later.session, json!({ "text": "It is on its way" })).await;
    let email_to = |name: &'static str| {
        let find = || smtp.recording.lock().messages.iter().find(|email| email.contains(name)).cloned();
        std::future::ready(find())
    };
    until("Dan's email", || email_to("To: dan@")).await;
    ann.send_text(&mut desk, &customer.session, "m2", "It arrives today.").await;
    let email = Email::parse(&until("Cleo's email", || email_to("To: cleo@")).await).body;
    assert!(email.contains("Hello Cleo,") && email.contains("It arrives today."), "{email}");
}

#[tokio::test]
async fn only_a_post_unsubscribes() {
    let (node, smtp, customer, email) = emailed_customer().await;
    let session = &customer.session;
    assert_eq!(email.header("List-Unsubscribe-Post"), "List-Unsubscribe=One-Click");
    let url =
        email.header("List-Unsubscribe").trim_matches(['<', '>']).replace(PUBLIC_URL, &node.public_url());
    let page = http_request("GET", &url).send().await;
    assert!(page.status == 200 && page.content_type.starts_with("text/html"), "{}", page.text);
    let events = wait_for_events(&node, session, "delivery_recorded", 1).await;
    assert!(!events.iter().any(|event| event["type"] == "delivery_target_removed"));

    let other = Customer::create(&node, "later").await;
    assert_eq!(
        http_request("POST", &url.replace(session, &other.session)).send().await.error_code(),
        "wrong_session"
    );
    let with_resume_token = url.replace(email.link_token("unsubscribe"), email.link_token("resume"));
    assert_eq!(http_request("POST", &with_resume_token).send().await.error_code(), "token_bad");
    let one_click = async || {
        let request = http_request("POST", &url).header("content-type", "application/x-www-form-urlencoded");
        request.body("List-Unsubscribe=One-Click").send().await.status
    };
    assert_eq!([one_click().await, one_click().await], [204, 204]);

    reply(&node, session, json!({ "text": "Last answer" })).await;
    close(&node, session).await;
    wait_for_events(&node, session, "stopped", 1).await;
    assert_eq!(smtp.recording.lock().messages.len(), 1);
    assert_eq!(one_click().await, 204);
}

#[tokio::test]
async fn a_stored_link_is_hidden_from_readers() {
    let (node, _smtp, customer, email) = emailed_customer().await;
    // A program's text is stored as it is, as a customer's was in release 0.4.0.
    let text = format!("Try {}, {}.", email.link_token("resume"), email.link_token("unsubscribe"));
    reply(&node, &customer.session, json!({ "text": text })).await;
    let base = format!("{}/v1/sessions/{}", node.staff_url(), customer.session);
    let data = json!({ "set": { "customer.question": text } });
    http_request("POST", &format!("{base}/data")).bearer(API_KEY).json(&data).send().await.ok_json();
    for route in ["events?from=0", "transcript", "transcript?format=xml"] {
        let url = format!("{}/v1/sessions/{}/{route}", node.staff_url(), customer.session);
        let read = http_request("GET", &url).bearer(API_KEY).send().await.text;
        assert!(read.contains("Try [removed], [removed]."), "{route}: {read}");
        assert!(!read.contains(email.link_token("resume")), "{route}: {read}");
    }
    let file = customer.request("POST", "/files?id=f&name=email.txt").text(&text).send().await.ok_json();
    let link =
        http_request("GET", &format!("{base}/files/{}", file["seq"])).bearer(API_KEY).send().await.ok_json();
    let url = format!("{}{}", node.staff_url(), link["url"].as_str().unwrap());
    let whole = http_request("GET", &url).send_raw().await.2;
    assert!(whole.len() == text.len() && whole.starts_with(b"Try xxxxxx"), "{whole:?}");
    assert_eq!(http_request("GET", &url).header("range", "bytes=30-59").send_raw().await.2, whole[30..60]);
}

#[tokio::test]
async fn staff_download_no_document_with_a_private_link() {
    let (node, _smtp, customer, email) = emailed_customer().await;
    let token = email.link_token("resume");
    for (name, start) in
        [("a.pdf", "%PDF-1.4\n\0("), ("a.doc", "{\\rtf1 "), ("a.docx", "PK\x03\x04\x14\0\x06\0 ")]
    {
        let content = format!("{start}https://shop.example/#resume={token}) Tj");
        let file =
            customer.request("POST", &format!("/files?name={name}")).text(&content).send().await.ok_json();
        let url = format!("{}/v1/sessions/{}/files/{}", node.staff_url(), customer.session, file["seq"]);
        let link = http_request("GET", &url).bearer(API_KEY).send().await.ok_json();
        let read = http_request("GET", &format!("{}{}", node.staff_url(), link["url"].as_str().unwrap()))
            .send_raw()
            .await
            .2;
        let hidden = token.replace(|c: char| c.is_ascii_alphanumeric(), "x");
        assert_eq!(String::from_utf8_lossy(&read), content.replace(token, &hidden), "{name}");
    }
    let entries = crate::admin::access_export::export(&node, &json!({ "session": customer.session })).await;
    let exported = crate::admin::access_export::text_of_files(&entries, "conversations/", ".pdf");
    assert!(exported.starts_with("%PDF") && !exported.contains(token), "{exported}");
}
