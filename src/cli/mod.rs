//! The command line of `holdfast`: defines the commands and their help, and dispatches to their modules.

mod admin;
mod center;
mod channel;
mod cluster;
pub mod demo;
mod doctor;
mod flow;
mod knowledge;
mod mask;
mod mcp;
mod process;
mod remote;
mod responses;
pub(super) mod routing;
mod rules;
mod schema;
mod schema_setup;
mod serve;
mod statistics;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use clap::{Args, Parser, Subcommand};
use holdfast_load_test::check::CheckArgs;
use holdfast_load_test::corpus::CorpusArgs;
use holdfast_load_test::drill::{self, DrillArgs, repair};
use holdfast_load_test::load::LoadArgs;

use self::admin::secrets;
use self::demo::{InitialData, SampleOptions};
use crate::assembly::BackendBuilder;
use crate::encryption::KeyError;
use crate::exit::Exit;
use crate::ops::drill::freeze_threads;
use crate::settings::Role;

/// A highly available contact-center chat server.
#[derive(Debug, Parser)]
#[command(name = "holdfast", version, about, after_help = MAIN_HELP, arg_required_else_help = true)]
pub struct Cli {
    /// The subcommand.
    #[command(subcommand)]
    pub command: Command,
}

const MAIN_HELP: &str = "\
Examples:
  holdfast serve --demo --data /tmp/holdfast-demo    # Run a demo contact center
  holdfast init                                      # Create a new contact center
  holdfast config check center.toml                  # Validate a configuration
  holdfast apply center.toml                         # Apply a configuration to a running node
  holdfast cluster status                            # Show nodes, shards and the Raft quorum

Exit codes:
   0  success, or a clean shutdown
   1  the command failed, the verdict is BROKEN, or differences were found
   2  invalid command line or configuration
  70  the store could not be synced to disk
  71  unrecoverable internal failure; restart the process
  75  the shutdown deadline passed with work in flight
 130  immediate shutdown after a second signal";

/// The subcommands of `holdfast`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Create the files of a new contact center, with its first admin.
    Init(admin::init::Init),
    /// Issue new certificates for the three machines of `init --cluster`.
    RenewCertificates(admin::init::Renewal),
    /// Run a node, or an edge (a process that serves only customers).
    Serve(Box<Serve>),
    /// Validate configuration files, list the available settings, or print a JSON Schema.
    #[command(subcommand)]
    Config(Config),
    /// Apply a contact center configuration to a running node, without a restart.
    Apply(Apply),
    /// Show what `apply` would change. Exits with 1 if there are differences.
    Diff(Diff),
    /// Print a running node's contact center configuration as one file.
    Export(Export),
    /// Manage the library of standard (canned) responses for agents.
    #[command(subcommand)]
    Responses(responses::Command),
    /// Import, export and evaluate the help articles of the answer bot and agent assist.
    #[command(subcommand)]
    Knowledge(knowledge::Command),
    /// Set up and test messaging channels such as WhatsApp.
    #[command(subcommand)]
    Channel(channel::Command),
    /// List the tools of an MCP server, to declare them as actions.
    #[command(subcommand)]
    Mcp(mcp::Command),
    /// Test flows before you apply them.
    #[command(subcommand)]
    Flow(flow::Flow),
    /// Simulate routing with recorded traffic or a CSV file.
    #[command(subcommand)]
    Routing(routing::Routing),
    /// Test inbox rules on past conversations.
    #[command(subcommand)]
    Rules(rules::RulesCommand),
    /// Check, rebuild and export the statistics behind the reports.
    #[command(subcommand)]
    Statistics(statistics::Command),
    /// Save and replay legal holds and erasure requests, and verify erasure certificates.
    #[command(subcommand)]
    Erasure(admin::erasure::Command),
    /// Export, import and compare archives of conversations and contacts.
    #[command(subcommand)]
    Records(admin::records::Records),
    /// Add and update agents, contacts or standard responses from a CSV or .xlsx file.
    Import(admin::import::Import),
    /// Test masking rules against sample text.
    #[command(subcommand)]
    Mask(mask::Mask),
    /// Show cluster status, drain or remove nodes, and change the Raft voters.
    #[command(subcommand)]
    Cluster(cluster::Cluster),
    /// Create and verify the Apache Cassandra schema.
    #[command(subcommand)]
    Schema(schema::Schema),
    /// Restore, verify or compact the store, and rotate its signing keys.
    #[command(subcommand)]
    Store(admin::store::Command),
    /// Run read-only checks of the machine, the configuration and the store.
    Doctor(doctor::Doctor),
    /// Read an agent's password and print its hash for the contact center configuration.
    HashPassword,
    /// Generate an API key and print it with its hash for the contact center configuration.
    HashKey,
    /// Run a load test with simulated customers and agents, and verify the messages that they received.
    Load(Box<LoadArgs>),
    /// Check a `holdfast load` history for lost, duplicated or reordered messages.
    Check(CheckArgs),
    /// Run a failover drill: inject a fault into a running cluster and measure the pause.
    Drill(Box<DrillArgs>),
    /// Test how a customer client handles lost responses, outages and a hung node. The client can be written
    /// in any language.
    DrillClient(drill::ClientDrillArgs),
    /// Generate conversation files for `holdfast load`.
    Corpus(CorpusArgs),
    /// Print the version and build target.
    Version,
    /// Prepare an installation on Kubernetes. Internal: the Helm chart runs this command.
    #[command(subcommand, hide = true)]
    Chart(admin::init::chart::Command),
    /// Freeze all threads of a node temporarily. Internal: a node starts this command during a drill.
    #[command(hide = true)]
    Hold {
        /// Process id of the node.
        node: i32,
        /// How long to freeze the node, in milliseconds.
        for_ms: u64,
    },
    /// Repair a drill's fault after a timeout or when the drill exits. Internal: the drill starts this
    /// command.
    #[command(hide = true)]
    Mend {
        /// How long to wait before the repair, in milliseconds.
        within_ms: u64,
        /// The repair command.
        command: String,
    },
}

const SERVE_HELP: &str = "\
Examples:
  holdfast serve --demo --data /tmp/holdfast-demo
  holdfast serve --sample-data --sample-inbox --data /tmp/holdfast-sample
  holdfast serve --config holdfast.toml --center center.toml
  holdfast serve --config holdfast.toml --join node-1:7083

Precedence, highest first: options, environment variables (such as HOLDFAST_STORE__DIRECTORY), holdfast.toml.
Run `holdfast config keys` to list all settings.

Signals:
  SIGTERM, SIGINT  Shut down gracefully within stop.deadline; a second signal stops immediately
  SIGHUP           Reload TLS certificates";

/// Options of `serve`.
#[derive(Clone, Debug, Default, Args)]
#[command(
    after_help = SERVE_HELP
)]
pub struct Serve {
    /// Process configuration [default: holdfast.toml, if it exists]
    #[arg(long, value_name = "FILE", env = "HOLDFAST_CONFIG")]
    pub config: Option<PathBuf>,
    /// Role: node, or edge (public listener only; no store, shards or vote) [node.role]
    #[arg(long, value_name = "ROLE")]
    pub role: Option<String>,
    /// Data directory [store.directory]
    #[arg(long, value_name = "DIR")]
    pub data: Option<String>,
    /// Store type: embedded, cassandra [store.kind]
    #[arg(long, value_name = "KIND")]
    pub store: Option<String>,
    /// Cassandra contact points [store.cassandra.contact_points]
    #[arg(long, value_name = "HOST:PORT,...")]
    pub contact_points: Option<String>,
    /// Seed nodes; without them, a node with an empty directory bootstraps a cluster [cluster.join]
    #[arg(long, value_name = "HOST:PORT,...")]
    pub join: Option<String>,
    /// Which node bootstraps a cluster. With "alone", any new node without --join bootstraps. With "once",
    /// all nodes can use the same --join: one of them bootstraps, and the others join it [cluster.found]
    #[arg(long, value_name = "WHO")]
    pub found: Option<String>,
    /// Listen address for customers [listen.public.address]
    #[arg(long, value_name = "ADDRESS:PORT")]
    pub public: Option<String>,
    /// Listen address for agents and supervisors [listen.staff.address]
    #[arg(long, value_name = "ADDRESS:PORT")]
    pub staff: Option<String>,
    /// Listen address for metrics, probes and administration [listen.ops.address]
    #[arg(long, value_name = "ADDRESS:PORT")]
    pub ops: Option<String>,
    /// Listen address for other nodes [listen.peer.address]
    #[arg(long, value_name = "ADDRESS:PORT")]
    pub peer: Option<String>,
    /// Name of this node [node.name]
    #[arg(long)]
    pub name: Option<String>,
    /// Log level: error, warn, info, debug, trace, or filters [log.level]
    #[arg(long, value_name = "LEVEL")]
    pub log_level: Option<String>,
    /// Log format: json or text [log.format]
    #[arg(long, value_name = "FORMAT")]
    pub log_format: Option<String>,
    /// Contact center files; they are applied if the store is empty or they have changed
    #[arg(long, value_name = "FILE", conflicts_with = "demo")]
    pub center: Vec<PathBuf>,
    /// Load the demo contact center if the store has no configuration, and print the demo's URLs
    #[arg(long)]
    pub demo: bool,
    #[command(flatten)]
    pub sample: SampleOptions,
}

/// Subcommands of `config`.
#[derive(Debug, Subcommand)]
pub enum Config {
    /// Validate the process configuration and any contact center files. Each error gives the file, line,
    /// key and allowed values.
    Check {
        /// Process configuration [default: holdfast.toml, if it exists]
        #[arg(long, value_name = "FILE", env = "HOLDFAST_CONFIG")]
        config: Option<PathBuf>,
        /// Contact center files
        #[arg(value_name = "FILES")]
        files: Vec<PathBuf>,
    },
    /// List every process setting with its default, allowed values and description.
    Keys,
    /// Print the JSON Schema of the contact center configuration, for editors and forms.
    #[command(after_help = SCHEMA_HELP)]
    Schema,
}

const SCHEMA_HELP: &str = "\
Example:
  holdfast config schema > center.schema.json

Taplo and the Even Better TOML extension then complete and check keys in a file that starts with:
  #:schema ./center.schema.json

The schema does not cover templates or references between tables. `holdfast config check` validates both.";

/// Options of `apply`.
#[derive(Debug, Args)]
#[command(after_help = "\
The command validates the files locally, and then replaces the whole configuration. If the replacement would
discard changes that were made in the console, the command lists those changes and asks for confirmation.
Without a terminal, the command applies the files without asking. Unless --base is given, it then lists the
discarded changes in a warning.

Examples:
  holdfast apply center.toml flows.toml
  holdfast apply --version 7    # Roll back to version 7")]
pub struct Apply {
    /// Contact center files; together they are the whole configuration
    #[arg(value_name = "FILES", required_unless_present = "version")]
    pub files: Vec<PathBuf>,
    /// Roll back to this earlier version instead of applying files; revoked access is not restored
    #[arg(long, value_name = "N", conflicts_with = "files")]
    pub version: Option<u64>,
    /// Fail unless this version is still active [default: the version active when the command starts]
    #[arg(long, value_name = "N")]
    pub base: Option<u64>,
    /// Discard changes that were made in the console
    #[arg(long, short)]
    pub yes: bool,
    /// Like --yes, and let the files restore revoked access, such as a deleted key or a disabled account
    #[arg(long)]
    pub force: bool,
    /// The node to ask.
    #[command(flatten)]
    pub node: Remote,
}

/// Options of `diff`.
#[derive(Debug, Args)]
pub struct Diff {
    /// Contact center files; together they are the whole configuration
    #[arg(value_name = "FILES", required = true)]
    pub files: Vec<PathBuf>,
    /// The node to ask.
    #[command(flatten)]
    pub node: Remote,
}

/// Options of `export`.
#[derive(Debug, Args)]
pub struct Export {
    /// Version to export [default: the active version]
    #[arg(long, value_name = "N")]
    pub version: Option<u64>,
    /// The node to ask.
    #[command(flatten)]
    pub node: Remote,
}

/// The options for calling a running node's ops listener. The API key or admin token comes from
/// `HOLDFAST_KEY` or a file. No option takes the key itself, because every user of the machine can read a
/// command line.
#[derive(Clone, Debug, Args)]
pub struct Remote {
    /// URL of the node's ops listener
    #[arg(long, value_name = "URL", env = "HOLDFAST_OPS_URL", default_value = "http://127.0.0.1:7082")]
    pub ops: String,
    /// File containing the API key or admin token [default: the HOLDFAST_KEY environment variable]
    #[arg(long, value_name = "FILE")]
    pub key_file: Option<PathBuf>,
}

/// Runs a command, and returns its exit code. `build` supplies the backend for `serve`.
pub fn run(command: Command, build: impl FnOnce(Role, InitialData) -> Box<dyn BackendBuilder>) -> ExitCode {
    let done = match command {
        Command::Init(options) => admin::init::run(&options),
        Command::RenewCertificates(renewal) => renewal.run(),
        Command::Serve(options) => serve::serve(&options, build),
        Command::Config(Config::Check { config, files }) => process::check(config, &files),
        Command::Config(Config::Keys) => process::print_keys(),
        Command::Config(Config::Schema) => process::print_center_schema(),
        Command::Apply(options) => center::apply(&options),
        Command::Diff(options) => center::diff(&options),
        Command::Export(options) => center::export(&options),
        Command::Responses(command) => responses::run(&command),
        Command::Knowledge(command) => knowledge::run(&command),
        Command::Channel(command) => channel::run(&command),
        Command::Mcp(command) => mcp::run(&command),
        Command::Flow(command) => flow::run(command),
        Command::Routing(command) => routing::run(&command),
        Command::Rules(command) => rules::run(&command),
        Command::Statistics(command) => statistics::run(&command),
        Command::Erasure(command) => admin::erasure::run(&command),
        Command::Import(options) => admin::import::run(&options),
        Command::Records(command) => {
            crate::file_modes::restrict_new_files();
            admin::records::run(&command)
        }
        Command::Mask(command) => mask::run(&command),
        Command::Cluster(command) => cluster::run(&command),
        Command::Schema(command) => schema::run(command),
        Command::Store(command) => admin::store::run(command),
        Command::Doctor(options) => doctor::run(&options),
        Command::HashPassword => secrets::hash_password(),
        Command::HashKey => secrets::print_new_key(),
        Command::Version => process::print_version(),
        Command::Chart(command) => admin::init::chart::run(&command),
        Command::Hold { node, for_ms } => return freeze(node, for_ms),
        // The tools return their own exit codes. An `Err` means that the tool could not start. Treat that
        // failure as a usage error.
        Command::Load(options) => {
            return options
                .main()
                .unwrap_or_else(|error| report_error(&UsageError(format!("{error:#}")).into()));
        }
        Command::Check(options) => {
            return options
                .run()
                .unwrap_or_else(|error| report_error(&UsageError(format!("{error:#}")).into()));
        }
        Command::Drill(options) if options.canaries => print_drill_config(&options),
        Command::Drill(options) => return options.main(),
        Command::DrillClient(options) => return options.main(secrets::hash),
        Command::Mend { within_ms, command } => {
            repair(Duration::from_millis(within_ms), &command).map(|()| Exit::Success)
        }
        Command::Corpus(options) => return options.run().unwrap_or_else(|error| report_error(&error)),
    };
    done.map_or_else(|error| report_error(&error), ExitCode::from)
}

/// Prints the contact center configuration that a drill's simulated customers and agents need.
fn print_drill_config(options: &DrillArgs) -> anyhow::Result<Exit> {
    let password = options.password().map_err(|error| UsageError(error.to_string()))?;
    print!("{}", drill::canaries::center_config(&secrets::hash(&password)?));
    Ok(Exit::Success)
}

/// Runs the helper process that freezes a node. `hold` already reports its error to the node on stdout, so
/// this function prints nothing.
fn freeze(node: i32, for_ms: u64) -> ExitCode {
    let held = freeze_threads(node, Duration::from_millis(for_ms));
    held.map_or_else(|_| Exit::Failed.into(), |()| Exit::Success.into())
}

fn report_error(error: &anyhow::Error) -> ExitCode {
    eprintln!("holdfast: {error:#}");
    let is_usage =
        error.is::<UsageError>() || matches!(error.downcast_ref(), Some(KeyError::SettingsMismatch(_)));
    ExitCode::from(if is_usage { Exit::Usage } else { Exit::Failed })
}

/// The error for an invalid command line or configuration. The process exits with code 2.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct UsageError(pub String);

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;

    #[test]
    fn every_command_and_argument_has_help() {
        let mut cli = Cli::command();
        cli.build();
        for command in cli.get_subcommands() {
            assert!(command.get_about().is_some(), "{} has no help", command.get_name());
            for argument in command.get_arguments() {
                assert!(
                    argument.get_help().is_some(),
                    "{} {} has no help",
                    command.get_name(),
                    argument.get_id()
                );
            }
        }
        cli.debug_assert();
    }

    #[test]
    fn the_help_lists_every_exit_code() {
        for (_, code, words) in Exit::ALL {
            assert!(MAIN_HELP.contains(&format!("{code:>4}  {words}")), "{code} {words}");
        }
    }

    #[test]
    fn apply_requires_either_files_or_a_version() {
        assert!(Cli::try_parse_from(["holdfast", "apply"]).is_err());
        assert!(Cli::try_parse_from(["holdfast", "apply", "--version", "3"]).is_ok());
        assert!(Cli::try_parse_from(["holdfast", "apply", "a.toml", "b.toml"]).is_ok());
        assert!(Cli::try_parse_from(["holdfast", "apply", "a.toml", "--version", "3"]).is_err());
    }

    #[test]
    fn a_hash_verifies_its_password_and_no_other() {
        use argon2::password_hash::PasswordVerifier as _;
        let hash = secrets::hash("correct horse").expect("hashing must succeed");
        assert!(hash.starts_with("$argon2id$"), "{hash}");
        let hash = argon2::password_hash::phc::PasswordHash::new(&hash).expect("expected a PHC string");
        assert!(argon2::Argon2::default().verify_password(b"correct horse", &hash).is_ok());
        assert!(argon2::Argon2::default().verify_password(b"battery staple", &hash).is_err());
    }

    #[test]
    fn the_demo_parses_and_its_greeting_names_every_agent() {
        let sources = [holdfast_config::center::Source { name: "demo.toml", text: demo::CENTER }];
        let center = holdfast_config::center::parse(&sources).expect("the demo must parse");
        assert!(center.services.contains_key("support") && center.services.contains_key("sales"));
        let text = demo::greeting(&crate::addresses::Addresses {
            public: "http://p".into(),
            staff: "http://s".into(),
            ops: "http://o".into(),
            peer: "e".into(),
            pid: 1,
        });
        for agent in center.agents.keys() {
            assert!(text.contains(&agent.0), "{} is not in the greeting", agent.0);
        }
    }

    #[test]
    fn the_example_flows_match_their_scenes() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("config");
        let files = vec![root.join("flows.example.toml")];
        let scenes = vec![root.join("scenes")];
        let tried = super::flow::Flow::Test { files, scenes, write: false };
        assert!(matches!(super::flow::run(tried).expect("the scenes must run"), Exit::Success));
    }
}
