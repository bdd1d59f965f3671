//! `holdfast store verify`: has a running node read every conversation.

use std::collections::BTreeMap;

use holdfast_api::routes::admin::store::verify::{StoreVerification, StoredCondition, VerifiedPage};
use holdfast_privacy::api::{Erasure, ErasureStatus};
use serde::Deserialize;

use crate::cli::Remote;
use crate::cli::admin::retry::{is_temporary, with_retries};
use crate::cli::remote::NodeClient;
use crate::cli::routing::progress_bar;
use crate::exit::Exit;

#[derive(Deserialize)]
struct Erasures {
    erasures: Vec<Erasure>,
    cursor: Option<String>,
}

pub(super) async fn run(node: &Remote, repair: bool) -> anyhow::Result<Exit> {
    use StoredCondition::{AfterBackup, Damaged, Erased, Intact, Remnants, Repaired, Unconfirmed};
    let node = NodeClient::from_options(node)?;
    let bar = progress_bar(None, "conversations");
    let mut counts = BTreeMap::<StoredCondition, u64>::new();
    let mut request = StoreVerification { cursor: None, repair };
    loop {
        let page: VerifiedPage =
            with_retries(is_temporary, || node.post("/v1/admin/store/verifications", &request)).await?;
        bar.inc(page.conversations.len() as u64);
        for found in page.conversations {
            *counts.entry(found.condition).or_default() += 1;
            if matches!(found.condition, Repaired | Remnants | Damaged) {
                bar.suspend(|| println!("Conversation {}: {}", found.session, found.detail));
            }
        }
        request.cursor = page.cursor;
        if request.cursor.is_none() {
            break;
        }
    }
    bar.finish_and_clear();
    let failing = print_failing_erasures(&node).await?;
    let [intact, erased, later, repaired, remnants, damaged, unconfirmed] =
        [Intact, Erased, AfterBackup, Repaired, Remnants, Damaged, Unconfirmed]
            .map(|condition| counts.get(&condition).copied().unwrap_or(0));
    println!(
        "Conversations: {intact} intact, {erased} erased, {later} newer than the backup, {repaired} repaired, \
         {remnants} with remnants, {damaged} damaged"
    );
    if unconfirmed > 0 {
        println!("Erased, but not confirmed by every replica: {unconfirmed}");
        eprintln!("Run it again when every Cassandra server is up.");
    }
    if remnants > 0 {
        eprintln!("Run it again with --repair to delete the remnants.");
    }
    Ok(if remnants + damaged + unconfirmed + failing == 0 { Exit::Success } else { Exit::Failed })
}

/// Returns their number.
async fn print_failing_erasures(node: &NodeClient) -> anyhow::Result<u64> {
    let (mut count, mut cursor) = (0, None::<String>);
    loop {
        let query: Vec<_> = cursor.iter().map(|cursor| ("cursor", cursor.as_str())).collect();
        let page: Erasures = node.get("/v1/admin/erasures", &query).await?;
        for erasure in page.erasures {
            if let (ErasureStatus::Running, Some(error)) = (erasure.status, erasure.last_error) {
                println!("Erasure request {} is failing: {error}", erasure.id);
                count += 1;
            }
        }
        cursor = page.cursor;
        if cursor.is_none() {
            return Ok(count);
        }
    }
}
