//! Bounds a workbook before the library loads its strings and styles. The sizes and names that an archive
//! declares can be false, so every part is unpacked and measured.

use std::io::{BufRead, BufReader, Cursor, Read as _};

use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use crate::SheetError;

const UNPACKED_BYTES_MAX: u64 = 64 << 20;
const PARTS_MAX: usize = 10_000;
const SHEETS_MAX: usize = 1_000;
/// Each style and shared string takes many times its size in memory.
const STYLES_MAX: usize = 100_000;
const STRINGS_MAX: usize = 1_000_000;
/// The tag of a number format or font name, which is copied into every style that uses it.
const STYLE_TAG_BYTES_MAX: usize = 1 << 10;
/// The tag of a sheet or its path, which is copied likewise.
const PATH_TAG_BYTES_MAX: usize = 16 << 10;
const DEPTH_MAX: usize = 100_000;

/// What the parts of a workbook contain.
#[derive(Default)]
pub(super) struct Package {
    /// Whether a formula has no stored result, as when a script wrote it.
    pub lacks_formula_results: bool,
    sheets: usize,
    styles: usize,
    strings: usize,
}

pub(super) fn inspect(file: &[u8]) -> Result<Package, SheetError> {
    let mut archive = ZipArchive::new(Cursor::new(file)).map_err(|_| SheetError::UnreadableWorkbook)?;
    check_limit("parts", archive.len(), PARTS_MAX)?;
    let mut package = Package::default();
    let mut left = UNPACKED_BYTES_MAX;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(|_| SheetError::UnreadableWorkbook)?;
        let declared = part.size();
        left = left.checked_sub(declared).ok_or(SheetError::UnpackedTooLarge(UNPACKED_BYTES_MAX))?;
        let mut part = BufReader::new(part.take(declared + 1));
        package.scan(&mut part)?;
        if std::io::copy(&mut part, &mut std::io::sink()).is_err() || part.get_ref().limit() == 0 {
            return Err(SheetError::UnreadableWorkbook);
        }
    }
    Ok(package)
}

fn check_limit(what: &'static str, count: usize, limit: usize) -> Result<(), SheetError> {
    if count > limit { Err(SheetError::WorkbookTooComplex { what, limit }) } else { Ok(()) }
}

impl Package {
    /// Reads a part as far as it is XML, as leniently as the library.
    fn scan(&mut self, part: impl BufRead) -> Result<(), SheetError> {
        let mut xml = quick_xml::Reader::from_reader(part);
        xml.config_mut().check_end_names = false;
        xml.config_mut().expand_empty_elements = true;
        let mut buffer = Vec::new();
        let mut depth = 0_usize;
        let mut is_number = false;
        let mut awaits_result = false;
        loop {
            buffer.clear();
            match xml.read_event_into(&mut buffer) {
                Ok(Event::Start(tag)) => {
                    depth += 1;
                    check_limit("nested elements", depth, DEPTH_MAX)?;
                    self.count_tag(&tag)?;
                    // The result of a cell with a type, such as text, may be empty.
                    if tag.local_name().as_ref() == "c" {
                        (is_number, awaits_result) = (!tag.contains(" t="), false);
                    }
                }
                Ok(Event::Text(_)) => awaits_result = false,
                Ok(Event::End(tag)) => {
                    depth = depth.saturating_sub(1);
                    match tag.local_name().as_ref() {
                        "f" => awaits_result = is_number,
                        "c" => self.lacks_formula_results |= awaits_result,
                        _ => {}
                    }
                }
                Ok(Event::Eof) | Err(_) => return Ok(()),
                Ok(_) => {}
            }
        }
    }

    fn count_tag(&mut self, tag: &BytesStart<'_>) -> Result<(), SheetError> {
        let (what, count, limit) = match tag.local_name().as_ref() {
            "numFmt" | "name" => return check_limit("bytes in a style", tag.len(), STYLE_TAG_BYTES_MAX),
            "Relationship" => return check_limit("bytes in a link", tag.len(), PATH_TAG_BYTES_MAX),
            "sheet" => {
                check_limit("bytes in a sheet's name", tag.len(), PATH_TAG_BYTES_MAX)?;
                ("sheets", &mut self.sheets, SHEETS_MAX)
            }
            "xf" | "font" | "fill" | "border" | "definedName" => {
                ("styles and names", &mut self.styles, STYLES_MAX)
            }
            "si" => ("different texts", &mut self.strings, STRINGS_MAX),
            _ => return Ok(()),
        };
        *count += 1;
        check_limit(what, *count, limit)
    }
}
