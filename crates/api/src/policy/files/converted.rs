//! Receives a file from another system's history, under the same rules and scanner as an upload.

use std::sync::Arc;

use axum::body::Body;
use holdfast_api_types::errors::Problem;
use holdfast_base::types::{Audience, MessageId};
use holdfast_domain::session::event::Actor;
use holdfast_files::Upload;
use holdfast_shard_api::Principal;
use holdfast_text::masking::Masks;

use super::upload::{self, NewFile};
use super::{UploadRules, file_store};
use crate::policy::ApiState;

/// Returns the SHA-256 of the bytes. After an error, the caller discards the copy.
pub(crate) async fn receive(
    state: &Arc<ApiState>,
    copy: &mut Upload,
    name: String,
    bytes: u64,
    body: Body,
) -> Result<[u8; 32], Problem> {
    let principal = Principal::from_actor(Actor::System);
    let session = copy.copy.session;
    let summary = state.sessions().summary(principal.clone(), session).await?;
    // The imported event already has the hash of the content.
    let admission =
        UploadRules { is_from_channel: true, masks: Masks::default(), ..UploadRules::new(state, &summary) };
    let id = MessageId(String::new());
    let file =
        NewFile { principal, session, id, after: None, name, audience: Audience::All, length: Some(bytes) };
    let mut body = body.into_data_stream();
    let received = upload::receive(state, file_store(state)?, copy, &file, &admission, &mut body).await;
    if received.is_err() {
        // A client that is still sending would see a broken connection instead of the reason.
        state.runtime.spawn(Box::pin(upload::drain_body(state.clone(), body)));
    }
    Ok(received?.sha256)
}
