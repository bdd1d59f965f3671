//! Queries that span several sections.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use holdfast_base::types::{AgentId, synthetic};
use holdfast_text::masking::{self, Masks};
use holdfast_text::normalize::fold_name;

use super::sections::Center;
use super::sections::contacts::Contacts;
use super::sections::flow::steps::{Flow, StepAction};
use super::sections::flow::{answers, survey};
use super::sections::integrations::{Bot, BotProtocol, Subscription};
use super::sections::messaging::{Channel, DeriveVapidKey, PublicPush, Push};
use super::sections::routing::deadlines::ReplyDeadlines;
use super::sections::routing::hours::Hours;
use super::sections::service::Service;
use super::sections::staff::agent::Agent;
use super::sections::staff::roles::StaffRole;
use super::sections::staff::sign_in::{PasswordAccess, SsoUser};

const DEFAULT_BOT_MASKS: [&str; 2] = ["email", "phone"];

/// Finds a name that a user typed: exactly, or else ignoring case and surrounding whitespace.
pub fn find_by_typed_name<'a, T>(all: &'a BTreeMap<String, T>, typed: &str) -> Option<(&'a String, &'a T)> {
    all.get_key_value(typed).or_else(|| all.get_key_value(&fold_name(typed)))
}

impl Center {
    /// What the public API may know about push, on a node or an edge.
    #[must_use]
    pub fn public_push(&self, derive: DeriveVapidKey) -> PublicPush {
        let Some(Push { web, fcm, apns, custom }) = &self.push else {
            return self.relayed_push.clone().unwrap_or_default();
        };
        let services = [
            ("web", web.is_some()),
            ("fcm", fcm.is_some()),
            ("apns", apns.is_some()),
            ("custom", custom.is_some()),
        ];
        PublicPush {
            services: services.iter().filter(|(_, is_set)| *is_set).map(|(name, _)| (*name).into()).collect(),
            web_push_hosts: web.as_ref().map(|web| web.hosts.clone()).unwrap_or_default(),
            vapid_key: web.as_ref().and_then(|web| derive(&web.key)),
        }
    }

    /// A channel, even if this node cannot read its secrets. Use it for rules, and `channels` for requests.
    #[must_use]
    pub fn configured_channel(&self, name: &str) -> Option<&Channel> {
        self.channels.get(name).or_else(|| self.suspended.channels.get(name))
    }

    /// The `phone_region` of `[contacts]` and of every service, with `None` if one of them has none.
    #[must_use]
    pub fn phone_regions(&self) -> BTreeSet<Option<&str>> {
        let of_services = self.services.values().map(|service| service.phone_region.as_deref());
        of_services.chain([self.contact_rules().phone_region.as_deref()]).collect()
    }

    /// Whether a service has `resume_email` without `leave_message`. Its emails list all unread messages.
    #[must_use]
    pub fn is_resume_only(&self, service: &Service) -> bool {
        service.asynchronous.resume_email && !self.features(service).leave_message
    }

    /// Whether a service sends no email to web customers, because it requires links and there is no public URL.
    #[must_use]
    pub fn lacks_resume_links(&self, service: &Service) -> bool {
        self.public_url().is_none() && self.is_resume_only(service)
    }

    /// All channels, even those whose secrets this node cannot read.
    pub fn configured_channels(&self) -> impl Iterator<Item = (&String, &Channel)> {
        self.channels.iter().chain(&self.suspended.channels)
    }

    /// The webhooks that receive events, even those whose secrets this node cannot read.
    pub fn subscriptions(&self) -> impl Iterator<Item = (&String, &Subscription)> {
        let all = self.webhooks.iter().chain(&self.suspended.webhooks);
        all.filter_map(|(name, webhook)| Some((name, webhook.subscription.as_ref()?)))
    }

    /// The events that a webhook receives; `None` if it is unknown or only flows call it.
    #[must_use]
    pub fn subscription(&self, name: &str) -> Option<&Subscription> {
        self.webhooks.get(name).or_else(|| self.suspended.webhooks.get(name))?.subscription.as_ref()
    }

    /// The start of the URLs that providers and customers get.
    #[must_use]
    pub fn public_url(&self) -> Option<&str> {
        self.messaging.as_ref().map(|messaging| messaging.public_url.as_str())
    }

    /// Whether a reply in this service can be emailed. Without a public URL, the email has no links.
    #[must_use]
    pub fn can_email(&self, service: &str) -> bool {
        self.relayed_email.contains(service)
            || self.services.get(service).is_some_and(|it| self.web_mail(it).is_some())
    }

    /// Whether any channel receives email.
    #[must_use]
    pub fn has_mailbox(&self) -> bool {
        self.configured_channels().any(|(_, channel)| channel.mailbox().is_some())
    }

    /// A configured or built-in flow, with its name.
    #[must_use]
    pub fn flow(&self, name: &str) -> Option<(&str, &Flow)> {
        if name == survey::FLOW_NAME {
            return Some((survey::FLOW_NAME, survey::flow()));
        }
        if name == answers::FLOW_NAME {
            return Some((answers::FLOW_NAME, answers::flow()));
        }
        self.flows.get_key_value(name).map(|(name, flow)| (name.as_str(), flow))
    }

    /// A service's custom flow, with its name.
    #[must_use]
    pub fn flow_of(&self, service: &Service) -> Option<(&str, &Flow)> {
        self.flow(service.flow.as_ref()?)
    }

    /// The service's custom flow, unless the built-in flow runs the chat because it has only steps after it.
    pub fn chat_flow_of(&self, service: &Service) -> Option<(&str, &Flow)> {
        self.flow_of(service).filter(|(_, flow)| !flow.is_after_chat(0))
    }

    /// A configured bot, or the default one of the service's `answer_bot`.
    #[must_use]
    pub fn bot(&self, name: &str, service: &Service) -> Option<&Bot> {
        match self.bots.get(name) {
            None if service.answer_bot && name == answers::BOT_NAME => Some(answers::bot()),
            configured => configured,
        }
    }

    /// Whether a bot answers a service's customers from its public articles, which they may then also search.
    #[must_use]
    pub fn answers_from_articles(&self, service: &Service) -> bool {
        let mut steps = self.flow_of(service).into_iter().flat_map(|(_, flow)| &flow.steps);
        let reads_articles = |name: &str| {
            self.bots.get(name).is_some_and(|bot| matches!(bot.protocol, BotProtocol::Knowledge(_)))
        };
        service.answer_bot
            || steps.any(|step| matches!(&step.verb, StepAction::Bot(name) if reads_articles(name)))
    }

    /// A service's opening hours.
    #[must_use]
    pub fn hours_of(&self, service: &Service) -> Option<&Hours> {
        self.hours.get(service.hours.as_ref()?)
    }

    /// Whether the holder of a link to a closed chat can answer in a new, unverified one.
    #[must_use]
    pub fn can_continue(&self, service: &Service) -> bool {
        service.anonymous && self.features(service).has_inbox
    }

    /// Whether staff can write to an address that has never written.
    #[must_use]
    pub fn can_start_outbound(&self, channel: &crate::center::messaging::Channel) -> bool {
        let has_inbox = self.services.get(&channel.service).is_some_and(|it| self.features(it).has_inbox);
        channel.kind().can_start() || has_inbox && channel.mailbox().is_some()
    }

    /// An action, if it is available in the unit.
    #[must_use]
    pub fn action(&self, name: &str, unit: &str) -> Option<&super::integrations::Action> {
        self.actions.get(name).filter(|action| action.units.iter().any(|own| own == unit))
    }

    /// Whether a signed identity opens the customer's current conversation of a service.
    #[must_use]
    pub fn resumes_by_identity(&self, service: &Service) -> bool {
        self.feature_keys(service).resume_by_identity == Some(true)
    }

    /// Whether an agent who is no supervisor may pull conversations from a queue.
    #[must_use]
    pub fn allows_pull(&self, agent: &AgentId, queue: &str) -> bool {
        self.queues.get(queue).is_some_and(|queue| queue.pull)
            && self
                .agents
                .get(agent)
                .is_some_and(|known| known.served_queues().iter().any(|own| own == queue))
    }

    /// The names of the units, without those of test conversations.
    #[must_use]
    pub fn real_units(&self) -> Vec<String> {
        self.units.keys().filter(|unit| !synthetic::is_test_name(unit)).cloned().collect()
    }

    /// The unit of a queue or service.
    #[must_use]
    pub fn unit_of_entry(&self, section: &str, name: &str) -> Option<&str> {
        match section {
            "queue" => self.queues.get(name).map(|queue| queue.unit.as_str()),
            "service" => self.services.get(name).map(|service| service.unit.as_str()),
            _ => None,
        }
    }

    /// Whether a drill has added this agent, who can see only its test conversations.
    #[must_use]
    pub fn is_drill_agent(&self, name: &str) -> bool {
        synthetic::is_drill_entry("agent", name, None)
            && self.units.get(synthetic::DRILL_NAME).is_some_and(|unit| unit.reads.is_empty())
            && self.agents.get(&AgentId(name.to_owned())).is_some_and(|agent| {
                agent.roles == [super::StaffRole::Agent] && agent.units == [synthetic::DRILL_NAME]
            })
    }

    /// Whether human agents read all conversations of their units.
    #[must_use]
    pub fn has_team_reading(&self) -> bool {
        self.privacy.as_ref().is_some_and(|privacy| privacy.team_reading)
    }

    /// Whether a service of the unit has the inbox.
    #[must_use]
    pub fn unit_has_inbox(&self, unit: &str) -> bool {
        self.services.values().any(|service| service.unit == unit && self.features(service).has_inbox)
    }

    /// The queue whose agents see an unattended conversation. `None` means the whole unit, which no longer has
    /// its queue or assignee.
    #[must_use]
    pub fn team_queue<'a>(
        &self,
        unit: &str,
        queue: Option<&'a str>,
        assignee: Option<&AgentId>,
    ) -> Option<&'a str> {
        let is_in_unit =
            |id: &AgentId| self.agents.get(id).is_some_and(|agent| agent.units.iter().any(|own| own == unit));
        let exists = self.queues.get(queue?).is_some_and(|queue| queue.unit == unit);
        queue.filter(|_| exists && assignee.is_none_or(is_in_unit))
    }

    /// Finds an agent by a name that a user typed, as [`find_by_typed_name`] does.
    #[must_use]
    pub fn agent(&self, typed: &str) -> Option<(&AgentId, &Agent)> {
        let exactly = self.agents.get_key_value(&AgentId(typed.to_owned()));
        exactly.or_else(|| self.agents.get_key_value(&AgentId(fold_name(typed))))
    }

    /// Derives [`Self::bot_accounts`] from the agents.
    pub fn list_bot_accounts(&mut self) {
        let bots = self.agents.iter().filter(|(_, agent)| agent.is_bot);
        self.bot_accounts = bots.map(|(name, _)| name.clone()).collect();
    }

    /// Adds the agents who are known only through single sign-on. An `[agent.NAME]` table takes precedence.
    #[must_use]
    pub fn with_sso_users(&self, users: &BTreeMap<AgentId, SsoUser>) -> Self {
        let mut center = self.clone();
        for (name, user) in users {
            if !center.agents.contains_key(name)
                && let Some(agent) = user.to_agent(self)
            {
                center.agents.insert(name.clone(), agent);
            }
        }
        center
    }

    /// Whether this agent may sign in with a password.
    #[must_use]
    pub fn allows_password(&self, agent: &Agent) -> bool {
        let only_admins = self.sign_in.values().any(|provider| provider.passwords == PasswordAccess::Admins);
        !agent.password.is_empty()
            && !agent.disabled
            && (!only_admins || agent.is_bot || agent.roles.contains(&StaffRole::Admin))
    }

    /// The masks that a service applies before storage.
    #[must_use]
    pub fn masks_of(&self, service: &Service) -> Masks {
        Masks::new(names_or_default(service.masks.as_deref(), &masking::DEFAULT_RULES), |name| {
            self.masks.get(name)
        })
    }

    /// The additional masks for what a service sends to bots.
    #[must_use]
    pub fn bot_masks_of(&self, service: &Service) -> Masks {
        Masks::new(names_or_default(service.bot_masks.as_deref(), &DEFAULT_BOT_MASKS), |name| {
            self.masks.get(name)
        })
    }

    /// The `[contacts]` table, or its defaults.
    #[must_use]
    pub fn contact_rules(&self) -> &Contacts {
        static DEFAULT: LazyLock<Contacts> = LazyLock::new(Contacts::default);
        self.contacts.as_ref().unwrap_or(&DEFAULT)
    }

    /// The reply deadlines of a service's conversation in a queue.
    #[must_use]
    pub fn reply_deadlines(&self, service: &Service, queue: &str) -> ReplyDeadlines {
        self.queues.get(queue).map_or(service.deadlines, |queue| queue.deadlines.or(service.deadlines))
    }

    pub(super) fn uses_mask(&self, name: &str) -> bool {
        self.services.values().any(|service| {
            names_or_default(service.masks.as_deref(), &masking::DEFAULT_RULES).contains(&name)
                || names_or_default(service.bot_masks.as_deref(), &[]).contains(&name)
        })
    }
}

fn names_or_default<'a>(configured: Option<&'a [String]>, default: &[&'a str]) -> Vec<&'a str> {
    configured.map_or_else(|| default.to_vec(), |names| names.iter().map(String::as_str).collect())
}

impl SsoUser {
    /// The agent that this person's groups amount to; `None` if none of them is configured.
    #[must_use]
    pub fn to_agent(&self, center: &Center) -> Option<Agent> {
        center.sign_in.get(&self.provider)?.agent_for(self)
    }
}
