//! Isolates one of three local servers with nftables. Client connections are unaffected. Loopback hides the
//! sender's address, so a server is identified by its group id: 9000 plus the last octet of its address.
//!
//! Packets are rejected instead of dropped. A rejected connection is reestablished soon after healing, while
//! a silent one would wait for TCP's exponential backoff.

use std::fmt::Write as _;
use std::io::Write as _;
use std::net::{IpAddr, SocketAddr};
use std::process::{Command, Stdio};

/// The only nftables table that the tests change.
const TABLE: &str = "holdfast_traces";

/// The internode port.
const PORT: u16 = 7000;

/// A network topology.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Links {
    /// Fully connected.
    Whole,
    /// Server 0, 1 or 2 is isolated.
    Without(usize),
}

/// Controls the links between the servers, and heals them on drop.
pub struct Cable {
    servers: Vec<SocketAddr>,
}

impl Cable {
    /// Starts fully connected.
    pub fn new(servers: &[SocketAddr]) -> Self {
        let cable = Self { servers: servers.to_vec() };
        cable.set(Links::Whole);
        cable
    }

    /// Switches to a topology.
    pub fn set(&self, links: Links) {
        let rules = match links {
            Links::Whole => String::new(),
            Links::Without(server) => self.without(server),
        };
        let chain = format!("chain out {{\ntype filter hook output priority 0\n{rules}}}\n");
        nft(&format!("table inet {TABLE}\ndelete table inet {TABLE}\ntable inet {TABLE} {{\n{chain}}}\n"));
    }

    fn without(&self, server: usize) -> String {
        let mut rules = String::new();
        let others = (0..self.servers.len()).filter(|other| *other != server);
        for (sender, receiver) in others.flat_map(|other| [(server, other), (other, server)]) {
            let group = 9000 + u32::from(last(self.servers[sender]));
            let to = self.servers[receiver].ip();
            let _ =
                writeln!(rules, "meta skgid {group} ip daddr {to} tcp dport {PORT} reject with tcp reset");
        }
        rules
    }
}

impl Drop for Cable {
    fn drop(&mut self) {
        nft(&format!("table inet {TABLE}\ndelete table inet {TABLE}\n"));
    }
}

fn last(server: SocketAddr) -> u8 {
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
