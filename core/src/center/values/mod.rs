//! Small written forms of the configuration: names, durations, days, times and dates. Each is read as people write it and has one
//! plain form, which every release reads. Where a form may mean two things, the answer is what to write instead.

mod date;
mod duration;
pub mod nesting;
mod opening;
mod size;
pub mod syntax;

pub(super) use date::read_date;
pub(super) use duration::is_plain as is_plain_duration;
pub use duration::{read_duration, write_duration};
pub(super) use opening::{Range, read_open, write_open};
pub use size::{read_size, write_size};

use crate::text::lookalike::Lookalike;
use crate::text::normalize::fold;

/// Names of units, services, queues, hours and keys.
pub(super) fn is_name(text: &str) -> bool {
    (1..=64).contains(&text.len())
        && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-')
}

/// Whether that may be the sign-in name of an agent.
#[must_use]
pub fn is_agent(text: &str) -> bool {
    (1..=64).contains(&text.len())
        && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b"._-@".contains(&b))
}

/// What is wrong with a name that is not `allowed`, and what to write.
pub(super) fn no_name(name: &str, allowed: fn(&str) -> bool) -> String {
    let more = if allowed("@") { " and . _ @" } else { "" };
    let wants = format!("must be a name of 1 to 64 characters a-z, 0-9, -{more}");
    if let Some(wrong) = Lookalike::within(name) {
        return format!("{wants}; {wrong}");
    }
    let near: String = fold(name).chars().map(|c| if allowed(&c.to_string()) { c } else { '-' }).collect();
    if allowed(&near) && near.contains(|c: char| c.is_ascii_alphanumeric()) {
        return format!("{wants}, such as {near}");
    }
    wants
}
