//! Partitions nodes with nftables. All nodes share one IP address, so the rules identify a node's incoming
//! connections by port. Outgoing connections are identified by a connection mark that is derived from the
//! node's Unix group id. Packets are dropped on input. A separate cleanup process removes the rules when the
//! drill exits or is killed.

use std::fmt::Write as _;
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::{is_root, nft};
use holdfast_testkit::cluster::plan::{NodeSlot, Plan};

const CQL_PORT: u16 = 9042;
const PORT_KEYWORDS: [&str; 2] = ["sport", "dport"];

/// The destination that a partition makes unreachable for a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CutTarget {
    Peers,
    /// The other nodes, in one direction only: the node can send packets to its peers, but receives no
    /// packets from them.
    PeersInbound,
    Store,
    /// The clients of the node's public, staff and ops listeners.
    Clients,
}

/// A guard for the nftables rules that mark and block the nodes' packets. The guard's destructor removes the
/// rules.
pub struct Partitioner {
    table: String,
    cleanup: Child,
}

impl Partitioner {
    /// Installs the rules that mark each node's connections. Must be called before any node starts.
    pub fn install(plan: &Plan) -> anyhow::Result<Self> {
        let table = format!("holdfast_drill_{}", plan.first_port());
        // Start the cleanup process first, so that no rule can be left behind.
        let cleanup = spawn_cleanup(&table)?;
        let cuts = Self { table, cleanup };
        nft::run(&cuts.mark_rules(plan))?;
        Ok(cuts)
    }

    fn mark_rules(&self, plan: &Plan) -> String {
        let mut rules = String::new();
        for slot in plan.slots() {
            let group = slot.group_id();
            // Writing to a String does not fail.
            let _ = writeln!(rules, "    ct state new meta skgid {group} ct mark set {group}");
        }
        let chain = format!("  chain out {{\n    type filter hook output priority -150;\n{rules}  }}\n");
        replace_table(&self.table, &chain)
    }

    /// Partitions a node, atomically replacing any previous partition.
    pub fn cut(&self, plan: &Plan, node: u8, from: &[CutTarget]) -> anyhow::Result<()> {
        nft::run(&self.rules(plan, plan.slot(node)?, from, "drop"))
    }

    /// Like [`Self::cut`], but drops only a random share of the packets.
    pub fn drop_packets(&self, plan: &Plan, node: u8, from: &[CutTarget], percent: u8) -> anyhow::Result<()> {
        nft::run(&self.rules(
            plan,
            plan.slot(node)?,
            from,
            &format!("numgen random mod 100 < {percent} drop"),
        ))
    }

    fn rules(&self, plan: &Plan, cut: NodeSlot, from: &[CutTarget], action: &str) -> String {
        let mut rules = String::new();
        let mut drop_packets = |matcher: &str, directions: &[&str], ports: &str| {
            for way in directions {
                // Writing to a String does not fail.
                let _ = writeln!(rules, "    {matcher}tcp {way} {{ {ports} }} {action}");
            }
        };
        let opened = format!("ct mark {} ", cut.group_id());
        let others = plan.slots().filter(|slot| *slot != cut);
        let others = others.map(|slot| slot.peer().port().to_string()).collect::<Vec<_>>().join(", ");
        for from in from {
            match from {
                CutTarget::Peers => {
                    drop_packets("", &PORT_KEYWORDS, &cut.peer().port().to_string());
                    drop_packets(&opened, &PORT_KEYWORDS, &others);
                }
                CutTarget::PeersInbound => {
                    drop_packets("", &["dport"], &cut.peer().port().to_string());
                    drop_packets(&opened, &["sport"], &others);
                }
                CutTarget::Store => drop_packets(&opened, &PORT_KEYWORDS, &CQL_PORT.to_string()),
                CutTarget::Clients => drop_packets("", &PORT_KEYWORDS, &client_ports(cut)),
            }
        }
        let chain = format!("  chain in {{\n    type filter hook input priority 0;\n{rules}  }}\n");
        replace_table(&format!("{}_cut", self.table), &chain)
    }

    pub fn heal(&self) -> anyhow::Result<()> {
        nft::run(&replace_table(&format!("{}_cut", self.table), ""))
    }
}

impl Drop for Partitioner {
    fn drop(&mut self) {
        // The cleanup process removes the rules when its standard input closes.
        drop(self.cleanup.stdin.take());
        if !self.cleanup.wait().is_ok_and(|status| status.success()) {
            eprintln!("!!! nftables rules of {} may remain: see nft list ruleset", self.table);
        }
    }
}

fn client_ports(cut: NodeSlot) -> String {
    [cut.public(), cut.staff(), cut.ops()].map(|address| address.port().to_string()).join(", ")
}

/// Returns an nftables script that replaces a table, or creates it if it does not exist.
fn replace_table(table: &str, chain: &str) -> String {
    format!("table inet {table}\ndelete table inet {table}\ntable inet {table} {{\n{chain}}}\n")
}

/// Starts the cleanup process, which removes both tables when its standard input closes. The input closes at
/// the latest when this process exits. The cleanup process runs in a new Unix session, which Ctrl-C does not
/// reach.
fn spawn_cleanup(table: &str) -> anyhow::Result<Child> {
    let empty_marks = replace_table(table, "");
    let empty_cuts = replace_table(&format!("{table}_cut"), "");
    let delete_script =
        format!("{empty_marks}delete table inet {table}\n{empty_cuts}delete table inet {table}_cut\n");
    ensure!(is_root(), "network partitions need root");
    let script = format!("cat > /dev/null; printf '%s' \"$RULES\" | {} -f -", nft::ensure_installed()?);
    let mut cleanup = Command::new("setsid");
    cleanup.args(["sh", "-c", &script]).env("RULES", delete_script).stdin(Stdio::piped());
    cleanup.spawn().context("cannot run setsid (package util-linux) to start the rule cleanup process")
}

#[cfg(test)]
mod tests {
    use super::*;
    use holdfast_testkit::cluster::store::Store;

    fn rules(from: &[CutTarget]) -> Vec<String> {
        let store = Store::on_servers("127.0.0.1:9042".to_owned(), 1, "somewhere");
        let plan =
            Plan::allocate("a-folder".into(), ("holdfast".into(), store), 3).expect("expected free ports");
        let (table, cleanup) = ("t".to_owned(), Command::new("true").spawn().expect("`true` must start"));
        let text = Partitioner { table, cleanup }.rules(&plan, plan.nodes[1], from, "drop");
        let port =
            |text: &str, slot: NodeSlot, word: &str| text.replace(&slot.peer().port().to_string(), word);
        let text = plan.slots().fold(text, |text, slot| port(&text, slot, &slot.name()));
        let text = text.replace(&plan.nodes[1].group_id().to_string(), "OWN");
        text.lines().map(|line| line.trim().to_owned()).filter(|line| line.ends_with("drop")).collect()
    }

    #[test]
    fn partitions_drop_packets_of_incoming_and_outgoing_connections() {
        let peers = rules(&[CutTarget::Peers]);
        assert_eq!(peers[..2], ["tcp sport { n2 } drop", "tcp dport { n2 } drop"]);
        assert!(peers[2].starts_with("ct mark OWN tcp sport { n1, n3, n4"), "{peers:?}");
        assert!(peers[3].starts_with("ct mark OWN tcp dport { n1, n3, n4"), "{peers:?}");
        let one_way = rules(&[CutTarget::PeersInbound]);
        assert_eq!((one_way.len(), one_way[0].as_str()), (2, "tcp dport { n2 } drop"));
        assert!(one_way[1].starts_with("ct mark OWN tcp sport { n1, n3"), "{one_way:?}");
        let store = ["ct mark OWN tcp sport { 9042 } drop", "ct mark OWN tcp dport { 9042 } drop"];
        assert_eq!(rules(&[CutTarget::Store]), store);
        assert_eq!(rules(&[CutTarget::Clients, CutTarget::Store]).len(), 4);
    }
}
