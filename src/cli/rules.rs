//! `holdfast rules test`: counts the past conversations that rules would have matched.

use std::io::IsTerminal as _;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_config::center::{self, Center, Origin, Source};
use indicatif::{ProgressBar, ProgressStyle};
use serde::Deserialize;
use serde_json::json;

use super::admin::retry::{is_temporary, with_retries};
use super::remote::{CONFIG_PATH, NodeClient, block_on};
use super::routing::{parse_end, parse_start};
use super::{Remote, UsageError};
use crate::exit::Exit;

const EXAMPLES_MAX: usize = 10;
/// Without a terminal, progress is printed after this many pages.
const PAGES_PER_PROGRESS_LINE: u64 = 10;

/// Subcommands of `rules`.
#[derive(Debug, Subcommand)]
pub enum RulesCommand {
    /// Count the past conversations that each rule would have matched, and print ten examples.
    Test(Backtest),
}

/// Options of `rules test`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  holdfast rules test --from 2027-02-01 --to 2027-02-28                     # The active rules
  holdfast rules test --from 2027-02-01 --to 2027-02-28 --center new.toml   # Rules that are not applied yet

The test changes nothing and prints no text of a conversation. It requires the role admin, and the audit log
records it. Only tags and userdata carry over from one rule to the next.")]
pub struct Backtest {
    /// Test the conversations that started at or after this date or time (UTC unless it has an offset)
    #[arg(long, value_name = "TIME", value_parser = parse_start)]
    from: Time,
    /// The end of the period; a date includes that day
    #[arg(long, value_name = "TIME", value_parser = parse_end)]
    to: Time,
    /// Contact center files with the rules [default: the active configuration]
    #[arg(long, value_name = "FILE")]
    center: Vec<PathBuf>,
    #[command(flatten)]
    node: Remote,
}

#[derive(Default, Deserialize)]
struct Page {
    conversations: u64,
    progress: f64,
    cursor: Option<String>,
    rules: Vec<RuleCounts>,
}

#[derive(Default, Deserialize)]
struct RuleCounts {
    matched: u64,
    answered: u64,
    examples: Vec<String>,
}

/// Runs a subcommand of `rules`.
pub fn run(RulesCommand::Test(options): &RulesCommand) -> anyhow::Result<Exit> {
    if options.to <= options.from {
        return Err(UsageError("--to must be later than --from".to_owned()).into());
    }
    let node = NodeClient::from_options(&options.node)?;
    // Every page gets the text, so a configuration that is applied meanwhile does not change the rules.
    let (center, text) = if options.center.is_empty() {
        let (_, text) =
            block_on(async { NodeClient::from_options(&options.node)?.fetch(CONFIG_PATH, None).await })?;
        let parsed = center::read(&[Source { name: "center.toml", text: &text }], Origin::Stored);
        (
            parsed.map_err(|_| anyhow::anyhow!("this release cannot read the active configuration"))?.center,
            text,
        )
    } else {
        super::center::read(&options.center).map_err(|findings| UsageError(findings.join("\n")))?
    };
    if center.rules.all().is_empty() {
        return Err(UsageError("the configuration has no [rule.NAME] table".to_owned()).into());
    }
    let total = block_on(sum_pages(&node, options, &text))?;
    print_result(&center, &total);
    Ok(Exit::Success)
}

async fn sum_pages(node: &NodeClient, options: &Backtest, text: &str) -> anyhow::Result<Page> {
    let bar = ProgressBar::new(100).with_style(ProgressStyle::with_template("{bar:30} {pos}% {msg}")?);
    let (from, to) = (Moment(options.from), Moment(options.to));
    let mut total = Page::default();
    for number in 1_u64.. {
        let body = json!({ "center": text, "from": from, "to": to, "cursor": total.cursor });
        let page: Page = with_retries(is_temporary, || node.post("/v1/admin/rules/backtest", &body)).await?;
        total.conversations += page.conversations;
        total.rules.resize_with(page.rules.len(), RuleCounts::default);
        for (sum, count) in total.rules.iter_mut().zip(page.rules) {
            sum.matched += count.matched;
            sum.answered += count.answered;
            sum.examples.extend(count.examples);
            sum.examples.truncate(EXAMPLES_MAX);
        }
        let percent = (page.progress * 100.0) as u64;
        bar.set_position(percent);
        bar.set_message(format!("{} conversations", total.conversations));
        if !std::io::stderr().is_terminal() && number.is_multiple_of(PAGES_PER_PROGRESS_LINE) {
            eprintln!("{percent}% of the period, {} conversations", total.conversations);
        }
        total.cursor = page.cursor;
        if total.cursor.is_none() {
            break;
        }
    }
    bar.finish_and_clear();
    Ok(total)
}

fn print_result(center: &Center, total: &Page) {
    println!("{} conversations", total.conversations);
    for ((name, rule), count) in center.rules.all().iter().zip(&total.rules) {
        println!("{name}: {} matched{}", count.matched, if rule.disabled { " (disabled)" } else { "" });
        count.examples.iter().for_each(|id| println!("  {id}"));
        if count.matched == 0 {
            eprintln!("warning: rule `{name}` matched no conversation");
        } else if rule.dismiss && count.answered > 0 {
            eprintln!(
                "warning: rule `{name}` would dismiss conversations that a person answered: {}",
                count.answered
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::flow::{self, Flow};
    use super::Exit;

    #[test]
    fn the_example_rules_match_their_scenes() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("config");
        let (files, scenes) = (vec![root.join("rules.example.toml")], vec![root.join("rules.scene")]);
        assert!(matches!(flow::run(Flow::Test { files, scenes, write: false }), Ok(Exit::Success)));
    }
}
