//! `holdfast store copy` from one machine to a cluster, and from there into an encrypted keyspace.

#[path = "../../it/restore/copy_story.rs"]
mod copy_story;
#[expect(dead_code, reason = "the end-to-end tests use the rest")]
#[expect(clippy::disallowed_methods, reason = "the server runs as a task of the test")]
#[path = "../../it/api/outbound/smtp_server.rs"]
mod smtp_server;

use self::copy_story::{ENCRYPTED, Work, configure, copy, interrupt, plan, target};
use self::smtp_server::{Behavior, SmtpServer};
use super::backup::story;
use super::documents::store;
use super::fresh::Fresh;
use crate::faults::node::support;

/// The settings of a node on this keyspace.
fn settings(fresh: &Fresh) -> String {
    let line = |(variable, value): (&str, String)| {
        let value = if value == "true" { value } else { format!("'{value}'") };
        format!("{} = {value}\n", variable["HOLDFAST_".len()..].replace("__", ".").to_lowercase())
    };
    store(fresh).map(line).concat() + "decision_log.replicated = true\n"
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn work_continues_after_killed_copies_to_a_cluster_and_into_an_encrypted_keyspace() {
    let Some(plain) = Fresh::of("copy").await else { return };
    let Some(encrypted) = Fresh::of("copy_encrypted").await else { return };
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let plan = plan(&smtp);
    configure(&plan.data().with_file_name(""), "");
    let mut old = plan.start().await;
    for (round, fresh, keys, stage) in
        [("first", &plain, "", "Copying files"), ("second", &encrypted, ENCRYPTED, "Verifying")]
    {
        let work = Work::begin(&old, &smtp, round).await;
        assert!(old.stop().await.success());
        fresh.tables().await;
        let mut new = target(&(settings(fresh) + keys)).await;
        interrupt(&old, &mut new, stage).await;
        copy(&old, &new, 0, "Copied and verified").await;
        new.start_again().await;
        work.continues(&new, &smtp).await;
        let status = new.admin("GET", "/v1/admin/store").send().await.good();
        assert_eq!(status["encrypted"], keys == ENCRYPTED);
        old = new;
    }
}
