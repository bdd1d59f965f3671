//! What is wrong with a text that is not TOML, in words for whoever wrote it: the parser knows where it stopped, and this says what stands
//! there. Never changes a text.

use toml::de::Error;

use super::read_date;
use crate::limits;
use crate::words::lookalike::Lookalike;

/// Every mistake with its line, at most one for each line.
#[must_use]
pub fn explain(text: &str, errors: &[Error]) -> Vec<(usize, String)> {
    let mut told: Vec<(usize, String)> = Vec::new();
    // Locating an error takes time in proportion to the text.
    for error in errors.iter().take(limits::PROBLEMS_MAX) {
        let at = Spot::of(text, error.span().map_or(0, |span| span.start));
        if told.iter().all(|(line, _)| *line != at.number) {
            told.push((at.number, at.why(text, error.message())));
        }
    }
    told
}

/// The line on which a parser stopped.
struct Spot<'a> {
    number: usize,
    line: &'a str,
}

impl<'a> Spot<'a> {
    fn of(text: &'a str, at: usize) -> Self {
        let before = text.get(..at).unwrap_or(text);
        // What never ended is noticed where the next line begins.
        let before = before.strip_suffix('\n').filter(|_| at == text.len()).unwrap_or(before);
        let begin = before.rfind('\n').map_or(0, |end| end + 1);
        let line = text[begin..].lines().next().unwrap_or_default();
        Self { number: 1 + before.matches('\n').count(), line }
    }

    fn why(&self, text: &str, message: &str) -> String {
        let found = self.lookalike().or_else(|| self.twice(text, message)).or_else(|| self.escape(message));
        found.or_else(|| self.value()).unwrap_or_else(|| format!("this is not TOML: {message}"))
    }

    /// A character outside of quotes that looks like a plain one; or a quotation mark that was to end them.
    fn lookalike(&self) -> Option<String> {
        let mut open = None;
        let mut within = None;
        for (column, letter) in (1..).zip(self.line.chars()) {
            let found = Lookalike::of(letter).map(|found| (column, found));
            match (open, letter) {
                (None, '#') => break,
                (None, '"' | '\'') => open = Some(letter),
                (Some(quote), _) if quote == letter => (open, within) = (None, None),
                (Some(quote), _) => within = within.or(found.filter(|(_, found)| found.meant == Some(quote))),
                (None, _) if found.is_some() => {
                    within = found;
                    break;
                }
                (None, _) => {}
            }
        }
        within.map(|(column, found)| format!("column {column}: {found}"))
    }

    /// A key or table that is there already.
    fn twice(&self, text: &str, message: &str) -> Option<String> {
        if !message.contains("duplicate") {
            return None;
        }
        let own = key_of(self.line);
        let before = (1..self.number).zip(text.lines());
        let first = if own.starts_with('[') {
            before.clone().find(|(_, line)| key_of(line) == own)
        } else {
            // Within the table that the line belongs to.
            let table = before.clone().filter(|(_, line)| line.trim_start().starts_with('[')).last();
            before.clone().skip(table.map_or(0, |(number, _)| number)).find(|(_, line)| key_of(line) == own)
        };
        let first =
            first.map_or_else(String::new, |(number, _)| format!("; the first stands in line {number}"));
        Some(format!("duplicate key: {own} is defined already{first}"))
    }

    fn escape(&self, message: &str) -> Option<String> {
        let told =
            "in double quotes \\ begins an escape: write / instead, or put the text in 'single quotes'";
        (message.contains("escape") && self.line.contains('\\')).then(|| told.to_owned())
    }

    /// What people write for a value without knowing of quotes.
    fn value(&self) -> Option<String> {
        if self.line.trim_start().starts_with("```") {
            return Some("``` belongs to the page that this was copied from: delete the line".to_owned());
        }
        let Some((key, value)) = self.line.split_once('=') else {
            let (key, value) =
                self.line.split_once(':').filter(|(key, _)| !key.trim_start().starts_with('['))?;
            return Some(format!(
                "between a key and its value stands `=`: write {} = {}",
                key.trim(),
                value.trim()
            ));
        };
        let items = value.trim().trim_start_matches('[').trim_end_matches(']').split(',');
        for item in items.map(str::trim).filter(|item| !item.starts_with(['"', '\'', '#', '{'])) {
            if let (true, Ok(date)) = (item.contains(['.', '/', '-']), read_date(item)) {
                return Some(format!("the date {item} is written {date}"));
            }
            match item.to_lowercase().as_str() {
                word @ ("true" | "false") if word != item => {
                    return Some(format!("{item} is written {word}"));
                }
                _ if item.starts_with(|c: char| c.is_alphabetic()) => {
                    return Some(format!("text stands in quotes: write {} = \"{item}\"", key.trim()));
                }
                _ => {}
            }
        }
        value.trim().is_empty().then(|| format!("{} has no value", key.trim()))
    }
}

fn key_of(line: &str) -> &str {
    line.split_once('=').map_or(line, |(key, _)| key).trim()
}

#[cfg(test)]
mod tests {
    use toml::de::DeTable;

    #[track_caller]
    fn told(text: &str, line: usize, why: &str) {
        let (_, errors) = DeTable::parse_recoverable(text);
        let told = super::explain(text, &errors);
        assert_eq!(told.first(), Some(&(line, why.to_owned())), "{text}: {told:?}");
    }

    #[test]
    fn a_mistake_is_told_by_what_was_written() {
        told("[a]\nb = „c“\n", 2, "column 5: „ (U+201E) is a typographic quotation mark: write \"");
        told("[a]\nb = \"c”\n", 2, "column 7: ” (U+201D) is a typographic quotation mark: write \"");
        told("[a]\nb\u{a0}= 1\n", 2, "column 2: (U+00A0) is a no-break space: write a plain space");
        told("[a]\nс = 1\n", 2, "column 1: с (U+0441) is a Cyrillic letter: write c");
        told(
            "[a]\nb = 1\n[c]\nb = 1\nd = 2\nb = 3\n",
            6,
            "duplicate key: b is defined already; the first stands in line 4",
        );
        told("[a]\n[b]\n[a]\n", 3, "duplicate key: [a] is defined already; the first stands in line 1");
        told("[a]\nb = [17.05.2027]\n", 2, "the date 17.05.2027 is written 2027-05-17");
        told("b = False\n", 1, "False is written false");
        told("b = Shop\n", 1, "text stands in quotes: write b = \"Shop\"");
        told("b: 3\n", 1, "between a key and its value stands `=`: write b = 3");
        told("b =\n", 1, "b has no value");
        told(
            "b = \"C:\\certs\\pem\"\n",
            1,
            "in double quotes \\ begins an escape: write / instead, or put the text in 'single quotes'",
        );
    }
}
