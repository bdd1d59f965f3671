//! Runs the tests on real Cassandra. Several Cassandra clusters start one after another. The tests on each
//! cluster have a time limit, so that a hung server cannot block the test run forever. An external cluster is
//! used only if `HOLDFAST_CASSANDRA` names it.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::cassandra::{
    CONTACT_POINTS_VARIABLE, Cluster, ClusterLayout, Settings, Version, contact_points, missing_prerequisite,
};
use holdfast_testkit::step;

use super::browser;
use super::summary::Summary;

const LONG_TEST_TIMEOUT: Duration = Duration::from_secs(3600);

/// If this variable is 1, a missing prerequisite fails the tests instead of skipping them. CI sets the
/// variable.
const REQUIRE_VARIABLE: &str = "HOLDFAST_REQUIRE_CASSANDRA";

/// The last octet of the first server's address. Manually started clusters use other addresses.
const CASSANDRA_LAST_OCTET: u8 = 101;

/// One cluster and the tests that run on it.
struct ClusterSuite {
    name: &'static str,
    settings: Settings,
    /// Substrings of test names; an empty list selects all tests.
    tests: Vec<&'static str>,
    timeout: Duration,
    /// The command-line option that enables this cluster. A filter for test names also enables the cluster.
    required_option: RequiredOption,
}

#[derive(Clone, Copy)]
enum RequiredOption {
    Nothing,
    Cluster,
    Long,
}

impl RequiredOption {
    /// Returns the name of the required option if the command line lacks that option.
    fn missing(self, extras: Extras) -> Option<&'static str> {
        match self {
            Self::Nothing => None,
            Self::Cluster => (!extras.cluster).then_some("--cluster"),
            Self::Long => (!extras.long).then_some("--long"),
        }
    }
}

/// Slow tests that run only with `--cluster`. Each test runs several Holdfast nodes on one Cassandra server
/// for about a minute.
const SLOW_TESTS: [&str; 3] =
    ["suites::backup::a_backup_under_traffic_", "suites::compose::the_nodes_", "suites::documents::"];

/// The tests whose results may differ on an older Cassandra version.
const OLD_VERSION_TESTS: [&str; 4] =
    ["::contract", "suites::doctor::", "schema::steps_", "schema::statements_"];

/// The tests that need several Cassandra servers. Most tests of network faults between Holdfast and Cassandra
/// are not listed, because one server is enough for those tests.
const MULTI_SERVER_TESTS: [&str; 9] = [
    "faults::node::",
    "faults::pressure::one_frozen_",
    "rows::outage::",
    "servers::",
    "traces::",
    "rows::contract",
    "suites::doctor::a_replication_",
    "suites::remnants::",
    "suites::shards::",
];

/// Single-server tests that `--long` repeats on three servers.
const MULTI_SERVER_REPEATS: [&str; 5] =
    ["faults::pressure::", "::contract", "suites::doctor::", "suites::node::", "schema::two_runners_"];

fn cluster_suites(long: bool) -> [ClusterSuite; 4] {
    let one = |version| Settings::with_nodes(1, version);
    let minutes = |minutes: u64| Duration::from_secs(60 * minutes);
    [
        ClusterSuite {
            name: "on one Cassandra 5.0",
            settings: one(Version::V5_0),
            tests: Vec::new(),
            required_option: RequiredOption::Nothing,
            timeout: minutes(20),
        },
        ClusterSuite {
            name: "on one Cassandra 4.1",
            settings: one(Version::V4_1),
            tests: OLD_VERSION_TESTS.into(),
            required_option: RequiredOption::Long,
            timeout: minutes(20),
        },
        ClusterSuite {
            name: "on one Cassandra 5.0 with TLS and passwords",
            settings: Settings { auth: true, tls: true, ..one(Version::V5_0) },
            tests: vec!["secured::"],
            required_option: RequiredOption::Long,
            timeout: minutes(5),
        },
        ClusterSuite {
            name: "on three Cassandra 5.0",
            settings: Settings::with_nodes(3, Version::V5_0),
            tests: if long {
                [&MULTI_SERVER_TESTS[..], &MULTI_SERVER_REPEATS].concat()
            } else {
                MULTI_SERVER_TESTS.into()
            },
            required_option: RequiredOption::Cluster,
            timeout: minutes(40),
        },
    ]
}

/// Which tests run in addition to the tests that CI runs.
#[derive(Clone, Copy)]
pub struct Extras {
    /// Whether to run the long tests, the tests on Cassandra 4.1, and the tests with TLS.
    pub long: bool,
    /// Whether to run the tests on three servers and the tests in `SLOW_TESTS`. This option also tests third-party
    /// clients and bots while Holdfast nodes are killed.
    pub cluster: bool,
}

/// Returns the name of a missing prerequisite, such as Java, so that the caller can skip the Cassandra tests.
/// Always returns `None` if an existing cluster is used or `HOLDFAST_REQUIRE_CASSANDRA` is 1.
pub fn missing_if_optional() -> Option<&'static str> {
    missing_prerequisite(Version::V5_0).filter(|_| contact_points().is_none() && !is_required())
}

/// Runs the tests on each cluster. A failure on one cluster does not stop the tests on the next cluster.
pub fn run(filter: &[&str], extras: Extras, summary: &mut Summary) -> anyhow::Result<()> {
    let long = extras.long;
    if let Some(points) = contact_points() {
        let mut tests = build_test_binary()?.command(filter)?;
        tests.env(CONTACT_POINTS_VARIABLE, points);
        let name = "on the existing Cassandra";
        return step::run_within(name, &mut tests, Duration::from_secs(3600)).map(drop);
    }
    let binary = build_test_binary()?;
    let mut failures = Vec::new();
    for suite in cluster_suites(long) {
        if let Some(option) = suite.required_option.missing(extras).filter(|_| filter.is_empty()) {
            eprintln!("--- {}: skipped; enable with {option}", suite.name);
            continue;
        }
        let filter = intersect(&suite.tests, filter);
        if binary.count_matching(&filter)? == 0 {
            continue;
        }
        if let Some(missing) = missing_prerequisite(suite.settings.version) {
            ensure!(!is_required(), "{missing} is missing, and {REQUIRE_VARIABLE} is set");
            summary.skip(format!("tests {}: {missing} is missing", suite.name));
            continue;
        }
        if let Err(error) = suite.run(&binary, &filter, extras, summary) {
            failures.push(format!("{}: {error:#}", suite.name));
        }
    }
    ensure!(failures.is_empty(), "{}", failures.join("\n"));
    Ok(())
}

fn is_required() -> bool {
    std::env::var(REQUIRE_VARIABLE).is_ok_and(|value| value == "1")
}

/// The intersection of a cluster's tests and the user's filter. The test harness runs every test that matches
/// any entry.
fn intersect<'a>(tests: &[&'a str], filter: &[&'a str]) -> Vec<&'a str> {
    match (tests, filter) {
        ([], filter) => filter.to_vec(),
        (tests, []) => tests.to_vec(),
        // Keep the filters that select some of this cluster's tests. An empty list would select all tests, so
        // add a dummy entry.
        (tests, filter) => {
            let within = |name: &&&str| tests.iter().any(|test| name.contains(test));
            filter.iter().filter(within).copied().chain(["no test has this name"]).collect()
        }
    }
}

impl ClusterSuite {
    fn run(
        &self,
        binary: &TestBinary,
        filter: &[&str],
        extras: Extras,
        summary: &mut Summary,
    ) -> anyhow::Result<()> {
        eprintln!("--- start the servers: {}", self.name);
        let cluster = Cluster::start_guarded(
            ClusterLayout { first_octet: CASSANDRA_LAST_OCTET },
            self.settings.clone(),
        )?;
        let mut tests = binary.command(filter)?;
        tests.envs(cluster.env_vars()?);
        if self.settings.nodes > 1 {
            // Run serially, so that one test's fault does not affect another test. Skip the proxy's tests,
            // which need a single server.
            tests.args(["--test-threads=1", "--skip", "proxy::tests::"]);
        }
        if filter.is_empty() && !extras.cluster {
            tests.args(SLOW_TESTS.into_iter().flat_map(|name| ["--skip", name]));
        }
        let ran = step::run_within(self.name, &mut tests, self.timeout);
        if ran.is_err() {
            eprintln!("    logs of the servers: {}/node-*/out.log", cluster.layout.folder().display());
        }
        ran?;
        let runs_all_tests = self.tests.is_empty();
        if runs_all_tests && extras.long {
            // The long tests run only on this cluster, and one at a time.
            let mut long = binary.command(filter)?;
            long.envs(cluster.env_vars()?).args(["--ignored", "--test-threads=1", "--skip", "record_tables"]);
            step::run_within("the long tests", &mut long, LONG_TEST_TIMEOUT)?;
        }
        if runs_all_tests && filter.is_empty() {
            self.run_drill(&cluster)?;
            if extras.cluster {
                drop(cluster);
                self.test_clients(summary)?;
            } else {
                eprintln!("--- backup, runbooks, clients and bots: skipped; enable with --cluster");
            }
        }
        Ok(())
    }
}

/// The xtask arguments that run only the `kill` scenario of `holdfast drill`. `cargo xtask prove --short`
/// runs the other scenarios too.
const KILL_DRILL_ARGUMENTS: [&str; 4] = ["drill", "shipped", "--scenario=kill", "--window=3"];

impl ClusterSuite {
    /// Runs `holdfast drill` on debug builds. The drill must finish without losing a message. With debug
    /// builds, the measured pauses are not meaningful.
    fn run_drill(&self, cluster: &Cluster) -> anyhow::Result<()> {
        let mut drills = Command::new(std::env::current_exe()?);
        drills
            .args(KILL_DRILL_ARGUMENTS)
            .args(["--most=60000", "--binary"])
            .arg(step::target_dir().join("debug/holdfast"));
        drills.envs(cluster.env_vars()?);
        step::run_within("operator drills", &mut drills, self.timeout).map(drop)
    }

    /// Tests third-party clients and bots behind a load balancer, while the three nodes are killed.
    fn test_clients(&self, summary: &mut Summary) -> anyhow::Result<()> {
        if let Some(reason) = super::web::skip_reason() {
            summary.skip(format!("clients and bots on a cluster: {reason}"));
            return Ok(());
        }
        browser::install()?;
        // Start a fresh Cassandra cluster for each group of tests, because every test leaves a keyspace
        // behind. Each keyspace takes 10 to 25 MB of the server's small heap.
        let start = || {
            Cluster::start_guarded(ClusterLayout { first_octet: CASSANDRA_LAST_OCTET }, self.settings.clone())
        };
        let cluster = start()?;
        let mut comet = browser::playwright();
        comet.args(["genesys/comet.mjs", "accounts/", "flows/answers.mjs"]).envs(cluster.env_vars()?);
        step::run_within("CometD clients and staff accounts", &mut comet, self.timeout)?;
        drop(cluster);
        let cluster = start()?;
        for file in ["genesys/pollers.mjs", "flows/kills.mjs", "flows/contacts.mjs", "edge.mjs"] {
            step::run_within(file, browser::script(file).envs(cluster.env_vars()?), self.timeout)?;
        }
        Ok(())
    }
}

/// The compiled test binary. xtask runs this binary directly. With `cargo test`, a timeout would kill only
/// Cargo and leave the tests running.
struct TestBinary(PathBuf);

fn build_test_binary() -> anyhow::Result<TestBinary> {
    let mut build = step::cargo(&[
        "test",
        "--workspace",
        "--test",
        "cassandra",
        "--no-run",
        "--message-format=json-render-diagnostics",
    ]);
    let built = build.stderr(Stdio::inherit()).output().context("cargo cannot be run")?;
    ensure!(built.status.success(), "the tests on Cassandra do not build");
    let built = String::from_utf8(built.stdout)?;
    let messages = built.lines().filter_map(|line| serde_json::from_str::<serde_json::Value>(line).ok());
    let ours = |message: &serde_json::Value| {
        let target = &message["target"];
        let path = message["executable"].as_str().filter(|_| target["name"] == "cassandra");
        path.filter(|_| target["kind"][0] == "test").map(PathBuf::from)
    };
    let mut found = messages.filter_map(|message| ours(&message));
    found.next().map(TestBinary).context("cargo did not print the path of the Cassandra test binary")
}

impl TestBinary {
    fn command(&self, filter: &[&str]) -> anyhow::Result<Command> {
        let mut command = Command::new(&self.0);
        command.args(filter).current_dir(step::repo_root());
        command.env("CARGO_TARGET_DIR", std::path::absolute(step::target_dir())?);
        Ok(command)
    }

    fn count_matching(&self, filter: &[&str]) -> anyhow::Result<usize> {
        let listed = self.command(filter)?.arg("--list").stdin(Stdio::null()).output()?;
        if !listed.status.success() {
            bail!("the tests on Cassandra cannot be listed");
        }
        Ok(String::from_utf8(listed.stdout)?.lines().filter(|line| line.ends_with(": test")).count())
    }
}
