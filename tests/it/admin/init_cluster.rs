//! `holdfast init --cluster`. `tests/interop/machines` runs its files on three machines.

use std::collections::{BTreeMap, BTreeSet};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;

use crate::support::http::http_request;
use crate::support::node::{NodePlan, holdfast, run};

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
        ("holdfast/maintenance.key", true),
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
    let mut plan = NodePlan::new();
    for listener in ["public", "staff", "ops"] {
        for key in ["tls_certificate", "tls_key"] {
            let variable = format!("HOLDFAST_LISTEN__{listener}__{key}").to_uppercase();
            plan = plan.env(&variable, &moved(settings["listen"][listener][key].as_str().unwrap()));
        }
    }
    let node = plan.start().await;
    for url in [node.public_url(), node.staff_url(), node.ops_url()] {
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

#[tokio::test]
async fn the_timers_key_runs_their_commands_and_no_others() {
    let scratch = tempfile::tempdir().expect("a directory");
    assert!(init(scratch.path(), "", "").await.status.success());
    let etc = scratch.path().join("10.0.0.1/etc");
    let read = |path: &str| std::fs::read_to_string(etc.join(path)).expect(path);
    for timer in ["backup", "repair"] {
        let unit = read(&format!("systemd/system/holdfast-{timer}.service"));
        assert!(unit.contains(":/etc/holdfast/maintenance.key") && !unit.contains("admin.key"), "{unit}");
    }
    let secrets = etc.join("holdfast/holdfast-secrets").display().to_string();
    let plan = NodePlan::new().center(&read("holdfast/center.toml"));
    let node = plan.env("HOLDFAST_SECRETS__DIRECTORY", &secrets).start().await;
    let key = read("holdfast/maintenance.key");
    // `store backup begin` makes this request, and then waits ten seconds.
    let pause = http_request("POST", &format!("{}/v1/admin/store/backup-pause", node.ops_url()));
    pause.bearer(key.trim()).json(&serde_json::json!({"expires": "1h"})).send().await.ok_json();
    for (line, is_permitted) in [
        ("store status", true),
        ("store backup end", true),
        ("store record repair", true),
        ("store rotate-keys", false),
        ("export", false),
    ] {
        let mut command = holdfast();
        command.args(line.split(' ')).env("HOLDFAST_OPS_URL", node.ops_url()).env("HOLDFAST_KEY", key.trim());
        let output = run(command).await;
        assert_eq!(output.status.success(), is_permitted, "{line}: {output:?}");
    }
}

async fn renew(directory: &Path) -> Output {
    let mut command = holdfast();
    command.arg("renew-certificates").arg(directory);
    run(command).await
}

/// Runs `openssl` in a directory, and returns its output unless it fails.
async fn openssl(directory: &Path, arguments: &str) -> Option<Vec<u8>> {
    let mut command = Command::new("openssl");
    command.args(arguments.split_whitespace()).current_dir(directory);
    let output = run(command).await;
    output.status.success().then_some(output.stdout)
}

fn read_tree(directory: &Path) -> BTreeMap<PathBuf, (String, u32)> {
    let mut files = BTreeMap::new();
    for path in directory.read_dir().expect("listed").map(|entry| entry.expect("listed").path()) {
        if path.is_dir() {
            files.extend(read_tree(&path));
        } else {
            let mode = path.metadata().expect("a file").permissions().mode();
            files.insert(path.clone(), (std::fs::read_to_string(path).expect("text"), mode));
        }
    }
    files
}

#[tokio::test]
async fn renewal_replaces_only_the_generated_certificates_under_the_same_ca() {
    let scratch = tempfile::tempdir().expect("a directory");
    let root = scratch.path();
    assert!(init(root, "", "").await.status.success());
    // An operator's own certificate. Release 0.6.0 also wrote a self-signed one.
    let own = "req -x509 -newkey ed25519 -nodes -subj /CN=10.0.0.10 -addext subjectAltName=IP:10.0.0.10 \
               -keyout own.key -out 10.0.0.2/etc/haproxy/holdfast.pem";
    openssl(root, own).await.expect("created");
    let before = read_tree(root);
    let output = renew(root).await;
    assert!(output.status.success(), "{output:?}");
    let printed = String::from_utf8_lossy(&output.stdout);
    let commands = printed.split("\n\n").find(|part| part.starts_with("cd ")).expect("commands");
    assert!(PAGE.contains(&format!("```sh\n{commands}\n```")), "{commands}");

    let mut after = read_tree(root);
    let mut renewed = Vec::new();
    for machine in ["10.0.0.1", "10.0.0.2", "10.0.0.3"] {
        renewed.push((machine, machine, "holdfast/peer.pem", "holdfast/peer.key"));
        renewed.push((machine, machine, "holdfast-cassandra/server.pem", "holdfast-cassandra/server.pem"));
        if machine != "10.0.0.2" {
            renewed.push((machine, "10.0.0.10", "haproxy/holdfast.pem", "haproxy/holdfast.pem"));
        }
    }
    for (machine, address, certificate, key) in renewed {
        let etc = root.join(machine).join("etc");
        let verify = format!("verify -trusted holdfast/ca.pem -verify_ip {address} {certificate}");
        assert!(openssl(&etc, &verify).await.is_some(), "{machine}: {verify}");
        for (days, is_valid) in [(729, true), (731, false)] {
            let check = format!("x509 -in {certificate} -checkend {}", days * 86_400);
            let said = openssl(&etc, &check).await.unwrap_or_default();
            assert_eq!(said == b"Certificate will not expire\n", is_valid, "{machine}: {check}");
        }
        let public = openssl(&etc, &format!("pkey -pubout -in {key}")).await.expect(key);
        assert_eq!(openssl(&etc, &format!("x509 -noout -pubkey -in {certificate}")).await, Some(public));
        for path in BTreeSet::from([etc.join(certificate), etc.join(key)]) {
            let (old, new) = (&before[&path], after.get_mut(&path).expect("it still exists"));
            assert_ne!(old.0, new.0, "{}", path.display());
            new.0.clone_from(&old.0);
        }
    }
    assert_eq!(after, before, "nothing else changes");
}

#[tokio::test]
async fn renewal_in_an_incomplete_directory_names_the_cause_and_changes_nothing() {
    let scratch = tempfile::tempdir().expect("a directory");
    let root = scratch.path();
    assert!(init(root, "", "").await.status.success());
    let fails_with = async |cause: &str| {
        let before = read_tree(root);
        let output = renew(root).await;
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && error.contains(cause), "{cause}: {output:?}");
        assert_eq!(read_tree(root), before, "{cause}");
    };
    std::fs::remove_file(root.join("10.0.0.3/etc/holdfast-cassandra/server.pem")).expect("removed");
    fails_with("server.pem: No such file").await;
    std::fs::copy(root.join("10.0.0.1/etc/holdfast/peer.key"), root.join("ca.key")).expect("copied");
    fails_with("ca.key is not the key of").await;
    std::fs::remove_dir_all(root.join("10.0.0.3")).expect("removed");
    fails_with("three machines, but found 2").await;
    std::fs::remove_file(root.join("ca.key")).expect("removed");
    fails_with("ca.key: No such file").await;
}
