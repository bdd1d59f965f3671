//! What scenes cannot show of rules: many conversations, changes of accounts, limits and the backtest.
//! `config/rules.scene` has each trigger and effect.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, MessageId, SessionId};
use holdfast_config::center::{Source, parse};

use super::play::{Harness, session_init};
use crate::session::Session;
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, Input};
use crate::session::rules::RuleReplay;

const CENTER: &str = r#"
unit.main.title = "Main"
queue.support.unit = "main"
messaging.public_url = "https://chat.example.com"
service.chat = { unit = "main", queue = "support", async = true, inbox = true }
channel.sms = { kind = "twilio", service = "chat", account_sid = "AC1", auth_token = "file:a", from = "+15550100123" }
agent.eve = { nick = "Eve", units = ["main"], roles = ["agent"], password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l" }
agent.adam = { nick = "Adam", units = ["main"], roles = ["agent"], password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l" }
"#;
const SHARE_RULE: &str = "rule.share = { when = 'message', words = ['refund'], assign = ['eve', 'adam'] }";

fn with_rules(rules: &str) -> Harness {
    let tags: String = (0..20).map(|number| format!("tag.t{number} = {{}}\n")).collect();
    let parsed = parse(&[Source { name: "center.toml", text: &format!("{CENTER}{tags}{rules}") }]).unwrap();
    let mut play = Harness::new();
    play.service = parsed.services["chat"].clone();
    let center = &mut play.center;
    (center.channels, center.tags, center.rules, center.level) =
        (parsed.channels, parsed.tags, parsed.rules, 6);
    play
}

fn message(play: &Harness, text: &str) -> Act {
    let address = String::from("+4915112345678");
    let origin = ChannelOrigin { name: "sms".into(), address: address.clone(), ..ChannelOrigin::default() };
    let first = SessionInit { channel: Some(Box::new(origin)), ..session_init() };
    let init = (play.session.seq().0 == 0).then(|| Box::new(first));
    let message = ChannelMessage { text: text.into(), files: Vec::new(), reply_to: None, envelope: None };
    let event = ChannelEvent::new("sms", ChannelEventKind::Message(message));
    Act::ReceiveChannelEvent(Box::new(ChannelEvent {
        reply_address: address,
        init,
        is_thread_searched: true,
        ..event
    }))
}

fn customer_writes(play: &mut Harness, text: &str) {
    let act = message(play, text);
    play.submit(Actor::System, act);
}

/// The number of failures that the decision on a message would report.
fn template_failure_count(play: &Harness, text: &str) -> usize {
    let request = ActRequest {
        by: Actor::System,
        id: MessageId("m".into()),
        known_seq: None,
        act: message(play, text),
    };
    let decided =
        play.session.decide(&mut play.presence.clone(), &Input::Request(request), &play.context(), play.now);
    decided.unwrap().template_failures.len()
}

/// Each rule that staff see, with what it skipped.
fn applied_rules(play: &Harness) -> Vec<String> {
    let line = |event: &Event| match &event.kind {
        EventKind::RuleApplied(it) if event.audience == Audience::Staff => {
            Some(format!("{} {}", it.rule, it.skipped_effects.join(" ")).trim().to_owned())
        }
        _ => None,
    };
    play.events.iter().filter_map(line).collect()
}

fn assignee_counts(play: &mut Harness, conversations: u128) -> BTreeMap<String, u32> {
    let mut shares = BTreeMap::new();
    for number in 0..conversations {
        let mut next = Harness::new();
        (next.center, next.service) = (play.center.clone(), play.service.clone());
        // Such ids differ only in a few bits, and all are even.
        next.session = Session::new(SessionId((number << 80).to_be_bytes()));
        customer_writes(&mut next, "A refund, please");
        let assignee = next.session.inbox_assignee().map_or_else(String::new, |agent| agent.0.clone());
        *shares.entry(assignee).or_default() += 1;
        play.events = next.events;
    }
    shares
}

#[test]
fn work_is_shared_evenly_among_those_who_are_at_work() {
    let mut play = with_rules(SHARE_RULE);
    let both = assignee_counts(&mut play, 400);
    assert!(both.len() == 2 && both.values().all(|count| (170..=230).contains(count)), "{both:?}");
    play.center.agents.get_mut(&AgentId("eve".into())).unwrap().away_until = Some("2999-01-01".into());
    assert_eq!(assignee_counts(&mut play, 20), BTreeMap::from([("adam".to_owned(), 20)]));
    play.center.agents.get_mut(&AgentId("adam".into())).unwrap().units = vec!["other".into()];
    assert_eq!(assignee_counts(&mut play, 1), BTreeMap::from([(String::new(), 1)]));
    assert_eq!(applied_rules(&play), ["share assign"]);
}

#[test]
fn a_rule_is_not_lost_while_the_flow_waits_for_the_contact() {
    for directory_responds in [true, false] {
        let mut play = with_rules(SHARE_RULE);
        play.queue.prefer_for = Some(30_000);
        customer_writes(&mut play, "A refund, please");
        customer_writes(&mut play, "The refund is urgent");
        assert!(play.session.inbox().is_none());
        play.take_over();
        if let Some(covers) = play.session.pending_identification().filter(|_| directory_responds) {
            play.submit(
                Actor::System,
                Act::Identified(ContactIdentified::unlinked(play.session.id(), covers).into()),
            );
        }
        play.advance_to(play.now.plus(60_000));
        assert!(play.session.inbox_assignee().is_some(), "{}", play.transcript());
        assert_eq!(applied_rules(&play), ["share"]);
    }
}

#[test]
fn a_condition_that_fails_is_false_and_is_counted() {
    let mut play = with_rules("rule.odd = { when = 'message', if = 'nick + 1 > 2', add_tags = ['t0'] }");
    assert_eq!(template_failure_count(&play, "Hello"), 1);
    customer_writes(&mut play, "Hello");
    assert!(applied_rules(&play).is_empty());
}

#[test]
fn a_tag_beyond_the_limit_is_skipped_and_reported() {
    let tags: Vec<_> = (0..17).map(|number| format!("'t{number}'")).collect();
    let mut play =
        with_rules(&format!("rule.many = {{ when = 'message', add_tags = [{}] }}", tags.join(", ")));
    customer_writes(&mut play, "Hello");
    assert_eq!(play.session.tags.names.len(), TAGS_MAX);
    assert_eq!(applied_rules(&play), ["many tags"]);
}

#[test]
fn rules_beyond_the_events_of_a_decision_are_skipped_and_the_message_is_stored() {
    let rule = |number: u32| {
        format!("rule.r{number} = {{ when = 'message', set = {{ 'staff.a' = '{number}' }} }}\n")
    };
    let mut play = with_rules(&(100..200).map(rule).collect::<String>());
    assert_eq!(template_failure_count(&play, "Hello"), 1);
    customer_writes(&mut play, "Hello");
    let applied = applied_rules(&play);
    assert_eq!((applied.len(), applied[32].as_str()), (33, "r132 limit"));
    assert!(play.session.inbox().is_some_and(|inbox| inbox.wait.is_some()));
}

#[test]
fn a_backtest_finds_the_rules_that_would_have_acted() {
    let rules = "
        rule.a = { when = 'message', words = ['refund'], add_tags = ['t0'], set = { 'staff.a' = 'x' } }
        rule.b = { when = 'entered', has_tags = ['t0'], if = \"staff.a == 'x'\", note = 'b' }
        rule.c = { when = 'entered', lacks_tags = ['t0'], note = 'c' }
        rule.d = { when = 'overdue', note = 'd' }
        rule.e = { when = 'message', words = ['invoice'], note = 'e' }";
    let [live, recorded] = [rules, ""].map(|rules| {
        let mut play = with_rules(rules);
        customer_writes(&mut play, "A refund, please");
        play.advance_to(play.now.plus(2 * HOUR_MS));
        play
    });
    let mut replay = RuleReplay::new(recorded.session.id());
    recorded.events.iter().for_each(|event| replay.apply(&live.center, event));
    assert_eq!(replay.matched_rules(), [0, 1, 3]);
    assert_eq!(applied_rules(&live), ["a", "b", "d"]);
}
