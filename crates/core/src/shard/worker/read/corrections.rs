//! Shows a customer's summary with the address that staff corrected after the conversation had stopped.

use super::super::{Completion, Worker};
use crate::runtime::oneshot;
use crate::session::event::FOLLOW_UP_LEVEL;
use crate::session::{Level, Reader, RecordState, address_hash};
use crate::shard::api::{RequestError, Summary};

impl Worker {
    /// An edge process checks emailed links against the summary, and cannot read the link row itself.
    pub(super) fn send_summary(
        &mut self,
        summary: Result<Summary, RequestError>,
        reader: &Reader,
        reply: oneshot::Sender<Result<Summary, RequestError>>,
    ) {
        let applies = reader.level() == Level::Customer && self.center.level >= FOLLOW_UP_LEVEL;
        let mut summary = match summary {
            Ok(it) if applies && it.head.state == RecordState::Closed && it.address_hash.is_some() => it,
            other => return drop(reply.send(other)),
        };
        let (contacts, session) = (self.shared.contacts(), summary.head.id);
        self.wait(async move {
            let link = contacts.link(session).await.map_err(|_| RequestError::Unknown);
            let _ = reply.send(link.map(|link| {
                if let Some(address) = link.and_then(|link| link.reply_address) {
                    summary.address_hash = Some(address_hash(session, &address));
                }
                summary
            }));
            Completion::Nothing
        });
    }
}
