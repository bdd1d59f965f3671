//! The state of retention as admins see and change it. The passes are in `job`.

mod estimate;
pub(crate) mod lists;
pub(crate) mod rules;

use bytes::Bytes;
use holdfast_base::types::Time;
use holdfast_config::center::format_duration_ms;
use holdfast_history::records::next_month as next_record_month;
use holdfast_store::reading;
use holdfast_store::rows::Table;

use self::rules::Rules;
use crate::api::{PendingRetention, RetentionKind, RetentionPass, RetentionRule, RetentionStatus};
use crate::rows::{Pass, RULES_PARTITION, Rule, Scope, State, decode};
use crate::{DAY_MS, Privacy, PrivacyError, Result, text};

/// The time before which data with this period has expired.
pub(crate) const fn cutoff(now: Time, keep_ms: u64) -> Time {
    Time(now.0.saturating_sub(keep_ms))
}

impl From<Pass> for RetentionPass {
    fn from(pass: Pass) -> Self {
        let Pass {
            last_served_request: _,
            started_at: started,
            finished_at: finished,
            conversations,
            contacts,
            agent_days,
            held,
            failed,
        } = pass;
        let started_at = text::format_time(started);
        let finished_at = finished.map(text::format_time);
        Self { started_at, finished_at, conversations, contacts, agent_days, held, failed }
    }
}

fn kind_and_service(scope: Scope) -> (RetentionKind, Option<String>) {
    match scope {
        Scope::Service(service) => (RetentionKind::Conversations, Some(service)),
        Scope::Contacts => (RetentionKind::Contacts, None),
        Scope::AgentDays => (RetentionKind::AgentDays, None),
        Scope::Audit => (RetentionKind::Audit, None),
    }
}

fn describe(scope: Scope, rule: &Rule, delay_ms: u64) -> RetentionRule {
    let (kind, service) = kind_and_service(scope);
    let pending = rule.pending.map(|pending| PendingRetention {
        keep: format_duration_ms(pending.keep_ms),
        effective_at: text::format_time(pending.first_seen_at.plus(delay_ms)),
    });
    RetentionRule { kind, service, keep: rule.keep_ms.map(format_duration_ms), pending }
}

impl Privacy {
    pub(crate) async fn rules(&self) -> Result<Rules> {
        let rows =
            reading::partition(&*self.source.rows(), Table::Privacy, RULES_PARTITION, Bytes::new()).await?;
        let known = rows.iter().filter_map(|row| Some((Scope::parse(&row.clustering)?, &row.value)));
        known.map(|(scope, value)| Ok((scope, decode(value)?))).collect()
    }

    /// The rules under the active configuration, even if the job has not stored them yet, and their progress.
    pub async fn retention_status(&self) -> Result<RetentionStatus> {
        // The job requests a pass before it stores a stricter rule, so the rules are read first.
        let stored = self.rules().await?;
        let state = self.state().await?;
        let center = self.source.center();
        let now = self.now();
        let paused = state.is_paused(now);
        let mut pass_requested = state.is_pass_requested();
        let mut described = Vec::new();
        for (scope, stored) in rules::with_configured(stored, &center) {
            let rule = stored.updated_for(&scope, &center, now, paused);
            pass_requested |= rule.is_stricter_than(&stored);
            described
                .extend(rule.is_set().then(|| describe(scope, &rule, rules::retention_delay_ms(&center))));
        }
        let pass = state.pass.map(RetentionPass::from);
        Ok(RetentionStatus { rules: described, paused, now: text::format_time(now), pass_requested, pass })
    }

    /// Has the job start a pass, after the one that is running.
    pub async fn request_pass(&self) -> Result<()> {
        let request = |state: &mut State| {
            state.pass_requests += 1;
            Ok(())
        };
        self.update_state(request).await.map(drop)
    }

    /// Ends a pause if `date` agrees with this node's clock. Time zones may make them differ by a day.
    pub async fn confirm_date(&self, date: &str) -> Result<()> {
        let start = text::parse_time("date", &format!("{}T00:00:00Z", date.trim()))
            .map_err(|_| PrivacyError::invalid("date", "must be a date such as 2027-01-31"))?;
        let now = self.now();
        if (start.0 / DAY_MS).abs_diff(now.0 / DAY_MS) > 1 {
            let problem = format!(
                "does not match the server's clock, which shows {}; if that is wrong, correct the clock",
                text::format_time(now)
            );
            return Err(PrivacyError::invalid("date", problem));
        }
        let confirm = |state: &mut State| {
            state.trusted_time = state.trusted_time.map(|_| now);
            Ok(())
        };
        self.update_state(confirm).await.map(drop)
    }

    /// Makes retention read a service's months from `oldest` on again. Call it after an import has stored
    /// conversations.
    pub async fn record_import(&self, service: &str, oldest: Time) -> Result<()> {
        let reset = |rule: Option<Rule>| {
            Ok(rule.map(|mut rule| {
                rule.import_count += 1;
                rule.finished_months.retain(|month| next_record_month(month.start) <= oldest);
                rule
            }))
        };
        self.update(Scope::Service(service.to_owned()).key(), reset).await.map(drop)
    }
}
