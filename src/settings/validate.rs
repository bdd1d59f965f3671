//! Validates the settings, individually and in combination. The only I/O is checking that files exist.

use std::path::Path;

use secrecy::ExposeSecret;
use tracing_subscriber::EnvFilter;

use super::addresses::is_host_port;
use super::{
    BootstrapPolicy, ListenerConfig, Role, Settings, StoreKind, cassandra, export, files, role, search,
};

/// A key and its error message.
pub(super) type Problem = (&'static str, String);

/// Returns all problems, not only the first.
pub fn check(settings: &Settings) -> Vec<Problem> {
    let mut problems = Vec::new();
    check_names(settings, &mut problems);
    check_ranges(settings, &mut problems);
    check_listeners(settings, &mut problems);
    check_secrets(settings, &mut problems);
    check_public_url(settings, &mut problems);
    // An edge rejects store settings altogether, in `role`.
    if settings.node.role == Role::Node {
        cassandra::check(settings, &mut problems);
        files::check(settings, &mut problems);
        problems.extend(settings.encryption.problems());
        search::check(settings, &mut problems);
        export::check(settings, &mut problems);
        export::check_decision_log(settings, &mut problems);
    }
    check_cluster(settings, &mut problems);
    role::check(settings, &mut problems);
    problems
}

fn check_cluster(settings: &Settings, problems: &mut Vec<Problem>) {
    for seed in settings.cluster.join.0.iter().filter(|seed| !is_host_port(seed)) {
        problems.push(("cluster.join", format!("{seed:?} is not a valid address")));
    }
    let is_node = settings.node.role == Role::Node;
    if is_node && !settings.cluster.join.is_empty() && settings.store.kind == StoreKind::Embedded {
        problems.push((
            "cluster.join",
            "is set, but the embedded store supports only one node: set store.kind".to_owned(),
        ));
    }
    if is_node && settings.cluster.found == BootstrapPolicy::Once && settings.cluster.join.is_empty() {
        let message = "is missing, but cluster.found is once: list the nodes that bootstrap the cluster, including this one";
        problems.push(("cluster.join", message.to_owned()));
    }
    if !matches!(settings.cluster.voters, 1 | 3 | 5) {
        problems.push(("cluster.voters", format!("{} is not 1, 3 or 5", settings.cluster.voters)));
    }
    for voter in settings.cluster.electorate.iter().filter(|voter| !is_valid_name(voter)) {
        problems.push(("cluster.electorate", format!("{voter:?} is not a valid node name")));
    }
    if settings.cluster.advertise.as_deref().is_some_and(|address| !is_host_port(address)) {
        problems.push(("cluster.advertise", "is not a valid address".to_owned()));
    }
    if let Some(round_trip) = settings.cluster.round_trip.filter(|millis| !(1..=100).contains(&millis.0)) {
        problems.push(("cluster.round_trip", format!("{round_trip} is out of range")));
    }
    if is_node && settings.site() == Some("") {
        problems.push((
            "node.zone",
            "is missing, but cluster.round_trip is set: name this node's site".to_owned(),
        ));
    }
    check_peer_tls(&settings.listen.peer, problems);
    if settings.node.zone.len() > 64 {
        problems.push(("node.zone", "is longer than 64 characters".to_owned()));
    }
}

/// Nodes authenticate each other, so a certificate requires a CA and vice versa.
fn check_peer_tls(peer: &ListenerConfig, problems: &mut Vec<Problem>) {
    let ca = "listen.peer.tls_ca";
    let name = "listen.peer.tls_name";
    match (&peer.tls_ca, &peer.tls_certificate) {
        (Some(file), Some(_)) => require_file(ca, file, problems),
        (Some(_), None) => {
            let message = "is missing, but tls_ca is set: each node must present a certificate";
            problems.push(("listen.peer.tls_certificate", message.to_owned()));
        }
        (None, Some(_)) => {
            problems.push((ca, "is missing: nodes need a CA to verify each other".to_owned()));
        }
        (None, None) if peer.tls_name.is_some() => {
            problems.push((name, "is set, but the nodes have no certificates: set tls_ca".to_owned()));
        }
        (None, None) => {}
    }
    if peer.tls_name.clone().is_some_and(|name| rustls::pki_types::ServerName::try_from(name).is_err()) {
        problems.push((name, "is neither a host name nor an address".to_owned()));
    }
}

fn is_valid_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    (1..=64).contains(&text.len()) && text.chars().all(is_allowed)
}

fn check_names(settings: &Settings, problems: &mut Vec<Problem>) {
    for (key, text) in [("node.name", &settings.node.name), ("cluster.name", &settings.cluster.name)] {
        if !is_valid_name(text) {
            problems.push((key, format!("{text:?} is not a valid name")));
        }
    }
    if EnvFilter::try_new(&settings.log.level).is_err() {
        problems.push(("log.level", format!("{:?} is not a valid log level", settings.log.level)));
    }
    let endpoint = settings.traces.endpoint.as_deref().unwrap_or("http://none");
    if !endpoint.starts_with("http://") && !endpoint.starts_with("https://") {
        problems.push(("traces.endpoint", "is not a valid URL".to_owned()));
    }
}

fn check_ranges(settings: &Settings, problems: &mut Vec<Problem>) {
    let checks = [
        ("node.threads", settings.node.threads <= 1024, settings.node.threads.to_string()),
        ("store.cache", settings.store.cache.0 >= 1 << 20, settings.store.cache.to_string()),
        ("store.reserve", settings.store.reserve.0 >= 16 << 20, settings.store.reserve.to_string()),
        ("traces.ratio", (0.0..=1.0).contains(&settings.traces.ratio), settings.traces.ratio.to_string()),
        (
            "stop.deadline",
            (1_000..=3_600_000).contains(&settings.stop.deadline.0),
            settings.stop.deadline.to_string(),
        ),
        ("stop.notice", settings.stop.notice < settings.stop.deadline, settings.stop.notice.to_string()),
    ];
    for (key, is_valid, value) in checks {
        if !is_valid {
            problems.push((key, format!("{value} is out of range")));
        }
    }
}

/// The keys of each listener: connections, certificate, key and address.
const LISTENER_KEYS: [[&str; 4]; 4] = [
    [
        "listen.public.connections",
        "listen.public.tls_certificate",
        "listen.public.tls_key",
        "listen.public.address",
    ],
    [
        "listen.staff.connections",
        "listen.staff.tls_certificate",
        "listen.staff.tls_key",
        "listen.staff.address",
    ],
    ["listen.ops.connections", "listen.ops.tls_certificate", "listen.ops.tls_key", "listen.ops.address"],
    ["listen.peer.connections", "listen.peer.tls_certificate", "listen.peer.tls_key", "listen.peer.address"],
];

fn check_listeners(settings: &Settings, problems: &mut Vec<Problem>) {
    let all = settings.listen.all();
    for ((_, listener), keys) in all.iter().zip(LISTENER_KEYS) {
        check_listener(listener, keys, problems);
    }
    for (index, (_, listener)) in all.iter().enumerate() {
        let earlier = all.iter().take(index).find(|(_, other)| other.address == listener.address);
        if let (Some((other, _)), true) = (earlier, listener.address.port() != 0) {
            problems.push((
                LISTENER_KEYS[index][3],
                format!("{} is already used by the {other} listener", listener.address),
            ));
        }
    }
}

fn check_listener(
    listener: &ListenerConfig,
    [connections, certificate, key, _]: [&'static str; 4],
    problems: &mut Vec<Problem>,
) {
    if !(1..=1_000_000).contains(&listener.connections) {
        problems.push((connections, format!("{} is out of range", listener.connections)));
    }
    match (&listener.tls_certificate, &listener.tls_key) {
        (Some(_), None) => problems.push((key, "is missing, but the certificate is set".to_owned())),
        (None, Some(_)) => problems.push((certificate, "is missing, but the key is set".to_owned())),
        (None, None) => {}
        (Some(certificate_file), Some(key_file)) => {
            require_file(certificate, certificate_file, problems);
            require_file(key, key_file, problems);
        }
    }
}

pub(super) fn require_file(key: &'static str, file: &Path, problems: &mut Vec<Problem>) {
    if !file.is_file() {
        problems.push((key, format!("{} is not a file", file.display())));
    }
}

fn check_public_url(settings: &Settings, problems: &mut Vec<Problem>) {
    let is_valid = |url: &str| {
        (url.starts_with("https://") || url.starts_with("http://"))
            && !url.contains(['?', '#', '@', ' '])
            && reqwest::Url::parse(url).is_ok()
    };
    if settings.messaging.public_url.as_deref().is_some_and(|url| !is_valid(url)) {
        let expected = "must be a URL without a query or credentials, such as https://chat.example.com";
        problems.push(("messaging.public_url", expected.to_owned()));
    }
}

fn check_secrets(settings: &Settings, problems: &mut Vec<Problem>) {
    if let Some(directory) = settings.secrets.directory.as_ref().filter(|directory| !directory.is_dir()) {
        problems.push(("secrets.directory", format!("{} is not a directory", directory.display())));
    }
    let short = settings.secret.as_ref().is_some_and(|secret| secret.expose_secret().chars().count() < 32);
    if short {
        problems.push(("cluster.secret_file", "the secret is shorter than 32 characters".to_owned()));
    }
}
