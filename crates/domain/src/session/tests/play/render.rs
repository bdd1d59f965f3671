//! Prints events as the lines that the scripts expect.

use holdfast_base::types::*;

use super::START_MS;
use crate::session::event::*;

pub(super) fn format_time(at: Time) -> String {
    let seconds = at.since(Time(START_MS)) / 1000;
    match seconds / 3600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    }
}

/// One event as a line. Its seq is omitted, so that added flow steps do not change the expected lines.
pub fn render(event: &Event) -> String {
    let by = match &event.by {
        Actor::Party(party) => format!("{}", party.0),
        Actor::Staff(agent) => agent.0.clone(),
        Actor::Integration(name) => name.clone(),
        Actor::System => "-".into(),
    };
    let audience = match event.audience {
        Audience::All => String::new(),
        Audience::Only(party) => format!(" [only {}]", party.0),
        other => format!(" [{other:?}]"),
    };
    format!("{} {by} {}{audience}\n", format_time(event.at), render_kind(&event.kind))
}

fn render_kind(what: &EventKind) -> String {
    match what {
        EventKind::Created(_) => "created".into(),
        EventKind::Joined(party) => format!("joined {} {:?} {}", party.id.0, party.role, party.nick),
        EventKind::Left { party, reason, .. } => format!("left {} {reason:?}", party.0),
        EventKind::Away { party, .. } => format!("away {}", party.0),
        EventKind::Returned(party) => format!("back {}", party.0),
        EventKind::Message { text, .. } => format!(": {text}"),
        EventKind::Notice(Notice::Url(url)) => format!("Url({url:?})"),
        EventKind::Notice(notice) => format!("{notice:?}"),
        EventKind::UserdataChanged { set, removed } => format!("data {set:?} {removed:?}"),
        EventKind::Step { step, state } => format!("step {step} {state:?}"),
        EventKind::Queued { queue, since, priority, .. } => {
            format!("queued {queue} {priority} since {}", format_time(*since))
        }
        EventKind::Offered { agent, deadline, .. } => {
            format!("offered {} until {}", agent.0, format_time(*deadline))
        }
        EventKind::OfferEnded { reason, .. } => format!("offer ended {reason:?}"),
        EventKind::Assigned { agent, via: AssignedVia::Offer, .. } => format!("assigned {}", agent.0),
        EventKind::Assigned { agent, via, .. } => format!("assigned {} {via:?}", agent.0),
        EventKind::Concluded { agent, reason, .. } => format!("concluded {} {reason:?}", agent.0),
        EventKind::Transferred(target) => format!("transferred {target:?}"),
        EventKind::Disposition { code } => format!("filed {code}"),
        EventKind::Note { text, .. } => format!("note {text}"),
        EventKind::IdleAlert { closes_at } => format!("idle alert, closes {}", format_time(*closes_at)),
        EventKind::Closed { reason, .. } => format!("closed {reason:?}"),
        EventKind::Stopped { reason } => format!("stopped {reason:?}"),
        EventKind::CommandAcknowledged { command, .. } => format!("settled {command:?}"),
        EventKind::FileDeleted { file_seq, reason } => format!("file {file_seq} gone {reason:?}"),
        EventKind::Identified(link) => format!("identified, verified {}", link.verified),
        EventKind::ConsultRequested(it) => format!("consult requested {:?} {:?}", it.target, it.mode),
        EventKind::ConsultOffered(it) => {
            format!("consult offered {} until {}", it.agent.0, format_time(it.deadline))
        }
        EventKind::ConsultOfferEnded(it) => format!("consult offer ended {:?}", it.reason),
        EventKind::ConsultAccepted(it) => format!("consult accepted {}", it.agent.0),
        EventKind::ConsultEnded(it) => format!("consult ended {:?}", it.reason),
        EventKind::Parked(it) => {
            let workbin = it.workbin.as_ref().map_or("-".to_owned(), WorkbinId::to_string);
            format!("parked {workbin} until {} {:?}", format_time(it.due_at), it.on_due)
        }
        EventKind::Unparked(it) => format!("unparked {:?}", it.reason),
        EventKind::TagsChanged(it) => format!("tags {:?} +{:?} -{:?}", it.scope, it.add, it.remove),
        EventKind::ReplyDeadlineMissed(it) => format!("missed {:?}", it.kind),
        EventKind::FollowUpResolved(_) => "follow-up resolved".into(),
        EventKind::InboxChanged(changed) => format!("inbox {:?}", changed.reason),
        EventKind::Seen(_) => "seen".into(),
        EventKind::Completing(it) => format!("completing {:?} at {}", it.outcome, format_time(it.closes_at)),
        EventKind::CompletionCanceled => "completion canceled".into(),
        EventKind::Linked(it) => format!("linked {:?}", it.kind),
        EventKind::RuleApplied(it) => format!("rule {} {:?}", it.rule, it.skipped_effects),
        EventKind::Action(it) => format!("action {} {:?}", it.action, it.step),
        messaging_event!() => render_messaging(what),
        EventKind::Unknown(_) => "later".into(),
    }
}

fn render_messaging(what: &EventKind) -> String {
    let reason = |reason: Option<UndeliveredReason>| reason.map(|it| format!(" {it:?}")).unwrap_or_default();
    match what {
        EventKind::DeliveryTargetAdded(it) => {
            format!("target {} added {:?} {}", it.id.0, it.target.kind, it.target.name).trim_end().to_owned()
        }
        EventKind::DeliveryTargetRemoved(it) => format!("target {} removed {:?}", it.target.0, it.reason),
        EventKind::DeliveryRecorded(it) => {
            format!("target {} {:?} {}.{}{}", it.target.0, it.outcome, it.seq, it.part, reason(it.reason))
        }
        EventKind::DeliveryStatus(it) => {
            format!(
                "status {:?} {}{}{}",
                it.status,
                if it.covers_earlier { "up to " } else { "" },
                it.seq,
                reason(it.reason)
            )
        }
        EventKind::ResendRequested(it) => format!("resend {}", it.seq),
        EventKind::AttachmentPending(it) => format!("attachment {}", it.media.name.as_deref().unwrap_or("-")),
        EventKind::AttachmentFailed(it) => format!("attachment {} failed {:?}", it.attachment_seq, it.reason),
        EventKind::Reaction(it) => format!("reaction {} {}", it.seq, it.emoji.as_deref().unwrap_or("-")),
        EventKind::MessageEdited(it) => format!("edited {}: {}", it.seq, it.text),
        EventKind::MessageDeleted(it) => {
            format!("{} {}", if it.retracted { "retracted" } else { "unsent" }, it.seq)
        }
        EventKind::MessageRedacted(it) => format!("redacted {}", it.seq),
        EventKind::Superseded => "superseded".into(),
        EventKind::OptOutChanged(it) => if it.opted_out { "opted out" } else { "opted in" }.into(),
        other => format!("{other:?}"),
    }
}
