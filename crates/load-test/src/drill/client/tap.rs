//! Finds a client's creations and echoes in the bytes of one connection, over HTTP/1.1 or WebSocket. It
//! ignores whatever it cannot parse. Pure.

use std::io::Cursor;

use serde::Deserialize;
use tokio_tungstenite::tungstenite::protocol::frame::FrameHeader;

/// The start of every message of the drill's agent. Three digits follow.
pub(super) const MESSAGE_PREFIX: &str = "drill-";
/// More than the server accepts in one request.
const BUFFER_BYTES_MAX: usize = 512 * 1024;
const ID_BYTES_MAX: usize = 64;

/// One attempt to send an echo.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub(super) struct Echo {
    /// The agent's text.
    pub text: String,
    pub id: Option<String>,
    pub after: Option<u64>,
    #[serde(skip)]
    pub is_http: bool,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Request {
    Creation,
    Echo(Echo),
}

/// An HTTP request, or a WebSocket frame, which has no head.
struct Message {
    wire_bytes: usize,
    /// In lowercase, and without spaces.
    head: String,
    body: Vec<u8>,
}

#[derive(Default)]
pub(super) struct Tap {
    buffer: Vec<u8>,
    is_socket: bool,
}

impl Tap {
    /// The requests that these bytes complete.
    pub fn read(&mut self, bytes: &[u8]) -> Vec<Request> {
        if self.buffer.len() < BUFFER_BYTES_MAX {
            self.buffer.extend_from_slice(bytes);
        }
        let mut requests = Vec::new();
        while let Some(message) =
            if self.is_socket { parse_frame(&self.buffer) } else { parse_request(&self.buffer) }
        {
            self.buffer.drain(..message.wire_bytes);
            self.is_socket |= message.head.contains("\nupgrade:websocket");
            if message.head.starts_with("post/v1/sessionshttp/") {
                requests.push(Request::Creation);
            } else {
                requests.extend(parse_echo(&message).map(Request::Echo));
            }
        }
        requests
    }
}

fn parse_echo(message: &Message) -> Option<Echo> {
    let Echo { text, id, after, .. } = serde_json::from_slice(&message.body).ok()?;
    let text = text[text.find(MESSAGE_PREFIX)?..].get(..MESSAGE_PREFIX.len() + 3)?.to_owned();
    Some(Echo {
        text,
        id: id.filter(|id| id.len() <= ID_BYTES_MAX),
        after,
        is_http: !message.head.is_empty(),
    })
}

pub(super) fn offset_after(bytes: &[u8], part: &str) -> Option<usize> {
    Some(bytes.windows(part.len()).position(|window| window == part.as_bytes())? + part.len())
}

fn parse_request(bytes: &[u8]) -> Option<Message> {
    let (head, rest) = bytes.split_at(offset_after(bytes, "\r\n\r\n")?);
    let text = String::from_utf8_lossy(head).to_lowercase().replace(' ', "");
    if text.contains("\ntransfer-encoding:chunked") {
        let end = offset_after(&bytes[head.len() - 2..], "\r\n0\r\n\r\n")? - 2;
        // Lines with a chunk's size alternate with its content.
        let body: String = String::from_utf8_lossy(&rest[..end]).split("\r\n").skip(1).step_by(2).collect();
        return Some(Message { wire_bytes: head.len() + end, head: text, body: body.into_bytes() });
    }
    let size = text.lines().find_map(|line| line.strip_prefix("content-length:")?.parse().ok()).unwrap_or(0);
    let body = rest.get(..size)?.to_vec();
    Some(Message { wire_bytes: head.len() + size, head: text, body })
}

fn parse_frame(bytes: &[u8]) -> Option<Message> {
    let mut cursor = Cursor::new(bytes);
    let (header, size) = FrameHeader::parse(&mut cursor).ok()??;
    let start = usize::try_from(cursor.position()).ok()?;
    let payload = bytes[start..].get(..usize::try_from(size).ok()?)?;
    let mask = header.mask.unwrap_or_default().into_iter().cycle();
    let body = payload.iter().zip(mask).map(|(byte, mask)| byte ^ mask).collect();
    Some(Message { wire_bytes: start + payload.len(), head: String::new(), body })
}

/// The server's complete WebSocket frames, except for events.
pub(super) fn without_events(mut bytes: &[u8]) -> Vec<u8> {
    let mut kept = Vec::new();
    while let Some(Message { wire_bytes: length, body, .. }) = parse_frame(bytes) {
        if offset_after(&body, "\"event\":").is_none() {
            kept.extend_from_slice(&bytes[..length]);
        }
        bytes = &bytes[length..];
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    const BODY: &str = r#"{"id":"a","text":"Re: drill-007!","after":4}"#;

    #[test]
    fn requests_are_found_in_every_encoding_and_at_every_split() {
        let (first, second) = BODY.split_at(16);
        let mut bytes = format!(
            "POST /v1/sessions HTTP/1.1\r\nContent-Length: 2\r\n\r\n{{}}\
             POST /m HTTP/1.1\r\ncontent-length:{}\r\n\r\n{BODY}\
             POST /m HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n10\r\n{first}\r\n{:x}\r\n{second}\r\n0\r\n\r\n\
             GET /ws HTTP/1.1\r\nUpgrade: WebSocket\r\n\r\n",
            BODY.len(),
            second.len()
        )
        .into_bytes();
        bytes.extend([0x81, 0x80 | u8::try_from(BODY.len()).unwrap(), 7, 7, 7, 7]);
        bytes.extend(BODY.bytes().map(|byte| byte ^ 7));
        let echo = |is_http| {
            Request::Echo(Echo { text: "drill-007".into(), id: Some("a".into()), after: Some(4), is_http })
        };
        for size in 1..=bytes.len() {
            let mut tap = Tap::default();
            let found: Vec<_> = bytes.chunks(size).flat_map(|chunk| tap.read(chunk)).collect();
            assert_eq!(found, [Request::Creation, echo(true), echo(true), echo(false)], "{size}");
        }
    }

    #[test]
    fn only_events_are_removed() {
        let ack = b"\x81\x0a{\"ack\":{}}";
        assert_eq!(without_events(&[b"\x81\x0c{\"event\":{}}".as_slice(), ack, b"\x81\x7e"].concat()), ack);
    }
}
