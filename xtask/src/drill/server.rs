//! A small HTTP server on loopback, which stands in for a bot or a webhook's receiver.

use std::io::{BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::http::read_head;
use serde_json::Value;

/// The longest wait for a request from a node, which may be frozen.
const READ_TIMEOUT: Duration = Duration::from_secs(30);

/// Serves until it is dropped.
pub struct JsonServer {
    pub address: SocketAddr,
    is_stopped: Arc<AtomicBool>,
}

impl JsonServer {
    /// `respond` gets the body of each request, on a thread of its own.
    #[expect(clippy::disallowed_methods, reason = "the threads end with the server; no simulation runs them")]
    pub fn start(respond: impl Fn(&Value) -> Value + Clone + Send + 'static) -> anyhow::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).context("cannot listen on loopback")?;
        let server = Self { address: listener.local_addr()?, is_stopped: Arc::default() };
        let is_stopped = server.is_stopped.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().take_while(|_| !is_stopped.load(Relaxed)).flatten() {
                let respond = respond.clone();
                // A request fails when its node is killed.
                std::thread::spawn(move || drop(serve(&stream, respond)));
            }
        });
        Ok(server)
    }

    /// The keys `url` and `secret` of a bot or webhook that it serves.
    pub fn toml_keys(&self) -> String {
        format!("url = \"http://{}\"\nsecret = \"whsec_{}\"\n", self.address, "drill123".repeat(4))
    }
}

impl Drop for JsonServer {
    fn drop(&mut self) {
        self.is_stopped.store(true, Relaxed);
        // Wakes the accepting thread. If that fails, it ends with the process.
        let _ = TcpStream::connect(self.address);
    }
}

fn serve(mut stream: &TcpStream, respond: impl Fn(&Value) -> Value) -> anyhow::Result<()> {
    stream.set_read_timeout(Some(READ_TIMEOUT))?;
    let mut reader = BufReader::new(stream);
    let head = read_head(&mut reader)?.to_ascii_lowercase();
    let length = head.lines().find_map(|line| line.strip_prefix("content-length:"));
    let length = length.context("the request has no length")?.trim().parse()?;
    let body = respond(&serde_json::from_reader(reader.take(length))?).to_string();
    let head = "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\nconnection: close";
    Ok(stream.write_all(format!("{head}\r\ncontent-length: {}\r\n\r\n{body}", body.len()).as_bytes())?)
}
