//! Turns a provider's event into the act for its conversation: derives the ids, and cuts everything to its
//! limit, because authentic content must never cause an error.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::MessageId;
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::{
    CHANNEL_EMOJI_CHARS_MAX, CHANNEL_FILES_MAX, CHANNEL_OPAQUE_BYTES_MAX, CHANNEL_TEXT_BYTES_MAX,
    ChannelEvent, ChannelEventKind, ChannelMessage, ChannelReceipt, Correlation, MediaRef,
};
use holdfast_shard_api::messaging::inbound::{CorrelationId, InboundEvent, InboundKind, InboundMessage};
use holdfast_store::addresses::{event_id, message_id};
use holdfast_text::normalize::single_line;

use super::Inbox;
use super::thread::Submission;

/// Milliseconds after which a message's id may have left the owner's memory.
const SEARCH_ALL_AFTER_MS: u64 = 60_000;
/// Characters of a provider's name for a kind of message, and of its error code.
const CODE_CHARS_MAX: usize = 64;
const DATA_VALUE_BYTES_MAX: usize = 2_048;

impl Inbox {
    /// The act for an event whose addresses are valid. It has no birth, and says that the customer has not
    /// opted out.
    pub(super) fn submission(&self, event: InboundEvent) -> Submission {
        let id = self.id_of(&event);
        let is_phone =
            |address: &&String| self.parse_address(address).is_some_and(|address| address.is_phone());
        let address = event.addresses.iter().find(is_phone).or(event.addresses.first());
        // A late profile must not restore an address that has changed since.
        let address = address.filter(|_| event.kind != InboundKind::Profile);
        let provider_id = match &event.kind {
            InboundKind::Receipt(receipt) => receipt.target.as_deref().unwrap_or_default(),
            _ => &event.provider_id,
        };
        let now = self.node.runtime.now();
        let event = ChannelEvent {
            reply_address: address.cloned().unwrap_or_default(),
            provider_id: provider_id[..provider_id.floor_char_boundary(CHANNEL_OPAQUE_BYTES_MAX)].to_owned(),
            provider_sent_at: event.sent_at,
            nick: event.nick.map(|nick| clipped_line(&nick, limits::NICK_CHARS)),
            facts: Some(event.reply_facts).filter(fits_opaque_limit).unwrap_or_default(),
            data: event.data.into_iter().map(|(key, value)| (key, data_value(&value))).collect(),
            searches_stored_events: event.sent_at.is_some_and(|at| now.since(at) > SEARCH_ALL_AFTER_MS),
            ..ChannelEvent::new(&self.channel, self.convert_kind(event.kind))
        };
        Submission { id, event }
    }

    /// A message has the id that quotes and receipts name. Providers reuse that id for other kinds of event, so
    /// those add what tells them apart.
    fn id_of(&self, event: &InboundEvent) -> MessageId {
        let hasher = &self.node.hasher;
        let own = event.provider_id.as_str();
        let (kind, target, detail) = match &event.kind {
            InboundKind::Message(_) | InboundKind::Choice { .. } | InboundKind::Echo { .. }
                if !own.is_empty() =>
            {
                return message_id(hasher, &self.channel, own);
            }
            InboundKind::Message(_) | InboundKind::Choice { .. } => ("message", "", String::new()),
            InboundKind::Echo { .. } => ("echo", "", String::new()),
            InboundKind::Unsupported(_) => ("unsupported", "", String::new()),
            InboundKind::Reaction { target, emoji } => {
                ("reaction", &**target, emoji.clone().unwrap_or_default())
            }
            InboundKind::Edit { target, revision, .. } => {
                ("edit", &**target, revision.map(|number| number.to_string()).unwrap_or_default())
            }
            InboundKind::Unsend { target } => ("unsend", &**target, String::new()),
            InboundKind::Receipt(receipt) => {
                let sent =
                    receipt.correlation.map(|id| format!("{}.{}", id.seq, id.part)).unwrap_or_default();
                let detail =
                    format!("{} {sent} {}", receipt.status as u8, receipt.covers_until.unwrap_or_default().0);
                ("receipt", receipt.target.as_deref().unwrap_or_default(), detail)
            }
            InboundKind::OptOut => ("opt-out", "", String::new()),
            InboundKind::OptIn => ("opt-in", "", String::new()),
            InboundKind::Typing(_) | InboundKind::Profile | InboundKind::AddressChanged { .. } => {
                ("state", "", String::new())
            }
        };
        let time = match event.sent_at {
            _ if !own.is_empty() && own != target => String::new(),
            Some(at) => at.0.to_string(),
            // Nothing identifies it, and storing it twice is better than losing the next one.
            None if target.is_empty() => self.node.runtime.random().to_string(),
            None => String::new(),
        };
        let sender = event.addresses.first().filter(|_| own.is_empty()).map_or("", String::as_str);
        event_id(hasher, &[&self.channel, kind, own, target, &detail, &time, sender])
    }

    fn convert_kind(&self, kind: InboundKind) -> ChannelEventKind {
        let id = |provider_id: &str| message_id(&self.node.hasher, &self.channel, provider_id);
        let message = |message: InboundMessage| ChannelMessage {
            reply_to: message.reply_to.as_deref().map(id),
            envelope: message.envelope.map(|mut envelope| {
                envelope.clip_to_limits();
                envelope
            }),
            ..clipped_message(message.text, message.files)
        };
        let to_correlation = |id: CorrelationId| Correlation { seq: id.seq, part: id.part };
        match kind {
            InboundKind::Message(inbound) => ChannelEventKind::Message(message(inbound)),
            InboundKind::Choice { text, answer } if RichPart::Answer(answer.clone()).check().is_ok() => {
                ChannelEventKind::Choice { text: clipped(text), answer }
            }
            InboundKind::Choice { text, .. } => ChannelEventKind::Message(clipped_message(text, Vec::new())),
            InboundKind::Unsupported(kind) => {
                ChannelEventKind::Message(clipped_message(unsupported_text(&kind), Vec::new()))
            }
            InboundKind::Echo { message: inbound, correlation } => ChannelEventKind::Echo {
                message: message(inbound),
                correlation: correlation.map(to_correlation),
            },
            InboundKind::Reaction { target, emoji } => ChannelEventKind::Reaction {
                message_id: id(&target),
                emoji: emoji.map(|emoji| clipped_line(&emoji, CHANNEL_EMOJI_CHARS_MAX)),
            },
            InboundKind::Edit { target, text, .. } => {
                ChannelEventKind::Edit { message_id: id(&target), text: clipped(text) }
            }
            InboundKind::Unsend { target } => ChannelEventKind::Unsend { message_id: id(&target) },
            InboundKind::Receipt(receipt) => ChannelEventKind::Receipt(ChannelReceipt {
                status: receipt.status,
                message_id: receipt.target.as_deref().map(id),
                correlation: receipt.correlation.map(to_correlation),
                watermark: receipt.covers_until,
                reason: receipt.reason,
                error_code: receipt.error_code.map(|code| clipped_line(&code, CODE_CHARS_MAX)),
                retries_max: receipt.retries_max,
            }),
            InboundKind::Typing(is_typing) => ChannelEventKind::Typing { is_typing },
            InboundKind::OptOut
            | InboundKind::OptIn
            | InboundKind::Profile
            | InboundKind::AddressChanged { .. } => ChannelEventKind::Consent,
        }
    }
}

/// A message within the limits. A line of text stands for the files that exceed them.
fn clipped_message(text: String, files: Vec<MediaRef>) -> ChannelMessage {
    let mut text = clipped(text);
    let count = files.len();
    let short = |text: Option<String>| text.map(|text| clipped_line(&text, limits::NAME_CHARS));
    let files: Vec<MediaRef> = files
        .into_iter()
        .filter(|file| file.location.len() <= CHANNEL_OPAQUE_BYTES_MAX && fits_opaque_limit(&file.details))
        .take(CHANNEL_FILES_MAX)
        .map(|file| MediaRef { name: short(file.name), mime: short(file.mime), ..file })
        .collect();
    if files.len() < count {
        text = clipped(format!("{text}\n{}", unsupported_text("file")).trim_start().to_owned());
    }
    ChannelMessage { text, files, ..ChannelMessage::default() }
}

fn unsupported_text(kind: &str) -> String {
    format!("Unsupported message ({})", clipped_line(kind, CODE_CHARS_MAX))
}

fn data_value(value: &str) -> String {
    clipped_to(single_line(value).into_owned(), DATA_VALUE_BYTES_MAX)
}

pub(super) fn clipped(text: String) -> String {
    clipped_to(text, CHANNEL_TEXT_BYTES_MAX)
}

/// Text within the limit. The cut is marked, and leaves no part of a number that masking would then miss.
fn clipped_to(mut text: String, bytes_max: usize) -> String {
    const MARK: &str = " …";
    if text.len() > bytes_max {
        let kept = &text[..text.floor_char_boundary(bytes_max - MARK.len())];
        let end = kept.trim_end_matches(|c: char| c.is_numeric() || matches!(c, ' ' | '-' | '.')).len();
        text.truncate(end);
        text.push_str(MARK);
    }
    text
}

fn clipped_line(text: &str, chars_max: usize) -> String {
    let start: String = text.chars().take(chars_max * 2).collect();
    single_line(&start).chars().take(chars_max).collect()
}

fn fits_opaque_limit(details: &BTreeMap<String, String>) -> bool {
    details.iter().map(|(key, value)| key.len() + value.len()).sum::<usize>() <= CHANNEL_OPAQUE_BYTES_MAX
}
