//! Tests a listener over real sockets: its connection limit, its shutdown and the reloading of certificates.

use std::io;

use axum::routing::get;
use holdfast_runtime::SystemRuntime;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use super::*;
use crate::settings::Listen;

fn open(connections: usize) -> Listener {
    let mut config = Listen::default().public;
    config.address.set_port(0);
    config.connections = connections;
    Listener::bind("public", &config).expect("cannot bind")
}

fn serve(listener: Listener) -> (SocketAddr, ShutdownTokens, tokio::sync::oneshot::Receiver<()>) {
    let address = listener.address();
    let closing = ShutdownTokens::default();
    let runtime = SystemRuntime::start();
    let app = ConnectionHandler::Http(Router::new().route("/", get(|| async { "hello" })));
    let (ended, end) = tokio::sync::oneshot::channel();
    let serving = listener.serve(app, Arc::clone(&runtime), closing.clone());
    runtime.spawn(Box::pin(async move {
        serving.await;
        let _ = ended.send(());
    }));
    (address, closing, end)
}

async fn get_status_line(stream: &mut TcpStream) -> io::Result<String> {
    stream.write_all(b"GET / HTTP/1.1\r\nhost: test\r\n\r\n").await?;
    let mut buffer = vec![0; 4096];
    let read = stream.read(&mut buffer).await?;
    let text = String::from_utf8_lossy(&buffer[..read]).into_owned();
    Ok(text.lines().next().unwrap_or_default().to_owned())
}

#[tokio::test]
async fn a_connection_over_the_limit_is_rejected_until_a_slot_is_free() {
    let (address, closing, end) = serve(open(1));
    let mut first = TcpStream::connect(address).await.expect("cannot connect");
    assert_eq!(get_status_line(&mut first).await.expect("no response"), "HTTP/1.1 200 OK");
    let mut second = TcpStream::connect(address).await.expect("cannot connect");
    let mut answer = String::new();
    let _ = second.read_to_string(&mut answer).await;
    assert!(answer.starts_with("HTTP/1.1 503 "), "{answer}");
    let (head, body) = answer.split_once("\r\n\r\n").expect("a body");
    assert!(head.contains(&format!("content-length: {}", body.len())), "{answer}");
    drop(first);
    // The slot is free once the server has noticed that the first connection closed.
    loop {
        let mut third = TcpStream::connect(address).await.expect("cannot connect");
        if get_status_line(&mut third).await.is_ok_and(|line| line == "HTTP/1.1 200 OK") {
            break;
        }
    }
    closing.graceful.cancel();
    end.await.expect("the listener must stop");
}

#[tokio::test]
async fn a_graceful_shutdown_closes_idle_connections_and_frees_the_address() {
    let (address, closing, end) = serve(open(10));
    let mut idle = TcpStream::connect(address).await.expect("cannot connect");
    assert_eq!(get_status_line(&mut idle).await.expect("no response"), "HTTP/1.1 200 OK");
    closing.graceful.cancel();
    end.await.expect("the listener must stop");
    let mut rest = Vec::new();
    idle.read_to_end(&mut rest).await.expect("the connection must close cleanly");
    assert!(TcpStream::connect(address).await.is_err());
}

#[tokio::test]
async fn a_bind_error_names_the_setting_and_the_address() {
    let first = open(1);
    let mut config = Listen::default().public;
    config.address = first.address();
    let error =
        Listener::bind("public", &config).err().expect("binding an address in use must fail").to_string();
    assert!(error.starts_with("listen.public.address: cannot listen on 127.0.0.1:"), "{error}");
}

/// Writes a new self-signed certificate and its key, and returns the certificate.
fn write_certificate(directory: &std::path::Path) -> rustls::pki_types::CertificateDer<'static> {
    let made = rcgen::generate_simple_self_signed(vec!["localhost".to_owned()]).expect("a certificate");
    std::fs::write(directory.join("chain.pem"), made.cert.pem()).expect("cannot write");
    std::fs::write(directory.join("key.pem"), made.signing_key.serialize_pem()).expect("cannot write");
    made.cert.der().clone()
}

async fn responds_when_trusting(
    address: SocketAddr,
    certificate: &rustls::pki_types::CertificateDer<'static>,
) -> bool {
    let mut roots = rustls::RootCertStore::empty();
    roots.add(certificate.clone()).expect("a root");
    let config =
        rustls::ClientConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into())
            .with_safe_default_protocol_versions()
            .expect("TLS versions")
            .with_root_certificates(roots)
            .with_no_client_auth();
    let connector = tokio_rustls::TlsConnector::from(Arc::new(config));
    let stream = TcpStream::connect(address).await.expect("cannot connect");
    let Ok(mut stream) = connector.connect("localhost".try_into().expect("a name"), stream).await else {
        return false;
    };
    stream
        .write_all(b"GET / HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n")
        .await
        .expect("cannot send");
    let mut answer = String::new();
    let _ = stream.read_to_string(&mut answer).await;
    answer.starts_with("HTTP/1.1 200 OK")
}

#[tokio::test]
async fn a_reload_activates_a_valid_certificate_and_rejects_an_invalid_one() {
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    let directory = tempfile::tempdir().expect("a directory");
    let first = write_certificate(directory.path());
    let mut config = Listen::default().staff;
    config.address.set_port(0);
    config.tls_certificate = Some(directory.path().join("chain.pem"));
    config.tls_key = Some(directory.path().join("key.pem"));
    let listener = Listener::bind("staff", &config).expect("cannot bind");
    let tls = listener.tls().expect("TLS must be on");
    let (address, closing, end) = serve(listener);
    assert!(responds_when_trusting(address, &first).await);
    assert!(!tls.reload().expect("the reload must succeed"));
    let scraped = String::from_utf8(holdfast_metrics::scrape()).expect("text");
    // The test certificate has rcgen's default expiry, in January 4096.
    let ends = "holdfast_certificate_ends_timestamp_seconds{listener=\"staff\"} 67090118400";
    assert!(scraped.contains(ends), "{scraped}");

    let second = write_certificate(directory.path());
    assert!(tls.reload().expect("a valid certificate must be accepted"));
    assert!(responds_when_trusting(address, &second).await && !responds_when_trusting(address, &first).await);

    std::fs::write(directory.path().join("key.pem"), "no key at all").expect("cannot write");
    let error = tls.reload().expect_err("an invalid key must be rejected").to_string();
    assert!(error.contains("key.pem"), "{error}");
    assert!(responds_when_trusting(address, &second).await);
    closing.graceful.cancel();
    end.await.expect("the listener must stop");
}
