//! `holdfast init --cluster`. `tests/interop/machines` runs its files on three machines.

use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Output};

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;

use crate::support::node::{Plan, holdfast, run};

const PAGE: &str = include_str!("../../../docs/runbook/three-machines.md");

/// Runs the page's command, with `old` replaced by `new`.
async fn init(directory: &Path, old: &str, new: &str) -> Output {
    let line = PAGE.lines().find(|line| line.starts_with("holdfast init")).expect("the page runs `init`");
    std::fs::write(directory.join("password.txt"), "a long password").expect("written");
    let mut command = holdfast();
    command.args(&shlex::split(&line.replacen(old, new, 1)).expect("a command line")[1..]);
    command.args(["--password-file", "password.txt"]).current_dir(directory);
    run(command).await
}

#[tokio::test]
async fn each_machine_gets_valid_settings_and_private_keys() {
    let scratch = tempfile::tempdir().expect("a directory");
    let output = init(scratch.path(), "eth0", "lo,eth1,eth2 --encrypt").await;
    assert!(output.status.success(), "{output:?}");
    let etc = |number: u8| scratch.path().join(format!("10.0.0.{number}/etc"));
    let read = |number, name: &str| std::fs::read_to_string(etc(number).join(name)).expect(name);
    for (name, is_shared) in [
        ("holdfast/admin.key", true),
        ("holdfast/cluster.secret", true),
        ("holdfast/encryption.key", true),
        ("holdfast/holdfast-secrets/accounts-key", true),
        ("holdfast-cassandra/setup.cql", true),
        ("haproxy/holdfast.pem", true),
        ("holdfast/peer.key", false),
        ("holdfast-cassandra/server.pem", false),
    ] {
        assert_eq!(read(1, name) == read(3, name), is_shared, "{name}");
        assert_eq!(etc(2).join(name).metadata().expect(name).permissions().mode() & 0o777, 0o600, "{name}");
    }
    assert!(read(3, "keepalived/keepalived.conf").contains("interface eth2\n"));
    assert!(read(1, "holdfast-cassandra/setup.cql").contains(read(2, "holdfast/cassandra.password").trim()));
    let mut grep = Command::new("grep");
    grep.args(["-rE", "%[A-Z_]+%"]).arg(scratch.path());
    assert_eq!(String::from_utf8_lossy(&run(grep).await.stdout), "", "a placeholder is left");

    // The paths of an installed machine are moved into its folder.
    let moved = |name: &str| {
        let text = read(1, name).replace("/etc/", &format!("{}/", etc(1).display()));
        std::fs::write(etc(1).join(name), text).expect("written");
        etc(1).join(name)
    };
    let mut check = holdfast();
    check.args(["config", "check", "--config"]).arg(moved("holdfast/holdfast.toml"));
    check.arg(etc(1).join("holdfast/center.toml"));
    let output = run(check).await;
    assert!(output.status.success(), "{output:?}");
}

#[tokio::test]
async fn haproxy_and_the_timers_reach_a_node_only_with_tls_and_trust_its_certificate() {
    let scratch = tempfile::tempdir().expect("a directory");
    assert!(init(scratch.path(), "", "").await.status.success());
    let moved = |path: &str| format!("{}/10.0.0.1{path}", scratch.path().display());
    let read = |path: &str| std::fs::read_to_string(moved(path)).expect(path);
    for timer in ["backup", "repair"] {
        assert!(
            read(&format!("/etc/systemd/system/holdfast-{timer}.service")).contains("=https://10.0.0.1:7082")
        );
    }
    let haproxy = read("/etc/haproxy/holdfast.cfg");
    assert!(haproxy.contains("default-server check check-ssl"), "{haproxy}");
    let (_, ca) = haproxy.split_once("default-server ssl verify required ca-file ").expect("verified TLS");
    let mut roots = rustls::RootCertStore::empty();
    let ca = CertificateDer::from_pem_file(moved(ca.lines().next().unwrap())).unwrap();
    roots.add(ca).unwrap();
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    let client =
        rustls::ClientConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into())
            .with_safe_default_protocol_versions()
            .expect("TLS versions")
            .with_root_certificates(roots)
            .with_no_client_auth();
    let client = tokio_rustls::TlsConnector::from(std::sync::Arc::new(client));

    let settings: toml::Table = read("/etc/holdfast/holdfast.toml").parse().unwrap();
    let mut plan = Plan::new();
    for listener in ["public", "staff", "ops"] {
        for key in ["tls_certificate", "tls_key"] {
            let variable = format!("HOLDFAST_LISTEN__{listener}__{key}").to_uppercase();
            plan = plan.set(&variable, &moved(settings["listen"][listener][key].as_str().unwrap()));
        }
    }
    let node = plan.start().await;
    for url in [node.public(), node.staff(), node.ops()] {
        let stream = tokio::net::TcpStream::connect(url.trim_start_matches("https://")).await.unwrap();
        client.connect("10.0.0.1".try_into().unwrap(), stream).await.expect(&url);
    }
}

#[tokio::test]
async fn missed_timers_catch_up_and_the_shared_address_needs_a_node() {
    let scratch = tempfile::tempdir().expect("a directory");
    assert!(init(scratch.path(), "", "").await.status.success());
    for (path, line) in [
        ("systemd/system/holdfast-backup.timer", "Persistent=true"),
        ("systemd/system/holdfast-repair.timer", "Persistent=true"),
        ("haproxy/holdfast.cfg", "monitor fail if { nbsrv(customers) eq 0 }"),
    ] {
        let text = std::fs::read_to_string(scratch.path().join("10.0.0.2/etc").join(path)).expect(path);
        assert!(text.lines().any(|found| found.trim() == line), "{path}");
    }
}

#[tokio::test]
async fn prometheus_gets_every_target_and_rule_and_the_ca() {
    let scratch = tempfile::tempdir().expect("a directory");
    assert!(init(scratch.path(), "", "").await.status.success());
    let read = |path: &str| std::fs::read_to_string(scratch.path().join(path)).expect(path);
    let settings: serde_json::Value = serde_saphyr::from_str(&read("prometheus/prometheus.yml")).unwrap();
    let (nodes, machines) = (&settings["scrape_configs"][0], &settings["scrape_configs"][1]);
    for (job, port) in [(nodes, 7082), (machines, 9100)] {
        let targets = [1, 2, 3].map(|number| format!("10.0.0.{number}:{port}"));
        assert_eq!(job["static_configs"][0]["targets"], serde_json::json!(targets));
    }
    let ca = format!("prometheus/{}", nodes["tls_config"]["ca_file"].as_str().unwrap());
    assert_eq!(read(&ca), read("10.0.0.1/etc/holdfast/ca.pem"));
    assert!(read("prometheus/holdfast/machines.yaml").contains(&format!("job={}", machines["job_name"])));
    let rules = Path::new(env!("CARGO_MANIFEST_DIR")).join("helm/holdfast/rules");
    for file in rules.read_dir().expect("listed").map(Result::unwrap) {
        let name = file.file_name().into_string().unwrap();
        if !name.ends_with("_test.yaml") {
            let shipped = std::fs::read_to_string(file.path()).unwrap();
            assert!(read(&format!("prometheus/holdfast/{name}")) == shipped, "{name}");
        }
    }
}

#[tokio::test]
async fn bad_input_names_its_cause_and_writes_nothing() {
    let scratch = tempfile::tempdir().expect("a directory");
    std::fs::create_dir(scratch.path().join("10.0.0.3")).expect("created");
    for (old, new, cause) in [
        (",10.0.0.3", "", "expected three addresses, separated by commas, but found 2"),
        ("10.0.0.3", "10.0.0.1", "must differ"),
        ("10.0.0.3", "chat3.example.com", "`chat3.example.com` must be an IPv4 address"),
        ("10.0.0.3", "127.0.0.1", "other machines can reach"),
        ("10.0.0.10", "10.0.0.10/24", "prefix length"),
        ("10.0.0.10", "10.0.0.2", "belongs to a machine"),
        ("--address 10.0.0.10", "", "--address"),
        ("eth0", "'eth0 }'", "interface name"),
        ("eth0", "eth0,eth1", "or three names"),
        ("", "", "10.0.0.3 already exists"),
    ] {
        let output = init(scratch.path(), old, new).await;
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && error.contains(cause), "{new}: {output:?}");
        assert_eq!(scratch.path().read_dir().expect("listed").count(), 2, "{new}");
    }
}
