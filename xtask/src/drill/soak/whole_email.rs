//! An agent's reply with a file, a Cc and a Bcc in one request.

use anyhow::{bail, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use holdfast_testkit::api::Api;
use serde_json::json;

use super::chat::{Chat, Customer, INTERNAL};
use super::{STEP, Soak, idempotency_key, lock};

/// Sends the agent's next message, which is also the content of the file, and checks every recipient's copy.
pub fn reply(soak: &Soak, chat: &mut Chat, agent: &Api) -> anyhow::Result<()> {
    let Customer::Thread(to) = chat.customer.clone() else { bail!("{} is not a thread", chat.session) };
    let [cc, bcc] =
        ["cc", INTERNAL].map(|name| format!("{name}.{}.{}@customer.test", chat.number, chat.canary));
    let message = chat.next_text("out");
    lock(&soak.ledger).count("agent_messages");
    let email = json!({"text": message, "cc": [cc], "bcc": [bcc]});
    let part = "--form\r\nContent-Disposition: form-data; name=";
    let form =
        format!("{part}email\r\n\r\n{email}\r\n{part}file; filename=a.txt\r\n\r\n{message}\r\n--form--\r\n");
    let key = idempotency_key(&chat.id());
    let headers = [("idempotency-key", key.as_str()), ("content-type", "multipart/form-data; boundary=form")];
    agent.post_text(&chat.path("messages"), &headers, &form)?;
    chat.verify_received(soak)?;

    let parts = [format!("\nCc: {cc}\n"), format!("\n{}\n", BASE64_STANDARD.encode(&message))];
    STEP.retry("the copies of a whole email", || {
        let mut counts = Vec::new();
        for address in [&to, &cc, &bcc] {
            let mut copies = soak.mail.received(address)?;
            copies.retain(|copy| copy.contains(&message));
            for copy in &copies {
                ensure!(parts.iter().all(|part| copy.contains(part)), "{address} lacks a part: {copy}");
                ensure!(*address == bcc || !copy.contains(INTERNAL), "{address} sees the Bcc: {copy}");
            }
            counts.push(copies.len());
        }
        ensure!(counts == [counts[0]; 3], "To, Cc and Bcc have {counts:?} copies of {message}");
        Ok(())
    })
}
