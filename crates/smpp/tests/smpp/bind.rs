//! Tests `Bind` against a fake SMS center that each test scripts byte by byte.

use std::sync::Arc;
use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_smpp::{Bind, Concatenation, Content, Incoming, Listener, Settings, Timing, Unavailable};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use tokio_util::bytes::Bytes;
use tokio_util::codec::{Framed, LengthDelimitedCodec};

use super::{BUSINESS, CUSTOMER, account};

const RESPONSE_BIT: u32 = 0x8000_0000;
const SUBMIT: u32 = 4;
const DELIVER: u32 = 5;
const UNBIND: u32 = 6;
const BIND: u32 = 9;
const ENQUIRE: u32 = 0x15;

type Delivery = (Incoming, oneshot::Sender<Result<(), Unavailable>>);

/// Lets the test decide the result of each delivery. A delivery that the test drops counts as stored.
struct ScriptedListener(mpsc::UnboundedSender<Delivery>, mpsc::UnboundedSender<Incoming>);

impl Listener for ScriptedListener {
    async fn receive(&self, incoming: Incoming) -> Result<(), Unavailable> {
        let (sender, result) = oneshot::channel();
        let _ = self.0.send((incoming, sender));
        result.await.unwrap_or(Ok(()))
    }

    async fn on_acknowledged(&self, incoming: &Incoming) {
        let _ = self.1.send(incoming.clone());
    }

    fn on_unreadable(&self) {}

    fn on_bind_changed(&self, _: Result<(), &FailureReason>) {}
}

struct FakeSmsCenter {
    socket: TcpListener,
    bind: Arc<Bind>,
    deliveries: mpsc::UnboundedReceiver<Delivery>,
    acknowledged: mpsc::UnboundedReceiver<Incoming>,
}

/// The SMS center's end of a connection.
struct Peer(Framed<TcpStream, LengthDelimitedCodec>);

#[derive(Debug)]
struct Pdu {
    id: u32,
    status: u32,
    sequence: u32,
    body: Vec<u8>,
}

async fn with_timeout<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(20), future).await.expect("it happens in time")
}

fn long_timing() -> Timing {
    let long = Duration::from_secs(600);
    let first_backoff = Duration::from_millis(1);
    Timing {
        response_timeout: long,
        enquire_interval: long,
        admission_timeout: long,
        first_backoff,
        backoff_max: long,
        unbind_timeout: long,
    }
}

impl FakeSmsCenter {
    async fn start(timing: Timing) -> Self {
        let socket = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let bind = Arc::new(Bind::new(Settings {
            address: socket.local_addr().expect("an address").to_string(),
            tls: None,
            system_id: "esme1".to_owned(),
            password: "a-long-secret".into(),
            system_type: String::new(),
            window: 2,
            timing,
        }));
        let (sender, deliveries) = mpsc::unbounded_channel();
        let running = bind.clone();
        let (confirmations, acknowledged) = mpsc::unbounded_channel();
        tokio::spawn(async move { running.run(&ScriptedListener(sender, confirmations)).await });
        Self { socket, bind, deliveries, acknowledged }
    }

    async fn accept(&self, status: u32) -> Peer {
        let (stream, _) = with_timeout(self.socket.accept()).await.expect("a connection");
        stream.set_nodelay(true).expect("a socket");
        let mut peer = Peer(LengthDelimitedCodec::builder().length_adjustment(-4).new_framed(stream));
        let bind = peer.expect(BIND).await;
        assert_eq!(bind.body, b"esme1\0a-long-secret\0\0\x34\0\0\0");
        peer.respond(&bind, status, if status == 0 { b"smsc\0" } else { b"" }).await;
        peer
    }

    fn submit(&self, to: &'static str) -> JoinHandle<Result<String, FailureReason>> {
        let bind = self.bind.clone();
        let account = account();
        tokio::spawn(async move {
            bind.submit(&account.sender_address, to, &account.segments("Hello", 0)[0]).await
        })
    }

    async fn delivery(&mut self) -> Delivery {
        with_timeout(self.deliveries.recv()).await.expect("the bind runs")
    }
}

impl Peer {
    async fn expect(&mut self, id: u32) -> Pdu {
        let bytes = with_timeout(self.0.next()).await.expect("an open connection").expect("a frame");
        let number = |at: usize| u32::from_be_bytes(bytes[at..at + 4].try_into().expect("a header"));
        let pdu = Pdu { id: number(0), status: number(4), sequence: number(8), body: bytes[12..].to_vec() };
        assert_eq!(pdu.id, id, "{pdu:?}");
        pdu
    }

    async fn send(&mut self, header: [u32; 3], body: &[u8]) {
        let bytes = [&header.map(u32::to_be_bytes).concat()[..], body].concat();
        self.0.send(Bytes::from(bytes)).await.expect("the write should succeed");
    }

    async fn respond(&mut self, request: &Pdu, status: u32, body: &[u8]) {
        self.send([request.id | RESPONSE_BIT, status, request.sequence], body).await;
    }

    /// Sends `enquire_link` and expects its response as the next PDU, which proves that the client wrote
    /// nothing else first.
    async fn ping(&mut self) {
        self.send([ENQUIRE, 0, 999], b"").await;
        assert_eq!(self.expect(ENQUIRE | RESPONSE_BIT).await.sequence, 999);
    }

    async fn acknowledgement(&mut self) -> (u32, u32) {
        let response = self.expect(DELIVER | RESPONSE_BIT).await;
        (response.sequence, response.status)
    }
}

fn deliver_sm(source: &str, esm_class: u8, message: &[u8], tlvs: &[u8]) -> Vec<u8> {
    let addresses = format!("\0\x01\x01{source}\0\x01\x01{BUSINESS}\0");
    [addresses.as_bytes(), &[esm_class, 0, 0, 0, 0, 0, 0, 0, 0, message.len() as u8], message, tlvs].concat()
}

async fn error_class(submission: JoinHandle<Result<String, FailureReason>>) -> ErrorClass {
    with_timeout(submission).await.expect("no panic").expect_err("it fails").class
}

#[tokio::test]
async fn submissions_wait_for_the_window_and_responses_may_be_reordered() {
    let center = FakeSmsCenter::start(long_timing()).await;
    let mut peer = center.accept(0).await;
    // Concurrent submissions have no order, so each starts when the previous one is written.
    let first = center.submit(CUSTOMER);
    let one = peer.expect(SUBMIT).await;
    let second = center.submit("national:2025550101");
    let two = peer.expect(SUBMIT).await;
    let third = center.submit("12345");
    assert_eq!(one.body, b"\0\x01\x0115550001111\0\x01\x0115552223333\0\0\0\0\0\0\x01\0\0\0\x05Hello");
    assert!(two.body[15..].starts_with(b"\x02\x012025550101\0"));
    peer.ping().await;
    peer.respond(&two, 0, b"two\0").await;
    let three = peer.expect(SUBMIT).await;
    assert!(three.body[15..].starts_with(b"\x03\x0012345\0"));
    peer.respond(&three, 0, b"").await;
    peer.respond(&one, 0, b"one\0").await;
    for (submission, id) in [(first, "one"), (second, "two"), (third, "")] {
        assert_eq!(with_timeout(submission).await.unwrap().unwrap(), id);
    }
}

#[tokio::test]
async fn rejections_are_classified() {
    let center = FakeSmsCenter::start(long_timing()).await;
    let mut peer = center.accept(0).await;
    for (status, expected) in [
        (0x58, ErrorClass::RateLimited),
        (0x08, ErrorClass::Transient),
        (0x0B, ErrorClass::RecipientUnreachable),
        (0x0A, ErrorClass::ConfigError),
        (0x01, ErrorClass::ContentRejected),
        (0x401, ErrorClass::Unexpected),
    ] {
        let submission = center.submit(CUSTOMER);
        let request = peer.expect(SUBMIT).await;
        peer.respond(&request, status, b"").await;
        assert_eq!(error_class(submission).await, expected);
    }
    assert_eq!(error_class(center.submit("123456789012345678901")).await, ErrorClass::RecipientUnreachable);
}

#[tokio::test]
async fn a_lost_connection_makes_a_written_submission_unknown_and_is_reopened() {
    let center = FakeSmsCenter::start(long_timing()).await;
    drop(center.accept(0x0D).await);
    let mut peer = center.accept(0).await;
    let written = center.submit(CUSTOMER);
    peer.expect(SUBMIT).await;
    drop(peer);
    assert_eq!(error_class(written).await, ErrorClass::UnknownOutcome);
    assert!(center.bind.failure().is_some());
    let waiting = center.submit(CUSTOMER);
    let mut peer = center.accept(0).await;
    let request = peer.expect(SUBMIT).await;
    peer.respond(&request, 0, b"id\0").await;
    assert_eq!(with_timeout(waiting).await.unwrap().unwrap(), "id");
    assert_eq!(center.bind.failure(), None);
    peer.send([UNBIND, 0, 5], b"").await;
    peer.expect(UNBIND | RESPONSE_BIT).await;
    center.accept(0).await.ping().await;
}

#[tokio::test]
async fn rejected_credentials_are_reported_and_messages_wait() {
    let center =
        FakeSmsCenter::start(Timing { admission_timeout: Duration::from_millis(1), ..long_timing() }).await;
    let _peer = center.accept(0x0E).await;
    let reason = with_timeout(center.bind.await_bound()).await.unwrap_err();
    assert_eq!(reason.to_string(), "The SMS center rejected the credentials. (0x0000000E)");
    assert_eq!(error_class(center.submit(CUSTOMER)).await, ErrorClass::AuthExpired);
    with_timeout(center.bind.stop()).await;
}

#[tokio::test]
async fn a_silent_connection_is_checked_and_replaced() {
    let center =
        FakeSmsCenter::start(Timing { response_timeout: Duration::from_millis(500), ..long_timing() }).await;
    let mut peer = center.accept(0).await;
    let submission = center.submit(CUSTOMER);
    peer.expect(SUBMIT).await;
    assert_eq!(error_class(submission).await, ErrorClass::UnknownOutcome);
    peer.expect(ENQUIRE).await;
    center.accept(0).await.ping().await;
}

#[tokio::test]
async fn an_idle_link_is_checked() {
    let timing = Timing {
        response_timeout: Duration::from_secs(2),
        enquire_interval: Duration::from_millis(1),
        ..long_timing()
    };
    let center = FakeSmsCenter::start(timing).await;
    let mut peer = center.accept(0).await;
    for _ in 0..2 {
        let enquiry = peer.expect(ENQUIRE).await;
        peer.respond(&enquiry, 0, b"").await;
    }
}

#[tokio::test]
async fn a_delivery_is_acknowledged_after_it_is_stored_and_in_order_per_sender() {
    let mut center = FakeSmsCenter::start(long_timing()).await;
    let mut peer = center.accept(0).await;
    for (sequence, source) in [(1, CUSTOMER), (2, CUSTOMER), (3, CUSTOMER), (4, "15559990000")] {
        peer.send([DELIVER, 0, sequence], &deliver_sm(source, 0, b"Hi", b"")).await;
    }
    let (first, first_result) = center.delivery().await;
    let (other, other_result) = center.delivery().await;
    assert_eq!([first.source, other.source], [CUSTOMER, "15559990000"]);
    peer.ping().await;
    other_result.send(Ok(())).unwrap();
    assert_eq!(peer.acknowledgement().await, (4, 0));
    first_result.send(Ok(())).unwrap();
    assert_eq!(peer.acknowledgement().await, (1, 0));
    center.delivery().await.1.send(Err(Unavailable)).unwrap();
    assert_eq!([peer.acknowledgement().await, peer.acknowledgement().await], [(2, 0x64), (3, 0x64)]);
    assert!(center.deliveries.is_empty());
}

#[tokio::test]
async fn every_form_of_concatenation_and_receipt_is_read() {
    let mut center = FakeSmsCenter::start(long_timing()).await;
    let mut peer = center.accept(0).await;
    let mut content = async |esm_class, message: &[u8], tlvs: &[u8]| {
        peer.send([DELIVER, 0, 1], &deliver_sm(CUSTOMER, esm_class, message, tlvs)).await;
        center.delivery().await.0.content
    };
    let place = |reference| Some(Concatenation { reference, total: 3, number: 2 });
    let cases: [(u8, &[u8], &[u8], _); 7] = [
        (0, b"", b"\x04\x24\0\x02Hi", None),
        (0x40, b"\x05\0\x03\x07\x03\x02Hi", b"", place(7)),
        (0x40, b"\x06\x08\x04\x01\x07\x03\x02Hi", b"", place(0x107)),
        (0x40, b"\x08\x24\x01\x00\0\x03\x07\x03\x02Hi", b"\x14\x00\0\x01x", place(7)),
        (0x40, b"", b"\x04\x24\0\x08\x05\0\x03\x07\x03\x02Hi", place(7)),
        (0, b"Hi", b"\x02\x0c\0\x02\x01\x07\x02\x0e\0\x01\x03\x02\x0f\0\x01\x02", place(0x107)),
        (0x40, b"\x05\0\x03\x07\x03\x04Hi", b"", None),
    ];
    for (esm_class, message, tlvs, expected) in cases {
        let Content::Message(piece) = content(esm_class, message, tlvs).await else { panic!("{message:?}") };
        assert_eq!((&piece.bytes[..], piece.concatenation), (&b"Hi"[..], expected));
    }
    let Content::Receipt(receipt) = content(4, b"id:1", b"\0\x1e\0\x04abc\0\x04\x27\0\x01\x02").await else {
        panic!("no receipt")
    };
    assert_eq!(
        (&*receipt.text, receipt.message_id.as_deref(), receipt.state),
        ("id:1", Some("abc"), Some(2))
    );
    assert!(content(0x20, b"id:1", b"").await == Content::Notice);
}

#[tokio::test]
async fn damaged_and_unknown_pdus_are_answered_on_the_same_connection() {
    let mut center = FakeSmsCenter::start(long_timing()).await;
    center.deliveries.close();
    let mut peer = center.accept(0).await;
    let valid = deliver_sm(CUSTOMER, 0x40, b"\x05\0\x03\x07\x03\x02Hi", b"\0\x1e\0\x02a\0\x04\x24\0\x02Hi");
    peer.send([DELIVER, 0, 1], &valid[..20]).await;
    assert_eq!(peer.acknowledgement().await, (1, 0x65));
    for at in 0..valid.len() {
        let changed = [0, 1, 0x7F, 0xFF].map(|byte| [&valid[..at], &[byte], &valid[at + 1..]].concat());
        for body in changed.iter().map(Vec::as_slice).chain([&valid[..at]]) {
            peer.send([DELIVER, 0, 2], body).await;
            assert!(matches!(peer.acknowledgement().await, (2, 0 | 0x65)));
        }
    }
    peer.send([0x77, 0, 3], b"").await;
    assert_eq!(peer.expect(RESPONSE_BIT).await.status, 3);
}

#[tokio::test]
async fn a_stop_finishes_the_requests_in_progress_and_unbinds() {
    let mut center = FakeSmsCenter::start(long_timing()).await;
    let mut peer = center.accept(0).await;
    let submission = center.submit(CUSTOMER);
    let request = peer.expect(SUBMIT).await;
    peer.send([DELIVER, 0, 1], &deliver_sm(CUSTOMER, 0, b"Hi", b"")).await;
    let (_, result) = center.delivery().await;
    let bind = center.bind.clone();
    let stopped = tokio::spawn(async move { bind.stop().await });
    peer.ping().await;
    peer.respond(&request, 0, b"id\0").await;
    result.send(Ok(())).unwrap();
    assert_eq!(peer.acknowledgement().await, (1, 0));
    let unbind = peer.expect(UNBIND).await;
    peer.respond(&unbind, 0, b"").await;
    with_timeout(stopped).await.unwrap();
    assert_eq!(with_timeout(submission).await.unwrap().unwrap(), "id");
    assert_eq!(error_class(center.submit(CUSTOMER)).await, ErrorClass::Transient);
}

#[tokio::test]
async fn irregular_fields_do_not_cost_the_delivery() {
    let mut center = FakeSmsCenter::start(long_timing()).await;
    let mut peer = center.accept(0).await;
    let mut content = async |body: Vec<u8>| {
        peer.send([DELIVER, 0, 1], &body).await;
        center.delivery().await.0.content
    };
    let regular = deliver_sm(CUSTOMER, 0, b"Hi", b"");
    for body in [
        deliver_sm(CUSTOMER, 0, b"Hi", b"\0"),
        deliver_sm(CUSTOMER, 0, b"Hi", b"\x02\x04\0\x09x"),
        deliver_sm(CUSTOMER, 0, b"Hi", b"\x04\x24\0\0"),
        deliver_sm(CUSTOMER, 0, b"", b"\0\x04\x24\0\x02Hi"),
        deliver_sm("Bäckerei with a name of over 21 bytes", 0, b"Hi", b""),
        [b"LONGSERVICE", &regular[..]].concat(),
        [&regular[..regular.len() - 3], b"\x09Hi"].concat(),
    ] {
        assert!(
            matches!(content(body.clone()).await, Content::Message(piece) if piece.bytes == b"Hi"),
            "{body:?}"
        );
    }
    let tlvs = b"\x04\x23\0\x04\x03\0\0\x01\0\x1e\0\x03abc\x04\x27\0\x04\0\0\0\x05";
    for tlvs in [tlvs.to_vec(), [b"\0", &tlvs[..]].concat()] {
        let Content::Receipt(receipt) = content(deliver_sm(CUSTOMER, 4, b"", &tlvs)).await else { panic!() };
        assert_eq!((receipt.message_id.as_deref(), receipt.state), (Some("abc"), Some(5)));
    }
}

#[tokio::test]
async fn a_response_counts_as_received_only_once_the_connection_proves_alive() {
    let mut center =
        FakeSmsCenter::start(Timing { response_timeout: Duration::from_secs(3), ..long_timing() }).await;
    let mut peer = center.accept(0).await;
    for is_lost in [true, false] {
        peer.send([DELIVER, 0, 1], &deliver_sm(CUSTOMER, 0, b"1", b"")).await;
        drop(center.delivery().await);
        assert_eq!(peer.acknowledgement().await, (1, 0));
        let probe = peer.expect(ENQUIRE).await;
        assert!(center.acknowledged.is_empty());
        if is_lost {
            drop(peer);
            peer = center.accept(0).await;
        } else {
            peer.respond(&probe, 0, b"").await;
        }
    }
    assert_eq!(with_timeout(center.acknowledged.recv()).await.unwrap().source, CUSTOMER);
}
