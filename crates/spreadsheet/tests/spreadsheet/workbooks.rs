//! Workbooks from two independent writers (see `workbooks/write.py`), and oversized ones.

use std::io::{Cursor, Write as _};

use holdfast_spreadsheet::{Kind, Options, read, read_sheet};
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

use super::{describe_rows, sheet};

const OPENPYXL: &[u8] = include_bytes!("../workbooks/openpyxl.xlsx");
const XLSXWRITER: &[u8] = include_bytes!("../workbooks/xlsxwriter.xlsx");
const FORMULA: &[u8] = include_bytes!("../workbooks/formula.xlsx");

fn with_part(file: &[u8], name: &str, xml: &str) -> Vec<u8> {
    let mut old = ZipArchive::new(Cursor::new(file)).expect("an archive");
    let replaced = old.index_for_name(name);
    let mut new = ZipWriter::new(Cursor::new(Vec::new()));
    for index in (0..old.len()).filter(|index| Some(*index) != replaced) {
        new.raw_copy_file(old.by_index(index).expect("a part")).expect("copied");
    }
    new.start_file(name, SimpleFileOptions::default()).expect("started");
    new.write_all(xml.as_bytes()).expect("written");
    new.finish().expect("finished").into_inner()
}

/// A sheet with the header `customer` in A1, and these cells.
fn with_cells(cells: &str) -> Vec<u8> {
    let header = "<c r='A1' t='inlineStr'><is><t>customer</t></is></c>";
    let xml = format!(
        "<worksheet><dimension ref='A1:XFD1048576'/><sheetData>{header}{cells}</sheetData></worksheet>"
    );
    with_part(FORMULA, "xl/worksheets/sheet1.xml", &xml)
}

#[track_caller]
fn assert_rejected(file: &[u8], expected: &str) {
    let error = read(file, Kind::Contacts, &Options::default()).expect_err("it is rejected").to_string();
    assert!(error.contains(expected), "{error}");
}

#[test]
fn the_fitting_visible_sheet_is_read_with_its_number_formats() {
    for file in [OPENPYXL, XLSXWRITER] {
        let contacts = sheet(Kind::Contacts, file);
        assert_eq!(
            describe_rows(&contacts),
            [
                "attribute.since=2024-02-29|customer=00007|mobile=+491713920001|name=Zoë \"Z\" Groß",
                "attribute.since=0.3|customer=20577|email=ben@example.com ::: roth@example.org|\
                 mobile=491713920002|name=Ben Roth",
            ]
        );
        assert_eq!((contacts.header_row, contacts.rows[1].number, &*contacts.columns[0].letter), (3, 6, "B"));
        assert_eq!(contacts.warning, None);
        assert_eq!(describe_rows(&sheet(Kind::Responses, file)), ["name=bye|text=Thanks,\nand <goodbye>"]);
        let named = |name| read_sheet(file, Kind::Contacts, &Options::default(), Some(name));
        assert_eq!(
            describe_rows(&named("damaged").unwrap()),
            ["customer=1.23456789012346E+17", "customer=K-004-2"]
        );
        assert!(named("Other").unwrap_err().to_string().contains("one of Empty, Our team, Customers"));
    }
}

#[test]
fn a_formula_gives_its_result_or_a_warning() {
    assert!(sheet(Kind::Contacts, FORMULA).warning.unwrap().contains("formulas without results"));
    let saved =
        sheet(Kind::Contacts, with_cells("<c r='A2'><f>1+1</f><v>2</v></c><c r='A3' t='e'><v>#N/A</v></c>"));
    assert_eq!(describe_rows(&saved), ["customer=2", "FormulaError"]);
    assert_eq!(saved.warning, None);
}

#[test]
fn sparse_sheets_are_bounded() {
    let cell = |place: &str| format!("<c r='{place}'><v>7</v></c>");
    let distant = sheet(Kind::Contacts, with_cells(&(cell("A100000") + "<c r='XFD1048576'/>")));
    assert_eq!(distant.rows[0].number, 100_000);
    assert_rejected(&with_cells(&cell("XFD1048576")), "row 1048576 has more than 1000 columns");
    let wide: String = (2..17_000).map(|row| cell(&format!("ALL{row}"))).collect();
    assert_rejected(&with_cells(&wide), "more than 16 MiB of text and empty cells");
    assert_rejected(&with_cells(&(cell("A3") + &cell("A2"))), "damaged");
}

#[test]
fn copies_of_strings_and_styles_are_bounded() {
    let strings = format!("<sst><si><t>{}</t></si></sst>", "a".repeat(100_000));
    let cells = with_cells(&"<c t='s'><v>0</v></c>".repeat(500));
    assert_rejected(&with_part(&cells, "xl/sharedStrings.xml", &strings), "more than 16 MiB");
    assert_rejected(&with_part(FORMULA, "xl/styles.xml", &"<xf/>".repeat(100_001)), "100000 styles");
    let format = format!("<numFmt numFmtId='164' formatCode='{}'/>", "0".repeat(2_000));
    assert_rejected(&with_part(FORMULA, "xl/styles.xml", &format), "1024 bytes in a style");
}

#[test]
fn the_unpacked_size_is_limited_and_verified() {
    let mut file = with_cells(&" ".repeat(100_000));
    // The size of the last part, in the central directory.
    let at = file.windows(4).rposition(|bytes| bytes == b"PK\x01\x02").unwrap() + 24;
    for (declared, expected) in [(65_u32 << 20, "larger than 64 MiB when unpacked"), (100, "damaged")] {
        file[at..at + 4].copy_from_slice(&declared.to_le_bytes());
        assert_rejected(&file, expected);
    }
}
