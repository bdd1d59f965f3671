//! `holdfast statistics export`.

use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::Args;
use clap::builder::PossibleValuesParser;
use holdfast_statistics::export::Dataset;
use holdfast_statistics::reports::table::csv::SEPARATORS;

use crate::cli::remote::NodeClient;
use crate::cli::routing::progress_bar;
use crate::exit::Exit;

pub(super) const HELP: &str = "\
Examples:
  holdfast statistics export intervals --from 2026-03-01 --to 2026-03-31 --output march.parquet
  holdfast statistics export conversations --from 2026-03-29 --to 2026-03-29 --zone Europe/Berlin > day.csv

The file of --output is replaced only by a complete export. Requires the role supervisor.";

/// Options of `export`.
#[derive(Debug, Args)]
pub struct Options {
    /// The dataset to download
    #[arg(value_parser = PossibleValuesParser::new(Dataset::ALL.map(Dataset::name)))]
    dataset: String,
    /// The first local day, such as 2026-03-01, or a time on a quarter hour
    #[arg(long, value_name = "DAY")]
    from: String,
    /// The last local day, or the time at which the period ends
    #[arg(long, value_name = "DAY")]
    to: String,
    /// An IANA time zone, such as Europe/Berlin [default: reports.zone]
    #[arg(long, value_name = "NAME")]
    zone: Option<String>,
    /// The units to export [default: all units of the key]
    #[arg(long, value_name = "UNIT,...")]
    unit: Option<String>,
    /// The file to write [default: standard output]
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// The file format [default: parquet if --output ends in .parquet, otherwise csv]
    #[arg(long, value_parser = ["csv", "parquet"])]
    format: Option<String>,
    /// The separator of CSV [default: comma]
    #[arg(long, value_parser = PossibleValuesParser::new(SEPARATORS.map(|(name, _)| name)))]
    separator: Option<String>,
    /// Start CSV with the byte order mark that spreadsheets need to recognize UTF-8
    #[arg(long)]
    bom: bool,
    /// URL of the node's staff listener
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:7081")]
    staff: String,
    /// File containing the API key or a supervisor's token [default: the HOLDFAST_KEY environment variable]
    #[arg(long, value_name = "FILE")]
    key_file: Option<PathBuf>,
}

pub(super) async fn run(options: &Options) -> anyhow::Result<Exit> {
    let is_parquet = options.output.as_deref().and_then(Path::extension).is_some_and(|end| end == "parquet");
    let query = [
        ("dataset", Some(options.dataset.as_str())),
        ("from", Some(options.from.as_str())),
        ("to", Some(options.to.as_str())),
        ("zone", options.zone.as_deref()),
        ("unit", options.unit.as_deref()),
        ("format", options.format.as_deref().or(is_parquet.then_some("parquet"))),
        ("separator", options.separator.as_deref()),
        ("bom", options.bom.then_some("true")),
    ];
    let query: Vec<_> = query.into_iter().filter_map(|(name, value)| Some((name, value?))).collect();
    let node = NodeClient::for_downloads(&options.staff, options.key_file.as_deref())?;
    let response = node.get_streaming("/v1/statistics/export", &query).await?;
    match &options.output {
        Some(path) => save_atomically(response, path).await?,
        None => copy(response, &mut std::io::stdout()).await?,
    }
    Ok(Exit::Success)
}

/// Writes beside the file and renames, so that an incomplete export never has the file's name.
async fn save_atomically(response: reqwest::Response, path: &Path) -> anyhow::Result<()> {
    let partial = path.with_added_extension("partial");
    let context = || format!("cannot write {}", path.display());
    let mut file = File::create(&partial).with_context(context)?;
    let saved = async {
        copy(response, &mut file).await?;
        file.sync_all().with_context(context)?;
        std::fs::rename(&partial, path).with_context(context)
    };
    let saved = saved.await;
    if saved.is_err() {
        // The first error is the one to report.
        let _ = std::fs::remove_file(&partial);
    }
    saved
}

async fn copy(mut response: reqwest::Response, to: &mut impl Write) -> anyhow::Result<()> {
    let bar = progress_bar(None, "bytes");
    while let Some(chunk) = response.chunk().await.context("the export is incomplete; see the node's log")? {
        to.write_all(&chunk).context("cannot write the export")?;
        bar.inc(chunk.len() as u64);
    }
    to.flush().context("cannot write the export")
}
