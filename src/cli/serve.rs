//! The `serve` command: loads the settings, sets up logging, builds the runtime and runs the node.

use super::demo::InitialData;
use super::{Serve, UsageError, center, demo};
use crate::addresses::Addresses;
use crate::assembly::{self, BackendBuilder, RunError};
use crate::exit::Exit;
use crate::listeners::OpenFileLimit;
use crate::settings::{Flags, Role, Settings, Sources, load, unknown_variables};
use crate::{file_modes, logs};

/// Runs a node until it stops.
pub fn serve(
    options: &Serve,
    build: impl FnOnce(Role, InitialData) -> Box<dyn BackendBuilder>,
) -> anyhow::Result<Exit> {
    let sources = Sources::with_process_env(options.config.clone(), flags(options));
    let mut settings =
        load(&sources).map_err(|findings| UsageError(format!("the settings are invalid\n{findings}")))?;
    let has_samples = options.sample.sample_data || options.sample.sample_inbox;
    let is_demo = options.demo || has_samples;
    if settings.node.role == Role::Edge && (is_demo || !options.center.is_empty()) {
        let reason =
            "--demo and --center are not allowed on an edge, which receives its configuration from the nodes";
        return Err(UsageError(reason.to_owned()).into());
    }
    let initial = if has_samples {
        InitialData::Sample(options.sample.clone())
    } else if options.demo {
        InitialData::Demo
    } else {
        InitialData::Center(initial_center_text(options)?)
    };
    file_modes::restrict_new_files();
    assembly::create_data_directory(&settings.store.directory).map_err(|error| {
        UsageError(format!(
            "store.directory: {} cannot be created: {error}",
            settings.store.directory.display()
        ))
    })?;
    let traces = logs::start(&settings).map_err(|error| UsageError(error.to_string()))?;
    let files = OpenFileLimit::raise(&mut settings);
    // A demo never reaches the full load that the limit is compared with.
    if !files.is_sufficient() && !is_demo {
        let runbook = "docs/runbook/node.md#open_files";
        tracing::warn!(code = "open_files", runbook, "{files}");
    }
    for unknown in unknown_variables(&sources.environment) {
        tracing::warn!(error = %unknown.finding, "unknown environment variable");
    }
    let runtime = build_runtime(&settings)?;
    // There may be millions of uploads, so the node does not wait.
    let directories = settings.clone();
    runtime.spawn_blocking(move || file_modes::restrict_existing_files(&directories));
    let ready = |addresses: &Addresses| {
        if is_demo {
            println!("{}", demo::greeting(addresses));
        }
        if options.sample.sample_data {
            println!("{}", demo::sample_greeting(addresses));
        }
    };
    let ended = runtime.block_on(assembly::run(&settings, build(settings.node.role, initial), ready));
    // The remaining tasks can be dropped, because everything acknowledged is already stored.
    runtime.shutdown_background();
    traces.finish();
    match ended {
        Ok(exit) => Ok(exit),
        Err(RunError::Listen(error)) => Err(UsageError(error.to_string()).into()),
        Err(RunError::Build(error)) => Err(error),
        Err(error) => Err(error.into()),
    }
}

fn build_runtime(settings: &Settings) -> std::io::Result<tokio::runtime::Runtime> {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    if settings.node.threads > 0 {
        builder.worker_threads(settings.node.threads);
    }
    builder.enable_all().thread_name("holdfast").build()
}

fn initial_center_text(options: &Serve) -> anyhow::Result<Option<String>> {
    if options.center.is_empty() {
        return Ok(None);
    }
    let (_, text) =
        center::read_quietly(&options.center).map_err(|findings| UsageError(findings.join("\n")))?;
    Ok(Some(text))
}

/// The flags that were given, by key.
fn flags(options: &Serve) -> Flags {
    let given = [
        ("node.role", &options.role),
        ("store.directory", &options.data),
        ("store.kind", &options.store),
        ("store.cassandra.contact_points", &options.contact_points),
        ("cluster.join", &options.join),
        ("cluster.found", &options.found),
        ("listen.public.address", &options.public),
        ("listen.staff.address", &options.staff),
        ("listen.ops.address", &options.ops),
        ("listen.peer.address", &options.peer),
        ("node.name", &options.name),
        ("log.level", &options.log_level),
        ("log.format", &options.log_format),
    ];
    given.into_iter().filter_map(|(key, value)| Some((key, value.clone()?))).collect()
}
