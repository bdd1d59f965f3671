//! Validates sizes and characters. An error names the field and never repeats its content.

use std::borrow::Cow;
use std::collections::BTreeMap;

use holdfast_base::limits;

use crate::session::Rejection;
use crate::session::content::RichPart;
use crate::session::event::ActionCommand::Run;
use crate::session::event::{
    ActionCommand, Actor, Consult, Correction, Notice, Park, SessionInit, TAGS_MAX, TagChange,
};
use crate::session::input::{Act, ActRequest, BotAct};
use crate::session::outbound::ACTS_PER_TURN_MAX;
use crate::session::sanitize::is_customer_visible_key;
use crate::session::{language, reference};

const EMPTY: &str = "is empty";
const CONTROLS: &str = "contains control characters";

/// How many times its limit an input may be and still be normalized, which can shorten it.
const NORMALIZE_SIZE_FACTOR_MAX: usize = 8;

/// The size of an action's arguments or result before the decision rejects or cuts it.
const ACTION_INPUT_BYTES_MAX: usize = 256 * 1024;

impl Act {
    /// Checks sizes only, without reading the content, so that it can run before anything that does.
    ///
    /// # Errors
    /// [`Rejection::TooLarge`], with the field and its limit.
    pub fn check_size(&self) -> Result<(), Rejection> {
        SizeLimits { factor: 1 }.check_act(self)
    }

    pub(super) fn is_too_large_to_normalize(&self) -> bool {
        SizeLimits { factor: NORMALIZE_SIZE_FACTOR_MAX }.check_act(self).is_err()
    }
}

/// The input, if it is small enough to be masked. Nobody would receive the rejection of a response that the
/// node fetched itself, so an oversized bot turn fails and oversized userdata from a webhook is dropped.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other oversized act is rejected")]
pub(crate) fn limit_size(request: &ActRequest) -> Result<Cow<'_, ActRequest>, Rejection> {
    let Err(rejection) = request.act.check_size() else { return Ok(Cow::Borrowed(request)) };
    let act = match &request.act {
        Act::BotTurn { party, seq, .. } if request.by == Actor::System => {
            Act::BotTurn { party: *party, seq: *seq, acts: Vec::new(), step_result: Some("failed".into()) }
        }
        Act::StepResponse { step_seq: seq, result, userdata } => {
            // The customer's keys and the others are stored as separate events.
            let (shared, other) =
                userdata.clone().into_iter().partition(|(key, _)| is_customer_visible_key(key));
            let fits = |part: &BTreeMap<String, String>| SizeLimits { factor: 1 }.check_data(part).is_ok();
            let userdata = [shared, other].into_iter().filter(fits).flatten().collect();
            Act::StepResponse { step_seq: *seq, result: result.clone(), userdata }
        }
        _ => return Err(rejection),
    };
    Ok(Cow::Owned(ActRequest {
        by: request.by.clone(),
        id: request.id.clone(),
        known_seq: request.known_seq,
        act,
    }))
}

/// Size limits, each multiplied by `factor`.
pub(super) struct SizeLimits {
    factor: usize,
}

impl SizeLimits {
    fn check_act(&self, act: &Act) -> Result<(), Rejection> {
        act.whole_email().iter().try_for_each(|(_, email)| self.check_email(email))?;
        match act {
            Act::Create { init, customer_nick: customer, first_message: text } => {
                customer.iter().try_for_each(|nick| self.check_name("nick", nick, limits::NICK_CHARS))?;
                text.iter().try_for_each(|text| self.check_text("text", text))?;
                self.check_init(init)
            }
            Act::Join { nick, .. } => self.check_name("nick", nick, limits::NICK_CHARS),
            Act::UploadStatus { message_id, .. } => self.check_text("id", &message_id.0),
            Act::Send { text, rich, .. } | Act::Reply { text, rich, .. } => {
                self.check_text("text", text)?;
                rich.iter().try_for_each(|rich| self.check_rich(rich))
            }
            Act::Notice { notice, .. } | Act::GuardedNotice { notice } => self.check_notice(notice),
            Act::Typing { preview, .. } => preview.iter().try_for_each(|it| self.check_text("preview", it)),
            Act::ChangeUserdata { set, remove } => {
                self.at_most("data", remove.len(), limits::USERDATA_KEYS_MAX)?;
                self.check_data(set)
            }
            Act::Conclude { disposition, note }
            | Act::Dismiss { disposition, note, .. }
            | Act::Correct(Correction::Complete { disposition, note, .. }) => {
                let check_code = |code: &String| self.check_name("disposition", code, limits::NAME_CHARS);
                disposition.iter().try_for_each(check_code)?;
                note.iter().try_for_each(|note| self.check_text("note", note))
            }
            Act::Note { text } | Act::Mention { text, .. } | Act::Correct(Correction::LateNote { text }) => {
                self.check_text("note", text)
            }
            Act::Disposition { code } => self.check_name("disposition", code, limits::NAME_CHARS),
            Act::StepResponse { userdata, .. } => self.check_data(userdata),
            Act::BotTurn { acts, .. } => {
                self.at_most("acts", acts.len(), ACTS_PER_TURN_MAX)?;
                acts.iter().try_for_each(|act| self.check_bot_act(act))
            }
            Act::Consult(Consult { note, .. }) | Act::Park(Park { note, .. }) => {
                note.iter().try_for_each(|note| self.check_text("note", note))
            }
            Act::ChangeTags(change) | Act::Correct(Correction::LateTags(change)) => self.check_tags(change),
            Act::AddDeliveryTarget(target) => self.check_target(target),
            Act::ReceiveChannelEvent(event) => self.check_event(event),
            Act::StartOnChannel(start) | Act::Correct(Correction::Reopen { start, .. }) => {
                self.check_start(start)
            }
            Act::AttachmentStored(stored) => self.check_name("name", &stored.name, limits::NAME_CHARS),
            Act::Action(Run { action, arguments }) => self.check_action("arguments", &[action, arguments]),
            Act::Action(ActionCommand::Report { result, .. }) => self.check_action("result", &[result]),
            Act::Action(_)
            | Act::RemoveDeliveryTarget(_)
            | Act::RecordDelivery(_)
            | Act::Resend { .. }
            | Act::AttachmentFailed(_)
            | Act::Retract { .. }
            | Act::Redact { .. }
            | Act::ResolveFollowUp(_)
            | Act::StopForErasure
            | Act::MarkSeen
            | Act::Assign { .. }
            | Act::Leave { .. }
            | Act::RemoveParty { .. }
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

    pub(super) fn check_init(&self, init: &SessionInit) -> Result<(), Rejection> {
        self.at_most("contact", init.contact_attributes.len(), limits::CONTACT_KEYS_MAX)?;
        init.contact_attributes
            .keys()
            .try_for_each(|key| self.check_name("contact key", key, limits::USERDATA_KEY_BYTES))?;
        self.at_most(
            "contact",
            count_keys_and_bytes(init.contact_attributes.iter()).1,
            limits::CONTACT_BYTES,
        )?;
        self.check_data(&init.data)
    }

    pub(super) fn check_notice(&self, notice: &Notice) -> Result<(), Rejection> {
        match notice {
            Notice::Url(url) => self.at_most("url", url.len(), limits::URL_BYTES),
            Notice::Custom { name, data } => {
                self.check_name("name", name, limits::NICK_CHARS)?;
                self.at_most("data", name.len() + data.len(), limits::TEXT_BYTES)
            }
            Notice::File { name, mime, .. } => {
                self.check_name("name", name, limits::NAME_CHARS)?;
                self.check_name("mime", mime, limits::NAME_CHARS)
            }
            Notice::NickChanged(nick) => self.check_name("nick", nick, limits::NICK_CHARS),
            Notice::Read(_) => Ok(()),
        }
    }

    pub(super) fn check_data(&self, set: &BTreeMap<String, String>) -> Result<(), Rejection> {
        self.at_most("data", set.len(), limits::USERDATA_KEYS_MAX)?;
        set.keys().try_for_each(|key| self.at_most("data key", key.len(), limits::USERDATA_KEY_BYTES))?;
        self.at_most("data", count_keys_and_bytes(set.iter()).1, limits::USERDATA_BYTES)
    }

    fn check_bot_act(&self, act: &BotAct) -> Result<(), Rejection> {
        match act {
            BotAct::SendText(text) => self.check_text("say", text),
            BotAct::SendContent(text, rich) => {
                self.check_text("say", text).and_then(|()| self.check_rich(rich))
            }
            BotAct::SetUserdata(set) => self.check_data(set),
            BotAct::ChangeTags(change) => self.check_tags(change),
            BotAct::Propose(it) => {
                self.check_action("arguments", &[&it.action, &it.arguments, &it.model_data])
            }
        }
    }

    fn check_action(&self, field: &'static str, texts: &[&String]) -> Result<(), Rejection> {
        self.at_most(field, texts.iter().map(|text| text.len()).sum(), ACTION_INPUT_BYTES_MAX)
    }

    pub(super) fn check_tags(&self, change: &TagChange) -> Result<(), Rejection> {
        self.at_most("tags", change.add.len().max(change.remove.len()), TAGS_MAX)?;
        change
            .add
            .iter()
            .chain(&change.remove)
            .try_for_each(|tag| self.check_name("tag", tag, limits::NAME_CHARS))
    }

    pub(super) fn check_rich(&self, rich: &RichPart) -> Result<(), Rejection> {
        let mut bytes = 0;
        rich.clone().for_each_text(|text| bytes += text.len());
        self.at_most(if rich.answer().is_some() { "answer" } else { "content" }, bytes, limits::CONTENT_BYTES)
    }

    pub(super) fn check_text(&self, field: &'static str, text: &str) -> Result<(), Rejection> {
        self.at_most(field, text.len(), limits::TEXT_BYTES)
    }

    pub(super) fn check_name(&self, field: &'static str, name: &str, chars: usize) -> Result<(), Rejection> {
        self.at_most(field, name.chars().take(chars * self.factor + 1).count(), chars)
    }

    pub(super) fn at_most(&self, field: &'static str, actual: usize, limit: usize) -> Result<(), Rejection> {
        check_limit(field, actual.div_ceil(self.factor), limit)
    }
}

pub(crate) fn check_text(field: &'static str, text: &str) -> Result<(), Rejection> {
    check_limit(field, text.len(), limits::TEXT_BYTES)?;
    if text.is_empty() {
        return Err(Rejection::Malformed { field, requirement: EMPTY });
    }
    reject_controls(field, text)
}

/// Validates a typing preview, which may be empty.
pub(crate) fn check_preview(preview: &str) -> Result<(), Rejection> {
    if preview.is_empty() { Ok(()) } else { check_text("preview", preview) }
}

pub(crate) fn check_nick(nick: &str) -> Result<(), Rejection> {
    check_name("nick", nick, limits::NICK_CHARS)
}

/// Validates a single-line name of at most `chars` characters.
pub(crate) fn check_name(field: &'static str, name: &str, chars: usize) -> Result<(), Rejection> {
    // A character has at most 4 bytes, so huge inputs are rejected without counting.
    if name.len() > chars * 4 || name.chars().count() > chars {
        return Err(Rejection::TooLarge { field, limit: chars as u64 });
    }
    let requirement = if name.is_empty() { EMPTY } else { CONTROLS };
    let fits = !name.is_empty() && !name.chars().any(char::is_control);
    if fits { Ok(()) } else { Err(Rejection::Malformed { field, requirement }) }
}

pub(crate) fn check_notice(notice: &Notice) -> Result<(), Rejection> {
    match notice {
        Notice::Url(url) => {
            check_limit("url", url.len(), limits::URL_BYTES)?;
            let web = url.starts_with("https://") || url.starts_with("http://");
            if !web || url.chars().any(|c| c.is_control() || c.is_whitespace()) {
                return Err(Rejection::Malformed {
                    field: "url",
                    requirement: "must start with https:// or http:// and contain no spaces",
                });
            }
            Ok(())
        }
        Notice::Custom { name: label, data } => {
            check_name("name", label, limits::NICK_CHARS)?;
            check_limit("data", label.len() + data.len(), limits::TEXT_BYTES)?;
            reject_controls("data", data)
        }
        Notice::File { file_id, name: label, mime, .. } => {
            check_name("file", file_id, limits::NAME_CHARS)?;
            check_name("name", label, limits::NAME_CHARS)?;
            check_name("mime", mime, limits::NAME_CHARS)
        }
        Notice::NickChanged(label) => check_nick(label),
        Notice::Read(_) => Ok(()),
    }
}

/// Validates a change to the userdata `old`, including its size afterwards.
pub(crate) fn check_userdata(
    old: &BTreeMap<String, String>,
    set: &BTreeMap<String, String>,
    remove: &[String],
) -> Result<(), Rejection> {
    check_limit("data", remove.len(), limits::USERDATA_KEYS_MAX)?;
    for (key, value) in set {
        check_limit("data key", key.len(), limits::USERDATA_KEY_BYTES)?;
        check_name("data key", key, limits::USERDATA_KEY_BYTES)?;
        reject_controls("data", value)?;
    }
    let kept = old.iter().filter(|(key, _)| !set.contains_key(*key) && !remove.contains(key));
    let all = kept.chain(set.iter().filter(|(key, _)| !remove.contains(key)));
    // The short values that the server adds by itself take no room from clients.
    let is_automatic =
        |key: &str, value: &str| [reference::KEY, language::DETECTED_KEY].contains(&key) && value.len() <= 20;
    let (keys, bytes) = count_keys_and_bytes(all.filter(|(key, value)| !is_automatic(key, value)));
    check_limit("data", keys, limits::USERDATA_KEYS_MAX)?;
    check_limit("data", bytes, limits::USERDATA_BYTES)
}

pub(crate) fn check_contact_attributes(contact: &BTreeMap<String, String>) -> Result<(), Rejection> {
    for (key, value) in contact {
        check_name("contact key", key, limits::USERDATA_KEY_BYTES)?;
        reject_controls("contact", value)?;
    }
    let (keys, bytes) = count_keys_and_bytes(contact.iter());
    check_limit("contact", keys, limits::CONTACT_KEYS_MAX)?;
    check_limit("contact", bytes, limits::CONTACT_BYTES)
}

fn count_keys_and_bytes<'a>(pairs: impl Iterator<Item = (&'a String, &'a String)>) -> (usize, usize) {
    pairs.fold((0, 0), |(keys, bytes), (key, value)| (keys + 1, bytes + key.len() + value.len()))
}

fn check_limit(field: &'static str, actual: usize, limit: usize) -> Result<(), Rejection> {
    if actual > limit { Err(Rejection::TooLarge { field, limit: limit as u64 }) } else { Ok(()) }
}

fn reject_controls(field: &'static str, value: &str) -> Result<(), Rejection> {
    if has_control_character(value) {
        Err(Rejection::Malformed { field, requirement: CONTROLS })
    } else {
        Ok(())
    }
}

/// Whether the text has a control character other than tab, line feed and carriage return. Works on bytes:
/// U+0080 to U+009F are C2 followed by a byte below A0, and all other control characters are one byte.
pub(super) fn has_control_character(text: &str) -> bool {
    let bytes = text.as_bytes();
    let low = bytes.iter().fold(false, |found, byte| {
        found | (*byte < 0x20 && !matches!(byte, b'\n' | b'\t' | b'\r')) | (*byte == 0x7f)
    });
    low || bytes.windows(2).any(|pair| pair[0] == 0xc2 && pair[1] < 0xa0)
}
