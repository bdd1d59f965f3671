//! WebSocket clients that never block, so that one thread can run thousands of clients.

use std::io::{BufReader, ErrorKind, Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::os::unix::process::CommandExt as _;
use std::process::Command;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::http;

/// A masked pong frame with an empty payload. Its masking key is 0.
const PONG_FRAME: [u8; 6] = [0x8a, 0x80, 0, 0, 0, 0];

pub struct IdleSocket {
    stream: TcpStream,
    partial_frame: Vec<u8>,
}

impl IdleSocket {
    pub fn open(address: SocketAddr, path: &str, token: &str) -> anyhow::Result<Self> {
        let mut stream = TcpStream::connect_timeout(&address, http::Timeouts::DEFAULT.connect)?;
        stream.set_read_timeout(Some(http::Timeouts::DEFAULT.response))?;
        let request = format!(
            "GET {path} HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {token}\r\nconnection: upgrade\r\nupgrade: \
             websocket\r\nsec-websocket-version: 13\r\nsec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"
        );
        stream.write_all(request.as_bytes())?;
        let mut reader = BufReader::new(stream.try_clone()?);
        let head = http::read_head(&mut reader)?;
        ensure!(head.starts_with("HTTP/1.1 101"), "the WebSocket upgrade failed: {head}");
        let rest = reader.buffer().to_vec();
        stream.set_nonblocking(true)?;
        Ok(Self { stream, partial_frame: rest })
    }

    /// Reads the available data and replies to pings. Fails if the server has closed the socket.
    pub fn reply_to_pings(&mut self) -> anyhow::Result<()> {
        self.receive(&mut [0; 4096], |_| {})
    }

    /// Sends a text of at most 125 bytes.
    pub fn send(&mut self, text: &str) -> anyhow::Result<()> {
        assert!(text.len() <= 125, "the text must be at most 125 bytes");
        let header = [0x81, 0x80 | text.len() as u8, 0, 0, 0, 0];
        Ok(self.stream.write_all(&[&header[..], text.as_bytes()].concat())?)
    }

    /// Like [`Self::reply_to_pings`], but calls `on_text` for each text frame.
    pub fn receive(&mut self, buffer: &mut [u8], mut on_text: impl FnMut(&[u8])) -> anyhow::Result<()> {
        loop {
            match self.stream.read(buffer) {
                Ok(0) => bail!("the node closed an idle socket"),
                Ok(count) => self.partial_frame.extend_from_slice(&buffer[..count]),
                Err(error) if error.kind() == ErrorKind::WouldBlock => break,
                Err(error) => return Err(error).context("an idle socket failed"),
            }
        }
        while let Some((kind, from, end)) = parse_frame(&self.partial_frame) {
            match kind {
                1 => on_text(&self.partial_frame[from..end]),
                9 => self.stream.write_all(&PONG_FRAME)?,
                8 => bail!("the node sent a close frame to an idle socket"),
                _ => {}
            }
            self.partial_frame.drain(..end);
        }
        Ok(())
    }
}

/// Returns the first frame's opcode and the start and end offsets of its payload. Returns `None` if the frame
/// is incomplete.
fn parse_frame(bytes: &[u8]) -> Option<(u8, usize, usize)> {
    let first = *bytes.first()?;
    let second = *bytes.get(1)?;
    let (from, length) = match second & 0x7f {
        126 => (4, usize::from(*bytes.get(2)?) << 8 | usize::from(*bytes.get(3)?)),
        127 => (10, bytes.get(2..10)?.iter().fold(0, |sum, byte| sum << 8 | usize::from(*byte))),
        short => (2, usize::from(short)),
    };
    (bytes.len() >= from + length).then_some((first & 0x0f, from, from + length))
}

/// Re-executes this program with a higher open file limit, if the current limit is too low for `count`
/// sockets.
pub fn ensure_file_limit(count: usize) -> anyhow::Result<()> {
    const REEXEC_ENV: &str = "HOLDFAST_BENCH_AGAIN";
    let limits = std::fs::read_to_string("/proc/self/limits")?;
    let line = limits
        .lines()
        .find_map(|line| line.strip_prefix("Max open files"))
        .context("cannot read the open file limit")?;
    let soft: usize = line.split_whitespace().next().and_then(|soft| soft.parse().ok()).unwrap_or(usize::MAX);
    if soft > count + 100 {
        return Ok(());
    }
    ensure!(
        std::env::var_os(REEXEC_ENV).is_none(),
        "the open file limit ({soft}) is too low for {count} sockets: raise ulimit -n"
    );
    let script = format!("ulimit -n {} && exec \"$0\" \"$@\"", count + 1_000);
    let mut reexec = Command::new("sh");
    reexec
        .args(["-c", &script])
        .arg(std::env::current_exe()?)
        .args(std::env::args_os().skip(1))
        .env(REEXEC_ENV, "1");
    Err(reexec.exec()).context("cannot restart with a higher limit")
}
