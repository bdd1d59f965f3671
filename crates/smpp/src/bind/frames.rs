//! Opens a connection, and reads and writes its PDUs. Framing is separate from decoding, so that a PDU with an
//! invalid body is rejected without closing the connection.

use std::io;
use std::str::FromStr;

use futures_util::{SinkExt as _, StreamExt as _};
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use rusmpp::encode::Length as _;
use rusmpp::encode::owned::Encode as _;
use rusmpp::pdus::SubmitSm;
use rusmpp::types::OctetString;
use rusmpp::{CommandId, Pdu};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_util::bytes::{Buf as _, BufMut as _, Bytes, BytesMut};
use tokio_util::codec::{Framed, LengthDelimitedCodec};
use tokio_util::either::Either;

use super::Settings;
use crate::incoming::HEADER_FLAG;
use crate::{Incoming, Segment, address, status};

/// The largest PDU: a `message_payload` of 64 KiB, and the other fields.
const FRAME_BYTES_MAX: usize = 72 << 10;
/// The header after `command_length`.
const HEADER_BYTES: usize = 12;
const RESPONSE_BIT: u32 = 0x8000_0000;
/// The value of `registered_delivery` that requests a receipt for success and for failure.
const FINAL_RECEIPT: u8 = 1;
const VERSION_3_4: u8 = 0x34;
const MESSAGE_ID_BYTES_MAX: usize = 64;
pub(super) const BIND_SEQUENCE: u32 = 1;

/// A PDU whose body is not decoded.
pub(super) struct Frame {
    pub(super) id: u32,
    pub(super) status: u32,
    pub(super) sequence: u32,
    pub(super) body: Bytes,
}

impl Frame {
    /// A request without a sequence number.
    pub(super) fn request(pdu: &Pdu) -> Self {
        let mut body = BytesMut::with_capacity(pdu.length());
        pdu.encode(&mut body);
        Self { id: pdu.command_id().into(), status: status::OK, sequence: 0, body: body.freeze() }
    }

    pub(super) fn submit_sm(from: &str, to: &str, segment: &Segment) -> Result<Self, FailureReason> {
        let (from_ton, from_npi, from) = address::to_pdu(from);
        let (to_ton, to_npi, to) = address::to_pdu(to);
        let too_long = |_| FailureReason::new(ErrorClass::ContentRejected, "The segment is too long.");
        let submit = SubmitSm::builder()
            .source_addr_ton(from_ton)
            .source_addr_npi(from_npi)
            .source_addr(parse_field(from, ErrorClass::ConfigError, "`from`")?)
            .dest_addr_ton(to_ton)
            .dest_addr_npi(to_npi)
            .destination_addr(parse_field(to, ErrorClass::RecipientUnreachable, "The recipient's address")?)
            .esm_class(if segment.has_header { HEADER_FLAG } else { 0 }.into())
            .registered_delivery(FINAL_RECEIPT.into())
            .data_coding(segment.data_coding.into())
            .short_message(OctetString::from_slice(&segment.bytes).map_err(too_long)?);
        Ok(Self::request(&submit.build().into()))
    }

    /// Encoded here, because carriers issue longer passwords than SMPP and its library allow.
    fn bind(settings: &Settings) -> Self {
        let mut body = BytesMut::new();
        for text in [&settings.system_id, settings.password.expose(), &settings.system_type] {
            body.put_slice(text.as_bytes());
            body.put_u8(0);
        }
        // The interface version, and an empty address range with its TON and NPI.
        body.put_slice(&[VERSION_3_4, 0, 0, 0]);
        let id = CommandId::BindTransceiver.into();
        Self { id, status: status::OK, sequence: BIND_SEQUENCE, body: body.freeze() }
    }

    /// The response to this request. That to a delivery has an empty `message_id`.
    pub(super) fn response(&self, status: u32) -> Self {
        let is_delivery = matches!(self.command(), CommandId::DeliverSm | CommandId::DataSm);
        let body = Bytes::from_static(if is_delivery { b"\0" } else { b"" });
        Self { id: self.id | RESPONSE_BIT, status, sequence: self.sequence, body }
    }

    /// The response to a request that is not supported.
    pub(super) fn nack(&self) -> Self {
        Self { id: CommandId::GenericNack.into(), ..self.response(status::INVALID_COMMAND) }
    }

    pub(super) fn command(&self) -> CommandId {
        self.id.into()
    }

    pub(super) const fn is_response(&self) -> bool {
        self.id & RESPONSE_BIT != 0
    }

    pub(super) fn is_nack(&self) -> bool {
        self.command() == CommandId::GenericNack
    }

    /// The id in a `submit_sm_resp`. The message was accepted, so nothing else in the body may cause an error.
    pub(super) fn message_id(&self) -> String {
        let id = self.body.iter().take(MESSAGE_ID_BYTES_MAX).take_while(|byte| **byte != 0);
        id.copied().filter(u8::is_ascii_graphic).map(char::from).collect()
    }

    /// The content of a delivery; `None` if it is invalid.
    pub(super) fn incoming(&self) -> Option<Incoming> {
        Incoming::read(self.command(), &self.body)
    }

    fn encode(&self) -> Bytes {
        let mut bytes = BytesMut::with_capacity(HEADER_BYTES + self.body.len());
        [self.id, self.status, self.sequence].into_iter().for_each(|number| bytes.put_u32(number));
        bytes.put_slice(&self.body);
        bytes.freeze()
    }
}

fn parse_field<T: FromStr>(value: &str, class: ErrorClass, name: &str) -> Result<T, FailureReason> {
    value
        .parse()
        .map_err(|_| FailureReason::new(class, format!("{name} is too long for SMPP, or is not ASCII.")))
}

/// A connection to the SMS center.
pub(super) struct FrameStream(Framed<Either<TcpStream, Box<TlsStream<TcpStream>>>, LengthDelimitedCodec>);

impl FrameStream {
    /// Safe to cancel.
    pub(super) async fn read(&mut self) -> Result<Frame, FailureReason> {
        let mut bytes = match self.0.next().await {
            Some(Ok(bytes)) if bytes.len() >= HEADER_BYTES => bytes,
            Some(Err(error)) if error.kind() != io::ErrorKind::InvalidData => {
                return Err(connection_lost(&error));
            }
            Some(Ok(_) | Err(_)) => return Err(unreachable_error("The server does not speak SMPP.")),
            None => return Err(unreachable_error("The SMS center closed the connection.")),
        };
        let id = bytes.get_u32();
        let status = bytes.get_u32();
        let sequence = bytes.get_u32();
        Ok(Frame { id, status, sequence, body: bytes.freeze() })
    }

    pub(super) async fn write(&mut self, frame: &Frame) -> Result<(), FailureReason> {
        self.0.send(frame.encode()).await.map_err(|error| connection_lost(&error))
    }
}

pub(super) async fn connect_and_bind(settings: &Settings) -> Result<FrameStream, FailureReason> {
    let bind = Frame::bind(settings);
    let opening = async {
        let connected = connect(settings).await;
        let mut frames =
            connected.map_err(|error| unreachable_error(&format!("Cannot connect: {error}.")))?;
        frames.write(&bind).await?;
        loop {
            let frame = frames.read().await?;
            match frame.command() {
                CommandId::BindTransceiverResp if frame.status == status::OK => return Ok(frames),
                CommandId::EnquireLink => frames.write(&frame.response(status::OK)).await?,
                _ => return Err(status::bind_failure(frame.status)),
            }
        }
    };
    timeout(settings.timing.response_timeout, opening).await.unwrap_or_else(|_| Err(timeout_error()))
}

async fn connect(settings: &Settings) -> io::Result<FrameStream> {
    let socket = TcpStream::connect(&settings.address).await?;
    socket.set_nodelay(true)?;
    let stream = match &settings.tls {
        None => Either::Left(socket),
        Some(config) => {
            let host = settings.address.rsplit_once(':').unwrap_or_default().0.trim_matches(['[', ']']);
            let name = ServerName::try_from(host.to_owned()).map_err(io::Error::other)?;
            Either::Right(Box::new(TlsConnector::from(config.clone()).connect(name, socket).await?))
        }
    };
    // `command_length` counts its own four bytes.
    let codec =
        LengthDelimitedCodec::builder().length_adjustment(-4).max_frame_length(FRAME_BYTES_MAX).new_codec();
    Ok(FrameStream(Framed::new(stream, codec)))
}

pub(super) fn timeout_error() -> FailureReason {
    unreachable_error("The SMS center did not respond.")
}

fn connection_lost(error: &io::Error) -> FailureReason {
    unreachable_error(&format!("The connection was lost: {error}."))
}

pub(super) fn unreachable_error(text: &str) -> FailureReason {
    FailureReason::new(ErrorClass::Transient, text).with_fix(
        "Check `server` (smpps:// is TLS), your firewall, and that the provider allows this node's IP address.",
    )
}
