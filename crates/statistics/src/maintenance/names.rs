//! How logs, progress reports and differences name journals and times.

use holdfast_base::types::JournalId;
use jiff::Timestamp;

use crate::reports::{Day, Quarter};

pub(crate) fn journal(id: &JournalId) -> String {
    match id {
        JournalId::Session(session) => format!("conversation {session}"),
        JournalId::Agent(agent, run) => format!("working day {run} of agent {:?}", agent.0),
    }
}

pub(crate) fn date(day: Day) -> String {
    start_timestamp(day.quarter(0)).strftime("%Y-%m-%d").to_string()
}

pub(crate) fn quarter(quarter: Quarter) -> String {
    start_timestamp(quarter).strftime("%Y-%m-%dT%H:%MZ").to_string()
}

pub(crate) fn start_timestamp(quarter: Quarter) -> Timestamp {
    Timestamp::from_millisecond(quarter.start_millis().cast_signed()).unwrap_or(Timestamp::MAX)
}
