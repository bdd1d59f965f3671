//! How the caller's emails are sent on a channel. [`crate::acts::email`] reads the emails themselves.

use axum::Json;
use axum::extract::Path;
use holdfast_api_types::errors::{Code, Problem};
use serde::Serialize;
use utoipa::ToSchema;

use crate::policy::{Caller, Permission};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![show_email_channel]
}

/// How the caller's emails are sent on a channel.
#[derive(Serialize, ToSchema)]
struct EmailChannel {
    /// Whether it takes whole emails. Until an upgrade from 0.6.0 is complete, they need `inbox`.
    whole: bool,
    /// The mailbox's address.
    from: String,
    /// The Markdown below the caller's emails; may be empty.
    signature: String,
}

/// Get the sender and signature of the caller's emails on a channel
#[utoipa::path(get, path = "/v1/channels/{name}/email", tag = "channels",
    responses((status = 200, body = EmailChannel), (status = 404, description = "no_channel")))]
async fn show_email_channel(
    state: SharedState,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<EmailChannel>, Problem> {
    let center = state.center();
    let channel = center.configured_channel(&name).ok_or(Code::NoChannel)?;
    let service = center.services.get(&channel.service).ok_or(Code::NoChannel)?;
    let is_visible = caller.rights().covers(Permission::SeeChannels, &service.unit, false);
    let mailbox = channel.mailbox().filter(|_| is_visible).ok_or(Code::NoChannel)?;
    Ok(Json(EmailChannel {
        whole: center.takes_whole_emails(service),
        from: mailbox.address().to_owned(),
        signature: caller.signature(&name, mailbox).await?,
    }))
}
