//! Builds the error frames that the proxy injects.

use super::body::{self, Statement};
use super::frame::{Frame, opcode};

/// The protocol's code for this consistency level.
const LOCAL_QUORUM: u16 = 0x0006;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    ServerError,
    /// Too few replicas are alive; nothing was written.
    Unavailable,
    /// The coordinator is shedding load.
    Overloaded,
    /// The coordinator is starting.
    IsBootstrapping,
    /// Too few replicas responded in time. The write may be stored.
    WriteTimeout,
    /// A `WriteTimeout` of an unlogged batch.
    BatchTimeout,
    /// A `WriteTimeout` of a compare-and-set.
    CasTimeout,
    /// A replica failed during a write. The write may still be stored.
    WriteFailure,
    /// Too few replicas responded in time.
    ReadTimeout,
    /// A replica failed while reading, for example because of too many tombstones.
    ReadFailure,
    /// The server does not know the prepared statement.
    Unprepared,
}

impl Fault {
    pub fn error_response(self, request: &Frame) -> Frame {
        let mut body = Vec::new();
        body.extend(self.code().to_be_bytes());
        body::put_string(&mut body, "injected by the proxy of the tests");
        match self {
            Self::ServerError | Self::Overloaded | Self::IsBootstrapping => {}
            Self::Unavailable => put_quorum(&mut body, 2, 1),
            Self::WriteTimeout => put_write_error(&mut body, &[], "SIMPLE"),
            Self::BatchTimeout => put_write_error(&mut body, &[], "UNLOGGED_BATCH"),
            Self::CasTimeout => put_write_error(&mut body, &[], "CAS"),
            Self::WriteFailure => put_write_error(&mut body, &1_i32.to_be_bytes(), "SIMPLE"),
            Self::ReadTimeout => {
                put_quorum(&mut body, 1, 2);
                body.push(0);
            }
            Self::ReadFailure => {
                put_quorum(&mut body, 1, 2);
                body.extend(1_i32.to_be_bytes());
                body.push(0);
            }
            Self::Unprepared => body::put_short_bytes(&mut body, &statement_id(request)),
        }
        Frame::response(request.stream, opcode::ERROR, body)
    }

    fn code(self) -> i32 {
        match self {
            Self::ServerError => 0x0000,
            Self::Unavailable => 0x1000,
            Self::Overloaded => 0x1001,
            Self::IsBootstrapping => 0x1002,
            Self::WriteTimeout | Self::BatchTimeout | Self::CasTimeout => 0x1100,
            Self::ReadTimeout => 0x1200,
            Self::ReadFailure => 0x1300,
            Self::WriteFailure => 0x1500,
            Self::Unprepared => 0x2500,
        }
    }
}

pub fn compression_error(startup: &Frame) -> Frame {
    let mut body = 0x000a_i32.to_be_bytes().to_vec();
    body::put_string(&mut body, "the proxy of the tests reads no compressed frames");
    Frame::response(startup.stream, opcode::ERROR, body)
}

fn put_quorum(body: &mut Vec<u8>, first: i32, second: i32) {
    body.extend(LOCAL_QUORUM.to_be_bytes());
    body.extend(first.to_be_bytes());
    body.extend(second.to_be_bytes());
}

fn put_write_error(body: &mut Vec<u8>, failures: &[u8], kind: &str) {
    put_quorum(body, 1, 2);
    body.extend_from_slice(failures);
    body::put_string(body, kind);
}

fn statement_id(request: &Frame) -> Vec<u8> {
    let first = body::statements(request).into_iter().next();
    match first {
        Some(Statement::Prepared(id)) => id.to_vec(),
        _ => Vec::new(),
    }
}
