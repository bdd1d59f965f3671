//! Compares the server's transcripts, lists, reports, search results and permissions with the ledger.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::wait::Wait;

use super::chat::{Chat, ERASED, INTERNAL, canary};
use super::scripts::Sequel;
use super::{BULK, STEP, Soak, concurrently, lock};
use crate::drill::erasure::places::{scan_files, unpurged_segments};

/// A new owner announces a quiet conversation within five minutes (rule H1 in `docs/protocol.md`).
const AFTER_FAILOVER: Wait = Wait::within(Duration::from_secs(360));

/// Fails with the items, if there are any.
pub fn none(found: &[String]) -> anyhow::Result<()> {
    ensure!(found.is_empty(), "{} found: {:.1000}", found.len(), found.join("; "));
    Ok(())
}

/// Waits until the reports and every search index cover the whole history.
pub fn wait_for_history(cluster: &Cluster, supervisor: &Api) -> anyhow::Result<()> {
    BULK.until("the backfill of the reports", || {
        let report = supervisor.get("/v1/statistics?from=2025-01-01&to=2025-01-01&metrics=started")?;
        Ok((report["backfilling"] == false).then_some(()))
    })?;
    cluster.nodes().try_for_each(|node| {
        BULK.until(&format!("the search index of {}", node.slot.name()), || {
            Ok((STEP.retry("metrics", || node.snapshot())?.count("holdfast_search_rebuilding") == 0)
                .then_some(()))
        })
    })
}

pub fn after_shift(soak: &Soak) {
    let follow_ups = || list(soak, "/v1/follow-ups?limit=100", &[Sequel::Reply, Sequel::Dismiss]);
    soak.check("follow-up list", STEP.retry("the follow-up list", follow_ups));
    let parked = || list(soak, "/v1/workbins/soak?limit=100", &[Sequel::Wake]);
    soak.check("workbin", STEP.retry("the workbin", parked));
    let overdue = &[Sequel::Overdue][..];
    for (view, sequels) in
        [("parked", &[Sequel::Wake, Sequel::Unsnooze][..]), ("open", overdue), ("unattended", overdue)]
    {
        let path = format!("/v1/inbox?view={view}&limit=50");
        soak.check("inbox views", STEP.retry(&path, || list(soak, &path, sequels)));
    }
    background_work(soak);
    let chats = recent(soak);
    soak.check("transcripts", concurrently(&chats, |chat| chat.verify_stored(soak).map(drop)));
    soak.check("no late or repeated write", none(&std::mem::take(&mut *lock(&soak.shop.writes))));
    soak.check("access canaries", access(soak, &chats));
    soak.check("revoked credentials", credentials(soak));
}

/// Waits for the reports and the search indexes, and checks them.
pub fn background_work(soak: &Soak) {
    let wait = if soak.schedule.is_calm(soak.clock.day()) { STEP } else { AFTER_FAILOVER };
    soak.check("report totals", wait.every(1_000).retry("the reports", || totals(soak)));
    soak.check("search on every node", search(soak, &canary(soak.clock.day())));
}

/// The open conversations, and those that ended today or yesterday.
fn recent(soak: &Soak) -> Vec<Chat> {
    let ledger = lock(&soak.ledger);
    let ended = ledger.ended.range(soak.clock.day() - 1..).flat_map(|(_, chats)| chats);
    let all = ledger.pending.iter().map(|(_, chat)| chat).chain(ended);
    all.filter(|chat| chat.canary != ERASED).cloned().collect()
}

/// The list must have exactly the conversations that wait for one of these sequels.
fn list(soak: &Soak, path: &str, sequels: &[Sequel]) -> anyhow::Result<()> {
    let mut listed = soak.supervisor.listed(path, "entries")?;
    let mut wrong = Vec::new();
    for (_, chat) in lock(&soak.ledger).pending.iter().filter(|(sequel, _)| sequels.contains(sequel)) {
        match listed.iter().position(|session| *session == chat.session) {
            Some(position) => drop(listed.remove(position)),
            None => wrong.push(format!("{} is missing", chat.session)),
        }
    }
    wrong.extend(listed.iter().map(|session| format!("{session} should not be listed")));
    none(&wrong)
}

/// Compares the totals since the first day, which neither erasure nor retention may change.
fn totals(soak: &Soak) -> anyhow::Result<()> {
    let mut expected = lock(&soak.ledger).totals.clone();
    if !lock(&soak.ledger).pending.is_empty() {
        // The messages and replies of an open conversation may be counted five minutes late.
        expected.retain(|metric, _| !metric.ends_with("_messages") && *metric != "inbox_replies");
    }
    let metrics = expected.keys().copied().collect::<Vec<_>>().join(",");
    let from = soak.clock.date(1)?;
    let to = soak.clock.date(soak.clock.day())?;
    let report =
        soak.supervisor.get(&format!("/v1/statistics?from={from}&to={to}&zone=UTC&metrics={metrics}"))?;
    let found = &report["total"]["metrics"];
    let wrong = expected.into_iter().filter(|(metric, total)| found[metric] != *total);
    none(
        &wrong
            .map(|(metric, total)| format!("{metric} is {}, not {total}", found[metric]))
            .collect::<Vec<_>>(),
    )
}

/// Every node must find as many conversations with the canary as the ledger has.
pub fn search(soak: &Soak, canary: &str) -> anyhow::Result<()> {
    let expected = lock(&soak.ledger).canaries.get(canary).copied().unwrap_or(0);
    soak.cluster.0.plan.nodes.iter().try_for_each(|node| {
        let supervisor = Api::new(vec![node.staff()], soak.key());
        STEP.every(500).retry("the search index", || {
            let found = &supervisor.get(&format!("/v1/records?q={canary}&limit=1"))?["total"];
            ensure!(*found == expected, "{} finds {canary} {found} times, not {expected}", node.name());
            Ok(())
        })
    })
}

/// Results that the unit's supervisor finds must be invisible to another unit's supervisor and to other
/// customers.
fn access(soak: &Soak, chats: &[Chat]) -> anyhow::Result<()> {
    let mut paths = vec![format!("/v1/records?q={INTERNAL}"), "/v1/records?limit=20".to_owned()];
    if !lock(&soak.ledger).pending.is_empty() {
        paths.extend(["/v1/follow-ups", "/v1/workbins/soak", "/v1/inbox?view=parked"].map(str::to_owned));
    }
    let sample = chats.iter().step_by(7);
    paths.extend(sample.clone().map(Chat::transcript_path));
    let reveals = |client: &Api, path: &str| {
        let (status, body) = client.request(path, None)?;
        let body = body.to_string();
        let has_id = status == 200 && chats.iter().any(|chat| body.contains(&chat.session));
        anyhow::Ok(has_id || body.contains("qzday") || body.contains(INTERNAL))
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

fn credentials(soak: &Soak) -> anyhow::Result<()> {
    let revoked = lock(&soak.ledger).revoked.clone().into_iter().map(|key| (key, 401));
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
pub fn at_end(soak: &Soak) -> anyhow::Result<()> {
    eprintln!("--- check the indexes, the store, the statistics and the logs");
    soak.check("no erased text in index segments", none(&unpurged_segments(&soak.cluster.0)?));
    soak.check("holdfast store verify", soak.holdfast(&["store", "verify"]));
    let from = soak.clock.date(1)?;
    let to = soak.clock.date(soak.clock.day())?;
    soak.check(
        "holdfast statistics check",
        soak.holdfast(&["statistics", "check", "--from", &from, "--to", &to]),
    );
    soak.check("report totals", totals(soak));
    soak.check("report totals of the preload", preloaded_total(soak));
    for node in soak.cluster.0.nodes() {
        let has_text = scan_files(&node.log(), &["qzday", ERASED, INTERNAL])? > 0;
        soak.check("no chat text in logs", none(has_text.then(|| node.slot.name()).as_slice()));
    }
    Ok(())
}

fn preloaded_total(soak: &Soak) -> anyhow::Result<()> {
    let from = soak.clock.date(-i64::from(soak.schedule.history_days()) - 1)?;
    let to = soak.clock.date(0)?;
    let report =
        soak.outsider.get(&format!("/v1/statistics?from={from}&to={to}&zone=UTC&metrics=started"))?;
    let found = &report["total"]["metrics"]["started"];
    let expected = soak.schedule.preload;
    ensure!(*found == expected, "{found} conversations started, not {expected}");
    Ok(())
}
