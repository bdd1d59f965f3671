//! Three network namespaces with delayed links between them, and an undelayed link from each to the clients.
//!
//! The drill itself runs in private network and mount namespaces, so the host's network is never changed, and
//! everything disappears with its processes. All addresses are in 127.0.0.0/8, like those of the testkit's
//! other clusters.

use std::io::{BufRead as _, BufReader};
use std::net::Ipv4Addr;
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, ensure};
use holdfast_testkit::sites::{self, CASSANDRA_LAYOUT};

pub const SITES: [u8; 3] = [1, 2, 3];
/// The address at which the sites reach the clients' 127.0.0.1.
const CLIENTS_ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 240);

/// Makes all of 127.0.0.0/8 routable, except 127.0.0.1.
const LOOPBACK_SCRIPT: &str = "echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet
    ip link set lo up
    ip address del 127.0.0.1/8 dev lo
    ip address add 127.0.0.1/32 dev lo";

pub fn other_sites(site: u8) -> [u8; 2] {
    [site % 3 + 1, (site + 1) % 3 + 1]
}

fn shell(site: Option<u8>, script: &str) -> anyhow::Result<()> {
    let output = sites::command(site, "sh").args(["-ec", script]).output()?;
    ensure!(output.status.success(), "{script}\nfailed: {}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}

pub struct Network {
    delay_line: Child,
}

impl Network {
    pub fn create(round_trip_ms: u32) -> anyhow::Result<Self> {
        let links = Command::new("ip").args(["link", "show", "up"]).output().context("cannot run ip")?;
        ensure!(links.status.success() && links.stdout.is_empty(), "this is not a new network namespace");
        let mut python = Command::new("python3");
        python.args(["-c", include_str!("delay.py"), &(f64::from(round_trip_ms) / 2.0).to_string()]);
        python.args(SITES.map(|site| format!("wan{site}={}", CASSANDRA_LAYOUT.ip(site))));
        let delay_line =
            python.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().context("cannot run python3")?;
        let mut network = Self { delay_line };
        let output = network.delay_line.stdout.take().context("no output")?;
        BufReader::new(output).lines().next().context("cannot create the TUN devices")??;
        let script = format!(
            "mount -t tmpfs none /run
            {LOOPBACK_SCRIPT}
            ip address add {CLIENTS_ADDRESS}/32 dev lo scope global
            nft 'add table ip drill; add chain ip drill inbound {{ type nat hook prerouting priority -100; }}'
            nft add rule ip drill inbound ip daddr {CLIENTS_ADDRESS} dnat to 127.0.0.1"
        );
        shell(None, &script)?;
        SITES.into_iter().try_for_each(create_site)?;
        Ok(network)
    }

    /// Forwards a port of each site's 127.0.0.1 to the clients, because a channel may use plain HTTP only there.
    pub fn forward(&self, port: u16) -> anyhow::Result<()> {
        let script = format!(
            "nft add table ip ports
            nft 'add chain ip ports target {{ type nat hook output priority -100; }}'
            nft 'add chain ip ports source {{ type nat hook postrouting priority 100; }}'
            nft add rule ip ports target ip daddr 127.0.0.1 tcp dport {port} dnat to {CLIENTS_ADDRESS}
            nft add rule ip ports source ip daddr {CLIENTS_ADDRESS} tcp dport {port} snat to"
        );
        SITES
            .into_iter()
            .try_for_each(|site| shell(Some(site), &format!("{script} {}", CASSANDRA_LAYOUT.ip(site))))
    }

    /// Silently drops the packets from one site to another. The receiver drops them, because a sender's
    /// kernel would report the loss.
    pub fn cut(&self, from: u8, to: u8) -> anyhow::Result<()> {
        shell(Some(to), &format!("nft add rule ip drill inbound ip saddr {} drop", CASSANDRA_LAYOUT.ip(from)))
    }

    /// Cuts a site off from the others; clients still reach it.
    pub fn isolate(&self, site: u8) -> anyhow::Result<()> {
        drop_on(site, &format!("wan{site}"))
    }

    /// Cuts a site off from everything, so that its processes can die without closing their connections.
    pub fn black_out(&self, site: u8) -> anyhow::Result<()> {
        drop_on(site, "!= lo")
    }

    /// Resets a site's connections to and from these ports of the other sites and its own.
    pub fn reset_connections(&self, site: u8, ports: impl Iterator<Item = u16>) -> anyhow::Result<()> {
        let filters: Vec<_> = ports.map(|port| format!("sport = {port} or dport = {port}")).collect();
        shell(Some(site), &format!("ss -HKtn state established '( {} )' | grep -c .", filters.join(" or ")))
    }

    pub fn heal(&self) -> anyhow::Result<()> {
        SITES.into_iter().try_for_each(|site| shell(Some(site), "nft flush table ip drill"))
    }
}

fn drop_on(site: u8, devices: &str) -> anyhow::Result<()> {
    let rules = [("inbound", "iifname"), ("outbound", "oifname")];
    let rules = rules.map(|(chain, key)| format!("add rule ip drill {chain} {key} {devices} drop"));
    shell(Some(site), &format!("nft '{}'", rules.join("; ")))
}

fn create_site(site: u8) -> anyhow::Result<()> {
    let name = sites::name(site);
    let address = CASSANDRA_LAYOUT.ip(site);
    let outside = format!(
        "ip netns add {name}
        ip link set wan{site} netns {name}
        ip link add name {name} up type veth peer name lan netns {name}
        ip route add {address} dev {name} src {CLIENTS_ADDRESS}"
    );
    shell(None, &outside)?;
    let inside = format!(
        "{LOOPBACK_SCRIPT}
        ip address add {address}/32 dev lan scope global
        ip link set lan up
        ip link set wan{site} up txqueuelen 10000
        ip route add {CLIENTS_ADDRESS} dev lan src {address}
        ip route add {CLIENTS_ADDRESS}/30 dev wan{site} src {address}
        nft add table ip drill
        nft 'add chain ip drill inbound {{ type filter hook input priority 0; }}'
        nft 'add chain ip drill outbound {{ type filter hook output priority 0; }}'"
    );
    shell(Some(site), &inside)
}

impl Drop for Network {
    fn drop(&mut self) {
        // This closes its standard input first.
        let _ = self.delay_line.wait();
    }
}
