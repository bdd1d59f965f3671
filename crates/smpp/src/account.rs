//! An account at an SMS center, as a channel adapter. It has no webhooks and no HTTP jobs: messages travel over
//! a [`Bind`](crate::Bind).

use holdfast_channel_adapters::{
    Capabilities, ChannelAdapter, Context, ConversationInfo, InboundBatch, InvalidSignature, Job, LengthUnit,
    ProviderProfile, RawRequest, Response, Setup, Step,
};

use crate::{Alphabet, Segment, address, text};

/// The longest text that is sent as one concatenated message: ten segments of GSM-7.
const TEXT_CHARS_MAX: usize = 1_530;

/// How an SMS center writes text and ids.
#[derive(Clone)]
pub struct Account {
    /// The number, short code or name that customers see.
    pub sender_address: String,
    pub alphabet: Alphabet,
    pub receipt_ids: ReceiptIdFormat,
}

/// How the text of a receipt names its message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReceiptIdFormat {
    /// As in `submit_sm_resp`.
    Same,
    /// As the decimal form of the hexadecimal id in `submit_sm_resp`.
    Decimal,
}

impl Account {
    /// Encodes a text, with one `submit_sm` for each segment. Phones join the segments by `reference`, so it
    /// must be the same in every attempt, and differ between consecutive messages.
    #[must_use]
    pub fn segments(&self, text: &str, reference: u8) -> Vec<Segment> {
        text::encode(text, self.alphabet, reference)
    }

    /// Whether an address in a PDU is this account's.
    #[must_use]
    pub fn has_address(&self, other: &str) -> bool {
        address::without_prefix(&self.sender_address) == address::without_prefix(other)
    }
}

impl ChannelAdapter for Account {
    fn account(&self) -> &str {
        &self.sender_address
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile { has_receipts: true, ..ProviderProfile::default() }
    }

    fn setup(&self, _: &Context) -> Setup {
        Setup::default()
    }

    fn parse_webhook(&self, _: &Context, _: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        Err(InvalidSignature)
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        Capabilities::text_only(TEXT_CHARS_MAX, LengthUnit::Utf16)
    }

    fn next_step(&self, _: &Context, _: &Job, _: &[Response]) -> Step {
        Step::unsupported("webhooks or HTTP requests")
    }
}
