//! Finds a redacted text in the forwards of its conversation, and in the emails of other conversations that
//! quote it.

use std::sync::Arc;

use holdfast_api_types::errors::Problem;
use holdfast_base::types::SessionId;
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::redaction::{QuoteFinder, RANGES_MAX, TEXT_FIELD, is_subject_field};

use super::thread::{MATCHES_MAX, Match};
use super::{Redactor, Selection};
use crate::policy::files::{SharedFileInfo, remove_copies};
use crate::policy::{ApiState, RedactPermit};
use crate::routes::admin::unavailable;

/// The other fields describe the recipient.
fn may_quote(field: &str) -> bool {
    field == TEXT_FIELD || field == "name" || is_subject_field(field)
}

/// Removes the messages and files that the customer has unsent from the forwards of their conversation.
pub(crate) async fn remove_retracted_copies(state: &ApiState, session: SessionId) -> Result<(), Problem> {
    let Some(router) = state.node_router.get() else { return Ok(()) };
    for permit in &RedactPermit::forwards_of(state, session).await? {
        let forward = Redactor { state, permit };
        let journal = router.journals().session_journal(session).await.map_err(unavailable)?;
        let (events, mut amendments) =
            (journal.map(|it| it.events).unwrap_or_default(), Amendments::default());
        events.iter().for_each(|event| amendments.collect(event));
        for event in events.into_iter().filter(|event| amendments.apply(event).is_none()).map(Arc::new) {
            if let Some(file) = SharedFileInfo::from_event(&event) {
                remove_copies(state, session, &file).await?;
            }
            let selection = Selection { fields: event.kind.text_fields(), event, ranges: Vec::new() };
            for quote in forward.find_quotes(&selection, true).await? {
                forward
                    .apply_and_log(&forward.reread_selection(&quote).await?, &state.random_id(), &[])
                    .await?;
            }
        }
    }
    Ok(())
}

impl Redactor<'_> {
    /// The fields that quote what is selected in another conversation. Outside a forward, the text of a
    /// chat message does not count. A legal hold keeps them.
    pub(super) async fn find_quotes(
        &self,
        selection: &Selection,
        is_forward: bool,
    ) -> Result<Vec<Match>, Problem> {
        let mut matches = Vec::new();
        if self.permit.is_on_hold(self.state).await? {
            return Ok(matches);
        }
        let finder = selection.quote_finder();
        let scan = self.permit.scan().await?;
        let visits = scan.for_each(|event| {
            let is_email = QuoteFinder::email_text(event).is_some();
            let is_eligible =
                |field: &str| may_quote(field) && (is_forward || is_email || field != TEXT_FIELD);
            for (field, text) in event.kind.text_fields().into_iter().filter(|(field, _)| is_eligible(field))
            {
                for ranges in finder.find(&text).chunks(RANGES_MAX).take(MATCHES_MAX - matches.len()) {
                    matches.push(Match { seq: event.seq, field: field.clone(), ranges: ranges.to_vec() });
                }
            }
        });
        visits.await.map_err(unavailable)?;
        Ok(matches)
    }
}
