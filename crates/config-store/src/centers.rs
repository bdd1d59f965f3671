//! The configuration on this node: the active version with its secrets resolved, and a summary of earlier
//! versions.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Weak};

use arc_swap::ArcSwap;
use holdfast_base::types::{AgentId, Time, WorkbinId};
use holdfast_config::center::messaging::Messaging;
use holdfast_config::center::{Center, Grant, ParsedConfig, Queue, SecretFiles, Service, SsoUser};
use holdfast_runtime::watch;
use holdfast_shard_api::VersionedText;
use holdfast_text::masking::Masks;
use parking_lot::Mutex;

use crate::absences;
use crate::former::{FormerLookup, FormerVersions};
use crate::mask_history::MaskHistory;
use crate::metrics::declare_metrics;
use crate::passwords::{self, Overrides};
use crate::secrets::SecretDirectory;

/// The configuration as this node knows it.
#[derive(Debug)]
pub struct Centers {
    state: ArcSwap<ConfigState>,
    /// Serializes changes of `state`.
    write_lock: Mutex<()>,
    /// This lock is held while an earlier version is read, so that each version is parsed only once.
    pub(super) former_read_lock: futures_util::lock::Mutex<()>,
    /// This lock is held while a newer version is parsed and activated.
    pub(super) activation_lock: futures_util::lock::Mutex<()>,
    /// The text that this node is storing, so that its activation does not parse it again. It is weak,
    /// so that a failed or cancelled attempt leaves no secrets behind.
    pub(super) being_stored: Mutex<Weak<ParsedConfig>>,
    /// A cache of the versions that background jobs asked for, latest first. A version that cannot be read is
    /// cached as `None`.
    pub(super) cached_versions: futures_util::lock::Mutex<VecDeque<(u64, Option<Arc<Center>>)>>,
    secret_directory: SecretDirectory,
    responses: ArcSwap<VersionedText>,
    /// The number of the active version. Subscribers are also notified when an agent's absence changes.
    active_version: watch::Sender<u64>,
    /// The latest check of each service's opening hours.
    hours_checks: Mutex<BTreeMap<String, HoursCheck>>,
}

#[derive(Clone, Debug, Default)]
struct ConfigState {
    /// The active version as it was parsed.
    declared: Arc<Center>,
    /// The active version, extended with the resolved secrets and the single sign-on users.
    current: Arc<Center>,
    secret_files: Arc<SecretFiles>,
    /// From the process settings. It applies if the configuration has no `[messaging]` table.
    default_messaging: Option<Messaging>,
    secret_errors: Arc<BTreeMap<String, String>>,
    masks: Arc<BTreeMap<String, Arc<ServiceMasks>>>,
    mask_history: Arc<MaskHistory>,
    former: Arc<FormerVersions>,
    sso_users: Arc<BTreeMap<AgentId, SsoUser>>,
    last_sso_user_change: u64,
    overrides: Arc<Overrides>,
    last_password_change: u64,
}

/// A service's masking rules: `before_storage` is applied before any text is stored. Text that is sent to
/// bots is also masked with `bots`.
#[derive(Debug, Default)]
pub(super) struct ServiceMasks {
    before_storage: Masks,
    bots: Masks,
}

impl ServiceMasks {
    pub(super) fn of(center: &Center, service: &Service) -> Self {
        Self { before_storage: center.masks_of(service), bots: center.bot_masks_of(service) }
    }
}

impl ConfigState {
    /// Recomputes `current` from the declared version, the users, the passwords and the secret files.
    fn derive_current(&mut self) {
        let mut current = self.declared.with_sso_users(&self.sso_users);
        passwords::apply(&mut current, &self.overrides);
        absences::apply(&mut current, &self.overrides.absences);
        self.secret_errors = Arc::new(current.resolve_secrets(&self.secret_files));
        current.messaging = current.messaging.or_else(|| self.default_messaging.clone());
        self.current = Arc::new(current);
    }

    /// Logs an error for each secret that has become unavailable, and logs a notice once all secrets are
    /// available again.
    fn log_secrets(&self, before: &Self) {
        let errors = &self.secret_errors;
        let before = &before.secret_errors;
        for (key, reason) in errors.iter().filter(|(key, reason)| before.get(*key) != Some(*reason)) {
            tracing::error!(
                error = format!("{key}: {reason}"),
                runbook = "docs/administration/secrets.md#when-a-file-is-unavailable",
                "a secret is unavailable; the feature that uses it is disabled on this node"
            );
        }
        if errors.is_empty() && !before.is_empty() {
            tracing::info!("all secrets are available again");
        }
    }

    fn knows_agent(&self, agent: &AgentId) -> bool {
        self.sso_users.contains_key(agent)
            || self.declared.agents.contains_key(agent)
            || self.former.agents.contains(agent)
    }
}

/// Whether a service is open. The result is cached until the minute or the configuration version changes.
#[derive(Clone, Copy, Debug)]
struct HoursCheck {
    version: u64,
    minute: u64,
    is_open: bool,
    /// When this node saw the service close. The time is 0 if the service is open, or if the service was
    /// already closed at the first check.
    closed_at: Time,
}

/// The configuration that applies to a session: its service, that service's queue and masks, and whether the
/// service is open.
#[derive(Debug)]
pub struct ServiceConfig {
    defining_center: Arc<Center>,
    current: Arc<Center>,
    service: String,
    masks: Arc<ServiceMasks>,
    hours_check: HoursCheck,
}

impl Centers {
    /// Starts with the empty configuration.
    #[must_use]
    pub fn new(secret_directory: SecretDirectory) -> Self {
        Self {
            state: ArcSwap::default(),
            write_lock: Mutex::default(),
            former_read_lock: futures_util::lock::Mutex::default(),
            activation_lock: futures_util::lock::Mutex::default(),
            being_stored: Mutex::default(),
            cached_versions: futures_util::lock::Mutex::default(),
            secret_directory,
            responses: ArcSwap::default(),
            active_version: watch::channel(0).0,
            hours_checks: Mutex::default(),
        }
    }

    /// Sets the default public URL. It applies to any version that is added later and has no public URL of
    /// its own.
    pub fn set_default_public_url(&self, url: Option<String>) {
        self.change(|known| known.default_messaging = url.map(|public_url| Messaging { public_url }));
    }

    fn change<R>(&self, change: impl FnOnce(&mut ConfigState) -> R) -> R {
        let _writing = self.write_lock.lock();
        let before = self.state.load_full();
        let mut known = ConfigState::clone(&before);
        let result = change(&mut known);
        let version = known.current.version;
        let known = Arc::new(known);
        self.state.store(known.clone());
        known.log_secrets(&before);
        let has_absence_changed = known.overrides.absences != before.overrides.absences;
        self.active_version
            .send_if_modified(|active| std::mem::replace(active, version) != version || has_absence_changed);
        result
    }

    /// The active version.
    #[must_use]
    pub fn current(&self) -> Arc<Center> {
        self.state.load().current.clone()
    }

    /// The active version as it was parsed: without secret files, chosen passwords and single sign-on users.
    pub(super) fn declared(&self) -> Arc<Center> {
        self.state.load().declared.clone()
    }

    /// The version that last revoked a grant, among those that this node has read.
    pub(super) fn revoking_version(&self, grant: &Grant) -> Option<u64> {
        self.state.load().former.grants.get(grant).map(|last| last + 1)
    }

    /// The active standard responses.
    #[must_use]
    pub fn responses(&self) -> Arc<VersionedText> {
        self.responses.load_full()
    }

    /// Activates these standard responses, unless a newer version is already active.
    pub fn set_responses(&self, document: VersionedText) {
        let new = Arc::new(document);
        self.responses.rcu(|known| if known.version < new.version { new.clone() } else { known.clone() });
    }

    /// Activates a configuration version, together with the secret files that it references. Returns false if
    /// the version is not newer than the active version.
    pub fn activate(&self, center: Center, secret_files: SecretFiles) -> bool {
        declare_metrics(&center);
        let masks = center.services.iter();
        let masks = masks.map(|(name, service)| (name.clone(), Arc::new(ServiceMasks::of(&center, service))));
        let masks = Arc::new(masks.collect());
        self.change(|known| {
            if center.version <= known.declared.version {
                return false;
            }
            let former = Arc::make_mut(&mut known.former);
            former.record_removals(&known.declared, &center);
            if center.version > known.declared.version + 1 {
                former.unread_below = center.version;
            }
            known.declared = Arc::new(center);
            known.masks = masks;
            for (name, masks) in known.masks.iter() {
                Arc::make_mut(&mut known.mask_history).add(
                    known.declared.version,
                    name,
                    &masks.before_storage,
                );
            }
            known.secret_files = Arc::new(secret_files);
            known.derive_current();
            true
        })
    }

    /// A service's masking rules from every configuration version that this node has read so far. See
    /// [`Self::unread_version_for`].
    #[must_use]
    pub fn known_masks(&self, service: &str) -> Vec<Masks> {
        self.state.load().mask_history.for_service(service)
    }

    /// Earlier configuration versions are read on demand, newest first. Returns `Some(n)` if an unread
    /// version may contain `lookup`. The caller should then read the versions before version `n`.
    #[must_use]
    pub fn unread_version_for(&self, lookup: &FormerLookup) -> Option<u64> {
        let known = self.state.load();
        let below = known.former.unread_below;
        let may_have = match lookup {
            FormerLookup::Service(name, began_in) => {
                *began_in < below
                    && !known.declared.services.contains_key(name)
                    && !known.former.services.contains_key(name)
            }
            FormerLookup::Agent(agent) => !known.knows_agent(agent),
            FormerLookup::AllAgents => true,
            FormerLookup::MasksSince(version) => *version < below,
        };
        (may_have && below > 1).then_some(below)
    }

    /// Records that the versions in `version..below` have been read. `center` is the configuration of
    /// `version`, or `None` if that version is unreadable.
    pub(super) fn add_former(&self, version: u64, below: u64, center: Option<&Center>) {
        self.change(|known| {
            let former = Arc::make_mut(&mut known.former);
            if let Some(center) = center {
                former.record_removals(center, &known.declared);
                let history = Arc::make_mut(&mut known.mask_history);
                for (name, service) in &center.services {
                    history.add(version, name, &ServiceMasks::of(center, service).before_storage);
                }
            }
            if former.unread_below == below {
                former.unread_below = version;
            }
        });
    }

    pub(super) const fn secret_directory(&self) -> &SecretDirectory {
        &self.secret_directory
    }

    /// The number of the active version, and the secret files that it references.
    pub(super) fn secret_files(&self) -> (u64, Arc<SecretFiles>) {
        let known = self.state.load();
        (known.declared.version, known.secret_files.clone())
    }

    /// Replaces the secret files with `files`, which were read for `version`. Does nothing if another version
    /// is now active.
    pub(super) fn set_secret_files(&self, version: u64, files: SecretFiles) {
        self.change(|known| {
            if known.declared.version == version {
                known.secret_files = Arc::new(files);
                known.derive_current();
                tracing::info!(version, "secret files changed and were reloaded");
            }
        });
    }

    /// Applies changes to the single sign-on users. The changes come from the stored rows up to number
    /// `last_change`.
    pub fn add_sso_users(&self, last_change: u64, changed: Vec<(AgentId, SsoUser)>) {
        self.change(|known| {
            Arc::make_mut(&mut known.sso_users).extend(changed);
            known.last_sso_user_change = known.last_sso_user_change.max(last_change);
            known.derive_current();
        });
    }

    /// The number of the last row that [`Self::add_sso_users`] has applied.
    #[must_use]
    pub fn last_sso_user_change(&self) -> u64 {
        self.state.load().last_sso_user_change
    }

    /// Applies changes to passwords and absences. The changes come from the stored rows up to number
    /// `last_change`. Does nothing if those rows have already been applied.
    pub(super) fn add_passwords(&self, last_change: u64, changed: Overrides) {
        self.change(|known| {
            if last_change > known.last_password_change {
                Arc::make_mut(&mut known.overrides).extend(changed);
                known.last_password_change = last_change;
                known.derive_current();
            }
        });
    }

    pub(super) fn last_password_change(&self) -> u64 {
        self.state.load().last_password_change
    }

    pub(super) fn configured_absence(&self, agent: &AgentId) -> Option<String> {
        self.state.load().declared.agents.get(agent)?.away_until.clone()
    }

    /// A counter that increases with each change to a user's groups or password. Such changes do not create a
    /// new configuration version.
    #[must_use]
    pub fn accounts_revision(&self) -> u64 {
        let known = self.state.load();
        known.last_sso_user_change + known.last_password_change
    }

    /// Whether an agent has no `[agent.NAME]` table, as is the case for a single sign-on user.
    #[must_use]
    pub fn is_sso_user(&self, agent: &AgentId) -> bool {
        !self.state.load().declared.agents.contains_key(agent)
    }

    /// A single sign-on user.
    #[must_use]
    pub fn sso_user(&self, agent: &AgentId) -> Option<SsoUser> {
        self.state.load().sso_users.get(agent).cloned()
    }

    /// Completes when a version other than `known` is active.
    pub fn wait_for_new_version(&self, known: u64) -> impl Future<Output = ()> + Send + 'static {
        let mut version = self.active_version.subscribe();
        async move {
            // The sender is dropped only when the node stops.
            if version.wait_for(|version| *version != known).await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }

    /// Completes when the active version or an agent's absence has changed since the configuration `known`.
    /// The future may also complete without such a change.
    pub fn wait_for_change(&self, known: &Arc<Center>) -> impl Future<Output = ()> + Send + use<> {
        let mut changes = self.active_version.subscribe();
        let is_current = Arc::ptr_eq(known, &self.current());
        async move {
            if is_current && changes.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }

    /// Whether this agent exists in any configuration version that this node has read, or is a single sign-on
    /// user. See [`Self::unread_version_for`].
    #[must_use]
    pub fn is_known_agent(&self, agent: &AgentId) -> bool {
        self.state.load().knows_agent(agent)
    }

    /// All agents in the configuration versions that this node has read, and all single sign-on users.
    #[must_use]
    pub fn known_agents(&self) -> BTreeSet<AgentId> {
        let known = self.state.load();
        known
            .sso_users
            .keys()
            .chain(known.declared.agents.keys())
            .chain(&known.former.agents)
            .cloned()
            .collect()
    }

    /// The workbins that were removed from a unit, according to the earlier versions that this node has read.
    /// A single sign-on user's workbin counts as removed once the user has no unit.
    #[must_use]
    pub fn former_workbins(&self) -> BTreeSet<WorkbinId> {
        let known = self.state.load();
        let people = known.sso_users.keys().cloned().map(WorkbinId::Agent);
        let people = people.filter(|workbin| known.current.workbin_units(workbin).is_empty());
        people.chain(known.former.removed_workbins.iter().cloned()).collect()
    }

    /// Returns a service as the active version defines it. The open sessions of a removed service still need
    /// its rules, so they get the service's last definition. A session that is being created
    /// (`is_new_session` is true) gets `None` for a removed service. The result is also `None` if this node
    /// has read no version that has the service.
    #[must_use]
    pub fn service_config(&self, service: &str, is_new_session: bool, now: Time) -> Option<ServiceConfig> {
        let known = self.state.load();
        let has = |center: &Center| {
            center.services.get(service).is_some_and(|found| center.queues.contains_key(&found.queue))
        };
        let (center, masks) = if has(&known.current) {
            (&known.current, known.masks.get(service)?)
        } else {
            let removed = known
                .former
                .services
                .get(service)
                .filter(|removed| !is_new_session && has(&removed.center))?;
            (&removed.center, &removed.masks)
        };
        Some(ServiceConfig {
            defining_center: center.clone(),
            current: known.current.clone(),
            service: service.to_owned(),
            masks: masks.clone(),
            hours_check: self.check_hours(center, service, now),
        })
    }

    /// Checks whether the service is open. The opening hours are evaluated at most once a minute.
    fn check_hours(&self, center: &Center, service: &str, now: Time) -> HoursCheck {
        let always = HoursCheck { version: 0, minute: 0, is_open: true, closed_at: Time(0) };
        let name = center.services.get(service).and_then(|service| service.hours.as_ref());
        let Some(hours) = name.and_then(|name| center.hours.get(name)) else { return always };
        let version = center.version;
        let minute = now.0 / 60_000;
        let mut all = self.hours_checks.lock();
        let before = all.get(service).copied();
        if let Some(seen) = before.filter(|seen| (seen.version, seen.minute) == (version, minute)) {
            return seen;
        }
        let is_open = hours.is_open(now);
        let closed_at = match before {
            _ if is_open => Time(0),
            None => Time(0),
            Some(seen) if seen.is_open => now,
            Some(seen) => seen.closed_at,
        };
        let seen = HoursCheck { version, minute, is_open, closed_at };
        all.insert(service.to_owned(), seen);
        seen
    }
}

impl ServiceConfig {
    /// The service.
    #[must_use]
    pub fn service(&self) -> &Service {
        &self.defining_center.services[&self.service]
    }

    /// The service's queue.
    #[must_use]
    pub fn queue(&self) -> &Queue {
        &self.defining_center.queues[&self.service().queue]
    }

    /// The masks that the service applies before storage.
    #[must_use]
    pub fn masks(&self) -> &Masks {
        &self.masks.before_storage
    }

    /// The additional masks for text that the service sends to bots.
    #[must_use]
    pub fn bot_masks(&self) -> &Masks {
        &self.masks.bots
    }

    /// Whether the service is within its opening hours.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.hours_check.is_open
    }

    /// The time at which this node saw the service close, or 0 if the node has not seen that happen. The time
    /// is converted to the session's clock, which is `ahead_ms` milliseconds ahead of the wall clock.
    #[must_use]
    pub fn closed_at(&self, ahead_ms: i64) -> Time {
        let at = self.hours_check.closed_at;
        if at > Time(0) { at.shifted(ahead_ms) } else { at }
    }

    /// The active configuration. It may no longer contain the service.
    #[must_use]
    pub fn center(&self) -> &Center {
        &self.current
    }
}
