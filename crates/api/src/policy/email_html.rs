//! The HTML of an email, under the rule of its transcript.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::Rejection;
use holdfast_mail::html::inflate;
use holdfast_shard_api::RequestError;

use super::{Caller, ReadKind};

impl Caller {
    /// The HTML of the email whose first event is `seq`.
    pub async fn email_html(
        &self,
        session: SessionId,
        seq: Seq,
        through: Option<SessionId>,
    ) -> Result<String, Problem> {
        let principal = self.record_permit(session, through, ReadKind::Transcript).await?.reader().principal;
        let before = Seq(seq.0.checked_sub(1).ok_or(Code::NoMessage)?);
        let page = match self.state.sessions().page(principal, session, before, 1).await {
            Err(RequestError::Rejected(Rejection::StaleOwner { .. })) => return Err(Code::NoMessage.into()),
            page => page?,
        };
        let event = page.events.first().filter(|event| event.seq == seq);
        event.and_then(|event| inflate(event.kind.html()?)).ok_or_else(|| Code::NoMessage.into())
    }
}
