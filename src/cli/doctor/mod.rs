//! `doctor`: checks a node's prerequisites, and reports each problem with a reference to the runbook. The
//! command prints no secret, and writes nothing unless `--test-write` is given.

mod backfill;
mod backups;
mod encryption;
mod keyspaces;
mod machine;
mod sites;
mod startup;
#[cfg(test)]
mod tests;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use clap::Args;
use holdfast_cassandra::connect;
use holdfast_cassandra::preflight::gather::RowReader;
use holdfast_cassandra::preflight::{self, Finding, Severity, worst_severity};
use holdfast_config::center::version::VersionRow;
use holdfast_config_store::versions::{PARTITION, text_partition};
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::Table;
use serde_json::json;

use super::UsageError;
use super::remote::block_on;
use super::schema::KeyspaceOptions;
use crate::exit::Exit;
use crate::settings::{Role, Settings, Sources, StoreKind, load};
use crate::startup::cassandra::{cluster_config, options, placement};

const SCRAPE_TIMEOUT: Duration = Duration::from_secs(2);

/// Options of `doctor`.
#[derive(Debug, Args)]
#[command(after_help = "Examples:
  holdfast doctor --config holdfast.toml
  holdfast doctor --data /var/lib/holdfast --json

Exit codes:
  0  a node can start (there may be warnings)
  1  a node would not start
  2  invalid configuration

The checks are explained in docs/runbook: node.md, cassandra.md, sites.md, backup.md and encryption.md.")]
pub struct Doctor {
    /// Print JSON: a list of objects with code, severity (ok, warn, refuse), sentence and runbook
    #[arg(long)]
    pub json: bool,
    /// Also write a small object named write-test to the decision log's location
    #[arg(long)]
    pub test_write: bool,
    /// Data directory [store.directory]
    #[arg(long, value_name = "DIR")]
    pub data: Option<String>,
    /// Store type: embedded, cassandra [store.kind]
    #[arg(long, value_name = "KIND")]
    pub store: Option<String>,
    /// The options that select the Cassandra cluster.
    #[command(flatten)]
    pub at: KeyspaceOptions,
}

/// Runs the checks and prints the findings.
pub fn run(options: &Doctor) -> anyhow::Result<Exit> {
    let mut flags = options.at.flags();
    for (key, value) in [("store.directory", &options.data), ("store.kind", &options.store)] {
        flags.extend(value.clone().map(|value| (key, value)));
    }
    let config: Option<PathBuf> = options.at.config.clone();
    let settings = load(&Sources::with_process_env(config, flags))
        .map_err(|findings| UsageError(format!("invalid configuration\n{findings}")))?;
    let mut findings = machine::inspect(&settings);
    let metrics = block_on(async { Ok(scrape_metrics(&settings).await) })?.unwrap_or_default();
    if settings.store.kind == StoreKind::Cassandra {
        findings.extend(block_on(check_cassandra(&settings))?);
        findings.extend(sites::check_metrics(&metrics));
    } else {
        findings.extend(backfill::check_metrics(&metrics));
        if settings.node.role == Role::Node {
            findings.extend(block_on(async { Ok(encryption::check_embedded(&settings, &metrics).await) })?);
        }
    }
    if settings.node.role == Role::Node {
        let log = block_on(async { Ok(backups::check_decision_log(&settings, options.test_write).await) })?;
        let may_start = worst_severity(&findings) != Severity::Refuse && log.severity != Severity::Refuse;
        if may_start && settings.store.kind == StoreKind::Embedded {
            findings.extend(block_on(async { Ok(startup::check_embedded(&settings).await) })?);
        }
        if findings.iter().all(|finding| finding.code != log.code) {
            findings.push(log);
        }
    }
    print!("{}", if options.json { render_json(&findings) } else { render_text(&findings) });
    Ok(if worst_severity(&findings) == Severity::Refuse { Exit::Failed } else { Exit::Success })
}

/// Fetches the metrics page of the node that is running in the data directory. Returns `None` if no node is
/// running there, or if the request fails.
async fn scrape_metrics(settings: &Settings) -> Option<String> {
    let node = machine::running_node(&settings.store.directory)?;
    // After `init --cluster`, the peers' CA also signs the ops listener's certificate.
    let ca = settings.listen.peer.tls_ca.as_ref().and_then(|file| std::fs::read(file).ok());
    let roots = reqwest::Certificate::from_pem_bundle(&ca.unwrap_or_default()).unwrap_or_default();
    let client = holdfast_integrations::http_client::build(|builder| {
        builder.timeout(SCRAPE_TIMEOUT).no_proxy().tls_certs_merge(roots.clone())
    });
    client.ok()?.get(format!("{}/metrics", node.ops)).send().await.ok()?.text().await.ok()
}

/// Checks that the Cassandra cluster meets Holdfast's requirements. Returns a single finding if Cassandra is
/// unreachable.
async fn check_cassandra(settings: &Settings) -> anyhow::Result<Vec<Finding>> {
    let session = match connect::maintenance_session(&options(settings)).await {
        Ok(session) => Arc::new(session),
        Err(error) => return Ok(vec![Finding::refuse("connection", error.to_string())]),
    };
    let connected = format!("connected to {}", settings.store.cassandra.contact_points);
    let mut findings = vec![Finding::ok("connection", connected)];
    let reader = RowReader { session: &session, keyspace: &settings.store.cassandra.keyspace, cipher: None };
    let (of_keys, cipher) = encryption::check_cassandra(settings, reader).await;
    findings.extend(of_keys);
    let reader = RowReader { cipher: cipher.as_ref(), ..reader };
    match preflight::check(&session, &SystemRuntime::start(), cluster_config(settings), reader.cipher).await {
        Ok((facts, found)) => {
            let sized = preflight::checks::thresholds(&facts, configuration_size(reader).await.unwrap_or(0));
            findings
                .extend(found.into_iter().map(|it| if it.code == sized.code { sized.clone() } else { it }));
            findings.push(placement(settings).check(&session, &facts));
            let has_login = settings.store.cassandra.username.is_some();
            findings.extend(keyspaces::check_cassandra(&session, &facts, has_login).await);
        }
        Err(error) => findings.push(Finding::refuse("connection", error.to_string())),
    }
    findings.extend(backfill::check_cassandra(reader).await);
    findings.extend(backups::check_cassandra(reader).await);
    if worst_severity(&findings) != Severity::Refuse {
        findings.extend(startup::check_cassandra(settings).await);
    }
    Ok(findings)
}

fn render_text(findings: &[Finding]) -> String {
    let mut lines: Vec<String> = findings.iter().map(ToString::to_string).collect();
    let count = |severity| findings.iter().filter(|finding| finding.severity == severity).count();
    let warned = count(Severity::Warn);
    let refused = count(Severity::Refuse);
    lines.push(match (refused, warned) {
        (0, 0) => "all checks passed".to_owned(),
        (0, warned) => format!("a node can start; warnings: {warned}"),
        (refused, warned) => format!("a node would not start; errors: {refused}, warnings: {warned}"),
    });
    lines.join("\n") + "\n"
}

fn render_json(findings: &[Finding]) -> String {
    let each = findings.iter().map(|finding| {
        json!({
            "code": finding.code,
            "severity": finding.severity.as_str(),
            "sentence": finding.message,
            "runbook": finding.runbook_link(),
        })
    });
    format!("{:#}\n", serde_json::Value::from_iter(each))
}

/// The bytes of the newest version; `None` if there is none or it cannot be read.
async fn configuration_size(reader: RowReader<'_>) -> Option<usize> {
    let query = format!(
        "SELECT version FROM {}.config WHERE kind = ? ORDER BY version DESC LIMIT 1",
        reader.keyspace
    );
    let newest =
        reader.session.query_unpaged(query, (PARTITION.to_vec(),)).await.ok()?.into_rows_result().ok()?;
    let (version,) = newest.first_row::<(Vec<u8>,)>().ok()?;
    let row = reader.read(Table::Config, (PARTITION, &version[..]), None).await.ok()??;
    let Some(VersionRow { text_hash, .. }) = VersionRow::from_stored(&row) else { return Some(row.len()) };
    let partition = text_partition(&text_hash);
    let text = reader.read(Table::Config, (&partition[..], &[][..]), None).await.ok()??;
    Some(text.len())
}
