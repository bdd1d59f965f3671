//! Emails to staff about their account and their work.

use std::time::Duration;

use holdfast_base::types::SessionId;
use holdfast_domain::session::outbound::{OutboundRequest, TranscriptEmail};
use holdfast_mail::credentials::ACCOUNT_EMAIL_PREFIX;
use holdfast_shard_api::outbound::Request;

use crate::{Failure, Outbound, RequestContext};

impl Outbound {
    /// Sends an email that belongs to no conversation, and retries for up to `timeout`.
    pub async fn email_staff(&self, email: TranscriptEmail, timeout: Duration) -> Result<(), Failure> {
        let request = Request {
            id: format!("{ACCOUNT_EMAIL_PREFIX}{:032x}", self.0.runtime.random()),
            session: SessionId([0; 16]),
            service: String::new(),
            timeout,
            payload: OutboundRequest::TranscriptEmail(Box::new(email.clone())),
        };
        let destination = self.0.destination(&request.payload);
        let context = RequestContext { shared: &self.0, destination: &destination, request: &request };
        super::send(&context, &email).await.map(drop).inspect_err(|failure| {
            context.record_health(Err(failure));
            tracing::warn!(outside = destination.name, error = %failure, "cannot send an account email");
        })
    }
}
