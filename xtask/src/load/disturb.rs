//! Injects faults into the Cassandra servers of a load test. Each fault is repaired before the next fault is
//! injected. `holdfast load` checks how the faults affect the clients.

use std::process::{Child, Command};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use clap::ValueEnum;
use holdfast_testkit::cassandra::{Cluster, Cut};
use holdfast_testkit::wait::{now, pause};

/// The time before the first fault. During this time, agents sign in and conversations start.
const WARM_UP: Duration = Duration::from_secs(20);
/// The pause between faults, so that their effects do not overlap.
const PAUSE_BETWEEN_FAULTS: Duration = Duration::from_secs(5);
/// The longest permitted time without an acknowledgement while Cassandra has a quorum, in milliseconds.
const ACK_GAP_MS_MAX: u64 = 1_500;

/// The fault to inject into the Cassandra servers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Fault {
    /// SIGKILL one server, then restart it.
    Kill,
    /// SIGSTOP one server, then resume it.
    Pause,
    /// Disconnect one server from its peers and clients, then reconnect it.
    Cut,
    /// Inject the faults kill, pause and cut in turn.
    All,
    /// SIGKILL all servers at once, then restart them.
    AllDown,
}

impl Fault {
    /// The time limit for the recovery. The limits suit a two-core machine under load.
    fn recovery_timeout(self) -> Duration {
        Duration::from_secs(match self {
            Self::Pause | Self::Cut => 10,
            Self::Kill | Self::All => 60,
            Self::AllDown => 90,
        })
    }
}

/// The fault injection options of a run.
#[derive(Debug, Clone, clap::Args)]
#[group(id = "disturbances")]
pub struct FaultOptions {
    /// Inject Cassandra faults; a quorum stays available, except with all-down
    #[arg(long, value_enum, value_delimiter = ',', value_name = "FAULT", requires = "store")]
    disturb: Vec<Fault>,
    /// Repetitions of each fault; each repetition hits the next server
    #[arg(long, default_value_t = 1, value_name = "N")]
    rounds: usize,
    /// Duration of each fault in seconds
    #[arg(long, default_value_t = 10, value_name = "SECONDS")]
    hold: u64,
}

impl FaultOptions {
    pub fn has_no_faults(&self) -> bool {
        self.disturb.is_empty()
    }

    /// The faults in order, each with the server that it hits.
    fn plan(&self, servers: u8) -> Vec<(Fault, u8)> {
        let single = [Fault::Kill, Fault::Pause, Fault::Cut];
        let faults: Vec<Fault> = self
            .disturb
            .iter()
            .flat_map(|fault| if *fault == Fault::All { single.to_vec() } else { vec![*fault] })
            .collect();
        let places = (0..self.rounds).flat_map(|round| (0..faults.len()).map(move |at| (round, at)));
        // Rotate through the servers, both from fault to fault and from round to round.
        let server = |round: usize, at: usize| (round + at) % usize::from(servers) + 1;
        places.map(|(round, at)| (faults[at], u8::try_from(server(round, at)).unwrap_or(1))).collect()
    }

    /// Sets the duration of `holdfast load`, and the limits that it must check.
    pub fn add_limit_args(&self, load: &mut Command, servers: u8) {
        let plan = self.plan(servers);
        let each =
            |fault: Fault| Duration::from_secs(self.hold) + fault.recovery_timeout() + PAUSE_BETWEEN_FAULTS;
        let seconds = (WARM_UP + plan.iter().map(|(fault, _)| each(*fault)).sum::<Duration>()).as_secs();
        load.args(["--duration", &seconds.to_string()]);
        if plan.iter().all(|(fault, _)| *fault != Fault::AllDown) {
            load.args(["--longest-gap", &ACK_GAP_MS_MAX.to_string(), "--no-refusals"]);
        }
    }

    /// Injects all faults while the load process `load` runs. Fails if that process exits early.
    pub fn run(&self, cluster: &Cluster, load: &mut Child) -> anyhow::Result<()> {
        let injector = Injector { began: now(), cluster, hold: Duration::from_secs(self.hold) };
        injector.wait(WARM_UP, load)?;
        for (fault, node) in self.plan(cluster.settings.nodes) {
            injector.inject(fault, node, load).with_context(|| format!("{fault:?} of server {node}"))?;
            injector.wait(PAUSE_BETWEEN_FAULTS, load)?;
        }
        injector.log("no more faults");
        Ok(())
    }
}

struct Injector<'a> {
    began: Instant,
    cluster: &'a Cluster,
    hold: Duration,
}

impl Injector<'_> {
    fn log(&self, message: &str) {
        eprintln!("    second {:.1}: {message}", self.began.elapsed().as_secs_f64());
    }

    fn wait(&self, time: Duration, load: &mut Child) -> anyhow::Result<()> {
        let began = now();
        while began.elapsed() < time {
            ensure!(load.try_wait()?.is_none(), "`holdfast load` exited before the last fault");
            pause(Duration::from_millis(50));
        }
        Ok(())
    }

    fn inject(&self, fault: Fault, node: u8, load: &mut Child) -> anyhow::Result<()> {
        let cluster = self.cluster;
        self.log(&match fault {
            Fault::AllDown => "SIGKILL for all servers".to_owned(),
            fault => format!("{fault:?} of server {node}").to_lowercase(),
        });
        match fault {
            Fault::Kill | Fault::All => cluster.kill(node)?,
            Fault::Pause => cluster.pause(node)?,
            Fault::Cut => cluster.cut(node, &Cut { clients: true, ..Cut::default() })?,
            Fault::AllDown => cluster.kill_all()?,
        }
        self.wait(self.hold, load)?;
        self.log("repair the fault");
        cluster.clear_faults()?;
        self.log("all servers reach each other again");
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_fault_hits_each_server() {
        let disturb = FaultOptions { disturb: vec![Fault::All], rounds: 3, hold: 1 };
        let mut plan: Vec<String> =
            disturb.plan(3).iter().map(|(fault, node)| format!("{fault:?} {node}")).collect();
        assert_eq!(plan[..4], ["Kill 1", "Pause 2", "Cut 3", "Kill 2"]);
        plan.sort();
        plan.dedup();
        assert_eq!(plan.len(), 9);
    }
}
