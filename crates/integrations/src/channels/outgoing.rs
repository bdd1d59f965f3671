//! Converts a conversation's event into the message that an adapter splits and sends.

use std::collections::BTreeMap;

use holdfast_base::limits::CHANNEL_FILE_LINK_TTL_MS;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, Seq, SessionId, Time};
use holdfast_channel_adapters::render::markdown;
use holdfast_channel_adapters::{ContentKind, ConversationInfo, OutboundMessage, OutgoingFile};
use holdfast_config::center::messaging::TemplateHeaderKind;
use holdfast_domain::session::content::{Content, FieldInput, Item, RichKind, RichPart, Template};
use holdfast_domain::session::event::{Event, EventKind, Notice, UndeliveredReason};
use holdfast_domain::session::{Session, forward};
use holdfast_files::FileCopy;
use holdfast_files::kind::content_type;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::delivery::{Outcome, OutgoingMessage};

use super::incoming::DEVICE_FACT;
use super::{Account, Channels, system_principal};

/// A message that is sent late gets a later link, in steps of this many milliseconds.
const LINK_RENEWAL_STEP_MS: u64 = 24 * 3_600_000;

impl Channels {
    /// The message to send, or else the outcome of the attempt.
    pub(super) async fn build_outgoing(
        &self,
        account: &Account,
        message: &OutgoingMessage,
    ) -> Result<OutboundMessage, Outcome> {
        let session = message.session.id();
        let event = &*message.event;
        let reply_to = message.quoted_provider_id.clone();
        let mut outgoing = OutboundMessage { seq: event.seq.0, reply_to, ..OutboundMessage::default() };
        match &event.kind {
            EventKind::Message { text, rich, .. } => {
                let (own, quoted) = split_quote(&message.session, text);
                outgoing.text = markdown::convert(own, account.provider.markup) + quoted;
                match rich.as_deref() {
                    Some(RichPart::Content(shown)) => {
                        outgoing.file = self.displayed_file(account, session, shown).await?;
                        outgoing.content = Some(convert_content(shown));
                    }
                    Some(RichPart::Template(template)) => {
                        // The provider has approved the text as it is.
                        outgoing.text.clone_from(text);
                        outgoing.template = Some(convert_template(account, template));
                    }
                    Some(RichPart::Answer(_) | RichPart::Attributes(_)) | None => {}
                }
            }
            EventKind::Notice(Notice::Url(url)) => outgoing.text.clone_from(url),
            // A file that another system keeps.
            EventKind::Notice(Notice::File { file_id, name, .. }) if FileId::parse(file_id).is_none() => {
                let is_url = file_id.starts_with("https://") || file_id.starts_with("http://");
                outgoing.text = if is_url { format!("{name}\n{file_id}") } else { name.clone() };
            }
            _ => {
                let file = self.stored_file(account, session, event).await?;
                outgoing.file = Some(file.ok_or(Outcome::Skipped(UndeliveredReason::Cancelled))?);
            }
        }
        Ok(outgoing)
    }

    /// The stored file that a media item displays, if the customer may see it.
    async fn displayed_file(
        &self,
        account: &Account,
        session: SessionId,
        content: &Content,
    ) -> Result<Option<OutgoingFile>, Outcome> {
        let item = content.items.first().filter(|_| content.kind == RichKind::Media);
        let Some(seq) = item.and_then(|item| item.file).filter(|seq| seq.0 > 0) else { return Ok(None) };
        let page = match self.router.page(system_principal(), session, Seq(seq.0 - 1), 1).await {
            Ok(page) => page,
            Err(RequestError::Rejected(_)) => return Ok(None),
            Err(_) => return Err(Outcome::retry(UndeliveredReason::Unavailable)),
        };
        match page.events.first().filter(|event| event.seq == seq && event.audience == Audience::All) {
            Some(event) => self.stored_file(account, session, event).await,
            None => Ok(None),
        }
    }

    /// `None` if the event shares no stored file, or the file has been deleted.
    async fn stored_file(
        &self,
        account: &Account,
        session: SessionId,
        event: &Event,
    ) -> Result<Option<OutgoingFile>, Outcome> {
        let EventKind::Notice(Notice::File { file_id, name, bytes, mime, .. }) = &event.kind else {
            return Ok(None);
        };
        let Some(id) = FileId::parse(file_id) else { return Ok(None) };
        let unavailable = || Outcome::retry(UndeliveredReason::Unavailable);
        let copy = FileCopy { session, key: id.key };
        if !self
            .files
            .as_ref()
            .ok_or_else(unavailable)?
            .is_available(copy)
            .await
            .map_err(|_| unavailable())?
        {
            return Ok(None);
        }
        // Consecutive attempts must make the same link, because each SMPP segment carries a piece of it.
        let age = self.runtime.now().since(event.at);
        let expires = event.at.plus(age - age % LINK_RENEWAL_STEP_MS + CHANNEL_FILE_LINK_TTL_MS);
        let path = self.file_host.signed_link(copy, (name, mime, *bytes), expires).ok_or_else(unavailable)?;
        Ok(Some(OutgoingFile {
            id: format!("{session}/{:032x}", id.key),
            name: name.clone(),
            mime: content_type(mime).to_owned(),
            size: *bytes,
            url: format!("{}{path}", account.public_url),
        }))
    }
}

/// The part of a message that is Markdown, and the part that a forward quotes, which is sent as typed.
pub(super) fn split_quote<'a>(conversation: &Session, text: &'a str) -> (&'a str, &'a str) {
    if conversation.is_forward() { forward::split_remark_and_quote(text) } else { (text, "") }
}

/// The copy that [`OutgoingFile::id`] names.
pub(super) fn parse_file_copy(id: &str) -> Option<FileCopy> {
    let (session, key) = id.split_once('/')?;
    Some(FileCopy { session: SessionId::parse(session)?, key: u128::from_str_radix(key, 16).ok()? })
}

/// What an adapter may know about the customer's latest message.
pub(super) fn conversation_info(
    facts: &BTreeMap<String, String>,
    provider_id: Option<&str>,
    at: Option<Time>,
) -> ConversationInfo {
    ConversationInfo {
        last_inbound_id: provider_id.map(str::to_owned),
        last_inbound_at: at.map(|at| holdfast_channel_adapters::Time(at.0)),
        device: facts.get(DEVICE_FACT).cloned(),
    }
}

fn convert_template(account: &Account, sent: &Template) -> holdfast_channel_adapters::Template {
    let configured = account.config.templates.get(&sent.key);
    let header = configured.and_then(|template| {
        let kind = match template.header? {
            TemplateHeaderKind::Image => "image",
            TemplateHeaderKind::Video => "video",
            TemplateHeaderKind::Document => "document",
        };
        Some((kind.to_owned(), template.header_url.clone()?))
    });
    holdfast_channel_adapters::Template {
        name: sent.name.clone(),
        language: sent.language.clone(),
        values: sent.values.clone(),
        parameter_names: configured.map(|template| template.parameters.clone()).unwrap_or_default(),
        header,
    }
}

pub(super) fn convert_content(content: &Content) -> holdfast_channel_adapters::Content {
    let kind = match content.kind {
        RichKind::QuickReplies => ContentKind::QuickReplies,
        RichKind::List => ContentKind::List,
        RichKind::Cards => ContentKind::Cards,
        RichKind::Form => ContentKind::Form,
        RichKind::TimeSlots => ContentKind::Time,
        RichKind::Link => ContentKind::Link,
        RichKind::Media => ContentKind::Media,
    };
    let items = content.items.iter().cloned().map(convert_item).collect();
    holdfast_channel_adapters::Content {
        kind,
        button_label: content.button_label.clone(),
        is_multi_select: content.is_multi_select,
        items,
    }
}

fn convert_item(item: Item) -> holdfast_channel_adapters::Item {
    let Item {
        id,
        title,
        text,
        image_url: image,
        section,
        url,
        file: _,
        slot_start: at,
        slot_minutes: minutes,
        input,
        required,
        choices,
        buttons: actions,
    } = item;
    let input = input.map(|input| match input {
        FieldInput::Text => holdfast_channel_adapters::FieldInput::Text,
        FieldInput::Email => holdfast_channel_adapters::FieldInput::Email,
        FieldInput::Phone => holdfast_channel_adapters::FieldInput::Phone,
        FieldInput::Number => holdfast_channel_adapters::FieldInput::Number,
        FieldInput::Date => holdfast_channel_adapters::FieldInput::Date,
        FieldInput::Choice => holdfast_channel_adapters::FieldInput::Choice,
    });
    let actions = actions
        .into_iter()
        .map(|it| holdfast_channel_adapters::Action { id: it.id, title: it.title, url: it.url })
        .collect();
    let at = at.map(|at| holdfast_channel_adapters::Time(at.0));
    holdfast_channel_adapters::Item {
        id,
        title,
        text,
        image_url: image,
        section,
        url,
        starts_at: at,
        duration_minutes: minutes,
        input,
        required,
        choices,
        actions,
    }
}
