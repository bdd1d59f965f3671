//! Replaces the demo's public password with a private one, also in a store that an earlier start filled.

use std::time::Duration;

use anyhow::{Context as _, anyhow};
use holdfast_api::auth::password;
use holdfast_base::limits;
use holdfast_config::center::version::{Provenance, VersionSource};
use holdfast_shard_api::api::{ApplyError, RequestError, StaffRouter};
use holdfast_store::runtime::Runtime;

use crate::node::cli::demo;

/// Returns when no agent has the public password, or at once if no private one is given.
pub(super) async fn replace(router: &dyn StaffRouter, runtime: &dyn Runtime) -> anyhow::Result<()> {
    let Some(private) = demo::private_password() else { return Ok(()) };
    let public = || demo::CENTER.split('"').filter(|part| part.starts_with("$argon2"));
    loop {
        let active = router.center_text(None).await.context("cannot read the demo's configuration")?;
        let Some((version, text)) = active.filter(|(_, text)| public().any(|hash| text.contains(hash)))
        else {
            return Ok(());
        };
        let hash = password::hash(&private).map_err(|error| anyhow!("cannot hash the password: {error}"))?;
        let text = public().fold(text, |text, public| text.replace(public, &hash));
        let seed = Provenance { source: VersionSource::Seed, ..Provenance::default() };
        match router.apply_center_as(version, text, seed).await {
            Ok(_) => return Ok(()),
            // Another node may have been first.
            Err(ApplyError::Conflict { .. } | ApplyError::Request(RequestError::Unknown)) => {
                runtime.sleep(Duration::from_millis(limits::START_AGAIN_MS.0)).await;
            }
            Err(error) => return Err(error).context("cannot replace the demo's public password"),
        }
    }
}
