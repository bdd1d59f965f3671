//! `holdfast schema`: applies and inspects the Cassandra schema. The command never alters a keyspace's
//! replication.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{bail, ensure};
use clap::{Args, Subcommand};
use holdfast_cassandra::preflight::{self, Severity};
use holdfast_cassandra::schema::keyspace;
use holdfast_cassandra::schema::notes::{MigrationState, StepsTable};
use holdfast_cassandra::schema::runner::{MigrationConfig, Progress, Runner};
use holdfast_cassandra::schema::status::status_of;
use holdfast_cassandra::schema::steps::STEPS;
use holdfast_cassandra::{Cassandra, connect, no_check};
use holdfast_config_store::upgrade::Upgrade;
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_shard::generation::{self, WriteMode};
use scylla::client::session::Session;

use super::UsageError;
use super::remote::block_on;
use crate::encryption::{self, KeyError, OpenStore};
use crate::exit::Exit;
use crate::settings::{Flags, Settings, Sources, StoreKind, load};
use crate::startup::cassandra::{cluster_config, options};
use crate::startup::upgrade::upgrade_instructions;

const UPGRADE_CHECK_TIMEOUT: Duration = Duration::from_secs(10);

pub use holdfast_cassandra::schema::Replication;

/// Subcommands of `schema`.
#[derive(Debug, Subcommand)]
pub enum Schema {
    /// Apply all missing schema steps, creating the keyspace if necessary.
    #[command(after_help = APPLY_HELP)]
    Apply {
        /// Replication for a new keyspace, for example dc1:3. An existing keyspace is never altered
        #[arg(long, value_name = "DATACENTRE:N,...")]
        replication: Option<Replication>,
        /// The options that select the Cassandra cluster.
        #[command(flatten)]
        at: KeyspaceOptions,
    },
    /// Create the role, the keyspace and its tables on the new Cassandra servers of `init --cluster`.
    #[command(after_help = SETUP_HELP)]
    Setup {
        /// The statements to run as Cassandra's default superuser, one per line
        #[arg(value_name = "FILE", default_value = "/etc/holdfast-cassandra/setup.cql")]
        file: PathBuf,
        /// The options that select the Cassandra cluster.
        #[command(flatten)]
        at: KeyspaceOptions,
    },
    /// List each schema step: whether it is applied, by which release, by whom and when.
    Status(KeyspaceOptions),
    /// Check that the schema supports this release. If the check fails, prints what to do and exits with 1.
    Check(KeyspaceOptions),
    /// Record a change of the keyspace's replication.
    #[command(after_help = ACCEPT_HELP)]
    Accept {
        /// The keyspace's current replication, for example dc1:5
        #[arg(long, value_name = "DATACENTRE:N,...")]
        replication: Replication,
        /// The options that select the Cassandra cluster.
        #[command(flatten)]
        at: KeyspaceOptions,
    },
}

const APPLY_HELP: &str = "\
Safe to interrupt and rerun: each completed statement is recorded, and the next run skips the recorded
statements. Only one run proceeds at a time; other runs wait. Nodes of the previous release also work with the
new schema. Apply the schema first, then upgrade the nodes. Fails if Cassandra can lose acknowledged writes.

Examples:
  holdfast schema apply --replication \"dc1:3\"    # First installation
  holdfast schema apply                          # Upgrade";

const SETUP_HELP: &str = "\
Waits until all servers are up. Safe to interrupt and rerun. See docs/runbook/three-machines.md";

const ACCEPT_HELP: &str = "\
Use this command after changing the replication factor or the datacenter. First stop all nodes, alter the
keyspace and complete a full repair on every server. Without the repair, reads can miss acknowledged messages.
See docs/runbook/cassandra.md#replication";

/// The options that select a Cassandra cluster and keyspace.
#[derive(Clone, Debug, Default, Args)]
pub struct KeyspaceOptions {
    /// Process configuration [default: holdfast.toml, if it exists]
    #[arg(long, value_name = "FILE", env = "HOLDFAST_CONFIG")]
    pub config: Option<PathBuf>,
    /// Cassandra contact points [store.cassandra.contact_points]
    #[arg(long, value_name = "HOST:PORT,...")]
    pub contact_points: Option<String>,
    /// Keyspace [store.cassandra.keyspace]
    #[arg(long, value_name = "NAME")]
    pub keyspace: Option<String>,
    /// Datacenter [store.cassandra.datacenter]
    #[arg(long, value_name = "NAME")]
    pub datacenter: Option<String>,
}

impl KeyspaceOptions {
    /// Returns the options that were given on the command line, as a map from setting name to value.
    #[must_use]
    pub fn flags(&self) -> Flags {
        let given = [
            ("store.cassandra.contact_points", &self.contact_points),
            ("store.cassandra.keyspace", &self.keyspace),
            ("store.cassandra.datacenter", &self.datacenter),
        ];
        given.into_iter().filter_map(|(key, value)| Some((key, value.clone()?))).collect()
    }

    /// Loads the settings, with `store.kind` forced to `cassandra`.
    pub(super) fn settings(&self) -> anyhow::Result<Settings> {
        let mut flags = self.flags();
        flags.insert("store.kind", "cassandra".to_owned());
        let settings = load(&Sources::with_process_env(self.config.clone(), flags));
        Ok(settings.map_err(|findings| UsageError(format!("invalid configuration\n{findings}")))?)
    }
}

/// Runs a subcommand of `schema`.
pub fn run(command: Schema) -> anyhow::Result<Exit> {
    match command {
        Schema::Apply { replication, at } => block_on(apply(at.settings()?, replication)),
        Schema::Setup { file, at } => block_on(async move {
            let settings = at.settings()?;
            super::schema_setup::run(&options(&settings), &file).await?;
            apply(settings, None).await
        }),
        Schema::Status(at) => block_on(status(at.settings()?)),
        Schema::Check(at) => block_on(check(at.settings()?)),
        Schema::Accept { replication, at } => block_on(accept(at.settings()?, replication)),
    }
}

async fn session(settings: &Settings) -> anyhow::Result<Session> {
    Ok(connect::maintenance_session(&options(settings)).await?)
}

/// Opens the store, and waits until Cassandra is reachable.
pub(super) async fn open_store(settings: &Settings) -> Result<OpenStore, KeyError> {
    let runtime: Arc<dyn Runtime> = SystemRuntime::start();
    let store = Cassandra::open(runtime, options(settings), no_check());
    store.wait_until_available().await;
    encryption::open(&settings.encryption, store).await
}

/// Why no node would start before a migration. `None` also if the store cannot be read, as without its
/// encryption key; a starting node checks again.
async fn pending_upgrade(settings: &Settings) -> Option<String> {
    let find = async { Upgrade::find(&*open_store(settings).await.ok()?.rows).await.ok()? };
    let runtime = SystemRuntime::start();
    tokio::select! {
        found = find => Some(upgrade_instructions(found?.store_level, StoreKind::Cassandra)),
        () = runtime.sleep(UPGRADE_CHECK_TIMEOUT) => None,
    }
}

/// Returns a name for this process, made of the host name and the process id. While this process holds the
/// lease for schema changes, waiting processes print the name.
pub(super) fn lease_holder_name(settings: &Settings) -> String {
    let host = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap_or_default();
    let host = if host.trim().is_empty() { settings.node.name.as_str() } else { host.trim() };
    format!("{host}, process {}", std::process::id())
}

async fn apply(settings: Settings, replication: Option<Replication>) -> anyhow::Result<Exit> {
    let session = Arc::new(session(&settings).await?);
    // An upgrade must stop here, while the previous release's nodes still serve.
    let commitlog =
        preflight::check_commitlog(&session, &SystemRuntime::start(), cluster_config(&settings)).await;
    ensure!(
        commitlog.severity != Severity::Refuse,
        "nothing was applied: a node would not start\n{commitlog}"
    );
    let config =
        MigrationConfig::new(&settings.store.cassandra.keyspace, replication, &lease_holder_name(&settings));
    let runner = Runner::new(&session, SystemRuntime::start(), config);
    let applied = runner.run(&mut |progress| eprintln!("{}", format_progress(&progress))).await?;
    let state = StepsTable::for_keyspace(&session, &settings.store.cassandra.keyspace).read().await?;
    println!("{}; statements applied: {applied}", status_of(&state.progress, STEPS));
    if let Some(reason) = pending_upgrade(&settings).await {
        bail!("the schema is complete, but {reason}");
    }
    Ok(Exit::Success)
}

fn format_progress(progress: &Progress) -> String {
    match progress {
        Progress::KeyspaceCreated(keyspace) => format!("created keyspace {keyspace}"),
        Progress::WaitingForLease { owner, expires_in_secs: seconds } => {
            format!("waiting for another schema run ({owner}); its lease expires within {seconds} s")
        }
        Progress::StatementApplied { step: (number, name), position: (position, total), statement } => {
            format!("step {number} {name}, {position} of {total}: {statement}")
        }
    }
}

async fn status(settings: Settings) -> anyhow::Result<Exit> {
    let session = session(&settings).await?;
    let name = &settings.store.cassandra.keyspace;
    let Some(found) = keyspace::read(&session, name).await? else {
        println!("keyspace {name} does not exist");
        return Ok(Exit::Failed);
    };
    println!("keyspace {name}: {}", found.replication);
    let state = StepsTable::for_keyspace(&session, name).read().await?;
    for line in status_lines(&state) {
        println!("{line}");
    }
    println!("{}", status_of(&state.progress, STEPS));
    Ok(Exit::Success)
}

/// Formats one line for each schema step that this binary defines or that is recorded in the keyspace. If a
/// process holds the lease for schema changes, a final line names that process.
fn status_lines(state: &MigrationState) -> Vec<String> {
    let known = STEPS.iter().map(|step| (step.number, step.name.to_owned()));
    let mut names: std::collections::BTreeMap<u32, String> = known.collect();
    names.extend(state.progress.iter().map(|(number, note)| (*number, note.name.clone())));
    let line = |(number, name): (&u32, &String)| match state.progress.get(number) {
        None => format!("{number:04} {name}: missing"),
        Some(note) if note.applied_statements < note.total_statements => {
            format!(
                "{number:04} {name}: {} of {} statements done",
                note.applied_statements, note.total_statements
            )
        }
        Some(note) => {
            let at = i64::try_from(note.applied_at_ms)
                .ok()
                .and_then(|at| jiff::Timestamp::from_millisecond(at).ok());
            let at = at.map_or_else(|| "?".to_owned(), |at| format!("{at:.0}"));
            format!("{number:04} {name}: done at {at} by release {} ({})", note.release, note.applied_by)
        }
    };
    let mut lines: Vec<String> = names.iter().map(line).collect();
    if let Some(lease) = &state.lease {
        lines.push(format!(
            "a schema run is in progress: {}, lease expires within {} s",
            lease.owner, lease.ttl_secs
        ));
    }
    lines
}

async fn check(settings: Settings) -> anyhow::Result<Exit> {
    let session = session(&settings).await?;
    let name = &settings.store.cassandra.keyspace;
    let found = keyspace::read(&session, name).await?;
    if let Err(problem) = keyspace::create_statement_if_missing(name, found.as_ref(), None) {
        println!("{problem}: run holdfast schema apply");
        return Ok(Exit::Failed);
    }
    let state = StepsTable::for_keyspace(&session, name).read().await?;
    let status = status_of(&state.progress, STEPS);
    println!("{status}");
    Ok(if status.is_usable() { Exit::Success } else { Exit::Failed })
}

async fn accept(settings: Settings, replication: Replication) -> anyhow::Result<Exit> {
    let options = options(&settings);
    let session = session(&settings).await?;
    let found = keyspace::read(&session, &options.keyspace).await?;
    // Fails unless the keyspace really has this replication.
    keyspace::create_statement_if_missing(&options.keyspace, found.as_ref(), Some(&replication))?;
    let noted = format!("{}:{}", options.datacenter, replication.factor(&options.datacenter));
    let store = open_store(&settings).await?.rows;
    if generation::read_cluster(store.as_ref()).await?.is_none() {
        bail!("no node has started yet; the first one records the replication automatically");
    }
    generation::record_replication(store.as_ref(), &noted, WriteMode::Force).await?;
    println!("recorded replication {noted}");
    Ok(Exit::Success)
}

/// Records in the store that a cluster generation is abandoned, so that the nodes may bootstrap a new
/// cluster. Each bootstrap starts a new generation. `lost_generation` is the number of the generation to
/// abandon.
pub(super) async fn abandon_generation(settings: Settings, lost_generation: u32) -> anyhow::Result<Exit> {
    // If Cassandra is unreachable, `store` waits forever. `session` returns an error instead, so call
    // `session` first.
    session(&settings).await?;
    let store = open_store(&settings).await?.rows;
    let Some(row) = generation::abandon(store.as_ref(), lost_generation).await? else {
        bail!("no cluster has been bootstrapped here yet; the nodes do that automatically");
    };
    if row.generation <= lost_generation || !row.is_fencing_pending() {
        bail!(
            "generation {lost_generation} is not the latest bootstrapped generation, which is {}: nothing was changed",
            row.fenced_below
        );
    }
    println!(
        "generation {lost_generation} is abandoned: a node with cluster.found = \"once\" bootstraps the next one \
         within 30 seconds"
    );
    Ok(Exit::Success)
}
