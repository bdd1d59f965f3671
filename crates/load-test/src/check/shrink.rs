//! Minimizes a history to the few lines that still produce a given finding. The result contains no message
//! text.

use std::path::Path;

use super::{Finding, Kind, RunThresholds, check};
use crate::history::{Line, ReadError, read_file, to_history_bytes};
use holdfast_base::limits::CHECK_SHRINK_LINES_AND_ATTEMPTS;

struct EncodedLine {
    bytes: Vec<u8>,
    /// The actor and session, if the line holds a transcript's event or its event count.
    transcript_key: Option<(u32, u32)>,
    is_count_line: bool,
}

/// The lines that reproduce `finding`, or `None` if too many are involved to minimize.
///
/// # Errors
/// As for [`check`].
pub fn shrink(
    path: &Path,
    thresholds: RunThresholds,
    finding: &Finding,
) -> Result<Option<Vec<String>>, ReadError> {
    let session = session_in_finding(path, finding)?;
    let mut lines = Vec::new();
    read_file(path, |line| {
        if lines.len() <= CHECK_SHRINK_LINES_AND_ATTEMPTS.0 && concerns(&line, finding.kind, session) {
            lines.push(encode_without_text(line));
        }
        Ok(())
    })?;
    if lines.len() > CHECK_SHRINK_LINES_AND_ATTEMPTS.0
        || !reproduces(&lines.iter().collect::<Vec<_>>(), thresholds, finding)
    {
        return Ok(None);
    }
    let minimal = minimize(&lines, |rest| reproduces(rest, thresholds, finding));
    let text = |bytes: Vec<u8>| String::from_utf8_lossy(&bytes).trim_end().to_owned();
    Ok(Some(minimal.iter().map(|line| text(adjusted_bytes(line, &minimal))).collect()))
}

fn session_in_finding(path: &Path, finding: &Finding) -> Result<Option<u32>, ReadError> {
    let mut found = None;
    read_file(path, |line| {
        if let Line::Session(session) = line
            && finding.description.contains(&*session.id)
        {
            found = Some(session.s);
        }
        Ok(())
    })?;
    Ok(found)
}

fn concerns(line: &Line<'_>, kind: Kind, session: Option<u32>) -> bool {
    match (line, kind) {
        (Line::Actor(_), _) => true,
        (Line::Owner(_), _) => kind == Kind::TwoOwners,
        (Line::Assignment(_) | Line::Session(_), Kind::OverCapacity) => true,
        (_, Kind::OverCapacity) => false,
        _ => actor_and_session(line).is_some_and(|(_, s)| Some(s) == session),
    }
}

fn actor_and_session(line: &Line<'_>) -> Option<(u32, u32)> {
    Some(match line {
        Line::Session(session) => (0, session.s),
        Line::Send(send) => (send.a, send.s),
        Line::Answer(answer) => (answer.a, answer.s),
        Line::Listen(listen) => (listen.a, listen.s),
        Line::Event(event) | Line::Kept(event) => (event.a, event.s),
        Line::Transcript(transcript) => (transcript.a, transcript.s),
        Line::Assignment(assignment) => (assignment.a, assignment.s),
        Line::Header(_) | Line::Actor(_) | Line::Owner(_) => return None,
    })
}

fn encode_without_text(line: Line<'_>) -> EncodedLine {
    let is_count_line = matches!(line, Line::Transcript(_));
    let counted = matches!(line, Line::Kept(_));
    let of = actor_and_session(&line).filter(|_| is_count_line || counted);
    let line = match line {
        Line::Send(send) => Line::Send(crate::history::Send { x: None, ..send }),
        Line::Event(event) => Line::Event(crate::history::Event { x: None, ..event }),
        Line::Kept(event) => Line::Kept(crate::history::Event { x: None, ..event }),
        other => other,
    };
    let mut bytes = serde_json::to_vec(&line).expect("a parsed line is serializable");
    bytes.push(b'\n');
    EncodedLine { bytes, transcript_key: of, is_count_line }
}

/// A line's bytes, with a transcript's count adjusted to its remaining events.
fn adjusted_bytes(line: &EncodedLine, all: &[&EncodedLine]) -> Vec<u8> {
    let Some((a, s)) = line.transcript_key.filter(|_| line.is_count_line) else { return line.bytes.clone() };
    let count = all
        .iter()
        .filter(|other| !other.is_count_line && other.transcript_key == line.transcript_key)
        .count() as u64;
    let line = Line::Transcript(crate::history::Transcript { a, s, count });
    let mut bytes = serde_json::to_vec(&line).expect("a transcript line is serializable");
    bytes.push(b'\n');
    bytes
}

fn reproduces(lines: &[&EncodedLine], thresholds: RunThresholds, finding: &Finding) -> bool {
    let mut history = to_history_bytes(&[]);
    lines.iter().for_each(|line| history.extend(adjusted_bytes(line, lines)));
    check(&history[..], thresholds).is_ok_and(|report| report.findings.contains(finding))
}

/// Delta debugging: removes halves, then quarters and so on, as long as `is_reproduced` holds.
fn minimize(lines: &[EncodedLine], is_reproduced: impl Fn(&[&EncodedLine]) -> bool) -> Vec<&EncodedLine> {
    let mut left: Vec<&EncodedLine> = lines.iter().collect();
    let mut size = left.len().div_ceil(2);
    let mut tries = 0;
    loop {
        let mut at = 0;
        let before = left.len();
        while at < left.len() && tries < CHECK_SHRINK_LINES_AND_ATTEMPTS.1 {
            let end = (at + size).min(left.len());
            let rest: Vec<&EncodedLine> = left[..at].iter().chain(&left[end..]).copied().collect();
            tries += 1;
            if is_reproduced(&rest) { left = rest } else { at = end }
        }
        if size == 1 && left.len() == before || tries >= CHECK_SHRINK_LINES_AND_ATTEMPTS.1 {
            return left;
        }
        size = size.div_ceil(2).max(1);
    }
}
