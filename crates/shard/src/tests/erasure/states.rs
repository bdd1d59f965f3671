//! Journals are erased in every state.

use holdfast_base::types::{AgentId, JournalId, MessageId, PartyId, Seq, SessionId, Time};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::Park;
use holdfast_domain::session::input::Act;
use holdfast_domain::session::{Head, Rejection, Session};
use holdfast_domain::stored::encode_head;
use holdfast_history::records::{clear_text_index_name, month_key};
use holdfast_shard_api::background::erasure::StopOutcome;
use holdfast_shard_api::parking::Paging;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Delivery, Mailbox, Principal, RequestError};
use holdfast_store::erasure::Marker;
use holdfast_store::journal::record::{self, PartBuilder};
use holdfast_store::reading;
use holdfast_store::rows::{Batch, Rows as _, Table};

use super::{CANARY, ERASED, FILE_KEY, Owner};
use crate::tests::delivery::wait_until;
use crate::tests::harness::{auditor, customer, expect_accepted, run_process, session, staff};
use crate::tests::poison::POISON_TEXT;

const STILL_OPEN: Result<Marker, RequestError> = Err(RequestError::Rejected(Rejection::SessionOpen));

#[test]
fn an_open_conversation_is_stopped_and_frees_its_agent_even_if_the_store_is_full() {
    run_process(async {
        let owner = Owner::new().await;
        let id = owner.create_with_canary(1).await;
        owner.node.accept_offer("ann", id).await;
        let (mailbox, mut deliveries) = Mailbox::open(256);
        owner.node.router.attach(customer(), id, Seq(0), mailbox).await.unwrap();
        assert_eq!(owner.eraser.erase(JournalId::Session(id)).await, STILL_OPEN);
        let forged = owner.node.submit(&auditor(), id, ("stop", None, Act::StopForErasure)).await;
        assert_eq!(forged, Err(Rejection::NotAllowed.into()));
        assert!(owner.store.tables_containing(CANARY).await.contains(&Table::Journal));

        owner.connection.simulate_full();
        assert_eq!(owner.eraser.stop(id).await, Ok(StopOutcome::Archived));
        let events = owner.node.events(id).await.unwrap().last().unwrap().seq.0;
        assert_eq!(
            owner.eraser.erase(JournalId::Session(id)).await,
            Ok(Marker { event_count: events, file_count: 1 })
        );
        while !matches!(deliveries.recv().await.unwrap(), Delivery::Ended { resume: false, .. }) {}
        wait_until("the release", async || owner.node.agent_summary("ann").await.reservations.is_empty())
            .await;
        owner.assert_erased(id, "open").await;
        assert_eq!(owner.eraser.stop(id).await, Ok(StopOutcome::Erased));
        assert_eq!(owner.node.router.summary(staff("ann"), id).await.err(), Some(ERASED));
        let stranger = Principal { units: vec!["other".into()], ..auditor() };
        assert_eq!(owner.node.router.summary(stranger, id).await.err(), Some(Rejection::NoSession.into()));
        assert_eq!(owner.eraser.purge_search().await.purged_nodes, ["one"]);
    });
}

#[test]
fn a_parked_and_dormant_conversation_leaves_its_workbin_and_never_wakes() {
    run_process(async {
        let owner = Owner::new().await;
        let id = owner.create_with_canary(1).await;
        owner.node.accept_offer("ann", id).await;
        expect_accepted(
            &owner.node.submit(&staff("ann"), id, ("park", None, Act::Park(Park::default()))).await,
        );
        wait_until("dormancy", async || {
            owner.clock.advance(5_000);
            !owner.is_listed(id).await
        })
        .await;
        // Its rows in the workbin and the unit's list, and that list's pointer, which names no conversation.
        assert_eq!(owner.store.count_live_rows(Table::Workbins, b"").await, 3);
        assert_eq!(owner.eraser.erase(JournalId::Session(id)).await, STILL_OPEN);

        owner.stop_and_erase(id).await.unwrap();
        assert_eq!(owner.store.count_live_rows(Table::Workbins, b"").await, 1);
        assert!(
            !owner.store.tables_containing(&String::from_utf8_lossy(&id.0)).await.contains(&Table::Workbins)
        );
        wait_until("the wake-up to be deleted", async || {
            owner.clock.advance(3_600_000);
            !owner.store.tables_containing(&String::from_utf8_lossy(&id.0)).await.contains(&Table::Wakeups)
        })
        .await;
        owner.assert_erased(id, "dormant").await;
    });
}

#[test]
fn a_quarantined_conversation_is_erased_without_a_record() {
    run_process(async {
        let old = Owner::new().await;
        let id = old.create_with_canary(1).await;
        expect_accepted(&old.node.send_text(&customer(), id, ("m2", None, POISON_TEXT)).await);
        let owner = old.successor().await;
        assert_eq!(owner.eraser.stop(id).await, Ok(StopOutcome::Quarantined));
        assert_eq!(owner.eraser.erase(JournalId::Session(id)).await, Ok(Marker::default()));
        assert!(owner.files.deleted.lock().contains(&(id, FILE_KEY)));
        owner.assert_erased(id, "quarantined").await;
        wait_until("the list", async || !owner.is_listed(id).await).await;
    });
}

fn head(id: SessionId, started_at: Time) -> Head {
    let contact = [("order".to_owned(), CANARY.to_owned())].into();
    Head {
        service: "support".into(),
        unit: "demo".into(),
        contact_attributes: contact,
        started_at,
        ..Session::new(id).head()
    }
}

#[test]
fn an_interrupted_import_is_erased_with_its_clear_text_index_row() {
    run_process(async {
        let owner = Owner::new().await;
        let id = session(1);
        let journal = JournalId::Session(id);
        let head = head(id, owner.clock.runtime().now());
        let clear = record::put_index_row(
            &clear_text_index_name("order", CANARY),
            &month_key(head.started_at),
            head.started_at,
            &journal,
            1,
        );
        let (mut rows, mut parts) =
            (vec![record::put_head(&journal, encode_head(&head), 9), clear], PartBuilder::default());
        for seq in 1..=3 {
            rows.extend(parts.push(&journal, Seq(seq), CANARY.into()));
            rows.extend(parts.close(&journal));
        }
        owner.store.write(Batch { mutations: rows }).await.unwrap();
        assert_eq!(owner.store.tables_containing(CANARY).await.len(), 5);
        assert_eq!(owner.eraser.stop(id).await, Ok(StopOutcome::Empty));
        assert_eq!(owner.eraser.erase(journal).await, Ok(Marker::default()));
        owner.assert_erased(id, "half imported").await;
    });
}

#[test]
fn an_imported_marker_keeps_its_counts_and_only_a_stub() {
    run_process(async {
        let owner = Owner::new().await;
        let id = session(1);
        let marker = Marker { event_count: 9, file_count: 2 };
        let head = head(id, owner.clock.runtime().now());
        let imported = owner.eraser.import_marker(JournalId::Session(id), marker, Some(head.clone()));
        assert_eq!(imported.await, Ok(marker));
        owner.assert_erased(id, "imported").await;
        assert_eq!(owner.stop_and_erase(id).await, Ok(marker));
        let stub = owner.node.router.contacts().stub(id).await.unwrap().unwrap();
        assert_eq!((stub.unit, stub.started_at), (head.unit, head.started_at));
        assert_eq!(owner.store.count_live_rows(Table::RecordIndex, b"all").await, 1);
    });
}

#[test]
fn reopening_and_threads_skip_an_erased_conversation() {
    run_process(async {
        let owner = Owner::new().await;
        let reopen = async |session| {
            let response = owner.node.router.send(Request::Reopen { session, party: PartyId(1) }).await;
            response.map(|response| response.into_reopened().unwrap().0)
        };
        let first = owner.create_with_canary(1).await;
        expect_accepted(&owner.node.submit(&customer(), first, ("bye", None, Act::Close)).await);
        let second = reopen(first).await.unwrap();
        owner.stop_and_erase(second).await.unwrap();
        assert_eq!(reopen(second).await, Err(ERASED));
        let third = reopen(first).await.unwrap();
        assert!(third != second && reopen(first).await == Ok(third));
        wait_until("the thread", async || {
            let page = owner.node.router.thread(first, Paging { limit: 10, cursor: None }).await.unwrap();
            page.heads.iter().map(|(id, _)| *id).eq([first, third])
        })
        .await;
    });
}

#[test]
fn an_agents_days_are_erased_except_the_newest() {
    run_process(async {
        let owner = Owner::new().await;
        let ann = || AgentId("ann".into());
        let day = |run| JournalId::Agent(ann(), run);
        let work = async |owner: &Owner, run: u32, device: &str| {
            let sign_in =
                AgentAct::SignIn { device: device.into(), capacity: 2, queues: vec!["support".into()] };
            for (id, act) in [("in", sign_in), ("out", AgentAct::SignOut { device: device.into() })] {
                owner.node.router.act_as_agent(ann(), MessageId(format!("{id}-{run}")), act).await.unwrap();
            }
            wait_until("the record", async || {
                reading::end_proof(&*owner.store.rows, &day(run)).await.unwrap().is_some()
            })
            .await;
        };
        work(&owner, 1, CANARY).await;
        assert_eq!(owner.eraser.erase(day(1)).await, STILL_OPEN);
        work(&owner, 2, "desk").await;
        assert!(owner.eraser.erase(day(1)).await.unwrap().event_count > 0);
        assert_eq!(
            (owner.eraser.erase(day(2)).await, owner.eraser.erase(day(3)).await),
            (STILL_OPEN, STILL_OPEN)
        );
        assert_eq!(owner.store.tables_containing(CANARY).await, []);
        assert_eq!(owner.eraser.remnants(day(1)).await, Ok(Vec::new()));
        assert_eq!(owner.node.router.journals().agent_day(ann(), 1).await, Ok(None));

        let next = owner.successor().await;
        work(&next, 3, "desk").await;
        let events = next.node.router.agent_availability(ann(), (Time(0), Time(u64::MAX))).await.unwrap();
        assert_eq!(events.iter().filter(|event| event.seq == Seq(1)).count(), 2);
    });
}
