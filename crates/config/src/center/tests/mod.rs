//! Tests of the configuration: text in, the value or the errors out.

mod actions;
mod catalog;
mod contact_center;
mod example;
mod features;
mod flow;
mod integrations;
mod level;
mod messaging;
mod mistakes;
mod opening;
mod reports;
mod round_trip;
mod rules;
mod secrets;
mod snapshots;
mod spellings;

use super::{Center, Source, parse};

fn error_lines(text: &str) -> String {
    let found = parse(&[Source { name: "c.toml", text }]).expect_err("the text is invalid");
    found.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

#[track_caller]
fn parse_valid(text: &str) -> Center {
    match parse(&[Source { name: "c.toml", text }]) {
        Ok(center) => center,
        Err(problems) => {
            panic!("{}", problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))
        }
    }
}
