//! Traffic for the messaging panels: simulated customers write on some channels, the flow replies, and an event
//! webhook is unavailable for a while.

use std::fmt::Write as _;

use serde_json::json;

use crate::providers::Simulator;

const CHANNELS: [&str; 3] = ["whatsapp", "telegram", "twilio"];

/// The channels and the webhook. The load's agents do not serve their queue.
pub fn configuration(simulator: &Simulator) -> anyhow::Result<String> {
    let mut text = format!(
        "\n[messaging]\npublic_url = \"http://{}\"\n\n[queue.messages]\nunit = \"load\"\n\n\
         [service.messages]\nunit = \"load\"\nqueue = \"messages\"\nflow = \"messages\"\nasync = true\n\n\
         [[flow.messages]]\nstep = \"greeting\"\nsay = \"We will reply soon.\"\n\n\
         [[flow.messages]]\nstep = \"agent\"\nqueue = \"messages\"\n\n",
        simulator.address
    );
    for channel in CHANNELS {
        writeln!(
            text,
            "{}",
            simulator.request_text(&format!("config?service=messages&channel={channel}"), None)?
        )?;
    }
    text.push_str(&simulator.request_text("config/consumer", None)?);
    writeln!(text, "events = [\"message\"]\nservices = [\"messages\"]")?;
    Ok(text)
}

/// A new customer writes on each channel.
pub fn send_as_customer(simulator: &Simulator, customer: u64) -> anyhow::Result<()> {
    let message = json!({"type": "text", "text": "Where is my order?"});
    let post =
        |channel| simulator.request_text(&format!("phones/{channel}/{customer}"), Some(&message)).map(drop);
    CHANNELS.into_iter().try_for_each(post)
}

/// Starts or ends an outage of the webhook, during which providers also throttle and reject some messages.
pub fn set_outage(simulator: &Simulator, is_on: bool) -> anyhow::Result<()> {
    let scale = f64::from(u8::from(is_on));
    simulator.set_fault("consumer", "server_error", scale)?;
    for (channel, fault) in CHANNELS.into_iter().zip(["throttle", "undeliverable", "throttle"]) {
        simulator.set_fault(channel, fault, 0.5 * scale)?;
    }
    Ok(())
}
