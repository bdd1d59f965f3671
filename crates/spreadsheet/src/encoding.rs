//! Detects a file's encoding, and decodes it as a stream.

use std::io::{self, BufRead, BufReader, Read};

use encoding_rs::{Decoder, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

use crate::SheetError;
use crate::cell::shorten;

/// Bytes that are decoded at once.
const CHUNK_BYTES: usize = 64 << 10;
/// The longest piece of a line that is checked for UTF-8 at once.
const LINE_BYTES: u64 = 16 << 20;
/// Bytes at the start in which zero bytes are counted.
const START_BYTES: u64 = 1 << 10;

/// Files that people mistake for CSV, by their first bytes.
const SIGNATURES: [(&[u8], &str); 9] = [
    (b"PK\x03\x04", "a workbook (.xlsx, .ods or .numbers) or a ZIP archive"),
    (b"\xd0\xcf\x11\xe0", "an Excel workbook (.xls, or .xlsx with a password)"),
    (b"%PDF-", "a PDF document"),
    (b"\x1f\x8b", "a compressed archive"),
    (b"{\\rtf", "a rich text document"),
    (b"<?xml", "an XML document"),
    (b"<html", "a web page"),
    (b"\xff\xfe\0\0", "UTF-32 text"),
    (b"\0\0\xfe\xff", "UTF-32 text"),
];

/// The upper half of code page 850, Excel's "CSV (MS-DOS)" in Western Europe. `encoding_rs` lacks it.
const DOS_850: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
                       └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// A character encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Encoding(Table);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Table {
    Web(&'static encoding_rs::Encoding),
    Dos850,
}

impl Encoding {
    /// The encoding of Rust strings.
    pub const UTF_8: Self = Self(Table::Web(UTF_8));

    /// The encoding with this name or alias.
    pub fn named(name: &str) -> Result<Self, SheetError> {
        if ["ibm850", "cp850"].iter().any(|alias| name.trim().eq_ignore_ascii_case(alias)) {
            return Ok(Self(Table::Dos850));
        }
        let known = encoding_rs::Encoding::for_label_no_replacement(name.as_bytes());
        known.map(|known| Self(Table::Web(known))).ok_or_else(|| SheetError::UnknownEncoding(shorten(name)))
    }

    /// Its name, in lower case.
    #[must_use]
    pub fn name(self) -> String {
        match self.0 {
            Table::Web(encoding) => encoding.name().to_ascii_lowercase(),
            Table::Dos850 => "ibm850".to_owned(),
        }
    }

    /// The encoding of a file's byte order mark, if it has one.
    #[must_use]
    pub fn marked(file: &[u8]) -> Option<Self> {
        encoding_rs::Encoding::for_bom(file).map(|(marked, _)| Self(Table::Web(marked)))
    }

    /// The encoding of a file: that of its byte order mark, else `chosen`, else UTF-16, UTF-8 or Windows-1252,
    /// whichever fits first. Telling the last two apart reads the whole file.
    pub fn detect(mut file: impl Read, chosen: Option<Self>) -> Result<Self, SheetError> {
        let mut start = Vec::new();
        file.by_ref().take(START_BYTES).read_to_end(&mut start)?;
        if let Some((_, what)) = SIGNATURES.iter().find(|(signature, _)| start.starts_with(signature)) {
            return Err(SheetError::NotCsv(what));
        }
        if start.starts_with(b"BEGIN:VCARD") {
            return Err(SheetError::VCard);
        }
        if let Some(known) = Self::marked(&start).or(chosen) {
            return Ok(known);
        }
        let zeros = |parity| start.iter().skip(parity).step_by(2).filter(|byte| **byte == 0).count();
        let is_padded = start.iter().skip_while(|byte| **byte != 0).all(|byte| *byte == 0);
        let encoding = match (zeros(0), zeros(1)) {
            _ if is_padded => narrow(start.as_slice().chain(file))?,
            (even, odd) if odd > 4 * even && odd > start.len() / 32 => UTF_16LE,
            (even, odd) if even > 4 * odd && even > start.len() / 32 => UTF_16BE,
            _ => return Err(SheetError::NotCsv("binary data, or text with zero bytes")),
        };
        Ok(Self(Table::Web(encoding)))
    }

    /// Whether detection falls back to this encoding without evidence for it.
    pub(crate) fn is_fallback(self) -> bool {
        self.0 == Table::Web(WINDOWS_1252)
    }

    /// The source as UTF-8. Invalid bytes become U+FFFD.
    pub fn decode<R: Read>(self, source: R) -> impl Read {
        self.decoder(source)
    }

    pub(crate) fn decoder<R: Read>(self, source: R) -> Decoded<R> {
        let decoder = match self.0 {
            Table::Web(encoding) => Some(encoding.new_decoder_with_bom_removal()),
            Table::Dos850 => None,
        };
        let source = BufReader::with_capacity(CHUNK_BYTES, source);
        Decoded { source, decoder, text: io::Cursor::default(), is_done: false }
    }
}

/// UTF-8, unless most bytes outside ASCII contradict it: one damaged row must not garble all others.
fn narrow(file: impl Read) -> io::Result<&'static encoding_rs::Encoding> {
    let mut file = BufReader::with_capacity(CHUNK_BYTES, file);
    let mut line = Vec::new();
    let mut valid = 0;
    let mut invalid = 0;
    while file.by_ref().take(LINE_BYTES).read_until(b'\n', &mut line)? > 0 {
        for chunk in line.utf8_chunks().filter(|_| !line.is_ascii()) {
            valid += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
            invalid += usize::from(!chunk.invalid().is_empty());
        }
        line.clear();
    }
    Ok(if invalid > valid { WINDOWS_1252 } else { UTF_8 })
}

pub(crate) struct Decoded<R> {
    source: BufReader<R>,
    /// `None` for code page 850.
    decoder: Option<Decoder>,
    text: io::Cursor<String>,
    is_done: bool,
}

impl<R: Read> Decoded<R> {
    fn refill(&mut self) -> io::Result<()> {
        let bytes = self.source.fill_buf()?;
        self.is_done = bytes.is_empty();
        // A byte yields at most three, and the decoder may hold the start of a character.
        let mut text = String::with_capacity(3 * bytes.len() + 16);
        let read = if let Some(decoder) = &mut self.decoder {
            decoder.decode_to_string(bytes, &mut text, self.is_done).1
        } else {
            let upper = |byte: u8| DOS_850.chars().nth(usize::from(byte.checked_sub(0x80)?));
            text.extend(bytes.iter().map(|byte| upper(*byte).unwrap_or(char::from(*byte))));
            bytes.len()
        };
        self.source.consume(read);
        self.text = io::Cursor::new(text);
        Ok(())
    }
}

impl<R: Read> Read for Decoded<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.text.fill_buf()?.is_empty() && !self.is_done {
            self.refill()?;
        }
        self.text.read(buffer)
    }
}
