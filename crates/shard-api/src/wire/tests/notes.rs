//! Generators and samples of notes, and their conversion to and from worker messages.

use holdfast_base::types::routing::{AgentPreference, Requirements, RoutingRequest, Tier, WaitEstimate};
use holdfast_base::types::{
    AgentId, ConsultInvitation, ReservationId, ReservationPurpose, ReservationTerms, Seq, Time,
};
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::agent::event::AgentInput;
use holdfast_domain::session::event::ReservationCommand;
use holdfast_domain::session::input::{FromAgent, ReservationReply};
use holdfast_runtime::oneshot;
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::leaves::*;
use super::rejections::{agent_rejection, interned_texts};
use super::{assert_covers_kinds, kinds, round_trips};
use crate::messages::{ToAgent, ToMatchmaker, ToSession};
use crate::wire::note::{AgentNote, MatchmakerNote, PeerNote};

kinds!(kind, KINDS, PeerNote, {
    PeerNote::Session(_, _, FromAgent::Reserved { terms: ReservationTerms { weight: 2, .. }, .. }) => "session-reserved-terms",
    PeerNote::Session(_, _, FromAgent::Absent { .. }) => "session-absent",
    PeerNote::Agent(_, AgentNote::Command { missed: true, .. }) => "agent-release-missed",
    PeerNote::Agent(_, AgentNote::Reserve { terms: ReservationTerms { weight: 2, .. }, .. }) => "agent-reserve-terms",
    PeerNote::Agent(_, AgentNote::Invite { .. }) => "agent-invite",
    PeerNote::Agent(_, AgentNote::Alert(_)) => "agent-alert",
    PeerNote::Matchmaker(MatchmakerNote::Announce { is_full: true, .. }) => "desk-announce-full",
    PeerNote::Session(_, _, FromAgent::Reserved { .. }) => "session-reserved",
    PeerNote::Session(_, _, FromAgent::GaveUp { .. }) => "session-gave-up",
    PeerNote::Session(_, _, FromAgent::CheckHeld { .. }) => "session-holds",
    PeerNote::Session(_, _, FromAgent::SignedOut { .. }) => "session-left",
    PeerNote::Session(_, _, FromAgent::CommandDone { .. }) => "session-done",
    PeerNote::Agent(_, AgentNote::Command { command: ReservationCommand::Engage, .. }) => "agent-engage",
    PeerNote::Agent(_, AgentNote::Command { command: ReservationCommand::Release, .. }) => "agent-release",
    PeerNote::Agent(_, AgentNote::Reserve { .. }) => "agent-reserve",
    PeerNote::Agent(_, AgentNote::Reply { answer: ReservationReply::Held, .. }) => "agent-told-held",
    PeerNote::Agent(_, AgentNote::Reply { answer: ReservationReply::Denied, .. }) => "agent-told-denied",
    PeerNote::Agent(_, AgentNote::Reply { answer: ReservationReply::NotHeld, .. }) => "agent-told-not-held",
    PeerNote::Agent(_, AgentNote::Reply { answer: ReservationReply::Acknowledged, .. }) => "agent-told-noted",
    PeerNote::Estimates(_) => "estimates",
    PeerNote::Matchmaker(MatchmakerNote::WithdrawRequest(_, Some(_))) => "desk-unseek-consult",
    PeerNote::Matchmaker(MatchmakerNote::RequestAgent(..)) => "desk-seek",
    PeerNote::Matchmaker(MatchmakerNote::WithdrawRequest(_, None)) => "desk-unseek",
    PeerNote::Matchmaker(MatchmakerNote::Announce { .. }) => "desk-announce",
    PeerNote::Matchmaker(MatchmakerNote::SignedOut(_)) => "desk-gone",
    PeerNote::Matchmaker(MatchmakerNote::ProposalResult(_, Ok(()))) => "desk-answered",
    PeerNote::Matchmaker(MatchmakerNote::ProposalResult(_, Err(_))) => "desk-answered-no",
});

fn from_agent() -> impl Strategy<Value = FromAgent> {
    prop_oneof![
        (reservation(), agent(), text(), time(), terms()).prop_map(
            |(reservation, agent, queue, deadline, terms)| {
                FromAgent::Reserved { reservation, agent, queue, deadline, terms }
            }
        ),
        (reservation(), agent()).prop_map(|(reservation, agent)| FromAgent::GaveUp { reservation, agent }),
        (reservation(), agent()).prop_map(|(reservation, agent)| FromAgent::CheckHeld { reservation, agent }),
        (reservation(), agent()).prop_map(|(reservation, agent)| FromAgent::SignedOut { reservation, agent }),
        (reservation(), command())
            .prop_map(|(reservation, command)| FromAgent::CommandDone { reservation, command }),
    ]
}

fn agent_note() -> impl Strategy<Value = AgentNote> {
    let reply = select(vec![
        ReservationReply::Held,
        ReservationReply::Denied,
        ReservationReply::NotHeld,
        ReservationReply::Acknowledged,
    ]);
    prop_oneof![
        (session(), reservation(), command(), any::<bool>()).prop_map(
            |(session, reservation, command, missed)| AgentNote::Command {
                missed,
                session,
                reservation,
                command
            }
        ),
        (reservation(), session(), text(), time(), terms()).prop_map(
            |(reservation, session, queue, deadline, terms)| {
                AgentNote::Reserve { reservation, session, queue, deadline, terms }
            }
        ),
        (reservation(), reply).prop_map(|(reservation, answer)| AgentNote::Reply { reservation, answer }),
    ]
}

fn routing_request() -> impl Strategy<Value = Box<RoutingRequest>> {
    (text(), any::<i32>(), time(), option::of(agent()), vec(agent(), 0..4), any::<u64>()).prop_map(
        |(queue, priority, since, preferred_agent, avoid, offer_timeout)| {
            Box::new(RoutingRequest {
                queue,
                priority,
                waiting_since: since,
                preferred_agent,
                avoided_agents: avoid,
                offer_timeout_ms: offer_timeout,
                ..RoutingRequest::default()
            })
        },
    )
}

fn matchmaker_note() -> impl Strategy<Value = MatchmakerNote> {
    let result = prop_oneof![Just(Ok(())), agent_rejection().prop_map(Err)];
    prop_oneof![
        (session(), routing_request())
            .prop_map(|(session, seek)| MatchmakerNote::RequestAgent(session, seek)),
        (session(), option::of(seq()))
            .prop_map(|(session, consult)| MatchmakerNote::WithdrawRequest(session, consult)),
        (agent(), vec(text(), 0..3), any::<u32>(), time()).prop_map(|(agent, queues, free, idle_since)| {
            MatchmakerNote::Announce {
                agent,
                queues,
                free_capacity: free,
                idle_since,
                is_full: free == 0,
                free_consults: free % 5,
                load: free % 7,
                capacity: free % 11,
            }
        }),
        agent().prop_map(MatchmakerNote::SignedOut),
        (reservation(), result)
            .prop_map(|(reservation, result)| MatchmakerNote::ProposalResult(reservation, result)),
    ]
}

fn note() -> impl Strategy<Value = PeerNote> {
    prop_oneof![
        (session(), agent(), from_agent().boxed())
            .prop_map(|(session, agent, agent_message)| PeerNote::Session(session, agent, agent_message)),
        (agent(), agent_note().boxed()).prop_map(|(agent, note)| PeerNote::Agent(agent, note)),
        matchmaker_note().boxed().prop_map(PeerNote::Matchmaker),
    ]
}

fn some_terms() -> ReservationTerms {
    ReservationTerms::new(2, ReservationPurpose::Consult(Seq(7)))
}

fn for_sessions() -> [FromAgent; 7] {
    let reservation = RESERVATION;
    let agent = ann();
    [
        FromAgent::Reserved {
            reservation,
            agent: ann(),
            queue: "shop".into(),
            deadline: Time(99),
            terms: ReservationTerms::default(),
        },
        FromAgent::Reserved {
            reservation,
            agent: ann(),
            queue: "shop".into(),
            deadline: Time(99),
            terms: some_terms(),
        },
        FromAgent::Absent { agent: ann(), alert_seq: Seq(12) },
        FromAgent::GaveUp { reservation, agent: ann() },
        FromAgent::CheckHeld { reservation, agent },
        FromAgent::SignedOut { reservation, agent: ann() },
        FromAgent::CommandDone { reservation, command: ReservationCommand::Release },
    ]
}

fn for_agents() -> [AgentNote; 11] {
    let session = SESSION;
    let reservation = RESERVATION;
    let invitation = ConsultInvitation {
        reservation,
        queue: "shop".into(),
        deadline: Time(99),
        weight: 0,
        consult_seq: Seq(7),
    };
    let reply = |answer| AgentNote::Reply { reservation, answer };
    [
        AgentNote::Command { session, reservation, command: ReservationCommand::Engage, missed: false },
        AgentNote::Command { session, reservation, command: ReservationCommand::Release, missed: false },
        AgentNote::Command { session, reservation, command: ReservationCommand::Release, missed: true },
        AgentNote::Reserve {
            reservation,
            session,
            queue: "shop".into(),
            deadline: Time(99),
            terms: ReservationTerms::default(),
        },
        AgentNote::Reserve {
            reservation,
            session,
            queue: "shop".into(),
            deadline: Time(99),
            terms: some_terms(),
        },
        AgentNote::Invite { session, invitation },
        AgentNote::Alert(an_alert()),
        reply(ReservationReply::Held),
        reply(ReservationReply::Denied),
        reply(ReservationReply::NotHeld),
        reply(ReservationReply::Acknowledged),
    ]
}

fn for_matchmaker() -> [MatchmakerNote; 8] {
    let seek = Box::new(RoutingRequest {
        queue: "shop".into(),
        priority: -3,
        waiting_since: Time(42),
        preferred_agent: Some(ann()),
        avoided_agents: vec![AgentId("eve".into()), AgentId("sam".into())],
        offer_timeout_ms: 30_000,
        ..RoutingRequest::default()
    });
    let announce = |free_capacity, is_full, free_consults| MatchmakerNote::Announce {
        agent: ann(),
        queues: vec!["shop".into()],
        free_capacity,
        idle_since: Time(77),
        is_full,
        free_consults,
        load: 0,
        capacity: 0,
    };
    let rejection =
        AgentRejection::Malformed { field: interned_texts()[1], requirement: interned_texts()[3] };
    [
        MatchmakerNote::RequestAgent(SESSION, seek),
        MatchmakerNote::WithdrawRequest(SESSION, None),
        MatchmakerNote::WithdrawRequest(SESSION, Some(Seq(7))),
        announce(2, false, 0),
        announce(0, true, 3),
        MatchmakerNote::SignedOut(ann()),
        MatchmakerNote::ProposalResult(RESERVATION, Ok(())),
        MatchmakerNote::ProposalResult(RESERVATION, Err(rejection)),
    ]
}

fn a_full_request() -> RoutingRequest {
    let tier = Tier { opens_after_ms: 45_000, queue: "shop".into(), min_skills: [("law".into(), 3)].into() };
    let preference = Some(AgentPreference { agent: ann(), duration_ms: 120_000 });
    RoutingRequest {
        queue: "shop".into(),
        consult_seq: Some(Seq(7)),
        unit: Some("demo".into()),
        requirements: Requirements { weight: 2, preference, tiers: vec![tier], tag_priority: None },
        queued_at: Some(Time(43)),
        excluded_agents: vec![ann()],
        ..RoutingRequest::default()
    }
}

pub(super) fn samples() -> Vec<(String, PeerNote)> {
    let sessions =
        for_sessions().map(|agent_message| PeerNote::Session(SESSION, ann(), agent_message)).into_iter();
    let agents = for_agents().map(|note| PeerNote::Agent(ann(), note));
    let notes = sessions.chain(agents).chain(for_matchmaker().map(PeerNote::Matchmaker));
    let estimates = PeerNote::Estimates(vec![(SESSION, WaitEstimate { position: 3, wait_secs: Some(90) })]);
    let full = PeerNote::Matchmaker(MatchmakerNote::RequestAgent(SESSION, Box::new(a_full_request())));
    let named = notes.chain([estimates]).map(|note| (kind(&note).to_owned(), note));
    named.chain([("desk-seek-requirements".to_owned(), full)]).collect()
}

#[test]
fn every_variant_has_a_sample() {
    assert_covers_kinds(KINDS, samples().iter().map(|(_, note)| kind(note)));
}

#[test]
fn a_note_round_trips_through_its_message() {
    for agent_message in for_sessions() {
        let what = ToSession::Agent(ann(), agent_message.clone());
        assert_eq!(
            PeerNote::for_session(SESSION, what).unwrap(),
            PeerNote::Session(SESSION, ann(), agent_message)
        );
    }
    for note in for_agents() {
        let again = PeerNote::for_agent(ann(), ToAgent::from(note.clone())).unwrap();
        assert_eq!(again, PeerNote::Agent(ann(), note));
    }
    for note in for_matchmaker() {
        assert_eq!(
            PeerNote::for_matchmaker(ToMatchmaker::from(note.clone())).unwrap(),
            PeerNote::Matchmaker(note)
        );
    }
}

/// A message with a reply channel must not become a note, which would drop the channel.
#[test]
fn a_message_that_is_not_a_note_is_returned() {
    let (reply, _end) = oneshot::channel();
    assert!(matches!(
        PeerNote::for_matchmaker(ToMatchmaker::Position(SESSION, reply)),
        Err(ToMatchmaker::Position(..))
    ));
    let (reply, _end) = oneshot::channel();
    assert!(matches!(PeerNote::for_agent(ann(), ToAgent::Summary(reply)), Err(ToAgent::Summary(_))));
    let (mailbox, _end) = crate::Mailbox::open(1);
    let detach = ToSession::Detach(mailbox);
    assert!(matches!(PeerNote::for_session(SESSION, detach), Err(ToSession::Detach(_))));
    let clock = ToAgent::Command(SESSION, AgentInput::Clock);
    assert!(matches!(PeerNote::for_agent(ann(), clock), Err(ToAgent::Command(..))));
    let session = SESSION;
    let queue = "shop".to_owned();
    let deadline = Time(1);
    let other = AgentInput::Reserve {
        reservation: ReservationId(2),
        session,
        queue,
        deadline,
        terms: ReservationTerms::default(),
    };
    let contradiction = ToAgent::Reserve(ReservationId(1), other);
    assert!(matches!(PeerNote::for_agent(ann(), contradiction), Err(ToAgent::Reserve(..))));
}

proptest! {
    #[test]
    fn a_note_round_trips(note in note()) {
        round_trips(&note)?;
    }
}

/// The sender's clock is an hour ahead.
#[test]
fn times_are_converted_to_the_receivers_clock() {
    const HOUR: u64 = 3_600_000;
    let sent = Time(10 * HOUR);
    let read = Time(9 * HOUR + 30);
    let reservation = RESERVATION;
    let agent = ann();
    let note = |deadline| {
        let agent_message = FromAgent::Reserved {
            reservation,
            agent: agent.clone(),
            queue: "shop".into(),
            deadline,
            terms: ReservationTerms::default(),
        };
        PeerNote::Session(holdfast_base::types::SessionId([7; 16]), ann(), agent_message)
    };
    let theirs = note(sent.plus(20_000));
    let ours = note(Time(9 * HOUR + 21_000));
    assert_eq!(PeerNote::decode_at(&theirs.encode_at(sent), read), Ok(ours));
    assert_eq!(
        PeerNote::decode_at(&theirs.encode_at(sent), sent.plus(400)),
        Ok(theirs.clone()),
        "clocks that agree"
    );
    assert_eq!(
        PeerNote::decode_at(&theirs.encode(), read),
        Ok(theirs.clone()),
        "a node of the first release"
    );
    assert_eq!(
        PeerNote::decode(&theirs.encode_at(sent)),
        Ok(theirs),
        "the first release ignores the sender's time"
    );
}
