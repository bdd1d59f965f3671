//! Finds a redacted text in the forwards of its conversation, and in the emails of other conversations that
//! quote it.

use holdfast_conversation::session::email::SUBJECT;
use holdfast_conversation::session::redaction::{QuoteFinder, RANGES_MAX, TEXT};
use holdfast_outbound::json::errors::Problem;

use super::thread::{MATCHES_MAX, Match};
use super::{Redactor, Selection};
use crate::staff::admin::unavailable;

/// The other fields describe the recipient.
fn may_quote(field: &str) -> bool {
    field == TEXT || field == "name" || field.strip_prefix("data.") == Some(SUBJECT)
}

impl Redactor<'_> {
    /// The fields that quote what is selected in another conversation. Outside a forward, only the texts of
    /// emails count. A legal hold keeps them.
    pub(super) async fn find_quotes(
        &self,
        selection: &Selection,
        is_forward: bool,
    ) -> Result<Vec<Match>, Problem> {
        let mut matches = Vec::new();
        if self.permit.is_held(self.shared).await? {
            return Ok(matches);
        }
        let finder = QuoteFinder::new(&selection.event, &selection.fields, &selection.ranges);
        let scan = self.permit.scan().await?;
        let visits = scan.for_each(|event| {
            let is_email = QuoteFinder::email_text(event).is_some();
            let counts = |field: &str| if is_forward { may_quote(field) } else { is_email && field == TEXT };
            for (field, text) in event.what.text_fields().into_iter().filter(|(field, _)| counts(field)) {
                for ranges in finder.find(&text).chunks(RANGES_MAX).take(MATCHES_MAX - matches.len()) {
                    matches.push(Match { seq: event.seq, field: field.clone(), ranges: ranges.to_vec() });
                }
            }
        });
        visits.await.map_err(unavailable)?;
        Ok(matches)
    }
}
