//! Builds the redacted rows of a record, when it is first stored and when it is rewritten.

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_domain::session::event::{Event, HtmlOmitted, MessageRedacted};
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::stored;
use holdfast_shard_api::{RequestError, StaffRouter};
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::record::{RecordHead, rewrite_part};
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows};

use crate::reading::record_part;
use crate::records::erase_attribute_rows;

/// The bytes of event `seq` in a record.
#[must_use]
pub fn recorded_body(redactions: &Redactions, seq: Seq, body: Bytes) -> Bytes {
    // An event was decoded when it was redacted, and every later release decodes it too.
    let event = (!redactions.is_empty()).then(|| stored::decode_event(seq, &body).ok()).flatten();
    let Some(mut event) = event.filter(|event| redactions.may_affect(event)) else { return body };
    redactions.apply(&mut event);
    let mut redacted = Vec::with_capacity(body.len());
    stored::encode_event(&event, &mut redacted);
    redacted.into()
}

/// The write of the part that holds event `seq`; `None` if the record has no such event. The part is written
/// even if it is unchanged, because an earlier attempt may have reached only one replica.
///
/// # Errors
/// If the store does not respond or lacks a part.
pub async fn rewritten_part(
    rows: &dyn Rows,
    id: &JournalId,
    head: &RecordHead,
    redactions: &Redactions,
    seq: Seq,
    stamp: i64,
) -> Result<Option<Mutation>, ReadError> {
    for part in 1..=head.part_count {
        let events = record_part(rows, id, part).await?;
        if events.iter().any(|(own, _)| *own == seq) {
            let events =
                events.into_iter().map(|(own, body)| (own, recorded_body(redactions, own, body.into())));
            return Ok(Some(rewrite_part(id, part, &events.collect::<Vec<_>>(), stamp)));
        }
    }
    Ok(None)
}

/// The writes of the other parts, in which the redaction of event `seq` removes HTML. They too are written
/// even if an earlier attempt has removed it.
///
/// # Errors
/// If the store does not respond or lacks a part.
pub async fn parts_without_html(
    rows: &dyn Rows,
    id: &JournalId,
    head: &RecordHead,
    redactions: &Redactions,
    seq: Seq,
    stamp: i64,
) -> Result<Vec<Mutation>, ReadError> {
    let had_html = |event: Event| {
        let envelope = event.kind.envelope();
        envelope.is_some_and(|it| it.html.is_some() || it.html_omitted == Some(HtmlOmitted::Redacted))
    };
    let mut writes = Vec::new();
    for part in 1..=head.part_count {
        let events = record_part(rows, id, part).await?;
        if events.iter().all(|(own, _)| *own != seq)
            && events.iter().any(|(own, body)| stored::decode_event(*own, body).is_ok_and(had_html))
        {
            let events =
                events.into_iter().map(|(own, body)| (own, recorded_body(redactions, own, body.into())));
            writes.push(rewrite_part(id, part, &events.collect::<Vec<_>>(), stamp));
        }
    }
    Ok(writes)
}

/// Deletes the rows that list a conversation under an attribute which is about to be redacted. An erasure could
/// not find them afterward.
///
/// # Errors
/// The store does not respond.
pub async fn unlist_redacted(
    router: &dyn StaffRouter,
    session: SessionId,
    redaction: &MessageRedacted,
) -> Result<(), RequestError> {
    let Some(redacted) = redaction.state_fields.iter().find_map(|name| name.strip_prefix("contact.")) else {
        return Ok(());
    };
    let head = router.contacts().head(session).await.map_err(|_| RequestError::Unknown)?;
    let mut head = head.ok_or(RequestError::Unknown)?;
    head.contact_attributes.retain(|key, _| key == redacted);
    let rows = router.journals().rows();
    let hasher = Hasher::new(&router.secret());
    let mutations = erase_attribute_rows(&*rows, &head, &hasher).await.map_err(|_| RequestError::Unknown)?;
    rows.write(Batch { mutations }).await.map_err(|_| RequestError::Unknown)
}
