//! A minimal blocking client of the CQL protocol (version 4), for readiness probes and test setup. The client
//! authenticates, runs one statement at a time, and returns rows as text.

use std::io::{ErrorKind, Read, Write};
use std::net::{IpAddr, SocketAddr, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};

/// The timeout for connecting and for each response. This timeout is longer than the server's write timeout
/// of two seconds.
const TIMEOUT: Duration = Duration::from_secs(10);
const MAX_RESPONSE_BYTES: usize = 64 << 20;

/// How many replicas must respond.
#[derive(Debug, Clone, Copy)]
#[repr(u16)]
pub enum Consistency {
    One = 1,
    Quorum = 4,
    All = 5,
}

/// Credentials and TLS settings of a connection.
#[derive(Debug, Clone, Copy, Default)]
pub struct ConnectOptions<'a> {
    /// User and password.
    pub credentials: Option<(&'a str, &'a str)>,
    /// The certificate to trust, if the server speaks TLS.
    pub certificate: Option<&'a Path>,
}

/// One CQL connection to a server.
pub struct Client {
    stream: Stream,
}

enum Stream {
    Plain(TcpStream),
    /// An `openssl s_client` process that handles TLS. The process exits after [`TIMEOUT`], or when the
    /// [`Client`] is dropped.
    Tls(Child),
}

impl Drop for Client {
    fn drop(&mut self) {
        if let Stream::Tls(child) = &mut self.stream {
            // Ignore errors, because the process may have exited already.
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

impl Client {
    /// Connects and authenticates.
    pub fn connect(address: SocketAddr, options: ConnectOptions<'_>) -> anyhow::Result<Self> {
        let stream = match options.certificate {
            Some(certificate) => connect_tls(address, certificate)?,
            None => connect_plain(address)?,
        };
        let mut client = Self { stream };
        // The body of STARTUP is a map with one option, the CQL version.
        let mut startup = 1_u16.to_be_bytes().to_vec();
        for text in ["CQL_VERSION", "3.0.0"] {
            startup.extend(u16::try_from(text.len())?.to_be_bytes());
            startup.extend(text.as_bytes());
        }
        let (opcode, _) = client.request(0x01, &startup)?;
        match (opcode, options.credentials) {
            (0x02, _) => Ok(client),
            (0x03, Some((user, password))) => {
                let token = format!("\0{user}\0{password}");
                let mut response = i32::try_from(token.len())?.to_be_bytes().to_vec();
                response.extend(token.as_bytes());
                let (opcode, _) = client.request(0x0f, &response)?;
                ensure!(opcode == 0x10, "{address} responded to authentication with {opcode:#x}");
                Ok(client)
            }
            (0x03, None) => bail!("{address} requires a password"),
            (opcode, _) => bail!("{address} responded to STARTUP with {opcode:#x}"),
        }
    }

    /// Runs one statement, and returns its rows as text. A null becomes an empty string.
    pub fn run(&mut self, statement: &str, consistency: Consistency) -> anyhow::Result<Vec<Vec<String>>> {
        let mut body = i32::try_from(statement.len())?.to_be_bytes().to_vec();
        body.extend(statement.as_bytes());
        body.extend((consistency as u16).to_be_bytes());
        body.push(0);
        let (opcode, body) = self.request(0x07, &body).with_context(|| statement.to_owned())?;
        ensure!(opcode == 0x08, "{statement} returned opcode {opcode:#x}");
        let mut bytes = ResponseReader(&body);
        if bytes.int()? == 2 { read_rows(&mut bytes) } else { Ok(Vec::new()) }
    }

    fn request(&mut self, opcode: u8, body: &[u8]) -> anyhow::Result<(u8, Vec<u8>)> {
        let mut frame = vec![0x04, 0, 0, 0, opcode];
        frame.extend(i32::try_from(body.len())?.to_be_bytes());
        frame.extend(body);
        self.write(&frame)?;
        let mut header = [0; 9];
        self.read(&mut header)?;
        let [_, _, _, _, opcode, length @ ..] = header;
        let length = usize::try_from(i32::from_be_bytes(length))?;
        ensure!(length <= MAX_RESPONSE_BYTES, "unexpected response length: {length} bytes");
        let mut body = vec![0; length];
        self.read(&mut body)?;
        if opcode == 0 {
            let mut bytes = ResponseReader(&body);
            let code = bytes.int()?;
            bail!("{code:#06x}: {}", bytes.string()?);
        }
        Ok((opcode, body))
    }

    fn write(&mut self, bytes: &[u8]) -> anyhow::Result<()> {
        match &mut self.stream {
            Stream::Plain(stream) => stream.write_all(bytes)?,
            Stream::Tls(child) => {
                let input = child.stdin.as_mut().context("openssl exited")?;
                input.write_all(bytes)?;
                input.flush()?;
            }
        }
        Ok(())
    }

    fn read(&mut self, bytes: &mut [u8]) -> anyhow::Result<()> {
        let read = match &mut self.stream {
            Stream::Plain(stream) => stream.read_exact(bytes),
            Stream::Tls(child) => child.stdout.as_mut().context("openssl exited")?.read_exact(bytes),
        };
        read.map_err(|error| match error.kind() {
            ErrorKind::WouldBlock | ErrorKind::TimedOut => anyhow::anyhow!("no response within {TIMEOUT:?}"),
            _ => error.into(),
        })
    }
}

fn connect_plain(address: SocketAddr) -> anyhow::Result<Stream> {
    let stream = TcpStream::connect_timeout(&address, TIMEOUT)?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    stream.set_write_timeout(Some(TIMEOUT))?;
    Ok(Stream::Plain(stream))
}

fn connect_tls(address: SocketAddr, certificate: &Path) -> anyhow::Result<Stream> {
    let mut openssl = Command::new("timeout");
    openssl.arg(TIMEOUT.as_secs().to_string()).args([
        "openssl",
        "s_client",
        "-quiet",
        "-verify_return_error",
    ]);
    openssl.args(["-verify_ip", &address.ip().to_string(), "-CAfile"]).arg(certificate);
    openssl.args(["-connect", &address.to_string()]);
    let child = openssl.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
    Ok(Stream::Tls(child.context("cannot run openssl (package openssl), which is needed for TLS")?))
}

struct ResponseReader<'a>(&'a [u8]);

impl<'a> ResponseReader<'a> {
    fn take(&mut self, length: usize) -> anyhow::Result<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(length).context("truncated response")?;
        self.0 = rest;
        Ok(taken)
    }

    fn short(&mut self) -> anyhow::Result<u16> {
        Ok(u16::from_be_bytes(self.take(2)?.try_into()?))
    }

    fn int(&mut self) -> anyhow::Result<i32> {
        Ok(i32::from_be_bytes(self.take(4)?.try_into()?))
    }

    fn string(&mut self) -> anyhow::Result<String> {
        let length = self.short()?;
        Ok(String::from_utf8_lossy(self.take(length.into())?).into_owned())
    }

    /// Skips the names of a keyspace and a table.
    fn skip_table_spec(&mut self) -> anyhow::Result<()> {
        self.string()?;
        self.string()?;
        Ok(())
    }
}

fn read_rows(reader: &mut ResponseReader<'_>) -> anyhow::Result<Vec<Vec<String>>> {
    let flags = reader.int()?;
    let columns = reader.int()?;
    ensure!(flags & 0b110 == 0, "paged responses are not supported");
    let global = flags & 1 != 0;
    if global {
        reader.skip_table_spec()?;
    }
    let mut kinds = Vec::new();
    for _ in 0..columns {
        if !global {
            reader.skip_table_spec()?;
        }
        let name = reader.string()?;
        let kind = reader.short()?;
        // Collection types are followed by further metadata, which this client does not parse.
        ensure!((1..0x20).contains(&kind), "column {name} has a type that this client does not support");
        kinds.push(kind);
    }
    let count = reader.int()?;
    (0..count).map(|_| kinds.iter().map(|kind| read_cell(reader, *kind)).collect()).collect()
}

fn read_cell(reader: &mut ResponseReader<'_>, kind: u16) -> anyhow::Result<String> {
    let Ok(length) = usize::try_from(reader.int()?) else { return Ok(String::new()) };
    let value = reader.take(length)?;
    Ok(match (kind, value.len()) {
        (0x01 | 0x0a | 0x0d, _) => String::from_utf8_lossy(value).into_owned(),
        (0x09, 4) => i32::from_be_bytes(value.try_into()?).to_string(),
        (0x02 | 0x05, 8) => i64::from_be_bytes(value.try_into()?).to_string(),
        (0x10, 4) => IpAddr::from(<[u8; 4]>::try_from(value)?).to_string(),
        (0x10, 16) => IpAddr::from(<[u8; 16]>::try_from(value)?).to_string(),
        _ => hex::encode(value),
    })
}
