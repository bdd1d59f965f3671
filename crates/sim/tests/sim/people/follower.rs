//! Simulated readers. Each streams a session through any node, and resumes from its last seq after a
//! disconnect.

use std::sync::Arc;

use futures_util::FutureExt as _;
use futures_util::future::{Either, select};
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::Phase;
use holdfast_runtime::mpsc;
use holdfast_shard_api::{Delivery, Mailbox, Principal, RequestError};

use super::ClientEnv;
use crate::net::Node;

/// The capacity of a connection's mailbox.
const PLACES: usize = 1_024;

/// Spawns a follower.
pub fn begin(env: &ClientEnv, principal: Principal, session: SessionId) {
    let follower = Follower { env: env.person(), principal, session, last: 0 };
    env.spawn(follower.live());
}

struct Follower {
    env: ClientEnv,
    principal: Principal,
    session: SessionId,
    last: u64,
}

/// What the reader does after a connection ends.
enum End {
    /// Reconnect and resume.
    Again,
    /// The stream has ended permanently.
    Over,
}

impl Follower {
    async fn live(mut self) {
        let mut before = None;
        while !self.env.is_over() {
            let node = self.env.node().await;
            if self.last > 0 && before.replace(node.name.clone()).is_some_and(|before| before != node.name) {
                self.env.coverage.see("a follower resumed at another node");
            }
            match self.connect(&node).await {
                End::Again => self.env.pause((5, 200)).await,
                End::Over => return,
            }
        }
    }

    /// Runs one connection until it ends.
    async fn connect(&mut self, node: &Node) -> End {
        let (mailbox, inbox) = Mailbox::open(PLACES);
        let router = node.router.clone();
        let principal = self.principal.clone();
        let session = self.session;
        let from = Seq(self.last);
        let to = mailbox.clone();
        let attached =
            node.process.within(async move { router.attach(principal, session, from, to).await }).await;
        let end = match attached {
            Some(Ok(_)) => self.hear(inbox).await,
            Some(Err(RequestError::Behind)) => self.page(node).await,
            Some(Err(error)) if !super::is_retryable(&error) => {
                self.env.oracle.unreadable(self.session, &self.principal, Seq(self.last), &error);
                End::Over
            }
            Some(Err(_)) | None => End::Again,
        };
        if !node.process.is_dead() {
            node.router.detach(session, &mailbox);
        }
        end
    }

    async fn hear(&mut self, mut inbox: mpsc::Receiver<Delivery>) -> End {
        // Connections also fail at random.
        let breaks = self.env.rng.between(500, 60_000);
        let mut broken = self.env.world.sleep(std::time::Duration::from_millis(breaks)).boxed();
        loop {
            let delivery = match select(inbox.recv().boxed(), broken).await {
                Either::Left((Some(delivery), rest)) => {
                    broken = rest;
                    delivery
                }
                Either::Left((None, _)) | Either::Right(_) => return End::Again,
            };
            match delivery {
                Delivery::Event { event, .. } => self.shown(&event),
                Delivery::Ended { resume: true, .. } => return End::Again,
                Delivery::Ended { resume: false, .. } => return End::Over,
                Delivery::Answer { .. }
                | Delivery::Typing { .. }
                | Delivery::Original { .. }
                | Delivery::Agent(_)
                | Delivery::Alert(_)
                | Delivery::AgentEnded => {}
            }
        }
    }

    /// Reads a page of events.
    async fn page(&mut self, node: &Node) -> End {
        let router = node.router.clone();
        let principal = self.principal.clone();
        let session = self.session;
        let from = Seq(self.last);
        let page = node.process.within(async move { router.page(principal, session, from, 50).await }).await;
        let Some(Ok(page)) = page else { return End::Again };
        for event in &page.events {
            self.shown(event);
        }
        self.last = self.last.max(page.next.0);
        if page.phase == Phase::Stopped && !page.more { End::Over } else { End::Again }
    }

    fn shown(&mut self, event: &Arc<holdfast_domain::session::event::Event>) {
        self.env.oracle.shown((self.session, &self.principal), Seq(self.last), event);
        self.last = self.last.max(event.seq.0);
    }
}
