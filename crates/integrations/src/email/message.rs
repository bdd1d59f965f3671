//! Formats a transcript email. It has no words other than the flow's and the conversation's, so it is in the
//! customer's language.

use std::fmt::Write as _;

use holdfast_base::types::Role;
use holdfast_domain::session::outbound::TranscriptEmail;
use jiff::Timestamp;
use lettre::Address;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Mailbox, Message, MessageBuilder};

use super::server::punycode_domain;
use crate::{Failure, transcript};

pub(super) fn build(id: &str, from: Mailbox, email: &TranscriptEmail) -> Result<Message, Failure> {
    headers(id, from, email)?
        .body(body(email))
        .map_err(|error| Failure::InvalidRequest(format!("cannot build the email: {error}")))
}

/// `id` becomes the `Message-ID`, by which most mailboxes recognize a duplicate.
pub(super) fn headers(id: &str, from: Mailbox, email: &TranscriptEmail) -> Result<MessageBuilder, Failure> {
    let builder = addressed(id, from, &email.to, &email.subject)?;
    Ok(builder.header(ContentType::TEXT_PLAIN).raw_header(auto_submitted_header("auto-generated")))
}

/// Suppresses out-of-office replies (RFC 3834).
pub(super) fn auto_submitted_header(kind: &str) -> HeaderValue {
    HeaderValue::new(HeaderName::new_from_ascii_str("Auto-Submitted"), kind.to_owned())
}

/// A reply token as an entry of `References`, where it survives if the provider replaces the `Message-ID`.
pub(super) fn token_reference(token: &str, from: &Mailbox) -> String {
    format!("<{token}.r@{}>", punycode_domain(from.email.domain()))
}

pub(super) fn addressed(id: &str, from: Mailbox, to: &str, subject: &str) -> Result<MessageBuilder, Failure> {
    let to = to.trim();
    let to = to
        .parse::<Mailbox>()
        .or_else(|_| to.parse::<Address>().map(Mailbox::from))
        .map_err(|_| Failure::invalid_request("the recipient is not a valid email address"))?;
    // The subject can contain customer input, and a header must be one line.
    let subject = subject.split_whitespace().collect::<Vec<_>>().join(" ");
    Ok(Message::builder()
        .message_id(Some(format!("<{id}@{}>", punycode_domain(from.email.domain()))))
        .from(with_ascii_domain(from))
        .to(with_ascii_domain(to))
        .subject(subject))
}

/// An internationalized domain in Punycode needs no SMTPUTF8, which many servers lack.
pub(super) fn with_ascii_domain(mut mailbox: Mailbox) -> Mailbox {
    if !mailbox.email.domain().is_ascii()
        && let Ok(address) = Address::new(mailbox.email.user(), punycode_domain(mailbox.email.domain()))
    {
        mailbox.email = address;
    }
    mailbox
}

/// The flow's text, then the transcript under a heading for each day.
pub(super) fn body(email: &TranscriptEmail) -> String {
    let mut text = String::new();
    if !email.intro.trim().is_empty() {
        let _ = write!(text, "{}\n\n", email.intro.trim());
    }
    let mut current_day = String::new();
    for entry in &email.transcript {
        let at = Timestamp::from_millisecond(entry.at.0.cast_signed()).unwrap_or_default();
        let day = at.strftime("%Y-%m-%d").to_string();
        if day != current_day {
            let _ = writeln!(text, "{day} (UTC)");
            current_day = day;
        }
        let is_named = !entry.nick.is_empty() && entry.role != Role::Flow;
        let author = if is_named { format!("{}: ", entry.nick) } else { String::new() };
        let lines = transcript::plain_text(entry).replace('\n', "\n       ");
        let _ = writeln!(text, "{}  {author}{lines}", at.strftime("%H:%M"));
    }
    text
}
