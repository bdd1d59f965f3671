//! Normalizes, masks and validates what staff and integrations write to a contact. Masking is slow, so
//! oversized input is rejected first. The directory checks the exact sizes and the forms.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time;
use holdfast_base::types::ContactId;
use holdfast_config::center::{Center, Service, find_by_typed_name};
use holdfast_domain::contact::{
    self, ContactError, Edit, Identifier, IdentifierPolicy, InvalidIdentifier, NewItem, ParsedIdentifier,
    limits,
};
use holdfast_text::masking::Masks;
use holdfast_text::normalize::{did_you_mean, fold_name, multiline, single_line};

use super::bodies::{AddItem, EditContact, IdentifierInput};
use crate::policy::contacts::errors::too_large;
use crate::policy::contacts::summary::IdentifierKind;

/// An input of up to this multiple of its size limit is masked instead of rejected early, because masking can
/// shorten it to within the limit.
const MASKABLE_SIZE_FACTOR: usize = 2;

/// The rules for input in some units.
pub struct Sanitizer<'a> {
    center: &'a Center,
    units: &'a [String],
    masks: Vec<Masks>,
}

impl<'a> Sanitizer<'a> {
    /// Applies the masks of these units' services.
    pub fn new(center: &'a Center, units: &'a [String]) -> Self {
        let mut seen = BTreeSet::new();
        let services = center.services.values().filter(|service| units.contains(&service.unit));
        let distinct = services.filter(|service| seen.insert(service.masks.clone()));
        let mut masks: Vec<Masks> = distinct.map(|service| center.masks_of(service)).collect();
        if masks.is_empty() {
            masks.push(center.masks_of(&Service::default()));
        }
        Self { center, units, masks }
    }

    /// Masks a value. The masking rules use `key` as a hint to what the value is, such as `card_number`.
    fn mask(&self, key: &str, text: &str) -> String {
        self.masks.iter().fold(text.to_owned(), |text, masks| masks.mask_value(key, &text).text.into_owned())
    }

    pub(super) fn note_text(&self, text: &str) -> Result<String, ContactError> {
        let text = multiline(text);
        check_maskable("text", text.trim().len(), limits::NOTE_BYTES_MAX)?;
        Ok(self.mask("", text.trim()))
    }

    /// The attributes of the request's `field`, with their values cleaned and masked.
    pub fn attributes(
        &self,
        field: &'static str,
        attributes: Option<BTreeMap<String, String>>,
    ) -> Result<BTreeMap<String, String>, ContactError> {
        let attributes = attributes.unwrap_or_default();
        check_maskable(field, attributes.len(), limits::ATTRIBUTES_MAX)?;
        let cleaned: Vec<_> =
            attributes.iter().map(|(key, value)| (single_line(key), multiline(value))).collect();
        let bytes = cleaned.iter().map(|(key, value)| key.len() + value.len()).sum();
        check_maskable(field, bytes, limits::ATTRIBUTE_BYTES_MAX)?;
        Ok(cleaned.iter().map(|(key, value)| (self.mask("", key), self.mask(key, value))).collect())
    }

    /// One identifier from a file.
    pub fn imported_identifier(
        &self,
        kind: contact::IdentifierKind,
        raw: &str,
    ) -> Result<ParsedIdentifier, InvalidIdentifier> {
        if raw.len() > limits::IDENTIFIER_BYTES_MAX {
            return Err(InvalidIdentifier::Length);
        }
        IdentifierPolicy::new(self.center, None).parse_imported(kind, &self.mask(kind.name(), raw))
    }

    /// The identifiers by which a contact is found, strongest first. The request must list one, but the result
    /// is empty if all are placeholders.
    pub(super) fn required_identifiers(&self, raw: &[IdentifierInput]) -> Result<Vec<Identifier>, Problem> {
        if raw.is_empty() {
            return Err(Problem::malformed(
                "identifiers",
                "`identifiers` must list at least one identifier.",
            ));
        }
        self.identifiers("identifiers", raw)
    }

    fn identifiers(&self, field: &'static str, raw: &[IdentifierInput]) -> Result<Vec<Identifier>, Problem> {
        check_count(field, raw.len(), limits::IDENTIFIERS_MAX)?;
        if raw.iter().any(|input| input.value.len() > limits::IDENTIFIER_BYTES_MAX) {
            return Err(invalid_identifier(field, InvalidIdentifier::Length));
        }
        let mask = |input: &IdentifierInput| {
            let kind = contact::IdentifierKind::from(input.kind);
            (kind, self.mask(kind.name(), &input.value))
        };
        let masked: Vec<_> = raw.iter().map(mask).collect();
        let parsed = IdentifierPolicy::new(self.center, None)
            .parse_all(masked.iter().map(|(kind, value)| (*kind, value.as_str())));
        parsed.map_err(|reason| invalid_identifier(field, reason))
    }

    pub(super) fn edit(&self, body: EditContact) -> Result<Edit, Problem> {
        let policy = IdentifierPolicy::new(self.center, None);
        let removed = body.remove_identifiers.unwrap_or_default();
        check_count("remove_identifiers", removed.len(), limits::IDENTIFIERS_MAX)?;
        let removed = removed.iter().map(|input| policy.parse_removal(input.kind.into(), &input.value));
        let add_tags = body.add_tags.unwrap_or_default();
        let remove_tags = body.remove_tags.unwrap_or_default();
        check_count("add_tags", add_tags.len(), limits::TAGS_MAX)?;
        check_count("remove_tags", remove_tags.len(), limits::TAGS_MAX)?;
        Ok(Edit {
            via_session: None,
            set: self.attributes("set", body.set)?,
            remove: body.remove.unwrap_or_default(),
            add_identifiers: self
                .identifiers("add_identifiers", &body.add_identifiers.unwrap_or_default())?,
            remove_identifiers: removed
                .collect::<Result<_, _>>()
                .map_err(|reason| invalid_identifier("remove_identifiers", reason))?,
            add_tags: add_tags.iter().map(|tag| self.tag("add_tags", tag)).collect::<Result<_, _>>()?,
            remove_tags: remove_tags.iter().map(|tag| self.removed_tag(tag)).collect::<Result<_, _>>()?,
        })
    }

    fn tag(&self, field: &'static str, raw: &str) -> Result<String, Problem> {
        let is_own = |name: &str| self.units.iter().any(|unit| self.center.tags[name].is_for(unit));
        let found =
            find_by_typed_name(&self.center.tags, raw).map(|(name, _)| name).filter(|name| is_own(name));
        found.cloned().ok_or_else(|| {
            let shown: String = raw.chars().take(limits::KEY_CHARS_MAX).collect();
            let hint =
                did_you_mean(&shown, self.center.tags.keys().map(String::as_str).filter(|name| is_own(name)));
            let stop = if hint.is_empty() { "." } else { "" };
            Problem::field(Code::NoTag, field, format!("Unknown tag `{shown}`{hint}{stop}"))
        })
    }

    /// Resolves a tag to remove. A tag that is no longer configured can be removed, but a tag of another unit
    /// cannot.
    fn removed_tag(&self, raw: &str) -> Result<String, Problem> {
        if find_by_typed_name(&self.center.tags, raw).is_some() {
            self.tag("remove_tags", raw)
        } else {
            Ok(fold_name(raw))
        }
    }

    pub(super) fn item(&self, body: &AddItem, unit: &str) -> Result<NewItem, Problem> {
        let invalid = || Problem::malformed("at", "`at` must be a time such as 2026-11-24T13:00:00Z.");
        let at = body.at.as_deref().map(|text| time::parse(text).ok_or_else(invalid));
        let kind = single_line(&body.kind);
        let title = single_line(&body.title);
        let text = multiline(body.text.as_deref().unwrap_or_default());
        let url = body.url.as_deref().map(str::trim);
        let texts = [kind.trim(), title.trim(), text.trim(), url.unwrap_or_default()];
        check_maskable("text", texts.iter().map(|text| text.len()).sum(), limits::ITEM_BYTES_MAX)?;
        Ok(NewItem {
            unit: unit.to_owned(),
            kind: self.mask("", kind.trim()),
            at: at.transpose()?,
            title: self.mask("", title.trim()),
            text: Some(self.mask("", text.trim())).filter(|text| !text.is_empty()),
            url: url.map(|url| self.mask("", url)),
        })
    }
}

pub(super) fn parse_contact_id(field: &'static str, text: &str) -> Result<ContactId, Problem> {
    let invalid = || Problem::field(Code::Malformed, field, format!("`{field}` must be a contact ID."));
    ContactId::parse(text.trim()).ok_or_else(invalid)
}

const fn check_maskable(field: &'static str, size: usize, limit: usize) -> Result<(), ContactError> {
    if size > MASKABLE_SIZE_FACTOR * limit {
        Err(ContactError::TooLarge { field, limit: limit as u64 })
    } else {
        Ok(())
    }
}

fn check_count(field: &'static str, count: usize, limit: usize) -> Result<(), Problem> {
    if count > limit { Err(too_large(field, limit as u64)) } else { Ok(()) }
}

fn invalid_identifier(field: &'static str, reason: InvalidIdentifier) -> Problem {
    Problem::field(Code::Malformed, field, format!("Each entry {reason}."))
}

impl From<IdentifierKind> for contact::IdentifierKind {
    fn from(kind: IdentifierKind) -> Self {
        match kind {
            IdentifierKind::Identity => Self::Identity,
            IdentifierKind::Channel => Self::Channel,
            IdentifierKind::Customer => Self::CustomerNumber,
            IdentifierKind::Email => Self::Email,
            IdentifierKind::Phone => Self::Phone,
        }
    }
}
