//! Backs up the store while actions are open, lets them run, and restores the backup.

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::Cluster as Servers;

use super::order::{Clients, Kind, Order};
use super::shop::HoldPoint;
use super::{Drill, STEP_WAIT};

const ACTIONS_PER_STAGE: usize = 5;
const SNAPSHOT: &str = "actions";

impl Drill<'_> {
    pub(super) fn restore(&mut self, cassandra: &Servers, backup: &Path) -> anyhow::Result<()> {
        eprintln!("--- back up actions that wait for the customer, the approval and the receiver");
        let shop = self.shop;
        let open = |_| {
            let order = Order::open(&self.clients, shop, Kind::Restored, |_| true)?;
            Ok((order.propose(&self.clients)?, order))
        };
        let orders = (0..3 * ACTIONS_PER_STAGE).map(open).collect::<anyhow::Result<Vec<_>>>()?;
        let agree = |clients: &Clients, orders: &[(u64, Order)]| {
            orders.iter().try_for_each(|(proposal, order)| {
                order.confirm()?;
                order.decide(clients, shop, *proposal).map(drop)
            })
        };
        orders[ACTIONS_PER_STAGE..].iter().try_for_each(|(_, order)| order.confirm())?;
        shop.hold_at(HoldPoint::Request);
        agree(&self.clients, &orders[2 * ACTIONS_PER_STAGE..])?;
        STEP_WAIT.until("the requests", || Ok((shop.held_count() == ACTIONS_PER_STAGE).then_some(())))?;
        let started = self.back_up(cassandra, backup)?;
        shop.release();
        agree(&self.clients, &orders)?;
        orders.iter().try_for_each(|(_, order)| order.wait_for_step(&self.clients, "ended").map(drop))?;

        eprintln!("--- restore the backup, and confirm and approve everything again");
        self.restore_backup(cassandra, backup, &started)?;
        self.clients = Clients::sign_in(self.cluster)?;
        agree(&self.clients, &orders)?;
        orders.iter().try_for_each(|(_, order)| order.wait_for_step(&self.clients, "ended").map(drop))?;
        self.orders.extend(orders.into_iter().map(|(_, order)| order));
        Ok(())
    }

    /// Copies a snapshot with the runbook's script, and returns when it began. Nothing is being written, so the
    /// order of the tables does not matter.
    fn back_up(&self, cassandra: &Servers, backup: &Path) -> anyhow::Result<String> {
        if backup.exists() {
            std::fs::remove_dir_all(backup)?;
        }
        let arguments = ["snapshot", "-t", SNAPSHOT, self.cluster.plan.store.keyspace()].map(str::to_owned);
        ensure!(cassandra.server(1).nodetool(&arguments)? == 0, "the snapshot failed");
        run_checked(self.backup_script(cassandra)?.args(["copy", SNAPSHOT]).arg(backup))?;
        Ok(std::fs::read_to_string(backup.join("started"))?.trim().to_owned())
    }

    /// Follows the runbook's steps.
    fn restore_backup(&self, cassandra: &Servers, backup: &Path, started: &str) -> anyhow::Result<()> {
        let plan = &self.cluster.plan;
        self.cluster.kill_all()?;
        self.cluster.nodes().try_for_each(|node| std::fs::remove_dir_all(node.data_dir()))?;
        plan.store.apply_schema(&plan.binary, true)?;
        run_checked(self.backup_script(cassandra)?.arg("import").arg(backup))?;
        let holdfast = || {
            let mut command = Command::new(&plan.binary);
            command.envs(plan.store.env_vars()).env("HOLDFAST_KEY", self.admin_key);
            command.env("HOLDFAST_OPS_URL", format!("http://{}", plan.nodes[0].ops()));
            command
        };
        run_checked(holdfast().args(["store", "restore", "--without-log", "--backup-started", started]))?;
        self.cluster.up()?;
        run_checked(holdfast().args(["store", "release"]))
    }

    fn backup_script(&self, cassandra: &Servers) -> anyhow::Result<Command> {
        let mut script = Command::new(holdfast_testkit::step::repo_root().join("deploy/holdfast-backup"));
        script.env("KEYSPACE", self.cluster.plan.store.keyspace());
        script.env("DATA", cassandra.layout.node_folder(1).join("data/data"));
        script.env("NODETOOL", cassandra.server(1).nodetool_command()?.join(" "));
        Ok(script)
    }
}

fn run_checked(command: &mut Command) -> anyhow::Result<()> {
    let program = command.get_program().to_owned();
    let output = command.output().with_context(|| format!("cannot run {}", program.display()))?;
    ensure!(output.status.success(), "{}: {}", program.display(), String::from_utf8_lossy(&output.stderr));
    Ok(())
}
