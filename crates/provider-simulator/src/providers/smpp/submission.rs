//! Validates a `submit_sm`, puts its message on the phone once all segments are there, and writes its receipt.

use rusmpp::CommandStatus;
use rusmpp::pdus::SubmitSm;
use rusmpp::values::Ton;
use serde_json::json;

use super::text::{self, GSM, UCS2};
use super::{Delivery, HEADER_FLAG, NUMBER, RECEIPT_FLAG};
use crate::http::{Failure, require};
use crate::server::injected_failure;
use crate::world::{World, now_ms};
use crate::{Fault, Kind, Message, Status, Webhook};

/// The text of a segment, and its reference, total and number.
struct Segment {
    text: String,
    concatenation: [u8; 3],
}

/// The message id and the receipt, or the status of the rejection.
pub(super) fn accept(
    world: &mut World,
    submit: &SubmitSm,
) -> Result<(String, Option<Webhook>), CommandStatus> {
    let (number, segment) = validate(world, submit).map_err(|failure| {
        world.note_rejection(Kind::Smpp.name(), &format!("submit_sm: {}", failure.detail()));
        command_status(&failure)
    })?;
    let is_delivered = match injected_failure(world, Kind::Smpp.into()) {
        None => true,
        Some(Failure::Unreachable) => false,
        Some(failure) => return Err(command_status(&failure)),
    };
    let id = world.next_message_id(Kind::Smpp, number);
    let text = if is_delivered { reassemble(world, number, &segment) } else { Some(segment.text) };
    if let Some(text) = text {
        let status = if is_delivered { Status::Delivered } else { Status::Failed };
        let request =
            json!({"data_coding": u8::from(submit.data_coding), "segments": segment.concatenation[1]});
        let message = Message { id: id.clone(), text, status, request, ..Message::default() };
        world.thread(Kind::Smpp, number).messages.push(Message {
            from_business: true,
            time: now_ms(),
            ..message
        });
    }
    let is_wanted = u8::from(submit.registered_delivery) & 1 == 1;
    let is_lost = is_delivered && world.faults.occurs(Kind::Smpp, Fault::NoReceipts);
    let receipt = (is_wanted && !is_lost).then(|| receipt(submit, &id, is_delivered));
    Ok((id, receipt))
}

fn validate(world: &mut World, submit: &SubmitSm) -> Result<(u32, Segment), Failure> {
    let is_international = [submit.source_addr_ton, submit.dest_addr_ton] == [Ton::International; 2];
    require(
        is_international && submit.source_addr.as_str() == NUMBER,
        "the addresses are not international",
    )?;
    let thread = world.thread_at(Kind::Smpp, submit.destination_addr.as_str()).ok_or(Failure::Unreachable)?;
    let data_coding = u8::from(submit.data_coding);
    let whole = &submit.short_message()[..];
    require(matches!(data_coding, GSM | UCS2), "the data coding is not supported")?;
    let (concatenation, bytes) = match (u8::from(submit.esm_class), whole) {
        (0, _) => ([0, 1, 1], whole),
        (HEADER_FLAG, [5, 0, 3, reference, total, number, rest @ ..]) if (1..=*total).contains(number) => {
            ([*reference, *total, *number], rest)
        }
        _ => return Err(Failure::Invalid("esm_class or the user data header is invalid".to_owned())),
    };
    require(
        bytes.len() <= text::segment_capacity(data_coding, whole.len() - bytes.len()),
        "the segment is too long",
    )?;
    let broken = || Failure::Invalid("the segment has a broken character".to_owned());
    Ok((thread.number, Segment { text: text::decode(data_coding, bytes).ok_or_else(broken)?, concatenation }))
}

/// The whole text, if this segment completes it.
fn reassemble(world: &mut World, phone: u32, segment: &Segment) -> Option<String> {
    let [reference, total, number] = segment.concatenation;
    let key = (phone, reference, total);
    let segments = world.sms_center.segments.entry(key).or_default();
    segments.insert(number, segment.text.clone());
    if segments.len() < usize::from(total) {
        return None;
    }
    Some(world.sms_center.segments.remove(&key)?.into_values().collect())
}

fn receipt(submit: &SubmitSm, id: &str, is_delivered: bool) -> Webhook {
    let (count, state, error) = if is_delivered { (1, "DELIVRD", 0) } else { (0, "UNDELIV", 1) };
    let date = jiff::Timestamp::now().strftime("%y%m%d%H%M").to_string();
    let text = format!(
        "id:{id} sub:001 dlvrd:{count:03} submit date:{date} done date:{date} stat:{state} err:{error:03} text:"
    );
    let from = submit.destination_addr.as_str().to_owned();
    let body =
        Delivery { from, esm_class: RECEIPT_FLAG, data_coding: GSM, message: text.into_bytes() }.body();
    Webhook { message_id: id.to_owned(), body, kind: Kind::Smpp, url: String::new(), forged: false }
}

fn command_status(failure: &Failure) -> CommandStatus {
    CommandStatus::from(match failure {
        Failure::Unauthorized => 0x0E_u32,
        Failure::Unreachable => 0x0B,
        Failure::Throttled => 0x58,
        Failure::Unavailable => 0x08,
        _ => 0x45,
    })
}
