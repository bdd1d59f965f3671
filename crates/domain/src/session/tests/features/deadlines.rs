//! Reply deadlines, and customers whose agent never replies.

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::{Hours, OnMissedDeadline, OnUnanswered, ReplyDeadlines, ServiceText, Timers};

use crate::session::event::{DeadlineKind, EventKind};
use crate::session::tests::flows::with_flow;
use crate::session::tests::{Harness, StartState};
use crate::stored::{decode_session, encode_session};

const MINUTE_MS: u64 = 60_000;

/// A session with `first_reply = "2m"` and `next_reply = "5m"`.
fn with_deadlines(start: StartState, on_missed: OnMissedDeadline) -> Harness {
    let mut play = Harness::at(start);
    let first_reply = Some(2 * MINUTE_MS);
    let next_reply = Some(5 * MINUTE_MS);
    play.service.deadlines = ReplyDeadlines { first_reply, next_reply, on_missed: Some(on_missed) };
    play
}

fn lines_containing(play: &Harness, words: &[&str]) -> Vec<String> {
    let transcript = play.transcript();
    transcript
        .lines()
        .filter(|line| words.iter().any(|word| line.contains(word)))
        .map(str::to_owned)
        .collect()
}

#[test]
fn an_unanswered_customer_is_requeued() {
    let mut play = Harness::at(StartState::Served);
    let again = play.service.text(ServiceText::Again).unwrap().text([]).to_owned();
    play.script("9:00 customer says hello?\n9:30 eve tells staff any idea?\n20:00 clock").assert(&format!(
        "9:00 1 : hello?
             9:30 2 : any idea? [Staff]
             10:02 - missed Idle [Staff]
             10:02 - left 2 Removed
             10:02 - concluded eve AgentLeft [Staff]
             10:02 - joined 3 Flow Service
             10:02 3 : {again}
             10:02 - queued support 0 since 0:00"
    ));
    assert_eq!(play.session.routing.avoided_agents, [AgentId("eve".into())], "that agent is asked last");
}

#[test]
fn an_unanswered_customer_returns_to_the_queue_step_of_a_flow() {
    let mut play = with_flow("[[flow.main]]\nstep = 'agent'\nqueue = 'billing'");
    play.script("0:00 customer creates hi\n0:01 adam reserved billing\n0:02 adam accepts\n11:00 clock");
    assert_eq!(play.session.queue(), Some("billing"), "{}", play.transcript());
    assert_eq!(play.session.routing.avoided_agents, [AgentId("adam".into())]);
}

#[test]
fn deadlines_run_only_from_the_arrival_of_an_invited_customer() {
    let mut play = with_deadlines(StartState::NotCreated, OnMissedDeadline::Alert);
    play.script("0:00 crm creates\n0:01 crm transfers support\n0:02 eve reserved\n0:03 eve accepts");
    play.script("0:03 journals answer\n15:00 crm invites\n26:00 clock");
    let expected =
        ["17:00 - missed FirstReply [Staff]", "25:00 - missed Idle [Staff]", "25:00 - left 1 Removed"];
    assert_eq!(lines_containing(&play, &["missed", "Removed"]), expected, "{}", play.transcript());
}

#[test]
fn on_unanswered_close_treats_the_chat_as_idle() {
    let mut play = Harness::at(StartState::Served);
    play.service.timers.on_unanswered = OnUnanswered::Close;
    play.script("13:00 clock");
    let expected = ["10:02 - idle alert, closes 12:02", "12:02 - closed Idle"];
    assert_eq!(lines_containing(&play, &["- idle", "- closed", "missed", "queued"]), expected);
}

#[test]
fn a_conversation_is_requeued_at_most_three_times() {
    let mut play = Harness::at(StartState::Waiting);
    for _ in 0..4 {
        play.script("+1s eve reserved\n+1s eve accepts\n+0s journals answer\n+600s journals answer");
    }
    play.script("+120s clock");
    assert_eq!(lines_containing(&play, &["Removed"]).len(), 3);
    assert_eq!(lines_containing(&play, &["- closed"]), ["42:08 - closed Idle"]);
    assert_eq!(play.session.head().missed_deadlines, 4);
}

#[test]
fn a_checkpoint_of_an_earlier_release_requeues_nobody() {
    let mut play = Harness::at(StartState::Served);
    play.session.deadlines = Default::default();
    play.script("11:00 clock");
    assert_eq!(lines_containing(&play, &["- idle", "Removed"]), ["10:02 - idle alert, closes 12:02"]);
}

#[test]
fn first_reply_runs_from_the_queue_and_is_reported_once() {
    let mut play = with_deadlines(StartState::Waiting, OnMissedDeadline::Alert);
    play.script("1:00 crm transfers billing\n3:00 adam reserved billing\n3:01 adam accepts\n9:00 clock");
    assert_eq!(lines_containing(&play, &["missed", "Removed"]), ["2:00 - missed FirstReply [Staff]"]);
    assert_eq!(play.session.missed_deadline(), Some(DeadlineKind::FirstReply));
    assert!(!play.transcript_for("customer").contains("missed"));
    play.script("9:00 adam says sorry");
    assert_eq!((play.session.missed_deadline(), play.session.head().missed_deadlines), (None, 1));
}

#[test]
fn next_reply_runs_from_the_oldest_unanswered_message() {
    let mut play = with_deadlines(StartState::Served, OnMissedDeadline::Alert);
    play.script(
        "1:00 eve says hello
         2:00 customer says one
         3:00 eve whispers customer yes
         4:00 customer says two
         6:00 customer says three
         7:00 eve tells staff help
         7:30 crm says we are on it
         12:00 eve says here
         13:00 customer says four
         14:00 customer closes
         20:00 clock",
    );
    assert_eq!(lines_containing(&play, &["missed"]), ["9:00 - missed NextReply [Staff]"]);
    let names_eve = |kind: &EventKind| matches!(kind, EventKind::ReplyDeadlineMissed(missed) if missed.assigned_agent == Some(AgentId("eve".into())));
    assert!(play.events.iter().any(|event| names_eve(&event.kind)));
}

#[test]
fn a_queue_overrides_the_deadline_of_the_service() {
    let mut play = with_deadlines(StartState::Waiting, OnMissedDeadline::Alert);
    play.center.queues.get_mut("support").unwrap().deadlines.first_reply = Some(MINUTE_MS);
    play.script("5:00 clock").assert("1:00 - missed FirstReply [Staff]");
}

#[test]
fn requeue_gives_each_agent_the_length_of_the_deadline() {
    let mut play = with_deadlines(StartState::Waiting, OnMissedDeadline::Requeue);
    play.script("1:30 eve reserved\n1:30 eve accepts\n4:00 adam reserved\n4:00 adam accepts\n4:30 clock");
    play.take_over();
    play.script("4:30 customer connects\n4:30 adam connects\n7:00 clock");
    let expected = [
        "2:00 - missed FirstReply [Staff]",
        "3:30 - left 2 Removed",
        "3:30 - queued support 0 since 0:00",
        "6:00 - left 4 Removed",
        "6:00 - queued support 0 since 0:00",
    ];
    assert_eq!(lines_containing(&play, &["missed", "Removed", "queued"]), expected);
    let mut checkpoint = Vec::new();
    encode_session(&play.session, &mut checkpoint);
    assert_eq!(decode_session(&checkpoint), Ok(play.session));
}

#[test]
fn deadlines_count_opening_hours_only() {
    // A script starts on Thursday, 1970-01-01, at 00:16:40 UTC.
    let mut play = with_deadlines(StartState::Served, OnMissedDeadline::Alert);
    let hours = Hours { zone: "UTC".into(), open: vec![(4, 0, 18), (4, 60, 120)], closed: Vec::new() };
    play.center.hours.insert("office".into(), hours);
    play.service.hours = Some("office".into());
    play.service.timers.idle_alert_after = Timers::OFF;
    play.script("1:00:00 clock").assert("44:00 - missed FirstReply [Staff]");
}

#[test]
fn open_time_skips_holidays_and_counts_overlaps_once() {
    let at = |text: &str| Time(text.parse::<jiff::Timestamp>().unwrap().as_millisecond().unsigned_abs());
    let open = vec![(1, 540, 720), (1, 600, 660), (1, 700, 780), (5, 1380, 1440), (6, 540, 720), (7, 0, 360)];
    let hours = Hours { zone: "Europe/Berlin".into(), open, closed: vec!["2026-03-28".into()] };
    let friday = at("2026-03-27T23:30+01:00");
    // Daylight saving time shortens Sunday's range to five hours.
    for (minutes, expected) in [
        (30, "2026-03-28T00:00+01:00"),
        (31, "2026-03-29T00:01+01:00"),
        (331, "2026-03-30T09:01+02:00"),
        (570, "2026-03-30T13:00+02:00"),
    ] {
        assert_eq!(hours.after_open_time(friday, minutes * MINUTE_MS), Some(at(expected)), "{minutes}");
    }
    assert_eq!(Hours { open: Vec::new(), ..hours }.after_open_time(friday, MINUTE_MS), None);
}
