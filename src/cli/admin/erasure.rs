//! `holdfast erasure`: saves and replays holds and erasure requests, and verifies certificates.

use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::Subcommand;
use holdfast_privacy::api::{Erasure, ErasureStatus, PrivacyRecord, PrivacyRecords, Replayed};
use holdfast_privacy::certificate::{self, VerifyError};
use holdfast_privacy::{Restored, export_file};
use holdfast_runtime::SystemRuntime;

use crate::cli::remote::{NodeClient, block_on};
use crate::cli::routing::progress_bar;
use crate::cli::{Remote, UsageError};
use crate::exit::Exit;

/// The most bytes of an export, and of a certificate or key.
const EXPORT_BYTES_MAX: u64 = 1 << 30;
const CERTIFICATE_BYTES_MAX: u64 = 1 << 20;
const CONCURRENT_REPLAYS: usize = 100;
/// The interval of polling a request, and the polls without progress after which the command stops waiting.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const STALLED_POLLS_MAX: u32 = 1_200;

const EXPORT_HELP: &str = "\
Run it after every erasure or hold, or at least daily, and keep the file apart from your backups. It contains
ids, case references and certificates, but no chat text or contact details.

Examples:
  holdfast erasure export erasures.jsonl
  holdfast erasure export | gzip > erasures.jsonl.gz";

const REPLAY_HELP: &str = "\
Run it right after restoring a backup, before you admit users. It restores the holds, repeats every request
and waits for them. Running it twice is safe.

Example:
  holdfast erasure replay erasures.jsonl";

const VERIFY_HELP: &str = "\
It needs no node. The statement goes to standard output as JSON.

Example:
  holdfast erasure verify certificate.json --public-key erasure-key.json";

/// Subcommands of `erasure`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Save the legal holds and erasure requests of a running node.
    #[command(after_help = EXPORT_HELP)]
    Export {
        /// The file to write or replace [default: standard output]
        file: Option<PathBuf>,
        /// The node to ask.
        #[command(flatten)]
        node: Remote,
    },
    /// Restore saved holds, and erase again what a restored backup has brought back.
    #[command(after_help = REPLAY_HELP)]
    Replay {
        /// A file of `holdfast erasure export`
        file: PathBuf,
        /// The node to ask.
        #[command(flatten)]
        node: Remote,
    },
    /// Verify an erasure certificate. Exits with 1 if it is not valid.
    #[command(after_help = VERIFY_HELP)]
    Verify {
        /// The certificate: a JWS, or the response of GET /v1/admin/erasures/ID/certificate
        file: PathBuf,
        /// The public key: PEM, or the response of GET /v1/admin/erasure-key
        #[arg(long, value_name = "FILE")]
        public_key: PathBuf,
    },
}

/// Runs a subcommand of `erasure`.
pub fn run(command: &Command) -> anyhow::Result<Exit> {
    match command {
        Command::Export { file, node } => block_on(export(file.as_deref(), node)),
        Command::Replay { file, node } => block_on(replay(file, node)),
        Command::Verify { file, public_key } => verify(file, public_key),
    }
}

async fn export(file: Option<&Path>, node: &Remote) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(node)?;
    let bar = progress_bar(None, "holds and requests");
    let mut records = Vec::new();
    let mut cursor = None::<String>;
    loop {
        let query: Vec<_> = cursor.iter().map(|cursor| ("cursor", cursor.as_str())).collect();
        let page: PrivacyRecords = node.get("/v1/admin/erasure-export", &query).await?;
        bar.inc(page.records.len() as u64);
        records.extend(page.records);
        cursor = page.cursor;
        if cursor.is_none() {
            break;
        }
    }
    bar.finish_and_clear();
    let text = export_file::write(&records)?;
    match file {
        Some(file) => {
            replace_atomically(file, &text).with_context(|| format!("cannot write {}", file.display()))?
        }
        None => std::io::stdout().write_all(text.as_bytes())?,
    }
    let holds = records.iter().filter(|record| record.hold.is_some()).count();
    eprintln!("Exported legal holds: {holds}; erasure requests: {}", records.len() - holds);
    Ok(Exit::Success)
}

/// An interrupted export leaves the previous file. A device or a pipe is written directly.
fn replace_atomically(file: &Path, text: &str) -> std::io::Result<()> {
    if file.symlink_metadata().is_ok_and(|found| !found.is_file()) {
        return std::fs::write(file, text);
    }
    let partial = file.with_added_extension("partial");
    let mut out = std::fs::File::create(&partial)?;
    out.write_all(text.as_bytes())?;
    out.sync_all()?;
    std::fs::rename(partial, file)
}

async fn replay(file: &Path, node: &Remote) -> anyhow::Result<Exit> {
    let records = export_file::read(&read_text(file, EXPORT_BYTES_MAX)?)
        .map_err(|error| UsageError(format!("{}: {error}; nothing was replayed", file.display())))?;
    let (holds, requests) = records.split_at(records.partition_point(|record| record.hold.is_some()));
    let node = NodeClient::from_options(node)?;
    let bar = progress_bar(Some(records.len()), "holds and requests");
    let mut added = 0;
    let mut finished = Vec::new();
    for hold in holds {
        added += usize::from(replay_record(&node, hold).await? == Restored::Added);
        bar.inc(1);
    }
    for window in requests.chunks(CONCURRENT_REPLAYS) {
        for request in window {
            replay_record(&node, request).await?;
        }
        for erasure in window.iter().filter_map(|record| record.erasure.as_ref()) {
            finished.push(wait_for(&node, &erasure.request.id).await?);
            bar.inc(1);
        }
    }
    bar.finish_and_clear();
    let count = |status| finished.iter().filter(|erasure| erasure.status == status).count();
    println!("Legal holds: {added} restored, {} already present", holds.len() - added);
    println!(
        "Erasure requests: {} complete, {} partial because of legal holds",
        count(ErasureStatus::Complete),
        count(ErasureStatus::Partial)
    );
    for (exported, replayed) in requests.iter().filter_map(|record| record.erasure.as_ref()).zip(&finished) {
        warn_if_held_again(&exported.request, replayed);
    }
    for erasure in finished.iter().filter(|erasure| erasure.status == ErasureStatus::Running) {
        let cause = erasure.last_error.as_deref().unwrap_or("it makes no progress");
        eprintln!("Request {} is still running, and the node keeps retrying it: {cause}", erasure.id);
    }
    Ok(if count(ErasureStatus::Running) == 0 { Exit::Success } else { Exit::Failed })
}

fn warn_if_held_again(exported: &Erasure, replayed: &Erasure) {
    let conversations = exported.erased.saturating_sub(replayed.erased);
    let has_contact = replayed.contact_held && !exported.contact_held && exported.certificates > 0;
    if replayed.status == ErasureStatus::Partial && (conversations > 0 || has_contact) {
        eprintln!(
            "warning: legal holds keep data readable that request {} had erased (conversations: \
             {conversations}{}); release them to erase it again",
            replayed.id,
            if has_contact { ", and the contact" } else { "" }
        );
    }
}

async fn replay_record(node: &NodeClient, record: &PrivacyRecord) -> anyhow::Result<Restored> {
    let replayed = node.post::<Replayed>("/v1/admin/erasure-replay", record).await;
    Ok(replayed.context("the replay is incomplete; run it again")?.outcome)
}

/// Returns the request when it has finished or stalled.
async fn wait_for(node: &NodeClient, id: &str) -> anyhow::Result<Erasure> {
    let runtime = SystemRuntime::start();
    let mut erased = 0;
    let mut polls = 0;
    loop {
        let erasure: Erasure = node.get(&format!("/v1/admin/erasures/{id}"), &[]).await?;
        polls = if erasure.erased == erased { polls + 1 } else { 0 };
        if erasure.status != ErasureStatus::Running || polls == STALLED_POLLS_MAX {
            return Ok(erasure);
        }
        erased = erasure.erased;
        runtime.sleep(POLL_INTERVAL).await;
    }
}

fn verify(file: &Path, key_file: &Path) -> anyhow::Result<Exit> {
    match certificate::verify(
        &read_text(file, CERTIFICATE_BYTES_MAX)?,
        &read_text(key_file, CERTIFICATE_BYTES_MAX)?,
    ) {
        Ok(statement) => {
            println!("{}", serde_json::to_string_pretty(&statement)?);
            eprintln!("The signature is valid.");
            Ok(Exit::Success)
        }
        Err(error @ VerifyError::InvalidKey) => {
            Err(UsageError(format!("{}: {error}", key_file.display())).into())
        }
        Err(error) => bail!("{}: {error}", file.display()),
    }
}

fn read_text(file: &Path, limit: u64) -> Result<String, UsageError> {
    let usage_error =
        |problem: &dyn std::fmt::Display| UsageError(format!("cannot read {}: {problem}", file.display()));
    let mut bytes = Vec::new();
    let read = std::fs::File::open(file).and_then(|opened| opened.take(limit + 1).read_to_end(&mut bytes));
    if read.map_err(|error| usage_error(&error))? as u64 > limit {
        return Err(usage_error(&format!("it is larger than {} MiB", limit >> 20)));
    }
    holdfast_text::encoding::decode(&bytes).map_err(|error| usage_error(&error))
}
