//! `init`: writes the files of a new contact center. It never overwrites a file.

mod certificates;
pub mod chart;
mod cluster;
mod files;

use std::io::IsTerminal as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use clap::Args;
use holdfast_api::auth::password::derive_temporary;
use holdfast_config::center::{self, Source, toml_key};
use holdfast_encryption::keys::Key;
use holdfast_text::{encoding, phone};
use secrecy::ExposeSecret as _;

use self::cluster::Cluster;
pub use self::cluster::renewal::Renewal;
use self::files::{CreatedFiles, PRIVATE_MODE};
use super::secrets;
use crate::cli::UsageError;
use crate::exit::Exit;
use crate::settings::{DEFAULT_FILE, Flags, Sources, load};

const SETTINGS: &str = include_str!("holdfast.toml");
const DATA_DIRECTORY: &str = "holdfast-data";
const CENTER_FILE: &str = "center.toml";
const ADMIN_KEY_FILE: &str = "admin.key";
const SECRET_DIRECTORY: &str = "holdfast-secrets";
const ENCRYPTION_KEY_FILE: &str = "accounts-key";
/// It is outside the secrets directory, whose files a configuration can send to other systems.
const STORE_KEY_FILE: &str = "encryption.key";
const DEFAULT_ADMIN: &str = "admin";

/// Options of `init`.
#[derive(Debug, Args)]
#[command(after_help = "\
Writes holdfast.toml, center.toml and admin.key, readable only by you. At a terminal it asks for what is
missing. Otherwise the admin is named `admin`, and the password is read from standard input.

Examples:
  holdfast init
  holdfast init /srv/holdfast --admin ann@example.com --password-file password.txt --phone-region DE
  holdfast init cluster --cluster 10.0.0.1,10.0.0.2,10.0.0.3 --address 10.0.0.10 --interface eth0")]
pub struct Init {
    /// Directory for the files; it is created if necessary
    #[arg(value_name = "DIR", default_value = ".")]
    directory: PathBuf,
    /// Sign-in name of the first admin
    #[arg(long, value_name = "NAME")]
    admin: Option<String>,
    /// File containing that admin's password, of at least 8 characters
    #[arg(long, value_name = "FILE")]
    password_file: Option<PathBuf>,
    /// Country of the phone numbers that customers write without a country code, such as DE
    #[arg(long, value_name = "COUNTRY", value_parser = parse_region)]
    phone_region: Option<String>,
    /// Also write a key for authenticator secrets to holdfast-secrets/; the default if it asks for the password
    #[arg(long)]
    encryption_key: bool,
    /// Encrypt the store, uploads and index with a new key, encryption.key; later, that takes `store copy`
    #[arg(long)]
    encrypt: bool,
    #[command(flatten)]
    cluster: cluster::Options,
}

/// Writes and validates the files, and prints the next steps.
pub fn run(options: &Init) -> anyhow::Result<Exit> {
    let directory = &options.directory;
    let cluster = options.cluster.cluster()?;
    // An existing script may copy the three files elsewhere, or have a secrets directory of its own.
    let is_interactive = options.password_file.is_none() && std::io::stdin().is_terminal();
    let has_accounts_key =
        options.encryption_key || cluster.is_some() || (is_interactive && !options.encrypt);
    let mut names = vec![DEFAULT_FILE, CENTER_FILE, ADMIN_KEY_FILE, DATA_DIRECTORY];
    names.extend(has_accounts_key.then_some(SECRET_DIRECTORY));
    names.extend(options.encrypt.then_some(STORE_KEY_FILE));
    let names =
        cluster.as_ref().map_or_else(|| names.into_iter().map(String::from).collect(), Cluster::output_names);
    if let Some(path) =
        names.iter().map(|name| directory.join(name)).find(|path| path.symlink_metadata().is_ok())
    {
        bail!(UsageError(format!(
            "{} already exists; choose a new directory: holdfast init DIR",
            path.display()
        )));
    }
    let admin = admin_name(options)?;
    let (key, key_hash) = secrets::new_key()?;
    // The name is checked before the password is typed, with a hash that is never written.
    check(&center_text(&admin, &derive_temporary(0).hash, &key_hash, has_accounts_key))?;
    let contacts = contacts_text(phone_region(options)?.as_deref());
    let mut center = center_text(
        &admin,
        &secrets::check_and_hash(&read_admin_password(options)?)?,
        &key_hash,
        has_accounts_key,
    ) + &contacts;
    let maintenance_key = cluster.is_some().then(|| cluster::add_maintenance_key(&mut center)).transpose()?;
    check(&center)?;
    std::fs::create_dir_all(directory).with_context(|| format!("cannot create {}", directory.display()))?;
    let mut common = vec![(CENTER_FILE.into(), center), (ADMIN_KEY_FILE.into(), format!("{key}\n"))];
    common.extend(maintenance_key);
    if options.encrypt {
        common.push((STORE_KEY_FILE.into(), format!("{}\n", Key::generate().to_base64().expose_secret())));
    }
    match cluster {
        Some(cluster) => {
            cluster.write(directory, common, options.encrypt)?;
            cluster.print_next_steps(directory, &admin);
        }
        None => write_single(options, common, has_accounts_key, &admin)?,
    }
    Ok(Exit::Success)
}

fn write_single(
    options: &Init,
    mut common: Vec<(PathBuf, String)>,
    has_accounts_key: bool,
    admin: &str,
) -> anyhow::Result<()> {
    let directory = &options.directory;
    let secret_directory = directory.canonicalize()?.join(SECRET_DIRECTORY);
    let mut settings = if has_accounts_key { settings_text(&secret_directory) } else { SETTINGS.to_owned() };
    if options.encrypt {
        settings += &encryption_text(&secret_directory.with_file_name(STORE_KEY_FILE));
    }
    common.push((DEFAULT_FILE.into(), settings));
    let mut files = CreatedFiles::default();
    if has_accounts_key {
        files.create_private_dir(&secret_directory)?;
        common.push((secret_directory.join(ENCRYPTION_KEY_FILE), format!("{}\n", secrets::random_hex()?)));
    }
    for (name, text) in &common {
        files.write_new(&directory.join(name), PRIVATE_MODE, text)?;
    }
    let sources = Sources::with_process_env(Some(directory.join(DEFAULT_FILE)), Flags::new());
    let settings =
        load(&sources).map_err(|findings| UsageError(format!("the settings are invalid\n{findings}")))?;
    files.keep();
    println!("Created {DEFAULT_FILE}, {CENTER_FILE} and {ADMIN_KEY_FILE}. Start the server:\n");
    if directory != Path::new(".") {
        println!("  cd {}", shell_quote(directory));
    }
    println!("  holdfast serve --center {CENTER_FILE}\n");
    println!("Then open http://{}/admin and sign in as {admin}.", settings.listen.staff.address);
    print_key_advice(options, has_accounts_key);
    Ok(())
}

fn print_key_advice(options: &Init, has_accounts_key: bool) {
    println!(
        "Keep {ADMIN_KEY_FILE} safe. It authorizes commands, such as `holdfast export --key-file {ADMIN_KEY_FILE}`."
    );
    if has_accounts_key {
        println!("Back up {SECRET_DIRECTORY}/ apart from the data. Authenticator apps need its key.");
    }
    if options.encrypt {
        println!(
            "Back up {STORE_KEY_FILE} now, apart from the data. Without it, all data and backups are lost."
        );
    } else if options.encryption_key {
        println!("Conversations are not encrypted. For that, run `holdfast init --encrypt` instead.");
    }
}

fn encryption_text(key_file: &Path) -> String {
    let path = toml::Value::from(key_file.display().to_string());
    let comment = "# The store cannot be read without this key. Keep it out of the backups of the data.";
    format!("\n[encryption]\n{comment}\nkey_file = {path}\n")
}

/// The path is absolute, so that the server finds the secrets from any working directory.
fn settings_text(secret_directory: &Path) -> String {
    let path = toml::Value::from(secret_directory.display().to_string());
    let comment =
        "# The files that the configuration refers to as `file:NAME`. Update the path if you move them.";
    format!("{SETTINGS}\n[secrets]\n{comment}\ndirectory = {path}\n")
}

fn admin_name(options: &Init) -> anyhow::Result<String> {
    let mut name = options.admin.clone().unwrap_or_default();
    if options.admin.is_none() && std::io::stdin().is_terminal() {
        eprint!("Sign-in name of the first admin [{DEFAULT_ADMIN}]: ");
        std::io::stdin().read_line(&mut name)?;
    }
    let name = name.trim();
    Ok(if name.is_empty() && options.admin.is_none() { DEFAULT_ADMIN } else { name }.to_owned())
}

fn parse_region(typed: &str) -> Result<String, &'static str> {
    let code = typed.trim().to_ascii_uppercase();
    if phone::is_region(&code) {
        Ok(code)
    } else {
        Err("must be a two-letter country code, such as DE or GB")
    }
}

/// Servers often have the locale `en_US` wherever they are, so it is only a suggestion at a terminal.
fn phone_region(options: &Init) -> anyhow::Result<Option<String>> {
    if options.phone_region.is_some() || !std::io::stdin().is_terminal() {
        return Ok(options.phone_region.clone());
    }
    let suggested = ["LC_ALL", "LC_TELEPHONE", "LANG"]
        .into_iter()
        .find_map(|name| parse_region(std::env::var(name).ok()?.split(['_', '.', '@']).nth(1)?).ok());
    loop {
        let shown = suggested.as_deref().unwrap_or("none");
        let mut typed = String::new();
        eprint!("Country of your customers' phone numbers, such as DE, or none [{shown}]: ");
        std::io::stdin().read_line(&mut typed)?;
        match (typed.trim(), parse_region(&typed)) {
            ("", _) => return Ok(suggested),
            ("none", _) => return Ok(None),
            (_, Ok(code)) => return Ok(Some(code)),
            (_, Err(reason)) => eprintln!("The country {reason}."),
        }
    }
}

fn contacts_text(region: Option<&str>) -> String {
    let comment =
        "\n# The country of phone numbers without a country code. Without it, they identify no customer.\n";
    match region {
        Some(code) => format!("{comment}[contacts]\nphone_region = \"{code}\"\n"),
        None => format!("{comment}# [contacts]\n# phone_region = \"DE\"\n"),
    }
}

fn read_admin_password(options: &Init) -> anyhow::Result<String> {
    let Some(file) = &options.password_file else {
        let password = secrets::read_password("Password: ")?;
        if std::io::stdin().is_terminal() && secrets::read_password("Repeat the password: ")? != password {
            bail!(UsageError("the two passwords differ".to_owned()));
        }
        return Ok(password);
    };
    let usage_error = |reason: String| UsageError(format!("--password-file {}: {reason}", file.display()));
    let bytes = std::fs::read(file).map_err(|error| usage_error(error.to_string()))?;
    let text =
        encoding::decode(&bytes).map_err(|_| usage_error("must be text; save it as UTF-8".to_owned()))?;
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let password = lines.next().unwrap_or_default();
    if lines.next().is_some() {
        bail!(usage_error("must have only one line".to_owned()));
    }
    Ok(password.to_owned())
}

fn center_text(admin: &str, password_hash: &str, key_hash: &str, has_accounts_key: bool) -> String {
    let disabled = if has_accounts_key { "" } else { "# " };
    let nick = toml::Value::from(admin.split('@').next().unwrap_or(admin));
    format!(
        r#"# The contact center. This file only seeds an empty store; afterwards, make changes in the console at
# /admin. `holdfast export` prints the active version.

# A part of the company. Staff see only the conversations of their units.
[unit.main]
title = "Main"

# No role includes another, so the first admin has all three.
[agent.{}]
nick = {nick}
units = ["main"]
roles = ["agent", "supervisor", "admin"]
password_hash = "{password_hash}"

# The API key in {ADMIN_KEY_FILE}, for commands and for when no admin can sign in.
[key.admin]
key_sha256 = "{key_hash}"
roles = ["admin"]
units = ["main"]

[accounts]
# One sign-in serves all tabs of a browser. Set it to false if staff share computers.
share_sign_in = true
# Emails agents about new work. It needs [mail], and staff_url for a link.
notify = true
# Agents can turn on push notifications for their phones. The staff pages need HTTPS for that.
staff_push = true
# Encrypts the secrets of authenticator apps. Every node needs this file in its secrets directory.
{disabled}encryption_key = "file:{ENCRYPTION_KEY_FILE}"

# For every service that does not set these keys.
[service_defaults]
# Messaging apps and SMS also wait in the shared list, which all agents read, and only live chats ring.
inbox = true
# A signed-in customer continues their chat on another device.
resume_by_identity = true

# A conversation with this tag is listed first, and is due within an hour.
[tag.urgent]
title = "Urgent"
priority = 10
reply_target = "1h"

# Retention periods go here and into each service. Nothing is deleted without one.
[privacy]
# Agents read and search the conversations of their colleagues.
team_reading = true
"#,
        toml_key(admin)
    )
}

fn check(text: &str) -> Result<(), UsageError> {
    center::parse(&[Source { name: CENTER_FILE, text }]).map(drop).map_err(|problems| {
        let first = problems.first().map(|problem| problem.message.as_str()).unwrap_or_default();
        UsageError(format!("the admin's name is invalid: {first}"))
    })
}

fn shell_quote(path: &Path) -> String {
    let text = path.display().to_string();
    let text = if text.starts_with('-') { format!("./{text}") } else { text };
    let is_plain = text.chars().all(|c| c.is_alphanumeric() || "/._-".contains(c));
    if is_plain { text } else { format!("'{}'", text.replace('\'', r"'\''")) }
}
