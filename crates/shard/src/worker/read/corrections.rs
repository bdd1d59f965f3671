//! Shows a summary with the address that staff corrected after the conversation had stopped.

use holdfast_domain::session::event::Actor;
use holdfast_runtime::oneshot;
use holdfast_shard_api::{RequestError, Summary};

use super::super::{Completion, Worker};

impl Worker {
    /// Customers' links and the server's own decisions depend on the correction, which is in the link row. Staff
    /// see the conversation as it ended, which saves that read.
    pub(super) fn send_summary(
        &mut self,
        summary: Result<Summary, RequestError>,
        by: &Actor,
        reply: oneshot::Sender<Result<Summary, RequestError>>,
    ) {
        let applies = matches!(by, Actor::Party(_) | Actor::System);
        let mut summary = match summary {
            Ok(summary) if applies && summary.may_have_reply_address() => summary,
            other => return drop(reply.send(other)),
        };
        let contacts = self.services.contact_reader();
        self.spawn_completion(async move {
            let link = contacts.link(summary.head.id).await.map_err(|_| RequestError::Unknown);
            let _ = reply.send(link.map(|link| {
                link.and_then(|link| link.reply_address)
                    .into_iter()
                    .for_each(|it| summary.set_reply_address(it));
                summary
            }));
            Completion::Nothing
        });
    }
}
