//! Handles files for the public routes, the staff routes and other interfaces. The right to upload is checked
//! before the first byte is read. The session's owner repeats that check after the whole file has arrived. A
//! caller who may see a file's event may also download the file.

mod contents;
pub(crate) mod converted;
pub(crate) mod email;
mod forwards;
pub mod import;
mod masking;
pub mod relay;
mod renewal;
mod restored;
mod serve;
mod upload;

use std::sync::Arc;

pub(crate) use forwards::remove_copies;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{Role, SessionId};
use holdfast_config::center::{FileRules, FilesSent};
use holdfast_domain::session::RecordState;
use holdfast_files::Files;
use holdfast_shard_api::{Principal, Summary};
use holdfast_text::masking::Masks;
pub use restored::withhold_unidentified;
use serde::{Deserialize, Serialize};
pub use serve::{Link, download, link, remove, replay_removal};
pub(crate) use serve::{SharedFileInfo, stream_without_links};
pub use upload::{NewFile, upload};
pub(crate) use upload::{upload_with_params, with_upload_announced};
use utoipa::ToSchema;

use super::ApiState;

/// File limits of a conversation, and its customers' usage so far.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FileLimits {
    /// Whether uploads are enabled.
    pub allowed: bool,
    /// Maximum number of customer uploads.
    pub count: u32,
    /// Maximum size of one file, in bytes.
    pub largest: u64,
    /// Maximum total size of customer uploads, in bytes.
    pub together: u64,
    /// Allowed media types, exact or as a pattern such as `image/*`.
    pub types: Vec<String>,
    /// Whether customers can upload only while an agent is present.
    pub with_agent: bool,
    /// Number of customer uploads so far, excluding deleted files.
    pub sent_count: u32,
    /// Total size of those files, in bytes.
    pub sent_bytes: u64,
}

/// The rules and conversation state against which an upload is checked.
struct UploadRules {
    rules: FileRules,
    /// The service's masks, for a file that is text.
    masks: Masks,
    sent: FilesSent,
    /// Whether the conversation is parked or has an agent whom the customer can see.
    is_served: bool,
    /// Whether the request retries an upload that already succeeded. A retry does not count against the
    /// quota.
    is_retry: bool,
    /// Whether the request set `unless_answered`. Such an upload is rejected if a colleague has replied after
    /// `NewFile::after`, the last event that the sender saw.
    unless_answered: bool,
    /// Whether the file arrived on a channel such as email, possibly from a sender who is not a party.
    is_from_channel: bool,
}

impl UploadRules {
    fn new(state: &ApiState, summary: &Summary) -> Self {
        let served = summary.head.parking.is_some()
            || summary.parties.iter().any(|party| matches!(party.role, Role::Agent | Role::Supervisor));
        let unused = Self::for_service(state, &summary.head.service, summary.head.channel.is_some());
        Self { sent: summary.files_sent, is_served: served, ..unused }
    }

    /// For a conversation that has no files and no agent yet.
    fn for_service(state: &ApiState, service: &str, is_on_channel: bool) -> Self {
        let center = state.center();
        let service = center.services.get(service);
        let configured = service.and_then(|service| service.files.as_ref());
        let mut rules = FileRules::with_defaults(configured, is_on_channel);
        if let Some(files) = &state.files {
            rules.max_file_bytes = rules.max_file_bytes.min(files.backend.max_file_size());
        }
        let sent = FilesSent::default();
        let masks = service.map(|service| center.masks_of(service)).unwrap_or_default();
        Self {
            rules,
            masks,
            sent,
            is_served: false,
            is_retry: false,
            unless_answered: false,
            is_from_channel: false,
        }
    }
}

pub(crate) fn file_store(state: &ApiState) -> Result<&Files, Problem> {
    state.files.as_ref().ok_or_else(|| Code::NoFileStore.into())
}

/// The conversation's file limits and its usage so far.
///
/// # Errors
/// The session does not exist, or the caller may not read it.
pub async fn limits(
    state: &Arc<ApiState>,
    principal: Principal,
    session: SessionId,
) -> Result<FileLimits, Problem> {
    if let Some(limits) = relay::limits_from_node(state, &principal, session).await {
        return Ok(limits);
    }
    let summary = state.sessions().summary(principal, session).await?;
    let UploadRules { rules, sent, .. } = UploadRules::new(state, &summary);
    let is_open = matches!(summary.head.state, RecordState::New | RecordState::Open);
    Ok(FileLimits {
        allowed: is_open && state.files.is_some() && rules.max_count > 0,
        count: rules.max_count,
        largest: rules.max_file_bytes,
        together: rules.max_total_bytes,
        types: rules.types,
        with_agent: rules.requires_agent,
        sent_count: sent.count,
        sent_bytes: sent.bytes,
    })
}
