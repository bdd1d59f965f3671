//! The envelope of an email as JSON. The HTML has a route of its own.

use holdfast_domain::session::email::split_addresses;
use holdfast_domain::session::event::Envelope;
use serde::Serialize;
use utoipa::ToSchema;

use crate::enums::HtmlOmittedJson;

/// The headers of an email.
#[derive(Serialize, ToSchema)]
#[schema(as = EmailEnvelope)]
pub(super) struct EnvelopeJson<'a> {
    from: &'a str,
    /// The sender's display name; may be empty.
    from_name: &'a str,
    to: Vec<&'a str>,
    cc: Vec<&'a str>,
    bcc: Vec<&'a str>,
    subject: &'a str,
    /// The Markdown below an outgoing email; empty if it has no signature.
    signature: &'a str,
    /// Whether an outgoing email quotes the history.
    quote: bool,
    /// The number of the email's events, which are consecutive and start with this one.
    parts: u32,
    /// Whether its HTML is stored.
    html: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    html_omitted: Option<HtmlOmittedJson>,
}

impl<'a> From<&'a Envelope> for EnvelopeJson<'a> {
    fn from(envelope: &'a Envelope) -> Self {
        Self {
            from: &envelope.from,
            from_name: &envelope.from_name,
            to: split_addresses(&envelope.to).collect(),
            cc: split_addresses(&envelope.cc).collect(),
            bcc: split_addresses(&envelope.bcc).collect(),
            subject: &envelope.subject,
            signature: &envelope.signature,
            quote: envelope.quotes_history,
            parts: envelope.part_count,
            html: envelope.html.is_some(),
            html_omitted: envelope.html_omitted.map(Into::into),
        }
    }
}
