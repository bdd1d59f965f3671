//! Received and resolved conversations, and first replies.

use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_domain::session::event::{EventKind, FollowUpResolved, Reopened};
use holdfast_domain::session::{Session, WaitHistory};
use holdfast_statistics::reports::Dimension::{Agent, Queue};
use holdfast_statistics::reports::Quarter;

use super::script::{Chat, Figures, ID, START_TIME, center};

const INBOX: &str = "async = true\ninbox = true\nreply_target = '1h'";
const BOT: &str =
    "flow = 'main'\n[flow]\nmain = [{ step = 'bot', bot = 'robin' }, { step = 'agent', queue = 'support' }]";

fn at_level(level: u32, service: &str) -> Center {
    let mut center = Center { level, ..center(service) };
    center.agents.retain(|_, agent| !agent.is_bot);
    center
}

#[track_caller]
fn run_at_level_6(service: &str, script: &str) -> Figures {
    Chat::new(&at_level(6, service), START_TIME).run(script).figures()
}

/// The conversation with which staff continue a closed one at this time.
fn reopen<'a>(center: &'a Center, closed: &Chat<'_>, at: Time) -> Chat<'a> {
    let mut session = Session::new(ID);
    let mut history = WaitHistory::<()>::default();
    for event in &closed.events {
        session.apply(event);
        history.observe(&session, event, None, ());
    }
    let waiting_since = session.head().follow_up.map(|entry| entry.waiting_since);
    let mut chat = Chat::new(center, at);
    chat.init.reopened = Some(Box::new(Reopened { waiting_since, ..Reopened::new(ID, ID) }));
    chat.init.data = history.reopening_data(&session);
    chat
}

fn mark_as_reopened(closed: &mut Chat<'_>) {
    let mut resolved = closed.events.last().unwrap().clone();
    resolved.seq = resolved.seq.next();
    resolved.kind =
        EventKind::FollowUpResolved(FollowUpResolved { replied_in: Some(ID), is_other_thread: false });
    closed.events.push(resolved);
}

#[test]
fn the_first_and_the_last_answer_count_for_their_authors() {
    run_at_level_6(
        "",
        "0 customer starts; 10 customer says Where is my parcel?; 20 eve answers; 25 eve says Let me check;
         40 eve says It has left.; 50 sam transfers billing; 60 adam answers; 70 adam says It arrives today.;
         80 customer says Thanks!; 90 customer closes",
    )
    .expect("received=1 resolved=1 first_replies=1 first_reply=30 classified=2")
    .expect_of(Agent, "eve", "first_replies=1 resolved=0")
    .expect_of(Agent, "adam", "received=1 resolved=1")
    .expect_of(Queue, "billing", "received=1 resolved=1");
}

#[test]
fn only_a_request_is_received() {
    run_at_level_6(
        "",
        "0 customer starts; 5 eve answers; 6 eve says We are open until five.; 9 customer closes",
    )
    .expect("received=0 resolved=0 first_replies=0 classified=2");
    let center = at_level(6, "");
    let mut chat = Chat::new(&center, START_TIME);
    chat.init.data.insert("customer.question".into(), "Where is my parcel?".into());
    chat.run("0 customer starts; 5 eve answers; 6 eve says It arrives today.; 9 customer closes");
    chat.figures().expect("received=1 resolved=1 first_reply=6");
}

#[test]
fn a_canceled_or_failed_answer_counts_in_no_figure() {
    let canceled = "0 phone texts Where?; 60 eve says Today.; 70 eve cancels";
    run_at_level_6(INBOX, &format!("{canceled}; 80 eve concludes"))
        .expect("received=1 first_replies=0 resolved=0 inbox_replies=0 inbox_in_time=0");
    run_at_level_6(INBOX, "0 phone texts Where?; 60 eve says Today.; 65 eve concludes; 70 phone fails")
        .expect("received=1 first_replies=0 resolved=0 inbox_replies=0 inbox_in_time=0");
    run_at_level_6(INBOX, &format!("{canceled}; 100 adam says Tomorrow.; 110 adam concludes")).expect_of(
        Agent,
        "adam",
        "first_replies=1 first_reply=100 resolved=1",
    );
}

#[test]
fn spam_does_not_count_and_an_open_question_is_not_resolved() {
    run_at_level_6(INBOX, "0 phone texts Interested?; 5 eve says No.; 9 eve discards")
        .expect("received=0 resolved=0 first_replies=0 classified=2");
    run_at_level_6(
        INBOX,
        "0 phone texts Where?; 5 eve says Today.; 7 phone texts When exactly?; 9 eve concludes",
    )
    .expect("received=1 resolved=0 first_replies=1");
}

#[test]
fn a_forward_does_not_count() {
    let center = at_level(6, INBOX);
    let mut chat = Chat::new(&center, START_TIME);
    chat.run("0 phone texts Which parcel?; 5 eve says Number 4711.; 9 eve concludes");
    let EventKind::Created(init) = &mut chat.events[0].kind else { panic!("not the first event") };
    init.channel.as_mut().unwrap().forwarded_from = Some(ID);
    chat.figures().expect("received=0 resolved=0 first_replies=0 classified=2 inbox_in_time=0");
}

#[test]
fn a_bots_answer_resolves_but_is_no_first_reply() {
    run_at_level_6(BOT, "0 customer starts Where is my parcel?; 1 robin replies solved; 9")
        .expect("received=1 first_replies=0");
    run_at_level_6(BOT, "0 customer starts Where is my parcel?; 1 robin replies agent; 9 customer closes")
        .expect("received=1 resolved=0");
}

#[test]
fn an_inherited_wait_is_resolved_without_being_received_again() {
    let center = at_level(6, INBOX);
    let mut chat = Chat::new(&center, START_TIME.plus(600_000));
    chat.init.reopened =
        Some(Box::new(Reopened { waiting_since: Some(START_TIME), ..Reopened::new(ID, ID) }));
    chat.run("0 eve reaches It arrives today.; 9 eve concludes");
    chat.figures().expect("received=0 resolved=1 first_replies=1 first_reply=600");
}

#[test]
fn reopened_spam_is_received_at_the_time_of_its_request() {
    let center = at_level(6, INBOX);
    let mut spam = Chat::new(&center, START_TIME);
    spam.run("0 phone texts Where?; 9 eve discards");
    let mut next = reopen(&center, &spam, START_TIME.plus(7_200_000));
    let figures = next.run("0 eve reaches It arrives today.; 9 eve concludes").figures();
    figures.expect("received=1 resolved=1 first_reply=7200");
    assert_eq!(figures.0.intervals.keys().next(), Some(&Quarter::containing(START_TIME.0)));
}

#[test]
fn a_follow_up_and_its_reply_count_once() {
    let center = at_level(6, INBOX);
    let mut first = Chat::new(&center, START_TIME);
    first.run("0 phone texts Where?; 5 eve says Today.; 7 phone texts When exactly?; 9 eve concludes");
    let mut next = reopen(&center, &first, START_TIME.plus(600_000));
    next.run("0 eve reaches It arrives at noon.; 5 phone texts Which door?; 7 eve says The front door.");
    next.run("9 eve concludes").figures().expect("received=0 resolved=1 first_replies=0");

    mark_as_reopened(&mut first);
    first.figures().expect("received=1 resolved=0 first_replies=1");
}

#[test]
fn a_resolved_conversation_stays_resolved_once_when_it_is_reopened() {
    let center = at_level(6, INBOX);
    let mut first = Chat::new(&center, START_TIME);
    first.run("0 phone texts Where?; 5 eve says Today.; 9 eve concludes");
    let mut next = reopen(&center, &first, START_TIME.plus(600_000));
    next.run("0 eve reopens; 9 eve concludes").figures().expect("received=0 resolved=0");
    mark_as_reopened(&mut first);
    first.figures().expect("received=1 resolved=1");
}

#[test]
fn a_reopened_wait_misses_its_target_once() {
    let center = at_level(6, INBOX);
    let mut first = Chat::new(&center, START_TIME);
    first.run("0 phone texts Where?; 4000 eve concludes").figures().expect("inbox_late=1");
    let mut next = reopen(&center, &first, START_TIME.plus(5_000_000));
    next.run("0 eve reopens; 60 eve says Today.").figures().expect("inbox_late=0 inbox_replies=1");
}

#[test]
fn reopening_does_not_repeat_the_question_of_a_form() {
    let center = at_level(6, INBOX);
    let mut chat = Chat::new(&center, START_TIME);
    chat.init.reopened = Some(Box::new(Reopened::new(ID, ID)));
    chat.init.data.insert("customer.question".into(), "Where is my parcel?".into());
    chat.run("0 eve reaches It has arrived.; 9 eve concludes");
    chat.figures().expect("received=0 resolved=0 first_replies=0");
}

#[test]
fn an_unanswered_conversation_is_received_for_its_assignee() {
    run_at_level_6(INBOX, "0 phone texts Where?; 90 sam hands adam").expect_of(Agent, "adam", "received=1");
}

#[test]
fn the_first_reply_outlasts_what_the_session_remembers() {
    let turns = (1..50).map(|turn| format!("{turn}0 phone texts Why?; {turn}5 adam says Because.;"));
    let script =
        format!("0 phone texts Where?; 3 eve says Today.; {} 900 adam concludes", String::from_iter(turns));
    run_at_level_6(INBOX, &script).expect("received=1 resolved=1").expect_of(Agent, "eve", "first_reply=3");
}

#[test]
fn a_conversation_from_below_level_6_gets_the_figures_too() {
    let old = at_level(5, INBOX);
    let new = at_level(6, INBOX);
    let mut chat = Chat::new(&old, START_TIME);
    chat.run("0 phone texts Where?; 60 eve says Today.; 70 eve concludes");
    let after = chat.figures_with(&new);
    after.expect("classified=2 received=1 resolved=1 first_reply=60");
}
