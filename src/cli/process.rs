//! `holdfast config` and `holdfast version`. These commands only print.

use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use holdfast_api_types::center_schema::center_schema;
use holdfast_config::center::Center;
use holdfast_config_store::secrets::read_secret_files;

use super::center;
use crate::exit::Exit;
use crate::settings::{Flags, KEYS, Sources, load, unknown_variables};

/// Checks the settings and the given files. Prints one error per line; warnings go to stderr.
pub fn check(config: Option<PathBuf>, files: &[PathBuf]) -> anyhow::Result<Exit> {
    let sources = Sources::with_process_env(config, Flags::new());
    let settings = load(&sources);
    let mut errors: Vec<String> =
        settings.as_ref().err().iter().flat_map(|found| &found.0).map(ToString::to_string).collect();
    for unknown in unknown_variables(&sources.environment) {
        if errors.iter().any(|error| error.starts_with(&format!("{}: ", unknown.finding.origin))) {
            continue;
        }
        if unknown.is_near_miss {
            errors.push(unknown.finding.to_string());
        } else {
            eprintln!("warning: {}", unknown.finding);
        }
    }
    let is_encrypted = || settings.as_ref().is_ok_and(|settings| settings.encryption.is_enabled());
    match (!files.is_empty()).then(|| center::read_for_store(files, is_encrypted)) {
        None => {}
        Some(Err(found)) => errors.extend(found),
        Some(Ok((center, _))) => {
            println!(
                "contact center: services {}, queues {}, agents {}, keys {}",
                center.services.len(),
                center.queues.len(),
                center.agents.len(),
                center.keys.len()
            );
            if let Ok(settings) = &settings {
                errors.extend(check_secrets(center, settings.secrets.directory.as_deref()));
            }
        }
    }
    errors.iter().for_each(|error| println!("{error}"));
    match errors.len() {
        0 => println!("ok"),
        1 => println!("1 finding"),
        more => println!("{more} findings"),
    }
    Ok(if errors.is_empty() { Exit::Success } else { Exit::Usage })
}

/// Checks the secret files that the configuration references. If `directory` is `None`, only prints a
/// warning, so that a CI pipeline without the secrets can still run `config check`.
fn check_secrets(mut center: Center, directory: Option<&Path>) -> Vec<String> {
    let names = center.secret_files();
    let Some(directory) = directory else {
        if !names.is_empty() {
            eprintln!(
                "warning: secrets.directory is not set, so the referenced secret files were not checked"
            );
        }
        return Vec::new();
    };
    let errors = center.resolve_secrets(&read_secret_files(directory, &names));
    errors.iter().map(|(key, reason)| format!("{key}: {reason}")).collect()
}

/// Prints the table of keys.
pub fn print_keys() -> anyhow::Result<Exit> {
    for key in &KEYS {
        println!("{} = {}", key.path, if key.default.is_empty() { "(none)" } else { key.default });
        println!("    {}\n    allowed: {}\n    variable: {}", key.help, key.allowed, key.variable());
    }
    Ok(Exit::Success)
}

/// Prints the JSON Schema of the contact center configuration.
pub fn print_center_schema() -> anyhow::Result<Exit> {
    print_schema(&center_schema())
}

/// Prints a JSON Schema. Ignores a broken pipe, because the reading process may exit early.
pub(super) fn print_schema(schema: &serde_json::Value) -> anyhow::Result<Exit> {
    match writeln!(std::io::stdout(), "{schema:#}") {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(Exit::Success),
    }
}

/// Prints the version.
pub fn print_version() -> anyhow::Result<Exit> {
    println!("holdfast {} ({}-{})", env!("CARGO_PKG_VERSION"), std::env::consts::ARCH, std::env::consts::OS);
    Ok(Exit::Success)
}
