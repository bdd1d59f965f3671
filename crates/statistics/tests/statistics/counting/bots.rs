//! Bots of flows, and accounts with the role `bot`.

use holdfast_statistics::reports::Dimension::{Agent, Bot};

use super::script::run_script;

const FLOW: &str = r#"flow = "main"
[flow]
main = [
  { step = "bot", title = "Bot", bot = "robin", on = { shipped = "bye", solved = "bye" } },
  { step = "agent", queue = "support" },
  { step = "bye", close = "Goodbye" },
]"#;
const BOT_ASKED_SCRIPT: &str = "0 customer starts; 1 robin replies; 5 customer says";

#[test]
fn a_bot_contains_a_conversation_only_with_a_confirmed_answer() {
    let figures = run_script(
        FLOW,
        &format!("{BOT_ASKED_SCRIPT}; 5 robin replies; 6 customer says Thanks; 6 robin replies shipped"),
    );
    figures
        .expect_of(Bot, "robin", "bot_conversations=1 bot_contained=1 bot_results.shipped=1 bot_messages=3")
        .expect("turned_away=0 no_response=0 first_responses=0 responses=0 handled=0");
    assert_eq!(
        (figures.outcome(), figures.engagements()),
        ("contained", vec!["bot robin 6+0 shipped".into()])
    );
    run_script(FLOW, &format!("{BOT_ASKED_SCRIPT}; 6 robin replies; 9 customer leaves"))
        .expect("bot_conversations=1 bot_contained=0 bot_handovers=0 bot_results.closed=1");
}

#[test]
fn a_customer_who_never_writes_is_not_contained() {
    run_script(FLOW, "0 customer starts; 1 robin replies; 9 customer leaves")
        .expect("bot_conversations=0 bot_contained=0");
    run_script(FLOW, "0 customer starts Where is it?; 1 robin replies solved").expect("bot_contained=1");
}

#[test]
fn a_handover_counts_even_if_no_agent_answers() {
    run_script(FLOW, &format!("{BOT_ASKED_SCRIPT}; 6 robin replies agent; 20 customer leaves"))
        .expect_of(Bot, "robin", "bot_conversations=1 bot_contained=0 bot_handovers=1 bot_results.agent=1")
        .expect("offered=1 abandoned_wait=14");
}

#[test]
fn a_bot_that_gives_up_has_not_contained_a_conversation_that_then_closes() {
    let flow =
        "flow = 'main'\n[flow]\nmain = [{ step = 'bot', bot = 'robin' }, { step = 'bye', close = 'Closed' }]";
    for result in ["agent", "failed"] {
        run_script(flow, &format!("{BOT_ASKED_SCRIPT}; 6 robin replies {result}"))
            .expect("closed=1 bot_contained=0 bot_handovers=1");
    }
}

#[test]
fn a_result_that_the_step_does_not_name_is_other() {
    run_script(FLOW, &format!("{BOT_ASKED_SCRIPT}; 6 robin replies cleo@example.com"))
        .expect("bot_results=1 bot_results.other=1");
    run_script(FLOW, &format!("{BOT_ASKED_SCRIPT}; 100")).expect("bot_results=1 bot_results.failed=1");
}

#[test]
fn a_transfer_to_a_bot_step_and_back_is_a_new_entry() {
    let script =
        "6 robin replies agent; 8 eve answers; 20 eve sends bot; 21 robin replies agent; 25 adam answers";
    run_script(FLOW, &format!("{BOT_ASKED_SCRIPT}; {script}"))
        .expect("offered=2 requeued_after_transfer=1 answered_wait=6 transfers=1 transfers_received=1")
        .expect("bot_results.agent=2");
}

#[test]
fn entries_that_a_bot_account_answers_stay_out_of_the_queue_metrics() {
    let script = "0 customer starts; 1 max answers; 2 customer says; 3 max says Beep";
    run_script("", &format!("{script}; 9 max concludes solved"))
        .expect("offered=0 answered=0 handled=0 offers_accepted=0 first_responses=0 no_response=0")
        .expect_of(Bot, "max", "bot_contained=1 bot_results.done=1 bot_messages=1")
        .expect_of(Agent, "max", "closed=0 agent_messages=0");
    run_script(
        "",
        &format!("{script}; 9 max transfers billing; 12 eve answers; 14 eve says; 20 eve concludes"),
    )
    .expect("offered=1 requeued_after_transfer=0 answered_wait=3 first_response=5 transfers_received=0")
    .expect_of(Bot, "max", "bot_handovers=1 bot_results.transferred=1");
}
