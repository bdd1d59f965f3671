//! The HTML of received emails.

use axum::Json;
use holdfast_api_types::errors::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::policy::through::through_session;
use crate::policy::{Caller, SeqPath, SessionPath};
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![email_html]
}

/// The formatted version of a received email.
#[derive(Serialize, ToSchema)]
struct EmailHtml {
    /// A sanitized fragment. An attached picture is `cid:` and the SHA-256 of its file.
    html: String,
}

/// Get the HTML of a received email
///
/// It exists if the event's `envelope.html` is true, and the conversation has had no redaction since. Display it
/// in a sandbox that loads no remote pictures. `through` works as for the transcript.
#[utoipa::path(get, path = "/v1/sessions/{session}/messages/{seq}/html", tag = "sessions",
    params(("seq" = u64, Path, description = "Seq of the email's first event"),
        ("through" = Option<String>, Query)),
    responses((status = 200, body = EmailHtml), (status = 404, description = "no_message")))]
async fn email_html(
    caller: Caller,
    SessionPath(session): SessionPath,
    SeqPath(seq): SeqPath,
    params: Params,
) -> Result<Json<EmailHtml>, Problem> {
    let html = caller.email_html(session, seq, through_session(&params)?).await?;
    Ok(Json(EmailHtml { html }))
}
