//! Spreadsheets and Genesys transcripts.

use holdfast::session::{Phase, Session};
use holdfast_records::ucs::{Settings, convert_transcript};
use holdfast_spreadsheet::{Kind, Options, Row, read};

use super::Reader;

pub const READERS: [(&str, Reader); 2] = [("spreadsheets", spreadsheet), ("ucs-transcripts", transcript)];

/// The rows that a preview shows are the rows that an import stores.
fn spreadsheet(bytes: &[u8]) {
    let kind = [Kind::Agents, Kind::Contacts, Kind::Responses][bytes.len() % 3];
    let rows = read(bytes, kind, &Options::default()).map(|sheet| sheet.rows).unwrap_or_default();
    for row in rows.into_iter().filter(Row::is_valid) {
        assert_eq!(Row::new(kind, row.number, row.values.clone()), row);
    }
}

fn transcript(bytes: &[u8]) {
    if let Ok((conversation, _)) = convert_transcript(bytes, &Settings::default()) {
        let mut session = Session::new(conversation.id);
        conversation.events.iter().for_each(|event| session.apply(event));
        assert_eq!(session.phase(), Phase::Stopped);
    }
}
