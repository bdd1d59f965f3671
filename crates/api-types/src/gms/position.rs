//! GMS transcript positions. An event's position is three times its `seq`. The next two positions are
//! reserved for the start and the end of typing. Every node therefore computes the same positions. The server
//! needs no state per client, because a client's position shows what the client has seen.

use holdfast_base::types::Seq;

/// The position of an event.
pub const fn of_event(seq: Seq) -> u64 {
    seq.0 * 3
}

/// The position that a client asks for next, once it has seen all events up to `seq`.
pub const fn next_after(seq: Seq) -> u64 {
    of_event(seq) + 1
}

/// The last event seen by a client whose next position is `position`.
pub const fn last_seen_seq(position: u64) -> Seq {
    Seq(position.saturating_sub(1) / 3)
}

/// The typing entry to send to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TypingUpdate {
    /// The entry's position, and whether the entry reports the start of typing (`true`) or the end (`false`).
    /// `None` if there is nothing new to report.
    pub entry: Option<(u64, bool)>,
    pub next_position: u64,
}

/// Returns the typing entry for a client that requested the entries from `position` onward and has now seen
/// all events up to `last`. `is_typing` says whether another participant is typing now. Between two events,
/// only the first start and the first stop of typing are reported.
pub const fn typing_update(position: u64, last: Seq, is_typing: bool) -> TypingUpdate {
    let base = of_event(last);
    // `state` is the client's typing indicator:
    // 1: off, and no typing has been reported since the event `last`.
    // 2: on. The start may have been reported before or after `last`.
    // 3: off, and the end of typing has been reported since `last`.
    let state = match position.saturating_sub(base) {
        offset @ 1..=3 => offset,
        _ if position % 3 == 2 => 2,
        _ => 1,
    };
    match (state, is_typing) {
        (1, true) => TypingUpdate { entry: Some((base + 1, true)), next_position: base + 2 },
        (2, false) => TypingUpdate { entry: Some((base + 2, false)), next_position: base + 3 },
        _ => TypingUpdate { entry: None, next_position: base + state },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_determines_the_last_event_that_the_client_has_seen() {
        for seq in 0..9 {
            let seq = Seq(seq);
            for offset in 1..=3 {
                assert_eq!(last_seen_seq(of_event(seq) + offset), seq);
            }
        }
        assert_eq!((last_seen_seq(0), last_seen_seq(1)), (Seq(0), Seq(0)));
    }

    #[test]
    fn typing_is_reported_once_and_positions_are_unique() {
        let mut position = next_after(Seq(4));
        let mut numbers = Vec::new();
        for (last, is_typing) in [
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
            let typing = typing_update(position, Seq(last), is_typing);
            numbers.extend(typing.entry);
            position = typing.next_position;
            assert_eq!(last_seen_seq(position), Seq(last));
        }
        assert_eq!(numbers, [(13, true), (14, false), (16, true), (23, false)]);
    }
}
