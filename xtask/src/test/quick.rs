//! `cargo xtask test --quick`: the tests of the core, which need only Rust and reuse the demo's build.

use std::process::Command;

use anyhow::ensure;
use holdfast_testkit::step;

use super::rust;
use super::summary::Summary;

/// The crates that implement the delivery guarantee. Selecting them together enables the same dependency
/// features as the demo's build, so no library is recompiled. `holdfast-sim` is listed only for that reason.
const PACKAGES: [&str; 16] = [
    "holdfast",
    "holdfast-text",
    "holdfast-base",
    "holdfast-config",
    "holdfast-domain",
    "holdfast-routing",
    "holdfast-runtime",
    "holdfast-metrics",
    "holdfast-store",
    "holdfast-cassandra",
    "holdfast-shard-api",
    "holdfast-config-store",
    "holdfast-history",
    "holdfast-shard",
    "holdfast-cluster",
    "holdfast-sim",
];

const UNIT_TARGETS: [&str; 2] = ["--lib", "--test=tidy"];
const END_TO_END_TARGETS: [&str; 1] = ["--test=it"];

/// Name prefixes of the end-to-end tests to run. Those of `crash` kill a node and check that nothing is lost.
const INCLUDED_PREFIXES: [&str; 3] = ["api::", "crash::kills::", "crash::disposition::"];

/// Name prefixes of the tests to omit: those that take several seconds, or need another program.
const OMITTED_PREFIXES: &[&str] = &[
    "api::center::",
    "api::outbound::digests::",
    "center::tests::secrets::many_errors",
    "detector::suspicion::tests::the_reported_timeout",
    "directory::tests::backfill::earlier_records",
    "directory::tests::interrupted::",
    "startup::cluster::founding_tests::",
    "startup::cluster::tls_tests::",
    "startup::edge_process::tests::",
    "raft::tests::the_storage_passes",
    "session::tests::follow_up::property::",
    "session::tests::property::",
    "contract::tests::the_embedded_store",
    "rows::embedded::tests::powercut::a_thousand",
    "tests::delivery::webhooks::overdue_retries",
    "tests::late::",
    "tests::cluster::cuts::",
    "tests::cluster::followers::an_unanswered_request",
    "tests::cluster::offers::a_lost_announcement",
    "tests::cluster::recovery::",
    "tests::cluster::takeovers::deliveries::",
    "tests::power::",
    "tests::repeat::a_message_repeated_fifty",
    "tests::restarts::delivered_events",
    "wire::tests::bounds::decoding_a_damaged",
];

/// Builds and runs the quick tests, and prints which tests only the full run covers.
pub fn run() -> anyhow::Result<()> {
    step::run("build the tests", cargo_test(&UNIT_TARGETS).args(END_TO_END_TARGETS).arg("--no-run"))?;
    let unit = rust::list_tests(cargo_test(&UNIT_TARGETS), &[])?;
    let end_to_end = rust::list_tests(cargo_test(&END_TO_END_TARGETS), &[])?;
    check_prefixes(
        &[OMITTED_PREFIXES, &INCLUDED_PREFIXES].concat(),
        &[unit.as_slice(), &end_to_end].concat(),
    )?;

    let is_quick = |name: &&String| !has_prefix(name, OMITTED_PREFIXES);
    let slow: Vec<_> = unit.iter().filter(|name| !is_quick(name)).collect();
    let selected: Vec<_> =
        end_to_end.iter().filter(|name| has_prefix(name, &INCLUDED_PREFIXES)).filter(is_quick).collect();
    let mut summary = Summary::default();
    summary.record("unit tests and tidy", |_| {
        let skips = slow.iter().flat_map(|name| ["--skip", name]);
        run_exact(cargo_test(&UNIT_TARGETS), skips)
    });
    summary.record("end-to-end tests", |_| {
        run_exact(cargo_test(&END_TO_END_TARGETS), selected.iter().map(|name| name.as_str()))
    });
    let result = summary.finish();
    eprintln!(
        "\nOmitted: {} slow unit tests; {} of {} end-to-end tests; the tests of the other crates; the model and \
         the simulation; and the tests of the pages, email, OpenAPI, the chart and Cassandra.\n\
         `cargo xtask test` runs them all.",
        slow.len(),
        end_to_end.len() - selected.len(),
        end_to_end.len(),
    );
    result
}

fn cargo_test(targets: &[&str]) -> Command {
    let mut command = step::cargo(&["test", "--no-fail-fast"]);
    command.args(PACKAGES.map(|name| format!("--package={name}"))).args(targets);
    command
}

/// Runs tests with exact name matching. Avoids `step::run`, whose error message would print hundreds of test
/// names.
fn run_exact<'a>(mut command: Command, arguments: impl Iterator<Item = &'a str>) -> anyhow::Result<()> {
    let status = command.args(["--quiet", "--", "--exact"]).args(arguments).status()?;
    ensure!(status.success(), "cargo test failed ({status}); its output above names the tests");
    Ok(())
}

fn has_prefix(name: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| name.starts_with(prefix))
}

/// Fails if a prefix matches no test. After a rename, such a prefix would silently drop a test or slow down
/// the run.
fn check_prefixes(prefixes: &[&str], names: &[String]) -> anyhow::Result<()> {
    let is_stale = |prefix: &&str| !names.iter().any(|name| name.starts_with(prefix));
    let stale: Vec<&str> = prefixes.iter().copied().filter(is_stale).collect();
    ensure!(stale.is_empty(), "no test starts with {}; update {}", stale.join(", "), file!());
    Ok(())
}

/// Checks the prefixes against the full run's build, so that CI notices a stale one.
pub fn check() -> anyhow::Result<()> {
    let names = rust::list_tests(rust::cargo_test(&["--tests"]), &[])?;
    check_prefixes(&[OMITTED_PREFIXES, &INCLUDED_PREFIXES].concat(), &names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_prefix_that_matches_no_test_is_named() {
        let names = ["api::talk::a_chat".to_owned()];
        assert!(check_prefixes(&["api::"], &names).is_ok());
        let error = check_prefixes(&["api::", "talk::"], &names).unwrap_err().to_string();
        assert!(error.starts_with("no test starts with talk::;"), "{error}");
    }
}
