//! Numbers as these clients count: an event has three times its `seq`, and the two places after it are for typing that began and ended
//! since. So every node computes the same numbers, and where a client stands says what it was shown. Never remembers anything.

use crate::types::Seq;

/// The number of an event.
pub const fn index(seq: Seq) -> u64 {
    seq.0 * 3
}

/// Where a client stands that was shown everything up to an event.
pub const fn after(seq: Seq) -> u64 {
    index(seq) + 1
}

/// The last event that was shown to whoever asks for the numbers from `position` on.
pub const fn seen(position: u64) -> Seq {
    Seq(position.saturating_sub(1) / 3)
}

/// What a client is to be shown of typing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Typing {
    /// The number, and whether it began; `None` when the client knows.
    pub shown: Option<(u64, bool)>,
    /// Where the client stands after that.
    pub next: u64,
}

/// Of a client that asked from `position` and was shown everything up to `last`: what it has to hear of typing. Who stops and begins again
/// before anything was said is shown once.
pub const fn typing(position: u64, last: Seq, types: bool) -> Typing {
    let base = index(last);
    // 1: nothing was shown; 2: that it began; 3: that it ended, too. What began before newer events goes on until its end was shown.
    let state = match position.saturating_sub(base) {
        place @ 1..=3 => place,
        _ if position % 3 == 2 => 2,
        _ => 1,
    };
    match (state, types) {
        (1, true) => Typing { shown: Some((base + 1, true)), next: base + 2 },
        (2, false) => Typing { shown: Some((base + 2, false)), next: base + 3 },
        _ => Typing { shown: None, next: base + state },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_says_what_was_seen() {
        for seq in 0..9 {
            let seq = Seq(seq);
            for place in 1..=3 {
                assert_eq!(seen(index(seq) + place), seq);
            }
        }
        assert_eq!((seen(0), seen(1)), (Seq(0), Seq(0)));
    }

    #[test]
    fn typing_is_shown_once_and_no_number_comes_twice() {
        let mut position = after(Seq(4));
        let mut numbers = Vec::new();
        for (last, types) in [
            (4, false),
            (4, true),
            (4, true),
            (4, false),
            (4, true),
            (5, true),
            (6, true),
            (7, false),
            (7, false),
        ] {
            let typing = typing(position, Seq(last), types);
            numbers.extend(typing.shown);
            position = typing.next;
            assert_eq!(seen(position), Seq(last));
        }
        assert_eq!(numbers, [(13, true), (14, false), (16, true), (23, false)]);
    }
}
