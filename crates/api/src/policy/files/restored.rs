//! Keeps a download from bringing back a file that was deleted after a restored backup.

use std::iter::successors;

use holdfast_api_types::errors::conversions::unavailable;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Seq, SessionId, Time};
use holdfast_decision_log::Decision;
use holdfast_domain::session::event::Actor;
use holdfast_history::fingerprints::Fingerprints;
use holdfast_history::threads::successor_id;
use holdfast_shard_api::background::SourceError;
use holdfast_shard_api::outbound::Download;
use holdfast_shard_api::{Principal, StaffRouter};

use super::upload::uploaded_file_id;
use crate::policy::ApiState;

/// A message that is read again may reach another conversation of its thread, up to this many apart.
const THREAD_STEPS_MAX: usize = 256;

/// Handles a deletion that release 0.6.0 logged at `at`. If the backup lacks the file, it can be any that the
/// thread had received by then.
///
/// # Errors
/// The store does not respond.
pub async fn withhold_unidentified(
    router: &dyn StaffRouter,
    decision: &Decision,
    at: Time,
) -> Result<(), Problem> {
    let Decision::FileRemoved { session, key, thread: None, .. } = decision else { return Ok(()) };
    let mut is_in_backup = false;
    let read = async {
        let Some(scan) = router.journals().scan(*session).await? else { return Ok(()) };
        scan.for_each(|event| is_in_backup |= uploaded_file_id(event).is_some_and(|id| id.key == *key)).await
    };
    match read.await {
        Ok(()) | Err(SourceError::Unreadable(_)) => {}
        Err(error @ SourceError::Unavailable(_)) => return Err(unavailable(error)),
    }
    if is_in_backup {
        return Ok(());
    }
    let fingerprints = Fingerprints::new(router);
    fingerprints.store_unidentified(*session, at).await.map_err(unavailable)
}

/// Fails with `no_file` if the file was deleted. If it only may have been, it fails like a download, so that
/// the customer is asked to send it again.
pub(super) async fn reject_deleted(
    state: &ApiState,
    download: &Download,
    thread: SessionId,
    file: &FileId,
) -> Result<(), Problem> {
    let Some(router) = state.node_router.get() else { return Ok(()) };
    if router.journals().status().get().restored_at.is_none() && !router.center().has_mailbox() {
        return Ok(());
    }
    let fingerprints = Fingerprints::new(&**router);
    let removed = fingerprints.read_redacted(thread).await.map_err(|_| Code::Unknown)?;
    if fingerprints.compute(&file.sha256_hex()).is_some_and(|it| removed.contains(&it)) {
        return Err(Code::NoFile.into());
    }
    let deletions = fingerprints.read_unidentified().await.map_err(|_| Code::Unknown)?;
    if deletions.is_empty() {
        return Ok(());
    }
    let mut deleted_at = None;
    for first in [thread, download.session] {
        for session in
            successors(Some(first), |it| Some(successor_id(&fingerprints.hasher, *it))).take(THREAD_STEPS_MAX)
        {
            deleted_at = deleted_at.max(deletions.get(&session).copied());
        }
    }
    let Some(deleted_at) = deleted_at else { return Ok(()) };
    if sent_at(state, download).await? > deleted_at {
        return Ok(());
    }
    let detail = "release 0.6.0 may have deleted this file after the restored backup";
    Err(Problem { detail: detail.into(), ..Code::FileGone.into() })
}

async fn sent_at(state: &ApiState, download: &Download) -> Result<Time, Problem> {
    let before = Seq(download.attachment.0.saturating_sub(1));
    let page =
        state.sessions().page(Principal::from_actor(Actor::System), download.session, before, 1).await?;
    let event = page.events.first().ok_or(Code::Unknown)?;
    Ok(event.kind.meta().and_then(|meta| meta.provider_sent_at).unwrap_or(event.at))
}
