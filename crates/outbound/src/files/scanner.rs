//! Asks clamd whether a file is harmful, while it is uploaded: each part goes to the daemon beside the file store (`INSTREAM`). Never judges by
//! itself, and never takes silence for an answer.

use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::{TcpStream, UnixStream};

use crate::limits;
use crate::runtime::Runtime;

/// Where clamd listens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Daemon {
    /// `host:port`.
    Address(String),
    /// A socket of this machine.
    Socket(std::path::PathBuf),
}

impl Daemon {
    /// From `files.scanner`: a path is a socket.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        if text.starts_with('/') { Self::Socket(text.into()) } else { Self::Address(text.to_owned()) }
    }
}

/// A clamd.
#[derive(Clone)]
pub struct Scanner {
    daemon: Daemon,
    runtime: Arc<dyn Runtime>,
}

/// What it says of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Nothing was found.
    Clean,
    /// It is harmful; the signature's name is for the log.
    Harmful(String),
    /// It exceeds the named limit of clamd. Reported only with `AlertExceedsMax yes`; otherwise clamd says
    /// `OK`.
    Skipped(String),
}

/// The scanner gives no answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ScannerAway(pub String);

/// A connection to it.
trait Talk: AsyncRead + AsyncWrite + Send + Unpin {}
impl<T: AsyncRead + AsyncWrite + Send + Unpin> Talk for T {}

/// One file under way.
pub struct Scan {
    talk: Box<dyn Talk>,
    runtime: Arc<dyn Runtime>,
}

impl Scanner {
    /// A clamd there.
    #[must_use]
    pub fn new(daemon: Daemon, runtime: Arc<dyn Runtime>) -> Self {
        Self { daemon, runtime }
    }

    /// Begins with a file.
    ///
    /// # Errors
    /// The daemon is not there.
    pub async fn begin(&self) -> Result<Scan, ScannerAway> {
        let opening = async {
            let mut talk: Box<dyn Talk> = match &self.daemon {
                Daemon::Address(address) => Box::new(TcpStream::connect(address).await?),
                Daemon::Socket(path) => Box::new(UnixStream::connect(path).await?),
            };
            talk.write_all(b"zINSTREAM\0").await?;
            Ok(talk)
        };
        let talk = within(&self.runtime, limits::FILES_WITHIN, opening).await?;
        Ok(Scan { talk, runtime: self.runtime.clone() })
    }
}

impl Scan {
    /// Shows it the next part.
    ///
    /// # Errors
    /// The daemon has gone, or takes no file of that size.
    pub async fn show(&mut self, bytes: &[u8]) -> Result<(), ScannerAway> {
        if bytes.is_empty() {
            return Ok(());
        }
        let length = u32::try_from(bytes.len()).map_err(|_| ScannerAway("the part is too large".into()))?;
        let showing = async {
            self.talk.write_all(&length.to_be_bytes()).await?;
            self.talk.write_all(bytes).await
        };
        within(&self.runtime, limits::FILES_WITHIN, showing).await
    }

    /// What it says of the whole.
    ///
    /// # Errors
    /// It says nothing that is a verdict.
    pub async fn verdict(mut self) -> Result<Verdict, ScannerAway> {
        let asking = async {
            self.talk.write_all(&[0; 4]).await?;
            self.talk.flush().await?;
            let mut answer = Vec::new();
            self.talk.take(4_096).read_to_end(&mut answer).await?;
            Ok(answer)
        };
        let answer = within(&self.runtime, limits::SCAN_WITHIN, asking).await?;
        read(&String::from_utf8_lossy(&answer))
    }
}

/// Parses a response of clamd.
///
/// # Errors
/// It is no verdict.
pub fn read(answer: &str) -> Result<Verdict, ScannerAway> {
    let said = answer.trim_end_matches(['\0', '\n']);
    let verdict = said.strip_prefix("stream: ").unwrap_or(said);
    match verdict.strip_suffix(" FOUND") {
        Some(name) if name.starts_with("Heuristics.Limits.Exceeded") => Ok(Verdict::Skipped(name.to_owned())),
        Some(name) => Ok(Verdict::Harmful(name.to_owned())),
        None if verdict == "OK" => Ok(Verdict::Clean),
        None => Err(ScannerAway(format!("unexpected response from clamd: {said:?}"))),
    }
}

async fn within<T>(
    runtime: &Arc<dyn Runtime>,
    millis: u64,
    work: impl Future<Output = std::io::Result<T>>,
) -> Result<T, ScannerAway> {
    tokio::select! {
        done = work => done.map_err(|error| ScannerAway(error.to_string())),
        () = runtime.sleep(Duration::from_millis(millis)) => Err(ScannerAway("the request timed out".into())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_verdict_is_one() {
        assert_eq!(read("stream: OK\0"), Ok(Verdict::Clean));
        assert_eq!(
            read("stream: Holdfast.Test.UNOFFICIAL FOUND\0"),
            Ok(Verdict::Harmful("Holdfast.Test.UNOFFICIAL".into()))
        );
        for other in ["", "INSTREAM size limit exceeded. ERROR\0", "stream: ", "OKAY"] {
            assert!(read(other).is_err(), "{other:?}");
        }
    }
}
