//! Maps each kind of event to its JSON.

use std::collections::BTreeMap;

use holdfast_base::types::routing::Requirements;
use holdfast_base::types::{AgentId, AssignedVia, PartyId, ReservationId};
use holdfast_domain::session::REMOVED_EMAIL_KEY;
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::{
    AfterLeave, EventKind, LeaveReason, RuleApplied, SessionInit, StepState, TransferTo,
};

use super::center::RequirementsJson;
use super::messaging::MessageMetaJson;
use super::notice::NoticeJson;
use super::{EventKindJson, FlowStepState, PartyJson, TransferTarget};
use crate::time::Moment;

impl<'a> EventKindJson<'a> {
    pub(super) fn new(kind: &'a EventKind, is_staff: bool) -> Self {
        match kind {
            EventKind::Created(init) => Self::created(init, is_staff),
            EventKind::Joined(party) => Self::Joined { party: PartyJson::new(party, is_staff) },
            EventKind::Left { party, reason, then } => Self::left(*party, *reason, *then),
            EventKind::Away { party, .. } => Self::Away { party: party.0 },
            EventKind::Returned(party) => Self::Back { party: party.0 },
            EventKind::Message { text, rich, meta } => {
                Self::message(text, rich.as_deref(), MessageMetaJson::new(meta.as_deref(), is_staff))
            }
            EventKind::Notice(notice) => Self::Notice(NoticeJson::new(notice, is_staff)),
            EventKind::UserdataChanged { set, removed } => Self::data(set, removed, is_staff),
            EventKind::Step { step, state } => Self::flow(step, state),
            EventKind::Queued { queue, priority, since, requirements } => {
                Self::queued(queue, *priority, Moment(*since), requirements.as_deref(), is_staff)
            }
            EventKind::Offered { reservation, agent, queue, deadline, reasons } => {
                let (reservation, reasons) = (reservation.to_string(), reasons.as_deref().map(Into::into));
                Self::Offered { reservation, agent: &agent.0, queue, deadline: Moment(*deadline), reasons }
            }
            EventKind::OfferEnded { reservation, reason } => {
                Self::OfferEnded { reservation: reservation.to_string(), why: (*reason).into() }
            }
            EventKind::Assigned { reservation, agent, via } => Self::assigned(*reservation, agent, *via),
            EventKind::Concluded { reservation, agent, reason } => {
                let reservation = reservation.to_string();
                Self::Concluded { reservation, agent: &agent.0, why: (*reason).into() }
            }
            EventKind::Transferred(target) => Self::transferred(target),
            EventKind::Disposition { code } => Self::Disposition { code },
            EventKind::Note { text, mentions, .. } => Self::note(text, mentions),
            EventKind::InboxChanged(it) => it.as_ref().into(),
            EventKind::Seen(it) => Self::Seen { agent: &it.agent.0, through: it.through_seq.0 },
            EventKind::Completing(it) => it.into(),
            EventKind::CompletionCanceled => Self::CompletionCanceled,
            EventKind::Linked(it) => it.into(),
            EventKind::Action(it) => Self::Action(it.as_ref().into()),
            EventKind::RuleApplied(it) => Self::rule_applied(it),
            EventKind::IdleAlert { closes_at } => Self::IdleAlert { closes_at: Moment(*closes_at) },
            EventKind::Closed { reason, .. } => Self::Closed { why: (*reason).into() },
            EventKind::Stopped { reason } => Self::Stopped { why: (*reason).into() },
            EventKind::FileDeleted { file_seq, reason } => {
                Self::FileGone { of: file_seq.0, why: (*reason).into() }
            }
            EventKind::Identified(it) => it.into(),
            EventKind::ConsultRequested(it) => it.into(),
            EventKind::ConsultOffered(it) => it.into(),
            EventKind::ConsultOfferEnded(it) => it.into(),
            EventKind::ConsultAccepted(it) => it.into(),
            EventKind::ConsultEnded(it) => it.into(),
            EventKind::Parked(it) => it.into(),
            EventKind::Unparked(it) => it.into(),
            EventKind::TagsChanged(it) => it.into(),
            EventKind::ReplyDeadlineMissed(it) => it.into(),
            EventKind::FollowUpResolved(it) => it.into(),
            EventKind::DeliveryTargetAdded(it) => Self::delivery_target_added(it, is_staff),
            EventKind::DeliveryTargetRemoved(it) => it.into(),
            EventKind::DeliveryRecorded(it) => Self::delivery_recorded(it, is_staff),
            EventKind::DeliveryStatus(it) => it.into(),
            EventKind::ResendRequested(it) => it.into(),
            EventKind::AttachmentPending(it) => Self::attachment_pending(it, is_staff),
            EventKind::AttachmentFailed(it) => it.into(),
            EventKind::Reaction(it) => it.into(),
            EventKind::MessageEdited(it) => it.into(),
            EventKind::MessageDeleted(it) => it.into(),
            EventKind::MessageRedacted(it) => it.into(),
            EventKind::OptOutChanged(it) => it.into(),
            EventKind::Superseded => Self::Superseded,
            EventKind::CommandAcknowledged { .. } => Self::Settled,
            EventKind::Unknown(_) => Self::Later,
        }
    }

    fn assigned(reservation: ReservationId, agent: &'a AgentId, via: AssignedVia) -> Self {
        let via = (via != AssignedVia::Offer).then(|| via.into());
        Self::Assigned { reservation: reservation.to_string(), agent: &agent.0, via }
    }

    fn rule_applied(it: &'a RuleApplied) -> Self {
        Self::RuleApplied { rule: &it.rule, title: &it.title, skipped: &it.skipped_effects }
    }

    fn left(party: PartyId, reason: LeaveReason, then: AfterLeave) -> Self {
        Self::Left { party: party.0, reason: reason.into(), then: then.into() }
    }

    fn queued(
        queue: &'a str,
        priority: i32,
        since: Moment,
        requirements: Option<&'a Requirements>,
        is_staff: bool,
    ) -> Self {
        // A customer must not learn of a tag.
        let hidden = requirements.and_then(|it| it.tag_priority.as_ref()).filter(|_| !is_staff);
        let priority = priority.saturating_sub(hidden.map_or(0, |it| it.priority));
        let requirements = requirements.filter(|_| is_staff).map(RequirementsJson::from);
        Self::Queued { queue, priority, since, requirements }
    }

    fn transferred(target: &'a TransferTo) -> Self {
        let (to, r#return) = match target {
            TransferTo::Agent(agent) => (TransferTarget::Agent(&agent.0), None),
            TransferTo::Queue(queue) => (TransferTarget::Queue(queue), None),
            TransferTo::Step { step, returns_to_agent: returns } => {
                (TransferTarget::Step(step), Some(*returns))
            }
        };
        Self::Transferred { to, r#return }
    }

    /// A corrected reply address can come from a contact that staff chose by mistake, so customers get the
    /// event without its values. They still get the event, because it ends a wrong recipient's streams.
    fn data(set: &'a BTreeMap<String, String>, removed: &'a [String], is_staff: bool) -> Self {
        static WITHHELD: BTreeMap<String, String> = BTreeMap::new();
        let is_shown = is_staff || !set.contains_key(REMOVED_EMAIL_KEY);
        Self::Data { set: if is_shown { set } else { &WITHHELD }, removed }
    }

    fn note(text: &'a str, mentions: &'a [AgentId]) -> Self {
        Self::Note { text, mentions: mentions.iter().map(|agent| agent.0.as_str()).collect() }
    }

    fn created(init: &'a SessionInit, is_staff: bool) -> Self {
        let data = init.data.iter().filter(|(key, _)| is_staff || key.starts_with("customer."));
        let reopened = init.reopened.as_deref().filter(|_| is_staff);
        let source = init.channel.as_ref().and_then(|channel| channel.forwarded_from).filter(|_| is_staff);
        Self::Created {
            service: &init.service,
            unit: is_staff.then_some(init.unit.as_str()),
            contact: is_staff.then_some(&init.contact_attributes),
            identity: init.signed_subject.as_deref().filter(|_| is_staff),
            data: data.map(|(key, value)| (key.as_str(), value.as_str())).collect(),
            thread: reopened.map(|reopened| reopened.thread.to_string()),
            reopens: reopened.map(|reopened| reopened.predecessor.to_string()),
            forwarded_from: source.map(|session| session.to_string()),
            channel: init.channel.as_ref().map(|channel| channel.name.as_str()),
        }
    }

    fn flow(step: &'a str, state: &'a StepState) -> Self {
        match state {
            StepState::BuiltInEntered | StepState::CustomEntered(_) => {
                Self::Flow { step, state: FlowStepState::Begun, result: None }
            }
            StepState::Done(result) => Self::Flow { step, state: FlowStepState::Done, result: Some(result) },
        }
    }

    fn message(text: &'a str, rich: Option<&'a RichPart>, meta: MessageMetaJson<'a>) -> Self {
        let (content, answer, attributes, template) = match rich {
            None => (None, None, None, None),
            Some(RichPart::Content(content)) => (Some(content.into()), None, None, None),
            Some(RichPart::Answer(answer)) => (None, Some(answer.into()), None, None),
            Some(RichPart::Attributes(attributes)) => (None, None, Some(attributes), None),
            Some(RichPart::Template(template)) => (None, None, None, Some(template.into())),
        };
        Self::Message { text, content, answer, attributes, template, meta }
    }
}
