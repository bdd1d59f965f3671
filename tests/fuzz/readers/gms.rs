//! What GMS clients send: forms, Bayeux messages and the content of uploaded files.

use holdfast_api::gms_fuzzed;
use holdfast_files::kind::Detector;

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 4] = [
    ("gms-forms", gms_fuzzed::form),
    ("gms-multipart", gms_fuzzed::multipart),
    ("bayeux", gms_fuzzed::bayeux),
    ("file-types", file_types),
];

/// The type of a file does not depend on how it arrives.
fn file_types(bytes: &[u8]) {
    let mut whole = Detector::default();
    let mut chunked = Detector::default();
    whole.push(bytes);
    bytes.chunks(1 + bytes.len() % 200).for_each(|chunk| chunked.push(chunk));
    for name in ["a", "a.csv", "a.xls", "a.pdf"] {
        assert_eq!(whole.media_types(name), chunked.media_types(name));
    }
}
