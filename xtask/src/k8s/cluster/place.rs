//! The fixed paths, names and addresses of the cluster. A host runs at most one cluster.

use std::path::{Path, PathBuf};

/// The directory for the cluster's state. All Git checkouts share this directory. The path is short because
/// Unix socket paths have a length limit.
const FOLDER: &str = "/var/lib/holdfast-k8s";

/// The host's loopback port that is forwarded to the API server.
pub const API_PORT: u16 = 16443;
/// The address of the control plane.
pub const CONTROL: &str = "10.89.0.1";
/// The address of the `outside` machine, which runs clients and is not a Kubernetes node.
pub const OUTSIDE: &str = "10.89.0.2";
/// The API server's Service address, which pods use.
pub const KUBERNETES: &str = "10.96.0.1";

pub fn folder() -> &'static Path {
    Path::new(FOLDER)
}

/// The log file of a program or machine.
pub fn log(name: &str) -> PathBuf {
    folder().join("log").join(format!("{name}.log"))
}

/// The admin's kubeconfig, for use on the host.
pub fn kubeconfig() -> PathBuf {
    folder().join("pki/admin.json")
}

/// The network namespace of a machine.
pub fn namespace(machine: &str) -> String {
    format!("holdfast-{machine}")
}

/// The name of a node.
pub fn name(node: u8) -> String {
    format!("n{node}")
}

/// The address of a node.
pub fn address(node: u8) -> String {
    format!("10.89.0.{}", 10 + node)
}

/// The address range of a node's pods.
pub fn pods(node: u8) -> String {
    format!("10.244.{node}.0/24")
}
