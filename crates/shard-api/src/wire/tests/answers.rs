//! Generators and samples of answers.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::codec::Peer;
use holdfast_base::codec::golden::assert_covers;
use holdfast_base::types::*;
use holdfast_config::center::FilesSent;
use holdfast_domain::agent::event::{ExternalWork, HeldReservation, Stage};
use holdfast_domain::session::event::Party;
use holdfast_domain::session::{Head, Phase, RecordState};
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::leaves::*;
use super::rejections::*;
use super::{assert_covers_kinds, kinds, round_trips};
use crate::overview::{AgentOverview, Overview, QueueTotals, SessionOverview, UnitTotals};
use crate::queues::QueueStatus;
use crate::request::Response;
use crate::wire::{PeerError, PeerResponse};
use crate::{AgentSummary, EventPage, PartyInfo, Receipt, RequestError, Summary};

kinds!(kind, KINDS, PeerResponse, {
    PeerResponse(Ok(Response::Receipt(_))) => "receipt",
    PeerResponse(Ok(Response::Page(_))) => "page",
    PeerResponse(Ok(Response::Summary(_))) => "summary",
    PeerResponse(Ok(Response::Agent(_))) => "agent",
    PeerResponse(Ok(Response::Position(..))) => "position",
    PeerResponse(Ok(Response::WaitReport(_))) => "wait-report",
    PeerResponse(Ok(Response::Queues(_))) => "queues",
    PeerResponse(Ok(Response::Contact(_))) => "contact",
    PeerResponse(Err(_)) => "refused",
    PeerResponse(Ok(Response::Imported(_))) => "imported",
    PeerResponse(Ok(Response::Done)) => "yes",
    PeerResponse(Ok(Response::Health(_))) => "health",
    PeerResponse(Ok(Response::Overview(_))) => "overview",
    PeerResponse(Ok(Response::Reopened { .. })) => "reopened",
    PeerResponse(Ok(Response::PublishedRows(_))) => "published",
    PeerResponse(Ok(Response::Erased(_))) => "erased",
});

fn page() -> impl Strategy<Value = EventPage> {
    let phase = select(vec![Phase::NotCreated, Phase::Online, Phase::Offline, Phase::Stopped]);
    let voice =
        (any::<u32>(), text(), any::<bool>(), any::<bool>()).prop_map(|(party, nick, is_present, types)| {
            PartyInfo { party: PartyId(party), role: Role::Bot, nick, is_present, is_typing: types }
        });
    (vec(event().prop_map(Arc::new), 0..5), seq(), any::<bool>(), phase, vec(voice, 0..4)).prop_map(
        |(events, next, more, phase, voices)| EventPage {
            events,
            next,
            has_more: more,
            phase,
            parties: voices,
        },
    )
}

fn summary() -> impl Strategy<Value = Summary> {
    let head = (session(), seq(), text(), option::of(time()), btree_map(text(), text(), 0..3));
    let head = head.prop_map(|(id, seq, service, ended, contact)| Head {
        id,
        seq,
        service,
        closed_at: ended,
        contact_attributes: contact,
        ..a_head()
    });
    let files = option::of((1..u32::MAX, any::<u64>()));
    let files = files
        .prop_map(|sent| sent.map_or_else(FilesSent::default, |(count, bytes)| FilesSent { count, bytes }));
    let data = btree_map(text(), text(), 0..3);
    (head, vec(party(), 0..4), seq(), option::of(any::<u32>()), data, files, any::<bool>()).prop_map(
        |(head, parties, seq, position, data, files, asks)| Summary {
            head,
            parties,
            seq,
            staffing: Default::default(),
            position,
            wait_s: None,
            data,
            files_sent: files,
            awaits_answer: asks,
            recipient: None,
            address_hash: None,
            subject_hash: None,
            reply_outlook: asks.then(|| holdfast_domain::session::ReplyOutlook {
                leave_after_ms: Some(9),
                ..Default::default()
            }),
        },
    )
}

fn agent_summary() -> impl Strategy<Value = AgentSummary> {
    let held = btree_map(reservation(), held_reservation(), 0..4);
    (seq(), vec(text(), 0..3), any::<bool>(), option::of(text()), any::<u32>(), held).prop_map(
        |(seq, devices, ready, reason, capacity, held)| AgentSummary {
            seq,
            devices,
            ready,
            reason,
            capacity,
            reservations: held,
            external_work: BTreeMap::from([(
                "call".into(),
                ExternalWork { weight: capacity, expires_at: Time(5) },
            )]),
        },
    )
}

fn queues() -> impl Strategy<Value = BTreeMap<String, QueueStatus>> {
    let queue = (any::<u32>(), any::<bool>()).prop_map(|(waiting, is_staffed)| QueueStatus {
        waiting,
        is_staffed,
        free_agents: waiting / 2,
        wait_s: is_staffed.then_some(waiting),
    });
    btree_map(text(), queue, 0..4)
}

fn peer_response() -> impl Strategy<Value = PeerResponse> {
    prop_oneof![
        receipt().prop_map(|it| PeerResponse(Ok(Response::Receipt(it)))),
        page().boxed().prop_map(|it| PeerResponse(Ok(Response::Page(it)))),
        summary().boxed().prop_map(|summary| PeerResponse(Ok(Response::Summary(summary.into())))),
        agent_summary().boxed().prop_map(|it| PeerResponse(Ok(Response::Agent(it)))),
        option::of(any::<u32>()).prop_map(|it| PeerResponse(Ok(Response::Position(it, it)))),
        queues().boxed().prop_map(|it| PeerResponse(Ok(Response::Queues(it)))),
        peer_error().boxed().prop_map(|why| PeerResponse(Err(why))),
        Just(PeerResponse(Ok(Response::Done))),
        (session(), text(), time(), option::of(time())).prop_map(|(id, unit, since, waits)| {
            let mut overview = an_overview();
            overview.sessions.push(SessionOverview {
                missed_deadline: None,
                id,
                unit,
                created_at: since,
                waiting_since: waits,
                ..overview.sessions[0].clone()
            });
            PeerResponse(Ok(Response::Overview(overview.into())))
        }),
    ]
}

fn a_head() -> Head {
    Head {
        id: SESSION,
        seq: Seq(9),
        state: RecordState::Closed,
        service: "chat".into(),
        unit: "main".into(),
        config_version: 7,
        contact_attributes: BTreeMap::from([("email".into(), "a@b.c".into())]),
        signed_subject: Some("sub-1".into()),
        agents: vec![ann()],
        started_at: Time(1_000),
        closed_at: Some(Time(2_000)),
        last_event_at: Time(2_500),
        disposition: Some("solved".into()),
        message_count: 6,
        queue: None,
        last_agent: None,
        contact_id: None,
        contact_verified: false,
        thread: None,
        parking: None,
        tags: Vec::new(),
        missed_deadlines: 0,
        inbox: None,
        waiting_since: None,
        has_unknown_action: false,
        unseen_mentions: Vec::new(),
        excerpt: None,
        language: None,
        undelivered: Vec::new(),
        channel: None,
        email_links: None,
        follow_up: None,
        erased: false,
    }
}

fn a_page() -> EventPage {
    let events = vec![
        Arc::new(an_event()),
        Arc::new(holdfast_domain::session::event::Event { seq: Seq(5), ..an_event() }),
    ];
    EventPage { events, next: Seq(5), has_more: true, phase: Phase::Offline, parties: Vec::new() }
}

fn a_page_with_parties() -> EventPage {
    let ann = PartyInfo {
        party: PartyId(4),
        role: Role::Agent,
        nick: "Ann".into(),
        is_present: true,
        is_typing: true,
    };
    let gone = PartyInfo {
        party: PartyId(3),
        nick: "Bo".into(),
        is_present: false,
        is_typing: false,
        ..ann.clone()
    };
    EventPage { events: Vec::new(), parties: vec![ann, gone], ..a_page() }
}

fn a_summary() -> Summary {
    let party = Party {
        id: PartyId(4),
        role: Role::Agent,
        nick: "Ann".into(),
        agent: Some(ann()),
        audience: Audience::Staff,
        invitation_holder: None,
    };
    let data = BTreeMap::new();
    let files = FilesSent::default();
    Summary {
        head: a_head(),
        parties: vec![party],
        seq: Seq(11),
        staffing: Default::default(),
        wait_s: None,
        position: Some(2),
        data,
        files_sent: files,
        awaits_answer: false,
        reply_outlook: None,
        recipient: None,
        address_hash: None,
        subject_hash: None,
    }
}

fn an_agent_summary() -> AgentSummary {
    let one = |stage| HeldReservation {
        session: SESSION,
        queue: "shop".into(),
        offer_deadline: Time(99),
        stage,
        terms: Default::default(),
    };
    AgentSummary {
        seq: Seq(6),
        devices: vec!["desk".into(), "phone".into()],
        ready: true,
        reason: Some("back".into()),
        capacity: 3,
        reservations: BTreeMap::from([
            (ReservationId(1), one(Stage::Reserved)),
            (ReservationId(2), one(Stage::Offered)),
            (ReservationId(3), one(Stage::Engaged)),
        ]),
        external_work: BTreeMap::new(),
    }
}

fn a_wait_report() -> holdfast_routing::WaitReport {
    let tier =
        routing::Tier { opens_after_ms: 0, queue: "shop".into(), min_skills: [("law".into(), 3)].into() };
    holdfast_routing::WaitReport {
        queue: "shop".into(),
        estimate: routing::WaitEstimate { position: 3, wait_secs: Some(90) },
        weight: 2,
        preference: Some(routing::AgentPreference { agent: AgentId("ann".into()), duration_ms: 9_000 }),
        open_tiers: vec![tier.clone()],
        next_tier: Some((tier, 4_000)),
        eligible_agents: 1,
        excluded_by_cause: vec![(routing::NoOfferCause::LacksSkills, 2)],
    }
}

fn queue_statuses() -> BTreeMap<String, QueueStatus> {
    BTreeMap::from([
        ("shop".into(), QueueStatus { waiting: 3, is_staffed: true, ..QueueStatus::default() }),
        ("support".into(), QueueStatus::default()),
    ])
}

fn an_overview() -> Overview {
    let waits = SessionOverview {
        missed_deadline: None,
        channel: None,
        id: SESSION,
        unit: "main".into(),
        service: "chat".into(),
        queue: Some("shop".into()),
        agent: None,
        nick: Some("Cora".into()),
        created_at: Time(1_000),
        waiting_since: Some(Time(1_010)),
        is_wrapping_up: false,
        priority: 0,
        priority_tag: None,
    };
    let open = SessionOverview {
        agent: Some(ann()),
        nick: None,
        waiting_since: None,
        is_wrapping_up: true,
        ..waits.clone()
    };
    let works = AgentOverview {
        agent: ann(),
        is_signed_in: true,
        is_ready: true,
        reason: Some("back".into()),
        state_since: Some(Time(900)),
        capacity: 3,
        reservations: 1,
        weighted_load: None,
        queues: vec!["shop".into()],
    };
    Overview {
        sessions: vec![waits, open],
        agents: vec![works],
        queues: BTreeMap::from([(
            "shop".into(),
            QueueTotals { count: 1, longest_wait_since: Some(Time(1_010)) },
        )]),
        units: BTreeMap::from([("main".into(), UnitTotals { waiting: 1, open: 1 })]),
        silent_shards: Vec::new(),
        shard_count: 0,
    }
}

pub(super) fn samples() -> Vec<(String, PeerResponse)> {
    let bare = Receipt { is_duplicate: false, added_party: None, ..a_receipt() };
    let data = BTreeMap::from([("customer.language".to_owned(), "de".to_owned())]);
    let responses = [
        ("receipt", Response::Receipt(a_receipt())),
        ("receipt-bare", Response::Receipt(bare)),
        ("page", Response::Page(a_page())),
        ("page-empty", Response::Page(EventPage { events: Vec::new(), has_more: false, ..a_page() })),
        ("summary", Response::Summary(a_summary().into())),
        (
            "summary-files",
            Response::Summary(
                Summary { files_sent: FilesSent { count: 2, bytes: 4_096 }, ..a_summary() }.into(),
            ),
        ),
        ("agent", Response::Agent(an_agent_summary())),
        ("agent-bare", Response::Agent(AgentSummary::default())),
        ("position", Response::Position(Some(17), None)),
        ("position-wait", Response::Position(Some(17), Some(90))),
        ("wait-report", Response::WaitReport(Some(Box::new(a_wait_report())))),
        ("position-none", Response::Position(None, None)),
        ("queues", Response::Queues(queue_statuses())),
        ("yes", Response::Done),
        ("health", Response::Health(crate::health::HealthReport { store_ms: 300, ..Default::default() })),
        ("imported", Response::Imported(crate::background::import::ImportOutcome::Exists)),
        ("erased", Response::Erased(holdfast_store::erasure::Marker { event_count: 9, file_count: 2 })),
        ("published", Response::PublishedRows(vec![(holdfast_store::journal::Epoch(806), Seq(9))])),
        ("reopened", Response::Reopened { session: SESSION, receipt: a_receipt() }),
        ("overview", Response::Overview(an_overview().into())),
        ("overview-bare", Response::Overview(Box::default())),
        ("summary-data", Response::Summary(Summary { data, ..a_summary() }.into())),
        ("page-voices", Response::Page(a_page_with_parties())),
        ("receipt-masked", Response::Receipt(Receipt { masked_count: 2, ..a_receipt() })),
        ("summary-address", Response::Summary(Summary { address_hash: Some(7), ..a_summary() }.into())),
        ("summary-asks", Response::Summary(Summary { awaits_answer: true, ..a_summary() }.into())),
    ];
    let named = |why: PeerError| {
        let name = match &why {
            PeerError::Rejected(RequestError::Rejected(rejection)) => kebab_name(rejection),
            PeerError::Rejected(RequestError::AgentRejected(rejection)) => kebab_name(rejection),
            PeerError::Rejected(_) | PeerError::NotOwner { .. } | PeerError::Stale { .. } => String::new(),
        };
        (format!("why-{}{name}", why_kind(&why)), PeerResponse(Err(why)))
    };
    let responses = responses.into_iter().chain(super::contacts::responses());
    let answers = responses.map(|(name, response)| (name.to_owned(), PeerResponse(Ok(response))));
    answers.chain(peer_errors().into_iter().map(named)).collect()
}

#[test]
fn every_variant_has_a_sample() {
    assert_covers_kinds(KINDS, samples().iter().map(|(_, answer)| kind(answer)));
    assert_covers_kinds(WHYS, peer_errors().iter().map(why_kind));
    assert_covers::<Peer, _>(&rejections());
    assert_covers::<Peer, _>(&agent_rejections());
}

/// The other node may have executed the request.
#[test]
fn a_response_of_another_kind_leaves_the_outcome_unknown() {
    assert_eq!(Response::Receipt(a_receipt()).into_receipt(), Ok(a_receipt()));
    assert_eq!(Response::Page(a_page()).into_page(), Ok(a_page()));
    assert_eq!(Response::Position(None, None).into_receipt(), Err(RequestError::Unknown));
    assert_eq!(Response::Receipt(a_receipt()).into_page(), Err(RequestError::Unknown));
    assert_eq!(Response::Receipt(a_receipt()).into_summary(), Err(RequestError::Unknown));
    assert_eq!(Response::Done.into_agent(), Err(RequestError::Unknown));
}

proptest! {
    #[test]
    fn an_answer_round_trips(answer in peer_response()) {
        round_trips(&answer)?;
    }
}
