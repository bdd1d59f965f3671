//! Mutation tests. Each is named after the mistake that it introduces, and passes only if the model finds a
//! counterexample.

mod ends;
mod generations;
mod ids;
mod owners;
mod points;
mod reads;
mod takes;

use super::config::{Break, Journal, Kind};
use super::properties::{ALIKE, KEPT};
use crate::search::fails;

/// Asserts that the mutations violate one of the properties in `by`.
fn assert_violates(name: &str, model: Journal, breaks: &[Break], by: &[&'static str]) {
    fails(name, model.breaking(breaks).with(|m| m.only = by.to_vec()), by);
}

/// Like [`assert_violates`], expecting a lost event or diverging journals.
fn assert_loses_events(name: &str, model: Journal, breaks: &[Break]) {
    assert_violates(name, model, breaks, &[KEPT, ALIKE]);
}

/// A model with this many owners, and messages of these kinds.
fn kinds(owners: u8, kinds: &[Kind]) -> Journal {
    Journal::of(owners, 0).with(|m| m.kinds = kinds.to_vec())
}
