//! The conversations that are related to a conversation: its thread, its merges and its forwards. Every
//! feature that reaches beyond one conversation gets them from [`RelationReader::find`].

use std::collections::BTreeSet;
use std::sync::Arc;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_base::types::SessionId;
use holdfast_domain::session::Head;
use holdfast_shard_api::{BoxFuture, RequestError};
use holdfast_store::contacts::{ContactReader, Hasher};
use holdfast_store::rows::{ReadError, Rows};

use crate::threads::next_in_thread;

/// The most conversations that one call returns.
pub const RELATED_MAX: usize = 10_000;
const CONCURRENT_READS: usize = 16;

/// How a conversation is reached. A merge or a forward leads to a whole thread.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Earlier,
    Later,
    MergeTarget,
    MergeSource,
    /// From a forward, only further forwards are followed, because its thread has another customer.
    Forward,
    ForwardSource,
}

impl Relation {
    /// The rest of the thread.
    pub const SAME_THREAD: &[Self] = &[Self::Earlier, Self::Later];
    /// Where the customer's next message may arrive.
    pub const CONTINUATION: &[Self] = &[Self::Later, Self::MergeTarget];
    /// The thread, and those that are merged with it.
    pub const SAME_CUSTOMER: &[Self] = &[Self::Earlier, Self::Later, Self::MergeTarget, Self::MergeSource];
    /// Wherever the conversation's content may be quoted.
    pub const MAY_QUOTE: &[Self] =
        &[Self::Earlier, Self::Later, Self::MergeTarget, Self::MergeSource, Self::Forward];
    /// Also the conversation that it forwards.
    pub const ALL: &[Self] = &[
        Self::Earlier,
        Self::Later,
        Self::MergeTarget,
        Self::MergeSource,
        Self::Forward,
        Self::ForwardSource,
    ];
}

/// A related conversation, or the stub of an erased one.
#[derive(Clone, Debug)]
pub struct RelatedSession {
    pub head: Head,
    pub relation: Relation,
}

impl RelatedSession {
    fn is_forward(&self) -> bool {
        self.relation == Relation::Forward
    }
}

/// Why the related conversations are unknown.
#[derive(Debug, thiserror::Error)]
pub enum RelatedError {
    #[error(transparent)]
    Unavailable(#[from] ReadError),
    #[error("more than {RELATED_MAX} conversations are related")]
    TooMany,
}

impl From<RelatedError> for RequestError {
    fn from(_: RelatedError) -> Self {
        Self::Unknown
    }
}

type Result<T> = std::result::Result<T, RelatedError>;

/// Returns a better head than the stored one, which may be late or a stub without links. The flag is set if a
/// link names the conversation, and not if its id is only the next one of a thread.
pub type RefreshHead =
    Arc<dyn Fn(SessionId, Option<Head>, bool) -> BoxFuture<Result<Option<Head>>> + Send + Sync>;

/// Reads related conversations. It checks no access rights.
pub struct RelationReader {
    pub rows: Arc<dyn Rows>,
    pub heads: ContactReader,
    pub hasher: Hasher,
    pub refresh: RefreshHead,
}

impl RelationReader {
    /// The conversations that these relations lead to, nearest first, and oldest first within a thread. A
    /// forward that is also a root, or has another relation too, is returned as a forward as well.
    ///
    /// # Errors
    /// The store does not respond, or there are too many.
    pub async fn find(&self, roots: Vec<Head>, follow: &[Relation]) -> Result<Vec<RelatedSession>> {
        let mut seen: BTreeSet<_> = roots.iter().map(|root| (root.id, false)).collect();
        let reads = roots.into_iter().map(|root| (self.refresh)(root.id, Some(root), true)).collect();
        let roots = concurrently(reads).await?.into_iter().flatten();
        let mut unexplored: Vec<_> =
            roots.map(|head| RelatedSession { head, relation: Relation::Later }).collect();
        let mut entries = if follow.contains(&Relation::Later) { unexplored.clone() } else { Vec::new() };
        let mut found = Vec::new();
        loop {
            let mut threads = BTreeSet::new();
            entries.retain(|entry| threads.insert((entry.head.thread_id(), entry.is_forward())));
            let walks: Vec<_> = entries.iter().map(|entry| self.thread(entry, follow)).collect();
            let mut walks = stream::iter(walks).buffered(CONCURRENT_READS);
            while let Some(mut members) = walks.try_next().await? {
                members.retain(|member| seen.insert((member.head.id, member.is_forward())));
                unexplored.extend_from_slice(&members);
                found.extend(members);
                if found.len() > RELATED_MAX {
                    return Err(RelatedError::TooMany);
                }
            }
            drop(walks);
            let reads = unexplored.drain(..).map(|from| self.linked(from, follow)).collect();
            entries = concurrently(reads).await?.concat();
            entries.retain(|entry| !seen.contains(&(entry.head.id, entry.is_forward())));
            if entries.is_empty() {
                return Ok(found);
            }
        }
    }

    /// The thread of a conversation, in two reads each. It also walks on from the entry, because a restored
    /// backup can lack an earlier one.
    async fn thread(&self, entry: &RelatedSession, follow: &[Relation]) -> Result<Vec<RelatedSession>> {
        let is_root = entry.relation == Relation::Later;
        let first = (!is_root || follow.contains(&Relation::Earlier)).then(|| entry.head.thread_id());
        let mut members = Vec::new();
        let mut visited = BTreeSet::new();
        for mut next in first.into_iter().chain([entry.head.id]) {
            while visited.insert(next) {
                if visited.len() > RELATED_MAX {
                    return Err(RelatedError::TooMany);
                }
                let known = (next == entry.head.id).then(|| entry.head.clone());
                let head = if known.is_some() { known } else { self.head(next, false).await? };
                let Some(head) = head else { break };
                next = next_in_thread(&*self.rows, &self.hasher, &head).await?;
                let is_earlier = is_root && !visited.contains(&entry.head.id);
                members.push(RelatedSession {
                    head,
                    relation: if is_earlier { Relation::Earlier } else { entry.relation },
                });
            }
        }
        Ok(members)
    }

    /// The conversations that its links name. An interrupted merge leaves a link that its source does not
    /// confirm, and an API key can write that of a forward.
    async fn linked(&self, from: RelatedSession, follow: &[Relation]) -> Result<Vec<RelatedSession>> {
        let own = &from.head;
        let Some(links) = own.email_links.as_deref() else { return Ok(Vec::new()) };
        let parsed = |ids: &[String]| Vec::from_iter(ids.iter().filter_map(|id| SessionId::parse(id)));
        let mut named = vec![
            (Relation::MergeTarget, Vec::from_iter(links.merged_into)),
            (Relation::MergeSource, parsed(&links.merged_from)),
            (Relation::Forward, parsed(&links.forwards)),
            (Relation::ForwardSource, Vec::from_iter(links.forwarded_from)),
        ];
        named.retain(|(it, _)| follow.contains(it) && (*it == Relation::Forward || !from.is_forward()));
        let mut linked = Vec::new();
        for (relation, sessions) in named {
            for session in sessions {
                let Some(head) = self.head(session, true).await? else { continue };
                // A stub may have lost its links, but later conversations of its thread can hold copies.
                let is_confirmed = match relation {
                    _ if head.erased => head.unit == own.unit,
                    Relation::MergeSource => head.merged_into() == Some(own.id),
                    Relation::Forward => head.may_quote(own),
                    Relation::Earlier | Relation::Later | Relation::MergeTarget | Relation::ForwardSource => {
                        true
                    }
                };
                linked.extend(is_confirmed.then_some(RelatedSession { head, relation }));
            }
        }
        Ok(linked)
    }

    async fn head(&self, session: SessionId, is_named: bool) -> Result<Option<Head>> {
        let (stored, _) = self.heads.stored_head_and_link(session).await?;
        (self.refresh)(session, stored, is_named).await
    }
}

async fn concurrently<T>(reads: Vec<impl Future<Output = Result<T>>>) -> Result<Vec<T>> {
    stream::iter(reads).buffered(CONCURRENT_READS).try_collect().await
}
