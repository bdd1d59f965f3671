//! Which conversation takes a message, and that none takes it twice.

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_base::types::{ContactId, JournalId, PartyId, SessionId};
use holdfast_domain::contact::{ChannelAddress, Identifier};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::inbound::{
    DropReason, InboundAck, InboundEvent, InboundKind, ThreadState,
};
use holdfast_shard_api::request::Request;
use holdfast_store::addresses::{AddressBook, LatestSession};
use holdfast_store::contacts::Hasher;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::{Batch, Mutation, Rows as _, Table};

use super::super::harness::{Clock, auditor, create_act, customer, expect_accepted, run_process, session};
use super::{ChannelNode, KIM_PHONE, expect_stored, text, wait_until, with_channel_node};

const DAY_MS: u64 = 86_400_000;

impl ChannelNode {
    async fn contact(&self, session: SessionId) -> (ContactId, bool) {
        let link = async || self.node.router.contacts().link(session).await.unwrap();
        wait_until(async || link().await.is_some()).await;
        link().await.map(|link| (link.contact, link.verified)).unwrap()
    }

    fn hasher(&self) -> Hasher {
        Hasher::new(&self.node.router.secret())
    }
}

#[test]
fn a_redelivered_channel_message_is_stored_once_across_a_restart() {
    let clock = Clock::new();
    let disk = Disk::new();
    let first = run_process(async {
        let inbox = ChannelNode::start(&disk, &clock).await;
        let first = expect_stored(inbox.send("wa", "m1", text("Hello")).await);
        assert_eq!(inbox.send("wa", "m1", text("Other content")).await, InboundAck::Duplicate(first));
        assert_eq!(expect_stored(inbox.send("wa", "m2", text("Hello")).await), first);
        assert_ne!(expect_stored(inbox.send("sms", "m1", text("Hello")).await), first);
        first
    });
    disk.kill();
    run_process(async {
        let inbox = ChannelNode::start(&disk, &clock).await;
        assert_eq!(inbox.send("wa", "m1", text("Hello")).await, InboundAck::Duplicate(first));
        assert_eq!(expect_stored(inbox.send("wa", "m3", text("Bye")).await), first);
        assert_eq!(inbox.inbound_texts(first).await, ["Hello", "Hello", "Bye"]);
    });
}

#[test]
fn concurrent_channel_messages_meet_in_one_conversation() {
    with_channel_node(async |inbox| {
        for round in 0..3 {
            let ids: Vec<String> = (0..12).map(|n| format!("{round}.{}", n % 6)).collect();
            let results = join_all(ids.iter().map(|id| inbox.send("wa", id, text(id)))).await;
            let session =
                inbox.node.router.find_open_session("wa", &[KIM_PHONE.into()]).await.unwrap().unwrap();
            let count = |wanted: InboundAck| results.iter().filter(|result| **result == wanted).count();
            assert_eq!(count(InboundAck::Stored(Some(session))), 6, "{results:?}");
            assert_eq!(count(InboundAck::Duplicate(session)), 6, "{results:?}");
            let mut texts = inbox.inbound_texts(session).await;
            texts.sort();
            assert_eq!(texts, ids[..6]);
            inbox.close(session).await;
        }
    });
}

#[test]
fn a_duplicate_is_found_days_later_in_any_earlier_conversation() {
    with_channel_node(async |inbox| {
        let mut earlier = Vec::new();
        for id in ["m1", "m2", "m3"] {
            let event = inbox.event(id, text(id));
            let session = expect_stored(inbox.deliver("wa", &event).await);
            inbox.archive(session).await;
            inbox.clock.advance(DAY_MS);
            earlier.push((event, session));
        }
        let late = InboundEvent { provider_id: "late".into(), ..earlier[0].0.clone() };
        for is_open in [false, true] {
            for (event, session) in &earlier {
                assert_eq!(inbox.deliver("wa", event).await, InboundAck::Duplicate(*session));
            }
            let open = inbox.node.router.find_open_session("wa", &[KIM_PHONE.into()]).await.unwrap();
            assert_eq!(open.is_some(), is_open, "a duplicate must not create a conversation");
            assert_eq!(matches!(inbox.deliver("wa", &late).await, InboundAck::Duplicate(_)), is_open);
        }
        let last = expect_stored(inbox.send("wa", "m4", text("m4")).await);
        let head = inbox.node.router.summary(auditor(), last).await.unwrap().head;
        assert_eq!((head.thread, head.channel.as_deref()), (Some(earlier[0].1), Some("wa")));
        assert_eq!(inbox.contact(last).await, (inbox.contact(earlier[0].1).await.0, true));
    });
}

#[test]
fn an_old_channel_id_is_found_beyond_the_ids_in_memory() {
    with_channel_node(async |inbox| {
        let old = inbox.event("old", text("Old"));
        let session = expect_stored(inbox.deliver("wa", &old).await);
        for round in 0..44 {
            let ids: Vec<String> = (0..25).map(|n| format!("{round}.{n}")).collect();
            join_all(ids.iter().map(|id| inbox.send("wa", id, text("x")))).await;
        }
        assert_eq!(inbox.send("wa", "20.0", text("x")).await, InboundAck::Duplicate(session));
        inbox.clock.advance(61_000);
        assert_eq!(inbox.deliver("wa", &old).await, InboundAck::Duplicate(session));
        expect_stored(inbox.deliver("wa", &InboundEvent { provider_id: "delayed".into(), ..old }).await);
        expect_stored(inbox.send("wa", "u", InboundKind::Unsend { target: "old".into() }).await);
        assert_eq!(inbox.inbound_texts(session).await.len(), 1_102);
    });
}

#[test]
fn the_latest_row_may_lag_or_name_a_conversation_that_is_gone() {
    with_channel_node(async |inbox| {
        let first = expect_stored(inbox.send("wa", "m1", text("1")).await);
        inbox.archive(first).await;
        let second = expect_stored(inbox.send("wa", "m2", text("2")).await);
        let key = inbox.hasher().hash("channel address", &[b"wa", format!("+{KIM_PHONE}").as_bytes()]);
        let partition = Bytes::copy_from_slice(&key.to_be_bytes());
        let mutations = vec![Mutation::DeletePartition { table: Table::ChannelAddresses, partition }];
        inbox.node.store.write(Batch { mutations }).await.unwrap();
        let book = AddressBook::new(inbox.node.store.clone(), inbox.hasher());
        let address =
            ChannelAddress::new(holdfast_config::center::messaging::ChannelKind::Whatsapp, KIM_PHONE)
                .unwrap();
        let read = async || book.read("wa", std::slice::from_ref(&address)).await.unwrap().remove(0);
        assert_eq!(read().await.latest, None);
        assert_eq!(expect_stored(inbox.send("wa", "m3", text("3")).await), second);
        assert_eq!(read().await.latest, Some(LatestSession { thread: first, session: second, position: 1 }));

        let gone = LatestSession { thread: first, session: session(9), position: 5 };
        for latest in [gone, LatestSession { thread: first, session: first, position: 0 }] {
            book.store_latest(&[&read().await], latest).await.unwrap();
        }
        assert_eq!(read().await.latest, Some(gone), "a late write must not move the row back");
        let next = expect_stored(inbox.send("wa", "m4", text("4")).await);
        assert!(![first, second, gone.session].contains(&next));
        assert_eq!(expect_stored(inbox.send("wa", "m5", text("5")).await), next);
    });
}

#[test]
fn a_customer_keeps_thread_and_contact_under_other_addresses() {
    with_channel_node(async |inbox| {
        let from = |addresses: &[&str], id: &str, kind| InboundEvent {
            addresses: addresses.iter().map(|address| (*address).to_owned()).collect(),
            ..inbox.event(id, kind)
        };
        let session = expect_stored(inbox.deliver("wa", &from(&["+5511987650123"], "m1", text("1"))).await);
        let (contact, _) = inbox.contact(session).await;
        let changed = InboundKind::AddressChanged { previous: vec!["BR.1".into()] };
        for event in [
            from(&["551187650123"], "m2", text("2")),
            from(&["BR.1", "551187650123"], "m3", text("3")),
            from(&["BR.1"], "m4", text("4")),
            from(&["BR.2"], "m5", changed),
            from(&["BR.2"], "m6", text("6")),
        ] {
            assert_eq!(expect_stored(inbox.deliver("wa", &event).await), session, "{}", event.provider_id);
        }
        let reply_to =
            inbox.filter_map_events(session, |event| event.kind.meta()?.reply_address.clone()).await;
        assert_eq!(reply_to, ["+5511987650123", "551187650123", "551187650123", "BR.1", "BR.2"]);
        let contact = inbox.node.router.contacts().contact(contact).await.unwrap().unwrap();
        assert!(contact.identifiers().contains(&Identifier::channel("wa", "BR.2")));
        assert!(contact.identifiers().contains(&Identifier::provider_phone("5511987650123")));
    });
}

#[test]
fn a_channel_number_meets_the_contact_with_that_phone_number() {
    with_channel_node(async |inbox| {
        let Act::Create { mut init, customer_nick: nick, first_message: none } = create_act() else {
            unreachable!()
        };
        init.contact_attributes.insert("phone".into(), "+49 151 5550 1234".into());
        let create = Act::Create { init, customer_nick: nick, first_message: none };
        expect_accepted(&inbox.node.submit(&customer(), session(1), ("create", None, create)).await);
        let (web, _) = inbox.contact(session(1)).await;
        for (channel, is_same) in [("wa", true), ("sms", true), ("menu", false)] {
            let session = expect_stored(inbox.send(channel, "m1", text("Hello")).await);
            assert_eq!(inbox.contact(session).await.0 == web, is_same, "{channel}");
        }
    });
}

#[test]
fn a_channels_customer_is_never_away_and_no_token_stands_for_them() {
    with_channel_node(async |inbox| {
        let router = &inbox.node.router;
        let denied = RequestError::Rejected(Rejection::NoSession);
        let session = expect_stored(inbox.send("wa", "m1", text("Hello")).await);
        assert_eq!(
            inbox.node.send_text(&customer(), session, ("x", None, "forged")).await,
            Err(denied.clone())
        );
        assert_eq!(router.page(customer(), session, Default::default(), 9).await, Err(denied.clone()));
        inbox.clock.advance(DAY_MS);
        assert_eq!(expect_stored(inbox.send("wa", "m2", text("Still there?")).await), session);
        let is_absence =
            |event: &Event| matches!(event.kind, EventKind::Away { .. } | EventKind::Left { .. });
        assert!(!inbox.events(session).await.iter().any(|event| is_absence(event)));
        inbox.archive(session).await;
        assert_eq!(router.page(customer(), session, Default::default(), 9).await, Err(denied.clone()));
        assert_eq!(router.send(Request::Reopen { session, party: PartyId(1) }).await, Err(denied));
    });
}

#[test]
fn a_closed_conversation_takes_a_survey_answer_until_it_is_superseded() {
    with_channel_node(async |inbox| {
        let rating = async |session| {
            inbox.node.router.summary(auditor(), session).await.unwrap().data.remove("customer.rating")
        };
        let first = expect_stored(inbox.send("menu", "m1", text("Hello")).await);
        inbox.close(first).await;
        assert_eq!(expect_stored(inbox.send("menu", "m2", text("2")).await), first);
        assert_eq!(rating(first).await.as_deref(), Some("Bad"));

        let second = expect_stored(inbox.send("menu", "m3", text("Hello again")).await);
        inbox.close(second).await;
        assert_eq!(inbox.send("menu", "m2", text("2")).await, InboundAck::Duplicate(first));
        let superseded = |event: &Event| (event.kind == EventKind::Superseded).then_some(());
        assert!(
            inbox.filter_map_events(second, superseded).await.is_empty(),
            "a duplicate must not end the survey"
        );
        let third = expect_stored(inbox.send("menu", "m4", text("Where is my parcel?")).await);
        assert!(first != second && second != third);
        assert_eq!(inbox.filter_map_events(second, superseded).await.len(), 1);
        assert_eq!(expect_stored(inbox.send("menu", "m5", text("Good")).await), third);
        assert_eq!(rating(second).await, None);
    });
}

#[test]
fn the_next_conversation_inherits_the_reply_window() {
    with_channel_node(async |inbox| {
        let router = &inbox.node.router;
        let first = expect_stored(inbox.send("wa", "m1", text("Hello")).await);
        let formatted = format!("+{KIM_PHONE}");
        assert_eq!(router.prepare_thread("wa", &formatted, None).await, Ok(ThreadState::Open(first)));
        inbox.archive(first).await;
        let Ok(ThreadState::Next(next)) = router.prepare_thread("wa", &formatted, None).await else {
            panic!("no conversation is open")
        };
        let origin = next.init.channel.unwrap();
        assert_eq!((origin.thread_position, next.init.reopened.unwrap().predecessor), (1, first));
        assert!(origin.send_history.last_inbound_at.is_some());
        assert_eq!(expect_stored(inbox.send("wa", "m2", text("Hello")).await), next.session);
        assert_eq!(router.prepare_thread("fax", KIM_PHONE, None).await, Err(Rejection::NoChannel.into()));
    });
}

#[test]
fn an_erased_conversation_drops_redeliveries_and_passes_new_messages_on() {
    with_channel_node(async |inbox| {
        let eraser = inbox.node.router.eraser();
        let old = inbox.event("m1", text("secret"));
        let first = expect_stored(inbox.deliver("wa", &old).await);
        eraser.stop(first).await.unwrap();
        eraser.erase(JournalId::Session(first)).await.unwrap();
        assert_eq!(inbox.deliver("wa", &old).await, InboundAck::Dropped(DropReason::Erased));
        assert_eq!(inbox.node.router.find_open_session("wa", &[KIM_PHONE.into()]).await, Ok(None));

        inbox.clock.advance(1_000);
        let second = expect_stored(inbox.send("wa", "m2", text("new")).await);
        assert_eq!(second, holdfast_history::threads::successor_id(&inbox.hasher(), first));
        assert_eq!(inbox.deliver("wa", &old).await, InboundAck::Dropped(DropReason::Erased));
        assert_eq!(expect_stored(inbox.send("wa", "m3", text("more")).await), second);

        // After a restore, the time alone does not show that a message belonged to the erased conversation.
        let unknown = InboundEvent { provider_id: "m0".into(), ..old.clone() };
        assert_eq!(inbox.deliver("wa", &unknown).await, InboundAck::Dropped(DropReason::Erased));
        let (journals, now) = (inbox.node.router.journals(), inbox.now());
        let (status, rows) = (journals.status(), journals.rows());
        status.update(&*rows, now, |status| status.restored_at = Some(now)).await.unwrap();
        assert_eq!(inbox.deliver("wa", &unknown).await, InboundAck::Dropped(DropReason::Rejected));
        assert_eq!(inbox.deliver("wa", &old).await, InboundAck::Dropped(DropReason::Erased));
        assert_eq!(inbox.inbound_texts(second).await, ["new", "more"]);
    });
}
