//! The names and addresses of the network namespaces that `cargo xtask drill site` creates. Site N has one
//! address, which node N and Cassandra server N share.

use std::ffi::OsStr;
use std::process::Command;

use crate::cassandra::ClusterLayout;

/// The servers of this layout run in the sites.
pub const CASSANDRA_LAYOUT: ClusterLayout = ClusterLayout { first_octet: 241 };

/// The name of a site's namespace, zone and rack.
pub fn name(site: u8) -> String {
    format!("site{site}")
}

/// Runs a program in a site's namespace, or else in the current one.
pub fn command(site: Option<u8>, program: impl AsRef<OsStr>) -> Command {
    let Some(site) = site else { return Command::new(program) };
    let mut command = Command::new("nsenter");
    command.arg(format!("--net=/run/netns/{}", name(site))).arg(program);
    command
}
