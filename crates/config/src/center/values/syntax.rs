//! Explains TOML syntax errors. A line that does not parse may hold a secret, so a message never repeats a
//! value other than a date or a Boolean.

use std::collections::BTreeSet;

use holdfast_base::limits;
use holdfast_text::lookalike::Lookalike;
use toml::de::Error;

/// The first [`limits::CONFIG_PROBLEMS_MAX`] errors with their lines, at most one for each line.
#[must_use]
pub fn explain_errors(text: &str, errors: &[Error]) -> Vec<(usize, String)> {
    if errors.is_empty() {
        return Vec::new();
    }
    // An unterminated value is reported at the end of the text, which counts as its last line.
    let body = text.strip_suffix('\n').unwrap_or(text);
    let starts: Vec<usize> = [0].into_iter().chain(body.match_indices('\n').map(|(at, _)| at + 1)).collect();
    let mut seen = BTreeSet::new();
    let lines = errors.iter().filter_map(|error| {
        let at = error.span().map_or(0, |span| span.start);
        let number = starts.partition_point(|start| *start <= at);
        seen.insert(number).then_some((number, error))
    });
    let explained = lines.take(limits::CONFIG_PROBLEMS_MAX).map(|(number, error)| {
        let line = text[starts[number - 1]..].lines().next().unwrap_or_default();
        (number, ErrorLine { number, line }.explain(text, error.message()))
    });
    explained.collect()
}

struct ErrorLine<'a> {
    number: usize,
    line: &'a str,
}

impl ErrorLine<'_> {
    fn explain(&self, text: &str, message: &str) -> String {
        let found = self
            .explain_lookalike()
            .or_else(|| self.explain_duplicate(text, message))
            .or_else(|| self.explain_escape(message));
        found.or_else(|| self.explain_bad_value()).unwrap_or_else(|| format!("invalid TOML: {message}"))
    }

    /// A lookalike character outside of quotes, or a typographic quotation mark that was meant to close them.
    fn explain_lookalike(&self) -> Option<String> {
        let mut open = None;
        let mut within = None;
        for (column, character) in (1..).zip(self.line.chars()) {
            let found = Lookalike::from_char(character).map(|found| (column, found));
            match (open, character) {
                (None, '#') => break,
                (None, '"' | '\'') => open = Some(character),
                (Some(quote), _) if quote == character => (open, within) = (None, None),
                (Some(quote), _) => {
                    within = within.or(found.filter(|(_, found)| found.replacement == Some(quote)))
                }
                (None, _) if found.is_some() => {
                    within = found;
                    break;
                }
                (None, _) => {}
            }
        }
        within.map(|(column, found)| format!("column {column}: {found}"))
    }

    fn explain_duplicate(&self, text: &str, message: &str) -> Option<String> {
        if !message.contains("duplicate") {
            return None;
        }
        let key = key_of(self.line);
        let before = (1..self.number).zip(text.lines());
        let first = if key.starts_with('[') {
            before.clone().find(|(_, line)| key_of(line) == key)
        } else {
            // Within the table that the line belongs to.
            let table = before.clone().filter(|(_, line)| line.trim_start().starts_with('[')).last();
            before.clone().skip(table.map_or(0, |(number, _)| number)).find(|(_, line)| key_of(line) == key)
        };
        let first = first.map_or_else(String::new, |(number, _)| format!(" in line {number}"));
        Some(format!("duplicate key: {} is already defined{first}", key_or_placeholder(key)))
    }

    fn explain_escape(&self, message: &str) -> Option<String> {
        let hint = "a backslash in double quotes starts an escape sequence: use / or 'single quotes'";
        (message.contains("escape") && self.line.contains('\\')).then(|| hint.to_owned())
    }

    /// A value without quotes, or a line that is not TOML at all.
    fn explain_bad_value(&self) -> Option<String> {
        if self.line.trim_start().starts_with("```") {
            return Some("``` is a Markdown code fence: delete the line".to_owned());
        }
        let Some((key, value)) = self.line.split_once('=') else {
            let (key, _) = self.line.split_once(':').filter(|(key, _)| !key.trim_start().starts_with('['))?;
            return Some(format!(
                "expected `=` between key and value: write {} = …",
                key_or_placeholder(key)
            ));
        };
        let items = value.trim().trim_start_matches('[').trim_end_matches(']').split(',');
        for item in items.map(str::trim).filter(|item| !item.starts_with(['"', '\'', '#', '{'])) {
            if item.starts_with(|c: char| c.is_ascii_digit()) && item.matches(['.', '/', '-']).count() == 2 {
                return Some("write a date as year, month and day, such as 2026-12-25".to_owned());
            }
            match item.to_lowercase().as_str() {
                word @ ("true" | "false") if word != item => {
                    return Some(format!("write {item} as {word}"));
                }
                _ if item.starts_with(|c: char| c.is_alphabetic()) => {
                    return Some(format!(
                        "a string must be in quotes: write {} = \"…\"",
                        key_or_placeholder(key)
                    ));
                }
                _ => {}
            }
        }
        value.trim().is_empty().then(|| format!("{} has no value", key_or_placeholder(key)))
    }
}

/// The key or table header to show in an error, or the placeholder `KEY` if the text does not look like one.
/// This avoids echoing a pasted Base64 secret, which also has text before an `=`.
fn key_or_placeholder(key: &str) -> &str {
    let key = key.trim();
    let is_header = key.starts_with('[') && key.ends_with(']');
    let is_key = key.len() <= 32 && key.bytes().all(|b| b.is_ascii_lowercase() || b"_.".contains(&b));
    if is_header || is_key || key == "key_sha256" { key } else { "KEY" }
}

fn key_of(line: &str) -> &str {
    line.split_once('=').map_or(line, |(key, _)| key).trim()
}

#[cfg(test)]
mod tests {
    use toml::de::DeTable;

    #[track_caller]
    fn assert_explains(text: &str, line: usize, reason: &str) {
        let (_, errors) = DeTable::parse_recoverable(text);
        let explained = super::explain_errors(text, &errors);
        assert_eq!(explained.first(), Some(&(line, reason.to_owned())), "{text}: {explained:?}");
    }

    #[test]
    fn common_syntax_errors_are_explained() {
        assert_explains(
            "[a]\nb = „c“\n",
            2,
            "column 5: „ (U+201E) is a typographic quotation mark: write \"",
        );
        assert_explains(
            "[a]\nb = \"c”\n",
            2,
            "column 7: ” (U+201D) is a typographic quotation mark: write \"",
        );
        assert_explains(
            "[a]\nb\u{a0}= 1\n",
            2,
            "column 2: (U+00A0) is a no-break space: write a plain space",
        );
        assert_explains("[a]\nс = 1\n", 2, "column 1: с (U+0441) is a Cyrillic letter: write c");
        assert_explains(
            "[a]\nb = 1\n[c]\nb = 1\nd = 2\nb = 3\n",
            6,
            "duplicate key: b is already defined in line 4",
        );
        assert_explains("[a]\n[b]\n[a]\n", 3, "duplicate key: [a] is already defined in line 1");
        assert_explains(
            "[a]\nb = [17.05.2027]\n",
            2,
            "write a date as year, month and day, such as 2026-12-25",
        );
        assert_explains("b = False\n", 1, "write False as false");
        assert_explains("b = Shop\n", 1, "a string must be in quotes: write b = \"…\"");
        assert_explains("b: 3\n", 1, "expected `=` between key and value: write b = …");
        assert_explains("b =\n", 1, "b has no value");
        assert_explains(
            "b = \"C:\\certs\\pem\"\n",
            1,
            "a backslash in double quotes starts an escape sequence: use / or 'single quotes'",
        );
    }
}
