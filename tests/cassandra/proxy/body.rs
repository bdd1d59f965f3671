//! Parses statement texts, prepared statement ids and batches from frame bodies. Values and rows are skipped.

use bytes::{Buf, Bytes};

use super::frame::{Frame, opcode};

pub type PreparedId = Bytes;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    Text(String),
    Prepared(PreparedId),
}

/// The statements that a request runs or prepares. Empty for other requests and malformed bodies.
pub fn statements(request: &Frame) -> Vec<Statement> {
    let mut body = request.body.clone();
    let found = match request.opcode {
        opcode::QUERY | opcode::PREPARE => long_string(&mut body).map(|text| vec![Statement::Text(text)]),
        opcode::EXECUTE => short_bytes(&mut body).map(|id| vec![Statement::Prepared(id)]),
        opcode::BATCH => batch_statements(&mut body),
        _ => None,
    };
    found.unwrap_or_default()
}

pub fn prepared_id(response: &Frame) -> Option<PreparedId> {
    if response.opcode != opcode::RESULT {
        return None;
    }
    let mut body = after_extensions(response)?;
    (body.try_get_i32().ok()? == 4).then(|| short_bytes(&mut body))?
}

pub fn asks_for_compression(startup: &Frame) -> bool {
    let mut body = startup.body.clone();
    let Ok(pairs) = body.try_get_u16() else { return false };
    (0..pairs).any(|_| {
        let key = string(&mut body);
        let _ = string(&mut body);
        key.as_deref() == Some("COMPRESSION")
    })
}

/// Removes the compression options from a `SUPPORTED` response, so that the driver sends plain frames.
pub fn without_compression(supported: &Frame) -> Frame {
    let mut body = supported.body.clone();
    let mut out = Vec::with_capacity(body.len());
    let keys = body.try_get_u16().unwrap_or(0);
    out.extend(keys.to_be_bytes());
    for _ in 0..keys {
        let key = string(&mut body).unwrap_or_default();
        let values = body.try_get_u16().unwrap_or(0);
        let values = (0..values).filter_map(|_| string(&mut body)).collect::<Vec<_>>();
        let kept = if key == "COMPRESSION" { &[][..] } else { &values[..] };
        put_string(&mut out, &key);
        out.extend(length_prefix(kept.len()));
        kept.iter().for_each(|value| put_string(&mut out, value));
    }
    Frame { body: out.into(), ..supported.clone() }
}

/// Lowers the consistency of an `EXECUTE` or `BATCH` to ONE. Other requests are unchanged.
pub fn with_consistency_one(request: &Frame) -> Frame {
    let mut behind = request.body.clone();
    let found = match request.opcode {
        opcode::EXECUTE => short_bytes(&mut behind).is_some(),
        opcode::BATCH => batch_statements(&mut behind).is_some(),
        _ => false,
    };
    if !found || behind.len() < 2 {
        return request.clone();
    }
    let mut body = request.body.to_vec();
    let at = body.len() - behind.len();
    body[at..at + 2].copy_from_slice(&1_u16.to_be_bytes());
    Frame { body: body.into(), ..request.clone() }
}

/// Appends a length-prefixed string.
pub fn put_string(out: &mut Vec<u8>, text: &str) {
    out.extend(length_prefix(text.len()));
    out.extend_from_slice(text.as_bytes());
}

/// Appends length-prefixed bytes.
pub fn put_short_bytes(out: &mut Vec<u8>, bytes: &[u8]) {
    out.extend(length_prefix(bytes.len()));
    out.extend_from_slice(bytes);
}

/// Skips the tracing id, warnings and custom payload.
fn after_extensions(response: &Frame) -> Option<Bytes> {
    let mut body = response.body.clone();
    if response.flags & 0x02 != 0 {
        take(&mut body, 16)?;
    }
    if response.flags & 0x08 != 0 {
        for _ in 0..body.try_get_u16().ok()? {
            string(&mut body)?;
        }
    }
    if response.flags & 0x04 != 0 {
        for _ in 0..body.try_get_u16().ok()? {
            string(&mut body)?;
            skip_value(&mut body)?;
        }
    }
    Some(body)
}

fn batch_statements(body: &mut Bytes) -> Option<Vec<Statement>> {
    body.try_get_u8().ok()?;
    let mut parts = Vec::new();
    for _ in 0..body.try_get_u16().ok()? {
        parts.push(match body.try_get_u8().ok()? {
            0 => Statement::Text(long_string(body)?),
            _ => Statement::Prepared(short_bytes(body)?),
        });
        for _ in 0..body.try_get_u16().ok()? {
            skip_value(body)?;
        }
    }
    Some(parts)
}

fn long_string(body: &mut Bytes) -> Option<String> {
    let length = body.try_get_i32().ok()?;
    text(take(body, usize::try_from(length).ok()?)?)
}

fn string(body: &mut Bytes) -> Option<String> {
    let length = body.try_get_u16().ok()?;
    text(take(body, usize::from(length))?)
}

fn short_bytes(body: &mut Bytes) -> Option<Bytes> {
    let length = body.try_get_u16().ok()?;
    take(body, usize::from(length))
}

/// Skips a value. A negative length means null.
fn skip_value(body: &mut Bytes) -> Option<()> {
    let length = body.try_get_i32().ok()?;
    take(body, usize::try_from(length).unwrap_or(0)).map(|_| ())
}

fn take(body: &mut Bytes, length: usize) -> Option<Bytes> {
    (length <= body.len()).then(|| body.split_to(length))
}

fn text(bytes: Bytes) -> Option<String> {
    String::from_utf8(bytes.into()).ok()
}

fn length_prefix(len: usize) -> [u8; 2] {
    u16::try_from(len).expect("the length should fit in u16").to_be_bytes()
}
