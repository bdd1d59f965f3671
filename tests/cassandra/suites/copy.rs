//! `holdfast store copy` from one machine to a cluster, and from there into an encrypted keyspace.

#[path = "../../it/restore/copy_story.rs"]
mod copy_story;
#[expect(dead_code, reason = "the end-to-end tests use the rest")]
#[expect(clippy::disallowed_methods, reason = "the server runs as a task of the test")]
#[path = "../../it/api/outbound/smtp_server.rs"]
mod smtp_server;

use self::copy_story::{
    ENCRYPTION_SETTINGS, UnfinishedWork, configure, empty_target_node, expect_copy, interrupt_copy, plan,
};
use self::smtp_server::{Behavior, SmtpServer};
use super::backup::story;
use super::documents::store_env_vars;
use super::fresh::FreshKeyspace;
use crate::faults::node::support;

/// The settings of a node on this keyspace.
fn settings(fresh: &FreshKeyspace) -> String {
    let line = |(variable, value): (&str, String)| {
        let value = if value == "true" { value } else { format!("'{value}'") };
        format!("{} = {value}\n", variable["HOLDFAST_".len()..].replace("__", ".").to_lowercase())
    };
    store_env_vars(fresh).map(line).concat() + "decision_log.replicated = true\n"
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn work_continues_after_killed_copies_to_a_cluster_and_into_an_encrypted_keyspace() {
    let Some(plain) = FreshKeyspace::for_test("copy").await else { return };
    let Some(encrypted) = FreshKeyspace::for_test("copy_encrypted").await else { return };
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let plan = plan(&smtp);
    configure(&plan.data_dir().with_file_name(""), "");
    let mut old = plan.start().await;
    for (round, fresh, keys, stage) in
        [("first", &plain, "", "Copying files"), ("second", &encrypted, ENCRYPTION_SETTINGS, "Verifying")]
    {
        let work = UnfinishedWork::begin(&old, &smtp, round).await;
        assert!(old.stop().await.success());
        fresh.apply_schema().await;
        let mut new = empty_target_node(&(settings(fresh) + keys)).await;
        interrupt_copy(&old, &mut new, stage).await;
        expect_copy(&old, &new, 0, "Copied and verified").await;
        new.start_and_wait().await;
        work.assert_continues(&new, &smtp).await;
        let status = new.ops_request("GET", "/v1/admin/store").send().await.ok_json();
        assert_eq!(status["encrypted"], keys == ENCRYPTION_SETTINGS);
        old = new;
    }
}
