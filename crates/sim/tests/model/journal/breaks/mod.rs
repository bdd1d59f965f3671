//! Mutation tests. Each is named after the mistake that it introduces, and passes only if the model finds a
//! counterexample.

mod ends;
mod generations;
mod ids;
mod owners;
mod points;
mod reads;
mod takes;

use super::config::{Break, JournalModel, MessageKind};
use super::properties::{PUBLISHED_ADOPTED, SAME_SEQUENCE};
use crate::search::assert_fails;

/// Asserts that the mutations violate one of the properties in `properties`.
fn assert_violates(name: &str, model: JournalModel, breaks: &[Break], properties: &[&'static str]) {
    assert_fails(
        name,
        model.with_breaks(breaks).with(|m| m.checked_properties = properties.to_vec()),
        properties,
    );
}

/// Like [`assert_violates`], expecting a lost event or diverging journals.
fn assert_loses_events(name: &str, model: JournalModel, breaks: &[Break]) {
    assert_violates(name, model, breaks, &[PUBLISHED_ADOPTED, SAME_SEQUENCE]);
}

fn model_with_kinds(owners: u8, kinds: &[MessageKind]) -> JournalModel {
    JournalModel::basic(owners, 0).with(|m| m.kinds = kinds.to_vec())
}
