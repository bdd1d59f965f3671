//! A process's role, and the settings that an edge must not have. An edge must not hold a node's credentials,
//! because an attacker who compromised the edge would obtain those credentials.

use std::net::IpAddr;

use secrecy::ExposeSecret as _;
use serde::{Deserialize, Serialize};

use super::Settings;
use super::addresses::is_host_port;
use super::validate::Problem;

/// The role of a process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// A full member of the cluster.
    #[default]
    Node,
    /// A process that serves only the public listener.
    Edge,
}

/// The error for a setting that an edge must not have; `None` if an edge may have the setting.
pub(super) fn forbidden_on_edge(key: &str) -> Option<&'static str> {
    match key {
        // An edge may set `store.directory`, because the edge writes `addresses.json` there.
        "store.directory" => None,
        "cluster.secret_file" => {
            Some("is not allowed on an edge, which could then act as a node; set cluster.edge_secret_file")
        }
        "cluster.found" => Some("is not allowed on an edge, which is not a cluster member"),
        "cluster.pods" => Some("is not allowed on an edge, which does not evict nodes"),
        "cluster.voters" | "cluster.electorate" => Some("is not allowed on an edge, which does not vote"),
        "cluster.advertise" | "cluster.ip" | "listen.peer.address" | "listen.peer.connections" => {
            Some("is not allowed on an edge, which has no peer listener")
        }
        key if ["store.", "decision_log.", "encryption."].iter().any(|table| key.starts_with(table)) => {
            Some("is not allowed on an edge, which has no store")
        }
        key if key.starts_with("files.") => Some("is not allowed on an edge, which stores no files"),
        key if key.starts_with("export.") => Some("is not allowed on an edge, which writes no export"),
        key if key.starts_with("search.") => Some("is not allowed on an edge, which has no search index"),
        "admin.console" => Some("is not allowed on an edge, which has no admin console"),
        "secrets.directory" => Some("is not allowed on an edge, which receives identity keys from the nodes"),
        "messaging.public_url" => Some("is not allowed on an edge, which builds no links"),
        key if key.starts_with("listen.staff.") => {
            Some("is not allowed on an edge, which serves only customers")
        }
        _ => None,
    }
}

/// Validates the settings that concern edges.
pub(super) fn check(settings: &Settings, problems: &mut Vec<Problem>) {
    let secret = settings.edge_secret.as_ref().map(|secret| secret.expose_secret());
    if secret.is_some_and(|secret| secret.chars().count() < 32) {
        problems.push((EDGE_SECRET_KEY, "the secret is shorter than 32 characters".to_owned()));
    }
    if secret.is_some() && secret == settings.secret.as_ref().map(|secret| secret.expose_secret()) {
        problems.push((
            EDGE_SECRET_KEY,
            "must differ from the cluster secret, or an edge could act as a node".to_owned(),
        ));
    }
    if settings.node.role == Role::Edge {
        check_edge(settings, problems);
    }
    let uses_edges = secret.is_some() || settings.node.role == Role::Edge;
    if uses_edges && settings.listen.peer_tls().is_none() && !is_loopback_only(settings) {
        let message = "is missing: nodes send keys to edges, so certificates are required except on loopback";
        problems.push(("listen.peer.tls_certificate", message.to_owned()));
    }
}

const EDGE_SECRET_KEY: &str = "cluster.edge_secret_file";

fn check_edge(settings: &Settings, problems: &mut Vec<Problem>) {
    if settings.edge_secret.is_none() {
        problems
            .push((EDGE_SECRET_KEY, "is missing, and HOLDFAST_CLUSTER__EDGE_SECRET is not set".to_owned()));
    }
    if settings.cluster.join.is_empty() {
        problems
            .push(("cluster.join", "is missing: an edge needs the address of at least one node".to_owned()));
    }
}

/// Whether all traffic between nodes and edges stays on the loopback interface.
fn is_loopback_only(settings: &Settings) -> bool {
    let is_local = |point: &str| {
        let host = point.rsplit_once(':').map_or(point, |(host, _)| host);
        let host = host.trim_start_matches('[').trim_end_matches(']');
        host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
    };
    let cluster = &settings.cluster;
    match settings.node.role {
        Role::Edge => cluster.join.0.iter().filter(|point| is_host_port(point)).all(|point| is_local(point)),
        Role::Node => {
            settings.listen.peer.address.ip().is_loopback()
                && cluster.advertise.as_deref().is_none_or(is_local)
        }
    }
}
