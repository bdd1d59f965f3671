//! The JSON of the routes under `/v1/admin`. Times are RFC 3339 in UTC, and periods are written as in
//! `center.toml`.

use std::fmt;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Restored;

/// A new legal hold. It names exactly one of `session`, `contact_id` and `service`.
#[derive(Clone, Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewLegalHold {
    /// A conversation, with its whole thread.
    pub session: Option<String>,
    /// A contact, with every contact that is merged with it and all their conversations.
    pub contact_id: Option<String>,
    /// A service, with all its conversations.
    pub service: Option<String>,
    /// The case number, 1 to 100 characters. It is stored permanently, so do not enter personal data.
    pub reference: String,
}

/// A legal hold. It has exactly one of `session`, `contact_id` and `service`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LegalHold {
    pub id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub session: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub contact_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub service: Option<String>,
    pub reference: String,
    /// Who placed it, such as `agent:ann`.
    pub placed_by: String,
    #[schema(format = DateTime)]
    pub placed_at: String,
}

/// The active legal holds, newest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct LegalHolds {
    pub holds: Vec<LegalHold>,
}

/// A hold that is now active.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct PlacedHold {
    pub hold: LegalHold,
    /// The ids of conversations and contacts for which the hold came too late: their erasure has begun.
    pub already_erasing: Vec<String>,
}

/// An erasure request, or its preview. It names exactly one of `contact_id` and `session`.
#[derive(Clone, Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewErasure {
    /// Erases this contact, the contacts that are merged with it, and their conversations.
    pub contact_id: Option<String>,
    /// Erases the conversations of this conversation's thread, and keeps the contact.
    pub session: Option<String>,
    /// Conversations of the preview that are kept.
    #[serde(default)]
    pub exclude: Vec<String>,
    /// The case number, 1 to 100 characters, without personal data. Required except in a dry run.
    pub reference: Option<String>,
    /// The preview's `count`. Required except in a dry run.
    pub confirmed_count: Option<u64>,
}

/// What an erasure request would cover.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct ErasurePreview {
    /// The contact and those merged with it. Empty if the request names a conversation.
    pub contacts: Vec<String>,
    /// Other contacts that may be the same person, because they share an identifier or a thread with this one.
    /// The request does not cover them.
    pub duplicates: Vec<String>,
    /// Whether a legal hold protects the contact's profile.
    pub contact_held: bool,
    /// Newest first, including the excluded ones.
    pub conversations: Vec<ErasureCandidate>,
    /// The email channels from whose mailboxes the emails of these conversations are deleted.
    pub mailboxes: Vec<String>,
    /// The number of conversations that are not excluded. Held ones count: they are erased after the release.
    pub count: u64,
}

/// A conversation in the preview of an erasure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct ErasureCandidate {
    pub session: String,
    pub service: String,
    pub unit: String,
    #[schema(format = DateTime)]
    pub started: String,
    /// Whether the customer's identity was verified. Otherwise someone else may have typed the identifier.
    pub verified: bool,
    /// The name and the identifiers that its customer gave, which show whose conversation it is.
    pub supplied: Vec<String>,
    /// Whether it has yet to be closed. Erasure ends it.
    pub open: bool,
    /// Whether a legal hold protects it.
    pub held: bool,
    pub excluded: bool,
    /// Whether it forwards one of this customer's conversations, or answers such a forward. It then holds the
    /// customer's data, although `supplied` names its recipient.
    pub forward: bool,
}

/// The state of an erasure request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ErasureStatus {
    /// Data is being erased.
    Running,
    /// Everything is erased except what legal holds protect. Releasing them resumes the request.
    Partial,
    /// Everything is erased.
    Complete,
}

/// An erasure request and its progress. It has exactly one of `contact_id` and `session`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Erasure {
    pub id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub contact_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub session: Option<String>,
    pub reference: String,
    /// Who requested it, such as `agent:ann`.
    pub requested_by: String,
    #[schema(format = DateTime)]
    pub requested_at: String,
    pub status: ErasureStatus,
    /// The number of conversations in the request.
    pub conversations: u64,
    /// How many of them are erased.
    pub erased: u64,
    /// How many of them a legal hold protects.
    pub held: u64,
    /// The number of conversations that the requester excluded.
    pub excluded: u64,
    /// Whether a legal hold protects the contact's profile.
    pub contact_held: bool,
    /// The number of certificates.
    pub certificates: u64,
    /// When the latest certificate was signed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = DateTime)]
    pub finished_at: Option<String>,
    /// When the final check was repeated, a day after `finished_at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = DateTime)]
    pub rechecked_at: Option<String>,
    /// Why the last attempt failed. The request is retried until it succeeds.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub last_error: Option<String>,
}

/// One page of erasure requests, newest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct ErasurePage {
    pub erasures: Vec<Erasure>,
    /// Pass it as `cursor` to get the next page. Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cursor: Option<String>,
}

/// The certificates of an erasure request. `holdfast erasure verify` reads this object or a bare JWS.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ErasureCertificate {
    /// The latest certificate: a compact JWS, signed with Ed25519.
    pub certificate: String,
    /// Earlier certificates of this request, oldest first.
    pub earlier: Vec<String>,
}

/// The public key that verifies certificates, as a JWK (RFC 8037) with the same key in PEM format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct ErasureKey {
    pub kty: String,
    pub crv: String,
    pub alg: String,
    /// The key's thumbprint (RFC 7638), which each certificate's header repeats.
    pub kid: String,
    pub x: String,
    pub pem: String,
}

/// The data that a retention rule deletes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RetentionKind {
    Conversations,
    Contacts,
    AgentDays,
    Audit,
}

/// A retention rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct RetentionRule {
    pub kind: RetentionKind,
    /// The service, for `conversations`. A removed service keeps its last period.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub service: Option<String>,
    /// The period in effect, such as `730d`. Absent while the data is kept forever.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub keep: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub pending: Option<PendingRetention>,
}

/// A new or shorter period that waits for `retention_delay`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct PendingRetention {
    pub keep: String,
    #[schema(format = DateTime)]
    pub effective_at: String,
}

/// A retention pass and what it has erased.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct RetentionPass {
    #[schema(format = DateTime)]
    pub started_at: String,
    /// Absent while the pass runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = DateTime)]
    pub finished_at: Option<String>,
    pub conversations: u64,
    pub contacts: u64,
    pub agent_days: u64,
    /// Expired conversations and contacts that this pass kept because of a legal hold.
    pub held: u64,
    /// Failed reads and erasures. The log gives the causes, and the next pass starts within an hour.
    pub failed: u64,
}

/// The retention rules and their progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct RetentionStatus {
    /// The rules that are in effect or pending. All other data is kept forever.
    pub rules: Vec<RetentionRule>,
    /// Whether retention waits for an admin to confirm the date, because the clock jumped.
    pub paused: bool,
    /// The server's time.
    #[schema(format = DateTime)]
    pub now: String,
    /// Whether a pass was requested and has not finished.
    pub pass_requested: bool,
    /// The running pass, or else the last one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub pass: Option<RetentionPass>,
}

/// An admin's confirmation that the server's clock is right.
#[derive(Clone, Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DateConfirmation {
    /// Today's date, such as `2027-01-31`. It must be within a day of the server's date.
    #[schema(format = Date)]
    pub date: String,
}

/// How much existing data a new or shorter period would delete.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RetentionEstimate {
    pub kind: RetentionKind,
    /// The service, for `conversations`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub service: Option<String>,
    pub keep: String,
    /// An upper bound as of now, unless `capped` is set. It includes data that is held or still in use.
    pub count: u64,
    /// Whether counting stopped early, so that more may be deleted.
    pub capped: bool,
    /// When deletion would begin.
    #[schema(format = DateTime)]
    pub effective_at: String,
}

impl fmt::Display for RetentionEstimate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { kind, service, keep, count, capped, effective_at } = self;
        let (key, data) = match kind {
            RetentionKind::Conversations => ("keep", "conversations"),
            RetentionKind::Contacts => ("contacts_keep", "contacts without conversations"),
            RetentionKind::AgentDays => ("agent_days_keep", "agents' working days"),
            RetentionKind::Audit => ("audit_keep", "audit entries"),
        };
        let table = service.as_ref().map_or_else(|| "privacy".to_owned(), |name| format!("service.{name}"));
        let bound = if *capped { "counting stopped at" } else { "up to" };
        write!(
            f,
            "{table}: {key} = \"{keep}\" deletes existing {data} (estimate: {bound} {count}), \
             starting at {effective_at}"
        )
    }
}

/// One line of `holdfast erasure export`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PrivacyRecord {
    /// Set if the line is a legal hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub hold: Option<LegalHold>,
    /// Set if the line is an erasure request.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub erasure: Option<ExportedErasure>,
}

/// An erasure request with everything that is needed to repeat it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportedErasure {
    pub request: Erasure,
    pub contacts: Vec<String>,
    pub sessions: Vec<String>,
    /// The SHA-256 of `sessions`, as in the certificate.
    pub sessions_sha256: String,
    pub integrations: Vec<String>,
    pub certificates: Vec<String>,
}

/// The result of replaying one line of an export.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Replayed {
    pub outcome: Restored,
}

/// One page of holds and erasure requests. All holds come first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PrivacyRecords {
    pub records: Vec<PrivacyRecord>,
    /// Pass it as `cursor` to get the next page. Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cursor: Option<String>,
}
