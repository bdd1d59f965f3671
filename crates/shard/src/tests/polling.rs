//! Tests for clients that poll: an event page lists the events' authors and who is typing, and polling counts
//! as presence.

use holdfast_base::limits;
use holdfast_base::types::{Role, Seq, SessionId};
use holdfast_domain::session::event::{AfterLeave, EventKind};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::{EventPage, PartyInfo};
use holdfast_store::rows::embedded::disk::Disk;

use super::harness::{Clock, Node, customer, expect_accepted, run_process, session, staff};

async fn page(node: &Node, id: SessionId, from: u64) -> EventPage {
    node.router.page(customer(), id, Seq(from), 500).await.unwrap()
}

fn party_named<'a>(page: &'a EventPage, nick: &str) -> Option<&'a PartyInfo> {
    page.parties.iter().find(|party| party.nick == nick)
}

#[test]
fn a_page_names_its_authors_even_after_they_have_left() {
    let clock = Clock::new();
    let disk = Disk::new();
    let id = session(1);
    let left = run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.create(id).await);
        node.accept_offer("ann", id).await;
        let typing = Act::Typing { is_typing: true, preview: Some("Hel".into()) };
        expect_accepted(&node.submit(&staff("ann"), id, ("t", None, typing)).await);
        let before = page(&node, id, 0).await;
        let ann = party_named(&before, "ann").unwrap();
        assert!(ann.role == Role::Agent && ann.is_present && ann.is_typing, "{ann:?}");
        assert!(party_named(&before, "Cleo").unwrap().is_present);
        clock.advance(limits::TYPING_TTL_MS);
        assert!(
            !party_named(&page(&node, id, before.next.0).await, "ann").unwrap().is_typing,
            "typing expires"
        );
        let typing = Act::Typing { is_typing: true, preview: None };
        expect_accepted(&node.submit(&staff("ann"), id, ("t", None, typing)).await);
        expect_accepted(&node.send_text(&staff("ann"), id, ("a1", None, "Hello")).await);
        assert!(
            !party_named(&page(&node, id, before.next.0).await, "ann").unwrap().is_typing,
            "a message ends typing"
        );
        // Put more events between Ann's join and leave events than the owner keeps in memory.
        for at in 0..limits::RECENT_EVENTS_MAX {
            expect_accepted(&node.send_text(&customer(), id, (&format!("c{at}"), None, "and")).await);
        }
        expect_accepted(
            &node.submit(&staff("ann"), id, ("bye", None, Act::Leave { then: AfterLeave::Keep })).await,
        )
        .0
    });
    disk.kill();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        let after = page(&node, id, left - 1).await;
        assert!(after.events.iter().any(|event| matches!(event.kind, EventKind::Left { .. })));
        let ann = party_named(&after, "ann").unwrap();
        assert!(ann.role == Role::Agent && !ann.is_present && !ann.is_typing, "{ann:?}");
    });
}

#[test]
fn a_polling_customer_is_not_away() {
    let clock = Clock::new();
    let disk = Disk::new();
    let id = session(1);
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.create(id).await);
        let mut from = 0;
        for _ in 0..12 {
            from = page(&node, id, from).await.next.0;
            clock.advance(limits::POLL_PRESENCE_TTL_MS);
        }
        page(&node, id, from).await;
        let events = node.events(id).await.unwrap();
        let gone =
            events.iter().find(|event| matches!(event.kind, EventKind::Away { .. } | EventKind::Left { .. }));
        assert!(gone.is_none(), "{gone:?}");
    });
}
