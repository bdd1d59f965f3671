//! Parses and writes scene files. A scene is a scripted test conversation that lists actions and their
//! expected output.
//!
//! ```text
//! scene  A customer leaves an email address at night
//! begin  service=support at=2026-12-24T23:10 customer=Cora
//!      > Service: Where may we write to you tomorrow?
//! 0:20   Cora: cora@example.com
//!      > closed flow
//! ```

use std::fmt::Write as _;

const LINE_BREAK_MARKER: &str = " ⏎ ";

/// One line of a scene.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The line number in the file, starting at 1.
    pub number: usize,
    /// Milliseconds since the start of the scene, if the line has a time.
    pub at_ms: Option<u64>,
    pub content: LineContent,
}

/// The content of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineContent {
    /// An action. An empty action only advances the clock.
    Action(String),
    Output(String),
}

/// One scene.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scene {
    pub title: String,
    pub begin_pairs: Vec<(String, String)>,
    pub title_line_number: usize,
    /// The lines after `begin`.
    pub lines: Vec<Line>,
    /// The comment lines above the scene's title, verbatim.
    comments: Vec<String>,
}

impl Scene {
    /// The value of `key` in the scene's `begin` line.
    pub fn begin_value(&self, key: &str) -> Option<&str> {
        self.begin_pairs.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str())
    }
}

/// Parses all scenes of a file.
///
/// # Errors
/// A line is invalid. The error message gives the line number and the expected syntax.
pub fn read(text: &str) -> Result<Vec<Scene>, String> {
    let mut scenes: Vec<Scene> = Vec::new();
    let mut comments: Vec<String> = Vec::new();
    for (index, line) in text.lines().enumerate() {
        let number = index + 1;
        let trimmed = line.trim();
        if trimmed.starts_with('#') {
            comments.push(trimmed.to_owned());
        } else if let Some(title) = after_keyword(trimmed, "scene") {
            let title = title.trim().to_owned();
            let comments = std::mem::take(&mut comments);
            scenes.push(Scene { title, comments, title_line_number: number, ..Scene::default() });
        } else if !trimmed.is_empty() {
            let scene =
                scenes.last_mut().ok_or_else(|| format!("{number}: expected `scene  TITLE` first"))?;
            match after_keyword(trimmed, "begin") {
                Some(begin) => {
                    scene.begin_pairs = parse_pairs(begin).map_err(|reason| format!("{number}: {reason}"))?
                }
                None => scene
                    .lines
                    .push(parse_line(number, trimmed).map_err(|reason| format!("{number}: {reason}"))?),
            }
        }
    }
    if scenes.is_empty() {
        return Err("1: the file has no scenes; a scene starts with `scene  TITLE`".to_owned());
    }
    Ok(scenes)
}

fn after_keyword<'a>(line: &'a str, keyword: &str) -> Option<&'a str> {
    line.strip_prefix(keyword).filter(|rest| rest.starts_with(char::is_whitespace))
}

/// Parses `key=value` pairs. A value with spaces must be in double quotes.
pub fn parse_pairs(text: &str) -> Result<Vec<(String, String)>, String> {
    let mut pairs = Vec::new();
    let mut rest = text.trim();
    while !rest.is_empty() {
        let (key, value) = rest.split_once('=').ok_or("expected key=value, such as service=support")?;
        if key.trim().contains(char::is_whitespace) {
            return Err(format!("invalid key `{key}`; put a value with spaces in double quotes"));
        }
        let (value, after) = match value.strip_prefix('"') {
            Some(quoted) => quoted.split_once('"').ok_or("missing closing quote")?,
            None => value.split_once(char::is_whitespace).unwrap_or((value, "")),
        };
        pairs.push((key.trim().to_owned(), value.to_owned()));
        rest = after.trim();
    }
    Ok(pairs)
}

fn parse_line(number: usize, text: &str) -> Result<Line, String> {
    let (first, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    let (at, rest) = match parse_time(first) {
        Some(at) => (Some(at), rest.trim()),
        None => (None, text),
    };
    let content = match rest.strip_prefix('>') {
        Some(seen) => LineContent::Output(seen.trim().to_owned()),
        None if at.is_some() => LineContent::Action(rest.to_owned()),
        None => {
            return Err(
                "expected a time such as 0:05 before an action, or `>` before an expected event".into()
            );
        }
    };
    Ok(Line { number, at_ms: at, content })
}

/// Parses `m:ss` or `h:mm:ss` into milliseconds.
pub fn parse_time(text: &str) -> Option<u64> {
    let parts: Option<Vec<u64>> =
        text.split(':').map(|part| part.parse::<u32>().ok().map(u64::from)).collect();
    let parts = parts.filter(|parts| (2..=3).contains(&parts.len()))?;
    Some(parts.iter().fold(0, |sum, part| sum * 60 + part) * 1_000)
}

/// Formats milliseconds as `m:ss` or `h:mm:ss`.
pub fn format_time(millis: u64) -> String {
    let seconds = millis / 1_000;
    match seconds / 3_600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    }
}

/// Puts a text on one line, replacing its line breaks with a marker.
pub fn escape_breaks(text: &str) -> String {
    text.trim().replace('\n', LINE_BREAK_MARKER)
}

/// Restores the line breaks that [`escape_breaks`] replaced.
pub fn unescape_breaks(text: &str) -> String {
    text.replace(LINE_BREAK_MARKER, "\n")
}

/// Formats scenes as a file.
pub fn write(scenes: &[Scene]) -> String {
    let mut text = String::new();
    for scene in scenes {
        if !text.is_empty() {
            text.push('\n');
        }
        scene.comments.iter().for_each(|comment| text.extend([comment, "\n"]));
        let begin = scene.begin_pairs.iter().map(|(key, value)| match value.contains(char::is_whitespace) {
            true => format!("{key}=\"{value}\""),
            false => format!("{key}={value}"),
        });
        let begin = begin.collect::<Vec<_>>().join(" ");
        let _ = writeln!(text, "scene  {}\nbegin  {begin}", scene.title);
        let mut before = 0;
        for line in &scene.lines {
            let at = line.at_ms.filter(|at| matches!(line.content, LineContent::Action(_)) || *at != before);
            before = line.at_ms.unwrap_or(before);
            let (sign, what) = match &line.content {
                LineContent::Action(what) => (' ', what),
                LineContent::Output(what) => ('>', what),
            };
            let line = format!("{:<6} {sign} {what}", at.map(format_time).unwrap_or_default());
            let _ = writeln!(text, "{}", line.trim_end());
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scene_file_round_trips() {
        let text = "# Night\nscene  Who comes at night\nbegin  service=support at=2026-12-24T23:10 customer=\"Cora B\"\n       > Service: Hello\n0:20     Cora: hi\n1:20   > closed flow\n";
        let scenes = read(text).expect("the text must parse");
        assert_eq!(write(&scenes), text);
        assert_eq!(scenes[0].begin_value("customer"), Some("Cora B"));
        assert_eq!(read("begin  a=b"), Err("1: expected `scene  TITLE` first".to_owned()));
    }

    #[test]
    fn any_space_separates_words_and_an_ambiguous_file_is_rejected() {
        let scenes =
            read("scene\u{a0}A\nbegin\tservice=support\u{a0}customer=Cora\n").expect("the text must parse");
        assert_eq!(
            (scenes[0].begin_value("service"), scenes[0].begin_value("customer")),
            (Some("support"), Some("Cora"))
        );
        assert!(read("scene A\nbegin customer=Cora B service=support\n").is_err());
        assert!(read("# nothing\n").is_err());
    }
}
