//! Rollups, reports and drill-downs over stored interval rows.

mod limits;
mod model;
mod rollups;
mod store;

use std::collections::BTreeSet;

use holdfast_base::types::{JournalId, SessionId};
use holdfast_statistics::reports::Day;
use holdfast_statistics::reports::local::{Period, Zone};

/// 27 March 2026, two days before Berlin's clocks go forward.
const FIRST_DAY: Day = Day(20_539);

fn session(number: u32) -> JournalId {
    JournalId::Session(SessionId(u128::from(number).to_be_bytes()))
}

fn period(zone: &str, from: &str, to: &str) -> Period {
    Period::parse(Zone::named(zone).unwrap(), from, to).unwrap()
}

fn set(names: &[&str]) -> BTreeSet<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}
