//! Imports a conversation that comes in pieces. Each piece is stored as one part. With the last one, the node
//! replays all parts from the store, and only then completes the record (protocol rule M5).

use bytes::Bytes;
use holdfast_base::types::SessionId;
use holdfast_domain::session::{Head, RecordState};
use holdfast_domain::stored::encode_head;
use holdfast_shard_api::background::import::{RecordEnd, RecordImport, add_to_checksum};
use holdfast_store::journal::record::{PART_BYTES_MAX, encode_part};
use holdfast_store::reading::{self, EndProof};

use super::conversations::{OTHER_EVENTS_DETAIL, UNREADABLE_DETAIL};
use super::{BatchImport, EntryError, IN_USE_DETAIL, ImportResult, rejected};
use crate::ImportedRecord;
use crate::api::{EntryResult, Outcome};
use crate::body::{JournalBody, Piece};
use crate::conversation::Replay;
use crate::server::stored;

const MISSING_PIECE_DETAIL: &str = "an earlier piece of it is missing";

impl BatchImport<'_> {
    /// `conversation` holds the piece's events. After the last piece, it is the outline of the stored record.
    pub(super) async fn import_piece(
        &self,
        body: &JournalBody,
        piece: Piece,
        conversation: &mut ImportedRecord,
    ) -> ImportResult {
        let bytes: usize = body.events.iter().map(|event| event.bytes.len()).sum();
        if piece.number == 0 || !(1..=PART_BYTES_MAX).contains(&bytes) {
            return Err(rejected("a piece must be numbered from 1, and hold up to 1 MiB of events"));
        }
        let rows = &*self.records.rows;
        let session = conversation.id;
        let parts = match reading::end_proof(rows, &body.id).await? {
            None => return self.add_piece(body, piece, conversation).await,
            Some(EndProof::Erased(_)) => return Ok(Outcome::Erased.into()),
            Some(EndProof::Record(record)) => record.part_count,
        };
        let part = stored::part(rows, session, piece.number).await?;
        let part = part.filter(|part| {
            part.body.first_seq() == piece.first_seq && (piece.is_last || piece.number < parts)
        });
        let Some(part) = part else { return Ok(Outcome::Conflict.with_detail(OTHER_EVENTS_DETAIL)) };
        let result = self.reconcile(conversation, part.decoded).await?;
        if piece.is_last {
            let Some(outline) = stored::read_outline(rows, session, parts).await? else {
                return Ok(Outcome::Conflict.with_detail(UNREADABLE_DETAIL));
            };
            *conversation = outline;
        }
        Ok(result)
    }

    async fn add_piece(
        &self,
        body: &JournalBody,
        piece: Piece,
        conversation: &mut ImportedRecord,
    ) -> ImportResult {
        if !reading::heads(&*self.records.rows, &body.id).await?.epoch_starts.is_empty() {
            return Ok(Outcome::Conflict.with_detail(IN_USE_DETAIL));
        }
        let ((events, masked), mut head) = match piece.number {
            1 => (self.adapt_to_config(body, conversation)?, Some(self.provisional_head(conversation)?)),
            _ if self.options.dry_run => return Ok(Outcome::Added.into()),
            _ => {
                let service = self.service_before(conversation.id, piece).await?;
                (self.mask(&service, body, conversation)?, None)
            }
        };
        let added = EntryResult { masked, ..Outcome::Added.into() };
        if self.options.dry_run {
            return Ok(added);
        }
        let numbered: Vec<_> = conversation.events.iter().map(|event| event.seq).zip(events).collect();
        let mut end = None;
        if piece.is_last {
            (head, end) = Some(self.replay_pieces(piece, conversation).await?).unzip();
        }
        let value = Bytes::from(encode_part(&numbered));
        let head = head.map(|head| encode_head(&head).into());
        let request = RecordImport { journal: body.id.clone(), part: piece.number, value, head, end };
        Ok(self.store_record(vec![request]).await?.unwrap_or(added))
    }

    /// The head after the first piece. It counts as closed, so that retention removes an abandoned import.
    fn provisional_head(&self, first: &ImportedRecord) -> Result<Head, EntryError> {
        let mut replay = Replay::new(first.id);
        replay.apply(&first.events).map_err(rejected)?;
        let head = self.head_of(&replay.session)?;
        Ok(Head { state: RecordState::Closed, closed_at: Some(head.last_event_at), ..head })
    }

    /// The conversation's service, if the stored parts end just before this piece.
    async fn service_before(&self, session: SessionId, piece: Piece) -> Result<String, EntryError> {
        let previous = stored::part(&*self.records.rows, session, piece.number - 1).await?;
        let next = previous.and_then(|part| Some(part.decoded.events.last()?.seq.next()));
        let head = self.records.router.contacts().head(session).await?;
        head.filter(|_| next == Some(piece.first_seq))
            .map(|head| head.service)
            .ok_or_else(|| rejected(MISSING_PIECE_DETAIL))
    }

    /// Replays the stored parts and then the last piece, which is replaced by the outline of them all.
    async fn replay_pieces(
        &self,
        piece: Piece,
        conversation: &mut ImportedRecord,
    ) -> Result<(Head, RecordEnd), EntryError> {
        let id = conversation.id;
        let last = std::mem::take(&mut conversation.events);
        let mut replay = Replay::new(id);
        let mut earlier_checksum = 0;
        for number in 1..piece.number {
            let part = stored::part(&*self.records.rows, id, number)
                .await?
                .ok_or_else(|| rejected(MISSING_PIECE_DETAIL))?;
            earlier_checksum = add_to_checksum(earlier_checksum, &part.value);
            replay.apply(&part.decoded.events).map_err(rejected)?;
            conversation.extend_outline(part.decoded.events);
        }
        replay.apply(&last).map_err(rejected)?;
        conversation.extend_outline(last);
        let (session, state) = replay.finish().map_err(rejected)?;
        Ok((
            self.head_of(&session)?,
            RecordEnd { last_seq: session.seq(), state: state.into(), earlier_checksum },
        ))
    }
}
