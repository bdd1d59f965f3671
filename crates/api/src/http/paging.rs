//! Limits the bytes of the event pages that go to clients, on every transport.

use holdfast_base::limits::PAGE_BYTES;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::stored::encode_event;
use holdfast_shard_api::EventPage;

use super::unread;

/// The bytes of a page while much output is unread.
pub const SMALL_PAGE_BYTES: usize = 64 * 1024;
/// The typical stored bytes of a message besides its text.
const ENVELOPE_BYTES: usize = 64;

/// The approximate stored size of an event.
pub fn event_bytes(event: &Event) -> usize {
    if let EventKind::Message { text, rich: None, meta: None } = &event.kind {
        return ENVELOPE_BYTES + text.len();
    }
    let mut stored = Vec::with_capacity(4 * ENVELOPE_BYTES);
    encode_event(event, &mut stored);
    stored.len()
}

/// The approximate stored size of a page.
pub fn page_bytes(page: &EventPage) -> usize {
    page.events.iter().map(|event| event_bytes(event)).sum()
}

/// Shortens a page to what the process can afford to hold for a client.
pub fn fit_to_budget(mut page: EventPage) -> EventPage {
    if page_bytes(&page) > SMALL_PAGE_BYTES {
        split_off(&mut page, if unread::is_under_pressure() { SMALL_PAGE_BYTES } else { PAGE_BYTES });
    }
    page
}

/// Keeps the events that fit in `limit` bytes, but at least one, and returns the rest as the next page.
pub fn split_off(page: &mut EventPage, limit: usize) -> Option<EventPage> {
    let mut bytes = 0;
    let fitting_count = page.events.iter().position(|event| {
        bytes += event_bytes(event);
        bytes > limit
    });
    let kept = Some(fitting_count?.max(1)).filter(|kept| *kept < page.events.len())?;
    let rest = EventPage { events: page.events.split_off(kept), parties: page.parties.clone(), ..*page };
    (page.next, page.has_more) = (page.events[kept - 1].seq, true);
    Some(rest)
}
