//! The fixed paths, names and addresses of the cluster. A host runs at most one cluster.

use std::path::{Path, PathBuf};

/// The directory for the cluster's state. All Git checkouts share this directory. The path is short because
/// Unix socket paths have a length limit.
const STATE_DIR: &str = "/var/lib/holdfast-k8s";

/// The host's loopback port that is forwarded to the API server.
pub const API_PORT: u16 = 16443;
pub const CONTROL_PLANE_IP: &str = "10.89.0.1";
/// The address of the `outside` machine, which runs clients and is not a Kubernetes node.
pub const OUTSIDE_MACHINE_IP: &str = "10.89.0.2";
/// The API server's Service address, which pods use.
pub const API_SERVICE_IP: &str = "10.96.0.1";

pub fn state_dir() -> &'static Path {
    Path::new(STATE_DIR)
}

pub fn log_file(name: &str) -> PathBuf {
    state_dir().join("log").join(format!("{name}.log"))
}

pub fn kubeconfig() -> PathBuf {
    state_dir().join("pki/admin.json")
}

pub fn namespace(machine: &str) -> String {
    format!("holdfast-{machine}")
}

pub fn node_name(node: u8) -> String {
    format!("n{node}")
}

pub fn node_address(node: u8) -> String {
    format!("10.89.0.{}", 10 + node)
}

pub fn pod_cidr(node: u8) -> String {
    format!("10.244.{node}.0/24")
}
