//! Request bodies. Unknown fields are rejected, so that a misspelled `after` does not silently lose its
//! protection. Doc comments become OpenAPI descriptions.

use std::collections::BTreeMap;

use serde::Deserialize;
use utoipa::ToSchema;

pub use crate::bot_turn::{BotAct, BotTurn};
use crate::content::{AnswerJson, ContentJson};

/// Create a session as a customer.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Create {
    /// The service name.
    pub service: String,
    /// Display name.
    pub nick: Option<String>,
    /// The customer's contact details, stored with the record.
    pub contact: Option<BTreeMap<String, String>>,
    /// A signed JWT (HS256 or ES256) whose `sub` is the customer.
    pub identity: Option<String>,
    /// Userdata; customers write keys that begin with `customer.`.
    pub data: Option<BTreeMap<String, String>>,
    /// The first message.
    pub text: Option<String>,
}

/// Create a session as staff or as an integration: a web chat that the customer joins with the invitation, or
/// a conversation on a channel.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StaffCreate {
    /// The service name; required unless `channel` is set.
    #[schema(nullable = false)]
    pub service: Option<String>,
    /// The channel on which the first message is sent.
    pub channel: Option<String>,
    /// With `channel`: the customer's phone number or address.
    pub to: Option<String>,
    /// With `channel`: the first message.
    pub text: Option<String>,
    /// With `channel`: the key of an approved template, which is sent instead of `text`.
    pub template: Option<String>,
    /// The values of the template's placeholders, in order. An empty or missing one takes its default.
    pub values: Option<Vec<String>>,
    /// On an email channel whose service has `inbox`: the subject. By default the service's title.
    pub subject: Option<String>,
    /// On such a channel: up to ten further recipients.
    pub cc: Option<Vec<String>>,
    /// On such a channel: messages and files of another conversation, which follow `text`.
    pub forward: Option<Forward>,
    /// The customer's nickname, put into the invitation.
    pub nick: Option<String>,
    /// The customer's contact details, stored with the record.
    pub contact: Option<BTreeMap<String, String>>,
    /// Userdata.
    pub data: Option<BTreeMap<String, String>>,
    /// Whether to return an invitation; `true` by default.
    pub invite: Option<bool>,
}

/// What an email forwards.
#[derive(Clone, Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Forward {
    /// An open conversation in the channel's unit, which the caller may change.
    pub session: String,
    /// The seqs of messages and files that its customer can see; up to 100 together with `related`.
    pub messages: Vec<u64>,
    /// Further ones, from conversations of its thread, those that are merged with it, and their forwards.
    #[serde(default)]
    pub related: Vec<RelatedMessages>,
}

/// Messages and files of a related conversation.
#[derive(Clone, Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RelatedMessages {
    /// A conversation that the caller may read.
    pub session: String,
    /// Their seqs in that conversation.
    pub messages: Vec<u64>,
}

/// Join as a customer with an invitation.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Join {
    /// The invitation.
    pub invitation: String,
    /// Display name; defaults to the nickname in the invitation.
    pub nick: Option<String>,
}

/// Join as staff.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StaffJoin {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// `agent` or `supervisor`.
    pub r#as: String,
    /// Who may see the party: `all`, `staff` (coach) or `supervisors` (silent).
    pub audience: Option<String>,
}

/// Send a message.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Send {
    /// The caller's idempotency ID for this message; unchanged in retries.
    pub id: Option<String>,
    /// The text, 1 byte to 32 KiB; required unless `template` is set. With `content` or `answer`, it is the
    /// plain-text fallback.
    #[schema(nullable = false)]
    pub text: Option<String>,
    /// Staff, on a channel: the key of an approved template, which is sent instead of a text.
    pub template: Option<String>,
    /// The values of the template's placeholders, in order. An empty or missing one takes its default.
    pub values: Option<Vec<String>>,
    /// The seq of the message that this one quotes.
    pub reply_to: Option<u64>,
    /// Staff, in an email conversation with `inbox`: up to ten further recipients. An agent's default is the
    /// userdata `staff.email_cc`, which this replaces.
    pub cc: Option<Vec<String>>,
    /// Structured content shown with the text.
    pub content: Option<ContentJson>,
    /// A reply to a message with `content`.
    pub answer: Option<AnswerJson>,
    /// The last seq known to the caller at the first attempt; unchanged in retries.
    pub after: Option<u64>,
    /// The recipient party of a direct message.
    pub to: Option<u32>,
    /// Staff: `all`, `staff` or `supervisors`.
    pub audience: Option<String>,
    /// Staff, in the inbox: reject the message if a colleague has replied since `after`.
    pub unless_answered: Option<bool>,
}

/// Send a notice: a link, file, nickname change, read receipt or custom event.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Notice {
    /// The caller's idempotency ID for this notice; unchanged in retries.
    pub id: Option<String>,
    /// `url`, `custom`, `file`, `nick` or `read`.
    pub kind: String,
    /// The last seq known to the caller at the first attempt; unchanged in retries.
    pub after: Option<u64>,
    /// The recipient party of a direct notice.
    pub to: Option<u32>,
    /// Staff: `all`, `staff` or `supervisors`.
    pub audience: Option<String>,
    /// url: the page to open.
    pub url: Option<String>,
    /// custom, file: the name.
    pub name: Option<String>,
    /// custom: any text.
    pub data: Option<String>,
    /// file: its id in the file store.
    pub file: Option<String>,
    /// file: its size.
    pub bytes: Option<u64>,
    /// file: its media type.
    pub mime: Option<String>,
    /// nick: the new nickname.
    pub nick: Option<String>,
    /// read: everything up to this seq was read.
    pub seq: Option<u64>,
}

/// Send a typing indicator.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Typing {
    /// Whether typing started or stopped; `true` by default.
    pub on: Option<bool>,
    /// The text so far; only staff see it.
    pub preview: Option<String>,
}

/// Change userdata.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Data {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// Keys with new values.
    #[serde(default)]
    pub set: BTreeMap<String, String>,
    /// Keys to remove.
    #[serde(default)]
    pub remove: Vec<String>,
    /// The last seq known to the caller.
    pub after: Option<u64>,
}

/// Leave the session.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Leave {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// `keep`, `close_if_no_agent` or `close`; `close_if_no_agent` when absent.
    pub then: Option<String>,
    /// The last seq that the caller has read. Staff cannot close the chat if the customer has written since.
    pub after: Option<u64>,
}

/// A request without content.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Bare {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// Only for `close`: the last seq that the caller has read. Staff cannot close the chat if the customer
    /// has written since.
    pub after: Option<u64>,
}

/// Accept or decline an offer.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Offer {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The offered session.
    pub session: String,
    /// Reason for declining; not stored.
    pub reason: Option<String>,
}

/// Complete wrap-up of the interaction.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Conclude {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// A disposition code of the service.
    pub disposition: Option<String>,
    /// A wrap-up note.
    pub note: Option<String>,
    /// The last seq that the caller has read. The request fails if the customer has written since.
    pub after: Option<u64>,
    /// Do not list the conversation for a follow-up, even if it is unanswered.
    pub dismiss: Option<bool>,
    /// Like `dismiss`; also sets the disposition `spam` and skips the survey. The sender is not blocked.
    pub spam: Option<bool>,
}

/// Transfer the interaction to an agent, a queue or a flow step.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Transfer {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The agent's sign-in name.
    pub agent: Option<String>,
    /// The queue's name.
    pub queue: Option<String>,
    /// The name of a flow step that has a title.
    pub step: Option<String>,
    /// With `step`: whether the flow's next `queue` step prefers the current agent; `true` by default.
    pub r#return: Option<bool>,
}

/// Write a note.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Note {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The text, 1 byte to 32 KiB.
    pub text: String,
    /// The sign-in names of up to 16 colleagues, who find the conversation in their list until they have seen it.
    pub mentions: Option<Vec<String>>,
}

/// Clear the caller's unread mark and mention.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Seen {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The last seq that the caller has read; by default the latest.
    pub after: Option<u64>,
}

/// Set the disposition.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Disposition {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// A disposition code of the service.
    pub code: String,
}

/// Sign in.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SignIn {
    /// The sign-in name.
    #[schema(nullable = false)]
    pub agent: Option<String>,
    /// The password.
    #[schema(nullable = false)]
    pub password: Option<String>,
    /// The device name; generated when absent.
    pub device: Option<String>,
    /// The identity provider that issued `code`; optional if only one is configured.
    pub provider: Option<String>,
    /// The authorization code from the identity provider.
    pub code: Option<String>,
    /// The PKCE verifier for the `code_challenge` sent in the authorization request.
    pub verifier: Option<String>,
    /// The `nonce` sent in the authorization request.
    pub nonce: Option<String>,
    /// The redirect URI sent in the authorization request.
    pub redirect: Option<String>,
}

/// Set the agent's availability.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct State {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// `ready` or `not_ready`.
    pub state: String,
    /// The agent's reason.
    pub reason: Option<String>,
}

/// A part of a text. Positions count Unicode scalar values from 0, not bytes or UTF-16 code units.
#[derive(Debug, Deserialize, serde::Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TextRange {
    /// The first character.
    pub start: u32,
    /// The position after the last character.
    pub end: u32,
}
