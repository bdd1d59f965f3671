//! Blocks of web visitors. A block belongs to one unit, and expires without a write.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::Time;

use super::{Contact, Identifier, Link, SessionFacts, limits};

/// Turns away a contact's new web chats in one unit.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ContactBlock {
    #[store(1)]
    #[show]
    pub unit: String,
    #[store(2)]
    pub until: Time,
    /// Who placed it, such as `agent:ann`.
    #[store(3)]
    #[show]
    pub placed_by: String,
    #[store(4)]
    pub via_verified_link: bool,
    /// For an unverified link: the visitor's signed identity, if any.
    #[store(5)]
    pub identity: Option<Identifier>,
}

/// A signed-in customer has an unverified link too, if only a typed address matched the contact.
fn signed_identity(conversation: &SessionFacts) -> Option<&Identifier> {
    conversation.identifiers.iter().find(|identifier| identifier.verified)
}

impl ContactBlock {
    /// Anyone can type another person's address, so a block through an unverified link spares verified links
    /// and other signed-in customers.
    fn applies(&self, conversation: &SessionFacts, link: &Link) -> bool {
        let is_same_visitor =
            || signed_identity(conversation).is_none_or(|identity| self.identity.as_ref() == Some(identity));
        self.unit == conversation.unit && (self.via_verified_link || !link.verified && is_same_visitor())
    }

    fn is_replaced_by(&self, new: &Self) -> bool {
        (&self.unit, self.via_verified_link, &self.identity)
            == (&new.unit, new.via_verified_link, &new.identity)
    }
}

impl Contact {
    /// The longest block that applies to one of its conversations.
    #[must_use]
    pub fn active_block(&self, conversation: &SessionFacts, link: &Link, now: Time) -> Option<&ContactBlock> {
        let all = self.profiles().iter().flat_map(|profile| &profile.blocks);
        all.filter(|block| block.until > now && block.applies(conversation, link))
            .max_by_key(|block| block.until)
    }

    /// Lifts the blocks that apply to a conversation, and forgets expired ones.
    pub fn lift_blocks(&mut self, conversation: &SessionFacts, link: &Link, now: Time) {
        for profile in self.profiles_mut() {
            profile.blocks.retain(|block| block.until > now && !block.applies(conversation, link));
        }
    }

    /// Blocks a conversation's visitor, in place of an earlier block of the same kind. Beyond the limit, the
    /// block that ends first is dropped.
    pub fn place_block(
        &mut self,
        conversation: &SessionFacts,
        link: &Link,
        until: Time,
        by: &str,
        now: Time,
    ) {
        let identity = signed_identity(conversation).filter(|_| !link.verified).cloned();
        let unit = conversation.unit.clone();
        let by = by.to_owned();
        let new = ContactBlock { unit, until, placed_by: by, via_verified_link: link.verified, identity };
        for profile in self.profiles_mut() {
            profile.blocks.retain(|old| old.until > now && !old.is_replaced_by(&new));
        }
        self.update_profile(link.contact, |profile| {
            profile.blocks.sort_by_key(|block| std::cmp::Reverse(block.until));
            profile.blocks.truncate(2 * limits::UNITS_MAX - 1);
            profile.blocks.push(new);
        });
    }
}
