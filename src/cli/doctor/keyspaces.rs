//! Cassandra's other keyspaces: whether logins survive a server's failure, and what a restore would roll back.

use std::collections::BTreeMap;

use holdfast_cassandra::preflight::{Facts, Finding};
use scylla::client::session::Session;

type ReplicationByKeyspace = BTreeMap<String, BTreeMap<String, String>>;

/// There are no findings if the schema cannot be read, which other checks report.
pub(super) async fn check_cassandra(session: &Session, facts: &Facts, has_login: bool) -> Vec<Finding> {
    let Some(keyspaces) = read(session).await else { return Vec::new() };
    let datacenter = &facts.config.datacenter;
    let servers = (facts.local_servers().count(), facts.servers.len());
    let auth = keyspaces.get("system_auth").filter(|_| has_login);
    let auth = auth.map(|replication| check_system_auth(replication, datacenter, servers));
    auth.into_iter().chain([check_other_keyspaces(&keyspaces, &facts.config.keyspace)]).collect()
}

async fn read(session: &Session) -> Option<ReplicationByKeyspace> {
    let query = "SELECT keyspace_name, replication FROM system_schema.keyspaces";
    let result = session.query_unpaged(query, ()).await.ok()?.into_rows_result().ok()?;
    result.rows::<(String, BTreeMap<String, String>)>().ok()?.collect::<Result<_, _>>().ok()
}

fn check_system_auth(
    replication: &BTreeMap<String, String>,
    datacenter: &str,
    (local, all): (usize, usize),
) -> Finding {
    // `SimpleStrategy` ignores datacenters, so its factor counts only if there is just one.
    let simple = replication.get("replication_factor").filter(|_| local == all);
    let factor: usize = replication.get(datacenter).or(simple).and_then(|it| it.parse().ok()).unwrap_or(0);
    let wanted = local.min(3);
    if factor >= wanted {
        return Finding::ok("system_auth", format!("its replication factor in {datacenter} is {factor}"));
    }
    let message = format!(
        "its replication factor in {datacenter} is {factor}, so nodes may be unable to log in while one \
         server is down; raise it to {wanted} and repair it"
    );
    Finding::warn("system_auth", message)
}

fn check_other_keyspaces(keyspaces: &ReplicationByKeyspace, own: &str) -> Finding {
    const BUILT_IN: [&str; 5] =
        ["system", "system_auth", "system_distributed", "system_schema", "system_traces"];
    let names = keyspaces.keys().map(String::as_str);
    let others: Vec<&str> = names.filter(|name| *name != own && !BUILT_IN.contains(name)).collect();
    let finding = if others.is_empty() {
        Finding::ok("other_keyspaces", "no other application uses this Cassandra cluster")
    } else {
        let names = others.join(", ");
        let advice = "restore with holdfast-backup instead";
        Finding::warn(
            "other_keyspaces",
            format!("a restore with Medusa would also roll back {names}; {advice}"),
        )
    };
    finding.with_runbook_page("docs/runbook/backup.md")
}

#[cfg(test)]
mod tests {
    use holdfast_cassandra::preflight::Severity::{Ok, Warn};

    use super::*;

    #[test]
    fn logins_must_survive_the_loss_of_a_server() {
        for (key, factor, servers, expected) in [
            ("replication_factor", "1", (1, 1), Ok),
            ("replication_factor", "1", (3, 3), Warn),
            ("replication_factor", "3", (3, 3), Ok),
            ("replication_factor", "3", (3, 6), Warn),
            ("dc1", "2", (3, 3), Warn),
            ("dc1", "3", (5, 10), Ok),
            ("dc2", "3", (3, 6), Warn),
        ] {
            let finding = check_system_auth(&[(key.into(), factor.into())].into(), "dc1", servers);
            assert_eq!(finding.severity, expected, "{key} = {factor} on {servers:?}");
        }
    }
}
