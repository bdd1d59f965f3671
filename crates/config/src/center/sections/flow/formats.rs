//! Formats that several actions use: templates and userdata keys.

use holdfast_base::limits;

use crate::center::reader::formats::{Localized, Scalar, Translatable};
use crate::center::reader::{Format, Input};
use crate::center::templates::{TemplateKind, check_text};
use crate::center::values::TranslatedText;

/// A stored flow with an invalid template still loads. The template then fails safely when it runs.
pub(super) fn check_template(text: &str, input: &mut Input<'_>) {
    if let Err(error) = check_text(text, TemplateKind::Flow, &mut input.findings.template_budget) {
        input.reject_if_new(error.to_string());
    }
}

fn check_templates(label: TranslatedText, input: &mut Input<'_>) -> Option<TranslatedText> {
    label.0.values().for_each(|text| check_template(text, input));
    Some(label)
}

/// One template for all languages.
pub(in crate::center) fn template() -> impl Format<Value = String> {
    Scalar(limits::SERVICE_TEXT_BYTES).refine(|text, input| {
        check_template(&text, input);
        Some(text)
    })
}

/// A template, or one for each language.
pub(super) fn localized_template() -> impl Format<Value = TranslatedText> {
    Localized(limits::SERVICE_TEXT_BYTES).refine(check_templates)
}

/// The same for a part of an email, where an empty text means none.
pub(super) fn email_text() -> impl Format<Value = TranslatedText> {
    Translatable(Scalar(limits::SERVICE_TEXT_BYTES)).refine(|label, input| {
        check_templates(label, input).filter(|label| *label != TranslatedText::from(""))
    })
}

pub(in crate::center) fn is_userdata_key(key: &str) -> bool {
    let namespaces = ["customer", "staff", "system"];
    key.split_once('.').is_some_and(|(namespace, name)| namespaces.contains(&namespace) && !name.is_empty())
}
