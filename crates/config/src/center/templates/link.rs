//! Renders the URL of a CRM link. A link that lacks one of its values is useless, so it is not rendered.

use minijinja::{Error, ErrorKind, escape_formatter};

use super::program::{Environments, Program};
use super::{FuelBudget, TemplateContext, TemplateError};

/// Marks a missing value. The engine reports the same kind for an operation on an undefined value.
const MISSING_VALUE_KIND: ErrorKind = ErrorKind::UndefinedError;

impl TemplateContext {
    /// Renders a URL like [`Self::render_url`]. Returns `None` if the template prints an empty value, or one
    /// that a browser would resolve as a relative path segment.
    ///
    /// # Errors
    /// As [`Self::render`].
    pub fn render_link(&self, template: &str) -> Result<Option<String>, TemplateError> {
        let mut strict = Environments::get().text.clone();
        strict.set_formatter(|out, state, value| {
            if value.is_none() || matches!(value.to_string().trim(), "" | "." | "..") {
                return Err(Error::from(MISSING_VALUE_KIND));
            }
            escape_formatter(out, state, value)
        });
        match Program::template(template)?.run(&strict, self, &mut FuelBudget::default()) {
            Ok(_) => self.render_url(template).map(Some),
            Err(TemplateError::Failed(MISSING_VALUE_KIND)) => Ok(None),
            Err(error) => Err(error),
        }
    }
}
