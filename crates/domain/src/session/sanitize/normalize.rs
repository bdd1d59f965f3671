//! Normalizes every act before it is checked. Text that people read gets uniform line breaks and loses
//! control characters. Data for programs is kept byte for byte, unless it contains a character that cannot be
//! stored.

use std::borrow::Cow;

use holdfast_text::masking::is_json;
use holdfast_text::normalize::{multiline, single_line};
use serde_json::{Map, Value};

use super::Text;
use super::validate::has_control_character;
use crate::session::content::{RichPart, Template};
use crate::session::event::Notice;
use crate::session::input::Act;

impl Act {
    /// The normalized act. One that is far too large is returned unread, to be rejected by its size.
    #[must_use]
    pub fn normalized(mut self) -> Self {
        if !self.is_too_large_to_normalize() {
            self.texts_mut(|_, text| normalize(text));
        }
        self
    }

    /// Passes every text that the sender wrote to `edit`, except the keys of data. An act that is far too large
    /// stays unread.
    pub fn edit_texts(&mut self, edit: fn(&mut String)) {
        if self.is_too_large_to_normalize() {
            return;
        }
        self.texts_mut(|_, text| match text {
            Text::SingleLine(text)
            | Text::Multiline(text)
            | Text::TypingPreview(text)
            | Text::Url(text)
            | Text::Data(text)
            | Text::Verbatim(text) => edit(text),
            Text::Rich(rich) => rich.for_each_text(edit),
            Text::Attributes(map) | Text::Userdata(map) => map.values_mut().for_each(edit),
            Text::RemovedKeys(_) => {}
        });
    }
}

impl Notice {
    /// Normalizes the notice's texts.
    pub fn normalize(&mut self) {
        self.texts_mut(normalize);
    }
}

fn normalize(text: Text<'_>) {
    match text {
        Text::SingleLine(text) => rewrite(text, single_line),
        Text::Multiline(text) | Text::TypingPreview(text) => rewrite(text, multiline),
        Text::Url(url) => normalize_url(url),
        Text::Data(data) => make_storable(data),
        Text::Rich(RichPart::Template(template)) => {
            template
                .values
                .iter_mut()
                .for_each(|value| *value = Template::collapse_whitespace(&multiline(value)));
        }
        Text::Rich(rich) => {
            let has_json = matches!(rich, RichPart::Attributes(_));
            rich.for_each_text(|text| {
                if has_json && is_json(text) { make_storable(text) } else { rewrite(text, multiline) }
            });
        }
        Text::Attributes(map) | Text::Userdata(map) => map.values_mut().for_each(make_storable),
        Text::Verbatim(_) | Text::RemovedKeys(_) => {}
    }
}

/// URLs are pasted with surrounding spaces, and phones capitalize their first letter.
fn normalize_url(url: &mut String) {
    let mut normalized: String = url.trim().chars().filter(|c| !c.is_control()).collect();
    if let Some(end) = normalized.find("://") {
        normalized[..end].make_ascii_lowercase();
    }
    *url = normalized;
}

fn rewrite(text: &mut String, transform: impl Fn(&str) -> Cow<'_, str>) {
    if let Cow::Owned(changed) = transform(text) {
        *text = changed;
    }
}

/// The stored text of an action's parsed arguments.
pub(in crate::session) fn canonical_arguments(arguments: Map<String, Value>) -> String {
    let mut text = Value::Object(arguments).to_string();
    make_storable(&mut text);
    text
}

/// Replaces the control characters that cannot be stored. In JSON they are escaped, so its value is the same.
pub(in crate::session) fn make_storable(data: &mut String) {
    if !has_control_character(data) {
        return;
    }
    let in_json = is_json(data);
    let mut kept = String::with_capacity(data.len());
    for c in data.chars() {
        match c {
            c if !c.is_control() || matches!(c, '\t' | '\n' | '\r') => kept.push(c),
            c if in_json => kept.push_str(&format!("\\u{:04x}", u32::from(c))),
            '\u{b}' | '\u{c}' | '\u{85}' => kept.push('\n'),
            _ => {}
        }
    }
    *data = kept;
}
