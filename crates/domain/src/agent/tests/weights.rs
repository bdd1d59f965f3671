//! Weights, consults, pulls and external work, as examples and as a property (promise P9).

use holdfast_base::types::{Alert, ConsultInvitation, ReservationPurpose, Seq};
use proptest::prelude::*;

use super::*;
use crate::agent::event::{HeldReservation, Pull, Stage, WorkbinAlert};

impl Harness {
    fn invite(&mut self, reservation: u128, session: u8, weight: u32) -> String {
        let reservation = ReservationId(reservation);
        let deadline = self.now.plus(30_000);
        let invitation =
            ConsultInvitation { reservation, queue: "other".into(), deadline, weight, consult_seq: Seq(7) };
        self.apply(&AgentInput::Invite { session: SessionId([session; 16]), invitation })
    }

    /// The reservation's id, or the rejection.
    fn pull(&mut self, request: &str, session: u8, weight: u32, allowance: u32) -> Result<u128, String> {
        let session = SessionId([session; 16]);
        let request = MessageId(request.into());
        let pull = Pull {
            session,
            request_id: request,
            queue: "other".into(),
            weight,
            overload_allowance: allowance,
        };
        let id = pull.reservation_id(self.day.agent()).0;
        let result = self.request(AgentAct::Pull(pull));
        if result.ends_with("-> reserved") { Ok(id) } else { Err(result) }
    }

    fn busy(&mut self, work: &str, weight: Option<u32>, seconds: u64) -> String {
        self.request(AgentAct::SetBusy { work: work.into(), weight, ttl_ms: seconds * 1_000 })
    }

    fn offer(&mut self, reservation: u128, session: u8, weight: u32) -> String {
        self.propose(reservation, session, ReservationTerms::new(weight, ReservationPurpose::Offer))
    }
}

#[test]
fn capacity_is_counted_by_weight() {
    let mut play = Harness::with_ready_agent(5);
    assert_eq!(play.offer(1, 1, 3), "Reserved(1) -> reserved");
    assert_eq!(play.offer(2, 2, 3), "refused: AtCapacity");
    assert_eq!(play.offer(3, 3, 2), "Reserved(3) -> reserved");
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.day.free_capacity(), 3);
}

#[test]
fn a_named_colleague_only_has_to_be_signed_in_and_takes_four_free_consults() {
    let mut play = Harness::with_ready_agent(0);
    play.request(AgentAct::SetReady { ready: false, reason: None });
    for id in 1..=4 {
        assert_eq!(play.invite(id.into(), id, 0), format!("Reserved({id})"));
    }
    assert!(
        play.pending_effects().starts_with("tell reserved 1, tell reserved 2"),
        "{}",
        play.pending_effects()
    );
    assert_eq!(play.invite(1, 1, 0), "", "a retry");
    assert_eq!(play.invite(5, 5, 0), "-> tell gave up 5");
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.invite(6, 6, 1), "-> tell gave up 6");
    play.sign_out("desk");
    assert_eq!(play.invite(7, 7, 0), "-> tell gave up 7");
}

#[test]
fn a_pull_is_idempotent_and_only_the_overdue_check_frees_it() {
    let mut play = Harness::with_ready_agent(1);
    play.request(AgentAct::SetReady { ready: false, reason: None });
    let id = play.pull("p", 1, 1, 0).unwrap();
    assert_eq!(play.pull("p", 1, 1, 0), Ok(id));
    assert_eq!(play.pull("q", 2, 1, 0), Err("refused: AtCapacity".into()));
    play.set_time(14);
    assert_eq!(play.pending_effects(), "announce free 0 idle since 0");
    play.set_time(15);
    assert!(play.pending_effects().starts_with(&format!("ask holds {id}")));
    play.reply(id, ReservationReply::NotHeld);
    assert_eq!(play.pull("p", 1, 1, 0), Err("refused: Over".into()));
    assert!(play.pull("q", 2, 1, 0).is_ok());
    play.sign_out("desk");
    assert_eq!(play.pull("r", 3, 1, 1), Err("refused: NotSignedIn".into()));
}

#[test]
fn a_warm_transfer_replaces_the_weight_of_its_consult() {
    let mut play = Harness::with_ready_agent(2);
    play.invite(1, 1, 1);
    play.command(1, ReservationCommand::Engage);
    assert!(play.pull("heavy", 1, 3, 0).is_err());
    let id = play.pull("p", 1, 2, 0).unwrap();
    play.command(id, ReservationCommand::Engage);
    assert_eq!(play.day.load().total(), 2);
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.day.load().total(), 2);
}

#[test]
fn the_allowance_applies_to_pulls_only() {
    let mut play = Harness::with_ready_agent(2);
    play.offer(1, 1, 2);
    assert!(play.pull("p", 2, 2, 1).is_ok());
    assert_eq!(play.pull("q", 3, 2, 1), Err("refused: AtCapacity".into()));
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.offer(2, 4, 1), "refused: AtCapacity");
}

#[test]
fn an_alert_is_answered_only_if_the_agent_is_signed_out() {
    let alert = Alert { seq: Seq(9), route_at: Time(5), inbox: None };
    let input = AgentInput::Alert(WorkbinAlert { session: SessionId([1; 16]), alert, nick: None });
    assert_eq!(Harness::with_ready_agent(1).apply(&input), "");
    assert_eq!(Harness::with_open_day().apply(&input), "-> tell absent 9");
}

#[test]
fn external_work_displaces_the_offers_that_no_longer_fit_and_expires() {
    let mut play = Harness::with_ready_agent(3);
    for id in 1..=3 {
        play.set_time(id.into());
        play.offer(id.into(), id, 1);
        play.reply(id.into(), ReservationReply::Held);
    }
    play.command(3, ReservationCommand::Engage);
    assert_eq!(play.busy("call", Some(1), 10), "BusySet(call, 1)");
    assert_eq!(play.pending_effects(), "tell gave up 2, announce free 0 idle since 3");
    assert_eq!(play.busy("call", None, 20), "BusySet(call, 3)");
    assert_eq!(play.pending_effects(), "tell gave up 1, tell gave up 2, announce free 0 idle since 3");
    assert_eq!(play.next_wake_second(), Some(23));
    play.set_time(23);
    assert_eq!(play.tick(), "BusyEnded(call, expired)");
    assert_eq!(play.request(AgentAct::EndBusy { work: "call".into() }), "");
}

#[test]
fn external_work_is_bounded_and_needs_a_signed_in_agent() {
    let mut play = Harness::with_ready_agent(1);
    assert!(play.busy("call", Some(0), 10).contains("weight"));
    assert!(play.busy("call", None, 3_601).contains("ttl_s"));
    assert!(play.busy("", None, 10).contains("work"));
    (0..16).for_each(|work| drop(play.busy(&work.to_string(), None, 10)));
    assert_eq!(play.busy("16", None, 10), "refused: TooMuchWork { limit: 16 }");
    assert_eq!(play.busy("15", None, 20), "BusySet(15, 1)", "a renewal");
    assert_eq!(play.sign_out("desk"), "SignedOut(desk)", "the day lasts as long as the work");
    assert_eq!(play.busy("15", None, 20), "refused: NotSignedIn");
}

#[test]
fn external_work_carries_over_into_the_next_day() {
    let mut play = Harness::with_ready_agent(2);
    play.presence.on_connected("desk", play.now);
    play.set_time(86_390);
    play.busy("call", Some(1), 60);
    play.set_time(86_400);
    assert_eq!(play.tick(), "Ended(held 0)");
    let events = play.day.next_day_events();
    play.day = AgentDay::new(play.day.agent().clone(), 2);
    events.into_iter().for_each(|what| play.write(None, what));
    assert_eq!(play.day.free_capacity(), 1);
    play.set_time(86_450);
    assert_eq!(play.tick(), "BusyEnded(call, expired)");
}

const CAPACITY: u32 = 4;

#[derive(Clone, Debug)]
enum Step {
    Offer(u8, u32),
    QueueConsult(u8, u32),
    Invite(u8, u32),
    Pull(u8, u32, u32),
    Reply(u8, ReservationReply),
    Command(u8, ReservationCommand),
    Busy(u8, u32),
    EndBusy(u8),
    Wait(u64),
}

fn step() -> impl Strategy<Value = Step> {
    let session = || 0..6_u8;
    let reply = prop::sample::select(vec![
        ReservationReply::Held,
        ReservationReply::Denied,
        ReservationReply::NotHeld,
    ]);
    let command = prop::sample::select(vec![ReservationCommand::Engage, ReservationCommand::Release]);
    prop_oneof![
        3 => (session(), 1..4_u32).prop_map(|(session, weight)| Step::Offer(session, weight)),
        1 => (session(), 0..2_u32).prop_map(|(session, weight)| Step::QueueConsult(session, weight)),
        3 => (session(), 0..2_u32).prop_map(|(session, weight)| Step::Invite(session, weight)),
        2 => (session(), 1..3_u32, 0..2_u32).prop_map(|(session, weight, extra)| Step::Pull(session, weight, extra)),
        3 => (any::<u8>(), reply).prop_map(|(at, reply)| Step::Reply(at, reply)),
        6 => (any::<u8>(), command).prop_map(|(at, command)| Step::Command(at, command)),
        1 => (0..2_u8, 1..6_u32).prop_map(|(work, weight)| Step::Busy(work, weight)),
        1 => (0..2_u8).prop_map(Step::EndBusy),
        1 => (1..20_u64).prop_map(Step::Wait),
    ]
}

/// The load by its definition, without the code under test.
fn expected_load<'a>(play: &Harness, held: impl Iterator<Item = &'a HeldReservation> + Clone) -> u32 {
    let of_session = |session: u8| {
        let own = || held.clone().filter(move |held| held.session == SessionId([session; 16]));
        let weights = |offers| {
            own()
                .filter(move |held| (held.terms.purpose == ReservationPurpose::Offer) == offers)
                .map(|held| held.terms.weight)
        };
        weights(true).sum::<u32>().max(weights(false).max().unwrap_or(0))
    };
    (0..6).map(of_session).sum::<u32>()
        + play.day.external_work().values().map(|work| work.weight).sum::<u32>()
}

/// `known` has the ids of earlier reservations, to which replies and commands refer.
fn run_step(play: &mut Harness, known: &mut Vec<u128>, step: &Step) {
    let id = known.len() as u128 + 1;
    let earlier = |at: &u8| known.iter().rev().nth(usize::from(*at) % 6).copied().unwrap_or(0);
    match step {
        Step::Offer(session, weight) => play.offer(id, *session, *weight),
        Step::QueueConsult(session, weight) => {
            play.propose(id, *session, ReservationTerms::new(*weight, ReservationPurpose::Consult(Seq(3))))
        }
        Step::Invite(session, weight) => play.invite(id, *session, *weight),
        Step::Pull(session, weight, extra) => {
            play.pull(&id.to_string(), *session, *weight, *extra).err().unwrap_or_default()
        }
        Step::Reply(at, reply) => play.reply(earlier(at), *reply),
        Step::Command(at, command) => play.command(earlier(at), *command),
        Step::Busy(work, weight) => play.busy(&work.to_string(), Some(*weight), 30),
        Step::EndBusy(work) => play.request(AgentAct::EndBusy { work: work.to_string() }),
        Step::Wait(seconds) => {
            play.now = play.now.plus(seconds * 1_000);
            play.tick()
        }
    };
    let new: Vec<_> =
        play.day.reservations().keys().map(|id| id.0).filter(|id| !known.contains(id)).collect();
    known.extend(new);
}

fn assert_offers_fit(play: &Harness) {
    let ending: Vec<_> = (play.day.effects(play.now).into_iter())
        .filter_map(|effect| match effect.effect {
            AgentEffect::NotifySession {
                message: FromAgent::GaveUp { reservation, .. } | FromAgent::CheckHeld { reservation, .. },
                ..
            } => Some(reservation),
            _ => None,
        })
        .collect();
    let kept =
        play.day.reservations().iter().filter(|(id, _)| !ending.contains(id)).map(|(_, known)| &known.held);
    let has_offer = kept
        .clone()
        .any(|held| held.stage != Stage::Engaged && held.terms.purpose == ReservationPurpose::Offer);
    let load = expected_load(play, kept);
    assert!(
        play.day.external_work().is_empty() || !has_offer || load <= CAPACITY,
        "an offer is open at load {load}"
    );
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    #[test]
    fn only_external_work_and_the_allowance_exceed_the_capacity(steps in prop::collection::vec(step(), 1..60)) {
        let (mut play, mut known) = (Harness::with_ready_agent(CAPACITY), Vec::new());
        play.presence.on_connected("desk", play.now);
        for step in &steps {
            let before = play.day.load().total();
            run_step(&mut play, &mut known, step);
            let held = play.day.reservations().values().map(|known| &known.held);
            let load = expected_load(&play, held.clone());
            let limit = match step {
                Step::Busy(..) => u32::MAX,
                Step::Pull(_, weight, extra) => CAPACITY + weight * extra,
                _ => CAPACITY,
            };
            prop_assert_eq!(play.day.load().total(), load);
            prop_assert!(load <= limit.max(before), "{:?} raised the load from {} to {}", step, before, load);
            prop_assert!(held.filter(|held| held.terms.weight == 0).count() <= 4);
            assert_offers_fit(&play);
        }
    }
}
