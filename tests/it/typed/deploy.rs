//! Tests that `systemd-analyze` accepts the systemd unit, and that the unit's command starts a node.

use std::path::Path;

use holdfast::addresses;
use rustix::process::{Pid, Signal, kill_process};

use crate::support::node::{center, holdfast, run};
use crate::support::wait::until;

const UNIT: &str = include_str!("../../../deploy/holdfast.service");

fn unit_value(key: &str) -> &'static str {
    let line = UNIT.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
    line.unwrap_or_else(|| panic!("the unit file must set {key}"))
}

fn with_test_paths(text: &str, home: &Path) -> String {
    let home = home.display().to_string();
    text.replace("/usr/local/bin/holdfast", env!("CARGO_BIN_EXE_holdfast"))
        .replace("/etc/holdfast", &home)
        .replace("/var/lib/holdfast", &format!("{home}/data"))
}

/// `holdfast drill rolling` relies on systemd to restart a node that has exited cleanly.
#[test]
fn the_service_restarts_after_a_clean_exit() {
    assert_eq!((unit_value("Restart"), unit_value("RestartPreventExitStatus")), ("always", "2"));
}

#[tokio::test]
async fn systemd_accepts_every_line_of_the_unit_file() {
    let home = tempfile::tempdir().expect("a folder");
    let unit = home.path().join("holdfast.service");
    std::fs::write(&unit, with_test_paths(UNIT, home.path())).expect("a writable file");
    let mut verify = std::process::Command::new("systemd-analyze");
    verify.args(["verify", "--man=no"]).arg(&unit);
    if std::process::Command::new("systemd-analyze").arg("--version").output().is_err() {
        eprintln!("\n!!! SKIPPED: systemd unit check: systemd-analyze is missing\n");
        return;
    }
    let output = run(verify).await;
    // `systemd-analyze` exits with 0 after it warns about an unknown key, so check its output too.
    let stderr = String::from_utf8_lossy(&output.stderr);
    let ours: Vec<&str> = stderr.lines().filter(|line| line.contains("holdfast.service")).collect();
    assert!(output.status.success() && ours.is_empty(), "{stderr}");
}

#[tokio::test]
async fn exec_start_runs_a_node_that_stops_on_sigterm() {
    let home = tempfile::tempdir().expect("a folder");
    let listens = ["public", "staff", "ops", "peer"]
        .map(|name| format!("[listen.{name}]\naddress = \"127.0.0.1:0\"\n"));
    std::fs::write(home.path().join("holdfast.toml"), listens.concat()).expect("a writable file");
    std::fs::write(home.path().join("center.toml"), center()).expect("a writable file");
    let command = with_test_paths(unit_value("ExecStart"), home.path());
    let words = shlex::split(&command).expect("`ExecStart` must be a valid command line");
    let mut node = holdfast();
    node.args(&words[1..]).current_dir(home.path()).stderr(std::process::Stdio::null());
    let mut node = tokio::process::Command::from(node).kill_on_drop(true).spawn().expect("a running node");
    let data = home.path().join("data");
    let found = until("the service to be ready", || std::future::ready(addresses::read(&data))).await;
    assert_eq!(Some(found.pid), node.id());
    let pid = Pid::from_raw(i32::try_from(found.pid).expect("a pid")).expect("a process");
    kill_process(pid, Signal::TERM).expect("sending SIGTERM must succeed");
    assert!(node.wait().await.expect("an exit status").success());
}
