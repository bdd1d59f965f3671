//! Generators and samples of values that several messages share.

use holdfast_base::types::*;
use holdfast_config::center::StaffRole;
use holdfast_domain::agent::event::{
    AgentEvent, AgentEventKind, HeldReservation, ReleaseReason, Stage, WorkbinAlert,
};
use holdfast_domain::session::event::*;
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use crate::{Principal, Receipt};

pub(super) const SESSION: SessionId = SessionId([7; 16]);
pub(super) const RESERVATION: ReservationId = ReservationId(0xfeed_beef);

pub(super) fn text() -> impl Strategy<Value = String> {
    prop_oneof![Just(String::new()), "[a-z.]{1,8}", "\\PC{0,20}", Just("Zo\u{eb} \u{5E9}\u{5DC}".to_owned())]
}

pub(super) fn agent() -> impl Strategy<Value = AgentId> {
    "[a-z]{1,6}".prop_map(AgentId)
}

pub(super) fn id() -> impl Strategy<Value = MessageId> {
    "[!-~]{1,64}".prop_map(MessageId)
}

pub(super) fn session() -> impl Strategy<Value = SessionId> {
    any::<[u8; 16]>().prop_map(SessionId)
}

pub(super) fn reservation() -> impl Strategy<Value = ReservationId> {
    any::<u128>().prop_map(ReservationId)
}

pub(super) fn seq() -> impl Strategy<Value = Seq> {
    any::<u64>().prop_map(Seq)
}

pub(super) fn time() -> impl Strategy<Value = Time> {
    any::<u64>().prop_map(Time)
}

pub(super) fn party_id() -> impl Strategy<Value = PartyId> {
    any::<u32>().prop_map(PartyId)
}

pub(super) fn command() -> impl Strategy<Value = ReservationCommand> {
    select(vec![ReservationCommand::Engage, ReservationCommand::Release])
}

pub(super) fn actor() -> impl Strategy<Value = Actor> {
    prop_oneof![
        party_id().prop_map(Actor::Party),
        agent().prop_map(Actor::Staff),
        text().prop_map(Actor::Integration),
        Just(Actor::System),
    ]
}

pub(super) fn audience() -> impl Strategy<Value = Audience> {
    prop_oneof![
        Just(Audience::All),
        Just(Audience::Staff),
        Just(Audience::Supervisors),
        party_id().prop_map(Audience::Only),
        Just(Audience::Nobody),
    ]
}

pub(super) fn role() -> impl Strategy<Value = Role> {
    select(vec![Role::Customer, Role::Agent, Role::Supervisor, Role::Bot, Role::Flow, Role::System])
}

pub(super) fn principal() -> impl Strategy<Value = Principal> {
    let role = select(vec![StaffRole::Agent, StaffRole::Supervisor, StaffRole::Admin]);
    (actor(), vec(role, 0..4), vec(text(), 0..3)).prop_map(|(by, roles, units)| Principal {
        by,
        roles,
        units,
        is_in_background: false,
    })
}

pub(super) fn session_init() -> impl Strategy<Value = SessionInit> {
    let maps = (btree_map(text(), text(), 0..4), btree_map(text(), text(), 0..4));
    (text(), text(), any::<u64>(), option::of(text()), actor(), maps).prop_map(
        |(service, unit, config_version, identity, creator, (contact, data))| SessionInit {
            service,
            unit,
            config_version,
            contact_attributes: contact,
            signed_subject: identity,
            creator,
            data,
            reopened: None,
            channel: None,
            has_excerpt: false,
        },
    )
}

pub(super) fn party() -> impl Strategy<Value = Party> {
    (party_id(), role(), text(), option::of(agent()), audience()).prop_map(
        |(id, role, nick, agent, audience)| Party {
            id,
            role,
            nick,
            agent,
            audience,
            invitation_holder: None,
        },
    )
}

pub(super) fn receipt() -> impl Strategy<Value = Receipt> {
    (seq(), time(), any::<bool>(), option::of(party_id()), any::<u32>()).prop_map(
        |(seq, at, repeated, party, masked)| Receipt {
            masked_count: masked,
            seq,
            at,
            is_duplicate: repeated,
            added_party: party,
        },
    )
}

pub(super) fn terms() -> impl Strategy<Value = ReservationTerms> {
    let purpose = prop_oneof![
        Just(ReservationPurpose::Offer),
        seq().prop_map(ReservationPurpose::Consult),
        Just(ReservationPurpose::Pull)
    ];
    (0..3_u32, purpose).prop_map(|(weight, purpose)| ReservationTerms::new(weight, purpose))
}

pub(super) fn an_alert() -> WorkbinAlert {
    WorkbinAlert {
        session: SESSION,
        alert: Alert { seq: Seq(12), route_at: Time(99), inbox: None },
        nick: Some("Cora".into()),
    }
}

pub(super) fn held_reservation() -> impl Strategy<Value = HeldReservation> {
    let stage = select(vec![Stage::Reserved, Stage::Offered, Stage::Engaged]);
    (session(), text(), time(), stage, terms()).prop_map(|(session, queue, deadline, stage, terms)| {
        HeldReservation { terms, session, queue, offer_deadline: deadline, stage }
    })
}

/// A few kinds of event; the tests of `holdfast_domain::stored` cover all of them.
pub(super) fn event() -> impl Strategy<Value = Event> {
    let kind = prop_oneof![
        session_init().prop_map(EventKind::Created).boxed(),
        party().prop_map(EventKind::Joined).boxed(),
        text().prop_map(EventKind::message),
        agent().prop_map(|agent| EventKind::Transferred(TransferTo::Agent(agent))),
        reservation()
            .prop_map(|reservation| EventKind::OfferEnded { reservation, reason: OfferEnd::Withdrawn }),
    ];
    (seq(), time(), actor(), audience(), option::of(id()), kind.boxed()).prop_map(
        |(seq, at, by, audience, id, kind)| Event {
            seq,
            at,
            by,
            audience,
            request_id: id,
            masked_count: 0,
            kind,
        },
    )
}

pub(super) fn agent_event() -> impl Strategy<Value = AgentEvent> {
    let kind = prop_oneof![
        (text(), any::<u32>(), vec(text(), 0..3))
            .prop_map(|(device, capacity, queues)| AgentEventKind::SignedIn { device, capacity, queues }),
        (any::<bool>(), option::of(text())).prop_map(|(ready, reason)| AgentEventKind::State {
            ready,
            reason,
            changed_by: None
        }),
        reservation().prop_map(|reservation| AgentEventKind::released(reservation, ReleaseReason::Denied)),
    ];
    (seq(), time(), option::of(id()), kind).prop_map(|(seq, at, id, kind)| AgentEvent {
        seq,
        at,
        request_id: id,
        kind,
    })
}

pub(super) fn ann() -> AgentId {
    AgentId("ann".into())
}

pub(super) fn a_customer() -> Principal {
    Principal { by: Actor::Party(PartyId(1)), roles: Vec::new(), units: Vec::new(), is_in_background: false }
}

pub(super) fn a_supervisor() -> Principal {
    let roles = vec![StaffRole::Agent, StaffRole::Supervisor, StaffRole::Admin];
    Principal {
        by: Actor::Staff(ann()),
        roles,
        units: vec!["main".into(), "shop".into()],
        is_in_background: false,
    }
}

pub(super) fn a_receipt() -> Receipt {
    Receipt {
        seq: Seq(9),
        at: Time(1_700_000_000_123),
        is_duplicate: true,
        added_party: Some(PartyId(3)),
        masked_count: 0,
    }
}

pub(super) fn an_init() -> SessionInit {
    SessionInit {
        service: "chat".into(),
        unit: "main".into(),
        config_version: 7,
        contact_attributes: [("email".to_owned(), "a@b.c".to_owned())].into(),
        signed_subject: Some("sub-1".into()),
        creator: Actor::Integration("crm".into()),
        data: [("topic".to_owned(), "bill".to_owned())].into(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    }
}

pub(super) fn an_event() -> Event {
    Event {
        seq: Seq(3),
        at: Time(1_700_000_000_123),
        by: Actor::Party(PartyId(2)),
        audience: Audience::Staff,
        request_id: Some(MessageId("m-1".into())),
        masked_count: 0,
        kind: EventKind::message("Zo\u{eb}"),
    }
}

pub(super) fn an_agent_event() -> AgentEvent {
    let kind = AgentEventKind::State { ready: false, reason: Some("lunch".into()), changed_by: None };
    AgentEvent { seq: Seq(4), at: Time(1_700_000_000_123), request_id: Some(MessageId("s-1".into())), kind }
}
