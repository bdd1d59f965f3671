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

const MAILBOX_CAPACITY: usize = 1_024;

pub fn spawn(env: &ClientEnv, principal: Principal, session: SessionId) {
    let follower = Follower { env: env.fork(), principal, session, last_seq: 0 };
    env.spawn(follower.run());
}

struct Follower {
    env: ClientEnv,
    principal: Principal,
    session: SessionId,
    last_seq: u64,
}

/// What the reader does after a connection ends.
enum NextStep {
    Reconnect,
    Stop,
}

impl Follower {
    async fn run(mut self) {
        let mut before = None;
        while !self.env.is_over() {
            let node = self.env.pick_node().await;
            if self.last_seq > 0
                && before.replace(node.name.clone()).is_some_and(|before| before != node.name)
            {
                self.env.coverage.count("a follower resumed at another node");
            }
            match self.run_connection(&node).await {
                NextStep::Reconnect => self.env.sleep_between((5, 200)).await,
                NextStep::Stop => return,
            }
        }
    }

    async fn run_connection(&mut self, node: &Node) -> NextStep {
        let (mailbox, inbox) = Mailbox::open(MAILBOX_CAPACITY);
        let router = node.router.clone();
        let principal = self.principal.clone();
        let session = self.session;
        let from = Seq(self.last_seq);
        let to = mailbox.clone();
        let attached =
            node.process.run_inside(async move { router.attach(principal, session, from, to).await }).await;
        let end = match attached {
            Some(Ok(_)) => self.receive(inbox).await,
            Some(Err(RequestError::ReaderBehind)) => self.read_page(node).await,
            Some(Err(error)) if !super::is_retryable(&error) => {
                self.env.oracle.check_read_rejection(
                    self.session,
                    &self.principal,
                    Seq(self.last_seq),
                    &error,
                );
                NextStep::Stop
            }
            Some(Err(_)) | None => NextStep::Reconnect,
        };
        if !node.process.is_dead() {
            node.router.detach(session, &mailbox);
        }
        end
    }

    async fn receive(&mut self, mut inbox: mpsc::Receiver<Delivery>) -> NextStep {
        // Connections also fail at random.
        let breaks = self.env.rng.between(500, 60_000);
        let mut broken = self.env.world.sleep(std::time::Duration::from_millis(breaks)).boxed();
        loop {
            let delivery = match select(inbox.recv().boxed(), broken).await {
                Either::Left((Some(delivery), rest)) => {
                    broken = rest;
                    delivery
                }
                Either::Left((None, _)) | Either::Right(_) => return NextStep::Reconnect,
            };
            match delivery {
                Delivery::Event { event, .. } => self.record_shown(&event),
                Delivery::Ended { resume: true, .. } => return NextStep::Reconnect,
                Delivery::Ended { resume: false, .. } => return NextStep::Stop,
                Delivery::ActResult { .. }
                | Delivery::Typing { .. }
                | Delivery::Unmasked { .. }
                | Delivery::AgentEvent(_)
                | Delivery::WorkbinAlert(_)
                | Delivery::AgentEnded => {}
            }
        }
    }

    async fn read_page(&mut self, node: &Node) -> NextStep {
        let router = node.router.clone();
        let principal = self.principal.clone();
        let session = self.session;
        let from = Seq(self.last_seq);
        let page =
            node.process.run_inside(async move { router.page(principal, session, from, 50).await }).await;
        let Some(Ok(page)) = page else { return NextStep::Reconnect };
        for event in &page.events {
            self.record_shown(event);
        }
        self.last_seq = self.last_seq.max(page.next.0);
        if page.phase == Phase::Stopped && !page.has_more { NextStep::Stop } else { NextStep::Reconnect }
    }

    fn record_shown(&mut self, event: &Arc<holdfast_domain::session::event::Event>) {
        self.env.oracle.record_shown(self.session, &self.principal, Seq(self.last_seq), event);
        self.last_seq = self.last_seq.max(event.seq.0);
    }
}
