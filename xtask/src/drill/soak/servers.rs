//! The Cassandra servers, scaled to short days, and the tools that an operator runs on them.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cassandra::cql::Consistency;
use holdfast_testkit::cassandra::{self, Cluster, ClusterLayout, Compilers, Settings, Version};
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::process::State;
use holdfast_testkit::step;

use super::clock::DAY_SECS;
use super::link::CqlProxy;
use super::schedule::{FULL_PRELOAD, Schedule};
use super::{concurrently, stdout_of};
use crate::drill::erasure::places::files_under;

const LAYOUT: ClusterLayout = ClusterLayout { first_octet: 231 };
pub const FAILING_SERVER: u8 = 3;
const DUMP_ARGUMENTS: &str = "sstabledump.args";
/// A hundredth of Cassandra's default.
const TOMBSTONE_THRESHOLD: u32 = 1_000;
/// The start of a wrapper for `nodetool`. `holdfast-backup` names a server with -h, but these differ in their
/// JMX port. A class archive shortens the hundreds of Java starts.
const NODETOOL_WRAPPER: &str = r#"if [ "$1" = -h ]; then SERVER=$2; shift 2; fi
classes=-XX:SharedArchiveFile=$0.jsa
[ -e "$0.jsa" ] || classes=-XX:ArchiveClassesAtExit=$0.jsa
case $SERVER in
"#;

pub struct Servers {
    pub cluster: cassandra::KillGuard,
    pub store: Store,
    pub proxy: Arc<CqlProxy>,
    home: PathBuf,
    java: PathBuf,
}

impl Servers {
    pub fn start(schedule: &Schedule, home: &Path) -> anyhow::Result<Self> {
        eprintln!("--- start {} server(s) of Apache Cassandra", schedule.servers);
        // The optimizing compiler pays off only after a large preload, which also warms it up. Otherwise its
        // gains during the run would hide growing CPU use.
        let (compilers, heap) = if schedule.preload >= FULL_PRELOAD {
            (Compilers::Both, "1536m")
        } else {
            (Compilers::First, "768m")
        };
        let settings = Settings {
            compilers,
            heap: heap.to_owned(),
            tombstones: TOMBSTONE_THRESHOLD,
            ..Settings::with_nodes(schedule.servers, Version::V5_0)
        };
        let (java, _) = cassandra::ensure_installed(settings.version)?;
        let cluster = Cluster::start_guarded(LAYOUT, settings)?;
        let proxy = Arc::<CqlProxy>::default();
        let mut points = Vec::new();
        let mut script = NODETOOL_WRAPPER.to_owned();
        for server in cluster.nodes() {
            points.push(Arc::clone(&proxy).listen(LAYOUT.cql(server))?.to_string());
            let arguments = std::path::absolute(LAYOUT.node_folder(server).join("nodetool.args"))?;
            let java = java.display();
            let arguments = arguments.display();
            let port = LAYOUT.jmx(server).port();
            writeln!(script, "{server}) exec '{java}' \"$classes\" '@{arguments}' -p {port} \"$@\" ;;")?;
        }
        std::fs::write(home.join("nodetool"), script + "esac\nexit 2\n")?;
        let nodetool = std::fs::read_to_string(LAYOUT.node_folder(1).join("nodetool.args"))?;
        std::fs::write(home.join(DUMP_ARGUMENTS), nodetool.replace("tools.NodeTool", "tools.SSTableExport"))?;
        let store = Store::on_servers(points.join(","), schedule.servers, "soak");
        let servers = Self { cluster, store, proxy, home: home.to_owned(), java };
        // The first call writes the class archive, so it must run alone.
        servers.nodetool(1, &["flush", "system"])?;
        Ok(servers)
    }

    /// Replaces the keyspace with an empty one, whose grace periods count in days of this length.
    pub fn create_schema(&self, binary: &Path, day: Duration) -> anyhow::Result<()> {
        self.store.apply_schema(binary, true)?;
        let mut client = self.store.connect()?;
        let keyspace = self.store.keyspace();
        let tables = "SELECT table_name, gc_grace_seconds FROM system_schema.tables";
        for row in client.run(&format!("{tables} WHERE keyspace_name = '{keyspace}'"), Consistency::One)? {
            let grace = (row[1].parse::<u64>()? * day.as_secs()).div_ceil(DAY_SECS);
            let alter = format!("ALTER TABLE {keyspace}.{} WITH gc_grace_seconds = {grace}", row[0]);
            client.run(&alter, Consistency::One)?;
        }
        // Waits for schema agreement.
        self.cluster.clear_faults()
    }

    pub fn running(&self) -> impl Iterator<Item = u8> {
        self.cluster.nodes().filter(|server| self.cluster.server(*server).state() == State::Running)
    }

    fn nodetool(&self, server: u8, arguments: &[&str]) -> anyhow::Result<String> {
        stdout_of(
            Command::new("sh")
                .arg(self.home.join("nodetool"))
                .args(["-h", &server.to_string()])
                .args(arguments),
        )
    }

    pub fn in_parallel(&self, work: impl Fn(u8) -> anyhow::Result<()> + Sync) -> anyhow::Result<()> {
        concurrently(&self.running().collect::<Vec<_>>(), |server| work(*server))
    }

    /// Repairs one server's ranges after another's, because concurrent repairs conflict.
    pub fn repair(&self) -> anyhow::Result<()> {
        let arguments = ["repair", "-pr", self.store.keyspace()];
        self.running().try_for_each(|server| self.nodetool(server, &arguments).map(drop))
    }

    pub fn nodetool_on_each(&self, arguments: &[&str]) -> anyhow::Result<()> {
        let arguments = [arguments, &[self.store.keyspace()]].concat();
        self.in_parallel(|server| self.nodetool(server, &arguments).map(drop))
    }

    fn backup_script(&self, server: u8) -> anyhow::Result<Command> {
        let mut script = Command::new(step::repo_root().join("deploy/holdfast-backup"));
        script.current_dir(&self.home).env("NODETOOL", "sh nodetool").env("SERVER", server.to_string());
        script.env("KEYSPACE", self.store.keyspace()).env("DATA", data_dir(server)?);
        Ok(script)
    }

    pub fn back_up(&self, name: &str) -> anyhow::Result<()> {
        let all = self.cluster.nodes().map(|server| server.to_string());
        stdout_of(self.backup_script(1)?.args(["snapshot", name]).args(all))?;
        for server in self.cluster.nodes() {
            stdout_of(self.backup_script(server)?.args(["copy", name, &format!("{name}/{server}")]))?;
        }
        Ok(())
    }

    /// Imports a backup, and deletes it.
    pub fn import_backup(&self, name: &str) -> anyhow::Result<()> {
        self.in_parallel(|server| {
            stdout_of(self.backup_script(server)?.args(["import", &format!("{name}/{server}")])).map(drop)
        })?;
        Ok(std::fs::remove_dir_all(self.home.join(name))?)
    }

    /// The p99 of SSTables per recent read on the first server, for the table in which it is highest.
    pub fn sstables_per_read(&self) -> anyhow::Result<f64> {
        let histograms = self.nodetool(1, &["tablehistograms"])?;
        highest_p99(&histograms, self.store.keyspace()).context("nodetool tablehistograms printed no p99")
    }

    /// The data files of the tables whose folder starts with `prefix`.
    pub fn sstables(&self, server: u8, prefix: &str) -> anyhow::Result<Vec<PathBuf>> {
        let keyspace = data_dir(server)?.join(self.store.keyspace());
        let mut files = files_under(&keyspace)?;
        let start = format!("{}/{prefix}", keyspace.display());
        files.retain(|file| {
            file.to_str().is_some_and(|file| file.starts_with(&start) && file.ends_with("-Data.db"))
        });
        Ok(files)
    }

    /// The command line of `sstabledump`.
    pub fn dump_command(&self) -> [String; 2] {
        [self.java.display().to_string(), format!("@{}", self.home.join(DUMP_ARGUMENTS).display())]
    }
}

fn data_dir(server: u8) -> std::io::Result<PathBuf> {
    std::path::absolute(LAYOUT.node_folder(server).join("data/data"))
}

fn highest_p99(histograms: &str, keyspace: &str) -> Option<f64> {
    let p99 = |table: &str| {
        let line = |start| table.lines().find(|line| line.starts_with(start));
        let mut headings = line("Percentile")?.split("  ").map(str::trim).filter(|name| !name.is_empty());
        line("99%")?.split_whitespace().nth(headings.position(|name| name == "SSTables")?)?.parse().ok()
    };
    histograms.split(&format!("{keyspace}/")).skip(1).filter_map(p99).reduce(f64::max)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_p99_is_read_from_the_sstables_column_of_the_keyspace() {
        let table = |(name, p99)| {
            format!("{name} histograms\nPercentile   Read Latency   SSTables\n99%  88.15  {p99}\n")
        };
        let text = [("own/a", 2), ("system/b", 9), ("own/c", 7)].map(table).concat();
        assert_eq!([highest_p99(&text, "own"), highest_p99(&text, "none")], [Some(7.0), None]);
    }
}
