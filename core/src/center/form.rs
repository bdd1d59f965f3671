//! The form that customers fill in before a conversation: its fields, and their labels by language. Never sees an answer.

use std::collections::BTreeMap;

use super::fields::Fields;
use super::values::is_name;
use crate::limits;

/// Fields of one form.
const FIELDS_MAX: usize = 30;
/// Choices of one field.
const CHOICES_MAX: usize = 100;

/// One field of a service's form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FormField {
    /// `name`, `email` and `phone` say who it is; what others hold becomes userdata `customer.NAME`.
    pub name: String,
    /// What people read.
    pub label: Label,
    /// What is asked for.
    pub kind: FieldKind,
    /// Whether it must be filled in.
    pub required: bool,
    /// What can be chosen, for [`FieldKind::Choice`].
    pub choices: Vec<String>,
}

/// What a field asks for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FieldKind {
    /// One line.
    #[default]
    Text,
    /// An e-mail address.
    Email,
    /// A phone number.
    Phone,
    /// One of several.
    Choice,
    /// Several lines.
    Long,
}

/// The words for kinds of fields.
pub const FIELD_KINDS: [(&str, FieldKind); 5] = [
    ("text", FieldKind::Text),
    ("email", FieldKind::Email),
    ("phone", FieldKind::Phone),
    ("choice", FieldKind::Choice),
    ("long", FieldKind::Long),
];

/// A text by language; under no language the one for everybody.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Label(pub BTreeMap<String, String>);

impl From<&str> for Label {
    /// One text for all languages.
    fn from(text: &str) -> Self {
        Self(BTreeMap::from([(String::new(), text.to_owned())]))
    }
}

impl Label {
    /// The text for whoever reads these languages (`de-AT`, `en`), the most wanted first; else the one for everybody, English, or the first.
    #[must_use]
    pub fn text<'a>(&self, languages: impl IntoIterator<Item = &'a str>) -> &str {
        let of = |language: &str| {
            let language = language.to_ascii_lowercase().replace('_', "-");
            let general = language.split('-').next().unwrap_or_default();
            self.0.get(&language).or_else(|| self.0.get(general)).filter(|_| !general.is_empty())
        };
        let wanted = languages.into_iter().find_map(of);
        let usual = || self.0.get("").or_else(|| self.0.get("en")).or_else(|| self.0.values().next());
        wanted.or_else(usual).map_or("", String::as_str)
    }
}

/// Reads `fields = [{ name = "order", label = "Order number", required = true }]`.
pub(super) fn form(fields: &mut Fields<'_, '_, '_>) -> Vec<FormField> {
    let mut form: Vec<FormField> = Vec::new();
    fields.items("fields", FIELDS_MAX, |fields| {
        let name = fields.needed("name", limits::NAME_CHARS).map(|(name, _)| name).unwrap_or_default();
        if !name.is_empty() && (!is_name(&name) || form.iter().any(|known| known.name == name)) {
            fields.note("name", "must be a unique name of 1 to 64 characters a-z, 0-9, -");
        }
        let usual = match name.as_str() {
            "email" => FieldKind::Email,
            "phone" => FieldKind::Phone,
            _ => FieldKind::Text,
        };
        let kind = fields.choice("kind", &FIELD_KINDS).unwrap_or(usual);
        let choices: Vec<_> = fields.list("choices").into_iter().map(|(choice, _)| choice).collect();
        if (kind == FieldKind::Choice) != (1..=CHOICES_MAX).contains(&choices.len()) {
            fields.note(
                "choices",
                format!(
                    "must have 1 to {CHOICES_MAX} entries for the kind `choice`, and none for other kinds"
                ),
            );
        }
        let mut label = Label(fields.words("label", limits::TITLE_MAX));
        if label.0.is_empty() {
            label.0.insert(String::new(), name.clone());
        }
        form.push(FormField { label, kind, choices, required: fields.flag("required", false), name });
    });
    form
}
