//! Declares every process setting with its default, allowed values and description.
//! `docs/reference/settings.md` is generated from this table.

use std::fmt::Write as _;

/// The declaration of one setting.
#[derive(Clone, Copy, Debug)]
pub struct SettingKey {
    /// Dotted path in `holdfast.toml`.
    pub path: &'static str,
    /// The default in TOML syntax; empty if the setting has no default.
    pub default: &'static str,
    /// A description of the allowed values.
    pub allowed: &'static str,
    pub help: &'static str,
}

const fn key(
    path: &'static str,
    default: &'static str,
    allowed: &'static str,
    help: &'static str,
) -> SettingKey {
    SettingKey { path, default, allowed, help }
}

const ALLOWED_ADDRESS: &str = "address:port, for example 127.0.0.1:7080; port 0 lets the system choose";
const ALLOWED_COUNT: &str = "an integer from 1 to 1000000";
const ALLOWED_LIMIT: &str = "an integer from 0 to 4294967295; 0 is unlimited";
const ALLOWED_PEM_PAIR: &str = "path of a PEM file; certificate and key are set together";
const ALLOWED_PEM: &str = "path of a PEM file";

/// All settings.
pub const KEYS: [SettingKey; 95] = [
    key(
        "node.name",
        "\"holdfast\"",
        "1 to 64 characters a-z 0-9 . -",
        "Name of this node in logs and to its peers. Must be unique in a cluster.",
    ),
    key(
        "node.role",
        "\"node\"",
        "node, edge",
        "An edge serves only customers and has no store, shards or vote.",
    ),
    key("node.threads", "0", "an integer from 0 to 1024", "Worker threads; 0 means one per core."),
    key(
        "node.zone",
        "",
        "a name of up to 64 characters",
        "Failure domain, such as a rack. Voters are spread over zones.",
    ),
    key(
        "node.drills",
        "true",
        "true, false",
        "Whether admins may inject faults into this node with `holdfast drill`.",
    ),
    key(
        "store.kind",
        "\"embedded\"",
        "embedded, cassandra",
        "Where conversations are stored: on this node's disk, or in Apache Cassandra.",
    ),
    key(
        "store.directory",
        "\"holdfast-data\"",
        "path of a directory",
        "This node's own directory: the embedded store or the Raft log, and `addresses.json`.",
    ),
    key(
        "store.cache",
        "\"16MiB\"",
        "a size of at least \"1MiB\"",
        "Memory for pages of the embedded store's file, in addition to the operating system's cache.",
    ),
    key(
        "store.reserve",
        "\"256MiB\"",
        "a size of at least \"16MiB\"",
        "Free disk space below which new messages are rejected.",
    ),
    key(
        "store.cassandra.contact_points",
        "",
        "host:port, comma-separated or a list; the default port is 9042",
        "Servers to contact first. The driver discovers the other servers.",
    ),
    key(
        "store.cassandra.keyspace",
        "\"holdfast\"",
        "1 to 48 characters a-z 0-9 _, beginning with a letter",
        "Keyspace for all data, created by `holdfast schema apply`.",
    ),
    key(
        "store.cassandra.datacenter",
        "",
        "name of a datacenter, as `nodetool status` shows it",
        "Datacenter for quorum reads and writes. Must be the same on all nodes.",
    ),
    key(
        "store.cassandra.rack",
        "",
        "name of a rack, as `nodetool status` shows it",
        "Rack whose servers are tried first. With `cluster.round_trip`, the default is `node.zone`.",
    ),
    key(
        "store.cassandra.username",
        "",
        "a Cassandra role",
        "User name. If no name is set, the node does not authenticate.",
    ),
    key(
        "store.cassandra.password_file",
        "",
        "path of a file",
        "File with the password. HOLDFAST_STORE__CASSANDRA__PASSWORD overrides the file.",
    ),
    key(
        "store.cassandra.tls_ca",
        "",
        ALLOWED_PEM,
        "CA certificates for verifying the servers. Setting this path enables TLS.",
    ),
    key("store.cassandra.tls_certificate", "", ALLOWED_PEM_PAIR, "Client certificate."),
    key("store.cassandra.tls_key", "", ALLOWED_PEM_PAIR, "Private key of the certificate."),
    key("store.cassandra.tls_verify_host", "true", "true, false", "Whether certificates must name servers."),
    key(
        "store.cassandra.allow_unsynced_commitlog",
        "false",
        "true, false",
        "Start although `commitlog_sync` is periodic or unknown. A power failure can then lose messages.",
    ),
    key("store.cassandra.connections", "1", "an integer from 1 to 64", "Connections per server."),
    key(
        "store.cassandra.write_pace_ms",
        "0",
        "milliseconds, an integer from 0 to 100",
        "Interval at which writes and fence checks are batched. Adds up to two intervals to each send.",
    ),
    key(
        "store.cassandra.look_pace_ms",
        "0",
        "milliseconds, an integer from 0 to 1000",
        "Minimum interval between fence checks. Higher values reduce store load and add latency.",
    ),
    key(
        "store.cassandra.looks_in_flight",
        "8",
        "an integer from 1 to 16",
        "Maximum number of concurrent fence checks. Higher values reduce latency but cause more small reads.",
    ),
    key(
        "store.cassandra.speculative_ms",
        "60",
        "milliseconds, an integer from 1 to 10000",
        "Delay before a request also goes to a second server. The delay grows when the whole store is slow.",
    ),
    key(
        "store.cassandra.timeout_ms",
        "2000",
        "milliseconds, an integer from 100 to 60000",
        "Request timeout. A write that times out is retried.",
    ),
    key(
        "listen.host",
        "\"127.0.0.1\"",
        "an IP address; :: is all addresses, 0.0.0.0 all IPv4 addresses",
        "Host of the listeners that have no explicit address. The container image sets the host to `::`.",
    ),
    key(
        "listen.proxies",
        "",
        "addresses and networks such as 10.0.0.0/8, comma-separated or a list",
        "Trusted proxies. Rate limits use the client address in their `X-Forwarded-For` or `Forwarded`.",
    ),
    key(
        "listen.pace_boards",
        "true",
        "true, false",
        "Has no effect: large supervisor boards always refresh less often to stay within 32 MB/s.",
    ),
    key(
        "listen.public.address",
        "\"127.0.0.1:7080\"",
        ALLOWED_ADDRESS,
        "Listener for customers and channels.",
    ),
    key(
        "listen.public.connections",
        "20000",
        ALLOWED_COUNT,
        "Connection limit; additional connections get 503. A low open-file limit reduces this limit.",
    ),
    key(
        "listen.public.tls_certificate",
        "",
        ALLOWED_PEM_PAIR,
        "Certificate chain, reloaded when the file changes.",
    ),
    key("listen.public.tls_key", "", ALLOWED_PEM_PAIR, "Private key of the certificate."),
    key(
        "listen.staff.address",
        "\"127.0.0.1:7081\"",
        ALLOWED_ADDRESS,
        "Listener for agents and supervisors.",
    ),
    key("listen.staff.connections", "5000", ALLOWED_COUNT, "As for the public listener."),
    key(
        "listen.staff.frame_ancestors",
        "",
        "origins such as https://crm.example.com or https://*.example.com, comma-separated or a list",
        "Sites that may embed the agent desk in a frame.",
    ),
    key("listen.staff.tls_certificate", "", ALLOWED_PEM_PAIR, "As for the public listener."),
    key("listen.staff.tls_key", "", ALLOWED_PEM_PAIR, "As for the public listener."),
    key(
        "listen.ops.address",
        "\"127.0.0.1:7082\"",
        ALLOWED_ADDRESS,
        "Listener for metrics, probes and administration.",
    ),
    key("listen.ops.connections", "200", ALLOWED_COUNT, "As for the public listener."),
    key("listen.ops.tls_certificate", "", ALLOWED_PEM_PAIR, "As for the public listener."),
    key("listen.ops.tls_key", "", ALLOWED_PEM_PAIR, "As for the public listener."),
    key(
        "listen.peer.address",
        "\"127.0.0.1:7083\"",
        ALLOWED_ADDRESS,
        "Listener for other nodes and for edges.",
    ),
    key("listen.peer.connections", "200", ALLOWED_COUNT, "Unused: the peer listener has a fixed limit."),
    key(
        "listen.peer.tls_certificate",
        "",
        ALLOWED_PEM_PAIR,
        "Custom chain for mutual TLS. Set it on all nodes or none.",
    ),
    key("listen.peer.tls_key", "", ALLOWED_PEM_PAIR, "Private key of the certificate."),
    key(
        "listen.peer.tls_ca",
        "",
        "path of a PEM file; set together with the certificate",
        "CA certificates that verify other nodes. Use a CA dedicated to this cluster.",
    ),
    key(
        "listen.peer.tls_name",
        "",
        "a host name or address",
        "Name expected in every node's certificate. Default: the host in that node's `cluster.advertise`.",
    ),
    key(
        "create.per_address",
        "600",
        ALLOWED_LIMIT,
        "Anonymous sessions per minute from one address or IPv6 /64, except loopback. See `listen.proxies`.",
    ),
    key("create.per_node", "120000", ALLOWED_LIMIT, "Anonymous sessions per minute on this node."),
    key(
        "log.level",
        "\"info\"",
        "error, warn, info, debug, trace, or filters such as \"info,holdfast::shard=debug\"",
        "Log level. Libraries never log at debug or trace, because those logs could contain message text.",
    ),
    key("log.format", "\"json\"", "json, text", "One JSON object per line, or human-readable text."),
    key(
        "traces.endpoint",
        "",
        "an http:// or https:// URL",
        "OTLP/HTTP endpoint, such as http://collector:4318. By default no traces are sent.",
    ),
    key("traces.ratio", "0.01", "a number from 0 to 1", "Fraction of requests that are traced."),
    key(
        "stop.notice",
        "\"0ms\"",
        "a duration, shorter than stop.deadline",
        "Delay between failing readiness and closing the listeners, so that load balancers can react.",
    ),
    key(
        "stop.deadline",
        "\"30s\"",
        "a duration from \"1s\" to \"1h\"",
        "Maximum duration of a graceful shutdown.",
    ),
    key(
        "cluster.name",
        "\"holdfast\"",
        "1 to 64 characters a-z 0-9 . -",
        "Name of the cluster. Nodes with another cluster name are rejected.",
    ),
    key(
        "cluster.secret_file",
        "",
        "path of a file with at least 32 characters",
        "Secret that authenticates and encrypts peer traffic. HOLDFAST_CLUSTER__SECRET overrides the file.",
    ),
    key(
        "cluster.edge_secret_file",
        "",
        "path of a file with at least 32 characters",
        "Separate secret that authenticates edges. HOLDFAST_CLUSTER__EDGE_SECRET overrides the file.",
    ),
    key(
        "cluster.join",
        "",
        "host:port, comma-separated or a list; the default port is 7083",
        "Peer addresses of nodes to contact first. If the list is empty, a new node bootstraps a cluster.",
    ),
    key(
        "cluster.found",
        "\"alone\"",
        "alone, once",
        "`alone`: a new node bootstraps if `cluster.join` is empty. `once`: only one bootstrap per store.",
    ),
    key(
        "cluster.advertise",
        "",
        "host:port",
        "Address at which other nodes reach the peer listener. The default is the listen address.",
    ),
    key(
        "cluster.ip",
        "",
        "an IP address",
        "Current IP address of the advertised host, so that peers need not wait for a DNS update.",
    ),
    key("cluster.voters", "3", "1, 3, 5", "Number of Raft voters. Other nodes are learners."),
    key(
        "cluster.electorate",
        "",
        "names of nodes, comma-separated or a list; the same on every node",
        "Preferred voters. If the cluster autoscales, list its permanent nodes. \
         With `cluster.found = \"once\"`, only these nodes bootstrap.",
    ),
    key(
        "cluster.round_trip",
        "",
        "a duration from 1ms to 100ms; the same on every node and edge",
        "Longest round-trip time between sites. Makes each `node.zone` a site, and scales the timeouts.",
    ),
    key(
        "cluster.pods",
        "false",
        "true, false",
        "Whether the leader removes failed pods from Kubernetes Services. Needs `patch` on `pods/status`.",
    ),
    key(
        "files.url",
        "",
        "path of a directory, s3://BUCKET, store, off",
        "Shared storage for uploads. Default: `store` on Cassandra, otherwise `files` in `store.directory`.",
    ),
    key(
        "files.endpoint",
        "",
        "an http:// or https:// URL",
        "S3 endpoint, such as http://minio:9000. The default is Amazon S3.",
    ),
    key("files.region", "\"us-east-1\"", "a name, or `environment` for AWS_REGION", "Region of the bucket."),
    key(
        "files.key_file",
        "",
        "path of a file with two words",
        "Access key id and secret key. HOLDFAST_FILES__KEY overrides it. Default: `AWS_*` or the IAM role.",
    ),
    key(
        "files.scanner",
        "",
        "host:port, or path of a socket",
        "The clamd that scans each upload. See `scan` in docs/administration/files.md.",
    ),
    key(
        "encryption.key_file",
        "",
        "path of a key file",
        "32 random bytes in Base64 that encrypt a new store. See docs/runbook/encryption.md.",
    ),
    key("encryption.check_interval", "", "1s to 1d", "How often a node tests its key. Default: 1m."),
    key(
        "encryption.vault.url",
        "",
        "an https:// URL without credentials; http:// only on loopback",
        "Vault or OpenBao server that replaces the key file. Nodes need the server only at startup.",
    ),
    key("encryption.vault.key", "", "NAME or MOUNT/NAME", "Vault Transit key. Default mount: `transit`."),
    key(
        "encryption.vault.token_file",
        "",
        "path of a file",
        "File with a Vault token for the Transit key. If `role` is set, \
         the file holds the Kubernetes service account token instead.",
    ),
    key(
        "encryption.vault.role",
        "",
        "NAME or MOUNT/NAME",
        "Role for signing in with Vault's Kubernetes auth method. The default mount is `kubernetes`.",
    ),
    key("encryption.vault.namespace", "", "name of a namespace", "Vault namespace of the Transit key."),
    key(
        "secrets.directory",
        "",
        "path of a directory",
        "Files for `file:NAME` references in center.toml, reloaded on change. See docs/administration/secrets.md.",
    ),
    key(
        "messaging.public_url",
        "",
        "URL, such as https://chat.example.com",
        "External URL of the public listener. `[messaging]` in center.toml overrides this setting.",
    ),
    key(
        "admin.console",
        "\"edit\"",
        "edit, read-only, off",
        "With `read-only` the console cannot change the configuration. With `off` the staff listener has no `/admin` or `/v1/admin`.",
    ),
    key(
        "search.index",
        "true",
        "true, false",
        "Whether this node keeps a search index. A node without an index forwards searches to a peer.",
    ),
    key("search.voters_only", "false", "true, false", "Whether only Raft voters keep a search index."),
    key(
        "search.directory",
        "",
        "path of a directory",
        "This node's search index, which is rebuilt if deleted. Default: `search` in `store.directory`.",
    ),
    key(
        "search.max_age",
        "",
        "a duration of at least \"1d\", such as \"730d\"",
        "Conversations and items above this age are not indexed. Default: no limit.",
    ),
    key(
        "decision_log.url",
        "",
        "path of a directory, s3://BUCKET, s3://BUCKET/PREFIX",
        "Log of changes, such as erasures, that must survive a restore. See docs/runbook/backup.md. \
         Default: `store.directory` plus `-decisions`.",
    ),
    key("decision_log.replicated", "", "true, false", "Whether an absolute path is a copy on each node."),
    key("decision_log.endpoint", "", "an http:// or https:// URL", "S3 endpoint. The default is Amazon S3."),
    key(
        "decision_log.region",
        "\"us-east-1\"",
        "a name, or `environment` for AWS_REGION",
        "Region of the decision log's bucket.",
    ),
    key(
        "decision_log.key_file",
        "",
        "path of a file with two words",
        "Access key id and secret key. HOLDFAST_DECISION_LOG__KEY overrides it. \
         Default: `AWS_*` or the IAM role.",
    ),
    key(
        "export.url",
        "",
        "path of a directory, s3://BUCKET, s3://BUCKET/PREFIX",
        "Location of the nightly Parquet export. Must be the same on all nodes. Default: no export.",
    ),
    key(
        "export.endpoint",
        "",
        "an http:// or https:// URL",
        "S3 endpoint of the export. The default is Amazon S3.",
    ),
    key("export.region", "\"us-east-1\"", "a name, or `environment` for AWS_REGION", "Region of the bucket."),
    key(
        "export.key_file",
        "",
        "path of a file with two words",
        "Access key id and secret key. HOLDFAST_EXPORT__KEY overrides it. Default: `AWS_*` or the IAM role.",
    ),
];

impl SettingKey {
    /// The setting with this dotted path.
    #[must_use]
    pub fn find(path: &str) -> Option<&'static Self> {
        KEYS.iter().find(|key| key.path == path)
    }

    /// The allowed words, if the setting is an enumeration.
    #[must_use]
    pub fn allowed_words(&self) -> Option<Vec<&'static str>> {
        let words: Vec<_> = self.allowed.split(", ").collect();
        let is_word = |word: &&str| word.chars().all(|c| c.is_ascii_lowercase());
        (words.len() > 1 && words.iter().all(is_word)).then_some(words)
    }

    /// The environment variable for this setting.
    #[must_use]
    pub fn variable(&self) -> String {
        format!("HOLDFAST_{}", self.path.replace('.', "__").to_ascii_uppercase())
    }
}

/// The table of settings in `docs/reference/settings.md`.
#[must_use]
pub fn reference_table() -> String {
    let mut page = String::from(
        "# Process settings\n\n\
         Generated from `src/settings/keys.rs` by `HOLDFAST_BLESS=1 cargo test --test tidy`.\n\n\
         Read from `holdfast.toml` (or the file of `--config`), then the environment, then flags; later sources win.\n\
         Relative paths start at the working directory. Secrets come from a file or the environment only.\n\n\
         | key | variable | default | allowed | meaning |\n|---|---|---|---|---|\n",
    );
    for key in &KEYS {
        let default = if key.default.is_empty() { "none".to_owned() } else { format!("`{}`", key.default) };
        let _ = writeln!(
            page,
            "| `{}` | `{}` | {default} | {} | {} |",
            key.path,
            key.variable(),
            key.allowed,
            key.help
        );
    }
    page
}
