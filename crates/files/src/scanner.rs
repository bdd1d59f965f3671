//! Uses clamd, the ClamAV daemon, to scan uploads for malware. Each part of an upload is streamed to clamd
//! (`INSTREAM`) while that part is being stored. A missing response is an error, and never counts as a clean
//! result.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::Runtime;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::{TcpStream, UnixStream};

/// Where clamd listens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClamdAddress {
    /// `host:port`.
    Tcp(String),
    UnixSocket(std::path::PathBuf),
}

impl ClamdAddress {
    /// Parses the setting `files.scanner`. An absolute path is a Unix socket.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        if text.starts_with('/') { Self::UnixSocket(text.into()) } else { Self::Tcp(text.to_owned()) }
    }
}

/// A clamd client.
#[derive(Clone)]
pub struct Scanner {
    daemon: ClamdAddress,
    runtime: Arc<dyn Runtime>,
}

/// The result of a scan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Clean,
    /// Malware was found. The value is the name of the matching signature. This name appears only in the log.
    Infected(String),
    /// The file was not fully scanned, because it exceeds a limit of clamd. The value names the limit.
    /// Without the setting `AlertExceedsMax yes`, clamd responds with `OK` instead.
    Skipped(String),
}

/// The scanner is unavailable, or returned no verdict.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ScannerUnavailable(pub String);

trait Connection: AsyncRead + AsyncWrite + Send + Unpin {}
impl<T: AsyncRead + AsyncWrite + Send + Unpin> Connection for T {}

/// A scan in progress.
pub struct Scan {
    connection: Box<dyn Connection>,
    runtime: Arc<dyn Runtime>,
}

impl Scanner {
    /// A client for this daemon.
    #[must_use]
    pub fn new(daemon: ClamdAddress, runtime: Arc<dyn Runtime>) -> Self {
        Self { daemon, runtime }
    }

    /// Starts the scan of one file.
    ///
    /// # Errors
    /// The daemon is unreachable.
    pub async fn begin(&self) -> Result<Scan, ScannerUnavailable> {
        let opening = async {
            let mut connection: Box<dyn Connection> = match &self.daemon {
                ClamdAddress::Tcp(address) => Box::new(TcpStream::connect(address).await?),
                ClamdAddress::UnixSocket(path) => Box::new(UnixStream::connect(path).await?),
            };
            connection.write_all(b"zINSTREAM\0").await?;
            Ok(connection)
        };
        let connection = with_timeout(&self.runtime, limits::FILE_STORE_TIMEOUT_MS, opening).await?;
        Ok(Scan { connection, runtime: self.runtime.clone() })
    }
}

impl Scan {
    /// Sends the next part of the file.
    ///
    /// # Errors
    /// The connection is lost, or the file exceeds the daemon's size limit.
    pub async fn send(&mut self, bytes: &[u8]) -> Result<(), ScannerUnavailable> {
        if bytes.is_empty() {
            return Ok(());
        }
        let length =
            u32::try_from(bytes.len()).map_err(|_| ScannerUnavailable("the part is too large".into()))?;
        let sending = async {
            self.connection.write_all(&length.to_be_bytes()).await?;
            self.connection.write_all(bytes).await
        };
        with_timeout(&self.runtime, limits::FILE_STORE_TIMEOUT_MS, sending).await
    }

    /// Tells clamd that the file is complete, and waits for the result.
    ///
    /// # Errors
    /// The daemon does not respond with a verdict.
    pub async fn verdict(mut self) -> Result<Verdict, ScannerUnavailable> {
        let asking = async {
            self.connection.write_all(&[0; 4]).await?;
            self.connection.flush().await?;
            let mut response = Vec::new();
            self.connection.take(4_096).read_to_end(&mut response).await?;
            Ok(response)
        };
        let response = with_timeout(&self.runtime, limits::VIRUS_SCAN_TIMEOUT_MS, asking).await?;
        parse_verdict(&String::from_utf8_lossy(&response))
    }
}

/// Parses a response of clamd.
///
/// # Errors
/// The response is not a verdict.
pub fn parse_verdict(response: &str) -> Result<Verdict, ScannerUnavailable> {
    let line = response.trim_end_matches(['\0', '\n']);
    let verdict = line.strip_prefix("stream: ").unwrap_or(line);
    match verdict.strip_suffix(" FOUND") {
        Some(name) if name.starts_with("Heuristics.Limits.Exceeded") => Ok(Verdict::Skipped(name.to_owned())),
        Some(name) => Ok(Verdict::Infected(name.to_owned())),
        None if verdict == "OK" => Ok(Verdict::Clean),
        None => Err(ScannerUnavailable(format!("unexpected response from clamd: {line:?}"))),
    }
}

async fn with_timeout<T>(
    runtime: &Arc<dyn Runtime>,
    millis: u64,
    work: impl Future<Output = std::io::Result<T>>,
) -> Result<T, ScannerUnavailable> {
    tokio::select! {
        done = work => done.map_err(|error| ScannerUnavailable(error.to_string())),
        () = runtime.sleep(Duration::from_millis(millis)) => Err(ScannerUnavailable("the request timed out".into())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_response_without_a_verdict_is_an_error() {
        assert_eq!(parse_verdict("stream: OK\0"), Ok(Verdict::Clean));
        assert_eq!(
            parse_verdict("stream: Holdfast.Test.UNOFFICIAL FOUND\0"),
            Ok(Verdict::Infected("Holdfast.Test.UNOFFICIAL".into()))
        );
        for other in ["", "INSTREAM size limit exceeded. ERROR\0", "stream: ", "OKAY"] {
            assert!(parse_verdict(other).is_err(), "{other:?}");
        }
    }
}
