//! Property tests of a session, with random scripts, takeovers, and torn journals (journals that are cut off
//! at an arbitrary event).

use holdfast_base::types::{Audience, PartyId, Role, Seq};
use holdfast_config::center::Timers;
use proptest::prelude::*;

use super::Harness;
use super::features::collaboration::{COLLABORATION_LINES, assert_consult_invariants};
use super::play::replay;
use crate::session::event::{Actor, EventKind};
use crate::session::{Phase, Presence};

/// The actions from which random scripts are built. An action that is invalid in the current state is
/// rejected. Such a rejection must be harmless.
const SCRIPT_LINES: [&str; 58] = [
    "customer creates hi",
    "crm creates",
    "eve creates hello",
    "crm invites",
    "customer says hm",
    "customer tells staff hm",
    "customer whispers eve hm",
    "customer whispers sam hm",
    "customer types hm",
    "customer reads 3",
    "customer sets customer.a 1",
    "customer sets staff.a 1",
    "customer leaves",
    "customer leaves closing",
    "customer leaves unserved",
    "customer closes",
    "customer disconnects",
    "customer connects",
    "customer polls",
    "eve reserved",
    "eve reserved billing",
    "eve accepts",
    "eve declines",
    "eve gives up",
    "eve holds",
    "eve says hm",
    "eve tells staff hm",
    "eve whispers customer hm",
    "eve notes hm",
    "eve files solved",
    "eve files odd",
    "eve concludes solved done",
    "eve concludes",
    "eve transfers adam",
    "eve transfers billing",
    "eve leaves",
    "eve removes customer",
    "eve disconnects",
    "eve connects",
    "eve joins all",
    "adam reserved",
    "adam reserved billing",
    "adam accepts",
    "adam declines",
    "adam leaves",
    "adam concludes",
    "adam disconnects",
    "sam joins staff",
    "sam joins supervisors",
    "sam joins all",
    "sam says hm",
    "sam whispers eve hm",
    "sam closes",
    "sam leaves",
    "crm transfers support",
    "crm sets system.a 1",
    "journals answer",
    "everybody fails",
];

const DELAYS_MS: [u64; 8] = [0, 1, 100, 3_000, 15_000, 30_000, 310_000, 1_000_000];

fn script() -> impl Strategy<Value = Vec<(usize, usize)>> {
    let first = (0..DELAYS_MS.len(), 0..4_usize);
    let then =
        prop::collection::vec((0..DELAYS_MS.len(), 0..SCRIPT_LINES.len() + COLLABORATION_LINES.len()), 0..60);
    // Start many scripts with an assigned agent, because random actions rarely get past the queue.
    let served = prop::collection::vec(Just(()), 0..2).prop_map(|coin| match coin.len() {
        0 => Vec::new(),
        _ => vec![(1, 0), (3, 19), (2, 21)],
    });
    (served, first, then).prop_map(|(mut all, first, then)| {
        all.push(first);
        all.extend(then);
        all
    })
}

/// The default timers, or arbitrary timers that include extreme values.
fn any_timers() -> impl Strategy<Value = Timers> {
    let millis = || prop::sample::select(vec![0, 1, 1_000, 60_000, 86_400_000]);
    let odd = prop::array::uniform7(millis()).prop_map(|[a, b, c, d, e, f, g]| Timers {
        absent_after: a,
        leave_after: b,
        longest_wait: c,
        idle_alert_after: d,
        idle_close_after: e,
        wrap_up_max: f,
        post_max: g,
        ..Timers::default()
    });
    prop_oneof![Just(Timers::default()), odd]
}

fn run_script(script: &[(usize, usize)], timers: Timers) -> Harness {
    let mut play = Harness::new();
    play.service.timers = timers;
    for (delay, act) in script {
        match SCRIPT_LINES.iter().chain(COLLABORATION_LINES).nth(*act).copied().unwrap() {
            "everybody fails" => {
                play.advance_to(play.now.plus(DELAYS_MS[*delay]));
                play.take_over();
            }
            act => drop(play.script(&format!("+{}ms {act}", DELAYS_MS[*delay]))),
        }
        check_invariants(&play);
    }
    play
}

fn check_invariants(play: &Harness) {
    let session = &play.session;
    for effect in session.effects() {
        assert!(effect.after_seq > Seq(0) && effect.after_seq <= session.seq(), "{effect:?}");
    }
    assert_consult_invariants(play);
    let online = session.phase() == Phase::Online;
    let customer = session.parties().any(|(party, _)| party.role == Role::Customer);
    let serves = session.parties().any(|(party, _)| {
        matches!(party.role, Role::Agent | Role::Supervisor) && party.audience == Audience::All
    });
    if online && customer {
        assert!(serves || session.queue().is_some(), "the customer is stranded\n{}", play.transcript());
    }
    if online {
        assert!(
            session.current_offer().is_none() || session.queue().is_some(),
            "an offered session must be queued"
        );
    } else {
        assert!(
            session.current_offer().is_none()
                && session.queue().is_none()
                && session.parties().next().is_none()
        );
    }
}

/// Advances the clock by 30 days, with no party connected.
fn run_unattended(play: &mut Harness) {
    play.presence = Presence::starting_at(play.now);
    play.advance_to(play.now.plus(30 * 86_400_000));
}

fn assert_views(play: &Harness) {
    let seqs: Vec<u64> = play.events.iter().map(|event| event.seq.0).collect();
    assert_eq!(seqs, (1..=play.events.len() as u64).collect::<Vec<_>>());
    assert!(play.events.is_sorted_by_key(|event| event.at));
    let customers = play.events.iter().filter_map(|event| match &event.kind {
        EventKind::Joined(party) if party.role == Role::Customer => Some(party.id),
        _ => None,
    });
    let customers: Vec<PartyId> = customers.collect();
    for party in &customers {
        let Ok(reader) = play.session.reader(&Actor::Party(*party), false) else { continue };
        for event in play.events.iter().filter(|event| reader.may_see(event)) {
            let own = event.by == Actor::Party(*party);
            let direct = matches!(event.audience, Audience::Only(to) if to == *party || own);
            assert!(event.audience == Audience::All || direct, "{event:?}");
        }
    }
    let staff = play.session.reader(&Actor::Integration("crm".into()), true).ok();
    for event in play.events.iter().filter(|event| staff.as_ref().is_some_and(|staff| staff.may_see(event))) {
        assert_ne!(event.audience, Audience::Nobody);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(if cfg!(debug_assertions) { 300 } else { 3_000 }))]

    #[test]
    fn replay_restores_the_state_and_views_keep_their_invariants(script in script(), timers in any_timers()) {
        let play = run_script(&script, timers);
        prop_assert_eq!(replay(&play.events), play.session.clone());
        assert_views(&play);
    }

    /// Once no party is connected, the timers must end a session from any state, even if the journal is torn.
    #[test]
    fn every_session_ends_by_the_clock_alone(
        script in script(),
        timers in any_timers(),
        torn in any::<prop::sample::Index>(),
    ) {
        let mut play = run_script(&script, timers.clone());
        let cut = torn.index(play.events.len() + 1);
        let mut other = Harness::new();
        other.now = play.now;
        other.service.timers = timers;
        other.events = play.events[..cut].to_vec();
        run_unattended(&mut play);
        let has_ended = matches!(play.session.phase(), Phase::Stopped | Phase::NotCreated);
        prop_assert!(has_ended, "{}", play.transcript());
        // The torn session gets no input except its own timers.
        other.session = replay(&other.events);
        other.presence = Presence::starting_at(other.now);
        other.advance_to(other.now);
        check_invariants(&other);
        run_unattended(&mut other);
        let has_ended = matches!(other.session.phase(), Phase::Stopped | Phase::NotCreated);
        prop_assert!(has_ended, "{}", other.transcript());
    }

    /// Replaying part of the journal and then applying the remaining events gives the same state as replaying
    /// the whole journal.
    #[test]
    fn a_replay_can_resume_at_any_event(script in script(), at in any::<prop::sample::Index>()) {
        let play = run_script(&script, Timers::default());
        let at = at.index(play.events.len() + 1);
        let mut session = replay(&play.events[..at]);
        play.events[at..].iter().for_each(|event| session.apply(event));
        prop_assert_eq!(session, play.session);
    }
}
