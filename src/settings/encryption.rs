//! The settings of encryption at rest. A mistake in them must never create an unencrypted store.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::time::Duration;

use holdfast_text::normalize::edit_distance;
use reqwest::Url;
use serde::{Deserialize, Serialize};

use super::environment::unknown_variables;
use super::finding::{Finding, Origin};
use super::keys::{KEYS, SettingKey};
use super::units::Millis;
use super::validate::Problem;
use crate::encryption::read_key_file;

pub(super) const ROLE_KEY: &str = "encryption.vault.role";
const SERVICE_ACCOUNT_TOKEN_FILE: &str = "/var/run/secrets/kubernetes.io/serviceaccount/token";
const DEFAULT_CHECK_INTERVAL: Duration = Duration::from_secs(60);
const CHECK_INTERVAL_RANGE: RangeInclusive<Duration> = Duration::from_secs(1)..=Duration::from_secs(86_400);

/// The key that wraps the store's data key. Without one, the store is not encrypted.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Encryption {
    /// A file with 32 bytes in Base64.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_file: Option<PathBuf>,
    /// A key in Vault or OpenBao.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vault: Option<Vault>,
    /// `encryption.vault.role`. It is not a field of [`Vault`], which programs build by literal.
    #[serde(skip)]
    pub(crate) vault_role: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    check_interval: Option<Millis>,
    /// An unknown variable that may be meant to turn encryption on. It may also be the operator's own, so it
    /// only prevents the creation of an unencrypted store.
    #[serde(skip)]
    pub(crate) suspect_variable: Option<String>,
}

/// A key of the Transit secrets engine.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Vault {
    pub url: String,
    /// `NAME` or `MOUNT/NAME`.
    pub key: String,
    pub token_file: PathBuf,
    pub namespace: String,
}

impl Encryption {
    /// Whether a key is configured.
    #[must_use]
    pub fn is_enabled(&self) -> bool {
        self.key_file.is_some() || self.vault.is_some()
    }

    pub(crate) fn from_key(key_file: Option<PathBuf>, vault: Option<Vault>) -> Self {
        Self { key_file, vault, ..Self::default() }
    }

    /// With a role, the token file defaults to the one that Kubernetes mounts.
    pub(crate) fn set_vault_role(&mut self, role: Option<String>) {
        let Some(vault) = &mut self.vault else { return };
        if role.is_some() && vault.token_file.as_os_str().is_empty() {
            vault.token_file = SERVICE_ACCOUNT_TOKEN_FILE.into();
        }
        self.vault_role = role;
    }

    pub(crate) fn check_interval(&self) -> Duration {
        self.check_interval.map_or(DEFAULT_CHECK_INTERVAL, Millis::duration)
    }

    pub(crate) fn problems(&self) -> Vec<Problem> {
        let mut problems = self.key_problems();
        if self.check_interval.is_some() && !self.is_enabled() {
            let problem = "is set without a key; set encryption.key_file or encryption.vault";
            problems.push(("encryption.check_interval", problem.to_owned()));
        } else if !CHECK_INTERVAL_RANGE.contains(&self.check_interval()) {
            problems.push(("encryption.check_interval", "is out of range".to_owned()));
        }
        problems
    }

    fn key_problems(&self) -> Vec<Problem> {
        let problem = match (&self.key_file, &self.vault) {
            (None, None) => None,
            (None, Some(vault)) => return vault.problems(self.vault_role.as_deref()),
            (Some(file), None) => read_key_file(file).err(),
            (Some(_), Some(_)) => Some("is set together with encryption.vault; set only one".to_owned()),
        };
        problem.map(|problem| ("encryption.key_file", problem)).into_iter().collect()
    }
}

impl Vault {
    fn problems(&self, role: Option<&str>) -> Vec<Problem> {
        let is_name = |name: &str| {
            name.starts_with(|c: char| c != '.')
                && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
        };
        let is_url = !self.url.contains(['@', '?', '#'])
            && Url::parse(&self.url)
                .is_ok_and(|url| url.scheme() == "https" || (url.scheme() == "http" && self.is_loopback()));
        let checks = [
            ("encryption.vault.url", is_url),
            ("encryption.vault.key", self.key.split('/').all(is_name)),
            ("encryption.vault.token_file", !self.token_file.as_os_str().is_empty()),
            (ROLE_KEY, role.is_none_or(|role| role.split('/').all(is_name))),
            ("encryption.vault.namespace", self.namespace.chars().all(|c| c.is_ascii_graphic())),
        ];
        let failed = checks.into_iter().filter(|(_, is_valid)| !is_valid);
        failed.map(|(key, _)| (key, "is missing or invalid".to_owned())).collect()
    }

    pub(crate) fn is_loopback(&self) -> bool {
        let is_local = |host: &str| {
            host == "localhost"
                || host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
        };
        Url::parse(&self.url).is_ok_and(|url| url.host_str().is_some_and(is_local))
    }
}

fn normalize_name(name: &str) -> String {
    name.to_ascii_uppercase().replace(['_', '.', '-'], "")
}

pub(super) fn misspelled_variables(environment: &BTreeMap<String, String>) -> Vec<Finding> {
    let known: Vec<String> =
        KEYS.iter().filter(|key| key.path.starts_with("encryption.")).map(SettingKey::variable).collect();
    let finding = |name: &String| {
        let (edits, near) = known
            .iter()
            .map(|known| (edit_distance(&normalize_name(name), &normalize_name(known)), known))
            .min()?;
        (edits <= 2 || name.starts_with("HOLDFAST_ENCRYPTION__")).then(|| Finding {
            origin: Origin::EnvVar(name.clone()),
            key: String::new(),
            message: format!("is not a setting; did you mean {near}?"),
        })
    };
    let is_candidate = |name: &&String| ["HO", "FAST"].iter().any(|part| normalize_name(name).contains(part));
    environment.keys().filter(is_candidate).filter(|name| !known.contains(name)).filter_map(finding).collect()
}

/// See [`Encryption::suspect_variable`].
pub(super) fn suspect_variable(environment: &BTreeMap<String, String>) -> Option<String> {
    let is_suspect = |name: &String| {
        ["CRYPT", "VAULTURL", "VAULTKEY"].iter().any(|part| normalize_name(name).contains(part))
            || name.split('_').any(|word| edit_distance(&normalize_name(word), "ENCRYPTION") <= 3)
    };
    let unknown =
        unknown_variables(environment).into_iter().filter_map(|unknown| match unknown.finding.origin {
            Origin::EnvVar(name) => Some(name),
            Origin::File { .. } | Origin::Flag | Origin::Default => None,
        });
    let unprefixed = environment.keys().filter(|name| name.starts_with("ENCRYPTION__")).cloned();
    unknown.chain(unprefixed).find(is_suspect)
}
