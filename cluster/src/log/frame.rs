//! The format of a log segment: consecutive frames, followed by zeros.
//!
//! A frame is `len u32 | crc32 u32 | number u64 | body`, little-endian. The checksum covers the other three
//! fields. The body is a version byte and one commit's operations, encoded with postcard. Frame numbers are
//! consecutive across segments, which exposes a stale frame or a missing segment.

use super::Op;

/// The size of a frame's header.
pub const HEADER: usize = 16;

/// The body format that this release writes.
const VERSION: u8 = 1;

/// The result of decoding at one offset of a segment.
#[derive(Debug, PartialEq, Eq)]
pub enum Found {
    /// A valid frame.
    Frame {
        ops: Vec<Op>,
        /// Its length with the header.
        bytes: usize,
    },
    /// Nothing was ever written here.
    End,
    /// Invalid data, and what is wrong with it.
    Bad(&'static str),
}

/// The bytes of frame `number`.
pub fn encode(number: u64, ops: &[Op]) -> std::io::Result<Vec<u8>> {
    let mut frame = vec![0; HEADER];
    frame.push(VERSION);
    postcard::to_extend(ops, &mut frame).map_err(std::io::Error::other)?;
    finish(frame, number)
}

fn finish(mut frame: Vec<u8>, number: u64) -> std::io::Result<Vec<u8>> {
    let len = u32::try_from(frame.len() - HEADER).map_err(std::io::Error::other)?;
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

/// Decodes the frame at the start of `bytes`. `before` is the previous frame's number, if there is one.
pub fn decode(bytes: &[u8], before: Option<u64>) -> Found {
    let Some(header) = bytes.get(..HEADER) else {
        return if bytes.iter().all(|byte| *byte == 0) { Found::End } else { Found::Bad("a torn header") };
    };
    if header.iter().all(|byte| *byte == 0) {
        return Found::End;
    }
    let Some(frame) = whole(bytes) else { return Found::Bad("a frame that is longer than the file") };
    if checksum(frame).to_le_bytes() != frame[4..8] {
        return Found::Bad("a wrong checksum");
    }
    if before.is_some_and(|before| number(frame) != before + 1) {
        return Found::Bad("an out-of-order frame");
    }
    match frame[HEADER..].split_first().map(|(version, body)| (*version, postcard::from_bytes(body))) {
        Some((VERSION, Ok(ops))) => Found::Frame { ops, bytes: frame.len() },
        _ => Found::Bad("a format that this release does not support"),
    }
}

/// The number of a frame.
pub fn number(frame: &[u8]) -> u64 {
    frame.get(8..HEADER).and_then(|bytes| bytes.try_into().ok()).map_or(0, u64::from_le_bytes)
}

fn whole(bytes: &[u8]) -> Option<&[u8]> {
    let len = u32::from_le_bytes(bytes.get(..4)?.try_into().ok()?);
    bytes.get(..HEADER + usize::try_from(len).ok()?).filter(|frame| frame.len() > HEADER)
}

/// Whether `bytes` contains a valid frame with a number above `before`. If so, invalid data that precedes
/// that frame is corruption rather than a torn final write.
pub fn has_later_frame(bytes: &[u8], before: u64) -> bool {
    // Checking the number first is cheap, and rules out almost every offset.
    let likely = |at: &usize| (before + 1..=before + FRAMES_MAX).contains(&number(&bytes[*at..]));
    let is_whole =
        |at: usize| whole(&bytes[at..]).is_some_and(|frame| checksum(frame).to_le_bytes() == frame[4..8]);
    (0..bytes.len().saturating_sub(HEADER)).filter(likely).any(is_whole)
}

/// An upper bound on the number of frames in a segment.
const FRAMES_MAX: u64 = 1 << 32;
