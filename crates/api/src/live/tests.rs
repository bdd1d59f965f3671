//! Tests of watches (subscriptions to conversations), frames and an agent's feed. The feed must handle the
//! summary and the events of the agent's journal in either order.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_api_types::frames::{CustomerServerFrame, OfferOutcome, Resume};
use holdfast_base::limits::SOCKET_WATCHES_MAX;
use holdfast_base::types::{AgentId, ReservationId, Seq, SessionId, Time};
use holdfast_domain::agent::event::{AgentEvent, AgentEventKind, HeldReservation, ReleaseReason, Stage};
use holdfast_shard_api::AgentSummary;

use super::agent_side::{AgentFeed, FeedAction};
use super::watches::Subscriptions;
use crate::http::render::FrameBuffer;

const SESSION: SessionId = SessionId([5; 16]);
const RESERVATION: ReservationId = ReservationId(9);

fn event(seq: u64, at: u64, kind: AgentEventKind) -> Arc<AgentEvent> {
    Arc::new(AgentEvent { seq: Seq(seq), at: Time(at), request_id: None, kind })
}

fn reserved(seq: u64) -> Arc<AgentEvent> {
    let what = AgentEventKind::Reserved {
        reservation: RESERVATION,
        session: SESSION,
        queue: "q".into(),
        deadline: Time(100),
        terms: Default::default(),
    };
    event(seq, 1, what)
}

fn summary(seq: u64, reservations: BTreeMap<ReservationId, HeldReservation>) -> AgentSummary {
    AgentSummary {
        seq: Seq(seq),
        devices: vec!["desk".into()],
        ready: true,
        reason: None,
        capacity: 2,
        reservations,
        external_work: BTreeMap::new(),
    }
}

fn feed() -> AgentFeed {
    AgentFeed::new(AgentId("ann".into()), "desk".into())
}

#[test]
fn an_offer_is_shown_once_whether_the_event_or_the_summary_comes_first() {
    let offered = event(4, 1, AgentEventKind::Offered { reservation: RESERVATION });
    let shown = |follows: &[FeedAction]| {
        follows.iter().filter(|step| **step == FeedAction::ShowOffer(RESERVATION, SESSION)).count()
    };

    let mut early = feed();
    assert!(early.apply_event(&reserved(3)).is_empty() && early.apply_event(&offered).is_empty());
    let mut all = early.apply_summary(summary(2, BTreeMap::new()));
    all.extend(early.apply_event(&offered));
    assert_eq!(shown(&all), 1);

    let held = HeldReservation {
        session: SESSION,
        queue: "q".into(),
        offer_deadline: Time(100),
        stage: Stage::Offered,
        terms: Default::default(),
    };
    let mut late = feed();
    assert!(late.apply_event(&offered).is_empty());
    let all = late.apply_summary(summary(4, [(RESERVATION, held)].into()));
    assert_eq!(shown(&all), 1);
}

/// The agent's summary may still list a stopped conversation, because the agent's journal is updated after
/// the conversation stops.
#[test]
fn a_session_that_stopped_before_the_summary_arrived_is_not_watched_again() {
    let held = HeldReservation {
        session: SESSION,
        queue: "q".into(),
        offer_deadline: Time(100),
        stage: Stage::Engaged,
        terms: Default::default(),
    };
    for stopped in [false, true] {
        let mut side = feed();
        if stopped {
            side.record_stopped(SESSION);
        }
        let follows = side.apply_summary(summary(4, [(RESERVATION, held.clone())].into()));
        assert_eq!(follows.contains(&FeedAction::Watch(SESSION)), !stopped);
    }
}

#[test]
fn an_offer_ends_as_accepted_timed_out_or_withdrawn() {
    let release = AgentEventKind::released(RESERVATION, ReleaseReason::BySession);
    for (last, why) in [
        (event(5, 50, AgentEventKind::Engaged { reservation: RESERVATION }), OfferOutcome::Accepted),
        (event(5, 100, release.clone()), OfferOutcome::TimedOut),
        (event(5, 99, release), OfferOutcome::Withdrawn),
    ] {
        let mut side = feed();
        side.apply_summary(summary(2, BTreeMap::new()));
        side.apply_event(&reserved(3));
        side.apply_event(&event(4, 1, AgentEventKind::Offered { reservation: RESERVATION }));
        assert!(side.apply_event(&last).contains(&FeedAction::OfferEnded(RESERVATION, why)), "{why:?}");
    }
}

#[test]
fn a_new_agent_journal_starts_at_seq_one_and_keeps_the_reservations() {
    let mut side = feed();
    side.apply_summary(summary(40, BTreeMap::new()));
    let held = HeldReservation {
        session: SESSION,
        queue: "q".into(),
        offer_deadline: Time(100),
        stage: Stage::Engaged,
        terms: Default::default(),
    };
    let opened = AgentEventKind::Opened {
        agent: AgentId("ann".into()),
        held: [(RESERVATION, held)].into(),
        work: BTreeMap::new(),
    };
    side.apply_event(&event(1, 1, opened));
    assert!(side.held_reservation(RESERVATION).is_some());
    assert_eq!(side.state().seq, 1);
}

#[test]
fn only_a_sign_out_of_this_device_ends_the_feed() {
    let mut side = feed();
    side.apply_summary(summary(1, BTreeMap::new()));
    let out = |device: &str| AgentEventKind::SignedOut { device: device.into(), absent: false };
    assert_eq!(side.apply_event(&event(2, 1, out("phone"))), [FeedAction::StateChanged]);
    assert_eq!(side.apply_event(&event(3, 1, out("desk"))), [FeedAction::SignedOut]);
}

#[test]
fn a_watch_delivers_each_seq_once_and_watches_are_bounded() {
    let mut watches = Subscriptions::default();
    assert!(watches.begin(SESSION, Seq(4), 1));
    assert!(!watches.begin(SESSION, Seq(0), 1));
    assert!(!watches.advance(SESSION, Seq(4), 1));
    assert!(watches.advance(SESSION, Seq(6), 1));
    assert!(!watches.advance(SESSION, Seq(6), 1));
    assert!(!watches.advance(SessionId([6; 16]), Seq(1), 1));
    assert!(
        watches.mark_awaited(SESSION)
            && !watches.mark_awaited(SESSION)
            && !watches.mark_awaited(SessionId([6; 16]))
    );
    for n in 0..SOCKET_WATCHES_MAX {
        let mut id = [0; 16];
        id[..8].copy_from_slice(&(n as u64).to_be_bytes());
        watches.begin(SessionId(id), Seq(0), 1);
    }
    assert!(watches.is_full());
}

#[test]
fn frames_are_queued_in_order() {
    let mut out = FrameBuffer::default();
    out.push(CustomerServerFrame::Pong { pong: true });
    out.push(CustomerServerFrame::Resume { resume: Resume { within_ms: 1 } });
    let texts: Vec<_> = out.frames.drain(..).map(|frame| frame.into_text().unwrap().to_string()).collect();
    assert_eq!(texts, [r#"{"pong":true}"#, r#"{"resume":{"within_ms":1}}"#]);
}

/// Checks only the size of our own types; `cargo xtask bench sockets` measures a whole socket.
#[test]
fn an_idle_socket_stays_small() {
    fn future<A, B, C, D, F>(_: fn(A, B, C, D) -> F) -> usize {
        size_of::<F>()
    }
    // A mailbox preallocates space for 32 deliveries.
    let delivery = size_of::<holdfast_shard_api::Delivery>();
    assert!(delivery <= 56, "a delivery takes {delivery} bytes; expected at most 56");
    let task = future(super::connection::serve);
    assert!(task <= 1_536, "the socket's task takes {task} bytes; expected at most 1,536");
}
