//! Fills an empty store with generated history, before any background task reads it.

use std::path::PathBuf;

use anyhow::{Context as _, ensure};
use holdfast_runtime::Runtime;
use holdfast_sample_data::{Plan, Progress};
use holdfast_shard_api::StaffRouter;

use crate::cli::demo::{self, SampleOptions};
use crate::cli::routing::progress_bar;

/// Stores the sample history if the options ask for it, and returns the initial configuration.
pub(super) async fn fill_if_requested(
    options: &SampleOptions,
    router: &dyn StaffRouter,
    runtime: &dyn Runtime,
) -> anyhow::Result<Option<String>> {
    let read = |file: &PathBuf| {
        std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))
    };
    let tables = options.sample_tables.as_ref().map(read).transpose()?.unwrap_or_default();
    let has_history = options.sample_data || !options.sample_inbox;
    let text =
        if has_history { fill(options, router, runtime).await? } else { Some(demo::CENTER.to_owned()) };
    let inbox = if options.sample_inbox { holdfast_sample_data::INBOX_CENTER } else { "" };
    Ok(text.map(|text| share_mailbox(text + inbox + tables.as_str())))
}

/// The demo's services have different titles but are one shop, so they all name the mock mailbox.
fn share_mailbox(text: String) -> String {
    if !text.contains("\n[channel.email]\n") {
        return text;
    }
    ["support", "sales", "orders"].iter().fold(text, |text, name| {
        let header = format!("[service.{name}]\n");
        text.replacen(&header, &format!("{header}email_channel = \"email\"\n"), 1)
    })
}

/// Generates the history. Returns the matching configuration, or `None` if the store is not empty.
async fn fill(
    options: &SampleOptions,
    router: &dyn StaffRouter,
    runtime: &dyn Runtime,
) -> anyhow::Result<Option<String>> {
    let end = options.sample_end.unwrap_or_else(|| runtime.now());
    ensure!(end <= runtime.now(), "--sample-end must not be in the future");
    let plan = Plan::new(options.sample_conversations, options.sample_days, end)?;
    let rows = router.journals().rows();
    // A store without a configuration cannot hold any conversations, so it counts as empty.
    if router.center().version > 0 {
        if !holdfast_sample_data::has_sample_data(&*rows).await? {
            tracing::warn!(
                "--sample-data is ignored because the store is not empty; start with an empty store"
            );
        }
        return Ok(None);
    }
    tracing::info!("generating sample data");
    let bar = progress_bar(Some(0), "sample conversations");
    let mut tenths = 0;
    let report = |Progress { stored, total }| {
        bar.set_length(total);
        bar.set_position(stored);
        // A terminal shows the bar instead.
        if stored * 10 / total > tenths && bar.is_hidden() {
            tenths = stored * 10 / total;
            tracing::info!(count = stored, "sample conversations are stored");
        }
    };
    let filled = holdfast_sample_data::fill_history(&*rows, runtime, &router.secret(), plan, report).await;
    Ok(Some(filled.context("cannot generate the sample data")?.center_toml))
}
