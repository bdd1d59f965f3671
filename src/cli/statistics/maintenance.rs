//! `holdfast statistics status`, `check` and `rebuild`.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use holdfast_runtime::SystemRuntime;
use indicatif::ProgressBar;

use crate::cli::admin::retry::retry;
use crate::cli::remote::NodeClient;
use crate::cli::routing::progress_bar;
use crate::cli::{Remote, UsageError};
use crate::exit::Exit;
use crate::ops::statistics::{CheckPage, DateRange, JobProgress, Rebuild, Status};

const STATUS_PATH: &str = "/statistics/status";
const CHECK_PATH: &str = "/statistics/check";

const POLL_INTERVAL: Duration = Duration::from_millis(250);
const RETRY_DELAYS_MS: [u64; 5] = [2_000; 5];
const DIFFERENCES_MAX: usize = 100_000;

pub(super) const CHECK_HELP: &str = "\
Examples:
  holdfast statistics check --from 2026-03-01 --to 2026-03-31
  holdfast statistics check --from 2026-03-29 --to 2026-03-29 > differences.txt

It prints one line per difference and changes nothing. `holdfast statistics rebuild` repairs the differences.
Requires the role admin.";

pub(super) const REBUILD_HELP: &str = "\
Example:
  holdfast statistics rebuild --from 2026-03-01 --to 2026-03-31

The command waits until the cluster has finished. If you interrupt it, the rebuild continues, and
`holdfast statistics status` shows its progress. Reports stay available. Requires the role admin.";

/// Options of `check` and `rebuild`.
#[derive(Debug, Args)]
pub struct Options {
    /// The first day, in UTC, such as 2026-03-01
    #[arg(long, value_name = "DAY")]
    from: String,
    /// The last day, in UTC; at most 1,100 days in all
    #[arg(long, value_name = "DAY")]
    to: String,
    #[command(flatten)]
    node: Remote,
}

impl Options {
    fn range(&self) -> Result<DateRange, UsageError> {
        let range = DateRange { from: self.from.clone(), to: self.to.clone() };
        range.days().map(|_| range).map_err(UsageError)
    }
}

pub(super) async fn status(remote: &Remote) -> anyhow::Result<Exit> {
    let status: Status = NodeClient::from_options(remote)?.get(STATUS_PATH, &[]).await?;
    match &status.as_of {
        Some(as_of) => println!("Statistics are current as of {as_of}."),
        None => println!("The maintenance task has not completed its first pass yet."),
    }
    let describe = |work: &JobProgress| format!("{} journals so far; {}", work.journals, work.activity);
    if let Some(backfill) = &status.backfill {
        println!("Backfill: {}.", describe(backfill));
    }
    for Rebuild { from, to, progress, .. } in &status.rebuilds {
        println!("Rebuild of {from} to {to}: {}.", progress.as_ref().map_or("waiting".to_owned(), describe));
    }
    Ok(Exit::Success)
}

pub(super) async fn check(options: &Options) -> anyhow::Result<Exit> {
    let (DateRange { from, to }, node) = (options.range()?, NodeClient::from_options(&options.node)?);
    let bar = progress_bar(None, "journals");
    let mut printed = BTreeSet::new();
    let mut page: CheckPage = node.get(CHECK_PATH, &[("from", &from), ("to", &to)]).await?;
    loop {
        show_progress(&bar, &page.progress);
        for difference in page.differences.into_iter().filter(|difference| printed.insert(difference.clone()))
        {
            bar.suspend(|| println!("{difference}"));
        }
        anyhow::ensure!(printed.len() < DIFFERENCES_MAX, "stopped after {} differences", printed.len());
        let Some(cursor) = page.cursor else { break };
        let query = [("from", from.as_str()), ("to", to.as_str()), ("cursor", cursor.as_str())];
        page = retry(&RETRY_DELAYS_MS, |_| true, || node.get(CHECK_PATH, &query)).await?;
    }
    drop(bar);
    eprintln!("Journals checked: {}. Differences: {}.", page.progress.journals, printed.len());
    Ok(if printed.is_empty() { Exit::Success } else { Exit::Failed })
}

pub(super) async fn rebuild(options: &Options) -> anyhow::Result<Exit> {
    let range = options.range()?;
    let node = NodeClient::from_options(&options.node)?;
    let requested: Rebuild = node.post("/statistics/rebuild", &range).await?;
    let bar = progress_bar(None, "journals");
    let runtime = SystemRuntime::start();
    loop {
        let status: Status = retry(&RETRY_DELAYS_MS, |_| true, || node.get(STATUS_PATH, &[])).await.context(
            "the rebuild continues, but its progress is unknown; run `holdfast statistics status`",
        )?;
        let Some(rebuild) = status.rebuilds.into_iter().find(|rebuild| rebuild.id == requested.id) else {
            break;
        };
        let waiting = JobProgress { journals: 0, activity: "waiting for the maintenance task".to_owned() };
        show_progress(&bar, &rebuild.progress.unwrap_or(waiting));
        runtime.sleep(POLL_INTERVAL).await;
    }
    drop(bar);
    println!("Rebuilt the statistics of {} to {}.", range.from, range.to);
    Ok(Exit::Success)
}

fn show_progress(bar: &ProgressBar, progress: &JobProgress) {
    bar.set_position(progress.journals);
    bar.set_message(format!("journals; {}", progress.activity));
}
