//! The job that lists by unit the conversations that were parked before level 5.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::WorkbinId;
use holdfast_conversation::session::event::INBOX_LEVEL;
use holdfast_shard_api::api::Wait;
use holdfast_shard_api::api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::config::former::Wanted;
use holdfast_store::store::rows::ReadError;

use crate::services::NodeServices;

/// The pause before each pass. The second finds what a node parked before it had seen the new level.
const PAUSES: [Duration; 2] = [Duration::ZERO, Duration::from_secs(60)];
const CHECK_LEVEL_EVERY: Duration = Duration::from_secs(1);
const RETRY_AFTER: Duration = Duration::from_secs(30);

#[derive(Clone)]
pub(super) struct ParkedCopy(pub(super) Arc<NodeServices>);

impl MaintenanceJob for ParkedCopy {
    fn run(&self, _: Arc<dyn Lease>) -> Wait<()> {
        let job = self.clone();
        Box::pin(async move {
            while job.0.centers.current().level < INBOX_LEVEL {
                job.0.runtime.sleep(CHECK_LEVEL_EVERY).await;
            }
            while let Err(error) = job.passes().await {
                tracing::warn!(%error, "cannot list the parked conversations by unit; retrying");
                job.0.runtime.sleep(RETRY_AFTER).await;
            }
        })
    }
}

impl ParkedCopy {
    async fn passes(&self) -> Result<(), ReadError> {
        let services = &self.0;
        let lists = self.0.lists();
        for (pass, pause) in (0..).zip(PAUSES) {
            if lists.has_pass(pass).await? {
                continue;
            }
            services.runtime.sleep(pause).await;
            services.load_former(Wanted::AllAgents).await?;
            let center = services.centers.current();
            let mut workbins = services.centers.former_workbins();
            workbins.extend(center.workbins.keys().cloned().map(WorkbinId::Group));
            workbins.extend(center.agents.keys().cloned().map(WorkbinId::Agent));
            for workbin in workbins {
                lists.copy(workbin).await?;
            }
            lists.mark_pass(pass).await?;
        }
        Ok(())
    }
}
