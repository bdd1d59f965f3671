//! `holdfast records convert`: writes an archive from another system's transcripts. It needs no node.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use holdfast_records::archive::ArchiveError;
use holdfast_records::ucs::{self, ConvertError, Settings, Summary, TranscriptError};
use holdfast_spreadsheet::Encoding;

use crate::node::cli::Wrong;
use crate::node::cli::routing::progress;
use crate::node::exit::Exit;

const HELP: &str = "\
Examples:
  holdfast records convert ucs transcripts/ --out archive --service support
  holdfast records convert ucs export.csv --out archive --service support --agents agents.csv
  holdfast records import archive

A transcript that cannot be converted is named, the others are converted, and the exit code is 1.";

/// Subcommands of `records convert`.
#[derive(Debug, Subcommand)]
pub enum Convert {
    /// Convert the chat transcripts of a Genesys Universal Contact Server.
    Ucs(Ucs),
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
    #[arg(long, value_name = "NAME", value_parser = text)]
    service: String,
    /// A CSV or .xlsx file with the columns personId and name, which gives agents their sign-in names
    #[arg(long, value_name = "CSV")]
    agents: Option<PathBuf>,
    /// Also drop userdata whose key contains this text; keys that contain "token" are always dropped
    #[arg(long, value_name = "TEXT", value_delimiter = ',', value_parser = text)]
    drop_data: Vec<String>,
    /// The encoding of the CSV export, or of XML files that declare none [default: detected; UTF-8]
    #[arg(long, value_name = "NAME", value_parser = Encoding::named)]
    encoding: Option<Encoding>,
}

fn text(typed: &str) -> Result<String, &'static str> {
    Some(crate::text::normalize::fold(typed)).filter(|text| !text.is_empty()).ok_or("must not be empty")
}

pub(super) fn run(Convert::Ucs(options): &Convert) -> anyhow::Result<Exit> {
    let summary = convert(options).map_err(|error| match error {
        ConvertError::Archive(error @ ArchiveError::Io { .. }) => anyhow::Error::from(error),
        error => Wrong(error.to_string()).into(),
    })?;
    let Summary { converted, failed, dropped, unmapped_agents, doubts, shared_numbers } = summary;
    println!(
        "Transcripts: {converted} converted, {failed} failed. The archive is in {}.",
        options.out.display()
    );
    dropped.iter().for_each(|(what, count)| println!("Dropped {what}: {count}"));
    for ((kind, doubt), count) in doubts {
        println!("Warning: `{}` {doubt}. Transcripts: {count}", kind.name());
    }
    for number in shared_numbers {
        println!(
            "Warning: the customer number `{number}` has many email addresses, which would become one contact. \
             If it identifies nobody, add it to `contacts.ignore` before importing."
        );
    }
    if !unmapped_agents.is_empty() {
        let people = unmapped_agents.into_iter().collect::<Vec<_>>().join(", ");
        println!(
            "Agents who keep only their nickname; to name them, use --agents before importing: {people}"
        );
    }
    Ok(if failed == 0 { Exit::Stopped } else { Exit::Failed })
}

fn convert(options: &Ucs) -> Result<Summary, ConvertError> {
    let settings = Settings {
        service: options.service.clone(),
        agents: options.agents.as_deref().map(ucs::read_agents).transpose()?.unwrap_or_default(),
        drop_data: options.drop_data.clone(),
        encoding: options.encoding,
        render: Some(super::render),
    };
    let bar = progress(None, "transcripts read");
    let report = |place: &str, error: Option<&TranscriptError>| {
        bar.inc(1);
        if let Some(error) = error {
            bar.suspend(|| eprintln!("{}", crate::text::normalize::line(&format!("{place}: {error}"))));
        }
    };
    ucs::convert(&options.source, &options.out, &settings, report)
}
