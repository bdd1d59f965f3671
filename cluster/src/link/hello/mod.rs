//! The handshake (*hello*), in which both sides prove that they hold the shared secret. The acceptor reveals
//! nothing about itself until the dialer has authenticated, and each side signs only data that includes its
//! own nonce.
//!
//! 1. acceptor → dialer: a [`Challenge`] with the supported versions and a nonce
//! 2. dialer → acceptor: an [`Introduction`] with the cluster, both names, the connection kind, a nonce and a
//!    proof
//! 3. acceptor → dialer: an [`HelloResponse`] with a verdict and a proof, or a bare authentication failure
//!
//! A proof is an HMAC-SHA256 of the sender's role and all messages so far. This prevents replay, reflection,
//! redirection to another node or connection kind, version downgrades and changes to the verdict.
//!
//! From version 2, a connection without TLS then starts it, with a [`Key`] derived from the same secret.

mod exchange;
mod fault;
mod identity;
mod key;
#[cfg(test)]
mod tests;

use aws_lc_rs::{hmac, rand};
use serde::{Deserialize, Serialize};

use self::key::Key;
use super::limits;
use super::words::{Addressee, ConnectionKind};

pub(crate) use exchange::{handshake_as_acceptor, handshake_as_dialer};
pub use fault::TlsFault;
pub use identity::{Identity, IdentityError};

/// The first bytes of a challenge, which identify the protocol.
pub(crate) const MAGIC: [u8; 4] = *b"HFP2";
const PROTOCOL_VERSION: u8 = 2;
/// The version of release 0.6.0, which differs only in that it does not start TLS.
const CLEAR_TEXT_VERSION: u8 = 1;

/// 32 random bytes, which each side generates anew for every handshake.
pub(crate) type Nonce = [u8; 32];
/// HMAC-SHA256 of a transcript.
pub(crate) type Proof = [u8; 32];

/// Why the acceptor rejected an authenticated dialer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum HelloRejection {
    #[error("the two releases have no version of the peer protocol in common")]
    Version,
    /// The dialer belongs to another cluster.
    #[error("the other node belongs to another cluster")]
    Cluster,
    /// The dialer wanted a different node.
    #[error("a different node responds at this address")]
    Addressee,
    /// The node dialed itself, or two nodes have the same name.
    #[error("the node at this address has the same name as this node")]
    Itself,
    /// The dialer's name is empty or too long.
    #[error("the node name is missing or too long")]
    Nameless,
    /// The acceptor does not serve this connection kind.
    #[error("the other node does not serve this lane")]
    Lane,
}

/// Why a handshake failed.
#[derive(Debug, thiserror::Error)]
pub enum HelloError {
    #[error("the connection failed during the handshake: {0}")]
    Io(std::io::Error),
    #[error("the handshake timed out after {} ms", limits::HELLO_TIMEOUT.as_millis())]
    TimedOut,
    #[error(transparent)]
    Tls(#[from] TlsFault),
    #[error("the other side is not a Holdfast peer")]
    WrongProtocol,
    #[error("the other node has a different secret")]
    ProofRejected,
    /// This process has no key for the connection kind.
    #[error("this process has no secret for this lane")]
    NoKey,
    #[error("the other node failed to authenticate with the cluster secret")]
    InvalidAcceptorProof,
    /// Authentication succeeded, but the acceptor rejected the connection.
    #[error(transparent)]
    Rejected(#[from] HelloRejection),
}

impl HelloError {
    /// Whether this is a rejection, so that an immediate retry would fail too.
    #[must_use]
    pub const fn is_rejection(&self) -> bool {
        matches!(
            self,
            Self::WrongProtocol
                | Self::Tls(_)
                | Self::ProofRejected
                | Self::NoKey
                | Self::InvalidAcceptorProof
                | Self::Rejected(_)
        )
    }
}

impl From<std::io::Error> for HelloError {
    fn from(error: std::io::Error) -> Self {
        TlsFault::from_io_error(&error).map_or(Self::Io(error), Self::Tls)
    }
}

/// The first message, from the acceptor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Challenge {
    magic: [u8; 4],
    oldest: u8,
    newest: u8,
    nonce: Nonce,
}

impl Challenge {
    fn new(oldest: u8) -> Self {
        Self { magic: MAGIC, oldest, newest: PROTOCOL_VERSION, nonce: random_nonce() }
    }

    /// The newest version that both sides support. If there is none, returns this release's newest version,
    /// which the acceptor then rejects.
    fn common_version(&self, oldest: u8) -> u8 {
        let newest = self.newest.min(PROTOCOL_VERSION);
        if newest >= self.oldest.max(oldest) { newest } else { PROTOCOL_VERSION }
    }
}

/// The connection that the dialer requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ConnectRequest {
    version: u8,
    nonce: Nonce,
    cluster: String,
    from: String,
    incarnation: u64,
    to: Addressee,
    lane: ConnectionKind,
}

impl ConnectRequest {
    fn new(identity: &Identity, version: u8, to: Addressee, lane: ConnectionKind) -> Self {
        Self {
            version,
            nonce: random_nonce(),
            cluster: identity.cluster.clone(),
            from: identity.name.to_string(),
            incarnation: identity.incarnation(),
            to,
            lane,
        }
    }

    fn validate(
        &self,
        identity: &Identity,
        oldest: u8,
        serves: impl Fn(ConnectionKind) -> bool,
    ) -> Result<(), HelloRejection> {
        let to_me = match &self.to {
            Addressee::Any => true,
            Addressee::Node(name) => **name == *identity.name,
        };
        match () {
            () if !(oldest..=PROTOCOL_VERSION).contains(&self.version) => Err(HelloRejection::Version),
            () if self.cluster != identity.cluster => Err(HelloRejection::Cluster),
            () if !to_me => Err(HelloRejection::Addressee),
            () if *self.from == *identity.name => Err(HelloRejection::Itself),
            () if self.from.is_empty() || self.from.len() > limits::NAME_BYTES_MAX => {
                Err(HelloRejection::Nameless)
            }
            () if !serves(self.lane) => Err(HelloRejection::Lane),
            () => Ok(()),
        }
    }
}

/// The second message: the dialer's request and proof.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Introduction {
    request: ConnectRequest,
    proof: Proof,
}

/// The acceptor's identity and decision, sent only to an authenticated dialer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Verdict {
    node: String,
    incarnation: u64,
    rejection: Option<HelloRejection>,
}

/// The third message, from the acceptor.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum HelloResponse {
    /// The dialer's proof was invalid.
    Stranger,
    /// The dialer is authenticated.
    Verdict(Verdict, Proof),
}

/// The data that a proof covers. It includes the role, so a proof cannot be reflected to its sender.
#[derive(Serialize)]
struct Transcript<'a> {
    role: &'static str,
    challenge: &'a Challenge,
    request: &'a ConnectRequest,
    verdict: Option<&'a Verdict>,
}

impl<'a> Transcript<'a> {
    const fn of_dialer(challenge: &'a Challenge, request: &'a ConnectRequest) -> Self {
        Self { role: "holdfast peer dialer", challenge, request, verdict: None }
    }

    const fn of_acceptor(
        challenge: &'a Challenge,
        request: &'a ConnectRequest,
        verdict: &'a Verdict,
    ) -> Self {
        Self { role: "holdfast peer acceptor", challenge, request, verdict: Some(verdict) }
    }

    fn bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("writing to memory does not fail")
    }

    fn prove(&self, key: &Key) -> Proof {
        let mut proof = [0; 32];
        proof.copy_from_slice(hmac::sign(&key.proof_key, &self.bytes()).as_ref());
        proof
    }

    /// Verifies the proof in constant time.
    fn verify(&self, key: &Key, proof: &Proof) -> bool {
        hmac::verify(&key.proof_key, &self.bytes(), proof).is_ok()
    }
}

fn random_nonce() -> Nonce {
    let mut bytes = [0; 32];
    rand::fill(&mut bytes).expect("the system's random number generator should be available");
    bytes
}
