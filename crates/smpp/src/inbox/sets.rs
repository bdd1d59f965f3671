//! Groups stored parts into messages, and decodes a message.

use holdfast_channel_adapters::{InboundKind, InboundMessage};

use super::rows::StoredPart;
use crate::{Alphabet, Piece, text};

const MISSING_PART_TEXT: &str = "[…]";

/// The rows of one message, oldest first, including redeliveries. It is never empty.
pub(super) struct PartSet(Vec<StoredPart>);

impl PartSet {
    pub(super) fn oldest(&self) -> &StoredPart {
        &self.0[0]
    }

    pub(super) fn later(&self) -> &[StoredPart] {
        &self.0[1..]
    }

    /// One entry for each part of the message, in order.
    pub(super) fn pieces(&self) -> Vec<Option<&Piece>> {
        (1..=self.oldest().concatenation.total).map(|number| self.piece(number)).collect()
    }

    pub(super) fn is_complete(&self) -> bool {
        self.pieces().iter().all(Option::is_some)
    }

    fn piece(&self, number: u8) -> Option<&Piece> {
        self.0.iter().find(|part| part.concatenation.number == number).map(|part| &part.piece)
    }
}

/// Groups the parts with one sender, reference and total. Senders reuse references, so a part starts the next
/// message if its place is taken by other content, or if it arrived `within_ms` milliseconds or more after
/// the first.
pub(super) fn group(mut parts: Vec<StoredPart>, within_ms: u64) -> Vec<PartSet> {
    parts.sort_by_key(|part| part.key);
    let mut sets: Vec<PartSet> = Vec::new();
    for part in parts {
        let fits = |set: &&mut PartSet| {
            part.key.arrived_at_ms - set.oldest().key.arrived_at_ms < within_ms
                && set.piece(part.concatenation.number).is_none_or(|known| *known == part.piece)
        };
        match sets.last_mut().filter(fits) {
            Some(set) => set.0.push(part),
            None => sets.push(PartSet(vec![part])),
        }
    }
    sets
}

/// Adjacent parts with one data coding are joined before they are decoded.
pub(super) fn decode(pieces: &[Option<&Piece>], alphabet: Alphabet) -> InboundKind {
    let coding = |piece: &Option<&Piece>| piece.map(|piece| piece.data_coding);
    let mut text = String::new();
    for run in pieces.chunk_by(|first, second| coding(first) == coding(second)) {
        let Some(data_coding) = coding(&run[0]) else {
            text.push_str(MISSING_PART_TEXT);
            continue;
        };
        let bytes: Vec<u8> = run.iter().flatten().flat_map(|piece| &piece.bytes).copied().collect();
        match text::decode(&bytes, data_coding, alphabet) {
            Some(decoded) => text.push_str(&decoded),
            None => return InboundKind::Unsupported { kind: format!("data coding {data_coding}") },
        }
    }
    if text.trim().is_empty() {
        return InboundKind::Unsupported { kind: "empty".to_owned() };
    }
    InboundKind::Message(InboundMessage::text(text))
}
