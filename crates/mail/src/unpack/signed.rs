//! Takes the content out of CMS signed data (RFC 5652). The signature is not verified, and proves nothing here.

use asn1_rs::{Any, FromBer as _, Tag};

use super::{Unpacked, part_headers};
use crate::mime;

/// The encoded object identifier 1.2.840.113549.1, below which all content types are, and that of signed data.
const PKCS_OID_PREFIX: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01";
const SIGNED_DATA: &[u8] = b"\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02";

pub(super) fn is_cms(content: &[u8]) -> bool {
    let [0x30, length, rest @ ..] = content else { return false };
    matches!(rest.get(usize::from(length.saturating_sub(0x80))..), Some([6, _, id @ ..]) if id.starts_with(PKCS_OID_PREFIX))
}

pub(super) fn unpack(content: &[u8], name: Option<&str>) -> Option<Unpacked<'static>> {
    element_at_path(content, &[0, 0]).filter(|id| id.data == SIGNED_DATA)?;
    // ContentInfo, its content, SignedData, encapContentInfo, eContent, and its string.
    let string = element_at_path(content, &[0, 1, 0, 2, 1, 0]).filter(|it| it.tag() == Tag::OctetString)?;
    let (mut inner, mut chunks) = if string.header.is_primitive() {
        (string.data.to_vec(), &[][..])
    } else {
        (Vec::new(), string.data)
    };
    while !chunks.is_empty() {
        let (rest, chunk) = Any::from_ber(chunks).ok().filter(|(_, it)| it.header.is_primitive())?;
        inner.extend_from_slice(chunk.data);
        chunks = rest;
    }
    // A signed document, such as `invoice.pdf.p7m`, has no headers, and its signature may matter.
    let is_complete = mime::split_head(&inner).0.has("Content-Type");
    if !is_complete {
        let name =
            name.and_then(|name| name.rsplit_once('.')).map(|(stem, _)| stem).filter(|it| it.contains('.'));
        let is_text = name.is_none() && str::from_utf8(&inner).is_ok();
        let mime = if is_text { "text/plain" } else { "application/octet-stream" };
        inner.splice(..0, part_headers(mime, name.unwrap_or_default(), is_text).into_bytes());
    }
    Some(Unpacked { entity: inner.into(), is_complete })
}

fn element_at_path<'a>(mut bytes: &'a [u8], path: &[usize]) -> Option<Any<'a>> {
    let (position, further) = path.split_first()?;
    for _ in 0..*position {
        bytes = Any::from_ber(bytes).ok()?.0;
    }
    let element = Any::from_ber(bytes).ok()?.1;
    if further.is_empty() { Some(element) } else { element_at_path(element.data, further) }
}
