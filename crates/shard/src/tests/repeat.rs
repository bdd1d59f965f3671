//! Tests that a retry returns the first result and adds no event. That guarantee must also hold much later,
//! even after the conversation is closed or archived. A request that reuses an id with different content must
//! always be rejected. See P3 in `docs/promises.md` and rule 9 in `docs/protocol.md`.

use futures_util::stream::{self, StreamExt};
use holdfast_base::types::{Audience, MessageId, Role, Seq, SessionId};
use holdfast_domain::session::input::Act;
use holdfast_domain::session::{Phase, Rejection};
use holdfast_shard_api::{Principal, RequestError};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{self, Options};

use super::harness::{
    ActResult, Clock, Node, auditor, customer, expect_accepted, run_process, session, staff,
};

const EVENTS: usize = 50_000;

/// Asserts that a retry returns the first result, and that the same id with different content is rejected.
/// Neither request may add an event.
async fn assert_idempotent(
    node: &Node,
    id: SessionId,
    principal: &Principal,
    name: &str,
    after: u64,
    seq: u64,
) {
    let before = node.router.summary(super::harness::auditor(), id).await.unwrap().seq;
    assert_eq!(
        expect_accepted(&node.send_text(principal, id, (name, Some(after), "first")).await),
        (seq, true),
        "{name}"
    );
    let other: ActResult = node.send_text(principal, id, (name, Some(after), "other")).await;
    assert_eq!(other, Err(RequestError::Rejected(Rejection::IdReused)), "{name}");
    assert_eq!(node.router.summary(super::harness::auditor(), id).await.unwrap().seq, before, "{name}");
}

async fn send_many(node: &Node, id: SessionId, count: usize) {
    let sent = stream::iter(0..count).map(|n| async move {
        let name = format!("f{n}");
        expect_accepted(&node.send_text(&customer(), id, (&name, None, "filler")).await)
    });
    let last = sent.buffered(32).fold(0, |last, (seq, _)| async move { last.max(seq) }).await;
    assert!(last > count as u64);
}

#[test]
fn a_message_repeated_fifty_thousand_events_later_adds_nothing() {
    let home = tempfile::tempdir().unwrap();
    let open = || {
        let options = Options { reserve_bytes: 0, cache_bytes: 64 << 20, ..Options::new(home.path()) };
        embedded::open(options).unwrap()
    };
    let clock = Clock::new();
    let id = session(1);
    let firsts = run_process(async {
        let node = Node::start_on(open(), &clock).await.unwrap();
        expect_accepted(&node.create(id).await);
        let (joined, _) = expect_accepted(&node.join("ann", id, "j").await);
        // Two senders use the same message id. Neither message may count as a retry of the other.
        let (own, _) = expect_accepted(&node.send_text(&customer(), id, ("m1", Some(joined), "first")).await);
        let (anns, _) =
            expect_accepted(&node.send_text(&staff("ann"), id, ("m1", Some(joined), "first")).await);
        expect_accepted(
            &node
                .submit(
                    &staff("ann"),
                    id,
                    ("l", None, Act::Leave { then: holdfast_domain::session::event::AfterLeave::Keep }),
                )
                .await,
        );
        send_many(&node, id, EVENTS).await;
        assert_idempotent(&node, id, &customer(), "m1", joined, own).await;
        assert_idempotent(&node, id, &staff("ann"), "m1", joined, anns).await;
        (joined, own, anns)
    });
    let (joined, own, anns) = firsts;
    run_process(async {
        let node = Node::start_on(open(), &clock).await.unwrap();
        assert_idempotent(&node, id, &customer(), "m1", joined, own).await;
        assert_idempotent(&node, id, &staff("ann"), "m1", joined, anns).await;
        let me = customer();
        let close = || node.submit(&me, id, ("close", None, Act::Close));
        let (closed, repeated) = expect_accepted(&close().await);
        assert!(!repeated);
        assert_idempotent(&node, id, &customer(), "m1", joined, own).await;
        assert_eq!(expect_accepted(&close().await), (closed, true));
        until_archived(&node, id).await;
    });
    run_process(async {
        let node = Node::start_on(open(), &clock).await.unwrap();
        assert_idempotent(&node, id, &customer(), "m1", joined, own).await;
        assert_idempotent(&node, id, &staff("ann"), "m1", joined, anns).await;
        let late = node.send_text(&customer(), id, ("new", Some(joined), "late")).await;
        assert_eq!(late, Err(RequestError::Rejected(Rejection::Stopped)));
    });
}

async fn until_archived(node: &Node, id: SessionId) {
    loop {
        let attached = node.router.page(super::harness::auditor(), id, Seq(0), 1).await.unwrap();
        let store: &dyn holdfast_store::rows::Rows = &*node.store;
        let heads = holdfast_store::rows::Slice {
            table: holdfast_store::rows::Table::Heads,
            partition: holdfast_store::journal::keys::journal(&holdfast_base::types::JournalId::Session(id))
                .into(),
            from: bytes::Bytes::new(),
            to: None,
            limit: 1,
            bytes_max: usize::MAX,
            reverse: false,
        };
        if attached.phase == Phase::Stopped && store.read(heads).await.unwrap().rows.is_empty() {
            return;
        }
        tokio::task::yield_now().await;
    }
}

/// The same message is retried much later on two connections. The message must be stored once, and before the
/// sender's next message.
#[test]
fn two_late_retries_store_one_message_and_keep_the_order() {
    let clock = Clock::new();
    let disk = Disk::new();
    let id = session(2);
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.create(id).await);
        send_many(&node, id, 1_500).await;
        let me = customer();
        let late = || node.send_text(&me, id, ("late", Some(3), "late"));
        let newer = node.send_text(&me, id, ("newer", Some(1_400), "newer"));
        let (one, two, newer) = tokio::join!(late(), late(), newer);
        let one = expect_accepted(&one);
        let two = expect_accepted(&two);
        let newer = expect_accepted(&newer);
        assert_eq!((one.0, one.1, two.1), (two.0, false, true));
        assert_eq!(newer, (one.0 + 1, false));
    });
}

/// A client that uses an invitation chooses an id for its join request. The first release stored the chosen
/// id as the message id. Later releases store the chosen id in `holder`, and use the invitation's id as the
/// message id. A retry in the new form must still match a join that was stored in the old form.
#[test]
fn an_invitation_used_before_an_upgrade_can_be_retried_after_it() {
    let disk = Disk::new();
    let clock = Clock::new();
    let id = session(3);
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.create(id).await);
        let join = |holder: Option<&str>| Act::Join {
            role: Role::Customer,
            nick: "Kim".into(),
            agent: None,
            audience: Audience::All,
            invitation_holder: holder.map(|holder| MessageId(holder.into())),
        };
        let (before, _) = expect_accepted(&node.submit(&auditor(), id, ("kims-use", None, join(None))).await);
        let again = node.submit(&auditor(), id, ("the-invitation", Some(0), join(Some("kims-use")))).await;
        assert_eq!(expect_accepted(&again), (before, true));

        let (first, _) =
            expect_accepted(&node.submit(&auditor(), id, ("another", Some(0), join(Some("lous-use")))).await);
        let again = node.submit(&auditor(), id, ("another", Some(0), join(Some("lous-use")))).await;
        assert_eq!(expect_accepted(&again), (first, true));
        let other = node.submit(&auditor(), id, ("another", Some(0), join(Some("kims-use-of-it")))).await;
        assert_eq!(other, Err(RequestError::Rejected(Rejection::InvitationUsed)));
    });
}
