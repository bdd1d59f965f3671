//! Hides in what is asked everything that a service's masks hit, before any of it becomes an event. Every act comes by here, whoever asks,
//! and a new one does not compile before somebody says what of it is text.

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::limits;
use crate::masking::{Keys, Masked, Masks};
use crate::session::Draft;
use crate::session::event::{EventKind, Notice};
use crate::session::input::{Act, ActRequest, BotAct};

/// What was hidden in an event.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Hidden {
    /// In how many places.
    pub places: u32,
    /// The text of a message with what staff who are here may see for a while. Never stored.
    pub live: Option<String>,
}

/// The event that a text goes into.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TextField {
    SessionInit,
    Party,
    Message,
    /// Beside the text of a message.
    Beside,
    Notice,
    /// Userdata: what the customer sees is an event of its own.
    Data {
        shared: bool,
    },
    Note,
    Disposition,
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
    hiding.act(&mut shown.act);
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
            let place = place(&draft.what);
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
    fn act(&mut self, act: &mut Act) {
        match act {
            Act::Create { birth, customer, text } => {
                self.map(&mut birth.contact, |_| (TextField::SessionInit, 0));
                self.map(&mut birth.data, |key| (TextField::SessionInit, namespace(key)));
                customer.iter_mut().for_each(|nick| self.text(TextField::Party, nick));
                text.iter_mut().for_each(|text| self.text(TextField::Message, text));
            }
            Act::Join { nick, .. } => self.text(TextField::Party, nick),
            Act::Send { text, rich, .. } => {
                self.text(TextField::Message, text);
                rich.iter_mut().for_each(|rich| rich.texts(|text| self.text(TextField::Beside, text)));
            }
            Act::Notice { notice, .. } => self.notice(notice),
            // Never stored, and half a number is not yet one.
            Act::Typing { preview, .. } => preview.iter_mut().for_each(|preview| {
                if let Cow::Owned(shown) = self.masks.hide_unfinished(preview) {
                    *preview = shown;
                }
            }),
            Act::Data { set, remove } => {
                self.data(set);
                self.removals(remove);
            }
            Act::Conclude { disposition, note } => {
                disposition.iter_mut().for_each(|code| self.text(TextField::Disposition, code));
                note.iter_mut().for_each(|text| self.text(TextField::Note, text));
            }
            Act::Note { text } => self.text(TextField::Note, text),
            Act::Disposition { code } => self.text(TextField::Disposition, code),
            Act::Answer { keep, .. } => self.data(keep),
            Act::Turn { acts, .. } => acts.iter_mut().for_each(|act| match act {
                BotAct::Say(text) => self.text(TextField::Beside, text),
                BotAct::Show(text, rich) => {
                    self.text(TextField::Beside, text);
                    rich.texts(|text| self.text(TextField::Beside, text));
                }
                BotAct::Set(set) => self.data(set),
            }),
            Act::Leave { .. }
            | Act::Remove { .. }
            | Act::Close
            | Act::Accept { .. }
            | Act::Decline { .. }
            | Act::Transfer { .. }
            | Act::RemoveFile { .. } => {}
        }
    }

    fn notice(&mut self, notice: &mut Notice) {
        match notice {
            Notice::Url(text) | Notice::Nick(text) => self.text(TextField::Notice, text),
            Notice::Custom { name, data } => {
                self.text(TextField::Notice, name);
                self.text(TextField::Notice, data);
            }
            // The id of the file in its store is no text that a person wrote.
            Notice::File { name, mime, .. } => {
                self.text(TextField::Notice, name);
                self.text(TextField::Notice, mime);
            }
            Notice::Read(_) => {}
        }
    }

    fn data(&mut self, set: &mut BTreeMap<String, String>) {
        self.map(set, |key| (TextField::Data { shared: is_shared(key) }, namespace(key)));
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
            let shown = self.record(TextField::Data { shared: is_shared(fixed) }, self.masks.hide(name));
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

/// Whether customers see this key of the userdata.
pub(crate) fn is_shared(key: &str) -> bool {
    key.starts_with("customer.")
}

/// Which texts of an act went into an event.
fn place(what: &EventKind) -> Option<TextField> {
    match what {
        EventKind::Created(_) => Some(TextField::SessionInit),
        // Nicknames of staff are those of the configuration.
        EventKind::Joined(party) => party.agent.is_none().then_some(TextField::Party),
        EventKind::Message { .. } => Some(TextField::Message),
        EventKind::Notice(_) => Some(TextField::Notice),
        EventKind::Data { set, .. } => Some(TextField::Data { shared: set.keys().any(|key| is_shared(key)) }),
        EventKind::Note { .. } => Some(TextField::Note),
        EventKind::Disposition { .. } => Some(TextField::Disposition),
        _ => None,
    }
}
