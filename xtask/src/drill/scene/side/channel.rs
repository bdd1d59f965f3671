//! A WhatsApp customer who talks with the bot during the fault. The channels drill's rules verify both
//! directions.

use std::sync::atomic::Ordering::Relaxed;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::text;
use serde_json::{Value, json};

use super::{Chat, Clients, bot};
use crate::drill::channels::received_words;
use crate::drill::channels::verdict::{Evidence, check_messages};
use crate::drill::erasure::wait_until;
use crate::providers::Simulator;
use crate::report::Report;

const CHANNEL: &str = "whatsapp";
/// A thread sends only 30 bot messages in an hour (`docs/administration/channels/sending.md`), and the first
/// announces the bot. In a long round, the last turn is kept for after the fault.
const TURNS_MAX: u32 = 29;
const SERVICE: &str = r#"
[service.channel]
unit = "side"
queue = "side"
async = true
flow = "reply"

[[flow.reply]]
step = "talk"
bot = "echo"

[[flow.reply]]
step = "agents"
queue = "side"
"#;

pub fn configuration(simulator: &Simulator) -> anyhow::Result<String> {
    let channel = simulator.request_text(&format!("config?service=channel&channel={CHANNEL}"), None)?;
    Ok(format!("{SERVICE}\n[messaging]\npublic_url = \"http://{}\"\n\n{channel}\n", simulator.address))
}

fn simulator<'a>(clients: &Clients<'a>) -> anyhow::Result<&'a Simulator> {
    clients.side.simulator.as_ref().context("the provider simulator is not running")
}

/// Returns when a node has acknowledged the provider's webhook.
fn send_as_customer(simulator: &Simulator, phone: &str, word: &str) -> anyhow::Result<()> {
    simulator.request_text(&format!("phones/{phone}"), Some(&json!({"type": "text", "text": word}))).map(drop)
}

pub fn open(clients: &Clients<'_>) -> anyhow::Result<Chat> {
    let phone = format!("{CHANNEL}/{}", clients.next_number());
    let opening = format!("{}{phone}", bot::OPENING_PREFIX);
    let mut session = None;
    send_as_customer(simulator(clients)?, &phone, &opening)?;
    wait_until(|| {
        session = clients.side.bot.session(&opening);
        Ok(session.is_none().then(|| format!("the bot has not received {opening}")))
    })?;
    Ok(Chat { session: session.context("the bot knows no session")?, customer: phone })
}

pub fn run(clients: &Clients<'_>, chat: &Chat) -> anyhow::Result<()> {
    let simulator = simulator(clients)?;
    let phone = &chat.customer;
    let mut evidence = Evidence::default();
    let mut written = Vec::new();
    for number in (1..=TURNS_MAX).take_while(|_| !clients.has_recovered.load(Relaxed)) {
        if number == TURNS_MAX {
            clients.wait_for_recovery();
        }
        let word = format!("in:{phone}:{number}");
        let reply = format!("out:{phone}:{number}");
        send_as_customer(simulator, phone, &word)?;
        wait_until(|| {
            let has_arrived = received_words(simulator, phone)?.contains(&reply);
            Ok((!has_arrived).then(|| format!("the phone has not received {reply}")))
        })?;
        written.push((word, true));
        evidence.sent.replies.push(reply);
    }
    let mut events = Vec::new();
    wait_until(|| {
        events = clients.staff.transcript(&chat.session)?;
        Ok(pending_reply(&events).map(|reply| format!("{reply} has no recorded outcome")))
    })?;
    clients.close(chat)?;
    evidence.sent.by_phone.insert(phone.clone(), written);
    evidence.received_by_phone.insert(phone.clone(), received_words(simulator, phone)?);
    evidence.journals.push((chat.session.clone(), events));
    let mut report = Report::new("channel");
    check_messages(&evidence, &mut report);
    ensure!(!report.has_missed_bound(), "a message was lost, reordered, or duplicated without a mark");
    Ok(())
}

/// A reply whose delivery is not yet recorded. Until it is, it may be sent again.
fn pending_reply(events: &[Value]) -> Option<&str> {
    let is_sent =
        |reply: &Value| events.iter().any(|event| event["of"] == reply["seq"] && event["outcome"] == "sent");
    let mut replies = events.iter().filter(|event| text(&event["text"]).starts_with("out:"));
    replies.find(|reply| !is_sent(reply)).map(|reply| text(&reply["text"]))
}
