//! The peer port with mutual TLS.

use std::sync::Arc;

use bytes::Bytes;
use futures_util::StreamExt as _;
use holdfast_cluster::link::{
    ConnectionKind, DialError, Dialer, DialerTls, HelloError, PipeLane, StreamEvent, TlsFault,
};
use holdfast_testkit::tls;
use rcgen::CertificateParams;
use rustls::crypto::aws_lc_rs::default_provider;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::{ClientConfig, RootCertStore, ServerConfig};

use super::support::{
    CALLER_ID, COUNTED_STREAM, ECHO, HANG, Node, TIMEOUT, calls_through, dialer, tls_dialer, to, wait_until,
    with_timeout,
};
use super::watched::DetectorNode;

const CERTIFICATE_NAME: &str = "peer.holdfast";

pub struct Authority {
    issuer: tls::Authority,
    roots: Arc<RootCertStore>,
}

type Issued = (Vec<CertificateDer<'static>>, PrivateKeyDer<'static>);

impl Authority {
    pub fn new() -> Self {
        let issuer = tls::Authority::generate().unwrap();
        let mut roots = RootCertStore::empty();
        roots.add(issuer.certificate.der().clone()).unwrap();
        Self { issuer, roots: Arc::new(roots) }
    }

    fn issue(&self) -> Issued {
        self.issue_until(CertificateParams::default().not_after)
    }

    fn issue_until(&self, end: time::OffsetDateTime) -> Issued {
        let mut params = CertificateParams::new(vec![CERTIFICATE_NAME.to_owned()]).unwrap();
        params.not_after = end;
        let tls::Identity { cert: certificate, signing_key: key } = self.issuer.sign(&params).unwrap();
        (vec![certificate.der().clone()], PrivateKeyDer::Pkcs8(key.serialize_der().into()))
    }

    /// A server configuration that requires a client certificate.
    pub fn server_tls(&self) -> Arc<ServerConfig> {
        self.server_tls_with(self.issue())
    }

    fn server_tls_with(&self, (chain, key): Issued) -> Arc<ServerConfig> {
        let provider = Arc::new(default_provider());
        let verifier =
            WebPkiClientVerifier::builder_with_provider(Arc::clone(&self.roots), Arc::clone(&provider));
        let config =
            ServerConfig::builder_with_provider(provider).with_safe_default_protocol_versions().unwrap();
        let config = config.with_client_cert_verifier(verifier.build().unwrap());
        Arc::new(config.with_single_cert(chain, key).unwrap())
    }

    /// A client configuration that trusts `self`, with a certificate issued by `own`.
    fn client_tls_issued_by(&self, own: Option<&Self>) -> Arc<DialerTls> {
        self.client_tls_with(own.map(Self::issue), Some(CERTIFICATE_NAME))
    }

    /// A client configuration that trusts `self`, and expects the server's certificate to be issued for
    /// `name`, or for the server's address if `name` is `None`.
    fn client_tls_with(&self, own: Option<Issued>, name: Option<&'static str>) -> Arc<DialerTls> {
        let config = ClientConfig::builder_with_provider(Arc::new(default_provider()));
        let config = config.with_safe_default_protocol_versions().unwrap();
        let config = config.with_root_certificates(Arc::clone(&self.roots));
        let config = match own {
            Some((chain, key)) => config.with_client_auth_cert(chain, key).unwrap(),
            None => config.with_no_client_auth(),
        };
        DialerTls::new(Arc::new(config), name.map(|name| name.try_into().unwrap()))
    }

    pub fn client_tls(&self) -> Arc<DialerTls> {
        self.client_tls_issued_by(Some(self))
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn calls_streams_and_pipes_pass_through_mutual_tls() {
    let authority = Authority::new();
    let b = Node::start_tls("b", authority.server_tls()).await;
    let dialer = tls_dialer("a", "secret", authority.client_tls());
    let calls = calls_through(&dialer, &b).await;
    assert_eq!(calls.call(CALLER_ID, Bytes::new(), TIMEOUT).await, Ok("a#0".into()));
    let large = Bytes::from(vec![3; 700_000]);
    assert_eq!(calls.call(ECHO, large.clone(), TIMEOUT).await, Ok(large));
    let ask: Bytes = [1000_u32.to_be_bytes(), 500_u32.to_be_bytes()].concat().into();
    let items: Vec<Bytes> =
        with_timeout(calls.open_stream(COUNTED_STREAM, ask).unwrap().into_stream().collect()).await;
    assert_eq!(items.len(), 1000);
    let mut pipe = dialer.open_pipe(&b.addr.to_string(), to("b"), PipeLane::Append).await.unwrap();
    pipe.send("x".into()).await.unwrap();
    assert_eq!(with_timeout(pipe.recv()).await.unwrap(), "Append x");
    let mut quiet = calls.open_stream(HANG, Bytes::from(vec![0; 8])).unwrap();
    assert_eq!(with_timeout(quiet.recv()).await, StreamEvent::End(u16::MAX));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_secret_is_required_with_tls_too() {
    let authority = Authority::new();
    let b = Node::start_tls("b", authority.server_tls()).await;
    let dialer = tls_dialer("a", "guess", authority.client_tls());
    let dialed = dialer.dial(&b.addr.to_string(), to("b"), ConnectionKind::Calls).await;
    assert!(matches!(dialed, Err(DialError::Hello(HelloError::ProofRejected))), "{dialed:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_peer_without_a_trusted_certificate_is_rejected() {
    let (authority, other) = (Authority::new(), Authority::new());
    let b = Node::start_tls("b", authority.server_tls()).await;
    let addr = b.addr.to_string();
    let old = authority.issue_until(time::OffsetDateTime::now_utc() - time::Duration::days(1));
    for own in [None, Some(other.issue()), Some(old)] {
        let dialer = tls_dialer("a", "secret", authority.client_tls_with(own, Some(CERTIFICATE_NAME)));
        assert!(matches!(dial_expecting_fault(&dialer, &addr).await, TlsFault::Rejected(_)));
    }
    // The dialer also rejects a server from another authority.
    let dialer = tls_dialer("a", "secret", other.client_tls_issued_by(Some(&authority)));
    assert_eq!(dial_expecting_fault(&dialer, &addr).await, TlsFault::UnknownIssuer);
    // The last dialer may disconnect before its alert is read.
    wait_until("all four failures are counted", || b.figures().refused_tls + b.figures().broken_hellos == 4)
        .await;
    assert!(b.figures().refused_tls >= 3);
    assert_eq!(b.figures().welcomed, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_abandoned_handshake_is_not_a_tls_rejection() {
    let b = Node::start_tls("b", Authority::new().server_tls()).await;
    let mut stream = tokio::net::TcpStream::connect(b.addr).await.unwrap();
    // The header of a handshake record whose body never follows.
    tokio::io::AsyncWriteExt::write_all(&mut stream, &[0x16, 3, 1, 0, 100]).await.unwrap();
    drop(stream);
    wait_until("the failed handshake is counted", || {
        b.figures().refused_tls + b.figures().broken_hellos == 1
    })
    .await;
    assert_eq!(b.figures().refused_tls, 0);
}

async fn dial_expecting_fault(dialer: &Dialer, addr: &str) -> TlsFault {
    match with_timeout(dialer.dial(addr, to("b"), ConnectionKind::Calls)).await {
        Err(DialError::Hello(HelloError::Tls(fault))) => fault,
        other => panic!("expected a TLS error, got {other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_certificate_must_be_current_and_match_its_host() {
    let authority = Authority::new();
    let old = authority.issue_until(time::OffsetDateTime::now_utc() - time::Duration::days(1));
    let b = Node::start_tls("b", authority.server_tls_with(old)).await;
    let dialer = tls_dialer("a", "secret", authority.client_tls());
    assert_eq!(dial_expecting_fault(&dialer, &b.addr.to_string()).await, TlsFault::Expired);
    let b = Node::start_tls("b", authority.server_tls()).await;
    let by_address = authority.client_tls_with(Some(authority.issue()), None);
    let dialer = tls_dialer("a", "secret", by_address);
    assert_eq!(dial_expecting_fault(&dialer, &b.addr.to_string()).await, TlsFault::NameMismatch);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backoff_error_includes_the_tls_failure() {
    let (authority, other) = (Authority::new(), Authority::new());
    let b = Node::start_tls("b", authority.server_tls()).await;
    let dialer = tls_dialer("a", "secret", other.client_tls());
    assert_eq!(dial_expecting_fault(&dialer, &b.addr.to_string()).await, TlsFault::UnknownIssuer);
    let again = dialer.dial(&b.addr.to_string(), to("b"), ConnectionKind::Beats).await.unwrap_err();
    assert!(matches!(again, DialError::BackingOff { .. }), "{again:?}");
    assert!(again.to_string().contains("not signed by a CA in this node's tls_ca"), "{again}");
}

#[tokio::test(flavor = "multi_thread")]
async fn plain_and_tls_do_not_mix() {
    let authority = Authority::new();
    let b = Node::start_tls("b", authority.server_tls()).await;
    assert_eq!(dial_expecting_fault(&dialer("a"), &b.addr.to_string()).await, TlsFault::PeerRequiresTls);
    wait_until("the port counts the TLS rejection", || b.figures().refused_tls == 1).await;
    let c = Node::start("c").await;
    let dialer = tls_dialer("a", "secret", authority.client_tls());
    assert_eq!(dial_expecting_fault(&dialer, &c.addr.to_string()).await, TlsFault::PeerLacksTls);
    wait_until("the peer counts the TLS rejection", || c.figures().refused_tls == 1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn replacing_certificates_keeps_existing_links() {
    let (old, new) = (Authority::new(), Authority::new());
    let b = Node::start_tls("b", old.server_tls()).await;
    let addr = b.addr.to_string();
    let client_tls = old.client_tls();
    let dialer = tls_dialer("a", "secret", Arc::clone(&client_tls));
    let before = calls_through(&dialer, &b).await;
    b.port.replace_tls(new.server_tls());
    assert_eq!(dial_expecting_fault(&dialer, &addr).await, TlsFault::UnknownIssuer);
    dialer.clear_backoff(&addr, &to("b"), ConnectionKind::Calls);
    let config = ClientConfig::builder_with_provider(Arc::new(default_provider()));
    let config = config.with_safe_default_protocol_versions().unwrap();
    let (chain, key) = new.issue();
    let config = config.with_root_certificates(Arc::clone(&new.roots)).with_client_auth_cert(chain, key);
    client_tls.replace(Arc::new(config.unwrap()));
    let after = calls_through(&dialer, &b).await;
    for calls in [before, after] {
        assert_eq!(calls.call(ECHO, "on".into(), TIMEOUT).await, Ok("on".into()));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn tls_heartbeat_connections_move_to_the_detector_thread() {
    let authority = Authority::new();
    let tls = || Some((authority.server_tls(), authority.client_tls()));
    let (a, b) =
        (DetectorNode::start_with("a", 1, tls()).await, DetectorNode::start_with("b", 2, tls()).await);
    a.set_peers(&[b.peer()]);
    b.set_peers(&[a.peer()]);
    a.wait_for_heartbeats(20).await;
    b.wait_for_heartbeats(20).await;
    assert!(a.suspects_nobody() && b.suspects_nobody());
    assert!(with_timeout(a.links.wait_until_up("b")).await);
    b.kill().await;
    wait_until("b is suspected", || a.suspicion_of(2).is_some()).await;
}
