//! The texts of events, for masking an imported conversation.

use super::{Text, TextField};
use crate::session::email;
use crate::session::event::{ActionStep, EventKind, MessageMeta, StepState};

/// Drops the recorded ranges of an email if its text changes length.
fn visit_message(
    text: &mut String,
    meta: Option<&mut MessageMeta>,
    visit: &mut impl FnMut(TextField, Text<'_>),
) {
    let length = text.chars().count();
    visit(TextField::Message, Text::Multiline(text));
    if let Some(meta) = meta.filter(|_| text.chars().count() != length) {
        meta.facts.retain(|fact, _| email::RANGE_FACTS.iter().all(|(_, chars)| fact != chars));
    }
}

impl ActionStep {
    fn texts_mut(&mut self, visit: &mut impl FnMut(TextField, Text<'_>)) {
        match self {
            Self::Proposed(proposal) => {
                visit(TextField::Other, Text::Data(&mut proposal.arguments));
                visit(TextField::Other, Text::Attributes(&mut proposal.bound_arguments));
            }
            Self::Ended { result, .. } => visit(TextField::Other, Text::Data(result)),
            Self::Confirmed | Self::Approved | Self::Started | Self::Resolved { .. } => {}
        }
    }
}

impl EventKind {
    /// Visits the texts that an act would have had masked.
    pub(super) fn texts_mut(&mut self, mut visit: impl FnMut(TextField, Text<'_>)) {
        if let Some(envelope) = self.envelope_mut() {
            envelope.texts_mut(&mut visit);
        }
        self.own_texts_mut(visit);
    }

    fn own_texts_mut(&mut self, mut visit: impl FnMut(TextField, Text<'_>)) {
        match self {
            Self::Created(init) => init.texts_mut(&mut visit),
            Self::Joined(party) => visit(TextField::Party, Text::SingleLine(&mut party.nick)),
            Self::Message { text, rich, meta } => {
                visit_message(text, meta.as_deref_mut(), &mut visit);
                rich.iter_mut().for_each(|rich| visit(TextField::Other, Text::Rich(rich)));
            }
            Self::Notice(notice) => notice.texts_mut(|text| visit(TextField::Notice, text)),
            Self::UserdataChanged { set, removed } => {
                visit(TextField::Userdata, Text::Userdata(set));
                visit(TextField::Userdata, Text::RemovedKeys(removed));
            }
            Self::Step { state: StepState::CustomEntered(entered), .. } => {
                visit(TextField::Other, Text::Attributes(&mut entered.outbound_request));
            }
            Self::Disposition { code } => visit(TextField::Disposition, Text::SingleLine(code)),
            Self::Note { text, .. } => visit(TextField::Note, Text::Multiline(text)),
            Self::MessageEdited(edit) => visit(TextField::Message, Text::Multiline(&mut edit.text)),
            Self::AttachmentPending(pending) => {
                let name = &mut pending.media.name;
                name.iter_mut().for_each(|name| visit(TextField::Notice, Text::SingleLine(name)));
            }
            Self::Action(action) => action.step.texts_mut(&mut visit),
            Self::Left { .. }
            | Self::Away { .. }
            | Self::Returned(_)
            | Self::Step { .. }
            | Self::Queued { .. }
            | Self::Offered { .. }
            | Self::OfferEnded { .. }
            | Self::Assigned { .. }
            | Self::Concluded { .. }
            | Self::Transferred(_)
            | Self::IdleAlert { .. }
            | Self::Closed { .. }
            | Self::Stopped { .. }
            | Self::CommandAcknowledged { .. }
            | Self::FileDeleted { .. }
            | Self::Identified(_)
            | Self::ConsultRequested(_)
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
            | Self::DeliveryTargetAdded(_)
            | Self::DeliveryTargetRemoved(_)
            | Self::DeliveryRecorded(_)
            | Self::DeliveryStatus(_)
            | Self::ResendRequested(_)
            | Self::AttachmentFailed(_)
            | Self::Reaction(_)
            | Self::MessageDeleted(_)
            | Self::MessageRedacted(_)
            | Self::Superseded
            | Self::OptOutChanged(_)
            | Self::Unknown(_) => {}
        }
    }
}
