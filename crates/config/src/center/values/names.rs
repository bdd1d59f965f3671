//! The rules for the names of tables.

use holdfast_text::lookalike::Lookalike;
use holdfast_text::normalize::fold_name;

/// Names of 1 to 64 characters: `a-z`, `0-9` and these, with `-` last.
#[derive(Clone, Copy)]
pub struct NameRule(&'static str);

/// Units, services, queues and most other tables.
pub const TABLE_NAME_RULE: NameRule = NameRule("-");
/// Actions, whose names are those of a model's tools.
pub const ACTION_NAME_RULE: NameRule = NameRule("_-");
/// Agents: also the other characters that are common in email addresses and user principal names.
pub const AGENT_NAME_RULE: NameRule = NameRule("._@'+#-");

impl NameRule {
    /// Whether a name is valid.
    pub fn allows(self, name: &str) -> bool {
        (1..=64).contains(&name.len()) && name.chars().all(|c| self.allows_char(c))
    }

    fn allows_char(self, c: char) -> bool {
        c.is_ascii_lowercase() || c.is_ascii_digit() || self.0.contains(c)
    }

    /// The rule as a regular expression.
    pub fn pattern(self) -> String {
        format!("^[a-z0-9{}]{{1,64}}$", self.0)
    }

    /// The error for an invalid name, with a suggestion.
    pub fn error_message(self, name: &str) -> String {
        let more = match (self.allows_char('@'), self.allows_char('_')) {
            (true, _) => " and . _ @",
            (false, true) => " and _",
            (false, false) => "",
        };
        let expected = format!("must be a name of 1 to 64 characters a-z, 0-9, -{more}");
        if let Some(lookalike) = Lookalike::find_in(name) {
            return format!("{expected}; {lookalike}");
        }
        let suggestion: String =
            fold_name(name).chars().map(|c| if self.allows_char(c) { c } else { '-' }).collect();
        if self.allows(&suggestion) && suggestion.contains(|c: char| c.is_ascii_alphanumeric()) {
            return format!("{expected}, such as {suggestion}");
        }
        expected
    }
}
