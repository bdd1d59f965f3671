//! Stopping a conversation for its erasure.

use crate::session::Phase;
use crate::session::event::Actor;
use crate::session::input::Act;
use crate::session::tests::{Play, Start};

#[test]
fn only_the_system_stops_a_conversation_for_erasure_and_a_retry_adds_nothing() {
    for start in [Start::Waiting, Start::Served] {
        let mut play = Play::at(start);
        let before = play.events.len();
        play.ask(play.by("customer"), Act::StopForErasure);
        assert_eq!(play.events.len(), before);

        play.ask(Actor::System, Act::StopForErasure);
        assert_eq!(play.session.phase(), Phase::Stopped);
        let stopped = play.events.len();
        play.ask(Actor::System, Act::StopForErasure);
        assert_eq!(play.events.len(), stopped);
    }
}
