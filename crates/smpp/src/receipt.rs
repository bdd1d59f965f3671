//! Delivery receipts, which state their content in TLVs, in the text of SMPP 3.4 appendix B, or in both.

use holdfast_channel_adapters::{
    Address, ErrorClass, FailureReason, IgnoreReason, InboundEvent, InboundKind, Profile, Receipt,
    ReceiptStatus, ReceiptTarget,
};

use crate::{Account, ReceiptIdFormat};

/// The values of `message_state`, from 1, as the text names them.
const STATE_NAMES: [&str; 8] =
    ["ENROUTE", "DELIVRD", "EXPIRED", "DELETED", "UNDELIV", "ACCEPTD", "UNKNOWN", "REJECTD"];

/// A receipt as it arrived.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct RawReceipt {
    pub text: String,
    /// The TLV `receipted_message_id`.
    pub message_id: Option<String>,
    /// The TLV `message_state`.
    pub state: Option<u8>,
}

impl RawReceipt {
    /// The value of a field such as `stat:DELIVRD`. The field `text` quotes our message, so it is not searched.
    fn field(&self, name: &str) -> Option<&str> {
        let fields = self.text.split([' ', ',']).filter_map(|field| field.split_once(':'));
        let mut fields = fields.take_while(|(key, _)| !key.eq_ignore_ascii_case("text"));
        fields
            .find(|(key, value)| key.eq_ignore_ascii_case(name) && !value.is_empty())
            .map(|(_, value)| value)
    }

    /// `None` unless the state is final and known.
    fn status(&self) -> Option<ReceiptStatus> {
        let numbered = self.state.and_then(|state| STATE_NAMES.get(usize::from(state).checked_sub(1)?));
        let state = numbered.copied().or_else(|| self.field("stat"))?.to_ascii_uppercase();
        let (class, name, text) = match state.as_str() {
            "DELIVRD" | "DELIVERED" => return Some(ReceiptStatus::Delivered),
            "EXPIRED" => {
                (ErrorClass::RecipientUnreachable, "EXPIRED", "The phone was not reachable in time.")
            }
            "UNDELIV" | "UNDELIVERABLE" | "UNDELIVERED" | "FAILED" => {
                (ErrorClass::RecipientUnreachable, "UNDELIV", "The message could not be delivered.")
            }
            "REJECTD" | "REJECTED" => (ErrorClass::ContentRejected, "REJECTD", "The carrier rejected it."),
            "DELETED" => (ErrorClass::ContentRejected, "DELETED", "The SMS center deleted it."),
            _ => return None,
        };
        let is_code = |error: &&str| error.len() <= 5 && error.bytes().all(|byte| byte.is_ascii_hexdigit());
        let code =
            self.field("err").filter(is_code).map_or(name.to_owned(), |error| format!("{name} {error}"));
        Some(ReceiptStatus::Failed(FailureReason::new(class, text).with_code(code)))
    }
}

impl Account {
    /// The id of a `submit_sm_resp` in the form that its receipt will have; `None` if it is empty.
    #[must_use]
    pub fn message_id(&self, submitted: &str) -> Option<String> {
        match (self.receipt_ids, u128::from_str_radix(submitted, 16)) {
            (ReceiptIdFormat::Decimal, Ok(number)) => Some(number.to_string()),
            (ReceiptIdFormat::Decimal, Err(_)) | (ReceiptIdFormat::Same, _) => canonical_id(submitted),
        }
    }

    /// The event for a receipt about a message to `customer`.
    pub(crate) fn receipt(&self, customer: &str, raw: &RawReceipt) -> InboundEvent {
        let in_text = raw.field("id").and_then(canonical_id);
        // The TLV repeats the id of `submit_sm_resp`, even where the text is decimal.
        let in_tlv = raw.message_id.as_deref().and_then(|id| self.message_id(id));
        let id = match self.receipt_ids {
            ReceiptIdFormat::Same => in_tlv.or(in_text),
            ReceiptIdFormat::Decimal => in_text.or(in_tlv),
        };
        let Some((id, status)) = id.zip(raw.status()) else {
            return InboundEvent::ignored("", IgnoreReason::Notice);
        };
        let receipt = Receipt { target: ReceiptTarget::Message(id.clone()), status, correlation: None };
        InboundEvent {
            account: String::new(),
            addresses: vec![Address::phone(customer)],
            provider_id: id,
            sent_at: None,
            profile: Profile::default(),
            kind: InboundKind::Receipt(receipt),
        }
    }
}

/// Receipts often pad a numeric id with zeros, or change its case.
fn canonical_id(id: &str) -> Option<String> {
    let start = id.bytes().take(id.len().checked_sub(1)?).take_while(|byte| *byte == b'0').count();
    let is_numeric = id.bytes().all(|byte| byte.is_ascii_hexdigit());
    Some(if is_numeric { id[start..].to_ascii_lowercase() } else { id.to_owned() })
}
