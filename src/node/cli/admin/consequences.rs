//! Warnings of `apply` and `diff` that only a node can give. A node of an earlier release gives none.

use serde::Deserialize;

use crate::center::Center;
use crate::edge::staff::admin::config::RetentionEstimates;
use crate::node::cli::remote::Node;

/// Overwritten changes that are printed.
const CHANGES_SHOWN: usize = 20;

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

/// Prints what each new or shorter retention period would delete, and warns of a shorter delay.
pub async fn warn_of_retention(node: &Node, center: &Center, text: &str) {
    if center.privacy.is_none() && center.services.values().all(|service| service.keep.is_none()) {
        return;
    }
    match node.post_text::<RetentionEstimates>("/v1/admin/config/retention-estimate", text.to_owned()).await {
        Ok(RetentionEstimates { retention, warnings }) => {
            let lines = warnings.into_iter().chain(retention.iter().map(ToString::to_string));
            lines.for_each(|line| eprintln!("warning: {line}"));
        }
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
    let versions: Vec<_> =
        versions.iter().rev().map(|made| format!("{} by {}", made.version, made.author)).collect();
    eprintln!(
        "warning: this overwrote changes that were made in the console (version {}):",
        versions.join(", ")
    );
    changes.iter().take(CHANGES_SHOWN).for_each(|change| eprintln!("  {}", change.text));
    if change_count > CHANGES_SHOWN {
        eprintln!("  and {} more", change_count - CHANGES_SHOWN);
    }
    eprintln!(
        "To restore them, open version {version} in the console and reapply them. To prevent this, pass --base."
    );
}
