//! Generates small histories into an embedded store and reads them back through a node's router.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::types::{AgentId, JournalId, MessageId, Time};
use holdfast_domain::agent::event::{AgentAct, AgentEventKind};
use holdfast_domain::session::event::{CloseReason, Event, EventKind, OfferEnd};
use holdfast_domain::session::{Head, RecordState};
use holdfast_history::records::month_key as record_month;
use holdfast_runtime::SystemRuntime;
use holdfast_sample_data::{Plan, SAMPLE_KEY, SampleError, StoredHistory, fill_history, has_sample_data};
use holdfast_shard_api::StaffRouter;
use holdfast_store::journal::record::{index_partition, parse_index_key};
use holdfast_store::reading;
use holdfast_store::rows::embedded::{Options, open};
use holdfast_store::rows::{Rows, Table};

/// Wednesday, 17 June 2026, 15:30 in Berlin.
const HISTORY_END: Time = Time(1_781_703_000_000);
const DAY_MS: u64 = 86_400_000;

struct Store {
    rows: Arc<dyn Rows>,
    router: Arc<dyn StaffRouter>,
    _folder: tempfile::TempDir,
}

impl Store {
    async fn new() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let rows = open(Options { reserve_bytes: 0, ..Options::new(folder.path()) }).expect("a store");
        let shards = holdfast_shard::start(SystemRuntime::start(), rows.clone(), 4).await.expect("shards");
        Self { rows, router: shards.router, _folder: folder }
    }

    async fn fill(&self, conversations: u64, days: u64, end: Time) -> StoredHistory {
        let plan = Plan::new(conversations, days, end).expect("a valid plan");
        fill_history(&*self.rows, &*SystemRuntime::start(), &self.router.secret(), plan, |_| {})
            .await
            .expect("a history")
    }

    async fn last_month_sessions(&self) -> Vec<(Head, Vec<Event>)> {
        let list = index_partition("all", &record_month(HISTORY_END));
        let listed = reading::partition(&*self.rows, Table::RecordIndex, list, bytes::Bytes::new()).await;
        let mut all = Vec::new();
        for row in listed.expect("the list") {
            let Ok((_, JournalId::Session(id))) = parse_index_key(&row.clustering) else {
                panic!("a session")
            };
            let head = self.router.contacts().head(id).await.expect("a read").expect("a head");
            let journal =
                self.router.journals().session_journal(id).await.expect("a read").expect("a record");
            assert!(journal.is_archived);
            assert_eq!(journal.replay(id).head(), head, "the head is that of the events");
            all.push((head, journal.events));
        }
        all
    }
}

/// The waits that ended with an agent, in milliseconds, without those on messaging channels.
fn answered_waits(all: &[(Head, Vec<Event>)]) -> Vec<u64> {
    let mut waits = Vec::new();
    let mut queued = None;
    for event in all.iter().filter(|(head, _)| head.channel.is_none()).flat_map(|(_, events)| events) {
        match event.kind {
            EventKind::Created(_) => queued = None,
            EventKind::Queued { .. } => queued = queued.or(Some(event.at)),
            EventKind::Assigned { .. } => waits.extend(queued.take().map(|since| event.at.since(since))),
            _ => {}
        }
    }
    waits
}

fn count_features(all: &[(Head, Vec<Event>)]) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for (head, events) in all {
        let of_events = events.iter().filter_map(|event| match &event.kind {
            EventKind::Created(init) => Some(format!("language {}", init.data["customer.language"])),
            EventKind::InboxChanged(changed) => Some(format!("inbox {:?}", changed.reason)),
            EventKind::Transferred(_) => Some("transfer".to_owned()),
            EventKind::ReplyDeadlineMissed(_) => Some("missed deadline".to_owned()),
            EventKind::OfferEnded { reason: OfferEnd::TimedOut, .. } => Some("missed offer".to_owned()),
            EventKind::Identified(link) if link.previous.is_some() => Some("returning".to_owned()),
            EventKind::UserdataChanged { set, .. } => {
                set.get("customer.stars").map(|stars| format!("stars {stars}"))
            }
            EventKind::Closed { reason: CloseReason::AfterLeave, .. } if head.agents.is_empty() => {
                Some("abandon".to_owned())
            }
            _ => None,
        });
        let of_head =
            [("channel", &head.channel), ("disposition", &head.disposition), ("queue", &head.queue)]
                .into_iter()
                .filter_map(|(name, value)| Some(format!("{name} {}", value.as_ref()?)))
                .chain(head.tags.iter().map(|tag| format!("tag {tag}")))
                .chain(head.agents.iter().map(|agent| format!("agent {}", agent.0)));
        of_events.chain(of_head).for_each(|feature| *counts.entry(feature).or_default() += 1);
    }
    counts
}

async fn check_contacts(store: &Store, all: &[(Head, Vec<Event>)]) {
    let reader = store.router.contacts();
    for (head, _) in all.iter().filter(|(head, _)| head.contact_attributes.contains_key("email")).take(40) {
        let link = reader.link(head.id).await.expect("a read").expect("a link");
        assert_eq!(Some(link.contact), head.contact_id);
        let contact = reader.contact(link.contact).await.expect("a read").expect("a contact");
        assert!(
            contact
                .identifiers()
                .iter()
                .any(|identifier| identifier.value == head.contact_attributes["email"])
        );
        assert_eq!(contact.names(), [head.contact_attributes["name"].clone()]);
    }
    let items = index_partition("items", &record_month(HISTORY_END));
    let items = reading::partition(&*store.rows, Table::RecordIndex, items, bytes::Bytes::new()).await;
    assert!(items.expect("the list").len() > 5);
}

/// Ann's generated days are complete, and her next sign-in starts the day after them.
async fn check_agent_days(store: &Store) {
    let ann = AgentId("ann".to_owned());
    let journals = store.router.journals();
    let mut run = 1;
    while let Some(day) = journals.agent_day(ann.clone(), run).await.expect("a read") {
        assert!(
            matches!(&day.events.last().expect("events").kind, AgentEventKind::Ended { held } if held.is_empty())
        );
        run += 1;
    }
    assert!(run > 1, "ann has worked");
    let sign_in = AgentAct::SignIn { device: "test".to_owned(), capacity: 1, queues: Vec::new() };
    store.router.act_as_agent(ann.clone(), MessageId("1".to_owned()), sign_in).await.expect("a sign-in");
    assert!(!journals.agent_day(ann, run).await.expect("a read").expect("today").is_archived);
}

#[tokio::test]
async fn the_history_is_that_of_a_plausible_contact_center() {
    let store = Store::new().await;
    assert!(!has_sample_data(&*store.rows).await.unwrap());
    let filled = store.fill(600, 4, HISTORY_END).await;
    assert_eq!((filled.conversations, filled.rejected_acts), (600, 0));
    assert!(has_sample_data(&*store.rows).await.unwrap());
    assert_eq!(store.router.apply_center(0, filled.center_toml).await.unwrap(), 1);
    let center = store.router.center();
    let all = store.last_month_sessions().await;
    assert!(center.units["demo"].reasons.iter().any(|reason| reason == "lunch"));
    assert_eq!(all.len(), 600);
    assert!(HISTORY_END.since(all[0].0.started_at) < DAY_MS / 24, "the history reaches its end");
    for (head, events) in &all {
        assert!(head.state == RecordState::Closed && head.last_event_at <= HISTORY_END);
        assert!(
            head.disposition.iter().all(|code| center.services[&head.service].dispositions.contains(code))
        );
        assert!(events.iter().any(|event| match &event.kind {
            EventKind::Created(init) => init.data.contains_key(SAMPLE_KEY),
            EventKind::UserdataChanged { set, .. } => set.contains_key(SAMPLE_KEY),
            _ => false,
        }));
        let is_unfilled =
            |event: &Event| matches!(&event.kind, EventKind::Message { text, .. } if text.contains('{'));
        assert!(!events.iter().any(is_unfilled));
    }
    let counts = count_features(&all);
    let expected = "abandon, transfer, returning, missed deadline, missed offer, stars 5, stars 2, tag refund, \
        disposition self_service, disposition refunded, channel whatsapp, channel sms, language de, language ja, \
        queue billing, queue contracts, agent ann, channel email, inbox Replied";
    for feature in expected.split(", ") {
        assert!(counts.contains_key(feature), "no {feature} in {counts:?}");
    }
    let waits = answered_waits(&all);
    let in_time = waits.iter().filter(|wait| **wait <= 30_000).count();
    let service_level = 100 * in_time / (waits.len() + counts["abandon"]);
    assert!((68..=90).contains(&service_level), "the service level is {service_level} %");
    check_contacts(&store, &all).await;
    check_agent_days(&store).await;
}

#[tokio::test]
async fn a_repeated_run_keeps_the_first_plan_and_adds_nothing() {
    let store = Store::new().await;
    store.fill(20, 1, HISTORY_END).await;
    let first = store.last_month_sessions().await;
    assert_eq!(store.fill(50, 2, HISTORY_END.plus(DAY_MS)).await.conversations, 20);
    assert_eq!(store.last_month_sessions().await, first);
}

#[tokio::test]
async fn a_history_may_end_at_any_time_of_day() {
    // Just after opening, at closing time, and at night.
    for minutes in [-445, 272, 600] {
        let store = Store::new().await;
        let end = HISTORY_END.shifted(minutes * 60_000);
        let filled = store.fill(40, 1, end).await;
        assert_eq!((filled.conversations, filled.rejected_acts), (40, 0));
        let ids: BTreeSet<_> = store.last_month_sessions().await.iter().map(|(head, _)| head.id).collect();
        assert_eq!(ids.len(), 40);
    }
}

#[test]
fn an_impossible_plan_is_rejected() {
    let message = |plan: Result<Plan, SampleError>| plan.unwrap_err().to_string();
    assert_eq!(
        message(Plan::new(10, 0, HISTORY_END)),
        "the number of sample days must be from 1 to 1100, not 0"
    );
    assert!(message(Plan::new(0, 2, HISTORY_END)).ends_with("must be from 1 to 40000, not 0"));
    assert!(message(Plan::new(u64::MAX, 2, HISTORY_END)).contains("must be from 1 to 40000"));
    assert!(message(Plan::new(10, 2, Time(5))).contains("2020"));
}
