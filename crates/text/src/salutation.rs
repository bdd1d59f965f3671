//! Finds what an email says between its salutation and its sign-off. In doubt, a line is kept.

use std::sync::LazyLock;

use crate::courtesy::{Vocabulary, consists_of, has_question_mark, is_courtesy, is_greeting, vocabulary};
use crate::tokens::salutation::{SIGN_OFFS, is_name_part, opens_salutation};

/// Lines of a sign-off with the name, company and contact details below it.
const SIGN_OFF_LINES_MAX: usize = 10;
const LINE_BYTES_MAX: usize = 100;

static SIGN_OFF_KEYS: LazyLock<Vocabulary> = LazyLock::new(|| vocabulary(SIGN_OFFS));

/// The text without a salutation and a sign-off. Something always remains of a text that is not blank.
pub fn strip(text: &str) -> &str {
    let text = match text.trim().split_once('\n') {
        Some((first, rest)) if is_salutation(first.trim()) => rest.trim_start(),
        Some(_) | None => text.trim(),
    };
    let mut rest = text;
    let mut below = "";
    for _ in 0..SIGN_OFF_LINES_MAX {
        let (above, line) = rest.rsplit_once('\n').unwrap_or(("", rest));
        // A name follows a sign-off, whereas a number or an address may be the answer.
        if is_sign_off(line.trim()) && !below.contains(|c: char| c.is_numeric() || c == '@') {
            // "Thanks," with a name may be the whole message.
            return if !above.is_empty() {
                above.trim_end()
            } else if line.ends_with(',') {
                line
            } else {
                text
            };
        }
        if !is_signature_line(line) {
            break;
        }
        (rest, below) = (above.trim_end(), line);
    }
    text
}

fn is_salutation(line: &str) -> bool {
    let Some((first, names)) = line.strip_suffix(',').and_then(|line| line.split_once(' ')) else {
        return is_greeting(line, []);
    };
    is_greeting(line, [])
        || is_signature_line(names) && (opens_salutation(first) || is_greeting(line, [names]))
}

fn is_sign_off(line: &str) -> bool {
    line.contains(char::is_alphabetic) && (is_courtesy(line) || consists_of(&SIGN_OFF_KEYS, line, []))
}

/// Whether a line consists of names, numbers and addresses, as opposed to a sentence.
fn is_signature_line(line: &str) -> bool {
    let words = || line.split_whitespace().map(|word| word.trim_matches(|c: char| !c.is_alphabetic()));
    let shouted = words().filter(|word| word.len() > 2 && word.chars().all(char::is_uppercase));
    line.len() <= LINE_BYTES_MAX
        && !has_question_mark(line)
        && words().all(is_name_part)
        && shouted.count() < 2
}
