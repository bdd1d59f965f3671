//! Estimates what new or shorter periods would delete, with a bounded number of reads.

use holdfast_audit::{Filter, SCANNED_ROWS_MAX};
use holdfast_base::limits::STORE_PAGE_ROWS;
use holdfast_base::types::Time;
use holdfast_config::center::{Center, format_duration_ms};

use super::lists::{MonthList, month_starts};
use super::{cutoff, kind_and_service, rules};
use crate::api::RetentionEstimate;
use crate::rows::{Rule, Scope};
use crate::{CONCURRENCY, Privacy, Result, concurrently, text, try_concurrently};

/// The most conversations of one service that are counted.
const COUNTED_SESSIONS_MAX: u64 = 100_000;
/// The most pages of them that are read. A page of a busy list takes several reads.
const PAGES_MAX: usize = 250;
const SAMPLED_AGENTS_MAX: usize = 200;
/// The most days that are counted. Each agent gets an equal share.
const AGENT_DAYS_MAX: usize = 2_000;

/// A count, and whether counting stopped early.
type CappedCount = (u64, bool);

impl Privacy {
    /// For each period that is new or shorter in `new`: how much existing data it would delete.
    pub async fn estimate(&self, old: &Center, new: &Center) -> Result<Vec<RetentionEstimate>> {
        let now = self.now();
        let mut estimates = Vec::new();
        let scopes: Vec<Scope> = rules::scopes(new).collect();
        for scope in scopes {
            let previous = rules::period_ms(old, &scope);
            let Some(keep) = rules::period_ms(new, &scope).filter(|keep| previous != Some(*keep)) else {
                continue;
            };
            let in_effect = self.read::<Rule>(scope.key()).await?.and_then(|rule| rule.keep_ms);
            if in_effect.is_some_and(|in_effect| in_effect <= keep) {
                continue;
            }
            let from = in_effect.map(|keep| cutoff(now, keep));
            let before = cutoff(now, keep);
            let (count, capped) = match &scope {
                Scope::Service(service) => self.count_conversations(service, (from, before)).await?,
                Scope::Contacts => self.count_contacts(before).await?,
                Scope::AgentDays => self.count_agent_days(before).await?,
                Scope::Audit => self.count_audit_entries(before).await?,
            };
            let (kind, service) = kind_and_service(scope);
            let keep = format_duration_ms(keep);
            let effective_at = text::format_time(now.plus(rules::retention_delay_ms(new)));
            estimates.push(RetentionEstimate { kind, service, keep, count, capped, effective_at });
        }
        Ok(estimates)
    }

    async fn count_conversations(&self, service: &str, range: (Option<Time>, Time)) -> Result<CappedCount> {
        let rows = self.source.rows();
        let mut count = 0;
        let mut pages = 0;
        let list_of = |month| MonthList::new(service, month, range, STORE_PAGE_ROWS);
        let mut lists: Vec<MonthList> = month_starts(range.1).into_iter().rev().map(list_of).collect();
        // Most months are empty, and each would otherwise cost a round trip.
        for lists in lists.chunks_mut(CONCURRENCY) {
            loop {
                let reads: Vec<_> = lists.iter_mut().map(|list| list.next_page(&*rows)).collect();
                let found: Vec<_> = try_concurrently(reads).await?.into_iter().flatten().collect();
                if found.is_empty() {
                    break;
                }
                count += found.iter().map(|page| page.len() as u64).sum::<u64>();
                pages += found.iter().filter(|page| !page.is_empty()).count();
                if count >= COUNTED_SESSIONS_MAX || pages >= PAGES_MAX {
                    return Ok((count.min(COUNTED_SESSIONS_MAX), true));
                }
            }
        }
        Ok((count, false))
    }

    /// Reads one page of each bucket, and also counts contacts that have conversations.
    async fn count_contacts(&self, before: Time) -> Result<CappedCount> {
        let reader = self.contacts();
        let mut count = 0;
        let mut capped = false;
        let reads: Vec<_> = (0..=u8::MAX).map(|bucket| reader.changed_before(bucket, None, before)).collect();
        for page in concurrently(reads).await {
            let (contacts, next) = page?;
            count += contacts.len() as u64;
            capped |= next.is_some();
        }
        Ok((count, capped))
    }

    async fn count_agent_days(&self, before: Time) -> Result<CappedCount> {
        let agents = self.source.agents().await?;
        let days_per_agent = AGENT_DAYS_MAX / agents.len().clamp(1, SAMPLED_AGENTS_MAX);
        let reads: Vec<_> = agents
            .iter()
            .take(SAMPLED_AGENTS_MAX)
            .map(|agent| self.expired_days(agent, before, days_per_agent))
            .collect();
        let found = try_concurrently(reads).await?;
        let capped =
            agents.len() > SAMPLED_AGENTS_MAX || found.iter().any(|days| days.len() >= days_per_agent);
        Ok((found.iter().map(|days| days.len() as u64).sum(), capped))
    }

    /// Reads one page of the audit log.
    async fn count_audit_entries(&self, before: Time) -> Result<CappedCount> {
        let rows = self.source.rows();
        let filter = Filter { to: Some(before), ..Filter::default() };
        let page = holdfast_audit::query(&*rows, &filter, None, SCANNED_ROWS_MAX).await?;
        Ok((page.entries.len() as u64, page.next.is_some()))
    }
}
