//! The customer's language: the one lookup, and the userdata that it reads. `decide/language.rs` detects it.

use std::collections::BTreeMap;

use crate::session::Session;

/// The userdata with the language that the chat page or an agent chose.
pub const CHOSEN: &str = "customer.language";
/// The contact attribute with the language.
pub const ATTRIBUTE: &str = "language";
/// The userdata with the linked contact's language, the thread's, or the detected one.
pub const FOUND: &str = "system.language";
/// The userdata with the language of the sender's app. It is only a guess, so detection continues.
pub const LOCALE: &str = "system.locale";

type Values = BTreeMap<String, String>;

/// The language of a conversation with this userdata and these contact attributes; empty if it is unknown.
#[must_use]
pub fn of<'a>(data: &'a Values, contact: &'a Values) -> &'a str {
    known(data, contact).or_else(|| data.get(LOCALE)).map_or("", String::as_str)
}

fn known<'a>(data: &'a Values, contact: &'a Values) -> Option<&'a String> {
    let given = |values: &'a Values, key: &str| values.get(key).filter(|value| !value.is_empty());
    given(data, CHOSEN).or_else(|| given(contact, ATTRIBUTE)).or_else(|| given(data, FOUND))
}

impl Session {
    /// The customer's language; empty if it is unknown.
    #[must_use]
    pub fn language(&self) -> &str {
        self.init.as_ref().map_or("", |init| of(&self.data, &init.contact))
    }

    /// The same without the guess from the sender's app.
    pub(crate) fn known_language(&self) -> Option<&String> {
        known(&self.data, &self.init.as_ref()?.contact)
    }
}
