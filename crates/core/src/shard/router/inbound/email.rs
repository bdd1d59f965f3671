//! The emails that are not simply appended to their sender's thread.

use super::Inbox;
use super::thread::Submission;
use crate::session::email;
use crate::session::event::Actor;
use crate::shard::api::messaging::inbound::{Acknowledged, DropReason};
use crate::shard::api::request::Request;
use crate::shard::api::{Principal, RequestError};
use crate::store::addresses::AddressRows;
use crate::types::SessionId;

const UNMATCHED: Acknowledged = Acknowledged::Dropped(DropReason::Unmatched);

impl Inbox {
    /// Offers a reply to its web conversation (rule I7), and an automatic reply to the open one. `None` if the
    /// message belongs in the thread.
    pub(super) async fn divert_email(
        &self,
        rows: &[AddressRows],
        message: &mut Submission,
    ) -> Result<Option<Acknowledged>, RequestError> {
        let web = message.event.facts.remove(email::WEB_SESSION).and_then(|id| SessionId::parse(&id));
        if let Some(session) = web {
            let mut reply = message.clone();
            // The subject is ours, and must not replace the one from the chat's form.
            reply.event.data.remove(email::SUBJECT);
            let acknowledged = self.amend_one(session, &reply).await?;
            if acknowledged != UNMATCHED {
                return Ok(Some(acknowledged));
            }
        }
        if !message.event.is_automatic_reply() {
            return Ok(None);
        }
        let mut cursor = self.start(rows).ok_or(RequestError::Unknown)?;
        if !self.probe(&mut cursor, false).await? {
            return Ok(Some(UNMATCHED));
        }
        message.event.is_checked = true;
        self.amend_one(cursor.at.session, message).await.map(Some)
    }

    /// Tells an email's conversation how much of the address's limit of automatic emails its other thread has used.
    pub(super) async fn count_other_thread(&self, message: &mut Submission) -> Result<(), RequestError> {
        let Some(other) = self.parse(&message.event.address).and_then(|own| own.other_thread()) else {
            return Ok(());
        };
        let rows = self.book.read(&self.channel, &[other]).await?;
        let Some(latest) = rows.first().and_then(|rows| rows.latest) else { return Ok(()) };
        let who = Principal { by: Actor::System, roles: Vec::new(), units: Vec::new() };
        let state = match (self.send)(Request::Summary { session: latest.session, who }).await {
            Ok(response) => response.into_summary()?.staffing.channel,
            // It was erased.
            Err(RequestError::Refused(_)) => None,
            Err(error) => return Err(error),
        };
        if let Some(history) = state.map(|state| state.history).filter(|history| history.automatic > 0) {
            let value = format!("{} {}", history.automatic_since.0, history.automatic);
            message.event.facts.insert(email::OTHER_THREAD.to_owned(), value);
        }
        Ok(())
    }

    /// Adds the other thread of each email sender.
    pub(super) fn with_other_threads(&self, addresses: Vec<String>) -> Vec<String> {
        let others = addresses.iter().filter_map(|address| self.parse(address)?.other_thread());
        let others: Vec<String> = others.map(|other| other.key().to_owned()).collect();
        [addresses, others].concat()
    }
}
