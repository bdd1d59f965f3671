//! Validates sizes and characters. An error names the field and never repeats its content.

use std::borrow::Cow;
use std::collections::BTreeMap;

use holdfast_base::limits;

use crate::session::Rejection;
use crate::session::content::Rich;
use crate::session::event::ActionCommand::Run;
use crate::session::event::{
    ActionCommand, Actor, Consult, Correction, Notice, Park, SessionInit, TAGS_MAX, TagChange,
};
use crate::session::input::{Act, ActRequest, BotAct};
use crate::session::outbound::BOT_ACTS;
use crate::session::sanitize::is_shared;
use crate::session::{language, reference};

const EMPTY: &str = "is empty";
const CONTROLS: &str = "contains control characters";

/// How many times its limit an input may be and still be normalized, which can shorten it.
const NORMALIZED_UP_TO: usize = 8;

/// The size of an action's arguments or result before the decision rejects or cuts it.
const ACTION_INPUT_BYTES_MAX: usize = 256 * 1024;

impl Act {
    /// Checks sizes only, without reading the content, so that it can run before anything that does.
    ///
    /// # Errors
    /// [`Rejection::TooLarge`], with the field and its limit.
    pub fn check_size(&self) -> Result<(), Rejection> {
        Sizes { slack: 1 }.act(self)
    }

    /// Whether it is too large to be worth normalizing.
    pub(super) fn is_far_too_large(&self) -> bool {
        Sizes { slack: NORMALIZED_UP_TO }.act(self).is_err()
    }
}

/// The input, if it is small enough to be masked. Nobody would receive the rejection of a response that the
/// node fetched itself, so an oversized bot turn fails and oversized userdata from a webhook is dropped.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other oversized act is rejected")]
pub(crate) fn bounded(request: &ActRequest) -> Result<Cow<'_, ActRequest>, Rejection> {
    let Err(rejection) = request.act.check_size() else { return Ok(Cow::Borrowed(request)) };
    let act = match &request.act {
        Act::Turn { party, seq, .. } if request.by == Actor::System => {
            Act::Turn { party: *party, seq: *seq, acts: Vec::new(), done: Some("failed".into()) }
        }
        Act::Answer { seq, result, keep } => {
            // The customer's keys and the others are stored as separate events.
            let (shared, other) = keep.clone().into_iter().partition(|(key, _)| is_shared(key));
            let fits = |part: &BTreeMap<String, String>| Sizes { slack: 1 }.data(part).is_ok();
            let keep = [shared, other].into_iter().filter(fits).flatten().collect();
            Act::Answer { seq: *seq, result: result.clone(), keep }
        }
        _ => return Err(rejection),
    };
    Ok(Cow::Owned(ActRequest { by: request.by.clone(), id: request.id.clone(), after: request.after, act }))
}

/// Size limits, each multiplied by `slack`.
pub(super) struct Sizes {
    slack: usize,
}

impl Sizes {
    fn act(&self, act: &Act) -> Result<(), Rejection> {
        act.email().iter().try_for_each(|(_, email)| self.email(email))?;
        match act {
            Act::Create { init, customer, text } => {
                customer.iter().try_for_each(|nick| self.name("nick", nick, limits::NICK_CHARS))?;
                text.iter().try_for_each(|text| self.text("text", text))?;
                self.session_init(init)
            }
            Act::Join { nick, .. } => self.name("nick", nick, limits::NICK_CHARS),
            Act::Upload { message, .. } => self.text("id", &message.0),
            Act::Send { text, rich, .. } | Act::Reply { text, rich, .. } => {
                self.text("text", text)?;
                rich.iter().try_for_each(|rich| self.rich(rich))
            }
            Act::Notice { notice, .. } | Act::GuardedNotice { notice } => self.notice(notice),
            Act::Typing { preview, .. } => preview.iter().try_for_each(|text| self.text("preview", text)),
            Act::Data { set, remove } => {
                self.at_most("data", remove.len(), limits::DATA_KEYS)?;
                self.data(set)
            }
            Act::Conclude { disposition, note }
            | Act::Dismiss { disposition, note, .. }
            | Act::Correct(Correction::Complete { disposition, note, .. }) => {
                disposition.iter().try_for_each(|code| self.name("disposition", code, limits::NAME_CHARS))?;
                note.iter().try_for_each(|note| self.text("note", note))
            }
            Act::Note { text } | Act::Mention { text, .. } | Act::Correct(Correction::LateNote { text }) => {
                self.text("note", text)
            }
            Act::Disposition { code } => self.name("disposition", code, limits::NAME_CHARS),
            Act::Answer { keep, .. } => self.data(keep),
            Act::Turn { acts, .. } => {
                self.at_most("acts", acts.len(), BOT_ACTS)?;
                acts.iter().try_for_each(|act| self.bot_act(act))
            }
            Act::Consult(Consult { note, .. }) | Act::Park(Park { note, .. }) => {
                note.iter().try_for_each(|note| self.text("note", note))
            }
            Act::Tags(change) | Act::Correct(Correction::LateTags(change)) => self.tags(change),
            Act::AddDeliveryTarget(target) => self.delivery_target(target),
            Act::ReceiveChannelEvent(event) => self.channel_event(event),
            Act::StartOnChannel(start) | Act::Correct(Correction::Reopen { start, .. }) => {
                self.start_on_channel(start)
            }
            Act::AttachmentStored(stored) => self.name("name", &stored.name, limits::NAME_CHARS),
            Act::Action(Run { action, arguments }) => self.action("arguments", &[action, arguments]),
            Act::Action(ActionCommand::Report { result, .. }) => self.action("result", &[result]),
            Act::Action(_)
            | Act::RemoveDeliveryTarget(_)
            | Act::RecordDelivery(_)
            | Act::Resend { .. }
            | Act::AttachmentFailed(_)
            | Act::Retract { .. }
            | Act::Redact { .. }
            | Act::ResolveFollowUp(_)
            | Act::StopForErasure
            | Act::Seen
            | Act::Assign { .. }
            | Act::Leave { .. }
            | Act::Remove { .. }
            | Act::Close
            | Act::Accept { .. }
            | Act::Decline { .. }
            | Act::Transfer { .. }
            | Act::Identified(_)
            | Act::EndConsult { .. }
            | Act::Pull(_)
            | Act::Correct(Correction::Link(_) | Correction::Merge(_) | Correction::LinkCopy { .. })
            | Act::RemoveFile { .. } => Ok(()),
        }
    }

    pub(super) fn session_init(&self, init: &SessionInit) -> Result<(), Rejection> {
        self.at_most("contact", init.contact.len(), limits::CONTACT_KEYS)?;
        init.contact.keys().try_for_each(|key| self.name("contact key", key, limits::DATA_KEY_BYTES))?;
        self.at_most("contact", measure(init.contact.iter()).1, limits::CONTACT_BYTES)?;
        self.data(&init.data)
    }

    pub(super) fn notice(&self, notice: &Notice) -> Result<(), Rejection> {
        match notice {
            Notice::Url(url) => self.at_most("url", url.len(), limits::URL_BYTES),
            Notice::Custom { name, data } => {
                self.name("name", name, limits::NICK_CHARS)?;
                self.at_most("data", name.len() + data.len(), limits::TEXT_BYTES)
            }
            Notice::File { name, mime, .. } => {
                self.name("name", name, limits::NAME_CHARS)?;
                self.name("mime", mime, limits::NAME_CHARS)
            }
            Notice::Nick(nick) => self.name("nick", nick, limits::NICK_CHARS),
            Notice::Read(_) => Ok(()),
        }
    }

    pub(super) fn data(&self, set: &BTreeMap<String, String>) -> Result<(), Rejection> {
        self.at_most("data", set.len(), limits::DATA_KEYS)?;
        set.keys().try_for_each(|key| self.at_most("data key", key.len(), limits::DATA_KEY_BYTES))?;
        self.at_most("data", measure(set.iter()).1, limits::DATA_BYTES)
    }

    fn bot_act(&self, act: &BotAct) -> Result<(), Rejection> {
        match act {
            BotAct::Say(text) => self.text("say", text),
            BotAct::Show(text, rich) => self.text("say", text).and_then(|()| self.rich(rich)),
            BotAct::Set(set) => self.data(set),
            BotAct::Tags(change) => self.tags(change),
            BotAct::Propose(it) => self.action("arguments", &[&it.action, &it.arguments, &it.extra]),
        }
    }

    fn action(&self, field: &'static str, texts: &[&String]) -> Result<(), Rejection> {
        self.at_most(field, texts.iter().map(|text| text.len()).sum(), ACTION_INPUT_BYTES_MAX)
    }

    pub(super) fn tags(&self, change: &TagChange) -> Result<(), Rejection> {
        self.at_most("tags", change.add.len().max(change.remove.len()), TAGS_MAX)?;
        change.add.iter().chain(&change.remove).try_for_each(|tag| self.name("tag", tag, limits::NAME_CHARS))
    }

    pub(super) fn rich(&self, rich: &Rich) -> Result<(), Rejection> {
        let mut bytes = 0;
        rich.clone().texts(|text| bytes += text.len());
        self.at_most(if rich.answer().is_some() { "answer" } else { "content" }, bytes, limits::CONTENT_BYTES)
    }

    pub(super) fn text(&self, field: &'static str, text: &str) -> Result<(), Rejection> {
        self.at_most(field, text.len(), limits::TEXT_BYTES)
    }

    pub(super) fn name(&self, field: &'static str, name: &str, chars: usize) -> Result<(), Rejection> {
        self.at_most(field, name.chars().take(chars * self.slack + 1).count(), chars)
    }

    pub(super) fn at_most(&self, field: &'static str, actual: usize, limit: usize) -> Result<(), Rejection> {
        size(field, actual.div_ceil(self.slack), limit)
    }
}

/// Validates a message or note.
pub(crate) fn text(field: &'static str, text: &str) -> Result<(), Rejection> {
    size(field, text.len(), limits::TEXT_BYTES)?;
    if text.is_empty() {
        return Err(Rejection::Malformed { field, wants: EMPTY });
    }
    no_controls(field, text)
}

/// Validates a typing preview, which may be empty.
pub(crate) fn preview(preview: &str) -> Result<(), Rejection> {
    if preview.is_empty() { Ok(()) } else { text("preview", preview) }
}

pub(crate) fn nick(nick: &str) -> Result<(), Rejection> {
    name("nick", nick, limits::NICK_CHARS)
}

/// Validates a single-line name of at most `chars` characters.
pub(crate) fn name(field: &'static str, name: &str, chars: usize) -> Result<(), Rejection> {
    // A character has at most 4 bytes, so huge inputs are rejected without counting.
    if name.len() > chars * 4 || name.chars().count() > chars {
        return Err(Rejection::TooLarge { field, limit: chars as u64 });
    }
    let wants = if name.is_empty() { EMPTY } else { CONTROLS };
    let fits = !name.is_empty() && !name.chars().any(char::is_control);
    if fits { Ok(()) } else { Err(Rejection::Malformed { field, wants }) }
}

pub(crate) fn notice(notice: &Notice) -> Result<(), Rejection> {
    match notice {
        Notice::Url(url) => {
            size("url", url.len(), limits::URL_BYTES)?;
            let web = url.starts_with("https://") || url.starts_with("http://");
            if !web || url.chars().any(|c| c.is_control() || c.is_whitespace()) {
                return Err(Rejection::Malformed {
                    field: "url",
                    wants: "must start with https:// or http:// and contain no spaces",
                });
            }
            Ok(())
        }
        Notice::Custom { name: label, data } => {
            name("name", label, limits::NICK_CHARS)?;
            size("data", label.len() + data.len(), limits::TEXT_BYTES)?;
            no_controls("data", data)
        }
        Notice::File { file, name: label, mime, .. } => {
            name("file", file, limits::NAME_CHARS)?;
            name("name", label, limits::NAME_CHARS)?;
            name("mime", mime, limits::NAME_CHARS)
        }
        Notice::Nick(label) => nick(label),
        Notice::Read(_) => Ok(()),
    }
}

/// Validates a change to the userdata `old`, including its size afterwards.
pub(crate) fn data(
    old: &BTreeMap<String, String>,
    set: &BTreeMap<String, String>,
    remove: &[String],
) -> Result<(), Rejection> {
    size("data", remove.len(), limits::DATA_KEYS)?;
    for (key, value) in set {
        size("data key", key.len(), limits::DATA_KEY_BYTES)?;
        name("data key", key, limits::DATA_KEY_BYTES)?;
        no_controls("data", value)?;
    }
    let kept = old.iter().filter(|(key, _)| !set.contains_key(*key) && !remove.contains(key));
    let all = kept.chain(set.iter().filter(|(key, _)| !remove.contains(key)));
    // The short values that the server adds by itself take no room from clients.
    let is_automatic =
        |key: &str, value: &str| [reference::KEY, language::FOUND].contains(&key) && value.len() <= 20;
    let (keys, bytes) = measure(all.filter(|(key, value)| !is_automatic(key, value)));
    size("data", keys, limits::DATA_KEYS)?;
    size("data", bytes, limits::DATA_BYTES)
}

/// Validates contact attributes.
pub(crate) fn contact(contact: &BTreeMap<String, String>) -> Result<(), Rejection> {
    for (key, value) in contact {
        name("contact key", key, limits::DATA_KEY_BYTES)?;
        no_controls("contact", value)?;
    }
    let (keys, bytes) = measure(contact.iter());
    size("contact", keys, limits::CONTACT_KEYS)?;
    size("contact", bytes, limits::CONTACT_BYTES)
}

fn measure<'a>(pairs: impl Iterator<Item = (&'a String, &'a String)>) -> (usize, usize) {
    pairs.fold((0, 0), |(keys, bytes), (key, value)| (keys + 1, bytes + key.len() + value.len()))
}

fn size(field: &'static str, actual: usize, limit: usize) -> Result<(), Rejection> {
    if actual > limit { Err(Rejection::TooLarge { field, limit: limit as u64 }) } else { Ok(()) }
}

fn no_controls(field: &'static str, value: &str) -> Result<(), Rejection> {
    if forbidden(value) { Err(Rejection::Malformed { field, wants: CONTROLS }) } else { Ok(()) }
}

/// Whether the text has a control character other than tab, line feed and carriage return. Works on bytes:
/// U+0080 to U+009F are C2 followed by a byte below A0, and all other control characters are one byte.
pub(super) fn forbidden(text: &str) -> bool {
    let bytes = text.as_bytes();
    let low = bytes.iter().fold(false, |found, byte| {
        found | (*byte < 0x20 && !matches!(byte, b'\n' | b'\t' | b'\r')) | (*byte == 0x7f)
    });
    low || bytes.windows(2).any(|pair| pair[0] == 0xc2 && pair[1] < 0xa0)
}
