//! Loads the process configuration by merging its layers: defaults, file, environment and flags. The loader
//! tracks the origin of each value for error messages. The rules for the values are in `validate`.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use figment::providers::Serialized;
use figment::value::{Dict, Map, Value};
use figment::{Figment, Metadata, Profile, Provider};
use holdfast_text::encoding;
use holdfast_text::lookalike::Lookalike;
use holdfast_text::normalize::nearest;
use secrecy::SecretString;
use serde::de::DeserializeOwned;

use super::environment::{bare, coerce, coerce_all};
use super::finding::{Finding, Findings, Lines, Origin, is_table, may_be_empty};
use super::keys::{KEYS, Key};
use super::{Listen, Networks, Role, Settings, encryption, role, validate};

/// The default configuration file. This file may be absent.
pub const DEFAULT_FILE: &str = "holdfast.toml";

/// The variable that holds the cluster's secret.
const SECRET_VARIABLE: &str = "HOLDFAST_CLUSTER__SECRET";

/// The variable that holds the secret for authenticating edges.
const EDGE_SECRET_VARIABLE: &str = "HOLDFAST_CLUSTER__EDGE_SECRET";

/// The variable that holds the password for Cassandra.
const PASSWORD_VARIABLE: &str = "HOLDFAST_STORE__CASSANDRA__PASSWORD";

/// The variable that holds the key of the bucket for uploaded files.
const KEY_VARIABLE: &str = "HOLDFAST_FILES__KEY";

/// The variable that holds the key of the export's bucket.
const EXPORT_KEY_VARIABLE: &str = "HOLDFAST_EXPORT__KEY";

/// The variable that holds the key of the decision log's bucket.
const DECISION_LOG_KEY_VARIABLE: &str = "HOLDFAST_DECISION_LOG__KEY";

/// The two sources of each secret: a variable that holds the secret, and a setting that holds a file path.
pub(super) const SECRETS: [(&str, &str); 6] = [
    (SECRET_VARIABLE, "cluster.secret_file"),
    (EDGE_SECRET_VARIABLE, "cluster.edge_secret_file"),
    (PASSWORD_VARIABLE, "store.cassandra.password_file"),
    (KEY_VARIABLE, "files.key_file"),
    (EXPORT_KEY_VARIABLE, "export.key_file"),
    (DECISION_LOG_KEY_VARIABLE, "decision_log.key_file"),
];

/// The names of the layers. A layer's name identifies the origin of a value.
const FLAG_LAYER: &str = "flag";
const FILE_LAYER: &str = "file";
const ENVIRONMENT_LAYER: &str = "environment";

/// Values that were given on the command line, by key.
pub type Flags = BTreeMap<&'static str, String>;

/// Where a configuration is read from.
#[derive(Clone, Debug, Default)]
pub struct Sources {
    /// The configuration file, which must exist. `None` selects [`DEFAULT_FILE`], which may be absent.
    pub file: Option<PathBuf>,
    /// The environment variables.
    pub environment: BTreeMap<String, String>,
    /// The command-line flags.
    pub flags: Flags,
}

impl Sources {
    /// Creates the sources from a file, the flags and this process's environment.
    #[must_use]
    pub fn of_process(file: Option<PathBuf>, flags: Flags) -> Self {
        // A variable whose value is not valid Unicode is ignored. Encryption variables are the exception,
        // because ignoring such a variable could turn encryption off.
        let text = |(name, value): (OsString, OsString)| {
            let name = name.into_string().ok()?;
            let is_kept = value.to_str().is_some() || name.starts_with("HOLDFAST_ENCRYPTION_");
            is_kept.then(|| (name, value.to_string_lossy().into_owned()))
        };
        let environment = std::env::vars_os().filter_map(text).collect();
        Self { file, environment, flags }
    }
}

/// The name and the values of one layer.
struct Layer(&'static str, Dict);

impl Provider for Layer {
    fn metadata(&self) -> Metadata {
        Metadata::named(self.0)
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Ok(Profile::Default.collect(self.1.clone()))
    }
}

/// The merged layers, and the errors found so far.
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
    reading.merge(ENVIRONMENT_LAYER, environment(sources));
    reading.merge(FLAG_LAYER, nest(sources.flags.iter().map(|(key, value)| (*key, value.clone()))));
    reading.add_defaults();
    let Some(mut settings) = reading.settings() else { return Err(Findings(reading.findings)) };
    let file = settings.cluster.secret_file.as_deref();
    settings.secret = reading.secret("cluster.secret_file", file, sources.environment.get(SECRET_VARIABLE));
    let file = settings.cluster.edge_secret_file.as_deref();
    settings.edge_secret =
        reading.secret("cluster.edge_secret_file", file, sources.environment.get(EDGE_SECRET_VARIABLE));
    let file = settings.store.cassandra.password_file.as_deref();
    settings.cassandra_password =
        reading.secret("store.cassandra.password_file", file, sources.environment.get(PASSWORD_VARIABLE));
    let file = settings.files.key_file.as_deref();
    settings.files_key = reading.secret("files.key_file", file, sources.environment.get(KEY_VARIABLE));
    let file = settings.export.key_file.as_deref();
    settings.export_key =
        reading.secret("export.key_file", file, sources.environment.get(EXPORT_KEY_VARIABLE));
    let file = settings.decision_log.key_file.as_deref();
    settings.decision_log_key =
        reading.secret("decision_log.key_file", file, sources.environment.get(DECISION_LOG_KEY_VARIABLE));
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
        reading.report(key, problem);
    }
    if reading.findings.is_empty() { Ok(settings) } else { Err(Findings(reading.findings)) }
}

/// Collects the environment variables that correspond to settings. All other variables are ignored, because
/// Kubernetes injects names such as `HOLDFAST_PORT`.
fn environment(sources: &Sources) -> Dict {
    let set =
        KEYS.iter().filter_map(|key| Some((key.path, sources.environment.get(&key.variable())?.clone())));
    nest(set)
}

/// Converts dotted keys to nested tables.
fn nest(values: impl Iterator<Item = (&'static str, String)>) -> Dict {
    let mut root = Dict::new();
    for (path, text) in values {
        put(&mut root, path, coerce(path, bare(&text)));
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

/// Replaces each region that is set to `"environment"` with the region from the AWS environment variables.
/// The variables are not used by default, because `AWS_REGION` often holds the machine's region and the
/// bucket may be elsewhere.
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

    /// Adds the defaults. `listen.host` changes the default address of every listener.
    fn add_defaults(&mut self) {
        let mut default_settings = Settings::default();
        if let Ok(host) = self.figment.extract_inner("listen.host") {
            default_settings.listen = Listen::at(host);
        }
        self.figment = std::mem::take(&mut self.figment).join(Serialized::defaults(default_settings));
    }

    fn read_file(&mut self, named: Option<&Path>) {
        let path = named.unwrap_or(Path::new(DEFAULT_FILE));
        self.file = path.display().to_string();
        let bytes = match std::fs::read(path) {
            Ok(bytes) => bytes,
            Err(error) if named.is_none() && error.kind() == std::io::ErrorKind::NotFound => return,
            Err(error) => return self.report_in_file(1, "", format!("cannot be read: {error}")),
        };
        let text = match encoding::text(&bytes) {
            Ok(text) => text,
            Err(why) => return self.report_in_file(why.line, "", why.problem),
        };
        match Lines::of(&text) {
            Ok(lines) => self.lines = lines,
            Err(errors) => {
                for (line, problem) in errors {
                    self.report_in_file(line, "", problem);
                }
                return;
            }
        }
        self.unknown_keys();
        if let Ok(Value::Dict(_, values)) = toml::from_str::<toml::Table>(&text)
            .map_err(|error| figment::Error::from(error.to_string()))
            .and_then(Value::serialize)
        {
            self.merge(FILE_LAYER, coerce_all("", values));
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
                (key, _) if may_be_empty(key) => format!("must be a table, such as [{key}]"),
                (key, _) if is_table(key) => "must be a table that names the encryption key".to_owned(),
                (key, _) if Lookalike::within(key).is_some() => {
                    let wrong = Lookalike::within(key).map(|wrong| wrong.to_string());
                    format!("unknown key; {}", wrong.unwrap_or_default())
                }
                (_, Some(near)) => format!("unknown key; did you mean {near}?"),
                (_, None) => format!("unknown key; allowed: {}", siblings(&key)),
            };
            self.report_in_file(self.lines.line(&key), &key, problem);
        }
    }

    fn report_in_file(&mut self, line: usize, key: &str, problem: String) {
        let origin = Origin::File { file: self.file.clone(), line };
        self.findings.push(Finding { origin, key: key.to_owned(), problem });
    }

    fn report(&mut self, key: &str, problem: String) {
        let origin = self.origin(key);
        self.findings.push(Finding { origin, key: key.to_owned(), problem });
    }

    /// Reports every setting and secret that an edge must not have. The errors omit the values.
    fn forbidden(&mut self, environment: &BTreeMap<String, String>) {
        for key in &KEYS {
            if let Some(why) = role::forbidden(key.path).filter(|_| self.origin(key.path) != Origin::Default)
            {
                self.report(key.path, why.to_owned());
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
            Some(FILE_LAYER) => Origin::File { file: self.file.clone(), line: self.lines.line(key) },
            Some(ENVIRONMENT_LAYER) => {
                Origin::Variable(Key::find(key).map_or_else(|| key.to_owned(), Key::variable))
            }
            Some(FLAG_LAYER) => Origin::Flag,
            _ => Origin::Default,
        }
    }

    fn section<T: DeserializeOwned>(&mut self, path: &str) -> Option<T> {
        let error = match self.figment.extract_inner::<T>(path) {
            Ok(section) => return Some(section),
            Err(error) => error,
        };
        for error in error {
            self.report(&error.path.join("."), describe(&error.kind));
        }
        None
    }

    /// Extracts the settings. Extraction continues after an invalid section, so that the first error of every
    /// section is reported.
    fn settings(&mut self) -> Option<Settings> {
        let public = self.section("listen.public");
        let staff = self.section("listen.staff");
        let ops = self.section("listen.ops");
        let peer = self.section("listen.peer");
        let host = self.section("listen.host");
        let pace_boards = self.section("listen.pace_boards");
        let has_proxies = self.figment.find_value("listen.proxies").is_ok();
        let proxies = if has_proxies { self.section("listen.proxies") } else { Some(Networks::default()) };
        let node = self.section("node");
        let store = self.section("store");
        let log = self.section("log");
        let create = self.section("create");
        let files = self.section("files");
        let traces = self.section("traces");
        let stop = self.section("stop");
        let cluster = self.section("cluster");
        let secrets = self.section("secrets");
        let messaging = self.section("messaging");
        let search = self.section("search");
        let export = self.section("export");
        let admin = self.section("admin");
        let decision_log = self.section("decision_log");
        let encryption = self.section("encryption");
        let listen = Listen {
            host: host?,
            proxies: proxies?,
            pace_boards: pace_boards?,
            public: public?,
            staff: staff?,
            ops: ops?,
            peer: peer?,
        };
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

    /// Reads a secret from its variable, or else from `file`. `key` is the name of the setting that holds the
    /// file's path.
    fn secret(&mut self, key: &str, file: Option<&Path>, variable: Option<&String>) -> Option<SecretString> {
        if let Some(secret) = variable {
            return Some(SecretString::from(secret.trim().to_owned()));
        }
        let path = file?;
        // Decode the file with `encoding::text`, because an editor may have added a byte order mark.
        let read = std::fs::read(path).map_err(|error| error.to_string());
        match read.and_then(|bytes| encoding::text(&bytes).map_err(|why| why.to_string())) {
            Ok(secret) => Some(SecretString::from(secret.trim().to_owned())),
            Err(error) => {
                self.report(key, format!("{} cannot be read: {error}", path.display()));
                None
            }
        }
    }
}

/// Returns the message of an error. The message omits the allowed values, because [`Finding`] appends them.
fn describe(kind: &figment::error::Kind) -> String {
    match kind {
        figment::error::Kind::UnknownVariant(found, _) => format!("found {found:?}"),
        other => other.to_string(),
    }
}

/// Lists the valid keys that are in the same table as the unknown `key`.
fn siblings(key: &str) -> String {
    let above = key.rsplit_once('.').map_or("", |(above, _)| above);
    let near: Vec<&str> = KEYS
        .iter()
        .filter(|known| known.path.rsplit_once('.').is_some_and(|(table, _)| table == above))
        .map(|known| known.path)
        .collect();
    if near.is_empty() {
        let tables: BTreeSet<&str> = KEYS.iter().filter_map(|known| known.path.split('.').next()).collect();
        return format!("the tables {}", Vec::from_iter(tables).join(", "));
    }
    near.join(", ")
}
