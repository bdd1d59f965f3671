//! Holds requests until the test delivers them. Delivery uses a new connection, because the client's
//! connection may have closed. The client therefore never sees the responses.

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;

use super::frame::{Frame, opcode};

/// A `STARTUP` frame whose only option is the CQL version.
const STARTUP_BODY: &[u8] = b"\x00\x01\x00\x0bCQL_VERSION\x00\x053.0.0";

#[derive(Clone, Debug, Default)]
pub struct HeldRequests {
    waiting: Arc<Mutex<Vec<Frame>>>,
}

impl HeldRequests {
    pub fn hold(&self, request: Frame) {
        self.waiting.lock().push(request);
    }

    /// Sends all held requests to a server, and returns how many succeeded.
    pub async fn deliver(&self, address: SocketAddr) -> io::Result<usize> {
        let waiting = std::mem::take(&mut *self.waiting.lock());
        let mut server = TcpStream::connect(address).await?;
        send(&mut server, Frame { version: 4, ..Frame::response(0, opcode::STARTUP, STARTUP_BODY.to_vec()) })
            .await?;
        let ready = read_response(&mut server).await?;
        assert_eq!(ready.opcode, opcode::READY, "the server must not require authentication");
        let mut succeeded = BTreeMap::new();
        for (stream, request) in (0..).zip(waiting) {
            send(&mut server, Frame { stream, ..request }).await?;
            succeeded.insert(stream, read_response(&mut server).await?.opcode == opcode::RESULT);
        }
        Ok(succeeded.values().filter(|succeeded| **succeeded).count())
    }
}

async fn send(server: &mut TcpStream, frame: Frame) -> io::Result<()> {
    server.write_all(&frame.to_bytes()).await
}

async fn read_response(server: &mut TcpStream) -> io::Result<Frame> {
    Frame::read(server).await?.ok_or_else(|| io::ErrorKind::UnexpectedEof.into())
}
