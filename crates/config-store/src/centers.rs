//! The configuration on this node: the active version with its secrets resolved, and a summary of earlier
//! versions.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use arc_swap::ArcSwap;
use holdfast_base::types::{AgentId, Time, WorkbinId};
use holdfast_config::center::messaging::Messaging;
use holdfast_config::center::{Center, Grant, Queue, SecretFiles, Service, SsoUser};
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
    known: ArcSwap<Known>,
    /// Serializes changes of `known`.
    write_lock: Mutex<()>,
    /// This lock is held while an earlier version is read, so that each version is parsed only once.
    pub(super) former_read_lock: futures_util::lock::Mutex<()>,
    /// This lock is held while a newer version is parsed and activated.
    pub(super) activation_lock: futures_util::lock::Mutex<()>,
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
struct Known {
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
    people: Arc<BTreeMap<AgentId, SsoUser>>,
    last_people_change: u64,
    passwords: Arc<Overrides>,
    last_password_change: u64,
}

/// A service's masking rules: `all` is applied before any text is stored. Text that is sent to bots is also
/// masked with `bots`.
#[derive(Debug, Default)]
pub(super) struct ServiceMasks {
    all: Masks,
    bots: Masks,
}

impl ServiceMasks {
    pub(super) fn of(center: &Center, service: &Service) -> Self {
        Self { all: center.masks_of(service), bots: center.bot_masks_of(service) }
    }
}

impl Known {
    /// Recomputes `current` from the declared version, the users, the passwords and the secret files.
    fn derive_current(&mut self) {
        let mut current = self.declared.with_people(&self.people);
        passwords::apply(&mut current, &self.passwords);
        absences::apply(&mut current, &self.passwords.absences);
        self.secret_errors = Arc::new(current.resolve_secrets(&self.secret_files));
        current.messaging = current.messaging.or_else(|| self.default_messaging.clone());
        self.current = Arc::new(current);
    }

    /// Logs an error for each secret that has become unavailable, and logs a notice once all secrets are
    /// available again.
    fn log_secrets(&self, before: &Self) {
        let errors = &self.secret_errors;
        let before = &before.secret_errors;
        for (key, why) in errors.iter().filter(|(key, why)| before.get(*key) != Some(*why)) {
            tracing::error!(
                error = format!("{key}: {why}"),
                runbook = "docs/administration/secrets.md#when-a-file-is-unavailable",
                "a secret is unavailable; the feature that uses it is disabled on this node"
            );
        }
        if errors.is_empty() && !before.is_empty() {
            tracing::info!("all secrets are available again");
        }
    }

    fn knew(&self, agent: &AgentId) -> bool {
        self.people.contains_key(agent)
            || self.declared.agents.contains_key(agent)
            || self.former.agents.contains(agent)
    }
}

/// Whether a service is open. The result is cached until the minute or the configuration version changes.
#[derive(Clone, Copy, Debug)]
struct HoursCheck {
    version: u64,
    minute: u64,
    open: bool,
    /// When this node saw the service close. The time is 0 if the service is open, or if the service was
    /// already closed at the first check.
    closed_at: Time,
}

/// The configuration that applies to a session: its service, that service's queue and masks, and whether the
/// service is open.
#[derive(Debug)]
pub struct ServiceConfig {
    of: Arc<Center>,
    current: Arc<Center>,
    service: String,
    masks: Arc<ServiceMasks>,
    seen: HoursCheck,
}

impl Centers {
    /// Starts with the empty configuration.
    #[must_use]
    pub fn new(secret_directory: SecretDirectory) -> Self {
        Self {
            known: ArcSwap::default(),
            write_lock: Mutex::default(),
            former_read_lock: futures_util::lock::Mutex::default(),
            activation_lock: futures_util::lock::Mutex::default(),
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

    fn change<R>(&self, change: impl FnOnce(&mut Known) -> R) -> R {
        let _writing = self.write_lock.lock();
        let before = self.known.load_full();
        let mut known = Known::clone(&before);
        let result = change(&mut known);
        let version = known.current.version;
        let known = Arc::new(known);
        self.known.store(known.clone());
        known.log_secrets(&before);
        let has_absence_changed = known.passwords.absences != before.passwords.absences;
        self.active_version
            .send_if_modified(|active| std::mem::replace(active, version) != version || has_absence_changed);
        result
    }

    /// The active version.
    #[must_use]
    pub fn current(&self) -> Arc<Center> {
        self.known.load().current.clone()
    }

    /// The active version as it was parsed: without secret files, chosen passwords and single sign-on users.
    pub(super) fn declared(&self) -> Arc<Center> {
        self.known.load().declared.clone()
    }

    /// The version that last revoked a grant, among those that this node has read.
    pub(super) fn revoking_version(&self, grant: &Grant) -> Option<u64> {
        self.known.load().former.grants.get(grant).map(|last| last + 1)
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
    pub fn add(&self, center: Center, secret_files: SecretFiles) -> bool {
        declare_metrics(&center);
        let masks = center.services.iter();
        let masks = masks.map(|(name, service)| (name.clone(), Arc::new(ServiceMasks::of(&center, service))));
        let masks = Arc::new(masks.collect());
        self.change(|known| {
            if center.version <= known.declared.version {
                return false;
            }
            let former = Arc::make_mut(&mut known.former);
            former.absorb(&known.declared, &center);
            if center.version > known.declared.version + 1 {
                former.unread_below = center.version;
            }
            known.declared = Arc::new(center);
            known.masks = masks;
            for (name, masks) in known.masks.iter() {
                Arc::make_mut(&mut known.mask_history).add(known.declared.version, name, &masks.all);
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
        self.known.load().mask_history.of(service)
    }

    /// Earlier configuration versions are read on demand, newest first. Returns `Some(n)` if an unread
    /// version may contain `wanted`. The caller should then read the versions before version `n`.
    #[must_use]
    pub fn unread_version_for(&self, wanted: &FormerLookup) -> Option<u64> {
        let known = self.known.load();
        let below = known.former.unread_below;
        let may_have = match wanted {
            FormerLookup::Service(name, began_in) => {
                *began_in < below
                    && !known.declared.services.contains_key(name)
                    && !known.former.services.contains_key(name)
            }
            FormerLookup::Agent(agent) => !known.knew(agent),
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
                former.absorb(center, &known.declared);
                let history = Arc::make_mut(&mut known.mask_history);
                for (name, service) in &center.services {
                    history.add(version, name, &ServiceMasks::of(center, service).all);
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
        let known = self.known.load();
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
    /// `seen`.
    pub fn add_people(&self, seen: u64, changed: Vec<(AgentId, SsoUser)>) {
        self.change(|known| {
            Arc::make_mut(&mut known.people).extend(changed);
            known.last_people_change = known.last_people_change.max(seen);
            known.derive_current();
        });
    }

    /// The number of the last row that [`Self::add_people`] has applied.
    #[must_use]
    pub fn last_people_change(&self) -> u64 {
        self.known.load().last_people_change
    }

    /// Applies changes to passwords and absences. The changes come from the stored rows up to number `seen`.
    /// Does nothing if those rows have already been applied.
    pub(super) fn add_passwords(&self, seen: u64, changed: Overrides) {
        self.change(|known| {
            if seen > known.last_password_change {
                Arc::make_mut(&mut known.passwords).extend(changed);
                known.last_password_change = seen;
                known.derive_current();
            }
        });
    }

    pub(super) fn passwords_seen(&self) -> u64 {
        self.known.load().last_password_change
    }

    pub(super) fn configured_absence(&self, agent: &AgentId) -> Option<String> {
        self.known.load().declared.agents.get(agent)?.away_until.clone()
    }

    /// A counter that increases with each change to a user's groups or password. Such changes do not create a
    /// new configuration version.
    #[must_use]
    pub fn accounts_revision(&self) -> u64 {
        let known = self.known.load();
        known.last_people_change + known.last_password_change
    }

    /// Whether an agent has no `[agent.NAME]` table, as is the case for a single sign-on user.
    #[must_use]
    pub fn is_sso_user(&self, agent: &AgentId) -> bool {
        !self.known.load().declared.agents.contains_key(agent)
    }

    /// A single sign-on user.
    #[must_use]
    pub fn person(&self, agent: &AgentId) -> Option<SsoUser> {
        self.known.load().people.get(agent).cloned()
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
        self.known.load().knew(agent)
    }

    /// All agents in the configuration versions that this node has read, and all single sign-on users.
    #[must_use]
    pub fn known_agents(&self) -> BTreeSet<AgentId> {
        let known = self.known.load();
        known.people.keys().chain(known.declared.agents.keys()).chain(&known.former.agents).cloned().collect()
    }

    /// The workbins that were removed from a unit, according to the earlier versions that this node has read.
    /// A single sign-on user's workbin counts as removed once the user has no unit.
    #[must_use]
    pub fn former_workbins(&self) -> BTreeSet<WorkbinId> {
        let known = self.known.load();
        let people = known.people.keys().cloned().map(WorkbinId::Agent);
        let people = people.filter(|workbin| known.current.workbin_units(workbin).is_empty());
        people.chain(known.former.removed_workbins.iter().cloned()).collect()
    }

    /// Returns a service as the active version defines it. The open sessions of a removed service still need
    /// its rules, so they get the service's last definition. A session that is being created (`begins` is
    /// true) gets `None` for a removed service. The result is also `None` if this node has read no version
    /// that has the service.
    #[must_use]
    pub fn service_config(&self, service: &str, begins: bool, now: Time) -> Option<ServiceConfig> {
        let known = self.known.load();
        let has = |center: &Center| {
            center.services.get(service).is_some_and(|found| center.queues.contains_key(&found.queue))
        };
        let (center, masks) = if has(&known.current) {
            (&known.current, known.masks.get(service)?)
        } else {
            let removed =
                known.former.services.get(service).filter(|removed| !begins && has(&removed.center))?;
            (&removed.center, &removed.masks)
        };
        Some(ServiceConfig {
            of: center.clone(),
            current: known.current.clone(),
            service: service.to_owned(),
            masks: masks.clone(),
            seen: self.check_hours(center, service, now),
        })
    }

    /// Checks whether the service is open. The opening hours are evaluated at most once a minute.
    fn check_hours(&self, center: &Center, service: &str, now: Time) -> HoursCheck {
        let always = HoursCheck { version: 0, minute: 0, open: true, closed_at: Time(0) };
        let name = center.services.get(service).and_then(|service| service.hours.as_ref());
        let Some(hours) = name.and_then(|name| center.hours.get(name)) else { return always };
        let version = center.version;
        let minute = now.0 / 60_000;
        let mut all = self.hours_checks.lock();
        let before = all.get(service).copied();
        if let Some(seen) = before.filter(|seen| (seen.version, seen.minute) == (version, minute)) {
            return seen;
        }
        let open = hours.is_open(now);
        let closed_at = match before {
            _ if open => Time(0),
            None => Time(0),
            Some(seen) if seen.open => now,
            Some(seen) => seen.closed_at,
        };
        let seen = HoursCheck { version, minute, open, closed_at };
        all.insert(service.to_owned(), seen);
        seen
    }
}

impl ServiceConfig {
    /// The service.
    #[must_use]
    pub fn service(&self) -> &Service {
        &self.of.services[&self.service]
    }

    /// The service's queue.
    #[must_use]
    pub fn queue(&self) -> &Queue {
        &self.of.queues[&self.service().queue]
    }

    /// The masks that the service applies before storage.
    #[must_use]
    pub fn masks(&self) -> &Masks {
        &self.masks.all
    }

    /// The additional masks for text that the service sends to bots.
    #[must_use]
    pub fn bot_masks(&self) -> &Masks {
        &self.masks.bots
    }

    /// Whether the service is within its opening hours.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.seen.open
    }

    /// The time at which this node saw the service close, or 0 if the node has not seen that happen. The time
    /// is converted to the session's clock, which is `ahead` milliseconds ahead of the wall clock.
    #[must_use]
    pub fn closed_at(&self, ahead: i64) -> Time {
        let at = self.seen.closed_at;
        if at > Time(0) { at.shifted(ahead) } else { at }
    }

    /// The active configuration. It may no longer contain the service.
    #[must_use]
    pub fn center(&self) -> &Center {
        &self.current
    }
}
