//! `init --cluster`: the files of three machines that each run a node, Cassandra, HAProxy and keepalived.

pub(super) mod renewal;

use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};

use anyhow::ensure;
use clap::Args;
use rcgen::{Issuer, KeyPair};

use super::certificates::{issue_certificate, new_authority};
use super::files::{CreatedFiles, PRIVATE_MODE, PUBLIC_MODE};
use super::{ENCRYPTION_KEY_FILE, SECRET_DIRECTORY, STORE_KEY_FILE, encryption_text, secrets, shell_quote};
use crate::cli::UsageError;

/// A node's directory of settings, below a machine's folder.
const SETTINGS_DIRECTORY: &str = "etc/holdfast";
/// No machine needs it; it signs renewed certificates.
const CA_KEY_FILE: &str = "ca.key";
/// The lifetime of every certificate except the CA's. They expire together, so the alert on a node's
/// certificate also covers Cassandra's.
const CERTIFICATE_DAYS: u32 = 730;
/// Its path below `etc`.
const HAPROXY_CERTIFICATE_PATH: &str = "haproxy/holdfast.pem";
/// The API key of the backup and repair timers, which run as the user `cassandra`.
const MAINTENANCE_KEY_FILE: &str = "maintenance.key";
/// The folder for the Prometheus server, which is not one of the three machines.
const PROMETHEUS_FOLDER: &str = "prometheus";
/// The longest name of a network interface on Linux.
const INTERFACE_NAME_BYTES_MAX: usize = 15;

/// The path below `etc`, the mode and the template of each file that has one.
const TEMPLATES: [(&str, u32, &str); 11] = [
    ("holdfast-cassandra/cassandra.yaml", PRIVATE_MODE, include_str!("cassandra.yaml")),
    ("holdfast-cassandra/setup.cql", PRIVATE_MODE, include_str!("setup.cql")),
    ("apt/sources.list.d/cassandra.sources", PUBLIC_MODE, include_str!("cassandra.sources")),
    ("haproxy/holdfast.cfg", PUBLIC_MODE, include_str!("haproxy.cfg")),
    ("keepalived/keepalived.conf", PUBLIC_MODE, include_str!("keepalived.conf")),
    ("systemd/system/cassandra.service", PUBLIC_MODE, include_str!("cassandra.service")),
    ("systemd/system/haproxy.service.d/holdfast.conf", PUBLIC_MODE, include_str!("haproxy.conf")),
    ("systemd/system/holdfast-backup.service", PUBLIC_MODE, include_str!("holdfast-backup.service")),
    ("systemd/system/holdfast-backup.timer", PUBLIC_MODE, include_str!("holdfast-backup.timer")),
    ("systemd/system/holdfast-repair.service", PUBLIC_MODE, include_str!("holdfast-repair.service")),
    ("systemd/system/holdfast-repair.timer", PUBLIC_MODE, include_str!("holdfast-repair.timer")),
];

/// The path below [`PROMETHEUS_FOLDER`] and the template of each file there.
const PROMETHEUS_TEMPLATES: [(&str, &str); 4] = [
    ("prometheus.yml", include_str!("prometheus.yml")),
    ("holdfast/alerts.yaml", include_str!("../../../../../helm/holdfast/rules/alerts.yaml")),
    ("holdfast/machines.yaml", include_str!("../../../../../helm/holdfast/rules/machines.yaml")),
    ("holdfast/objectives.yaml", include_str!("../../../../../helm/holdfast/rules/objectives.yaml")),
];

/// The options of `init` for a cluster.
#[derive(Debug, Args)]
pub(super) struct Options {
    /// Write a folder for each of three machines, given by their IPv4 addresses
    #[arg(long, value_name = "A,B,C", value_parser = parse_machines, requires_all = ["address", "interface"])]
    cluster: Option<[Ipv4Addr; 3]>,
    /// With --cluster: a free address in the machines' subnet, to which clients connect
    #[arg(long, value_name = "IP", value_parser = parse_address, requires = "cluster")]
    address: Option<Ipv4Addr>,
    /// With --cluster: the machines' network interface, as `ip address` shows it; one name, or three
    #[arg(long, value_name = "NAME", value_parser = parse_interfaces, requires = "cluster")]
    interface: Option<[String; 3]>,
}

fn parse_address(typed: &str) -> Result<Ipv4Addr, String> {
    let typed = typed.trim();
    let ip: Ipv4Addr = typed.parse().map_err(|_| {
        format!("`{typed}` must be an IPv4 address such as 10.0.0.1, without a port or a prefix length")
    })?;
    if ip.is_loopback() || ip.is_unspecified() || ip.is_multicast() || ip.is_broadcast() {
        return Err(format!("{ip} must be an address at which other machines can reach one machine"));
    }
    Ok(ip)
}

fn parse_machines(typed: &str) -> Result<[Ipv4Addr; 3], String> {
    let all = typed.split(',').map(parse_address).collect::<Result<Vec<_>, _>>()?;
    match all[..] {
        [a, b, c] if a != b && b != c && a != c => Ok([a, b, c]),
        [_, _, _] => Err("the three addresses must differ".to_owned()),
        _ => Err(format!("expected three addresses, separated by commas, but found {}", all.len())),
    }
}

fn parse_interfaces(typed: &str) -> Result<[String; 3], &'static str> {
    let is_name = |name: &&str| {
        (1..=INTERFACE_NAME_BYTES_MAX).contains(&name.len())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
    };
    let names: Vec<_> = typed.split(',').map(str::trim).collect();
    match names[..] {
        _ if !names.iter().all(is_name) => Err("expected an interface name such as eth0 or ens18"),
        [name] => Ok([name; 3].map(str::to_owned)),
        [a, b, c] => Ok([a, b, c].map(str::to_owned)),
        _ => Err("expected one name for all machines, or three names"),
    }
}

impl Options {
    pub(super) fn cluster(&self) -> anyhow::Result<Option<Cluster>> {
        let (Some(machines), Some(shared_address), Some(interfaces)) =
            (self.cluster, self.address, &self.interface)
        else {
            return Ok(None);
        };
        ensure!(
            !machines.contains(&shared_address),
            UsageError(format!(
                "--address {shared_address} belongs to a machine; choose a fourth, free address"
            ))
        );
        Ok(Some(Cluster { machines, shared_address, interfaces: interfaces.clone() }))
    }
}

/// Three machines and the address that they share.
pub(super) struct Cluster {
    machines: [Ipv4Addr; 3],
    shared_address: Ipv4Addr,
    interfaces: [String; 3],
}

impl Cluster {
    pub(super) fn output_names(&self) -> Vec<String> {
        let others = [CA_KEY_FILE, PROMETHEUS_FOLDER].map(str::to_owned);
        self.machines.iter().map(Ipv4Addr::to_string).chain(others).collect()
    }

    /// Writes the folders. `common` has the names and texts of the files that a single node also has.
    pub(super) fn write(
        &self,
        directory: &Path,
        mut common: Vec<(PathBuf, String)>,
        encrypt: bool,
    ) -> anyhow::Result<()> {
        let passwords =
            [("%PASSWORD%", secrets::random_hex()?), ("%SUPERUSER_PASSWORD%", secrets::random_hex()?)];
        let authority = new_authority()?;
        common.push(("ca.pem".into(), authority.pem()));
        common.push(("cassandra.password".into(), format!("{}\n", passwords[0].1)));
        let accounts_key = Path::new(SECRET_DIRECTORY).join(ENCRYPTION_KEY_FILE);
        for name in ["cluster.secret".into(), "drill.password".into(), accounts_key] {
            common.push((name, format!("{}\n", secrets::random_hex()?)));
        }
        let mut settings = include_str!("holdfast.toml").to_owned();
        if encrypt {
            settings += &encryption_text(&Path::new("/").join(SETTINGS_DIRECTORY).join(STORE_KEY_FILE));
        }
        let haproxy_pem = haproxy_certificate(self.shared_address, &authority)?;

        let mut files = CreatedFiles::default();
        for (index, machine) in self.machines.into_iter().enumerate() {
            let folder = directory.join(machine.to_string());
            let (etc, settings_dir) = (folder.join("etc"), folder.join(SETTINGS_DIRECTORY));
            let values: Vec<_> = self.template_values(index).into_iter().chain(passwords.clone()).collect();
            for private in [
                &folder,
                &settings_dir,
                &settings_dir.join(SECRET_DIRECTORY),
                &etc.join("holdfast-cassandra"),
            ] {
                files.create_private_dir(private)?;
            }
            files.write_new(&settings_dir.join("holdfast.toml"), PRIVATE_MODE, &fill(&settings, &values))?;
            for (name, text) in &common {
                files.write_new(&settings_dir.join(name), PRIVATE_MODE, text)?;
            }
            for (path, mode, template) in TEMPLATES {
                files.write_new(&etc.join(path), mode, &fill(template, &values))?;
            }
            for (path, text) in machine_certificates(machine, &authority)? {
                files.write_new(&etc.join(path), PRIVATE_MODE, &text)?;
            }
            files.write_new(&etc.join(HAPROXY_CERTIFICATE_PATH), PRIVATE_MODE, &haproxy_pem)?;
            files.write_new(&etc.join("haproxy/holdfast-ca.pem"), PUBLIC_MODE, &authority.pem())?;
        }
        let prometheus = directory.join(PROMETHEUS_FOLDER);
        for (path, template) in PROMETHEUS_TEMPLATES {
            files.write_new(
                &prometheus.join(path),
                PUBLIC_MODE,
                &fill(template, &self.template_values(0)),
            )?;
        }
        files.write_new(&prometheus.join("holdfast/ca.pem"), PUBLIC_MODE, &authority.pem())?;
        files.write_new(&directory.join(CA_KEY_FILE), PRIVATE_MODE, &authority.key().serialize_pem())?;
        files.keep();
        Ok(())
    }

    fn template_values(&self, index: usize) -> [(&'static str, String); 13] {
        let machine = |index: usize| self.machines[index % 3].to_string();
        [
            ("%A%", machine(0)),
            ("%B%", machine(1)),
            ("%C%", machine(2)),
            ("%SELF%", machine(index)),
            ("%NEXT%", machine(index + 1)),
            ("%PREVIOUS%", machine(index + 2)),
            ("%NUMBER%", (index + 1).to_string()),
            ("%ADDRESS%", self.shared_address.to_string()),
            ("%INTERFACE%", self.interfaces[index].clone()),
            ("%ROUTER_ID%", self.shared_address.octets()[3].max(1).to_string()),
            // Distant priorities keep two machines from taking the address at the same moment.
            ("%PRIORITY%", ["200", "125", "50"][index].to_owned()),
            ("%BACKUP_HOUR%", ["01", "03", "05"][index].to_owned()),
            ("%REPAIR_DAY%", ["Tue", "Thu", "Sat"][index].to_owned()),
        ]
    }

    pub(super) fn print_next_steps(&self, directory: &Path, admin: &str) {
        println!("Created a folder for each machine. Copy it there, and install it as root:\n");
        for machine in self.machines {
            println!("  {}", shell_quote(&directory.join(machine.to_string())));
        }
        println!(
            "\nThe files for your Prometheus are in {}.",
            shell_quote(&directory.join(PROMETHEUS_FOLDER))
        );
        println!("The steps are in the manual: docs/runbook/three-machines.md");
        println!("Then open https://{}:8443/admin and sign in as {admin}.", self.shared_address);
        println!(
            "The folders have all keys and passwords. Keep a copy of them and of {CA_KEY_FILE} in a safe"
        );
        println!("place, apart from the backups: a restore on new machines needs them.");
        println!(
            "The certificates expire in {CERTIFICATE_DAYS} days. `holdfast renew-certificates` renews them."
        );
    }
}

/// Adds a new key for the timers to the configuration, and returns the name and text of its file.
pub(super) fn add_maintenance_key(center: &mut String) -> anyhow::Result<(PathBuf, String)> {
    let (key, hash) = secrets::new_key()?;
    let table = format!(
        "\n# The API key in {MAINTENANCE_KEY_FILE}, for the backup and repair timers.\n\
         [key.maintenance]\nkey_sha256 = \"{hash}\"\nroles = [\"maintenance\"]\n"
    );
    center.push_str(&table);
    Ok((MAINTENANCE_KEY_FILE.into(), format!("{key}\n")))
}

fn fill(template: &str, values: &[(&str, String)]) -> String {
    values.iter().fold(template.to_owned(), |text, (name, value)| text.replace(name, value))
}

/// New keys and certificates for a machine's node and Cassandra server, by their paths below `etc`.
fn machine_certificates(
    machine: Ipv4Addr,
    issuer: &Issuer<'_, KeyPair>,
) -> anyhow::Result<[(&'static str, String); 3]> {
    let names = [machine.to_string()];
    let (node_key, node) = issue_certificate(&names, issuer, CERTIFICATE_DAYS)?;
    let (cassandra_key, cassandra) = issue_certificate(&names, issuer, CERTIFICATE_DAYS)?;
    Ok([
        ("holdfast/peer.key", node_key),
        ("holdfast/peer.pem", node),
        ("holdfast-cassandra/server.pem", cassandra_key + &cassandra),
    ])
}

/// The certificate and key that HAProxy uses until the operator installs their own.
fn haproxy_certificate(address: Ipv4Addr, issuer: &Issuer<'_, KeyPair>) -> anyhow::Result<String> {
    let (key, certificate) = issue_certificate(&[address.to_string()], issuer, CERTIFICATE_DAYS)?;
    Ok(certificate + &key)
}
