//! The parts of `cargo xtask test`: which ones the options select, and what each needs.

use std::path::Path;

use holdfast_testkit::step;

use super::{Args, browser, cassandra, chart, rust, tools, web};
use crate::dashboards::PROMTOOL;
use crate::k8s;

/// Tests that share a runner and a set-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Rust,
    Doctests,
    Pages,
    Rules,
    EndToEnd,
    OpenApi,
    Email,
    Browser,
    Chart,
    Kubernetes,
    Cassandra,
    Simulation,
}

/// The parts that one CI job runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Group {
    Rust,
    Browser,
    Cassandra,
}

impl Part {
    /// The parts that the options select, in running order.
    pub fn selected(args: &Args) -> Vec<Self> {
        if args.only_cassandra {
            return vec![Self::Cassandra];
        }
        let is_unfiltered = args.filter.is_empty();
        let parts = [
            (Self::Rust, true),
            (Self::Doctests, is_unfiltered),
            (Self::Pages, is_unfiltered && !args.skip_browser),
            (Self::Rules, is_unfiltered),
            (Self::EndToEnd, true),
            (Self::OpenApi, is_unfiltered),
            (Self::Email, is_unfiltered),
            (Self::Browser, is_unfiltered && !args.skip_browser),
            (Self::Chart, true),
            (Self::Kubernetes, args.kubernetes),
            (Self::Cassandra, !args.skip_cassandra),
            (Self::Simulation, true),
        ];
        let selected = parts.into_iter().filter_map(|(part, is_selected)| is_selected.then_some(part));
        selected.filter(|part| args.group.is_none_or(|group| group == part.group())).collect()
    }

    fn group(self) -> Group {
        match self {
            Self::Pages | Self::Browser => Group::Browser,
            Self::Cassandra => Group::Cassandra,
            _ => Group::Rust,
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Rust => "unit and library tests",
            Self::Doctests => "doctests",
            Self::Pages => "unit tests of the pages",
            Self::Rules => "Prometheus rules",
            Self::EndToEnd => "end-to-end tests",
            Self::OpenApi => "OpenAPI and Python client",
            Self::Email => "email with Postfix and Dovecot",
            Self::Browser => "browser tests",
            Self::Chart => "Helm chart",
            Self::Kubernetes => "tests on Kubernetes",
            Self::Cassandra => "tests on Cassandra",
            Self::Simulation => "model and simulation",
        }
    }

    /// False for a part with a costly set-up in which the filter matches no test.
    pub fn is_needed_for(self, filter: &[&str]) -> anyhow::Result<bool> {
        match self {
            Self::Chart => rust::has_match(&["--test=chart"], filter),
            Self::Cassandra => rust::has_match(&["--test=cassandra"], filter),
            Self::Simulation => rust::has_match(&rust::SIMULATION_TARGETS, filter),
            _ => Ok(true),
        }
    }

    pub fn required_programs(self) -> &'static [&'static str] {
        match self {
            Self::Rust => &[rust::NEXTEST],
            Self::EndToEnd => &["curl", "jq", "openssl", "python3"],
            Self::Pages | Self::Browser => &["npm"],
            Self::OpenApi => &["python3"],
            Self::Email => &["openssl", "python3"],
            Self::Chart => &["python3", "go"],
            Self::Cassandra => &["mvn"],
            Self::Doctests | Self::Rules | Self::Kubernetes | Self::Simulation => &[],
        }
    }

    pub fn skip_reason(self) -> Option<String> {
        let is_missing = |name: &str| format!("{name} is missing");
        match self {
            Self::Rust | Self::Doctests | Self::EndToEnd | Self::Simulation => None,
            Self::Pages => web::skip_reason(),
            Self::Rules => (!step::is_installed(PROMTOOL)).then(|| is_missing(PROMTOOL)),
            Self::OpenApi => (!tools::has_python()).then(|| is_missing("Python 3.15 or later with pip")),
            Self::Email => missing_for_email().map(is_missing),
            Self::Browser => browser::skip_reason(),
            Self::Chart => chart::missing_program().map(is_missing),
            Self::Kubernetes => k8s::missing_requirement().map(is_missing),
            Self::Cassandra => cassandra::missing_if_optional().map(is_missing),
        }
    }
}

fn missing_for_email() -> Option<&'static str> {
    let server =
        ["/usr/sbin/postfix", "/usr/lib/dovecot/imap"].into_iter().find(|path| !Path::new(path).exists());
    server.or_else(|| (!holdfast_testkit::cassandra::is_root()).then_some("root access"))
}
