//! `holdfast records convert`: writes an archive from another system's history. It needs no node.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader};
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use holdfast_files::kind::Detector;
use holdfast_import_export::archive::ArchiveError;
use holdfast_import_export::chats::{self, Dropped, Report};
use holdfast_import_export::client::Observer as _;
use holdfast_import_export::ucs::{self, ConvertError, Settings, Summary, TranscriptError};
use holdfast_spreadsheet::Encoding;

use super::terminal::Terminal;
use crate::cli::UsageError;
use crate::cli::process::print_schema;
use crate::cli::routing::progress_bar;
use crate::exit::Exit;

const HELP: &str = "\
Examples:
  holdfast records convert ucs transcripts/ --out archive --service support
  holdfast records convert ucs export.csv --out archive --service support --agents agents.csv
  holdfast records import archive

A transcript that cannot be converted is named, the others are converted, and the exit code is 1.";

const CHATS_HELP: &str = r#"Examples:
  holdfast records convert chats chats.jsonl --source chatwoot --service support --out archive --files storage
  jq -c -f zendesk.jq tickets.json | holdfast records convert chats - --source zendesk --service support --out archive
  holdfast records import archive

Each line is one finished conversation; `holdfast records convert schema` describes all fields:
  {"id":7,"customer":{"email":"kim@example.com"},"messages":[{"at":1714557600,"from":"customer","text":"Hi"}]}

Recipes for Chatwoot, Intercom and Zendesk are in docs/administration/history-import.md. A line that cannot be
converted is named, the others are converted, and the exit code is 1."#;

/// Subcommands of `records convert`.
#[derive(Debug, Subcommand)]
pub enum Convert {
    /// Convert the history of Chatwoot, Intercom, Zendesk or another help desk, from JSON Lines.
    Chats(Chats),
    /// Print the JSON Schema of one line of the input of `chats`.
    #[command(after_help = "Example:\n  holdfast records convert schema > chats.schema.json")]
    Schema,
    /// Convert the chat transcripts of a Genesys Universal Contact Server.
    Ucs(Ucs),
}

/// Options of `records convert chats`.
#[derive(Debug, Args)]
#[command(after_help = CHATS_HELP)]
pub struct Chats {
    /// JSON Lines files with one conversation on each line; - reads standard input
    #[arg(value_name = "FILE", required = true)]
    inputs: Vec<PathBuf>,
    /// A name for the other system. Use the same one in every run, or conversations are imported twice
    #[arg(long, value_name = "NAME", value_parser = parse_name)]
    source: String,
    /// The service of the conversations that name none
    #[arg(long, value_name = "NAME", value_parser = parse_name)]
    service: String,
    /// The archive to write; it replaces an earlier conversion
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// A CSV or .xlsx file with the columns id and name, which gives authors their sign-in names
    #[arg(long, value_name = "CSV")]
    agents: Option<PathBuf>,
    /// The directory that the paths of attached files are relative to [default: files appear as deleted]
    #[arg(long, value_name = "DIR")]
    files: Option<PathBuf>,
    /// Also drop userdata whose key contains this text; keys that contain "token" are always dropped
    #[arg(long, value_name = "TEXT", value_delimiter = ',', value_parser = parse_name)]
    drop_data: Vec<String>,
}

/// Options of `records convert ucs`.
#[derive(Debug, Args)]
#[command(after_help = HELP)]
pub struct Ucs {
    /// A folder of chatTranscript XML files, or a CSV export with the XML in the column structured_text
    source: PathBuf,
    /// The archive to write; it replaces an earlier conversion
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// The service that the conversations will belong to
    #[arg(long, value_name = "NAME", value_parser = parse_name)]
    service: String,
    /// A CSV or .xlsx file with the columns personId and name, which gives agents their sign-in names
    #[arg(long, value_name = "CSV")]
    agents: Option<PathBuf>,
    /// Also drop userdata whose key contains this text; keys that contain "token" are always dropped
    #[arg(long, value_name = "TEXT", value_delimiter = ',', value_parser = parse_name)]
    drop_data: Vec<String>,
    /// The encoding of the CSV export, or of XML files that declare none [default: detected; UTF-8]
    #[arg(long, value_name = "NAME", value_parser = Encoding::named)]
    encoding: Option<Encoding>,
}

fn parse_name(typed: &str) -> Result<String, &'static str> {
    Some(holdfast_text::normalize::fold_name(typed))
        .filter(|text| !text.is_empty())
        .ok_or("must not be empty")
}

pub(super) fn run(command: &Convert) -> anyhow::Result<Exit> {
    match command {
        Convert::Chats(options) => run_chats(options),
        Convert::Schema => print_schema(&chats::schema()),
        Convert::Ucs(options) => {
            let summary = convert_ucs(options).map_err(to_cli_error)?;
            let (Summary { converted, failed, .. }, out) = (&summary, options.out.display());
            println!("Transcripts: {converted} converted, {failed} failed. The archive is in {out}.");
            Ok(print_details(summary, "Transcripts"))
        }
    }
}

fn to_cli_error(error: ConvertError) -> anyhow::Error {
    match error {
        ConvertError::Archive(error @ ArchiveError::Io { .. }) => error.into(),
        error => UsageError(error.to_string()).into(),
    }
}

fn run_chats(options: &Chats) -> anyhow::Result<Exit> {
    let Report {
        summary,
        parts,
        skipped_lines: skipped,
        copied_files,
        missing_files,
        truncated_texts: cut_texts,
        unmapped,
    } = convert_chats(options).map_err(to_cli_error)?;
    let (Summary { converted, failed, .. }, out) = (&summary, options.out.display());
    if skipped > 0 {
        println!("Skipped conversations: {skipped}. Export open ones again after they are closed.");
    }
    if *converted == 0 {
        println!("No conversation was converted, and {out} is unchanged.");
        return Ok(Exit::Failed);
    }
    println!("Conversations: {converted} converted, {failed} failed. The archive is in {out}.");
    let totals = [
        ("Further conversations from splitting long threads", parts - converted),
        ("Files copied", copied_files),
        ("Files that are missing or empty, and appear as deleted", missing_files),
        ("HTML messages whose text was cut at 640 KiB", cut_texts),
    ];
    totals.iter().filter(|(_, count)| *count > 0).for_each(|(label, count)| println!("{label}: {count}"));
    for (kind, (count, first)) in unmapped {
        let line = format!("Not mapped: {kind}: {count}, first in conversation {first}");
        println!("{}", holdfast_text::normalize::single_line(&line));
    }
    let lacks_files = summary.dropped.contains_key(&Dropped::FileContent);
    let exit = print_details(summary, "Conversations");
    if lacks_files {
        println!(
            "Warning: dropped files appear as deleted, and a later import cannot add them. To keep them, \
             download them and convert with --files; see docs/administration/history-import.md."
        );
    }
    println!("Next, run `holdfast records import {out}`.");
    println!("Then delete the input and the archive, which are neither masked nor encrypted.");
    Ok(exit)
}

fn convert_chats(options: &Chats) -> Result<Report, ConvertError> {
    let settings = chats::Settings {
        source: options.source.clone(),
        default_service: options.service.clone(),
        agents_by_author_id: options
            .agents
            .as_deref()
            .map(chats::read_agents)
            .transpose()?
            .unwrap_or_default(),
        dropped_key_parts: options.drop_data.clone(),
        files_dir: options.files.clone(),
        detect_type,
        render: Some(super::to_staff_json),
    };
    let terminal = Terminal::new(None, "conversations read");
    chats::convert(&options.inputs, &options.out, &settings, |location, error| {
        if let Some(error) = error {
            terminal.report_problem(&holdfast_text::normalize::single_line(&format!("{location}: {error}")));
        }
        terminal.add(1);
    })
}

fn detect_type(name: &str, path: &Path) -> io::Result<&'static str> {
    let mut file = BufReader::new(File::open(path)?);
    let mut detector = Detector::default();
    while !detector.has_enough() && !file.fill_buf()?.is_empty() {
        detector.push(file.buffer());
        file.consume(file.buffer().len());
    }
    Ok(detector.media_types(name)[0])
}

/// Prints what was dropped or is doubtful, and returns the exit code. `noun` names what was converted.
fn print_details(summary: Summary, noun: &str) -> Exit {
    let Summary {
        converted: _,
        failed,
        dropped,
        unmapped_agents,
        doubtful_identifiers: doubts,
        shared_numbers,
    } = summary;
    dropped.iter().for_each(|(label, count)| println!("Dropped {label}: {count}"));
    for ((kind, doubt), count) in doubts {
        println!("Warning: `{}` {doubt}. {noun}: {count}", kind.name());
    }
    for number in shared_numbers {
        println!(
            "Warning: the customer number `{number}` has many email addresses, which would become one contact. \
             If it identifies nobody, add it to `contacts.ignore` before importing."
        );
    }
    if !unmapped_agents.is_empty() {
        let names = unmapped_agents.into_iter().collect::<Vec<_>>().join(", ");
        println!("Agents who keep only their nickname; to name them, use --agents before importing: {names}");
    }
    if failed == 0 { Exit::Success } else { Exit::Failed }
}

fn convert_ucs(options: &Ucs) -> Result<Summary, ConvertError> {
    let settings = Settings {
        service: options.service.clone(),
        agents_by_person_id: options.agents.as_deref().map(ucs::read_agents).transpose()?.unwrap_or_default(),
        dropped_key_parts: options.drop_data.clone(),
        encoding: options.encoding,
        render: Some(super::to_staff_json),
    };
    let bar = progress_bar(None, "transcripts read");
    let report = |location: &str, error: Option<&TranscriptError>| {
        bar.inc(1);
        if let Some(error) = error {
            bar.suspend(|| {
                eprintln!("{}", holdfast_text::normalize::single_line(&format!("{location}: {error}")))
            });
        }
    };
    ucs::convert(&options.source, &options.out, &settings, report)
}
