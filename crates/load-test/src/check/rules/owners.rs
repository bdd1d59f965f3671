//! Guarantee P5: a shard has one owner in each epoch.

use crate::check::findings::{Findings, Kind};
use crate::check::model::Run;

pub(super) fn check(run: &Run, findings: &mut Findings) {
    for ((shard, epoch), names) in run.owners.iter().filter(|(_, names)| names.len() > 1) {
        let generation = epoch >> 32;
        let counter = epoch & u64::from(u32::MAX);
        findings.add(Kind::TwoOwners, || {
            format!("shard {shard} in epoch {generation}.{counter}: {}", names.join(" and "))
        });
    }
}
