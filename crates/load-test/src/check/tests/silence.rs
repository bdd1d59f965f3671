//! Tests of the longest gap between acknowledgements, using handwritten timelines.

use super::super::model::{Message, Run};
use super::super::silence::Silence;
use crate::history::{Micros, digest};

fn longest_silence(messages: &[(Micros, Option<Micros>)]) -> (Micros, Micros) {
    let message = |&(begun_at, acked): &(Micros, Option<Micros>)| Message {
        actor: 1,
        session: 1,
        id: "m".into(),
        digest: digest(""),
        masked_digest: None,
        intended_at: begun_at,
        begun_at,
        was_retried: false,
        first_ack: acked.map(|at| (1, at)),
        is_rejected: false,
        staff_only: false,
        delivered_at: None,
    };
    let run = Run { messages: messages.iter().map(message).collect(), ..Run::default() };
    let silence = Silence::measure(&run);
    (silence.length, silence.began_at)
}

#[test]
fn idle_time_is_not_a_gap() {
    assert_eq!(longest_silence(&[(0, Some(5)), (1_000, Some(1_007))]), (7, 1_000));
}

#[test]
fn any_acknowledgement_ends_a_gap() {
    assert_eq!(longest_silence(&[(0, Some(100)), (10, Some(40)), (20, Some(70))]), (40, 0));
}

#[test]
fn unacknowledged_messages_are_ignored() {
    assert_eq!(longest_silence(&[(0, None), (50, Some(60))]), (10, 50));
    assert_eq!(longest_silence(&[]), (0, 0));
}
