//! Stopping a conversation for its erasure.

use crate::session::Phase;
use crate::session::event::Actor;
use crate::session::input::Act;
use crate::session::tests::{Harness, StartState};

#[test]
fn only_the_system_stops_a_conversation_for_erasure_and_a_retry_adds_nothing() {
    for start in [StartState::Waiting, StartState::Served] {
        let mut play = Harness::at(start);
        let before = play.events.len();
        play.submit(play.by("customer"), Act::StopForErasure);
        assert_eq!(play.events.len(), before);

        play.submit(Actor::System, Act::StopForErasure);
        assert_eq!(play.session.phase(), Phase::Stopped);
        let stopped = play.events.len();
        play.submit(Actor::System, Act::StopForErasure);
        assert_eq!(play.events.len(), stopped);
    }
}
