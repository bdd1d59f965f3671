//! What a bot that signs in as an agent reads: like any bot, the public conversation and the userdata without
//! `staff.*`, under the service's `bot_masks`. It also needs the events of its own routing.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_text::masking::Masks;

use crate::session::event::{ActionStep, Envelope, Event, EventKind, MessageMeta, Notice};
use crate::session::{Head, Reader, email};

fn is_for_bots(key: &str) -> bool {
    !key.starts_with("staff.")
}

/// Whether a bot sees this event for staff. A new kind of event is hidden until it is listed here.
pub(super) fn is_visible_to_bot(event: &EventKind) -> bool {
    matches!(event, EventKind::UserdataChanged { set, removed } if set.keys().chain(removed).any(|key| is_for_bots(key)))
        || matches!(
            event,
            EventKind::Created(_)
                | EventKind::Queued { .. }
                | EventKind::Offered { .. }
                | EventKind::OfferEnded { .. }
                | EventKind::Assigned { .. }
                | EventKind::Concluded { .. }
                | EventKind::Transferred(_)
                | EventKind::Disposition { .. }
                | EventKind::TagsChanged(_)
                | EventKind::Action(_)
                | EventKind::Closed { .. }
                | EventKind::Stopped { .. }
        )
}

/// A provider's ids and facts may contain addresses.
fn strip_meta(meta: &mut MessageMeta) {
    (meta.provider_id, meta.reply_address, meta.cc) = (None, None, None);
    meta.facts
        .retain(|fact, _| email::RANGE_FACTS.iter().any(|(lines, chars)| fact == lines || fact == chars));
}

fn strip_for_bot(event: &mut EventKind, is_own: bool) {
    if event.envelope().is_some() {
        event.set_envelope(None::<Envelope>);
    }
    if let EventKind::Message { meta: Some(meta), .. }
    | EventKind::Notice(Notice::File { meta: Some(meta), .. }) = event
    {
        strip_meta(meta);
    }
    match event {
        EventKind::Created(init) => {
            init.contact_attributes.clear();
            init.data.retain(|key, _| is_for_bots(key));
            init.signed_subject = None;
            if let Some(origin) = &mut init.channel {
                origin.address.clear();
                origin.aliases.clear();
            }
        }
        EventKind::UserdataChanged { set, removed } => {
            set.retain(|key, _| is_for_bots(key));
            removed.retain(|key| is_for_bots(key));
        }
        // Without its id, a file cannot be downloaded or forwarded.
        EventKind::Notice(Notice::File { file_id, .. }) if !is_own => file_id.clear(),
        EventKind::AttachmentPending(pending) => {
            strip_meta(&mut pending.meta);
            pending.media.location.clear();
            pending.media.details.clear();
        }
        EventKind::DeliveryTargetAdded(added) => {
            added.target.address.clear();
            added.target.details.clear();
        }
        EventKind::Action(action) => {
            if let ActionStep::Proposed(proposal) = &mut action.step {
                proposal.bound_arguments.clear();
            }
        }
        _ => {}
    }
}

fn mask_in_place(masks: &Masks, text: &mut String) {
    if let Cow::Owned(shown) = masks.mask(text).text {
        *text = shown;
    }
}

impl Reader {
    /// A visible event, as this reader gets it.
    #[must_use]
    pub fn filtered_event(&self, event: &Arc<Event>) -> Arc<Event> {
        let Some(masks) = &self.bot_masks else { return Arc::clone(event) };
        let mut shown = Event::clone(event);
        strip_for_bot(&mut shown.kind, self.wrote(&event.by));
        shown.mask(masks);
        Arc::new(Event { masked_count: event.masked_count, ..shown })
    }

    /// Masks a nickname for a bot. On a channel it may be the customer's address.
    pub fn mask_nick(&self, nick: &mut String) {
        self.bot_masks.iter().for_each(|masks| mask_in_place(masks, nick));
    }

    /// Removes from a conversation's head and userdata what this reader must not get.
    pub fn hide_state(&self, head: &mut Head, data: &mut BTreeMap<String, String>) {
        let Some(masks) = &self.bot_masks else { return };
        data.retain(|key, _| is_for_bots(key));
        head.contact_attributes.clear();
        (head.signed_subject, head.excerpt) = (None, None);
        let nicks = head.parking.iter_mut().map(|parking| &mut parking.customer_nick);
        let nicks = nicks.chain(head.follow_up.iter_mut().map(|entry| &mut entry.customer_nick));
        data.values_mut().chain(nicks).for_each(|text| mask_in_place(masks, text));
    }
}
