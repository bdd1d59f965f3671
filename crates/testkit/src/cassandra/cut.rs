//! Cuts the links between servers with nftables. All loopback connections have the same source address, so
//! the rules identify a sender by the Unix group id of its process. The rules for each node's cut are in a
//! separate nftables table. This module changes no other table.

use std::fmt::Write as _;

use anyhow::ensure;
use clap::ValueEnum;

use super::artifacts::is_root;
use super::nft;
use super::settings::{CQL_PORT, ClusterLayout, INTERNODE_PORT};

/// One direction of the links of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Direction {
    /// Drop inbound traffic.
    In,
    /// Drop outbound traffic: the node still stores writes, but its responses are lost.
    Out,
}

/// Selects which of a node's links to cut.
#[derive(Debug, Clone, Default, clap::Args)]
#[group(id = "parts")]
pub struct Cut {
    /// Cut only the links to these nodes [default: all other nodes]
    #[arg(long, value_name = "N", value_delimiter = ',')]
    pub from: Vec<u8>,
    /// Cut only one direction
    #[arg(long, value_enum, value_name = "WAY")]
    pub one_way: Option<Direction>,
    /// Reset connections instead of dropping packets, so that links recover sooner after `heal`
    #[arg(long)]
    pub refuse: bool,
    /// Also cut client connections
    #[arg(long)]
    pub clients: bool,
    /// Cut only client connections
    #[arg(long, conflicts_with_all = ["from", "one_way", "clients"])]
    pub only_clients: bool,
}

impl Cut {
    /// The nftables rules that cut the selected links of `node`. `node_count` is the number of servers in the
    /// cluster.
    fn rules(&self, layout: ClusterLayout, node: u8, node_count: u8) -> String {
        let mut rules = String::new();
        let verdict = if self.refuse { "reject with tcp reset" } else { "drop" };
        let others = (1..=node_count).filter(|other| *other != node && !self.only_clients);
        for other in others.filter(|other| self.from.is_empty() || self.from.contains(other)) {
            for (sender, receiver, way) in [(node, other, Direction::Out), (other, node, Direction::In)] {
                if self.one_way.is_none_or(|only| only == way) {
                    let group = layout.group_id(sender);
                    let ip = layout.ip(receiver);
                    let _ = writeln!(
                        rules,
                        "    meta skgid {group} ip daddr {ip} tcp dport {INTERNODE_PORT} {verdict}"
                    );
                }
            }
        }
        if self.clients || self.only_clients {
            let ip = layout.ip(node);
            let _ = writeln!(rules, "    ip daddr {ip} tcp dport {CQL_PORT} {verdict}");
            let _ = writeln!(rules, "    ip saddr {ip} tcp sport {CQL_PORT} {verdict}");
        }
        rules
    }

    /// Cuts the selected links. The new rules atomically replace any earlier rules for this node.
    pub fn apply(&self, layout: ClusterLayout, node: u8, node_count: u8) -> anyhow::Result<()> {
        // Only root can start servers with the group ids that the rules match.
        ensure!(self.only_clients || is_root(), "cutting links between servers needs root");
        let table = table_name(layout, node);
        let rules = self.rules(layout, node, node_count);
        let chain = format!("  chain out {{\n    type filter hook output priority 0;\n{rules}  }}\n");
        nft::run(&format!(
            "table inet {table}\ndelete table inet {table}\ntable inet {table} {{\n{chain}}}\n"
        ))
    }
}

fn table_name(layout: ClusterLayout, node: u8) -> String {
    format!("holdfast_cassandra_{}", layout.ip(node).octets()[3])
}

/// Whether any link of a node is cut.
pub fn is_cut(layout: ClusterLayout, node: u8) -> bool {
    nft::has_table(&table_name(layout, node))
}

/// Restores all links of a node.
pub fn heal(layout: ClusterLayout, node: u8) -> anyhow::Result<()> {
    if !is_cut(layout, node) {
        return Ok(());
    }
    nft::run(&format!("delete table inet {}\n", table_name(layout, node)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rules(cut: &Cut) -> Vec<String> {
        cut.rules(ClusterLayout { first_octet: 1 }, 3, 3).lines().map(|line| line.trim().to_owned()).collect()
    }

    #[test]
    fn the_default_cut_blocks_both_directions_of_each_link() {
        assert_eq!(
            rules(&Cut::default()),
            [
                "meta skgid 9003 ip daddr 127.0.0.1 tcp dport 7000 drop",
                "meta skgid 9001 ip daddr 127.0.0.3 tcp dport 7000 drop",
                "meta skgid 9003 ip daddr 127.0.0.2 tcp dport 7000 drop",
                "meta skgid 9002 ip daddr 127.0.0.3 tcp dport 7000 drop",
            ]
        );
    }

    #[test]
    fn a_cut_can_be_limited_to_one_peer_one_direction_or_clients() {
        let out = Cut { from: vec![2], one_way: Some(Direction::Out), ..Cut::default() };
        assert_eq!(rules(&out), ["meta skgid 9003 ip daddr 127.0.0.2 tcp dport 7000 drop"]);
        let clients = Cut { only_clients: true, ..Cut::default() };
        assert_eq!(
            rules(&clients),
            ["ip daddr 127.0.0.3 tcp dport 9042 drop", "ip saddr 127.0.0.3 tcp sport 9042 drop"]
        );
        assert_eq!(rules(&Cut { clients: true, ..Cut::default() }).len(), 6);
    }
}
