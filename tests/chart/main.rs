//! Renders the Helm chart with the Helm binary and checks the rendered objects, without a Kubernetes cluster.
//! The tests need `HOLDFAST_CHART_TOOLS`, which `cargo xtask chart` sets. Without that variable, the tests
//! are skipped with a warning.

mod support;

mod conventions;
mod corporate;
mod defaults;
mod monitoring;
mod pods;
mod process;
mod production;
mod refusals;
mod search;
mod shapes;
mod sites;
mod traffic;
mod trial;
mod upgrades;
