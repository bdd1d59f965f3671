//! The switches that are on unless a configuration says otherwise.
//!
//! All nodes must agree on them, and the previous release reads an absent key as off. So they are off until
//! the storage level is raised, and the raise [writes that choice](pin_defaults) into the text.

use toml_edit::{DocumentMut, Item, Value};

use super::level::FLOOR;
use super::parse::{Source, read};
use super::reader::Origin;
use super::sections::Center;
use super::sections::flow::steps::StepAction;
use super::sections::reports::Survey;
use super::sections::service::Service;
use super::sections::service::features::{FeatureKeys, Features};

/// The comment beside each key that [`pin_defaults`] adds.
pub const PINNED_COMMENT: &str = " # as before the upgrade";
const DEFAULT_MISSED_OFFERS_MAX: u32 = 3;

impl Center {
    /// A configuration that is not stored has level 0, and behaves as in a new store.
    pub(super) const fn has_current_defaults(&self) -> bool {
        self.level == 0 || self.level > FLOOR
    }

    pub(super) fn feature_keys(&self, service: &Service) -> FeatureKeys {
        self.service_defaults.map_or(service.features, |defaults| service.features.or(defaults))
    }

    /// The switches that are in effect for a service.
    #[must_use]
    pub fn features(&self, service: &Service) -> Features {
        let (keys, default) = (self.feature_keys(service), self.has_current_defaults());
        Features {
            leave_message: keys.leave_message.unwrap_or(default),
            ask_rating: keys.ask_rating.unwrap_or(default) && !self.has_own_survey(service),
            has_inbox: keys.inbox.unwrap_or(default && !service.has_messaging_app),
        }
    }

    /// The customers of messaging apps and SMS expect a reply as in a live chat, so they are offered by default.
    pub(super) fn mark_messaging_apps(&mut self) {
        for channel in self.channels.values().filter(|channel| channel.mailbox().is_none()) {
            if let Some(service) = self.services.get_mut(&channel.service) {
                service.has_messaging_app = true;
            }
        }
    }

    fn has_own_survey(&self, service: &Service) -> bool {
        let is_custom = |survey: &Survey| {
            let default = Survey::default();
            survey.key != default.key || survey.scores != default.scores
        };
        let steps = self.flow_of(service).map_or(&[][..], |(_, flow)| flow.steps_after_chat());
        steps.iter().any(|step| matches!(step.verb, StepAction::Ask(_)))
            || service.survey.as_ref().is_some_and(is_custom)
    }

    /// Whether staff can send whole emails and Cc in a service. Without `inbox`, an owner of the previous
    /// release rejects them.
    #[must_use]
    pub fn takes_whole_emails(&self, service: &Service) -> bool {
        self.level > FLOOR || self.features(service).has_inbox
    }

    /// Whether a service tells its customers that a bot is automated.
    #[must_use]
    pub fn announces_bots(&self, service: &Service) -> bool {
        self.feature_keys(service).announce_bots.unwrap_or(self.level > FLOOR)
    }

    /// Whether a customer has a separate contact in each unit.
    #[must_use]
    pub fn separates_units(&self) -> bool {
        self.privacy.as_ref().and_then(|privacy| privacy.separate_units).unwrap_or(self.level > FLOOR)
    }

    /// Whether offers go to the agent with the lowest share of capacity in use.
    #[must_use]
    pub fn balances_load(&self) -> bool {
        self.routing.as_ref().and_then(|routing| routing.balance_load).unwrap_or(self.has_current_defaults())
    }

    /// The missed offers after which an agent is not ready, in a queue without its own limit. 0 means never.
    #[must_use]
    pub fn missed_offers_max(&self) -> u32 {
        let default = if self.has_current_defaults() { DEFAULT_MISSED_OFFERS_MAX } else { 0 };
        self.routing.as_ref().and_then(|routing| routing.missed_max).unwrap_or(default)
    }
}

/// Writes each choice that a text leaves to its default as the previous release read it. Protections are no
/// choice, and are left to their defaults. An invalid text is returned unchanged.
#[must_use]
pub fn pin_defaults(text: &str) -> String {
    let Ok(mut document) = text.parse::<DocumentMut>() else { return text.to_owned() };
    for (table, key, off) in [
        ("service_defaults", "leave_message", Value::from(false)),
        ("service_defaults", "ask_rating", false.into()),
        ("service_defaults", "inbox", false.into()),
        ("routing", "balance_load", false.into()),
        ("routing", "missed_max", 0.into()),
    ] {
        pin(document.entry(table).or_insert_with(toml_edit::table), key, off);
    }
    if let Ok(parsed) = read(&[Source { name: "configuration", text }], Origin::Stored) {
        for (name, service) in &parsed.center.services {
            if let Some(mailbox) = parsed.center.mailbox_to_pin(service)
                && let Some(table) =
                    document.get_mut("service").and_then(|all| all.as_table_like_mut()?.get_mut(name))
            {
                pin(table, "email_channel", mailbox.into());
            }
        }
    }
    document.to_string()
}

fn pin(table: &mut Item, key: &str, value: Value) {
    match table {
        Item::Table(table) => _ = table.entry(key).or_insert(value.decorated(" ", PINNED_COMMENT).into()),
        Item::Value(Value::InlineTable(table)) => _ = table.entry(key).or_insert(value),
        Item::None | Item::Value(_) | Item::ArrayOfTables(_) => {}
    }
}
