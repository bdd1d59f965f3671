//! `holdfast responses`: applies, shows, compares and validates the standard responses. The responses are
//! versioned separately from the contact center configuration.

use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf};

use clap::{Args, Subcommand};
use holdfast_api::responses::{Responses, read_stored, read_with_files, removal_warning};
use holdfast_base::limits;
use holdfast_config::center::format_size;
use holdfast_files::library::LibraryId;
use holdfast_text::encoding;

use super::remote::{NodeClient, RESPONSES_PATH, block_on};
use super::{Remote, UsageError};
use crate::exit::Exit;

/// Subcommands of `responses`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Apply a file of responses on all nodes. To roll back, run for example: holdfast responses apply
    /// --version 7
    Apply(Apply),
    /// Print the active responses, or an older version.
    Show(Show),
    /// List the responses that a file would add, change or remove. Exits with 1 if there are differences.
    Diff(Diff),
    /// Validate a file without contacting a node.
    Check {
        /// The file of responses to validate
        file: PathBuf,
    },
}

/// Options of `responses apply`.
#[derive(Debug, Args)]
pub struct Apply {
    /// The file that replaces all responses
    #[arg(required_unless_present = "version")]
    file: Option<PathBuf>,
    /// Roll back to this earlier version instead of applying a file
    #[arg(long, value_name = "N", conflicts_with = "file")]
    version: Option<u64>,
    /// Fail unless this version is still active [default: the version active when the command starts]
    #[arg(long, value_name = "N")]
    base: Option<u64>,
    /// The node to ask.
    #[command(flatten)]
    node: Remote,
}

/// Options of `responses show`.
#[derive(Debug, Args)]
pub struct Show {
    /// An older version [default: the active version]
    #[arg(long, value_name = "N")]
    version: Option<u64>,
    /// The node to ask.
    #[command(flatten)]
    node: Remote,
}

/// Options of `responses diff`.
#[derive(Debug, Args)]
pub struct Diff {
    /// The file to compare with the active responses
    file: PathBuf,
    /// The node to ask.
    #[command(flatten)]
    node: Remote,
}

/// Runs a subcommand of `responses`.
pub fn run(command: &Command) -> anyhow::Result<Exit> {
    match command {
        Command::Apply(options) => apply(options),
        Command::Show(options) => show(options),
        Command::Diff(options) => diff(options),
        Command::Check { file } => {
            let responses = read_local(file)?.responses;
            if responses.is_empty() {
                eprintln!("warning: the file has no responses; applying it removes all existing responses");
            }
            println!("{} standard responses, no findings", responses.len());
            Ok(Exit::Success)
        }
    }
}

/// A local file of responses, with the paths of its attachments.
struct ResponsesFile {
    responses: Responses,
    text: String,
    files: BTreeSet<PathBuf>,
}

fn read_local(file: &Path) -> anyhow::Result<ResponsesFile> {
    let name = file.display().to_string();
    let bytes =
        std::fs::read(file).map_err(|error| UsageError(format!("{name}: cannot be read: {error}")))?;
    let text = encoding::decode(&bytes)
        .map_err(|why| UsageError(format!("{name}:{}: {}", why.line, why.problem)))?;
    let mut files = BTreeSet::new();
    let find = |path: &str, stored: Option<LibraryId>| {
        let path = PathBuf::from(path.replace('\\', "/"));
        // The file may come from `responses show` and contain paths that a supervisor entered. Reject a path
        // outside the file's directory, so that a supervisor cannot make this command upload arbitrary files
        // from the admin's machine.
        if !path.components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir)) {
            return Err(format!("must be in the directory of {name} or below it"));
        }
        let path = file.with_file_name(path);
        // If there is no local copy, keep the stored attachment. An admin can therefore apply the output of
        // `show` without downloading the attachments.
        if let Some(stored) = stored.filter(|_| !path.exists()) {
            return Ok(stored);
        }
        let id = LibraryId::for_content(&read_attachment(&path)?);
        files.insert(path);
        Ok(id)
    };
    let (responses, text) =
        read_with_files(&name, &text, find).map_err(|findings| UsageError(findings.join("\n")))?;
    Ok(ResponsesFile { responses, text, files })
}

fn read_attachment(path: &Path) -> Result<Vec<u8>, String> {
    let unread = |error| format!("cannot be read: {error}");
    let bytes = path.metadata().map_err(unread)?.len();
    if !(1..=limits::RESPONSE_FILE_BYTES).contains(&bytes) {
        return Err(format!(
            "has {bytes} bytes; the size must be from 1 byte to {}",
            format_size(limits::RESPONSE_FILE_BYTES)
        ));
    }
    std::fs::read(path).map_err(unread)
}

fn apply(options: &Apply) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&options.node)?;
    let local = options.file.as_deref().map(read_local).transpose()?;
    block_on(async {
        let (current, old) = node.fetch(RESPONSES_PATH, None).await?;
        for path in local.iter().flat_map(|local| &local.files) {
            eprintln!("storing {}", path.display());
            node.store_file(read_attachment(path).map_err(UsageError)?).await?;
        }
        let text = match local {
            Some(local) => local.text,
            None => node.fetch(RESPONSES_PATH, options.version).await?.1,
        };
        let count = |text: &str| read_stored(text).map(|responses| responses.len()).ok();
        let warning = count(&old).zip(count(&text)).and_then(|(old, new)| removal_warning(old, new));
        let version = node.apply(RESPONSES_PATH, options.base.unwrap_or(current), text).await?;
        if let Some(warning) = warning {
            eprintln!("warning: {warning}; to undo this, run `holdfast responses apply --version {current}`");
        }
        println!("version {version} of the standard responses is active");
        Ok(Exit::Success)
    })
}

fn show(options: &Show) -> anyhow::Result<Exit> {
    let (version, text) =
        block_on(NodeClient::from_options(&options.node)?.fetch(RESPONSES_PATH, options.version))?;
    eprintln!("version {version}");
    print!("{text}");
    Ok(Exit::Success)
}

fn diff(options: &Diff) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&options.node)?;
    let new = read_local(&options.file)?.responses;
    let (version, text) = block_on(node.fetch(RESPONSES_PATH, None))?;
    let old = read_stored(&text).map_err(|findings| anyhow::anyhow!(findings.join("\n")))?;
    let gone = old.keys().filter(|name| !new.contains_key(*name)).map(|name| format!("- response.{name}"));
    let other = new.iter().filter_map(|(name, response)| match old.get(name) {
        None => Some(format!("+ response.{name}")),
        Some(before) if before != response => Some(format!("~ response.{name}")),
        Some(_) => None,
    });
    let changes: Vec<String> = gone.chain(other).collect();
    if changes.is_empty() {
        println!("no differences to version {version}");
        return Ok(Exit::Success);
    }
    println!("{}", changes.join("\n"));
    Ok(Exit::Failed)
}
