//! A node's [`Eraser`], which takes each operation to the journal's owner, the contact directory or every node.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, join, join_all, select};
use holdfast_base::types::{ContactId, JournalId, MessageId, SessionId, Time};
use holdfast_domain::contact::{ContactErasure, ContactRequest, ErasureResult, SessionFacts};
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Head, Rejection};
use holdfast_shard_api::background::erasure::{Eraser, ErasureRequest, SearchPurged, StopOutcome};
use holdfast_shard_api::contacts::{self, DirectoryError};
use holdfast_shard_api::nodes::Method;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::PeerResponse;
use holdfast_shard_api::{BoxFuture, Principal, RequestError};
use holdfast_store::erasure::{Inventory, Marker, Stub};
use holdfast_store::reading::{self, EndProof};
use holdfast_store::rows::{ReadError, Table};

use crate::router::OwnerSearch;
use crate::router::staff::RequestSender;
use crate::services::NodeServices;

/// The pauses, in milliseconds, while an owner archives or loads a journal.
const OWNER_BACKOFF_MS: [u64; 12] = [2, 5, 10, 20, 50, 100, 200, 400, 800, 1_500, 3_000, 4_000];
/// The longest wait for a node's search index.
pub const PURGE_TIMEOUT: Duration = Duration::from_secs(60);

/// The [`Eraser`] of a running node.
#[derive(Clone)]
pub struct NodeEraser {
    pub services: Arc<NodeServices>,
    pub send: RequestSender,
    /// `None` on a single node.
    pub owner_search: Option<OwnerSearch>,
}

impl NodeEraser {
    async fn stop_and_archive(self, session: SessionId) -> Result<StopOutcome, RequestError> {
        if let Some(outcome) = self.read_stop_outcome(session).await? {
            return Ok(outcome);
        }
        let principal = Principal::from_actor(Actor::System);
        let request = ActRequest {
            by: Actor::System,
            id: MessageId("stop".into()),
            known_seq: None,
            act: Act::StopForErasure,
        };
        match (self.send)(Request::Change { principal: principal.clone(), session, request }).await {
            Ok(_) | Err(RequestError::Rejected(Rejection::Stopped | Rejection::Erased)) => {}
            Err(RequestError::Rejected(Rejection::NoSession)) => return Ok(StopOutcome::Empty),
            // An id without events has no service either.
            Err(error @ RequestError::Rejected(Rejection::Malformed { field: "service", .. })) => {
                return match (self.send)(Request::Summary { session, principal }).await {
                    Err(RequestError::Rejected(Rejection::NoSession)) => Ok(StopOutcome::Empty),
                    _ => Err(error),
                };
            }
            Err(RequestError::Quarantined) => return Ok(StopOutcome::Quarantined),
            Err(error) => return Err(error),
        }
        for pause in OWNER_BACKOFF_MS {
            self.services.runtime.sleep(Duration::from_millis(pause)).await;
            if let Some(outcome) = self.read_stop_outcome(session).await? {
                return Ok(outcome);
            }
        }
        Err(RequestError::Unknown)
    }

    async fn read_stop_outcome(&self, session: SessionId) -> Result<Option<StopOutcome>, RequestError> {
        let proof = reading::end_proof(&*self.services.rows, &JournalId::Session(session)).await;
        Ok(proof.map_err(|_| RequestError::Unknown)?.map(|proof| match proof {
            EndProof::Record(_) => StopOutcome::Archived,
            EndProof::Erased(_) => StopOutcome::Erased,
        }))
    }

    async fn erase_and_unlink(self, request: ErasureRequest) -> Result<Marker, RequestError> {
        let mut pauses = OWNER_BACKOFF_MS.into_iter();
        let marker = loop {
            match ((self.send)(Request::Erase(Box::new(request.clone()))).await, pauses.next()) {
                (Err(RequestError::Busy { .. }), Some(pause)) => {
                    self.services.runtime.sleep(Duration::from_millis(pause)).await;
                }
                (response, _) => break response?.into_marker()?,
            }
        };
        if let JournalId::Session(session) = request.journal {
            match self.call_directory(ContactRequest::Unlink(session)).await {
                Ok(_) => {}
                Err(DirectoryError::Request(error)) => return Err(error),
                Err(DirectoryError::Rejected(_)) => return Err(RequestError::Unknown),
            }
        }
        Ok(marker)
    }

    async fn call_directory(&self, request: ContactRequest) -> Result<ErasureResult, DirectoryError> {
        contacts::into_erasure_result((self.send)(Request::Contact(Box::new(request))).await?.into_contact()?)
    }

    async fn purge_everywhere(self) -> SearchPurged {
        let others = self.owner_search.iter().flat_map(|cluster| {
            cluster.owners.other_nodes().into_iter().map(|node| purge_node(cluster.clone(), node))
        });
        let others = join_all(others.collect::<Vec<_>>());
        let (own, others) = join(self.purge_here(), others).await;
        let mut result = SearchPurged::default();
        for (node, is_purged) in others.into_iter().chain([own]) {
            if is_purged { &mut result.purged_nodes } else { &mut result.pending_nodes }.push(node);
        }
        result.purged_nodes.sort();
        result.pending_nodes.sort();
        result
    }

    async fn purge_here(&self) -> (String, bool) {
        self.services.overviews.expire();
        let Some(ports) = self.services.erasure_ports.get() else { return ("this node".to_owned(), false) };
        let finished = select(ports.index.purge(), self.services.runtime.sleep(PURGE_TIMEOUT)).await;
        (ports.node_name.clone(), matches!(finished, Either::Left(_)))
    }
}

async fn purge_node(cluster: OwnerSearch, node: Arc<str>) -> (String, bool) {
    let body = cluster.peers.call(&node, Method::Call, Request::PurgeSearch.encode(), PURGE_TIMEOUT).await;
    let response = body.ok().and_then(|body| PeerResponse::decode(&body).ok()?.0.ok());
    (node.to_string(), response == Some(Response::Done))
}

impl Eraser for NodeEraser {
    fn stop(&self, session: SessionId) -> BoxFuture<Result<StopOutcome, RequestError>> {
        Box::pin(self.clone().stop_and_archive(session))
    }

    fn withdraw_values(&self, conversation: SessionFacts) -> BoxFuture<Result<(), DirectoryError>> {
        let eraser = self.clone();
        Box::pin(async move { eraser.call_directory(ContactRequest::Withdraw(conversation)).await.map(drop) })
    }

    fn erase_as_of(
        &self,
        journal: JournalId,
        requested_at: Option<Time>,
    ) -> BoxFuture<Result<Marker, RequestError>> {
        let request = ErasureRequest { journal, marker: None, stub: None, requested_at };
        Box::pin(self.clone().erase_and_unlink(request))
    }

    fn import_marker(
        &self,
        journal: JournalId,
        marker: Marker,
        stub: Option<Head>,
    ) -> BoxFuture<Result<Marker, RequestError>> {
        let stub = stub.as_ref().map(Stub::from_head);
        let request = ErasureRequest { journal, marker: Some(marker), stub, requested_at: None };
        Box::pin(self.clone().erase_and_unlink(request))
    }

    fn erase_contact(&self, request: ContactErasure) -> BoxFuture<Result<ErasureResult, DirectoryError>> {
        let eraser = self.clone();
        Box::pin(async move { eraser.call_directory(ContactRequest::Erase(request)).await })
    }

    fn remnants(&self, journal: JournalId) -> BoxFuture<Result<Vec<Table>, ReadError>> {
        let rows = self.services.rows.clone();
        Box::pin(async move { Ok(Inventory::read(&*rows, &journal).await?.remnants()) })
    }

    fn remnants_on_any_replica(&self, journal: JournalId) -> BoxFuture<Result<Vec<Table>, ReadError>> {
        let rows = self.services.rows.clone();
        Box::pin(async move { Ok(Inventory::read_all_replicas(&*rows, &journal).await?.remnants()) })
    }

    fn has_contact_remnants(
        &self,
        contact: ContactId,
        keep: Vec<SessionId>,
    ) -> BoxFuture<Result<bool, ReadError>> {
        let reader = self.services.contact_reader();
        Box::pin(async move { reader.has_remnants(contact, &keep).await })
    }

    fn purge_search(&self) -> BoxFuture<SearchPurged> {
        Box::pin(self.clone().purge_everywhere())
    }
}
