//! `holdfast records`: moves conversations and contacts between a node and an archive.

mod convert;
mod node;
mod terminal;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use holdfast_api_types::event::EventJson;
use holdfast_api_types::time;
use holdfast_base::types::Time;
use holdfast_domain::session::event::Event;
use holdfast_import_export::api::Action;
use holdfast_import_export::archive::{Archive, ArchiveWriter, Filter, Origin};
use holdfast_import_export::client::{self, Purpose};

use self::node::Run;
use self::terminal::Terminal;
use crate::cli::remote::block_on;
use crate::cli::{Remote, UsageError};
use crate::exit::Exit;

const EXPORT_HELP: &str = "\
Examples:
  holdfast records export archive
  holdfast records export archive --resume
  holdfast records export march --from 2026-03-01 --to 2026-03-31 --service support

Without a filter, the archive also holds contacts, agents' working days, passwords, legal holds, erasures and
the audit log. Open conversations are not exported. The archive is not encrypted. Requires the role admin.";

const IMPORT_HELP: &str = "\
Examples:
  holdfast records import archive --dry-run
  holdfast records import archive --ops http://new-node:7082

It is safe to repeat: stored records stay, and an interrupted import is completed. A damaged line is named and
skipped, and the exit code is then 1. Requires the role admin.";

const COMPARE_HELP: &str = "\
Example:
  holdfast records compare archive --ops http://new-node:7082

It changes nothing, and ignores what only the node has. Requires the role admin.";

/// Subcommands of `records`.
#[derive(Debug, Subcommand)]
pub enum Records {
    /// Write a node's finished conversations and its contacts to an archive.
    #[command(after_help = EXPORT_HELP)]
    Export(Export),
    /// Add an archive to a node, without running flows or webhooks.
    #[command(after_help = IMPORT_HELP)]
    Import(Import),
    /// Check that a node has everything in an archive. Exits with 1 if there are differences.
    #[command(after_help = COMPARE_HELP)]
    Compare(Source),
    /// Convert the history of another system into an archive.
    #[command(subcommand)]
    Convert(convert::Convert),
}

/// Options of `export`.
#[derive(Debug, Args)]
pub struct Export {
    /// A new or empty directory, or an earlier export of the same data, which is replaced
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// Only conversations that started on or after this day (UTC) or time, such as 2026-03-01
    #[arg(long, value_name = "DATE")]
    from: Option<String>,
    /// Only conversations that started on or before this day, or before this time
    #[arg(long, value_name = "DATE")]
    to: Option<String>,
    /// Only conversations of this service
    #[arg(long, value_name = "NAME")]
    service: Option<String>,
    /// Continue an interrupted export, and keep the files that it finished
    #[arg(long)]
    resume: bool,
    #[command(flatten)]
    node: Remote,
}

/// An archive and a node.
#[derive(Debug, Args)]
pub struct Source {
    /// The archive
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    #[command(flatten)]
    node: Remote,
}

/// Options of `import`.
#[derive(Debug, Args)]
pub struct Import {
    #[command(flatten)]
    source: Source,
    /// Apply the node's masking rules to conversations [default: only for a converted archive]
    #[arg(long)]
    mask: bool,
    /// Store a converted archive without masking it
    #[arg(long, conflicts_with = "mask")]
    no_mask: bool,
    /// Show what would be imported, and store nothing
    #[arg(long)]
    dry_run: bool,
}

/// Runs a subcommand of `records`.
pub fn run(command: &Records) -> anyhow::Result<Exit> {
    match command {
        Records::Export(options) => block_on(export(options)),
        Records::Import(Import { source, mask, no_mask, dry_run }) => {
            let purpose = if *dry_run { Purpose::DryRun } else { Purpose::Import };
            block_on(import(source, purpose, (*mask || *no_mask).then_some(*mask)))
        }
        Records::Convert(format) => convert::run(format),
        Records::Compare(source) => block_on(import(source, Purpose::Compare, Some(false))),
    }
}

fn to_staff_json(event: &Event) -> serde_json::Result<String> {
    serde_json::to_string(&EventJson::new(event, true))
}

impl Export {
    fn filter(&self) -> Result<Filter, UsageError> {
        let parse = |name: &str, text: &Option<String>, parse: fn(&str) -> Option<Time>| {
            let invalid =
                || UsageError(format!("--{name} must be a day such as 2026-03-01, or an RFC 3339 time"));
            text.as_deref().map(|text| parse(text).map(|at| at.0).ok_or_else(invalid)).transpose()
        };
        let from = parse("from", &self.from, time::parse)?;
        let to = parse("to", &self.to, time::parse_end)?;
        if from.zip(to).is_some_and(|(from, to)| to <= from) {
            return Err(UsageError("--to must not be before --from".to_owned()));
        }
        Ok(Filter { from, to, service: self.service.clone() })
    }
}

async fn export(options: &Export) -> anyhow::Result<Exit> {
    let filter = options.filter()?;
    let directory = options.directory.as_path();
    let run = Run::start(&options.node, Action::Export, false).await?;
    let origin = Origin::Exported { store: run.store_id().to_owned(), filter: filter.clone() };
    let open = if options.resume { ArchiveWriter::resume } else { ArchiveWriter::create };
    let writer = open(directory, origin)?.with_renderer(to_staff_json);
    let report = client::export(&run, writer, directory, &filter, &Terminal::new(None, "entries")).await;
    let report = report.map_err(|error| anyhow::anyhow!("{error}; continue with --resume"))?;
    print!("{report}");
    if let Some(service) = options.service.as_ref().filter(|_| report.entries.is_empty() && !options.resume) {
        eprintln!("No finished conversation of the service {service:?} was found; check its name.");
    }
    run.finish(report.entries.values().sum(), report.problems).await
}

async fn import(source: &Source, purpose: Purpose, mask: Option<bool>) -> anyhow::Result<Exit> {
    let archive = Archive::open(&source.directory)?;
    let action = if purpose == Purpose::Import { Action::Import } else { Action::Compare };
    let is_converted = archive.manifest.origin == Origin::Converted;
    let mut run = Run::start(&source.node, action, mask.unwrap_or(is_converted)).await?;
    run.checks_files = is_converted;
    let total = usize::try_from(archive.manifest.entry_count()).ok();
    let report = client::import(&run, &archive, purpose, &Terminal::new(total, "entries")).await;
    let report = report.map_err(|error| anyhow::anyhow!("{error}; it is safe to repeat the command"))?;
    print!("{report}");
    match (purpose, report.problems) {
        (Purpose::Compare, 0) => println!("The node has everything in the archive."),
        (Purpose::Compare, problems) => println!("Differences: {problems}"),
        (Purpose::DryRun, _) => println!("This was a dry run; nothing was stored."),
        (Purpose::Import, 0) => println!("The import is complete."),
        (Purpose::Import, problems) => println!("Problems: {problems}. Everything else is imported."),
    }
    run.finish(report.entry_count(), report.problems).await
}
