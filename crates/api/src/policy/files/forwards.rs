//! Deletes the copies of a deleted file in the forwards of its customer's conversations.

use holdfast_api_types::errors::conversions::unavailable;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::SessionId;
use holdfast_files::FileCopy;

use super::serve::{SharedFileInfo, replay_removal};
use crate::policy::{ApiState, RedactPermit};

/// A legal hold keeps them. A copy has the file's hash or, if staff sent it with its tokens overwritten, its
/// name and size.
pub(crate) async fn remove_copies(
    state: &ApiState,
    session: SessionId,
    file: &SharedFileInfo,
) -> Result<(), Problem> {
    for forward in RedactPermit::forwards_of(state, session).await? {
        if forward.ended_before(file.at) || forward.is_on_hold(state).await? {
            continue;
        }
        let scan = match forward.scan().await {
            Err(problem) if problem.code == Code::SessionErased => continue,
            scan => scan?,
        };
        let mut copies = Vec::new();
        let visits = scan.for_each(|event| {
            let is_sent = event.kind.meta().is_none_or(|meta| meta.provider_id.is_none());
            let is_copy = |it: &SharedFileInfo| {
                it.id.sha256 == file.id.sha256 || is_sent && (&it.name, it.bytes) == (&file.name, file.bytes)
            };
            copies.extend(SharedFileInfo::from_event(event).filter(is_copy).map(|copy| (event.seq, copy)));
        });
        visits.await.map_err(unavailable)?;
        let session = forward.session();
        for (seq, copy) in copies {
            let decision = Box::pin(copy.removal_decision(state, session, seq)).await?;
            let key = copy.id.key;
            replay_removal(state, forward.principal().clone(), FileCopy { session, key }, seq).await?;
            if let Some(log) = state.decisions.get() {
                log.record(&decision).await;
            }
        }
    }
    Ok(())
}
