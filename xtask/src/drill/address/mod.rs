//! A load balancer in front of all nodes: a stock HAProxy with our configuration. HAProxy exits together with
//! the drill.

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::apt_install;
use holdfast_testkit::cluster::plan::{NodeSlot, Plan};
use holdfast_testkit::step::is_installed;
use holdfast_testkit::wait::{now, pause};

const CONFIGURATION: &str = include_str!("haproxy.cfg");
/// Where Debian installs HAProxy.
const HAPROXY_PATH: &str = "/usr/sbin/haproxy";
const START_TIMEOUT: Duration = Duration::from_secs(10);

/// A running HAProxy, which is killed on drop.
pub struct Haproxy {
    process: Child,
    pub public: SocketAddr,
    pub staff: SocketAddr,
}

impl Haproxy {
    /// Starts HAProxy for the nodes of `plan`. HAProxy's configuration and log are written to `folder`.
    pub fn start(plan: &Plan, folder: &Path) -> anyhow::Result<Self> {
        if !is_installed("haproxy") && !Path::new(HAPROXY_PATH).is_file() {
            apt_install(&["haproxy"]).context("the load balancer scenarios need HAProxy")?;
        }
        let (public, staff) = plan.balancer_addresses();
        let file = folder.join("haproxy.cfg");
        std::fs::write(&file, configuration(plan, (public, staff)))
            .with_context(|| format!("cannot write {}", file.display()))?;
        let log = std::fs::File::create(folder.join("haproxy.log"))?;
        let mut haproxy = Command::new("setpriv");
        // `-db` keeps HAProxy in the foreground, so that HAProxy receives SIGKILL when this process dies.
        haproxy.args(["--pdeathsig", "KILL", HAPROXY_PATH, "-db", "-f"]).arg(&file);
        haproxy.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        let process = haproxy.spawn().context("cannot run setpriv (package util-linux)")?;
        let mut address = Self { process, public, staff };
        address.wait_until_forwarding(&folder.join("haproxy.log"))?;
        Ok(address)
    }

    fn wait_until_forwarding(&mut self, log: &Path) -> anyhow::Result<()> {
        let began = now();
        let probe = |address| holdfast_testkit::http::probe(address, "/openapi.json", None);
        while [self.public, self.staff].into_iter().any(|address| probe(address).is_err()) {
            let ended = self.process.try_wait()?;
            ensure!(ended.is_none(), "haproxy exited: {}", log.display());
            ensure!(began.elapsed() < START_TIMEOUT, "haproxy does not respond: {}", log.display());
            pause(Duration::from_millis(50));
        }
        Ok(())
    }
}

impl Drop for Haproxy {
    fn drop(&mut self) {
        // The process may already have exited.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn configuration(plan: &Plan, (public, staff): (SocketAddr, SocketAddr)) -> String {
    let servers = |slots: Vec<&NodeSlot>, listener: fn(NodeSlot) -> SocketAddr| -> String {
        let line = |(rank, slot): (usize, &&NodeSlot)| {
            let backup = if rank == 0 { "" } else { " backup" };
            let check = slot.ops().port();
            format!("    server {} {} check port {check}{backup}\n", slot.name(), listener(**slot))
        };
        slots.iter().enumerate().map(line).collect()
    };
    CONFIGURATION
        .replace("%PUBLIC%", &public.to_string())
        .replace("%STAFF%", &staff.to_string())
        .replace("%CUSTOMERS%", &servers(plan.nodes.iter().collect(), NodeSlot::public))
        .replace("%AGENTS%", &servers(plan.nodes.iter().rev().collect(), NodeSlot::staff))
}

#[cfg(test)]
mod tests {
    use super::*;
    use holdfast_testkit::cluster::store::Store;

    #[test]
    fn customers_and_staff_prefer_different_nodes() {
        let store = Store::on_servers("127.0.0.1:9042".to_owned(), 1, "somewhere");
        let plan =
            Plan::allocate("a-folder".into(), ("holdfast".into(), store), 3).expect("expected free ports");
        let text = configuration(&plan, plan.balancer_addresses());
        assert!(!text.contains('%'), "{text}");
        let first = |name: &str| {
            let lines = text.lines().skip_while(|line| *line != format!("listen {name}"));
            lines.into_iter().find(|line| line.contains("server n")).map(ToOwned::to_owned)
        };
        let line = |slot: NodeSlot, listener: SocketAddr| {
            Some(format!("    server {} {listener} check port {}", slot.name(), slot.ops().port()))
        };
        assert_eq!(first("customers"), line(plan.nodes[0], plan.nodes[0].public()));
        assert_eq!(first("staff"), line(plan.nodes[2], plan.nodes[2].staff()));
    }
}
