//! The Cc addresses of outgoing email. They are kept as userdata between messages, so that a file has the
//! same recipients as its text.

use std::collections::BTreeMap;

use holdfast_base::types::Audience;
use holdfast_text::email::is_recipient;

use crate::contact::ChannelAddress;
use crate::session::decide::validate;
use crate::session::email::{
    CC_ADDRESSES_MAX, FORWARDED_TO_KEY, FORWARDS_MAX, REPLY_CC_KEY, split_addresses,
};
use crate::session::event::{Actor, EventKind, Notice};
use crate::session::input::{Act, ActRequest};
use crate::session::{Decision, DecisionContext, Draft, MaskedParts, Rejection, Session};

const INVALID_CC: Rejection = Rejection::Malformed {
    field: "cc",
    requirement: "must be at most 10 email addresses that no masking rule hides",
};
const NOT_EMAIL: Rejection = Rejection::Malformed { field: "cc", requirement: "needs an email conversation" };

impl Session {
    /// Adds the Cc addresses to the message or file of a request, and checks changes of the email userdata.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other acts do not concern the recipients")]
    pub(in crate::session::decide) fn add_email_cc(
        &self,
        decision: &mut Decision,
        request: &ActRequest,
        rules: &DecisionContext<'_>,
    ) -> Result<(), Rejection> {
        let is_person = || matches!(&request.by, Actor::Staff(agent) if rules.center.agents.get(agent).is_some_and(|it| !it.is_bot));
        let list = match &request.act {
            act if act.whole_email().is_some() => None,
            Act::StartOnChannel(start)
                if start.init.channel.as_ref().is_some_and(|it| it.topic.is_some()) =>
            {
                start.init.data.get(REPLY_CC_KEY).map(|list| check_cc(list)).transpose()?
            }
            Act::ChangeUserdata { set, .. }
                if set.contains_key(FORWARDED_TO_KEY) && self.messaging.forwards.len() >= FORWARDS_MAX =>
            {
                return Err(Rejection::TooLarge { field: "forward", limit: FORWARDS_MAX as u64 });
            }
            Act::Reply { cc: Some(_), .. } if !self.is_on_email() => return Err(NOT_EMAIL),
            Act::Reply { cc: Some(list), .. } if !rules.masks.mask(list).matched_rules.is_empty() => {
                return Err(INVALID_CC);
            }
            _ if !self.is_on_email() => None,
            Act::ChangeUserdata { set, .. } => {
                return set.get(REPLY_CC_KEY).map_or(Ok(()), |list| check_cc(list).map(drop));
            }
            Act::Reply { cc: Some(list), .. } => {
                if is_person() {
                    decision.drafts.extend(self.remember_cc(list)?);
                }
                Some(check_cc(list)?)
            }
            Act::Send { .. }
            | Act::Reply { .. }
            | Act::GuardedNotice { .. }
            | Act::Notice { notice: Notice::File { .. }, .. }
                if is_person() =>
            {
                self.data.get(REPLY_CC_KEY).map(String::as_str)
            }
            _ => None,
        };
        let Some(cc) = list.map(|list| self.cleaned_recipients(list)).filter(|cc| !cc.is_empty()) else {
            return Ok(());
        };
        for draft in decision.drafts.iter_mut().filter(|draft| draft.audience == Audience::All) {
            if let EventKind::Message { meta, .. } | EventKind::Notice(Notice::File { meta, .. }) =
                &mut draft.kind
            {
                meta.get_or_insert_default().cc = Some(cc);
                break;
            }
        }
        Ok(())
    }

    pub(super) fn remember_cc(&self, list: &str) -> Result<Option<Draft>, Rejection> {
        if self.data.get(REPLY_CC_KEY).map_or("", String::as_str) == list {
            return Ok(None);
        }
        let set = BTreeMap::from([(REPLY_CC_KEY.to_owned(), list.to_owned())]);
        validate::check_userdata(&self.data, &set, &[])?;
        let kind = EventKind::UserdataChanged { set, removed: Vec::new() };
        Ok(Some(Draft {
            by: Actor::System,
            audience: Audience::Staff,
            request_id: None,
            kind,
            masked_parts: MaskedParts::default(),
        }))
    }

    /// The list in order, without duplicates, the customer, and masked or redacted addresses.
    pub(super) fn cleaned_recipients(&self, list: &str) -> String {
        let customer = self.channel().map_or("", |origin| ChannelAddress::split_email(&origin.address).0);
        let usable =
            split_addresses(list).filter(|it| is_recipient(it) && !it.eq_ignore_ascii_case(customer));
        let distinct: BTreeMap<String, &str> =
            usable.take(CC_ADDRESSES_MAX).map(|it| (it.to_lowercase(), it)).collect();
        distinct.into_values().collect::<Vec<_>>().join(", ")
    }
}

fn check_cc(list: &str) -> Result<&str, Rejection> {
    if split_addresses(list).count() <= CC_ADDRESSES_MAX && split_addresses(list).all(is_recipient) {
        Ok(list)
    } else {
        Err(INVALID_CC)
    }
}
