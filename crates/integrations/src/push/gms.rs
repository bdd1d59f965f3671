//! `payload = true`: posts each chat event to a custom gateway, as the GMS chat API would show it.

use holdfast_api_types::gms::events::VisibleParties;
use holdfast_api_types::gms::{self, position};
use holdfast_channel_adapters::push::custom;
use holdfast_config::center::messaging::CustomPush;
use holdfast_domain::session::Phase;
use holdfast_domain::session::event::UndeliveredReason;
use holdfast_shard_api::PartyInfo;
use holdfast_shard_api::messaging::delivery::{Notification, Outcome, Sent};
use serde_json::json;

use super::exchange::misconfigured;
use super::{Delivery, unread};

impl Delivery<'_> {
    /// Posts the first event that has not been sent. The worker asks again for the next one.
    pub(super) async fn post_gms_event(self, settings: &CustomPush) -> Result<Outcome, Outcome> {
        let Notification { session: conversation, events, target, sent_seq, .. } = self.notification;
        let session = self.attempt.session;
        let party = unread::notified_customer(self.notification);
        let parties = self.visible_parties();
        let removed = unread::removed_seqs(self.notification);
        let unsent = events.iter().filter(|event| event.seq > *sent_seq && !removed.contains(&event.seq));
        let mut messages = unsent.filter_map(|event| Some((event.seq, parties.to_message(event)?)));
        let (seq, message) = messages.next().ok_or(Outcome::Skipped(UndeliveredReason::Cancelled))?;
        let is_last = messages.next().is_none();
        let body = json!({
            "statusCode": 0,
            "chatId": session.to_string(),
            "userId": gms::user_id(session, party),
            "alias": gms::alias(session),
            "chatEnded": is_last && conversation.phase() != Phase::Online,
            "nextPosition": position::next_after(seq),
            "messages": [message],
        });
        let request =
            custom::payload_request(&settings.url, &target.address, &body).map_err(misconfigured)?;
        Ok(match self.post_custom(settings, seq, request).await? {
            Outcome::Sent(sent) if !is_last => Outcome::Sent(Sent { covered_seq: Some(seq), ..sent }),
            outcome => outcome,
        })
    }

    fn visible_parties(self) -> VisibleParties {
        let authors = self.notification.authors.iter().map(|(party, author)| PartyInfo {
            party: *party,
            role: author.role,
            nick: author.nick.clone(),
            is_present: true,
            is_typing: false,
        });
        VisibleParties(authors.collect())
    }
}
