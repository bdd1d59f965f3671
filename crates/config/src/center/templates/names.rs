//! The customer's name in a message to them.

use super::{FuelBudget, TemplateContext, TemplateError, Value};

impl TemplateContext {
    /// Renders a message to the customer. An email address is not used as `nick`, and an unknown name also
    /// removes the space before it, so that "Hello {{ first_name }}," becomes "Hello,".
    ///
    /// # Errors
    /// As [`Self::render`].
    pub fn render_message(&self, template: &str, budget: &mut FuelBudget) -> Result<String, TemplateError> {
        let mut context = self.clone();
        let mut template = template.to_owned();
        for variable in ["nick", "first_name"] {
            let name = self.0.get(variable).and_then(Value::as_str).unwrap_or_default();
            let is_address =
                name.split_once('@').is_some_and(|(local, domain)| !local.is_empty() && domain.contains('.'));
            if name.is_empty() || is_address {
                context.put(variable, "");
                for code in [format!(" {{{{ {variable} }}}}"), format!(" {{{{{variable}}}}}")] {
                    template = template.replace(&code, code.trim_start());
                }
            }
        }
        context.render_markdown(&template, budget)
    }
}

/// Words before a name. Unless a given name follows, as in "Ms Li", the first name is unknown.
const HONORIFICS: [&str; 10] = ["mr", "mrs", "ms", "miss", "mx", "dr", "prof", "herr", "frau", "mme"];

/// "Anna" for "Anna Li", "Li, Anna" and "Dr. Anna Li". `None` for an address, a number or an initial.
#[must_use]
pub fn first_name(name: &str) -> Option<&str> {
    let is_title =
        |word: &&str| HONORIFICS.iter().any(|title| word.trim_end_matches('.').eq_ignore_ascii_case(title));
    let inverted = name.split_once(',').filter(|(last, _)| !last.trim().contains(' '));
    let words = inverted.map_or(name, |(_, given)| given).split_whitespace();
    let has_title = words.clone().any(|word| is_title(&word));
    let mut words = words.skip_while(is_title);
    let first = words.next()?.trim_end_matches(',');
    let is_last_name = has_title && inverted.is_none() && words.next().is_none();
    let is_word =
        first.contains(char::is_alphabetic) && !first.contains(|c: char| c.is_numeric() || "@._".contains(c));
    (is_word && !is_last_name).then_some(first)
}
