//! Tests that a handshake proof is valid only for its own transcript.

use super::*;

fn identity(name: &str, secret: &str) -> std::sync::Arc<Identity> {
    Identity::new("blue", name, secret.as_bytes()).unwrap()
}

fn request(from: &str, to: &str) -> ConnectRequest {
    ConnectRequest::new(&identity(from, "s"), 1, Addressee::Node(to.to_owned()), ConnectionKind::Calls)
}

/// Copies of the messages, each with one field changed.
fn variations(challenge: &Challenge, request: &ConnectRequest) -> Vec<(Challenge, ConnectRequest)> {
    let of = |change: &dyn Fn(&mut Challenge, &mut ConnectRequest)| {
        let (mut challenge, mut request) = (challenge.clone(), request.clone());
        change(&mut challenge, &mut request);
        (challenge, request)
    };
    vec![
        of(&|c, _| c.nonce[31] ^= 1),
        of(&|c, _| c.oldest += 1),
        of(&|c, _| c.newest += 1),
        of(&|_, s| s.nonce[0] ^= 1),
        of(&|_, s| s.version += 1),
        of(&|_, s| s.cluster.push('x')),
        of(&|_, s| s.from.push('x')),
        of(&|_, s| s.incarnation += 1),
        of(&|_, s| s.to = Addressee::Any),
        of(&|_, s| s.lane = ConnectionKind::Beats),
        of(&|_, s| s.lane = ConnectionKind::Edge),
        // The same characters, with a different boundary between the fields.
        of(&|_, s| (s.cluster, s.from) = ("bluea".to_owned(), String::new())),
    ]
}

#[test]
fn a_proof_covers_every_field_of_both_messages() {
    let me = identity("a", "s");
    let key = me.key(ConnectionKind::Calls).unwrap();
    let (challenge, request) = (Challenge::new(1), request("a", "b"));
    let proof = Transcript::of_dialer(&challenge, &request).prove(key);
    assert!(Transcript::of_dialer(&challenge, &request).verify(key, &proof));
    for (at, (challenge, request)) in variations(&challenge, &request).iter().enumerate() {
        assert!(!Transcript::of_dialer(challenge, request).verify(key, &proof), "variation {at}");
    }
}

#[test]
fn a_proof_depends_on_the_role_and_the_secret() {
    let me = identity("a", "s");
    let key = me.key(ConnectionKind::Calls).unwrap();
    let (challenge, request) = (Challenge::new(1), request("a", "b"));
    let verdict = Verdict { node: "b".to_owned(), incarnation: 7, rejection: None };
    let dialer = Transcript::of_dialer(&challenge, &request);
    let acceptor = Transcript::of_acceptor(&challenge, &request, &verdict);
    assert!(!acceptor.verify(key, &dialer.prove(key)));
    assert!(!dialer.verify(key, &acceptor.prove(key)));
    assert!(!dialer.verify(identity("a", "t").key(ConnectionKind::Calls).unwrap(), &dialer.prove(key)));
}

#[test]
fn a_verdict_cannot_be_changed() {
    let me = identity("a", "s");
    let key = me.key(ConnectionKind::Calls).unwrap();
    let (challenge, request) = (Challenge::new(1), request("a", "b"));
    let verdict =
        |node: &str, incarnation, reason| Verdict { node: node.to_owned(), incarnation, rejection: reason };
    let rejection = verdict("b", 7, Some(HelloRejection::Lane));
    let proof = Transcript::of_acceptor(&challenge, &request, &rejection).prove(key);
    for other in [
        verdict("b", 7, None),
        verdict("b", 8, Some(HelloRejection::Lane)),
        verdict("c", 7, Some(HelloRejection::Lane)),
        verdict("b", 7, Some(HelloRejection::Cluster)),
    ] {
        assert!(!Transcript::of_acceptor(&challenge, &request, &other).verify(key, &proof));
    }
}

#[test]
fn nonces_are_fresh() {
    assert_ne!(Challenge::new(1).nonce, Challenge::new(1).nonce);
    assert_ne!(request("a", "b").nonce, request("a", "b").nonce);
}

#[test]
fn each_mismatch_has_its_own_rejection() {
    let me = identity("b", "s");
    let validate = |request: ConnectRequest| request.validate(&me, 1, |lane| lane == ConnectionKind::Calls);
    let with = |change: &dyn Fn(&mut ConnectRequest)| {
        let mut request = request("a", "b");
        change(&mut request);
        validate(request)
    };
    assert_eq!(with(&|_| {}), Ok(()));
    assert_eq!(with(&|s| s.to = Addressee::Any), Ok(()));
    assert_eq!(with(&|s| s.version = PROTOCOL_VERSION + 1), Err(HelloRejection::Version));
    assert_eq!(with(&|s| s.cluster = "green".to_owned()), Err(HelloRejection::Cluster));
    assert_eq!(with(&|s| s.to = Addressee::Node("c".to_owned())), Err(HelloRejection::Addressee));
    assert_eq!(with(&|s| s.from = "b".to_owned()), Err(HelloRejection::Itself));
    assert_eq!(with(&|s| s.from = String::new()), Err(HelloRejection::Nameless));
    assert_eq!(with(&|s| s.lane = ConnectionKind::Beats), Err(HelloRejection::Lane));
}

#[test]
fn the_newest_common_version_is_chosen() {
    let of = |oldest, newest| Challenge { oldest, newest, ..Challenge::new(1) }.common_version(1);
    assert_eq!(of(1, 1), 1);
    assert_eq!(of(1, 9), PROTOCOL_VERSION);
    assert_eq!(of(9, 9), PROTOCOL_VERSION, "without a common version, the newest is offered");
}

#[test]
fn the_longest_names_fit_into_a_handshake() {
    let long = "n".repeat(limits::NAME_BYTES_MAX);
    let identity = Identity::new(&long, &long, b"s").unwrap();
    identity.set_incarnation(u64::MAX);
    let request = ConnectRequest::new(&identity, 1, Addressee::Node(long), ConnectionKind::Calls);
    let bytes = postcard::to_vec(&Introduction { request, proof: [0; 32] }).unwrap();
    assert!(bytes.len() <= limits::HELLO_BYTES_MAX, "{}", bytes.len());
}

#[test]
fn an_identity_requires_valid_names_and_a_secret() {
    assert_eq!(Identity::new("", "a", b"s").unwrap_err(), IdentityError::InvalidName);
    assert_eq!(
        Identity::new("c", &"n".repeat(limits::NAME_BYTES_MAX + 1), b"s").unwrap_err(),
        IdentityError::InvalidName
    );
    assert_eq!(Identity::new("c", "a", b"").unwrap_err(), IdentityError::EmptySecret);
    let shown = format!("{:?}", identity("a", "hunter2"));
    assert!(!shown.contains("hunter2") && shown.contains("blue"), "{shown}");
}

#[test]
fn an_edge_can_authenticate_only_edge_connections() {
    let node = Identity::with_edges("blue", "b", b"s", b"e").unwrap();
    let edge = Identity::for_edge("blue", "dmz", b"e").unwrap();
    assert!(edge.key(ConnectionKind::Calls).is_none() && edge.key(ConnectionKind::Beats).is_none());
    assert_eq!(
        (edge.call_connection_kind(), node.call_connection_kind()),
        (ConnectionKind::Edge, ConnectionKind::Calls)
    );
    let challenge = Challenge::new(1);
    for lane in [ConnectionKind::Calls, ConnectionKind::Beats, ConnectionKind::Edge] {
        let request = ConnectRequest::new(&edge, 1, Addressee::Any, lane);
        let transcript = Transcript::of_dialer(&challenge, &request);
        let proof = transcript.prove(edge.key(ConnectionKind::Edge).unwrap());
        assert_eq!(
            transcript.verify(node.key(lane).unwrap(), &proof),
            lane == ConnectionKind::Edge,
            "{lane:?}"
        );
    }
    assert_eq!(Identity::with_edges("blue", "b", b"s", b"s").unwrap_err(), IdentityError::SameSecrets);
    assert!(
        identity("b", "s").key(ConnectionKind::Edge).is_none(),
        "a node that serves no edges has no edge key"
    );
}
