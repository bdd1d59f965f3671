//! Reads a `deliver_sm` or `data_sm`. The text stays bytes, because a character can span two parts.

use rusmpp::Pdu;
use rusmpp::tlvs::{Tlv, TlvValue};

use crate::{RawReceipt, address};

/// The bits of `esm_class`.
const MESSAGE_TYPE: u8 = 0x3C;
const RECEIPT: u8 = 0x04;
pub(crate) const HAS_HEADER: u8 = 0x40;

/// What the SMS center delivered.
#[derive(Clone, PartialEq, Eq)]
pub struct Incoming {
    pub source: String,
    pub destination: String,
    pub content: Content,
}

/// The kinds of delivery.
#[derive(Clone, PartialEq, Eq)]
pub enum Content {
    Message(Piece),
    Receipt(RawReceipt),
    /// An intermediate notification or another acknowledgement, which means nothing for a conversation.
    Notice,
}

/// A short message, or one part of a long one.
#[derive(Clone, PartialEq, Eq)]
pub struct Piece {
    pub data_coding: u8,
    /// Without the user data header.
    pub bytes: Vec<u8>,
    pub concatenation: Option<Concatenation>,
}

/// The place of a part in its message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Concatenation {
    pub reference: u16,
    /// At least 2.
    pub total: u8,
    /// From 1 to `total`.
    pub number: u8,
}

impl Concatenation {
    /// As 3GPP TS 23.040 requires, a part with impossible numbers is a message of its own.
    fn new(reference: u16, total: u8, number: u8) -> Option<Self> {
        (total > 1 && (1..=total).contains(&number)).then_some(Self { reference, total, number })
    }
}

/// The TLVs that matter here.
#[derive(Default)]
struct Options<'a> {
    payload: Option<&'a [u8]>,
    reference: Option<u16>,
    total: u8,
    number: u8,
    message_id: Option<String>,
    state: Option<u8>,
}

impl<'a> Options<'a> {
    fn read(tlvs: &'a [Tlv]) -> Self {
        let mut options = Self::default();
        for value in tlvs.iter().filter_map(Tlv::value) {
            match value {
                TlvValue::MessagePayload(payload) => options.payload = Some(&payload.value[..]),
                TlvValue::SarMsgRefNum(reference) => options.reference = Some(*reference),
                TlvValue::SarTotalSegments(total) => options.total = *total,
                TlvValue::SarSegmentSeqnum(number) => options.number = *number,
                TlvValue::ReceiptedMessageId(id) => options.message_id = Some(id.as_str().to_owned()),
                TlvValue::MessageState(state) => options.state = Some(u8::from(*state)),
                _ => {}
            }
        }
        options
    }
}

impl Incoming {
    /// `None` for any other PDU.
    pub(crate) fn read(pdu: &Pdu) -> Option<Self> {
        let (source, destination, content) = match pdu {
            Pdu::DeliverSm(sm) => (
                address::read(sm.source_addr_ton, sm.source_addr.as_str()),
                address::read(sm.dest_addr_ton, sm.destination_addr.as_str()),
                content(sm.esm_class.into(), sm.data_coding.into(), sm.short_message(), sm.tlvs()),
            ),
            Pdu::DataSm(sm) => (
                address::read(sm.source_addr_ton, sm.source_addr.as_str()),
                address::read(sm.dest_addr_ton, sm.destination_addr.as_str()),
                content(sm.esm_class.into(), sm.data_coding.into(), &[], sm.tlvs()),
            ),
            _ => return None,
        };
        Some(Self { source, destination, content })
    }
}

fn content(esm_class: u8, data_coding: u8, short_message: &[u8], tlvs: &[Tlv]) -> Content {
    let options = Options::read(tlvs);
    let data = options.payload.unwrap_or(short_message);
    let (header, bytes) = if esm_class & HAS_HEADER == 0 { (&[][..], data) } else { split_header(data) };
    if esm_class & RECEIPT != 0 {
        // The fields are ASCII. Without its zero bytes, so is a receipt in UCS-2.
        let text = bytes.iter().filter(|byte| **byte != 0).copied().map(char::from).collect();
        return Content::Receipt(RawReceipt { text, message_id: options.message_id, state: options.state });
    }
    if esm_class & MESSAGE_TYPE != 0 {
        return Content::Notice;
    }
    let in_tlvs = || Concatenation::new(options.reference?, options.total, options.number);
    let concatenation = concatenation(header).or_else(in_tlvs);
    Content::Message(Piece { data_coding, bytes: bytes.to_vec(), concatenation })
}

/// The elements of the user data header, and the rest. Data with an impossible header length has no header.
fn split_header(data: &[u8]) -> (&[u8], &[u8]) {
    let split = data.split_first().and_then(|(length, rest)| rest.split_at_checked(usize::from(*length)));
    split.unwrap_or((&[], data))
}

fn concatenation(mut elements: &[u8]) -> Option<Concatenation> {
    while let [kind, length, rest @ ..] = elements {
        let (value, next) = rest.split_at_checked(usize::from(*length))?;
        match (kind, value) {
            (0x00, &[reference, total, number]) => {
                return Concatenation::new(reference.into(), total, number);
            }
            (0x08, &[high, low, total, number]) => {
                return Concatenation::new(u16::from_be_bytes([high, low]), total, number);
            }
            _ => elements = next,
        }
    }
    None
}
