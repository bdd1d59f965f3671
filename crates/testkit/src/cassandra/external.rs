//! An external Cassandra cluster, named by `HOLDFAST_CASSANDRA`. This module only reads from it.

use std::net::{SocketAddr, ToSocketAddrs as _};

use anyhow::Context as _;

use super::cql::{Client, ConnectOptions, Consistency};

/// The environment variable with its contact points.
pub const CONTACT_POINTS_VARIABLE: &str = "HOLDFAST_CASSANDRA";

/// Its contact points, if the variable is set.
pub fn contact_points() -> Option<String> {
    std::env::var(CONTACT_POINTS_VARIABLE).ok().filter(|points| !points.trim().is_empty())
}

/// Connects to each contact point, and prints its version, datacenter and number of peers.
pub fn check(points: &str) -> anyhow::Result<()> {
    for point in points.split(',').map(str::trim) {
        let about = describe(point).with_context(|| format!("{CONTACT_POINTS_VARIABLE} names {point}"))?;
        eprintln!("    {point}: {about}");
    }
    Ok(())
}

fn describe(point: &str) -> anyhow::Result<String> {
    let address: SocketAddr = point.to_socket_addrs()?.next().context("no address")?;
    let mut client = Client::connect(address, ConnectOptions::default())?;
    let own = client.run("SELECT release_version, data_center FROM system.local", Consistency::One)?;
    let peers = client.run("SELECT peer FROM system.peers", Consistency::One)?;
    // Check that a quorum responds, with a table that every cluster has.
    client.run("SELECT role FROM system_auth.roles LIMIT 1", Consistency::Quorum)?;
    let own = own.first().context("no version")?;
    let version = own.first();
    let datacenter = own.get(1);
    let or_empty = |text: Option<&String>| text.cloned().unwrap_or_default();
    Ok(format!("Cassandra {}, datacenter {}, {} peers", or_empty(version), or_empty(datacenter), peers.len()))
}
