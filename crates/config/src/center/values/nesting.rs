//! Rejects deeply nested TOML before it is parsed. The parser has a depth limit too, but it tokenizes the
//! whole text first, which takes far longer and many times the text's size in memory.

use toml_parser::Source;
use toml_parser::lexer::TokenKind;

/// Open brackets, and dots in one key. Above the parser's own limit of 80, so no valid text is rejected.
const DEPTH_MAX: usize = 100;

/// Checks the nesting depth of a TOML text.
///
/// # Errors
/// The line on which the limit is exceeded, and a message.
pub fn check_nesting(text: &str) -> Result<(), (usize, String)> {
    let (mut brackets, mut dots) = (0_usize, 0);
    for token in Source::new(text).lex() {
        match token.kind() {
            TokenKind::LeftSquareBracket | TokenKind::LeftCurlyBracket => brackets += 1,
            TokenKind::RightSquareBracket | TokenKind::RightCurlyBracket => {
                brackets = brackets.saturating_sub(1);
            }
            TokenKind::Dot => dots += 1,
            TokenKind::Equals | TokenKind::Comma | TokenKind::Newline => dots = 0,
            _ => {}
        }
        if brackets.max(dots) > DEPTH_MAX {
            let line = 1 + text.bytes().take(token.span().start()).filter(|byte| *byte == b'\n').count();
            return Err((line, "tables, arrays or dotted keys are nested more than 80 levels deep".into()));
        }
    }
    Ok(())
}
