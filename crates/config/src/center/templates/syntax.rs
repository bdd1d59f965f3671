//! Bounds a template's length and depth before it is parsed. The parser, the compiler and the destructor of
//! the syntax tree are recursive, and a stack overflow aborts the process. The tokenizer is not recursive.

use minijinja::machinery::{Token, tokenize};
use minijinja::syntax::SyntaxConfig;

use super::TemplateError;

const SOURCE_BYTES_MAX: usize = 64 * 1024;
/// Operators, filters, lookups and brackets in one tag. Each can add a level to the syntax tree.
const OPERATORS_PER_TAG_MAX: usize = 200;
const BRACKET_DEPTH_MAX: usize = 16;
/// Blocks open at once. Each `elif` nests in the previous branch.
const BLOCK_DEPTH_MAX: usize = 100;

const OPERATOR_WORDS: [&str; 7] = ["not", "and", "or", "if", "else", "is", "in"];
const BLOCK_WORDS: [&str; 5] = ["if", "for", "with", "filter", "autoescape"];

/// Checks a template, or a bare expression. Syntax errors are left to the parser.
pub(super) fn check_depth(source: &str, is_expression: bool) -> Result<(), TemplateError> {
    check_limit(source.len(), SOURCE_BYTES_MAX, "bytes")?;
    let mut depth = Depth::default();
    for (token, _) in tokenize(source, is_expression, SyntaxConfig::default()).map_while(Result::ok) {
        depth.count(&token);
        check_limit(depth.operators, OPERATORS_PER_TAG_MAX, "operators and filters in one expression")?;
        check_limit(depth.brackets, BRACKET_DEPTH_MAX, "nested brackets")?;
        check_limit(depth.branch_counts.iter().sum(), BLOCK_DEPTH_MAX, "nested blocks and `elif` branches")?;
    }
    Ok(())
}

fn check_limit(count: usize, limit: usize, label: &str) -> Result<(), TemplateError> {
    if count > limit {
        Err(TemplateError::LimitExceeded(format!("more than {limit} {label}")))
    } else {
        Ok(())
    }
}

#[derive(Default)]
struct Depth {
    operators: usize,
    brackets: usize,
    /// For each open block, its number of branches.
    branch_counts: Vec<usize>,
    expects_keyword: bool,
    /// Inside a `set` tag that has had no `=` or filter yet. Without `=` it opens a block.
    is_open_set: bool,
}

impl Depth {
    fn count(&mut self, token: &Token<'_>) {
        let expects_keyword = std::mem::take(&mut self.expects_keyword);
        match token {
            Token::VariableStart | Token::BlockStart => {
                (self.operators, self.brackets, self.is_open_set) = (0, 0, false);
                self.expects_keyword = matches!(token, Token::BlockStart);
            }
            Token::Ident(word) if expects_keyword => self.count_keyword(word),
            Token::Ident(word) => self.operators += usize::from(OPERATOR_WORDS.contains(word)),
            Token::ParenOpen | Token::BracketOpen | Token::BraceOpen => {
                self.operators += 1;
                self.brackets += 1;
            }
            Token::ParenClose | Token::BracketClose | Token::BraceClose => {
                self.brackets = self.brackets.saturating_sub(1);
            }
            Token::Assign if self.is_open_set => {
                self.is_open_set = false;
                self.branch_counts.pop();
            }
            Token::Pipe => {
                self.is_open_set = false;
                self.operators += 1;
            }
            Token::TemplateData(_) | Token::VariableEnd | Token::BlockEnd => {}
            Token::Assign | Token::Comma | Token::Colon => {}
            Token::Str(_) | Token::String(_) | Token::Int(_) | Token::Int128(_) | Token::Float(_) => {}
            _ => self.operators += 1,
        }
    }

    fn count_keyword(&mut self, word: &str) {
        self.is_open_set = word == "set";
        if self.is_open_set || BLOCK_WORDS.contains(&word) {
            self.branch_counts.push(1);
        } else if word.starts_with("end") {
            self.branch_counts.pop();
        } else if let ("elif", Some(branches)) = (word, self.branch_counts.last_mut()) {
            *branches += 1;
        }
    }
}
