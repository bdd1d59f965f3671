//! The attributes that staff set through an unverified conversation. They describe its customer, who may be
//! another person than the contact, so they leave with the conversation.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::SessionId;

use super::validate::check_attributes;
use super::{Contact, Profile, edit};

/// The conversation through which an attribute was last set.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct AttributeSource {
    #[store(1)]
    pub key: String,
    #[store(2)]
    pub conversation: SessionId,
    /// The contact's own value, which returns when the conversation leaves.
    #[store(3)]
    pub replaced_value: Option<String>,
}

impl Profile {
    /// Records that these attributes were set through a conversation. `before` is the profile without them.
    pub fn record_attribute_source(
        &mut self,
        conversation: SessionId,
        set: &BTreeMap<String, String>,
        before: &Self,
    ) {
        for (key, value) in set {
            let earlier = before.attribute_sources.iter().find(|source| source.key == *key);
            let replaced =
                earlier.map_or_else(|| before.attributes.get(key).cloned(), |it| it.replaced_value.clone());
            if replaced.as_ref() != Some(value) {
                self.attribute_sources.push(AttributeSource {
                    key: key.clone(),
                    conversation,
                    replaced_value: replaced,
                });
            }
        }
    }

    /// Removes a conversation's attributes, restores the values that they replaced, and returns them.
    pub(super) fn take_attributes(&mut self, conversation: SessionId) -> BTreeMap<String, String> {
        let sources = self.attribute_sources.extract_if(.., |source| source.conversation == conversation);
        let mut taken = BTreeMap::new();
        for AttributeSource { key, replaced_value: replaced, .. } in sources.collect::<Vec<_>>() {
            taken.extend(self.attributes.get(&key).map(|value| (key.clone(), value.clone())));
            edit::remove_attributes(self, std::slice::from_ref(&key));
            edit::set_attributes(self, &replaced.map(|value| (key, value)).into_iter().collect());
        }
        taken
    }

    /// Adds the attributes that a conversation brings along, as far as there is room.
    pub(super) fn receive_attributes(
        &mut self,
        conversation: SessionId,
        attributes: BTreeMap<String, String>,
    ) {
        for (key, value) in attributes {
            let before = self.clone();
            let set = [(key, value)].into();
            edit::set_attributes(self, &set);
            self.record_attribute_source(conversation, &set, &before);
            if check_attributes("set", &self.attributes).is_err() {
                *self = before;
            }
        }
    }
}

impl Contact {
    /// Removes the copies that make a member's attributes win while it is merged.
    pub fn remove_merge_choices(&mut self, taken: &BTreeMap<String, String>) {
        for member in self.profiles_mut().iter_mut().flat_map(|profile| &mut profile.members) {
            member.chosen_attributes.retain(|key, value| taken.get(key) != Some(value));
        }
    }
}
