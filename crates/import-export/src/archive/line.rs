//! One line of an archive: a part of an entry, with a checksum of the line's other bytes.

use std::borrow::Cow;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use sha2::{Digest as _, Sha256};

use super::hex;
use crate::entry::{Entry, Kind};

pub(super) const LINE_BYTES_MAX: usize = 4 << 20;
/// The bytes of data in one line, and the bytes of readable content after which a line is full.
pub(super) const PART_BYTES: usize = 1 << 20;

const CHECKSUM_KEY: &str = r#","checksum":""#;
const CHECKSUM_DIGITS: usize = 64;

pub(super) type Checksum = [u8; 32];

/// What an import reads of a line.
#[derive(Deserialize)]
struct LineFields<'a> {
    kind: Kind,
    id: String,
    part: u32,
    last: bool,
    #[serde(borrow)]
    data: Cow<'a, str>,
}

#[derive(Clone, Copy)]
pub(super) struct PartPosition {
    /// Counted from 1.
    pub number: u32,
    pub is_last: bool,
}

/// The line for `data`, with its line ending. `content` holds JSON values, separated by commas.
pub(super) fn format(entry: &Entry, part: PartPosition, content: &str, data: &[u8]) -> (String, Checksum) {
    let kind = serde_json::json!(entry.kind);
    let id = serde_json::json!(entry.id);
    let PartPosition { number, is_last } = part;
    let mut line = format!(
        r#"{{"kind":{kind},"id":{id},"part":{number},"last":{is_last},"content":[{content}],"data":""#
    );
    STANDARD.encode_string(data, &mut line);
    line.push('"');
    let checksum: Checksum = Sha256::digest(&line).into();
    line.extend([CHECKSUM_KEY, &hex(&checksum), "\"}\n"]);
    (line, checksum)
}

/// Parses a line without its ending. The entry has only this part's data.
pub(super) fn parse(line: &[u8]) -> Result<(Entry, PartPosition, Checksum), String> {
    let split = line.strip_suffix(b"\"}").and_then(|rest| rest.split_last_chunk::<CHECKSUM_DIGITS>());
    let split = split.and_then(|(rest, stated)| Some((rest.strip_suffix(CHECKSUM_KEY.as_bytes())?, stated)));
    let (covered, stated) =
        split.ok_or("the line does not end with a checksum; it is cut off or reformatted")?;
    let checksum: Checksum = Sha256::digest(covered).into();
    if hex(&checksum).as_bytes() != stated {
        return Err("the line does not match its checksum; it was damaged, edited or re-encoded".to_owned());
    }
    let LineFields { kind, id, part, last, data } =
        serde_json::from_slice(line).map_err(|error| format!("the line is not an entry: {error}"))?;
    let data = STANDARD.decode(&*data).map_err(|_| "the line's data must be Base64")?;
    Ok((Entry { kind, id, data }, PartPosition { number: part, is_last: last }, checksum))
}
