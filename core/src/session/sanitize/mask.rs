//! Hides in what is asked everything that a service's masks hit, before any of it becomes an event. Every act comes by here, whoever asks,
//! and a new one does not compile before somebody says what of it is text.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::{Text, TextField};
use crate::limits;
use crate::masking::{Keys, Masked, Masks};
use crate::session::Draft;
use crate::session::input::ActRequest;

/// What was hidden in an event.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Hidden {
    /// In how many places.
    pub places: u32,
    /// The text of a message with what staff who are here may see for a while. Never stored.
    pub live: Option<String>,
}

/// What was hidden in an act.
#[derive(Default)]
pub(crate) struct Found(Vec<(TextField, Hidden)>);

/// Hides in one text after the other.
struct Hiding<'a> {
    masks: &'a Masks,
    found: Found,
}

/// What is asked, with everything hidden that the masks hit.
pub(crate) fn ask<'a>(ask: &'a ActRequest, masks: &Masks) -> (Cow<'a, ActRequest>, Found) {
    if masks.is_empty() {
        return (Cow::Borrowed(ask), Found::default());
    }
    let (mut shown, mut hiding) = (ask.clone(), Hiding { masks, found: Found::default() });
    shown.act.texts_mut(|place, text| hiding.visit(place, text));
    (Cow::Owned(shown), hiding.found)
}

impl Found {
    /// In how many places the act was masked.
    pub(crate) fn places(&self) -> u32 {
        self.0.iter().map(|(_, hidden)| hidden.places).sum()
    }

    /// Says in the events what was hidden in each.
    pub(crate) fn tell(mut self, drafts: &mut [Draft]) {
        for draft in &mut *drafts {
            let place = draft.what.properties().text;
            if let Some(at) = self.0.iter().position(|(found, _)| Some(*found) == place) {
                draft.hidden = self.0.swap_remove(at).1;
            }
        }
        // A repeat is compared with the first event: it says what no other does.
        if let Some(first) = drafts.first_mut() {
            first.hidden.places += self.places();
        }
    }
}

impl Hiding<'_> {
    fn visit(&mut self, place: TextField, text: Text<'_>) {
        match text {
            Text::Line(text)
            | Text::Lines(text)
            | Text::Url(text)
            | Text::Data(text)
            | Text::Verbatim(text) => {
                self.text(place, text);
            }
            // A preview is never stored, so nothing is counted. It may end in the first half of a number.
            Text::Preview(preview) => {
                if let Cow::Owned(shown) = self.masks.hide_unfinished(preview) {
                    *preview = shown;
                }
            }
            Text::Rich(rich) => rich.texts(|text| self.text(place, text)),
            Text::Attributes(map) => self.map(map, |_| (place, 0)),
            Text::Userdata(map) => self.map(map, |key| (place.for_keys([key]), namespace(key))),
            Text::RemovedKeys(keys) => self.removals(keys),
        }
    }

    /// Masks keys and values. `of` gives the event of a key, and how many of its first bytes must stay.
    fn map(&mut self, map: &mut BTreeMap<String, String>, of: impl Fn(&str) -> (TextField, usize)) {
        let mut keys = Keys::default();
        for (mut key, mut value) in std::mem::take(map) {
            let (place, fixed) = of(&key);
            if let Some(shown) = self.record(place, self.masks.hide_value(&key, &value)) {
                value = shown;
            }
            if let Some(shown) = self.record(place, self.masks.hide(&key[fixed..])) {
                key = keys.distinct(&key, format!("{}{shown}", &key[..fixed]));
            }
            map.insert(key, value);
        }
    }

    /// A key is removed under its masked name, and under its own, by which an earlier release stored it.
    fn removals(&mut self, remove: &mut Vec<String>) {
        for at in 0..remove.len() {
            let (fixed, name) = remove[at].split_at(namespace(&remove[at]));
            if name.len() > limits::DATA_KEY_BYTES || remove.len() >= limits::DATA_KEYS {
                continue;
            }
            let shown = self.record(TextField::Userdata.for_keys([fixed]), self.masks.hide(name));
            let shown = shown.map(|name| format!("{fixed}{name}")).filter(|key| !remove.contains(key));
            remove.extend(shown);
        }
    }

    fn text(&mut self, place: TextField, text: &mut String) {
        if let Some(shown) = self.record(place, self.masks.hide(text)) {
            *text = shown;
        }
    }

    /// Counts the matches and returns the masked text, if there were any.
    fn record(&mut self, place: TextField, masked: Masked<'_>) -> Option<String> {
        let Cow::Owned(shown) = masked.text else { return None };
        let places = u32::try_from(masked.hits.len()).unwrap_or(u32::MAX);
        let hidden = Hidden { places, live: masked.live.filter(|_| place == TextField::Message) };
        match self.found.0.iter_mut().find(|(known, _)| *known == place) {
            Some((_, known)) => known.places = known.places.saturating_add(hidden.places),
            None => self.found.0.push((place, hidden)),
        }
        Some(shown)
    }
}

/// The length of a userdata key's namespace, such as `customer.`.
fn namespace(key: &str) -> usize {
    key.find('.').map_or(0, |dot| dot + 1)
}
