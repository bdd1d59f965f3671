//! Tests of requests that wait in a cluster router's stream until the shard has a worker.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use holdfast_base::types::{Audience, MessageId};
use holdfast_config::center::Center;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::nodes::{Method, NoResponse, Owner, Owners, Peers};
use holdfast_shard_api::{BoxFuture, Delivery, Mailbox, RequestError, SessionRouter as _};

use super::harness::{Clock, customer, run_process, session};
use crate::router::{CenterSource, ClusterRouter, OwnerSearch};
use crate::services::local::{LocalShards, NoRemoteShards};

/// A cluster in which this node owns every shard and has no peers.
struct SoleOwner;

impl Owners for SoleOwner {
    fn owner(&self, _: u16) -> Owner {
        Owner::Local(1)
    }

    fn changed(&self, _: u16, _: Owner) -> BoxFuture<()> {
        Box::pin(std::future::pending())
    }

    fn other_nodes(&self) -> Vec<Arc<str>> {
        Vec::new()
    }
}

impl Peers for SoleOwner {
    fn call(&self, _: &str, _: Method, _: Bytes, _: Duration) -> BoxFuture<Result<Bytes, NoResponse>> {
        Box::pin(std::future::ready(Err(NoResponse)))
    }

    fn open_stream(&self, _: &str, _: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        Err(NoResponse)
    }
}

impl CenterSource for SoleOwner {
    fn center(&self) -> Arc<Center> {
        unreachable!("streams do not read the configuration")
    }
}

#[test]
fn a_worker_with_a_full_queue_rejects_every_pending_request_in_order() {
    run_process(async {
        let shards = LocalShards::new(1, Arc::new(NoRemoteShards));
        let search = OwnerSearch::new(
            (Clock::new().runtime(), shards.clone()),
            Arc::new(SoleOwner),
            Arc::new(SoleOwner),
        );
        let router = ClusterRouter::with_search(search, SoleOwner);
        let (mailbox, mut inbox) = Mailbox::open(8);
        for tag in 1..=4 {
            let act = Act::message("hello", Audience::All);
            let request =
                ActRequest { by: customer().by, id: MessageId(format!("m{tag}")), known_seq: None, act };
            router.submit(customer(), session(1), request, (mailbox.clone(), tag));
        }
        assert!(inbox.is_empty(), "the requests wait for a worker");

        // The runtime has one thread, so the queue is full before the stream finds the worker.
        let _queue = shards.register_worker(0);
        while shards.watch_recovery(0).is_ok() {}

        let mut deliveries = Vec::new();
        inbox.recv_many(&mut deliveries, 8).await;
        let rejected = deliveries.iter().filter_map(|delivery| match delivery {
            Delivery::ActResult { tag, result: Err(RequestError::Busy { .. }) } => Some(*tag),
            _ => None,
        });
        assert_eq!(rejected.collect::<Vec<_>>(), [1, 2, 3, 4]);
    });
}
