//! Each row of `docs/reference/endings.md` has a test that is named after the row. The tests for opening
//! hours, queues and offers are in `endings_in_line.rs`.

use super::{Harness, StartState, check};

#[test]
fn away_and_back() {
    check(
        StartState::Served,
        "0:05 customer disconnects
         0:40 clock
         0:50 customer connects
         0:51 clock
         1:00 customer disconnects
         1:19 customer polls
         1:38 customer says still reading
         1:58 clock
         2:00 customer says back again",
        "0:25 - away 1
         0:50 - back 1
         1:38 1 : still reading
         1:58 - away 1
         2:00 1 : back again
         2:00 - back 1",
    );
}

#[test]
fn an_absent_customer_leaves() {
    check(
        StartState::Served,
        "0:05 customer disconnects
         10:00 clock
         10:00 eve leaves",
        "0:25 - away 1
         5:05 - left 1 Absent
         10:00 2 left 2 Requested
         10:00 - closed NoPartiesLeft",
    );
}

#[test]
fn an_absent_agent_leaves() {
    check(
        StartState::Served,
        "0:05 eve disconnects
         6:00 clock",
        "0:25 - away 2
         5:05 - left 2 Absent
         5:05 - concluded eve AgentLeft [Staff]
         5:05 - joined 3 Flow Service
         5:05 3 : Your agent had to go. You have kept your place in line, and the next free agent will be with you.
         5:05 - queued support 0 since 0:00",
    );
}

#[test]
fn the_agent_leaves() {
    check(
        StartState::Served,
        "1:00 eve leaves
         1:05 eve reserved
         1:06 eve accepts",
        "1:00 2 left 2 Requested
         1:00 - concluded eve AgentLeft [Staff]
         1:00 - joined 3 Flow Service
         1:00 3 : Your agent had to go. You have kept your place in line, and the next free agent will be with you.
         1:00 - queued support 0 since 0:00
         1:05 - offered eve until 1:25 [Staff]
         1:06 eve assigned eve [Staff]
         1:06 eve joined 4 Agent EVE
         1:05 told Held",
    );
}

#[test]
fn agent_signs_out() {
    check(
        StartState::Served,
        "1:00 eve signs out
         1:01 eve signs out
         1:05 adam reserved",
        "1:00 2 left 2 Requested
         1:00 - concluded eve AgentLeft [Staff]
         1:00 - joined 3 Flow Service
         1:00 3 : Your agent had to go. You have kept your place in line, and the next free agent will be with you.
         1:00 - queued support 0 since 0:00
         1:05 - offered adam until 1:25 [Staff]
         1:00 told Acknowledged
         1:01 told NotHeld
         1:05 told Held",
    );
}

/// An agent who signs out after the chat has closed can still wrap up.
#[test]
fn agent_signs_out_after_the_chat() {
    check(
        StartState::Served,
        "1:00 customer closes
         1:01 eve signs out
         2:00 eve concludes solved
         2:01 journals answer",
        "1:00 1 closed Requested
         1:00 - left 1 ChatClosed
         1:00 - left 2 ChatClosed
         2:00 eve filed solved [Staff]
         2:00 eve concluded eve Done [Staff]
         2:01 - stopped Done [Staff]",
    );
}

#[test]
fn leaving_with_keep() {
    check(
        StartState::Served,
        "0:10 customer leaves
         1:00 clock",
        "0:10 1 left 1 Requested",
    );
}

/// The customer leaves with the option `close_if_no_agent`. An agent is present, so the chat stays open.
#[test]
fn leaving_with_close_if_no_agent_while_an_agent_is_present() {
    check(
        StartState::Served,
        "0:10 customer leaves unserved
         0:20 eve leaves",
        "0:10 1 left 1 Requested
         0:20 2 left 2 Requested
         0:20 - closed NoPartiesLeft",
    );
}

#[test]
fn leaving_with_close_if_no_agent_while_none_is_present() {
    check(
        StartState::Waiting,
        "0:10 customer leaves unserved",
        "0:10 1 left 1 Requested
         0:10 - closed AfterLeave
         0:10 - stopped Done [Staff]",
    );
}

#[test]
fn leaving_with_close() {
    check(
        StartState::Served,
        "0:10 customer leaves closing",
        "0:10 1 left 1 Requested
         0:10 - closed AfterLeave
         0:10 - left 2 ChatClosed",
    );
}

#[test]
fn empty_when_the_waiting_customer_leaves() {
    check(
        StartState::Waiting,
        "0:01 eve reserved
         0:10 customer leaves
         0:11 journals answer",
        "0:01 - offered eve until 0:21 [Staff]
         0:10 1 left 1 Requested
         0:10 - closed NoPartiesLeft
         0:10 - offer ended Withdrawn [Staff]
         0:11 - stopped Done [Staff]
         0:01 told Held",
    );
}

#[test]
fn a_coach_and_a_silent_supervisor_do_not_keep_the_chat_open() {
    check(
        StartState::Served,
        "0:10 sam joins supervisors
         0:20 customer leaves
         0:30 eve leaves",
        "0:10 sam joined 3 Supervisor SAM [Supervisors]
         0:20 1 left 1 Requested
         0:30 2 left 2 Requested
         0:30 - closed NoPartiesLeft
         0:30 - left 3 ChatClosed [Supervisors]",
    );
}

#[test]
fn longest_wait() {
    check(
        StartState::Waiting,
        "29:50 eve reserved
         29:55 eve declines
         30:10 clock",
        "29:50 - offered eve until 30:10 [Staff]
         29:55 eve offer ended Declined [Staff]
         30:00 - joined 2 Flow Service
         30:00 2 : We are sorry: no agent became free in time. Please try again later.
         30:00 - closed LongestWait
         30:00 - left 1 ChatClosed
         30:00 - left 2 ChatClosed
         29:50 told Held",
    );
}

#[test]
fn longest_wait_lets_an_open_offer_expire() {
    check(
        StartState::Waiting,
        "29:50 eve reserved
         30:20 clock",
        "29:50 - offered eve until 30:10 [Staff]
         30:10 - offer ended TimedOut [Staff]
         30:10 - joined 2 Flow Service
         30:10 2 : We are sorry: no agent became free in time. Please try again later.
         30:10 - closed LongestWait
         30:10 - left 1 ChatClosed
         30:10 - left 2 ChatClosed
         29:50 told Held",
    );
}

#[test]
fn longest_wait_counts_from_the_last_time_without_an_agent() {
    check(
        StartState::Served,
        "10:00 eve says a
         19:00 eve says b
         28:00 customer says c
         37:00 eve leaves
         1:07:05 clock",
        "10:00 2 : a
         19:00 2 : b
         28:00 1 : c
         37:00 2 left 2 Requested
         37:00 - concluded eve AgentLeft [Staff]
         37:00 - joined 3 Flow Service
         37:00 3 : Your agent had to go. You have kept your place in line, and the next free agent will be with you.
         37:00 - queued support 0 since 0:00
         1:07:00 3 : We are sorry: no agent became free in time. Please try again later.
         1:07:00 - closed LongestWait
         1:07:00 - left 1 ChatClosed
         1:07:00 - left 3 ChatClosed",
    );
}

#[test]
fn an_invitation_expires() {
    check(
        StartState::NotCreated,
        "0:00 crm creates
         40:00 clock",
        "0:00 crm created [Staff]
         30:00 - closed LongestWait
         30:00 - stopped Done [Staff]",
    );
}

#[test]
fn an_invitation_is_accepted() {
    check(
        StartState::NotCreated,
        "0:00 crm creates
         20:00 crm invites
         20:01 eve reserved
         31:00 clock",
        "0:00 crm created [Staff]
         20:00 crm joined 1 Customer Ann
         20:00 - queued support 0 since 20:00
         20:01 - offered eve until 20:21 [Staff]
         20:21 - offer ended TimedOut [Staff]
         20:01 told Held",
    );
}

#[test]
fn activity_clears_an_idle_alert() {
    check(
        StartState::Served,
        "4:00 eve says hello
         5:00 customer says still here
         15:30 customer reads 5
         16:00 eve says and you
         17:30 clock",
        "4:00 2 : hello
         5:00 1 : still here
         15:00 - idle alert, closes 17:00
         15:00 - joined 3 Flow Service
         15:00 3 : Are you still there? This chat will be closed soon unless someone writes.
         15:30 1 Read(Seq(5))
         16:00 2 : and you",
    );
}

#[test]
fn idle_close() {
    check(
        StartState::Served,
        "0:02 eve says hello
         12:30 clock",
        "0:02 2 : hello
         10:02 - idle alert, closes 12:02
         10:02 - joined 3 Flow Service
         10:02 3 : Are you still there? This chat will be closed soon unless someone writes.
         12:02 - closed Idle
         12:02 - left 1 Idle
         12:02 - left 2 Idle
         12:02 - left 3 Idle",
    );
}

#[test]
fn no_idle_alert_in_the_queue() {
    check(StartState::Waiting, "29:59 clock", "");
}

#[test]
fn closed_on_request() {
    check(
        StartState::Served,
        "1:00 customer closes
         1:01 customer closes
         1:02 customer says too late",
        "1:00 1 closed Requested
         1:00 - left 1 ChatClosed
         1:00 - left 2 ChatClosed
         1:02 refused: the chat is closed",
    );
}

#[test]
fn concluded() {
    check(
        StartState::Served,
        "1:00 eve concludes solved all fine
         1:01 journals answer
         1:02 eve notes too late",
        "1:00 2 filed solved [Staff]
         1:00 2 note all fine [Staff]
         1:00 2 concluded eve Done [Staff]
         1:00 2 closed Requested
         1:00 - left 1 ChatClosed
         1:00 - left 2 ChatClosed
         1:01 - stopped Done [Staff]
         1:02 refused: the interaction is over",
    );
}

#[test]
fn wrap_up() {
    check(
        StartState::Served,
        "1:00 customer leaves closing
         1:10 eve notes called back
         1:11 eve concludes solved
         1:12 journals answer",
        "1:00 1 left 1 Requested
         1:00 - closed AfterLeave
         1:00 - left 2 ChatClosed
         1:10 eve note called back [Staff]
         1:11 eve filed solved [Staff]
         1:11 eve concluded eve Done [Staff]
         1:12 - stopped Done [Staff]",
    );
}

#[test]
fn wrap_up_max() {
    check(
        StartState::Served,
        "1:00 customer closes
         20:00 journals answer",
        "1:00 1 closed Requested
         1:00 - left 1 ChatClosed
         1:00 - left 2 ChatClosed
         11:00 - concluded eve TimedOut [Staff]
         20:00 - stopped Done [Staff]",
    );
}

#[test]
fn post_max() {
    check(
        StartState::Served,
        "1:00 customer closes
         2:00 eve concludes
         24:03:00 clock",
        "1:00 1 closed Requested
         1:00 - left 1 ChatClosed
         1:00 - left 2 ChatClosed
         2:00 eve concluded eve Done [Staff]
         24:02:00 - stopped TimedOut [Staff]",
    );
}

/// After a takeover or the loss of an edge, every party again has the full `absent_after` to reconnect.
#[test]
fn a_takeover_does_not_count_as_absence() {
    let mut play = Harness::at(StartState::Served);
    play.script("0:05 customer disconnects\n 0:24 clock");
    play.take_over();
    play.script("0:43 clock").assert("");
    play.script("1:00 clock").assert("0:44 - away 1\n 0:44 - away 2");
    play.take_over();
    play.script("5:59 clock").assert("0:44 - away 1\n 0:44 - away 2");
}

/// Deadlines are derived from the journal, so a new owner computes the same deadlines.
#[test]
fn deadlines_survive_a_restart() {
    let mut play = Harness::at(StartState::Waiting);
    play.script("29:30 eve reserved");
    play.take_over();
    play.script("29:31 customer connects\n 31:00 clock").assert(
        "29:30 - offered eve until 29:50 [Staff]
         29:50 - offer ended TimedOut [Staff]
         30:00 - joined 2 Flow Service
         30:00 2 : We are sorry: no agent became free in time. Please try again later.
         30:00 - closed LongestWait
         30:00 - left 1 ChatClosed
         30:00 - left 2 ChatClosed
         29:30 told Held",
    );
}

/// If a deadline passed while the session had no owner, the new owner handles it immediately, and only once.
#[test]
fn overdue_deadlines_fire_at_once() {
    let mut play = Harness::at(StartState::Served);
    play.script("0:02 eve says hello");
    play.now = play.now.plus(1_000_000);
    play.take_over();
    play.script("17:00 clock").assert(
        "0:02 2 : hello
         16:42 - idle alert, closes 18:42
         16:42 - joined 3 Flow Service
         16:42 3 : Are you still there? This chat will be closed soon unless someone writes.",
    );
}

#[test]
fn event_times_do_not_decrease_when_the_clock_goes_back() {
    let mut play = Harness::at(StartState::Served);
    play.script("5:00 customer says late");
    play.now = holdfast_base::types::Time(1_000_000);
    play.submit(
        play.by("eve"),
        crate::session::input::Act::message("early", holdfast_base::types::Audience::All),
    );
    play.assert("5:00 1 : late\n 5:00 2 : early");
}

#[test]
fn two_idle_alerts() {
    let mut play = super::Harness::at(StartState::Served);
    play.service.timers.idle_alert2_after = Some(300_000);
    play.script("1:00 eve says hm\n1:00:00 clock");
    let transcript = play.transcript();
    let idle: Vec<_> =
        transcript.lines().filter(|line| line.contains(" close") && !line.contains(" : ")).collect();
    assert_eq!(
        idle,
        ["11:00 - idle alert, closes 18:00", "16:00 - idle alert, closes 18:00", "18:00 - closed Idle"]
    );
}

#[test]
fn idle_control_off() {
    let mut play = super::Harness::at(StartState::Served);
    play.service.timers.idle_alert_after = holdfast_config::center::Timers::OFF;
    play.script("23:00:00 customer says still here").assert("23:00:00 1 : still here");
}
