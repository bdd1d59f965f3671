//! Compares the journals with what was sent, and with what the phones and the consumer received.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_testkit::api::text;
use serde_json::{Value, json};

use super::SUBSCRIBED_EVENTS;
use super::traffic::SentTexts;
use crate::report::{Bound, Report};

const SHOWN_VIOLATIONS_MAX: usize = 5;
/// The faults fail about 2% of the replies. Without this bound, failing all of them would pass.
const DELIVERED_PERCENT_MIN: f64 = 95.0;

#[derive(Default)]
pub struct Evidence {
    pub sent: SentTexts,
    /// Each conversation's events, oldest conversation first.
    pub journals: Vec<(String, Vec<Value>)>,
    pub received_by_phone: BTreeMap<String, Vec<String>>,
    /// The conversations that `undelivered=` lists.
    pub undelivered: BTreeSet<String>,
    /// The conversations under Needs follow-up.
    pub follow_ups: BTreeSet<String>,
    /// The consumer's requests, as `id` and `body`.
    pub consumer_requests: Vec<Value>,
    /// The requests that a provider found invalid.
    pub rejections: Vec<Value>,
}

impl Evidence {
    pub fn json(&self) -> Value {
        json!({
            "sent": self.sent.by_phone, "replies": self.sent.replies, "journals": self.journals,
            "received": self.received_by_phone, "consumer": self.consumer_requests, "rejections": self.rejections,
            "undelivered": self.undelivered, "follow_ups": self.follow_ups,
        })
    }

    fn stored_positions(&self) -> BTreeMap<&str, Vec<usize>> {
        let mut stored = BTreeMap::<_, Vec<_>>::new();
        let events = self.journals.iter().flat_map(|(_, events)| events);
        for (position, event) in
            events.filter(|event| event["type"] == "message" && !is_echo(event)).enumerate()
        {
            stored.entry(text(&event["text"])).or_default().push(position);
        }
        stored
    }
}

/// The echo of one of our requests that was taken for another application's message.
fn is_echo(event: &Value) -> bool {
    event["external"] == true
}

pub fn check_messages(evidence: &Evidence, report: &mut Report) {
    check_inbound(evidence, report);
    check_outbound(evidence, report);
}

pub fn evaluate(evidence: &Evidence, report: &mut Report) {
    check_messages(evidence, report);
    check_consumer(evidence, report);
    check_late_events(evidence, report);
    // Duplicates and delayed replies use up WeChat's quota earlier than the session can know. Such a reply
    // must be marked as failed, like any other.
    let invalid = evidence.rejections.iter().map(Value::to_string).filter(|reason| !reason.contains("quota"));
    expect_none(report, "invalid requests to providers", invalid.collect());
}

fn expect_none(report: &mut Report, name: &str, violations: Vec<String>) {
    if !violations.is_empty() {
        report
            .note(format!("{name}: {}", violations[..violations.len().min(SHOWN_VIOLATIONS_MAX)].join("; ")));
    }
    report.bounded(name, violations.len() as f64, "", Bound::AtMost(0.0));
}

fn check_inbound(evidence: &Evidence, report: &mut Report) {
    let stored = evidence.stored_positions();
    let positions = |word: &str| stored.get(word).map_or(&[][..], Vec::as_slice);
    let inbound = evidence.sent.by_phone.values().flatten();
    let all = inbound.clone().map(|(word, acknowledged)| (word, *acknowledged));
    let all = all.chain(evidence.sent.replies.iter().map(|word| (word, true)));
    let lost = all.clone().filter(|(word, acknowledged)| *acknowledged && positions(word).is_empty());
    let twice = all.filter(|(word, _)| positions(word).len() > 1);
    let is_ordered = |words: &[(String, bool)]| {
        words
            .iter()
            .filter(|(_, acknowledged)| *acknowledged)
            .filter_map(|(word, _)| positions(word).first())
            .is_sorted()
    };
    let reordered = evidence.sent.by_phone.iter().filter(|(_, words)| !is_ordered(words));
    let acknowledged = inbound.clone().filter(|(_, acknowledged)| *acknowledged).count();
    report.headline("conversations", evidence.journals.len() as f64, "chats");
    report.bounded("inbound, acknowledged", acknowledged as f64, "msgs", Bound::AtLeast(1.0));
    report.headline("inbound, given up by the provider", (inbound.count() - acknowledged) as f64, "msgs");
    expect_none(
        report,
        "acknowledged messages that are not stored",
        lost.map(|(word, _)| word.clone()).collect(),
    );
    expect_none(report, "messages stored twice", twice.map(|(word, _)| word.clone()).collect());
    expect_none(
        report,
        "phones whose messages are reordered",
        reordered.map(|(phone, _)| phone.clone()).collect(),
    );
}

/// A reply, as the journal and the phone have it.
struct Reply<'a> {
    word: &'a str,
    arrival_positions: Vec<usize>,
    is_sent: bool,
    is_failed: bool,
    is_possibly_duplicated: bool,
    /// Whether it was sent again after an error in its receipt, and so after later replies.
    is_resent: bool,
}

fn replies<'a>(evidence: &Evidence, events: &'a [Value]) -> Vec<Reply<'a>> {
    let reply = |message: &'a Value| {
        let word = text(&message["text"]);
        let (phone, _) = word.strip_prefix("out:")?.rsplit_once(':')?;
        let received = evidence.received_by_phone.get(phone).into_iter().flatten().enumerate();
        let is_marked = |field: &str, value: Value| {
            events.iter().any(|event| event["of"] == message["seq"] && event[field] == value)
        };
        let is_failure = |event: &Value| event["outcome"] == "failed" || event["status"] == "failed";
        let own = events.iter().rev().filter(|event| event["of"] == message["seq"]);
        Some(Reply {
            word,
            arrival_positions: received
                .filter(|(_, own)| *own == word)
                .map(|(position, _)| position)
                .collect(),
            is_sent: is_marked("outcome", json!("sent")),
            is_failed: own.take_while(|event| event["type"] != "resend_requested").any(is_failure),
            is_resent: is_marked("type", json!("resend_requested")),
            is_possibly_duplicated: is_marked("possibly_duplicated", json!(true)),
        })
    };
    events.iter().filter(|event| !is_echo(event)).filter_map(reply).collect()
}

fn check_outbound(evidence: &Evidence, report: &mut Report) {
    let mut all = Vec::new();
    let mut reordered = Vec::new();
    for (session, events) in &evidence.journals {
        let replies = replies(evidence, events);
        let in_turn = replies.iter().filter(|reply| !reply.is_resent);
        if !in_turn.filter_map(|reply| reply.arrival_positions.first()).is_sorted() {
            reordered.push(session.clone());
        }
        all.extend(replies);
    }
    let select = |matches: fn(&Reply<'_>) -> bool| -> Vec<String> {
        all.iter().filter(|reply| matches(reply)).map(|reply| reply.word.to_owned()).collect()
    };
    let count = |matches: fn(&Reply<'_>) -> bool| select(matches).len() as f64;
    let delivered = 100.0 * count(|reply| !reply.arrival_positions.is_empty()) / all.len().max(1) as f64;
    report.headline("outbound", all.len() as f64, "msgs");
    report.bounded("outbound, delivered", delivered, "%", Bound::AtLeast(DELIVERED_PERCENT_MIN));
    report.headline("outbound, marked failed", count(|reply| reply.is_failed), "msgs");
    report.headline(
        "outbound, marked possibly duplicated",
        count(|reply| reply.is_possibly_duplicated),
        "msgs",
    );
    report.headline("outbound, really duplicated", count(|reply| reply.arrival_positions.len() > 1), "msgs");
    report.headline("outbound, resent after an error in a receipt", count(|reply| reply.is_resent), "msgs");
    expect_none(report, "replies without an outcome", select(|reply| !reply.is_sent && !reply.is_failed));
    expect_none(
        report,
        "replies lost without a mark",
        select(|reply| reply.arrival_positions.is_empty() && !reply.is_failed),
    );
    let unmarked = select(|reply| reply.arrival_positions.len() > 1 && !reply.is_possibly_duplicated);
    expect_none(report, "replies duplicated without a mark", unmarked);
    expect_none(report, "conversations whose replies are reordered", reordered);
}

/// Checks that late receipts and echoes reached their conversations, and that staff can find every failure.
fn check_late_events(evidence: &Evidence, report: &mut Report) {
    let mut late_failures = 0_u32;
    let mut echoes = Vec::new();
    let mut unlisted = Vec::new();
    for (session, events) in &evidence.journals {
        let late = events.iter().skip_while(|event| event["type"] != "stopped");
        late_failures += late.map(|event| u32::from(event["status"] == "failed")).sum::<u32>();
        echoes.extend(
            events.iter().filter(|event| is_echo(event)).map(|event| text(&event["text"]).to_owned()),
        );
        let has_loss = replies(evidence, events).iter().any(|reply| reply.arrival_positions.is_empty());
        if has_loss && !(evidence.undelivered.contains(session) && evidence.follow_ups.contains(session)) {
            unlisted.push(session.clone());
        }
    }
    report.headline("failures reported after the stop", f64::from(late_failures), "msgs");
    expect_none(report, "echoes stored as external messages", echoes);
    expect_none(report, "conversations with a lost reply that are not listed", unlisted);
}

fn check_consumer(evidence: &Evidence, report: &mut Report) {
    let mut known = BTreeMap::new();
    let mut changed = Vec::new();
    let mut kept = BTreeMap::<&str, Vec<&Value>>::new();
    for request in &evidence.consumer_requests {
        let id = text(&request["id"]);
        let body = &request["body"];
        match known.insert(id, body) {
            None => kept.entry(text(&body["data"]["session"])).or_default().push(&body["data"]["event"]),
            Some(earlier) if earlier != body => changed.push(id.to_owned()),
            Some(_) => {}
        }
    }
    let mut different = Vec::new();
    for (session, events) in &evidence.journals {
        let subscribed: Vec<_> =
            events.iter().filter(|event| SUBSCRIBED_EVENTS.contains(&text(&event["type"]))).collect();
        let has_stopped = subscribed.iter().any(|event| event["type"] == "stopped");
        if kept.remove(session.as_str()) != Some(subscribed) || !has_stopped {
            different.push(session.clone());
        }
    }
    different.extend(kept.into_keys().map(str::to_owned));
    report.headline("consumer, events", known.len() as f64, "events");
    report.headline(
        "consumer, duplicates dropped",
        (evidence.consumer_requests.len() - known.len()) as f64,
        "events",
    );
    expect_none(report, "webhook retries with another body", changed);
    expect_none(report, "conversations that the consumer has incompletely or differently", different);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn valid_evidence() -> Evidence {
        let events = vec![
            json!({"seq": 1, "type": "message", "text": "in:x/1:1"}),
            json!({"seq": 2, "type": "message", "text": "in:x/1:2"}),
            json!({"seq": 3, "type": "message", "text": "out:x/1:1"}),
            json!({"seq": 4, "type": "message", "text": "out:x/1:2"}),
            json!({"seq": 5, "type": "delivery_recorded", "of": 3, "outcome": "sent"}),
            json!({"seq": 6, "type": "delivery_recorded", "of": 4, "outcome": "sent", "possibly_duplicated": true}),
            json!({"seq": 7, "type": "stopped"}),
        ];
        let request = |index: usize| json!({"id": format!("s.{index}"), "body": {"data": {"session": "s", "event": events[index]}}});
        let phones =
            [("x/1".to_owned(), vec![("in:x/1:1".to_owned(), true), ("in:x/1:2".to_owned(), true)])].into();
        Evidence {
            sent: SentTexts { by_phone: phones, replies: vec!["out:x/1:1".to_owned()] },
            received_by_phone: [(
                "x/1".to_owned(),
                ["out:x/1:1", "out:x/1:2", "out:x/1:2"].map(String::from).to_vec(),
            )]
            .into(),
            consumer_requests: [0, 1, 1, 2, 3, 6].map(request).to_vec(),
            journals: vec![("s".to_owned(), events)],
            rejections: Vec::new(),
            undelivered: BTreeSet::new(),
            follow_ups: BTreeSet::new(),
        }
    }

    fn passes(change: fn(&mut Evidence)) -> bool {
        let mut evidence = valid_evidence();
        let mut report = Report::new("test");
        change(&mut evidence);
        evaluate(&evidence, &mut report);
        !report.has_missed_bound()
    }

    #[test]
    fn marked_duplicates_pass_and_every_violation_fails() {
        assert!(passes(|_| {}));
        let violations: [fn(&mut Evidence); 8] = [
            |evidence| evidence.sent.by_phone.get_mut("x/1").unwrap().push(("in:x/1:3".to_owned(), true)),
            |evidence| evidence.sent.by_phone.get_mut("x/1").unwrap().reverse(),
            |evidence| evidence.received_by_phone.get_mut("x/1").unwrap().push("out:x/1:1".to_owned()),
            |evidence| evidence.received_by_phone.get_mut("x/1").unwrap().reverse(),
            |evidence| evidence.received_by_phone.get_mut("x/1").unwrap().truncate(1),
            |evidence| evidence.journals[0].1[4]["outcome"] = json!("retrying"),
            |evidence| evidence.consumer_requests.truncate(5),
            |evidence| evidence.consumer_requests.swap(0, 1),
        ];
        assert_eq!(violations.map(passes), [false; 8]);
    }

    #[test]
    fn a_lost_reply_must_be_listed() {
        let mut evidence = valid_evidence();
        evidence.received_by_phone.clear();
        evidence.undelivered.insert("s".to_owned());
        for is_listed in [false, true] {
            evidence.follow_ups.extend(is_listed.then(|| "s".to_owned()));
            let mut report = Report::new("test");
            check_late_events(&evidence, &mut report);
            assert_eq!(report.has_missed_bound(), !is_listed);
        }
    }
}
