//! The request fields that name a template, and the socket operations on one message.

use holdfast_base::types::Seq;
use holdfast_domain::session::content::{RichPart, Template};
use holdfast_domain::session::input::Act;
use holdfast_text::email;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{ActBody, ParsedAct};
use crate::errors::Problem;

/// Parses `template` and `values`. `has_content` is whether the request also has a text or other content.
pub fn parse_template(
    key: Option<String>,
    values: Option<Vec<String>>,
    has_content: bool,
) -> Result<Option<Box<RichPart>>, Problem> {
    match key {
        None if values.is_some() => Err(Problem::malformed("values", "`values` requires `template`.")),
        None => Ok(None),
        Some(_) if has_content => Err(Problem::malformed(
            "template",
            "A template has its own text, so it cannot be combined with `text`, `content` or `answer`.",
        )),
        Some(key) => {
            let values = values.unwrap_or_default();
            Ok(Some(Box::new(RichPart::Template(Template { key, values, ..Template::default() }))))
        }
    }
}

/// Send a failed message to the channel again.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Resend {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The `seq` of the message.
    pub seq: u64,
}

impl ActBody for Resend {
    fn into_act(self) -> ParsedAct {
        ParsedAct { id: self.id, after: None, act: Ok(Act::Resend { seq: Seq(self.seq) }) }
    }
}

/// Retract one of your own messages, or undo a snooze.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Retract {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The `seq` of the message.
    pub seq: u64,
}

impl ActBody for Retract {
    fn into_act(self) -> ParsedAct {
        ParsedAct { id: self.id, after: None, act: Ok(Act::Retract { seq: Seq(self.seq) }) }
    }
}

/// Parses one email address, which may be written as `Ann <ann@example.com>`.
pub fn parse_email_address<'a>(field: &'static str, input: &'a str) -> Result<&'a str, Problem> {
    let address = email::bare_address(input);
    let has_domain = address.parse::<lettre::Address>().is_ok_and(|it| it.domain().contains('.'));
    // With several addresses, all but the last would be taken for its name.
    let is_single = input.matches('@').count() == input.matches(address).count();
    if has_domain && is_single && email::is_recipient(address) && !address.contains(['[', ':']) {
        Ok(address)
    } else {
        Err(Problem::malformed(field, "Enter an email address such as ann@example.com."))
    }
}

/// Parses `cc` into the list that a conversation stores.
pub fn parse_cc(input: &[String]) -> Result<String, Problem> {
    if input.len() > holdfast_domain::session::email::CC_ADDRESSES_MAX {
        return Err(Problem::malformed("cc", "`cc` must have at most 10 addresses."));
    }
    Ok(input.iter().map(|it| parse_email_address("cc", it)).collect::<Result<Vec<_>, _>>()?.join(", "))
}
