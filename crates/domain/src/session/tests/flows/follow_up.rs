//! Tests that follow-up work after a chat is routed to agents, and is never dropped.

use super::{Harness, with_flow};
use crate::session::{Effect, Phase};

const FLOW: &str = r#"
[flow]
main = [
  { step = "agent", queue = "support" },
  { step = "closed", queue = "billing", within = "72h" },
  { step = "filed", set = { "system.result" = "{{ result }}" } },
  { step = "rest", wait = "1h" },
]
"#;

/// A chat that the customer has closed. The agent `eve` has finished the wrap-up.
fn after_wrap_up() -> Harness {
    let mut play = with_flow(FLOW);
    play.script("0:00 customer creates\n0:01 eve reserved\n0:02 eve accepts\n0:02 journals answer\n1:00 customer closes");
    assert_eq!(requested_queue(&play), None, "the work must not be queued during wrap-up");
    play.script("2:00 eve concludes solved\n2:00 journals answer");
    play
}

fn requested_queue(play: &Harness) -> Option<(String, i32)> {
    play.session.effects().into_iter().find_map(|effect| match effect.effect {
        Effect::FindAgent(request) => Some((request.queue, request.priority)),
        _ => None,
    })
}

fn result(play: &Harness) -> Option<&str> {
    play.session.data().get("system.result").map(String::as_str)
}

#[test]
fn follow_up_work_is_hidden_from_the_customer_and_survives_a_weekend_and_a_takeover() {
    let mut play = after_wrap_up();
    let seen = play.transcript_for("customer");
    play.script("60:00:00 clock");
    play.take_over();
    assert_eq!(
        requested_queue(&play),
        Some(("billing".into(), 4)),
        "the work must rank below waiting customers"
    );
    play.script(
        "60:00:01 adam reserved billing\n60:00:02 adam accepts\n60:00:02 journals answer\n60:09:00 clock",
    );
    assert!(play.session.assignment().is_some() && requested_queue(&play).is_none());
    play.script("60:09:01 adam concludes solved");
    assert_eq!((result(&play), play.transcript_for("customer")), (Some("done"), seen));
}

#[test]
fn declined_or_abandoned_work_is_offered_again() {
    let mut play = after_wrap_up();
    play.script("3:00 eve reserved billing\n3:01 eve declines\n3:01 journals answer");
    play.script("4:00 adam reserved billing\n4:01 adam accepts\n4:01 journals answer");
    assert_eq!(requested_queue(&play), None);
    play.script("14:01 clock");
    assert!(requested_queue(&play).is_some() && result(&play).is_none());
}

#[test]
fn later_steps_run_after_the_follow_up_times_out() {
    let mut play = after_wrap_up();
    play.script("72:30:00 clock");
    assert_eq!(
        (result(&play), requested_queue(&play), play.session.phase()),
        (Some("timeout"), None, Phase::Offline)
    );
    play.script("73:01:00 clock");
    assert_eq!(play.session.phase(), Phase::Stopped);
}
