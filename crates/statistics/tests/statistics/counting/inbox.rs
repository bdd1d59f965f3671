//! Waits in the team inbox.

use holdfast_config::center::Center;
use holdfast_statistics::reports::Dimension::{Agent, Channel};

use super::script::{Chat, Figures, START_TIME, center};

fn run_inbox_script(script: &str) -> Figures {
    let mut center = Center { level: 5, ..center("async = true\ninbox = true\nreply_target = '1h'") };
    // A queue with a bot account has no inbox.
    center.agents.retain(|_, agent| !agent.is_bot);
    Chat::new(&center, START_TIME).run(script).figures()
}

#[test]
fn inbox_time_is_neither_a_queue_wait_nor_handle_time() {
    run_inbox_script(
        "0 phone texts Where?; 60 sam transfers billing; 90 sam hands adam; 600 eve says; 700 eve concludes",
    )
    .expect("offered=0 answered=0 flow_out=0 handled=0 chat=0 responses=0 no_response=0 inbox_late=0")
    .expect_of(Channel, "partner", "inbox_replies=1 inbox_in_time=1 inbox_reply=600")
    .expect_of(Agent, "eve", "inbox_in_time=1 closed=1");
}

#[test]
fn a_chat_that_moves_to_the_inbox_flows_out_and_keeps_its_wait() {
    run_inbox_script("0 customer starts Where?; 10 customer disconnects; 1800 eve says")
        .expect("offered=1 flow_out=1 answered=0 abandoned=0 timed_out=0 inbox_in_time=1 inbox_reply=1800");
    run_inbox_script("0 customer starts Where?; 10 customer disconnects; 3601 eve says")
        .expect("inbox_late=1 inbox_in_time=0");
}

#[test]
fn a_missed_target_counts_once_and_without_a_reply() {
    let late = "0 phone texts Where?; 5 adam pulls; 50 phone texts When?; 4000";
    run_inbox_script(late).expect_of(Agent, "adam", "inbox_late=1 inbox_replies=0");
    run_inbox_script(&format!("{late} eve says; 4001 eve says; 5000 phone texts Why?; 5100 eve says"))
        .expect("inbox_late=1 inbox_in_time=1 inbox_replies=2 inbox_reply=4100");
}

#[test]
fn a_wait_that_a_snooze_hides_is_late_only_once() {
    run_inbox_script("0 phone texts Where?; 4000 eve parks; 5000 phone texts When?; 5100 eve says")
        .expect("inbox_late=1 inbox_in_time=0 inbox_replies=1 inbox_reply=5100");
}

#[test]
fn an_undone_snooze_does_not_count_as_parked() {
    for (end, expected) in [
        ("eve undoes", (0, 0)),
        ("eve undoes; 80 eve parks; 100 eve pulls", (1, 20_000)),
        ("sam transfers billing", (1, 5_000)),
        ("phone texts When?", (1, 5_000)),
    ] {
        let figures = run_inbox_script(&format!("0 phone texts Where?; 60 eve parks; 65 {end}"));
        let facts = &figures.summary().facts;
        assert_eq!((facts.park_count, facts.parked_time), expected, "{end}");
    }
}

#[test]
fn a_canceled_reply_does_not_count() {
    let canceled = "0 phone texts Where?; 60 eve says; 70 eve cancels";
    run_inbox_script(canceled).expect("inbox_in_time=0 inbox_replies=0");
    run_inbox_script(&format!("{canceled}; 4000 eve says"))
        .expect("inbox_late=1 inbox_in_time=0 inbox_replies=1 inbox_reply=4000");
}

#[test]
fn spam_and_waits_that_end_early_without_a_reply_do_not_count() {
    for end in ["4000 eve discards", "60 eve concludes", "60 eve parks; 9000", "60 eve whispers"] {
        run_inbox_script(&format!("0 phone texts Interested?; {end}"))
            .expect("inbox_late=0 inbox_in_time=0 inbox_replies=0");
    }
}
