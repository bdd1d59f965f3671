//! Random walks of the composed model, with and without its mutation.

use super::Session;
use crate::journal::Journal;
use crate::list::List;
use crate::search::{fails_on_walks, holds_on_walks};

fn session() -> Session {
    let journal = Journal::of(3, 3).with(|m| {
        (m.handover, m.points, m.reload) = (true, true, true);
        (m.ids, m.window) = (Some(2), Some(2));
    });
    Session { journal, list: List::of(3, 6), answers_unlisted: false }
}

#[test]
fn rules_hold_through_dormancy_under_three_owners() {
    holds_on_walks("journal and lists together", session());
}

#[test]
fn an_unlisted_session_is_acknowledged() {
    fails_on_walks("acknowledged while unlisted", Session { answers_unlisted: true, ..session() });
}
