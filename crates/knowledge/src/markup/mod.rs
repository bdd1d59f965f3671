//! Converts HTML and the source files of static site generators to plain Markdown. Comments and program code
//! are removed. Layout markup is removed too, but the text that it encloses is kept. Any other markup that
//! encloses text is an error, because the site might hide that text from its readers.

mod elements;
mod inline;
mod lines;
mod tags;

use std::cell::Cell;
use std::collections::BTreeSet;
use std::ops::Range;

use holdfast_spreadsheet::shorten;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

use crate::Concern;

/// All searches for closing delimiters together may scan at most this multiple of the source's length. The
/// limit keeps the running time linear.
const SEARCH_FACTOR_MAX: usize = 32;

/// The kind of source text. Each variant treats more syntax as markup than the previous variant. For example,
/// `{name}` is an expression only in MDX.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Dialect {
    /// The value of a field, or text that a user typed.
    Text,
    Markdown,
    /// A file that contains the markup of a site generator.
    Site,
    Mdx,
}

#[derive(Default)]
pub(crate) struct StrippedText {
    pub text: String,
    pub first_removed: Option<String>,
    /// The first variable or include directive that was removed. The site generator would replace the
    /// variable or directive with content. That content is missing from `text`.
    pub first_lost: Option<String>,
}

enum Action {
    Keep,
    Remove,
    Replace(String),
    RemoveAsLost,
    Reject,
}

/// The length of a recognized token in bytes, and what to do with the token.
type Token = Option<(usize, Action)>;

struct Scanner<'a> {
    source: &'a str,
    dialect: Dialect,
    /// The lowercase names of all end tags in the source. For example, `<Tab>` is a component if the source
    /// has a matching end tag, and otherwise the name of a keyboard key.
    end_tag_names: BTreeSet<String>,
    /// The number of HTML blocks that are still open. Within such a block, indentation does not mark code.
    open_blocks: usize,
    indented_code: Vec<Range<usize>>,
    searched_bytes: Cell<usize>,
    /// The indentation to strip from a component's content. Markdown would treat indented content as code.
    /// `None` means that the indentation of the next non-blank line will be used.
    indent_to_strip: Option<usize>,
    /// `Some` while the scanner is inside a fenced block whose content is not code. The value is the number
    /// of source bytes that remain after the block.
    fence_end: Option<usize>,
    in_raw_block: bool,
    /// The link target of the enclosing `<a>` element, if any.
    link_target: Option<String>,
}

pub(crate) fn strip(source: &str, dialect: Dialect) -> Result<StrippedText, Concern> {
    let mut scanner = Scanner {
        source,
        dialect,
        end_tag_names: source
            .split("</")
            .skip(1)
            .map(|tag| tags::tag_name(tag).to_ascii_lowercase())
            .collect(),
        open_blocks: 0,
        indented_code: if dialect < Dialect::Site { indented_code(source) } else { Vec::new() },
        searched_bytes: Cell::new(0),
        indent_to_strip: Some(0),
        fence_end: None,
        in_raw_block: false,
        link_target: None,
    };
    let result = scanner.run()?;
    if scanner.dialect > dialect { strip(source, scanner.dialect) } else { Ok(result) }
}

fn indented_code(source: &str) -> Vec<Range<usize>> {
    let source = if source.contains("    ") || source.contains('\t') { source } else { "" };
    let is_code = |event: &Event<'_>| matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)));
    Parser::new(source).into_offset_iter().filter(|(event, _)| is_code(event)).map(|(_, at)| at).collect()
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}

impl Scanner<'_> {
    fn run(&mut self) -> Result<StrippedText, Concern> {
        let mut plain = StrippedText::default();
        let mut rest = self.source;
        while !rest.is_empty() {
            let start = plain.text.len();
            let depth = indent(rest);
            let is_blank = rest[depth..].starts_with('\n');
            if !is_blank {
                let margin = *self
                    .indent_to_strip
                    .insert(self.indent_to_strip.map_or(depth, |margin| margin.min(depth)));
                plain.text += &rest[margin..depth];
            }
            rest = &rest[depth..];
            if let Some(token) = self.scan_line_start(rest) {
                rest = self.apply(rest, token, &mut plain)?;
            }
            while !rest.is_empty() && !rest.starts_with('\n') {
                let token =
                    self.scan_inline(rest).unwrap_or_else(|| (inline::text_length(rest), Action::Keep));
                rest = self.apply(rest, token, &mut plain)?;
            }
            rest = rest.strip_prefix('\n').unwrap_or(rest);
            if plain.text[start..].trim().is_empty() {
                plain.text.truncate(start);
            }
            if !plain.text.ends_with("\n\n") {
                plain.text.push('\n');
            }
        }
        if plain.first_removed.is_none() {
            self.source.clone_into(&mut plain.text);
        }
        Ok(plain)
    }

    /// Applies the action to the token at the start of `rest`, and returns the text after the token.
    fn apply<'r>(
        &self,
        rest: &'r str,
        (length, action): (usize, Action),
        plain: &mut StrippedText,
    ) -> Result<&'r str, Concern> {
        let (token, after) = rest.split_at(length);
        let shown = || shorten(token).replace('`', "'");
        match action {
            _ if self.searched_bytes.get() > SEARCH_FACTOR_MAX * self.source.len() => {
                return Err(Concern::UnknownMarkup(shown()));
            }
            Action::Reject => return Err(Concern::UnknownMarkup(shown())),
            Action::Keep => {
                for (number, line) in token.split_inclusive('\n').enumerate() {
                    let margin = self.indent_to_strip.filter(|_| number > 0).unwrap_or(0);
                    plain.text += &line[indent(line).min(margin)..];
                }
                return Ok(after);
            }
            Action::Replace(text) => plain.text += &text,
            Action::RemoveAsLost if plain.first_lost.is_none() => plain.first_lost = Some(shown()),
            Action::RemoveAsLost | Action::Remove => {}
        }
        plain.first_removed.get_or_insert_with(shown);
        Ok(after)
    }

    fn raise_dialect(&mut self, dialect: Dialect) {
        self.dialect = self.dialect.max(dialect);
    }

    /// Counts a search of `text` toward the [`SEARCH_FACTOR_MAX`] limit, and returns `found`, the result of that
    /// search.
    fn charge_search(&self, text: &str, found: Option<usize>) -> Option<usize> {
        self.searched_bytes.set(self.searched_bytes.get() + found.unwrap_or(text.len()));
        found
    }

    /// The length of the span from `open` up to and including the next `close`. `None` if `text` does not
    /// start with `open` or contains no `close` after `open`.
    fn span_length(&self, text: &str, open: &str, close: &str) -> Option<usize> {
        let inner = text.strip_prefix(open)?;
        self.charge_search(text, inner.find(close).map(|at| open.len() + at + close.len()))
    }

    /// The length of the program code up to and including the first `end` that is outside brackets, strings
    /// and comments.
    fn code_length(&self, code: &str, end: &str) -> Option<usize> {
        let mut depth = 0_usize;
        let mut close = None::<&[u8]>;
        let mut at = 0;
        let bytes = code.as_bytes();
        while at < bytes.len() {
            let rest = &bytes[at..];
            let last = bytes[at.saturating_sub(1)];
            match (close, rest) {
                (Some(mark), _) if rest.starts_with(mark) => (close, at) = (None, at + mark.len() - 1),
                (Some(_), [b'\\', ..]) => at += 1,
                (Some(_), _) => {}
                _ if depth == 0 && rest.starts_with(end.as_bytes()) => {
                    return self.charge_search(code, Some(at + end.len()));
                }
                (_, [b'"' | b'\'' | b'`', ..]) if !last.is_ascii_alphanumeric() => close = Some(&rest[..1]),
                (_, [b'/', b'*', ..]) => close = Some(b"*/"),
                (_, [b'{' | b'(' | b'[', ..]) => depth += 1,
                (_, [b'}' | b')' | b']', ..]) => depth = depth.saturating_sub(1),
                _ => {}
            }
            at += 1;
        }
        self.charge_search(code, (end == "\n\n" && depth == 0 && close.is_none()).then_some(at))
    }
}

macro_rules! pattern {
    ($name:ident = $($part:literal)+) => {
        static $name: std::sync::LazyLock<regex::Regex> =
            std::sync::LazyLock::new(|| regex::Regex::new(concat!($($part),+)).expect("a valid pattern"));
    };
}
pub(crate) use pattern;
