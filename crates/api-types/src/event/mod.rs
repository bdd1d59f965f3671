//! A session event as JSON. The journal's owner decides whether a reader sees an event at all (promise P7);
//! this mapping decides which fields a customer sees. Doc comments become OpenAPI descriptions.

#![deny(clippy::wildcard_enum_match_arm)]

mod action;
pub mod center;
mod envelope;
mod kinds;
mod messaging;
mod notice;

use std::collections::BTreeMap;

use holdfast_domain::session::event::{Actor, Event, Party};
use serde::Serialize;
use utoipa::ToSchema;

use self::center::{Invitee, PreviousJson, ReasonsJson, RequirementsJson};
use self::envelope::EnvelopeJson;
use self::messaging::{MessageMetaJson, TemplateJson};
use self::notice::NoticeJson;
use crate::content::{AnswerJson, ContentJson};
use crate::enums::{
    AfterLeaveJson, AudienceJson, CloseReasonJson, CompleteAsJson, ConcludeReasonJson, ConsultEndJson,
    ConsultModeJson, DeadlineKindJson, FileGoneReasonJson, InboxReasonJson, LeaveReasonJson, LinkKindJson,
    OfferEndReasonJson, OnDueJson, RoleJson, StopReasonJson, TagScopeJson, UnparkReasonJson, ViaJson,
};
use crate::responses::inbox::InboxState;
use crate::time::Moment;

/// An entry of a session's journal, identified by `type` and, for a notice, by `kind`. Later releases add
/// types, kinds, fields and enum values: a client must ignore what it does not know, and still advance `seq`.
#[derive(Serialize, ToSchema)]
#[schema(as = Event)]
pub struct EventJson<'a> {
    /// Position in the journal. A reader sees gaps where events are hidden from it.
    seq: u64,
    at: Moment,
    /// The party that caused the event.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    by: Option<u32>,
    /// Staff only: the agent who caused the event without being a party.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    by_staff: Option<&'a str>,
    /// Staff only: the name of the API key that caused the event.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    by_integration: Option<&'a str>,
    audience: AudienceJson,
    /// The sender's idempotency ID, on the first event of a write.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    id: Option<&'a str>,
    /// In how many places sensitive data was masked; at least 1 after a redaction. Absent if there were none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    masked: Option<u32>,
    /// Staff only, and never for bots or webhooks: present on the first event of an email.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    envelope: Option<EnvelopeJson<'a>>,
    #[serde(flatten)]
    #[schema(inline)]
    kind: EventKindJson<'a>,
}

pub(super) fn stored_text<S: serde::Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&holdfast_mail::credentials::without_stored_links(text))
}

/// Serializes a structure, such as a form's values, without the private links that release 0.4.0 stored in it.
pub fn without_private_links<S: serde::Serializer>(
    value: &impl Serialize,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    use serde_json::Value;
    fn hide(value: &mut Value) {
        match value {
            Value::String(text) => {
                *text = holdfast_mail::credentials::without_stored_links(text).into_owned()
            }
            Value::Array(items) => items.iter_mut().for_each(hide),
            Value::Object(members) => members.values_mut().for_each(hide),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    let stored = serde_json::to_value(value).map_err(serde::ser::Error::custom)?;
    let mut hidden = stored.clone();
    hide(&mut hidden);
    // A `Value` would reorder the fields.
    if hidden == stored { value.serialize(serializer) } else { hidden.serialize(serializer) }
}

#[derive(Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
enum EventKindJson<'a> {
    /// The first event of a session. Customers see only `service` and the `customer.` keys of `data`.
    Created {
        service: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        unit: Option<&'a str>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        contact: Option<&'a BTreeMap<String, String>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        identity: Option<&'a str>,
        #[serde(serialize_with = "without_private_links")]
        data: BTreeMap<&'a str, &'a str>,
        /// Staff only: the first session of the thread, if this one continues another.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        thread: Option<String>,
        /// Staff only: the session that this one continues.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        reopens: Option<String>,
        /// Staff only: the session whose messages this thread forwards. Its customer is then the recipient.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        forwarded_from: Option<String>,
        /// The messaging channel; absent for a web chat.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        channel: Option<&'a str>,
    },
    /// A party joined.
    Joined {
        party: PartyJson<'a>,
    },
    /// A party left.
    Left {
        party: u32,
        reason: LeaveReasonJson,
        then: AfterLeaveJson,
    },
    /// A party has been disconnected for a while.
    Away {
        party: u32,
    },
    /// A party that was away is connected again.
    Back {
        party: u32,
    },
    /// A text, with at most one of `content`, `answer`, `template` and the `attributes` of a Genesys client.
    Message {
        #[serde(serialize_with = "stored_text")]
        text: &'a str,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        content: Option<ContentJson>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        #[serde(serialize_with = "without_private_links")]
        answer: Option<AnswerJson>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        #[serde(serialize_with = "without_private_links")]
        attributes: Option<&'a BTreeMap<String, String>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        template: Option<TemplateJson<'a>>,
        #[serde(flatten)]
        #[schema(inline)]
        meta: MessageMetaJson<'a>,
    },
    Notice(#[schema(inline)] NoticeJson<'a>),
    /// Userdata changed.
    Data {
        #[serde(serialize_with = "without_private_links")]
        set: &'a BTreeMap<String, String>,
        removed: &'a [String],
    },
    /// A flow step began, or is done with a `result`.
    Flow {
        step: &'a str,
        state: FlowStepState,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        result: Option<&'a str>,
    },
    /// The session waits in a queue. A higher `priority` is served first.
    Queued {
        queue: &'a str,
        priority: i32,
        since: Moment,
        /// Staff only. Absent if any agent of the queue may get the session, at weight 1.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        requirements: Option<RequirementsJson<'a>>,
    },
    /// The session was offered to an agent.
    Offered {
        reservation: String,
        agent: &'a str,
        queue: &'a str,
        deadline: Moment,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        reasons: Option<ReasonsJson<'a>>,
    },
    /// An offer ended without an assignment.
    OfferEnded {
        reservation: String,
        why: OfferEndReasonJson,
    },
    /// An agent got the session.
    Assigned {
        reservation: String,
        agent: &'a str,
        /// Absent for an accepted offer.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        via: Option<ViaJson>,
    },
    /// An agent's assignment ended.
    Concluded {
        reservation: String,
        agent: &'a str,
        why: ConcludeReasonJson,
    },
    /// The session was transferred.
    Transferred {
        to: TransferTarget<'a>,
        /// For a step: whether the next `queue` step prefers the agent who transferred the session.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        r#return: Option<bool>,
    },
    /// The disposition was set.
    Disposition {
        code: &'a str,
    },
    /// A note by staff.
    Note {
        text: &'a str,
        /// The colleagues for whom it waits.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        mentions: Vec<&'a str>,
    },
    /// The chat is idle, and closes at `closes_at` unless someone writes.
    IdleAlert {
        closes_at: Moment,
    },
    /// The chat closed; wrap-up may follow.
    Closed {
        why: CloseReasonJson,
    },
    /// The interaction ended. This is the last event.
    Stopped {
        why: StopReasonJson,
    },
    /// The file shared by the event with the seq `of` was deleted.
    FileGone {
        of: u64,
        why: FileGoneReasonJson,
    },
    /// The session was linked to a contact. A later link replaces an earlier one.
    Identified {
        contact_id: String,
        verified: bool,
        /// Present if the link is unverified, but a signed identity or a channel address verifies the customer for
        /// their own conversations.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        recognized: bool,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        previous: Option<PreviousJson<'a>>,
        /// The contact's tags.
        tags: &'a [String],
        /// Present if the contact is blocked.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        blocked: bool,
    },
    /// A colleague was invited. The `seq` of this event identifies the consult.
    ConsultRequested {
        target: Invitee<'a>,
        mode: ConsultModeJson,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        note: Option<&'a str>,
    },
    /// A consult was offered to an agent.
    ConsultOffered {
        consult: u64,
        reservation: String,
        agent: &'a str,
        deadline: Moment,
    },
    /// The offer of a consult ended without being accepted.
    ConsultOfferEnded {
        consult: u64,
        reservation: String,
        why: OfferEndReasonJson,
    },
    /// An agent accepted a consult.
    ConsultAccepted {
        consult: u64,
        reservation: String,
        agent: &'a str,
    },
    /// A consult, or the request for one, ended.
    ConsultEnded {
        consult: u64,
        why: ConsultEndJson,
    },
    /// The session was parked until the customer writes or it is due.
    Parked {
        /// `agent:NAME`, or the name of a group workbin.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        workbin: Option<String>,
        due: Moment,
        on_due: OnDueJson,
    },
    /// The session is no longer parked.
    Unparked {
        why: UnparkReasonJson,
    },
    /// The tags of the conversation or its contact changed.
    TagsChanged {
        of: TagScopeJson,
        added: &'a [String],
        removed: &'a [String],
    },
    /// The customer has waited too long for a reply.
    ReplyDeadlineMissed {
        kind: DeadlineKindJson,
        /// The assigned agent.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        agent: Option<&'a str>,
    },
    /// The conversation was taken off the list of follow-ups.
    FollowUpResolved {
        /// The later conversation in which a person replied; absent if it was dismissed.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        replied_in: Option<String>,
    },
    /// The conversation entered the team inbox, or its state there changed.
    InboxChanged {
        why: InboxReasonJson,
        #[serde(flatten)]
        #[schema(inline)]
        inbox: InboxState<'a>,
    },
    /// An agent has read the events up to `through`, which clears their unread mark or mention.
    Seen {
        agent: &'a str,
        through: u64,
    },
    /// The conversation has left the lists, and closes at `closes_at` unless that is canceled.
    Completing {
        closes_at: Moment,
        outcome: CompleteAsJson,
    },
    /// Staff undid the completion, or something new needs their attention.
    CompletionCanceled,
    /// Another conversation belongs to this one.
    Linked {
        linked_session: String,
        relation: LinkKindJson,
        /// The wait that this conversation took over.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        waiting_since: Option<Moment>,
    },
    /// A rule has acted. The events of its effects follow.
    RuleApplied {
        rule: &'a str,
        title: &'a str,
        /// What was not possible: `tags`, `set`, `mention`, `assign`, `queue`, `say` or `dismiss`. With `limit`,
        /// neither this rule nor a later one ran.
        skipped: &'a [String],
    },
    Action(#[schema(inline)] action::ActionJson<'a>),
    DeliveryTargetAdded(#[schema(inline)] messaging::DeliveryTargetAddedJson<'a>),
    DeliveryTargetRemoved(#[schema(inline)] messaging::DeliveryTargetRemovedJson),
    DeliveryRecorded(#[schema(inline)] messaging::DeliveryRecordedJson<'a>),
    DeliveryStatus(#[schema(inline)] messaging::DeliveryStatusJson<'a>),
    ResendRequested(#[schema(inline)] messaging::ResendRequestedJson),
    AttachmentPending(#[schema(inline)] messaging::AttachmentPendingJson<'a>),
    AttachmentFailed(#[schema(inline)] messaging::AttachmentFailedJson),
    Reaction(#[schema(inline)] messaging::ReactionJson<'a>),
    MessageEdited(#[schema(inline)] messaging::MessageEditedJson<'a>),
    MessageDeleted(#[schema(inline)] messaging::MessageDeletedJson),
    MessageRedacted(#[schema(inline)] messaging::MessageRedactedJson),
    OptOutChanged(#[schema(inline)] messaging::OptOutChangedJson),
    /// This closed conversation accepts no more customer messages; they go to the next one of its thread.
    Superseded,
    /// Internal bookkeeping, which is never delivered.
    Settled,
    /// An event written by a later release, which this server cannot read.
    Later,
}

/// The progress of a flow step.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum FlowStepState {
    Begun,
    Done,
}

/// An agent's sign-in name, or the name of a queue or flow step.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum TransferTarget<'a> {
    Agent(&'a str),
    Queue(&'a str),
    Step(&'a str),
}

/// A participant in a session.
#[derive(Serialize, ToSchema)]
#[schema(as = Party)]
pub struct PartyJson<'a> {
    /// The party's number, which is never reused within the session.
    party: u32,
    role: RoleJson,
    nick: &'a str,
    /// Staff only: the agent's sign-in name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    agent: Option<&'a str>,
    /// Staff only: who may see the party.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    audience: Option<AudienceJson>,
}

impl<'a> PartyJson<'a> {
    /// The party as staff and integrations see it if `is_staff` is set, and otherwise as customers do.
    #[must_use]
    pub fn new(party: &'a Party, is_staff: bool) -> Self {
        Self {
            party: party.id.0,
            role: party.role.into(),
            nick: &party.nick,
            agent: party.agent.as_ref().filter(|_| is_staff).map(|agent| agent.0.as_str()),
            audience: is_staff.then(|| party.audience.into()),
        }
    }
}

impl<'a> EventJson<'a> {
    /// The event as staff and integrations see it if `is_staff` is set, and otherwise as customers do.
    #[must_use]
    pub fn new(event: &'a Event, is_staff: bool) -> Self {
        let (by, by_staff, by_integration) = match &event.by {
            Actor::Party(party) => (Some(party.0), None, None),
            Actor::Staff(agent) if is_staff => (None, Some(agent.0.as_str()), None),
            Actor::Integration(name) if is_staff => (None, None, Some(name.as_str())),
            Actor::Staff(_) | Actor::Integration(_) | Actor::System => (None, None, None),
        };
        Self {
            seq: event.seq.0,
            at: Moment(event.at),
            by,
            by_staff,
            by_integration,
            audience: event.audience.into(),
            id: event.request_id.as_ref().map(|id| id.0.as_str()),
            masked: (event.masked_count > 0).then_some(event.masked_count),
            envelope: event.kind.envelope().filter(|_| is_staff).map(EnvelopeJson::from),
            kind: EventKindJson::new(&event.kind, is_staff),
        }
    }

    /// The event as webhooks get it.
    #[must_use]
    pub fn without_envelope(mut self) -> Self {
        if let EventKindJson::Action(action) = &mut self.kind {
            action.hide_bound();
        }
        Self { envelope: None, ..self }
    }
}
