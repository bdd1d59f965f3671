//! The customer's language: the one lookup, and the userdata that it reads. `decide/language.rs` detects it.

use std::collections::BTreeMap;

use crate::session::Session;

/// The userdata with the language that the chat page or an agent chose.
pub const CHOSEN_KEY: &str = "customer.language";
/// The userdata that equals [`CHOSEN_KEY`] while nobody has chosen that, as with the browser's language.
pub const GUESS_KEY: &str = "customer.language_guess";
/// The contact attribute with the language.
pub const CONTACT_ATTRIBUTE: &str = "language";
/// The userdata with the linked contact's language, the thread's, or the detected one.
pub const DETECTED_KEY: &str = "system.language";
/// The userdata with the language of the sender's app. It is only a guess, so detection continues.
pub const LOCALE_KEY: &str = "system.locale";

type Values = BTreeMap<String, String>;

/// The language of a conversation with this userdata and these contact attributes; empty if it is unknown.
#[must_use]
pub fn resolve<'a>(data: &'a Values, contact: &'a Values) -> &'a str {
    non_empty(data, CHOSEN_KEY)
        .or_else(|| inferred(data, contact))
        .or_else(|| data.get(LOCALE_KEY))
        .map_or("", String::as_str)
}

/// The same without the guess from the sender's app or browser.
#[must_use]
pub fn known<'a>(data: &'a Values, contact: &'a Values) -> Option<&'a String> {
    non_empty(data, CHOSEN_KEY).filter(|_| guessed(data).is_none()).or_else(|| inferred(data, contact))
}

/// The userdata that passes the browser's language on as a guess; empty if the language is known.
#[must_use]
pub fn inherited_guess(data: &Values, contact: &Values) -> Values {
    let guess = guessed(data).filter(|_| known(data, contact).is_none());
    guess
        .into_iter()
        .flat_map(|tag| [CHOSEN_KEY, GUESS_KEY].map(|key| (key.to_owned(), tag.clone())))
        .collect()
}

fn guessed(data: &Values) -> Option<&String> {
    non_empty(data, GUESS_KEY).filter(|guess| data.get(CHOSEN_KEY) == Some(*guess))
}

fn inferred<'a>(data: &'a Values, contact: &'a Values) -> Option<&'a String> {
    non_empty(contact, CONTACT_ATTRIBUTE).or_else(|| non_empty(data, DETECTED_KEY))
}

fn non_empty<'a>(values: &'a Values, key: &str) -> Option<&'a String> {
    values.get(key).filter(|value| !value.is_empty())
}

impl Session {
    /// The customer's language; empty if it is unknown.
    #[must_use]
    pub fn language(&self) -> &str {
        self.init.as_ref().map_or("", |init| resolve(&self.data, &init.contact_attributes))
    }

    /// The same without the guess from the sender's app or browser.
    pub(crate) fn known_language(&self) -> Option<&String> {
        known(&self.data, &self.init.as_ref()?.contact_attributes)
    }

    /// The value of [`CHOSEN_KEY`], if it is only a guess.
    pub(crate) fn guessed_language(&self) -> Option<&String> {
        guessed(&self.data)
    }
}
