//! Whoever follows a session or an agent across a change of owner, and what waits in a stream meanwhile.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join;

use super::super::life::{accepted, customer, session, staff};
use super::fleet::{Fleet, Ship};
use super::{fleet, node, play};
use crate::api::place;
use crate::api::{Delivery, Mailbox, RequestError};
use crate::limits;
use crate::runtime::mpsc;
use crate::session::event::{Actor, EventKind};
use crate::session::input::{Act, ActRequest};
use crate::session::refusal::Refusal;
use crate::store::journal::keys;
use crate::store::rows::contract::whole;
use crate::store::rows::embedded::Embedded;
use crate::store::rows::{Rows as _, Table};
use crate::types::{Audience, JournalId, MessageId, Seq, SessionId};

/// A session whose owner is this node.
fn owned_by(fleet: &Fleet, name: &str) -> SessionId {
    let is = |id: &SessionId| {
        fleet.owner(place::shard_of_session(*id, super::fleet::SHARDS)).as_deref() == Some(name)
    };
    (0..).map(session).find(is).expect("some session is")
}

/// One connection: it follows again when it is told to, as edges do, and keeps what it was shown.
struct Connection<'f> {
    ship: &'f Ship,
    id: SessionId,
    mailbox: Mailbox,
    inbox: mpsc::Receiver<Delivery>,
    last: u64,
    shown: Vec<String>,
    answered: Vec<(u64, u64)>,
}

impl<'f> Connection<'f> {
    async fn open(ship: &'f Ship, id: SessionId) -> Self {
        let (mailbox, inbox) = Mailbox::open(1024);
        let connection = Self { ship, id, mailbox, inbox, last: 0, shown: Vec::new(), answered: Vec::new() };
        connection.attach().await;
        connection
    }

    async fn attach(&self) {
        loop {
            let attached = self.ship.router.attach(customer(), self.id, Seq(self.last), self.mailbox.clone());
            match attached.await {
                Ok(_) => return,
                Err(error) => eprintln!("attaches again: {error}"),
            }
        }
    }

    fn submit(&self, tag: u64) {
        let act = Act::say(format!("t{tag}"), Audience::All);
        let ask = ActRequest { by: customer().by, id: MessageId(format!("m{tag}")), after: None, act };
        self.ship.router.submit(customer(), self.id, ask, (self.mailbox.clone(), tag));
    }

    /// Hears until so many are answered and so many messages shown.
    async fn hear(&mut self, answers: usize, shown: usize) {
        while self.answered.len() < answers || self.shown.len() < shown {
            match self.inbox.recv().await.expect("the mailbox is open") {
                Delivery::Event { event, .. } => {
                    assert!(event.seq.0 > self.last, "never backward, never twice");
                    self.last = event.seq.0;
                    // What the flow says besides is not asked for.
                    if let (Actor::Party(_), EventKind::Message { text, .. }) = (&event.by, &event.what)
                        && event.id.is_some()
                    {
                        self.shown.push(text.clone());
                    }
                }
                Delivery::Answer { tag, result } => {
                    let receipt = result.unwrap_or_else(|error| panic!("{tag}: {error}"));
                    self.answered.push((tag, receipt.seq.0));
                }
                Delivery::Ended { resume, .. } => {
                    assert!(resume, "the session is not over");
                    self.attach().await;
                }
                Delivery::Typing { .. }
                | Delivery::Original { .. }
                | Delivery::Agent(_)
                | Delivery::Alert(_)
                | Delivery::AgentEnded => {}
            }
        }
    }
}

#[test]
fn what_waits_in_a_lane_goes_to_the_next_owner_in_order() {
    play(async {
        for kill in [true, false] {
            let (fleet, store, mut ships) = fleet(&["a", "b", "c"]).await;
            let id = owned_by(&fleet, "c");
            accepted(&node(&ships[0], &store).create(id).await);
            let (first, rest) = ships.split_at_mut(1);
            let mut connection = Connection::open(&first[0], id).await;
            for tag in 1..=20 {
                connection.submit(tag);
            }
            connection.hear(5, 5).await;
            for tag in 21..=40 {
                connection.submit(tag);
            }
            if kill {
                rest[1].kill();
                fleet.depose("c");
            } else {
                rest[1].drain().await;
            }
            for tag in 41..=60 {
                connection.submit(tag);
            }
            connection.hear(60, 60).await;
            let expected: Vec<_> = (1..=60).map(|tag| format!("t{tag}")).collect();
            assert_eq!(connection.shown, expected, "in the order of their sending, once each; kill: {kill}");
            let mut answered = connection.answered.clone();
            answered.sort_unstable();
            assert!(
                answered.is_sorted_by_key(|(_, seq)| *seq),
                "acknowledged where they are shown: {answered:?}"
            );
            assert_eq!(
                answered.iter().map(|(tag, _)| *tag).collect::<Vec<_>>(),
                (1..=60).collect::<Vec<_>>()
            );
        }
    });
}

#[test]
fn who_follows_a_worker_that_has_ended_waits_for_the_next_one() {
    play(async {
        let (fleet, store, mut ships) = fleet(&["a", "b"]).await;
        // The one that it gives away first.
        let last = (0..super::fleet::SHARDS).rev().find(|shard| fleet.owner(*shard).as_deref() == Some("b"));
        let is_there = |id: &SessionId| Some(place::shard_of_session(*id, super::fleet::SHARDS)) == last;
        let id = (0..).map(session).find(is_there).expect("some session is");
        accepted(&node(&ships[0], &store).create(id).await);
        let mut owner = ships.remove(1);
        let connection = Connection::open(&owner, id).await;
        let Connection { mut inbox, mailbox, .. } = connection;
        // Its workers end and nobody hears that it gives its shards away: the map says what it said.
        owner.cut(true);
        let router = owner.router.clone();
        let leaving = owner.drain();
        let following = async {
            while !matches!(inbox.recv().await, Some(Delivery::Ended { resume: true, .. })) {}
            router.attach(customer(), id, Seq(0), mailbox).await
        };
        let nobody = tokio::time::timeout(Duration::from_millis(500), join(leaving, following)).await;
        assert!(nobody.is_err(), "nobody is there to answer");
        assert!(owner.spawned() < 1_000, "it was asked for {} times", owner.spawned());
    });
}

#[test]
fn a_follower_goes_on_wherever_it_is() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b", "c"]).await;
        let id = owned_by(&fleet, "c");
        accepted(&node(&ships[0], &store).create(id).await);
        let mut following = [Connection::open(&ships[0], id).await, Connection::open(&ships[1], id).await];
        for number in 0..20 {
            let text = format!("m{number}");
            if number == 10 {
                ships[2].kill();
                fleet.depose("c");
            }
            let said = node(&ships[number % 2], &store).say(&customer(), id, (&text, None, &text)).await;
            accepted(&said);
            for connection in &mut following {
                connection.hear(0, number + 1).await;
                assert_eq!(connection.shown.last(), Some(&text));
            }
        }
    });
}

/// Owners that have taken a session.
async fn takes(store: &Arc<Embedded>, id: SessionId) -> usize {
    let slice = whole(Table::Heads, &keys::journal(&JournalId::Session(id)).into());
    let rows = store.read(slice).await.expect("it answers").rows;
    rows.iter().filter(|row| !row.clustering.is_empty()).count()
}

/// When a node dies, most of those who followed its sessions have nothing to say.
#[test]
fn who_knows_everything_follows_the_next_owner_without_a_write() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let (id, here) = (owned_by(&fleet, "b"), node(&ships[0], &store));
        accepted(&here.create(id).await);
        let mut connection = Connection::open(&ships[0], id).await;
        accepted(&here.join("ann", id, "join").await);
        accepted(&here.say(&customer(), id, ("m1", None, "first")).await);
        connection.hear(0, 1).await;
        let known = here.all(id).await.expect("it can be read").len() as u64;
        // What customers are not shown is no news to them.
        let aside = Act::say("between us", Audience::Staff);
        accepted(&here.ask(&staff("ann"), id, ("aside", None, aside)).await);
        while connection.last < known {
            let Some(Delivery::Event { event, .. }) = connection.inbox.recv().await else { continue };
            connection.last = event.seq.0;
        }
        ships[1].kill();
        fleet.depose("b");
        while !matches!(connection.inbox.recv().await, Some(Delivery::Ended { resume: true, .. })) {}
        connection.attach().await;
        assert_eq!(takes(&store, id).await, 1, "only its first owner has");
        accepted(&here.say(&customer(), id, ("m2", None, "second")).await);
        connection.hear(0, 2).await;
        assert_eq!((connection.shown, takes(&store, id).await), (vec!["first".into(), "second".into()], 2));
    });
}

/// The way to another node sleeps while nothing is asked; who asks something is answered in the end all the same.
#[test]
fn who_is_not_answered_is_told_so_though_the_way_stands() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let id = owned_by(&fleet, "b");
        accepted(&node(&ships[0], &store).create(id).await);
        let mut connection = Connection::open(&ships[0], id).await;
        // Where nobody can look, nobody is better off, and the owner stays.
        ships.iter().for_each(|ship| ship.strait().hold_looks(true));
        connection.submit(1);
        let answered = async {
            loop {
                if let Some(Delivery::Answer { tag: 1, result }) = connection.inbox.recv().await {
                    break result.expect_err("nothing can be published");
                }
            }
        };
        let wait = Duration::from_millis(limits::REQUEST_WAIT + 5_000);
        let answer = tokio::time::timeout(wait, answered).await.expect("nobody waits for ever");
        assert_eq!(answer, RequestError::Unknown);
    });
}

/// Who reads from the beginning does not say what they know, and may have been shown all of it.
#[test]
fn the_first_page_of_the_next_owner_has_what_was_shown_before() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let (id, here) = (owned_by(&fleet, "b"), node(&ships[0], &store));
        accepted(&here.create(id).await);
        accepted(&here.say(&customer(), id, ("m1", None, "hello")).await);
        let read =
            async || ships[0].router.page(customer(), id, Seq(0), 100).await.expect("read").events.len();
        let shown = read().await;
        ships[0].strait().hold_looks(true);
        ships[1].kill();
        fleet.depose("b");
        let (first, ()) = join(read(), async {
            while takes(&store, id).await < 2 {}
            // The claim is stored, and nothing of it may be shown: whoever is answered now must not miss anything.
            for _ in 0..20 {
                let early = tokio::time::timeout(Duration::from_millis(10), read()).await;
                assert!(early.is_err() || early == Ok(shown), "{early:?} of {shown} events");
            }
            ships[0].strait().hold_looks(false);
        })
        .await;
        assert_eq!((first, read().await), (shown, shown));
    });
}

/// An owner that knows less may be one that was deposed; a look at its fence tells, long before the wait for an answer is over.
#[test]
fn who_knows_more_than_there_is_is_told_so_soon() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        for owner in ["a", "b"] {
            let (id, here) = (owned_by(&fleet, owner), node(&ships[0], &store));
            accepted(&here.create(id).await);
            let said = here.say(&customer(), id, ("m", Some(1_000), "hello")).await;
            assert_eq!(said, Err(Refusal::Rewound.into()), "{owner}");
            let (mailbox, _inbox) = Mailbox::open(1);
            let followed = ships[0].router.attach(customer(), id, Seq(1_000), mailbox).await;
            assert_eq!(followed, Err(Refusal::Rewound.into()), "{owner}");
            let read = ships[0].router.page(customer(), id, Seq(1_000), 10).await;
            assert_eq!(read.expect_err("there is nothing"), Refusal::Rewound.into(), "{owner}");
        }
    });
}

#[test]
fn nothing_is_kept_of_a_connection_that_is_gone() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        for owner in ["a", "b"] {
            let id = owned_by(&fleet, owner);
            accepted(&node(&ships[0], &store).create(id).await);
            let mut connection = Connection::open(&ships[0], id).await;
            for tag in 1..=3 {
                connection.submit(tag);
            }
            connection.hear(3, 3).await;
            ships[0].router.detach(id, &connection.mailbox);
            let Connection { mailbox, mut inbox, .. } = connection;
            drop(mailbox);
            // It ends when nobody holds a way into it any more.
            let gone = async { while inbox.recv().await.is_some() {} };
            tokio::time::timeout(Duration::from_secs(10), gone).await.expect("nobody keeps the mailbox");
        }
    });
}

#[test]
fn an_offer_outlives_the_owners_of_everything() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b", "c"]).await;
        let id = session(1);
        let here = node(&ships[0], &store);
        accepted(&here.create(id).await);
        here.serve("ann", id).await;
        // Whoever owns the agent, the session or the matchmaker: two nodes of three go.
        for (ship, name) in [(&ships[1], "b"), (&ships[2], "c")] {
            ship.kill();
            fleet.depose(name);
            let held = here.agent("ann").await.held;
            assert_eq!(
                held.values().map(|held| held.session).collect::<Vec<_>>(),
                vec![id],
                "she keeps her chat"
            );
        }
        let second = session(2);
        accepted(&here.create(second).await);
        let offered = async {
            while !here.agent("ann").await.held.values().any(|held| held.session == second) {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(20), offered).await.expect("the next one is offered");
        let agents: BTreeMap<_, _> = here.agent("ann").await.held;
        assert_eq!(agents.len(), 2, "as many as she may have");
    });
}
