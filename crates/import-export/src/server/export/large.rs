//! Exports a large conversation on pages of its own. It is one entry if it fits, which earlier releases can
//! import too, and otherwise one piece for each part of its record.

use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_store::reading::{EndProof, end_proof};

use super::Candidate;
use crate::api::ExportPage;
use crate::archive::Filter;
use crate::body::{JournalBody, Piece};
use crate::entry::{ENTRY_BYTES_MAX, Entry, Kind};
use crate::server::stored::{self, RecordPart};
use crate::server::{RecordsError, RecordsService};

pub(super) const CONCURRENT_RECORD_BYTES_MAX: usize = 1 << 20;

/// Where the export of a large conversation continues.
#[derive(Clone, Copy)]
pub(super) struct Continuation {
    pub session: SessionId,
    pub started: Time,
    /// The next piece; 0 until the conversation is known to need pieces.
    pub next_piece: u32,
}

impl Continuation {
    /// `walk_cursor` is the cursor that follows the conversation; empty if nothing does.
    pub(super) fn cursor(self, walk_cursor: &str) -> String {
        format!("{walk_cursor}.{}.{}.{}", self.session, self.started.0, self.next_piece)
    }

    /// Parses what follows `walk_cursor` and its dot.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (session, rest) = text.split_once('.')?;
        let (started, piece) = rest.split_once('.')?;
        let session = SessionId::parse(session)?;
        let started = Time(started.parse().ok()?);
        Some(Self { session, started, next_piece: piece.parse().ok()? })
    }
}

impl RecordsService {
    pub(super) async fn export_large(
        &self,
        walk_cursor: &str,
        continuation: Continuation,
    ) -> Result<ExportPage, RecordsError> {
        let Continuation { session, started, next_piece: piece } = continuation;
        let (found, is_finished) = if piece == 0 {
            match self.export_conversation(session, started, &Filter::default(), ENTRY_BYTES_MAX).await? {
                Candidate::Entry(entry, _) if entry.data.len() > ENTRY_BYTES_MAX => {
                    (Candidate::Skipped, false)
                }
                Candidate::Large(_) => (Candidate::Skipped, false),
                found => (found, true),
            }
        } else if let Some((entry, is_last)) = self.export_piece(session, piece).await? {
            (Candidate::Entry(entry, started), is_last)
        } else {
            let reason = "it is damaged, or was erased during the export; repeat the export";
            (Candidate::Problem(format!("conversation {session}: {reason}")), true)
        };
        let next = if is_finished {
            walk_cursor.to_owned()
        } else {
            Continuation { next_piece: piece + 1, ..continuation }.cursor(walk_cursor)
        };
        let mut page =
            ExportPage { cursor: Some(next).filter(|next| !next.is_empty()), ..ExportPage::default() };
        page.push(found);
        Ok(page)
    }

    /// A piece, and whether it is the last; `None` if the record is damaged or gone.
    async fn export_piece(
        &self,
        session: SessionId,
        number: u32,
    ) -> Result<Option<(Entry, bool)>, RecordsError> {
        let rows = &*self.rows;
        let Some(EndProof::Record(record)) = end_proof(rows, &JournalId::Session(session)).await? else {
            return Ok(None);
        };
        let Some(RecordPart { body, .. }) = stored::part(rows, session, number).await? else {
            return Ok(None);
        };
        if number < record.part_count {
            return Ok(Some((Entry::new(Kind::Conversation, session, &body), false)));
        }
        let (head, link) = self.router.contacts().stored_head_and_link(session).await?;
        let Some((head, outline)) = head.zip(stored::read_outline(rows, session, record.part_count).await?)
        else {
            return Ok(None);
        };
        let piece = Some(Piece { number, first_seq: body.first_seq(), is_last: true });
        Ok(Some((self.final_entry(JournalBody { link, piece, ..body }, &outline, &head).await?, true)))
    }
}
