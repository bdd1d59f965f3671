//! Minimization of a long history with one violation.

use super::corruptions::{EXPECTED_KINDS, corrupt};
use super::world::HistoryBuilder;
use super::{RunThresholds, check_history, to_history_bytes};
use crate::check::shrink;

#[test]
fn each_fault_shrinks_to_a_few_lines_without_message_text() {
    let folder = tempfile::tempdir().unwrap();
    for (way, kind) in EXPECTED_KINDS {
        let mut world = HistoryBuilder::new(1);
        for _ in 0..5 {
            let talk = world.add_session();
            (0..30).for_each(|turn| world.send_and_deliver(talk, turn % 3 != 1));
        }
        let mut lines = world.finish();
        let all = lines.len();
        corrupt(&mut lines, way, 3, "t7");
        let path = folder.path().join("history.jsonl");
        std::fs::write(&path, to_history_bytes(&lines)).unwrap();
        let report = check_history(&lines);
        let finding = report.findings.iter().find(|finding| finding.kind == kind).expect("missing finding");
        let few = shrink(&path, RunThresholds::from(1), finding).unwrap().expect("shrinking should succeed");
        assert!((1..=12).contains(&few.len()), "{way:?}, {finding}: {} lines of {all}: {few:#?}", few.len());
        assert!(!few.iter().any(|line| line.contains("quoted")), "{few:#?}");
    }
}
