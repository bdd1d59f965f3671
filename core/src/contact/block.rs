//! Blocks of web visitors. A block belongs to one unit, and expires without a write.

use super::{Contact, limits};
use crate::codec::Row;
use crate::types::{ContactId, Time};

/// Turns away a contact's new web chats in one unit.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ContactBlock {
    #[store(1)]
    pub unit: String,
    #[store(2)]
    pub until: Time,
    /// Who placed it, such as `agent:ann`.
    #[store(3)]
    pub by: String,
    /// Whether it was placed through a verified link.
    #[store(4)]
    pub verified: bool,
}

impl ContactBlock {
    /// Anyone can type another person's address, so a block through an unverified link spares verified ones.
    fn applies(&self, unit: &str, verified: bool) -> bool {
        self.unit == unit && (self.verified || !verified)
    }
}

impl Contact {
    /// The longest block that applies to a conversation of `unit` with a verified or unverified link.
    #[must_use]
    pub fn block(&self, unit: &str, verified: bool, now: Time) -> Option<&ContactBlock> {
        let all = self.profiles().iter().flat_map(|profile| &profile.blocks);
        all.filter(|block| block.until > now && block.applies(unit, verified)).max_by_key(|block| block.until)
    }

    /// Lifts the blocks that apply to such a conversation, and forgets expired ones.
    pub fn lift_blocks(&mut self, unit: &str, verified: bool, now: Time) {
        for profile in self.profiles_mut() {
            profile.blocks.retain(|block| block.until > now && !block.applies(unit, verified));
        }
    }

    /// Adds a block to the survivor or member `id`, in place of the contact's block of the same kind. Beyond
    /// the limit, the block that ends first is dropped.
    pub fn place_block(&mut self, id: ContactId, new: ContactBlock, now: Time) {
        for profile in self.profiles_mut() {
            profile
                .blocks
                .retain(|old| old.until > now && (&old.unit, old.verified) != (&new.unit, new.verified));
        }
        self.update(id, |profile| {
            profile.blocks.sort_by_key(|block| std::cmp::Reverse(block.until));
            profile.blocks.truncate(2 * limits::UNITS - 1);
            profile.blocks.push(new);
        });
    }
}
