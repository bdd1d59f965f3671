//! The searchable text of conversations and items. The index and the snippets both use it, so they agree.

use holdfast_base::types::{Audience, Seq};
use holdfast_config::center::Center;
use holdfast_domain::contact::{ExternalItem, IdentifierPolicy};
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::{Event, EventKind, Notice};
use holdfast_domain::session::lookup;
use holdfast_text::masking::Masks;
use holdfast_text::phone;

use crate::indexer::overflow::Overflow;
use crate::{Excerpts, Query, QueryError, excerpts};

/// The text of one conversation that is indexed in full. Supervisors' text has a limit of its own, so that it
/// cannot displace what agents find.
const FULL_TEXT_BYTES_MAX: usize = 1 << 20;

/// Userdata that the server sets. It can be filtered by, but is not text.
const SYSTEM_USERDATA_KEYS: [&str; 3] = ["system.monitored", "system.sample", lookup::KEY];

/// One piece of text, within which a phrase can match.
pub(crate) struct Passage {
    pub seq: Seq,
    pub is_for_supervisors: bool,
    pub text: String,
}

/// Parses what a user typed. Phone numbers without a country code belong to the region of `[contacts]`.
///
/// # Errors
/// If there is nothing to search for, or the query exceeds a limit.
pub fn parse_query(text: &str, center: &Center) -> Result<Query, QueryError> {
    Query::parse(text, &phone_terms(center, None))
}

/// The parts of a query that [`parse_query`] accepts; see [`Query::parts`].
#[must_use]
pub fn query_parts<'a>(text: &'a str, center: &Center) -> Vec<&'a str> {
    Query::parts(text, &phone_terms(center, None))
}

/// The snippets of a conversation, keyed by seq; `None` unless the whole query matches. `visible` must hold
/// only the events that the user's `Reader` admits.
#[must_use]
pub fn session_excerpts(query: &Query, visible: &[Event], center: &Center) -> Option<Excerpts> {
    let service = visible.first().and_then(|event| match &event.kind {
        EventKind::Created(init) => Some(init.service.as_str()),
        _ => None,
    });
    let mut passages = Passages::new(amendments(visible), Masks::default());
    visible.iter().for_each(|event| passages.add(event));
    passages.excerpts(query, center, service)
}

/// The snippets of an item, with key 0 for its title and 1 for its text; `None` unless the whole query matches.
#[must_use]
pub fn item_excerpts(query: &Query, item: &ExternalItem, center: &Center) -> Option<Excerpts> {
    excerpts(query, (0..).zip(item_texts(item)), &phone_terms(center, None))
}

pub(crate) fn item_texts(item: &ExternalItem) -> impl Iterator<Item = &str> {
    std::iter::once(item.title.as_str()).chain(item.text.as_deref())
}

/// Maps a phone number to its digits with and without the country code. If the country is unknown, the digits
/// after any leading zeros stand for either form.
pub(crate) fn phone_terms<'a>(center: &'a Center, service: Option<&'a str>) -> impl Fn(&str) -> Vec<String> {
    let region = IdentifierPolicy::new(center, service).phone_region();
    move |typed| {
        let mut numbers = Vec::from_iter(phone::most_likely_e164(typed, region).map(|(number, _)| number));
        numbers.extend(numbers.last().and_then(|number| phone::alternative_form(number)));
        let national = numbers.iter().filter_map(|number| phone::without_country_code(number));
        let forms = numbers.iter().map(String::as_str).chain(national).chain([typed]);
        let mut terms: Vec<String> =
            forms.map(|form| form.trim_start_matches(['+', '0']).to_owned()).collect();
        terms.sort_unstable();
        terms.dedup();
        terms
    }
}

pub(crate) fn amendments(events: &[Event]) -> Amendments {
    let mut amendments = Amendments::default();
    events.iter().for_each(|event| amendments.collect(event));
    amendments
}

/// Collects the text of a conversation after edits, without deleted and direct messages.
pub(crate) struct Passages {
    amendments: Amendments,
    pub(crate) missing_masks: Masks,
    passages: Vec<Passage>,
    /// For all staff, then for supervisors: the bytes so far, and the text beyond [`FULL_TEXT_BYTES_MAX`].
    text_by_audience: [(usize, Overflow); 2],
}

impl Passages {
    pub(crate) fn new(amendments: Amendments, masks: Masks) -> Self {
        Self { amendments, missing_masks: masks, passages: Vec::new(), text_by_audience: Default::default() }
    }

    pub(crate) fn add(&mut self, event: &Event) {
        let current = self.amendments.apply(event).filter(|event| !self.amendments.is_retracted(event.seq));
        let Some(event) = current else { return };
        let is_for_supervisors = match event.audience {
            Audience::All | Audience::Staff => false,
            Audience::Supervisors => true,
            Audience::Only(_) | Audience::Nobody => return,
        };
        let (bytes, overflow) = &mut self.text_by_audience[usize::from(is_for_supervisors)];
        let cc = event.kind.meta().and_then(|meta| meta.cc.as_deref());
        for text in event_texts(&event.kind).into_iter().chain(cc).filter(|text| !text.is_empty()) {
            let text = self.missing_masks.mask(text).text;
            if *bytes < FULL_TEXT_BYTES_MAX {
                *bytes += text.len();
                self.passages.push(Passage { seq: event.seq, is_for_supervisors, text: text.into_owned() });
            } else {
                overflow.add(event.seq, &text);
            }
        }
    }

    pub(crate) fn finish(self) -> Vec<Passage> {
        let Self { mut passages, text_by_audience: audiences, .. } = self;
        for ((_, overflow), is_for_supervisors) in audiences.into_iter().zip([false, true]) {
            let fragments = overflow.fragments.into_iter();
            passages.extend(fragments.map(|(seq, text)| Passage { seq, is_for_supervisors, text }));
        }
        passages.sort_by_key(|passage| passage.seq);
        passages
    }

    pub(crate) fn excerpts(self, query: &Query, center: &Center, service: Option<&str>) -> Option<Excerpts> {
        let passages = self.finish();
        let keyed = passages.iter().map(|passage| (passage.seq.0, passage.text.as_str()));
        excerpts(query, keyed, &phone_terms(center, service))
    }
}

fn event_texts(event: &EventKind) -> Vec<&str> {
    match event {
        EventKind::Created(init) => init
            .contact_attributes
            .values()
            .map(String::as_str)
            .chain(init.data.iter().filter_map(data_text))
            .collect(),
        EventKind::UserdataChanged { set, .. } => set.iter().filter_map(data_text).collect(),
        EventKind::Joined(party) => vec![&party.nick],
        EventKind::Message { text, rich, .. } => {
            // The message's text often repeats the content, for clients that cannot display it.
            let content = rich.as_deref().map(displayed_texts).into_iter().flatten();
            std::iter::once(text.as_str()).chain(content.filter(|content| !text.contains(content))).collect()
        }
        EventKind::Note { text, .. }
        | EventKind::Notice(
            Notice::Url(text) | Notice::NickChanged(text) | Notice::File { name: text, .. },
        ) => {
            vec![text]
        }
        EventKind::ConsultRequested(consult) => consult.note.as_deref().into_iter().collect(),
        // An edit counts at the message that it changes.
        EventKind::MessageEdited(_)
        | EventKind::Notice(Notice::Custom { .. } | Notice::Read(_))
        | EventKind::Left { .. }
        | EventKind::Away { .. }
        | EventKind::Returned(_)
        | EventKind::Step { .. }
        | EventKind::Queued { .. }
        | EventKind::Offered { .. }
        | EventKind::OfferEnded { .. }
        | EventKind::Assigned { .. }
        | EventKind::Concluded { .. }
        | EventKind::Transferred(_)
        | EventKind::Disposition { .. }
        | EventKind::IdleAlert { .. }
        | EventKind::Closed { .. }
        | EventKind::Stopped { .. }
        | EventKind::CommandAcknowledged { .. }
        | EventKind::FileDeleted { .. }
        | EventKind::Identified(_)
        | EventKind::ConsultOffered(_)
        | EventKind::ConsultOfferEnded(_)
        | EventKind::ConsultAccepted(_)
        | EventKind::ConsultEnded(_)
        | EventKind::Parked(_)
        | EventKind::Unparked(_)
        | EventKind::TagsChanged(_)
        | EventKind::ReplyDeadlineMissed(_)
        | EventKind::FollowUpResolved(_)
        | EventKind::InboxChanged(_)
        | EventKind::Seen(_)
        | EventKind::Completing(_)
        | EventKind::CompletionCanceled
        | EventKind::Linked(_)
        | EventKind::RuleApplied(_)
        | EventKind::Action(_)
        | EventKind::DeliveryTargetAdded(_)
        | EventKind::DeliveryTargetRemoved(_)
        | EventKind::DeliveryRecorded(_)
        | EventKind::DeliveryStatus(_)
        | EventKind::ResendRequested(_)
        | EventKind::AttachmentPending(_)
        | EventKind::AttachmentFailed(_)
        | EventKind::Reaction(_)
        | EventKind::MessageDeleted(_)
        | EventKind::MessageRedacted(_)
        | EventKind::Superseded
        | EventKind::OptOutChanged(_)
        | EventKind::Unknown(_) => Vec::new(),
    }
}

fn data_text<'a>((key, value): (&String, &'a String)) -> Option<&'a str> {
    (!SYSTEM_USERDATA_KEYS.contains(&key.as_str())).then_some(value.as_str())
}

/// What a client displays of structured content: no ids, URLs or opaque attributes.
fn displayed_texts(rich: &RichPart) -> Vec<&str> {
    match rich {
        RichPart::Content(content) => {
            let items = content.items.iter().flat_map(|item| {
                let actions = item.buttons.iter().map(|action| &action.title);
                item.section.iter().chain([&item.title]).chain(&item.text).chain(&item.choices).chain(actions)
            });
            items.chain(&content.button_label).map(String::as_str).collect()
        }
        RichPart::Answer(answer) => answer.field_values.iter().map(|(_, value)| value.as_str()).collect(),
        // A template's values are in the message's text.
        RichPart::Attributes(_) | RichPart::Template(_) => Vec::new(),
    }
}
