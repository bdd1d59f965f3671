//! A chat that is parked before the fault, and woken by its customer afterwards.

use anyhow::ensure;
use holdfast_testkit::api::{items, text};
use serde_json::{Value, json};

use super::{Chat, Clients};
use crate::drill::erasure::wait_until;

pub const CONFIGURATION: &str = r#"
[service.parked]
unit = "side"
queue = "side"
async = true

[workbin.side]
unit = "side"
title = "Side traffic"
"#;

pub fn open(clients: &Clients<'_>) -> anyhow::Result<Chat> {
    let chat = clients.create("parked")?;
    clients.staff.act(&chat.session, "park", &json!({"id": "park", "workbin": "side"}))?;
    Ok(chat)
}

pub fn run(clients: &Clients<'_>, chat: &Chat) -> anyhow::Result<()> {
    clients.wait_for_recovery();
    wait_for_entries(clients, chat, 1)?;
    clients.as_customer(chat).act(&chat.session, "messages", &json!({"id": "wake", "text": "Any news?"}))?;
    wait_for_entries(clients, chat, 0)?;
    verify(&clients.staff.transcript(&chat.session)?)?;
    clients.close(chat)
}

/// Waits until the workbin, which may lag, lists the chat this often.
fn wait_for_entries(clients: &Clients<'_>, chat: &Chat, expected: usize) -> anyhow::Result<()> {
    wait_until(|| {
        let workbin = clients.staff.get("/v1/workbins/side?limit=500")?;
        let found =
            items(&workbin["entries"]).iter().filter(|entry| entry["session"] == *chat.session).count();
        Ok((found != expected).then(|| format!("the workbin lists it {found} times instead of {expected}")))
    })
}

/// It was parked once, woken once by the message, and then queued.
fn verify(events: &[Value]) -> anyhow::Result<()> {
    let since_parking = events.iter().skip_while(|event| event["type"] != "parked");
    let found: Vec<_> = since_parking
        .map(|event| (text(&event["type"]), text(&event["why"])))
        .filter(|(kind, _)| ["parked", "unparked", "queued", "closed"].contains(kind))
        .collect();
    let expected = [("parked", ""), ("unparked", "message"), ("queued", "")];
    ensure!(found == expected, "expected the events {expected:?}, found {found:?}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_parked_chat_must_wake_once_by_its_message_and_be_queued() {
        let parked = json!({"type": "parked"});
        let queued = json!({"type": "queued"});
        let woken = |why: &str| json!({"type": "unparked", "why": why});
        let passes = |events: &[&Value]| verify(&events.iter().copied().cloned().collect::<Vec<_>>()).is_ok();
        assert!(passes(&[&queued, &parked, &woken("message"), &queued]));
        assert!(!passes(&[&queued, &parked]));
        assert!(!passes(&[&queued, &parked, &woken("message")]));
        assert!(!passes(&[&parked, &woken("due"), &queued]));
        assert!(!passes(&[&parked, &woken("message"), &woken("message"), &queued]));
    }
}
