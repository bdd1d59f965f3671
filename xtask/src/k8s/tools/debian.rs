//! The system packages that nodes need: containerd, runc, the CNI plugins and a few utilities. This module
//! installs the missing packages. If the installation fails, the error names them.

use std::path::Path;

use anyhow::Context as _;
use holdfast_testkit::cassandra::apt_install;
use holdfast_testkit::step;

const PACKAGE_BY_PROGRAM: [(&str, &str); 9] = [
    ("containerd", "containerd"),
    ("ctr", "containerd"),
    ("runc", "runc"),
    ("conntrack", "conntrack"),
    ("iptables", "iptables"),
    ("ip", "iproute2"),
    ("socat", "socat"),
    ("curl", "curl"),
    ("nsenter", "util-linux"),
];

/// The path of one CNI plugin. If this file exists, all plugins count as installed.
const CNI_PLUGIN_PATH: &str = "/usr/lib/cni/bridge";

fn missing(installed: impl Fn(&str) -> bool, has_plugins: bool) -> Vec<&'static str> {
    let mut missing: Vec<_> =
        PACKAGE_BY_PROGRAM.iter().filter(|(name, _)| !installed(name)).map(|(_, package)| *package).collect();
    if !has_plugins {
        missing.push("containernetworking-plugins");
    }
    missing.dedup();
    missing
}

pub fn install_missing() -> anyhow::Result<()> {
    let missing = missing(step::is_installed, Path::new(CNI_PLUGIN_PATH).is_file());
    if missing.is_empty() {
        return Ok(());
    }
    eprintln!("--- installing {}", missing.join(" "));
    apt_install(&missing).with_context(|| format!("cannot install {}", missing.join(" ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_missing_packages_are_installed() {
        assert!(missing(|_| true, true).is_empty());
        assert_eq!(missing(|_| true, false), ["containernetworking-plugins"]);
        assert_eq!(missing(|name| name != "containerd" && name != "ctr", true), ["containerd"]);
    }
}
