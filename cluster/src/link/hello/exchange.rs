//! Both sides of the three-message handshake. The caller applies the timeout.

use bytes::Bytes;
use futures_util::{SinkExt as _, StreamExt as _};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{CLEAR_TEXT_VERSION, Identity, Key, PROTOCOL_VERSION};
use super::{
    Challenge, ConnectRequest, HelloError, HelloResponse, Introduction, MAGIC, TlsFault, Transcript, Verdict,
};
use crate::link::wire::{Connection, Wire, begins_with_tls, is_encrypted};
use crate::link::words::{Addressee, ConnectionKind, PeerId};

/// The oldest version that this process accepts on a connection.
fn oldest_version(wire: &Wire, identity: &Identity) -> u8 {
    if is_encrypted(wire) || !identity.encryption_required.is_cancelled() {
        CLEAR_TEXT_VERSION
    } else {
        PROTOCOL_VERSION
    }
}

pub(crate) async fn handshake_as_dialer(
    mut wire: Wire,
    identity: &Identity,
    to: Addressee,
    kind: ConnectionKind,
) -> Result<Connection, HelloError> {
    if begins_with_tls(wire.get_ref()).await? {
        return Err(TlsFault::PeerRequiresTls.into());
    }
    let challenge: Challenge = read(&mut wire).await?;
    if challenge.magic != MAGIC {
        return Err(HelloError::WrongProtocol);
    }
    let key = identity.key(kind).ok_or(HelloError::NoKey)?;
    let request =
        ConnectRequest::new(identity, challenge.common_version(oldest_version(&wire, identity)), to, kind);
    let proof = Transcript::of_dialer(&challenge, &request).prove(key);
    write(&mut wire, &Introduction { request: request.clone(), proof }).await?;
    let (verdict, proof) = match read(&mut wire).await? {
        HelloResponse::Stranger => return Err(HelloError::ProofRejected),
        HelloResponse::Verdict(verdict, proof) => (verdict, proof),
    };
    if !Transcript::of_acceptor(&challenge, &request, &verdict).verify(key, &proof) {
        return Err(HelloError::InvalidAcceptorProof);
    }
    if let Some(rejection) = verdict.rejection {
        return Err(HelloError::Rejected(rejection));
    }
    if request.version != CLEAR_TEXT_VERSION {
        wire = Box::pin(key.encrypt(wire, &proof, rustls::Side::Client)).await?;
    }
    Ok(Connection::new(wire, PeerId::new(&verdict.node, verdict.incarnation), kind))
}

/// The acceptor's side. `serves` selects the supported connection kinds.
pub(crate) async fn handshake_as_acceptor(
    mut wire: Wire,
    identity: &Identity,
    serves: impl Fn(ConnectionKind) -> bool,
) -> Result<Connection, HelloError> {
    let challenge = Challenge::new(oldest_version(&wire, identity));
    write(&mut wire, &challenge).await?;
    if begins_with_tls(wire.get_ref()).await? {
        return Err(TlsFault::PeerRequiresTls.into());
    }
    let Introduction { request, proof } = read(&mut wire).await?;
    // The connection kind selects the key and is covered by the proof, so an edge cannot authenticate as a
    // node.
    let is_proved = |key: &&Key| Transcript::of_dialer(&challenge, &request).verify(key, &proof);
    let Some(key) = identity.key(request.lane).filter(is_proved) else {
        write(&mut wire, &HelloResponse::Stranger).await?;
        return Err(HelloError::ProofRejected);
    };
    let validation = request.validate(identity, challenge.oldest, serves);
    let me = identity.id();
    let verdict =
        Verdict { node: me.name.to_string(), incarnation: me.incarnation, rejection: validation.err() };
    let proof = Transcript::of_acceptor(&challenge, &request, &verdict).prove(key);
    write(&mut wire, &HelloResponse::Verdict(verdict, proof)).await?;
    validation?;
    if request.version != CLEAR_TEXT_VERSION {
        wire = Box::pin(key.encrypt(wire, &proof, rustls::Side::Server)).await?;
    }
    Ok(Connection::new(wire, PeerId::new(&request.from, request.incarnation), request.lane))
}

async fn write(wire: &mut Wire, message: &impl Serialize) -> Result<(), HelloError> {
    let bytes = postcard::to_vec(message).expect("writing to memory does not fail");
    Ok(wire.send(Bytes::from(bytes)).await?)
}

async fn read<T: DeserializeOwned>(wire: &mut Wire) -> Result<T, HelloError> {
    let frame = wire.next().await.ok_or_else(|| HelloError::Io(std::io::ErrorKind::UnexpectedEof.into()))?;
    let frame = frame.map_err(|error| match (TlsFault::from_io_error(&error), error.kind()) {
        (Some(fault), _) => HelloError::Tls(fault),
        // The length prefix is too large for a handshake, so this is another protocol.
        (None, std::io::ErrorKind::InvalidData) => HelloError::WrongProtocol,
        (None, _) => HelloError::Io(error),
    })?;
    postcard::from_bytes(&frame).map_err(|_| HelloError::WrongProtocol)
}
