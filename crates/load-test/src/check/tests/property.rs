//! Property tests with random histories and random corruptions.

use proptest::prelude::*;

use super::corruptions::{Corruption, EXPECTED_KINDS, corrupt};
use super::world::HistoryBuilder;
use super::{check_history, kinds};
use crate::history::Line;

/// A random step of a session.
#[derive(Clone, Copy, Debug)]
enum Act {
    Say(bool),
    Retry(bool),
    Reconnect(bool),
}

fn acts() -> impl Strategy<Value = Vec<Act>> {
    let act = prop_oneof![
        5 => any::<bool>().prop_map(Act::Say),
        1 => any::<bool>().prop_map(Act::Retry),
        1 => any::<bool>().prop_map(Act::Reconnect),
    ];
    prop::collection::vec(act, 1..20)
}

/// A valid history. Fixed messages surround the random ones, so that every corruption is observable.
fn valid_history(sessions: &[Vec<Act>]) -> Vec<Line<'static>> {
    let mut builder = HistoryBuilder::new(1);
    for acts in sessions {
        let session = builder.add_session();
        builder.send_and_deliver(session, true);
        for act in acts {
            match *act {
                Act::Say(customer) => builder.send_and_deliver(session, customer),
                Act::Retry(customer) => builder.send_with_retry(session, customer),
                Act::Reconnect(customer) => builder.reconnect(session, customer),
            }
        }
        builder.send_and_deliver(session, false);
        builder.send_and_deliver(session, true);
        builder.send_and_deliver(session, true);
    }
    builder.finish()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_random_good_history_is_ok(sessions in prop::collection::vec(acts(), 1..6)) {
        let report = check_history(&valid_history(&sessions));
        prop_assert!(report.verdict.is_ok(), "{} {:?}", report.verdict, report.findings);
    }

    #[test]
    fn a_random_corruption_is_found(
        sessions in prop::collection::vec(acts(), 1..4),
        way in prop::sample::select(EXPECTED_KINDS.to_vec()),
        at in any::<prop::sample::Index>(),
    ) {
        let s = at.index(sessions.len()) as u32 + 1;
        let mut lines = valid_history(&sessions);
        let typed = lines.iter().filter(|line| matches!(line, Line::Send(send) if send.s == s && send.n == 1));
        let id = format!("t{}", at.index(typed.count()));
        corrupt(&mut lines, way.0, s, &id);
        let report = check_history(&lines);
        prop_assert!(!report.verdict.is_ok(), "{:?}", way);
        // For a connection's last event, these corruptions are reported as undelivered instead.
        if matches!(way.0, Corruption::ShowLate | Corruption::SkipDelivery) {
            return Ok(());
        }
        prop_assert!(kinds(&report).contains(&way.1), "{:?}: {:?}", way, report.findings);
    }
}
