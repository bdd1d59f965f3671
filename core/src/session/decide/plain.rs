//! What people typed and pasted, taken as they meant it before it is judged: line breaks of any kind, characters that nobody sees. Every act
//! comes by here, whoever asks. Never refuses anything.

use std::collections::BTreeMap;

use crate::session::event::Notice;
use crate::session::input::{Act, BotAct};
use crate::words::typed::{line, lines};

impl Act {
    /// The act as its sender meant it.
    #[must_use]
    pub fn plain(mut self) -> Self {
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
                rich.iter_mut().for_each(|rich| rich.texts(many));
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
                    rich.texts(many);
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
                many(data);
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
    map.values_mut().for_each(many);
}
