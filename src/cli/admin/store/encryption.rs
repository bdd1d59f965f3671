//! `holdfast store encryption`: the keys that open an encrypted store. No row of data is rewritten.

use std::path::PathBuf;

use anyhow::{Context as _, bail, ensure};
use clap::{Args, Subcommand};
use holdfast_audit::{AuditLog, Class, Event, Outcome};
use holdfast_encryption::keys::{KEY_COPIES_MAX, KeyRow};
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::SwapOutcome;

use super::{LocalOptions, with_store};
use crate::cli::UsageError;
use crate::cli::admin::retry::with_retries;
use crate::cli::schema::lease_holder_name;
use crate::encryption::{KeySource, OpenStore, StoreKeys, key_row_file, replace_key_row};
use crate::exit::Exit;
use crate::settings::{self, Settings, Vault};

/// Options of `store encryption`.
#[derive(Debug, Args)]
#[command(after_help = "\
Run it with the nodes' settings, which name a current key. On the embedded store, stop the node first. To rotate,
add a key, switch the nodes to it, and remove the old one. See docs/runbook/encryption.md.")]
pub struct Encryption {
    #[command(subcommand)]
    action: Action,
    #[command(flatten)]
    local: LocalOptions,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// List the keys that open the store.
    List,
    /// Let another key open the store.
    Add(NewKey),
    /// Remove a key. Backups that were taken while it was listed still open with it.
    Remove {
        /// The key's name, as `list` shows it
        name: String,
    },
}

#[derive(Debug, Args)]
struct NewKey {
    /// File with the new key: 32 random bytes in Base64
    #[arg(long, value_name = "FILE", required_unless_present = "vault_key", conflicts_with = "vault_key")]
    key_file: Option<PathBuf>,
    /// The new key in Vault's Transit engine: NAME or MOUNT/NAME
    #[arg(long, value_name = "NAME")]
    vault_key: Option<String>,
    /// Its server [default: encryption.vault.url]
    #[arg(long, value_name = "URL", conflicts_with = "key_file")]
    vault_url: Option<String>,
    /// File with a token for it [default: encryption.vault.token_file]
    #[arg(long, value_name = "FILE", conflicts_with = "key_file")]
    vault_token_file: Option<PathBuf>,
    /// Role of its Kubernetes auth method [default: encryption.vault.role, unless --vault-token-file is given]
    #[arg(long, value_name = "NAME", conflicts_with = "key_file")]
    vault_role: Option<String>,
    /// Its namespace [default: encryption.vault.namespace]
    #[arg(long, value_name = "NAME", conflicts_with = "key_file")]
    vault_namespace: Option<String>,
}

impl NewKey {
    fn source(self, settings: &Settings) -> anyhow::Result<KeySource> {
        let mut current = settings.encryption.vault.clone().unwrap_or_default();
        let current_role = settings.encryption.vault_role.clone();
        if self.vault_role.is_some() && current_role.is_none() {
            // That file holds a Vault token, not a service account's.
            current.token_file = PathBuf::new();
        }
        let role = self.vault_role.or(current_role.filter(|_| self.vault_token_file.is_none()));
        let vault = self.vault_key.map(|key| Vault {
            key,
            url: self.vault_url.unwrap_or(current.url),
            token_file: self.vault_token_file.unwrap_or(current.token_file),
            namespace: self.vault_namespace.unwrap_or(current.namespace),
        });
        let mut new = settings::Encryption::from_key(self.key_file, vault);
        new.set_vault_role(role);
        if let Some((key, problem)) = new.problems().first() {
            let flag = key.trim_start_matches("encryption.").replace(['.', '_'], "-");
            let allowed = settings::SettingKey::find(key).map_or("", |key| key.allowed);
            bail!(UsageError(format!("--{flag}: {problem} (allowed: {allowed})")));
        }
        KeySource::from_settings(&new)?.context("pass --key-file or --vault-key")
    }
}

impl Encryption {
    pub(super) async fn run(self) -> anyhow::Result<Exit> {
        let settings = self.local.settings()?;
        let work = async |store| {
            // A killed node leaves its copy behind, which must not outlive a removed key.
            key_row_file::remove(&settings.store.directory);
            self.action.run(&settings, store).await
        };
        with_store(&settings, work).await?;
        Ok(Exit::Success)
    }
}

impl Action {
    async fn run(self, settings: &Settings, OpenStore { rows, keys }: OpenStore) -> anyhow::Result<()> {
        let unencrypted = "the store is empty or not encrypted; see docs/runbook/encryption.md";
        let StoreKeys { data_key, wrapped_key_name: used_key, mut row, key_row_bytes: stored } =
            keys.ok_or_else(|| UsageError(unencrypted.into()))?;
        let log = AuditLog::start(rows.clone(), SystemRuntime::start(), &settings.node.name);
        let event = |action| {
            Event::new("system", action).detail(format!("with {used_key} on {}", lease_holder_name(settings)))
        };
        let is_removal = matches!(self, Self::Remove { .. });
        let event = match self {
            Self::List => {
                log.record(Class::Access, &event("encryption_keys_list"), Outcome::Done);
                print_keys(&row, &used_key);
                return with_retries(|_| true, || async { anyhow::Ok(log.flush().await?) }).await;
            }
            Self::Add(new) => {
                let copy = new.source(settings)?.wrap(&data_key).await?;
                let name = copy.name.clone();
                row.copies.retain(|listed| listed.name != name);
                row.copies.push(copy);
                let full = format!("a store has at most {KEY_COPIES_MAX} keys; remove one first");
                ensure!(row.copies.len() <= KEY_COPIES_MAX, UsageError(full));
                event("encryption_key_add").object(name)
            }
            Self::Remove { name } => {
                let in_use =
                    format!("this command opened the store with {name}; switch to another key first");
                ensure!(name != used_key, UsageError(in_use));
                let index = row.copies.iter().position(|copy| copy.name == name);
                let index =
                    index.ok_or_else(|| UsageError(format!("no such key; the store has {}", row.names())))?;
                row.copies.remove(index);
                event("encryption_key_remove").object(name)
            }
        };
        let change =
            with_retries(|_| true, || async { anyhow::Ok(log.begin_change(event.clone()).await?) }).await?;
        let replace = || async { anyhow::Ok(replace_key_row(&*rows, Some(stored.clone()), &row).await?) };
        // A retry finds the row that an attempt with an unknown outcome has written.
        let successes = [SwapOutcome::Won, SwapOutcome::Lost(Some(row.to_bytes()))];
        let is_done = with_retries(|_| true, replace).await.map(|swap| successes.contains(&swap));
        change
            .finish(is_done.as_ref().map_or(Outcome::Unknown, |is_done| Outcome::done_if(*is_done)), None)
            .await;
        ensure!(is_done?, "another command has changed the keys; list them and try again");
        print_keys(&row, &used_key);
        if is_removal {
            println!(
                "Keep the removed key as long as its backups: keys that were added later do not open them."
            );
        }
        Ok(())
    }
}

fn print_keys(row: &KeyRow, used_key: &str) {
    for copy in &row.copies {
        println!("{}{}", copy.name, if copy.name == used_key { " (used by this command)" } else { "" });
    }
}
