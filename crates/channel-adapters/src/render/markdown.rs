//! Converts the Markdown that the desk displays into a provider's markup. Only markers are rewritten, so all
//! other text, including lists and white space, stays as it was typed. The desk's preview applies the same
//! rules, and both are tested with `tests/adapters/markdown.json`.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, LinkType, Parser, Tag, TagEnd};

use super::html;
use crate::Markup;

/// As on the desk, a message with more markup characters is not formatted. This bounds the parsing time.
const MARKUP_CHARS_MAX: usize = 1_000;
/// No emphasis marker is this long, so such a run of stars is a masked value.
const MASK_STARS_MIN: usize = 4;
/// Replaces the bytes that the parser must take for letters.
const PLACEHOLDER_BYTE: u8 = b'x';

/// The word joiner, with which the email editor separates a marker from what would change its meaning. It ends
/// a word, and is not sent.
pub(super) const WORD_JOINER: char = '\u{2060}';

/// A range of the text and its replacement.
type Edit = (Range<usize>, String);

/// The text as the provider must receive it.
#[must_use]
pub fn convert(text: &str, markup: Markup) -> String {
    let mut converted = String::new();
    let mut copied_until = 0;
    for (range, replacement) in marker_edits(text, markup, false) {
        if let Some(between) = text.get(copied_until..range.start) {
            converted.extend([between, &replacement]);
            copied_until = range.end;
        }
    }
    converted.push_str(text.get(copied_until..).unwrap_or_default());
    converted.retain(|c| c != WORD_JOINER);
    if converted.trim().is_empty() { text.to_owned() } else { converted }
}

/// The replacements of the markers, in order. With `is_html`, they are HTML.
pub(super) fn marker_edits(text: &str, markup: Markup, is_html: bool) -> Vec<Edit> {
    if markup == Markup::Markdown || text.matches(['*', '_', '`', '[']).count() > MARKUP_CHARS_MAX {
        return Vec::new();
    }
    let source = hide_false_markup(text);
    let mut converter = Converter {
        text,
        markup,
        is_html,
        edits: Vec::new(),
        open_elements: Vec::new(),
        content_end: 0,
        bold_depth: 0,
    };
    Parser::new(&source).into_offset_iter().for_each(|(event, range)| converter.visit(&event, range));
    converter.edits.sort_by_key(|(range, _)| (range.start, range.end));
    converter.edits
}

struct Converter<'a> {
    text: &'a str,
    markup: Markup,
    is_html: bool,
    edits: Vec<Edit>,
    /// The open elements, each with the start of its content if it has any yet.
    open_elements: Vec<(Tag<'a>, Option<usize>)>,
    content_end: usize,
    /// The number of open bold elements. WhatsApp cannot nest them.
    bold_depth: usize,
}

impl<'a> Converter<'a> {
    fn visit(&mut self, event: &Event<'a>, range: Range<usize>) {
        let is_escaped = matches!(event, Event::Text(_))
            && range.start > self.content_end
            && self.text[..range.start].ends_with('\\');
        if !matches!(event, Event::End(_))
            && let Some((_, content)) = self.open_elements.last_mut()
        {
            content.get_or_insert(range.start - usize::from(is_escaped));
        }
        match event {
            Event::Start(tag) => {
                self.bold_depth += usize::from(is_bold(tag.to_end()));
                return self.open_elements.push((tag.clone(), None));
            }
            Event::End(end) => {
                self.bold_depth -= usize::from(is_bold(*end));
                if let Some((tag, content)) = self.open_elements.pop() {
                    self.close_element(&tag, range.clone(), content.map(|start| start..self.content_end));
                }
            }
            Event::Code(_) if self.markup == Markup::Plain => {
                let code = self.text[range.clone()].trim_matches('`').trim();
                let code = if self.is_html {
                    format!("<code>{}</code>", html::escape(code))
                } else {
                    code.to_owned()
                };
                self.edits.push((range.clone(), code));
            }
            // Other backslashes are more likely part of a path.
            _ if is_escaped && self.text[range.start..].starts_with(|c| "*_`[]()#+-.!".contains(c)) => {
                self.edits.push((range.start - 1..range.start, String::new()));
            }
            _ => {}
        }
        self.content_end = range.end;
    }

    /// Replaces what surrounds the content of an element.
    fn close_element(&mut self, tag: &Tag<'_>, whole: Range<usize>, content: Option<Range<usize>>) {
        let source = self.text[whole.clone()].trim_end();
        let whole = whole.start..whole.start + source.len();
        let content = match (content, tag) {
            (Some(content), _) => content.start..content.end.min(whole.end).max(content.start),
            (None, Tag::Image { .. }) => whole.start..whole.start,
            (None, _) => return,
        };
        let label = &self.text[content.clone()];
        let marker = |marker: &str, element: &str| {
            if self.is_html {
                return (format!("<{element}>"), format!("</{element}>"));
            }
            let marker = if self.markup == Markup::WhatsApp { marker } else { "" };
            (marker.to_owned(), marker.to_owned())
        };
        let (before, after) = match tag {
            // "# 4711" is a number.
            Tag::Heading { level: HeadingLevel::H1, .. } if starts_with_number(label) => return,
            Tag::Heading { .. } if !source.starts_with('#') => return,
            Tag::Strong | Tag::Heading { .. } => {
                marker(if self.bold_depth == 0 { "*" } else { "" }, "strong")
            }
            Tag::Emphasis => marker("_", "em"),
            // One word after the fence names a language. More than that is content.
            Tag::CodeBlock(CodeBlockKind::Fenced(info)) if !info.contains(' ') => {
                let (before, after) = marker("```", "pre");
                let end = content.start + label.trim_end().len();
                return self.edits.extend([(whole.start..content.start, before), (end..whole.end, after)]);
            }
            Tag::Link { link_type: LinkType::Inline, .. }
            | Tag::Image { link_type: LinkType::Inline, .. } => {
                let Some((url, title)) = link_target(&self.text[content.end..whole.end]) else { return };
                let title = if title.is_empty() { String::new() } else { format!(" ({title})") };
                if let Some(start) = html::anchor_start_tag(url).filter(|_| self.is_html && !label.is_empty())
                {
                    let end = format!("</a>{}", html::escape(&title));
                    return self
                        .edits
                        .extend([(whole.start..content.start, start), (content.end..whole.end, end)]);
                }
                let url = url.strip_prefix("mailto:").unwrap_or(url);
                let shown = match label {
                    "" => url.to_owned(),
                    _ if label == url => String::new(),
                    _ => format!(" ({url})"),
                };
                (String::new(), if self.is_html { html::escape(&(shown + &title)) } else { shown + &title })
            }
            _ => return,
        };
        self.edits.extend([(whole.start..content.start, before), (content.end..whole.end, after)]);
    }
}

const fn is_bold(tag: TagEnd) -> bool {
    matches!(tag, TagEnd::Strong | TagEnd::Heading(_))
}

fn starts_with_number(text: &str) -> bool {
    text.split_whitespace().next().is_some_and(|word| word.bytes().all(|byte| byte.is_ascii_digit()))
}

/// The URL and title in the end of a link, `](URL "TITLE")`. The parser has seen them only in protected form.
fn link_target(end: &str) -> Option<(&str, &str)> {
    let inside = end.split_once("](")?.1.strip_suffix(')')?.trim();
    let (url, title) = match inside.strip_prefix('<') {
        Some(bracketed) => bracketed.split_once('>')?,
        None => inside.split_once(char::is_whitespace).unwrap_or((inside, "")),
    };
    (!url.is_empty()).then(|| (url, title.trim().trim_matches(['"', '\''])))
}

/// The text with letters in place of the characters that look like markup but are content. Offsets are kept.
fn hide_false_markup(text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    let mut hide = |range: Range<usize>, signs: &[u8]| {
        bytes[range].iter_mut().filter(|byte| signs.contains(byte)).for_each(|byte| *byte = PLACEHOLDER_BYTE);
    };
    let mut start = 0;
    for word in text.split_inclusive(|c: char| c.is_whitespace() || c == WORD_JOINER) {
        // A marker that closes after a URL is not part of it.
        let end = word.trim_end().trim_end_matches(['*', '_', '.', ',', '!', '?', ':', ';']).len();
        if let Some(url) = word.find("://").or_else(|| word.find("www.")).filter(|url| *url < end) {
            hide(start + url..start + end, b"*_");
        }
        if word.contains(":\\") || word.contains("¯\\_") {
            hide(start..start + word.len(), b"\\_");
        }
        if word.starts_with("__") && (word[..end].contains("__.") || word.contains("__(")) {
            hide(start..start + word.len(), b"_");
        }
        start += word.len();
    }
    // HTML is shown as typed.
    for (at, _) in text.match_indices('<').filter(|(at, _)| !text[..*at].ends_with("](")) {
        hide(at..at + 1, b"<");
    }
    for range in literal_stars(text) {
        bytes[range].fill(PLACEHOLDER_BYTE);
    }
    String::from_utf8(bytes).unwrap_or_else(|_| text.to_owned())
}

/// The stars of masked values and of arithmetic, and the punctuation that keeps `**注意：**请` from closing.
fn literal_stars(text: &str) -> Vec<Range<usize>> {
    let mut runs: Vec<Range<usize>> = Vec::new();
    for (at, _) in text.match_indices('*').filter(|(at, _)| !text[..*at].ends_with('\\')) {
        match runs.last_mut().filter(|run| run.end == at) {
            Some(run) => run.end += 1,
            None => runs.push(at..at + 1),
        }
    }
    // Masking keeps the separators of a value: `**** ****`, `(***) ***-****`, `***@**.**`.
    let are_joined = |left: &Range<usize>, right: &Range<usize>| {
        let between = &text[left.end..right.start];
        between.len() <= 2 && between.chars().all(|c| " -./_+@,()".contains(c))
    };
    let mut literal = Vec::new();
    let mut is_open = false;
    for chain in runs.chunk_by(are_joined) {
        for (index, run) in chain.iter().enumerate() {
            let before = text[..run.start].chars().next_back();
            let after = text[run.end..].chars().next();
            let may_close = index == 0 && before.is_some_and(|c| !c.is_whitespace() && !"(+\"".contains(c));
            let may_open = index + 1 == chain.len()
                && after.is_some_and(|c| !c.is_whitespace() && !".,;:!?)\"".contains(c));
            let is_product = run.len() == 1
                && before.is_some_and(|c| c.is_ascii_alphanumeric())
                && after.is_some_and(|c| c.is_ascii_alphanumeric());
            if run.len() >= MASK_STARS_MIN || is_product || chain.len() > 1 && !may_close && !may_open {
                literal.push(run.clone());
            } else if run.len() == 2 {
                let punctuation =
                    before.filter(|c| !c.is_alphanumeric() && !c.is_whitespace() && !"`)_".contains(*c));
                if let Some(sign) = punctuation.filter(|_| is_open && after.is_some_and(char::is_alphabetic))
                {
                    literal.push(run.start - sign.len_utf8()..run.start);
                }
                is_open = !is_open;
            }
        }
    }
    literal
}
