//! The router of a process in a cluster. The router sends each call to the shard's owner, which may be this
//! node.

use std::sync::Arc;

use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::access::Access;
use holdfast_shard_api::nodes::Owner;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{BoxFuture, Delivery, Mailbox, Principal, RequestError, SessionRouter, place};

use super::owner_search::OwnerSearch;
use super::staff::{NodeRouter, RequestSender};
use super::stream::StreamTarget;
use super::streams::Streams;
use crate::services::NodeServices;

/// The source from which a router gets the configuration: a node's [`NodeServices`], or an edge's view of the
/// cluster.
pub trait CenterSource: Send + Sync + 'static {
    /// The part of the active configuration that this process may see.
    fn center(&self) -> Arc<Center>;

    /// The node's services; `None` on an edge.
    fn node(&self) -> Option<&NodeServices> {
        None
    }

    /// Implements [`SessionRouter::access`].
    fn access(&self) -> Option<&Access> {
        None
    }

    /// Implements [`SessionRouter::center_changed`].
    fn center_changed(&self, _known: u64) -> BoxFuture<()> {
        Box::pin(std::future::pending())
    }
}

impl CenterSource for NodeServices {
    fn center(&self) -> Arc<Center> {
        self.centers.current()
    }

    fn node(&self) -> Option<&NodeServices> {
        Some(self)
    }

    fn access(&self) -> Option<&Access> {
        Some(&self.access)
    }

    fn center_changed(&self, known: u64) -> BoxFuture<()> {
        Box::pin(self.centers.wait_for_new_version(known))
    }
}

/// The router of a process in a cluster. Staff operations need [`NodeServices`], so they are available on a
/// node and not on an edge.
pub struct ClusterRouter<B> {
    center_source: B,
    search: OwnerSearch,
    streams: Arc<Streams>,
}

impl<B: CenterSource> ClusterRouter<B> {
    /// A router that finds owners with `search` and gets the configuration from `center_source`.
    #[must_use]
    pub fn with_search(search: OwnerSearch, center_source: B) -> Self {
        Self { streams: Streams::new(search.clone()), search, center_source }
    }
}

impl<B: CenterSource> SessionRouter for ClusterRouter<B> {
    fn center(&self) -> Arc<Center> {
        self.center_source.center()
    }

    fn center_changed(&self, known: u64) -> BoxFuture<()> {
        self.center_source.center_changed(known)
    }

    fn access(&self) -> Option<&Access> {
        self.center_source.access()
    }

    fn send(&self, request: Request) -> BoxFuture<Result<Response, RequestError>> {
        if matches!(request, Request::Reopen { .. } | Request::Continue { .. })
            && let Some(services) = self.center_source.node()
        {
            let search = self.search.clone();
            return services.reopen_or_continue(request, move |request| search.send(request));
        }
        self.search.send(request)
    }

    fn submit(
        &self,
        principal: Principal,
        session: SessionId,
        request: ActRequest,
        (mailbox, tag): (Mailbox, u64),
    ) {
        // Typing indicators bypass the ordered stream, because a delayed or resent indicator is useless.
        if matches!(request.act, Act::Typing { .. }) {
            let typed = self.act(principal, session, request);
            let sent = async move { mailbox.put(Delivery::ActResult { tag, result: typed.await }) };
            self.search.runtime.spawn(Box::pin(async move {
                sent.await;
            }));
            return;
        }
        self.streams.get_or_create(&principal, StreamTarget::Session(session), &mailbox).submit(request, tag);
    }

    fn attach(
        &self,
        principal: Principal,
        session: SessionId,
        from: Seq,
        mailbox: Mailbox,
    ) -> BoxFuture<Result<Seq, RequestError>> {
        self.streams.get_or_create(&principal, StreamTarget::Session(session), &mailbox).attach(from)
    }

    fn detach(&self, session: SessionId, mailbox: &Mailbox) {
        if let Some(stream) = self.streams.find(&StreamTarget::Session(session), mailbox) {
            stream.detach();
        }
    }

    fn stream_ended(&self, session: SessionId, mailbox: &Mailbox) {
        if let Some(stream) = self.streams.find(&StreamTarget::Session(session), mailbox) {
            stream.mark_detached();
        }
    }
}

impl NodeRouter for ClusterRouter<NodeServices> {
    fn services(&self) -> &NodeServices {
        &self.center_source
    }

    fn sender(&self) -> RequestSender {
        let search = self.search.clone();
        Arc::new(move |request| search.send(request))
    }

    fn attach_device(
        &self,
        agent: AgentId,
        device: String,
        mailbox: Mailbox,
    ) -> BoxFuture<Result<(), RequestError>> {
        let principal = Principal::from_actor(holdfast_domain::session::event::Actor::System);
        let attached = self
            .streams
            .get_or_create(&principal, StreamTarget::Agent(agent, device), &mailbox)
            .attach(Seq(0));
        Box::pin(async move { attached.await.map(drop) })
    }

    fn detach_device(&self, agent: &AgentId, mailbox: &Mailbox) {
        self.streams.detach_agent(agent, mailbox);
    }

    fn owner_search(&self) -> Option<OwnerSearch> {
        Some(self.search.clone())
    }

    fn has_matchmaker(&self) -> bool {
        let shard = place::shard_of_matchmaker(self.search.local_shards.shard_count());
        matches!(self.search.owners.owner(shard), Owner::Local(_))
    }
}
