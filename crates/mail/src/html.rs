//! Converts HTML to plain text with link targets and `>` before quotes. It is not Markdown, whose escapes and
//! emphasis marks would hide values from masking.

mod history;
mod marks;
mod sanitize;

use std::collections::BTreeSet;

pub use holdfast_knowledge::html::HtmlError;
use holdfast_knowledge::html::{ParseBudget, parse, parse_within};
use htmd::node::{Node, Tree};

use self::history::Marker;
pub(crate) use self::sanitize::Source;
pub use self::sanitize::{SanitizedHtml, WithholdReason, inflate};
use crate::body::TEXT_BYTES_MAX;
use crate::quotes::HtmlQuote;

const HIDDEN_TAGS: [&str; 8] = ["head", "noscript", "script", "style", "title", "template", "svg", "iframe"];
const PARAGRAPH_TAGS: [&str; 10] = ["p", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "table"];
const BLOCK_TAGS: [&str; 13] = [
    "div",
    "tr",
    "li",
    "dt",
    "dd",
    "pre",
    "hr",
    "blockquote",
    "section",
    "article",
    "header",
    "footer",
    "center",
];
const QUOTE_CONTAINERS: [&str; 3] = ["yahoo_quoted", "protonmail_quote", "zmail_extra"];
/// Bytes and lines of a cell with data. A larger one is part of a layout.
const DATA_CELL_SIZE_MAX: (usize, usize) = (400, 3);
const COLSPAN_MAX: usize = 16;

enum Visit<'a> {
    Enter(Node<'a>),
    /// With the length of the text before the element.
    Leave(Node<'a>, usize),
}

#[derive(Default)]
struct Writer {
    text: String,
    /// Whether it marks what it omits, and collects `markers`.
    is_email: bool,
    markers: Vec<(Marker, std::ops::Range<usize>)>,
    /// The open elements that cross text out, and whether the mark for that is open.
    strikeout_depth: usize,
    has_open_mark: bool,
    /// For each open list, the number of its next item; `None` if it has bullets.
    open_lists: Vec<Option<usize>>,
    /// The line breaks or the space that precede the next word.
    pending_breaks: usize,
    has_pending_space: bool,
    quote_depth: usize,
    pre_depth: usize,
    /// Where the cells of the innermost row start; `None` in a row that contains another.
    cell_starts: Option<Vec<usize>>,
    images: BTreeSet<String>,
}

/// The text of an HTML document.
#[derive(Default)]
pub struct PlainText {
    pub text: String,
    /// Whether it reached 640 KiB, after which the rest is omitted.
    pub is_truncated: bool,
    /// The `src` of each image, which the text lacks. Emoji and tracking pixels do not count.
    pub images: BTreeSet<String>,
}

/// Converts a document or a fragment.
pub fn to_text(html: &str) -> Result<PlainText, HtmlError> {
    let writer = convert(&parse(html)?, Writer::default());
    Ok(PlainText {
        is_truncated: writer.text.len() >= TEXT_BYTES_MAX,
        text: writer.text,
        images: writer.images,
    })
}

/// The text of an email with a mark for whatever it omits, and the previous email within it.
pub(crate) fn read_email(
    html: &str,
    budget: &mut ParseBudget,
) -> Result<(String, Option<HtmlQuote>), HtmlError> {
    let writer = convert(&parse_within(html, budget)?, Writer { is_email: true, ..Writer::default() });
    let quote = history::find_quote(&writer.text, writer.markers);
    Ok((writer.text, quote))
}

fn convert(tree: &Tree, mut writer: Writer) -> Writer {
    let mut stack = vec![Visit::Enter(tree.root())];
    while let Some(visit) = stack.pop().filter(|_| writer.text.len() < TEXT_BYTES_MAX) {
        match visit {
            Visit::Leave(node, start) => writer.leave(&node, start),
            Visit::Enter(node) => {
                stack.extend(node.next_sibling().map(Visit::Enter));
                if let Some(mark) = writer.is_email.then(|| marks::placeholder(&node)).flatten() {
                    // On the line of a choice, it would hide that from a flow.
                    writer.pending_breaks = writer.pending_breaks.max(usize::from(mark == marks::PICTURE));
                    writer.write(&mark);
                } else if !HIDDEN_TAGS.contains(&node.tag_name().unwrap_or_default()) {
                    writer.enter(&node);
                    let child = node.first_child();
                    stack.push(Visit::Leave(node, writer.text.len()));
                    stack.extend(child.map(Visit::Enter));
                }
            }
        }
    }
    writer
}

impl Writer {
    fn enter(&mut self, node: &Node<'_>) {
        self.separate(node);
        self.quote_depth += usize::from(is_quote(node));
        self.strikeout_depth += usize::from(self.is_email && marks::is_crossed_out(node));
        let is_text = node.text().is_some_and(|text| !text.trim().is_empty());
        if is_text && self.strikeout_depth > 0 && !std::mem::replace(&mut self.has_open_mark, true) {
            self.write(marks::CROSSED_OUT);
        }
        match node.tag_name() {
            Some("br") => self.pending_breaks += 1,
            Some("hr") => self.write("________"),
            Some("ul") => self.open_lists.push(None),
            Some("ol") => self.open_lists.push(node.attr("start").and_then(|it| it.parse().ok()).or(Some(1))),
            Some("li") => self.start_item(),
            Some("tr") => self.cell_starts = Some(Vec::new()),
            Some("blockquote") => self.cell_starts = None,
            Some("td" | "th") => self.has_pending_space = true,
            Some("pre") => self.pre_depth += 1,
            Some("img") => self.write_image(node),
            Some(_) => {}
            None => node.text().iter().for_each(|text| self.write(text)),
        }
    }

    fn write_image(&mut self, node: &Node<'_>) {
        let alt = node.attr("alt");
        let alt = alt.as_deref().unwrap_or_default();
        self.write(alt);
        // Some programs send an emoji as a picture.
        let is_emoji = !alt.is_ascii() && !alt.contains(char::is_alphanumeric);
        if !is_emoji && node.attr("width").is_none_or(|width| !matches!(&*width, "0" | "1")) {
            self.images.extend(node.attr("src").as_deref().map(str::to_owned));
        }
    }

    fn leave(&mut self, node: &Node<'_>, start: usize) {
        self.strikeout_depth -= usize::from(self.is_email && marks::is_crossed_out(node));
        if (self.strikeout_depth == 0 || !marks::is_inline(node)) && std::mem::take(&mut self.has_open_mark) {
            self.text.push(']');
        }
        if let (Some("a"), Some(href)) = (node.tag_name(), node.attr("href"))
            && let Some(target) = marks::hidden_link_target(&href, &self.text[start..])
        {
            self.write(&format!(" <{target}>"));
        }
        if self.is_email {
            self.markers.extend(Marker::of(node).map(|marker| (marker, start..self.text.len())));
        }
        self.open_lists.pop_if(|_| matches!(node.tag_name(), Some("ul" | "ol")));
        if let (Some("td" | "th"), Some(cells)) = (node.tag_name(), &mut self.cell_starts) {
            let span = node.attr("colspan").and_then(|it| it.parse().ok()).unwrap_or(1).clamp(1, COLSPAN_MAX);
            cells.push(start);
            cells.extend(std::iter::repeat_n(self.text.len(), span - 1));
        } else if node.tag_name() == Some("tr") {
            self.join_cells(start);
        }
        self.pre_depth -= usize::from(node.tag_name() == Some("pre"));
        self.quote_depth -= usize::from(is_quote(node));
        self.separate(node);
    }

    fn start_item(&mut self) {
        let Some(Some(next)) = self.open_lists.last_mut() else { return self.write("- ") };
        let mark = format!("{next}. ");
        *next = next.saturating_add(1);
        self.write(&mark);
    }

    /// Rewrites a row of data as one line, with tabs between its cells. Masking reads a tab as a space.
    fn join_cells(&mut self, start: usize) {
        let Some(mut bounds) = self.cell_starts.take().filter(|it| it.first() == Some(&start)) else {
            return;
        };
        bounds.push(self.text.len());
        let marks = format!("\n{}", "> ".repeat(self.quote_depth));
        let cells: Vec<String> =
            bounds.windows(2).map(|it| self.text[it[0]..it[1]].replace(&marks, "\n")).collect();
        let is_data = |cell: &String| {
            cell.len() <= DATA_CELL_SIZE_MAX.0 && cell.trim().lines().count() <= DATA_CELL_SIZE_MAX.1
        };
        if cells.iter().all(is_data) && cells.iter().filter(|cell| !cell.trim().is_empty()).count() > 1 {
            let cells: Vec<_> =
                cells.iter().map(|it| it.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
            self.text.truncate(start);
            self.text.extend([&marks, cells.join("\t").trim_end()]);
            self.pending_breaks = 1;
        }
    }

    fn separate(&mut self, node: &Node<'_>) {
        let tag = node.tag_name().unwrap_or_default();
        // Outlook makes each line a paragraph.
        if BLOCK_TAGS.contains(&tag) || node.attr("class").is_some_and(|class| class == "MsoNormal") {
            self.pending_breaks = self.pending_breaks.max(1);
        } else if PARAGRAPH_TAGS.contains(&tag) {
            self.pending_breaks = 2;
        }
    }

    fn write(&mut self, text: &str) {
        self.pending_breaks += usize::from(self.pending_breaks > 0 && text == "\u{a0}");
        for c in text.chars() {
            if c == '\n' && self.pre_depth > 0 {
                self.pending_breaks += 1;
            } else if c.is_whitespace() && self.pre_depth == 0 {
                self.has_pending_space = true;
            } else if self.text.len() < TEXT_BYTES_MAX {
                self.start_word();
                self.text.push(c);
            }
        }
    }

    fn start_word(&mut self) {
        if self.has_pending_space && (self.pending_breaks == 0 || self.text.ends_with("\n--")) {
            self.text.push(' ');
        }
        if self.pending_breaks > 0 {
            self.text.extend(["\n".repeat(self.pending_breaks.min(2)), "> ".repeat(self.quote_depth)]);
        }
        (self.pending_breaks, self.has_pending_space) = (0, false);
    }
}

/// Empty if the element lacks it.
fn attribute(node: &Node<'_>, name: &str) -> String {
    node.attr(name).map(|value| value.trim().to_owned()).unwrap_or_default()
}

/// Gmail also indents new text with `blockquote`, but without a border.
fn is_quote(node: &Node<'_>) -> bool {
    let has = |name, value: &str| node.attr(name).is_some_and(|it| it.replace(' ', "").contains(value));
    match node.tag_name() {
        Some("blockquote") => !has("style", "border:none") || has("style", "border-left"),
        Some("div") => QUOTE_CONTAINERS.iter().any(|name| has("class", name) || has("id", name)),
        _ => false,
    }
}
