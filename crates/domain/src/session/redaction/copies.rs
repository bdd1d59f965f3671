//! Finds the copies that programs made of a text: in userdata, in a flow's requests, in actions, in what
//! flows and bots wrote, and in the quotes of emails. Nothing records how a template or a bot used a value, so
//! copies are found by their content.

use std::collections::BTreeSet;

use holdfast_base::types::{Audience, PartyId, Role, Time};
use holdfast_config::center::{Center, templates};
use holdfast_text::masking::decoded_characters;
use serde_json::Value;

use super::{
    CONTENT_FIELD, FIELD_REDACTIONS_MAX, InheritableValue, RANGES_MAX, TEXT_FIELD, is_masked_form_of,
};
use crate::contact::SessionFacts;
use crate::session::Session;
use crate::session::event::{ActionStep, Actor, CharRange, Event, EventKind, MessageMeta, MessageRedacted};

/// Shorter texts would match by chance, and are removed only from a saved answer.
const SECRET_CHARS_MIN: usize = 3;
/// Shorter texts match only as whole words.
const SUBSTRING_MATCH_CHARS_MIN: usize = 8;
/// The most texts that one redaction searches for.
const SECRETS_MAX: usize = 64;

/// A redaction, and who is notified of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedRedaction {
    pub redaction: MessageRedacted,
    pub audience: Audience,
}

impl PlannedRedaction {
    /// The redaction of a field of an event, and of the state's copies of its text.
    #[must_use]
    pub fn for_field(
        state: &Session,
        event: &Event,
        field: &str,
        text: &str,
        ranges: Vec<CharRange>,
    ) -> Self {
        // Customers receive some events without their internal keys, and must not learn those from a redaction.
        let is_internal = field.contains('.') && !field.starts_with("data.customer.");
        let audience =
            if is_internal && event.audience == Audience::All { Audience::Staff } else { event.audience };
        let state = state.state_fields_holding(field, text);
        let field = Some(field.to_owned());
        Self { redaction: MessageRedacted { seq: event.seq, ranges, field, state_fields: state }, audience }
    }
}

/// Visits all events of a conversation in order, and collects the copies of what some redactions of one event
/// remove.
pub struct CopyFinder<'a> {
    state: &'a Session,
    originals: &'a [PlannedRedaction],
    program_parties: BTreeSet<PartyId>,
    /// When a rule last acted. Its note has the same time, and no author.
    last_rule_at: Option<Time>,
    /// The removed texts, in lower case.
    removed_texts: BTreeSet<String>,
    quotes: QuoteFinder,
    /// The redacted message and its time, while the next event may be a question saving it.
    pending_answer: Option<(String, Time)>,
    /// Whether no person has written since the redacted message.
    is_same_turn: bool,
    copies: Vec<PlannedRedaction>,
    /// The name and whole text of each field that is to be redacted.
    fields_to_redact: BTreeSet<(String, String)>,
    inheritable: Vec<InheritableValue>,
}

impl<'a> CopyFinder<'a> {
    /// `state` is the conversation's latest.
    #[must_use]
    pub fn new(state: &'a Session, originals: &'a [PlannedRedaction]) -> Self {
        let programs = BTreeSet::new();
        let secrets = BTreeSet::new();
        let fields = BTreeSet::new();
        let copies = Vec::new();
        let inheritable = Vec::new();
        Self {
            state,
            originals,
            program_parties: programs,
            last_rule_at: None,
            removed_texts: secrets,
            quotes: QuoteFinder::default(),
            pending_answer: None,
            is_same_turn: false,
            copies,
            fields_to_redact: fields,
            inheritable,
        }
    }

    /// Takes the next event.
    pub fn visit(&mut self, event: &Event) {
        if let EventKind::Joined(party) = &event.kind
            && matches!(party.role, Role::Flow | Role::Bot)
        {
            self.program_parties.insert(party.id);
        }
        if self.originals.first().is_some_and(|original| original.redaction.seq == event.seq) {
            return self.read_original(event);
        }
        let is_program = matches!(event.by, Actor::Party(party) if self.program_parties.contains(&party))
            || event.by == Actor::System && self.last_rule_at == Some(event.at);
        self.pending_answer.take_if(|(_, at)| {
            event.request_id.is_some() || event.at != *at || matches!(event.kind, EventKind::Step { .. })
        });
        match &event.kind {
            EventKind::UserdataChanged { .. } => self.search_userdata(event),
            EventKind::Step { .. } => self.search(event),
            EventKind::Action(action) => {
                if let ActionStep::Proposed(proposal) = &action.step {
                    self.add_secret_arguments(&serde_json::from_str(&proposal.arguments).unwrap_or_default());
                }
                self.search(event);
            }
            EventKind::RuleApplied(_) => self.last_rule_at = Some(event.at),
            EventKind::DeliveryTargetAdded(added) => {
                if self.is_extracted_value(&added.target.address) {
                    self.add_secret(&added.target.address);
                }
                self.search(event);
            }
            EventKind::Message { .. } | EventKind::Notice(_) | EventKind::Note { .. } if is_program => {
                self.search(event)
            }
            EventKind::Message { .. } => self.is_same_turn = false,
            _ => {}
        }
        if let Some(text) = QuoteFinder::email_text(event).filter(|_| !is_program) {
            for ranges in self.quotes.find(text).chunks(RANGES_MAX) {
                self.add_copy(event, TEXT_FIELD, text, ranges.to_vec());
            }
        }
        if let Some(cc) = event.kind.meta().and_then(|meta| meta.cc.as_ref()) {
            self.search_field(event, "cc", cc);
        }
        if let Some(envelope) = event.kind.envelope() {
            for (name, text) in envelope.clone().fields_mut() {
                self.search_field(event, name, text);
            }
        }
    }

    /// The names and identifiers that the contact directory may have read from the redacted texts.
    #[must_use]
    pub fn contact_values(&self, center: &Center) -> Vec<SessionFacts> {
        let values = self
            .fields_to_redact
            .iter()
            .filter_map(|(name, text)| self.state.contact_facts_in(center, name, text));
        values.collect()
    }

    /// The redacted texts and copies that other conversations of the thread may share.
    #[must_use]
    pub fn inheritable_values(&self) -> &[InheritableValue] {
        &self.inheritable
    }

    /// The copies, newest first, so that a retry after an interruption still finds the text that led to the
    /// remaining ones. The flag is false if there were too many to list.
    #[must_use]
    pub fn finish(mut self) -> (Vec<PlannedRedaction>, bool) {
        let is_complete = self.copies.len() <= FIELD_REDACTIONS_MAX;
        self.copies.reverse();
        (self.copies, is_complete)
    }

    fn read_original(&mut self, event: &Event) {
        let originals = self.originals;
        let mut others = Vec::new();
        for (name, text) in event.kind.text_fields() {
            match originals.iter().find(|original| original.redaction.field_name() == name) {
                Some(original) => {
                    self.add_secret_ranges(&text, &original.redaction.ranges);
                    self.inheritable.extend(InheritableValue::from_redaction(original, &text));
                    self.fields_to_redact.insert((name, text));
                }
                None => others.push((name, text)),
            }
        }
        if let Some(PlannedRedaction { redaction, .. }) = originals.first() {
            let selected: Vec<_> = self.fields_to_redact.iter().cloned().collect();
            self.quotes = QuoteFinder::new(event, &selected, &redaction.ranges);
        }
        others.iter().for_each(|(name, text)| self.search_field(event, name, text));
        if let EventKind::Message { text, rich, .. } = &event.kind {
            (self.pending_answer, self.is_same_turn) = (Some((text.clone(), event.at)), true);
            let is_whole = originals.iter().any(|original| original.redaction.ranges.is_empty());
            if let Some(form) = rich.as_ref().and_then(|rich| rich.answer()).filter(|_| is_whole) {
                form.field_values.iter().for_each(|(_, value)| self.add_secret(value));
            }
        }
    }

    fn add_secret_ranges(&mut self, text: &str, ranges: &[CharRange]) {
        removed_parts(text, ranges).iter().for_each(|part| self.add_secret(part));
    }

    fn add_secret(&mut self, text: &str) {
        if let Some(secret) = search_form(text).filter(|_| self.removed_texts.len() < SECRETS_MAX) {
            // The form that it has inside a JSON string.
            self.removed_texts.insert(secret.replace('\\', "\\\\").replace('"', "\\\""));
            // The form that a template gives it in Markdown.
            self.removed_texts.insert(templates::escape_markdown(&secret).to_lowercase());
            self.removed_texts.insert(secret);
        }
    }

    fn search_userdata(&mut self, event: &Event) {
        let answer = self.pending_answer.take();
        let originals = self.originals;
        for (name, value) in event.kind.text_fields() {
            // This also finds the answer of a message that was redacted without its copies.
            let is_saved = answer.as_ref().is_some_and(|(text, _)| is_masked_form_of(text, &value));
            if let Some(PlannedRedaction { redaction, .. }) = originals.first().filter(|_| is_saved) {
                self.add_secret_ranges(&value, &redaction.ranges);
                if value.chars().zip(0..).any(|(shown, at)| shown != '*' && redaction.masks_char(at)) {
                    self.add_copy(event, &name, &value, redaction.ranges.clone());
                }
                continue;
            }
            if self.is_same_turn && self.is_extracted_value(&value) {
                self.add_secret(&value);
            }
            self.search_field(event, &name, &value);
        }
    }

    /// Learns the arguments that a proposer took out of the removed text.
    fn add_secret_arguments(&mut self, value: &Value) {
        let text = match value {
            Value::Object(members) => return members.values().for_each(|it| self.add_secret_arguments(it)),
            Value::Array(items) => return items.iter().for_each(|it| self.add_secret_arguments(it)),
            Value::Null | Value::Bool(_) => return,
            Value::Number(number) => number.to_string(),
            Value::String(text) => text.clone(),
        };
        if self.is_extracted_value(&text) {
            self.add_secret(&text);
        }
    }

    /// Whether a question or a bot took this value, such as an email address, out of the removed text.
    fn is_extracted_value(&self, value: &str) -> bool {
        search_form(value).is_some_and(|part| {
            self.removed_texts.iter().any(|known| match_offsets(known, &part).next().is_some())
        })
    }

    fn search(&mut self, event: &Event) {
        if self.removed_texts.is_empty() {
            return;
        }
        event.kind.text_fields().iter().for_each(|(name, text)| self.search_field(event, name, text));
        if let EventKind::Message { rich: Some(rich), .. } = &event.kind {
            let mut has_copy = false;
            rich.clone().for_each_text(|text| has_copy |= !occurrences(&self.removed_texts, text).is_empty());
            if has_copy {
                self.add_copy(event, CONTENT_FIELD, "", Vec::new());
            }
        }
    }

    fn search_field(&mut self, event: &Event, name: &str, text: &str) {
        // A model's reasoning may reword any removed text, and no person can read it to check.
        if name == "extra" && text.starts_with('{') && !self.removed_texts.is_empty() {
            return self.add_copy(event, name, text, Vec::new());
        }
        for ranges in occurrences(&self.removed_texts, text).chunks(RANGES_MAX) {
            self.add_copy(event, name, text, ranges.to_vec());
        }
    }

    fn add_copy(&mut self, event: &Event, field: &str, text: &str, ranges: Vec<CharRange>) {
        if self.copies.len() <= FIELD_REDACTIONS_MAX {
            let copy = PlannedRedaction::for_field(self.state, event, field, text, ranges);
            self.inheritable.extend(InheritableValue::from_redaction(&copy, text));
            self.copies.push(copy);
            self.fields_to_redact.insert((field.to_owned(), text.to_owned()));
        }
    }
}

/// Finds a removed text in forwards and later emails, which may mark its lines as quoted and wrap them anew.
#[derive(Default)]
pub struct QuoteFinder {
    secrets: BTreeSet<String>,
}

impl QuoteFinder {
    /// Searches for these ranges of each of the event's texts, or without any for the whole texts.
    #[must_use]
    pub fn new(event: &Event, fields: &[(String, String)], ranges: &[CharRange]) -> Self {
        // Replies quote an email without its own quotes and signature.
        let is_whole = ranges.is_empty() && fields.iter().any(|(name, _)| name == TEXT_FIELD);
        let new_text = event.kind.unfolded_text().filter(|_| is_whole).map(str::to_owned);
        let parts = fields.iter().flat_map(|(_, text)| removed_parts(text, ranges)).chain(new_text);
        let forms = parts.take(SECRETS_MAX).flat_map(|part| [LowercaseText::unquoted(&part).text, part]);
        Self { secrets: forms.filter_map(|form| search_form(&form)).collect() }
    }

    /// The texts that it searches for, and their long parts between masked characters, which a quote of the
    /// original email has in clear.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.secrets.iter().flat_map(|secret| {
            let parts =
                secret.split('*').filter(|part| part.trim().chars().count() >= SUBSTRING_MATCH_CHARS_MIN);
            parts.chain([secret.as_str()])
        })
    }

    /// The ranges of a text that quote it.
    #[must_use]
    pub fn find(&self, text: &str) -> Vec<CharRange> {
        let mut found = occurrences(&self.secrets, text);
        let mut rewrapped = LowercaseText::unquoted(text).find(&self.secrets);
        for known in &found {
            rewrapped.remove(&(known.start, known.end));
        }
        found.extend(rewrapped.into_iter().map(|(start, end)| CharRange { start, end }));
        found
    }

    /// The text of an email; `None` for any other event.
    #[must_use]
    pub fn email_text(event: &Event) -> Option<&str> {
        let is_received = event.kind.meta().is_some_and(MessageMeta::is_email);
        event.kind.redactable_text().filter(|_| is_received || event.kind.envelope().is_some())
    }
}

fn removed_parts(text: &str, ranges: &[CharRange]) -> Vec<String> {
    let part = |range: &CharRange| text.chars().take(range.end as usize).skip(range.start as usize).collect();
    if ranges.is_empty() { vec![text.to_owned()] } else { ranges.iter().map(part).collect() }
}

/// Where the text has a secret, as written or behind percent encoding and backslash escapes.
fn occurrences(secrets: &BTreeSet<String>, text: &str) -> Vec<CharRange> {
    let literal = LowercaseText::new(text.chars().map(|c| (1, c)));
    let decoded =
        LowercaseText::new(decoded_characters(text).map(|(bytes, c)| (text[bytes].chars().count(), c)));
    let mut found = literal.find(secrets);
    found.extend(decoded.find(secrets));
    found.into_iter().map(|(start, end)| CharRange { start, end }).collect()
}

struct LowercaseText {
    text: String,
    /// For each byte and for the end: the position of its character in the original.
    original_positions: Vec<u32>,
}

impl LowercaseText {
    /// Each character comes with the number of characters that encode it in the original.
    fn new(characters: impl Iterator<Item = (usize, char)>) -> Self {
        let (mut text, mut positions, mut at) = (String::new(), Vec::new(), 0);
        for (width, character) in characters {
            text.extend(character.to_lowercase());
            positions.resize(text.len(), at);
            at += width as u32;
        }
        positions.push(at);
        Self { text, original_positions: positions }
    }

    /// Each run of white space, with the quote marks that begin its lines, becomes one space.
    fn unquoted(text: &str) -> Self {
        let mut characters: Vec<(usize, char)> = Vec::new();
        let mut is_line_start = true;
        for character in text.chars() {
            let is_gap = character.is_whitespace() || is_line_start && character == '>';
            is_line_start = character == '\n' || is_line_start && is_gap;
            match characters.last_mut() {
                Some((width, ' ')) if is_gap => *width += 1,
                _ => characters.push((1, if is_gap { ' ' } else { character })),
            }
        }
        Self::new(characters.into_iter())
    }

    /// The start and end of each secret in the original.
    fn find(&self, secrets: &BTreeSet<String>) -> BTreeSet<(u32, u32)> {
        let ranges = secrets.iter().flat_map(|secret| {
            match_offsets(&self.text, secret)
                .map(|at| (self.original_positions[at], self.original_positions[at + secret.len()]))
        });
        ranges.collect()
    }
}

/// The form in which a text is searched for; `None` if too little of it is readable.
fn search_form(text: &str) -> Option<String> {
    let readable = text.chars().filter(|c| *c != '*' && !c.is_whitespace()).count();
    (readable >= SECRET_CHARS_MIN).then(|| text.trim().chars().flat_map(char::to_lowercase).collect())
}

/// The byte offsets of a secret in a text. Only ASCII continues a word, because some scripts use no spaces.
fn match_offsets<'a>(text: &'a str, secret: &'a str) -> impl Iterator<Item = usize> + 'a {
    let is_long = secret.chars().count() >= SUBSTRING_MATCH_CHARS_MIN;
    let is_word = |c: char| c.is_ascii_alphanumeric();
    let starts = text.match_indices(secret).map(|(at, _)| at);
    starts.filter(move |at| {
        is_long || !(text[..*at].ends_with(is_word) || text[at + secret.len()..].starts_with(is_word))
    })
}
