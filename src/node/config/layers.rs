//! The layers of the process configuration: defaults, file, environment, flags. Reads the file and the environment;
//! never decides whether a value makes sense.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use figment::providers::Serialized;
use figment::value::{Dict, Map, Value};
use figment::{Figment, Metadata, Profile, Provider};
use secrecy::SecretString;
use serde::de::DeserializeOwned;

use super::environment::{all_meant, bare, meant};
use super::finding::{Finding, Findings, Lines, Origin};
use super::keys::{KEYS, Key};
use super::{Listen, Networks, Role, Settings, encryption, role, validate};
use crate::text::encoding;
use crate::text::lookalike::Lookalike;
use crate::text::normalize::nearest;

/// The file that is read when no other is named, if it exists.
pub const DEFAULT_FILE: &str = "holdfast.toml";

/// The variable that holds the cluster's secret.
const SECRET_VARIABLE: &str = "HOLDFAST_CLUSTER__SECRET";

/// The variable that holds the secret of edges.
const EDGE_SECRET_VARIABLE: &str = "HOLDFAST_CLUSTER__EDGE_SECRET";

/// The variable that holds the password for Cassandra.
const PASSWORD_VARIABLE: &str = "HOLDFAST_STORE__CASSANDRA__PASSWORD";

/// The variable that holds the key of a bucket.
const KEY_VARIABLE: &str = "HOLDFAST_FILES__KEY";

/// The variable that holds the key of the export's bucket.
const EXPORT_KEY_VARIABLE: &str = "HOLDFAST_EXPORT__KEY";

/// The variable that holds the key of the decision log's bucket.
const DECISION_LOG_KEY_VARIABLE: &str = "HOLDFAST_DECISION_LOG__KEY";

/// Variables that hold secrets, and the keys of the files that may hold them instead.
pub(super) const SECRETS: [(&str, &str); 6] = [
    (SECRET_VARIABLE, "cluster.secret_file"),
    (EDGE_SECRET_VARIABLE, "cluster.edge_secret_file"),
    (PASSWORD_VARIABLE, "store.cassandra.password_file"),
    (KEY_VARIABLE, "files.key_file"),
    (EXPORT_KEY_VARIABLE, "export.key_file"),
    (DECISION_LOG_KEY_VARIABLE, "decision_log.key_file"),
];

/// Names of the layers, by which a value's place is found again.
const FLAGGED: &str = "flag";
const FILED: &str = "file";
const SET: &str = "environment";

/// Values that were given on the command line, by key.
pub type Flags = BTreeMap<&'static str, String>;

/// Where a configuration is read from.
#[derive(Clone, Debug, Default)]
pub struct Sources {
    /// A file that must exist; without it [`DEFAULT_FILE`] is read if it does.
    pub file: Option<PathBuf>,
    /// The environment.
    pub environment: BTreeMap<String, String>,
    /// The command line.
    pub flags: Flags,
}

impl Sources {
    /// The environment of this process.
    #[must_use]
    pub fn of_process(file: Option<PathBuf>, flags: Flags) -> Self {
        // A variable that is not Unicode is ignored, unless that could turn encryption off.
        let text = |(name, value): (OsString, OsString)| {
            let name = name.into_string().ok()?;
            let is_kept = value.to_str().is_some() || name.starts_with("HOLDFAST_ENCRYPTION_");
            is_kept.then(|| (name, value.to_string_lossy().into_owned()))
        };
        let environment = std::env::vars_os().filter_map(text).collect();
        Self { file, environment, flags }
    }
}

/// One layer with its name, for the messages.
struct Layer(&'static str, Dict);

impl Provider for Layer {
    fn metadata(&self) -> Metadata {
        Metadata::named(self.0)
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Ok(Profile::Default.collect(self.1.clone()))
    }
}

/// What is known while reading.
struct Reading {
    figment: Figment,
    file: String,
    lines: Lines,
    findings: Vec<Finding>,
}

/// Reads all layers and checks the result.
pub fn load(sources: &Sources) -> Result<Settings, Findings> {
    let mut reading = Reading {
        figment: Figment::new(),
        file: String::new(),
        lines: Lines::default(),
        findings: Vec::new(),
    };
    reading.read_file(sources.file.as_deref());
    reading.merge(SET, environment(sources));
    reading.merge(FLAGGED, nest(sources.flags.iter().map(|(key, value)| (*key, value.clone()))));
    reading.fill_in();
    let Some(mut settings) = reading.settings() else { return Err(Findings(reading.findings)) };
    let secret = ("cluster.secret_file", settings.cluster.secret_file.as_deref());
    settings.secret = reading.secret(secret, sources.environment.get(SECRET_VARIABLE));
    let secret = ("cluster.edge_secret_file", settings.cluster.edge_secret_file.as_deref());
    settings.edge_secret = reading.secret(secret, sources.environment.get(EDGE_SECRET_VARIABLE));
    let password = ("store.cassandra.password_file", settings.store.cassandra.password_file.as_deref());
    settings.cassandra_password = reading.secret(password, sources.environment.get(PASSWORD_VARIABLE));
    let key = ("files.key_file", settings.files.key_file.as_deref());
    settings.files_key = reading.secret(key, sources.environment.get(KEY_VARIABLE));
    let key = ("export.key_file", settings.export.key_file.as_deref());
    settings.export_key = reading.secret(key, sources.environment.get(EXPORT_KEY_VARIABLE));
    let key = ("decision_log.key_file", settings.decision_log.key_file.as_deref());
    settings.decision_log_key = reading.secret(key, sources.environment.get(DECISION_LOG_KEY_VARIABLE));
    resolve_regions(&mut settings, &sources.environment);
    if settings.node.role == Role::Edge {
        reading.forbidden(&sources.environment);
    }
    if reading.figment.contains(encryption::ROLE) {
        settings.encryption.set_vault_role(reading.section(encryption::ROLE));
    }
    reading.findings.extend(encryption::misspelled_variables(&sources.environment));
    settings.encryption.suspect_variable = encryption::suspect_variable(&sources.environment);
    let problems = validate::check(&settings);
    for (key, problem) in problems {
        reading.find(key, problem);
    }
    if reading.findings.is_empty() { Ok(settings) } else { Err(Findings(reading.findings)) }
}

/// The variables that name a key. Others are none of ours: Kubernetes invents `HOLDFAST_PORT` for a service of that name.
fn environment(sources: &Sources) -> Dict {
    let set =
        KEYS.iter().filter_map(|key| Some((key.path, sources.environment.get(&key.variable())?.clone())));
    nest(set)
}

/// Dotted keys to nested tables.
fn nest(values: impl Iterator<Item = (&'static str, String)>) -> Dict {
    let mut root = Dict::new();
    for (path, text) in values {
        put(&mut root, path, meant(path, bare(&text)));
    }
    root
}

fn put(table: &mut Dict, path: &str, value: Value) {
    let Some((head, rest)) = path.split_once('.') else {
        table.insert(path.to_owned(), value);
        return;
    };
    let inner = table.entry(head.to_owned()).or_insert_with(|| Value::from(Dict::new()));
    if let Value::Dict(_, inner) = inner {
        put(inner, rest, value);
    }
}

/// Replaces the region `environment`. It is not the default, because `AWS_REGION` is often set to the
/// machine's region while the bucket is in another.
fn resolve_regions(settings: &mut Settings, environment: &BTreeMap<String, String>) {
    let variable = |name: &str| environment.get(name).filter(|value| !value.is_empty()).cloned();
    let found = variable("AWS_REGION").or_else(|| variable("AWS_DEFAULT_REGION"));
    let found = found.unwrap_or_else(|| super::files::Files::default().region);
    for region in [&mut settings.files.region, &mut settings.export.region, &mut settings.decision_log.region]
    {
        if region.as_str() == "environment" {
            region.clone_from(&found);
        }
    }
}

impl Reading {
    fn merge(&mut self, name: &'static str, values: Dict) {
        self.figment = std::mem::take(&mut self.figment).merge(Layer(name, values));
    }

    /// What nobody has said is as usual, but that a host for all doors moves those without an address of their own.
    fn fill_in(&mut self) {
        let mut usual = Settings::default();
        if let Ok(host) = self.figment.extract_inner("listen.host") {
            usual.listen = Listen::at(host);
        }
        self.figment = std::mem::take(&mut self.figment).join(Serialized::defaults(usual));
    }

    fn read_file(&mut self, named: Option<&Path>) {
        let path = named.unwrap_or(Path::new(DEFAULT_FILE));
        self.file = path.display().to_string();
        let bytes = match std::fs::read(path) {
            Ok(bytes) => bytes,
            Err(error) if named.is_none() && error.kind() == std::io::ErrorKind::NotFound => return,
            Err(error) => return self.find_in_file(1, "", format!("cannot be read: {error}")),
        };
        let text = match encoding::text(&bytes) {
            Ok(text) => text,
            Err(why) => return self.find_in_file(why.line, "", why.problem),
        };
        match Lines::of(&text) {
            Ok(lines) => self.lines = lines,
            Err(errors) => {
                for (line, problem) in errors {
                    self.find_in_file(line, "", problem);
                }
                return;
            }
        }
        self.unknown_keys();
        if let Ok(Value::Dict(_, values)) = toml::from_str::<toml::Table>(&text)
            .map_err(|error| figment::Error::from(error.to_string()))
            .and_then(Value::serialize)
        {
            self.merge(FILED, all_meant("", values));
        }
    }

    fn unknown_keys(&mut self) {
        let unknown: Vec<String> =
            self.lines.keys().filter(|key| Key::find(key).is_none()).map(ToOwned::to_owned).collect();
        for key in unknown {
            let problem = match (key.as_str(), nearest(&key, KEYS.iter().map(|key| key.path))) {
                ("cluster.secret", _) => {
                    format!(
                        "secrets do not belong in this file: set cluster.secret_file or {SECRET_VARIABLE}"
                    )
                }
                ("cluster.edge_secret", _) => format!(
                    "secrets do not belong in this file: set cluster.edge_secret_file or {EDGE_SECRET_VARIABLE}"
                ),
                ("store.cassandra.password", _) => format!(
                    "secrets do not belong in this file: set store.cassandra.password_file or {PASSWORD_VARIABLE}"
                ),
                ("export.key", _) => {
                    format!(
                        "secrets do not belong in this file: set export.key_file or {EXPORT_KEY_VARIABLE}"
                    )
                }
                ("files.key", _) => {
                    format!("secrets do not belong in this file: set files.key_file or {KEY_VARIABLE}")
                }
                (key, _) if Lookalike::within(key).is_some() => {
                    let wrong = Lookalike::within(key).map(|wrong| wrong.to_string());
                    format!("unknown key; {}", wrong.unwrap_or_default())
                }
                (_, Some(near)) => format!("unknown key; did you mean {near}?"),
                (_, None) => format!("unknown key; allowed: {}", siblings(&key)),
            };
            self.find_in_file(self.lines.line(&key), &key, problem);
        }
    }

    fn find_in_file(&mut self, line: usize, key: &str, problem: String) {
        let origin = Origin::File { file: self.file.clone(), line };
        self.findings.push(Finding { origin, key: key.to_owned(), problem });
    }

    fn find(&mut self, key: &str, problem: String) {
        let origin = self.origin(key);
        self.findings.push(Finding { origin, key: key.to_owned(), problem });
    }

    /// Finds what was given to an edge and is not for one, whatever its value; the value is not printed.
    fn forbidden(&mut self, environment: &BTreeMap<String, String>) {
        for key in &KEYS {
            if let Some(why) = role::forbidden(key.path).filter(|_| self.origin(key.path) != Origin::Default)
            {
                self.find(key.path, why.to_owned());
            }
        }
        let secrets = SECRETS.into_iter().filter(|(variable, _)| *variable != EDGE_SECRET_VARIABLE);
        for (variable, key) in secrets.filter(|(variable, _)| environment.contains_key(*variable)) {
            let problem = role::forbidden(key).unwrap_or_default().to_owned();
            let origin = Origin::Variable(variable.to_owned());
            self.findings.push(Finding { origin, key: key.to_owned(), problem });
        }
    }

    fn origin(&self, key: &str) -> Origin {
        let source = self.figment.find_metadata(key).map(|metadata| metadata.name.to_string());
        match source.as_deref() {
            Some(FILED) => Origin::File { file: self.file.clone(), line: self.lines.line(key) },
            Some(SET) => Origin::Variable(Key::find(key).map_or_else(|| key.to_owned(), Key::variable)),
            Some(FLAGGED) => Origin::Flag,
            _ => Origin::Default,
        }
    }

    fn section<T: DeserializeOwned>(&mut self, path: &str) -> Option<T> {
        let error = match self.figment.extract_inner::<T>(path) {
            Ok(section) => return Some(section),
            Err(error) => error,
        };
        for error in error {
            // The path of such an error is the key within the section, then the section.
            let own = error.path.len().saturating_sub(path.split('.').count());
            let inner = error.path.iter().take(own).cloned();
            let key: Vec<String> = std::iter::once(path.to_owned()).chain(inner).collect();
            self.find(&key.join("."), say(&error.kind));
        }
        None
    }

    /// Every section is tried, so that each reports its first mistake.
    fn settings(&mut self) -> Option<Settings> {
        let doors = (
            self.section("listen.public"),
            self.section("listen.staff"),
            self.section("listen.ops"),
            self.section("listen.peer"),
        );
        let (host, pace_boards) = (self.section("listen.host"), self.section("listen.pace_boards"));
        let some = self.figment.find_value("listen.proxies").is_ok();
        let proxies = if some { self.section("listen.proxies") } else { Some(Networks::default()) };
        let (node, store, log) = (self.section("node"), self.section("store"), self.section("log"));
        let (create, files) = (self.section("create"), self.section("files"));
        let (traces, stop, cluster) = (self.section("traces"), self.section("stop"), self.section("cluster"));
        let (secrets, messaging) = (self.section("secrets"), self.section("messaging"));
        let (search, export, admin) = (self.section("search"), self.section("export"), self.section("admin"));
        let (decision_log, encryption) = (self.section("decision_log"), self.section("encryption"));
        let (public, staff, ops, peer) = (doors.0?, doors.1?, doors.2?, doors.3?);
        let listen =
            Listen { host: host?, proxies: proxies?, pace_boards: pace_boards?, public, staff, ops, peer };
        Some(Settings {
            node: node?,
            store: store?,
            listen,
            create: create?,
            log: log?,
            traces: traces?,
            stop: stop?,
            cluster: cluster?,
            files: files?,
            secrets: secrets?,
            messaging: messaging?,
            admin: admin?,
            search: search?,
            export: export?,
            decision_log: decision_log?,
            encryption: encryption?,
            export_key: None,
            decision_log_key: None,
            files_key: None,
            secret: None,
            edge_secret: None,
            cassandra_password: None,
        })
    }

    /// The secret of a variable, or of the file that a key names.
    fn secret(
        &mut self,
        (key, file): (&str, Option<&Path>),
        variable: Option<&String>,
    ) -> Option<SecretString> {
        if let Some(secret) = variable {
            return Some(SecretString::from(secret.trim().to_owned()));
        }
        let path = file?;
        // Editors put marks into files of secrets, too.
        let read = std::fs::read(path).map_err(|error| error.to_string());
        match read.and_then(|bytes| encoding::text(&bytes).map_err(|why| why.to_string())) {
            Ok(secret) => Some(SecretString::from(secret.trim().to_owned())),
            Err(error) => {
                self.find(key, format!("{} cannot be read: {error}", path.display()));
                None
            }
        }
    }
}

/// The problem in words; what is allowed is said by the finding.
fn say(kind: &figment::error::Kind) -> String {
    match kind {
        figment::error::Kind::UnknownVariant(found, _) => format!("found {found:?}"),
        other => other.to_string(),
    }
}

/// The keys that could stand where an unknown one stands.
fn siblings(key: &str) -> String {
    let above = key.rsplit_once('.').map_or("", |(above, _)| above);
    let near: Vec<&str> = KEYS
        .iter()
        .filter(|known| known.path.rsplit_once('.').is_some_and(|(table, _)| table == above))
        .map(|known| known.path)
        .collect();
    if near.is_empty() {
        return "the tables node, store, listen, create, log, traces, stop, cluster, files, secrets, messaging, \
                search, export, decision_log, encryption"
            .to_owned();
    }
    near.join(", ")
}
