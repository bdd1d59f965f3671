//! The erasure request, the kills while it runs, and its certificates.

use std::time::Duration;

use anyhow::ensure;
use holdfast_testkit::api::text;
use holdfast_testkit::wait::{now, pause};
use serde_json::json;

use super::people::Population;
use super::{Drill, WAIT_TIMEOUT, wait_until};
use crate::drill::reports::{expect_none, maintenance_node, restart};
use crate::report::{Bound, Report};

const KILLS_MAX: u32 = 12;

/// Requests the erasure, and kills a node whenever the erasure has made progress. Returns the request's URL
/// path.
pub fn erase(drill: &Drill<'_>, population: &Population, report: &mut Report) -> anyhow::Result<String> {
    let count = population.victim_sessions.len() as u64 + 1;
    let target = json!({"contact_id": population.contact});
    wait_until(|| {
        let (status, preview) = drill.admin.request("/v1/admin/erasures?dry_run=true", Some(&target))?;
        Ok((preview["count"] != count).then(|| format!("the preview ({status}) counts {}", preview["count"])))
    })?;
    let request = json!({"contact_id": population.contact, "reference": "case-2", "confirmed_count": count});
    let path =
        format!("/v1/admin/erasures/{}", text(&drill.post_with_retry("/v1/admin/erasures", &request)?["id"]));

    let began = now();
    let nodes = drill.cluster.node_numbers();
    let mut kills = 0_u32;
    let mut task_kills = 0_u32;
    let mut erased = json!(null);
    let finished = loop {
        let progress = drill.admin.get(&path)?;
        if progress["status"] != "running" {
            break progress;
        }
        ensure!(began.elapsed() < WAIT_TIMEOUT, "the erasure has not finished: {progress}");
        if progress["erased"] == erased || kills == KILLS_MAX {
            pause(Duration::from_millis(50));
            continue;
        }
        erased = progress["erased"].clone();
        // Vary the delay, so that the kills hit different steps of an erasure batch.
        pause(Duration::from_millis(u64::from(300 + kills * 370 % 1_000)));
        let task = maintenance_node(drill.cluster, drill.key)?;
        let victim = nodes.iter().copied().find(|node| *node != task && kills % 2 == 1).unwrap_or(task);
        eprintln!("--- {erased} of {count} conversations are erased: kill node {victim}");
        drill.cluster.node(victim)?.kill()?;
        (kills, task_kills) = (kills + 1, task_kills + u32::from(victim == task));
        restart(drill.cluster, victim)?;
    };
    report.headline("erasure finished after", began.elapsed().as_secs_f64(), "s");
    report.bounded("nodes killed during the erasure", f64::from(kills), "kills", Bound::AtLeast(2.0));
    report.bounded("maintenance task killed", f64::from(task_kills), "kills", Bound::AtLeast(1.0));
    let is_right =
        finished["status"] == "partial" && finished["erased"] == count - 1 && finished["held"] == 1;
    expect_none(report, "the request's counts", (!is_right).then(|| finished.to_string()).as_slice());
    Ok(path)
}

/// Releases the hold, and waits for the request's second certificate.
pub fn release_hold(drill: &Drill<'_>, hold: &str, erasure: &str) -> anyhow::Result<()> {
    let released = drill.admin.call("DELETE", &format!("/v1/admin/holds/{hold}"), (&[], None))?;
    ensure!(released.status == 204, "cannot release the hold: {} {}", released.status, released.body);
    wait_until(|| {
        let progress = drill.admin.get(erasure)?;
        let is_done = progress["status"] == "complete" && progress["certificates"] == 2;
        Ok((!is_done).then(|| format!("the request has not resumed: {progress}")))
    })
}

/// Verifies the latest certificate offline.
pub fn verify_certificate(drill: &Drill<'_>, erasure: &str, report: &mut Report) -> anyhow::Result<()> {
    for (file, path) in
        [("certificate.json", &*format!("{erasure}/certificate")), ("key.json", "/v1/admin/erasure-key")]
    {
        std::fs::write(drill.home.join(file), drill.admin.get(path)?.to_string())?;
    }
    let failure = drill.run_cli(&["erasure", "verify", "certificate.json", "--public-key", "key.json"]).err();
    let name = format!("certificate {}", drill.admin.get(erasure)?["certificates"]);
    expect_none(report, &name, failure.map(|error| format!("{error:#}")).as_slice());
    Ok(())
}
