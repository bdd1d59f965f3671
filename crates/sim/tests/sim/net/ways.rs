//! Implements `Peers` on the simulated network. A request's handler runs in the target process, and dies with
//! it.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt as _;
use futures_util::future::{Either, select};
use futures_util::stream::{self, BoxStream, StreamExt as _};
use holdfast_runtime::{Runtime as _, mpsc};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::nodes::{Method, NoResponse, Peers};

use super::{Net, Node, Nodes};

const STREAM_CAPACITY: usize = 64;

pub struct PeerLinks {
    net: Net,
    nodes: Nodes,
    from: String,
}

impl PeerLinks {
    pub fn new(net: &Net, nodes: &Nodes, from: &str) -> Arc<Self> {
        Arc::new(Self { net: net.clone(), nodes: nodes.clone(), from: from.to_owned() })
    }

    fn live_node(&self, node: &str) -> Result<Node, NoResponse> {
        self.nodes.get(node).filter(|node| !node.process.is_dead()).ok_or(NoResponse)
    }
}

/// Waits for a one-way trip. Returns false if the message is lost.
async fn transmit(net: &Net, from: &str, to: &str) -> bool {
    let (lost, micros) = net.random_loss_and_delay();
    net.0.world.sleep(Duration::from_micros(micros)).await;
    !lost && !net.is_cut(from, to)
}

impl Peers for PeerLinks {
    fn round_trip(&self) -> Option<Duration> {
        crate::sites::site_of(&self.from).map(|_| crate::sites::ROUND_TRIP)
    }

    fn call(
        &self,
        node: &str,
        method: Method,
        body: Bytes,
        timeout: Duration,
    ) -> BoxFuture<Result<Bytes, NoResponse>> {
        let net = self.net.clone();
        let target = self.live_node(node);
        let from = self.from.clone();
        let to = node.to_owned();
        let late = self.net.0.world.sleep(timeout);
        let asked = async move {
            let target = target?;
            if !transmit(&net, &from, &to).await {
                // A lost request shows only as a timeout.
                return std::future::pending().await;
            }
            let serve = target.peer_server.clone();
            let asking = from.clone();
            let answer = async move { serve.call(&asking, method, body).await };
            // A dying process resets the connection.
            let answer = target.process.run_inside(answer).await.ok_or(NoResponse)??;
            if !transmit(&net, &to, &from).await {
                return std::future::pending().await;
            }
            Ok(answer)
        };
        Box::pin(async move {
            match select(asked.boxed(), late).await {
                Either::Left((answer, _)) => answer,
                Either::Right(((), _)) => Err(NoResponse),
            }
        })
    }

    fn open_stream(&self, node: &str, open: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        let target = self.live_node(node)?;
        let (down, downs) = mpsc::channel(STREAM_CAPACITY);
        let net = self.net.clone();
        let from = self.from.clone();
        let to = node.to_owned();
        let serve = target.peer_server.clone();
        let process = target.process.clone();
        let cut = {
            let net = net.clone();
            let from = from.clone();
            let to = to.clone();
            async move { net.until_cut(&from, &to).await }
        };
        let opener = from.clone();
        process.spawn(Box::pin(async move {
            select(serve.serve_stream(&opener, open, down).boxed(), cut.boxed()).await;
        }));
        let next = move |mut downs: mpsc::Receiver<Bytes>| {
            let net = net.clone();
            let from = from.clone();
            let to = to.clone();
            async move {
                let cut = net.until_cut(&from, &to).boxed();
                let Either::Left((Some(item), _)) = select(downs.recv().boxed(), cut).await else {
                    return None;
                };
                let (_, micros) = net.random_loss_and_delay();
                net.0.world.sleep(Duration::from_micros(micros)).await;
                (!net.is_cut(&to, &from)).then_some((item, downs))
            }
        };
        Ok(stream::unfold(downs, next).boxed())
    }
}
