//! Both sides of the three-message handshake. The caller applies the timeout.

use bytes::Bytes;
use futures_util::{SinkExt as _, StreamExt as _};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{
    Answer, Challenge, ConnectRequest, HelloError, Introduction, MAGIC, TlsFault, Transcript, Verdict,
};
use super::{CLEAR_TEXT_VERSION, Identity, Key, VERSION};
use crate::link::wire::{Connection, Wire, begins_with_tls, is_encrypted};
use crate::link::words::{Addressee, ConnectionKind, PeerId};

/// The oldest version that this process accepts on a connection.
fn oldest_version(wire: &Wire, identity: &Identity) -> u8 {
    if is_encrypted(wire) || !identity.clear_text.is_cancelled() { CLEAR_TEXT_VERSION } else { VERSION }
}

/// The dialer's side.
pub(crate) async fn ask(
    mut wire: Wire,
    identity: &Identity,
    to: Addressee,
    lane: ConnectionKind,
) -> Result<Connection, HelloError> {
    if begins_with_tls(wire.get_ref()).await? {
        return Err(TlsFault::Wanted.into());
    }
    let challenge: Challenge = read(&mut wire).await?;
    if challenge.magic != MAGIC {
        return Err(HelloError::Foreign);
    }
    let key = identity.key(lane).ok_or(HelloError::Keyless)?;
    let request = ConnectRequest::new(identity, challenge.common(oldest_version(&wire, identity)), to, lane);
    let proof = Transcript::of_dialer(&challenge, &request).prove(key);
    write(&mut wire, &Introduction { request: request.clone(), proof }).await?;
    let (verdict, proof) = match read(&mut wire).await? {
        Answer::Stranger => return Err(HelloError::Secret),
        Answer::Verdict(verdict, proof) => (verdict, proof),
    };
    if !Transcript::of_acceptor(&challenge, &request, &verdict).is_proved_by(key, &proof) {
        return Err(HelloError::Impostor);
    }
    if let Some(rejection) = verdict.rejection {
        return Err(HelloError::Rejected(rejection));
    }
    if request.version != CLEAR_TEXT_VERSION {
        wire = Box::pin(key.encrypt(wire, &proof, rustls::Side::Client)).await?;
    }
    Ok(Connection::new(wire, PeerId::new(&verdict.node, verdict.incarnation), lane))
}

/// The acceptor's side. `serves` selects the supported connection kinds.
pub(crate) async fn receive(
    mut wire: Wire,
    identity: &Identity,
    serves: impl Fn(ConnectionKind) -> bool,
) -> Result<Connection, HelloError> {
    let challenge = Challenge::fresh(oldest_version(&wire, identity));
    write(&mut wire, &challenge).await?;
    if begins_with_tls(wire.get_ref()).await? {
        return Err(TlsFault::Wanted.into());
    }
    let Introduction { request, proof } = read(&mut wire).await?;
    // The connection kind selects the key and is covered by the proof, so an edge cannot authenticate as a
    // node.
    let is_proved = |key: &&Key| Transcript::of_dialer(&challenge, &request).is_proved_by(key, &proof);
    let Some(key) = identity.key(request.lane).filter(is_proved) else {
        write(&mut wire, &Answer::Stranger).await?;
        return Err(HelloError::Secret);
    };
    let judged = request.validate(identity, challenge.oldest, serves);
    let me = identity.id();
    let verdict = Verdict { node: me.name.to_string(), incarnation: me.incarnation, rejection: judged.err() };
    let proof = Transcript::of_acceptor(&challenge, &request, &verdict).prove(key);
    write(&mut wire, &Answer::Verdict(verdict, proof)).await?;
    judged?;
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
    let frame = frame.map_err(|error| match (TlsFault::of(&error), error.kind()) {
        (Some(fault), _) => HelloError::Tls(fault),
        // The length prefix is too large for a handshake, so this is another protocol.
        (None, std::io::ErrorKind::InvalidData) => HelloError::Foreign,
        (None, _) => HelloError::Io(error),
    })?;
    postcard::from_bytes(&frame).map_err(|_| HelloError::Foreign)
}
