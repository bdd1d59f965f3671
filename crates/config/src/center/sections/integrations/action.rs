//! `[action.NAME]`: a request to another system that bots propose and agents run. `[mcp.NAME]`: an MCP server
//! that receives such requests.

use std::collections::BTreeMap;

use holdfast_base::codec::Row;
use holdfast_base::limits;
use holdfast_text::normalize::did_you_mean;
use serde_json::{Map as Object, Value};

use super::credentials::{CREDENTIAL_BYTES_MAX, endpoint, secret_token};
use super::parameters::{Parameters, ParametersFormat};
use crate::center::reader::formats::{
    Choice, Duration, List, Localized, Map, NonEmpty, Reference, SECOND_MS, TITLE, Text,
};
use crate::center::reader::{Section, Table};
use crate::center::templates::{TemplateError, arguments};
use crate::center::values::{Secret, TranslatedText};

/// Names that mean something else to a bot.
const RESERVED_NAMES: [&str; 2] = ["unknown", "search_articles"];

const EFFECTS: &[(&str, ActionEffect)] =
    &[("write", ActionEffect::Write), ("idempotent", ActionEffect::Idempotent), ("read", ActionEffect::Read)];

const SOURCES: &[(&str, BindSource)] = &[
    ("identity", BindSource::Identity),
    ("contact_id", BindSource::ContactId),
    ("proven.email", BindSource::VerifiedEmail),
    ("proven.phone", BindSource::VerifiedPhone),
    ("proven.customer", BindSource::VerifiedCustomer),
];

/// A declared action. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Action {
    /// The name that staff see. By default the name of the table.
    #[key(TITLE, fallback = table.input.name.to_owned(), group = Basics)]
    pub title: String,
    /// What it does. Models choose an action by this text, and agents read it.
    #[key(Text(limits::SERVICE_TEXT_BYTES), required)]
    pub description: String,
    /// The webhook that receives the request. Set either this or `mcp`.
    #[key(Reference("webhook"), group = Basics)]
    pub webhook: Option<String>,
    /// The MCP server that receives the request.
    #[key(Reference("mcp"), group = Basics)]
    pub mcp: Option<String>,
    /// The name of the tool at the `mcp` server. By default the name of the table.
    #[key(TITLE)]
    pub tool: Option<String>,
    /// The units in whose conversations it is available.
    #[key(NonEmpty(List(Reference("unit")), "must list units, such as [\"shop\"]"), required)]
    pub units: Vec<String>,
    /// The JSON Schema of the arguments, as JSON text. Only the arguments in its `properties` are accepted. By
    /// default there are none.
    #[key(ParametersFormat, group = Basics)]
    pub parameters: Parameters,
    /// Arguments that come from the verified customer, such as `{ customer = "identity" }`. Nobody can set
    /// them, and bots do not see them.
    #[key(Map(Choice(SOURCES)), group = Basics)]
    pub bind: BTreeMap<String, BindSource>,
    /// A `write` is sent at most once. An `idempotent` one is retried under the same ID, so its receiver must
    /// deduplicate. A `read` changes nothing.
    #[key(Choice(EFFECTS), group = Basics)]
    pub effect: ActionEffect,
    /// The question that the customer must confirm when a bot proposes the action: a template with `args`, such
    /// as `Refund {{ args.amount }}?`.
    #[key(Localized(limits::SERVICE_TEXT_BYTES), group = Basics)]
    pub confirm: Option<TranslatedText>,
    /// A condition on `args`, such as `args.amount > 50`. If it holds or cannot be evaluated, a person must
    /// approve the bot's proposal.
    #[key(Text(limits::SERVICE_TEXT_BYTES), group = Basics)]
    pub approve_if: Option<String>,
    /// Deadline for the response, including retries.
    #[key(Duration(SECOND_MS..=300 * SECOND_MS), default = 30 * SECOND_MS)]
    pub within: u64,
}

/// An MCP server with the Streamable HTTP transport.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct McpServer {
    /// The URL of its MCP endpoint.
    #[key(endpoint(), required)]
    pub url: Secret,
    /// The bearer token, if the server needs one.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), group = Basics)]
    pub key: Secret,
}

/// What a request does at its receiver.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub enum ActionEffect {
    #[default]
    #[store(0)] Write,
    /// A write whose receiver ignores a duplicate ID.
    #[store(1)] Idempotent,
    #[store(2)] Read,
}

/// The source of a bound argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BindSource {
    /// The subject of a signed identity.
    Identity,
    /// The contact, if the link to it is verified.
    ContactId,
    /// A signed claim, or the verified sender of an email.
    VerifiedEmail,
    /// A signed claim, or the number that a provider reports.
    VerifiedPhone,
    /// A signed claim.
    VerifiedCustomer,
}

fn name_of<T: PartialEq>(words: &[(&'static str, T)], value: &T) -> &'static str {
    words.iter().find(|(_, known)| known == value).map_or("", |(word, _)| word)
}

impl ActionEffect {
    /// Its name in the configuration and the API.
    #[must_use]
    pub fn name(self) -> &'static str {
        name_of(EFFECTS, &self)
    }

    /// Whether it changes anything.
    #[must_use]
    pub const fn is_write(self) -> bool {
        !matches!(self, Self::Read)
    }

    /// Whether a request that may have arrived can be sent again.
    #[must_use]
    pub const fn may_resend(self) -> bool {
        !matches!(self, Self::Write)
    }
}

impl BindSource {
    /// Its name in the configuration.
    #[must_use]
    pub fn name(self) -> &'static str {
        name_of(SOURCES, &self)
    }
}

impl Action {
    fn validate(&mut self, table: &mut Table<'_>) {
        if RESERVED_NAMES.contains(&table.input.name) {
            table.input.error("is a reserved name; choose another");
        }
        if table.has("webhook") == table.has("mcp") {
            table.input.error("must have either `webhook` or `mcp`");
        } else if self.tool.is_some() && !table.has("mcp") {
            table.input_at("tool").error("requires `mcp`");
        }
        self.bind.keys().for_each(|name| self.parameters.remove(name));
        let questions = self.confirm.iter().flat_map(|label| label.0.values()).map(|text| ("confirm", text));
        for (key, source) in questions.chain(self.approve_if.iter().map(|source| ("approve_if", source))) {
            let mut input = table.input_at(key);
            let used = arguments::check(source, key == "approve_if", &mut input.findings.template_budget);
            let known = || self.parameters.names();
            match used.map(|used| used.into_iter().find(|name| known().all(|known| known != name))) {
                Ok(None) => {}
                Ok(Some(name)) if self.bind.contains_key(&name) => {
                    input.error(format!("cannot use `args.{name}`, because it is bound"));
                }
                Ok(Some(name)) => {
                    input.error(format!(
                        "`{name}` is not a property in `parameters`{}",
                        did_you_mean(&name, known())
                    ));
                }
                Err(error) => input.error(error.to_string()),
            }
        }
    }

    /// The name of its webhook or MCP server.
    #[must_use]
    pub fn receiver(&self) -> &str {
        self.webhook.as_deref().or(self.mcp.as_deref()).unwrap_or_default()
    }

    /// Changes with any key that affects what is sent, or who must agree. All nodes and releases compute the
    /// same value.
    #[must_use]
    pub fn fingerprint(&self) -> u64 {
        let bind: Vec<_> = self.bind.iter().map(|(name, source)| (name, source.name())).collect();
        let receiver = (&self.webhook, &self.mcp, &self.tool, self.effect.name());
        let consent = (self.confirm.as_ref().map(|label| &label.0), &self.approve_if);
        let keys = serde_json::json!([receiver, self.parameters.text(), bind, consent]);
        xxhash_rust::xxh3::xxh3_64(keys.to_string().as_bytes())
    }

    /// Parses and validates a proposer's arguments.
    ///
    /// # Errors
    /// The mistake, without any of the values.
    pub fn check_arguments(&self, json: &str) -> Result<Object<String, Value>, String> {
        let arguments = super::parse_arguments(json)?;
        match self.bind.keys().find(|name| arguments.contains_key(*name)) {
            Some(name) => Err(format!("`{name}` is supplied by the system; omit it")),
            None => self.parameters.check(&arguments).map(|()| arguments),
        }
    }

    /// The question to the customer, in their language; `None` if the action needs no confirmation.
    #[must_use]
    pub fn render_confirmation(
        &self,
        arguments: &Object<String, Value>,
        language: &str,
    ) -> Option<Result<String, TemplateError>> {
        Some(arguments::render(self.confirm.as_ref()?.text([language]), arguments))
    }

    /// Whether `approve_if` holds, or cannot be evaluated.
    #[must_use]
    pub fn needs_approval(&self, arguments: &Object<String, Value>) -> bool {
        self.approve_if
            .as_ref()
            .is_some_and(|condition| arguments::evaluate(condition, arguments) != Ok(false))
    }
}
