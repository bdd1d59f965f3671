//! The commands `holdfast apply`, `diff` and `export`, which work on the contact center configuration of a
//! running node. `apply` sends the number of the version on which its change is based. The node rejects the
//! change if another version has become active.

use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context as _, anyhow, bail};
use holdfast_base::limits;
use holdfast_config::center::version::ForceLevel;
use holdfast_config::center::{self, Center, Origin, ParsedConfig, Problem, Source};
use holdfast_config_editor::{Caller, Finding, Proposal, Review, Snapshot};
use holdfast_text::encoding;

use super::admin::consequences::{confirm_discard, warn_of_overwritten, warn_of_retention};
use super::remote::{CONFIG_PATH, NodeClient, block_on};
use super::{Apply, Diff, Export, Remote, UsageError};
use crate::exit::Exit;

/// Reads files as one configuration, and prints any warnings. Returns the configuration and its combined
/// text. On failure, returns one line per error.
pub fn read(files: &[PathBuf]) -> Result<(Center, String), Vec<String>> {
    read_for_store(files, || false)
}

/// Like [`read`], for a store that may be encrypted. Omits the warnings about plain-text secrets if
/// `is_encrypted` returns true.
pub fn read_for_store(
    files: &[PathBuf],
    is_encrypted: impl FnOnce() -> bool,
) -> Result<(Center, String), Vec<String>> {
    let (center, text, warnings) = read_files(files, Origin::New)?;
    print_warnings(warnings, is_encrypted);
    if text.len() > limits::CENTER_CONFIG_BYTES {
        eprintln!(
            "warning: `holdfast apply` accepts at most {} bytes, not {}",
            limits::CENTER_CONFIG_BYTES,
            text.len()
        );
    }
    Ok((center, text))
}

/// Like [`read`], but prints no warnings. A starting node uses this function, because activating the
/// configuration logs the same warnings.
pub fn read_quietly(files: &[PathBuf]) -> Result<(Center, String), Vec<String>> {
    // Use the lenient rules for stored configurations: an upgraded node must still start with a file that an
    // earlier release accepted. The node applies the file only if it is new to the store, and checks the file
    // against the current rules at that point.
    read_files(files, Origin::Stored).map(|(center, text, _)| (center, text))
}

/// Whether the node's store is encrypted. Returns false if the node does not respond.
async fn has_encrypted_store(node: &NodeClient) -> bool {
    node.get::<serde_json::Value>("/v1/admin/store", &[])
        .await
        .is_ok_and(|status| status["encrypted"] == true)
}

fn read_for_node(files: &[PathBuf], node: &Remote) -> Result<(Center, String), UsageError> {
    let is_encrypted = || {
        block_on(async { Ok(has_encrypted_store(&NodeClient::from_options(node)?).await) }).unwrap_or(false)
    };
    read_for_store(files, is_encrypted).map_err(|findings| UsageError(findings.join("\n")))
}

fn print_warnings(mut warnings: Vec<Problem>, is_encrypted: impl FnOnce() -> bool) {
    if warnings.iter().any(|warning| warning.message == Problem::LITERAL_SECRET_WARNING) && is_encrypted() {
        warnings.retain(|warning| warning.message != Problem::LITERAL_SECRET_WARNING);
    }
    warnings.iter().for_each(|warning| eprintln!("warning: {warning}"));
}

type ReadResult = Result<(Center, String, Vec<Problem>), Vec<String>>;

fn read_files(files: &[PathBuf], origin: Origin) -> ReadResult {
    let mut texts = Vec::new();
    let mut errors = Vec::new();
    for file in files {
        let name = file.display().to_string();
        match std::fs::read(file).map(|bytes| encoding::decode(&bytes)) {
            Ok(Ok(text)) => texts.push((name, text)),
            Ok(Err(why)) => errors.push(format!("{name}:{}: {}", why.line, why.problem)),
            Err(error) => errors.push(format!("{name}: cannot be read: {error}")),
        }
    }
    if !errors.is_empty() {
        return Err(errors);
    }
    let read = parse(&texts, origin)?;
    if read.0 == Center::default() {
        let names: Vec<&str> = texts.iter().map(|(name, _)| name.as_str()).collect();
        return Err(vec![format!("{}: defines nothing: is the file empty?", names.join(", "))]);
    }
    Ok(read)
}

fn parse(texts: &[(String, String)], origin: Origin) -> ReadResult {
    let sources: Vec<Source<'_>> = texts.iter().map(|(name, text)| Source { name, text }).collect();
    let ParsedConfig { center, texts: mut plain, warnings, .. } = center::read(&sources, origin)
        .map_err(|problems| problems.iter().map(ToString::to_string).collect::<Vec<String>>())?;
    // A single file keeps its comments. Several files are combined in the canonical form.
    let text = plain.pop().filter(|_| plain.is_empty()).unwrap_or_else(|| center::export(&center));
    Ok((center, text, warnings))
}

/// Checks an earlier version of the configuration before a rollback. This release may have stricter rules
/// than the release that stored that version.
fn check_rollback(version: u64, text: String, is_encrypted: bool) -> Result<(Center, String), UsageError> {
    let (center, text, warnings) = parse(&[(format!("version {version}"), text)], Origin::New).map_err(|errors| {
        UsageError(format!(
            "version {version} cannot be applied again, because this release checks it more strictly:\n{}\n\
             Save it with `holdfast export --version {version} > center.toml`, correct the file and apply that.",
            errors.join("\n")
        ))
    })?;
    print_warnings(warnings, || is_encrypted);
    Ok((center, text))
}

/// The text that rolls `active` back to `old`, as the console does it.
fn rollback_text(old: &str, active: &str) -> anyhow::Result<String> {
    let parse = |text| Snapshot::parse(text).map_err(|line| anyhow!("this release cannot read line {line}"));
    let rollback = Proposal::Rollback(Arc::new(parse(old)?));
    let Review { report, new_version: result } =
        rollback.review(&parse(active)?, &Caller::ApiKey(String::new()));
    let describe = |Finding { path, message, .. }: &Finding| format!("{path}: {message}");
    let warnings =
        report.warnings.iter().filter(|warning| warning.message != Problem::LITERAL_SECRET_WARNING);
    warnings.for_each(|warning| eprintln!("warning: {}", describe(warning)));
    let errors: Vec<_> = report.errors.iter().map(describe).collect();
    Ok(result.ok_or_else(|| UsageError(errors.join("\n")))?.text().to_owned())
}

/// Runs `apply`, which activates either the given files or an earlier version.
pub fn apply(options: &Apply) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&options.node)?;
    let files = match options.version {
        None => Some(read_for_node(&options.files, &options.node)?),
        Some(_) => None,
    };
    block_on(async {
        let (current, active) = node.fetch(CONFIG_PATH, None).await?;
        let base = options.base.unwrap_or(current);
        let (center, text) = match files {
            Some(read) => read,
            None => {
                let (version, text) = node.fetch(CONFIG_PATH, options.version).await?;
                let (center, text) = check_rollback(version, text, has_encrypted_store(&node).await)?;
                (center, rollback_text(&text, &active)?)
            }
        };
        warn_of_retention(&node, &center, &text).await;
        let send = async |force: ForceLevel| {
            node.apply(&format!("{CONFIG_PATH}?force={}", force.name()), base, text.clone()).await
        };
        let force = match (options.force, options.yes) {
            (true, _) => ForceLevel::All,
            (false, true) => ForceLevel::DiscardChanges,
            (false, false) => ForceLevel::Nothing,
        };
        let version = match send(force).await {
            Ok(version) => version,
            Err(error) => {
                confirm_discard(error)?;
                send(ForceLevel::DiscardChanges).await?
            }
        };
        println!("version {version} is active");
        if options.base.is_none() {
            warn_of_overwritten(&node, version).await;
        }
        Ok(Exit::Success)
    })
}

/// Runs `diff`, which prints the changes that `apply` would make.
pub fn diff(options: &Diff) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&options.node)?;
    let (new, new_text) = read_for_node(&options.files, &options.node)?;
    let (version, text) = block_on(async {
        let active = node.fetch(CONFIG_PATH, None).await?;
        warn_of_retention(&node, &new, &new_text).await;
        Ok(active)
    })?;
    let (old, ..) = parse(&[(format!("version {version}"), text)], Origin::Stored)
        .map_err(|findings| anyhow::anyhow!(findings.join("\n")))
        .context("this release cannot read the node's configuration")?;
    let changes = center::diff(&old, &new);
    for change in &changes {
        println!("{change}");
    }
    for warning in changes.iter().filter_map(center::Change::warning) {
        eprintln!("warning: {warning}");
    }
    if changes.is_empty() {
        println!("no differences to version {version}");
        return Ok(Exit::Success);
    }
    Ok(Exit::Failed)
}

/// Runs `export`, which prints one version of the configuration.
pub fn export(options: &Export) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&options.node)?;
    let (version, text) = block_on(node.fetch(CONFIG_PATH, options.version))?;
    if text.is_empty() {
        bail!("the node has no configuration yet");
    }
    eprintln!("version {version}");
    print!("{text}");
    Ok(Exit::Success)
}
