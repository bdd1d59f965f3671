//! Files that operators import.

use std::io::{Cursor, Write as _};

use holdfast_domain::session::{Phase, Session};
use holdfast_import_export::ucs::{Settings, convert_transcript};
use holdfast_spreadsheet::{Kind, Options, Row, read};

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 6] = [
    ("spreadsheets", spreadsheet),
    ("ucs-transcripts", transcript),
    ("workbooks", |bytes| check_rows(&workbook(bytes), Kind::Contacts)),
    ("archive-entries", holdfast_import_export::archive::fuzzed::fuzz_entry),
    ("erasure-exports", |bytes| drop(holdfast_privacy::export_file::read(&String::from_utf8_lossy(bytes)))),
    ("replay-files", |bytes| {
        drop(holdfast_dry_run::replay::spreadsheet::read(&String::from_utf8_lossy(bytes), None))
    }),
];

/// The parts of a workbook, except its sheet.
const WORKBOOK_PARTS: [(&str, &str); 5] = [
    (
        "_rels/.rels",
        r#"<Relationships><Relationship Id="w" Target="xl/workbook.xml"
        Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument"/>
        </Relationships>"#,
    ),
    (
        "xl/_rels/workbook.xml.rels",
        r#"<Relationships><Relationship Id="s" Target="worksheets/sheet1.xml"
        Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet"/>
        </Relationships>"#,
    ),
    (
        "xl/workbook.xml",
        r#"<workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
        <sheets><sheet name="A" sheetId="1" r:id="s"/></sheets></workbook>"#,
    ),
    ("xl/sharedStrings.xml", "<sst><si><t>email</t></si></sst>"),
    ("xl/styles.xml", r#"<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>"#),
];

/// An `.xlsx` file around the XML of a sheet. A mutated file would only fail its checksums.
pub fn workbook(sheet: &[u8]) -> Vec<u8> {
    let sheet = [b"<worksheet>", sheet, b"</worksheet>"].concat();
    let parts = WORKBOOK_PARTS.iter().map(|(name, text)| (*name, text.as_bytes()));
    let options = zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    let mut file = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in parts.chain([("xl/worksheets/sheet1.xml", &sheet[..])]) {
        file.start_file(name, options).expect("a new name");
        file.write_all(content).expect("memory is writable");
    }
    file.finish().expect("memory is writable").into_inner()
}

fn spreadsheet(bytes: &[u8]) {
    check_rows(bytes, [Kind::Agents, Kind::Contacts, Kind::Responses][bytes.len() % 3]);
}

/// The rows that a preview shows are the rows that an import stores.
fn check_rows(bytes: &[u8], kind: Kind) {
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
