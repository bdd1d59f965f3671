//! What is masked: patterns of one's own, what is changed of the rules that there are, and those that a service names.

use crate::center::fields::{Fields, SourceLocation};
use crate::center::{Center, Service};
use crate::limits;
use crate::masking::{self, Masks, Pattern};

/// For whom a mask is lifted for a while.
pub(in crate::center) const LIVE: [(&str, bool); 2] = [("nobody", false), ("staff", true)];

/// What bots are not shown, unless a service says otherwise.
const FOR_BOTS: [&str; 2] = ["email", "phone"];

impl Center {
    /// What a service of this configuration hides.
    #[must_use]
    pub fn masks_of(&self, service: &Service) -> Masks {
        Masks::new(names(service.masks.as_deref(), &masking::DEFAULT), |name| self.masks.get(name))
    }

    /// What more it hides in the turns of bots.
    #[must_use]
    pub fn bot_masks_of(&self, service: &Service) -> Masks {
        Masks::new(names(service.bot_masks.as_deref(), &FOR_BOTS), |name| self.masks.get(name))
    }

    /// Whether any service goes by this rule.
    pub(in crate::center) fn uses_mask(&self, name: &str) -> bool {
        self.services.values().any(|service| {
            names(service.masks.as_deref(), &masking::DEFAULT).contains(&name)
                || names(service.bot_masks.as_deref(), &[]).contains(&name)
        })
    }
}

fn names<'a>(named: Option<&'a [String]>, usual: &[&'a str]) -> Vec<&'a str> {
    named.map_or_else(|| usual.to_vec(), |names| names.iter().map(String::as_str).collect())
}

/// Reads `[mask.NAME]`.
pub(in crate::center) fn pattern(name: &str, fields: &mut Fields<'_, '_, '_>) -> Pattern {
    let live = fields.choice("live", &LIVE).unwrap_or_default();
    if masking::is_known(name) {
        return Pattern { live, ..Pattern::default() };
    }
    let pattern =
        fields.needed("pattern", limits::MASK_PATTERN_BYTES).map(|(text, _)| text).unwrap_or_default();
    let replace = fields.text("replace", limits::TITLE_MAX).map(|(text, _)| text);
    let keep = fields.flag("keep", false);
    if keep && (live || replace.is_some()) {
        fields.note("keep", "cannot be combined with `replace` or `live`: it leaves matches unmasked");
    }
    let pattern = Pattern { pattern, replace, keep, live };
    if let Some(why) = pattern.check().err().filter(|_| !pattern.pattern.is_empty()) {
        fields.note("pattern", format!("is invalid: {why}"));
    }
    pattern
}

/// The rules that a service names, with their places; `None` leaves it at those that are usual.
pub(in crate::center) fn named(
    fields: &mut Fields<'_, '_, '_>,
    key: &'static str,
) -> Option<Vec<(String, SourceLocation)>> {
    if fields.absent(key).is_some() { None } else { Some(fields.names(key)) }
}
