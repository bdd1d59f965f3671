//! Masks sensitive values in an act before any of it becomes an event. Every act passes through here.

use std::borrow::Cow;
use std::collections::BTreeMap;

use holdfast_base::codec::Redacted;
use holdfast_base::limits;
use holdfast_base::types::{Audience, Seq};
use holdfast_text::masking::{DistinctKeys, EarlierMessages, Masked, Masks, has_masked_card, may_continue};

use super::{Text, TextField};
use crate::session::content::RichPart;
use crate::session::event::{Actor, ChannelEventKind, Correction, Event, EventKind, HtmlOmitted, Notice};
use crate::session::input::{Act, ActRequest};
use crate::session::{Draft, Rejection, Session, email, waiting};

const WOULD_BE_MASKED: Rejection = Rejection::Malformed {
    field: "text",
    requirement: "has a value that would be masked, such as an IBAN. Remove it, or ask an administrator for a masking \
            exception",
};

/// The events after which a message is too old to rule out a card number around it: half of those in memory.
const EDITED_AGE_EVENTS_MAX: u64 = limits::RECENT_EVENTS_MAX as u64 / 2;

/// What was masked in an event.
#[derive(Clone, Redacted, Default, PartialEq, Eq)]
pub struct MaskedParts {
    pub masked_count: u32,
    /// The message's text as staff in the session may briefly see it. Never stored.
    pub unmasked_text: Option<String>,
}

#[derive(Default)]
pub(crate) struct MaskReport(Vec<(TextField, MaskedParts)>);

struct Masker<'a> {
    masks: &'a Masks,
    earlier: &'a EarlierMessages<'a>,
    report: MaskReport,
}

pub(crate) fn mask_request<'a>(
    request: &'a ActRequest,
    masks: &Masks,
    earlier: &EarlierMessages<'_>,
) -> (Cow<'a, ActRequest>, MaskReport) {
    let is_unchanged = |text: &str| matches!(masks.mask_after(earlier, text).text, Cow::Borrowed(_));
    if masks.is_empty() || matches!(&request.act, Act::Send { text, rich: None, .. } if is_unchanged(text)) {
        return (Cow::Borrowed(request), MaskReport::default());
    }
    let mut masked = request.clone();
    if let Act::ReceiveChannelEvent(event) = &mut masked.act
        && let ChannelEventKind::Message(message) | ChannelEventKind::Echo { message, .. } = &mut event.kind
        && let Some(envelope) = &mut message.envelope
    {
        envelope.omit_html_if_sensitive(&message.text, masks, earlier);
    }
    let mut masker = Masker { masks, earlier, report: MaskReport::default() };
    masked.act.texts_mut(|field, text| masker.visit(field, text));
    (Cow::Owned(masked), masker.report)
}

impl Act {
    /// Whether it is a message or an edit whose masking can depend on earlier ones.
    #[must_use]
    pub fn may_continue_earlier_text(&self) -> bool {
        if let Self::ReceiveChannelEvent(event) = self {
            return matches!(&event.kind, ChannelEventKind::Message(message) if may_continue(&message.text))
                || matches!(&event.kind, ChannelEventKind::Edit { text, .. } if may_continue(text));
        }
        matches!(self, Self::Send { text, .. } | Self::Reply { text, .. } if may_continue(text))
    }

    /// The message that an edit replaces, once the owner has found it.
    #[must_use]
    pub fn edited_seq(&self) -> Option<Seq> {
        let Self::ReceiveChannelEvent(event) = self else { return None };
        let is_edit = matches!(event.kind, ChannelEventKind::Edit { .. });
        event.referenced_message.filter(|_| is_edit).map(|original| original.seq)
    }
}

impl Act {
    /// What its recipient reads: the text or URL, the structured part and the subject.
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other act is a message of staff")]
    fn visible_content(&self) -> Option<(&str, Option<&RichPart>, Option<&String>)> {
        match self {
            Self::Send { text, rich, .. } | Self::Reply { text, rich, .. } => {
                Some((text, rich.as_deref(), None))
            }
            Self::Notice { notice: Notice::Url(url), .. }
            | Self::GuardedNotice { notice: Notice::Url(url) } => Some((url, None, None)),
            Self::StartOnChannel(start) | Self::Correct(Correction::Reopen { start, .. }) => {
                Some((&start.text, start.rich.as_deref(), start.init.data.get(email::SUBJECT_KEY)))
            }
            _ => None,
        }
    }
}

impl Session {
    /// Rejects a message of staff or an API key that the customer would not get as it was written.
    pub(crate) fn require_unaltered(
        &self,
        written: &Act,
        masked: &ActRequest,
        drafts: &[Draft],
    ) -> Result<(), Rejection> {
        let is_ours = !matches!(masked.by, Actor::Party(party) if !self.is_staff_party(party));
        let is_sent = |draft: &Draft| {
            matches!(draft.kind, EventKind::Message { .. } | EventKind::Notice(_))
                && self.reaches_customer(draft.audience)
        };
        if is_ours && written.visible_content() != masked.act.visible_content() && drafts.iter().any(is_sent)
        {
            return Err(WOULD_BE_MASKED);
        }
        Ok(())
    }

    /// The public messages that the request's message may continue. `recent` has the newest event first.
    pub(crate) fn earlier_messages<'e>(
        &self,
        request: &ActRequest,
        recent: &mut dyn Iterator<Item = &'e Event>,
    ) -> EarlierMessages<'e> {
        let mut earlier = EarlierMessages::default();
        if !request.act.may_continue_earlier_text() {
            return earlier;
        }
        let is_customer = |by: &Actor| matches!(by, Actor::Party(party) if !self.is_staff_party(*party));
        let is_from_customer = matches!(request.act, Act::ReceiveChannelEvent(_)) || is_customer(&request.by);
        // An edit takes the place of its original, and so continues what preceded that.
        let original = request.act.edited_seq();
        let is_earlier = |seq: Seq| original.is_none_or(|original| seq < original);
        earlier.assumes_card =
            original.is_some_and(|original| original.0 + EDITED_AGE_EVENTS_MAX < self.seq().0);
        let mut edits: BTreeMap<Seq, &'e str> = BTreeMap::new();
        let mut has_own_message = false;
        for event in recent {
            // Staff are exempt, because a mask rejects their message.
            earlier.is_truncated = is_from_customer && event.seq > Seq(1);
            if event.audience != Audience::All {
                continue;
            }
            let is_own = is_customer(&event.by) == is_from_customer;
            let is_masked = event.masked_count > 0;
            // An edit can put a security code on either side of its card number.
            earlier.assumes_card |= original.is_some() && is_own && is_masked;
            if let EventKind::MessageEdited(edit) = &event.kind
                && is_own
                && is_earlier(edit.seq)
            {
                // The original stays stored, so an edit that removes its number does not replace it.
                if is_masked || may_continue(&edit.text) {
                    edits.entry(edit.seq).or_insert(edit.text.as_str());
                }
                // The security code follows the edit, however old the original is.
                if has_masked_card(&edit.text) {
                    earlier.same_side.push(&edit.text);
                }
            } else if let EventKind::Message { text, .. } = &event.kind
                && is_earlier(event.seq)
            {
                if is_own {
                    let edited = edits.get(&event.seq).copied().filter(|_| !is_masked);
                    earlier.same_side.push(edited.unwrap_or(text.as_str()));
                    has_own_message = true;
                } else if !has_own_message {
                    earlier.question.get_or_insert(text);
                }
            }
            if original.is_none() && earlier.is_sufficient() {
                break;
            }
        }
        earlier
    }
}

impl Event {
    /// Masks an event that did not come from an act, because it is imported. HTML has no probe then, and is
    /// removed.
    pub fn mask(&mut self, masks: &Masks) {
        if self.kind.html().is_some() && !masks.is_empty() {
            self.kind.omit_html(HtmlOmitted::Sensitive);
            self.masked_count = self.masked_count.saturating_add(1);
        }
        let mut masker =
            Masker { masks, earlier: &EarlierMessages::default(), report: MaskReport::default() };
        self.kind.texts_mut(|field, text| masker.visit(field, text));
        self.masked_count = self.masked_count.saturating_add(masker.report.masked_count());
    }
}

impl MaskReport {
    pub(crate) fn masked_count(&self) -> u32 {
        self.0.iter().map(|(_, parts)| parts.masked_count).sum()
    }

    /// Records in each event what was masked in it.
    pub(crate) fn annotate_drafts(mut self, drafts: &mut [Draft]) {
        for draft in &mut *drafts {
            let field = draft.kind.properties().text_field;
            if let Some(at) = self.0.iter().position(|(known, _)| Some(*known) == field) {
                draft.masked_parts = self.0.swap_remove(at).1;
            }
        }
        // A retry is compared with the first event, so that one counts what belongs to no other.
        let own = Draft::receipt_position(drafts);
        if let Some(first) = drafts.get_mut(own) {
            first.masked_parts.masked_count += self.masked_count();
        }
    }
}

impl Masker<'_> {
    fn visit(&mut self, field: TextField, text: Text<'_>) {
        match text {
            Text::SingleLine(text)
            | Text::Multiline(text)
            | Text::Url(text)
            | Text::Data(text)
            | Text::Verbatim(text) => {
                self.mask_text(field, text);
            }
            // A preview is never stored, so nothing is counted. It may end in the first half of a number.
            Text::TypingPreview(preview) => {
                if let Cow::Owned(shown) = self.masks.mask_preview(preview) {
                    *preview = shown;
                }
            }
            Text::Rich(rich) => rich.for_each_text(|text| self.mask_text(field, text)),
            Text::Attributes(map) => self.mask_map(map, |_| (field, 0)),
            Text::Userdata(map) => self.mask_map(map, |key| (field.for_keys([key]), namespace_len(key))),
            Text::RemovedKeys(keys) => self.mask_removed_keys(keys),
        }
    }

    /// Masks keys and values. `classify_key` returns a key's field, and the length of its prefix that is
    /// never masked.
    fn mask_map(
        &mut self,
        map: &mut BTreeMap<String, String>,
        classify_key: impl Fn(&str) -> (TextField, usize),
    ) {
        let mut keys = DistinctKeys::default();
        for (mut key, mut value) in std::mem::take(map) {
            if email::is_session_link(&key, &value) || waiting::parse_returned_wait(&key, &value).is_some() {
                map.insert(key, value);
                continue;
            }
            let (field, fixed) = classify_key(&key);
            if let Some(shown) = self.record_matches(field, self.masks.mask_value(&key, &value)) {
                value = shown;
            }
            if let Some(shown) = self.record_matches(field, self.masks.mask(&key[fixed..])) {
                key = keys.distinct(&key, format!("{}{shown}", &key[..fixed]));
            }
            map.insert(key, value);
        }
    }

    /// A key is removed under its masked name, and under its own, by which an earlier release stored it.
    fn mask_removed_keys(&mut self, remove: &mut Vec<String>) {
        for at in 0..remove.len() {
            let (fixed, name) = remove[at].split_at(namespace_len(&remove[at]));
            if name.len() > limits::USERDATA_KEY_BYTES || remove.len() >= limits::USERDATA_KEYS_MAX {
                continue;
            }
            let shown = self.record_matches(TextField::Userdata.for_keys([fixed]), self.masks.mask(name));
            let shown = shown.map(|name| format!("{fixed}{name}")).filter(|key| !remove.contains(key));
            remove.extend(shown);
        }
    }

    fn mask_text(&mut self, field: TextField, text: &mut String) {
        let masks = self.masks;
        let masked =
            if field == TextField::Message { masks.mask_after(self.earlier, text) } else { masks.mask(text) };
        if let Some(shown) = self.record_matches(field, masked) {
            *text = shown;
        }
    }

    /// Counts the matches and returns the masked text, if there were any.
    fn record_matches(&mut self, field: TextField, masked: Masked<'_>) -> Option<String> {
        let Cow::Owned(shown) = masked.text else { return None };
        let match_count = u32::try_from(masked.matched_rules.len()).unwrap_or(u32::MAX);
        let parts = MaskedParts {
            masked_count: match_count,
            unmasked_text: masked.revealable_text.filter(|_| field == TextField::Message),
        };
        match self.report.0.iter_mut().find(|(known, _)| *known == field) {
            Some((_, known)) => known.masked_count = known.masked_count.saturating_add(parts.masked_count),
            None => self.report.0.push((field, parts)),
        }
        Some(shown)
    }
}

/// The length of a userdata key's namespace, such as `customer.`.
fn namespace_len(key: &str) -> usize {
    key.find('.').map_or(0, |dot| dot + 1)
}
