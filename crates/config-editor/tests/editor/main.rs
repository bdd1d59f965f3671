//! Tests of the editor through its public interface.

mod edits;
mod flows;
mod history;
mod layouts;
mod secrets;

use holdfast_config_editor::{Caller, Edit, Proposal, Review, Snapshot};
use serde_json::Value;

const HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHQ$aGFzaGhhc2g";

/// A unit, a queue and an admin key, followed by `more`.
fn snapshot_with(more: &str) -> Snapshot {
    let key = "a1".repeat(32);
    parse(&format!(
        "[unit.u]\ntitle = \"U\"\n\n[queue.q]\nunit = \"u\"\n\n[key.ops]\nkey_sha256 = \"{key}\"\nroles = [\"admin\"]\n\n{more}"
    ))
}

#[track_caller]
fn parse(text: &str) -> Snapshot {
    Snapshot::parse(text).unwrap_or_else(|line| panic!("line {line} is invalid:\n{text}"))
}

fn agent(name: &str, roles: &str, hash: &str) -> String {
    format!(
        "[agent.\"{name}\"]\nnick = \"N\"\nunits = [\"u\"]\nroles = [{roles}]\npassword_hash = \"{hash}\"\n"
    )
}

fn proposal(edits: Value) -> Proposal {
    Proposal::Edits(serde_json::from_value::<Vec<Edit>>(edits).expect("edits"))
}

fn review(base: &Snapshot, proposal: &Proposal) -> Review {
    proposal.review(base, &Caller::ApiKey("ops".to_owned()))
}

#[track_caller]
fn accepted(Review { report, new_version: result }: Review) -> Snapshot {
    result.unwrap_or_else(|| panic!("{:#?}\n{:#?}", report.errors, report.diff))
}

#[track_caller]
fn edit(base: &Snapshot, edits: Value) -> Snapshot {
    accepted(review(base, &proposal(edits)))
}

/// The text after that of `center("")`.
fn added_text(snapshot: &Snapshot) -> &str {
    snapshot.text().strip_prefix(snapshot_with("").text()).expect("the start is unchanged")
}
