//! Disables hinted handoff during the traces, because hints would copy rows to other replicas.

use std::time::Duration;

use holdfast_cassandra::connect;
use holdfast_cassandra::options::Options;
use scylla::client::session::Session;

use crate::servers::Servers;

/// Keeps hinted handoff disabled, and restores the previous setting on drop.
pub struct HintsDisabled {
    /// The write timeout, which is also how long a server queues a message for a replica.
    pub write_timeout: Duration,
    changed_servers: Option<Servers>,
}

impl HintsDisabled {
    /// Returns `None`, and prints the reason, if the test is skipped.
    pub async fn new(options: &Options) -> Option<Self> {
        let session = connect::maintenance_session(options).await.expect("Cassandra should be reachable");
        let write_timeout = parse_duration(&setting(&session, "write_request_timeout").await);
        if setting(&session, "hinted_handoff_enabled").await == "false" {
            return Some(Self { write_timeout, changed_servers: None });
        }
        let servers = Servers::require_three();
        if servers.is_none() {
            eprintln!("    or servers without hints: `cargo xtask cassandra up --hints off`\n");
        }
        let servers = servers?;
        nodetool_on_all(&servers, "disablehandoff");
        Some(Self { write_timeout, changed_servers: Some(servers) })
    }
}

impl Drop for HintsDisabled {
    fn drop(&mut self) {
        if let Some(servers) = &self.changed_servers {
            nodetool_on_all(servers, "enablehandoff");
        }
    }
}

fn nodetool_on_all(servers: &Servers, command: &str) {
    (1..=servers.contact_points().len())
        .for_each(|node| servers.run_xtask(&format!("nodetool {node} -- {command}")));
}

async fn setting(session: &Session, name: &str) -> String {
    let text = format!("SELECT value FROM system_views.settings WHERE name = '{name}'");
    let rows = session
        .query_unpaged(text, ())
        .await
        .expect("readable settings")
        .into_rows_result()
        .expect("a row set");
    rows.first_row::<(String,)>().expect("the setting should exist").0
}

fn parse_duration(text: &str) -> Duration {
    let digits = text.trim_end_matches(|end: char| !end.is_ascii_digit());
    let number = digits.parse().expect("the duration should start with a number");
    if text.ends_with("ms") { Duration::from_millis(number) } else { Duration::from_secs(number) }
}
