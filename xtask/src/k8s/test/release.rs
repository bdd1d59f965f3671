//! The Helm release under test, with its restricted namespace, Secrets and values. All commands use the test
//! cluster's kubeconfig, so they cannot affect another cluster.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::{key, tls};
use holdfast_testkit::step;
use serde_json::json;

use super::product;
use crate::k8s::cluster::place::{OUTSIDE_MACHINE_IP, kubeconfig};
use crate::k8s::cluster::ready::kubectl;
use crate::k8s::cluster::{self, store::Store};
use crate::load::center;
use crate::test::drill::canary_center;

pub const NAMESPACE: &str = "chat";
pub const RELEASE_NAME: &str = "holdfast";
const HELM_TIMEOUT: &str = "5m";
/// The secret with which edges authenticate to nodes. The secret must have at least 32 characters.
const EDGE_SECRET: &str = "a-public-secret-for-the-edges-of-the-test";
const _: () = assert!(EDGE_SECRET.len() >= 32);
/// The port of the simulated messaging provider. The provider runs on the `outside` machine, which is not a
/// Kubernetes node.
const PROVIDER_PORT: u16 = 7090;
/// The key of a taint that the test puts on every machine. The pods of Holdfast, DNS and Cassandra tolerate
/// this taint.
const TAINT_KEY: &str = "dedicated";
/// A user id like those that OpenShift assigns. The image has no such user.
const OPENSHIFT_USER_ID: u32 = 1_000_680_000;
pub const REPORTS_VOLUME_CLAIM: &str = "drill-reports";
/// The longest pause that the drill accepts, in milliseconds. The limit is generous because all machines of
/// the test share a few cores.
const DRILL_PAUSE_MS_MAX: u32 = 5_000;

pub struct Release {
    folder: PathBuf,
    helm: PathBuf,
    binary: PathBuf,
    /// One of the chart's values files, which the test's values override.
    preset: Option<PathBuf>,
}

impl Release {
    /// Creates the empty namespace, and writes the values.
    fn new(binary: &Path, folder: &Path, helm: u8, values: &serde_json::Value) -> anyhow::Result<Self> {
        let folder = folder.to_owned();
        let binary = binary.to_owned();
        let release = Self { folder, helm: cluster::helm_path(helm), binary, preset: None };
        ensure!(release.helm.is_file(), "unsupported Helm version {helm}: use 3 or 4");
        let strict = "pod-security.kubernetes.io/enforce=restricted";
        step::run("create the namespace", silent(&mut kubectl(&["create", "namespace", NAMESPACE])))?;
        step::run(
            "restrict the namespace",
            silent(&mut kubectl(&["label", "namespace", NAMESPACE, strict])),
        )?;
        std::fs::write(release.values_file(), format!("{values:#}\n"))?;
        Ok(release)
    }

    /// Prepares an installation of `values-demo.yaml`, which needs only a namespace.
    pub fn trial(binary: &Path, folder: &Path, helm: u8, values: &serde_json::Value) -> anyhow::Result<Self> {
        let preset = Some(step::repo_root().join("helm/holdfast/values-demo.yaml"));
        Ok(Self { preset, ..Self::new(binary, folder, helm, values)? })
    }

    /// Creates what an installation needs: the namespace, Cassandra, the Secrets and the values.
    /// `sessions_and_agents` holds the number of sessions and the number of agents.
    pub fn prepare(
        binary: &Path,
        folder: &Path,
        helm: u8,
        sessions_and_agents: (u32, u32),
    ) -> anyhow::Result<Self> {
        let release = Self::new(binary, folder, helm, &values())?;
        Store { nodes: "1".to_owned(), namespace: NAMESPACE.to_owned() }.up()?;
        taint()?;
        release.create_reports_claim()?;
        release.create_secrets(sessions_and_agents)?;
        Ok(release)
    }

    fn values_file(&self) -> PathBuf {
        self.folder.join("values.json")
    }

    fn create_reports_claim(&self) -> anyhow::Result<()> {
        let claim = json!({
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": REPORTS_VOLUME_CLAIM},
            "spec": {
                "accessModes": ["ReadWriteOnce"], "storageClassName": "network",
                "resources": {"requests": {"storage": "1Gi"}},
            },
        });
        let file = self.folder.join("reports.json");
        std::fs::write(&file, claim.to_string())?;
        let mut create = kubectl(&["--namespace", NAMESPACE, "create", "--filename"]);
        step::run("create the volume claim for drill reports", silent(create.arg(file))).map(drop)
    }

    fn create_secrets(&self, (sessions, agents): (u32, u32)) -> anyhow::Result<()> {
        let binary = &self.binary;
        let file = self.folder.join("center.toml");
        center::write(binary, &file, sessions, agents)?;
        let (product_key, hash) = key::generate(binary)?;
        std::fs::write(self.folder.join("product-key"), product_key)?;
        let center = std::fs::read_to_string(&file)?
            + &canary_center(binary)?
            + &product::configuration(&hash, provider_address()?);
        let channel = self.folder.join("channel-secret");
        std::fs::write(&channel, product::CHANNEL_SECRET)?;
        create_secret("holdfast-secrets", &[(product::SECRET_NAME, &channel)])?;
        let key = self.folder.join("key");
        let password = self.folder.join("password");
        std::fs::write(&key, key::write_with_admin_key(binary, center, &file)?)?;
        std::fs::write(&password, center::PASSWORD)?;
        create_secret("holdfast-center", &[("center.toml", &file)])?;
        create_secret("holdfast-drill", &[("key", &key), ("password", &password)])?;
        let agents_file = self.folder.join("agents");
        let each = |number| format!("{}{number} {}\n", center::AGENT_PREFIX, center::PASSWORD);
        std::fs::write(&agents_file, (1..=agents).map(each).collect::<String>())?;
        create_secret("holdfast-agents", &[("agents", &agents_file)])?;
        let edge_secret = self.folder.join("edge");
        std::fs::write(&edge_secret, EDGE_SECRET)?;
        create_secret("holdfast-edge", &[("secret", &edge_secret)])?;
        // In a multi-site cluster, nodes verify peer certificates against the Service's short name, so
        // include that name too.
        let peers = format!("{RELEASE_NAME}-peers");
        self.create_tls_secret("peer", &[&format!("{peers}.{NAMESPACE}.svc.cluster.local"), &peers])?;
        self.create_tls_secret("edge-peer", &["edge"])
    }

    fn create_tls_secret(&self, of: &str, names: &[&str]) -> anyhow::Result<()> {
        let files = tls::ensure_for(&self.folder.join("tls"), of, names)?;
        let entries = [("ca.crt", &files.ca), ("tls.crt", &files.certificate), ("tls.key", &files.key)];
        create_secret(&format!("holdfast-{of}"), &entries.map(|(key, file)| (key, file.as_path())))
    }

    /// Fails if the cluster was bootstrapped more than once on this store.
    pub fn check_single_bootstrap(&self) -> anyhow::Result<()> {
        self.check_first_generation("ops")
    }

    /// Fails if the nodes behind the Service `ops` report that the cluster was bootstrapped more than once.
    pub fn check_first_generation(&self, ops: &str) -> anyhow::Result<()> {
        let mut command = cluster::command_in_network(&self.binary)?;
        command
            .args(["cluster", "status", "--ops", &service_url(ops)?])
            .arg("--key-file")
            .arg(self.folder.join("key"));
        let output = command.output()?;
        ensure!(output.status.success(), "cluster status: {}", String::from_utf8_lossy(&output.stderr));
        let output = String::from_utf8_lossy(&output.stdout).into_owned();
        ensure!(output.starts_with("generation 1,"), "the cluster was bootstrapped again: {output}");
        Ok(())
    }

    /// Runs the checks of [`product`] in the cluster's network. `conversations` is the number of
    /// conversations in which the earlier runs of `holdfast load` sent messages.
    pub fn check_product(&self, conversations: u32) -> anyhow::Result<Duration> {
        // `/proc/PID/exe` refers to the running xtask binary even after a rebuild has replaced the file.
        let mut check = cluster::command_in_network(Path::new(&format!("/proc/{}/exe", std::process::id())))?;
        check.args([
            "k8s",
            "check-product",
            "--public",
            &service_address("public")?,
            "--staff",
            &service_address("staff")?,
        ]);
        check.args([
            "--provider",
            &provider_address()?.to_string(),
            "--conversations",
            &conversations.to_string(),
        ]);
        step::run("check the features", check.arg("--key-file").arg(self.folder.join("product-key")))
    }

    fn helm(&self, arguments: &[&str]) -> Command {
        let mut helm = Command::new(&self.helm);
        helm.args(["--kubeconfig"]).arg(kubeconfig()).args(["--namespace", NAMESPACE]).args(arguments);
        helm.stdin(Stdio::null());
        helm
    }

    /// A `helm install` or `helm upgrade` of the chart with the test's values.
    fn helm_command(&self, action: &str, name: &str) -> Command {
        let mut helm = self.helm(&[action, name, "--wait", "--timeout", HELM_TIMEOUT]);
        helm.arg(step::repo_root().join("helm/holdfast"));
        for file in self.preset.iter().chain([&self.values_file()]) {
            helm.arg("--values").arg(file);
        }
        helm
    }

    /// Installs a release with additional values, and returns the time until its nodes were ready.
    pub fn install_as(&self, name: &str, values: &serde_json::Value) -> anyhow::Result<Duration> {
        let file = self.folder.join(format!("values-{name}.json"));
        std::fs::write(&file, format!("{values:#}\n"))?;
        let mut helm = self.helm_command("install", name);
        step::run(&format!("helm install {name}"), silent(helm.arg("--values").arg(file)))
    }

    pub fn test(&self) -> anyhow::Result<Duration> {
        step::run("helm test", silent(&mut self.helm(&["test", RELEASE_NAME, "--timeout", HELM_TIMEOUT])))
    }

    /// Runs `helm upgrade` with these `--set` arguments.
    pub fn upgrade(&self, set: &[String]) -> anyhow::Result<()> {
        let mut helm = self.helm_command("upgrade", RELEASE_NAME);
        helm.args(set.iter().flat_map(|value| ["--set", value]));
        step::run(format!("helm upgrade {}", set.join(" ")).trim_end(), silent(&mut helm)).map(drop)
    }

    pub fn rollback(&self) -> anyhow::Result<()> {
        let mut helm = self.helm(&["rollback", RELEASE_NAME, "--wait", "--timeout", HELM_TIMEOUT]);
        step::run("helm rollback", silent(&mut helm)).map(drop)
    }

    /// Uninstalls the release, and removes the namespace with its volumes.
    pub fn uninstall(&self) -> anyhow::Result<()> {
        let mut helm = self.helm(&["uninstall", RELEASE_NAME, "--wait", "--timeout", HELM_TIMEOUT]);
        step::run("helm uninstall", silent(&mut helm))?;
        step::run(
            "remove the taint",
            silent(&mut kubectl(&["taint", "nodes", "--all", &format!("{TAINT_KEY}-")])),
        )?;
        remove_namespace()
    }
}

pub fn remove_namespace() -> anyhow::Result<()> {
    let mut delete = kubectl(&["delete", "namespace", NAMESPACE, "--ignore-not-found", "--timeout=120s"]);
    step::run("remove the namespace if it exists", silent(&mut delete)).map(drop)
}

fn taint() -> anyhow::Result<()> {
    let mut taint =
        kubectl(&["taint", "nodes", "--all", "--overwrite", &format!("{TAINT_KEY}=chat:NoSchedule")]);
    step::run("taint every machine", silent(&mut taint)).map(drop)
}

fn silent(command: &mut Command) -> &mut Command {
    command.stdout(Stdio::null())
}

fn create_secret(name: &str, entries: &[(&str, &Path)]) -> anyhow::Result<()> {
    let mut create = kubectl(&["--namespace", NAMESPACE, "create", "secret", "generic", name]);
    for (key, file) in entries {
        create.arg(format!("--from-file={key}={}", file.display()));
    }
    step::run(&format!("create the Secret {name}"), silent(&mut create)).map(drop)
}

/// Returns the URL of a Service. The URL contains an IP address, because DNS is unreliable during the test: a
/// failed machine may take half of the DNS servers with it.
pub fn service_url(listener: &str) -> anyhow::Result<String> {
    Ok(format!("http://{}", service_address(listener)?))
}

fn service_address(listener: &str) -> anyhow::Result<String> {
    let service = format!("{RELEASE_NAME}-{listener}");
    let output_format = "jsonpath={.spec.clusterIP}:{.spec.ports[0].port}";
    let output = kubectl(&["--namespace", NAMESPACE, "get", "service", &service, "--output", output_format])
        .output()?;
    ensure!(output.status.success(), "there is no Service {service}");
    String::from_utf8(output.stdout).context("no address")
}

fn provider_address() -> anyhow::Result<SocketAddr> {
    Ok(SocketAddr::new(OUTSIDE_MACHINE_IP.parse()?, PROVIDER_PORT))
}

/// The Helm values of a typical installation with an existing Cassandra.
fn values() -> serde_json::Value {
    json!({
        "image": {"repository": "localhost/holdfast", "tag": "dev", "pullPolicy": "Never"},
        "store": "cassandra",
        "tolerations": [{"key": TAINT_KEY, "operator": "Exists"}],
        "podSecurityContext": {"runAsUser": OPENSHIFT_USER_ID, "runAsGroup": 0, "fsGroup": OPENSHIFT_USER_ID},
        "cassandra": {
            "contactPoints": ["cassandra"], "datacenter": "datacenter1", "replication": "datacenter1:1",
        },
        "settings": {"store": {"cassandra": {"allow_unsynced_commitlog": true}}},
        "center": {"secretName": "holdfast-center"},
        "secrets": {"secretName": "holdfast-secrets"},
        "publicUrl": "https://chat.example.com",
        "tls": {
            "peer": {
                "from": "secret", "secretName": "holdfast-peer", "edgeSecretName": "holdfast-edge-peer",
            },
        },
        // A network volume follows its pod to another machine.
        "nodes": {
            "persistence": {"size": "1Gi", "storageClass": "network"},
            // The resource requests are small because all machines share one host.
            "resources": {"requests": {"cpu": "50m", "memory": "64Mi"}, "limits": {"memory": "1Gi"}},
        },
        "edges": {
            "enabled": true, "secretName": "holdfast-edge",
            "resources": {"requests": {"cpu": "50m", "memory": "64Mi"}, "limits": {"memory": "512Mi"}},
        },
        "drill": {
            "enabled": true, "secretName": "holdfast-drill", "scenarios": ["kill", "freeze", "cut-peers"],
            "most": DRILL_PAUSE_MS_MAX, "reports": {"existingClaim": REPORTS_VOLUME_CLAIM},
        },
        // The test starts the backup manually. The container below replaces Medusa, the Cassandra backup
        // tool.
        "backup": {
            "enabled": true, "secretName": "holdfast-drill", "schedule": "0 0 29 2 *",
            "container": {"image": "localhost/holdfast:dev", "args": ["--version"]},
        },
        "tests": {"agentsSecretName": "holdfast-agents", "service": "default"},
    })
}
