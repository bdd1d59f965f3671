//! Erasure requests and retention passes, and the checks that their data is gone.

use std::time::Duration;

use anyhow::ensure;
use holdfast_testkit::api::text;
use holdfast_testkit::wait::Wait;
use serde_json::json;

use super::center::RETENTION_DAYS;
use super::chat::{ERASED_CANARY, day_canary};
use super::checks::{check_search, ensure_empty};
use super::{STEP_WAIT, Soak, concurrently, idempotency_key, lock};

/// The first pass reads every month of every service. Polling is slow, because its Paxos reads contend with
/// the pass.
const RETENTION_PASS_WAIT: Wait = Wait::within(Duration::from_secs(600)).every(2_000);

pub fn erase_and_expire(soak: &Soak) {
    soak.record_check("retention", run_retention_pass(soak));
    soak.record_check("erasure", erase(soak).and_then(|()| verify_erased(soak)));
}

pub fn erase(soak: &Soak) -> anyhow::Result<()> {
    // This shows that the search can find the canary.
    check_search(soak, ERASED_CANARY)?;
    let contacts = std::mem::take(&mut lock(&soak.ledger).contacts_to_erase);
    for contact in contacts {
        let request = json!({"contact_id": contact, "reference": "soak", "confirmed_count": 2});
        let request = soak.supervisor.post_idempotent(
            "/v1/admin/erasures",
            &request,
            Some(&idempotency_key(&contact)),
        )?;
        STEP_WAIT.retry("the erasure", || {
            let progress = soak.supervisor.get(&format!("/v1/admin/erasures/{}", text(&request["id"])))?;
            ensure!(progress["status"] == "complete", "{progress}");
            Ok(())
        })?;
    }
    lock(&soak.ledger).canary_counts.remove(ERASED_CANARY);
    Ok(())
}

/// Checks everyone who was erased since the first day.
pub fn verify_erased(soak: &Soak) -> anyhow::Result<()> {
    let contacts = soak.supervisor.get(&format!("/v1/contacts?q={ERASED_CANARY}"))?.to_string();
    ensure!(!contacts.contains(ERASED_CANARY), "an erased contact is found: {contacts}");
    verify_gone(soak, |_, canary| canary == ERASED_CANARY)?;
    check_search(soak, ERASED_CANARY)
}

/// Checks the conversations that are selected by their last day and their canary.
pub fn verify_gone(soak: &Soak, is_selected: impl Fn(u32, &str) -> bool) -> anyhow::Result<()> {
    let ledger = lock(&soak.ledger);
    let ended =
        ledger.ended_by_day.iter().flat_map(|(day, chats)| chats.iter().map(move |chat| (*day, chat)));
    let selected: Vec<_> = ended.filter(|(day, chat)| is_selected(*day, &chat.canary)).collect();
    concurrently(&selected, |(day, chat)| {
        let (status, _) = soak.supervisor.request(&chat.transcript_path(), None)?;
        ensure!(status == 410, "{} of day {day} gets {status}, not 410", chat.session);
        Ok(())
    })
}

/// The latest day whose ended conversations have all expired, or 0.
pub fn expired_day(soak: &Soak) -> u32 {
    soak.clock.day().saturating_sub(RETENTION_DAYS + 1)
}

/// Requests the pass, because a node schedules none in its first real hour.
pub fn run_retention_pass(soak: &Soak) -> anyhow::Result<()> {
    soak.supervisor.post("/v1/admin/retention/passes", &json!({}))?;
    let pass = RETENTION_PASS_WAIT.retry("the retention pass", || {
        let state = soak.supervisor.get("/v1/admin/retention")?;
        ensure!(state["pass_requested"] == false, "{}", state["pass"]);
        Ok(state["pass"].clone())
    })?;
    ensure!(pass["failed"] == 0, "the pass skipped data: {pass}");
    verify_gone(soak, |day, _| day == expired_day(soak))?;
    let oldest_kept = soak.clock.day().saturating_sub(RETENTION_DAYS - 1);
    let mut kept = lock(&soak.ledger).ended_by_day.get(&oldest_kept).cloned().unwrap_or_default();
    kept.retain(|chat| chat.canary == day_canary(oldest_kept));
    concurrently(&kept, |chat| chat.verify_stored(soak).map(drop))
}

/// No server may have an erased or expired canary. Each must have today's, or the scan proves nothing.
pub fn scan_sstables(soak: &Soak) -> anyhow::Result<()> {
    let kept = day_canary(soak.clock.day());
    // A conversation may end on the day after its start.
    let expired: Vec<_> = (1..expired_day(soak)).map(day_canary).collect();
    let words: Vec<_> = expired.iter().map(String::as_str).chain([ERASED_CANARY, &kept]).collect();
    soak.servers.nodetool_on_each(&["disableautocompaction"])?;
    soak.servers.in_parallel(|server| {
        let files = soak.servers.sstables(server, "")?;
        let mut has_kept = false;
        let mut findings = Vec::new();
        eprintln!("--- search {} SSTables of server {server} for erased text", files.len());
        for file in files {
            let found = soak.encryption.find_words(&soak.servers, &file, &words)?;
            has_kept |= found.contains(&kept);
            let erased = found.into_iter().filter(|word| *word != kept);
            findings.extend(erased.map(|word| format!("{word} is in {}", file.display())));
        }
        ensure!(has_kept, "the dump of server {server} lacks {kept}, which was not erased");
        ensure_empty(&findings)
    })
}
