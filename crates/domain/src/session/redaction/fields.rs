//! The names of the texts in events and in a session's state. Redactions store them, so they never change.

use std::collections::BTreeMap;

use super::TEXT_FIELD;
use crate::session::Session;
use crate::session::event::{
    ActionStep, DeliveryTarget, Envelope, EventKind, MessageMeta, Notice, Proposal, SessionInit, StepState,
    TargetKind,
};

type Fields<'a> = Vec<(String, &'a mut String)>;

fn field<'a>(name: &str, text: &'a mut String) -> (String, &'a mut String) {
    (name.to_owned(), text)
}

fn with_cc<'a>(first: (String, &'a mut String), meta: Option<&'a mut MessageMeta>) -> Fields<'a> {
    let Some(MessageMeta { cc, envelope, .. }) = meta else { return vec![first] };
    with_envelope(
        std::iter::once(first).chain(cc.as_mut().map(|cc| field("cc", cc))),
        envelope.as_deref_mut(),
    )
}

fn with_envelope<'a>(
    own: impl IntoIterator<Item = (String, &'a mut String)>,
    envelope: Option<&'a mut Envelope>,
) -> Fields<'a> {
    let headers = envelope.into_iter().flat_map(Envelope::fields_mut).filter(|(_, text)| !text.is_empty());
    own.into_iter().chain(headers.map(|(name, text)| field(name, text))).collect()
}

fn map_fields<'a>(prefix: &str, map: &'a mut BTreeMap<String, String>) -> Fields<'a> {
    map.iter_mut().map(|(key, value)| (format!("{prefix}.{key}"), value)).collect()
}

fn init_fields(init: &mut SessionInit) -> Fields<'_> {
    map_fields("contact", &mut init.contact_attributes)
        .into_iter()
        .chain(map_fields("data", &mut init.data))
        .collect()
}

/// Only an email address is typed. Providers supply the addresses of channels and devices.
fn email_address_field(target: &mut DeliveryTarget) -> Option<(String, &mut String)> {
    (target.kind == TargetKind::Email).then(|| field("address", &mut target.address))
}

fn proposal_fields(proposal: &mut Proposal) -> Fields<'_> {
    let mut fields = vec![field("arguments", &mut proposal.arguments)];
    fields.extend(map_fields("bound", &mut proposal.bound_arguments));
    fields.extend((!proposal.model_data.is_empty()).then(|| field("extra", &mut proposal.model_data)));
    fields
}

fn action_step_fields(step: &mut ActionStep) -> Fields<'_> {
    match step {
        ActionStep::Proposed(proposal) => proposal_fields(proposal),
        ActionStep::Ended { result, .. } => vec![field("result", result)],
        ActionStep::Confirmed | ActionStep::Approved | ActionStep::Started | ActionStep::Resolved { .. } => {
            Vec::new()
        }
    }
}

fn take_fields(fields: Fields<'_>) -> Vec<(String, String)> {
    fields.into_iter().map(|(name, text)| (name, std::mem::take(text))).collect()
}

impl EventKind {
    /// The name and value of each text that can be redacted.
    #[must_use]
    pub fn text_fields(&self) -> Vec<(String, String)> {
        take_fields(self.clone().text_fields_mut())
    }

    pub(super) fn text_fields_mut(&mut self) -> Fields<'_> {
        match self {
            Self::Message { text, meta, .. } => with_cc(field(TEXT_FIELD, text), meta.as_deref_mut()),
            Self::Note { text, envelope, .. } => {
                with_envelope([field(TEXT_FIELD, text)], envelope.as_deref_mut())
            }
            Self::MessageEdited(edit) => vec![field(TEXT_FIELD, &mut edit.text)],
            Self::Created(init) => init_fields(init),
            Self::UserdataChanged { set, .. } => map_fields("data", set),
            Self::Joined(party) => vec![field("nick", &mut party.nick)],
            Self::Notice(Notice::NickChanged(nick)) => vec![field("nick", nick)],
            Self::Notice(Notice::Url(url)) => vec![field("url", url)],
            Self::Notice(Notice::Custom { name, data }) => vec![field("data", data), field("name", name)],
            Self::Notice(Notice::File { name, meta, .. }) => {
                with_cc(field("name", name), meta.as_deref_mut())
            }
            Self::AttachmentPending(pending) => {
                let name = pending.media.name.as_mut().map(|name| field("name", name));
                with_envelope(name, pending.meta.envelope.as_deref_mut())
            }
            Self::ConsultRequested(it) => it.note.iter_mut().map(|note| field("note", note)).collect(),
            Self::DeliveryTargetAdded(added) => email_address_field(&mut added.target).into_iter().collect(),
            Self::Disposition { code } => vec![field("code", code)],
            Self::Step { state: StepState::CustomEntered(entered), .. } => {
                map_fields("request", &mut entered.outbound_request)
            }
            Self::Action(action) => action_step_fields(&mut action.step),
            Self::Notice(Notice::Read(_))
            | Self::Left { .. }
            | Self::Away { .. }
            | Self::Step { .. }
            | Self::Queued { .. }
            | Self::Offered { .. }
            | Self::OfferEnded { .. }
            | Self::Assigned { .. }
            | Self::Concluded { .. }
            | Self::IdleAlert { .. }
            | Self::Closed { .. }
            | Self::Stopped { .. }
            | Self::CommandAcknowledged { .. }
            | Self::FileDeleted { .. }
            | Self::Returned(_)
            | Self::Transferred(_)
            | Self::Identified(_)
            | Self::ConsultOffered(_)
            | Self::ConsultOfferEnded(_)
            | Self::ConsultAccepted(_)
            | Self::ConsultEnded(_)
            | Self::Parked(_)
            | Self::Unparked(_)
            | Self::TagsChanged(_)
            | Self::ReplyDeadlineMissed(_)
            | Self::FollowUpResolved(_)
            | Self::InboxChanged(_)
            | Self::Seen(_)
            | Self::Completing(_)
            | Self::CompletionCanceled
            | Self::Linked(_)
            | Self::RuleApplied(_)
            | Self::DeliveryTargetRemoved(_)
            | Self::DeliveryRecorded(_)
            | Self::DeliveryStatus(_)
            | Self::ResendRequested(_)
            | Self::AttachmentFailed(_)
            | Self::Reaction(_)
            | Self::MessageDeleted(_)
            | Self::MessageRedacted(_)
            | Self::OptOutChanged(_)
            | Self::Unknown(_)
            | Self::Superseded => Vec::new(),
        }
    }
}

impl Session {
    /// The state's fields that still hold the text which an event has in `field`.
    #[must_use]
    pub fn state_fields_holding(&self, field: &str, text: &str) -> Vec<String> {
        let is_same_kind = |name: &str| name == field || field == "nick" && name.starts_with("nick.");
        let fields = take_fields(self.clone().text_fields_mut()).into_iter();
        fields.filter(|(name, own)| is_same_kind(name) && own == text).map(|(name, _)| name).collect()
    }

    pub(super) fn text_fields_mut(&mut self) -> Fields<'_> {
        let mut fields = map_fields("data", &mut self.data);
        if let Some(init) = &mut self.init {
            fields.extend(map_fields("contact", &mut init.contact_attributes));
        }
        if let Some(step) = self.flow.as_mut().and_then(|flow| flow.custom_step.as_deref_mut()) {
            fields.extend(map_fields("request", &mut step.outbound_request));
            fields.push(field("nick.flow", &mut step.customer_nick));
        }
        for (prefix, open) in self.actions.iter_mut().flat_map(|actions| actions.unended_actions()) {
            let own = proposal_fields(&mut open.proposal).into_iter();
            fields.extend(own.map(|(name, text)| (format!("{prefix}{name}"), text)));
        }
        for here in &mut self.present {
            fields.push((format!("nick.{}", here.party.id.0), &mut here.party.nick));
        }
        fields.extend(
            self.park.current.iter_mut().map(|parking| field("nick.parked", &mut parking.customer_nick)),
        );
        fields.push(field("nick.customer", &mut self.follow_up.nick));
        fields.extend(
            self.follow_up.entry.iter_mut().map(|entry| field("nick.listed", &mut entry.customer_nick)),
        );
        fields.extend(self.totals.disposition.iter_mut().map(|code| field("code", code)));
        fields.extend(
            self.messaging
                .delivery
                .targets
                .iter_mut()
                .filter_map(|state| email_address_field(&mut state.target)),
        );
        fields
    }
}
