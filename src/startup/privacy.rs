//! Connects the erasure job to the statistics, the mailboxes, the audit log and the embedded store's files.

use std::collections::BTreeSet;
use std::sync::{Arc, Weak};

use holdfast_api::policy::privacy;
use holdfast_audit::{AuditLog, Event};
use holdfast_base::types::{JournalId, Time};
use holdfast_integrations::channels::Channels;
use holdfast_privacy::api::{ErasureStatus, RetentionPass};
use holdfast_privacy::{EmailSelector, JobEvent, JobPorts, PrivacyJob};
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_statistics::maintenance::Finalizer;
use holdfast_store::rows::Rows;

use super::rewrite::Rewriter;
use crate::logs;

/// Registers the job that runs erasure requests and retention.
pub(super) fn start(
    router: &dyn StaffRouter,
    statistics: Finalizer,
    audit_log: AuditLog,
    channels: Weak<Channels>,
    rewriter: Option<Rewriter>,
) {
    let ports = Ports { statistics, audit_log, channels, rows: router.journals().rows(), rewriter };
    router.register_job(Arc::new(PrivacyJob::new(privacy(router), router.eraser(), Arc::new(ports))));
}

struct Ports {
    statistics: Finalizer,
    audit_log: AuditLog,
    channels: Weak<Channels>,
    rows: Arc<dyn Rows>,
    rewriter: Option<Rewriter>,
}

impl JobPorts for Ports {
    fn finalize_statistics(&self, journals: Vec<JournalId>) -> BoxFuture<BTreeSet<JournalId>> {
        Box::pin(self.statistics.clone().finalize(journals))
    }

    fn delete_emails(&self, originals: EmailSelector) -> BoxFuture<Result<(), String>> {
        let channels = self.channels.upgrade();
        Box::pin(async move { channels.ok_or("the node is stopping")?.delete_originals(&originals).await })
    }

    fn overwrite_erased(&self, is_index_purged: bool) -> BoxFuture<Result<(), String>> {
        let rewriter = self.rewriter.clone();
        Box::pin(async move {
            match rewriter {
                None => Ok(()),
                Some(rewriter) if is_index_purged => {
                    rewriter.rewrite().await.map_err(|error| error.to_string())
                }
                Some(_) => {
                    Err("the search index is not rewritten yet; check its free space and the log".into())
                }
            }
        })
    }

    fn audit(&self, event: JobEvent) -> BoxFuture<Result<(), String>> {
        let log = self.audit_log.clone();
        let event = describe(event);
        Box::pin(async move {
            log.store_done(&event).await.map_err(|error| error.to_string())?;
            logs::audit(
                &event.actor,
                event.action,
                format!("{} {}", event.object, event.detail).trim(),
                "done",
            );
            Ok(())
        })
    }

    fn expire_audit(&self, before: Time) -> BoxFuture<Result<(), String>> {
        let rows = self.rows.clone();
        Box::pin(async move {
            holdfast_audit::expire(&*rows, before).await.map(drop).map_err(|error| error.to_string())
        })
    }
}

fn describe(event: JobEvent) -> Event {
    match event {
        JobEvent::Certified(erasure) => {
            let status = match erasure.status {
                ErasureStatus::Running => "running",
                ErasureStatus::Partial => "partial",
                ErasureStatus::Complete => "complete",
            };
            let detail =
                format!("request {}, {status}, {} erased, {} held", erasure.id, erasure.erased, erasure.held);
            let object = erasure.contact_id.or(erasure.session).unwrap_or_default();
            Event::new("system", "erasure_certify").object(object).detail(detail)
        }
        JobEvent::PassFinished(RetentionPass {
            conversations, contacts, agent_days, held, failed, ..
        }) => Event::new("system", "retention_pass").detail(format!(
            "{conversations} conversations, {contacts} contacts, {agent_days} agent days, {held} held, \
                 {failed} failed"
        )),
    }
}
