//! The `fields` of a service: the form that customers fill in before a chat.

use holdfast_base::limits;

use crate::center::reader::formats::{Choice, Flag, List, Localized, TableList, Text, Verbatim};
use crate::center::reader::{Section, Table};
use crate::center::values::{TABLE_NAME_RULE, TranslatedText};

pub(super) const FORM_FORMAT: TableList<FormField> = TableList { max_items: 30, check: check_field };
const CHOICES_MAX: usize = 100;

/// One field of a service's form.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct FormField {
    /// A name of `a-z`, `0-9` and `-` that is unique in the form.
    #[key(Text(limits::NAME_CHARS), required)]
    pub name: String,
    /// The label that customers see. By default the name.
    #[key(Localized(limits::TITLE_CHARS_MAX), fallback = self.name.as_str().into())]
    pub label: TranslatedText,
    /// The type of input; `long` has several lines. By default `email` or `phone` for a field with that name,
    /// and otherwise `text`.
    #[key(Choice(&FIELD_KINDS), fallback = default_kind(&self.name))]
    pub kind: FieldKind,
    /// Whether customers must fill it in.
    #[key(Flag, always)]
    pub required: bool,
    /// The 1 to 100 options of a `choice` field.
    #[key(List(Verbatim))]
    pub choices: Vec<String>,
}

/// The type of a field's input.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum FieldKind {
    #[default]
    Text,
    Email,
    Phone,
    Choice,
    Multiline,
}

/// The name of each kind.
pub const FIELD_KINDS: [(&str, FieldKind); 5] = [
    ("text", FieldKind::Text),
    ("email", FieldKind::Email),
    ("phone", FieldKind::Phone),
    ("choice", FieldKind::Choice),
    ("long", FieldKind::Multiline),
];

fn default_kind(name: &str) -> FieldKind {
    match name {
        "email" => FieldKind::Email,
        "phone" => FieldKind::Phone,
        _ => FieldKind::Text,
    }
}

fn check_field(field: &FormField, earlier: &[FormField], table: &mut Table<'_>) {
    let is_valid =
        TABLE_NAME_RULE.allows(&field.name) && earlier.iter().all(|other| other.name != field.name);
    if !is_valid && !field.name.is_empty() {
        table.input_at("name").error("must be a unique name of 1 to 64 characters a-z, 0-9, -");
    }
    if (field.kind == FieldKind::Choice) != (1..=CHOICES_MAX).contains(&field.choices.len()) {
        let expected =
            format!("must have 1 to {CHOICES_MAX} entries for the kind `choice`, and none for other kinds");
        table.input_at("choices").error(expected);
    }
}
