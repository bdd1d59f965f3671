//! Exports a large conversation on pages of its own. It is one entry if it fits, which earlier releases can
//! import too, and otherwise one piece for each part of its record.

use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_store::reading::{Proof, proof};

use super::Found;
use crate::api::ExportPage;
use crate::archive::Filter;
use crate::body::{JournalBody, Piece};
use crate::entry::{ENTRY_BYTES, Entry, Kind};
use crate::server::stored::{self, Part};
use crate::server::{Records, RecordsError};

/// The largest record that is read concurrently with others.
pub(super) const CONCURRENT_BYTES: usize = 1 << 20;

/// Where the export of a large conversation continues.
#[derive(Clone, Copy)]
pub(super) struct Continuation {
    pub session: SessionId,
    pub started: Time,
    /// The next piece; 0 until the conversation is known to need pieces.
    pub piece: u32,
}

impl Continuation {
    /// `walk` is the cursor that follows the conversation; empty if nothing does.
    pub(super) fn cursor(self, walk: &str) -> String {
        format!("{walk}.{}.{}.{}", self.session, self.started.0, self.piece)
    }

    /// Parses what follows `walk` and its dot.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (session, rest) = text.split_once('.')?;
        let (started, piece) = rest.split_once('.')?;
        let session = SessionId::parse(session)?;
        let started = Time(started.parse().ok()?);
        Some(Self { session, started, piece: piece.parse().ok()? })
    }
}

impl Records {
    pub(super) async fn export_large(
        &self,
        walk: &str,
        at: Continuation,
    ) -> Result<ExportPage, RecordsError> {
        let Continuation { session, started, piece } = at;
        let (found, is_finished) = if piece == 0 {
            match self.export_conversation(session, started, &Filter::default(), ENTRY_BYTES).await? {
                Found::Entry(entry, _) if entry.data.len() > ENTRY_BYTES => (Found::Nothing, false),
                Found::Large(_) => (Found::Nothing, false),
                found => (found, true),
            }
        } else if let Some((entry, is_last)) = self.export_piece(session, piece).await? {
            (Found::Entry(entry, started), is_last)
        } else {
            let why = "it is damaged, or was erased during the export; repeat the export";
            (Found::Problem(format!("conversation {session}: {why}")), true)
        };
        let next =
            if is_finished { walk.to_owned() } else { Continuation { piece: piece + 1, ..at }.cursor(walk) };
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
        let Some(Proof::Record(record)) = proof(rows, &JournalId::Session(session)).await? else {
            return Ok(None);
        };
        let Some(Part { body, .. }) = stored::part(rows, session, number).await? else { return Ok(None) };
        if number < record.parts {
            return Ok(Some((Entry::new(Kind::Conversation, session, &body), false)));
        }
        let (head, link) = self.router.contacts().stored_head_and_link(session).await?;
        let Some((head, outline)) = head.zip(stored::outline(rows, session, record.parts).await?) else {
            return Ok(None);
        };
        let piece = Some(Piece { number, first: body.first(), is_last: true });
        Ok(Some((self.final_entry(JournalBody { link, piece, ..body }, &outline, &head).await?, true)))
    }
}
