//! Reads and clears the spam mark of an email sender. The owner of a conversation sets it.

use std::collections::BTreeMap;

use holdfast_config::center::messaging::ChannelKind;
use holdfast_domain::session::email;
use holdfast_history::related::Relation;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::inbound::SpamStatus;
use holdfast_store::addresses::SpamMark;

use super::Inbox;

impl Inbox {
    /// A conversation that is still open gets its replies, whatever staff thought of another one.
    pub(super) async fn spam_status(
        mut self,
        addresses: &[String],
        facts: &BTreeMap<String, String>,
    ) -> Result<SpamStatus, RequestError> {
        let Some(address) = addresses.first().filter(|_| self.kind == ChannelKind::Email) else {
            return Ok(SpamStatus::NeverMarked);
        };
        let Some(mark) = self.book.spam_mark(&self.channel, address).await? else {
            return Ok(SpamStatus::NeverMarked);
        };
        if !mark.is_active(self.node.runtime.now()) || facts.contains_key(email::MAY_RESUME_FACT) {
            return Ok(SpamStatus::Admitted);
        }
        self.book.set_topic(facts.get(email::TOPIC_FACT).cloned());
        let Some(mut cursor) = self.start_cursor(&self.read_address_rows(addresses).await?) else {
            return Ok(SpamStatus::Diverted);
        };
        let latest = cursor.current.session;
        if self.seek_open(&mut cursor, false).await? {
            return Ok(SpamStatus::Admitted);
        }
        let roots = Vec::from_iter(self.summary_of(latest).await?.map(|summary| summary.head));
        let later = self.node.relations().find(roots, Relation::CONTINUATION).await?;
        let is_open =
            later.iter().any(|it| it.relation == Relation::MergeTarget && it.head.closed_at.is_none());
        Ok(if is_open { SpamStatus::Admitted } else { SpamStatus::Diverted })
    }

    pub(super) async fn clear_spam_mark(&self, address: &str) -> Result<(), RequestError> {
        if self.kind == ChannelKind::Email {
            let mark = SpamMark { at: self.node.runtime.now(), is_cleared: true };
            self.book.set_spam_mark(&self.channel, address, mark).await?;
        }
        Ok(())
    }
}
