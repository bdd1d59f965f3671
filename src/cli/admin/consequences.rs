//! Warnings and confirmation prompts for `apply` and `diff` that need data from a node.

use std::io::IsTerminal as _;

use anyhow::bail;
use holdfast_api::routes::admin::config::RetentionEstimates;
use holdfast_config::center::Center;
use serde::Deserialize;

use crate::cli::remote::{ErrorResponse, NodeClient};

const SHOWN_CHANGES_MAX: usize = 20;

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
}

#[derive(Deserialize)]
struct Change {
    text: String,
}

/// Prints what each new or shorter retention period would delete, and the node's other warnings.
pub async fn warn_of_retention(node: &NodeClient, center: &Center, text: &str) {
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
pub async fn warn_of_overwritten(node: &NodeClient, version: u64) {
    let detail = node.get::<VersionDetail>(&format!("/v1/admin/config/versions/{version}"), &[]).await;
    let Ok(VersionDetail { overwritten: Some(Overwritten { versions, changes, change_count }) }) = detail
    else {
        return;
    };
    eprintln!(
        "warning: this overwrote changes that were made in the console (version {}):",
        list_versions(&versions)
    );
    print_changes(changes.iter().map(|change| &change.text), change_count);
    eprintln!("To restore them, open version {version} in the console and reapply them.");
}

/// Returns the error of an `apply`, unless it only discards changes of the console and the user agrees to that.
pub fn confirm_discard(error: anyhow::Error) -> anyhow::Result<()> {
    let is_interactive = std::io::stdin().is_terminal() && std::io::stderr().is_terminal();
    if !is_interactive || error.downcast_ref().is_none_or(|it: &ErrorResponse| it.code != "discards_changes")
    {
        return Err(error);
    }
    eprint!("{error}\nDiscard them and apply? [y/N] ");
    let mut answer = String::new();
    std::io::stdin().read_line(&mut answer)?;
    if !matches!(answer.trim().to_lowercase().as_str(), "y" | "yes") {
        bail!("nothing was applied; to keep these changes, start from the output of `holdfast export`");
    }
    Ok(())
}

/// Lists each version's number and author, oldest first. `versions` must be sorted newest first.
fn list_versions(versions: &[Version]) -> String {
    let names = versions.iter().rev().map(|version| format!("{} by {}", version.version, version.author));
    names.collect::<Vec<_>>().join(", ")
}

fn print_changes<'a>(texts: impl Iterator<Item = &'a String>, count: usize) {
    texts.take(SHOWN_CHANGES_MAX).for_each(|text| eprintln!("  {text}"));
    if count > SHOWN_CHANGES_MAX {
        eprintln!("  and {} more", count - SHOWN_CHANGES_MAX);
    }
}
