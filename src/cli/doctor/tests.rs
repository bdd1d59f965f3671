//! Tests the findings and output of `doctor` without a cluster.

use super::*;
use crate::settings::Settings;

/// Returns the settings of a node that keeps its data in `directory`. The operating system assigns the ports.
fn settings(directory: &std::path::Path) -> Settings {
    let mut settings = Settings::default();
    settings.store.directory = directory.join("data");
    let listen = &mut settings.listen;
    for listener in [&mut listen.public, &mut listen.staff, &mut listen.ops, &mut listen.peer] {
        listener.address.set_port(0);
        listener.connections = 1;
    }
    settings
}

fn finding(settings: &Settings, code: &str) -> Finding {
    let findings = machine::inspect(settings);
    assert_eq!(findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), machine::CHECK_CODES);
    findings.into_iter().find(|finding| finding.code == code).expect("every code must be reported")
}

#[test]
fn a_fresh_machine_passes() {
    let directory = tempfile::tempdir().expect("a directory");
    let settings = settings(directory.path());
    for finding in machine::inspect(&settings) {
        // The machine that runs the tests may be short of space.
        assert!(finding.severity == Severity::Ok || finding.code == "space", "{finding}");
    }
}

#[test]
fn the_data_directory_is_checked() {
    use std::os::unix::fs::PermissionsExt as _;
    let directory = tempfile::tempdir().expect("a directory");
    let settings = settings(directory.path());
    let data = settings.store.directory.clone();
    std::fs::write(&data, "").expect("cannot write the file");
    assert_eq!(finding(&settings, "directory").severity, Severity::Refuse);
    std::fs::remove_file(&data).expect("cannot remove the file");
    std::fs::create_dir(&data).expect("cannot create the directory");
    std::fs::set_permissions(&data, std::fs::Permissions::from_mode(0o755)).expect("chmod failed");
    assert_eq!(finding(&settings, "directory").severity, Severity::Warn);
    std::fs::set_permissions(&data, std::fs::Permissions::from_mode(0o700)).expect("chmod failed");
    assert_eq!(finding(&settings, "directory").severity, Severity::Ok);
    std::fs::write(data.join("store.redb"), "").expect("cannot write the file");
    let half = finding(&settings, "directory");
    assert!(half.severity == Severity::Refuse && half.message.contains("restore both"), "{half}");
}

#[test]
fn a_port_in_use_is_reported() {
    let directory = tempfile::tempdir().expect("a directory");
    let mut settings = settings(directory.path());
    let taken = std::net::TcpListener::bind("127.0.0.1:0").expect("cannot bind a port");
    settings.listen.staff.address = taken.local_addr().expect("an address");
    let finding = finding(&settings, "ports");
    assert!(finding.severity == Severity::Refuse && finding.message.contains("staff"), "{finding}");
}

#[test]
fn a_low_file_limit_and_readable_secrets_are_reported() {
    use std::os::unix::fs::PermissionsExt as _;
    let directory = tempfile::tempdir().expect("a directory");
    let mut settings = settings(directory.path());
    settings.listen.public.connections = usize::MAX;
    assert_eq!(finding(&settings, "open_files").severity, Severity::Warn);
    let file = directory.path().join("password");
    std::fs::write(&file, "x").expect("cannot write the file");
    std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o644)).expect("chmod failed");
    settings.store.cassandra.password_file = Some(file);
    let finding = finding(&settings, "secrets");
    assert!(finding.severity == Severity::Warn && finding.message.contains("password"), "{finding}");
}

#[test]
fn findings_can_be_printed_as_text_or_json() {
    let findings = [Finding::ok("ttl", "a"), Finding::refuse("shards", "b"), Finding::warn("hints", "c")];
    assert_eq!(
        render_text(&findings),
        "ok     ttl: a\nrefuse shards: b (docs/runbook/cassandra.md#shards)\nwarn   hints: c \
         (docs/runbook/cassandra.md#hints)\na node would not start; errors: 1, warnings: 1\n"
    );
    let read: serde_json::Value = serde_json::from_str(&render_json(&findings)).expect("JSON");
    assert_eq!(read[1]["severity"], "refuse");
    assert_eq!(read[2]["runbook"], "docs/runbook/cassandra.md#hints");
    assert!(render_text(&findings[..1]).ends_with("all checks passed\n"));
}

#[test]
fn every_code_has_its_heading_in_the_runbook() {
    let read = |page: &str| std::fs::read_to_string(format!("{}/{page}", env!("CARGO_MANIFEST_DIR")));
    let page = read("docs/runbook/node.md").expect("the runbook should exist");
    for code in machine::CHECK_CODES {
        assert!(page.lines().any(|line| line == format!("### {code}")), "{code} has no heading");
    }
    assert!(read("docs/runbook/cassandra.md").expect("the page must exist").contains("\n### connection\n"));
}
