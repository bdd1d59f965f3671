//! Strings: free text, text by language, words from a list, and names of other tables.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_text::normalize::{did_you_mean, fold_name, multiline};
use toml::de::DeValue;

use crate::center::reader::format::Format;
use crate::center::reader::input::{Input, Position};
use crate::center::reader::references::Requirement;
use crate::center::reader::shape::Shape;
use crate::center::reader::written::{ExportedValue, toml_string};
use crate::center::values::TranslatedText;

/// A title, a name or another short text.
pub const TITLE: Text = Text(limits::TITLE_CHARS_MAX);

/// A string that is not blank and has at most this many bytes. Control characters are then removed, which
/// can leave it empty.
pub struct Text(pub usize);

impl Text {
    /// Reports the error that `check` returns.
    pub fn check(self, check: fn(&str) -> Result<(), &'static str>) -> impl Format<Value = String> {
        self.refine(move |text, input| {
            check(&text).unwrap_or_else(|expected| input.error(expected));
            Some(text)
        })
    }
}

impl Format for Text {
    type Value = String;

    fn read(&self, input: &mut Input<'_>) -> Option<String> {
        match input.string()? {
            text if text.len() > self.0 => {
                input.invalid(format!("must be 1 to {} bytes long, not {}", self.0, text.len()))
            }
            text if text.trim().is_empty() => input.invalid(format!("must be 1 to {} bytes long", self.0)),
            text => Some(multiline(text).into_owned()),
        }
    }

    fn write(&self, value: &String) -> ExportedValue {
        ExportedValue::text(value)
    }

    fn shape(&self) -> Shape {
        Shape::Text(Some(self.0))
    }
}

/// Any string, unchanged. Prefer [`Text`], which has a limit.
pub struct Verbatim;

impl Format for Verbatim {
    type Value = String;

    fn read(&self, input: &mut Input<'_>) -> Option<String> {
        input.string().map(str::to_owned)
    }

    fn write(&self, value: &String) -> ExportedValue {
        ExportedValue::text(value)
    }

    fn shape(&self) -> Shape {
        Shape::Text(None)
    }
}

/// A string of at most this many bytes, which may be empty, or a number or Boolean as it is written.
pub struct Scalar(pub usize);

impl Format for Scalar {
    type Value = String;

    fn read(&self, input: &mut Input<'_>) -> Option<String> {
        let text = match input.value {
            DeValue::Integer(_) | DeValue::Float(_) | DeValue::Boolean(_) => input.excerpt(),
            _ => multiline(input.string()?).into_owned(),
        };
        if text.len() > self.0 {
            return input.invalid(format!("must be at most {} bytes long, not {}", self.0, text.len()));
        }
        Some(text)
    }

    fn write(&self, value: &String) -> ExportedValue {
        ExportedValue::text(value)
    }

    fn shape(&self) -> Shape {
        Shape::Scalar
    }
}

/// A list of distinct codes, such as dispositions.
pub struct CodeList;

impl Format for CodeList {
    type Value = Vec<String>;

    fn read(&self, input: &mut Input<'_>) -> Option<Vec<String>> {
        let mut codes = Vec::new();
        input.list(|entry| {
            let code = Verbatim.read(entry)?;
            if !(1..=64).contains(&code.chars().count())
                || code.contains(char::is_control)
                || codes.contains(&code)
            {
                return entry.invalid("must be distinct codes of 1 to 64 characters");
            }
            codes.push(code);
            Some(())
        });
        Some(codes)
    }

    fn write(&self, codes: &Vec<String>) -> ExportedValue {
        ExportedValue::list(codes.iter().map(|code| ExportedValue::text(code)))
    }

    fn shape(&self) -> Shape {
        Shape::List(Box::new(Verbatim.shape()))
    }
}

/// One text, or a table with one for each language. Each has at most this many bytes.
pub struct Localized(pub usize);

impl Format for Localized {
    type Value = TranslatedText;

    fn read(&self, input: &mut Input<'_>) -> Option<TranslatedText> {
        let given: Vec<(String, &DeValue<'_>)> = match input.value {
            DeValue::String(_) => vec![(String::new(), input.value)],
            DeValue::Table(table) => table
                .iter()
                .map(|(language, text)| (language.get_ref().to_ascii_lowercase(), text.get_ref()))
                .collect(),
            _ => return input.wrong_type("a string, or a table with one for each language"),
        };
        let count = given.len();
        let limit = self.0;
        let valid = given.into_iter().filter_map(|(language, text)| {
            let text = text.as_str().filter(|text| !text.trim().is_empty() && text.len() <= limit)?;
            Some((language, text.to_owned()))
        });
        let texts: BTreeMap<_, _> = valid.collect();
        if texts.len() != count || texts.is_empty() {
            let example = "{ en = \"Name\" }";
            input.error(format!(
                "must be a string of 1 to {limit} bytes, or one for each language, such as {example}"
            ));
        }
        (!texts.is_empty()).then_some(TranslatedText(texts))
    }

    fn write(&self, label: &TranslatedText) -> ExportedValue {
        match label.0.get("") {
            Some(text) if label.0.len() == 1 => ExportedValue::text(text),
            _ => ExportedValue::map(
                label.0.iter().map(|(language, text)| (language, ExportedValue::text(text))),
            ),
        }
    }

    fn shape(&self) -> Shape {
        Shape::Localized(Box::new(Text(self.0).shape()))
    }
}

/// One text in the format `F`, or a table of texts by language.
pub struct Translatable<F>(pub F);

impl<F: Format<Value = String>> Format for Translatable<F> {
    type Value = TranslatedText;

    fn read(&self, input: &mut Input<'_>) -> Option<TranslatedText> {
        if input.value.is_table() {
            return Localized(limits::SERVICE_TEXT_BYTES).read(input);
        }
        self.0.read(input).map(|text| text.as_str().into())
    }

    fn write(&self, label: &TranslatedText) -> ExportedValue {
        Localized(limits::SERVICE_TEXT_BYTES).write(label)
    }

    fn shape(&self) -> Shape {
        Shape::Localized(Box::new(self.0.shape()))
    }
}

/// A word that is looked up. In a list or map, the lookup alone reports one that is blank or too long.
fn lookup_word(input: &mut Input<'_>) -> Option<String> {
    if input.position == Position::Key { TITLE.read(input) } else { Verbatim.read(input) }
}

/// One of these words, in any case.
pub struct Choice<T: 'static>(pub &'static [(&'static str, T)]);

impl<T: Copy + PartialEq> Format for Choice<T> {
    type Value = T;

    fn read(&self, input: &mut Input<'_>) -> Option<T> {
        let written = lookup_word(input)?;
        let folded = fold_name(&written);
        let Some((name, value)) = self.0.iter().find(|(name, _)| *name == folded) else {
            let names: Vec<_> = self.0.iter().map(|(name, _)| *name).collect();
            let hint = did_you_mean(&written, names.iter().copied());
            return input.invalid(format!("must be one of {}, not `{written}`{hint}", names.join(", ")));
        };
        if *name != written {
            input.replace_with(toml_string(name));
        }
        Some(*value)
    }

    fn write(&self, value: &T) -> ExportedValue {
        let (name, _) = self.0.iter().find(|(_, known)| known == value).expect("every value has a word");
        ExportedValue::text(name)
    }

    fn shape(&self) -> Shape {
        Shape::Choice(self.0.iter().map(|(name, _)| *name).collect())
    }
}

/// The name of a table in this section, in any case. The table must exist.
pub struct Reference(pub &'static str);

impl Format for Reference {
    type Value = String;

    fn read(&self, input: &mut Input<'_>) -> Option<String> {
        let written = lookup_word(input)?;
        let name = fold_name(&written);
        if name != written {
            input.replace_with(toml_string(&name));
        }
        input.require(Requirement::NamedTable { section: self.0, name: name.clone() });
        Some(name)
    }

    fn write(&self, name: &String) -> ExportedValue {
        ExportedValue::text(name)
    }

    fn shape(&self) -> Shape {
        Shape::Reference(self.0)
    }
}
