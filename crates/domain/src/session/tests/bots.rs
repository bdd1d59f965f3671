//! Tests of a flow's bot steps and webhook calls, including duplicate, late and missing responses.

use holdfast_base::types::{Audience, PartyId, Role, Seq};

use super::flows::with_flow;
use crate::session::event::Actor;
use crate::session::input::{Act, BotAct};
use crate::session::{Effect, OutboundId};

const FLOW: &str = r#"
[bot.faq]
url = "https://example.com/faq"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
nick = "Robin"
[webhook.crm]
url = "https://example.com/crm"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[[flow.main]]
step = "who"
call = "crm"
send = { kind = "who", nick = "{{ nick }}" }
keep = { "system.tier" = "tier" }
on = { timeout = "agent" }
[[flow.main]]
step = "robin"
bot = "faq"
within = "15m"
on = { solved = "bye" }
[[flow.main]]
step = "agent"
queue = "support"
bot = "faq"
[[flow.main]]
step = "bye"
close = "Bye"
"#;

fn pending_outbound(play: &super::Harness) -> Option<OutboundId> {
    play.session.effects().into_iter().find_map(|effect| match effect.effect {
        Effect::Outbound(asked) => Some(asked),
        _ => None,
    })
}

fn bot_turn(play: &mut super::Harness, say: &str, done: Option<&str>) {
    let Some(OutboundId::Turn(party, seq)) = pending_outbound(play) else {
        panic!("expected a pending turn of the bot")
    };
    let acts = if say.is_empty() { Vec::new() } else { vec![BotAct::SendText(say.into())] };
    play.submit(Actor::System, Act::BotTurn { party, seq, acts, step_result: done.map(str::to_owned) });
}

fn respond_to_call(play: &mut super::Harness, result: &str, tier: &str) {
    let Some(OutboundId::Step(seq)) = pending_outbound(play) else { panic!("expected a pending call") };
    let keep = [("system.tier".to_owned(), tier.to_owned())].into();
    play.submit(Actor::System, Act::StepResponse { step_seq: seq, result: result.into(), userdata: keep });
}

#[test]
fn a_bot_replies_to_each_message_and_then_hands_the_customer_over() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates");
    assert_eq!(pending_outbound(&play), Some(OutboundId::Step(Seq(3))));
    respond_to_call(&mut play, "ok", "gold");
    // The bot greets the customer in its first turn.
    bot_turn(&mut play, "Hello", None);
    assert_eq!(pending_outbound(&play), None);
    play.script("0:05 customer says one\n0:05 customer says two\n0:06 customer says agent");
    bot_turn(&mut play, "re: one", None);
    bot_turn(&mut play, "re: two", Some("agent"));
    play.assert(
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 - data {\"system.tier\": \"gold\"} [] [Staff]
         0:00 - joined 2 Bot Robin
         0:00 2 Read(Seq(7))
         0:00 2 : Hello
         0:05 1 : one
         0:05 1 : two
         0:06 1 : agent
         0:06 2 Read(Seq(10))
         0:06 2 : re: one
         0:06 2 Read(Seq(11))
         0:06 2 : re: two
         0:06 2 left 2 Requested
         0:06 - joined 3 Bot Robin
         0:06 - queued support 0 since 0:06",
    );
    // The queue's bot responds while the customer waits, and leaves when an agent joins.
    bot_turn(&mut play, "", None);
    play.script("0:10 customer says still here");
    bot_turn(&mut play, "Yes", None);
    play.script("0:20 eve reserved\n0:21 eve accepts");
    assert_eq!(
        play.session.parties().filter(|(party, _)| party.role == holdfast_base::types::Role::Bot).count(),
        0
    );
    assert_eq!(pending_outbound(&play), None);
}

#[test]
fn a_duplicate_or_late_response_changes_nothing() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates");
    respond_to_call(&mut play, "ok", "gold");
    let late = Act::StepResponse {
        step_seq: Seq(3),
        result: "ok".into(),
        userdata: [("system.tier".into(), "tin".into())].into(),
    };
    bot_turn(&mut play, "Hello", None);
    let before = play.events.len();
    play.submit(Actor::System, late);
    let acts = vec![BotAct::SendText("Hello again".into())];
    play.submit(Actor::System, Act::BotTurn { party: PartyId(2), seq: Seq(7), acts, step_result: None });
    assert_eq!(play.events.len(), before);
}

#[test]
fn the_customer_is_queued_when_a_bot_does_not_respond_in_time() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates");
    respond_to_call(&mut play, "ok", "gold");
    bot_turn(&mut play, "", None);
    play.script("0:05 customer says one\n0:14 clock");
    assert_eq!(play.session.queue(), None);
    play.script("0:15 clock");
    assert_eq!(play.session.queue(), Some("support"), "the customer must be queued after `answer_within`");
}

#[test]
fn a_call_without_a_response_takes_the_timeout_branch() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates\n0:09 clock");
    assert_eq!(play.session.queue(), None);
    play.script("0:10 clock");
    assert_eq!(play.session.queue(), Some("support"));
}

#[test]
fn a_customer_cannot_respond_for_a_bot() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates");
    respond_to_call(&mut play, "ok", "gold");
    let before = play.events.len();
    let act =
        Act::BotTurn { party: PartyId(2), seq: Seq(7), acts: Vec::new(), step_result: Some("agent".into()) };
    play.submit(Actor::Party(PartyId(1)), act);
    assert_eq!(play.events.len(), before);
}

#[test]
fn the_customer_is_queued_at_once_when_a_bot_response_is_rejected() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates");
    respond_to_call(&mut play, "ok", "gold");
    bot_turn(&mut play, &"x".repeat(40_000), None);
    assert_eq!(play.session.queue(), Some("support"));
}

/// A conversation that is assigned to the bot account `eve`.
fn with_bot_agent() -> super::Harness {
    let mut play = with_flow(
        "[flow]\nmain = [{ step = \"a\", queue = \"support\", within = \"5s\" }, { step = \"b\", queue = \"billing\" }]",
    );
    play.center.agents.iter_mut().for_each(|(name, agent)| agent.is_bot = name.0 == "eve");
    play.center.list_bot_accounts();
    play.script("0:00 customer creates\n0:01 eve reserved\n0:01 eve accepts\n0:01 journals answer");
    play
}

#[test]
fn a_chat_with_a_bot_account_stops_without_wrap_up_when_the_customer_leaves() {
    let mut play = with_bot_agent();
    play.script("0:05 customer leaves\n0:05 journals answer");
    assert_eq!(play.session.phase(), crate::session::Phase::Stopped);
}

#[test]
fn a_bot_can_retry_a_conclusion_whose_summary_was_masked() {
    let mut play = with_bot_agent();
    play.masks = holdfast_text::masking::Masks::new(holdfast_text::masking::DEFAULT_RULES, |_| None);
    let first = play.events.len();
    play.script("0:02 eve concludes done Pays with 4111111111111111");
    let id = play.events[first].request_id.clone().unwrap();
    let note = Some("Pays with 4111111111111111".into());
    let act = Act::Conclude { disposition: Some("done".into()), note };
    let retry = crate::session::input::ActRequest { by: play.by("eve"), id, known_seq: None, act };
    let receipt = crate::session::idempotency::original_receipt(&retry, &play.events[first]).unwrap();
    assert_eq!((receipt.is_duplicate, receipt.masked_count), (true, 1));
}

#[test]
fn the_flow_continues_when_a_bot_account_disconnects() {
    let mut play = with_bot_agent();
    play.take_over();
    play.script("+0s customer connects\n1:00 clock");
    assert_eq!((play.session.assignment(), play.session.queue()), (None, Some("billing")));
}

#[test]
fn a_queued_customer_stays_queued_when_the_bot_hands_over() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates\n0:10 clock");
    bot_turn(&mut play, "I will get somebody", Some("agent"));
    assert_eq!((play.session.queue(), pending_outbound(&play)), (Some("support"), None));
}

#[test]
fn a_file_from_the_customer_starts_a_turn_of_the_bot() {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates");
    respond_to_call(&mut play, "ok", "gold");
    bot_turn(&mut play, "Please send the receipt.", None);
    super::flows::questions::send_file(&mut play);
    assert!(matches!(pending_outbound(&play), Some(OutboundId::Turn(_, seq)) if seq == play.session.seq()));
}

#[test]
fn a_bot_is_announced_in_the_customers_language_and_again_only_after_a_person() {
    let notices =
        |play: &super::Harness| play.transcript_for("customer").matches("automatischer Assistent").count();
    for (setting, expected) in [(None, [0, 0, 0]), (Some(true), [1, 1, 2])] {
        let mut play = with_flow(FLOW);
        play.service.features.announce_bots = setting;
        play.script("0:00 customer creates\n0:01 customer sets customer.language de");
        respond_to_call(&mut play, "ok", "gold");
        let first = notices(&play);
        bot_turn(&mut play, "Hello", Some("agent"));
        let second = notices(&play);
        play.script("0:02 eve reserved support\n0:03 eve accepts");
        let (role, audience) = (Role::Bot, Audience::All);
        play.submit(
            play.by("crm"),
            Act::Join { role, nick: "Max".into(), agent: None, audience, invitation_holder: None },
        );
        assert_eq!([first, second, notices(&play)], expected, "{}", play.transcript());
    }
}
