//! Splits a valid TOML text into tables and statements, whose texts add up to it.

use toml_parser::Source;
use toml_parser::lexer::TokenKind;

use super::Rank;
use crate::values::read_key;

/// A header with its statements. The first block of a text has no header.
#[derive(Default)]
pub struct Block {
    pub rank: Rank,
    pub path: Vec<String>,
    /// Blank lines above it, and comments that blank lines separate from any table.
    pub gap_above: String,
    /// The header's line, with the comments directly above it.
    pub header: String,
    pub statements: Vec<Statement>,
    pub comments_below: String,
}

/// `key = value`. Only `lines_above` remains of a removed one.
#[derive(Default)]
pub struct Statement {
    pub rank: Rank,
    /// Relative to the block.
    pub key: Vec<String>,
    /// Comments and blank lines above it.
    pub lines_above: String,
    pub before_value: String,
    pub value: String,
    pub after_value: String,
}

impl Block {
    /// Appends everything except the gap.
    pub fn write(&self, text: &mut String) {
        let mut statements: Vec<_> = self.statements.iter().collect();
        statements.sort_by_key(|statement| statement.rank);
        text.push_str(&self.header);
        for Statement { lines_above, before_value, value, after_value, .. } in statements {
            text.extend([lines_above, before_value, value, after_value].map(String::as_str));
        }
        text.push_str(&self.comments_below);
    }
}

/// The offsets of a logical line, which a value may extend over several lines.
#[derive(Default)]
struct Line {
    start: usize,
    /// The first token after the first `=`.
    value_start: Option<usize>,
    equals_offset: Option<usize>,
    /// The end of the last token that is not whitespace or a comment.
    content_end: Option<usize>,
    end: usize,
}

fn logical_lines(text: &str) -> Vec<Line> {
    let (mut lines, mut line, mut depth) = (Vec::new(), Line::default(), 0_usize);
    for token in Source::new(text).lex() {
        let start = token.span().start();
        let end = token.span().end();
        match token.kind() {
            TokenKind::Newline if depth == 0 => {
                lines.push(Line {
                    end,
                    ..std::mem::replace(&mut line, Line { start: end, ..Line::default() })
                });
            }
            TokenKind::Newline | TokenKind::Whitespace | TokenKind::Comment | TokenKind::Eof => {}
            TokenKind::Equals if line.equals_offset.is_none() => line.equals_offset = Some(start),
            kind => {
                match kind {
                    TokenKind::LeftSquareBracket | TokenKind::LeftCurlyBracket => depth += 1,
                    TokenKind::RightSquareBracket | TokenKind::RightCurlyBracket => {
                        depth = depth.saturating_sub(1)
                    }
                    _ => {}
                }
                line.value_start = line.value_start.or(line.equals_offset.map(|_| start));
                line.content_end = Some(end);
            }
        }
    }
    lines
}

/// The blocks of a text that ends with a line feed, and the comments after the last one.
pub fn split_blocks(text: &str) -> (Vec<Block>, String) {
    let mut blocks = Vec::new();
    let mut block = Block::default();
    let mut between = Vec::new();
    for line in logical_lines(text) {
        let whole = &text[line.start..line.end];
        let Some(content_end) = line.content_end else {
            between.push(whole);
            continue;
        };
        if let (Some(equals), Some(value_start)) = (line.equals_offset, line.value_start) {
            block.statements.push(Statement {
                rank: (block.statements.len() + 1, 0),
                key: read_key(text[line.start..equals].trim()).unwrap_or_default(),
                lines_above: between.concat(),
                before_value: text[line.start..value_start].to_owned(),
                value: text[value_start..content_end].to_owned(),
                after_value: text[content_end..line.end].to_owned(),
            });
        } else {
            // The comment that opens a file describes the file.
            let opens_file =
                blocks.is_empty() && block.statements.is_empty() && !between.iter().any(is_blank);
            let above = between.iter().rposition(is_blank).map_or(0, |blank| blank + 1);
            let (rest, above) = between.split_at(if opens_file { between.len() } else { above });
            let header = text[line.start..content_end].trim();
            let next = Block {
                rank: (blocks.len() + 1, 0),
                path: read_key(header.trim_start_matches('[').trim_end_matches(']').trim())
                    .unwrap_or_default(),
                gap_above: attach_comments_below(&mut block, rest),
                header: above.concat() + whole,
                ..Block::default()
            };
            blocks.push(std::mem::replace(&mut block, next));
        }
        between.clear();
    }
    let end = attach_comments_below(&mut block, &between);
    blocks.push(block);
    (blocks, end)
}

/// Gives a block the comments directly below it, and returns the other lines.
fn attach_comments_below(block: &mut Block, lines: &[&str]) -> String {
    let (trail, rest) = lines.split_at(lines.iter().position(is_blank).unwrap_or(lines.len()));
    block.comments_below = trail.concat();
    rest.concat()
}

fn is_blank(line: &&str) -> bool {
    line.trim().is_empty()
}
