//! `holdfast schema setup`: runs the CQL of `init --cluster` on new Cassandra servers. It replaces `cqlsh`,
//! which would need its own TLS settings and a matching Python.

use std::path::Path;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_cassandra::connect;
use holdfast_cassandra::options::{Credentials, Options};
use holdfast_runtime::SystemRuntime;
use scylla::client::session::Session;
use scylla::statement::{Consistency, Statement};

use super::UsageError;

/// The name and the password of Cassandra's default superuser.
const SUPERUSER: &str = "cassandra";
/// Together they outlast the first start of Cassandra on a slow machine.
const CONNECT_ATTEMPTS_MAX: u32 = 60;
const RETRY_DELAY: Duration = Duration::from_secs(5);

/// Runs the statements of `file`, unless the default password is gone and the node's own role works.
pub(super) async fn run(options: &Options, file: &Path) -> anyhow::Result<()> {
    let text = std::fs::read_to_string(file);
    let text = text.map_err(|error| UsageError(format!("cannot read {}: {error}", file.display())))?;
    let Some(session) = wait_for_superuser(options).await? else {
        eprintln!("Cassandra is already set up");
        return Ok(());
    };
    let lines = text.lines().map(str::trim).zip(1..);
    for (line, number) in lines.filter(|(line, _)| !line.is_empty() && !line.starts_with("--")) {
        // The statement is not printed, because it may have a password.
        let done = session.query_unpaged(line, ()).await;
        done.with_context(|| format!("line {number} of {} failed", file.display()))?;
    }
    Ok(())
}

/// Waits for the superuser's session. Returns `None` if only the node's role can sign in.
async fn wait_for_superuser(options: &Options) -> anyhow::Result<Option<Session>> {
    let credentials = Some(Credentials { user: SUPERUSER.to_owned(), password: SUPERUSER.into() });
    let superuser = Options { credentials, ..options.clone() };
    let mut last_error = String::new();
    for _ in 0..CONNECT_ATTEMPTS_MAX {
        let error = match connect::maintenance_session(&superuser).await {
            Ok(session) => match read_all_replicas(&session).await {
                Ok(()) => return Ok(Some(session)),
                Err(error) => format!("not every server is up: {error}"),
            },
            Err(error @ connect::ConnectError::Driver { .. }) => {
                if connect::maintenance_session(options).await.is_ok() {
                    return Ok(None);
                }
                error.to_string()
            }
            Err(error) => return Err(error.into()),
        };
        if last_error.is_empty() {
            eprintln!("waiting up to five minutes for all Cassandra servers");
        }
        last_error = error;
        SystemRuntime::start().sleep(RETRY_DELAY).await;
    }
    anyhow::bail!("{last_error}; run `journalctl -u cassandra` on each machine")
}

/// A server that joined after the setup would lack the roles.
async fn read_all_replicas(session: &Session) -> anyhow::Result<()> {
    let mut query = Statement::new("SELECT role FROM system_auth.roles WHERE role = 'cassandra'");
    query.set_consistency(Consistency::All);
    Ok(session.query_unpaged(query, ()).await.map(drop)?)
}
