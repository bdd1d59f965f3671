//! Transcript email: its content, encryption, authentication and limits.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::smtp_server::{Behavior, SmtpServer};
use super::{
    Mock, SECRET, assert_logged_once, chat, plan, post_as_key, reply, service_toml, upload, wait_for_result,
};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const MAIL_STEP: &str = "mail = \"cleo@example.com\"";

/// `url` has `HOST` in place of the server's address.
fn settings(server: &SmtpServer, url: &str, more: &str) -> String {
    let url = url.replace("HOST", &format!("127.0.0.1:{}", server.port));
    format!(
        "{}[mail]\nsmtp = \"{url}\"\nfrom = \"Shop <chat@shop.example>\"\n{more}\n",
        service_toml("copy", &[MAIL_STEP])
    )
}

/// A node that trusts the server's certificate.
async fn start(server: &SmtpServer, url: &str, more: &str) -> Node {
    plan(&[settings(server, url, more)])
        .env("SSL_CERT_FILE", server.certificate().to_str().expect("a UTF-8 path"))
        .start()
        .await
}

async fn send(node: &Node) -> String {
    wait_for_result(&chat(node, "copy", "Hi").await).await
}

#[tokio::test]
async fn the_email_has_everything_the_customer_saw_in_their_language() {
    let server = SmtpServer::start(Behavior::PlainOnly).await;
    let texts = "subject = { en = \"Your chat\", de = \"Ihr Chat\\nBcc: eve@example.com\" }; text = { de = \"Danke.\" }";
    let flow =
        service_toml("help", &["ask = \"Foto?\"", "ask = \"Fertig?\"", &format!("{MAIL_STEP}; {texts}")]);
    let node =
        start(&server, "smtp://HOST", &format!("{flow}[service.help.files]\nwith_agent = false")).await;
    let create = json!({ "service": "help", "nick": "Cleo", "data": { "customer.language": "de-AT" } });
    let customer = Customer::create_with(&node, &create).await;
    upload(&customer, "lid.png").await;
    let link = json!({ "type": "link", "items": [{ "title": "Retoure", "url": "https://a.example/r" }] });
    let posts = [
        ("messages", json!({ "id": "1", "text": "Vom CRM" })),
        ("messages", json!({ "id": "2", "text": "Nur an Sie", "to": customer.party })),
        ("messages", json!({ "id": "3", "text": "Intern", "audience": "staff" })),
        ("messages", json!({ "id": "4", "text": "Hier", "content": link })),
        ("notices", json!({ "id": "5", "kind": "url", "url": "https://a.example/label" })),
        ("notices", json!({ "id": "6", "kind": "url", "url": "https://crm.example", "audience": "staff" })),
    ];
    for (resource, body) in posts {
        post_as_key(&node, &customer, resource, &body).await;
    }
    customer.send("done", "Ja").await.ok_json();

    let email = server.first_message().await;
    let (headers, body) = email.split_once("\n\n").unwrap();
    for header in
        ["MIME-Version: 1.0", "Subject: Ihr Chat Bcc: eve@example.com", "Auto-Submitted: auto-generated"]
    {
        assert!(headers.lines().any(|line| line == header), "{headers}");
    }
    assert!(headers.contains(&format!("Message-ID: <{}.", customer.session)), "{headers}");
    let words: Vec<_> =
        body.split_whitespace().filter(|word| !word.starts_with(|c: char| c.is_ascii_digit())).collect();
    let expected = "Danke. (UTC) Foto? Cleo: =F0=9F=93=8E lid.png Fertig? Vom CRM Nur an Sie Hier Retoure \
                    https://a.example/r https://a.example/label Cleo: Ja";
    assert_eq!(words.join(" "), expected);
}

#[tokio::test]
async fn the_email_has_nothing_of_a_consult() {
    let server = SmtpServer::start(Behavior::PlainOnly).await;
    let flow = format!(
        "[contacts]\n[service.help]\nunit = \"demo\"\nqueue = \"support\"\nflow = \"help\"\n\
         [[flow.help]]\nstep = \"agent\"\nqueue = \"support\"\n[[flow.help]]\nstep = \"closed\"\n{MAIL_STEP}"
    );
    let node = start(&server, "smtp://HOST", &flow).await;
    let sue = Agent::sign_in(&node, "sue").await;
    let ben = Agent::sign_in(&node, "ben").await;
    let mut desk = ben.socket().await.expect("a socket");
    let session = chat(&node, "help", "Hi").await.session;
    let post = |agent: &Agent, resource: &str, body| {
        agent.request("POST", &format!("/v1/sessions/{session}/{resource}")).json(&body).send()
    };
    post(&sue, "pull", json!({})).await.ok_json();
    post(&sue, "consults", json!({ "agent": "ben", "note": "Internal question" })).await.ok_json();
    let reservation = desk.find(|frame| frame["offer"].get("reservation").cloned()).await;
    assert!(
        desk.send(&json!({ "op": "accept", "id": "a", "session": session, "reservation": reservation }))
            .await
    );
    desk.wait_ack("a").await;
    post(&ben, "messages", json!({ "text": "Internal advice" })).await.ok_json();
    post(&sue, "messages", json!({ "text": "Refunded" })).await.ok_json();
    post(&sue, "conclude", json!({})).await.ok_json();

    let email = server.first_message().await;
    assert!(
        email.contains("Sue: Refunded") && !email.contains("Internal") && !email.contains("Ben"),
        "{email}"
    );
}

#[tokio::test]
async fn a_password_is_sent_only_after_starttls() {
    let server = SmtpServer::start(Behavior::StartTls).await;
    assert_eq!(send(&start(&server, "smtp://me%40shop:p%2Fw+@HOST", "").await).await, "ok");
    let login = STANDARD.encode("\0me@shop\0p/w+");
    let expected =
        format!("plain EHLO shop.example\nplain STARTTLS\ntls EHLO shop.example\ntls AUTH PLAIN {login}\n");
    assert!(server.commands().starts_with(&expected), "{}", server.commands());
}

#[tokio::test]
async fn without_starttls_a_password_is_withheld_unless_tls_is_turned_off() {
    let server = SmtpServer::start(Behavior::PlainOnly).await;
    for (url, more) in [("smtp://me:pw@HOST", ""), ("smtp://HOST?tls=opportunistic", "password = \"pw\"")] {
        let node = start(&server, url, more).await;
        let customer = chat(&node, "copy", "Hi").await;
        assert_eq!(wait_for_result(&customer).await, "refused");
        assert_logged_once(&node, &customer, &["mail", "does not offer STARTTLS"]).await;
    }
    assert!(!server.commands().contains("AUTH"));
    assert_eq!(send(&start(&server, "smtp://me:pw@HOST?tls=none", "").await).await, "ok");
}

#[tokio::test]
async fn an_untrusted_certificate_gets_no_password_but_an_open_relay_still_works() {
    let server = SmtpServer::start(Behavior::StartTls).await;
    let node = plan(&[settings(&server, "smtp://me:pw@HOST", "")]).start().await;
    chat(&node, "copy", "Hi").await;
    until("a retry", || std::future::ready((server.recording.lock().closed_count >= 2).then_some(()))).await;
    assert_eq!(send(&plan(&[settings(&server, "smtp://HOST", "")]).start().await).await, "ok");
    assert!(!server.commands().contains("AUTH"));
}

#[tokio::test]
async fn a_rejected_login_is_logged_with_its_codes_only() {
    let server = SmtpServer::start(Behavior::RejectsLogin).await;
    let node = start(&server, "smtp://me:hunter2@HOST", "").await;
    let customer = chat(&node, "copy", "Hi").await;
    assert_eq!(wait_for_result(&customer).await, "refused");
    assert_logged_once(&node, &customer, &["mail", "SMTP 535 5.7.8 in reply to AUTH"]).await;
    assert!(!node.log().contains("hunter2") && !node.log().contains("cleo@"));
}

#[tokio::test]
async fn xoauth2_uses_a_cached_client_credentials_token() {
    let server = SmtpServer::start(Behavior::StartTls).await;
    let tokens = Mock::start(|request| match request.uri.as_str() {
        "/good" => reply(200, &json!({ "access_token": "t0ken", "expires_in": 3599 })),
        _ => reply(401, &json!({ "error": "invalid_client" })),
    })
    .await;
    let oauth = |path: &str| {
        format!(
            "oauth_token_url = \"{}{path}\"\noauth_client_id = \"id\"\noauth_client_secret = \"a&b\"",
            tokens.url
        )
    };
    let node = start(&server, "smtp://HOST", &oauth("/good")).await;
    assert_eq!([send(&node).await, send(&node).await], ["ok", "ok"]);
    let login = STANDARD.encode("user=chat@shop.example\x01auth=Bearer t0ken\x01\x01");
    assert_eq!(server.commands().matches(&format!("tls AUTH XOAUTH2 {login}")).count(), 2);
    let form = "grant_type=client_credentials&client_id=id&client_secret=a%26b\
                &scope=https%3A%2F%2Foutlook.office365.com%2F.default";
    assert_eq!(
        tokens.requests("/good").iter().map(|request| request.body.as_str()).collect::<Vec<_>>(),
        [form]
    );

    let node = start(&server, "smtp://HOST", &oauth("/bad")).await;
    assert_logged_once(&node, &chat(&node, "copy", "Hi").await, &["OAuth", "HTTP 401 invalid_client"]).await;
}

#[tokio::test]
async fn a_silent_server_is_cut_off_at_the_deadline_and_blocks_nothing_else() {
    let server = SmtpServer::start(Behavior::Silent).await;
    let crm = Mock::start(|_| reply(200, &json!({}))).await;
    let tables = [
        service_toml("brief", &[&format!("{MAIL_STEP}; within = \"2s\"")]),
        service_toml("patient", &[&format!("{MAIL_STEP}; within = \"1m\"")]),
        service_toml("crm", &["call = \"crm\""]),
        format!("[webhook.crm]\nurl = \"{}\"\nsecret = \"{SECRET}\"", crm.url),
    ];
    let node = start(&server, "smtp://HOST", &tables.join("\n")).await;
    let connections = |accepted, closed| {
        let record = server.recording.lock();
        std::future::ready((record.accepted_count == accepted && record.closed_count == closed).then_some(()))
    };
    assert_logged_once(&node, &chat(&node, "brief", "Hi").await, &["mail", "waiting for a response"]).await;
    until("the connection to close", || connections(1, 1)).await;

    for _ in 0..4 {
        chat(&node, "patient", "Hi").await;
    }
    until("three open connections", || connections(4, 1)).await;
    assert_eq!(wait_for_result(&chat(&node, "crm", "Hi").await).await, "ok");
    assert_logged_once(&node, &chat(&node, "brief", "Hi").await, &["mail", "concurrency limit"]).await;
    assert_eq!(server.recording.lock().accepted_count, 4);
}

#[tokio::test]
async fn an_internationalized_domain_needs_no_smtputf8() {
    let server = SmtpServer::start(Behavior::PlainOnly).await;
    let tables = settings(&server, "smtp://HOST", "")
        .replace("cleo@example.com", "cleo@bücher.example")
        .replace("chat@shop.example", "chat@bücher.example");
    assert_eq!(send(&plan(&[tables]).start().await).await, "ok");
    for command in ["MAIL FROM:<chat@xn--bcher-kva.example>", "RCPT TO:<cleo@xn--bcher-kva.example>"] {
        assert!(server.commands().contains(command), "{}", server.commands());
    }
}
