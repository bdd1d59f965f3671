//! Mutations of the start of a generation (trace F8).

use super::super::config::{Break, JournalModel};
use super::assert_loses_events;

fn with_generations(generations: &[u8]) -> JournalModel {
    JournalModel::basic(generations.len() as u8, 1).with(|m| m.generations = generations.to_vec())
}

#[test]
fn fenced_below_is_raised_before_the_fences_are_stored() {
    assert_loses_events(
        "fenced_below raised before the fences",
        with_generations(&[0, 1, 2]),
        &[Break::RaiseFirst],
    );
}

#[test]
fn a_generation_grants_before_the_fences_are_stored() {
    assert_loses_events("shards assigned before fencing", with_generations(&[0, 1]), &[Break::GrantFirst]);
}

#[test]
fn a_generation_reads_before_the_fences_are_stored() {
    assert_loses_events("read before the fences", with_generations(&[0, 1]), &[Break::ReadFirst]);
}

#[test]
fn only_one_bucket_is_fenced() {
    assert_loses_events("one bucket fenced", with_generations(&[0, 0, 1]), &[Break::OneBucket]);
}

#[test]
fn only_the_generation_before_is_fenced() {
    assert_loses_events(
        "last generation fenced only",
        with_generations(&[0, 1, 2]),
        &[Break::LastGeneration],
    );
}
