//! Reads related conversations for holds, requests and redactions, which must also find those that are too
//! new to have a stored head, and those behind an expired one.

use std::sync::Arc;

use holdfast_base::types::SessionId;
use holdfast_domain::session::{Head, RecordState};
use holdfast_history::related::{RelatedError, RelatedSession, Relation, RelationReader};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::SourceError;
use holdfast_store::contacts::Hasher;
use holdfast_store::rows::ReadError;

use crate::{Privacy, Result};

impl Privacy {
    /// The conversations and stubs that these relations lead to, as their owners know them.
    pub async fn related(&self, roots: Vec<Head>, follow: &[Relation]) -> Result<Vec<RelatedSession>> {
        self.related_via_owners(roots, follow, true).await
    }

    /// Asks an owner for a conversation that a link names. With `is_newest`, it also asks for each open one,
    /// and for the next one of each thread.
    pub(crate) async fn related_via_owners(
        &self,
        roots: Vec<Head>,
        follow: &[Relation],
        is_newest: bool,
    ) -> Result<Vec<RelatedSession>> {
        let privacy = self.clone();
        let refresh = move |session, stored, is_named| -> BoxFuture<Result<Option<Head>, RelatedError>> {
            let head = privacy.clone().refreshed(session, stored, is_newest, is_named);
            Box::pin(async move { Ok(head.await.map_err(|error| ReadError(error.to_string()))?) })
        };
        let (rows, heads, hasher) = (self.source.rows(), self.contacts(), Hasher::new(&self.secret));
        Ok(RelationReader { rows, heads, hasher, refresh: Arc::new(refresh) }.find(roots, follow).await?)
    }

    async fn refreshed(
        self,
        session: SessionId,
        stored: Option<Head>,
        is_newest: bool,
        is_named: bool,
    ) -> Result<Option<Head>> {
        let is_open = |head: &Head| is_newest && head.state != RecordState::Closed;
        let is_late = stored.as_ref().map_or(is_newest || is_named, is_open);
        match stored {
            Some(stub) if stub.erased => {
                Ok(Some(Head { email_links: self.links_of(&stub).await?.email, ..stub }))
            }
            stored if !is_late => Ok(stored),
            stored => match self.source.scan(session).await {
                // A quarantined conversation must still be erased.
                Err(SourceError::Unreadable(_)) if stored.is_some() => Ok(stored),
                scan => Ok(scan?.map(|scan| scan.state.head()).or(stored)),
            },
        }
    }
}
