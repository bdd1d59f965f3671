//! The keys under which an email is described in the facts of a channel event, in the details of a file and in
//! userdata. They are stored, so they never change. Only an email channel writes them.

use std::collections::BTreeMap;
use std::ops::Range;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::SessionId;
use holdfast_config::center::FileRules;
use holdfast_text::salutation;

use crate::session::event::{ChannelEvent, ChannelEventKind, EventKind, HtmlOmitted, MediaRef, MessageMeta};
pub use crate::session::state::messaging::email::AUTOMATIC_EMAIL_RATE_MAX;

/// The fact that every email has: [`KIND_PERSONAL`], [`KIND_UNATTENDED`] or [`KIND_AUTOMATIC_REPLY`].
pub const KIND_FACT: &str = "email.kind";
/// An ordinary email.
pub const KIND_PERSONAL: &str = "personal";
/// Bulk or forged mail, which is never answered automatically.
pub const KIND_UNATTENDED: &str = "unattended";
/// It becomes a note in an open conversation.
pub const KIND_AUTOMATIC_REPLY: &str = "automatic_reply";
/// The fact of a newsletter or a no-reply notice.
pub const MACHINE_MAIL_FACT: &str = "email.machine";
/// The fact with the email's `Message-ID`; empty if it has none.
pub const MESSAGE_ID_FACT: &str = "email.id";
/// The fact with the ids of its `References`, separated by spaces.
pub const REFERENCES_FACT: &str = "email.references";
/// The fact of an act with the lines that are not folded.
pub const UNFOLDED_LINES_FACT: &str = "email.new_lines";
/// The same in an event, in characters of its masked text. Redaction replaces line breaks too.
const UNFOLDED_CHARS_FACT: &str = "email.new";
/// The fact of an act with the new lines above a signature that is not folded.
pub const MAIN_LINES_FACT: &str = "email.main_lines";
const MAIN_CHARS_FACT: &str = "email.main";
/// The facts with a range of the text: in an act, and in an event.
pub(super) const RANGE_FACTS: [(&str, &str); 2] =
    [(UNFOLDED_LINES_FACT, UNFOLDED_CHARS_FACT), (MAIN_LINES_FACT, MAIN_CHARS_FACT)];
const QUOTE_REMOVED_TEXT: &str = "[Quote of an erased conversation removed]";
/// The detail of an attached email that was read and has no files.
pub const CONTAINER_DETAIL: &str = "email.container";
/// The fact with the web conversation whose resume email it answers. That one is asked first.
pub const WEB_SESSION_FACT: &str = "email.session";
/// The fact that allows that conversation to take it. Otherwise it only recognizes a duplicate.
pub const MAY_RESUME_FACT: &str = "email.resumes";
pub(super) const DOWNLOAD_PROBE_FACT: &str = "email.downloads";
/// The detail of a file with its channel, which a web conversation does not know.
pub const CHANNEL_DETAIL: &str = "email.channel";
/// The detail of a received file with the SHA-256 of its content, as in the id of an uploaded one.
pub const SHA256_DETAIL: &str = "email.sha256";
/// The detail of an inline picture with the hash of its content.
pub const PICTURE_HASH_DETAIL: &str = "email.picture";
/// The detail of a file that probably belongs to the sender's signature, and the same fact of its notice. Flows
/// and bots do not react to it.
pub const SIGNATURE_FILE_DETAIL: &str = "email.signature_file";
/// The detail of the channel target with `send_delay`, so that retries keep their content if that key changes.
pub(super) const SEND_DELAY_DETAIL: &str = "email.send_delay";
/// The userdata with the latest email's subject.
pub const SUBJECT_KEY: &str = "customer.subject";
/// The userdata with its other recipients.
pub const CC_KEY: &str = "system.cc";
/// The userdata with those of our addresses to which it was written.
pub const WRITTEN_TO_KEY: &str = "system.written_to";
/// The userdata with the addresses that sent it on the customer's behalf, such as a marketplace's.
pub const SENT_BY_KEY: &str = "system.sent_by";
/// The userdata with the Cc addresses of an agent's next message.
pub const REPLY_CC_KEY: &str = "staff.email_cc";
/// The userdata with the person who wrote the latest email, unless that is the customer or staff.
pub const ASKED_BY_KEY: &str = "system.asked_by";
/// The fact of an email whose verified sender was in the Cc of the email that it answers. Its value is that
/// email's conversation and Unix time in milliseconds, separated by a space.
pub const WAS_IN_CC_FACT: &str = "email.was_copied";
/// The userdata that is set if a mail filter has marked the latest email as spam.
pub const SPAM_SUSPECTED_KEY: &str = "system.spam_suspected";
/// The fact of an email from another of our mailboxes, with the conversation that sent it. It is not stored.
pub const SOURCE_SESSION_FACT: &str = "email.source";
/// The userdata with the latest conversation that forwards this one's messages.
pub const FORWARDED_TO_KEY: &str = "system.forwarded_to";
/// The userdata with the ended chat whose link started this one.
pub const CONTINUED_SESSION_KEY: &str = "system.continues";
/// The userdata with that chat's agent, and the same fact of an email that answers an ended chat.
pub const PREVIOUS_AGENT_KEY: &str = "system.previous_agent";
/// The userdata of a reopened conversation with the agent who started its thread, if the customer has not
/// written since. It is set on any channel and in a web chat.
pub const STARTED_BY_KEY: &str = "system.started_by";
/// The id of the only creation in which a customer has these two keys. A client's id has no space.
pub const CONTINUE_REQUEST_ID: &str = "continue chat";
/// The id of a customer's message with the score from a rating page.
pub const RATING_MESSAGE_ID: &str = "page rating";
/// The same if a comment follows.
pub const RATING_BEFORE_COMMENT_ID: &str = "page rating before comment";
/// The id of that comment.
pub const RATING_COMMENT_ID: &str = "page comment";
/// The id of a message that stores nothing, and is rejected if a score would be.
pub const RATING_CHECK_ID: &str = "page check";
pub(super) const RATING_IDS: [&str; 4] =
    [RATING_MESSAGE_ID, RATING_BEFORE_COMMENT_ID, RATING_COMMENT_ID, RATING_CHECK_ID];
/// The fact of a received email with its topic. It is not stored with the message.
pub const TOPIC_FACT: &str = "email.topic";
/// The fact of an email that may answer one in another person's thread: the conversation that a reply token
/// names, or empty. It is not stored.
pub const PARENT_SESSION_FACT: &str = "email.parent";
/// The fact with the conversation of an email's reply token, for any sender. It is not stored.
pub const CITED_SESSION_FACT: &str = "email.cites";
/// The fact of a reply with the conversation and position of our email that it answers, separated by a space;
/// empty if it answers no email of ours. It is not stored.
pub const ANSWERED_EMAIL_FACT: &str = "email.answers";
/// The fact of a note with the conversation that its email was meant for. Such a note needs an answer.
pub const INTENDED_SESSION_FACT: &str = "email.meant_for";
/// The fact of an email that belongs in its parent's thread or nowhere: [`OWN_COPY`] or empty.
pub const NO_CUSTOMER_FACT: &str = "email.no_customer";
/// It was sent from our own address in a mail program.
pub const OWN_COPY: &str = "own_copy";
/// The [`KIND_FACT`] of another person's email, which becomes a note.
pub const KIND_NOTE: &str = "note";
/// The detail of a file of such an email.
pub(super) const STAFF_FILE_DETAIL: &str = "email.staff_file";
/// The Cc addresses of one message.
pub const CC_ADDRESSES_MAX: usize = 10;
/// The forwards of one conversation.
pub const FORWARDS_MAX: usize = 32;
/// Bytes of text and files in one outgoing email. In Base64 they stay below the common limit of 25 MB.
pub const CONTENT_BYTES_MAX: u32 = 15 << 20;

/// How a conversation is related to email threads.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct EmailLinks {
    #[store(1, default)]
    pub topic: Option<String>,
    #[store(2, default)]
    pub forwarded_from: Option<SessionId>,
    /// Session ids. A link is stored before its conversation, which therefore may not exist.
    #[store(3, default)]
    pub forwards: Vec<String>,
    #[store(4, default)]
    pub merged_into: Option<SessionId>,
    /// Session ids. A merge counts only if that conversation's `merged_into` confirms it.
    #[store(5, default)]
    pub merged_from: Vec<String>,
}

/// The entries of a list that is separated by commas.
pub fn split_addresses(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|address| !address.is_empty())
}

/// The files that a whole email's text displays with `![name](file:N)`, counted from 1.
#[must_use]
pub fn inline_file_numbers(text: &str) -> Vec<usize> {
    text.split("](file:").skip(1).filter_map(|rest| rest.split_once(')')?.0.parse().ok()).collect()
}

/// Whether this userdata names a conversation, so that masking must leave it intact.
pub(super) fn is_session_link(key: &str, value: &str) -> bool {
    [FORWARDED_TO_KEY, CONTINUED_SESSION_KEY].contains(&key) && SessionId::parse(value).is_some()
}

pub(super) fn is_continuation_key(key: &str) -> bool {
    [CONTINUED_SESSION_KEY, PREVIOUS_AGENT_KEY].contains(&key)
}

/// An event that a conversation rejects with `Redirect::SendInFlight` while it has pending attachments.
#[must_use]
pub fn download_probe(channel: &str) -> ChannelEvent {
    let facts = BTreeMap::from([(DOWNLOAD_PROBE_FACT.to_owned(), String::new())]);
    ChannelEvent { facts, ..ChannelEvent::new(channel, ChannelEventKind::CheckOpen) }
}

/// A range as the value of a fact.
#[must_use]
pub fn format_range(range: &Range<usize>) -> String {
    format!("{}-{}", range.start, range.end)
}

fn parse_range(value: &str) -> Option<Range<usize>> {
    let (start, end) = value.split_once('-')?;
    Some(start.parse::<usize>().ok()?..end.parse::<usize>().ok()?).filter(|range| range.start <= range.end)
}

/// With `inbox`, the default types also admit a [`CONTAINER_DETAIL`], which its sender cannot convert.
#[must_use]
pub fn file_rules(mut rules: FileRules, file: &MediaRef) -> FileRules {
    if file.details.contains_key(CONTAINER_DETAIL) && rules.admits_documents() {
        rules.types.extend(["text/html", "application/octet-stream"].map(String::from));
    }
    rules
}

pub(super) fn is_signature_file(file: &MediaRef) -> bool {
    file.details.contains_key(SIGNATURE_FILE_DETAIL)
}

impl ChannelEvent {
    /// Whether the email is an automatic reply.
    pub fn is_automatic_reply(&self) -> bool {
        self.facts.get(KIND_FACT).is_some_and(|kind| kind == KIND_AUTOMATIC_REPLY)
    }

    /// Whether the email becomes a note.
    pub fn is_note(&self) -> bool {
        self.facts.get(KIND_FACT).is_some_and(|kind| kind == KIND_NOTE)
    }

    /// Replaces what is folded in an email that answers an erased conversation, because it quotes that one.
    pub fn remove_quote(&mut self) {
        let ChannelEventKind::Message(message) = &mut self.kind else { return };
        let Some(new) = self.facts.get(UNFOLDED_LINES_FACT).and_then(|it| parse_range(it)) else { return };
        let kept: Vec<_> = message.text.split('\n').take(new.end).skip(new.start).collect();
        self.facts.insert(UNFOLDED_LINES_FACT.to_owned(), format_range(&(0..kept.len())));
        self.facts.retain(|fact, _| fact != MAIN_LINES_FACT || new.start == 0);
        message.text = [kept, vec![QUOTE_REMOVED_TEXT]].concat().join("\n");
        message.envelope.iter_mut().for_each(|envelope| envelope.omit_html(HtmlOmitted::Redacted));
    }

    /// Whether it is an email that is no reply, or has another subject than the conversation with this userdata.
    pub(super) fn starts_new_topic(&self, data: &BTreeMap<String, String>) -> bool {
        let Some(references) = self.facts.get(REFERENCES_FACT) else { return false };
        let [subject, known] =
            [&self.data, data].map(|data| data.get(SUBJECT_KEY).map_or("", String::as_str));
        // Mail servers add prefixes such as "[External]".
        references.is_empty() || !subject.ends_with(known)
    }

    /// What a flow reads of its text, as [`EventKind::main_text`].
    pub(super) fn main_text<'a>(&self, text: &'a str) -> &'a str {
        let new = self
            .fact_byte_range(MAIN_LINES_FACT, text)
            .or_else(|| self.fact_byte_range(UNFOLDED_LINES_FACT, text))
            .map_or(text, |new| &text[new]);
        if self.facts.contains_key(KIND_FACT) { salutation::strip(new) } else { new }
    }

    pub(super) fn fact_byte_range(&self, fact: &str, text: &str) -> Option<Range<usize>> {
        let lines = parse_range(self.facts.get(fact)?)?;
        let offset = |line: usize| -> usize { text.split_inclusive('\n').take(line).map(str::len).sum() };
        let start = offset(lines.start);
        let length = text[start..offset(lines.end)].trim_end().len();
        (length > 0).then_some(start..start + length)
    }
}

impl MessageMeta {
    /// Whether it arrived by email.
    #[must_use]
    pub fn is_email(&self) -> bool {
        self.facts.contains_key(KIND_FACT)
    }

    /// The characters of an email's text that are not folded; `None` if all are shown.
    #[must_use]
    pub fn unfolded_chars(&self) -> Option<Range<usize>> {
        parse_range(self.facts.get(UNFOLDED_CHARS_FACT)?)
    }
}

impl EventKind {
    /// The text of a message without an email's quotes and signature; `None` if nothing remains.
    #[must_use]
    pub fn unfolded_text(&self) -> Option<&str> {
        self.text_in_fact_range(&[UNFOLDED_CHARS_FACT])
    }

    /// The part of a message that the first of these facts names, or else all of it.
    fn text_in_fact_range(&self, facts: &[&str]) -> Option<&str> {
        let Self::Message { text, meta, .. } = self else { return None };
        let Some(chars) = facts.iter().find_map(|fact| parse_range(meta.as_deref()?.facts.get(*fact)?))
        else {
            return Some(text);
        };
        let offset = |count: usize| text.char_indices().nth(count).map_or(text.len(), |(at, _)| at);
        Some(&text[offset(chars.start)..offset(chars.end)]).filter(|new| !new.is_empty())
    }

    /// [`Self::unfolded_text`] without an email's salutation, sign-off and signature.
    #[must_use]
    pub fn main_text(&self) -> Option<&str> {
        let new = self.text_in_fact_range(&[MAIN_CHARS_FACT, UNFOLDED_CHARS_FACT])?;
        Some(if self.meta().is_some_and(|meta| meta.is_email()) { salutation::strip(new) } else { new })
    }
}
