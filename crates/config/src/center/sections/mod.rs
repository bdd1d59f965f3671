//! The sections of `center.toml`, one file each. A new section is a file and a field of [`Center`].

pub mod contacts;
pub mod crm_link;
pub mod flow;
pub mod integrations;
mod mask;
pub mod messaging;
pub mod privacy;
pub mod reports;
pub mod routing;
pub mod rule;
pub mod service;
pub mod staff;
pub mod storage;
pub mod tag;

use std::collections::BTreeMap;

use holdfast_base::types::AgentId;
use holdfast_text::masking::Pattern;

use self::flow::FlowsFormat;
use self::flow::steps::Flow;
use super::reader::Section;
use super::reader::formats::{named, nested};
use super::values::{ACTION_NAME_RULE, AGENT_NAME_RULE};

/// One version of the configuration. An interaction remembers the version that it began with.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Center {
    /// Counts up from 1 with every `holdfast apply`; 0 is the empty configuration.
    #[key(skip)]
    pub version: u64,
    /// The [storage level](crate::center::level) that all nodes understand; 0 without a configuration.
    #[key(skip)]
    pub level: u32,
    /// A part of the company. Staff see only the conversations and records of their units.
    #[key(named(), name = "unit")]
    pub units: BTreeMap<String, staff::unit::Unit>,
    /// Weekly opening hours, for services and flow conditions.
    #[key(named())]
    pub hours: BTreeMap<String, routing::hours::Hours>,
    /// A queue in which conversations wait for agents.
    #[key(named(), name = "queue")]
    pub queues: BTreeMap<String, routing::queue::Queue>,
    /// An entry point that customers choose. It sets the queue, greeting, timers and limits of their chats.
    #[key(named(), name = "service")]
    pub services: BTreeMap<String, service::Service>,
    /// The values for services that do not set these keys.
    #[key(nested::<service::features::FeatureKeys>())]
    pub service_defaults: Option<service::features::FeatureKeys>,
    /// An agent, supervisor or admin. The name of the table is the sign-in name, and may be an email address.
    #[key(named().with_name_rule(Some(AGENT_NAME_RULE)), name = "agent")]
    pub agents: BTreeMap<AgentId, staff::agent::Agent>,
    /// The agents that are bots, so that no decision has to scan thousands of people for them.
    #[key(skip)]
    pub bot_accounts: Vec<AgentId>,
    /// Two-step verification, password resets and notifications for staff.
    #[key(nested::<staff::accounts::AccountRules>())]
    pub accounts: Option<staff::accounts::AccountRules>,
    /// An API key for an integration or a deployment pipeline.
    #[key(named(), name = "key")]
    pub keys: BTreeMap<String, staff::api_key::ApiKey>,
    /// An OpenID Connect provider for single sign-on of staff.
    #[key(named())]
    pub sign_in: BTreeMap<String, staff::sign_in::SignIn>,
    /// Enables the chat API of Genesys Mobile Services (GMS). An empty table is enough.
    #[key(nested::<integrations::gms::Gms>())]
    pub gms: Option<integrations::gms::Gms>,
    /// The steps of a custom flow, in order. Each step has the keys of at most one action.
    #[key(FlowsFormat, name = "flow", read_last)]
    pub flows: BTreeMap<String, Flow>,
    /// A bot that answers customers during a flow step, from your articles or through an HTTP service.
    #[key(named(), name = "bot")]
    pub bots: BTreeMap<String, integrations::Bot>,
    /// A chat or embedding model behind an OpenAI-compatible API, for the answer bot and agent assist.
    #[key(named(), name = "model")]
    pub models: BTreeMap<String, integrations::Model>,
    /// How articles are searched, and the messages of the answer bot.
    #[key(nested::<integrations::KnowledgeSettings>())]
    pub knowledge: Option<integrations::KnowledgeSettings>,
    /// An endpoint that flow steps can call, or that receives the events of conversations.
    #[key(named(), name = "webhook")]
    pub webhooks: BTreeMap<String, integrations::Webhook>,
    /// An MCP server whose tools can be declared as actions.
    #[key(named())]
    pub mcp: BTreeMap<String, integrations::McpServer>,
    /// A request that reads or changes data in another system. Bots propose it, and agents run it.
    #[key(named().with_name_rule(Some(ACTION_NAME_RULE)), name = "action")]
    pub actions: BTreeMap<String, integrations::Action>,
    /// The SMTP server through which flow steps send transcripts.
    #[key(nested::<integrations::Mail>())]
    pub mail: Option<integrations::Mail>,
    /// A custom masking rule, which a service must list in `masks` or `bot_masks`. A table with the name of a
    /// built-in rule, such as `[mask.iban]`, accepts only `live`.
    #[key(named(), name = "mask")]
    pub masks: BTreeMap<String, Pattern>,
    /// How returning customers are recognized.
    #[key(nested::<contacts::Contacts>())]
    pub contacts: Option<contacts::Contacts>,
    /// Routing rules for all queues.
    #[key(nested::<routing::Routing>())]
    pub routing: Option<routing::Routing>,
    /// A skill that agents have and queues require, at a level from 1 to 5.
    #[key(named(), name = "skill")]
    pub skills: BTreeMap<String, routing::skill::Skill>,
    /// A shared folder for snoozed conversations. Each agent also has a personal one.
    #[key(named(), name = "workbin")]
    pub workbins: BTreeMap<String, routing::workbin::Workbin>,
    /// A tag that staff, flows and bots can set on conversations and contacts.
    #[key(named(), name = "tag")]
    pub tags: BTreeMap<String, tag::Tag>,
    /// A rule that tags, assigns or answers conversations automatically. All of its conditions must hold.
    #[key(rule::RulesFormat, name = "rule")]
    pub rules: rule::Rules,
    /// A link from the contact panel to another system.
    #[key(named(), name = "crm_link")]
    pub crm_links: BTreeMap<String, crm_link::CrmLink>,
    /// Settings of all channels and notifications. It overrides the process setting `messaging.public_url`.
    #[key(nested::<messaging::Messaging>())]
    pub messaging: Option<messaging::Messaging>,
    /// An account at a messaging provider. Its name is part of its conversations' IDs, so do not rename it.
    #[key(named(), name = "channel")]
    pub channels: BTreeMap<String, messaging::Channel>,
    /// The services that notify web and app customers who are away.
    #[key(nested::<messaging::Push>())]
    pub push: Option<messaging::Push>,
    /// Settings of historical reports.
    #[key(nested::<reports::Reports>())]
    pub reports: Option<reports::Reports>,
    /// Retention of contacts, agents' journals and the audit log.
    #[key(nested::<privacy::Privacy>())]
    pub privacy: Option<privacy::Privacy>,
    /// Completes an upgrade by raising the storage level. Add it when all nodes run this release and you will
    /// not roll back. A new installation does not need it.
    #[key(nested::<storage::Storage>())]
    pub storage: Option<storage::Storage>,
    /// On an edge, which has no secrets: what the nodes say about `push`.
    #[key(skip)]
    pub relayed_push: Option<messaging::PublicPush>,
    /// On an edge: the services for which the nodes can send resume emails.
    #[key(skip)]
    pub relayed_email: std::collections::BTreeSet<String>,
    /// What this node cannot use at the moment.
    #[key(skip)]
    pub suspended: SuspendedTables,
}

impl Center {
    /// The IANA name of the default time zone of reports.
    #[must_use]
    pub fn report_zone(&self) -> &str {
        self.reports.as_ref().map_or("UTC", |reports| &reports.zone)
    }
}

/// Tables whose secret files this node cannot read. They are not removed, so their deliveries wait.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SuspendedTables {
    pub(super) channels: BTreeMap<String, messaging::Channel>,
    pub(super) webhooks: BTreeMap<String, integrations::Webhook>,
}
