//! A bot's link to a target that a customer has supplied shows that target, so that it cannot pose as ours.

use std::sync::Arc;

use holdfast_base::types::Role;

use super::event::{Actor, Event, EventKind};
use super::input::{Act, ActRequest, BotAct};

const LINK_LABEL_END: &str = "](";

impl Act {
    /// Whether it is a message or a bot's turn with a labeled link.
    #[must_use]
    pub fn has_labeled_link(&self) -> bool {
        let has_link = |act: &BotAct| matches!(act, BotAct::SendText(text) | BotAct::SendContent(text, _) if text.contains(LINK_LABEL_END));
        matches!(self, Self::Send { text, .. } | Self::Reply { text, .. } if text.contains(LINK_LABEL_END))
            || matches!(self, Self::BotTurn { acts, .. } if acts.iter().any(has_link))
    }
}

/// Compares the links of a bot's request with a journal, from its first event.
pub struct LinkCheck {
    pub request: ActRequest,
    customers: Vec<Actor>,
    /// A retry must get the text of its original, so the events after that one do not count.
    has_passed_original: bool,
}

impl LinkCheck {
    /// Begins before the first event.
    #[must_use]
    pub const fn new(request: ActRequest) -> Self {
        Self { request, customers: Vec::new(), has_passed_original: false }
    }

    /// Removes the labels of the links that these events supply.
    pub fn strip_supplied_labels(&mut self, events: &[Arc<Event>]) {
        let mut supplied = Vec::new();
        for event in events {
            let mut is_from_customer = self.customers.contains(&event.by);
            if let EventKind::Joined(party) = &event.kind
                && party.role == Role::Customer
            {
                self.customers.push(Actor::Party(party.id));
                is_from_customer = true;
            }
            self.has_passed_original |=
                !is_from_customer && event.request_id.as_ref() == Some(&self.request.id);
            if !self.has_passed_original {
                let fields = event.kind.text_fields().into_iter();
                let own = fields.filter(|(name, _)| is_from_customer || name.starts_with("data.customer."));
                supplied.extend(own.map(|(_, text)| text));
            }
        }
        if let Act::Send { text, .. } | Act::Reply { text, .. } = &mut self.request.act {
            unlabel(text, &supplied);
        } else if let Act::BotTurn { acts, .. } = &mut self.request.act {
            for act in acts {
                if let BotAct::SendText(text) | BotAct::SendContent(text, _) = act {
                    unlabel(text, &supplied);
                }
            }
        }
    }
}

fn unlabel(text: &mut String, supplied: &[String]) {
    for (at, _) in text.clone().rmatch_indices(LINK_LABEL_END) {
        let rest = text[at + 2..].trim_start_matches([' ', '<']);
        let target = rest.split([' ', '\n', '>', ')']).next().unwrap_or_default();
        if target.contains(':') && supplied.iter().any(|text| text.contains(target)) {
            text.insert(at + 1, ' ');
        }
    }
}
