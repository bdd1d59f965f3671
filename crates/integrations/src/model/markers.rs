//! Finds the markers with which a language model ends its step. A marker counts when it stands alone or ends
//! the reply. In a sentence, a question or a link it is ordinary text.

use holdfast_text::matching::search_key;

/// The names of the markers, which are also the step's results. If a reply has both, the first wins.
const MARKER_NAMES: [&str; 2] = ["agent", "solved"];
const OPENING_BRACKETS: [char; 4] = ['[', '［', '【', '〔'];
const CLOSING_BRACKETS: [char; 4] = [']', '］', '】', '〕'];
const ENCLOSURES: [(char, char); 9] = [
    ('*', '*'),
    ('_', '_'),
    ('`', '`'),
    ('~', '~'),
    ('"', '"'),
    ('\'', '\''),
    ('“', '”'),
    ('(', ')'),
    ('「', '」'),
];
/// What stands between a marker's brackets, escapes and emphasis included.
const NAME_BYTES_MAX: usize = 32;
const MARKERS_PER_LINE_MAX: usize = 4;

/// The reply without its markers, and the result that they ask for.
pub fn extract(reply: &str) -> (String, Option<&'static str>) {
    let mut found = Vec::new();
    let mut lines = Vec::new();
    let mut reply = reply.trim();
    if let Some((rest, result)) = leading_marker(reply) {
        found.push(result);
        reply = rest;
    }
    for line in reply.lines().rev() {
        let (rest, results) = strip_trailing_markers(line);
        if results.is_empty() || !(lines.is_empty() || rest.is_empty()) {
            lines.extend((!lines.is_empty() || !line.trim().is_empty()).then(|| line.to_owned()));
            continue;
        }
        found.extend(results);
        let rest = rest.trim_end_matches([' ', ',', '-', '–', '—']);
        lines.extend((!rest.is_empty()).then(|| rest.to_owned()));
    }
    lines.reverse();
    (lines.join("\n"), MARKER_NAMES.into_iter().find(|result| found.contains(result)))
}

/// A marker that stands alone before the first sentence: `[agent] One moment.`
fn leading_marker(reply: &str) -> Option<(&str, &'static str)> {
    let (first, rest) = reply.split_once(' ')?;
    let (before, result) = trailing_marker(first)?;
    (before.is_empty() && rest.starts_with(char::is_uppercase)).then_some((rest, result))
}

fn strip_trailing_markers(line: &str) -> (String, Vec<&'static str>) {
    let mut rest = line.to_owned();
    let mut results = Vec::new();
    while results.len() < MARKERS_PER_LINE_MAX
        && let Some((before, result)) = trailing_marker(&rest)
    {
        rest = before;
        results.push(result);
    }
    (rest, results)
}

/// The text before a marker that only punctuation follows, and the marker's result.
fn trailing_marker(line: &str) -> Option<(String, &'static str)> {
    let (marked, tail) = line.rsplit_once(CLOSING_BRACKETS)?;
    if tail.starts_with('(') || tail.contains(|c: char| c.is_alphanumeric() || "?？؟".contains(c)) {
        return None;
    }
    let (before, name) =
        marked.rsplit_once(OPENING_BRACKETS).filter(|(_, name)| name.len() <= NAME_BYTES_MAX)?;
    let name = search_key(name);
    let result = MARKER_NAMES.into_iter().find(|result| *result == name)?;
    let before = before.trim_end_matches(|c: char| c == '\\' || OPENING_BRACKETS.contains(&c));
    let opening: Vec<char> =
        ENCLOSURES.iter().filter(|(_, close)| tail.contains(*close)).map(|(open, _)| *open).collect();
    let text = before.trim_end_matches(opening.as_slice());
    // In `**Bye [solved]**` the emphasis belongs to the text.
    let emphasis: String = tail.chars().filter(|c| matches!(c, '*' | '_')).collect();
    let is_open = text.len() == before.len() && text.contains(&emphasis);
    Some((format!("{}{}", text.trim_end(), if is_open { emphasis.as_str() } else { "" }), result))
}
