//! Handle time, transfers, consults and conferences.

use holdfast_statistics::reports::Dimension::Agent;

use super::script::run_script;

const ANSWERED: &str = "0 customer starts; 10 eve answers; 11 eve says";

#[test]
fn handle_time_splits_into_chat_and_wrap_up_at_the_close() {
    let figures = run_script("", &format!("{ANSWERED}; 70 customer closes; 95 eve concludes"));
    figures.expect_of(Agent, "eve", "handled=1 chat=60 wrap_up=25 transfers=0 closed=1 resolution=70");
    assert_eq!(figures.engagements(), ["assignment eve 60+25 done"]);
    assert_eq!(figures.outcome(), "handled");
    let late = run_script("timers.wrap_up_max = '40s'", &format!("{ANSWERED}; 70 customer closes; 200"));
    assert_eq!(late.engagements(), ["assignment eve 60+40 too_long"]);
}

#[test]
fn an_engagement_counts_only_once_it_is_concluded() {
    run_script("", &format!("{ANSWERED}; 70 customer closes")).expect("closed=1 handled=0 chat=0");
}

#[test]
fn wrap_up_starts_when_the_agent_leaves_before_the_close() {
    let script = format!(
        "{ANSWERED}; 20 sam joins; 30 customer leaves; 40 eve leaves; 50 sam closes; 70 eve concludes"
    );
    let figures = run_script("", &script);
    assert_eq!(figures.engagements(), ["assignment eve 30+30 done", "unassigned sam 30+0 -"]);
    figures.expect("handled=1").expect_of(Agent, "eve", "closed=1");
}

#[test]
fn parked_time_counts_for_resolution_but_not_for_handling() {
    let figures =
        run_script("async = true", &format!("{ANSWERED}; 30 eve parks; 1030 eve pulls; 1040 eve concludes"));
    figures.expect("handled=2 chat=30 wrap_up=0 resolution=1040 offered=1 transfers=0");
    assert_eq!(figures.engagements(), ["assignment eve 20+0 parked", "assignment eve 10+0 done"]);
    let facts = &figures.summary().facts;
    assert_eq!(
        (facts.park_count, facts.parked_time, facts.served_time, facts.agent_count),
        (1, 1_000_000, 30_000, 1)
    );
}

#[test]
fn consults_and_conferences_are_timed_apart_from_handling() {
    let script = format!(
        "{ANSWERED}; 20 eve consults adam; 25 adam helps; 26 adam whispers; 40 eve confers adam; 45 adam helps;
         55 adam leaves; 60 eve concludes"
    );
    let figures = run_script("", &script);
    figures.expect("offered=1 answered=1 handled=1 offers_accepted=1").expect_of(
        Agent,
        "adam",
        "handled=0 consults=1 consult=20 conferences=1 conference=10 closed=0",
    );
    assert_eq!(
        figures.engagements(),
        ["assignment eve 50+0 done", "consult adam 20+0 -", "conference adam 10+0 -"]
    );
}

#[test]
fn a_warm_transfer_or_a_takeover_needs_no_queue() {
    let warm = "20 eve consults adam; 25 adam helps; 40 eve hands adam; 43 adam says; 60 adam concludes";
    run_script("", &format!("{ANSWERED}; {warm}"))
        .expect("offered=1 handled=2")
        .expect_of(Agent, "eve", "transfers=1 transfers_received=0 chat=30 closed=0")
        .expect_of(Agent, "adam", "transfers_received=1 consult=15 chat=20 agent_first_response=3 closed=1");
    run_script("", &format!("{ANSWERED}; 20 sam pulls eve")).expect("offered=1 transfers=1").expect_of(
        Agent,
        "sam",
        "transfers_received=1",
    );
}

#[test]
fn a_promoted_conference_participant_starts_an_assignment() {
    let script = format!(
        "{ANSWERED}; 20 eve confers adam; 25 adam helps; 40 eve leaves; 45 adam says; 60 adam concludes"
    );
    let figures = run_script("", &script);
    figures.expect("offered=1 transfers=0").expect_of(Agent, "adam", "handled=1 agent_first_responses=0");
    let expected = ["assignment eve 30+0 left", "conference adam 15+0 -", "assignment adam 20+0 done"];
    assert_eq!(figures.engagements(), expected);
}

#[test]
fn a_silent_supervisor_is_no_engagement() {
    let figures = run_script("", &format!("{ANSWERED}; 20 sam monitors; 30 eve concludes"));
    assert_eq!(figures.engagements(), ["assignment eve 20+0 done"]);
    assert_eq!(figures.summary().facts.agent_count, 1);
}
