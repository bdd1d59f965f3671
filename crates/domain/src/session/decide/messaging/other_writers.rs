//! Who else takes part in an email conversation: a person who writes in the customer's thread, and another of
//! our mailboxes.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::{Audience, SessionId};

use crate::contact::ChannelAddress;
use crate::session::decide::DecisionBuilder;
use crate::session::email::{
    ASKED_BY_KEY, CC_ADDRESSES_MAX, CC_KEY, FORWARDED_TO_KEY, FORWARDS_MAX, REPLY_CC_KEY, WAS_IN_CC_FACT,
    split_addresses,
};
use crate::session::event::{Actor, ChannelEvent, EventKind};
use crate::session::waiting::RETURNED_WAIT_KEY;
use crate::session::{Phase, Rejection};

const SUGGESTIONS_MAX: usize = 2 * CC_ADDRESSES_MAX;

impl DecisionBuilder<'_> {
    /// Suggests the sender and the recipients of another person's email for the reply. Only a verified sender
    /// whom the latest reply copied joins its Cc, because anyone can cite a `Message-ID`.
    pub(super) fn suggest_reply_recipients(&mut self, event: &ChannelEvent) {
        let customer = self.state.channel().map_or("", |it| ChannelAddress::split_email(&it.address).0);
        let is_other = |address: &&String| !address.is_empty() && !address.eq_ignore_ascii_case(customer);
        let Some(writer) = event.data.get(ASKED_BY_KEY).filter(is_other) else { return };
        let known = |key: &str| self.state.data.get(key).map_or("", String::as_str);
        let recipients = event.data.get(CC_KEY).map_or("", String::as_str);
        let suggested =
            merge_address_lists(&[writer.as_str(), recipients, known(CC_KEY)], customer, SUGGESTIONS_MAX);
        let mut data =
            BTreeMap::from([(ASKED_BY_KEY.to_owned(), writer.clone()), (CC_KEY.to_owned(), suggested)]);
        // A later reply may have left them out on purpose, and the next one would quote it.
        let latest = self.state.waits.replied_at().map(|at| format!("{} {}", self.state.id(), at.0));
        if latest.is_some() && event.facts.get(WAS_IN_CC_FACT) == latest.as_ref() {
            data.insert(
                REPLY_CC_KEY.to_owned(),
                merge_address_lists(&[known(REPLY_CC_KEY), writer.as_str()], customer, CC_ADDRESSES_MAX),
            );
        }
        self.store_userdata(data);
    }

    /// An unverified email in the customer's name is only a note, but it is most likely theirs.
    pub(super) fn await_answer_to_customer(&mut self, event: &ChannelEvent) {
        let customer = self.state.channel().map(|it| ChannelAddress::split_email(&it.address).0);
        let writer = event.data.get(ASKED_BY_KEY).zip(customer);
        if writer.is_some_and(|(writer, customer)| writer.eq_ignore_ascii_case(customer))
            && !self.state.is_forward()
        {
            let set = BTreeMap::from([(RETURNED_WAIT_KEY.to_owned(), self.now.0.to_string())]);
            self.push_system(Audience::Staff, EventKind::UserdataChanged { set, removed: Vec::new() });
        }
    }

    /// Stores the link that erasure follows. The conversation may have ended before its email arrived.
    pub(in crate::session::decide) fn link_copy(
        &mut self,
        by: &Actor,
        copy: SessionId,
    ) -> Result<(), Rejection> {
        if self.state.phase == Phase::NotCreated {
            return Err(Rejection::NoSession);
        }
        if *by != Actor::System {
            return Err(Rejection::NotAllowed);
        }
        if self.state.messaging.forwards.len() >= FORWARDS_MAX {
            return Err(Rejection::TooLarge { field: "forward", limit: FORWARDS_MAX as u64 });
        }
        let set = BTreeMap::from([(FORWARDED_TO_KEY.to_owned(), copy.to_string())]);
        self.push_system(Audience::Staff, EventKind::UserdataChanged { set, removed: Vec::new() });
        Ok(())
    }
}

/// The first distinct addresses of these lists, without the customer's.
fn merge_address_lists(lists: &[&str], customer: &str, limit: usize) -> String {
    let mut seen = BTreeSet::from([customer.to_lowercase()]);
    let distinct =
        lists.iter().copied().flat_map(split_addresses).filter(|it| seen.insert(it.to_lowercase()));
    distinct.take(limit).collect::<Vec<_>>().join(", ")
}
