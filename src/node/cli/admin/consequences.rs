//! Warnings and confirmation prompts for `apply` and `diff` that need data from a node. They are skipped if
//! the node runs an earlier release.

use std::sync::Arc;

use anyhow::{anyhow, bail};
use holdfast_api::staff::admin::config::RetentionEstimates;
use holdfast_config::center::Center;
use holdfast_config::center::version::VersionSource;
use holdfast_editor::{Overwrite, Snapshot};
use reqwest::StatusCode;
use serde::Deserialize;

use crate::node::cli::remote::{CONFIG, ErrorResponse, Node};

/// Overwritten changes that are printed.
const CHANGES_SHOWN: usize = 20;
/// The most console versions that the warning lists.
const VERSIONS_SHOWN: usize = 10;

#[derive(Deserialize)]
struct VersionDetail {
    overwritten: Option<Overwritten>,
}

#[derive(Deserialize)]
struct Overwritten {
    versions: Vec<Version>,
    changes: Vec<Change>,
    change_count: usize,
}

#[derive(Deserialize)]
struct Version {
    version: u64,
    #[serde(default)]
    author: String,
    source: Option<String>,
}

#[derive(Deserialize)]
struct VersionPage {
    versions: Vec<Version>,
    cursor: Option<String>,
}

#[derive(Deserialize)]
struct Change {
    text: String,
}

/// Prints what each new or shorter retention period would delete, and the node's other warnings.
pub async fn warn_of_retention(node: &Node, center: &Center, text: &str) {
    let has_retention =
        center.privacy.is_some() || center.services.values().any(|service| service.keep.is_some());
    match node.post_text::<RetentionEstimates>("/v1/admin/config/retention-estimate", text.to_owned()).await {
        Ok(RetentionEstimates { retention, warnings }) => {
            let lines = warnings.into_iter().chain(retention.iter().map(ToString::to_string));
            lines.for_each(|line| eprintln!("warning: {line}"));
        }
        Err(_) if !has_retention => {}
        Err(error) => eprintln!("warning: the node cannot estimate what retention would delete: {error:#}"),
    }
}

/// Prints the console changes that a version overwrote.
pub async fn warn_of_overwritten(node: &Node, version: u64) {
    let detail = node.get::<VersionDetail>(&format!("/v1/admin/config/versions/{version}"), &[]).await;
    let Ok(VersionDetail { overwritten: Some(Overwritten { versions, changes, change_count }) }) = detail
    else {
        return;
    };
    eprintln!(
        "warning: this overwrote changes that were made in the console (version {}):",
        describe(&versions)
    );
    print_changes(changes.iter().map(|change| &change.text), change_count);
    eprintln!(
        "To restore them, open version {version} in the console and reapply them. To prevent this, pass --base."
    );
}

/// Prompts for confirmation when applying `text` would discard changes that were made in the console up to
/// version `active`. Fails unless the answer is yes.
pub async fn confirm_overwrite(node: &Node, active: u64, text: &str) -> anyhow::Result<()> {
    let versions = console_versions(node, active).await?;
    let Some(first) = versions.last() else { return Ok(()) };
    let start = match first.version {
        1 => String::new(),
        version => node.fetch(CONFIG, Some(version - 1)).await?.1,
    };
    let console = node.fetch(CONFIG, Some(active)).await?.1;
    let parse = |text: &str| {
        let unreadable =
            |_| anyhow!("cannot compare with the node's configuration; pass --yes to replace it");
        Snapshot::parse(text).map(Arc::new).map_err(unreadable)
    };
    let lost = Overwrite { start: parse(&start)?, console: parse(&console)?, file: parse(text)? }.lost();
    if lost.change_count == 0 {
        return Ok(());
    }
    let shown = &versions[..versions.len().min(VERSIONS_SHOWN)];
    let earlier = if shown.len() < versions.len() { "…, " } else { "" };
    eprintln!("This discards changes that were made in the console (version {earlier}{}):", describe(shown));
    print_changes(lost.changes.iter().map(|change| &change.text), lost.change_count);
    eprint!("Discard them and apply? [y/N] ");
    let mut answer = String::new();
    std::io::stdin().read_line(&mut answer)?;
    if !matches!(answer.trim().to_lowercase().as_str(), "y" | "yes") {
        bail!("nothing was applied; to keep these changes, start from the output of `holdfast export`");
    }
    Ok(())
}

/// The versions created in the console since a configuration file was last applied, up to `active`, newest
/// first.
async fn console_versions(node: &Node, active: u64) -> anyhow::Result<Vec<Version>> {
    let is_file = |name: &str| [VersionSource::Seed, VersionSource::Apply].iter().any(|it| it.name() == name);
    let mut found = Vec::new();
    let mut cursor = Some((active + 1).to_string());
    while let Some(below) = cursor {
        let page: VersionPage = match node.get("/v1/admin/config/versions", &[("cursor", &below)]).await {
            Ok(page) => page,
            // A release without a console.
            Err(error)
                if error
                    .downcast_ref()
                    .is_some_and(|it: &ErrorResponse| it.status == StatusCode::NOT_FOUND) =>
            {
                break;
            }
            Err(error) => return Err(error.context("cannot check for changes that were made in the console")),
        };
        for version in page.versions {
            if version.source.as_deref().is_none_or(is_file) {
                return Ok(found);
            }
            found.push(version);
        }
        cursor = page.cursor;
    }
    Ok(found)
}

/// Lists each version's number and author, oldest first. `versions` must be sorted newest first.
fn describe(versions: &[Version]) -> String {
    let names = versions.iter().rev().map(|made| format!("{} by {}", made.version, made.author));
    names.collect::<Vec<_>>().join(", ")
}

fn print_changes<'a>(texts: impl Iterator<Item = &'a String>, count: usize) {
    texts.take(CHANGES_SHOWN).for_each(|text| eprintln!("  {text}"));
    if count > CHANGES_SHOWN {
        eprintln!("  and {} more", count - CHANGES_SHOWN);
    }
}
