//! Reads a `deliver_sm` or `data_sm`. The text stays bytes, because a character can span two parts.
//!
//! SMS centers often violate SMPP's lengths and terminators, and a rejection loses the message. So only the
//! position of the mandatory fields is required, and TLVs that cannot be read are skipped.

use rusmpp::CommandId;

use crate::{RawReceipt, address};

/// The bits of `esm_class`.
const MESSAGE_TYPE_MASK: u8 = 0x3C;
const RECEIPT_FLAG: u8 = 0x04;
pub(crate) const HEADER_FLAG: u8 = 0x40;

/// The tags of TLVs.
const RECEIPTED_ID_TAG: u16 = 0x001E;
const SAR_REFERENCE: u16 = 0x020C;
const SAR_TOTAL: u16 = 0x020E;
const SAR_NUMBER: u16 = 0x020F;
const MESSAGE_PAYLOAD: u16 = 0x0424;
const MESSAGE_STATE: u16 = 0x0427;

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
struct Tlvs<'a> {
    payload: Option<&'a [u8]>,
    reference: Option<u16>,
    total: u8,
    number: u8,
    message_id: Option<String>,
    state: Option<u8>,
}

impl<'a> Tlvs<'a> {
    fn read(bytes: &'a [u8]) -> Self {
        // Some SMS centers terminate `short_message` with a NUL, which is also the first byte of many tags.
        let after_nul = bytes.strip_prefix(b"\0").filter(|rest| !is_whole_tlvs(bytes) && is_whole_tlvs(rest));
        let mut fields = FieldReader(after_nul.unwrap_or(bytes));
        let mut options = Self::default();
        while let Some((tag, length)) = fields.tlv_header() {
            let value = fields.take_up_to(length);
            match tag {
                MESSAGE_PAYLOAD if !value.is_empty() => options.payload = Some(value),
                SAR_REFERENCE => options.reference = big_endian(value),
                SAR_TOTAL => options.total = big_endian(value).unwrap_or(0),
                SAR_NUMBER => options.number = big_endian(value).unwrap_or(0),
                RECEIPTED_ID_TAG => options.message_id = Some(latin1(value)).filter(|id| !id.is_empty()),
                MESSAGE_STATE => options.state = big_endian(value),
                _ => {}
            }
        }
        options
    }
}

/// The unread rest of a PDU's body.
struct FieldReader<'a>(&'a [u8]);

impl<'a> FieldReader<'a> {
    fn bytes<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (first, rest) = self.0.split_first_chunk()?;
        self.0 = rest;
        Some(*first)
    }

    fn take_up_to(&mut self, length: usize) -> &'a [u8] {
        let (first, rest) = self.0.split_at(length.min(self.0.len()));
        self.0 = rest;
        first
    }

    /// A string of any length with its terminator.
    fn string(&mut self) -> Option<&'a [u8]> {
        let end = self.0.iter().position(|byte| *byte == 0)?;
        Some(self.take_up_to(end + 1))
    }

    fn address(&mut self) -> Option<String> {
        let [ton, _npi] = self.bytes()?;
        Some(address::from_pdu(ton.into(), &latin1(self.string()?)))
    }

    fn tlv_header(&mut self) -> Option<(u16, usize)> {
        let tag = self.bytes()?;
        let length = self.bytes()?;
        Some((u16::from_be_bytes(tag), u16::from_be_bytes(length).into()))
    }
}

/// Whether the bytes are whole TLVs, followed at most by a NUL.
fn is_whole_tlvs(bytes: &[u8]) -> bool {
    let mut fields = FieldReader(bytes);
    while !matches!(fields.0, [] | [0]) {
        if fields.tlv_header().is_none_or(|(_, length)| fields.take_up_to(length).len() < length) {
            return false;
        }
    }
    true
}

/// A big-endian number of any width.
fn big_endian<T: TryFrom<u32>>(bytes: &[u8]) -> Option<T> {
    let add = |sum: u32, byte: &u8| Some(sum.checked_mul(256)? | u32::from(*byte));
    bytes.iter().try_fold(0, add)?.try_into().ok()
}

/// The characters before the first NUL.
fn latin1(bytes: &[u8]) -> String {
    bytes.iter().take_while(|byte| **byte != 0).copied().map(char::from).collect()
}

impl Incoming {
    /// Reads the body of a `deliver_sm` or `data_sm`; `None` if it ends within the mandatory fields.
    pub(crate) fn read(command: CommandId, body: &[u8]) -> Option<Self> {
        let mut fields = FieldReader(body);
        let _service_type = fields.string()?;
        let source = fields.address()?;
        let destination = fields.address()?;
        let content = if command == CommandId::DataSm {
            let [esm_class, _registered_delivery, data_coding] = fields.bytes()?;
            read_content(esm_class, data_coding, &[], fields.0)
        } else {
            let [esm_class, _protocol, _priority] = fields.bytes()?;
            let _schedule = fields.string()?;
            let _validity = fields.string()?;
            let [_registered_delivery, _replace, data_coding, _default_message, length] = fields.bytes()?;
            let short_message = fields.take_up_to(length.into());
            read_content(esm_class, data_coding, short_message, fields.0)
        };
        Some(Self { source, destination, content })
    }
}

fn read_content(esm_class: u8, data_coding: u8, short_message: &[u8], tlvs: &[u8]) -> Content {
    let options = Tlvs::read(tlvs);
    let data = options.payload.unwrap_or(short_message);
    let (header, bytes) = if esm_class & HEADER_FLAG == 0 { (&[][..], data) } else { split_header(data) };
    if esm_class & RECEIPT_FLAG != 0 {
        // The fields are ASCII. Without its zero bytes, so is a receipt in UCS-2.
        let text = bytes.iter().filter(|byte| **byte != 0).copied().map(char::from).collect();
        return Content::Receipt(RawReceipt { text, message_id: options.message_id, state: options.state });
    }
    if esm_class & MESSAGE_TYPE_MASK != 0 {
        return Content::Notice;
    }
    let in_tlvs = || Concatenation::new(options.reference?, options.total, options.number);
    let concatenation = read_concatenation(header).or_else(in_tlvs);
    Content::Message(Piece { data_coding, bytes: bytes.to_vec(), concatenation })
}

/// The elements of the user data header, and the rest. Data with an impossible header length has no header.
fn split_header(data: &[u8]) -> (&[u8], &[u8]) {
    let split = data.split_first().and_then(|(length, rest)| rest.split_at_checked(usize::from(*length)));
    split.unwrap_or((&[], data))
}

fn read_concatenation(mut elements: &[u8]) -> Option<Concatenation> {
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
