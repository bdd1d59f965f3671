//! The job that lists by unit the conversations that were parked before level 5.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::WorkbinId;
use holdfast_config_store::former::FormerLookup;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_store::rows::ReadError;

use crate::services::NodeServices;

/// Release 0.6.0 makes two passes, and marks each.
const LAST_PASS: u8 = 1;
const RETRY_AFTER: Duration = Duration::from_secs(30);

#[derive(Clone)]
pub(super) struct ParkedCopy(pub(super) Arc<NodeServices>);

impl MaintenanceJob for ParkedCopy {
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let job = self.clone();
        Box::pin(async move {
            while let Err(error) = job.copy().await {
                tracing::warn!(%error, "cannot list the parked conversations by unit; retrying");
                job.0.runtime.sleep(RETRY_AFTER).await;
            }
        })
    }
}

impl ParkedCopy {
    async fn copy(&self) -> Result<(), ReadError> {
        let services = &self.0;
        let lists = services.list_reader();
        if lists.is_pass_done(LAST_PASS).await? {
            return Ok(());
        }
        services.load_earlier_center(FormerLookup::AllAgents).await?;
        let center = services.centers.current();
        let mut workbins = services.centers.former_workbins();
        workbins.extend(center.workbins.keys().cloned().map(WorkbinId::Group));
        workbins.extend(center.agents.keys().cloned().map(WorkbinId::Agent));
        for workbin in workbins {
            lists.copy_workbin(workbin).await?;
        }
        for pass in 0..=LAST_PASS {
            lists.mark_pass_done(pass).await?;
        }
        Ok(())
    }
}
