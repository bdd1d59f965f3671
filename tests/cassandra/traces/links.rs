//! Isolates one of three local servers with nftables. Client connections are unaffected. Loopback hides the
//! sender's address, so a server is identified by its group id: 9000 plus the last octet of its address.
//!
//! Packets are rejected instead of dropped. A rejected connection is reestablished soon after healing, while
//! a silent one would wait for TCP's exponential backoff.

use std::fmt::Write as _;
use std::io::Write as _;
use std::net::{IpAddr, SocketAddr};
use std::process::{Command, Stdio};

const NFTABLES_TABLE: &str = "holdfast_traces";

const INTERNODE_PORT: u16 = 7000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topology {
    Connected,
    /// Server 0, 1 or 2 is isolated.
    Isolated(usize),
}

/// Controls the links between the servers, and heals them on drop.
pub struct Firewall {
    servers: Vec<SocketAddr>,
}

impl Firewall {
    pub fn new(servers: &[SocketAddr]) -> Self {
        let firewall = Self { servers: servers.to_vec() };
        firewall.set(Topology::Connected);
        firewall
    }

    pub fn set(&self, topology: Topology) {
        let rules = match topology {
            Topology::Connected => String::new(),
            Topology::Isolated(server) => self.isolation_rules(server),
        };
        let chain = format!("chain out {{\ntype filter hook output priority 0\n{rules}}}\n");
        nft(&format!(
            "table inet {NFTABLES_TABLE}\ndelete table inet {NFTABLES_TABLE}\ntable inet {NFTABLES_TABLE} {{\n{chain}}}\n"
        ));
    }

    fn isolation_rules(&self, server: usize) -> String {
        let mut rules = String::new();
        let others = (0..self.servers.len()).filter(|other| *other != server);
        for (sender, receiver) in others.flat_map(|other| [(server, other), (other, server)]) {
            let group = 9000 + u32::from(last_octet(self.servers[sender]));
            let to = self.servers[receiver].ip();
            let _ = writeln!(
                rules,
                "meta skgid {group} ip daddr {to} tcp dport {INTERNODE_PORT} reject with tcp reset"
            );
        }
        rules
    }
}

impl Drop for Firewall {
    fn drop(&mut self) {
        nft(&format!("table inet {NFTABLES_TABLE}\ndelete table inet {NFTABLES_TABLE}\n"));
    }
}

fn last_octet(server: SocketAddr) -> u8 {
    match server.ip() {
        IpAddr::V4(ip) => ip.octets()[3],
        IpAddr::V6(_) => 0,
    }
}

fn nft(script: &str) {
    let mut nft = Command::new("nft");
    let child = nft.args(["-f", "-"]).stdin(Stdio::piped()).spawn();
    let mut child = child.expect("nft should start; install nftables and run as root");
    let input = child.stdin.take().expect("stdin should be piped");
    (&input).write_all(script.as_bytes()).expect("nft should read the rules from stdin");
    drop(input);
    assert!(child.wait().expect("nft should exit").success(), "nft rejected these rules:\n{script}");
}
