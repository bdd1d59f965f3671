//! Leave a message, from the night to the rating, against a mock SMTP server.

use serde_json::json;

use super::push::wait_for;
use super::resume::{Email, resume};
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::customer::texts;
use crate::support::http::ask;
use crate::support::node::{KEY, Plan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

const TABLES: &str = r#"
[service_defaults]
leave_message = true
ask_rating = true
[hours.never]
zone = "UTC"
open = []
[service.night]
unit = "demo"
queue = "support"
hours = "never"
timers = { absent_after = "1s", leave_after = "2s", longest_wait = "1s" }
"#;

#[tokio::test]
async fn a_message_left_at_night_is_answered_by_email_and_rated() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mail =
        format!("[mail]\nsmtp = \"smtp://127.0.0.1:{}?tls=none\"\nfrom = \"chat@example.com\"\n", smtp.port);
    let text = format!("{}{TABLES}{mail}[messaging]\npublic_url = \"https://chat.example.com\"\n", center());
    let mut node = Plan::new().center(&text).start().await;
    let service = ask("GET", &format!("{}/v1/services/night", node.public())).send().await.good();
    assert_eq!([&service["leave_message"], &service["reply_by_email"]], [true, true]);

    let silent = Customer::create(&node, "night").await;
    let reply = silent.ask("GET", "").send().await.good()["reply"].take();
    assert_eq!(
        reply,
        json!({ "deferred": "closed", "needs_message": true, "asks_email": true, "leave_after_s": 2 })
    );
    let body =
        json!({ "service": "night", "text": "Où est mon colis ?", "data": { "customer.language": "fr" } });
    let customer = Customer::create_with(&node, &body).await;
    let session = &customer.session;
    assert!(texts(&customer.events().await)[1].ends_with("indiquez votre adresse e-mail."));
    let address = json!({ "set": { "customer.email": "cleo@example.com" } });
    customer.ask("POST", "/data").json(&address).send().await.good();
    let status = customer.ask("GET", "").send().await.good();
    assert_eq!(status["reply"], json!({ "deferred": "closed", "by_email": true }));
    assert_eq!(status["async"], true);

    wait_for(&node, &silent.session, "closed", 1).await;
    node.kill();
    node.start_again().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.ready().await;
    ann.accept(&mut desk, session).await;
    wait_for(&node, session, "away", 1).await;
    ann.say(&mut desk, session, ("m1", "Il arrive demain")).await;
    let email = Email::parse(&smtp.first_message().await);
    assert_eq!(email.header("Subject"), "Vous avez un nouveau message");
    assert!(email.body.contains("Il arrive demain"), "{}", email.body);
    ann.ask("POST", &format!("/v1/sessions/{session}/conclude")).json(&json!({})).send().await.good();

    let entered = resume(&node, session, email.token("resume")).await.good();
    let back = Customer::known(&node, session, customer.party, entered["token"].as_str().expect("a token"));
    assert_eq!(back.ask("GET", "").send().await.good()["asks"], true);
    back.send("r1", "5").await.good();
    back.send("r2", "Très bien").await.good();
    let status = format!("{}/v1/sessions/{session}", node.staff());
    // No email about the thanks for the rating delays the end.
    until("the stop", || async {
        (ask("GET", &status).bearer(KEY).send().await.good()["state"] == "stopped").then_some(())
    })
    .await;
    let url = format!("{}/v1/records/{session}/statistics", node.staff());
    until("the rating to count", || async {
        let statistics = ask("GET", &url).bearer(KEY).send().await.good();
        (statistics["metrics"]["survey_answers"] == 1).then_some(())
    })
    .await;
}
