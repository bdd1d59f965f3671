//! Recovers the values that a conversation gave to its contact.

use holdfast_domain::contact::SessionFacts;
use holdfast_domain::contact::provenance::SuppliedValues;
use holdfast_domain::session::event::Event;
use holdfast_domain::session::{Head, Session};
use holdfast_store::contacts::ContactReader;

use super::{JournalSource, SourceError};

/// A conversation with the values that it supplied. Below level 4, only its journal has the nickname, the channel
/// address and identifiers from userdata.
pub async fn read_supplied_facts(
    source: &dyn JournalSource,
    reader: &ContactReader,
    head: &Head,
) -> Result<SessionFacts, SourceError> {
    let recorded = reader.session_facts(head);
    let Some(link) = reader.link(head.id).await? else { return Ok(recorded) };
    if let Some(SuppliedValues { identifiers, name }) = link.supplied_values {
        return Ok(SessionFacts { identifiers, name, ..recorded });
    }
    match source.scan(head.id).await {
        Ok(Some(scan)) => {
            let mut session = Session::new(head.id);
            scan.for_each(|event| apply_until_linked(&mut session, event)).await?;
            Ok(session.identify_request(&source.center()).conversation)
        }
        Ok(None) | Err(SourceError::Unreadable(_)) => Ok(recorded),
        Err(error @ SourceError::Unavailable(_)) => Err(error),
    }
}

/// The customer may later change their nickname and userdata, or leave.
fn apply_until_linked(session: &mut Session, event: &Event) {
    if !session.is_linked() {
        session.apply(event);
    }
}
