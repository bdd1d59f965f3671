//! Tests for the rows of `docs/reference/endings.md` about opening hours, queues and offers. Each test is
//! named after its row.

use holdfast_config::center::AtClosing;

use super::{Harness, StartState, check};

#[test]
fn flow_closed_hours() {
    let mut play = Harness::at(StartState::NotCreated);
    play.is_open = false;
    play.script(
        "0:00 customer creates hi
         0:00 journals answer",
    )
    .assert(
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 1 : hi
         0:00 - joined 2 Flow Service
         0:00 2 : We are closed at the moment. Please come back during our opening hours.
         0:00 - closed Flow
         0:00 - left 1 ChatClosed
         0:00 - left 2 ChatClosed
         0:00 - stopped Done [Staff]",
    );
}

/// A queued conversation whose service closes after one minute.
fn with_closing_service(at_closing: AtClosing) -> Harness {
    let mut play = Harness::at(StartState::Waiting);
    play.service.at_closing = at_closing;
    play.script("0:50 eve reserved\n 1:00 clock");
    (play.is_open, play.closed_at) = (false, play.now);
    play
}

#[test]
fn queued_customers_are_served_after_closing_time() {
    let mut play = with_closing_service(AtClosing::Serve);
    play.script("1:05 eve declines\n 20:00 adam reserved\n 20:01 adam accepts").assert(
        "0:50 - offered eve until 1:10 [Staff]
         1:00 - joined 2 Flow Service
         1:00 2 : We are closing now. You keep your place in line and will still be served.
         1:05 eve offer ended Declined [Staff]
         20:00 - offered adam until 20:20 [Staff]
         20:01 adam assigned adam [Staff]
         20:01 adam joined 3 Agent ADAM
         0:50 told Held
         20:00 told Held",
    );
}

#[test]
fn queued_customers_are_released_at_closing_time() {
    let mut play = with_closing_service(AtClosing::Close);
    play.script("1:05 clock\n 1:06 eve declines").assert(
        "0:50 - offered eve until 1:10 [Staff]
         1:06 eve offer ended Declined [Staff]
         1:06 - joined 2 Flow Service
         1:06 2 : We are closed at the moment. Please come back during our opening hours.
         1:06 - closed Flow
         1:06 - left 1 ChatClosed
         1:06 - left 2 ChatClosed
         0:50 told Held",
    );
}

/// A new configuration also applies to customers who are already queued.
#[test]
fn another_queue() {
    let mut play = Harness::at(StartState::Waiting);
    play.script("1:00 clock");
    play.service.queue = "billing".into();
    play.script("1:01 clock");
    play.center.queues.get_mut("billing").unwrap().priority = 7;
    play.script("1:02 clock\n 1:03 crm transfers support");
    play.service.queue = "billing".into();
    play.script("1:04 clock").assert(
        "1:00 - queued billing 5 since 0:00
         1:01 - queued billing 7 since 0:00
         1:03 crm transferred Queue(\"support\") [Staff]
         1:03 crm queued support 0 since 0:00",
    );
    play.center.queues.remove("support");
    play.script("1:05 clock");
    assert_eq!(
        play.session.queue(),
        Some("billing"),
        "a transferred customer must fall back to the service's queue"
    );
    play.center.queues.clear();
    play.script("1:06 clock");
    assert!(play.transcript().contains("closed Flow"), "the chat must close when no queue is left");
}

#[test]
fn flow_full_queue() {
    let mut play = Harness::at(StartState::NotCreated);
    play.others_waiting = 100;
    play.script("0:00 customer creates hi").assert(
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 1 : hi
         0:00 - joined 2 Flow Service
         0:00 2 : All lines are busy and the queue is full. Please try again later.
         0:00 - closed Flow
         0:00 - left 1 ChatClosed
         0:00 - left 2 ChatClosed
         0:00 - stopped Done [Staff]",
    );
}

#[test]
fn flow_nobody_signed_in() {
    let mut play = Harness::at(StartState::NotCreated);
    play.is_staffed = false;
    play.script(
        "0:00 customer creates hi
         0:10 eve reserved",
    )
    .assert(
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 1 : hi
         0:00 - joined 2 Flow Service
         0:00 2 : No agent is signed in at the moment. You are in line and will be served when one is.
         0:00 - queued support 0 since 0:00
         0:10 - offered eve until 0:30 [Staff]
         0:10 told Held",
    );
}

#[test]
fn offer_times_out() {
    check(
        StartState::Waiting,
        "0:01 eve reserved
         0:30 eve accepts
         0:31 adam reserved
         0:32 adam declines
         0:33 eve reserved",
        "0:01 - offered eve until 0:21 [Staff]
         0:21 - offer ended TimedOut [Staff]
         0:31 - offered adam until 0:51 [Staff]
         0:32 adam offer ended Declined [Staff]
         0:33 - offered eve until 0:53 [Staff]
         0:01 told Held
         0:30 refused: there is no such offer, or it has ended
         0:31 told Held
         0:33 told Held",
    );
}
