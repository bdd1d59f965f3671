//! A brand without a mailbox never sends from another brand's.

use holdfast_config::center::{self, Origin, Source, level};
use serde_json::json;

use super::resume::Email;
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::http::http_request;
use crate::support::node::{NodePlan, center};
use crate::support::{Agent, Customer};

const UNIT: &str = "[unit.demo]\ntitle = 'Nordhaus'\n[queue.support]\nunit = 'demo'\n";

fn service_toml(name: &str, title: &str) -> String {
    let title = if title.is_empty() { String::new() } else { format!("title = '{title}'\n") };
    format!("[service.{name}]\n{title}unit = 'demo'\nqueue = 'support'\nasync = true\n")
}

fn mail_toml(port: u16) -> String {
    format!("[mail]\nsmtp = 'smtp://127.0.0.1:{port}?tls=none'\nfrom = 'help@nordhaus.test'\n")
}

fn mailbox_toml(service: &str, port: u16) -> String {
    mail_toml(port).replace("[mail]", "[channel.box]")
        + format!(
            "kind = 'email'\nservice = '{service}'\nimap = 'imap://127.0.0.1:{port}?tls=none'\n\
             imap_password = 'secret'\nsince = '2020-01-01'\nsignature = 'Team Nordhaus'\n"
        )
        .as_str()
}

fn read(text: &str) -> center::ParsedConfig {
    center::read(&[Source { name: "center.toml", text }], Origin::New).expect("a valid configuration")
}

/// A service `a` with the mailbox, and the services `b` and `c` without one.
fn brands_toml([a, b, c]: [&str; 3]) -> String {
    [UNIT.to_owned(), service_toml("a", a), service_toml("b", b), service_toml("c", c), mailbox_toml("a", 25)]
        .concat()
}

#[test]
fn a_mailbox_is_shared_only_within_its_brand() {
    for (titles, expected) in [
        (["", "Support", ""], [true, true]),
        (["Messaging", "Shop", "Shop"], [true, true]),
        (["Email", "Support", ""], [true, true]),
        (["Support", "", ""], [true, true]),
        (["Nordhaus", "Lumo", ""], [false, true]),
        (["Lumo", "Nordhaus", "Lumo"], [false, true]),
        (["Messaging", "Lumo", "Nordhaus"], [false, true]),
    ] {
        for general in [String::new(), mail_toml(25)] {
            let parsed = read(&(brands_toml(titles) + general.as_str()));
            let center = &parsed.center;
            assert_eq!(["b", "c"].map(|name| center.can_email(name)), expected, "{titles:?} {general}");
            assert_eq!(center.flow_mail(&center.services["b"]).is_some(), expected[0], "{titles:?}");
            let warns = parsed.warnings.iter().any(|it| it.to_string().contains("service.b.email_channel"));
            assert_eq!(warns, !expected[0], "{titles:?}");
        }
    }
}

#[test]
fn a_brands_mailbox_comes_before_a_general_sender() {
    let general = mail_toml(25).replace("help@", "noreply@");
    for (other, expected) in [("Lumo", "help@nordhaus.test"), ("", "noreply@nordhaus.test")] {
        let center = read(&(brands_toml(["Messaging", "Nordhaus", other]) + general.as_str())).center;
        for mail in [center.web_mail(&center.services["b"]), center.flow_mail(&center.services["b"])] {
            assert_eq!(mail.expect("a sender").from, expected);
        }
    }
}

#[test]
fn an_upgrade_keeps_what_mail_has_sent() {
    let text = brands_toml(["Messaging", "Sales", "Support"]) + mail_toml(25).as_str();
    let emails = |text: &str, level| {
        let mut center = read(text).center;
        center.level = level;
        center.can_email("b")
    };
    assert!(emails(&text, level::FLOOR) && !emails(&text, level::NEWEST));
    assert!(emails(&center::pin_defaults(&text), level::NEWEST));
}

#[tokio::test]
async fn a_left_message_is_emailed_from_another_brands_mailbox_only_if_its_service_names_that() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let keys = "inbox = true\nleave_message = true\nhours = 'never'\n\
                timers = { absent_after = '1s', leave_after = '2s' }\n";
    let tables = [
        center() + "[hours.never]\nzone = 'UTC'\nopen = []\n",
        service_toml("nordhaus", "Nordhaus") + mailbox_toml("nordhaus", smtp.port).as_str(),
        service_toml("lumo", "Lumo") + keys,
        service_toml("outlet", "Outlet") + keys + "email_channel = 'box'\n",
    ];
    let node = NodePlan::new().center(&tables.concat()).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    for (name, is_emailed) in [("lumo", false), ("outlet", true)] {
        let shown =
            http_request("GET", &format!("{}/v1/services/{name}", node.public_url())).send().await.ok_json();
        assert_eq!(shown["reply_by_email"] == true, is_emailed, "{shown}");
        let body =
            json!({"service": name, "text": "Hello", "contact": {"email": format!("{name}@example.com")}});
        let session = Customer::create_with(&node, &body).await.session;
        for kind in ["inbox_changed", "away"] {
            super::push::wait_for_events(&node, &session, kind, 1).await;
        }
        let reply = ann.request("POST", &format!("/v1/sessions/{session}/messages"));
        reply.json(&json!({"text": "It has shipped."})).send().await.ok_json();
        let events = ann.request("GET", &format!("/v1/sessions/{session}/events")).send().await.ok_json();
        assert_eq!(
            events.to_string().contains("delivery_target_added"),
            is_emailed,
            "the desk promises an email: {events}"
        );
    }
    let raw = smtp.first_message().await;
    assert!(Email::parse(&raw).header("To").contains("outlet@example.com"), "{raw}");
}
