//! Corrupts a valid history in various ways, and checks that each is reported as the right kind.

use super::world::HistoryBuilder;
use super::{Kind, check_history, kinds};
use crate::history::{Event, Line, Outcome, digest};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Corruption {
    /// Missing from both transcripts and from the live streams.
    Lose,
    LoseFromCustomerView,
    StoreTwice,
    /// Shown twice on one connection.
    ShowTwice,
    AckWrongSeq,
    /// Shown after the event that follows it.
    ShowLate,
    SkipDelivery,
    ChangeStoredText,
    ChangeLiveText,
    /// Delivered, but neither acknowledged nor stored.
    Phantom,
    DropResponse,
    RejectButStore,
    DropTranscripts,
}

pub(super) const EXPECTED_KINDS: [(Corruption, Kind); 13] = [
    (Corruption::Lose, Kind::Lost),
    (Corruption::LoseFromCustomerView, Kind::Lost),
    (Corruption::StoreTwice, Kind::Duplicated),
    (Corruption::ShowTwice, Kind::Duplicated),
    (Corruption::AckWrongSeq, Kind::Reordered),
    (Corruption::ShowLate, Kind::Reordered),
    (Corruption::SkipDelivery, Kind::Reordered),
    (Corruption::ChangeStoredText, Kind::Changed),
    (Corruption::ChangeLiveText, Kind::Changed),
    (Corruption::Phantom, Kind::Phantom),
    (Corruption::DropResponse, Kind::UnknownOutcome),
    (Corruption::RejectButStore, Kind::Phantom),
    (Corruption::DropTranscripts, Kind::Lost),
];

pub(super) fn corrupt(lines: &mut Vec<Line<'static>>, corruption: Corruption, s: u32, id: &str) {
    match corruption {
        Corruption::Lose => remove_lines(lines, s, &|line| {
            has_message_id(line, id) && !matches!(line, Line::Send(_) | Line::Answer(_))
        }),
        Corruption::LoseFromCustomerView => {
            let reader = recipient_of(lines, s, id);
            remove_lines(lines, s, &|line| {
                matches!(line, Line::Kept(e) if e.a == reader) && has_message_id(line, id)
            });
        }
        Corruption::StoreTwice => store_twice(lines, s, id),
        Corruption::ShowTwice => {
            let at = delivery_position(lines, s, id);
            lines.insert(at, lines[at].clone());
        }
        Corruption::AckWrongSeq => change_outcome(lines, s, id, &|old| match old {
            Outcome::Ack(seq) => Outcome::Ack(seq + 1),
            other => other,
        }),
        Corruption::ShowLate => show_late(lines, s, id),
        Corruption::SkipDelivery => {
            let at = delivery_position(lines, s, id);
            lines.remove(at);
        }
        Corruption::ChangeStoredText => {
            change_text(lines, s, &|line| matches!(line, Line::Kept(_)) && has_message_id(line, id))
        }
        Corruption::ChangeLiveText => {
            change_text(lines, s, &|line| matches!(line, Line::Event(_)) && has_message_id(line, id))
        }
        Corruption::Phantom => insert_phantom(lines, s),
        Corruption::DropResponse => {
            remove_lines(lines, s, &|line| matches!(line, Line::Answer(_)) && has_message_id(line, id))
        }
        Corruption::RejectButStore => {
            change_outcome(lines, s, id, &|_| Outcome::Refused("text_too_long".into()))
        }
        Corruption::DropTranscripts => remove_lines(lines, s, &|line| matches!(line, Line::Transcript(_))),
    }
}

fn has_message_id(line: &Line<'_>, id: &str) -> bool {
    match line {
        Line::Send(send) => send.m == id,
        Line::Answer(answer) => answer.m == id,
        Line::Event(event) | Line::Kept(event) => event.m.as_deref() == Some(id),
        _ => false,
    }
}

fn session(line: &Line<'_>) -> u32 {
    match line {
        Line::Send(send) => send.s,
        Line::Answer(answer) => answer.s,
        Line::Event(event) | Line::Kept(event) => event.s,
        Line::Listen(listen) => listen.s,
        Line::Transcript(transcript) => transcript.s,
        Line::Session(session) => session.s,
        Line::Assignment(assignment) => assignment.s,
        Line::Header(_) | Line::Actor(_) | Line::Owner(_) => 0,
    }
}

/// Removes lines of a session, and corrects its transcripts' counts.
fn remove_lines(lines: &mut Vec<Line<'static>>, s: u32, predicate: &dyn Fn(&Line<'_>) -> bool) {
    lines.retain(|line| session(line) != s || !predicate(line));
    recount(lines);
}

pub(super) fn recount(lines: &mut [Line<'static>]) {
    let kept: Vec<(u32, u32)> = lines
        .iter()
        .filter_map(|line| if let Line::Kept(e) = line { Some((e.a, e.s)) } else { None })
        .collect();
    for line in lines {
        if let Line::Transcript(t) = line {
            t.count = kept.iter().filter(|&&(a, s)| (a, s) == (t.a, t.s)).count() as u64;
        }
    }
}

fn position_of(lines: &[Line<'static>], s: u32, predicate: impl Fn(&Line<'_>) -> bool) -> usize {
    lines.iter().position(|line| session(line) == s && predicate(line)).expect("a line should match")
}

fn recipient_of(lines: &[Line<'static>], s: u32, id: &str) -> u32 {
    let at = position_of(lines, s, |line| matches!(line, Line::Send(_)) && has_message_id(line, id));
    let Line::Send(send) = &lines[at] else { unreachable!() };
    if send.a % 2 == 1 { send.a + 1 } else { send.a - 1 }
}

fn delivery_position(lines: &[Line<'static>], s: u32, id: &str) -> usize {
    let reader = recipient_of(lines, s, id);
    position_of(lines, s, |line| matches!(line, Line::Event(e) if e.a == reader) && has_message_id(line, id))
}

fn store_twice(lines: &mut Vec<Line<'static>>, s: u32, id: &str) {
    let kept: Vec<Event<'static>> = lines
        .iter()
        .filter_map(|line| match line {
            Line::Kept(e) if e.s == s && has_message_id(line, id) => Some(e.clone()),
            _ => None,
        })
        .collect();
    lines.extend(kept.into_iter().map(|event| Line::Kept(Event { q: 100_000, ..event })));
    recount(lines);
}

/// Swaps a live event with the next one on its connection, or removes it if it is the last.
fn show_late(lines: &mut Vec<Line<'static>>, s: u32, id: &str) {
    let first = delivery_position(lines, s, id);
    let Line::Event(event) = &lines[first] else { unreachable!() };
    let a = event.a;
    let c = event.c;
    let later = lines[first + 1..].iter().position(|l| matches!(l, Line::Event(e) if (e.a, e.c) == (a, c)));
    match later {
        Some(later) => lines.swap(first, first + 1 + later),
        None => drop(lines.remove(first)),
    }
}

fn change_text(lines: &mut [Line<'static>], s: u32, predicate: &dyn Fn(&Line<'_>) -> bool) {
    for line in lines.iter_mut().filter(|line| session(line) == s && predicate(line)) {
        if let Line::Event(event) | Line::Kept(event) = line {
            let text = format!("{} ", event.x.clone().expect("test events should include their text"));
            event.h = digest(&text);
            event.x = Some(text.into());
        }
    }
}

fn insert_phantom(lines: &mut Vec<Line<'static>>, s: u32) {
    let last = lines.iter().rposition(|line| matches!(line, Line::Event(e) if e.s == s));
    let at = last.expect("the session should have a live event");
    let Line::Event(event) = lines[at].clone() else { unreachable!() };
    let ghost = Event { q: event.q + 1, y: "notice".into(), m: Some("nobody".into()), ..event };
    lines.insert(at + 1, Line::Event(ghost));
}

fn change_outcome(
    lines: &mut [Line<'static>],
    s: u32,
    id: &str,
    next: &dyn Fn(Outcome<'static>) -> Outcome<'static>,
) {
    for line in lines.iter_mut().filter(|line| session(line) == s && has_message_id(line, id)) {
        if let Line::Answer(answer) = line {
            answer.r = next(answer.r.clone());
        }
    }
}

fn valid_history() -> Vec<Line<'static>> {
    let mut builder = HistoryBuilder::new(1);
    for _ in 0..3 {
        let talk = builder.add_session();
        (0..8).for_each(|turn| builder.send_and_deliver(talk, turn % 3 != 1));
    }
    builder.finish()
}

fn assert_detected(corruption: Corruption) {
    let mut lines = valid_history();
    corrupt(&mut lines, corruption, 2, "t3");
    let report = check_history(&lines);
    let expected = EXPECTED_KINDS
        .iter()
        .find(|(each, _)| *each == corruption)
        .expect("WAYS should list every variant")
        .1;
    assert!(!report.verdict.is_ok(), "{corruption:?}: {}", report.verdict);
    assert!(kinds(&report).contains(&expected), "{corruption:?}: {:?}", report.findings);
    assert!(report.verdict.to_string().starts_with("verdict: BROKEN "));
}

macro_rules! each_is_found {
    ($($test:ident: $way:ident),* $(,)?) => {$(
        #[test]
        fn $test() {
            assert_detected(Corruption::$way);
        }
    )*};
}

each_is_found! {
    lost_everywhere: Lose,
    lost_in_one_transcript: LoseFromCustomerView,
    stored_twice: StoreTwice,
    shown_twice: ShowTwice,
    acknowledged_elsewhere: AckWrongSeq,
    shown_late: ShowLate,
    skipped_on_a_screen: SkipDelivery,
    changed_in_the_transcript: ChangeStoredText,
    changed_on_a_screen: ChangeLiveText,
    shown_and_in_no_transcript: Phantom,
    without_an_answer: DropResponse,
    refused_yet_there: RejectButStore,
    transcript_not_read_back: DropTranscripts,
}
