//! Image, audio and video formats that phones and cameras write and the `infer` crate does not know.

/// Magic numbers at the start of a file.
const SIGNATURES: [(&[u8], &str); 14] = [
    (b"II*\0", "image/tiff"),
    (b"MM\0*", "image/tiff"),
    (b"II+\0", "image/tiff"),
    (b"MM\0+", "image/tiff"),
    (b"#!AMR-WB\n", "audio/amr-wb"),
    (b"caff\0\x01", "audio/x-caf"),
    (b".snd\0", "audio/basic"),
    // MPEG audio and AAC frames with a checksum, or at low sample rates.
    (b"\xff\xfa", "audio/mpeg"),
    (b"\xff\xfd", "audio/mpeg"),
    (b"\xff\xe3", "audio/mpeg"),
    (b"\xff\xe2", "audio/mpeg"),
    (b"\xff\xf0", "audio/aac"),
    (b"\xff\xf8", "audio/aac"),
    (b"\x1a\x45\xdf\xa3", "video/x-matroska"),
];

/// The media type, if it is one of these formats.
pub fn media_type(head: &[u8]) -> Option<&'static str> {
    let known = SIGNATURES.iter().find(|(signature, _)| head.starts_with(signature));
    known.map(|(_, mime)| *mime).or_else(|| by_brand(head)).or_else(|| transport_stream(head))
}

/// ISO base media files name their format in the first box.
fn by_brand(head: &[u8]) -> Option<&'static str> {
    let brand = head.strip_prefix(b"\0\0")?.get(2..)?.strip_prefix(b"ftyp")?.first_chunk::<4>()?;
    Some(match brand {
        [b'h', b'e', ..] | b"mif1" | b"mif2" | b"msf1" => "image/heif",
        b"crx " => "image/x-canon-cr3",
        [b'3', b'g', b'2', _] => "video/3gpp2",
        [b'3', b'g', ..] => "video/3gpp",
        b"M4B " | b"M4P " | b"F4A " => "audio/mp4",
        _ => "video/mp4",
    })
}

/// Packets of 188 bytes that start with `G`. Camcorders put a four-byte timestamp before each.
fn transport_stream(head: &[u8]) -> Option<&'static str> {
    let has_packets =
        |(first, size): (usize, usize)| (0..5).all(|n| head.get(first + n * size) == Some(&b'G'));
    (head.contains(&0) && [(0, 188), (4, 192)].into_iter().any(has_packets)).then_some("video/mp2t")
}
