//! Tests of the session's state machine. Each runs a written or random script, and checks the transcript.

mod actions;
mod bots;
mod content;
mod endings;
mod endings_in_line;
mod features;
mod files;
mod flows;
mod follow_up;
mod masked;
mod messaging;
pub(crate) mod play;
mod property;
mod rejections;
mod rules;
mod talk;
mod views;
mod waiting;
mod work;

use play::{Harness, StartState, check};

use crate::session::event::Event;
use crate::session::input::{Act, Input};

/// Runs for every event of every test: a retry of an accepted request must get the original result.
fn assert_retry_is_recognized(input: &Input, event: &Event) {
    // The scripts leave a creation's `creator` for the session to fill in, whereas the API sets it.
    if let Input::Request(request) = input
        && event.request_id.is_some()
        && !matches!(request.act, Act::Create { .. })
    {
        let retry = crate::session::idempotency::original_receipt(request, event);
        assert!(retry.is_ok(), "history/idempotency.rs rejects a retry of {request:?}: {event:?}");
    }
}
