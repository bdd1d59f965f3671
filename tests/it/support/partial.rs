//! A request whose body is sent piece by piece, or never completed.

use std::time::Duration;

use serde_json::Value;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;

use super::wait::WAIT_TIMEOUT;

pub struct PartialRequest(BufReader<TcpStream>);

impl PartialRequest {
    /// Announces a body of `length` bytes.
    pub async fn start(method: &str, url: &str, headers: &[(&str, &str)], length: usize) -> Self {
        let (host, path) = url.trim_start_matches("http://").split_once('/').expect("a URL with a path");
        let headers: String = headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")).collect();
        let head =
            format!("{method} /{path} HTTP/1.1\r\nhost: {host}\r\n{headers}content-length: {length}\r\n\r\n");
        let mut request = Self(BufReader::new(TcpStream::connect(host).await.expect("connected")));
        request.send(head.as_bytes()).await;
        request
    }

    pub async fn send(&mut self, bytes: &[u8]) {
        self.0.write_all(bytes).await.expect("the server reads the body");
    }

    pub async fn response(self) -> (u16, Value) {
        self.response_within(Duration::ZERO).await
    }

    /// The same, when the server responds only after one of its timeouts.
    pub async fn response_within(mut self, timeout: Duration) -> (u16, Value) {
        let read = async {
            let mut head = String::new();
            while !head.ends_with("\r\n\r\n") {
                assert!(self.0.read_line(&mut head).await.expect("a response") > 0, "closed after {head:?}");
            }
            let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
            let mut body = vec![0; length.expect("a length")];
            self.0.read_exact(&mut body).await.expect("a body");
            (head[9..12].parse().expect("a status"), serde_json::from_slice(&body).unwrap_or_default())
        };
        tokio::time::timeout(timeout + WAIT_TIMEOUT, read).await.expect("a response in time")
    }
}
