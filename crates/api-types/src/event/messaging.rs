//! The messaging events as JSON. Media locations, keys and device tokens never appear, and only staff see
//! addresses and provider IDs.

use holdfast_domain::session::content::Template;
use holdfast_domain::session::event::{
    AttachmentFailed, AttachmentPending, DeliveryRecorded, DeliveryStatus, DeliveryTargetAdded,
    DeliveryTargetRemoved, MessageDeleted, MessageEdited, MessageMeta, MessageRedacted, OptOutChanged,
    Reaction, ResendRequested, TargetKind,
};
use serde::Serialize;
use utoipa::ToSchema;

use super::EventKindJson;
use crate::bodies::TextRange;
use crate::enums::{
    AttachmentFailureJson, DeliveryOutcomeJson, DeliveryReasonJson, ReceiptStatusJson, TargetKindJson,
    TargetRemovalJson,
};
use crate::time::Moment;

// Flattened into a message, a file notice and a pending attachment, whose descriptions it must not replace.
#[derive(Default, Serialize, ToSchema)]
pub(super) struct MessageMetaJson<'a> {
    /// The seq of the message that this one quotes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reply_to: Option<u64>,
    /// Staff only, if the quoted message is not in this conversation: the `id` of that message, or of its
    /// `delivery_recorded`, in an earlier conversation of the thread.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reply_to_id: Option<&'a str>,
    /// The provider's time of a message from a channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    sent_at: Option<Moment>,
    /// Present if the business sent it through another application, such as the provider's own app.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    external: bool,
    /// On a file notice: the seq of the `attachment_pending` event that it completes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    attachment: Option<u64>,
    /// Staff only: the provider's ID of a message from a channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    provider_id: Option<&'a str>,
    /// Present if it arrived by email. Its text is then plain, and not Markdown.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    email: bool,
    /// The part of an email's text that is neither quoted nor a signature. Absent if nothing is folded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    new_text: Option<TextRange>,
    /// The further recipients of an outgoing email.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    cc: Vec<&'a str>,
}

impl<'a> MessageMetaJson<'a> {
    pub(super) fn new(meta: Option<&'a MessageMeta>, is_staff: bool) -> Self {
        let Some(meta) = meta else { return Self::default() };
        Self {
            reply_to: meta.reply_to.map(|seq| seq.0),
            reply_to_id: meta.facts.get(MessageMeta::QUOTED_ID_FACT).map(String::as_str).filter(|_| is_staff),
            sent_at: meta.provider_sent_at.map(Moment),
            external: meta.is_sent_externally,
            email: meta.is_email(),
            cc: holdfast_domain::session::email::split_addresses(meta.cc.as_deref().unwrap_or_default())
                .collect(),
            new_text: meta
                .unfolded_chars()
                .map(|new| TextRange { start: new.start as u32, end: new.end as u32 }),
            attachment: meta.attachment_seq.map(|seq| seq.0),
            provider_id: meta.provider_id.as_deref().filter(|_| is_staff),
        }
    }
}

/// The approved template that a message was made from.
#[derive(Serialize, ToSchema)]
#[schema(as = SentTemplate)]
pub struct TemplateJson<'a> {
    /// Its key in the channel's configuration.
    key: &'a str,
    values: &'a [String],
}

impl<'a> From<&'a Template> for TemplateJson<'a> {
    fn from(template: &'a Template) -> Self {
        Self { key: &template.key, values: &template.values }
    }
}

/// A destination of the conversation was added, or its address changed.
#[derive(Serialize, ToSchema)]
pub(super) struct DeliveryTargetAddedJson<'a> {
    target: u32,
    kind: TargetKindJson,
    /// The configured channel, webhook or push service.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    name: Option<&'a str>,
    /// The customer whom it reaches.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    party: Option<u32>,
    /// Staff only: the customer's address on a channel, or their email address.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    address: Option<&'a str>,
}

impl<'a> EventKindJson<'a> {
    pub(super) fn delivery_target_added(event: &'a DeliveryTargetAdded, is_staff: bool) -> Self {
        let shows_address = is_staff && matches!(event.target.kind, TargetKind::Channel | TargetKind::Email);
        Self::DeliveryTargetAdded(DeliveryTargetAddedJson {
            target: event.id.0,
            kind: event.target.kind.into(),
            name: Some(event.target.name.as_str()).filter(|name| !name.is_empty()),
            party: event.target.party.map(|party| party.0),
            address: shows_address.then_some(event.target.address.as_str()),
        })
    }
}

/// A destination receives nothing further.
#[derive(Serialize, ToSchema)]
pub(super) struct DeliveryTargetRemovedJson {
    target: u32,
    why: TargetRemovalJson,
}

impl From<&DeliveryTargetRemoved> for EventKindJson<'_> {
    fn from(event: &DeliveryTargetRemoved) -> Self {
        Self::DeliveryTargetRemoved(DeliveryTargetRemovedJson {
            target: event.target.0,
            why: event.reason.into(),
        })
    }
}

/// The outcome of sending the event with the seq `of`, or one part of it, to a target.
#[derive(Serialize, ToSchema)]
pub(super) struct DeliveryRecordedJson<'a> {
    target: u32,
    of: u64,
    /// Counted from 0.
    part: u32,
    /// Present if further parts follow.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    more: bool,
    outcome: DeliveryOutcomeJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reason: Option<DeliveryReasonJson>,
    /// The provider's error code or HTTP status.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    code: Option<&'a str>,
    /// Staff only: the provider's ID of the sent message.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    provider_id: Option<&'a str>,
    /// Present if the channel got a simpler form of the content.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    fallback: bool,
    /// Present if it was sent again after an unknown outcome.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    possibly_duplicated: bool,
}

impl<'a> EventKindJson<'a> {
    pub(super) fn delivery_recorded(event: &'a DeliveryRecorded, is_staff: bool) -> Self {
        Self::DeliveryRecorded(DeliveryRecordedJson {
            target: event.target.0,
            of: event.seq.0,
            part: event.part,
            more: event.has_more_parts,
            outcome: event.outcome.into(),
            reason: event.reason.map(Into::into),
            code: event.error_code.as_deref(),
            provider_id: event.provider_id.as_deref().filter(|_| is_staff),
            fallback: event.used_fallback,
            possibly_duplicated: event.possibly_duplicated,
        })
    }
}

/// A provider's receipt for the message with the seq `of`.
#[derive(Serialize, ToSchema)]
pub(super) struct DeliveryStatusJson<'a> {
    target: u32,
    of: u64,
    /// Present if it also covers all earlier messages.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    up_to: bool,
    status: ReceiptStatusJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reason: Option<DeliveryReasonJson>,
    /// The provider's error code.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    code: Option<&'a str>,
}

impl<'a> From<&'a DeliveryStatus> for EventKindJson<'a> {
    fn from(event: &'a DeliveryStatus) -> Self {
        Self::DeliveryStatus(DeliveryStatusJson {
            target: event.target.0,
            of: event.seq.0,
            up_to: event.covers_earlier,
            status: event.status.into(),
            reason: event.reason.map(Into::into),
            code: event.error_code.as_deref(),
        })
    }
}

/// The failed message with the seq `of` is sent again.
#[derive(Serialize, ToSchema)]
pub(super) struct ResendRequestedJson {
    target: u32,
    of: u64,
}

impl From<&ResendRequested> for EventKindJson<'_> {
    fn from(event: &ResendRequested) -> Self {
        Self::ResendRequested(ResendRequestedJson { target: event.target.0, of: event.seq.0 })
    }
}

/// A file is being downloaded from the channel. A file notice or `on_attachment_failed` follows.
#[derive(Serialize, ToSchema)]
pub(super) struct AttachmentPendingJson<'a> {
    /// The name, type and size as the provider declared them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    name: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    mime: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    bytes: Option<u64>,
    #[serde(flatten)]
    #[schema(inline)]
    meta: MessageMetaJson<'a>,
}

impl<'a> EventKindJson<'a> {
    pub(super) fn attachment_pending(event: &'a AttachmentPending, is_staff: bool) -> Self {
        Self::AttachmentPending(AttachmentPendingJson {
            name: event.media.name.as_deref(),
            mime: event.media.mime.as_deref(),
            bytes: event.media.bytes,
            meta: MessageMetaJson::new(Some(&event.meta), is_staff),
        })
    }
}

/// The file of the `attachment_pending` event with the seq `of` was not stored.
#[derive(Serialize, ToSchema)]
pub(super) struct AttachmentFailedJson {
    of: u64,
    why: AttachmentFailureJson,
}

impl From<&AttachmentFailed> for EventKindJson<'_> {
    fn from(event: &AttachmentFailed) -> Self {
        Self::AttachmentFailed(AttachmentFailedJson { of: event.attachment_seq.0, why: event.reason.into() })
    }
}

/// A reaction to the message with the seq `of`, which replaces its author's earlier one.
#[derive(Serialize, ToSchema)]
pub(super) struct ReactionJson<'a> {
    of: u64,
    /// Absent if the reaction was removed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    emoji: Option<&'a str>,
}

impl<'a> From<&'a Reaction> for EventKindJson<'a> {
    fn from(event: &'a Reaction) -> Self {
        Self::Reaction(ReactionJson { of: event.seq.0, emoji: event.emoji.as_deref() })
    }
}

/// The message with the seq `of` has a new text.
#[derive(Serialize, ToSchema)]
pub(super) struct MessageEditedJson<'a> {
    of: u64,
    #[serde(serialize_with = "super::stored_text")]
    text: &'a str,
}

impl<'a> From<&'a MessageEdited> for EventKindJson<'a> {
    fn from(event: &'a MessageEdited) -> Self {
        Self::MessageEdited(MessageEditedJson { of: event.seq.0, text: &event.text })
    }
}

/// The message with the seq `of` was unsent by the customer or retracted by an agent.
#[derive(Serialize, ToSchema)]
pub(super) struct MessageDeletedJson {
    of: u64,
    /// Present if an agent retracted it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    retracted: bool,
}

impl From<&MessageDeleted> for EventKindJson<'_> {
    fn from(event: &MessageDeleted) -> Self {
        Self::MessageDeleted(MessageDeletedJson { of: event.seq.0, retracted: event.retracted })
    }
}

/// Text was removed from the event with the seq `of`. A client replaces each character in `ranges` with `*`.
#[derive(Serialize, ToSchema)]
pub(super) struct MessageRedactedJson {
    of: u64,
    /// Empty if the whole text was removed.
    ranges: Vec<TextRange>,
    /// The redacted field, such as `text`, `url`, `note` or `data.KEY`; `content` drops the structured content.
    /// If it is absent, `text` is redacted and the structured content is dropped.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    field: Option<String>,
}

impl From<&MessageRedacted> for EventKindJson<'_> {
    fn from(event: &MessageRedacted) -> Self {
        let ranges = event.ranges.iter().map(|range| TextRange { start: range.start, end: range.end });
        Self::MessageRedacted(MessageRedactedJson {
            of: event.seq.0,
            ranges: ranges.collect(),
            field: event.field.clone(),
        })
    }
}

/// The customer opted out of messages on the channel, or back in.
#[derive(Serialize, ToSchema)]
pub(super) struct OptOutChangedJson {
    opted_out: bool,
}

impl From<&OptOutChanged> for EventKindJson<'_> {
    fn from(event: &OptOutChanged) -> Self {
        Self::OptOutChanged(OptOutChangedJson { opted_out: event.opted_out })
    }
}
