//! The steps of a channel's set-up, for the console and `holdfast channel try`: the check, the webhook settings,
//! the approved templates and the test message.

mod exchange;

use std::collections::BTreeSet;
use std::time::Duration;

use holdfast_api_types::errors::Code;
use holdfast_config::center::messaging::ChannelKind;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

pub use self::exchange::{TestProgress, TestRequest, test_phrase};
use super::{Account, Channels};
use crate::http_client::{self, LazyClient};

/// The request that tests whether a webhook URL reaches its channel.
pub const PROBE_BODY: &str = r#"{"holdfast":"probe"}"#;
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);
const PROBE_RESPONSE_BYTES_MAX: usize = 8_192;
static PROBE_CLIENT: LazyClient = LazyClient::new(|builder| builder.timeout(PROBE_TIMEOUT));

/// The state of a channel's account, and what the operator must enter at the provider.
#[derive(Deserialize, Serialize)]
pub struct AccountCheck {
    /// Whether the provider accepted the credentials.
    pub is_usable: bool,
    /// Each step's description, and its fix if it failed.
    pub findings: Vec<(String, Option<String>)>,
    /// `None` for a channel without webhooks.
    pub webhook: Option<WebhookSetup>,
    /// The name, language and text of each approved template.
    pub templates: Vec<(String, String, String)>,
    /// The approved templates that need further keys.
    pub further_templates: Vec<TemplateDetails>,
    /// Whether the provider sends receipts.
    pub receipts: bool,
    /// Whether some customers are forwarded to another system.
    pub is_shared: bool,
}

/// The name, language and text of a template, the names of its values, and the kind of its header's file.
pub type TemplateDetails = ((String, String, String), Vec<String>, Option<String>);

/// The webhook settings for the provider.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = ChannelWebhook)]
pub struct WebhookSetup {
    /// Exactly as it must be entered.
    pub url: String,
    /// The token of the provider's URL challenge.
    #[schema(required)]
    pub verify_token: Option<String>,
    /// The fields to subscribe to.
    pub fields: Vec<String>,
    /// Where to enter them.
    pub instructions: String,
}

/// An approved template, with the keys of `[channel.NAME.template.KEY]`.
#[derive(Serialize, ToSchema)]
#[schema(as = ApprovedChannelTemplate)]
pub struct TemplateTable {
    /// The proposed name of the table.
    pub key: String,
    pub name: String,
    pub language: String,
    pub text: String,
    pub parameters: Vec<String>,
    /// The kind of file in its header, which then requires `header_url`.
    #[schema(required)]
    pub header: Option<String>,
}

impl Channels {
    /// What is known about an account without contacting the provider.
    pub fn offline_check(&self, account: &Account) -> AccountCheck {
        let setup = account.adapter.setup(&self.adapter_context(account));
        let has_webhook = account.config.kind() != ChannelKind::Smpp && !setup.webhook_url.is_empty();
        AccountCheck {
            is_usable: false,
            findings: Vec::new(),
            webhook: has_webhook.then(|| WebhookSetup {
                url: setup.webhook_url,
                verify_token: setup.verify_token,
                fields: setup.webhook_fields.into_iter().map(str::to_owned).collect(),
                instructions: setup.instructions,
            }),
            templates: Vec::new(),
            further_templates: Vec::new(),
            receipts: account.provider.has_receipts,
            is_shared: account.config.share < 100,
        }
    }

    /// Checks an account at its provider, optionally after registering it.
    pub async fn inspect_account(&self, account: &Account, register: bool) -> AccountCheck {
        let mut findings = Vec::new();
        if register {
            findings.push(self.register_webhook(account).await);
        }
        let (report, error) = self.check_credentials(account).await;
        findings.extend(report.findings);
        let templates = report
            .templates
            .into_iter()
            .map(|it| ((it.name, it.language, it.text), it.parameter_names, it.header_kind));
        let (plain, further_templates): (Vec<_>, _) =
            templates.partition(|(_, parameters, header)| parameters.is_empty() && header.is_none());
        AccountCheck {
            is_usable: error.is_none(),
            findings: findings.into_iter().map(|finding| (finding.text, finding.fix)).collect(),
            templates: plain.into_iter().map(|(template, _, _)| template).collect(),
            further_templates,
            ..self.offline_check(account)
        }
    }
}

impl AccountCheck {
    /// Adds a finding on whether the webhook URL reaches the channel from this process.
    pub async fn probe_webhook(&mut self) {
        let Some(webhook) = &self.webhook else { return };
        let fix = "Set `messaging.public_url` to the public listener's URL, with a valid certificate, and let \
                   your proxy forward /channels/ to that listener.";
        let finding = match probe(&webhook.url).await {
            Ok(()) => ("The webhook URL reaches this channel.".to_owned(), None),
            Err(cause) => (
                format!("The webhook URL does not reach this channel from this machine: {cause}"),
                Some(fix.to_owned()),
            ),
        };
        self.findings.push(finding);
    }

    /// A template that is approved in several languages gets one table for each.
    pub fn template_tables(&self) -> Vec<TemplateTable> {
        let mut tables = Vec::new();
        let mut keys = BTreeSet::new();
        let plain = self.templates.iter().map(|template| (template.clone(), Vec::new(), None));
        for ((name, language, text), parameters, header) in plain.chain(self.further_templates.clone()) {
            let short = table_name(&name);
            let key =
                if keys.insert(short.clone()) { short } else { format!("{short}-{}", table_name(&language)) };
            tables.push(TemplateTable { key, name, language, text, parameters, header });
        }
        tables
    }
}

/// Providers allow names that a table may not have. The result leaves room for a language.
fn table_name(name: &str) -> String {
    let allowed = |c: char| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' };
    name.chars().map(allowed).take(56).collect()
}

/// Posts an unsigned request, which only a Holdfast that knows the channel rejects as `signature_bad`.
async fn probe(url: &str) -> Result<(), String> {
    let request = PROBE_CLIENT.get().map_err(|error| error.to_string())?.post(url).body(PROBE_BODY);
    let mut response = request.send().await.map_err(http_client::describe_error)?;
    let mut body: Vec<u8> = Vec::new();
    while body.len() < PROBE_RESPONSE_BYTES_MAX {
        let Some(chunk) = response.chunk().await.map_err(http_client::describe_error)? else { break };
        body.extend_from_slice(&chunk);
    }
    let problem: serde_json::Value = serde_json::from_slice(&body).unwrap_or_default();
    if problem["code"] == Code::SignatureBad.spec().code {
        Ok(())
    } else {
        Err(format!("it responded with {}, and did not check the signature.", response.status()))
    }
}
