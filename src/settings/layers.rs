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

use super::environment::{coerce, coerce_all, trim_and_unquote};
use super::finding::{Finding, Findings, KeyLines, Origin, is_table, may_be_empty};
use super::keys::{KEYS, SettingKey};
use super::{Listen, Networks, Role, Settings, encryption, role, validate};

/// The default configuration file. This file may be absent.
pub const DEFAULT_FILE: &str = "holdfast.toml";

const CLUSTER_SECRET_VARIABLE: &str = "HOLDFAST_CLUSTER__SECRET";

const EDGE_SECRET_VARIABLE: &str = "HOLDFAST_CLUSTER__EDGE_SECRET";

const CASSANDRA_PASSWORD_VARIABLE: &str = "HOLDFAST_STORE__CASSANDRA__PASSWORD";

const FILES_KEY_VARIABLE: &str = "HOLDFAST_FILES__KEY";

const EXPORT_KEY_VARIABLE: &str = "HOLDFAST_EXPORT__KEY";

const DECISION_LOG_KEY_VARIABLE: &str = "HOLDFAST_DECISION_LOG__KEY";

/// The two sources of each secret: a variable that holds the secret, and a setting that holds a file path.
pub(super) const SECRET_SOURCES: [(&str, &str); 6] = [
    (CLUSTER_SECRET_VARIABLE, "cluster.secret_file"),
    (EDGE_SECRET_VARIABLE, "cluster.edge_secret_file"),
    (CASSANDRA_PASSWORD_VARIABLE, "store.cassandra.password_file"),
    (FILES_KEY_VARIABLE, "files.key_file"),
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
    pub environment: BTreeMap<String, String>,
    pub flags: Flags,
}

impl Sources {
    /// Creates the sources from a file, the flags and this process's environment.
    #[must_use]
    pub fn with_process_env(file: Option<PathBuf>, flags: Flags) -> Self {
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
struct Loader {
    figment: Figment,
    file: String,
    lines: KeyLines,
    findings: Vec<Finding>,
}

/// Reads all layers and checks the result.
pub fn load(sources: &Sources) -> Result<Settings, Findings> {
    let mut loader = Loader {
        figment: Figment::new(),
        file: String::new(),
        lines: KeyLines::default(),
        findings: Vec::new(),
    };
    loader.read_file(sources.file.as_deref());
    loader.merge(ENVIRONMENT_LAYER, environment_layer(sources));
    loader
        .merge(FLAG_LAYER, nest_dotted_keys(sources.flags.iter().map(|(key, value)| (*key, value.clone()))));
    loader.add_defaults();
    let Some(mut settings) = loader.extract_settings() else { return Err(Findings(loader.findings)) };
    let file = settings.cluster.secret_file.as_deref();
    settings.secret =
        loader.read_secret("cluster.secret_file", file, sources.environment.get(CLUSTER_SECRET_VARIABLE));
    let file = settings.cluster.edge_secret_file.as_deref();
    settings.edge_secret =
        loader.read_secret("cluster.edge_secret_file", file, sources.environment.get(EDGE_SECRET_VARIABLE));
    let file = settings.store.cassandra.password_file.as_deref();
    settings.cassandra_password = loader.read_secret(
        "store.cassandra.password_file",
        file,
        sources.environment.get(CASSANDRA_PASSWORD_VARIABLE),
    );
    let file = settings.files.key_file.as_deref();
    settings.files_key =
        loader.read_secret("files.key_file", file, sources.environment.get(FILES_KEY_VARIABLE));
    let file = settings.export.key_file.as_deref();
    settings.export_key =
        loader.read_secret("export.key_file", file, sources.environment.get(EXPORT_KEY_VARIABLE));
    let file = settings.decision_log.key_file.as_deref();
    settings.decision_log_key =
        loader.read_secret("decision_log.key_file", file, sources.environment.get(DECISION_LOG_KEY_VARIABLE));
    resolve_regions(&mut settings, &sources.environment);
    if settings.node.role == Role::Edge {
        loader.report_forbidden_on_edge(&sources.environment);
    }
    if loader.figment.contains(encryption::ROLE_KEY) {
        settings.encryption.set_vault_role(loader.section(encryption::ROLE_KEY));
    }
    loader.findings.extend(encryption::misspelled_variables(&sources.environment));
    settings.encryption.suspect_variable = encryption::suspect_variable(&sources.environment);
    let problems = validate::check(&settings);
    for (key, problem) in problems {
        loader.report(key, problem);
    }
    if loader.findings.is_empty() { Ok(settings) } else { Err(Findings(loader.findings)) }
}

/// Collects the environment variables that correspond to settings. All other variables are ignored, because
/// Kubernetes injects names such as `HOLDFAST_PORT`.
fn environment_layer(sources: &Sources) -> Dict {
    let set =
        KEYS.iter().filter_map(|key| Some((key.path, sources.environment.get(&key.variable())?.clone())));
    nest_dotted_keys(set)
}

fn nest_dotted_keys(values: impl Iterator<Item = (&'static str, String)>) -> Dict {
    let mut root = Dict::new();
    for (path, text) in values {
        insert_at_path(&mut root, path, coerce(path, trim_and_unquote(&text)));
    }
    root
}

fn insert_at_path(table: &mut Dict, path: &str, value: Value) {
    let Some((head, rest)) = path.split_once('.') else {
        table.insert(path.to_owned(), value);
        return;
    };
    let inner = table.entry(head.to_owned()).or_insert_with(|| Value::from(Dict::new()));
    if let Value::Dict(_, inner) = inner {
        insert_at_path(inner, rest, value);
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

impl Loader {
    fn merge(&mut self, name: &'static str, values: Dict) {
        self.figment = std::mem::take(&mut self.figment).merge(Layer(name, values));
    }

    /// Adds the defaults. `listen.host` changes the default address of every listener.
    fn add_defaults(&mut self) {
        let mut default_settings = Settings::default();
        if let Ok(host) = self.figment.extract_inner("listen.host") {
            default_settings.listen = Listen::on_host(host);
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
        let text = match encoding::decode(&bytes) {
            Ok(text) => text,
            Err(why) => return self.report_in_file(why.line, "", why.problem),
        };
        match KeyLines::parse(&text) {
            Ok(lines) => self.lines = lines,
            Err(errors) => {
                for (line, problem) in errors {
                    self.report_in_file(line, "", problem);
                }
                return;
            }
        }
        self.report_unknown_keys();
        if let Ok(Value::Dict(_, values)) = toml::from_str::<toml::Table>(&text)
            .map_err(|error| figment::Error::from(error.to_string()))
            .and_then(Value::serialize)
        {
            self.merge(FILE_LAYER, coerce_all("", values));
        }
    }

    fn report_unknown_keys(&mut self) {
        let unknown: Vec<String> = self
            .lines
            .leaf_keys()
            .filter(|key| SettingKey::find(key).is_none())
            .map(ToOwned::to_owned)
            .collect();
        for key in unknown {
            let problem = match (key.as_str(), nearest(&key, KEYS.iter().map(|key| key.path))) {
                ("cluster.secret", _) => {
                    format!(
                        "secrets do not belong in this file: set cluster.secret_file or {CLUSTER_SECRET_VARIABLE}"
                    )
                }
                ("cluster.edge_secret", _) => format!(
                    "secrets do not belong in this file: set cluster.edge_secret_file or {EDGE_SECRET_VARIABLE}"
                ),
                ("store.cassandra.password", _) => format!(
                    "secrets do not belong in this file: set store.cassandra.password_file or {CASSANDRA_PASSWORD_VARIABLE}"
                ),
                ("export.key", _) => {
                    format!(
                        "secrets do not belong in this file: set export.key_file or {EXPORT_KEY_VARIABLE}"
                    )
                }
                ("files.key", _) => {
                    format!("secrets do not belong in this file: set files.key_file or {FILES_KEY_VARIABLE}")
                }
                (key, _) if may_be_empty(key) => format!("must be a table, such as [{key}]"),
                (key, _) if is_table(key) => "must be a table that names the encryption key".to_owned(),
                (key, _) if Lookalike::find_in(key).is_some() => {
                    let wrong = Lookalike::find_in(key).map(|wrong| wrong.to_string());
                    format!("unknown key; {}", wrong.unwrap_or_default())
                }
                (_, Some(near)) => format!("unknown key; did you mean {near}?"),
                (_, None) => format!("unknown key; allowed: {}", sibling_keys(&key)),
            };
            self.report_in_file(self.lines.line(&key), &key, problem);
        }
    }

    fn report_in_file(&mut self, line: usize, key: &str, problem: String) {
        let origin = Origin::File { file: self.file.clone(), line };
        self.findings.push(Finding { origin, key: key.to_owned(), message: problem });
    }

    fn report(&mut self, key: &str, problem: String) {
        let origin = self.origin(key);
        self.findings.push(Finding { origin, key: key.to_owned(), message: problem });
    }

    /// Reports every setting and secret that an edge must not have. The errors omit the values.
    fn report_forbidden_on_edge(&mut self, environment: &BTreeMap<String, String>) {
        for key in &KEYS {
            if let Some(message) =
                role::forbidden_on_edge(key.path).filter(|_| self.origin(key.path) != Origin::Default)
            {
                self.report(key.path, message.to_owned());
            }
        }
        let secrets = SECRET_SOURCES.into_iter().filter(|(variable, _)| *variable != EDGE_SECRET_VARIABLE);
        for (variable, key) in secrets.filter(|(variable, _)| environment.contains_key(*variable)) {
            let problem = role::forbidden_on_edge(key).unwrap_or_default().to_owned();
            let origin = Origin::EnvVar(variable.to_owned());
            self.findings.push(Finding { origin, key: key.to_owned(), message: problem });
        }
    }

    fn origin(&self, key: &str) -> Origin {
        let source = self.figment.find_metadata(key).map(|metadata| metadata.name.to_string());
        match source.as_deref() {
            Some(FILE_LAYER) => Origin::File { file: self.file.clone(), line: self.lines.line(key) },
            Some(ENVIRONMENT_LAYER) => {
                Origin::EnvVar(SettingKey::find(key).map_or_else(|| key.to_owned(), SettingKey::variable))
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
            self.report(&error.path.join("."), error_message(&error.kind));
        }
        None
    }

    /// Extracts the settings. Extraction continues after an invalid section, so that the first error of every
    /// section is reported.
    fn extract_settings(&mut self) -> Option<Settings> {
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
    fn read_secret(
        &mut self,
        key: &str,
        file: Option<&Path>,
        variable: Option<&String>,
    ) -> Option<SecretString> {
        if let Some(secret) = variable {
            return Some(SecretString::from(secret.trim().to_owned()));
        }
        let path = file?;
        // Decode the file with `encoding::decode`, because an editor may have added a byte order mark.
        let read = std::fs::read(path).map_err(|error| error.to_string());
        match read.and_then(|bytes| encoding::decode(&bytes).map_err(|why| why.to_string())) {
            Ok(secret) => Some(SecretString::from(secret.trim().to_owned())),
            Err(error) => {
                self.report(key, format!("{} cannot be read: {error}", path.display()));
                None
            }
        }
    }
}

/// Returns the message of an error. The message omits the allowed values, because [`Finding`] appends them.
fn error_message(kind: &figment::error::Kind) -> String {
    match kind {
        figment::error::Kind::UnknownVariant(found, _) => format!("found {found:?}"),
        other => other.to_string(),
    }
}

/// Lists the valid keys that are in the same table as the unknown `key`.
fn sibling_keys(key: &str) -> String {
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
