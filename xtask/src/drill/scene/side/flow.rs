//! A web chat that answers a question, talks with the bot during the fault, and answers another question.

use std::sync::atomic::Ordering::Relaxed;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{items, text};
use serde_json::{Value, json};

use super::{Chat, Clients, bot};
use crate::drill::erasure::wait_until;

pub const SERVICE: &str = "flow";
/// The last message shows that the answer from before the fault was kept.
pub const CONFIGURATION: &str = r#"
[service.flow]
unit = "side"
queue = "side"
flow = "interview"
announce_bots = false
timers = { absent_after = "10m", leave_after = "20m" }

[[flow.interview]]
step = "first"
ask = "First?"
save = "customer.first"

[[flow.interview]]
step = "talk"
bot = "echo"

[[flow.interview]]
step = "last"
ask = "Last?"
save = "customer.last"

[[flow.interview]]
step = "bye"
close = "Saved {{ customer.first }} and {{ customer.last }}."
"#;

/// The customer's messages after the fault, each with the response that it must get.
const FINAL_EXCHANGES: [(&str, &str); 2] = [(bot::END_MESSAGE, "Last?"), ("omega", "Saved alpha and omega.")];

/// A message to the bot, and its answer.
fn turn(number: u32) -> (String, String) {
    (format!("in:{number}"), format!("out:{number}"))
}

pub fn run(clients: &Clients<'_>, chat: &Chat) -> anyhow::Result<()> {
    let (customer, mut from, mut turns) = (clients.as_customer(chat), 0, 0);
    let send = |message: &str| {
        customer.act(&chat.session, "messages", &json!({"id": message.replace(':', "-"), "text": message}))
    };
    let mut receive = |expected: &str| {
        wait_until(|| {
            let page = customer.get(&format!("/v1/sessions/{}/events?from={from}&wait=5", chat.session))?;
            from = page["next"].as_u64().context("a page of events has no `next`")?;
            let has_arrived = items(&page["events"]).iter().any(|event| event["text"] == expected);
            Ok((!has_arrived).then(|| format!("the customer has not received {expected:?}")))
        })
    };
    receive("First?")?;
    send("alpha")?;
    while !clients.has_recovered.load(Relaxed) {
        turns += 1;
        let (message, response) = turn(turns);
        send(&message)?;
        receive(&response)?;
    }
    for (message, response) in FINAL_EXCHANGES {
        send(message)?;
        receive(response)?;
    }
    verify(&clients.staff.transcript(&chat.session)?, turns)
}

/// Every message is stored once and in order, and each step and the chat ended once.
fn verify(events: &[Value], turns: u32) -> anyhow::Result<()> {
    let of_type = |name: &'static str| events.iter().filter(move |event| event["type"] == name);
    let stored: Vec<_> = of_type("message").map(|event| text(&event["text"])).collect();
    let turns: Vec<_> = (1..=turns).map(turn).collect();
    let pairs = turns.iter().map(|(message, response)| (message.as_str(), response.as_str()));
    let pairs = [("First?", "alpha")].into_iter().chain(pairs).chain(FINAL_EXCHANGES);
    let expected: Vec<_> = pairs.flat_map(<[&str; 2]>::from).collect();
    ensure!(stored == expected, "expected the messages {expected:?}, found {stored:?}");
    let expected = [("first", "answered"), ("talk", "solved"), ("last", "answered")];
    let results: Vec<_> = of_type("flow")
        .filter(|event| event["state"] == "done" && expected.iter().any(|(step, _)| event["step"] == *step))
        .map(|event| (text(&event["step"]), text(&event["result"])))
        .collect();
    ensure!(results == expected, "expected the step results {expected:?}, found {results:?}");
    let closes = of_type("closed").count();
    ensure!(closes == 1, "the chat was closed {closes} times");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_missing_or_repeated_event_of_a_flow_is_found() {
        let texts = ["First?", "alpha", "in:1", "out:1", "end", "Last?", "omega", "Saved alpha and omega."];
        let mut events = texts.map(|text| json!({"type": "message", "text": text})).to_vec();
        for (step, result) in [("first", "answered"), ("talk", "solved"), ("last", "answered")] {
            events.push(json!({"type": "flow", "state": "done", "step": step, "result": result}));
        }
        events.push(json!({"type": "closed"}));
        verify(&events, 1).unwrap();
        for index in 0..events.len() {
            let missing = [&events[..index], &events[index + 1..]].concat();
            let repeated = [&events[..=index], &events[index..]].concat();
            assert!(verify(&missing, 1).is_err() && verify(&repeated, 1).is_err(), "{}", events[index]);
        }
    }
}
