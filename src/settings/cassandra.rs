//! The settings of the connection to Apache Cassandra, and their validation.

use std::path::{Path, PathBuf};

use holdfast_base::limits;
use serde::{Deserialize, Serialize};

use super::addresses::AddressList;
use super::validate::{Problem, require_file};
use super::{Settings, StoreKind};

/// `[store.cassandra]`, which is used only with `store.kind = "cassandra"`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Cassandra {
    /// The servers to contact first. The driver discovers the other servers.
    #[serde(default, skip_serializing_if = "AddressList::is_empty")]
    pub contact_points: AddressList<9042>,
    /// The keyspace of all tables.
    pub keyspace: String,
    /// The only datacenter that receives requests.
    pub datacenter: Option<String>,
    /// The rack whose servers coordinate this node's requests. If the cluster spans sites, the default is
    /// `node.zone`.
    pub rack: Option<String>,
    /// The role to authenticate as. If no role is set, the node does not authenticate.
    pub username: Option<String>,
    /// File that holds the password.
    pub password_file: Option<PathBuf>,
    /// The CA certificates for verifying the servers. Setting this path enables TLS.
    pub tls_ca: Option<PathBuf>,
    /// This node's client certificate.
    pub tls_certificate: Option<PathBuf>,
    /// The private key of `tls_certificate`.
    pub tls_key: Option<PathBuf>,
    /// Whether a server's certificate must match the server's address.
    pub tls_verify_host: bool,
    /// Whether to run on servers that may acknowledge a write before it is on disk.
    pub allow_unsynced_commitlog: bool,
    /// Connections to each server.
    pub connections: usize,
    /// The minimum interval between write requests, in milliseconds.
    pub write_pace_ms: u64,
    /// The minimum interval between fence checks, in milliseconds.
    pub look_pace_ms: u64,
    /// The maximum number of concurrent fence checks.
    pub looks_in_flight: usize,
    /// The minimum delay in milliseconds before an unanswered request is also sent to a second server.
    pub speculative_ms: u64,
    /// The request timeout, in milliseconds.
    pub timeout_ms: u64,
}

impl Default for Cassandra {
    fn default() -> Self {
        Self {
            contact_points: AddressList::default(),
            keyspace: "holdfast".into(),
            datacenter: None,
            rack: None,
            username: None,
            password_file: None,
            tls_ca: None,
            tls_certificate: None,
            tls_key: None,
            tls_verify_host: true,
            allow_unsynced_commitlog: false,
            connections: holdfast_base::limits::CASSANDRA_CONNECTIONS_PER_NODE,
            write_pace_ms: 0,
            look_pace_ms: 0,
            looks_in_flight: limits::FENCE_CHECKS_IN_FLIGHT,
            speculative_ms: 60,
            timeout_ms: 2_000,
        }
    }
}

/// Whether `name` is a valid keyspace name. The name is inserted into statements unquoted, so it must be a
/// plain identifier.
fn is_keyspace(name: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
    (1..=48).contains(&name.len())
        && name.chars().all(is_allowed)
        && name.starts_with(|c: char| c.is_ascii_lowercase())
        && !name.starts_with("system")
}

pub(super) fn check(settings: &Settings, problems: &mut Vec<Problem>) {
    let cassandra = &settings.store.cassandra;
    check_contact_points(settings, problems);
    if !is_keyspace(&cassandra.keyspace) {
        problems.push((
            "store.cassandra.keyspace",
            format!("{:?} is not a valid keyspace name", cassandra.keyspace),
        ));
    }
    if cassandra.datacenter.as_deref().is_some_and(|name| name.is_empty() || name.len() > 128) {
        problems.push(("store.cassandra.datacenter", "is not a valid datacenter name".to_owned()));
    }
    if cassandra.rack.as_deref().is_some_and(|name| name.is_empty() || name.len() > 128) {
        problems.push(("store.cassandra.rack", "is not a valid rack name".to_owned()));
    }
    check_credentials(settings, problems);
    check_tls(cassandra, problems);
    check_ranges(cassandra, problems);
}

fn check_contact_points(settings: &Settings, problems: &mut Vec<Problem>) {
    let key = "store.cassandra.contact_points";
    let cassandra = &settings.store.cassandra;
    for point in cassandra.contact_points.0.iter().filter(|point| !super::addresses::is_host_port(point)) {
        problems.push((key, format!("{point:?} is not a valid address")));
    }
    if settings.store.kind != StoreKind::Cassandra {
        return;
    }
    if cassandra.contact_points.is_empty() {
        problems.push((key, "is missing, but store.kind is \"cassandra\"".to_owned()));
    }
    if cassandra.datacenter.is_none() {
        let message =
            "is missing: quorums in different datacenters do not overlap, so all nodes must use the same one";
        problems.push(("store.cassandra.datacenter", message.to_owned()));
    }
}

fn check_credentials(settings: &Settings, problems: &mut Vec<Problem>) {
    match (&settings.store.cassandra.username, &settings.cassandra_password) {
        (Some(_), None) => {
            let message =
                "is missing, and HOLDFAST_STORE__CASSANDRA__PASSWORD is not set, but a user name is";
            problems.push(("store.cassandra.password_file", message.to_owned()));
        }
        (None, Some(_)) => {
            problems.push(("store.cassandra.username", "is missing, but a password is set".to_owned()));
        }
        (None, None) | (Some(_), Some(_)) => {}
    }
}

fn check_tls(cassandra: &Cassandra, problems: &mut Vec<Problem>) {
    let ca = "store.cassandra.tls_ca";
    let certificate = "store.cassandra.tls_certificate";
    let key = "store.cassandra.tls_key";
    let files =
        [(ca, &cassandra.tls_ca), (certificate, &cassandra.tls_certificate), (key, &cassandra.tls_key)];
    for (key, file) in files {
        if let Some(file) = file.as_deref().map(Path::new) {
            require_file(key, file, problems);
        }
    }
    match (&cassandra.tls_certificate, &cassandra.tls_key) {
        (Some(_), None) => problems.push((key, "is missing, but the certificate is set".to_owned())),
        (None, Some(_)) => problems.push((certificate, "is missing, but the key is set".to_owned())),
        (Some(_), Some(_)) if cassandra.tls_ca.is_none() => {
            problems.push((ca, "is missing, but a certificate is set: tls_ca enables TLS".to_owned()));
        }
        _ => {}
    }
}

fn check_ranges(cassandra: &Cassandra, problems: &mut Vec<Problem>) {
    let count = |number: usize| u64::try_from(number).unwrap_or(u64::MAX);
    let checks = [
        ("store.cassandra.connections", count(cassandra.connections), 1..=64),
        ("store.cassandra.write_pace_ms", cassandra.write_pace_ms, 0..=100),
        ("store.cassandra.look_pace_ms", cassandra.look_pace_ms, 0..=1_000),
        (
            "store.cassandra.looks_in_flight",
            count(cassandra.looks_in_flight),
            1..=count(limits::FENCE_CHECKS_IN_FLIGHT_MAX),
        ),
        ("store.cassandra.speculative_ms", cassandra.speculative_ms, 1..=10_000),
        ("store.cassandra.timeout_ms", cassandra.timeout_ms, 100..=60_000),
    ];
    for (key, value, range) in checks {
        if !range.contains(&value) {
            problems.push((key, format!("{value} is out of range")));
        }
    }
}
