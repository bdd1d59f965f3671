//! Decides whether a request is a retry of the one that caused an event, and what its sender gets (promise
//! P3). Earlier releases stored texts unnormalized, so both sides are normalized for the comparison. Pure.

use std::collections::BTreeMap;
use std::mem::discriminant;
use std::sync::Arc;

use holdfast_base::codec::Row;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{AgentId, AssignedVia, Audience, PartyId, ReservationId, Seq, Time};
use holdfast_config::center::integrations::parse_arguments;
use holdfast_text::masking::Masks;
use holdfast_text::normalize::{fold_name, multiline, single_line};

use crate::session::content::{RichPart, Template};
use crate::session::event::{
    ActionCommand, ActionEnd, ActionEvent, ActionStep, Actor, Consult, Correction, Event, EventKind,
    LinkKind, Notice, OfferEnd, SessionInit, StartOnChannel, TagChange, WholeEmail,
};
use crate::session::input::{Act, ActRequest};
use crate::session::rejection::Rejection;
use crate::session::sanitize::canonical_arguments;

/// The result of an act, returned only after it is published (promise P1).
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Receipt {
    /// The act's first event, or the latest event if it changed nothing.
    #[peer(1)]
    pub seq: Seq,
    #[peer(2)]
    pub at: Time,
    #[peer(3)]
    pub is_duplicate: bool,
    /// The party that a join or create added.
    #[peer(4)]
    pub added_party: Option<PartyId>,
    #[peer(5, default)]
    pub masked_count: u32,
}

/// The events after an input's first one that are read to count its masked values.
pub const LATER_EVENTS_MAX: usize = 32;

/// The result for a request whose id `event` has. `later` are the events after it, and `masks` all that may
/// have been applied to it.
///
/// # Errors
/// As [`original_receipt`].
pub fn retry_result(
    request: &ActRequest,
    event: &Event,
    later: impl Iterator<Item = Arc<Event>>,
    masks: &[Masks],
) -> Result<Receipt, Rejection> {
    let receipt = original_receipt(request, event)?;
    if differs_under_masks(request, event, masks) {
        return Err(reuse_rejection(request));
    }
    Ok(with_later_masked_count(receipt, later))
}

/// Whether the event has masked text that none of these masks makes of the request.
#[must_use]
pub fn differs_under_masks(request: &ActRequest, event: &Event, masks: &[Masks]) -> bool {
    event.masked_count > 0 && !request.matches_when_masked(&event.kind, masks)
}

const fn reuse_rejection(request: &ActRequest) -> Rejection {
    if matches!(request.act, Act::Create { .. }) { Rejection::AlreadyCreated } else { Rejection::IdReused }
}

/// The original result, or an error if the content differs. It compares no text of a masked event.
///
/// # Errors
/// [`Rejection::IdReused`] or, for a create, [`Rejection::AlreadyCreated`].
pub fn original_receipt(request: &ActRequest, event: &Event) -> Result<Receipt, Rejection> {
    if let (Act::Join { invitation_holder: Some(_), .. }, EventKind::Joined(_)) = (&request.act, &event.kind)
    {
        if !is_invitation_holder(request, event) {
            return Err(Rejection::InvitationUsed);
        }
    } else if !is_same_act(&request.act, event) {
        return Err(reuse_rejection(request));
    }
    let by_customer =
        matches!(&event.kind, EventKind::Created(init) if matches!(init.creator, Actor::Party(_)));
    let party = if let EventKind::Joined(party) = &event.kind {
        Some(party.id)
    } else {
        by_customer.then_some(PartyId(1))
    };
    Ok(Receipt {
        seq: event.seq,
        at: event.at,
        is_duplicate: true,
        added_party: party,
        masked_count: event.masked_count,
    })
}

/// Adds what was masked in the other events of the same input. Only the first event of an input has an id.
#[must_use]
pub fn with_later_masked_count(receipt: Receipt, later: impl Iterator<Item = Arc<Event>>) -> Receipt {
    let same_input = later.take_while(|event| event.request_id.is_none() && event.at == receipt.at);
    Receipt {
        masked_count: receipt.masked_count + same_input.map(|event| event.masked_count).sum::<u32>(),
        ..receipt
    }
}

/// Whether the request comes from the client that first used the invitation. The first release stored no
/// holder, so then the nickname must match.
fn is_invitation_holder(request: &ActRequest, event: &Event) -> bool {
    let (Act::Join { invitation_holder: holder, nick, .. }, EventKind::Joined(party)) =
        (&request.act, &event.kind)
    else {
        return false;
    };
    event.request_id == *holder
        || party.invitation_holder == *holder
        || (party.invitation_holder.is_none() && same_line(nick, &party.nick))
}

fn same_text(a: &str, b: &str) -> bool {
    a == b || multiline(a) == multiline(b)
}

fn same_line(a: &str, b: &str) -> bool {
    a == b || single_line(a) == single_line(b)
}

fn same_values(a: &BTreeMap<String, String>, b: &BTreeMap<String, String>) -> bool {
    a.len() == b.len() && a.iter().all(|(key, a)| b.get(key).is_some_and(|b| same_text(a, b)))
}

fn same_notice(a: &Notice, b: &Notice) -> bool {
    let normalized = |notice: &Notice| {
        let mut notice = notice.clone();
        notice.normalize();
        // Release 0.2.0 stored the data with normalized line breaks.
        if let Notice::Custom { data, .. } = &mut notice {
            *data = multiline(data).into_owned();
        }
        // The conversation adds the Cc addresses.
        if let Notice::File { meta, .. } = &mut notice {
            *meta = None;
        }
        // A retried upload stores the same bytes under another key.
        if let Notice::File { file_id, .. } = &mut notice
            && let Some(id) = FileId::parse(file_id)
        {
            *file_id = FileId { key: 0, is_scanned: false, ..id }.to_string();
        }
        notice
    };
    a == b || normalized(a) == normalized(b)
}

fn same_redaction(redaction: &crate::session::event::MessageRedacted, kind: &EventKind) -> bool {
    matches!(kind, EventKind::MessageRedacted(stored) if stored.includes(redaction) && redaction.includes(stored))
}

fn is_same_act(act: &Act, event: &Event) -> bool {
    match act.whole_email() {
        // The first event depends on which steps changed something.
        _ if act.is_contentless_reply() => {
            !matches!(event.kind, EventKind::Message { .. } | EventKind::Notice(_))
        }
        Some((text, email)) if !email.is_chat => is_same_email(text, email, event),
        Some(("", email)) => starts_with_first_file(email, event),
        _ => is_same_content(act, event),
    }
}

fn starts_with_first_file(email: &WholeEmail, event: &Event) -> bool {
    let EventKind::Notice(first) = &event.kind else { return false };
    event.masked_count > 0 || email.files.first().is_none_or(|file| same_notice(file, first))
}

/// A request that only searches for the conversation of an earlier attempt has no files.
fn is_same_email(text: &str, email: &WholeEmail, event: &Event) -> bool {
    let Some(stored) = event.kind.envelope() else { return false };
    let parts = usize::from(!text.is_empty()) + email.files.len();
    let has_same_start = match &event.kind {
        EventKind::Notice(_) => text.is_empty() && starts_with_first_file(email, event),
        _ => same_message(text, None, event),
    };
    has_same_start && (email.files.is_empty() || stored.part_count as usize == parts)
}

/// Whether `event` can be the first event of `act`. If something in the event was masked, the original text
/// is unknown, so texts are not compared.
fn is_same_content(act: &Act, event: &Event) -> bool {
    use EventKind as Kind;
    let (kind, masked) = (&event.kind, event.masked_count > 0);
    match act {
        Act::Create { init, .. } => matches!(kind, Kind::Created(stored) if same_init(init, stored, masked)),
        // Nicknames of staff come from the configuration, which may have changed.
        Act::Join { role, agent, nick, .. } => {
            let Kind::Joined(stored) = kind else { return false };
            *role == stored.role
                && *agent == stored.agent
                && (masked || agent.is_some() || same_line(nick, &stored.nick))
        }
        Act::Send { text, rich, audience, reply_to } => {
            same_reply(text, rich.as_deref(), *reply_to, event)
                && (masked || *audience == event.audience || event.audience != Audience::All)
        }
        Act::Notice { notice, .. } | Act::GuardedNotice { notice } => {
            let Kind::Notice(stored) = kind else { return false };
            if masked { discriminant(notice) == discriminant(stored) } else { same_notice(notice, stored) }
        }
        Act::ChangeUserdata { set, remove } => same_data(set, remove, kind, masked),
        Act::Reply { text, rich, reply_to, .. } => same_reply(text, rich.as_deref(), *reply_to, event),
        Act::Note { text } => same_note(text, &[], event),
        Act::Mention { text, agents } => same_note(text, agents, event),
        Act::Assign { agent, .. } => assigns(agent, kind),
        Act::MarkSeen => matches!(kind, Kind::Seen(_)),
        Act::Disposition { code } => {
            matches!(kind, Kind::Disposition { code: stored } if masked || fold_name(code) == fold_name(stored))
        }
        // The first event of these two acts varies, and later events carry the rest of their content.
        // What is masked in a bot's summary is counted in its `Concluded`.
        Act::Conclude { .. } => concludes(kind, masked),
        Act::Dismiss { .. } => concludes(kind, masked) || matches!(kind, Kind::FollowUpResolved(_)),
        Act::Transfer { target } => {
            !masked
                && (matches!(kind, Kind::Transferred(stored) if target == stored)
                    || matches!(kind, Kind::Assigned { via: AssignedVia::WarmTransfer, .. })
                    || starts_handover(kind))
        }
        Act::Accept { reservation } => !masked && accepts(*reservation, kind),
        Act::Decline { reservation } => !masked && declines(*reservation, kind),
        Act::RemoveFile { file_seq } => {
            !masked && matches!(kind, Kind::FileDeleted { file_seq: it, .. } if file_seq == it)
        }
        Act::RemoveParty { party } => !masked && matches!(kind, Kind::Left { party: it, .. } if party == it),
        Act::Leave { .. } => !masked && matches!(kind, Kind::Left { .. }),
        Act::Close => !masked && matches!(kind, Kind::Closed { .. }),
        // A late response changed nothing, and all events of a timely one came from that response.
        Act::StepResponse { .. } | Act::BotTurn { .. } | Act::Action(ActionCommand::Report { .. }) => true,
        // Never stored.
        Act::Typing { .. } | Act::UploadStatus { .. } => false,
        Act::Identified(_) => matches!(kind, Kind::Identified(_)),
        Act::Consult(consult) => same_consult(consult, kind, masked),
        Act::EndConsult { consult_seq } => ends_consult(*consult_seq, kind),
        Act::Pull(_) => starts_pull(kind),
        Act::Park(_) => matches!(kind, Kind::Note { .. } | Kind::Parked(_)) || starts_handover(kind),
        Act::ChangeTags(change) => matches!(kind, Kind::TagsChanged(stored) if is_part_of(stored, change)),
        // An added device may first replace an older one.
        Act::AddDeliveryTarget(_) => {
            matches!(kind, Kind::DeliveryTargetAdded(_) | Kind::DeliveryTargetRemoved(_))
        }
        Act::RemoveDeliveryTarget(_) => matches!(kind, Kind::DeliveryTargetRemoved(_)),
        Act::Resend { seq } => matches!(kind, Kind::ResendRequested(stored) if stored.seq == *seq),
        Act::Retract { seq } => retracts(*seq, kind),
        Act::Redact { redaction, .. } => same_redaction(redaction, kind),
        Act::ResolveFollowUp(resolved) => *kind == Kind::FollowUpResolved(*resolved),
        // It has no content.
        Act::StopForErasure => true,
        Act::StartOnChannel(start) => is_same_start(start, event),
        Act::Correct(correction) => same_correction(correction, event),
        Act::Action(command) => matches!(kind, Kind::Action(stored) if same_action(command, stored, masked)),
        // The node derives these ids itself, and a provider may change the content of a redelivery.
        Act::ReceiveChannelEvent(_)
        | Act::RecordDelivery(_)
        | Act::AttachmentStored(_)
        | Act::AttachmentFailed(_) => true,
    }
}

fn starts_pull(kind: &EventKind) -> bool {
    matches!(kind, EventKind::Assigned { .. } | EventKind::InboxChanged(_) | EventKind::CompletionCanceled)
        || matches!(kind, EventKind::MessageDeleted(_))
        || starts_handover(kind)
}

fn assigns(agent: &AgentId, kind: &EventKind) -> bool {
    matches!(kind, EventKind::InboxChanged(changed) if changed.assignee.as_ref() == Some(agent))
}

fn same_action(command: &ActionCommand, stored: &ActionEvent, masked: bool) -> bool {
    let (proposal, is_same_step) = match command {
        ActionCommand::Run { action, arguments } => {
            let arguments = parse_arguments(arguments).map(canonical_arguments).unwrap_or_default();
            let is_same =
                matches!(&stored.step, ActionStep::Proposed(it) if masked || it.arguments == arguments);
            return is_same && *action == stored.action;
        }
        ActionCommand::Approve { proposal } => (proposal, stored.step == ActionStep::Approved),
        ActionCommand::Decline { proposal } => {
            (proposal, matches!(stored.step, ActionStep::Ended { reason: ActionEnd::StaffDeclined, .. }))
        }
        ActionCommand::Resolve { proposal, happened } => {
            (proposal, stored.step == ActionStep::Resolved { happened: *happened })
        }
        ActionCommand::Report { proposal, .. } => (proposal, true),
    };
    is_same_step && *proposal == stored.proposal_seq
}

fn same_correction(correction: &Correction, event: &Event) -> bool {
    let kind = &event.kind;
    match correction {
        Correction::Complete { .. } => {
            concludes(kind, event.masked_count > 0)
                || starts_handover(kind)
                || matches!(kind, EventKind::Completing(_) | EventKind::FollowUpResolved(_))
        }
        Correction::LateNote { text } => same_note(text, &[], event),
        Correction::LateTags(change) => {
            matches!(kind, EventKind::TagsChanged(stored) if is_part_of(stored, change))
        }
        Correction::Reopen { .. } => {
            matches!(kind, EventKind::Linked(link) if link.kind == LinkKind::Reopens)
        }
        Correction::Link(link) => matches!(kind, EventKind::Linked(stored) if stored.kind == link.kind),
        Correction::LinkCopy { .. } => matches!(kind, EventKind::UserdataChanged { .. }),
        Correction::Merge(merge) => {
            matches!(kind, EventKind::Linked(link) if link.kind == LinkKind::MergedInto && link.session == merge.into)
        }
    }
}

const fn concludes(kind: &EventKind, masked: bool) -> bool {
    matches!(kind, EventKind::Disposition { .. } | EventKind::Note { .. } | EventKind::Concluded { .. })
        || !masked && matches!(kind, EventKind::Closed { .. } | EventKind::Left { .. })
}

fn same_note(text: &str, agents: &[AgentId], event: &Event) -> bool {
    matches!(&event.kind, EventKind::Note { text: stored, mentions, .. }
        if mentions == agents && (event.masked_count > 0 || same_text(text, stored)))
}

fn same_reply(text: &str, rich: Option<&RichPart>, reply_to: Option<Seq>, event: &Event) -> bool {
    same_message(text, rich, event) && event.kind.meta().and_then(|meta| meta.reply_to) == reply_to
}

/// What was masked in a template's values is counted in `Created`, so only the keys are compared.
fn is_same_start(start: &StartOnChannel, event: &Event) -> bool {
    if let Some(RichPart::Template(requested)) = start.rich.as_deref() {
        let key = RichPart::Template(Template { key: requested.key.clone(), ..Template::default() });
        return same_message("", Some(&key), event);
    }
    same_message(&start.text, start.rich.as_deref(), event)
}

fn same_message(text: &str, rich: Option<&RichPart>, event: &Event) -> bool {
    let EventKind::Message { text: stored, rich: stored_rich, .. } = &event.kind else { return false };
    match (rich, stored_rich.as_deref()) {
        _ if event.masked_count > 0 => true,
        // The session wrote the text, and replaced empty values by their defaults.
        (Some(RichPart::Template(requested)), Some(RichPart::Template(stored))) => {
            let same = |(a, b): (&String, &String)| {
                a.trim().is_empty() || a.split_whitespace().eq(b.split_whitespace())
            };
            requested.key == stored.key && requested.values.iter().zip(&stored.values).all(same)
        }
        // Only the text was stored if some node could not read structured content yet.
        (rich, stored_rich) => same_text(text, stored) && (rich == stored_rich || stored_rich.is_none()),
    }
}

/// Whether the event can be the first of an act that takes a conversation from its agent, queue or workbin.
const fn starts_handover(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Concluded { .. }
            | EventKind::OfferEnded { reason: OfferEnd::Withdrawn, .. }
            | EventKind::ConsultOfferEnded(_)
            | EventKind::ConsultEnded(_)
            | EventKind::Unparked(_)
    )
}

fn same_data(set: &BTreeMap<String, String>, remove: &[String], kind: &EventKind, masked: bool) -> bool {
    let EventKind::UserdataChanged { set: stored, removed } = kind else { return false };
    if masked {
        return has_same_masked_keys(set, stored);
    }
    stored.iter().all(|(key, value)| set.get(key).is_some_and(|own| same_text(own, value)))
        && removed.iter().all(|key| remove.contains(key))
}

fn accepts(id: ReservationId, kind: &EventKind) -> bool {
    matches!(kind, EventKind::Assigned { reservation, .. } if *reservation == id)
        || matches!(kind, EventKind::ConsultAccepted(accepted) if accepted.reservation == id)
}

fn declines(id: ReservationId, kind: &EventKind) -> bool {
    matches!(kind, EventKind::OfferEnded { reservation, .. } if *reservation == id)
        || matches!(kind, EventKind::ConsultOfferEnded(ended) if ended.reservation == id)
}

fn same_consult(consult: &Consult, kind: &EventKind, masked: bool) -> bool {
    let EventKind::ConsultRequested(stored) = kind else { return false };
    let note = consult.note.as_ref().filter(|note| !note.trim().is_empty());
    consult.target == stored.target && consult.mode == stored.mode && (masked || note == stored.note.as_ref())
}

/// An undone snooze ends, or gives way to the one before it.
fn retracts(seq: Seq, kind: &EventKind) -> bool {
    matches!(kind, EventKind::MessageDeleted(stored) if stored.seq == seq)
        || matches!(kind, EventKind::Parked(_) | EventKind::Unparked(_))
}

fn ends_consult(consult: Seq, kind: &EventKind) -> bool {
    matches!(kind, EventKind::ConsultEnded(ended) if ended.consult_seq == consult)
        || matches!(kind, EventKind::ConsultOfferEnded(ended) if ended.consult_seq == consult)
}

/// An event lists only the tags that changed.
fn is_part_of(stored: &TagChange, change: &TagChange) -> bool {
    stored.scope == change.scope
        && stored.add.iter().all(|tag| change.add.contains(tag))
        && stored.remove.iter().all(|tag| change.remove.contains(tag))
}

fn same_init(init: &SessionInit, stored: &SessionInit, masked: bool) -> bool {
    let data = super::reference::requested_data(init, stored);
    init.service == stored.service
        && init.signed_subject == stored.signed_subject
        && init.creator == stored.creator
        && (masked
            || same_values(&init.contact_attributes, &stored.contact_attributes)
                && same_values(&init.data, &data))
}

/// A masked key is stored under another name, in the same namespace.
fn has_same_masked_keys(set: &BTreeMap<String, String>, stored: &BTreeMap<String, String>) -> bool {
    let renamed = |key: &String| {
        let mut unmatched = set.keys().filter(|typed| !stored.contains_key(*typed));
        unmatched.any(|typed| typed.split('.').next() == key.split('.').next())
    };
    stored.len() <= set.len() && stored.keys().all(|key| set.contains_key(key) || renamed(key))
}

#[cfg(test)]
mod tests {
    use holdfast_base::types::{MessageId, Role};

    use super::*;
    use crate::session::event::Party;

    fn event(kind: EventKind) -> Event {
        let id = Some(MessageId("invited-1".into()));
        Event {
            seq: Seq(3),
            at: Time(9),
            by: Actor::System,
            audience: Audience::All,
            request_id: id,
            masked_count: 0,
            kind,
        }
    }

    fn request(act: Act) -> ActRequest {
        ActRequest { by: Actor::System, id: MessageId("invited-1".into()), known_seq: None, act }
    }

    #[test]
    fn a_retry_matches_text_that_the_first_release_stored_unnormalized() {
        let stored = event(EventKind::message("Rue 12\r\nLyon"));
        for (text, same) in [("Rue 12\r\nLyon", true), ("Rue 12\nLyon", true), ("Rue 12 Lyon", false)] {
            let send = request(Act::message(text, Audience::All).normalized());
            assert_eq!(original_receipt(&send, &stored).is_ok(), same, "{text:?}");
        }
        let stored = event(EventKind::Disposition { code: "R\u{fc}ckruf".into() });
        assert!(
            original_receipt(&request(Act::Disposition { code: "ru\u{308}ckruf ".into() }), &stored).is_ok()
        );
    }

    #[test]
    fn a_retry_matches_its_masked_event() {
        let stored = |masked| Event { masked_count: masked, ..event(EventKind::message("************1111")) };
        let send = request(Act::message("4111111111111111", Audience::All));
        assert!(original_receipt(&send, &stored(1)).is_ok());
        assert_eq!(
            original_receipt(&send, &stored(0)),
            Err(Rejection::IdReused),
            "the asterisks were typed, not masked"
        );
        assert_eq!(
            original_receipt(&request(Act::Note { text: "4111111111111111".into() }), &stored(1)),
            Err(Rejection::IdReused)
        );
    }

    #[test]
    fn only_the_first_holder_can_use_an_invitation() {
        let joined = |holder: Option<&str>| {
            let holder = holder.map(|holder| MessageId(holder.into()));
            let role = Role::Customer;
            let audience = Audience::All;
            event(EventKind::Joined(Party {
                id: PartyId(1),
                role,
                nick: "Kim".into(),
                agent: None,
                audience,
                invitation_holder: holder,
            }))
        };
        let join = |holder: &str, nick: &str| {
            let role = Role::Customer;
            let audience = Audience::All;
            let holder = Some(MessageId(holder.into()));
            request(Act::Join { role, nick: nick.into(), agent: None, audience, invitation_holder: holder })
        };
        assert_eq!(
            original_receipt(&join("kim", "Kimberley"), &joined(Some("kim"))).map(|got| got.added_party),
            Ok(Some(PartyId(1)))
        );
        assert_eq!(
            original_receipt(&join("lou", "Kim"), &joined(Some("kim"))),
            Err(Rejection::InvitationUsed)
        );
        // A node of the first release wrote it.
        assert!(original_receipt(&join("kim", "Kim"), &joined(None)).is_ok());
        assert_eq!(original_receipt(&join("lou", "Lou"), &joined(None)), Err(Rejection::InvitationUsed));
    }
}
