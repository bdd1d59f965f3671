//! Compares the server's transcripts, lists, reports, search results and permissions with the ledger.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::wait::Wait;

use super::chat::{Chat, ERASED_CANARY, INTERNAL_CANARY, day_canary};
use super::scripts::NextDayAction;
use super::{BULK_WAIT, STEP_WAIT, Soak, concurrently, lock};
use crate::drill::erasure::places::{scan_files, unpurged_segments};

/// A new owner announces a quiet conversation within five minutes (rule H1 in `docs/protocol.md`).
const FAILOVER_WAIT: Wait = Wait::within(Duration::from_secs(360));

pub fn ensure_empty(found: &[String]) -> anyhow::Result<()> {
    ensure!(found.is_empty(), "{} found: {:.1000}", found.len(), found.join("; "));
    Ok(())
}

/// Waits until the reports and every search index cover the whole history.
pub fn wait_for_history(cluster: &Cluster, supervisor: &Api) -> anyhow::Result<()> {
    BULK_WAIT.until("the backfill of the reports", || {
        let report = supervisor.get("/v1/statistics?from=2025-01-01&to=2025-01-01&metrics=started")?;
        Ok((report["backfilling"] == false).then_some(()))
    })?;
    cluster.nodes().try_for_each(|node| {
        BULK_WAIT.until(&format!("the search index of {}", node.slot.name()), || {
            Ok((STEP_WAIT.retry("metrics", || node.snapshot())?.count("holdfast_search_rebuilding") == 0)
                .then_some(()))
        })
    })
}

pub fn check_after_shift(soak: &Soak) {
    let follow_ups =
        || check_list(soak, "/v1/follow-ups?limit=100", &[NextDayAction::Reply, NextDayAction::Dismiss]);
    soak.record_check("follow-up list", STEP_WAIT.retry("the follow-up list", follow_ups));
    let parked = || check_list(soak, "/v1/workbins/soak?limit=100", &[NextDayAction::Wake]);
    soak.record_check("workbin", STEP_WAIT.retry("the workbin", parked));
    let overdue = &[NextDayAction::Overdue][..];
    for (view, actions) in [
        ("parked", &[NextDayAction::Wake, NextDayAction::Unsnooze][..]),
        ("open", overdue),
        ("unattended", overdue),
    ] {
        let path = format!("/v1/inbox?view={view}&limit=50");
        soak.record_check("inbox views", STEP_WAIT.retry(&path, || check_list(soak, &path, actions)));
    }
    check_background_work(soak);
    let chats = recent_chats(soak);
    soak.record_check("transcripts", concurrently(&chats, |chat| chat.verify_stored(soak).map(drop)));
    soak.record_check(
        "no late or repeated write",
        ensure_empty(&std::mem::take(&mut *lock(&soak.shop.unclaimed_writes))),
    );
    soak.record_check("access canaries", check_access(soak, &chats));
    soak.record_check("revoked credentials", check_credentials(soak));
}

/// Waits for the reports and the search indexes, and checks them.
pub fn check_background_work(soak: &Soak) {
    let wait = if soak.schedule.is_fault_free(soak.clock.day()) { STEP_WAIT } else { FAILOVER_WAIT };
    soak.record_check("report totals", wait.every(1_000).retry("the reports", || check_totals(soak)));
    soak.record_check("search on every node", check_search(soak, &day_canary(soak.clock.day())));
}

/// The open conversations, and those that ended today or yesterday.
fn recent_chats(soak: &Soak) -> Vec<Chat> {
    let ledger = lock(&soak.ledger);
    let ended = ledger.ended_by_day.range(soak.clock.day() - 1..).flat_map(|(_, chats)| chats);
    let all = ledger.next_day_work.iter().map(|(_, chat)| chat).chain(ended);
    all.filter(|chat| chat.canary != ERASED_CANARY).cloned().collect()
}

/// The list must have exactly the conversations that wait for one of these sequels.
fn check_list(soak: &Soak, path: &str, actions: &[NextDayAction]) -> anyhow::Result<()> {
    let mut listed = soak.supervisor.listed_sessions(path, "entries")?;
    let mut mismatches = Vec::new();
    for (_, chat) in lock(&soak.ledger).next_day_work.iter().filter(|(action, _)| actions.contains(action)) {
        match listed.iter().position(|session| *session == chat.session) {
            Some(position) => drop(listed.remove(position)),
            None => mismatches.push(format!("{} is missing", chat.session)),
        }
    }
    mismatches.extend(listed.iter().map(|session| format!("{session} should not be listed")));
    ensure_empty(&mismatches)
}

/// Compares the totals since the first day, which neither erasure nor retention may change.
fn check_totals(soak: &Soak) -> anyhow::Result<()> {
    let mut expected = lock(&soak.ledger).expected_totals.clone();
    if !lock(&soak.ledger).next_day_work.is_empty() {
        // The messages and replies of an open conversation may be counted five minutes late.
        expected.retain(|metric, _| !metric.ends_with("_messages") && *metric != "inbox_replies");
    }
    let metrics = expected.keys().copied().collect::<Vec<_>>().join(",");
    let from = soak.clock.date(1)?;
    let to = soak.clock.date(soak.clock.day())?;
    let report =
        soak.supervisor.get(&format!("/v1/statistics?from={from}&to={to}&zone=UTC&metrics={metrics}"))?;
    let found = &report["total"]["metrics"];
    let mismatches = expected.into_iter().filter(|(metric, total)| found[metric] != *total);
    ensure_empty(
        &mismatches
            .map(|(metric, total)| format!("{metric} is {}, not {total}", found[metric]))
            .collect::<Vec<_>>(),
    )
}

/// Every node must find as many conversations with the canary as the ledger has.
pub fn check_search(soak: &Soak, canary: &str) -> anyhow::Result<()> {
    let expected = lock(&soak.ledger).canary_counts.get(canary).copied().unwrap_or(0);
    soak.cluster.0.plan.nodes.iter().try_for_each(|node| {
        let supervisor = Api::new(vec![node.staff()], soak.key());
        STEP_WAIT.every(500).retry("the search index", || {
            let found = &supervisor.get(&format!("/v1/records?q={canary}&limit=1"))?["total"];
            ensure!(*found == expected, "{} finds {canary} {found} times, not {expected}", node.name());
            Ok(())
        })
    })
}

/// Results that the unit's supervisor finds must be invisible to another unit's supervisor and to other
/// customers.
fn check_access(soak: &Soak, chats: &[Chat]) -> anyhow::Result<()> {
    let mut paths = vec![format!("/v1/records?q={INTERNAL_CANARY}"), "/v1/records?limit=20".to_owned()];
    if !lock(&soak.ledger).next_day_work.is_empty() {
        paths.extend(["/v1/follow-ups", "/v1/workbins/soak", "/v1/inbox?view=parked"].map(str::to_owned));
    }
    let sample = chats.iter().step_by(7);
    paths.extend(sample.clone().map(Chat::transcript_path));
    let reveals = |client: &Api, path: &str| {
        let (status, body) = client.request(path, None)?;
        let body = body.to_string();
        let has_id = status == 200 && chats.iter().any(|chat| body.contains(&chat.session));
        anyhow::Ok(has_id || body.contains("qzday") || body.contains(INTERNAL_CANARY))
    };
    for path in &paths {
        ensure!(reveals(&soak.supervisor, path)?, "{path} shows no canary to the unit's supervisor");
        ensure!(!reveals(&soak.outsider, path)?, "{path} shows a canary to another unit");
    }
    let own = chats.iter().rfind(|chat| chat.web_client(soak).is_ok()).context("there is no web chat")?;
    let customer = own.web_client(soak)?;
    for chat in sample.chain([own]) {
        let is_shown = reveals(&customer, &chat.path("transcript"))?;
        ensure!(
            is_shown == (chat.session == own.session),
            "the customer of {} can read {}: {is_shown}",
            own.session,
            chat.session
        );
    }
    Ok(())
}

fn check_credentials(soak: &Soak) -> anyhow::Result<()> {
    let revoked = lock(&soak.ledger).revoked_credentials.clone().into_iter().map(|key| (key, 401));
    let current = lock(&soak.ledger).rotated_key.clone().map(|key| (key, 200));
    for (position, (key, expected)) in revoked.chain(current).enumerate() {
        for node in &soak.cluster.0.plan.nodes {
            let (status, _) = Api::new(vec![node.staff()], &key).request("/v1/choices", None)?;
            ensure!(
                status == expected,
                "credential {position} gets {status} at {}, not {expected}",
                node.name()
            );
        }
    }
    Ok(())
}

/// The checks that need a quiet cluster, or read everything.
pub fn final_checks(soak: &Soak) -> anyhow::Result<()> {
    eprintln!("--- check the indexes, the store, the statistics and the logs");
    soak.record_check("no erased text in index segments", ensure_empty(&unpurged_segments(&soak.cluster.0)?));
    soak.record_check("holdfast store verify", soak.run_as_admin(&["store", "verify"]));
    let from = soak.clock.date(1)?;
    let to = soak.clock.date(soak.clock.day())?;
    soak.record_check(
        "holdfast statistics check",
        soak.run_as_admin(&["statistics", "check", "--from", &from, "--to", &to]),
    );
    soak.record_check("report totals", check_totals(soak));
    soak.record_check("report totals of the preload", check_preloaded_total(soak));
    for node in soak.cluster.0.nodes() {
        let has_text = scan_files(&node.log_path(), &["qzday", ERASED_CANARY, INTERNAL_CANARY])? > 0;
        soak.record_check(
            "no chat text in logs",
            ensure_empty(has_text.then(|| node.slot.name()).as_slice()),
        );
    }
    Ok(())
}

fn check_preloaded_total(soak: &Soak) -> anyhow::Result<()> {
    let from = soak.clock.date(-i64::from(soak.schedule.history_days()) - 1)?;
    let to = soak.clock.date(0)?;
    let report =
        soak.outsider.get(&format!("/v1/statistics?from={from}&to={to}&zone=UTC&metrics=started"))?;
    let found = &report["total"]["metrics"]["started"];
    let expected = soak.schedule.preload;
    ensure!(*found == expected, "{found} conversations started, not {expected}");
    Ok(())
}
