//! The texts and size limits of the messaging acts. Addresses, provider ids and media locations are not
//! texts: masking would corrupt them.

use std::collections::BTreeMap;

use holdfast_base::limits;

use super::validate::SizeLimits;
use super::{Text, TextField};
use crate::session::content::RichPart;
use crate::session::event::{
    AfterSending, CHANNEL_EMOJI_CHARS_MAX, CHANNEL_FILES_MAX, CHANNEL_OPAQUE_BYTES_MAX,
    CHANNEL_TEXT_BYTES_MAX, ChannelEvent, ChannelEventKind, ChannelMessage, DeliveryTarget, EMAIL_FILES_MAX,
    Envelope, StartOnChannel, WholeEmail,
};
use crate::session::{Rejection, email};

impl ChannelEvent {
    pub(super) fn texts_mut(&mut self, visit: &mut impl FnMut(TextField, Text<'_>)) {
        if let Some(init) = &mut self.init {
            init.texts_mut(visit);
        }
        self.nick.iter_mut().for_each(|nick| visit(TextField::Party, Text::SingleLine(nick)));
        visit(TextField::Userdata, Text::Userdata(&mut self.data));
        match &mut self.kind {
            ChannelEventKind::Message(message) | ChannelEventKind::Echo { message, correlation: _ } => {
                let lines = message.text.lines().count();
                visit(TextField::Message, Text::Multiline(&mut message.text));
                // A mask that spans lines would move the fold.
                if message.text.lines().count() != lines {
                    self.facts.retain(|fact, _| email::RANGE_FACTS.iter().all(|(lines, _)| fact != lines));
                }
                let names = message.files.iter_mut().filter_map(|file| file.name.as_mut());
                names.for_each(|name| visit(TextField::Notice, Text::SingleLine(name)));
                message.envelope.iter_mut().for_each(|envelope| envelope.texts_mut(visit));
            }
            ChannelEventKind::Choice { text, answer } => {
                visit(TextField::Message, Text::Multiline(text));
                let values = answer.field_values.iter_mut().flat_map(|(id, value)| [id, value]);
                values
                    .chain(&mut answer.picked_ids)
                    .for_each(|text| visit(TextField::Other, Text::Multiline(text)));
            }
            ChannelEventKind::Edit { text, message_id: _ } => {
                visit(TextField::Message, Text::Multiline(text))
            }
            ChannelEventKind::Reaction { emoji, message_id: _ } => {
                emoji.iter_mut().for_each(|emoji| visit(TextField::Other, Text::SingleLine(emoji)));
            }
            ChannelEventKind::Unsend { message_id: _ }
            | ChannelEventKind::Receipt(_)
            | ChannelEventKind::Typing { is_typing: _ }
            | ChannelEventKind::Consent
            | ChannelEventKind::FindDuplicate
            | ChannelEventKind::CheckOpen
            | ChannelEventKind::Supersede => {}
        }
    }
}

impl Envelope {
    /// The signature is the business's own text, whose phone number must reach the customer.
    pub(super) fn texts_mut(&mut self, visit: &mut impl FnMut(TextField, Text<'_>)) {
        let Self { from, from_name, to, cc, bcc, subject, .. } = self;
        for text in [from, from_name, to, cc, bcc, subject] {
            visit(TextField::Other, Text::SingleLine(text));
        }
    }
}

impl StartOnChannel {
    pub(super) fn texts_mut(&mut self, visit: &mut impl FnMut(TextField, Text<'_>)) {
        let Self { init, customer_nick: nick, text, rich, email, reservation: _, is_follow_up: _ } = self;
        init.texts_mut(visit);
        visit(TextField::Party, Text::SingleLine(nick));
        super::message_texts_mut(text, rich, visit);
        email.iter_mut().for_each(|email| email.texts_mut(visit));
    }
}

impl WholeEmail {
    /// A recipient whom a mask would hide is rejected instead.
    pub(super) fn texts_mut(&mut self, visit: &mut impl FnMut(TextField, Text<'_>)) {
        let Self { files, after_sending, envelope: _, is_chat: _, tags: _, queue: _, agent: _, is_bulk: _ } =
            self;
        for file in files {
            file.texts_mut(|text| visit(TextField::Notice, text));
        }
        if let Some(AfterSending::Complete { disposition, note }) = after_sending {
            disposition.iter_mut().for_each(|code| visit(TextField::Disposition, Text::SingleLine(code)));
            note.iter_mut().for_each(|text| visit(TextField::Note, Text::Multiline(text)));
        }
    }
}

impl SizeLimits {
    pub(super) fn check_target(&self, target: &DeliveryTarget) -> Result<(), Rejection> {
        target.device.iter().try_for_each(|device| self.check_name("device", device, limits::NICK_CHARS))?;
        self.check_name("name", &target.name, limits::NAME_CHARS)?;
        self.check_opaque("address", &target.address, &target.details)
    }

    pub(super) fn check_event(&self, event: &ChannelEvent) -> Result<(), Rejection> {
        event.init.iter().try_for_each(|init| self.check_init(init))?;
        event.nick.iter().try_for_each(|nick| self.check_name("nick", nick, limits::NICK_CHARS))?;
        self.at_most("id", event.provider_id.len(), CHANNEL_OPAQUE_BYTES_MAX)?;
        self.check_opaque("address", &event.reply_address, &event.facts)?;
        self.check_data(&event.data)?;
        match &event.kind {
            ChannelEventKind::Message(message) | ChannelEventKind::Echo { message, .. } => {
                self.check_message(message)
            }
            ChannelEventKind::Choice { text, answer } => {
                self.at_most("text", text.len(), CHANNEL_TEXT_BYTES_MAX)?;
                self.check_rich(&RichPart::Answer(answer.clone()))
            }
            ChannelEventKind::Edit { text, .. } => self.at_most("text", text.len(), CHANNEL_TEXT_BYTES_MAX),
            ChannelEventKind::Reaction { emoji, .. } => {
                emoji.iter().try_for_each(|emoji| self.check_name("emoji", emoji, CHANNEL_EMOJI_CHARS_MAX))
            }
            ChannelEventKind::Unsend { .. }
            | ChannelEventKind::Receipt(_)
            | ChannelEventKind::Typing { .. }
            | ChannelEventKind::Consent
            | ChannelEventKind::FindDuplicate
            | ChannelEventKind::CheckOpen
            | ChannelEventKind::Supersede => Ok(()),
        }
    }

    pub(super) fn check_start(&self, start: &StartOnChannel) -> Result<(), Rejection> {
        self.check_init(&start.init)?;
        self.check_name("nick", &start.customer_nick, limits::NICK_CHARS)?;
        self.check_text("text", &start.text)?;
        start.rich.iter().try_for_each(|rich| self.check_rich(rich))
    }

    pub(super) fn check_email(&self, email: &WholeEmail) -> Result<(), Rejection> {
        let Envelope { cc, bcc, signature, .. } = &email.envelope;
        self.at_most("cc", cc.len() + bcc.len(), CHANNEL_OPAQUE_BYTES_MAX)?;
        self.at_most("signature", signature.len(), limits::TEXT_BYTES)?;
        self.at_most("file", email.files.len(), EMAIL_FILES_MAX)?;
        if let Some(AfterSending::Complete { disposition, note }) = &email.after_sending {
            disposition
                .iter()
                .try_for_each(|code| self.check_name("disposition", code, limits::NAME_CHARS))?;
            note.iter().try_for_each(|note| self.check_text("note", note))?;
        }
        email.tags.iter().try_for_each(|change| self.check_tags(change))?;
        email.files.iter().try_for_each(|file| self.check_notice(file))
    }

    fn check_message(&self, message: &ChannelMessage) -> Result<(), Rejection> {
        self.at_most("text", message.text.len(), CHANNEL_TEXT_BYTES_MAX)?;
        self.at_most("files", message.files.len(), CHANNEL_FILES_MAX)?;
        message.files.iter().try_for_each(|file| {
            let mut names = file.name.iter().chain(&file.mime);
            names.try_for_each(|name| self.check_name("name", name, limits::NAME_CHARS))?;
            self.check_opaque("file", &file.location, &file.details)
        })
    }

    fn check_opaque(
        &self,
        field: &'static str,
        value: &str,
        details: &BTreeMap<String, String>,
    ) -> Result<(), Rejection> {
        self.at_most(field, value.len(), CHANNEL_OPAQUE_BYTES_MAX)?;
        let bytes = details.iter().map(|(key, value)| key.len() + value.len()).sum();
        self.at_most(field, bytes, CHANNEL_OPAQUE_BYTES_MAX)
    }
}
