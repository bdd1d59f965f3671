//! `holdfast mask test`: masks each line of a file, and prints the result. The command needs no running node.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::{Args, Subcommand};
use holdfast_base::types::synthetic;
use holdfast_config::center::{Center, Service, find_by_typed_name};
use holdfast_runtime::SystemRuntime;
use holdfast_text::encoding;
use holdfast_text::masking::{DEFAULT_RULES, Masked, Masks};
use holdfast_text::normalize::did_you_mean;

use super::{UsageError, center};
use crate::exit::Exit;

/// Subcommands of `mask`.
#[derive(Debug, Subcommand)]
pub enum Mask {
    /// Mask each line of a file and print the result. The rules that matched are listed on standard error.
    Test(Test),
}

const EXAMPLES: &str = "\
Test the default rules, which mask card numbers and IBANs:
  holdfast mask test conversations.txt

Test the rules that a service lists in `masks`:
  holdfast mask test --center center.toml --service shop conversations.txt

Define a custom pattern in center.toml, so that you can test the pattern before you apply the file:
  [mask.customer-number]
  pattern = 'KD-\\d{8}'
  [service.shop]
  masks = [\"card\", \"iban\", \"customer-number\"]

Compare with the expected output, for example in CI; the exit code is 1 if any line differs:
  holdfast mask test --center center.toml --service shop --expect masked.txt samples.txt";

/// Options of `mask test`.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct Test {
    /// Sample text, one message per line; use "-" for standard input
    file: PathBuf,
    /// Contact center files; without them, the default rules apply
    #[arg(long, value_name = "FILE")]
    center: Vec<PathBuf>,
    /// Service whose rules apply; optional if the files define only one service
    #[arg(long, value_name = "NAME", requires = "center")]
    service: Option<String>,
    /// Expected output, one message per line
    #[arg(long, value_name = "FILE")]
    expect: Option<PathBuf>,
}

/// Runs `mask test`.
pub fn run(Mask::Test(options): &Mask) -> anyhow::Result<Exit> {
    let masks = load_masks(options)?;
    let text = read(&options.file)?;
    let expected = options.expect.as_deref().map(read).transpose()?;
    let clock = SystemRuntime::start();
    let began = clock.monotonic_nanos();
    let shown: Vec<Masked<'_>> = text.lines().map(|line| masks.mask(line)).collect();
    let spent = clock.monotonic_nanos() - began;
    for (at, masked) in shown.iter().enumerate().filter(|(_, masked)| !masked.matched_rules.is_empty()) {
        let rules: Vec<&str> = masked.matched_rules.iter().map(|rule| masks.rule_name(*rule)).collect();
        eprintln!("line {}: {}", at + 1, rules.join(", "));
    }
    eprintln!("{}", summary(&masks, &shown, spent));
    let lines = shown.iter().map(|masked| masked.text.as_ref());
    if let Some(expected) = expected {
        return Ok(if print_differences(lines, &expected) == 0 { Exit::Success } else { Exit::Failed });
    }
    let mut out = std::io::BufWriter::new(std::io::stdout().lock());
    // Ignore write errors, because a reader such as `head` may close the pipe early.
    let _ = lines.into_iter().try_for_each(|line| writeln!(out, "{line}")).and_then(|()| out.flush());
    Ok(Exit::Success)
}

fn read(file: &Path) -> anyhow::Result<String> {
    let bytes = if file == Path::new("-") {
        std::io::read_to_string(std::io::stdin()).map(String::into_bytes)
    } else {
        std::fs::read(file)
    };
    let name = file.display();
    let bytes = bytes.with_context(|| format!("cannot read {name}"))?;
    encoding::decode(&bytes)
        .map_err(|error| UsageError(format!("{name}:{}: {}", error.line, error.problem)).into())
}

fn load_masks(options: &Test) -> anyhow::Result<Masks> {
    if options.center.is_empty() {
        return Ok(Masks::new(DEFAULT_RULES, |_| None));
    }
    let (center, _) = center::read(&options.center).map_err(|findings| UsageError(findings.join("\n")))?;
    Ok(center.masks_of(select_service(&center, options.service.as_deref())?))
}

fn select_service<'a>(center: &'a Center, named: Option<&str>) -> Result<&'a Service, UsageError> {
    let real = center.services.iter().filter(|(_, service)| !synthetic::is_test_name(&service.unit));
    let known: Vec<&str> = real.map(|(name, _)| name.as_str()).collect();
    let available = format!("services: {}", known.join(", "));
    match (named, &known[..]) {
        (Some(name), _) => {
            find_by_typed_name(&center.services, name).map(|(_, service)| service).ok_or_else(|| {
                UsageError(format!(
                    "unknown service `{name}`{} ({available})",
                    did_you_mean(name, known.iter().copied())
                ))
            })
        }
        (None, [only]) => Ok(&center.services[*only]),
        (None, _) => Err(UsageError(format!("--service is required ({available})"))),
    }
}

fn summary(masks: &Masks, shown: &[Masked<'_>], nanos: u64) -> String {
    let mut times: BTreeMap<&str, usize> = BTreeMap::new();
    for rule in shown.iter().flat_map(|masked| &masked.matched_rules) {
        *times.entry(masks.rule_name(*rule)).or_default() += 1;
    }
    let times: Vec<String> = times.iter().map(|(rule, times)| format!("{rule} {times}")).collect();
    let found = if times.is_empty() { "no matches".to_owned() } else { times.join(", ") };
    let each = nanos as f64 / 1e3 / shown.len().max(1) as f64;
    format!("{} lines: {found}; {each:.1} µs per line", shown.len())
}

/// Prints each line that differs from the expected line, and returns how many lines differ.
fn print_differences<'a>(mut lines: impl Iterator<Item = &'a str>, expected: &str) -> usize {
    let mut expected = expected.lines();
    let mut at = 0;
    let mut differences = 0;
    loop {
        let actual = lines.next();
        let wanted = expected.next();
        if actual.is_none() && wanted.is_none() {
            return differences;
        }
        at += 1;
        if actual != wanted {
            differences += 1;
            println!(
                "line {at}\n  expected: {}\n  actual:   {}",
                wanted.unwrap_or("(none)"),
                actual.unwrap_or("(none)")
            );
        }
    }
}
