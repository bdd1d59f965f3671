//! A blocking HTTP client without TLS. It uses no proxy and follows no redirect.

use std::io::BufRead;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{bail, ensure};

use crate::wait::Wait;

const BODY_BYTES_MAX: u64 = 1 << 30;
/// The longest outage that a request to [`FailoverClient`] survives.
const OUTAGE_RETRY: Wait = Wait::within(Duration::from_secs(120)).every(50);

/// The headers and the body of a request. The body is JSON unless there is a `content-type` header.
pub type HeadersAndBody<'a> = (&'a [(&'a str, &'a str)], Option<&'a str>);

/// A response of any status.
#[derive(Debug)]
pub struct Response {
    pub status: u16,
    pub body: String,
}

/// How long connecting and the start of a response may take.
#[derive(Clone, Copy, Debug)]
pub struct Timeouts {
    pub connect: Duration,
    pub response: Duration,
}

impl Timeouts {
    /// Enough for a debug build on a busy machine.
    pub const DEFAULT: Self = Self::seconds(10, 30);

    /// Both in seconds.
    pub const fn seconds(connect: u64, response: u64) -> Self {
        Self { connect: Duration::from_secs(connect), response: Duration::from_secs(response) }
    }
}

/// A client of one listener, which reuses its connection. Its clones share the connection.
#[derive(Clone)]
pub struct Client {
    address: SocketAddr,
    agent: ureq::Agent,
}

impl Client {
    /// It connects at the first request.
    pub fn new(address: SocketAddr) -> Self {
        Self::with_timeouts(address, Timeouts::DEFAULT)
    }

    /// A body may take four times as long as the start of its response.
    pub fn with_timeouts(address: SocketAddr, timeouts: Timeouts) -> Self {
        let config = ureq::Agent::config_builder()
            .proxy(None)
            .max_redirects(0)
            .http_status_as_error(false)
            .timeout_connect(Some(timeouts.connect))
            .timeout_recv_response(Some(timeouts.response))
            .timeout_recv_body(Some(4 * timeouts.response));
        Self { address, agent: config.build().into() }
    }

    /// Sends a request with an optional bearer token and JSON body.
    pub fn send(
        &self,
        method: &str,
        path: &str,
        bearer: Option<&str>,
        json: Option<&str>,
    ) -> anyhow::Result<Response> {
        let bearer = bearer.map(|bearer| format!("Bearer {bearer}"));
        let headers: Vec<_> = bearer.iter().map(|bearer| ("authorization", &**bearer)).collect();
        self.send_with(method, path, (&headers, json))
    }

    /// Sends a request with any headers.
    pub fn send_with(
        &self,
        method: &str,
        path: &str,
        (headers, json): HeadersAndBody<'_>,
    ) -> anyhow::Result<Response> {
        let request =
            ureq::http::Request::builder().method(method).uri(format!("http://{}{path}", self.address));
        let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
        let mut response = match json {
            Some(body) if headers.iter().any(|(name, _)| *name == "content-type") => {
                self.agent.run(request.body(body)?)
            }
            Some(json) => self.agent.run(request.header("content-type", "application/json").body(json)?),
            None if matches!(method, "POST" | "PUT") => self.agent.run(request.body("")?),
            None => self.agent.run(request.body(())?),
        }?;
        let body = response.body_mut().with_config().limit(BODY_BYTES_MAX).read_to_vec()?;
        Ok(Response { status: response.status().as_u16(), body: String::from_utf8_lossy(&body).into_owned() })
    }
}

/// A `GET` that must return 200.
pub fn get(address: SocketAddr, path: &str, bearer: Option<&str>) -> anyhow::Result<Response> {
    let response = Client::new(address).send("GET", path, bearer, None)?;
    ensure!(response.status == 200, "GET {path}: {} {}", response.status, response.body);
    Ok(response)
}

/// A `GET` with short timeouts, because a frozen node accepts connections but never responds.
pub fn probe(address: SocketAddr, path: &str, bearer: Option<&str>) -> anyhow::Result<Response> {
    Client::with_timeouts(address, Timeouts::seconds(2, 2)).send("GET", path, bearer, None)
}

/// Whether a request failed because one of its [`Timeouts`] passed.
pub fn is_timeout(error: &anyhow::Error) -> bool {
    matches!(error.downcast_ref(), Some(ureq::Error::Timeout(_)))
}

/// The same listener on several nodes, which are used in turn.
#[derive(Debug)]
pub struct FailoverClient {
    addresses: Vec<SocketAddr>,
    timeouts: Timeouts,
    next: AtomicUsize,
}

impl FailoverClient {
    /// `addresses` must not be empty.
    pub fn new(addresses: Vec<SocketAddr>, timeouts: Timeouts) -> Self {
        Self { addresses, timeouts, next: AtomicUsize::new(0) }
    }

    /// Retries at the next node until a response has a status that `is_final`. `on_retry` gets each failure.
    pub fn send(
        &self,
        (method, path, content): (&str, &str, HeadersAndBody<'_>),
        is_final: fn(u16) -> bool,
        on_retry: impl Fn(SocketAddr, &anyhow::Result<Response>),
    ) -> anyhow::Result<Response> {
        OUTAGE_RETRY.retry(&format!("{method} {path}"), || {
            let address = self.addresses[self.next.fetch_add(1, Ordering::Relaxed) % self.addresses.len()];
            match Client::with_timeouts(address, self.timeouts).send_with(method, path, content) {
                Ok(response) if is_final(response.status) => Ok(response),
                failure => {
                    on_retry(address, &failure);
                    let Response { status, body } = failure?;
                    bail!("{status} {body}")
                }
            }
        })
    }
}

impl Clone for FailoverClient {
    /// The clone starts at the next node.
    fn clone(&self) -> Self {
        let next = AtomicUsize::new(self.next.fetch_add(1, Ordering::Relaxed));
        Self { addresses: self.addresses.clone(), timeouts: self.timeouts, next }
    }
}

/// Reads the head of a request or response from a raw socket.
pub fn read_head(stream: &mut impl BufRead) -> anyhow::Result<String> {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        ensure!(stream.read_line(&mut head)? > 0, "the connection was closed");
    }
    Ok(head)
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::io::{BufReader, Write as _};
    use std::net::TcpListener;

    use super::*;
    use crate::ports::ReservedPort;

    #[test]
    fn a_request_moves_on_from_a_stopped_and_a_failing_node() {
        let stopped = ReservedPort::loopback();
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let nodes =
            FailoverClient::new(vec![stopped.address(), server.local_addr().unwrap()], Timeouts::DEFAULT);
        let retried = RefCell::new(Vec::new());
        let response = std::thread::scope(|scope| {
            scope.spawn(|| {
                for status in [503, 404] {
                    let mut stream = BufReader::new(server.accept().unwrap().0);
                    assert!(read_head(&mut stream).unwrap().starts_with("GET /a?b=c HTTP/1.1"));
                    write!(stream.get_mut(), "HTTP/1.1 {status} X\r\ncontent-length: 2\r\n\r\nno").unwrap();
                }
            });
            nodes.send(
                ("GET", "/a?b=c", (&[], None)),
                |status| status < 500,
                |_, failure| {
                    retried.borrow_mut().push(failure.as_ref().ok().map(|response| response.status));
                },
            )
        });
        assert_eq!(response.map(|response| (response.status, response.body)).unwrap(), (404, "no".into()));
        assert_eq!(retried.into_inner(), [None, Some(503), None]);
    }

    #[test]
    fn a_frozen_node_is_a_timeout() {
        let frozen = TcpListener::bind("127.0.0.1:0").unwrap();
        let timeouts = Timeouts { response: Duration::from_millis(10), ..Timeouts::DEFAULT };
        let client = Client::with_timeouts(frozen.local_addr().unwrap(), timeouts);
        assert!(is_timeout(&client.send("GET", "/", None, None).unwrap_err()));
    }
}
