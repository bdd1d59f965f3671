//! Disrupts the servers under test through `cargo xtask cassandra`.

use std::process::Command;
use std::sync::Arc;

use scylla::client::session_builder::SessionBuilder;
use scylla::policies::host_filter::AllowListHostFilter;
use scylla::statement::{Consistency, unprepared::Statement};

/// Three servers that a test may disrupt. They are restored on drop.
pub struct Servers {
    xtask: String,
    points: Vec<String>,
}

impl Servers {
    /// Returns `None`, and prints that the test is skipped, unless three such servers are available.
    pub fn require_three() -> Option<Self> {
        let points = crate::contact_points()?;
        let xtask = std::env::var("HOLDFAST_CASSANDRA_XTASK").ok();
        if xtask.is_none() || points.len() != 3 {
            eprintln!("\n!!! SKIPPED: needs three servers that `cargo xtask` started\n");
        }
        Some(Self { xtask: xtask.filter(|_| points.len() == 3)?, points })
    }

    /// The contact points, node 1 first.
    pub fn contact_points(&self) -> &[String] {
        &self.points
    }

    /// Runs a subcommand of `cargo xtask cassandra`, such as `kill 2` or `cut 3 --one-way out`.
    pub fn run_xtask(&self, subcommand: &str) {
        let mut xtask = Command::new(&self.xtask);
        let exit_status = xtask.arg("cassandra").args(subcommand.split_whitespace()).status();
        assert!(exit_status.expect("xtask runs").success(), "cargo xtask cassandra {subcommand} failed");
    }

    /// Undoes every fault, and waits until all servers see each other.
    pub fn clear_faults(&self) {
        self.run_xtask("mend");
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            self.clear_faults();
            return;
        }
        // Avoid a double panic. If restoring fails, the next test reports it.
        let _ = Command::new(&self.xtask).args(["cassandra", "mend"]).status();
    }
}

#[tokio::test]
async fn servers_can_be_partitioned_killed_and_restored() {
    let Some(servers) = Servers::require_three() else { return };
    // Connect only to the first server, because the others may be down.
    let first = &servers.contact_points()[..1];
    let only = Arc::new(AllowListHostFilter::new(first).unwrap());
    let session = SessionBuilder::new().known_nodes(first).host_filter(only).build().await.unwrap();
    let write = |consistency| {
        let mut write =
            Statement::new("INSERT INTO holdfast_probe.probe (node, at) VALUES (1, 1) USING TIMESTAMP 1");
        write.set_consistency(consistency);
        write.set_is_idempotent(true);
        write
    };
    for fault in ["cut 3", "kill 3", "pause 3"] {
        if fault.starts_with("cut") && !rustix::process::geteuid().is_root() {
            eprintln!("\n!!! SKIPPED: cutting links between servers needs root\n");
            continue;
        }
        servers.run_xtask(fault);
        session.query_unpaged(write(Consistency::Quorum), ()).await.expect("two of three are a quorum");
        session.query_unpaged(write(Consistency::All), ()).await.expect_err(fault);
        servers.clear_faults();
        session.query_unpaged(write(Consistency::All), ()).await.expect("all servers are connected");
    }
}
