//! The format of a log segment: consecutive frames, followed by zeros.
//!
//! A frame is `len u32 | crc32 u32 | number u64 | body`, little-endian. The checksum covers the other three
//! fields. The body is a version byte and one commit's operations, encoded with postcard. Frame numbers are
//! consecutive across segments, which exposes a stale frame or a missing segment.

use super::Op;

/// The size of a frame's header.
pub const HEADER_BYTES: usize = 16;

const FORMAT_VERSION: u8 = 1;

/// The result of decoding at one offset of a segment.
#[derive(Debug, PartialEq, Eq)]
pub enum Decoded {
    Frame {
        ops: Vec<Op>,
        /// Its length with the header.
        bytes: usize,
    },
    /// Nothing was ever written here.
    End,
    Invalid(&'static str),
}

/// The bytes of frame `number`.
pub fn encode(number: u64, ops: &[Op]) -> std::io::Result<Vec<u8>> {
    let mut frame = vec![0; HEADER_BYTES];
    frame.push(FORMAT_VERSION);
    postcard::to_extend(ops, &mut frame).map_err(std::io::Error::other)?;
    finish(frame, number)
}

fn finish(mut frame: Vec<u8>, number: u64) -> std::io::Result<Vec<u8>> {
    let len = u32::try_from(frame.len() - HEADER_BYTES).map_err(std::io::Error::other)?;
    frame[0..4].copy_from_slice(&len.to_le_bytes());
    frame[8..16].copy_from_slice(&number.to_le_bytes());
    let crc = checksum(&frame);
    frame[4..8].copy_from_slice(&crc.to_le_bytes());
    Ok(frame)
}

fn checksum(frame: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&frame[0..4]);
    hasher.update(&frame[8..]);
    hasher.finalize()
}

/// Decodes the frame at the start of `bytes`. `previous_number` is the previous frame's number, if there is
/// one.
pub fn decode(bytes: &[u8], previous_number: Option<u64>) -> Decoded {
    let Some(header) = bytes.get(..HEADER_BYTES) else {
        return if bytes.iter().all(|byte| *byte == 0) {
            Decoded::End
        } else {
            Decoded::Invalid("a torn header")
        };
    };
    if header.iter().all(|byte| *byte == 0) {
        return Decoded::End;
    }
    let Some(frame) = complete_frame(bytes) else {
        return Decoded::Invalid("a frame that is longer than the file");
    };
    if checksum(frame).to_le_bytes() != frame[4..8] {
        return Decoded::Invalid("a wrong checksum");
    }
    if previous_number.is_some_and(|previous_number| frame_number(frame) != previous_number + 1) {
        return Decoded::Invalid("an out-of-order frame");
    }
    match frame[HEADER_BYTES..].split_first().map(|(version, body)| (*version, postcard::from_bytes(body))) {
        Some((FORMAT_VERSION, Ok(ops))) => Decoded::Frame { ops, bytes: frame.len() },
        _ => Decoded::Invalid("a format that this release does not support"),
    }
}

/// The number of a frame.
pub fn frame_number(frame: &[u8]) -> u64 {
    frame.get(8..HEADER_BYTES).and_then(|bytes| bytes.try_into().ok()).map_or(0, u64::from_le_bytes)
}

fn complete_frame(bytes: &[u8]) -> Option<&[u8]> {
    let len = u32::from_le_bytes(bytes.get(..4)?.try_into().ok()?);
    bytes.get(..HEADER_BYTES + usize::try_from(len).ok()?).filter(|frame| frame.len() > HEADER_BYTES)
}

/// Whether `bytes` contains a valid frame with a number above `previous_number`. If so, invalid data that
/// precedes that frame is corruption rather than a torn final write.
pub fn has_later_frame(bytes: &[u8], previous_number: u64) -> bool {
    // Checking the number first is cheap, and rules out almost every offset.
    let likely = |at: &usize| {
        (previous_number + 1..=previous_number + FRAMES_MAX).contains(&frame_number(&bytes[*at..]))
    };
    let is_whole = |at: usize| {
        complete_frame(&bytes[at..]).is_some_and(|frame| checksum(frame).to_le_bytes() == frame[4..8])
    };
    (0..bytes.len().saturating_sub(HEADER_BYTES)).filter(likely).any(is_whole)
}

/// An upper bound on the number of frames in a segment.
const FRAMES_MAX: u64 = 1 << 32;
