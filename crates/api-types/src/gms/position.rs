//! GMS transcript positions. An event's position is three times its `seq`. The next two positions are
//! reserved for the start and the end of typing. Every node therefore computes the same positions. The server
//! needs no state per client, because a client's position shows what the client has seen.

use holdfast_base::types::Seq;

/// The position of an event.
pub const fn index(seq: Seq) -> u64 {
    seq.0 * 3
}

/// The position that a client asks for next, once it has seen all events up to `seq`.
pub const fn after(seq: Seq) -> u64 {
    index(seq) + 1
}

/// The last event seen by a client whose next position is `position`.
pub const fn seen(position: u64) -> Seq {
    Seq(position.saturating_sub(1) / 3)
}

/// The typing entry to send to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Typing {
    /// The entry's position, and whether the entry reports the start of typing (`true`) or the end (`false`).
    /// `None` if there is nothing new to report.
    pub shown: Option<(u64, bool)>,
    /// The client's next position.
    pub next: u64,
}

/// Returns the typing entry for a client that requested the entries from `position` onward and has now seen
/// all events up to `last`. `types` says whether another participant is typing now. Between two events, only
/// the first start and the first stop of typing are reported.
pub const fn typing(position: u64, last: Seq, types: bool) -> Typing {
    let base = index(last);
    // `state` is the client's typing indicator:
    // 1: off, and no typing has been reported since the event `last`.
    // 2: on. The start may have been reported before or after `last`.
    // 3: off, and the end of typing has been reported since `last`.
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
    fn a_position_determines_the_last_event_that_the_client_has_seen() {
        for seq in 0..9 {
            let seq = Seq(seq);
            for place in 1..=3 {
                assert_eq!(seen(index(seq) + place), seq);
            }
        }
        assert_eq!((seen(0), seen(1)), (Seq(0), Seq(0)));
    }

    #[test]
    fn typing_is_reported_once_and_positions_are_unique() {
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
