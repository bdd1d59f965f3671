//! The settings, addresses and folders of a local Cassandra cluster. The settings are saved between commands.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::{Parser, ValueEnum};

use crate::step;

/// The CQL port of each server.
pub const CQL_PORT: u16 = 9042;
/// The internode port of each server.
pub const INTERNODE_PORT: u16 = 7000;
/// The base of the JMX ports. All servers bind JMX to 127.0.0.1, so each server's port is this base plus the
/// last octet of its address.
const JMX_PORT_BASE: u16 = 7198;
/// The base of the group ids by which firewall rules identify a server. Each server's group id is this base
/// plus the last octet of its address.
const GROUP_ID_BASE: u32 = 9000;

/// A Cassandra release series that Holdfast is tested on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Version {
    /// The latest release series.
    #[value(name = "5.0")]
    V5_0,
    /// The previous release series.
    #[value(name = "4.1")]
    V4_1,
}

impl Version {
    /// The patch release that is downloaded.
    pub fn patch_release(self) -> &'static str {
        match self {
            Self::V5_0 => "5.0.9",
            Self::V4_1 => "4.1.10",
        }
    }
}

/// A setting that is on or off.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Switch {
    /// Enabled.
    On,
    /// Disabled.
    Off,
}

/// When a server syncs its commit log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum CommitLog {
    /// Sync periodically: a crash of the process loses nothing, but a power failure loses up to ten seconds
    /// of writes.
    Periodic,
    /// Acknowledge a write only after the next sync, at most 5 ms later.
    Group,
}

/// Which JIT compilers a server's JVM uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Compilers {
    /// Only the first-tier JIT compiler: the server starts quickly.
    First,
    /// All JIT compilers, as in production: the server reaches full speed after two to three minutes.
    Both,
}

impl Compilers {
    /// The value of the JVM option `TieredStopAtLevel`.
    pub fn tiered_stop_level(self) -> &'static str {
        match self {
            Self::First => "1",
            Self::Both => "4",
        }
    }
}

/// The settings of a Cassandra cluster.
#[derive(Debug, Clone, PartialEq, Eq, clap::Args)]
pub struct Settings {
    /// Number of servers
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..=3))]
    pub nodes: u8,
    /// Release series of Apache Cassandra
    #[arg(long, value_enum, default_value = "5.0")]
    pub version: Version,
    /// Heap size per server; use at least 256m
    #[arg(long, default_value = "384m", value_name = "SIZE")]
    pub heap: String,
    /// JIT compilers; with only the first tier, a server starts sooner but runs at half speed
    #[arg(long, value_enum, default_value = "first")]
    pub compilers: Compilers,
    /// Hinted handoff
    #[arg(long, value_enum, default_value = "on")]
    pub hints: Switch,
    /// Commit log sync mode
    #[arg(long, value_enum, default_value = "periodic")]
    pub commitlog: CommitLog,
    /// Number of tombstones at which a read fails; Cassandra warns at 1% of this number
    #[arg(long, default_value_t = 100_000, value_name = "N")]
    pub tombstones: u32,
    /// Require a password: user cassandra, password cassandra
    #[arg(long)]
    pub auth: bool,
    /// Require TLS, with a generated certificate
    #[arg(long)]
    pub tls: bool,
}

/// The parser for the settings file, which stores [`Settings`] as command-line flags.
#[derive(Debug, Parser)]
struct SettingsParser {
    #[command(flatten)]
    settings: Settings,
}

impl Settings {
    /// The default settings, with this number of nodes and this release series.
    pub fn with_nodes(nodes: u8, version: Version) -> Self {
        let mut settings = Self::parse(std::iter::empty::<&str>()).expect("each flag must have a default");
        settings.nodes = nodes;
        settings.version = version;
        settings
    }

    fn parse<'a>(flags: impl Iterator<Item = &'a str>) -> anyhow::Result<Self> {
        Ok(SettingsParser::try_parse_from(std::iter::once("up").chain(flags))?.settings)
    }

    /// Formats these settings as command-line flags.
    pub fn flags(&self) -> String {
        let name = |value: Option<clap::builder::PossibleValue>| {
            value.map_or(String::new(), |value| value.get_name().to_owned())
        };
        let mut flags = format!(
            "--nodes {} --version {} --heap {} --compilers {} --hints {} --commitlog {} --tombstones {}",
            self.nodes,
            name(self.version.to_possible_value()),
            self.heap,
            name(self.compilers.to_possible_value()),
            name(self.hints.to_possible_value()),
            name(self.commitlog.to_possible_value()),
            self.tombstones,
        );
        flags.push_str(if self.auth { " --auth" } else { "" });
        flags.push_str(if self.tls { " --tls" } else { "" });
        flags
    }

    /// Whether a cluster with these settings can reuse the data of a cluster that ran with the `other`
    /// settings.
    pub fn can_reuse_data_of(&self, other: &Self) -> bool {
        (self.nodes, self.version) == (other.nodes, other.version)
    }
}

/// The addresses and the folder of a cluster. Its nodes have consecutive addresses in 127.0.0.0/24.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClusterLayout {
    /// The last octet of the first node's address.
    pub first_octet: u8,
}

impl ClusterLayout {
    /// The last octet of a node's address. Nodes are counted from 1.
    fn last_octet(self, node: u8) -> u8 {
        self.first_octet.saturating_add(node).saturating_sub(1)
    }

    /// The address of a node.
    pub fn ip(self, node: u8) -> Ipv4Addr {
        Ipv4Addr::new(127, 0, 0, self.last_octet(node))
    }

    /// A node's CQL address.
    pub fn cql(self, node: u8) -> SocketAddr {
        (self.ip(node), CQL_PORT).into()
    }

    /// A node's JMX address, for `nodetool`.
    pub fn jmx(self, node: u8) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, JMX_PORT_BASE + u16::from(self.last_octet(node))).into()
    }

    /// The group id of a node's process. Firewall rules identify the node's packets by this id.
    pub fn group_id(self, node: u8) -> u32 {
        GROUP_ID_BASE + u32::from(self.last_octet(node))
    }

    /// The folder of the cluster.
    pub fn folder(self) -> PathBuf {
        step::target_dir().join("cassandra").join(format!("at-{}", self.first_octet))
    }

    /// The folder of a node.
    pub fn node_folder(self, node: u8) -> PathBuf {
        self.folder().join(format!("node-{node}"))
    }

    fn settings_file(self) -> PathBuf {
        self.folder().join("settings")
    }

    /// The settings with which the cluster was last started; `None` if the cluster was never started.
    pub fn load_settings(self) -> anyhow::Result<Option<Settings>> {
        let Ok(text) = std::fs::read_to_string(self.settings_file()) else { return Ok(None) };
        let settings = Settings::parse(text.split_whitespace());
        settings.map(Some).with_context(|| format!("{} cannot be read", self.settings_file().display()))
    }

    /// Saves the settings for later commands.
    pub fn save_settings(self, settings: &Settings) -> anyhow::Result<()> {
        std::fs::create_dir_all(self.folder())?;
        write(&self.settings_file(), &settings.flags())
    }
}

/// Writes a file. An error includes the file's path.
pub fn write(file: &Path, text: &str) -> anyhow::Result<()> {
    std::fs::write(file, text).with_context(|| format!("cannot write {}", file.display()))
}
