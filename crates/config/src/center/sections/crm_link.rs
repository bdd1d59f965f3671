//! `[crm_link.NAME]`: a link from the contact panel to another system.

use super::flow::formats::template;
use crate::center::reader::formats::{List, Reference, TITLE};
use crate::center::reader::{Format as _, Input, Section};

pub(in crate::center) const LINKS_PER_UNIT_MAX: usize = 8;

/// A link that staff can open from a conversation.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct CrmLink {
    /// The label of the link.
    #[key(TITLE, required)]
    pub title: String,
    /// The units whose conversations show the link. By default all.
    #[key(List(Reference("unit")))]
    pub units: Vec<String>,
    /// The URL, as a flow template whose values are percent-encoded. Its scheme and host must be literal.
    #[key(template().refine(require_literal_origin), required)]
    pub url: String,
}

impl CrmLink {
    /// Whether conversations of this unit show the link.
    #[must_use]
    pub fn is_for(&self, unit: &str) -> bool {
        self.units.is_empty() || self.units.iter().any(|own| own == unit)
    }
}

/// A customer's value must not be able to choose the site that an agent opens.
fn require_literal_origin(url: String, input: &mut Input<'_>) -> Option<String> {
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    if !host.is_empty() && host.chars().all(|c| c.is_alphanumeric() || "-_.:[]".contains(c)) {
        return Some(url);
    }
    input.invalid(
        "must start with a literal HTTP or HTTPS origin, as in \
         \"https://crm.example.com/accounts/{{ contact.customer }}\"",
    )
}
