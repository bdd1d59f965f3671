//! `cargo xtask k8s test --trial`: one `helm install` of `values-demo.yaml` gives an installation that
//! survives the loss of any one pod, and keeps its generated Secrets.

use std::path::Path;
use std::process::Command;

use anyhow::ensure;
use holdfast_drill_analysis::impact::{Fault, Group, Impact};
use serde_json::{Value, json};

use super::release::{self, NAMESPACE, RELEASE_NAME, Release};
use super::step::{NODES, delete};
use super::{Args, OBSERVE_AFTER_STEP, end_load, pods, record_result};
use crate::drill::observe::history::History;
use crate::drill::observe::window::Span;
use crate::drill::play::LoadProcess;
use crate::drill::scene::clock::unix_now;
use crate::k8s::cluster::{self, ready::kubectl};
use crate::k8s::image::Image;
use crate::report::Report;

/// Selects the pods that keep running.
const SERVER_SELECTOR: &str = "app.kubernetes.io/component in (node, cassandra, canary)";
/// The nodes, three Cassandra servers and the canary.
const SERVER_COUNT: usize = NODES + 3 + 1;
/// The combined capacity of the demo's agents.
const SESSIONS: &str = "10";

pub fn test(args: &Args, binary: &Path, folder: &Path, report: &mut Report) -> anyhow::Result<()> {
    cluster::import_image(&Image::Cassandra.build()?)?;
    let release = Release::trial(binary, folder, args.helm, &values())?;
    report.headline("helm install", release.install_as(RELEASE_NAME, &json!({}))?.as_secs_f64(), "s");
    report.headline("helm test", release.test()?.as_secs_f64(), "s");
    pods::wait_until_ready(SERVER_SELECTOR, SERVER_COUNT, &mut || Ok(()))?;

    let history = folder.join("history.jsonl");
    let mut load = LoadProcess::spawn(load_command(binary, folder, args.rate)?, Vec::new(), &history)?;
    load.wait(OBSERVE_AFTER_STEP)?;
    let mut deletions = Vec::new();
    for pod in pods::matching(SERVER_SELECTOR)? {
        let from = unix_now();
        delete("pod", &pod.name)?;
        pods::wait_until_ready(SERVER_SELECTOR, SERVER_COUNT, &mut || load.ensure_running())?;
        load.wait(OBSERVE_AFTER_STEP)?;
        deletions.push((pod.name, Span { from, to: unix_now() }));
    }
    record_result(report, "helm upgrade keeps the Secrets", check_upgrade_keeps_secrets(&release));
    end_load(load, report)?;

    let mut history = History::read(&history)?;
    history.use_delivery_times();
    for (pod, window) in deletions {
        let impact = Impact::measure(Fault { window, ..Fault::default() }, &history);
        report.headline(format!("{pod}: p99 pause"), impact.percentiles(Group::All).p99, "ms");
        report.headline(format!("{pod}: failures"), impact.failures(Group::All).count() as f64, "requests");
    }
    if args.keep { Ok(()) } else { release::remove_namespace() }
}

/// Local images, and resource requests that fit machines which share one host.
fn values() -> Value {
    let resources = json!({"requests": {"cpu": "100m"}});
    json!({
        "image": {"repository": "localhost/holdfast", "tag": "dev", "pullPolicy": "Never"},
        "trial": {"cassandra": {"image": "localhost/cassandra:5.0", "resources": resources}},
    })
}

/// A load run in which the demo's agents sign in with the generated password.
fn load_command(binary: &Path, folder: &Path, rate: f64) -> anyhow::Result<Command> {
    let agents = folder.join("agents");
    let template = "--output=go-template={{.data.agents | base64decode}}";
    std::fs::write(&agents, get_secrets(&format!("{RELEASE_NAME}-password"), template)?)?;
    let mut load = cluster::command_in_network(binary)?;
    load.args(["load", "--synthetic", "--duration", "86400", "--service", "support"]);
    load.args(["--url", &release::service_url("public")?, "--staff-url", &release::service_url("staff")?]);
    load.args(["--sessions", SESSIONS, "--rate", &rate.to_string(), "--agents"]).arg(agents);
    Ok(load)
}

fn check_upgrade_keeps_secrets(release: &Release) -> anyhow::Result<()> {
    let selector = format!("--selector=app.kubernetes.io/instance={RELEASE_NAME}");
    let contents = || get_secrets(&selector, "--output=jsonpath={.items[*].data}");
    let before = contents()?;
    release.upgrade(&[])?;
    ensure!(contents()? == before, "the upgrade changed a generated Secret");
    Ok(())
}

/// The output of `kubectl get secrets`, which must not be empty.
fn get_secrets(selector: &str, format: &str) -> anyhow::Result<Vec<u8>> {
    let output = kubectl(&["--namespace", NAMESPACE, "get", "secrets", selector, format]).output()?;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success() && !output.stdout.is_empty(), "found no Secret for {selector}: {error}");
    Ok(output.stdout)
}
