//! Applies the configuration that a node is started with: its `--center` files, or the demo.

use std::time::Duration;

use anyhow::{Context as _, anyhow};
use holdfast_api::auth::password;
use holdfast_base::limits;
use holdfast_config::center::version::{Provenance, VersionInfo, VersionSource, text_hash};
use holdfast_config::center::{self, Center, Origin, Source};
use holdfast_runtime::Runtime;
use holdfast_shard_api::{ApplyError, RequestError, StaffRouter};

use super::{knowledge, sample};
use crate::cli::UsageError;
use crate::cli::demo::{self, InitialData};
use crate::settings::StoreKind;

const DEMO_VERSION_NOTE: &str = "Demo";
/// The text of the demo in release 0.6.0, which stored no note.
const EARLIER_DEMO_HASH: &str = "e796a8a4da7e428cbf06737c954b8b89f5b7e8257b44cf3917d47fd3190dc328";
const HISTORY_PAGE_SIZE: usize = 100;

/// Fills an empty store, or applies changed files.
pub(super) async fn initialize(
    router: &dyn StaffRouter,
    runtime: &dyn Runtime,
    store: StoreKind,
    initial: InitialData,
) -> anyhow::Result<()> {
    let seed = Seeder { router, runtime, store };
    let is_demo = !matches!(initial, InitialData::Center(_));
    let (has_inbox, text) = match initial {
        InitialData::Center(text) => (false, text),
        InitialData::Demo => (false, Some(demo::center_text())),
        InitialData::Sample(options) => {
            (options.sample_inbox, sample::fill_if_requested(&options, router, runtime).await?)
        }
    };
    if let Some(text) = text
        && seed.apply(&text, if is_demo { DEMO_VERSION_NOTE } else { "" }).await?
        && is_demo
    {
        apply_demo_responses(router).await?;
        knowledge::store_demo_articles(router).await?;
        if has_inbox {
            holdfast_sample_data::fill_inbox(router).await.context("cannot generate the sample inbox")?;
        }
    }
    if !is_demo {
        reject_public_passwords(router).await?;
    }
    if let Some(private) = demo::private_password() {
        let hash = password::hash(&private).map_err(|error| anyhow!("cannot hash the password: {error}"))?;
        seed.retry(|| seed.replace_public_password(&hash)).await?;
    }
    Ok(())
}

struct Seeder<'a> {
    router: &'a dyn StaffRouter,
    runtime: &'a dyn Runtime,
    store: StoreKind,
}

impl Seeder<'_> {
    /// Returns whether it stored a version.
    async fn apply(&self, text: &str, note: &str) -> anyhow::Result<bool> {
        self.retry(|| self.try_apply(text, note)).await
    }

    /// Replaces the demo's public password, also in a store that an earlier start filled.
    async fn replace_public_password(&self, hash: &str) -> Result<bool, ApplyError> {
        let Some((version, old)) = self.router.center_text(None).await? else { return Ok(false) };
        let public = demo::CENTER.split('"').filter(|part| part.starts_with("$argon2"));
        let new = public.fold(old.clone(), |text, public| text.replace(public, hash));
        let seed = Provenance { source: VersionSource::Seed, ..Provenance::default() };
        Ok(new != old && self.router.apply_center_as(version, new, seed).await.map(|_| true)?)
    }

    /// Retries unknown outcomes, which occur while the store is starting.
    async fn retry<F: Future<Output = Result<bool, ApplyError>>>(
        &self,
        attempt: impl Fn() -> F,
    ) -> anyhow::Result<bool> {
        loop {
            match attempt().await {
                Ok(is_stored) => return Ok(is_stored),
                // Another node was first, or an earlier attempt with an unknown outcome succeeded.
                Err(ApplyError::Conflict { .. }) => {}
                Err(ApplyError::Request(error @ RequestError::Unknown)) => {
                    tracing::warn!(%error, "the initial configuration may not be stored yet; retrying");
                    self.runtime.sleep(Duration::from_millis(limits::STARTUP_BACKOFF_RANGE_MS.0)).await;
                }
                Err(error @ ApplyError::Request(_)) => {
                    return Err(error).context("the initial contact center configuration");
                }
                Err(error @ ApplyError::Invalid(_)) => {
                    return Err(
                        UsageError(format!("the initial contact center configuration: {error}")).into()
                    );
                }
                Err(error @ ApplyError::NeedsForce { .. }) => {
                    return Err(UsageError(format!(
                        "--center has changed, but cannot be applied:\n{error}\nStart with the previous file, or \
                         without --center (after a demo, with --demo). Then add your changes to the output of \
                         `holdfast export`, or replace everything with `holdfast apply --force FILE`."
                    ))
                    .into());
                }
            }
        }
    }

    async fn try_apply(&self, text: &str, note: &str) -> Result<bool, ApplyError> {
        let active = self.router.center().version;
        if active > 0 && note == DEMO_VERSION_NOTE {
            return Ok(false);
        }
        if let Some(version) = self.find_version(text, active).await? {
            if version < active {
                tracing::info!(
                    version,
                    "the initial configuration is ignored, because later versions replaced it"
                );
            }
            return Ok(false);
        }
        let seed = Provenance { source: VersionSource::Seed, note: note.to_owned(), ..Provenance::default() };
        self.router.apply_center_as(active, text.to_owned(), seed).await.map(|_| true)
    }

    /// The version that already holds these files. During a rolling restart, nodes have files of different ages,
    /// so any version counts. A single node has moved on from those before its last seed.
    async fn find_version(&self, text: &str, active: u64) -> Result<Option<u64>, RequestError> {
        let hash = text_hash(text);
        let mut files = Vec::new();
        let mut below = active + 1;
        'history: while below > 1 {
            let page = self.router.center_history(below, HISTORY_PAGE_SIZE).await?;
            below = page.last().map_or(0, |oldest| oldest.version);
            for VersionInfo { version, row } in page {
                if row.as_ref().is_some_and(|row| row.text_hash == hash) {
                    return Ok(Some(version));
                }
                let source = row.map(|row| row.provenance.source).unwrap_or_default();
                files.extend((version == active || !source.is_console()).then_some(version));
                if source == VersionSource::Seed && self.store == StoreKind::Embedded {
                    break 'history;
                }
            }
        }
        // Comments may differ, and so may the way in which a release merges several files.
        let (new, pinned) = (parse(text), parse(&center::pin_defaults(text)));
        for version in files {
            let Some((_, old)) = self.router.center_text(Some(version)).await? else { continue };
            let stored = parse(&old);
            if stored == new || stored == pinned && old.contains(center::PINNED_COMMENT) {
                return Ok(Some(version));
            }
        }
        Ok(None)
    }
}

fn parse(text: &str) -> Option<Center> {
    Some(center::read(&[Source { name: "configuration", text }], Origin::Stored).ok()?.center)
}

/// Fails if a store that began as the demo still has an account with the demo's password.
async fn reject_public_passwords(router: &dyn StaffRouter) -> anyhow::Result<()> {
    let center = router.center();
    let public = center.agents.iter().filter(|(_, agent)| {
        center.allows_password(agent) && demo::CENTER.contains(agent.effective_password_hash())
    });
    let names: Vec<&str> = public.map(|(name, _)| name.0.as_str()).collect();
    if names.is_empty() {
        return Ok(());
    }
    let first = router.center_history(2, 1).await.context("cannot read the first configuration")?.pop();
    let first = first.and_then(|info| info.row);
    if !first
        .is_some_and(|row| row.provenance.note == DEMO_VERSION_NOTE || row.text_hash == EARLIER_DEMO_HASH)
    {
        return Ok(());
    }
    Err(UsageError(format!(
        "the store began as the demo, and {} still have its public password. Start with --center and a file that \
         gives them other passwords or omits them, or with --demo to continue the demo",
        names.join(", ")
    ))
    .into())
}

/// Stores the demo's standard responses. They are optional, so a conflict or a busy store does not fail
/// startup.
async fn apply_demo_responses(router: &dyn StaffRouter) -> anyhow::Result<()> {
    match router.apply_responses(0, demo::DEMO_RESPONSES.to_owned()).await {
        Ok(_) | Err(ApplyError::Conflict { .. } | ApplyError::Request(_)) => Ok(()),
        Err(error) => Err(error).context("the demo's standard responses"),
    }
}
