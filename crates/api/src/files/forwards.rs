//! Deletes the copies of a deleted file in the forwards of its customer's conversations.

use holdfast_base::types::SessionId;
use holdfast_conversation::session::event::{EventKind, Notice};
use holdfast_outbound::decisions::Decision;
use holdfast_outbound::files::FileCopy;
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_shard_api::history::related::Relation;

use super::serve::{Shared, repeat_removal};
use super::upload::uploaded;
use crate::ApiState;
use crate::policy::Redactable;
use crate::staff::admin::unavailable;

/// A legal hold keeps them. A copy has the file's hash or, if staff sent it with its tokens overwritten, its
/// name and size.
pub(super) async fn remove_copies(
    shared: &ApiState,
    session: SessionId,
    file: &Shared,
) -> Result<(), Problem> {
    let Some(router) = shared.node_router.get() else { return Ok(()) };
    let Some(source) = Redactable::for_system(router, session).await? else { return Ok(()) };
    for (relation, forward) in source.related(shared, Relation::COPIES).await? {
        if relation != Relation::Forward || forward.ended_before(file.at) || forward.is_held(shared).await? {
            continue;
        }
        let scan = match forward.scan().await {
            Err(problem) if problem.code == Code::SessionErased => continue,
            scan => scan?,
        };
        let mut copies = Vec::new();
        let visits = scan.for_each(|event| {
            if let (EventKind::Notice(Notice::File { name, bytes, meta, .. }), Some(id)) =
                (&event.what, uploaded(event))
                && (id.sha256 == file.id.sha256
                    || (name, *bytes) == (&file.name, file.bytes)
                        && meta.as_ref().is_none_or(|it| it.provider_id.is_none()))
            {
                copies.push((event.seq, id.key));
            }
        });
        visits.await.map_err(unavailable)?;
        let session = forward.session();
        for (seq, key) in copies {
            repeat_removal(shared, forward.who().clone(), FileCopy { session, key }, seq).await?;
            if let Some(log) = shared.decisions.get() {
                log.record(&Decision::FileRemoved { session, seq, key }).await;
            }
        }
    }
    Ok(())
}
