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

pub(super) const WAYS: [(Corruption, Kind); 13] = [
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

pub(super) fn corrupt(lines: &mut Vec<Line<'static>>, way: Corruption, s: u32, id: &str) {
    match way {
        Corruption::Lose => remove_lines(lines, s, &|line| {
            named(line, id) && !matches!(line, Line::Send(_) | Line::Answer(_))
        }),
        Corruption::LoseFromCustomerView => {
            let reader = recipient_of(lines, s, id);
            remove_lines(lines, s, &|line| matches!(line, Line::Kept(e) if e.a == reader) && named(line, id));
        }
        Corruption::StoreTwice => store_twice(lines, s, id),
        Corruption::ShowTwice => {
            let at = shown(lines, s, id);
            lines.insert(at, lines[at].clone());
        }
        Corruption::AckWrongSeq => outcome(lines, s, id, &|old| match old {
            Outcome::Ack(seq) => Outcome::Ack(seq + 1),
            other => other,
        }),
        Corruption::ShowLate => show_late(lines, s, id),
        Corruption::SkipDelivery => {
            let at = shown(lines, s, id);
            lines.remove(at);
        }
        Corruption::ChangeStoredText => {
            change(lines, s, &|line| matches!(line, Line::Kept(_)) && named(line, id))
        }
        Corruption::ChangeLiveText => {
            change(lines, s, &|line| matches!(line, Line::Event(_)) && named(line, id))
        }
        Corruption::Phantom => ghost(lines, s),
        Corruption::DropResponse => {
            remove_lines(lines, s, &|line| matches!(line, Line::Answer(_)) && named(line, id))
        }
        Corruption::RejectButStore => outcome(lines, s, id, &|_| Outcome::Refused("text_too_long".into())),
        Corruption::DropTranscripts => remove_lines(lines, s, &|line| matches!(line, Line::Transcript(_))),
    }
}

fn named(line: &Line<'_>, id: &str) -> bool {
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
fn remove_lines(lines: &mut Vec<Line<'static>>, s: u32, which: &dyn Fn(&Line<'_>) -> bool) {
    lines.retain(|line| session(line) != s || !which(line));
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

fn place(lines: &[Line<'static>], s: u32, which: impl Fn(&Line<'_>) -> bool) -> usize {
    lines.iter().position(|line| session(line) == s && which(line)).expect("a line should match")
}

fn recipient_of(lines: &[Line<'static>], s: u32, id: &str) -> u32 {
    let at = place(lines, s, |line| matches!(line, Line::Send(_)) && named(line, id));
    let Line::Send(send) = &lines[at] else { unreachable!() };
    if send.a % 2 == 1 { send.a + 1 } else { send.a - 1 }
}

fn shown(lines: &[Line<'static>], s: u32, id: &str) -> usize {
    let reader = recipient_of(lines, s, id);
    place(lines, s, |line| matches!(line, Line::Event(e) if e.a == reader) && named(line, id))
}

fn store_twice(lines: &mut Vec<Line<'static>>, s: u32, id: &str) {
    let kept: Vec<Event<'static>> = lines
        .iter()
        .filter_map(|line| match line {
            Line::Kept(e) if e.s == s && named(line, id) => Some(e.clone()),
            _ => None,
        })
        .collect();
    lines.extend(kept.into_iter().map(|event| Line::Kept(Event { q: 100_000, ..event })));
    recount(lines);
}

/// Swaps a live event with the next one on its connection, or removes it if it is the last.
fn show_late(lines: &mut Vec<Line<'static>>, s: u32, id: &str) {
    let first = shown(lines, s, id);
    let Line::Event(event) = &lines[first] else { unreachable!() };
    let a = event.a;
    let c = event.c;
    let later = lines[first + 1..].iter().position(|l| matches!(l, Line::Event(e) if (e.a, e.c) == (a, c)));
    match later {
        Some(later) => lines.swap(first, first + 1 + later),
        None => drop(lines.remove(first)),
    }
}

fn change(lines: &mut [Line<'static>], s: u32, which: &dyn Fn(&Line<'_>) -> bool) {
    for line in lines.iter_mut().filter(|line| session(line) == s && which(line)) {
        if let Line::Event(event) | Line::Kept(event) = line {
            let text = format!("{} ", event.x.clone().expect("test events should include their text"));
            event.h = digest(&text);
            event.x = Some(text.into());
        }
    }
}

fn ghost(lines: &mut Vec<Line<'static>>, s: u32) {
    let last = lines.iter().rposition(|line| matches!(line, Line::Event(e) if e.s == s));
    let at = last.expect("the session should have a live event");
    let Line::Event(event) = lines[at].clone() else { unreachable!() };
    let ghost = Event { q: event.q + 1, y: "notice".into(), m: Some("nobody".into()), ..event };
    lines.insert(at + 1, Line::Event(ghost));
}

fn outcome(
    lines: &mut [Line<'static>],
    s: u32,
    id: &str,
    next: &dyn Fn(Outcome<'static>) -> Outcome<'static>,
) {
    for line in lines.iter_mut().filter(|line| session(line) == s && named(line, id)) {
        if let Line::Answer(answer) = line {
            answer.r = next(answer.r.clone());
        }
    }
}

fn good() -> Vec<Line<'static>> {
    let mut world = HistoryBuilder::new(1);
    for _ in 0..3 {
        let talk = world.add_session();
        (0..8).for_each(|turn| world.send_and_deliver(talk, turn % 3 != 1));
    }
    world.finish()
}

fn found(way: Corruption) {
    let mut lines = good();
    corrupt(&mut lines, way, 2, "t3");
    let report = check_history(&lines);
    let expected = WAYS.iter().find(|(each, _)| *each == way).expect("WAYS should list every variant").1;
    assert!(!report.verdict.is_ok(), "{way:?}: {}", report.verdict);
    assert!(kinds(&report).contains(&expected), "{way:?}: {:?}", report.findings);
    assert!(report.verdict.to_string().starts_with("verdict: BROKEN "));
}

macro_rules! each_is_found {
    ($($test:ident: $way:ident),* $(,)?) => {$(
        #[test]
        fn $test() {
            found(Corruption::$way);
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
