//! Renders the templates whose result is Markdown. No value can add a link, formatting or a line, however the
//! template combines them: as in [URLs](super::url), the variables' marks are masked, and escaped at the end.

use holdfast_text::normalize::multiline;
use minijinja::value::ValueKind;

use super::program::{Environments, Program};
use super::url::{encode, masked_char, unmasked_char};
use super::{FuelBudget, TemplateContext, TemplateError, Value, is_template, map_value};

/// No emphasis marker is this long, so such a run of stars is a masked value.
const MASK_STARS: &str = "****";

impl TemplateContext {
    /// Renders a message or a note. Each value appears as it was typed, on one line, unless it is `| safe`.
    ///
    /// # Errors
    /// As [`Self::render`].
    pub fn render_markdown(&self, template: &str, budget: &mut FuelBudget) -> Result<String, TemplateError> {
        if !is_template(template) {
            return Ok(template.to_owned());
        }
        let used = self.0.iter().filter(|(name, _)| template.contains(name.as_str()));
        let masked = Self(used.map(|(name, value)| (name.clone(), mask_all(value))).collect());
        Ok(escape(
            &Program::compile_masked(template)?.run(&Environments::get().masked, &masked, budget)?.text,
        ))
    }
}

/// Markdown that displays the text as it was typed, on one line.
#[must_use]
pub fn escape_markdown(text: &str) -> String {
    escape(&mask(text))
}

fn mask_all(value: &Value) -> Value {
    let items = || value.try_iter().into_iter().flatten();
    let is_name = |key: &str| key.chars().all(|c| c.is_alphanumeric() || c == '_');
    let member = |key: Value| {
        let name = key.to_string();
        (if is_name(&name) { name } else { mask(&name) }, mask_all(&value.get_item(&key).unwrap_or_default()))
    };
    match value.kind() {
        ValueKind::String => mask(value.as_str().unwrap_or_default()).into(),
        ValueKind::Seq => items().map(|item| mask_all(&item)).collect::<Vec<_>>().into(),
        ValueKind::Map => map_value(items().map(member)),
        _ => value.clone(),
    }
}

/// Also removes the characters that reorder a line.
fn mask(text: &str) -> String {
    let reorders = |c: &char| matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let chars: Vec<char> = multiline(text).chars().filter(|c| !reorders(c)).collect();
    let is_word = |at: usize| chars.get(at).is_some_and(|c| c.is_alphanumeric());
    let first = chars.iter().position(|c| !c.is_whitespace());
    let is_mark = |at: usize, c: char| match c {
        '_' => !(at > 0 && is_word(at - 1) && is_word(at + 1)),
        '(' => Some(at) == first,
        _ => "\\*`[]\n".contains(c),
    };
    chars.iter().enumerate().map(|(at, &c)| if is_mark(at, c) { masked_char(c) } else { c }).collect()
}

fn escape(masked: &str) -> String {
    // The engine prints a mask within a list or a map as its code.
    let restore = |text: String, c| text.replace(&format!("\\U{:08x}", u32::from(c)), &String::from(c));
    let masked = "\\*`[](_\n".chars().map(masked_char).fold(masked.to_owned(), restore);
    let lines: Vec<&str> = masked.split(masked_char('\n')).filter(|line| !line.is_empty()).collect();
    lines.join(" ").split_inclusive(char::is_whitespace).map(escape_word).collect()
}

fn escape_word(word: &str) -> String {
    let word = word.replace(&mask(MASK_STARS), MASK_STARS);
    let lower = word.to_ascii_lowercase();
    let url = ["http://", "https://", "www."].iter().filter_map(|start| lower.find(start)).min();
    let mut escaped = String::new();
    for (at, c) in word.char_indices() {
        match (unmasked_char(c), url.is_some_and(|url| url < at)) {
            (None, _) => escaped.push(c),
            // It would give the template's own brackets a target.
            (Some('('), _) if word[..at].ends_with(']') => escaped.push_str("\\("),
            // A backslash would become a part of the URL, whose stars and underscores are no emphasis.
            (Some(mark @ ('\\' | '`' | '[' | ']')), true) => escaped.push_str(&encode(&String::from(mark))),
            (Some(mark @ ('\\' | '`' | '[' | ']' | '*' | '_')), false) => escaped.extend(['\\', mark]),
            (Some(mark), _) => escaped.push(mark),
        }
    }
    // The renderers ignore the backslashes in what looks like a path, but a link needs `](`.
    let is_path = escaped.contains(":\\") || escaped.contains("¯\\");
    if is_path { escaped.replace("\\](", "\\]\\(") } else { escaped }
}
