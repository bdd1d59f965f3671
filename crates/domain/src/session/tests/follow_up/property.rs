//! Property test: for any configuration and sequence of events, each customer question is dealt with, still
//! open, or listed for follow-up. The oracle shares no code with the production rule. It decides from the
//! messages that the customer wrote and read whether the customer still expects a reply.

use std::cell::RefCell;
use std::collections::BTreeMap;

use holdfast_base::types::{Audience, Role};
use holdfast_config::center::{AtClosing, OnMissedDeadline};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{RngSeed, TestRunner};

use super::bots::BOT_MISS_TEXTS;
use super::{BOT, MENU, bot_acts, bot_turn, fail_by_receipt, finish_deliveries, new, receive, text};
use crate::session::Phase;
use crate::session::content::{Content, RichPart};
use crate::session::event::{
    CloseReason, DeliveryOutcome, Event, EventKind, OnDue, Park, ReceiptStatus, StepState,
};
use crate::session::input::{Act, BotAct};
use crate::session::tests::Harness;
use crate::session::tests::flows::with_flow;
use crate::stored::{decode_session, encode_session};

const QUESTION: &str = "Where is my parcel?";
const REQUEST: &str = "Thanks, please refund it";
const PROMISE: &str = "Let me check";
const ANSWER: &str = "answer";
const BOT_ANSWER: &str = "It arrives today";
const THANKS: &str = "thanks";
/// A placeholder for `Setup::flow` that selects a service with `answer_bot` and no flow.
const ANSWER_BOT_ONLY: &str = "";

const STEPS: [&str; 43] = [
    "requests",
    "eve says Let me check",
    "asks",
    "asks",
    "asks",
    "writes thanks",
    "writes Agent",
    "writes Note",
    "customer leaves",
    "customer closes",
    "customer disconnects",
    "customer connects",
    "serves eve",
    "serves eve",
    "serves adam",
    "eve says answer",
    "eve says answer",
    "adam says answer",
    "eve tells staff answer",
    "eve signs out",
    "eve disconnects",
    "eve transfers billing",
    "eve concludes",
    "eve leaves",
    "sam closes",
    "parks",
    "bot answers",
    "bot answers",
    "bot misses",
    "bot misses",
    "bot offers",
    "bot ignores",
    "writes ok",
    "bot agent",
    "bot failed",
    "delivers",
    "delivers",
    "fails",
    "fails late",
    "hours change",
    "staffing changes",
    "takeover",
    "journals answer",
];
const DELAYS: [u64; 6] = [100, 100, 2_000, 40_000, 400_000, 90_000_000];

#[derive(Clone, Debug)]
struct Setup {
    flow: Option<&'static str>,
    /// The settings, in order: on a channel, asynchronous, open, closing releases queued customers, the queue
    /// is full, has deadlines, takes messages, asks for a rating.
    flags: [bool; 8],
}

impl Setup {
    /// Whether the leave-a-message form promised the customer a reply, as in "We will reply on Monday".
    const fn promises_reply(&self) -> bool {
        let [is_on_channel, _, is_open, .., takes_messages, _] = self.flags;
        !is_on_channel && !is_open && takes_messages
    }
}

fn setup() -> impl Strategy<Value = Setup> {
    let flags = [0.5, 0.4, 0.7, 0.5, 0.1, 0.4, 0.5, 0.3].map(prop::bool::weighted);
    (select(vec![None, Some(BOT), Some(ANSWER_BOT_ONLY), Some(MENU)]), flags)
        .prop_map(|(flow, flags)| Setup { flow, flags })
}

fn start(setup: &Setup) -> Harness {
    let [_, is_async, is_open, sends_away, is_full, has_deadlines, takes_messages, asks_rating] = setup.flags;
    let mut play = setup.flow.map_or_else(new, with_flow);
    (play.is_open, play.others_waiting) = (is_open, if is_full { 100 } else { 0 });
    play.service.answer_bot = play.service.flow.take_if(|_| setup.flow == Some(ANSWER_BOT_ONLY)).is_some();
    play.service.hours = setup.flow.filter(|_| !is_open).map(|_| "office".into());
    play.service.greeting = Some("Welcome".into());
    play.service.asynchronous.enabled = is_async;
    play.service.features.leave_message = Some(takes_messages);
    play.service.features.ask_rating = Some(asks_rating);
    play.service.at_closing = if sends_away { AtClosing::Close } else { AtClosing::Serve };
    if has_deadlines {
        let deadlines = &mut play.service.deadlines;
        (deadlines.first_reply, deadlines.next_reply) = (Some(30_000), Some(30_000));
        deadlines.on_missed = Some(OnMissedDeadline::Requeue);
    }
    play
}

fn step(play: &mut Harness, is_on_channel: bool, step: &str) {
    let write = |play: &mut Harness, words: &str| match play.session.phase() {
        _ if is_on_channel => receive(play, text(words)),
        Phase::NotCreated => drop(play.script(&format!("+0s customer creates {words}"))),
        _ => drop(play.script(&format!("+0s customer says {words}"))),
    };
    match step.split_once(' ').unwrap_or((step, "")) {
        ("asks", _) => write(play, QUESTION),
        ("requests", _) => write(play, REQUEST),
        ("writes", words) => write(play, words),
        ("customer", _) if is_on_channel => {}
        ("serves", who) => drop(play.script(&format!("+0s {who} reserved\n+0s {who} accepts"))),
        ("parks", _) => {
            play.submit(play.by("eve"), Act::Park(Park { on_due: OnDue::Close, ..Park::default() }))
        }
        ("bot", "answers") => drop(bot_turn(play, Some(BOT_ANSWER), None)),
        ("bot", "misses") => {
            bot_turn(play, Some(BOT_MISS_TEXTS[play.events.len() % BOT_MISS_TEXTS.len()]), None);
        }
        ("bot", "ignores") => drop(bot_turn(play, None, None)),
        ("bot", "offers") => {
            let menu = RichPart::Content(Content::quick_replies([("1".to_owned(), "Returns".to_owned())]));
            bot_acts(play, vec![BotAct::SendContent("Popular topics".into(), Box::new(menu))], None);
        }
        ("bot", done) => drop(bot_turn(play, Some("One moment"), Some(done))),
        ("delivers", _) => drop(finish_deliveries(play, DeliveryOutcome::Sent)),
        ("fails", "") => drop(finish_deliveries(play, DeliveryOutcome::Failed)),
        ("fails", _) => {
            let last = play.events.iter().rfind(|event| is_answer(event)).map(|event| event.seq);
            last.filter(|_| is_on_channel).into_iter().for_each(|seq| fail_by_receipt(play, seq));
        }
        ("hours", _) => (play.is_open, play.closed_at) = (!play.is_open, play.now),
        ("staffing", _) => play.is_staffed = !play.is_staffed,
        ("takeover", _) => play.take_over(),
        _ => drop(play.script(&format!("+0s {step}"))),
    }
}

fn has_text(event: &Event, words: &str) -> bool {
    event.audience == Audience::All && matches!(&event.kind, EventKind::Message { text, .. } if text == words)
}

fn is_answer(event: &Event) -> bool {
    has_text(event, ANSWER) || has_text(event, BOT_ANSWER)
}

/// The oracle for a question that only a bot has answered.
fn bot_only_oracle(events: &[Event], since_question: &[Event], is_promised: bool) -> Option<bool> {
    let since_answer = &since_question[since_question.iter().position(is_answer)?..];
    let has_met_person = events.iter().any(|event| has_text(event, ANSWER) || has_text(event, PROMISE));
    if is_promised && !has_met_person && !since_answer.iter().any(|event| has_text(event, THANKS)) {
        return Some(true);
    }
    let texts: Vec<_> = events.iter().filter_map(|event| event.kind.main_text()).collect();
    let is_helped = texts.ends_with(&[QUESTION, BOT_ANSWER, THANKS])
        || texts == [QUESTION, "Welcome", BOT_ANSWER, THANKS];
    let has_failure = |event: &Event| match &event.kind {
        EventKind::Step { state: StepState::Done(result), .. } => result == "failed",
        kind => matches!(kind, EventKind::Queued { .. }) || has_failed(events, event),
    };
    let has_one_subject = !texts.iter().any(|text| [REQUEST, "Agent", "Note"].contains(text));
    (is_helped && has_one_subject && !events.iter().any(has_failure)).then_some(false)
}

/// Whether a bot failed to answer one of the two test requests, the customer moved on to the other and never
/// repeated the first, and no human agent replied.
fn has_dropped_request(seen: &[Event]) -> bool {
    [(QUESTION, REQUEST), (REQUEST, QUESTION)].into_iter().any(|(first, second)| {
        let Some(asked) = seen.iter().rposition(|event| has_text(event, first)) else { return false };
        let since = &seen[asked..];
        let Some(next) = since.iter().position(|event| has_text(event, second)) else { return false };
        since[..next].iter().any(|event| BOT_MISS_TEXTS.iter().any(|miss| has_text(event, miss)))
            && !since[..next].iter().any(is_answer)
            && !seen.iter().any(|event| has_text(event, ANSWER) || has_text(event, PROMISE))
    })
}

fn has_failed(events: &[Event], message: &Event) -> bool {
    events.iter().any(|event| match &event.kind {
        EventKind::DeliveryRecorded(it) => it.seq == message.seq && it.outcome == DeliveryOutcome::Failed,
        EventKind::DeliveryStatus(it) => it.seq == message.seq && it.status == ReceiptStatus::Failed,
        _ => false,
    })
}

/// Whether the conversation must be listed (true) or must not be (false); `None` if either is acceptable.
fn must_be_listed(events: &[Event], setup: &Setup) -> Option<bool> {
    let Some(close) = events.iter().position(|event| matches!(event.kind, EventKind::Closed { .. })) else {
        return Some(false);
    };
    let customer = events.iter().find_map(|event| match &event.kind {
        EventKind::Joined(party) if party.role == Role::Customer => Some(party.id),
        _ => None,
    })?;
    let has_left = |event: &Event| matches!(event.kind, EventKind::Left { party, .. } if party == customer);
    let seen = &events[..events.iter().position(has_left).unwrap_or(close).min(close)];
    if has_dropped_request(seen) || seen.iter().any(|event| is_answer(event) && has_failed(events, event)) {
        return Some(true);
    }
    let since_question =
        &seen[seen.iter().rposition(|event| has_text(event, QUESTION) || has_text(event, REQUEST))?..];
    if !since_question.iter().any(|event| has_text(event, ANSWER)) {
        if since_question.iter().any(is_answer) {
            return bot_only_oracle(events, since_question, setup.promises_reply());
        }
        let is_deliberate = matches!(
            events[close].kind,
            EventKind::Closed { reason: CloseReason::Requested | CloseReason::AfterLeave, .. }
        );
        let is_withdrawn = is_deliberate && since_question.iter().any(|event| has_text(event, PROMISE));
        return (!is_withdrawn).then_some(true);
    }
    let is_served = seen.iter().rposition(|event| matches!(event.kind, EventKind::Assigned { .. }));
    let reopens = |event: &Event| match &event.kind {
        EventKind::Message { text, .. } => ["Agent", "Note", QUESTION, REQUEST].contains(&text.as_str()),
        kind => matches!(kind, EventKind::Transferred(_) | EventKind::Assigned { .. }),
    };
    let answer = seen.iter().rposition(|event| has_text(event, ANSWER))?;
    let is_settled = is_served.is_some_and(|assigned| assigned < answer)
        && !events[answer..].iter().any(reopens)
        && !seen[..answer]
            .iter()
            .any(|event| matches!(event.kind, EventKind::Away { party, .. } if party == customer))
        && !events.iter().any(|event| has_text(event, PROMISE) || has_failed(events, event));
    is_settled.then_some(false)
}

fn check(play: &Harness, setup: &Setup) -> Result<(), TestCaseError> {
    let is_listed = play.session.head().open_follow_up().is_some();
    prop_assert!(
        must_be_listed(&play.events, setup).is_none_or(|it| it == is_listed),
        "{is_listed}\n{}",
        play.transcript()
    );
    Ok(())
}

fn run_script(setup: &Setup, script: Vec<(u64, &str)>) -> Result<Harness, TestCaseError> {
    let mut play = start(setup);
    for (delay, next) in [(0, "asks")].into_iter().chain(script) {
        // Most conversations would otherwise end in the first long pause.
        let is_brief = next.starts_with("serves") || next.starts_with("bot") || next.ends_with(ANSWER);
        play.advance_to(play.now.plus(if is_brief { 100 } else { delay }));
        step(&mut play, setup.flags[0], next);
        check(&play, setup)?;
    }
    play.advance_to(play.now.plus(40 * 86_400_000));
    check(&play, setup)?;
    Ok(play)
}

#[test]
fn every_question_is_dealt_with_still_open_or_listed() {
    let rng_seed = RngSeed::Fixed(63);
    let failure_persistence = None;
    let config = ProptestConfig { cases: 1_200, rng_seed, failure_persistence, ..ProptestConfig::default() };
    // Random steps alone would rarely get as far as a delivered reply.
    let served = "serves eve,eve says answer,delivers";
    let helped = "bot answers,writes thanks,bot ignores,customer leaves";
    let moved_on = "bot misses,requests,bot answers,writes thanks,bot ignores,customer leaves";
    let openings = ["", served, served, "bot misses", "bot answers", helped, moved_on];
    let openings = openings
        .map(|steps| steps.split_terminator(',').map(|step| (100, step)).collect::<Vec<_>>())
        .to_vec();
    let scripts = (select(openings), vec((select(&DELAYS[..]), select(&STEPS[..])), 0..20));
    let endings = RefCell::new(BTreeMap::<_, u32>::new());
    let result = TestRunner::new(config).run(&(setup(), scripts), |(setup, (first, then))| {
        let Harness { session, events, .. } = run_script(&setup, [first, then].concat())?;
        let expected = must_be_listed(&events, &setup);
        if events.iter().any(|event| has_text(event, BOT_ANSWER)) && session.closed.is_some() {
            *endings.borrow_mut().entry(format!("true bot {expected:?}")).or_default() += 1;
        }
        let ending = (expected, session.open_follow_up().map(|entry| entry.reason));
        *endings.borrow_mut().entry(format!("{:?} {ending:?}", session.closed.is_some())).or_default() += 1;
        let mut checkpoint = Vec::new();
        encode_session(&session, &mut checkpoint);
        prop_assert_eq!(decode_session(&checkpoint), Ok(session));
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
    let endings = endings.into_inner();
    for ending in [
        "bot Some(true)",
        "bot Some(false)",
        "(Some(false), None)",
        "(Some(true), Some(Unanswered))",
        "(Some(true), Some(Undelivered))",
    ] {
        assert!(endings.get(&format!("true {ending}")) >= Some(&10), "too few of {ending}: {endings:?}");
    }
}
