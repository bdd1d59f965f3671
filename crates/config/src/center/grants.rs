//! The access that a configuration grants. Once a version has revoked a grant, only an explicit act restores
//! it: the store rejects any other version that has it, and a rollback leaves it out.

use std::collections::BTreeSet;

use super::reader::{SecretVisitor, Section as _};
use super::sections::Center;
use super::sections::staff::accounts::SecondFactorRule;
use super::sections::staff::roles::StaffRole;
use super::sections::staff::sign_in::{EmailVerification, PasswordAccess, SignIn};
use super::values::Secret;
use super::version::text_hash;

/// A channel's secrets that do not authenticate the requests that it receives.
const OUTBOUND_SECRETS: [&str; 7] =
    ["url", "upstream", "password", "api_key", "api_secret", "consumer_key", "token_secret"];

/// An account, credential, role or unit that gives access.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Grant {
    /// The path of its table, such as `agent` and `ann`.
    pub table_path: Vec<String>,
    /// The key that holds it; empty if it is the table itself.
    pub key: String,
    /// Tells the grants of one key apart. It is never a secret.
    discriminator: String,
}

impl Grant {
    /// The full key, such as `agent.ann.roles`.
    #[must_use]
    pub fn path(&self) -> String {
        format!("{}.{}", self.table_path.join("."), self.key).trim_end_matches('.').to_owned()
    }

    /// Whether its table has a purpose without it.
    #[must_use]
    pub fn has_standalone_table(&self) -> bool {
        ["service", "unit", "accounts"].contains(&self.table_path[0].as_str())
    }
}

#[derive(Default)]
struct Grants(BTreeSet<Grant>);

impl Grants {
    fn add<T: ToString>(&mut self, table: &[&str], key: &str, values: impl IntoIterator<Item = T>) {
        self.0.extend(values.into_iter().map(|value| Grant {
            table_path: table.iter().map(|part| (*part).to_owned()).collect(),
            key: key.to_owned(),
            discriminator: value.to_string(),
        }));
    }

    /// `holder` distinguishes tables of the same name.
    fn add_rights(&mut self, table: &[&str], holder: &str, roles: &[StaffRole], units: &[String]) {
        self.add(table, "roles", roles.iter().map(|role| format!("{holder}{}", role.name())));
        self.add(table, "units", units.iter().map(|unit| format!("{holder}{unit}")));
    }

    fn add_staff(&mut self, center: &Center, other: &Center) {
        let differing = center.agents.iter().filter(|(name, agent)| other.agents.get(*name) != Some(*agent));
        for (name, agent) in differing {
            let table = ["agent", name.0.as_str()];
            self.add(&table, "", [""]);
            self.add(&table, "disabled", (!agent.disabled).then_some(""));
            let password = (!agent.password.is_empty()).then(|| text_hash(&agent.password));
            self.add(&table, "password_hash", password);
            // It receives the reset links.
            self.add(&table, "email", agent.email_address(name));
            self.add_rights(&table, "", &agent.roles, &agent.units);
        }
        for (name, key) in &center.keys {
            let (table, digest) = (["key", name.as_str()], text_hash(&key.hash));
            self.add(&table, "key_sha256", [&digest]);
            self.add_rights(&table, &digest, &key.roles, &key.units);
            self.add(&table, "roles", key.is_maintenance.then(|| format!("{digest}maintenance")));
        }
        for (name, unit) in &center.units {
            self.add(&["unit", name], "reads", &unit.reads);
        }
        let exempt = match center.accounts.as_ref().map(|rules| rules.second_factor).unwrap_or_default() {
            SecondFactorRule::Optional => ["admins", "others"].as_slice(),
            SecondFactorRule::Admins => &["others"],
            SecondFactorRule::All => &[],
        };
        self.add(&["accounts"], "second_factor", exempt);
    }

    fn add_provider(&mut self, name: &str, provider: &SignIn) {
        let table = ["sign_in", name];
        self.add(&table, "issuer", [&provider.issuer]);
        self.add(&table, "passwords", (provider.passwords == PasswordAccess::All).then_some(""));
        let trusted = match provider.email_verified {
            EmailVerification::Required => [].as_slice(),
            EmailVerification::IfPresent => &["unknown"],
            EmailVerification::Ignored => &["unknown", "unverified"],
        };
        self.add(&table, "email_verified", trusted);
        for (title, group) in &provider.group {
            self.add_rights(&["sign_in", name, "group", title], "", &group.roles, &group.units);
        }
    }

    /// The secrets with which a caller can speak for any customer.
    fn add_customer_secrets(&mut self, center: &Center) {
        let digest = |secret: &Secret| text_hash(secret.file_name().unwrap_or(secret));
        for (name, service) in &center.services {
            self.add(&["service", name], "identity_key", service.identity_key.as_ref().map(digest));
        }
        for (name, channel) in center.channels.iter().filter(|(_, channel)| channel.mailbox().is_none()) {
            channel.clone().visit_secrets(&mut SecretVisitor::new(&mut |path: &str, secret: &mut Secret| {
                let key = path.split('.').next().unwrap_or(path);
                self.add(&["channel", name], key, (!OUTBOUND_SECRETS.contains(&key)).then(|| digest(secret)));
                true
            }));
        }
    }

    /// Omits the agents that are the same in `other`, since their grants are too.
    fn of(center: &Center, other: &Center) -> Self {
        let mut grants = Self::default();
        grants.add_staff(center, other);
        center.sign_in.iter().for_each(|(name, provider)| grants.add_provider(name, provider));
        grants.add_customer_secrets(center);
        grants
    }
}

impl Center {
    /// The access that it grants and `other` does not.
    #[must_use]
    pub fn grants_beyond(&self, other: &Self) -> BTreeSet<Grant> {
        let known = Grants::of(other, self).0;
        let mut grants = Grants::of(self, other);
        grants.0.retain(|grant| !known.contains(grant));
        // Some tables deny access, so their absence grants it.
        let has_groups = self.sign_in.values().any(|provider| !provider.group.is_empty());
        for (name, agent) in other.agents.iter().filter(|(name, _)| !self.agents.contains_key(*name)) {
            grants.add(&["agent", &name.0], "", (agent.disabled && has_groups).then_some("absent"));
        }
        for (name, provider) in other.sign_in.iter().filter(|_| self.sign_in.is_empty()) {
            grants.add(
                &["sign_in", name],
                "",
                (provider.passwords == PasswordAccess::Admins).then_some("absent"),
            );
        }
        grants.0
    }
}
