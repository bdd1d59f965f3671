//! Tests framing and parsing against bytes taken from the protocol specification.

use bytes::Bytes;

use super::super::body::{self, Statement};
use super::super::fault::Fault;
use super::super::frame::{Frame, opcode};

/// An `EXECUTE` of the prepared statement `id`, with one value.
const EXECUTE_FRAME: &[u8] =
    b"\x04\x00\x00\x07\x0a\x00\x00\x00\x10\x00\x02id\x00\x06\x01\x00\x01\x00\x00\x00\x03abc";

/// A `BATCH` of two statements: an unprepared one without values, and a prepared one with a null and a
/// non-null value.
const BATCH_BODY: &[u8] =
    b"\x01\x00\x02\x00\x00\x00\x00\x01X\x00\x00\x01\x00\x02id\x00\x02\xff\xff\xff\xff\x00\x00\x00\x01v\x00\x06\x00";

fn request(opcode: u8, body: &'static [u8]) -> Frame {
    Frame { version: 4, flags: 0, stream: 7, opcode, body: Bytes::from_static(body) }
}

#[tokio::test]
async fn frame_round_trips() {
    let two = [EXECUTE_FRAME, EXECUTE_FRAME].concat();
    let mut from = &two[..];
    for _ in 0..2 {
        let frame = Frame::read(&mut from).await.unwrap().expect("a frame");
        assert_eq!((frame.version, frame.flags, frame.stream, frame.opcode), (4, 0, 7, opcode::EXECUTE));
        assert_eq!(frame.to_bytes(), EXECUTE_FRAME);
    }
    assert_eq!(Frame::read(&mut from).await.unwrap(), None, "EOF between frames is not an error");
}

#[tokio::test]
async fn rejects_malformed_frames() {
    let cut_off = Frame::read(&mut &EXECUTE_FRAME[..20]).await;
    assert!(cut_off.is_err(), "a truncated body is rejected");
    let other = Frame::read(&mut &b"\x05\x00\x00\x07\x0a\x00\x00\x00\x00"[..]).await;
    assert!(other.is_err(), "an unsupported version is rejected");
    let huge = Frame::read(&mut &b"\x04\x00\x00\x07\x0a\x7f\x00\x00\x00"[..]).await;
    assert!(huge.is_err(), "an oversized frame is rejected");
}

#[test]
fn parses_statements_of_requests() {
    let text = |text: &str| Statement::Text(text.to_owned());
    let prepared = || Statement::Prepared(Bytes::from_static(b"id"));
    let query = request(opcode::QUERY, b"\x00\x00\x00\x03ABC\x00\x06\x00");
    assert_eq!(body::statements(&query), [text("ABC")]);
    let prepare = request(opcode::PREPARE, b"\x00\x00\x00\x03ABC");
    assert_eq!(body::statements(&prepare), [text("ABC")]);
    let execute = request(opcode::EXECUTE, &EXECUTE_FRAME[9..]);
    assert_eq!(body::statements(&execute), [prepared()]);
    let batch = request(opcode::BATCH, BATCH_BODY);
    assert_eq!(body::statements(&batch), [text("X"), prepared()]);
    let cut_off = request(opcode::BATCH, &BATCH_BODY[..9]);
    assert_eq!(body::statements(&cut_off), [], "a malformed body yields no statements");
}

#[test]
fn lowers_consistency_in_place() {
    let execute = body::with_consistency_one(&request(opcode::EXECUTE, &EXECUTE_FRAME[9..]));
    assert_eq!(&execute.body[..], b"\x00\x02id\x00\x01\x01\x00\x01\x00\x00\x00\x03abc");
    let batch = body::with_consistency_one(&request(opcode::BATCH, BATCH_BODY));
    assert_eq!(batch.body[..BATCH_BODY.len() - 3], BATCH_BODY[..BATCH_BODY.len() - 3]);
    assert_eq!(batch.body[BATCH_BODY.len() - 3..], [0, 1, 0]);
    let prepare = request(opcode::PREPARE, b"\x00\x00\x00\x03ABC");
    assert_eq!(body::with_consistency_one(&prepare), prepare);
}

#[test]
fn parses_prepared_statement_id() {
    let answer = |flags, body| Frame { version: 0x84, flags, ..request(opcode::RESULT, body) };
    let plain = answer(0, b"\x00\x00\x00\x04\x00\x02id");
    assert_eq!(body::prepared_id(&plain).as_deref(), Some(&b"id"[..]));
    let warned = answer(0x08, b"\x00\x01\x00\x02no\x00\x00\x00\x04\x00\x02id");
    assert_eq!(body::prepared_id(&warned).as_deref(), Some(&b"id"[..]), "the id is found after a warning");
    let rows = answer(0, b"\x00\x00\x00\x02\x00\x02id");
    assert_eq!(body::prepared_id(&rows), None, "a result with rows has no statement id");
}

#[test]
fn compression_is_disabled() {
    let supported = b"\x00\x02\x00\x0bCOMPRESSION\x00\x02\x00\x03lz4\x00\x06snappy\x00\x01V\x00\x01\x00\x011";
    let less = body::without_compression(&request(opcode::SUPPORTED, supported));
    assert_eq!(&less.body[..], b"\x00\x02\x00\x0bCOMPRESSION\x00\x00\x00\x01V\x00\x01\x00\x011");
    let asks = |pairs| body::asks_for_compression(&request(opcode::STARTUP, pairs));
    assert!(!asks(b"\x00\x01\x00\x0bCQL_VERSION\x00\x053.0.0"));
    assert!(asks(b"\x00\x02\x00\x0bCQL_VERSION\x00\x053.0.0\x00\x0bCOMPRESSION\x00\x03lz4"));
}

#[test]
fn fault_frames_match_their_request() {
    let execute = request(opcode::EXECUTE, &EXECUTE_FRAME[9..]);
    let behind = |fault: Fault| {
        let answer = fault.error_response(&execute);
        assert_eq!((answer.version, answer.stream, answer.opcode), (0x84, 7, opcode::ERROR), "{fault:?}");
        let message = b"\x00\x22injected by the proxy of the tests";
        assert_eq!(&answer.body[4..40], message, "{fault:?}");
        (answer.body[..4].to_vec(), answer.body[40..].to_vec())
    };
    assert_eq!(behind(Fault::Overloaded), (vec![0, 0, 0x10, 0x01], vec![]));
    let unavailable = b"\x00\x06\x00\x00\x00\x02\x00\x00\x00\x01".to_vec();
    assert_eq!(behind(Fault::Unavailable), (vec![0, 0, 0x10, 0x00], unavailable));
    let written = b"\x00\x06\x00\x00\x00\x01\x00\x00\x00\x02\x00\x06SIMPLE".to_vec();
    assert_eq!(behind(Fault::WriteTimeout), (vec![0, 0, 0x11, 0x00], written));
    let failed = b"\x00\x06\x00\x00\x00\x01\x00\x00\x00\x02\x00\x00\x00\x01\x00".to_vec();
    assert_eq!(behind(Fault::ReadFailure), (vec![0, 0, 0x13, 0x00], failed));
    assert_eq!(behind(Fault::Unprepared), (vec![0, 0, 0x25, 0x00], b"\x00\x02id".to_vec()));
}
