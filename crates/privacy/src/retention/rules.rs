//! When a configured period takes effect, and when retention runs. No I/O.

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_config::center::{Center, RETENTION_DELAY_DEFAULT_MS};

use crate::rows::{PendingPeriod, Rule, Scope, State};
use crate::{DAY_MS, HOUR_MS};

/// How far the clock may be ahead of the last trusted time before retention pauses.
const CLOCK_JUMP_MS_MAX: u64 = 7 * DAY_MS;

/// A new process runs only requested passes for this long. Its store may be a restored backup, which lacks
/// newer holds until the operator has replayed them.
const STARTUP_GRACE: Duration = Duration::from_secs(3_600);

/// Rules by what they apply to.
pub type Rules = BTreeMap<Scope, Rule>;

enum ConfiguredPeriod {
    Period(u64),
    Forever,
    ServiceRemoved,
}

fn configured_period(center: &Center, scope: &Scope) -> ConfiguredPeriod {
    let privacy = center.privacy.as_ref();
    let keep = match scope {
        Scope::Service(name) => match center.services.get(name) {
            Some(service) => service.keep,
            None => return ConfiguredPeriod::ServiceRemoved,
        },
        Scope::Contacts => privacy.and_then(|privacy| privacy.contacts_keep),
        Scope::AgentDays => privacy.and_then(|privacy| privacy.agent_days_keep),
        Scope::Audit => privacy.and_then(|privacy| privacy.audit_keep),
    };
    keep.map_or(ConfiguredPeriod::Forever, ConfiguredPeriod::Period)
}

/// The configuration's `retention_delay`.
pub fn retention_delay_ms(center: &Center) -> u64 {
    center.privacy.as_ref().map_or(RETENTION_DELAY_DEFAULT_MS, |privacy| privacy.retention_delay)
}

/// The period that the configuration sets for a scope.
pub fn period_ms(center: &Center, scope: &Scope) -> Option<u64> {
    match configured_period(center, scope) {
        ConfiguredPeriod::Period(keep) => Some(keep),
        ConfiguredPeriod::Forever | ConfiguredPeriod::ServiceRemoved => None,
    }
}

/// Whether the configuration sets any period.
pub fn has_periods(center: &Center) -> bool {
    scopes(center).any(|scope| period_ms(center, &scope).is_some())
}

/// Everything for which the configuration can set a period.
pub fn scopes(center: &Center) -> impl Iterator<Item = Scope> {
    center.services.keys().cloned().map(Scope::Service).chain([
        Scope::Contacts,
        Scope::AgentDays,
        Scope::Audit,
    ])
}

/// The stored rules, and an empty one for each configured scope that has none.
pub fn with_configured(mut stored: Rules, center: &Center) -> Rules {
    for scope in scopes(center) {
        stored.entry(scope).or_default();
    }
    stored
}

impl Rule {
    /// The rule under this configuration. A longer period applies at once; a new or shorter one waits, and
    /// also while the clock is not trusted. A configuration older than the rule changes nothing.
    pub fn updated_for(&self, scope: &Scope, center: &Center, now: Time, is_paused: bool) -> Self {
        let (keep, pending) = match configured_period(center, scope) {
            _ if center.version < self.config_version => return self.clone(),
            ConfiguredPeriod::ServiceRemoved => (self.keep_ms, None),
            ConfiguredPeriod::Forever => (None, None),
            ConfiguredPeriod::Period(keep) if self.keep_ms.is_some_and(|current| keep >= current) => {
                (Some(keep), None)
            }
            ConfiguredPeriod::Period(keep) => {
                let known = self.pending.filter(|pending| pending.keep_ms == keep);
                let since = known.map_or(now, |pending| pending.first_seen_at);
                if !is_paused && now >= since.plus(retention_delay_ms(center)) {
                    (Some(keep), None)
                } else {
                    (self.keep_ms, Some(PendingPeriod { keep_ms: keep, first_seen_at: since }))
                }
            }
        };
        let is_same = (keep, pending) == (self.keep_ms, self.pending);
        Self {
            keep_ms: keep,
            pending,
            config_version: if is_same { self.config_version } else { center.version },
            ..self.clone()
        }
    }

    /// Whether it deletes now or will delete.
    pub const fn is_set(&self) -> bool {
        self.keep_ms.is_some() || self.pending.is_some()
    }

    /// Whether it deletes more than `earlier` did.
    pub fn is_stricter_than(&self, earlier: &Self) -> bool {
        self.keep_ms.is_some_and(|keep| earlier.keep_ms.is_none_or(|earlier| keep < earlier))
    }
}

impl State {
    /// Whether the clock has jumped ahead, or no node has run for a week.
    pub fn is_paused(&self, now: Time) -> bool {
        self.trusted_time.is_some_and(|trusted| now.since(trusted) > CLOCK_JUMP_MS_MAX)
    }

    /// The trusted time that should be stored now. It follows the clock hourly, unless retention is paused.
    pub fn next_trusted_time(&self, now: Time, has_rules: bool) -> Option<Time> {
        let kept =
            self.trusted_time.filter(|trusted| self.is_paused(now) || trusted.0.abs_diff(now.0) < HOUR_MS);
        has_rules.then_some(kept.unwrap_or(now))
    }

    /// Whether a requested pass has not finished.
    pub fn is_pass_requested(&self) -> bool {
        self.pass.map_or(self.pass_requests > 0, |pass| pass.last_served_request < self.pass_requests)
    }

    /// Whether a pass should start or continue, in a process that has run for `uptime`.
    pub fn is_pass_due(&self, now: Time, uptime: Duration, has_periods: bool) -> bool {
        let is_unfinished = self.pass.is_some_and(|pass| pass.finished_at.is_none());
        let is_interval_over = self.pass.is_none_or(|pass| {
            pass.started_at.0.abs_diff(now.0) >= if pass.failed > 0 { HOUR_MS } else { DAY_MS }
        });
        let is_scheduled = uptime >= STARTUP_GRACE && (is_unfinished || (has_periods && is_interval_over));
        !self.is_paused(now) && (is_scheduled || self.is_pass_requested())
    }
}
