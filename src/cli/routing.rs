//! `holdfast routing replay`: loads traffic from a node or a CSV file, simulates it, and prints the results.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::{ArgGroup, Args, Subcommand};
use holdfast_api_types::time::{self, Moment};
use holdfast_base::types::Time;
use holdfast_config::center::{self, Center, Origin, Source};
use holdfast_dry_run::replay::report::ReplayReport;
use holdfast_dry_run::replay::{
    PERIOD_MS_MAX, Roster, Shift, WAITS_MAX, Wait, WaitPage, simulation, spreadsheet,
};
use holdfast_spreadsheet::{Worksheet, is_workbook};
use holdfast_text::encoding;
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};

use super::remote::{CONFIG_PATH, NodeClient, block_on};
use super::{Remote, UsageError};
use crate::exit::Exit;

const CSV_BYTES_MAX: u64 = 256 << 20;

/// Subcommands of `routing`.
#[derive(Debug, Subcommand)]
pub enum Routing {
    /// Simulate routing for recorded traffic or a CSV file, and compare waits, abandonment and occupancy.
    Replay(Replay),
}

const HELP: &str = "\
Examples:
  holdfast routing replay --from 2026-03-02 --to 2026-03-06                     # The active configuration
  holdfast routing replay --from 2026-03-02 --to 2026-03-06 --center new.toml   # What if?
  holdfast routing replay --csv day.csv --agents 8 --customers results.csv      # Needs no node

A CSV file has a header and one row per customer. Times are in columns that end in _ms or _s:
  arrives_s,handle_s,patience_s
  0,300,60
  12.5,240,
An empty patience means that the customer never leaves. Optional columns: id, queue, service, and the
actual results in outcome (answered, abandoned) and wait_s.

The replay changes nothing. Reading from a node requires the role admin.";

/// Options of `routing replay`.
#[derive(Debug, Args)]
#[command(after_help = HELP, group(ArgGroup::new("source").args(["from", "csv"]).required(true)))]
pub struct Replay {
    /// Replay the conversations that started at or after this date or time (UTC unless it has an offset)
    #[arg(long, value_name = "TIME", requires = "to", value_parser = parse_start)]
    from: Option<Time>,
    /// The end of the period, at most 31 days later; a date includes that day
    #[arg(long, value_name = "TIME", conflicts_with = "csv", value_parser = parse_end)]
    to: Option<Time>,
    /// Contact center files to simulate [default with --from: the active configuration]
    #[arg(long, value_name = "FILE")]
    center: Vec<PathBuf>,
    /// Read arrivals, handle times and patience from a CSV or .xlsx file
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
    /// With --csv: the number of agents, who serve all queues [default: the agents of --center]
    #[arg(long, value_name = "N", conflicts_with = "from", value_parser = clap::value_parser!(u32).range(1..=100_000))]
    agents: Option<u32>,
    /// With --agents: the capacity of each [default: 1]
    #[arg(long, value_name = "N", requires = "agents", value_parser = clap::value_parser!(u32).range(1..=1_000))]
    capacity: Option<u32>,
    /// Write each customer's outcome and wait to a CSV file
    #[arg(long, value_name = "FILE")]
    customers: Option<PathBuf>,
    #[command(flatten)]
    node: Remote,
}

const TIME_FORMAT_ERROR: &str = "expected a date or time such as 2026-03-02 or 2026-03-02T08:00+01:00";

pub(super) fn parse_start(text: &str) -> Result<Time, &'static str> {
    time::parse(text).ok_or(TIME_FORMAT_ERROR)
}

pub(super) fn parse_end(text: &str) -> Result<Time, &'static str> {
    time::parse_end(text).ok_or(TIME_FORMAT_ERROR)
}

const RECORDED_ASSUMPTIONS: &str = "\
Assumptions:
  - Agents sign in, become ready and take external work as recorded, and accept every offer at once.
  - Agents have the capacity, queues and skills of the configuration; one who is not in it, the recorded ones.
  - Handle times stay, including wrap-up. Customers who were not answered take the median of their queue.
  - Customers who abandoned leave after the same wait. All others wait until they are answered.
  - Flows do not run again: customers enter their queues, also after a transfer, at the recorded times.
  - Weights and tiers come from the service and the queue. Skills and overflow of a flow step are ignored.
  - Consults, warm transfers, resumed chats and chats from before the period take no capacity.";

const FILE_ASSUMPTIONS: &str = "\
Assumptions:
  - All agents are ready throughout, and accept every offer at once.
  - Handle times include wrap-up. A customer without one takes the median of their queue.
  - A customer leaves when the wait exceeds their patience, and never without one.
  - Flows, opening hours, queue limits and longest_wait do not apply.";

struct Traffic {
    center: Center,
    waits: Vec<Wait>,
    rosters: Vec<Roster>,
}

/// Runs a subcommand of `routing`.
pub fn run(Routing::Replay(options): &Routing) -> anyhow::Result<Exit> {
    let read = || super::center::read(&options.center).map_err(|errors| UsageError(errors.join("\n")));
    let center = (!options.center.is_empty()).then(read).transpose()?.map(|(center, _)| center);
    let Traffic { mut center, waits, rosters } = match (&options.csv, options.from.zip(options.to)) {
        (Some(file), _) => from_file(file, center, options)?,
        (None, Some(period)) => block_on(from_node(&options.node, center, period))?,
        (None, None) => return Err(UsageError("use either --from and --to, or --csv".into()).into()),
    };
    let simulated = simulation::simulated_rosters(&mut center, &rosters);
    let bar = progress_bar(Some(waits.len()), "customers simulated");
    let outcomes = simulation::run(&center, &waits, &simulated, &|| bar.inc(1));
    drop(bar);
    let (recorded, origin, assumptions) = if options.csv.is_some() {
        (&[][..], spreadsheet::TIME_ORIGIN_MS, FILE_ASSUMPTIONS)
    } else {
        (&rosters[..], 0, RECORDED_ASSUMPTIONS)
    };
    let arrivals = || waits.iter().map(|wait| wait.arrives);
    let last_end = waits
        .iter()
        .zip(&outcomes)
        .filter_map(|(wait, outcome)| Some(wait.arrives + outcome.wait + outcome.answer.as_ref()?.handle));
    let last = last_end.chain(arrivals()).max().unwrap_or(0).min(options.to.map_or(u64::MAX, |to| to.0));
    let period = (arrivals().min().unwrap_or(0), last);
    let report = ReplayReport {
        waits: &waits,
        outcomes: &outcomes,
        recorded_rosters: recorded,
        simulated_rosters: &simulated,
        period,
    };
    if let Some(file) = &options.customers {
        let context = || format!("cannot write {}", file.display());
        report
            .write_customers(std::fs::File::create(file).with_context(context)?, origin)
            .with_context(context)?;
    }
    println!("Customers: {}. Agents: {}.\n\n{}", waits.len(), simulated.len(), report.table());
    if let ((same, known @ 1..), Some(_)) = (report.matching_outcomes(), &options.csv) {
        println!("{same} of {known} customers have the same outcome and wait as in the file.\n");
    }
    println!("{assumptions}");
    Ok(Exit::Success)
}

fn from_file(file: &Path, center: Option<Center>, options: &Replay) -> anyhow::Result<Traffic> {
    if options.agents.is_none() && center.is_none() {
        return Err(UsageError(
            "--csv needs agents: add --agents N, or --center FILE to use its agents".into(),
        )
        .into());
    }
    let resolved = |path: &Path| path.canonicalize().ok();
    let overwritten = options.customers.as_deref().and_then(resolved);
    if overwritten.is_some() && overwritten == resolved(file) {
        return Err(UsageError("--customers must name another file than --csv".into()).into());
    }
    let text = read_text(file).map_err(|error| UsageError(format!("{}: {error}", file.display())))?;
    let waits = spreadsheet::read(&text, center.as_ref())
        .map_err(|why| UsageError(format!("{}:{why}", file.display())))?;
    let mut center = center.unwrap_or_default();
    let at = waits.iter().map(|wait| wait.arrives).min().unwrap_or(0);
    let mut shift = Shift { at, signed_in: true, ready: true, ..Shift::default() };
    let names: Vec<String> = if let Some(count) = options.agents {
        let queues: BTreeSet<_> = waits.iter().map(|wait| &wait.queue).chain(center.queues.keys()).collect();
        if queues.len() > holdfast_base::limits::AGENT_QUEUES_MAX {
            return Err(UsageError(format!(
                "{} queues are too many for --agents; the limit is 256",
                queues.len()
            ))
            .into());
        }
        (shift.capacity, shift.queues) =
            (options.capacity.unwrap_or(1), queues.into_iter().cloned().collect());
        center.agents.clear();
        (1..=count).map(|number| format!("agent-{number}")).collect()
    } else {
        let serving = center.agents.iter().filter(|(_, agent)| !agent.served_queues().is_empty());
        serving.map(|(name, _)| name.0.clone()).collect()
    };
    let skills = || center.skills.keys().map(|skill| (skill.clone(), 5)).collect();
    let rosters = names
        .into_iter()
        .map(|agent| Roster { agent, skills: skills(), shifts: vec![shift.clone()] })
        .collect();
    Ok(Traffic { center, waits, rosters })
}

fn read_text(file: &Path) -> anyhow::Result<String> {
    use std::io::Read as _;
    let mut bytes = Vec::new();
    std::fs::File::open(file)?.take(CSV_BYTES_MAX + 1).read_to_end(&mut bytes)?;
    anyhow::ensure!(bytes.len() as u64 <= CSV_BYTES_MAX, "is larger than 256 MiB");
    if is_workbook(&bytes) {
        return Ok(Worksheet::read(&bytes, None, spreadsheet::header_score)?.into_complete_csv()?);
    }
    Ok(encoding::decode(&bytes)?)
}

async fn from_node(
    remote: &Remote,
    center: Option<Center>,
    (from, to): (Time, Time),
) -> anyhow::Result<Traffic> {
    if from >= to || to.since(from) > PERIOD_MS_MAX {
        return Err(UsageError("--to must be after --from, by at most 31 days".into()).into());
    }
    let node = NodeClient::from_options(remote)?;
    let from = Moment(from).to_string();
    let to = Moment(to).to_string();
    let period = [("from", from.as_str()), ("to", to.as_str())];
    let (waits, mut agents) = recorded_waits(&node, period).await?;
    anyhow::ensure!(!waits.is_empty(), "no conversation that started from {from} to {to} entered a queue");
    agents.extend(waits.iter().filter_map(|wait| Some(wait.actual.as_ref()?.answer.as_ref()?.agent.clone())));
    let bar = progress_bar(Some(agents.len()), "agents read");
    let mut rosters = Vec::new();
    for agent in &agents {
        let roster: Roster =
            node.get("/routing/roster", &[period[0], period[1], ("agent", agent.as_str())]).await?;
        rosters.extend(Some(roster).filter(|roster| !roster.shifts.is_empty()));
        bar.inc(1);
    }
    let center = match center {
        Some(center) => center,
        None => active_center(&node).await?,
    };
    Ok(Traffic { center, waits, rosters })
}

/// The waits by arrival, and the names of all current agents.
async fn recorded_waits(
    node: &NodeClient,
    period: [(&str, &str); 2],
) -> anyhow::Result<(Vec<Wait>, BTreeSet<String>)> {
    let bar = progress_bar(None, "customers read");
    let mut waits = Vec::new();
    let mut agents = BTreeSet::new();
    let mut cursor = None::<String>;
    loop {
        let query: Vec<_> =
            period.into_iter().chain(cursor.as_deref().map(|cursor| ("cursor", cursor))).collect();
        let page: WaitPage = node.get("/routing/waits", &query).await?;
        bar.inc(page.waits.len() as u64);
        waits.extend(page.waits);
        agents.extend(page.agents);
        anyhow::ensure!(waits.len() <= WAITS_MAX, "more than {WAITS_MAX} customers: choose a shorter period");
        cursor = page.cursor;
        if cursor.is_none() {
            waits.sort_by_key(|wait| wait.arrives);
            return Ok((waits, agents));
        }
    }
}

async fn active_center(node: &NodeClient) -> anyhow::Result<Center> {
    let (version, text) = node.fetch(CONFIG_PATH, None).await?;
    let name = format!("version {version}");
    let parsed =
        center::read(&[Source { name: &name, text: &text }], Origin::Stored).map_err(|problems| {
            anyhow::anyhow!(problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))
        })?;
    Ok(parsed.center)
}

/// A progress bar on a terminal's stderr, which disappears when it is dropped.
pub(crate) fn progress_bar(total: Option<usize>, noun: &'static str) -> ProgressBar {
    let (bar, template) = match total {
        Some(total) => (ProgressBar::new(total as u64), "{bar:30} {pos}/{len} {msg}"),
        None => (ProgressBar::new_spinner(), "{spinner} {pos} {msg}"),
    };
    if let Ok(style) = ProgressStyle::with_template(template) {
        bar.set_style(style);
    }
    bar.with_message(noun).with_finish(ProgressFinish::AndClear)
}
