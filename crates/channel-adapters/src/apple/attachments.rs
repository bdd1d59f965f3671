//! Encrypted content in Apple's storage: files in both directions, and large interactive replies.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::Method;
use serde_json::{Value, json};

use super::{Gateway, interactive, require_success};
use crate::json::LenientJson as _;
use crate::signature::{from_hex, hex};
use crate::{
    Download, ErrorClass, FailureReason, FileCipher, InboundEvent, InboundKind, InboundMessage, MediaRef,
    Outcome, OutgoingFile, Request, Response, Step, gunzip,
};

/// The largest interactive reply after decompression.
const REPLY_BYTES_MAX: usize = 16 << 20;

pub(super) enum UploadState {
    Next(Request),
    /// The entry for a message's `attachments`.
    Done(Value),
}

pub(super) const REQUESTS_PER_UPLOAD: usize = 2;

pub(super) fn pre_upload_request(gateway: &Gateway<'_>, size: u64) -> Request {
    // Apple documents `size`, and existing clients send `MMCS-Size`.
    let size = size.to_string();
    gateway.request(Method::GET, "preUpload").header("size", &size).header("mmcs-size", size)
}

/// Uploads a file, encrypted with a key that is used for nothing else.
pub(super) fn upload(
    gateway: &Gateway<'_>,
    file: &OutgoingFile,
    key: [u8; 32],
    responses: &[Response],
) -> Result<UploadState, FailureReason> {
    Ok(match responses {
        [] => UploadState::Next(pre_upload_request(gateway, file.size)),
        [slot] => {
            let request = Request::post(response_field(slot, "upload-url")?);
            UploadState::Next(request.file("application/octet-stream", file, Some(FileCipher { key })))
        }
        [slot, stored, ..] => {
            let checksum = stored.json()["singleFile"]["fileChecksum"].non_blank();
            UploadState::Done(json!({
                "name": file.name,
                "mimeType": file.mime,
                "size": file.size,
                "signature-base64": checksum.ok_or_else(|| storage_error(stored))?,
                "url": response_field(slot, "mmcs-url")?,
                "owner": response_field(slot, "mmcs-owner")?,
                "key": format!("00{}", hex(&key)),
            }))
        }
    })
}

pub(super) fn download(
    gateway: &Gateway<'_>,
    media: &MediaRef,
    responses: &[Response],
) -> Result<Step, FailureReason> {
    let reference = serde_json::from_str(&media.locator).map_err(|_| incomplete_reference())?;
    let cipher = Some(cipher(&reference)?);
    match responses {
        [] => Ok(Step::Request(pre_download_request(gateway, &reference)?)),
        [located] => {
            let request = Request::get(response_field(located, "download-url")?);
            Ok(Step::Download(Download { cipher, ..Download::new(request, media) }))
        }
        [.., failed] => Err(storage_error(failed)),
    }
}

/// Fetches and decodes a large interactive reply. If that cannot succeed, the reply's title stands for it.
pub(super) fn fetch_large_reply(
    gateway: &Gateway<'_>,
    event: &InboundEvent,
    responses: &[Response],
) -> Result<Step, FailureReason> {
    let done = |kind| Step::Done(Outcome::Resolved(Box::new(InboundEvent { kind, ..event.clone() })));
    let InboundKind::Deferred { locator } = &event.kind else { return Ok(done(event.kind.clone())) };
    let reference: Value = serde_json::from_str(locator).unwrap_or_default();
    let step = match responses {
        [] => pre_download_request(gateway, &reference).map(Step::Request),
        [located] => response_field(located, "download-url").map(|url| Step::Request(Request::get(url))),
        [_, encrypted] => decode_request(gateway, &reference, encrypted).map(Step::Request),
        [.., decoded] => require_success(decoded).map(|()| {
            let decoded = decoded.json();
            done(interactive::parse_reply(decoded.get("interactiveData").unwrap_or(&decoded)))
        }),
    };
    match (step, reference["title"].non_blank()) {
        (Err(reason), _) if reason.class.is_temporary() => Err(reason),
        (Err(_), Some(title)) => Ok(done(InboundKind::Message(InboundMessage::text(title)))),
        (Err(_), None) => Ok(done(InboundKind::Unsupported { kind: "interactive".to_owned() })),
        (Ok(step), _) => Ok(step),
    }
}

pub(super) fn response_field(response: &Response, name: &str) -> Result<String, FailureReason> {
    require_success(response)?;
    response.json()[name].non_blank().ok_or_else(|| FailureReason::from_status(response))
}

fn pre_download_request(gateway: &Gateway<'_>, reference: &Value) -> Result<Request, FailureReason> {
    let from_digits = || Some(STANDARD.encode(from_hex(reference["signature"].as_str()?)?));
    let signature =
        reference["signature-base64"].non_blank().or_else(from_digits).ok_or_else(incomplete_reference)?;
    let (url, owner) =
        reference["url"].non_blank().zip(reference["owner"].non_blank()).ok_or_else(incomplete_reference)?;
    let request = gateway.request(Method::GET, "preDownload");
    Ok(request.header("url", url).header("owner", owner).header("signature", signature))
}

fn decode_request(
    gateway: &Gateway<'_>,
    reference: &Value,
    encrypted: &Response,
) -> Result<Request, FailureReason> {
    if !encrypted.status.is_success() {
        return Err(storage_error(encrypted));
    }
    let mut bytes = encrypted.body.to_vec();
    cipher(reference)?.apply(0, &mut bytes).map_err(|_| incomplete_reference())?;
    let payload = gunzip(&bytes.into(), REPLY_BYTES_MAX).map_err(|_| incomplete_reference())?;
    let bid = reference["bid"].as_str().unwrap_or(interactive::EXTENSION_BUNDLE_ID);
    Ok(gateway
        .request(Method::POST, "decodePayload")
        .header("bid", bid)
        .bytes("application/octet-stream", payload))
}

fn cipher(reference: &Value) -> Result<FileCipher, FailureReason> {
    let digits = reference["key"].as_str().unwrap_or(reference["decryption-key"].text());
    let key = digits.strip_prefix("00").and_then(from_hex).and_then(|key| key.try_into().ok());
    key.map(|key| FileCipher { key }).ok_or_else(incomplete_reference)
}

fn incomplete_reference() -> FailureReason {
    FailureReason::new(
        ErrorClass::ContentRejected,
        "Apple's reference to the content is incomplete or invalid.",
    )
}

/// Storage URLs carry their own authorization and expire in seconds, so a new attempt gets a valid one.
fn storage_error(response: &Response) -> FailureReason {
    match response.status.as_u16() {
        status @ (401 | 403 | 410) => {
            FailureReason::new(ErrorClass::Transient, "Apple's storage link expired.")
                .with_code(format!("HTTP {status}"))
        }
        _ => FailureReason::from_status(response),
    }
}
