//! Prepares an act for a decision: normalizes its texts, validates them, and masks sensitive values.
//! `Act::texts_mut` lists the texts once, for both normalization and masking.

mod events;
pub(super) mod mask;
mod messaging;
mod normalize;
mod page;
mod retry;
pub(super) mod validate;

use std::collections::BTreeMap;

pub(super) use self::normalize::{canonical_arguments, make_storable};
use crate::session::content::RichPart;
use crate::session::event::Correction::{LateTags, Link, LinkCopy, Merge};
use crate::session::event::{ActionCommand, Consult, Correction, Notice, Park, SessionInit};
use crate::session::input::{Act, BotAct};

/// A part of an act that contains text. Every variant is masked; the variant decides how it is normalized.
enum Text<'a> {
    SingleLine(&'a mut String),
    Multiline(&'a mut String),
    TypingPreview(&'a mut String),
    Url(&'a mut String),
    /// Data for programs, which is kept byte for byte if it can be stored.
    Data(&'a mut String),
    Verbatim(&'a mut String),
    Rich(&'a mut RichPart),
    /// Data under arbitrary keys.
    Attributes(&'a mut BTreeMap<String, String>),
    /// Data under keys that start with a namespace.
    Userdata(&'a mut BTreeMap<String, String>),
    RemovedKeys(&'a mut Vec<String>),
}

/// The event in which a text is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TextField {
    SessionInit,
    Party,
    Message,
    Notice,
    Userdata,
    /// Userdata that the customer sees, which is stored in an event of its own.
    SharedUserdata,
    Note,
    Disposition,
    /// No particular event: masked values are counted in the first event of the decision.
    Other,
}

impl TextField {
    /// Distinguishes the two userdata events by their keys. Other fields are returned unchanged.
    pub(super) fn for_keys<'a>(self, keys: impl IntoIterator<Item = &'a str>) -> Self {
        if self == Self::Userdata && keys.into_iter().any(is_customer_visible_key) {
            Self::SharedUserdata
        } else {
            self
        }
    }
}

pub(super) fn is_customer_visible_key(key: &str) -> bool {
    key.starts_with("customer.")
}

impl Act {
    /// Visits all text that the sender wrote. The patterns name every field, so that a new field does not
    /// compile until it is classified here.
    fn texts_mut(&mut self, mut visit: impl FnMut(TextField, Text<'_>)) {
        match self {
            Self::Create { init, customer_nick: customer, first_message: text } => {
                init.texts_mut(&mut visit);
                customer.iter_mut().for_each(|nick| visit(TextField::Party, Text::SingleLine(nick)));
                text.iter_mut().for_each(|text| visit(TextField::Message, Text::Multiline(text)));
            }
            Self::Join { nick, role: _, agent: _, audience: _, invitation_holder: _ } => {
                visit(TextField::Party, Text::SingleLine(nick))
            }
            Self::Send { text, rich, audience: _, reply_to: _ } => message_texts_mut(text, rich, &mut visit),
            Self::Reply { text, rich, email, reply_to: _, cc: _, ignores_collision: _ } => {
                message_texts_mut(text, rich, &mut visit);
                email.iter_mut().for_each(|email| email.texts_mut(&mut visit));
            }
            Self::Notice { notice, audience: _ } | Self::GuardedNotice { notice } => {
                notice.texts_mut(|text| visit(TextField::Notice, text));
            }
            Self::Typing { preview: Some(text), is_typing: _ } => {
                visit(TextField::Other, Text::TypingPreview(text))
            }
            Self::ChangeUserdata { set, remove } => userdata_texts_mut(set, remove, &mut visit),
            Self::Conclude { disposition, note }
            | Self::Dismiss { disposition, note, is_spam: _ }
            | Self::Correct(Correction::Complete { disposition, note, outcome: _, reply_after: _ }) => {
                disposition.iter_mut().for_each(|code| visit(TextField::Disposition, Text::SingleLine(code)));
                visit_note(note, &mut visit);
            }
            Self::Note { text }
            | Self::Mention { text, agents: _ }
            | Self::Correct(Correction::LateNote { text }) => visit(TextField::Note, Text::Multiline(text)),
            Self::Disposition { code } => visit(TextField::Disposition, Text::SingleLine(code)),
            Self::StepResponse { userdata, step_seq: _, result: _ } => {
                visit(TextField::Userdata, Text::Userdata(userdata))
            }
            Self::BotTurn { acts, party: _, seq: _, step_result: _ } => turn_texts_mut(acts, &mut visit),
            Self::Consult(Consult { note, target: _, mode: _, is_agent_available: _ })
            | Self::Park(Park { note, workbin: _, due_at: _, on_due: _ }) => visit_note(note, &mut visit),
            Self::ReceiveChannelEvent(event) => event.texts_mut(&mut visit),
            Self::StartOnChannel(start) => start.texts_mut(&mut visit),
            Self::Correct(Correction::Reopen { start, tags: _ }) => start.texts_mut(&mut visit),
            Self::AttachmentStored(stored) => visit(TextField::Notice, Text::SingleLine(&mut stored.name)),
            Self::Action(ActionCommand::Report { result, .. }) => visit(TextField::Other, Text::Data(result)),
            // Arguments that need masking are rejected.
            Self::Action(_)
            | Self::AddDeliveryTarget(_)
            | Self::RemoveDeliveryTarget(_)
            | Self::RecordDelivery(_)
            | Self::Resend { seq: _ }
            | Self::AttachmentFailed(_)
            | Self::Retract { seq: _ }
            | Self::ResolveFollowUp(_)
            | Self::StopForErasure
            | Self::MarkSeen
            | Self::Assign { agent: _, listed_seq: _ }
            | Self::Typing { preview: None, is_typing: _ }
            | Self::UploadStatus { message_id: _, is_running: _ }
            | Self::Redact { redaction: _, audience: _ }
            | Self::Leave { then: _ }
            | Self::RemoveParty { party: _ }
            | Self::Close
            | Self::Accept { reservation: _ }
            | Self::Decline { reservation: _ }
            | Self::Transfer { target: _ }
            | Self::Identified(_)
            | Self::EndConsult { consult_seq: _ }
            | Self::Pull(_)
            | Self::ChangeTags(_)
            | Self::Correct(LinkCopy { copy: _ } | LateTags(_) | Link(_) | Merge(_))
            | Self::RemoveFile { file_seq: _ } => {}
        }
    }
}

fn message_texts_mut(
    text: &mut String,
    rich: &mut Option<Box<RichPart>>,
    visit: &mut impl FnMut(TextField, Text<'_>),
) {
    visit(TextField::Message, Text::Multiline(text));
    rich.iter_mut().for_each(|rich| visit(TextField::Other, Text::Rich(rich)));
}

fn userdata_texts_mut(
    set: &mut BTreeMap<String, String>,
    remove: &mut Vec<String>,
    visit: &mut impl FnMut(TextField, Text<'_>),
) {
    visit(TextField::Userdata, Text::Userdata(set));
    visit(TextField::Userdata, Text::RemovedKeys(remove));
}

fn visit_note(note: &mut Option<String>, visit: &mut impl FnMut(TextField, Text<'_>)) {
    note.iter_mut().for_each(|text| visit(TextField::Note, Text::Multiline(text)));
}

fn turn_texts_mut(acts: &mut [BotAct], visit: &mut impl FnMut(TextField, Text<'_>)) {
    acts.iter_mut().for_each(|act| bot_texts_mut(act, visit));
}

fn bot_texts_mut(act: &mut BotAct, visit: &mut impl FnMut(TextField, Text<'_>)) {
    match act {
        BotAct::SendText(text) => visit(TextField::Other, Text::Multiline(text)),
        BotAct::SendContent(text, rich) => {
            visit(TextField::Other, Text::Multiline(text));
            visit(TextField::Other, Text::Rich(rich));
        }
        BotAct::SetUserdata(set) => visit(TextField::Userdata, Text::Userdata(set)),
        BotAct::ChangeTags(_) | BotAct::Propose(_) => {}
    }
}

impl SessionInit {
    fn texts_mut(&mut self, visit: &mut impl FnMut(TextField, Text<'_>)) {
        visit(TextField::SessionInit, Text::Attributes(&mut self.contact_attributes));
        visit(TextField::SessionInit, Text::Userdata(&mut self.data));
    }
}

impl Notice {
    fn texts_mut(&mut self, mut visit: impl FnMut(Text<'_>)) {
        match self {
            Self::Url(url) => visit(Text::Url(url)),
            Self::Custom { name, data } => {
                visit(Text::SingleLine(name));
                visit(Text::Data(data));
            }
            // The file's id is not text that a person wrote.
            Self::File { name, mime, file_id: _, bytes: _, meta: _ } => {
                visit(Text::SingleLine(name));
                visit(Text::Verbatim(mime));
            }
            Self::NickChanged(nick) => visit(Text::SingleLine(nick)),
            Self::Read(_) => {}
        }
    }
}
