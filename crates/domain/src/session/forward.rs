//! The text of a forward: the agent's remark in Markdown, and then a paragraph for each quoted message and
//! file. Only the quotes with [`OUR_MESSAGE_MARK`] are Markdown, so a customer's text is never formatted. Stored forwards
//! have no other marker, so the layout must not change. `web/src/conversation/text/forward.ts` reads it too.

use holdfast_text::normalize::{multiline, single_line};

const PARAGRAPH_BREAK: &str = "\n\n";
const FILE_MARK: &str = "📎 ";
/// Precedes the day in the heading of a message from our side. No name or quoted line can stand there.
pub const OUR_MESSAGE_MARK: &str = "↩ ";

/// The paragraph for a message, with its leading empty line.
#[must_use]
pub fn quote_message(day: &str, author: &str, text: &str) -> String {
    format!("{PARAGRAPH_BREAK}{day} {}\n> {}", single_line(author), quote_further_lines(&multiline(text)))
}

/// The paragraph for a file, with its leading empty line.
#[must_use]
pub fn quote_file(name: &str) -> String {
    format!("{PARAGRAPH_BREAK}{FILE_MARK}{}", single_line(name))
}

pub(crate) fn quote_further_lines(text: &str) -> String {
    text.replace('\n', "\n> ")
}

/// The remark and the quoted part, which together are the whole text. A heading is not recognized by its
/// date, because masking may have changed that.
#[must_use]
pub fn split_remark_and_quote(text: &str) -> (&str, &str) {
    let is_quoted = |paragraph: &&str| match paragraph.split_once('\n') {
        Some((_, quote)) => quote.lines().all(|line| line.starts_with('>')),
        None => paragraph.starts_with(FILE_MARK),
    };
    let quoted = text.rsplit(PARAGRAPH_BREAK).take_while(is_quoted);
    let bytes: usize = quoted.map(|paragraph| PARAGRAPH_BREAK.len() + paragraph.len()).sum();
    text.split_at(text.len().saturating_sub(bytes))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_quoted_text_becomes_part_of_the_remark() {
        let remark = "She wrote:\n> soon\n\n**Please** check";
        for text in ["a", "a\n\n\n**b**\n", "a\r\n\r\nb", "a\u{2029}\u{2029}b", "\n", "```\n\n# b"] {
            let quoted = quote_message("****-**-**", "[a](b)\n\nc", text) + &quote_file("_a_\n\n.txt");
            assert_eq!(
                split_remark_and_quote(&format!("{remark}{quoted}")),
                (remark, quoted.as_str()),
                "{text:?}"
            );
            assert_eq!(split_remark_and_quote(quoted.trim()), ("", quoted.trim()), "{text:?}");
        }
        assert_eq!(split_remark_and_quote(remark), (remark, ""));
    }
}
