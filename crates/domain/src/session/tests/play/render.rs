//! Prints events as the lines that the scripts expect.

use holdfast_base::types::*;

use super::START;
use crate::session::event::*;

pub(super) fn stamp(at: Time) -> String {
    let seconds = at.since(Time(START)) / 1000;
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
    format!("{} {by} {}{audience}\n", stamp(event.at), what(&event.what))
}

fn what(what: &EventKind) -> String {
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
            format!("queued {queue} {priority} since {}", stamp(*since))
        }
        EventKind::Offered { agent, deadline, .. } => {
            format!("offered {} until {}", agent.0, stamp(*deadline))
        }
        EventKind::OfferEnded { why, .. } => format!("offer ended {why:?}"),
        EventKind::Assigned { agent, via: Via::Offer, .. } => format!("assigned {}", agent.0),
        EventKind::Assigned { agent, via, .. } => format!("assigned {} {via:?}", agent.0),
        EventKind::Concluded { agent, why, .. } => format!("concluded {} {why:?}", agent.0),
        EventKind::Transferred(target) => format!("transferred {target:?}"),
        EventKind::Disposition { code } => format!("filed {code}"),
        EventKind::Note { text, .. } => format!("note {text}"),
        EventKind::IdleAlert { closes_at } => format!("idle alert, closes {}", stamp(*closes_at)),
        EventKind::Closed { why, .. } => format!("closed {why:?}"),
        EventKind::Stopped { why } => format!("stopped {why:?}"),
        EventKind::CommandAcknowledged { command, .. } => format!("settled {command:?}"),
        EventKind::FileDeleted { file, why } => format!("file {file} gone {why:?}"),
        EventKind::Identified(link) => format!("identified, verified {}", link.verified),
        EventKind::ConsultRequested(it) => format!("consult requested {:?} {:?}", it.target, it.mode),
        EventKind::ConsultOffered(it) => {
            format!("consult offered {} until {}", it.agent.0, stamp(it.deadline))
        }
        EventKind::ConsultOfferEnded(it) => format!("consult offer ended {:?}", it.why),
        EventKind::ConsultAccepted(it) => format!("consult accepted {}", it.agent.0),
        EventKind::ConsultEnded(it) => format!("consult ended {:?}", it.why),
        EventKind::Parked(it) => {
            let workbin = it.workbin.as_ref().map_or("-".to_owned(), WorkbinId::to_string);
            format!("parked {workbin} until {} {:?}", stamp(it.due), it.on_due)
        }
        EventKind::Unparked(it) => format!("unparked {:?}", it.why),
        EventKind::TagsChanged(it) => format!("tags {:?} +{:?} -{:?}", it.of, it.add, it.remove),
        EventKind::ReplyDeadlineMissed(it) => format!("missed {:?}", it.kind),
        EventKind::FollowUpResolved(_) => "follow-up resolved".into(),
        EventKind::InboxChanged(changed) => format!("inbox {:?}", changed.why),
        EventKind::Seen(_) => "seen".into(),
        EventKind::Completing(it) => format!("completing {:?} at {}", it.outcome, stamp(it.closes_at)),
        EventKind::CompletionCanceled => "completion canceled".into(),
        EventKind::Linked(it) => format!("linked {:?}", it.kind),
        EventKind::RuleApplied(it) => format!("rule {} {:?}", it.rule, it.skipped_effects),
        EventKind::Action(it) => format!("action {} {:?}", it.action, it.step),
        messaging_event!() => messaging(what),
        EventKind::Unknown(_) => "later".into(),
    }
}

fn messaging(what: &EventKind) -> String {
    let reason = |reason: Option<UndeliveredReason>| reason.map(|it| format!(" {it:?}")).unwrap_or_default();
    match what {
        EventKind::DeliveryTargetAdded(it) => {
            format!("target {} added {:?} {}", it.id.0, it.target.kind, it.target.name).trim_end().to_owned()
        }
        EventKind::DeliveryTargetRemoved(it) => format!("target {} removed {:?}", it.target.0, it.why),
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
        EventKind::AttachmentFailed(it) => format!("attachment {} failed {:?}", it.attachment, it.why),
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
