//! Imports what surrounds the conversations: accounts, passwords, holds, erasure requests and audit entries.

use holdfast_base::types::AgentId;
use holdfast_config_store::accounts::security::{self as account_security, AccountSecurity};
use holdfast_config_store::passwords::{password_overrides, restore_password_overrides};
use holdfast_domain::stored::access::{decode_binding, decode_sso_user};
use holdfast_privacy::api::PrivacyRecord;
use holdfast_privacy::{PrivacyError, RestoreMode, Restored};
use holdfast_shard_api::access::PasswordOverride;

use super::{BatchImport, EntryError, ImportResult, rejected};
use crate::InvalidJournal;
use crate::api::{EntryResult, Outcome};
use crate::body::PersonBody;
use crate::conversation::{NAME_BYTES_MAX, PLAUSIBLE_TIMES};
use crate::entry::Entry;
use crate::server::RecordsError;

/// The most bytes of a password override or an audit entry, and of a person's groups and identity.
const SMALL_VALUE_BYTES_MAX: usize = 2 << 10;
const PERSON_BYTES_MAX: usize = 32 << 10;

impl BatchImport<'_> {
    /// Imports the entries at these positions together, because each call reads all stored overrides.
    pub(super) async fn import_passwords(
        &self,
        entries: &[Entry],
        positions: &[usize],
    ) -> Result<Vec<(usize, EntryResult)>, RecordsError> {
        if positions.is_empty() {
            return Ok(Vec::new());
        }
        let stored = password_overrides(&*self.records.rows).await?;
        let mut results = Vec::new();
        let mut new = Vec::new();
        for &at in positions {
            let data = &entries[at].data;
            let Some(password) =
                PasswordOverride::from_bytes(data).ok().filter(|_| data.len() <= SMALL_VALUE_BYTES_MAX)
            else {
                results.push((at, Outcome::Rejected.with_detail("its data cannot be decoded")));
                continue;
            };
            let outcome = match stored.iter().find(|known| known.agent == password.agent) {
                None => Outcome::Added,
                Some(known) if known.changed_at < password.changed_at => Outcome::Updated,
                Some(_) => Outcome::Unchanged,
            };
            results.push((at, outcome.into()));
            new.extend((outcome != Outcome::Unchanged && !self.options.dry_run).then_some(password));
        }
        if !new.is_empty() {
            restore_password_overrides(&*self.records.rows, &new).await?;
            self.records.router.refresh_center().await;
        }
        Ok(results)
    }

    /// What this store knows of an account stays, because it comes from a sign-in.
    pub(super) async fn import_person(&self, body: PersonBody) -> ImportResult {
        let (PersonBody { agent, sso_user: person, binding, security }, router) =
            (body, &self.records.router);
        let bytes = binding.len() + person.as_ref().map_or(0, |person| person.len());
        if !(1..=NAME_BYTES_MAX).contains(&agent.0.len()) || bytes > PERSON_BYTES_MAX {
            return Err(rejected("its name or its data is too long"));
        }
        let invalid = |error| rejected(InvalidJournal::Data(error));
        let binding = decode_binding(&binding).map_err(invalid)?;
        let person = person.map(|person| decode_sso_user(&person)).transpose().map_err(invalid)?;
        let is_security_changed = self.import_security(&agent, security.as_deref()).await?;
        let person = person.filter(|_| router.sso_user(&agent).is_none());
        let binding = match (binding, router.binding(agent.clone()).await?) {
            (Some(new), Some(stored)) if new != stored => {
                return Ok(Outcome::Conflict.with_detail("the account is bound to another identity here"));
            }
            (new, stored) => new.filter(|_| stored.is_none()),
        };
        if person.is_none() && binding.is_none() && !is_security_changed {
            return Ok(Outcome::Unchanged.into());
        }
        if !self.options.dry_run {
            if binding.is_some() {
                router.rebind(agent.clone(), None, binding).await?;
            }
            if let Some((_, person)) = person {
                router.put_sso_user(agent, person).await?;
            }
        }
        Ok(Outcome::Added.into())
    }

    /// Imports an account's second factor and language. Returns whether that changes anything.
    async fn import_security(&self, agent: &AgentId, data: Option<&[u8]>) -> Result<bool, EntryError> {
        let Some(data) = data else { return Ok(false) };
        if data.len() > SMALL_VALUE_BYTES_MAX {
            return Err(rejected("its data is too long"));
        }
        let exported =
            AccountSecurity::from_bytes(data).map_err(|error| rejected(InvalidJournal::Data(error)))?;
        let rows = &*self.records.rows;
        if self.options.dry_run {
            return Ok(account_security::read(rows, agent).await?.merge(&exported));
        }
        Ok(account_security::restore(rows, agent, &exported).await?)
    }

    pub(super) async fn import_privacy_record(&self, data: &[u8]) -> ImportResult {
        let record: PrivacyRecord =
            serde_json::from_slice(data).map_err(|_| rejected("its data cannot be decoded"))?;
        let restored = if self.options.dry_run {
            self.records
                .privacy
                .contains(&record)
                .await
                .map(|found| if found { Restored::Unchanged } else { Restored::Added })
        } else {
            self.records.privacy.restore(&record, RestoreMode::SkipExisting).await
        };
        match restored {
            Ok(Restored::Added) => Ok(Outcome::Added.into()),
            Ok(Restored::Unchanged) => Ok(Outcome::Unchanged.into()),
            Ok(Restored::Repeated) => Ok(Outcome::Updated.into()),
            Err(error @ PrivacyError::Unavailable(_)) => Err(error.into()),
            // Open requests finish soon.
            Err(error @ PrivacyError::TooMany { .. }) if record.erasure.is_some() => Err(error.into()),
            Err(error) => Err(rejected(error)),
        }
    }

    pub(super) async fn import_audit_entry(&self, data: &[u8]) -> ImportResult {
        let entry =
            holdfast_audit::Entry::from_bytes(data).map_err(|error| rejected(InvalidJournal::Data(error)))?;
        if data.len() > SMALL_VALUE_BYTES_MAX || !PLAUSIBLE_TIMES.contains(&entry.at) {
            return Err(rejected("its size or its time is out of range"));
        }
        let rows = &*self.records.rows;
        let is_stored = holdfast_audit::contains(rows, &entry).await?;
        // An interrupted import may have stored the entry without its copies.
        if !self.options.dry_run {
            holdfast_audit::restore(rows, &[entry]).await?;
        }
        Ok(if is_stored { Outcome::Unchanged } else { Outcome::Added }.into())
    }
}
