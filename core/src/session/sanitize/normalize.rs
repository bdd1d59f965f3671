//! Normalizes every act before it is checked. Text that people read gets uniform line breaks and loses
//! control characters. Data for programs is kept byte for byte, unless it contains a character that cannot be
//! stored.

use std::collections::BTreeMap;

use super::validate::forbidden;
use crate::masking::is_json;
use crate::session::content::Rich;
use crate::session::event::Notice;
use crate::session::input::{Act, BotAct};
use crate::text::normalize::{line, lines};

impl Act {
    /// The normalized act. One that is far too large is returned unread, to be rejected by its size.
    #[must_use]
    pub fn plain(mut self) -> Self {
        if self.is_far_too_large() {
            return self;
        }
        match &mut self {
            Self::Create { birth, customer, text } => {
                values(&mut birth.contact);
                values(&mut birth.data);
                customer.iter_mut().for_each(one);
                text.iter_mut().for_each(many);
            }
            Self::Join { nick, .. } => one(nick),
            Self::Send { text, rich, .. } => {
                many(text);
                rich.iter_mut().for_each(|rich| beside(rich));
            }
            Self::Note { text } => many(text),
            Self::Notice { notice, .. } => notice.plain(),
            Self::Typing { preview, .. } => preview.iter_mut().for_each(many),
            Self::Data { set, .. } => values(set),
            Self::Conclude { disposition, note } => {
                disposition.iter_mut().for_each(one);
                note.iter_mut().for_each(many);
            }
            Self::Disposition { code } => one(code),
            Self::Answer { keep, .. } => values(keep),
            Self::Turn { acts, .. } => acts.iter_mut().for_each(|act| match act {
                BotAct::Say(text) => many(text),
                BotAct::Show(text, rich) => {
                    many(text);
                    beside(rich);
                }
                BotAct::Set(set) => values(set),
            }),
            Self::Leave { .. }
            | Self::Remove { .. }
            | Self::Close
            | Self::Accept { .. }
            | Self::Decline { .. }
            | Self::Transfer { .. }
            | Self::RemoveFile { .. } => {}
        }
        self
    }
}

impl Notice {
    /// Makes the notice what its sender meant.
    pub fn plain(&mut self) {
        match self {
            Self::Url(url) => address(url),
            Self::Custom { name, data } => {
                one(name);
                storable(data);
            }
            Self::File { name, .. } => one(name),
            Self::Nick(nick) => one(nick),
            Self::Read(_) => {}
        }
    }
}

/// An address is pasted with the spaces around it, and phones begin it with a capital.
fn address(url: &mut String) {
    let mut plain: String = url.trim().chars().filter(|c| !c.is_control()).collect();
    if let Some(end) = plain.find("://") {
        plain[..end].make_ascii_lowercase();
    }
    *url = plain;
}

fn one(text: &mut String) {
    if let std::borrow::Cow::Owned(plain) = line(text) {
        *text = plain;
    }
}

fn many(text: &mut String) {
    if let std::borrow::Cow::Owned(plain) = lines(text) {
        *text = plain;
    }
}

fn values(map: &mut BTreeMap<String, String>) {
    map.values_mut().for_each(storable);
}

fn beside(rich: &mut Rich) {
    let has_json = matches!(rich, Rich::Attributes(_));
    rich.texts(|text| if has_json && is_json(text) { storable(text) } else { many(text) });
}

/// Replaces the control characters that cannot be stored. In JSON they are escaped, so its value is the same.
fn storable(data: &mut String) {
    if !forbidden(data) {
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
