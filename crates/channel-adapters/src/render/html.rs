//! Converts Markdown into the HTML of an email, by the rules of [`super::markdown`]. Raw HTML is escaped, and a
//! picture becomes a link, so the result loads nothing.

use std::fmt::Write as _;

use super::markdown::{WORD_JOINER, marker_edits};
use crate::Markup;

/// A message with its formatting, links and lists.
#[must_use]
pub fn from_markdown(text: &str) -> String {
    let mut html = String::new();
    let mut copied_until = 0;
    let mut is_in_link = false;
    for (range, replacement) in marker_edits(text, Markup::Plain, true) {
        let Some(between) = text.get(copied_until..range.start) else { continue };
        html += &if is_in_link { escape(between) } else { with_links(between) };
        is_in_link = replacement.starts_with("<a ") || is_in_link && !replacement.starts_with("</a>");
        html += &replacement;
        copied_until = range.end;
    }
    html += &with_links(text.get(copied_until..).unwrap_or_default());
    convert_lines(&html).replace(WORD_JOINER, "")
}

/// Text without formatting, such as a signature.
#[must_use]
pub fn from_plain(text: &str) -> String {
    with_links(text).replace('\n', "<br>\n")
}

/// Text as the content of an element or of an attribute in double quotes.
#[must_use]
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// `None` unless the scheme is safe.
pub(super) fn anchor_start_tag(url: &str) -> Option<String> {
    let is_safe = ["https://", "http://", "mailto:"].iter().any(|scheme| url.starts_with(scheme));
    is_safe.then(|| format!("<a href=\"{}\">", escape(url)))
}

fn with_links(text: &str) -> String {
    let link = |word: &str| {
        let has_opening = word.contains('(');
        let ends = |c: char| ".,;:!?\"'>".contains(c) || c == ')' && !has_opening;
        let (url, rest) = word.split_at(word.trim_end().trim_end_matches(ends).len());
        anchor_start_tag(url)
            .map_or_else(|| escape(word), |start| format!("{start}{}</a>{}", escape(url), escape(rest)))
    };
    text.split_inclusive(char::is_whitespace).map(link).collect()
}

/// Keeps line breaks and indentation, and turns runs of list items into lists.
fn convert_lines(text: &str) -> String {
    let mut html = String::new();
    let mut list = None;
    let mut is_code = false;
    let mut separator = "";
    for line in text.lines() {
        let item = list_item(line).filter(|_| !is_code);
        let element = item.as_ref().map(|(element, _)| *element);
        if element != list {
            html.extend(list.map(|name| format!("</{name}>")));
            html.extend(element.map(|name| format!("<{name}>")));
            (list, separator) = (element, "");
        }
        if let Some((_, item)) = item {
            html += &item;
            continue;
        }
        let content = line.trim_start_matches(' ');
        let _ = write!(html, "{separator}{}{content}", "&nbsp;".repeat(line.len() - content.len()));
        is_code = (is_code || line.contains("<pre>")) && !line.contains("</pre>");
        separator = if is_code { "\n" } else { "<br>\n" };
    }
    html.extend(list.map(|name| format!("</{name}>")));
    html
}

/// The list's element and the item. A number is kept, because customers answer a menu with it.
fn list_item(line: &str) -> Option<(&'static str, String)> {
    let (marker, content) = line.split_once(' ')?;
    if matches!(marker, "-" | "*") {
        return Some(("ul", format!("<li>{content}</li>\n")));
    }
    let number: u8 = marker.strip_suffix('.')?.parse().ok()?;
    Some(("ol", format!("<li value=\"{number}\">{content}</li>\n")))
}
