//! Samples of the session events and fields that were added at feature level 3.

use holdfast_base::types::routing::{
    AgentPreference, MatchReasons, NoOfferCause, Requirements, SkippedCandidate, Tier,
};
use holdfast_base::types::*;

use super::samples::sample;
use crate::samples::{eve, identified, reopened, tag_change};
use crate::session::event::*;

const RESERVATION: ReservationId = ReservationId(0xfeed_beef);

/// Event kinds from earlier releases that have gained fields or values at level 3.
fn extended_kinds() -> Vec<(&'static str, EventKind)> {
    let reservation = RESERVATION;
    let queue = || "support".to_owned();
    let skills = || [("contracts".to_owned(), 3)].into();
    let preference = Some(AgentPreference { agent: eve(), duration_ms: 120_000 });
    let tiers = vec![Tier { opens_after_ms: 45_000, queue: queue(), min_skills: skills() }];
    let requirements = Some(Box::new(Requirements { weight: 2, preference, tiers, tag_priority: None }));
    let reasons = Some(Box::new(MatchReasons {
        tier: 1,
        sessions_ahead: 2,
        eligible_agents: 3,
        idle_ms: 4_000,
        skill_levels: skills(),
        runner_up: Some(AgentId("ann".into())),
        skipped: vec![SkippedCandidate { agent: AgentId("bob".into()), cause: NoOfferCause::LacksSkills }],
    }));
    let init = SessionInit {
        service: "chat".into(),
        unit: "main".into(),
        config_version: 7,
        contact_attributes: [].into(),
        signed_subject: None,
        creator: Actor::Party(PartyId(1)),
        data: [].into(),
        reopened: Some(reopened()),
        channel: None,
        has_excerpt: false,
    };
    vec![
        ("created-reopened", EventKind::Created(init)),
        (
            "queued-with-requirements",
            EventKind::Queued { queue: queue(), priority: 0, since: Time(42), requirements },
        ),
        (
            "offered-with-reasons",
            EventKind::Offered { reservation, agent: eve(), queue: queue(), deadline: Time(99), reasons },
        ),
        ("assigned-by-pull", EventKind::Assigned { reservation, agent: eve(), via: AssignedVia::Pull }),
        (
            "concluded-by-parking",
            EventKind::Concluded { reservation, agent: eve(), reason: ConcludeReason::Parked },
        ),
        (
            "transferred-step",
            EventKind::Transferred(TransferTo::Step { step: "payment".into(), returns_to_agent: true }),
        ),
    ]
}

fn consults() -> Vec<(&'static str, EventKind)> {
    let consult_seq = Seq(5);
    let reservation = RESERVATION;
    let deadline = Time(99);
    let target = ConsultTarget::Agent(eve());
    let mode = ConsultMode::Conference;
    let note = Some("called back".into());
    let named = ConsultRequested { target, mode, note, weight: 2, queue_priority: 0, deadline };
    let target = ConsultTarget::Queue("billing".into());
    let mode = ConsultMode::Consult;
    let queued = ConsultRequested { target, mode, note: None, weight: 0, queue_priority: 5, deadline };
    let offered = ConsultOffered { consult_seq, reservation, agent: eve(), deadline };
    let declined = ConsultOfferEnded { consult_seq, reservation, reason: OfferEnd::Declined };
    vec![
        ("consult-requested", EventKind::ConsultRequested(named)),
        ("consult-requested-queue", EventKind::ConsultRequested(queued)),
        ("consult-offered", EventKind::ConsultOffered(offered)),
        ("consult-offer-ended", EventKind::ConsultOfferEnded(declined)),
        (
            "consult-accepted",
            EventKind::ConsultAccepted(ConsultAccepted { consult_seq, reservation, agent: eve() }),
        ),
        (
            "consult-ended",
            EventKind::ConsultEnded(ConsultEnded { consult_seq, reason: ConsultEnd::Cancelled }),
        ),
    ]
}

pub(super) fn events() -> Vec<(&'static str, Event)> {
    let parked = Parked { workbin: Some(WorkbinId::Agent(eve())), due_at: Time(99), on_due: OnDue::Close };
    let unparked = Unparked { reason: UnparkReason::CustomerMessage, alert_until: Some(Time(88)) };
    let missed = ReplyDeadlineMissed { kind: DeadlineKind::NextReply, assigned_agent: Some(eve()) };
    let others = [
        ("identified", EventKind::Identified(identified())),
        ("parked", EventKind::Parked(parked)),
        ("unparked", EventKind::Unparked(unparked)),
        ("tags-changed", EventKind::TagsChanged(tag_change())),
        ("reply-deadline-missed", EventKind::ReplyDeadlineMissed(missed)),
    ];
    let all = extended_kinds().into_iter().chain(consults()).chain(others);
    all.map(|(name, what)| (name, sample(what))).collect()
}
