//! Converts a conversation's event into the message that an adapter splits and sends.

use std::collections::BTreeMap;

use holdfast_base::limits::CHANNEL_FILE_LINK;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, Seq, SessionId, Time};
use holdfast_channel_adapters::render::markdown;
use holdfast_channel_adapters::{ContentKind, ConversationInfo, Outgoing, OutgoingFile};
use holdfast_config::center::messaging::Header;
use holdfast_domain::session::content::{Content, FieldInput, Item, Kind, Rich, Template};
use holdfast_domain::session::event::{DeliveryReason, Event, EventKind, Notice};
use holdfast_domain::session::{Session, forward};
use holdfast_files::FileCopy;
use holdfast_files::kind::served_as;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::delivery::{Outcome, OutgoingMessage};

use super::incoming::DEVICE_FACT;
use super::{Account, Channels, system};

/// A message that is sent late gets a later link, in steps of this many milliseconds.
const LINK_RENEWAL: u64 = 24 * 3_600_000;

impl Channels {
    /// The message to send, or else the outcome of the attempt.
    pub(super) async fn outgoing(
        &self,
        account: &Account,
        message: &OutgoingMessage,
    ) -> Result<Outgoing, Outcome> {
        let session = message.conversation.id();
        let event = &*message.event;
        let reply_to = message.quoted_provider_id.clone();
        let mut outgoing = Outgoing { seq: event.seq.0, reply_to, ..Outgoing::default() };
        match &event.what {
            EventKind::Message { text, rich, .. } => {
                let (own, quoted) = own_and_quoted(&message.conversation, text);
                outgoing.text = markdown::convert(own, account.provider.markup) + quoted;
                match rich.as_deref() {
                    Some(Rich::Content(shown)) => {
                        outgoing.file = self.displayed_file(account, session, shown).await?;
                        outgoing.content = Some(content(shown));
                    }
                    Some(Rich::Template(template)) => {
                        // The provider has approved the text as it is.
                        outgoing.text.clone_from(text);
                        outgoing.template = Some(approved(account, template));
                    }
                    Some(Rich::Answer(_) | Rich::Attributes(_)) | None => {}
                }
            }
            EventKind::Notice(Notice::Url(url)) => outgoing.text.clone_from(url),
            // A file that another system keeps.
            EventKind::Notice(Notice::File { file, name, .. }) if FileId::parse(file).is_none() => {
                let is_url = file.starts_with("https://") || file.starts_with("http://");
                outgoing.text = if is_url { format!("{name}\n{file}") } else { name.clone() };
            }
            _ => {
                let file = self.stored_file(account, session, event).await?;
                outgoing.file = Some(file.ok_or(Outcome::Skipped(DeliveryReason::Cancelled))?);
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
        let item = content.items.first().filter(|_| content.kind == Kind::Media);
        let Some(seq) = item.and_then(|item| item.file).filter(|seq| seq.0 > 0) else { return Ok(None) };
        let page = match self.router.page(system(), session, Seq(seq.0 - 1), 1).await {
            Ok(page) => page,
            Err(RequestError::Rejected(_)) => return Ok(None),
            Err(_) => return Err(Outcome::retry(DeliveryReason::Unavailable)),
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
        let EventKind::Notice(Notice::File { file, name, bytes, mime, .. }) = &event.what else {
            return Ok(None);
        };
        let Some(id) = FileId::parse(file) else { return Ok(None) };
        let unavailable = || Outcome::retry(DeliveryReason::Unavailable);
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
        let expires = event.at.plus(age - age % LINK_RENEWAL + CHANNEL_FILE_LINK);
        let path = self.file_host.link(copy, (name, mime, *bytes), expires).ok_or_else(unavailable)?;
        Ok(Some(OutgoingFile {
            id: format!("{session}/{:032x}", id.key),
            name: name.clone(),
            mime: served_as(mime).to_owned(),
            size: *bytes,
            url: format!("{}{path}", account.public_url),
        }))
    }
}

/// The part of a message that is Markdown, and the part that a forward quotes, which is sent as typed.
pub(super) fn own_and_quoted<'a>(conversation: &Session, text: &'a str) -> (&'a str, &'a str) {
    if conversation.is_forward() { forward::split(text) } else { (text, "") }
}

/// The copy that [`OutgoingFile::id`] names.
pub(super) fn file_copy(id: &str) -> Option<FileCopy> {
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

fn approved(account: &Account, sent: &Template) -> holdfast_channel_adapters::Template {
    let configured = account.config.templates.get(&sent.key);
    let header = configured.and_then(|template| {
        let kind = match template.header? {
            Header::Image => "image",
            Header::Video => "video",
            Header::Document => "document",
        };
        Some((kind.to_owned(), template.header_url.clone()?))
    });
    holdfast_channel_adapters::Template {
        name: sent.name.clone(),
        language: sent.language.clone(),
        values: sent.values.clone(),
        parameters: configured.map(|template| template.parameters.clone()).unwrap_or_default(),
        header,
    }
}

pub(super) fn content(content: &Content) -> holdfast_channel_adapters::Content {
    let kind = match content.kind {
        Kind::QuickReplies => ContentKind::QuickReplies,
        Kind::List => ContentKind::List,
        Kind::Cards => ContentKind::Cards,
        Kind::Form => ContentKind::Form,
        Kind::Time => ContentKind::Time,
        Kind::Link => ContentKind::Link,
        Kind::Media => ContentKind::Media,
    };
    let items = content.items.iter().cloned().map(item).collect();
    holdfast_channel_adapters::Content {
        kind,
        button: content.button.clone(),
        multiple: content.multiple,
        items,
    }
}

fn item(item: Item) -> holdfast_channel_adapters::Item {
    let Item {
        id,
        title,
        text,
        image,
        section,
        url,
        file: _,
        at,
        minutes,
        input,
        required,
        choices,
        actions,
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
        image,
        section,
        url,
        at,
        minutes,
        input,
        required,
        choices,
        actions,
    }
}
