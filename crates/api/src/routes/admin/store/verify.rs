//! Checks that every listed conversation can be read, and that nothing remains of the erased ones.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;

use axum::Json;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_shard_api::background::erasure::Eraser;
use holdfast_shard_api::background::{JournalSource, SourceError};
use holdfast_store::changes::{ListWalk, MonthlyList, Subject};
use holdfast_store::journal::keys;
use holdfast_store::rows::Table;
use holdfast_store::{erasure, reading};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::{AdminAccess, Staff};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::unavailable;

/// Conversations per request, and how many of them are read at once.
const SESSIONS_PER_PAGE: usize = 128;
const CONCURRENCY: usize = 8;
/// Attempts to read all replicas, after which the rest of the page is read at quorum.
const REPLICA_ATTEMPTS: usize = 2;

pub(super) fn routes() -> Routes {
    handlers![verify_store]
}

/// One step of a verification.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StoreVerification {
    /// The `cursor` of the previous page.
    pub cursor: Option<String>,
    /// Whether to delete the rows and files that remain of erased conversations.
    #[serde(default)]
    pub repair: bool,
}

/// The result for one page of conversations, newest first.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct VerifiedPage {
    pub conversations: Vec<VerifiedConversation>,
    /// Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cursor: Option<String>,
}

/// The result for one conversation.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct VerifiedConversation {
    pub session: String,
    pub condition: StoredCondition,
    /// What is wrong; otherwise empty.
    pub detail: String,
}

/// The condition of a stored conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StoredCondition {
    Intact,
    Erased,
    /// It began while a restored backup was being taken, which has only a fragment of it.
    AfterBackup,
    /// Rows of an erased conversation were found and deleted.
    Repaired,
    /// Rows of an erased conversation were found.
    Remnants,
    /// Nothing of an erased conversation remains on a quorum, but another replica did not respond.
    Unconfirmed,
    Damaged,
}

/// Verify one page of conversations
#[utoipa::path(post, path = "/v1/admin/store/verifications", tag = "admin", request_body = StoreVerification,
    responses((status = 200, body = VerifiedPage),
        (status = 422, description = "malformed_field")))]
async fn verify_store(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Body(body): Body<StoreVerification>,
) -> Result<Json<VerifiedPage>, Problem> {
    let verifier = Verifier {
        source: router.journals(),
        eraser: router.eraser(),
        should_repair: body.repair,
        is_replica_down: AtomicBool::new(false),
    };
    let Some(cursor) = body.cursor else {
        let page = verifier.page(ListWalk::all(MonthlyList::Records, state.runtime.now()));
        let action = if body.repair { "store_repair" } else { "store_verify" };
        return state.audit_change(caller.audit_event(action), page).await.map(Json);
    };
    let walk = URL_SAFE_NO_PAD.decode(cursor).ok().and_then(|bytes| ListWalk::from_bytes(&bytes).ok());
    // A position in the far future would make the request read millions of empty months.
    let start = ListWalk::all(MonthlyList::Records, state.runtime.now()).reached_time();
    let walk = walk.filter(|walk| walk.reached_time() <= start);
    let walk =
        walk.ok_or_else(|| Problem::malformed("cursor", "`cursor` must be that of the previous page."))?;
    verifier.page(walk).await.map(Json)
}

struct Verifier {
    source: Arc<dyn JournalSource>,
    eraser: Arc<dyn Eraser>,
    should_repair: bool,
    is_replica_down: AtomicBool,
}

impl Verifier {
    async fn page(&self, mut walk: ListWalk) -> Result<VerifiedPage, Problem> {
        let listed = walk.next(&*self.source.rows(), SESSIONS_PER_PAGE).await.map_err(|error| {
            if !error.is_damage() {
                return unavailable(error);
            }
            let detail = format!("The list of conversations is damaged: {}.", error.0);
            Problem { detail: detail.into(), ..Code::Internal.into() }
        })?;
        let mut conversations = Vec::new();
        for chunk in listed.chunks(CONCURRENCY) {
            let mut checks = Vec::new();
            for entry in chunk {
                if let Subject::Journal(JournalId::Session(session)) = &entry.subject {
                    checks.push(self.check(*session, entry.at));
                }
            }
            conversations.extend(try_join_all(checks).await?);
        }
        let cursor = (!walk.is_finished()).then(|| URL_SAFE_NO_PAD.encode(walk.to_bytes()));
        Ok(VerifiedPage { conversations, cursor })
    }

    async fn check(&self, session: SessionId, started: Time) -> Result<VerifiedConversation, Problem> {
        let (condition, detail) = match self.read(session).await {
            Ok(()) => (StoredCondition::Intact, String::new()),
            Err(SourceError::Unavailable(error)) => return Err(unavailable(error)),
            Err(SourceError::Unreadable(error)) => self.diagnose(session, started, error).await?,
        };
        Ok(VerifiedConversation { session: session.to_string(), condition, detail })
    }

    async fn read(&self, session: SessionId) -> Result<(), SourceError> {
        let scan = self.source.scan(session).await?;
        let scan = scan.ok_or_else(|| SourceError::Unreadable("it is listed, but has no events".into()))?;
        let mut pages = scan.pages();
        while pages.next().await?.is_some() {}
        let rows = self.source.rows();
        if rows.is_encrypted() {
            // Authenticates the head and the link to the contact.
            let partition = keys::journal(&JournalId::Session(session)).into();
            reading::partition(&*rows, Table::RecordHeads, partition, Bytes::new()).await?;
        }
        Ok(())
    }

    /// Why a conversation cannot be read.
    async fn diagnose(
        &self,
        session: SessionId,
        started: Time,
        error: String,
    ) -> Result<(StoredCondition, String), Problem> {
        let id = JournalId::Session(session);
        let marker = match erasure::read_marker(&*self.source.rows(), &id).await {
            Err(error) if error.is_damage() => return Ok((StoredCondition::Damaged, error.0)),
            found => found.map_err(unavailable)?,
        };
        if marker.is_none() {
            let is_lost = self
                .source
                .status()
                .get()
                .lost_periods
                .iter()
                .any(|lost| (lost.from..lost.to).contains(&started));
            return Ok((
                if is_lost { StoredCondition::AfterBackup } else { StoredCondition::Damaged },
                error,
            ));
        }
        let (tables, clean) = match self.remnants_on_any_replica(&id).await {
            Some(tables) => (tables, (StoredCondition::Erased, String::new())),
            None => (
                self.eraser.remnants(id.clone()).await.map_err(unavailable)?,
                (StoredCondition::Unconfirmed, "it is erased, but not every replica responded".to_owned()),
            ),
        };
        if tables.is_empty() {
            return Ok(clean);
        }
        let names: Vec<&str> = tables.into_iter().map(Table::name).collect();
        let detail = format!("it is erased, but rows remained in {}", names.join(", "));
        if !self.should_repair {
            return Ok((StoredCondition::Remnants, detail));
        }
        self.eraser.erase(id).await?;
        Ok((StoredCondition::Repaired, detail))
    }

    /// `None` if a replica does not respond. A quorum can miss the one server that was down during an erasure.
    async fn remnants_on_any_replica(&self, id: &JournalId) -> Option<Vec<Table>> {
        if self.is_replica_down.load(Relaxed) {
            return None;
        }
        for _ in 0..REPLICA_ATTEMPTS {
            match self.eraser.remnants_on_any_replica(id.clone()).await {
                Ok(tables) => return Some(tables),
                Err(error) => tracing::debug!(%error, "a verification could not read every replica"),
            }
        }
        self.is_replica_down.store(true, Relaxed);
        None
    }
}
