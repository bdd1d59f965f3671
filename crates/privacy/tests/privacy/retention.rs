//! When periods take effect, and what a pass erases.

use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use holdfast_base::types::{AgentId, JournalId, MessageId};
use holdfast_config::center::{Source, parse};
use holdfast_domain::agent::event::AgentAct;
use holdfast_privacy::api::{RetentionEstimate, RetentionKind};
use holdfast_privacy::{JobEvent, Privacy, PrivacyError};
use holdfast_runtime::Runtime;
use holdfast_shard_api::StaffRouter;
use holdfast_store::journal::record::index_partition;
use holdfast_store::monthly::{BUSY_WRITES_PER_DAY, ListWriter};
use holdfast_store::reading::EndProof;
use holdfast_store::rows::doubles::FaultyRows;
use holdfast_store::rows::{Mutation, Table};

use super::world::{
    DAY_MS, HOUR_MS, START_TIME, World, center_toml, contact_hold, session_erasure, session_hold,
};

const NO_RETENTION_DELAY: &str = "retention_delay = '0s'";

async fn active_and_pending_periods(world: &World) -> [Option<String>; 2] {
    let rule = world.privacy.retention_status().await.unwrap().rules.pop();
    rule.map(|rule| [rule.keep, rule.pending.map(|pending| pending.keep)]).unwrap_or_default()
}

#[tokio::test(start_paused = true)]
async fn a_pass_erases_only_archived_conversations_of_the_service_that_ended_long_enough_ago() {
    let world = World::new().await;
    let _job = world.start_job();
    let old = world.archived_chat("support", "ada").await;
    let held = world.archived_chat("support", "bob").await;
    let open = world.open_chat("support", "cy").await;
    let sales = world.archived_chat("sales", "di").await;
    let hold = world.hold(session_hold(held)).await.hold;
    world.wait_secs(70).await;
    let all = [old, held, open, sales, world.archived_chat("support", "ed").await];
    assert_eq!((world.run_pass().await.conversations, world.are_erased(all).await), (0, [false; 5]));

    world.configure(center_toml("keep = '1m'", NO_RETENTION_DELAY)).await;
    let pass = world.finished_pass().await;
    assert_eq!((pass.conversations, pass.held, pass.failed), (1, 1, 0));
    assert_eq!(world.are_erased(all).await, [true, false, false, false, false]);
    assert_eq!(world.ports.events.lock()[1..], [JobEvent::PassFinished(pass)]);
    assert_eq!((world.ports.purges.load(SeqCst), *world.ports.audit_cutoff.lock()), (1, None));

    world.privacy.release_hold(&hold.id).await.unwrap();
    world.run_pass().await;
    assert_eq!(world.are_erased(all).await, [true, true, false, false, false]);
}

#[tokio::test(start_paused = true)]
async fn a_new_or_shorter_period_waits_and_a_longer_one_applies_at_once() {
    let world = World::new().await;
    let session = world.archived_chat("support", "ada").await;
    let _job = world.start_job();
    let step = async |support: &str, skipped: u64| {
        world.configure(center_toml(support, "")).await;
        world.wait_secs(2).await;
        world.clock.skip_ms(skipped);
        world.run_pass().await;
        active_and_pending_periods(&world).await.map(Option::unwrap_or_default)
    };
    assert_eq!(step("keep = '1s'", 23 * HOUR_MS).await, ["", "1s"]);
    assert_eq!(step("keep = '30d'", 23 * HOUR_MS).await, ["", "30d"]);
    assert_eq!(step("keep = '30d'", HOUR_MS).await, ["30d", ""]);
    assert_eq!(step("keep = '1s'", 23 * HOUR_MS).await, ["30d", "1s"]);
    assert_eq!(step("keep = '60d'", 0).await, ["60d", ""]);
    assert_eq!(step("", 0).await, ["", ""]);
    assert_eq!(step("keep = '10d'", DAY_MS).await, ["10d", ""]);
    assert_eq!(step("keep = '1s'", 0).await, ["10d", "1s"]);

    world.configure(center_toml("", "").replace("[service.support]", "[service.renamed]")).await;
    world.clock.skip_ms(2 * DAY_MS);
    world.run_pass().await;
    assert_eq!(
        (active_and_pending_periods(&world).await, world.are_erased([session]).await),
        ([Some("10d".into()), None], [false])
    );
    world.clock.skip_ms(5 * DAY_MS);
    assert_eq!(world.run_pass().await.conversations, 1);
}

#[tokio::test(start_paused = true)]
async fn a_clock_jump_pauses_retention_but_not_requests_until_the_date_is_confirmed() {
    let world = World::new().await;
    let sessions = [world.archived_chat("support", "ada").await, world.archived_chat("support", "bob").await];
    world.configure(center_toml("keep = '5d'", NO_RETENTION_DELAY)).await;
    let _job = world.start_job();
    world.finished_pass().await;
    world.clock.skip_ms(8 * DAY_MS);
    world.privacy.request_pass().await.unwrap();
    world.request_erasure(session_erasure(sessions[1])).await;
    world.wait_secs(30).await;
    assert!(world.privacy.retention_status().await.unwrap().paused);
    assert_eq!(world.are_erased(sessions).await, [false, true]);

    for wrong in ["2026-03-04", "2026-03-14", "12.03.2026", ""] {
        assert!(
            matches!(world.privacy.confirm_date(wrong).await, Err(PrivacyError::Invalid { .. })),
            "{wrong}"
        );
    }
    world.privacy.confirm_date("2026-03-12").await.unwrap();
    assert_eq!(world.finished_pass().await.conversations, 1);
}

#[tokio::test(start_paused = true)]
async fn the_daily_pass_leaves_a_new_process_an_hour_to_replay_holds() {
    let world = World::new().await;
    let session = world.archived_chat("support", "ada").await;
    world.configure(center_toml("keep = '1d'", NO_RETENTION_DELAY)).await;
    let job = world.start_job();
    world.finished_pass().await;
    world.clock.skip_ms(2 * DAY_MS);
    world.wait_secs(60).await;
    assert_eq!(world.are_erased([session]).await, [false]);

    drop(job);
    world.wait_secs(3_600).await;
    let _job = world.start_job();
    world.clock.wait_until("the daily pass", async || world.are_erased([session]).await == [true]).await;
}

#[tokio::test(start_paused = true)]
async fn a_finished_month_is_skipped_until_an_import_or_a_release() {
    let world = World::new().await;
    let expired = world.archived_chat("support", "ada").await;
    let held = world.archived_chat("support", "bob").await;
    let hold = world.hold(session_hold(held)).await.hold;
    world.clock.skip_ms(60 * DAY_MS);
    world.configure(center_toml("keep = '10d'", NO_RETENTION_DELAY)).await;
    let _job = world.start_job();
    assert_eq!(
        (world.finished_pass().await.held, world.are_erased([expired, held]).await),
        (1, [true, false])
    );
    assert_eq!(world.run_pass().await.held, 0);
    world.privacy.record_import("support", START_TIME.plus(31 * DAY_MS)).await.unwrap();
    assert_eq!(world.run_pass().await.held, 0);
    world.privacy.record_import("support", START_TIME).await.unwrap();
    assert_eq!(world.run_pass().await.held, 1);

    world.privacy.release_hold(&hold.id).await.unwrap();
    assert_eq!(world.run_pass().await.conversations, 1);
}

#[tokio::test(start_paused = true)]
async fn a_busy_list_is_estimated_and_erased_with_its_buckets() {
    let world = World::new().await;
    let mut sessions = Vec::new();
    for name in ["ada", "bob", "cy"] {
        sessions.push(world.archived_chat("support", name).await);
        world.clock.skip_ms(HOUR_MS);
    }
    // The two newest entries move to buckets, as if another node had found the list busy.
    let table = Table::RecordIndex;
    let list = index_partition("service:support", "2026-03");
    let writer = ListWriter::default();
    let entries = world.store.table(table).into_iter().filter(|((partition, _), _)| *partition == list);
    for (key, (timestamp, value)) in entries.take(2) {
        world.store.damage(table, &key, None);
        let entry = Mutation::Put { table, partition: key.0, clustering: key.1, value, timestamp };
        writer.route_to_buckets(vec![entry.clone(); BUSY_WRITES_PER_DAY as usize]);
        writer.route_to_buckets([entry]).into_iter().for_each(|row| world.store.apply(row));
    }
    assert_eq!(
        world.store.table(table).keys().filter(|(partition, _)| partition.starts_with(&list)).count(),
        5
    );
    let text = center_toml("keep = '1m'", NO_RETENTION_DELAY);
    let new = parse(&[Source { name: "center.toml", text: &text }]).unwrap();
    assert_eq!(world.privacy.estimate(&world.router.center(), &new).await.unwrap()[0].count, 3);
    world.configure(text).await;
    let _job = world.start_job();
    assert_eq!(world.finished_pass().await.conversations, 3);
    assert_eq!(world.are_erased(sessions.try_into().unwrap()).await, [true; 3]);
}

#[tokio::test(start_paused = true)]
async fn a_contact_expires_only_without_conversations_and_holds() {
    let world = World::new().await;
    let mut contacts = Vec::new();
    for (service, name) in [("support", "ada"), ("sales", "bob"), ("support", "cy")] {
        contacts.push(world.contact_of(world.archived_chat(service, name).await).await);
    }
    world.wait_secs(70).await;
    contacts.push(world.contact_of(world.archived_chat("support", "di").await).await);
    world.wait_secs(2).await;
    world.configure(center_toml("keep = '1s'", NO_RETENTION_DELAY)).await;
    let _job = world.start_job();
    assert_eq!(world.finished_pass().await.contacts, 0);

    world.hold(contact_hold(contacts[2])).await;
    world.configure(center_toml("keep = '1s'", &format!("{NO_RETENTION_DELAY}\ncontacts_keep = '1m'"))).await;
    let pass = world.finished_pass().await;
    assert_eq!((pass.contacts, pass.held, pass.failed), (1, 1, 0));
    for (contact, is_kept) in contacts.into_iter().zip([false, true, true, true]) {
        assert_eq!(world.has_contact(contact).await, is_kept);
    }
    assert!(!world.contains_text("ada@"));
}

#[tokio::test(start_paused = true)]
async fn expired_contacts_share_their_batches() {
    let world = World::new().await;
    for number in 0..60 {
        world.contact_of(world.archived_chat("support", &format!("customer{number}")).await).await;
    }
    world.wait_secs(70).await;
    world.configure(center_toml("keep = '1s'", NO_RETENTION_DELAY)).await;
    let _job = world.start_job();
    assert_eq!(world.finished_pass().await.conversations, 60);

    world.ports.batch_count.store(0, SeqCst);
    world.configure(center_toml("keep = '1s'", &format!("{NO_RETENTION_DELAY}\ncontacts_keep = '1m'"))).await;
    assert_eq!(world.finished_pass().await.contacts, 60);
    let batches = world.ports.batch_count.load(SeqCst);
    assert!(batches <= 3, "{batches} batches");
}

#[tokio::test(start_paused = true)]
async fn agents_days_expire_except_the_newest_and_so_do_audit_entries() {
    let world = World::new().await;
    let ann = AgentId("ann".into());
    let day = async |run| world.proof(JournalId::Agent(ann.clone(), run)).await;
    let work = async |run: u32| {
        let sign_in = AgentAct::SignIn { device: "d".into(), capacity: 1, queues: Vec::new() };
        for (id, act) in [("in", sign_in), ("out", AgentAct::SignOut { device: "d".into() })] {
            world.router.act_as_agent(ann.clone(), MessageId(format!("{id}{run}")), act).await.unwrap();
        }
        world.clock.wait_until("the end of the day", async || day(run).await.is_some()).await;
    };
    for run in 1..=3 {
        work(run).await;
    }
    world.wait_secs(2).await;
    let days = estimate_of(&world, "agent_days_keep = '1s'").await;
    assert_eq!((days.kind, days.count, days.capped), (RetentionKind::AgentDays, 2, false));
    world
        .configure(center_toml(
            "",
            &format!("{NO_RETENTION_DELAY}\nagent_days_keep = '1s'\naudit_keep = '30d'"),
        ))
        .await;
    let _job = world.start_job();
    assert_eq!(world.finished_pass().await.agent_days, 2);
    assert!(matches!((day(2).await, day(3).await), (Some(EndProof::Erased(_)), Some(EndProof::Record(_)))));
    assert!(world.ports.finalized.lock().contains(&JournalId::Agent(ann.clone(), 1)));
    let age = world.clock.now().since(world.ports.audit_cutoff.lock().unwrap());
    assert!((30 * DAY_MS..30 * DAY_MS + 5_000).contains(&age));

    work(4).await;
    assert_eq!(world.run_pass().await.agent_days, 1);
}

#[tokio::test(start_paused = true)]
async fn the_estimate_counts_what_a_new_or_shorter_period_adds() {
    let world = World::new().await;
    for service in ["support", "support", "sales"] {
        world.archived_chat(service, "ada").await;
    }
    world.clock.skip_ms(40 * DAY_MS);
    world.archived_chat("support", "bob").await;
    world.clock.skip_ms(5 * DAY_MS);
    let estimate = async |keep: &str| {
        let new = parse(&[Source { name: "center.toml", text: &center_toml(keep, "") }]).unwrap();
        let estimates = world.privacy.estimate(&world.router.center(), &new).await.unwrap();
        estimates.iter().map(|estimate| estimate.count).collect::<Vec<_>>()
    };
    assert_eq!(estimate("keep = '1d'").await, [3]);
    assert_eq!(estimate("keep = '30d'").await, [2]);
    assert_eq!(estimate("keep = '3650d'").await, [0]);

    world.configure(center_toml("keep = '30d'", NO_RETENTION_DELAY)).await;
    let _job = world.start_job();
    world.finished_pass().await;
    assert_eq!(estimate("keep = '1d'").await, [1]);
    for keep in ["", "keep = '30d'", "keep = '31d'"] {
        assert!(estimate(keep).await.is_empty(), "{keep}");
    }
}

#[tokio::test(start_paused = true)]
#[expect(clippy::disallowed_methods, reason = "the paused clock counts the round trips")]
async fn the_estimate_does_not_take_a_round_trip_for_each_month() {
    let world = World::new().await;
    let store = Arc::new(FaultyRows::new(world.store.copy()));
    let shards = holdfast_shard::start(world.clock.clone(), store.clone(), 1).await.unwrap();
    let router: Arc<dyn StaffRouter> = shards.router.clone();
    let new = parse(&[Source { name: "center.toml", text: &center_toml("keep = '1d'", "") }]).unwrap();
    store.delay_reads(Some(|| Box::pin(tokio::time::sleep(Duration::from_millis(100)))));
    let began = tokio::time::Instant::now();
    Privacy::new(router.journals(), &router.secret()).estimate(&router.center(), &new).await.unwrap();
    let round_trips = began.elapsed().as_millis() / 100;
    assert!((1..=12).contains(&round_trips), "{round_trips} for 75 months");
}

/// The estimate for one key of `[privacy]`.
async fn estimate_of(world: &World, privacy: &str) -> RetentionEstimate {
    let new = parse(&[Source { name: "center.toml", text: &center_toml("", privacy) }]).unwrap();
    world.privacy.estimate(&world.router.center(), &new).await.unwrap().pop().unwrap()
}

#[tokio::test(start_paused = true)]
async fn contacts_and_audit_entries_are_estimated() {
    let world = World::new().await;
    world.archived_chat("support", "ada").await;
    world.clock.skip_ms(40 * DAY_MS);
    world.archived_chat("support", "bob").await;
    let contacts = estimate_of(&world, "contacts_keep = '30d'").await;
    assert_eq!((contacts.kind, contacts.count, contacts.capped), (RetentionKind::Contacts, 1, false));
    let text = contacts.to_string();
    assert!(text.starts_with("privacy: contacts_keep = \"30d\"") && text.contains("up to 1)"), "{text}");
    let audit = estimate_of(&world, "audit_keep = '30d'").await;
    assert_eq!((audit.kind, audit.count, audit.capped), (RetentionKind::Audit, 0, false));
}
